import { Fifo, present } from '@moldau/base';
import type { Message, PartitionName } from '@moldau/client';
import type { Place } from '../task/place.ts';
import { GRACE_MS_DEFAULT } from '../task/progress.ts';
import type { DropReason, Task } from '../task/task.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { decodeMetadata } from './offset-metadata.ts';
import { bytesOf, type Cursor } from './read-logs.ts';

/**
 * Longest wait for records that the broker has. Without the wait, the order of a join would depend on which fetch is
 * answered first. Without the limit, one partition without a leader would stop the others of its task.
 */
export const FETCH_WAIT_MS_MAX = 30_000;

/** A record has a wrong clock if those after it that are far behind it lead by so many. One alone may be late itself. */
const MAJORITY_COUNT = 3;
/** Records after a jump in time that are asked. A device that was offline sends many of its own in a row. */
const LOOK_AHEAD_COUNT = 1_000;
/** Decoded records that a source may hold. Further ones wait in the consumer, whose own limit then stops the fetches. */
const QUEUE_BYTES_MAX = 256 * 1024;
/** The same while it waits for the records after a jump. Fewer of them are asked if they are large. */
const LOOK_AHEAD_BYTES_MAX = 8 * 1024 * 1024;

/** Where a queue begins. */
export interface QueueStart extends Cursor {
  readonly source: TopicRef;
  readonly metadata: string;
  readonly lane: number;
  /** Whether its records go before those of other sources that are up to the default grace older. */
  readonly isAhead?: boolean;
  /** Returns the time after which timestamps are not trusted. */
  readonly horizonMs: () => number;
}

