import { Fifo, present } from '@moldau/base';
import type { Message, PartitionName } from '@moldau/client';
import { PartitionOrder, type SourceOrder } from '../task/partition-order.ts';
import type { Place } from '../task/place.ts';
import type { DropReason, Task } from '../task/task.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { decodeMetadata } from './offset-metadata.ts';
import { bytesOf, type Cursor } from './read-logs.ts';

/**
 * Longest wait for records that the broker has. Without the wait, the order of a join would depend on which fetch is
 * answered first. Without the limit, one partition without a leader would stop the others of its task.
 */
export const FETCH_WAIT_MS_MAX = 30_000;

/** Decoded records that a source may hold. Further ones wait in the consumer, whose own limit then stops the fetches. */
const QUEUE_BYTES_MAX = 256 * 1024;
/** The same while it waits for the records that vote on a place. Fewer of them are asked if they are large. */
const LOOK_AHEAD_BYTES_MAX = 8 * 1024 * 1024;

/** Where a queue begins. */
export interface QueueStart extends Cursor {
  readonly source: TopicRef;
  readonly metadata: string;
  readonly lane: number;
  readonly order: SourceOrder;
  readonly wallMs: () => number;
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
  /** Compaction may have removed records before this time, also before a repartition topic; or -1. */
  compactedMs: number;
  /** Whether its compacted records go before all other sources. Only at their end is it known who had no row. */
  readonly isLoadedFirst: boolean;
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
  readonly #order: PartitionOrder;
  readonly #aheadMs: number;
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

  constructor({ source, topic, partition, offset, end, metadata, lane, order, wallMs }: QueueStart) {
    const { dropped, next, settledMs, timeMs = 0, compactedMs = -1 } = decodeMetadata(metadata);
    this.metadata = metadata;
    this.dropped = new Map(dropped);
    this.lane = lane;
    this.compactedMs = compactedMs;
    this.isLoadedFirst = order.aheadMs > 0;
    const largestMs = settledMs ?? (next === undefined ? timeMs : next.timeMs + order.aheadMs);
    this.#order = new PartitionOrder(order, Math.max(0, largestMs), wallMs);
    this.#aheadMs = order.aheadMs;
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

  get isLoading(): boolean {
    return this.isLoadedFirst && (this.#first?.offset ?? this.cleanOffset) < this.cleanOffset;
  }

  /** A place that none of its further records is before. */
  get nextPlace(): Place {
    return this.#headPlace ?? this.#placeAt(this.cursor, this.settledMs);
  }

  get settledMs(): number | undefined {
    return this.#order.settledMs;
  }

  /** Returns the place of its head. */
  placeHead(task: Pick<Task, 'timeOf'>): Place | undefined {
    const head = this.#first;
    if (head === undefined || this.#headPlace !== undefined) return this.#headPlace;
    const isFetching = this.#behindSinceMs !== undefined && this.bytes < LOOK_AHEAD_BYTES_MAX;
    this.#isUndecided = !this.#order.advance((index) => this.#timeAt(index, task), { isFetching });
    if (this.#isUndecided) return undefined;
    if (head.offset < this.cleanOffset) this.compactedMs = this.#order.largestMs;
    this.headTimeMs = this.#timeAt(0, task);
    this.#headPlace = this.#placeAt(head.offset);
    return this.#headPlace;
  }

  #timeAt(index: number, task: Pick<Task, 'timeOf'>): number | undefined {
    for (let [at, within] = [0, this.#index + index]; at < this.#batches.length; at++) {
      const { messages, times } = present(this.#batches.at(at), 'a batch');
      const message = messages[within];
      if (message !== undefined) {
        times[within] ??= task.timeOf(this.source, message);
        return times[within];
      }
      within -= messages.length;
    }
    return undefined;
  }

  #placeAt(offset: bigint, largestMs = this.#order.largestMs): Place {
    return { timeMs: Math.max(0, largestMs - this.#aheadMs), lane: this.lane, offset: Number(offset) };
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
