"""The clients of librdkafka, as steady-clients.ts describes them."""
import itertools
import os
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

PAUSE_S = 0.1
BOOTSTRAP, TOPIC = sys.argv[1:]


def say(role, event, detail):
    os.write(1, f"{role} {event} {detail}\n".encode())


def report(role, error, message):
    if error:
        say(role, "error", error.name())
    else:
        say(role, "ok", message.value().decode())


def produce(role):
    producer = Producer({"bootstrap.servers": BOOTSTRAP, "enable.idempotence": True})
    for number in itertools.count():
        producer.produce(TOPIC, str(number), on_delivery=lambda error, message: report(role, error, message))
        time.sleep(PAUSE_S)
        producer.poll(0)


def transact(role):
    numbers = itertools.count()
    while True:
        try:
            producer = Producer({"bootstrap.servers": BOOTSTRAP, "transactional.id": TOPIC})
            producer.init_transactions()
            for number in numbers:
                try:
                    producer.begin_transaction()
                    producer.produce(f"{TOPIC}-transactions", str(number))
                    producer.commit_transaction()
                    say(role, "ok", number)
                except KafkaException as error:
                    if not error.args[0].txn_requires_abort():
                        raise
                    say(role, "error", error.args[0].name())
                    producer.abort_transaction()
                time.sleep(PAUSE_S)
        except KafkaException as error:
            say(role, "fatal", error.args[0].name())


def consume(role):
    config = {"bootstrap.servers": BOOTSTRAP, "group.id": f"{TOPIC}-{role}", "auto.offset.reset": "earliest"}
    if role == "assigned":
        consumer = Consumer({**config, "enable.auto.commit": False})
        consumer.assign([TopicPartition(TOPIC, 0, 0)])
    else:
        consumer = Consumer({**config, "group.protocol": role, "auto.commit.interval.ms": 500})
        consumer.subscribe([TOPIC])
    while True:
        if (message := consumer.poll(PAUSE_S)) is not None:
            report(role, message.error(), message)


def run(role, work):
    try:
        work(role)
    except KafkaException as error:
        say(role, "fatal", error.args[0].name())


ROLES = {"idempotent": produce, "transactional": transact, "assigned": consume, "classic": consume, "consumer": consume}
for each in ROLES.items():
    threading.Thread(target=run, args=each, daemon=True).start()
sys.stdin.read()