/** The records of one partition that were fetched and not processed. */
export class SourceQueue implements PartitionName {
  readonly source: TopicRef;
  readonly topic: string;
  readonly partition: number;
  readonly lane: number;
  /** Offset after the last batch that it has passed on. */
  offset: bigint;
  bytes = 0;
  isPaused = false;
  /** Compaction has left only the last record of each key below it. Only Moldau's brokers tell it, and only for tables. */
  cleanOffset = 0n;
  /** Event time of the first record, once it is known. */
  headTimeMs: number | undefined;
  /** The metadata of its last commit. */
  metadata: string;
  /** Its records that steps have dropped, also before this task began. */
  readonly dropped: Map<DropReason, number>;
  readonly #batches = new Fifo<{
    readonly messages: readonly Message[];
    /** The event times of the messages, as far as they were needed. */
    readonly times: number[];
    readonly bytes: number;
    readonly knownMs: number;
  }>();
  readonly #endAtStart: bigint;
  readonly #horizonMs: () => number;
  readonly #aheadMs: number;
  #trustedMs = -1;
  /** The largest trusted time up to its first record. */
  #largestMs: number;
  #headPlace: Place | undefined;
  /** Whether the place of its first record depends on records that are on their way. It counts as empty until then. */
  #isUndecided = false;
  /** The end of the partition at the last fetch. */
  #end: bigint;
  #index = 0;
  /** The records below `end` were in the partition at that time. So one check of another source covers a whole backlog. */
  #known = { end: 0n, atMs: 0 };
  /** Time since which the broker has had records for it, while none arrived. */
  #behindSinceMs: number | undefined;

  constructor({ source, topic, partition, offset, end, metadata, lane, isAhead, horizonMs }: QueueStart) {
    const { dropped, next, timeMs = 0 } = decodeMetadata(metadata);
    this.metadata = metadata;
    this.dropped = new Map(dropped);
    this.lane = lane;
    this.#horizonMs = horizonMs;
    this.#aheadMs = isAhead ? GRACE_MS_DEFAULT : 0;
    this.#largestMs = Math.max(0, next === undefined ? timeMs : next.timeMs + this.#aheadMs);
    this.#endAtStart = end;
    this.#end = end;
    this.source = source;
    this.topic = topic;
    this.partition = partition;
    this.offset = offset;
  }

  /** The record that is next. */
  get head(): Message | undefined {
    return this.#isUndecided ? undefined : this.#first;
  }

  get isFull(): boolean {
    return this.bytes >= (this.#isUndecided ? LOOK_AHEAD_BYTES_MAX : QUEUE_BYTES_MAX);
  }

  /** Whether it has records, of which none may be processed yet. */
  get isHolding(): boolean {
    return false;
  }

  /** Whether its head goes before all other sources. Only at the end of the compacted rows is it known who had none. */
  get isLoading(): boolean {
    return this.#aheadMs > 0 && (this.#first?.offset ?? this.cleanOffset) < this.cleanOffset;
  }

  /** A place that none of its further records is before. */
  get nextPlace(): Place {
    return this.#headPlace ?? this.#placeAt(this.cursor);
  }

  /** Returns the place of its head. */
  placeHead(task: Pick<Task, 'timeOf'>): Place | undefined {
    const head = this.#first;
    if (head === undefined || this.#headPlace !== undefined) return this.#headPlace;
    const timeMs = task.timeOf(this.source, head);
    if (timeMs > this.#trustedMs) this.#trustedMs = this.#horizonMs();
    const isOutlier = timeMs > this.#trustedMs || this.#isOutlier(timeMs, task);
    this.#isUndecided =
      isOutlier === undefined && this.#behindSinceMs !== undefined && this.bytes < LOOK_AHEAD_BYTES_MAX;
    if (this.#isUndecided) return undefined;
    if (!isOutlier && timeMs > this.#largestMs) this.#largestMs = timeMs;
    this.headTimeMs = timeMs;
    this.#headPlace = this.#placeAt(head.offset);
    return this.#headPlace;
  }

  /** Whether the time of its head must not count, because it would hold up those behind it; undefined if too few are here. */
  #isOutlier(timeMs: number, task: Pick<Task, 'timeOf'>): boolean | undefined {
    const behindMs = timeMs - GRACE_MS_DEFAULT;
    if (behindMs <= this.#largestMs) return false;
    let [majority, count] = [0, 0];
    for (let [at, index] = [0, this.#index + 1]; at < this.#batches.length; [at, index] = [at + 1, 0]) {
      const { messages, times } = present(this.#batches.at(at), 'a batch');
      for (; index < messages.length; index++) {
        if (++count > LOOK_AHEAD_COUNT) return false;
        const nextMs = times[index] ?? task.timeOf(this.source, present(messages[index], 'a record'));
        times[index] = nextMs;
        if (nextMs >= behindMs) majority--;
        // A source that is read ahead cannot come too early, so one record that would wait is enough.
        else if (nextMs >= this.#largestMs - GRACE_MS_DEFAULT && (this.#aheadMs > 0 || ++majority === MAJORITY_COUNT))
          return true;
      }
    }
    return undefined;
  }

  #placeAt(offset: bigint): Place {
    return { timeMs: Math.max(0, this.#largestMs - this.#aheadMs), lane: this.lane, offset: Number(offset) };
  }

  get #first(): Message | undefined {
    return this.#batches.first?.messages[this.#index];
  }

  /** A time at which its first record was in the partition already. */
  get headKnownMs(): number {
    return this.#batches.first?.knownMs ?? 0;
  }

  /** Whether it is empty, and records for it are on their way. */
  get isFetching(): boolean {
    return this.head === undefined && this.#behindSinceMs !== undefined;
  }

  /** Whether all records that the last fetch has known of are processed. */
  get isAtEnd(): boolean {
    return this.position >= this.#end;
  }

  get count(): number {
    return [...this.#batches].reduce((sum, { messages }) => sum + messages.length, -this.#index);
  }

  push(messages: readonly Message[], end: bigint, nowMs: number): void {
    const bytes = bytesOf(messages);
    this.#end = end;
    if ((messages.at(-1)?.offset ?? 0n) >= this.#known.end) this.#known = { end, atMs: nowMs };
    this.#batches.push({ messages, times: [], bytes, knownMs: this.#known.atMs });
    this.bytes += bytes;
    this.#behindSinceMs = nowMs;
  }

  /** Removes the first record. */
  shift(): void {
    const batch = this.#batches.first;
    this.headTimeMs = undefined;
    this.#headPlace = undefined;
    if (batch === undefined || ++this.#index < batch.messages.length) return;
    this.offset = (batch.messages.at(-1)?.offset ?? 0n) + 1n;
    this.#batches.shift();
    this.bytes -= batch.bytes;
    this.#index = 0;
  }

  /** Forgets the records from this offset on, which the log has lost. */
  truncate(offset: bigint): void {
    const kept = this.#batches
      .remove()
      .flatMap(({ messages }) => messages)
      .slice(this.#index)
      .filter((each) => each.offset < offset);
    this.#known.end = offset;
    this.#end = offset;
    this.#index = 0;
    this.headTimeMs = undefined;
    this.#headPlace = undefined;
    this.bytes = bytesOf(kept);
    if (kept.length > 0)
      this.#batches.push({ messages: kept, times: [], bytes: this.bytes, knownMs: this.#known.atMs });
    else this.offset = offset;
  }

  /** Forgets its records, because the fetches begin again at an offset. */
  protected restart(offset: bigint): void {
    this.#batches.remove();
    this.#index = 0;
    this.bytes = 0;
    this.offset = offset;
  }

  /** Moves past markers and aborted records to the position of the consumer. Returns whether it has moved. */
  skipTo(positionOf: () => bigint | undefined): boolean {
    const position = this.#first === undefined ? positionOf() : undefined;
    if (position === undefined || position <= this.offset) return false;
    this.offset = position;
    return true;
  }

  /** Next offset to take from its batches. */
  get cursor(): bigint {
    return this.#first?.offset ?? this.offset;
  }

  /** The offset to commit: all records before it are processed. */
  get position(): bigint {
    return this.cursor;
  }

  /** Returns the offsets that have not reached this queue. The consumer knows its lag only after the first fetch. */
  unread(lag: bigint | undefined): number {
    return Math.max(Number(lag ?? this.#endAtStart - this.offset), 0);
  }

  /** Notes whether the partition has records that have not reached this queue. */
  setBehind(isBehind: boolean, nowMs: number): void {
    this.#behindSinceMs = isBehind ? (this.#behindSinceMs ?? nowMs) : undefined;
  }

  /** Whether other sources must wait for this one, which is empty. */
  isAwaited(nowMs: number): boolean {
    return this.#behindSinceMs !== undefined && nowMs - this.#behindSinceMs < FETCH_WAIT_MS_MAX;
  }
}
