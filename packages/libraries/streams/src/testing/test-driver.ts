import { encodeChecked, getOrCreate, numberOrKind, present } from '@moldau/base';
import type { Message, RecordHeader } from '@moldau/client';
import { checkedHeaders, isValidTimestamp } from '@moldau/records';
import type { Query, QueryResult } from '../queries/query.ts';
import { planQuery } from '../queries/query-plan.ts';
import type { EntryOf, Queryable, QueryKey } from '../queries/queryable.ts';
import { StoreQueries } from '../queries/store-queries.ts';
import { PartitionOrder } from '../task/partition-order.ts';
import { partitionIn } from '../task/partitioner.ts';
import { BEFORE_ALL } from '../task/place.ts';
import type { BadRecord, DropReason, Output, StateEntry, StateQuery, Task, TaskHost } from '../task/task.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { type Duration, durationMs } from '../topology/duration.ts';
import { partitionCounts } from '../topology/partition-counts.ts';
import { refOf, type SinkTopic, type SourceTopic } from '../topology/topic.ts';
import type { Subtopology, Topology } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import { DriverStores } from './driver-stores.ts';
import { type DrivenTask, DriverTime } from './driver-time.ts';

/** A topology that reads its own output may never come to rest. */
const ROUNDS_MAX = 10_000;
/** With one, all keys would share a task and a stream time, and a test could not show what goes wrong between partitions. */
const PARTITIONS_DEFAULT = 3;

export interface TestDriverOptions {
  /** Partitions of each topic that declares none. Default 3. Give the number that the topics have in the cluster. */
  readonly partitions?: number | undefined;
  /** Start of the wall clock, as Unix time in ms. Default 0. If it is given, later times count as future in the order. */
  readonly wallClockMs?: number | undefined;
  /** As in an application: see `RunOptions`. */
  readonly quietAfterMs?: number | undefined;
  readonly wallClockDelayMs?: number | undefined;
  /** Returns to skip the record. Default: the error is thrown. */
  readonly onBadRecord?: ((bad: BadRecord) => void) | undefined;
}

/** A record that a test sends into a topology. */
export interface TestInput<K, V> {
  readonly key?: K | null | undefined;
  readonly value: V | null;
  /** Default: the wall clock. */
  readonly timestamp?: number | undefined;
  readonly headers?: readonly RecordHeader[] | undefined;
  /** Default: that of the key. Records without a key take the partitions in turn. */
  readonly partition?: number | undefined;
}

interface Running extends DrivenTask {
  readonly subtopology: Subtopology;
  readonly isGlobal: boolean;
  task: Task;
}

/**
 * Runs a topology synchronously, with one task for each partition. Topics and stores are in memory, and the test turns
 * the clock.
 */
export class TestDriver implements Disposable {
  /** Number of records that steps have dropped. */
  readonly dropped: Record<DropReason, number> = { late: 0, 'no-key': 0, 'no-value': 0, 'no-timestamp': 0 };
  /** The dropped records that an application would send to its dead-letter topic, as their steps have read them. */
  readonly deadLetters: Message[] = [];
  readonly #topology: Topology;
  readonly #options: TestDriverOptions;
  readonly #counts: ReadonlyMap<string, number>;
  readonly #stores = new DriverStores();
  readonly #running: Running[] = [];
  readonly #unread = new Map<string, Message[]>();
  readonly #offsets = new Map<string, bigint>();
  /** By topic: the number of records without a key that the driver has placed. */
  readonly #keylessCounts = new Map<string, number>();
  readonly #orders = new Map<string, PartitionOrder>();
  readonly #time: DriverTime;
  #queue: { readonly topic: TopicRef; readonly message: Message }[] = [];
  /** Of the last record that a test has sent. All that follows from it has the same. */
  #place = BEFORE_ALL;
  #wallClockMs: number;

