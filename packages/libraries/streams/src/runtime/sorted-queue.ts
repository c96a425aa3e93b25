/**
 * The queue of a repartition topic, which passes records on by their places. It holds a record until a floor or a mark
 * shows that no earlier one is on its way.
 *
 * The log is the only copy of what is held. A commit has the offset of the first held record, and says which of the later
 * ones are done: those below an offset whose turn is not after a given one. A task that starts reads up to that offset
 * before it passes anything on. A queue that is too full forgets its last records, and later reads them again in this way.
 */
import type { Message } from '@moldau/client';
import { copyOf } from '../stores/layout.ts';
import { BEFORE_ALL, comparePlaces, earlier, later, type Place, stampIn } from '../task/place.ts';
import { Heap } from '../time/heap.ts';
import type { OrderMark } from '../time/order-board.ts';
import { type Done, decodeMetadata } from './offset-metadata.ts';
import { bytesOf } from './read-logs.ts';
import { type QueueStart, SourceQueue } from './source-queue.ts';

/** Held records of one partition. The lead of a feeder fits in, so few records are read twice. */
const HELD_BYTES_MAX = 32 * 1024 * 1024;

/** The place of a record, and its offset in this topic, which decides between equal places. */
type Turn = Done['through'];

interface Held extends Turn {
  message: Message;
  readonly bytes: number;
  readonly knownMs: number;
  readonly isStamped: boolean;
  /** Whether it no longer keeps the memory of its whole fetch. */
  isCopied: boolean;
}

const NO_TURN: Turn = { ...BEFORE_ALL, at: 0 };

export class SortedQueue extends SourceQueue {
  readonly #seek: (offset: bigint) => void;
  readonly #bytesMax: number;
  readonly #held = new Heap<Held>(compareTurns);
  #heldBytes = 0;
  #uncopiedBytes = 0;
  /** The record whose turn it is. */
  #head: Held | undefined;
  /** The latest turn that was passed on since nothing was held. A record before it has come too late to be sorted. */
  #through: Turn;
  /** The records below it were read before. */
  #readEnd: bigint;
  /** The records from this turn on are not kept. They have at least this offset and timestamp. */
  #forgotten: { readonly from: Turn; offset: bigint; timestamp: number } | undefined;
  /** The least offset of the records that it has taken and not passed on; undefined if it must be searched. */
  #firstAt: number | undefined;
  #floorMs = -1;
  #mark: OrderMark | undefined;
  /** The last mark lets the records up to it go. */
  #freeThrough = BEFORE_ALL;
  #lastPlace = BEFORE_ALL;
  /** At most the timestamps of the held records, and the number of records passed on since it was exact. */
  #earliest = { timestamp: Number.POSITIVE_INFINITY, staleCount: 0 };

  constructor(start: QueueStart, options: { readonly seek: (offset: bigint) => void; readonly bytesMax?: number }) {
    super(start);
    this.#seek = options.seek;
    this.#bytesMax = options.bytesMax ?? HELD_BYTES_MAX;
    const { done } = decodeMetadata(start.metadata);
    this.#through = done?.through ?? NO_TURN;
    // After a forced failover or an unclean election, the log may be shorter than what was read.
    this.#readEnd = BigInt(Math.min(done?.end ?? 0, Number(start.end)));
  }

  override get head(): Message | undefined {
    return this.#head?.message;
  }

  override get headKnownMs(): number {
    return this.#head?.knownMs ?? 0;
  }

  override get count(): number {
    return super.count + this.#held.items.length + (this.#head === undefined ? 0 : 1);
  }

  override get isHolding(): boolean {
    return this.#head === undefined && this.#held.first !== undefined;
  }

  override get position(): bigint {
    this.#firstAt ??= this.#held.items.reduce((least, { at }) => Math.min(least, at), this.#head?.at ?? Infinity);
    const position = this.#forgotten?.offset ?? this.cursor;
    return this.#firstAt < position ? BigInt(this.#firstAt) : position;
  }

