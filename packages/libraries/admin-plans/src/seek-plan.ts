/** Plans new committed offsets of a group. It reads the offsets of the logs, and changes nothing. */
import { present, unreachable } from '@moldau/base';
import { type Admin, type GroupDescription, type GroupOffset, type PartitionName, partitionKey } from '@moldau/client';
import type { Call } from './call.ts';
import { type OffsetRange, offsetRanges } from './offset-ranges.ts';

export type SeekTarget =
  | { readonly kind: 'start'; readonly plus: bigint }
  | { readonly kind: 'end'; readonly minus: bigint }
  | { readonly kind: 'offset'; readonly offset: bigint }
  /** Unix ms. Without a record of this time or a later one, the end. */
  | { readonly kind: 'time'; readonly timestamp: number }
  /** From the committed offset; without one, from the start. */
  | { readonly kind: 'shift'; readonly by: bigint };

export interface WantedSeek extends PartitionName {
  readonly to: SeekTarget;
}

/** Old and new offset of a group in one partition. */
export interface Seek extends PartitionName, OffsetRange {
  readonly topicId: string;
  /** null: no offset is committed. */
  readonly from: bigint | null;
  /** What was asked for. It may be outside the log. */
  readonly target: bigint;
  /** The nearest offset that the log holds. */
  readonly to: bigint;
}

/** @param group undefined if it does not exist yet @throws MoldauError */
export async function planSeek(
  admin: Admin,
  group: GroupDescription | undefined,
  wanted: readonly WantedSeek[],
  call: Call,
): Promise<Seek[]> {
  const committed = new Map((group?.partitions ?? []).map((each) => [partitionKey(each), each.committedOffset]));
  const timed = wanted.flatMap(({ topic, partition, to }) =>
    to.kind === 'time' ? [{ topic, partition, at: { timestamp: to.timestamp } }] : [],
  );
  // The ids come before the offsets, so that they cannot belong to a newer topic.
  const names = [...new Set(wanted.map(({ topic }) => topic))];
  const topics = names.length === 0 ? [] : await admin.describeTopics(names, call);
  const ids = new Map(topics.map(({ name, topicId }) => [name, topicId]));
  // The ends come before the times. Otherwise a record that arrives in between would count as older than the time.
  const ranges = await offsetRanges(admin, wanted, call);
  const found = await admin.listOffsets(timed, call);
  const atTime = new Map(found.map((each) => [partitionKey(each), each.offset]));
  return wanted.map((each, index) => {
    const range = present(ranges[index], 'range');
    const from = committed.get(partitionKey(each)) ?? null;
    const target = offsetOf(each.to, { ...range, from, atTime: atTime.get(partitionKey(each)) ?? -1n });
    const topicId = present(ids.get(each.topic), 'a described topic');
    return { topic: each.topic, topicId, partition: each.partition, ...range, from, target, to: within(target, range) };
  });
}

/** Returns the commits that change something. They fail if an offset or a topic is no longer as the plan has found it. */
export function commitsOf(seeks: readonly Seek[]): GroupOffset[] {
  return seeks
    .filter(({ from, to }) => from !== to)
    .map(({ topic, topicId, partition, from, to }) => ({
      topic,
      partition,
      offset: to,
      expectedTopicId: topicId,
      expectedOffset: from,
    }));
}

function offsetOf(
  to: SeekTarget,
  known: OffsetRange & { readonly from: bigint | null; readonly atTime: bigint },
): bigint {
  switch (to.kind) {
    case 'start':
      return known.earliest + to.plus;
    case 'end':
      return known.latest - to.minus;
    case 'offset':
      return to.offset;
    case 'time':
      return known.atTime < 0n ? known.latest : known.atTime;
    case 'shift':
      return (known.from ?? known.earliest) + to.by;
    default:
      return unreachable(to);
  }
}

/** Clamps an offset to the range. `Math.min` and `Math.max` do not accept a bigint. */
function within(offset: bigint, { earliest, latest }: OffsetRange): bigint {
  if (offset < earliest) return earliest;
  return offset > latest ? latest : offset;
}
