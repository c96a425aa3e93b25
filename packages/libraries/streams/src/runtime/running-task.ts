import { getOrCreate, present } from '@moldau/base';
import {
  type Consumer,
  type MessageBatch,
  type OffsetAndMetadata,
  type PartitionName,
  type ProducerRecord,
  partitionOfKey,
} from '@moldau/client';
import type { TaskState } from '../state/task-state.ts';
import type { ByteStore } from '../task/byte-store.ts';
import type { Output, Task } from '../task/task.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import type { Subtopology } from '../topology/topology.ts';
import { badRecordHandler } from './bad-records.ts';
import type { Context } from './context.ts';
import { countIn } from './metrics.ts';
import { encodeStreamTime } from './offset-metadata.ts';
import { SourceQueue } from './source-queue.ts';
import type { Ends, Writer } from './writer.ts';

/** Decoded records that a source may hold. Further ones wait in the consumer, whose own limit then stops the fetches. */
const QUEUE_BYTES_MAX = 256 * 1024;
/** Records that the tasks may produce while the writer is busy. */
export const BACKLOG_BYTES_MAX: number = 16 * 1024 * 1024;

/** Where a task continues. */
export interface Start {
  readonly streamTimeMs: number;
  /** `end` is the end of the partition at that time. */
  readonly sources: readonly (PartitionName & {
    readonly offset: bigint;
    readonly end: bigint;
    readonly isCommitted: boolean;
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
  readonly globalStore: (name: string) => ByteStore;
}

/** An active task whose state is restored. It is discarded after any failure, with all that it has cached. */
export class RunningTask {
  readonly #context: Context;
  readonly #parts: TaskParts;
  readonly #partition: number;
  readonly #state: TaskState | undefined;
  readonly #queues: readonly SourceQueue[];
  readonly #task: Task;
  readonly #sinks = new Map<TopicRef, string>();
  #isDirty: boolean;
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
    // With `latest`, the start must be committed at once. Otherwise a failure would move it.
    this.#isDirty = start.sources.some(({ isCommitted }) => !isCommitted);
    this.#queues = subtopology.sources.flatMap((source) =>
      start.sources
        .filter(({ topic }) => topic === context.plan.names.of(source))
        .map((each) => new SourceQueue(source, each)),
    );
    this.#task = subtopology.createTask({
      partition,
      streamTimeMs: start.streamTimeMs,
      wallClockMs: () => context.clock.wallMs(),
      store: (name) =>
        state !== undefined && subtopology.stores.some((each) => each.name === name)
          ? state.store(name)
          : parts.globalStore(name),
      send: (topic, output) => this.#send(topic, output),
      onBadRecord: badRecordHandler(context, (topic, record) => this.#add(topic, record)),
      onDropped: (step, reason) => countIn(context.counters.dropped, step, reason),
    });
    for (const { topic, offset } of this.#queues) parts.consumer.seek(topic, partition, offset);
    parts.consumer.resume(this.#queues);
  }

  /** Whether the order of its sources matters. */
  get isMerging(): boolean {
    return this.#queues.length > 1;
  }

  get cachedCount(): number {
    return this.#task.cachedCount;
  }

  push({ topic, messages }: MessageBatch<Uint8Array, Uint8Array>): void {
    const queue = present(
      this.#queues.find((each) => each.topic === topic),
      'a source',
    );
    queue.push(messages, this.#context.clock.nowMs());
    if (queue.bytes < QUEUE_BYTES_MAX) return;
    queue.isPaused = true;
    this.#parts.consumer.pause([queue]);
  }

  /** Returns the offsets of its sources that it has not processed. */
  lag(lagOf: LagOf): number {
    return this.#queues.reduce((sum, queue) => sum + queue.count + queue.unread(lagOf(queue)), 0);
  }

  noteLags(lagOf: LagOf, nowMs: number): void {
    for (const queue of this.#queues) queue.setBehind(queue.unread(lagOf(queue)) > 0, nowMs);
  }

  /** Moves past markers and aborted records, so that the lag of the group reaches 0. Only within `Notifier.wait`. */
  notePositions(): void {
    for (const queue of this.#queues) {
      const position =
        queue.head === undefined ? this.#parts.consumer.position(queue.topic, queue.partition) : undefined;
      if (position === undefined || position <= queue.offset) continue;
      queue.offset = position;
      this.#isDirty = true;
    }
  }

  /** Processes records until the deadline. `waiting`: it has records, and awaits a fetch of another source. */
  process(deadlineMs: number): 'idle' | 'waiting' | 'busy' {
    const { clock, counters } = this.#context;
    const { writer, consumer } = this.#parts;
    let outcome: 'idle' | 'waiting' | 'busy' = 'busy';
    this.#task.punctuate();
    for (
      let nowMs = clock.nowMs();
      nowMs < deadlineMs && writer.backlogBytes < BACKLOG_BYTES_MAX;
      nowMs = clock.nowMs()
    ) {
      const queue = this.isMerging ? this.#oldest(nowMs) : this.#queues[0];
      const message = queue?.head;
      if (queue === undefined || message === undefined) {
        const hasRecords = this.#queues.some(({ head }) => head !== undefined);
        outcome = hasRecords && this.#queues.some(({ isFetching }) => isFetching) ? 'waiting' : 'idle';
        break;
      }
      this.#isDirty = true;
      this.#task.process(queue.source, message);
      queue.shift();
      counters.processed++;
    }
    for (const queue of this.#queues) {
      if (!queue.isPaused || queue.bytes >= QUEUE_BYTES_MAX) continue;
      queue.isPaused = false;
      consumer.resume([queue]);
    }
    return outcome;
  }

  /** Adds the changes of state to the writer. Returns undefined if there is nothing to commit. */
  prepareCommit(): PreparedCommit | undefined {
    const { names } = this.#context.plan;
    const partition = this.#partition;
    this.#task.flush();
    const changes = [...(this.#state?.drain() ?? [])];
    for (const [store, records] of changes) {
      const topic = names.changelog(store);
      for (const { key, value } of records) this.#add(topic, { key, value, partition });
    }
    if (!this.#isDirty) return undefined;
    this.#isDirty = false;
    // The offsets are committed even if they are unchanged, because only with them the group can reject a former owner.
    const metadata = encodeStreamTime(this.#task.streamTimeMs);
    return {
      offsets: this.#queues.map(({ topic, position }) => ({ topic, partition, offset: position, metadata })),
      confirm: async (ends) => {
        const offsets = changes.flatMap(([store]): [string, bigint][] => {
          const end = ends.get(names.changelog(store))?.get(partition);
          return end === undefined ? [] : [[store, end]];
        });
        await this.#state?.commit(new Map(offsets));
      },
    };
  }

  close(): void {
    const { consumer } = this.#parts;
    this.#isClosed = true;
    const isOwn = ({ topic, partition }: PartitionName): boolean =>
      partition === this.#partition && this.#queues.some((queue) => queue.topic === topic);
    consumer.pause(consumer.assignments().filter(isOwn));
    this.#task.close();
  }

  /** Returns the source with the oldest record, unless an empty one is awaited. Of equal ones it returns the first. */
  #oldest(nowMs: number): SourceQueue | undefined {
    let oldest: SourceQueue | undefined;
    for (const queue of this.#queues) {
      const { head } = queue;
      if (head === undefined) continue;
      queue.headTimeMs ??= this.#task.timeOf(queue.source, head);
      if (oldest?.headTimeMs === undefined || queue.headTimeMs < oldest.headTimeMs) oldest = queue;
    }
    if (oldest === undefined) return undefined;
    let isAwaited = false;
    for (const queue of this.#queues)
      if (queue.head === undefined && queue.isAwaited(nowMs, this.#context.settings.idleWaitMs)) isAwaited = true;
    return isAwaited ? undefined : oldest;
  }

  #send(sink: TopicRef, output: Output): void {
    const { plan } = this.#context;
    const topic = this.#sinks.get(sink) ?? getOrCreate(this.#sinks, sink, () => plan.names.of(sink));
    const { partitionKey } = output;
    if (partitionKey === undefined) this.#add(topic, output);
    else this.#add(topic, { ...output, partition: partitionOfKey(partitionKey, plan.topic(topic).partitionCount) });
  }

  #add(topic: string, record: ProducerRecord): void {
    if (this.#isClosed) throw new Error('a task cannot send records when it is closed');
    this.#isDirty = true;
    this.#parts.writer.add(topic, record);
  }
}