  constructor(topology: Topology, options: TestDriverOptions = {}) {
    this.#topology = topology;
    this.#options = options;
    this.#wallClockMs = options.wallClockMs ?? 0;
    this.#time = new DriverTime(topology.time, options, () => this.#wallClockMs);
    const sources = topology.subtopologies.flatMap((it) => it.sources);
    const declared = (name: string): number | undefined => sources.find((it) => it.name === name)?.partitions;
    this.#counts = partitionCounts(topology, (name) => declared(name) ?? options.partitions ?? PARTITIONS_DEFAULT);
    for (const subtopology of [...topology.globals, ...topology.subtopologies]) {
      const isGlobal = topology.globals.includes(subtopology);
      const count = isGlobal ? 1 : Math.max(...subtopology.sources.map((source) => this.#countOf(source)));
      for (const spec of subtopology.stores) this.#stores.add(spec, { partitionCount: count, isGlobal });
      for (let partition = 0; partition < count; partition++) {
        const own = subtopology.sources.filter((source) => partition < this.#countOf(source));
        const task = subtopology.createTask(this.#host(partition, this.#time.hostOf(own, undefined)));
        this.#running.push({ subtopology, partition, sources: own, isGlobal, task });
      }
    }
    this.#settle({ commits: false });
  }

  /** Processes records as a backlog, whose partitions are merged by time. Each brings all that follows. Then it commits. */
  pipe<K, V>(
    topic: SinkTopic<K, V>,
    records: TestInput<NoInfer<K>, NoInfer<V>> | readonly TestInput<NoInfer<K>, NoInfer<V>>[],
  ): void {
    const ref = refOf(topic);
    const [source] = this.#running.flatMap(({ subtopology }) => sourceOf(subtopology, ref) ?? []);
    if (source === undefined) throw new TopologyError(`the topology does not read topic ${topic.name}`);
    const all = 'value' in records ? [records] : records;
    const inputs = all.map((record) => {
      const { key, value, timestamp = this.#wallClockMs, headers: given } = record;
      const headers = checkedHeaders(given);
      if (typeof headers === 'string') throw new TypeError(headers);
      if (!isValidTimestamp(timestamp))
        throw new RangeError(`${numberOrKind(timestamp)} is no timestamp: use whole ms since 1970`);
      const keyBytes = key === null || key === undefined ? null : encodeChecked(topic.key, key);
      const valueBytes = value === null || value === undefined ? null : encodeChecked(topic.value, value);
      const partitionKey = keyBytes === null ? undefined : topic.key.partitionKey?.(keyBytes);
      const output = { key: keyBytes, value: valueBytes, timestamp, headers };
      return {
        ...output,
        topic: source.name,
        partition: this.#partitionOf(source, { ...output, partitionKey }, record.partition),
        offset: 0n,
      };
    });
    // An update without a time comes after the records before it, also if its table is read ahead.
    const aheadMs = all.some(({ timestamp }) => timestamp === undefined)
      ? 0
      : this.#topology.time.orderOf(source.name).aheadMs;
    for (const { message, timeMs } of this.#merged(source, inputs)) {
      const [offset, origin] = [this.#place.offset + 1, `${source.name}/${message.partition}`];
      this.#place = { timeMs: Math.max(0, timeMs - aheadMs), lane: 0, offset, origin };
      this.#append(source, message, message.partition);
      this.#settle({ commits: false });
    }
    this.#settle({ commits: true });
  }

  /**
   * Returns what the topology has written to a topic since the last call. Like a consumer, it waits until
   * partitions without new records are quiet, so that none holds the time back.
   */
  read<K, V>(topic: SourceTopic<K, V>): Message<K, V>[] {
    const ref = refOf(topic);
    if (!this.#topology.subtopologies.some(({ sinks }) => sinks.some((sink) => isSame(sink, ref)))) {
      throw new TopologyError(`the topology does not write topic ${topic.name}`);
    }
    // The first wait lets a jump in time count, and the second passes it on to quiet partitions.
    for (let count = 0; count < 2 && this.#time.wait(this.#running); count++) this.#settle({ commits: true });
    return (this.#unread.get(topic.name)?.splice(0) ?? []).map(
      ({ key, value, topic: name, partition, offset, timestamp, headers }) => ({
        topic: name,
        partition,
        offset,
        timestamp,
        key: key === null ? null : topic.key.decode(key),
        value: value === null ? null : topic.value.decode(value),
        headers,
      }),
    );
  }

  /** Answers as `query` of an application does. All records are processed, so `after` has nothing to wait for. */
  query<K, V>(store: Queryable<K, V>, query?: Query<NoInfer<QueryKey<K>>>): Promise<QueryResult<EntryOf<K, V>>>;
  query(store: string, query?: Query): Promise<QueryResult>;
  async query<K, V>(store: string | Queryable<K, V>, query: Query<unknown> | Query = {}): Promise<QueryResult> {
    const plan = planQuery(this.#stores.stores, store, query);
    return await new StoreQueries(this.#stores, undefined).query(plan, () => false);
  }

  /** Returns all entries of a store, or those of a key in the partitions in which a query looks for it. */
  store(name: string, query?: StateQuery): StateEntry[] {
    if (this.#stores.stores.get(name)?.spec.reader === undefined)
      throw new TopologyError(`the topology has no store ${name} that can be queried`);
    const { reader, partitions, key } = planQuery(this.#stores.stores, name, { key: query?.key });
    return partitions.flatMap((partition) => {
      const part = this.#stores.partOf(name, partition);
      return key === undefined
        ? part.range({}, Number.POSITIVE_INFINITY).flatMap((stored) => reader.decode(...stored) ?? [])
        : reader.read(part, { ...query, key: key.bytes }, Number.POSITIVE_INFINITY);
    });
  }

  /** Turns the wall clock, and runs the punctuations that are due. Partitions become quiet by it. */
  advanceWallClock(by: Duration): void {
    this.#wallClockMs += durationMs('the step of the clock', by);
    for (const { task } of this.#running) task.punctuate();
    this.#settle({ commits: true });
  }

  /** Replaces the tasks with new ones, which have only the stores and the stream time, as after a rebalance. */
  restart(): void {
    for (const running of this.#running) {
      running.task.close();
      running.task = running.subtopology.createTask(
        this.#host(running.partition, this.#time.hostOf(running.sources, running.task)),
      );
    }
    this.#settle({ commits: false });
  }

  [Symbol.dispose](): void {
    for (const { task } of this.#running.splice(0)) task.close();
  }

  #host(partition: number, time: TaskHost['time']): TaskHost {
    return {
      partition,
      partitionCountOf: (source) => this.#countOf(source),
      time,
      wallClockMs: () => this.#wallClockMs,
      store: (name) => this.#stores.partOf(name, partition),
      send: (topic, output) => {
        const message = this.#append(topic, output, this.#partitionOf(topic, output));
        if (!topic.isInternal) getOrCreate(this.#unread, topic.name, () => []).push(message);
      },
      onBadRecord: (bad) => {
        if (this.#options.onBadRecord === undefined) throw bad.error;
        this.#options.onBadRecord(bad);
      },
      onDropped: ({ reason, isLetter, input }) => {
        this.dropped[reason]++;
        if (isLetter && input !== undefined) this.deadLetters.push(input);
      },
    };
  }

  #countOf({ name, partitions }: TopicRef): number {
    return this.#counts.get(name) ?? partitions ?? this.#options.partitions ?? PARTITIONS_DEFAULT;
  }

  /** Sorts records by the times of their places. Equal times keep their order, because many tests give none. */
  #merged(source: TopicRef, messages: readonly Message[]): { message: Message; timeMs: number }[] {
    const { task } = present(
      this.#running.find((it) => sourceOf(it.subtopology, source)),
      'a reader',
    );
    const presentMs = (): number => (this.#options.wallClockMs === undefined ? Infinity : this.#wallClockMs);
    const begin = () => new PartitionOrder(this.#topology.time.orderOf(source.name), 0, presentMs);
    const all = messages.map((message) => ({ message, timeMs: task.timeOf(source, message) }));
    for (const [partition, own] of Map.groupBy(all, ({ message }) => message.partition)) {
      const order = getOrCreate(this.#orders, `${source.name}/${partition}`, begin);
      for (const [at, each] of own.entries()) {
        order.advance((index) => own[at + index]?.timeMs, { isFetching: false });
        each.timeMs = order.largestMs;
      }
    }
    return all.sort((left, right) => left.timeMs - right.timeMs);
  }

  #partitionOf(topic: TopicRef, { key, partitionKey }: Output, chosen?: number): number {
    const count = this.#countOf(topic);
    const partition =
      chosen ?? (key === null ? this.#nextKeyless(topic) % count : partitionIn(topic, partitionKey ?? key, count));
    if (!(Number.isInteger(partition) && partition >= 0 && partition < count)) {
      throw new TopologyError(`topic ${topic.name} has no partition ${partition}`);
    }
    return partition;
  }

  #append(topic: TopicRef, { key, value, timestamp, headers }: Output, partition: number): Message {
    const offset = this.#offsets.get(`${topic.name}/${partition}`) ?? 0n;
    this.#offsets.set(`${topic.name}/${partition}`, offset + 1n);
    const message = { topic: topic.name, partition, offset, timestamp, key, value, headers };
    this.#queue.push({ topic, message });
    return message;
  }

  /** A producer moves on after each batch, which may be a single record. */
  #nextKeyless({ name }: TopicRef): number {
    const count = this.#keylessCounts.get(name) ?? 0;
    this.#keylessCounts.set(name, count + 1);
    return count;
  }

  #settle({ commits }: { readonly commits: boolean }): void {
    const endOf = ({ name }: TopicRef, partition: number): bigint => this.#offsets.get(`${name}/${partition}`) ?? 0n;
    for (let round = 0; round < ROUNDS_MAX; round++) {
      if (commits && this.#queue.length === 0) for (const { task } of this.#running) task.flush();
      const hasAdvanced = this.#queue.length === 0 && this.#time.advance(this.#running, endOf);
      const queue = this.#queue;
      if (queue.length === 0 && !hasAdvanced) return;
      // A stream waits for the updates of a joined table that stem from the same record.
      const { updates, others = [] } = Object.groupBy(queue, ({ topic }) =>
        topic.isInternal && this.#topology.time.joined.has(topic.name) ? 'updates' : 'others',
      );
      this.#queue = updates === undefined ? [] : others;
      for (const { topic, message } of updates ?? others) {
        for (const { subtopology, partition, isGlobal, task } of this.#running) {
          const source = isGlobal || partition === message.partition ? sourceOf(subtopology, topic) : undefined;
          if (source !== undefined) task.process(source, message, this.#place);
        }
      }
    }
    const { name } = present(this.#queue[0], 'a record').topic;
    throw new TopologyError(`records still circle through topic ${name} after ${ROUNDS_MAX} rounds`);
  }
}

function sourceOf({ sources }: Subtopology, topic: TopicRef): TopicRef | undefined {
  return sources.find((source) => isSame(source, topic));
}

function isSame(left: TopicRef, right: TopicRef): boolean {
  return left.name === right.name && left.isInternal === right.isInternal;
}
