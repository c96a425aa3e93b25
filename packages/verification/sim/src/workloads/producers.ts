import type { Ports } from '@moldau/base';
import { topicPartitionKey } from '@moldau/base';
import { type Client, type ClientErrorCode, string } from '@moldau/client';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import type { SimRandom } from '@moldau/sim-host';
import { newestImage } from '../checkers/partition-state.ts';
import { recordValue } from '../history/history.ts';
import type { Machine } from '../world/machine.ts';
import { AGED_TOPIC, COMPACTED_TOPIC, LASTING_TOPICS } from '../world/topics.ts';
import type { World } from '../world/world.ts';
import { ROUND_OFFSET } from './aged-topic.ts';
import { clientMachine, expectMoldauError } from './client-machine.ts';
import type { WorkloadContext } from './context.ts';
import type { TopicPartition } from './kafka/kafka-cluster.ts';
import { failUnlessPlanted, kafkaMachine } from './kafka/kafka-machine.ts';
import { KafkaProducer } from './kafka/kafka-producer.ts';
import type { RecordSender } from './record-sender.ts';

/** Time from `send` to the outcome. Longer than the faults, so that most records are acknowledged eventually. */
const DELIVERY_TIMEOUT_MS = 25_000;
const REQUEST_TIMEOUT_MS = 4_000;
/** Outstanding records per producer. At this limit the producer pauses, like a program with a bounded queue. */
const PENDING_MAX = 200;
/** Share of producers without idempotence and with acks=1. */
const UNPROMISING_SHARE = 0.15;
/** Share of long pauses between two records: idle partitions reveal other faults than busy ones. */
const PAUSE_SHARE = 0.01;
const PAUSE_MS_MAX = 4_000;
const VALUE_PADDING_BYTES_MAX = 400;
/** Number of keys of one run of a producer in each partition of the compacted topic. Few, so that they get many values. */
const KEYS = 4;
const TOMBSTONE_SHARE = 0.2;
/** Topics that exist before the first record is sent. */
const LASTING: readonly string[] = [...LASTING_TOPICS, COMPACTED_TOPIC, AGED_TOPIC];
/** `INVALID_ARGUMENT`: the topic has new partitions that the asked broker does not know yet. */
const SEND_CODES: readonly ClientErrorCode[] = ['OUTCOME_UNKNOWN', 'INVALID_ARGUMENT'];
/** Errors that a send to a temporary topic may get. A lasting topic exists before the first record is sent. */
const TEMPORARY_TOPIC_SEND_CODES: readonly ClientErrorCode[] = [...SEND_CODES, 'UNKNOWN_TOPIC_OR_PARTITION'];
/** Errors that guarantee that the record was never written. */
const REJECTIONS: readonly ClientErrorCode[] = ['TIMED_OUT', 'INVALID_ARGUMENT'];

/** One run of a producer. Its records must be in the log in the order of their sequences. */
interface Session {
  readonly name: string;
  readonly sender: RecordSender;
  readonly isPromising: boolean;
  readonly sequences: Map<string, number>;
}

/** A search for a pending record whose partition is not closed, with everything that {@link isClosed} depends on. */
interface Search {
  readonly image: ClusterImage | undefined;
  readonly uncleanAskedCount: number;
  readonly open: TopicPartition | undefined;
}

/** Sends records to all topics, one after another, and keeps their outcomes. */
export class ProducerWorkload {
  readonly machine: Machine<Client | undefined>;
  readonly #context: WorkloadContext;
  readonly #name: string;
  readonly #random: SimRandom;
  /** The first producer always counts in the history check. */
  readonly #isFirst: boolean;
  readonly #isKafka: boolean;
  /** Partition of each record of the current life that has no outcome yet. */
  readonly #pending = new Set<TopicPartition>();
  /** The result of the last search among the pending records. A new record makes it invalid. */
  #search: Search | undefined;

