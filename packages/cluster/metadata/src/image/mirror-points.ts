/**
 * The consistent points of the mirrors into this cluster. A point changes about twice a second and may name 10,000
 * partitions. So its records and its deltas have only what has changed.
 */
import { type Offset, type PartitionId, splitBySize, type TopicId, utf8Encode } from '@moldau/base';
import { type MetadataRecord, MirrorPointRecord, type PointMark, type PointPosition } from '@moldau/proto';
import { ShardedMap } from '../sharded-map.ts';

export interface MirrorPoint {
  readonly name: string;
  readonly peerClusterId: string;
  /** 0 while there are only first marks. */
  readonly number: number;
  readonly timeMs: number;
  /** The topics that transactions may have used, and without which it has gone on. */
  readonly leftOutTopics: readonly string[];
  /** By {@link markKey}. */
  readonly marks: ShardedMap<PointMark>;
  /** By {@link positionKey}. */
  readonly positions: ShardedMap<PointPosition>;
  /** The most that the marks and positions take in a message. */
  readonly bytes: number;
}

/** By the key of the mirror. */
export type MirrorPoints = ReadonlyMap<string, MirrorPoint>;

/** What was set or removed in the point of one mirror. Only the names in the marks and positions count. */
export interface PointDelta {
  readonly key: string;
  readonly marks: readonly PointMark[];
  readonly positions: readonly PointPosition[];
}

type PointHead = Pick<MirrorPoint, 'number' | 'timeMs' | 'leftOutTopics'>;
type PartitionName = Readonly<{ topicId: TopicId; partition: PartitionId }>;

/** The most that tags, lengths and numbers take in an entry. Counting that much, a point does not grow with its offsets. */
const ENTRY_NUMBERS_BYTES_MAX = 42;
/** Size of the records in a snapshot. Several fit into one of its batches. */
const PART_BYTES_MAX = 64 * 1024;

/** A point names only the first of the topics that it leaves out. One is enough to withdraw its promise. */
export const LEFT_OUT_TOPICS_MAX = 20;

export const NO_POINT: MirrorPoint = {
  name: '',
  peerClusterId: '',
  number: 0,
  timeMs: 0,
  leftOutTopics: [],
  marks: ShardedMap.empty(),
  positions: ShardedMap.empty(),
  bytes: 0,
};

export function markKey({ topicId, partition }: PartitionName): string {
  return `${topicId}/${partition}`;
}

export function positionKey(position: PartitionName & Pick<PointPosition, 'groupId'>): string {
  return `${markKey(position)}/${position.groupId}`;
}

/** Returns the offset that readers of committed records and compaction must not pass; Infinity without a mark. */
export function markedStableOffset(points: MirrorPoints, at: PartitionName): Offset {
  let offset = Infinity;
  for (const { marks } of points.values()) offset = Math.min(offset, marks.get(markKey(at))?.stableOffset ?? Infinity);
  return offset;
}

/** Returns undefined if the record removes the point. */
export function pointAfter(before: MirrorPoint | undefined, record: MirrorPointRecord): MirrorPoint | undefined {
  if (record.isRemoved) return undefined;
  const old = before ?? NO_POINT;
  const marks = edited(old.marks, markKey, { set: record.marks, removed: record.removedMarks });
  const positions = edited(old.positions, positionKey, { set: record.positions, removed: record.removedPositions });
  return {
    name: record.name,
    peerClusterId: record.peerClusterId,
    number: record.number ?? old.number,
    timeMs: record.timeMs ?? old.timeMs,
    leftOutTopics: record.number === undefined ? old.leftOutTopics : record.leftOutTopics,
    marks: marks.entries,
    positions: positions.entries,
    bytes: old.bytes + marks.addedBytes + positions.addedBytes,
  };
}

