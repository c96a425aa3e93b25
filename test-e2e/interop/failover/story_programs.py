"""A producer, a transactional copier, a group and a worker of librdkafka. They print `EVENT VALUE`, and end at their first error."""
import itertools
import os
import sys
import threading
import time

from confluent_kafka import AcknowledgeType, Consumer, KafkaException, Producer, ShareConsumer, TopicPartition

BOOTSTRAP, RUN = sys.argv[1:]
CLUSTER = {"bootstrap.servers": BOOTSTRAP}


def say(event, message):
    os.write(1, f"{event} {message.value().decode()}\n".encode())


def member(group):
    times = {"session.timeout.ms": 6000, "heartbeat.interval.ms": 1000}
    consumer = Consumer({**CLUSTER, **times, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["in"])
    while True:
        if (message := consumer.poll(0.1)) is not None:
            if message.error():
                raise KafkaException(message.error())
            yield consumer, message


def produce():
    producer = Producer({**CLUSTER, "enable.idempotence": True})
    for number in itertools.count():
        producer.produce("in", f"{RUN}-{number}", on_delivery=lambda error, message: error or say("acknowledged", message))
        time.sleep(0.2)
        producer.poll(0)


def copy():
    producer = Producer({**CLUSTER, "transactional.id": "copy", "transaction.timeout.ms": 10000})
    producer.init_transactions()
    for consumer, message in member("copy"):
        producer.begin_transaction()
        producer.produce("out", message.value())
        position = TopicPartition("in", message.partition(), message.offset() + 1)
        producer.send_offsets_to_transaction([position], consumer.consumer_group_metadata())
        producer.commit_transaction()


def consume():
    for consumer, message in member("readers"):
        say("read", message)
        consumer.commit(message, asynchronous=False)
        say("committed", message)


def work():
    worker = ShareConsumer({**CLUSTER, "group.id": "workers", "share.acknowledgement.mode": "explicit"})
    worker.subscribe(["in"])
    while True:
        for job in worker.poll(0.1):
            time.sleep(0.05)
            say("finished", job)
            worker.acknowledge(job, AcknowledgeType.ACCEPT)
        worker.commit_sync()


for program in (produce, copy, consume, work):
    threading.Thread(target=program, daemon=True).start()
sys.stdin.read()