  constructor(context: WorkloadContext, number: number) {
    const { world } = context;
    this.#context = context;
    this.#name = `p${number}`;
    this.#isFirst = number === 0;
    this.#random = world.random.fork(`workload ${this.#name}`);
    this.#isKafka = number < world.options.kafkaProducers;
    this.machine = this.#isKafka
      ? kafkaMachine(world, this.#name, (open, ports, life) => {
          const fail = (error: unknown): void => failUnlessPlanted(world, error);
          this.#run(ports, life, (name) => {
            const aged = context.topics.agedProducers.pop();
            const past = aged && { ...aged, onWrapped: () => world.met.add('end of sequences') };
            const sender = new KafkaProducer(open(), DELIVERY_TIMEOUT_MS, fail, past);
            return { name, sender, isPromising: true, sequences: new Map() };
          });
        })
      : clientMachine(world, this.#name, (client, ports, life) => {
          this.#run(ports, life, (name) => this.#openSession(client, name));
        });
  }

  /** Whether a record without an outcome may still be written. */
  get isWriting(): boolean {
    if (!this.machine.running) return false;
    const { world } = this.#context;
    const image = newestImage(world.watch.observation);
    const uncleanAskedCount = world.ghost.uncleanAsked.size;
    // Healing asks after each event, and records for closed partitions stay pending for a long time.
    if (this.#search?.uncleanAskedCount === uncleanAskedCount && this.#search.image === image) {
      if (this.#search.open === undefined) return false;
      if (this.#pending.has(this.#search.open)) return true;
    }
    const open = [...this.#pending].find((at) => !isClosed(world, at));
    this.#search = { image, uncleanAskedCount, open };
    return open !== undefined;
  }

  /**
   * Whether the production client owes the outcome of any record. The simulation's own Kafka producer only lets records
   * for closed partitions expire, which tests nothing.
   */
  get owesOutcome(): boolean {
    return !this.#isKafka && this.machine.running && this.#pending.size > 0;
  }

  #openSession(client: Client, name: string): Session {
    const isPromising = this.#isFirst || !this.#random.chance(UNPROMISING_SHARE);
    if (!isPromising) this.#context.history.addUnpromising(name);
    const { pace } = this.#context.world.options;
    const producer = client.producer({
      key: string(),
      value: string(),
      acks: isPromising ? 'all' : 1,
      lingerMs: this.#random.chance(0.5) ? 0 : this.#random.between(0, 10),
      deliveryTimeoutMs: DELIVERY_TIMEOUT_MS / pace,
      requestTimeoutMs: REQUEST_TIMEOUT_MS / pace,
    });
    const sender: RecordSender = { send: (topic, record) => producer.send(topic, record), isRetired: false };
    return { name, sender, isPromising, sequences: new Map() };
  }

  #run(ports: Ports, life: number, open: (name: string) => Session): void {
    this.#pending.clear();
    let count = 0;
    let session = open(`${this.#name}.${life}.${count}`);
    const { recordsPerSecond, pace } = this.#context.world.options;
    const next = (): void => {
      const isPause = this.#random.chance(PAUSE_SHARE);
      const delayMs = this.#random.between(0, isPause ? PAUSE_MS_MAX / pace : 2_000 / recordsPerSecond);
      ports.timers.after(delayMs, () => {
        if (session.sender.isRetired) session = open(`${this.#name}.${life}.${++count}`);
        if (this.#context.loading && this.#pending.size < PENDING_MAX) this.#send(session);
        next();
      });
    };
    next();
  }

  #send({ name, sender, isPromising, sequences }: Session): void {
    const { topics, history, world } = this.#context;
    const names = topics.names();
    const topic = names[Math.floor(this.#random.between(0, names.length))];
    if (topic === undefined) return;
    const partition = Math.floor(this.#random.between(0, topics.get(topic)));
    const isCompacted = topic === COMPACTED_TOPIC;
    const slot = isCompacted ? `/${Math.floor(this.#random.between(0, KEYS))}` : '';
    const key = `${name}/${topic}/${partition}${slot}`;
    const sequence = sequences.get(key) ?? 0;
    sequences.set(key, sequence + 1);
    const isTombstone = isCompacted && this.#random.chance(TOMBSTONE_SHARE);
    const settle = history.sent({ key, sequence }, topic, partition, isTombstone);
    const at = { topic, partition };
    this.#pending.add(at);
    this.#search = undefined;
    const padding = 'x'.repeat(Math.floor(this.#random.between(0, VALUE_PADDING_BYTES_MAX)));
    const text = recordValue({ key, sequence });
    const record = isCompacted
      ? { key, value: isTombstone ? null : `${text} ${padding}` }
      : { key: padding, value: text };
    const answered = sender.send(topic, { ...record, partition }).then(
      ({ offset }) => {
        this.#pending.delete(at);
        if (!isPromising) return;
        world.coverage.acknowledgedRecords++;
        // The broker no longer knows the offset of a batch that was sent again late.
        if (offset < 0n) return settle({ kind: 'kept' });
        if (offset >= ROUND_OFFSET) world.met.add('end of offsets');
        settle({ kind: 'acknowledged', partition, offset });
        const place = topicPartitionKey(world.ghost.topicIds.get(topic) ?? '', partition);
        world.ghost.witness('acknowledged', place, { offset: Number(offset), value: record.value ?? '' });
      },
      (error: unknown) => {
        this.#pending.delete(at);
        const { code } = expectMoldauError(
          world,
          error,
          LASTING.includes(topic) ? SEND_CODES : TEMPORARY_TOPIC_SEND_CODES,
        );
        if (isPromising && REJECTIONS.includes(code)) settle({ kind: 'refused' });
      },
    );
    answered.catch((error: unknown) => world.fail(error));
  }
}

/** Returns whether the partition will never take a record again: it is deleted, or no replica may be elected. */
function isClosed({ watch, ghost }: World, { topic, partition }: TopicPartition): boolean {
  const image = newestImage(watch.observation);
  const state = image && topicByName(image, topic)?.partitions[partition];
  if (state === undefined) return true;
  return (
    state.isr.length + state.elr.length === 0 && !ghost.uncleanAsked.has(topicPartitionKey(state.topicId, partition))
  );
}
