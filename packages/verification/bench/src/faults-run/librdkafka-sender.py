"""python librdkafka-sender.py BOOTSTRAP TOPIC PARTITIONS INTERVAL_MS BYTES: sends until it is killed, and prints each outcome as JSON."""
import itertools
import json
import sys
import time

from confluent_kafka import Producer

bootstrap, topic = sys.argv[1:3]
partitions, interval_ms, value_bytes = map(int, sys.argv[3:])
# acks=all is the default. librdkafka refuses a setting that it does not know.
producer = Producer({"bootstrap.servers": bootstrap, "acks": "all", "log_level": 0})


def now_ms():
    return time.monotonic() * 1000


def send(partition, name):
    sent_ms = now_ms()

    def delivered(error, message):
        outcome = {"partition": partition, "offset": message.offset(), "name": name, "sentMs": sent_ms, "atMs": now_ms()}
        print(json.dumps(outcome if error is None else {"error": error.name()}), flush=True)

    producer.produce(topic, name.ljust(value_bytes), partition=partition, on_delivery=delivered)


for number in itertools.count():
    due_ms = now_ms() + interval_ms
    for each in range(partitions):
        send(each, f"librdkafka-{number}")
    while (left_ms := due_ms - now_ms()) >= 1:
        producer.poll(left_ms / 1000)
