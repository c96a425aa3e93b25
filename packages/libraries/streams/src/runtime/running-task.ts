import { getOrCreate, present } from '@moldau/base';
import type {
  Consumer,
  HistoryCheck,
  MessageBatch,
  OffsetAndMetadata,
  PartitionName,
  ProducerRecord,
} from '@moldau/client';
import type { Position } from '../queries/hosted-stores.ts';
import type { TaskState } from '../state/task-state.ts';
import type { ByteStore } from '../task/byte-store.ts';
import { DEFAULT_PARTITIONER, partitionIn } from '../task/partitioner.ts';
import type { DroppedRecord, Output, Task } from '../task/task.ts';
import { tagOf } from '../task/time-report.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import type { Subtopology } from '../topology/topology.ts';
import { badRecordHandler } from './bad-records.ts';
import type { Context } from './context.ts';
import { letterOfDropped, noteDropped } from './dropped-records.ts';
import { decodeMetadata, encodeMetadata } from './offset-metadata.ts';
import { lostChangesError } from './positions.ts';
import { SourceHistory } from './source-history.ts';
import type { SourceQueue } from './source-queue.ts';
import { queueOf, TaskOrder } from './task-order.ts';
import { TaskTime, timeHostOf } from './task-time.ts';
import type { TimeWatch } from './time-watch.ts';
import type { Ends, Writer } from './writer.ts';

/** Records that the tasks may produce while the writer is busy. */
export const BACKLOG_BYTES_MAX: number = 16 * 1024 * 1024;

/** By default a topic rejects a timestamp that is an hour ahead. The rest is for the clock of the broker. */
const OUTPUT_AHEAD_MS_MAX = 55 * 60_000;
/** Healthy producers overtake each other by less. Each update that a record overtakes would be a dead letter. */
const JOIN_IDLE_WAIT_MS = 100;

/** Where a task continues. */
export interface Start {
  /** `end` is the end of the partition at that time. `metadata` is empty without a commit. */
  readonly sources: readonly (PartitionName & {
    readonly offset: bigint;
    /** Of the record before `offset`; -1 if it is unknown. */
    readonly leaderEpoch: number;
    /** Whether the task begins with the first record, which retention may still move. */
    readonly isFromFirst: boolean;
    readonly end: bigint;
    readonly metadata: string;
  })[];
}

/** Returns the offsets of a source that the consumer has not delivered, if it knows. */
export type LagOf = (source: PartitionName) => bigint | undefined;

/** The part of a task in a commit. */
export interface PreparedCommit {
  readonly offsets: readonly OffsetAndMetadata[];
  /** Keeps the state, once the commit has succeeded. */
  confirm(ends: Ends): Promise<void>;
}

export interface TaskParts {
  readonly consumer: Consumer;
  readonly writer: Writer;
  readonly watch: TimeWatch;
  readonly globalStore: (name: string) => ByteStore;
  /** Whether all members of the group can take over a task that holds records back. */
  readonly maySort: () => boolean;
}

/** An active task whose state is restored. It is discarded after any failure, with all that it has cached. */
export class RunningTask {
  /** Its committed state has the effects of the input up to these. */
  positions: readonly Position[];
  readonly #context: Context;
  readonly #parts: TaskParts;
  readonly #partition: number;
  readonly #state: TaskState | undefined;
  readonly #queues: readonly SourceQueue[];
  /** By topic, for the sources whose tombstones matter. */
  readonly #histories = new Map<string, SourceHistory>();
  readonly #task: Task;
  readonly #sinks = new Map<TopicRef, string>();
  readonly #time: TaskTime;
  readonly #order: TaskOrder;
  readonly #idleWaitMs: number;
  /** By store: an offset that its changelog has reached when the next commit has succeeded. */
  readonly #changelogEnds = new Map<string, number>();
  /** Timestamps up to this are known to be accepted, which saves reading the clock. */
  #acceptedMs = -1;
  #isDirty = false;
  /** Whether it has processed records since its last commit, and now waits for other tasks. */
  #isStalled = false;
  #hasProcessed = false;
  #isClosed = false;