/** Returns what a record changes in a point. */
export function pointDelta(key: string, before: MirrorPoint | undefined, record: MirrorPointRecord): PointDelta {
  const { marks, positions } = record.isRemoved ? (before ?? NO_POINT) : NO_POINT;
  return {
    key,
    marks: [...marks.values(), ...record.marks, ...record.removedMarks],
    positions: [...positions.values(), ...record.positions, ...record.removedPositions],
  };
}

/** Returns the differences between the points of two images. */
export function diffPoints(before: MirrorPoints, after: MirrorPoints): PointDelta[] {
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const [old = NO_POINT, now = NO_POINT] = [before.get(key), after.get(key)];
    const marks = differing(old.marks, now.marks, isSameMark);
    const positions = differing(old.positions, now.positions, isSamePosition);
    const isSame = old.name === now.name && JSON.stringify(pointHead(old)) === JSON.stringify(pointHead(now));
    return isSame && marks.length + positions.length === 0 ? [] : { key, marks, positions };
  });
}

/** Compares the offsets of two marks of one partition. */
export function isSameMark(left: PointMark, right: PointMark | undefined): boolean {
  return (
    left.startOffset === right?.startOffset &&
    left.stableOffset === right.stableOffset &&
    left.endOffset === right.endOffset
  );
}

/** Compares two positions of one group in one partition. */
export function isSamePosition(left: PointPosition, right: PointPosition | undefined): boolean {
  return left.offset === right?.offset && left.metadata === right.metadata;
}

/** Returns the fields that each new point replaces. */
export function pointHead({ number, timeMs, leftOutTopics }: PointHead): PointHead {
  return { number, timeMs, leftOutTopics };
}

/** Yields the records that rebuild a point. */
export function* pointRecords(point: MirrorPoint): IterableIterator<MetadataRecord> {
  yield pointRecord(point, pointHead(point));
  for (const marks of splitBySize(point.marks.values(), PART_BYTES_MAX, entryBytes))
    yield pointRecord(point, { marks });
  for (const positions of splitBySize(point.positions.values(), PART_BYTES_MAX, entryBytes))
    yield pointRecord(point, { positions });
}

export function pointRecord(
  { name, peerClusterId }: Pick<MirrorPoint, 'name' | 'peerClusterId'>,
  change: Partial<MirrorPointRecord>,
): MetadataRecord {
  return { record: { kind: 'mirrorPoint', value: MirrorPointRecord.create({ ...change, name, peerClusterId }) } };
}

function edited<Entry extends PointMark | PointPosition>(
  before: ShardedMap<Entry>,
  keyOf: (entry: Entry) => string,
  { set, removed }: Readonly<Record<'set' | 'removed', readonly Entry[]>>,
): { readonly entries: ShardedMap<Entry>; readonly addedBytes: number } {
  const edit = before.edit();
  let addedBytes = 0;
  for (const key of removed.map(keyOf)) {
    addedBytes -= entryBytes(edit.get(key));
    edit.delete(key);
  }
  for (const entry of set) {
    const key = keyOf(entry);
    addedBytes += entryBytes(entry) - entryBytes(edit.get(key));
    edit.set(key, entry);
  }
  return { entries: edit.finish(), addedBytes };
}

function entryBytes(entry: PointMark | PointPosition | undefined): number {
  if (entry === undefined) return 0;
  const textBytes = 'groupId' in entry ? utf8Encode(entry.groupId + entry.metadata).length : 0;
  return ENTRY_NUMBERS_BYTES_MAX + entry.topicId.length + textBytes;
}

function differing<Entry>(
  before: ShardedMap<Entry>,
  after: ShardedMap<Entry>,
  isSame: (left: Entry, right: Entry | undefined) => boolean,
): Entry[] {
  const changed = [...after.entries()].filter(([key, entry]) => !isSame(entry, before.get(key)));
  const removed = [...before.entries()].filter(([key]) => !after.has(key));
  return [...changed, ...removed].map(([, entry]) => entry);
}
