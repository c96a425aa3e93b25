// Value of the header: time, lane and offset of the place, then `floorMs` + 1 and `compactedMs` + 1. Each has 6 bytes, big-endian.
import type { RecordHeader } from '@moldau/client';

const ORDER_HEADER = '__streams.order';
const FIELD_BYTES = 6;
const STAMP_BYTES = 5 * FIELD_BYTES;
const FIELD_MAX = 2 ** (8 * FIELD_BYTES) - 1;
/** More than a topic can have. */
const PARTITIONS_PER_RANK = 2 ** 24;

/** Where a record stands in the order of all input. What a task makes of a record keeps its place. */
export interface Place {
  /** The time that its source partition has reached with it; see `PartitionOrder`. */
  readonly timeMs: number;
  /** Names that partition, and decides between equal times. */
  readonly lane: number;
  readonly offset: number;
  /** Names that partition in the test driver, which has one lane, so that equal times keep the order of its calls. */
  readonly origin?: string;
}

/** What a feeder knows of all feeders of a topic, and tells its reader with each record. */
export interface Outlook {
  /** The records after it in the log have no earlier place than this time, unless their producers were behind; or -1. */
  readonly floorMs: number;
  /** Compaction may have removed input of the feeders before this time; or -1. */
  readonly compactedMs: number;
}

export const BEFORE_ALL: Place = { timeMs: -1, lane: 0, offset: 0 };

/** The offset in a place that a feeder has raised, because the record came too late for its own. No log is that long. */
export const RAISED_OFFSET: number = 2 ** 48 - 1;

export function laneOf({ rank, partition }: { readonly rank: number; readonly partition: number }): number {
  return rank * PARTITIONS_PER_RANK + partition;
}

export function comparePlaces(left: Place, right: Place): number {
  return left.timeMs - right.timeMs || left.lane - right.lane || left.offset - right.offset;
}

export function earlier(left: Place, right: Place): Place {
  return comparePlaces(left, right) <= 0 ? left : right;
}

export function later(left: Place, right: Place): Place {
  return comparePlaces(left, right) >= 0 ? left : right;
}

export function isSameLane(left: Place, right: Place): boolean {
  return left.lane === right.lane && left.origin === right.origin;
}

/** Whether a later record of the same partition has an earlier time, which shows that the other's was outvoted. */
export function hasOutvoted(place: Place, other: Place): boolean {
  const isLater = isSameLane(place, other) && place.offset > other.offset && place.offset !== RAISED_OFFSET;
  return isLater && place.timeMs < other.timeMs;
}

export function stampHeader({ timeMs, lane, offset }: Place, { floorMs, compactedMs }: Outlook): RecordHeader {
  const value = new Uint8Array(STAMP_BYTES);
  write(value, 0, timeMs);
  write(value, 1, lane);
  write(value, 2, offset);
  write(value, 3, floorMs + 1);
  write(value, 4, compactedMs + 1);
  return { name: ORDER_HEADER, value };
}

/** Reads the last header. A record has none if it was sent back as a dead letter, or beside an instance of 0.3.0. */
export function stampIn(headers: readonly RecordHeader[]): (Place & Outlook) | undefined {
  const { name, value } = headers.at(-1) ?? {};
  if (name !== ORDER_HEADER || value?.length !== STAMP_BYTES) return undefined;
  const [floorMs, compactedMs] = [read(value, 3) - 1, read(value, 4) - 1];
  return { timeMs: read(value, 0), lane: read(value, 1), offset: read(value, 2), floorMs, compactedMs };
}

function write(bytes: Uint8Array, field: number, given: number): void {
  const value = Math.min(Math.max(given, 0), FIELD_MAX);
  const high = Math.floor(value / 2 ** 24);
  let at = field * FIELD_BYTES;
  for (let shift = 16; shift >= 0; shift -= 8) bytes[at++] = high >>> shift;
  for (let shift = 16; shift >= 0; shift -= 8) bytes[at++] = value >>> shift;
}

function read(bytes: Uint8Array, field: number): number {
  let value = 0;
  for (let at = field * FIELD_BYTES; at < (field + 1) * FIELD_BYTES; at++) value = value * 256 + (bytes[at] ?? 0);
  return value;
}
