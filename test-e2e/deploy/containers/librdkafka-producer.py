"""python librdkafka-producer.py CONFIG sends the records on its input, and prints the outcome of each when it is known."""

import json
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from confluent_kafka import Producer

producer = Producer(json.loads(sys.argv[1]))


def report(index, error, message):
    outcome = {"error": str(error)} if error else {"partition": message.partition(), "offset": message.offset()}
    print(json.dumps({"index": index, **outcome}))


def send_all():
    for index, line in enumerate(sys.stdin):
        producer.produce(**json.loads(line), on_delivery=partial(report, index))


sending = ThreadPoolExecutor().submit(send_all)
while not sending.done():
    producer.poll(0.1)
sending.result()
producer.flush()
