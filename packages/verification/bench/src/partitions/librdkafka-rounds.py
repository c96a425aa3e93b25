"""python librdkafka-rounds.py BOOTSTRAP: for each line of TOPIC=PARTITIONS pairs, sends one record to each partition."""
import sys

from confluent_kafka import Producer

VALUE = bytes(100)

producer = Producer({"bootstrap.servers": sys.argv[1], "enable.idempotence": True, "queue.buffering.max.messages": 0})
failures = []


def delivered(error, _message):
    if error is not None:
        failures.append(error)


print("ready", flush=True)
for line in sys.stdin:
    for pair in line.split():
        topic, partitions = pair.split("=")
        for partition in range(int(partitions)):
            producer.produce(topic, VALUE, partition=partition, on_delivery=delivered)
    producer.flush()
    if failures:
        sys.exit(f"{len(failures)} records were not acknowledged: {failures[0]}")
    print("ready", flush=True)