  constructor(
    context: Context,
    parts: TaskParts,
    of: { subtopology: Subtopology; partition: number; state: TaskState | undefined; start: Start },
  ) {
    const { subtopology, partition, state, start } = of;
    this.#context = context;
    this.#parts = parts;
    this.#partition = partition;
    this.#state = state;
    this.positions = start.sources;
    const areTables = subtopology.sources.map(({ name }) => context.plan.topology.time.joined.has(name));
    const joinsTable = areTables.includes(true) && areTables.includes(false);
    this.#idleWaitMs = context.settings.idleWaitMs ?? (joinsTable ? JOIN_IDLE_WAIT_MS : 0);
    this.#queues = subtopology.sources.flatMap((source) =>
      start.sources
        .filter(({ topic }) => topic === context.plan.names.of(source))
        .map((each) => queueOf(context, parts.consumer, { ...each, source })),
    );
    for (const queue of this.#queues)
      if (queue.source.needsTombstones) this.#histories.set(queue.topic, new SourceHistory(context, queue));
    for (const { name } of subtopology.stores) this.#noteChanges(name, 0);
    const reports = new Map(this.#queues.map(({ source, metadata }) => [source.name, decodeMetadata(metadata)]));
    this.#task = subtopology.createTask({
      ...context.plan.codecs,
      partition,
      partitionCountOf: (source) => context.plan.topic(context.plan.names.of(source)).partitionCount,
      time: timeHostOf(context, reports),
      isCompacted: ({ topic, offset }) =>
        this.#queues.some((each) => each.topic === topic && offset < each.cleanOffset),
      compactedMs: (sources) =>
        this.#queues.reduce(
          (ms, each) =>
            each.compactedMs > ms && !each.isLoadedFirst && sources.includes(each.source) ? each.compactedMs : ms,
          -1,
        ),
      wallClockMs: () => context.clock.wallMs(),
      store: (name) =>
        state !== undefined && subtopology.stores.some((each) => each.name === name)
          ? state.store(name)
          : parts.globalStore(name),
      send: (topic, output) => this.#send(topic, topic.isInternal ? output : this.#acceptable(output)),
      onBadRecord: badRecordHandler(context, (topic, record) => this.#add(topic, record)),
      onDropped: (record) => this.#dropped(record),
    });
    this.#time = new TaskTime(context, parts.watch, { subtopology, partition, task: this.#task, queues: this.#queues });
    this.#order = new TaskOrder(context, parts.watch, { subtopology, task: this.#task, queues: this.#queues });
    for (const { topic, offset, leaderEpoch, isFromFirst } of start.sources) {
      if (isFromFirst) parts.consumer.seek(topic, partition, 'earliest');
      else parts.consumer.seek(topic, partition, offset, { leaderEpoch });
    }
    parts.consumer.resume(this.#queues);
  }

  /** Whether the order of its sources matters. */
  get isMerging(): boolean {
    return this.#order.isMerging;
  }

  get cachedCount(): number {
    return this.#task.cachedCount;
  }

  /** Whether it waits for tasks that may need its commit to go on. */
  get isStalled(): boolean {
    return this.#isStalled;
  }

  get timeMs(): number | undefined {
    return this.#time.timeMs;
  }

  historyOf(topic: string): HistoryCheck | undefined {
    return this.#histories.get(topic);
  }