  override get nextPlace(): Place {
    const { first } = this.#held;
    if (this.#head !== undefined || first === undefined) return this.#head ?? this.#lastPlace;
    if (this.#isRereading) return this.#lastPlace;
    return earlier(first, later(this.#freeThrough, { ...BEFORE_ALL, timeMs: this.#floorMs }));
  }

  /** Which records from its position on are processed, if any are. */
  get done(): Done | undefined {
    const head = this.#head;
    if (this.#isEmpty && !this.#isRereading) return undefined;
    const isUnsorted = head !== undefined && (!head.isStamped || compareTurns(head, this.#through) <= 0);
    const end = this.#isRereading ? this.#readEnd : isUnsorted ? head.message.offset : this.cursor;
    return { end: Number(end), through: this.#through };
  }

  override placeHead(): Place | undefined {
    return this.#head;
  }

  /** Returns a time that no held record is before. */
  earliestMs(): number {
    if (this.#earliest.staleCount * 8 > this.#held.items.length) {
      const timestamp = this.#held.items.reduce(
        (least, { message }) => Math.min(least, message.timestamp),
        this.head?.timestamp ?? Infinity,
      );
      this.#earliest = { timestamp, staleCount: 0 };
    }
    return Math.min(this.#earliest.timestamp, this.#forgotten?.timestamp ?? Infinity);
  }

  /** Takes the last mark that its cursor has reached, and looks for a head. */
  follow(mark: OrderMark | undefined): void {
    if (mark !== undefined && mark !== this.#mark && !this.#isRereading) {
      this.#mark = mark;
      this.compactedMs = Math.max(this.compactedMs, mark.compactedMs);
      this.#freeThrough = mark.bound;
      // A record waits only for the input that was there when it came. So a producer whose clock is ahead is not starved.
      for (const held of this.#held.items)
        if (held.knownMs < mark.clearedAtMs) this.#freeThrough = later(this.#freeThrough, held);
    }
    this.#findHead();
  }

  /** Whether it may still get a head before a record of another source, which was in its partition at `knownMs`. */
  mayPrecede(place: Place, knownMs: number): boolean {
    const { first } = this.#held;
    if (this.#isRereading || (first !== undefined && comparePlaces(first, place) <= 0)) return true;
    if (place.timeMs < this.#floorMs || comparePlaces(place, this.#freeThrough) < 0) return false;
    return knownMs >= (this.#mark?.clearedAtMs ?? -Infinity);
  }

  override shift(): void {
    const head = this.#head;
    if (head === undefined) return;
    this.#head = undefined;
    this.#earliest.staleCount++;
    if (head.at === this.#firstAt) this.#firstAt = undefined;
    if (head.isStamped) this.#lastPlace = head;
    if (this.#isEmpty) this.#through = NO_TURN;
    else if (head.isStamped && compareTurns(head, this.#through) > 0) this.#through = head;
    this.#findHead();
  }

  override truncate(offset: bigint): void {
    super.truncate(offset);
    if (this.#head !== undefined && this.#head.message.offset >= offset) this.#head = undefined;
    this.#keep(this.#held.drain().filter(({ message }) => message.offset < offset));
    if (this.#forgotten !== undefined && this.#forgotten.offset >= offset) this.#forgotten = undefined;
    if (this.#readEnd > offset) this.#readEnd = offset;
  }

  get #isEmpty(): boolean {
    return this.#head === undefined && this.#held.first === undefined && this.#forgotten === undefined;
  }

  get #isRereading(): boolean {
    return this.cursor < this.#readEnd;
  }

  /** Takes no more records than it must. So a record that cannot be sorted is the last one that was taken. */
  #findHead(): void {
    while (this.#head === undefined) {
      const { first } = this.#held;
      const isRereading = this.#isRereading;
      if (first !== undefined && !isRereading && this.#isFree(first)) {
        this.#held.shift();
        this.#heldBytes -= first.bytes;
        this.#head = first;
      } else if (first === undefined && this.#forgotten !== undefined && !isRereading) {
        this.#reread(this.#forgotten.offset);
      } else if (!this.#take()) return;
    }
  }

  #isFree(held: Held): boolean {
    return held.timeMs < this.#floorMs || comparePlaces(held, this.#freeThrough) <= 0;
  }

  /** Takes the next fetched record. Returns false if there is none. */
  #take(): boolean {
    const fetched = super.head;
    if (fetched === undefined) return false;
    const stamp = stampIn(fetched.headers);
    const message = stamp === undefined ? fetched : { ...fetched, headers: fetched.headers.slice(0, -1) };
    const held: Held = {
      timeMs: stamp?.timeMs ?? message.timestamp,
      lane: stamp?.lane ?? 0,
      offset: stamp?.offset ?? 0,
      at: Number(message.offset),
      message,
      bytes: bytesOf([message]),
      knownMs: super.headKnownMs,
      isStamped: stamp !== undefined,
      isCopied: false,
    };
    super.shift();
    this.#floorMs = stamp?.floorMs ?? -1;
    this.compactedMs = Math.max(this.compactedMs, stamp?.compactedMs ?? -1);
    const isUnsorted = stamp === undefined || compareTurns(held, this.#through) <= 0;
    if (isUnsorted && message.offset < this.#readEnd) return true;
    this.#earliest.timestamp = Math.min(this.#earliest.timestamp, message.timestamp);
    if (held.at < (this.#firstAt ?? -1)) this.#firstAt = undefined;
    if (isUnsorted) this.#head = held;
    else if (this.#forgotten !== undefined && compareTurns(held, this.#forgotten.from) >= 0) this.#forget(held);
    else this.#hold(held);
    this.#uncopiedBytes += held.bytes;
    if (this.#uncopiedBytes > this.#bytesMax) this.#copyHeld();
    return true;
  }

  #hold(held: Held): void {
    this.#held.push(held);
    this.#heldBytes += held.bytes;
    if (this.#heldBytes <= this.#bytesMax) return;
    const sorted = this.#held.drain();
    const rest = sorted.splice(Math.ceil(sorted.length * 0.75));
    this.#keep(sorted);
    const [from] = rest;
    if (from === undefined) return;
    this.#forgotten = { offset: from.message.offset, timestamp: Infinity, ...this.#forgotten, from };
    for (const each of rest) this.#forget(each);
  }

  #keep(sorted: readonly Held[]): void {
    this.#firstAt = undefined;
    this.#heldBytes = sorted.reduce((sum, { bytes }) => sum + bytes, 0);
    for (const held of sorted) this.#held.push(held);
  }

  #forget({ message: { offset, timestamp } }: Held): void {
    const forgotten = this.#forgotten;
    if (forgotten === undefined) return;
    if (offset < forgotten.offset) forgotten.offset = offset;
    forgotten.timestamp = Math.min(forgotten.timestamp, timestamp);
  }

  #reread(offset: bigint): void {
    this.#readEnd = this.cursor;
    this.#forgotten = undefined;
    this.#mark = undefined;
    this.restart(offset);
    this.#seek(offset);
  }

  #copyHeld(): void {
    this.#uncopiedBytes = 0;
    for (const held of this.#held.items) {
      if (held.isCopied) continue;
      const { key, value, headers } = held.message;
      held.message = {
        ...held.message,
        key: key && copyOf(key),
        value: value && copyOf(value),
        headers: headers.map((header) => ({ name: header.name, value: header.value && copyOf(header.value) })),
      };
      held.isCopied = true;
    }
  }
}

function compareTurns(left: Turn, right: Turn): number {
  return comparePlaces(left, right) || left.at - right.at;
}