  push({ topic, messages, highWatermark }: MessageBatch<Uint8Array, Uint8Array>): void {
    const queue = present(
      this.#queues.find((each) => each.topic === topic),
      'a source',
    );
    queue.push(messages, highWatermark, this.#context.clock.nowMs());
    if (!queue.isFull) return;
    queue.isPaused = true;
    this.#parts.consumer.pause([queue]);
  }

  /** Forgets the records of a source from this offset on, which its log has lost. */
  truncate(topic: string, offset: bigint): void {
    this.#queues.find((each) => each.topic === topic)?.truncate(offset);
    this.#isDirty = true;
  }

  /** Returns the offsets of its sources that it has not processed. */
  lag(lagOf: LagOf): number {
    return this.#queues.reduce((sum, queue) => sum + queue.count + queue.unread(lagOf(queue)), 0);
  }

  noteLags(lagOf: LagOf, nowMs: number): void {
    for (const queue of this.#queues) queue.setBehind(queue.unread(lagOf(queue)) > 0, nowMs);
    // A mark lies behind the marker of the last transaction.
    for (const queue of this.#queues) if (queue.source.isInternal) this.#skipMarkers(queue);
  }

  /** Moves past markers and aborted records, so that the lag of the group reaches 0. Only within `Notifier.wait`. */
  notePositions(): void {
    for (const queue of this.#queues) this.#skipMarkers(queue);
  }

  #skipMarkers(queue: SourceQueue): void {
    if (queue.skipTo(() => this.#parts.consumer.position(queue.topic, queue.partition))) this.#isDirty = true;
  }

  /** Processes records until the deadline. `waiting`: it has records, and awaits a fetch of another source. */
  process(deadlineMs: number): 'idle' | 'waiting' | 'busy' {
    const { clock, counters } = this.#context;
    const { writer, consumer } = this.#parts;
    let outcome: 'idle' | 'waiting' | 'busy' = 'busy';
    this.#order.follow();
    this.#task.punctuate();
    if (writer.backlogBytes >= BACKLOG_BYTES_MAX || this.#time.advance()) return 'busy';
    for (
      let nowMs = clock.nowMs();
      nowMs < deadlineMs && writer.backlogBytes < BACKLOG_BYTES_MAX;
      nowMs = clock.nowMs()
    ) {
      if (this.#time.isAhead) {
        this.#isStalled = this.#hasProcessed;
        outcome = 'idle';
        break;
      }
      const queue = this.#order.next(this.#isAwaited);
      const message = queue?.head;
      if (queue === undefined || message === undefined) {
        const hasRecords = this.#queues.some(({ head }) => head !== undefined);
        outcome = hasRecords && this.#queues.some(({ isFetching }) => isFetching) ? 'waiting' : 'idle';
        break;
      }
      this.#isDirty = true;
      this.#hasProcessed = true;
      this.#time.choose(queue);
      this.#task.process(queue.source, message, this.#order.placeOf(message));
      this.#time.processed(queue, message);
      queue.shift();
      counters.processed++;
    }
    for (const queue of this.#queues) {
      if (!queue.isPaused || queue.isFull) continue;
      queue.isPaused = false;
      consumer.resume([queue]);
    }
    return outcome;
  }

  /** Adds the changes of state to the writer. Returns undefined if there is nothing to commit. */
  prepareCommit(): PreparedCommit | undefined {
    const { names, topic: known, logId } = this.#context.plan;
    const partition = this.#partition;
    this.#task.flush();
    const changes = [...(this.#state?.drain() ?? [])];
    for (const [store, records] of changes) {
      const topic = names.changelog(store);
      for (const { key, value } of records) this.#add(topic, { key, value, partition });
      this.#noteChanges(store, records.length);
    }
    const ends = [...this.#changelogEnds].map(([store, end]) => [tagOf(logId(names.changelog(store))), end] as const);
    // A new task differs from its empty metadata. With `latest`, a failure before that commit would move its start.
    for (const queue of this.#queues) {
      const history = this.#histories.get(queue.topic)?.report(queue.position, { isIdle: !this.#isDirty });
      const positions = new Map(queue === this.#queues[0] ? ends : []);
      positions.set(tagOf(known(queue.topic).topicId), Number(queue.position));
      const metadata = encodeMetadata({
        ...this.#task.report(queue.source),
        ...history,
        ...this.#order.report(queue, { isFirst: queue === this.#queues[0] }),
        positions,
        dropped: queue.dropped,
      });
      this.#isDirty ||= metadata !== queue.metadata;
      queue.metadata = metadata;
    }
    if (!this.#isDirty) return undefined;
    this.#isDirty = false;
    this.#isStalled = false;
    this.#hasProcessed = false;
    // The offsets are committed even if they are unchanged, because only with them the group can reject a former owner.
    const offsets = this.#queues.map(({ topic, position, metadata }) => ({
      topic,
      partition,
      offset: position,
      metadata,
    }));
    const stores = changes.map(([store]) => store);
    const noteCommitted = this.#order.onCommit();
    return {
      offsets,
      confirm: async (ends) => {
        noteCommitted();
        await this.#keep(stores, ends);
        this.positions = offsets;
      },
    };
  }

  #noteChanges(store: string, count: number): void {
    const end = Number(this.#state?.checkpoint.get(store) ?? 0n) + count;
    if (end > (this.#changelogEnds.get(store) ?? 0)) this.#changelogEnds.set(store, end);
  }

  async #keep(stores: readonly string[], ends: Ends): Promise<void> {
    const { plan, settings, counters, fail } = this.#context;
    const partition = this.#partition;
    const [offsets, epochs] = [new Map<string, bigint>(), new Map<string, number>()];
    for (const store of stores) {
      const topic = plan.names.changelog(store);
      const written = ends.get(topic)?.get(partition);
      if (written === undefined) continue;
      if (written.start < (this.#state?.checkpoint.get(store) ?? 0n)) {
        counters.truncations++;
        // The changelog has grown again. The last commit names an end that it cannot reach, so the next owner stops too.
        this.#changelogEnds.set(store, Number.MAX_SAFE_INTEGER);
        fail(lostChangesError(settings.applicationId, { topic, partition }));
      }
      offsets.set(store, written.end);
      epochs.set(store, written.leaderEpoch);
    }
    await this.#state?.commit(offsets, epochs);
  }

  close(): void {
    const { consumer } = this.#parts;
    this.#isClosed = true;
    const isOwn = ({ topic, partition }: PartitionName): boolean =>
      partition === this.#partition && this.#queues.some((queue) => queue.topic === topic);
    consumer.pause(consumer.assignments().filter(isOwn));
    this.#task.close();
  }

  readonly #isAwaited = (empty: SourceQueue, first: SourceQueue): boolean => {
    const nowMs = this.#context.clock.nowMs();
    return empty.isAwaited(nowMs) || nowMs - first.headKnownMs < this.#idleWaitMs || this.#time.isAwaited(empty, first);
  };

  #dropped(record: DroppedRecord): void {
    const { reason, input } = record;
    const { settings, plan, counters } = this.#context;
    const { dropped } = present(
      this.#queues.find(({ topic }) => topic === input?.topic) ?? this.#queues[0],
      'a source',
    );
    dropped.set(reason, (dropped.get(reason) ?? 0) + 1);
    noteDropped(this.#context, record);
    if (!record.isLetter) return;
    this.#add(plan.letterTopic.name, letterOfDropped(record, settings.applicationId));
    // Monitoring has a count and a problem of their own for late records.
    if (reason !== 'late') counters.deadLetters++;
  }

  #send(sink: TopicRef, made: Output): void {
    const { plan, counters } = this.#context;
    const output = sink.isInternal && this.#parts.maySort() ? this.#order.stamp(sink, made) : made;
    if (!sink.isInternal) counters.results++;
    const topic = this.#sinks.get(sink) ?? getOrCreate(this.#sinks, sink, () => plan.names.of(sink));
    // The producer itself places a whole key as the default does.
    const key =
      output.partitionKey ?? ((sink.partitioner ?? DEFAULT_PARTITIONER) === DEFAULT_PARTITIONER ? null : output.key);
    if (key === null) this.#add(topic, output);
    else this.#add(topic, { ...output, partition: partitionIn(sink, key, plan.topic(topic).partitionCount) });
  }

  /** Gives a result the present time if its own would be rejected, which would stop the application at every start. */
  #acceptable(output: Output): Output {
    if (output.timestamp <= this.#acceptedMs) return output;
    const wallMs = Math.floor(this.#context.clock.wallMs());
    this.#acceptedMs = wallMs + OUTPUT_AHEAD_MS_MAX;
    return output.timestamp <= this.#acceptedMs ? output : { ...output, timestamp: wallMs };
  }

  #add(topic: string, record: ProducerRecord): void {
    if (this.#isClosed) throw new Error('a task cannot send records when it is closed');
    this.#isDirty = true;
    this.#parts.writer.add(topic, record);
  }
}
