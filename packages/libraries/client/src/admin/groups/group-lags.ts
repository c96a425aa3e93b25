import { getOrCreate } from '@moldau/base';
import { topicOfResentGroup } from '@moldau/records';
import { type PartitionName, partitionKey } from '../../core/base/partition-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { CommittedOffset } from '../../core/cluster/coordinator/committed-offset.ts';
import { LATEST } from '../../core/cluster/list-offsets.ts';
import { LeaderSurvey } from '../calls/leader-survey.ts';
import type { ListingOptions } from '../calls/list-everywhere.ts';
import type { GroupDescription, GroupLag } from './group-types.ts';

/** A group as its coordinator knows it. */
export interface FoundGroup extends Omit<GroupDescription, 'partitions'> {
  readonly committed: readonly CommittedOffset[];
}

export interface LagOptions extends ListingOptions {
  readonly lagSeconds: boolean;
  readonly lagRecords: boolean;
}

/** The timestamp with which a leader says that no record follows an offset. */
const NO_RECORD = -2;

/** Adds the end offsets and the lag. Each partition is looked up once, however many groups read it. */
export async function withLags(
  source: ClientParts,
  found: readonly FoundGroup[],
  options: LagOptions,
): Promise<readonly GroupDescription[]> {
  const groups = found.map((group) => ({ group, rows: rowsOf(group) }));
  const ends = new Map<string, PartitionName & { readonly timestamp: number }>();
  for (const { topic, partition } of groups.flatMap(({ rows }) => rows))
    ends.set(partitionKey({ topic, partition }), { topic, partition, timestamp: LATEST });
  const topics = [...new Set([...ends.values()].map(({ topic }) => topic))];
  const survey = new LeaderSurvey(source, () => options.metadataOf(topics), options);
  const offsets = await survey.offsets([...ends.values()], { readCommitted: true });
  const endOffsets = new Map([...offsets].map(([name, offset]) => [partitionKey(name), BigInt(offset)]));
  const described = groups.map(({ group: { committed: _, ...group }, rows }) => ({
    ...group,
    partitions: rows.map((row) => withEnd(group.groupId, row, endOffsets.get(partitionKey(row)))),
  }));
  const timed = options.lagSeconds ? await withSeconds(source, described, survey) : described;
  return options.lagRecords ? await withRecords(timed, survey) : timed;
}

/** Returns the partitions that are committed or assigned, sorted. */
function rowsOf({ committed, members }: FoundGroup): GroupLag[] {
  const rows = new Map<string, GroupLag>();
  const unknown = { committedOffset: undefined, metadata: '', endOffset: undefined, lag: undefined, memberId: '' };
  for (const { topic, partition, offset: committedOffset, metadata } of committed)
    rows.set(partitionKey({ topic, partition }), { topic, partition, ...unknown, committedOffset, metadata });
  for (const { memberId, assignment } of members) {
    for (const { topic, partition } of assignment) {
      const key = partitionKey({ topic, partition });
      rows.set(key, { topic, partition, ...unknown, ...rows.get(key), memberId });
    }
  }
  return [...rows.values()].sort((left, right) =>
    left.topic === right.topic ? left.partition - right.partition : left.topic < right.topic ? -1 : 1,
  );
}

function withEnd(groupId: string, row: GroupLag, endOffset: bigint | undefined): GroupLag {
  const { committedOffset } = row;
  if (committedOffset === undefined || endOffset === undefined) return { ...row, endOffset };
  // The group that remembers which dead letters were sent back reads nothing, so nothing waits for it.
  const isBehind = endOffset > committedOffset && topicOfResentGroup(groupId) === undefined;
  return { ...row, endOffset, lag: isBehind ? endOffset - committedOffset : 0n };
}

function keyOf(row: GroupLag): string {
  return `${partitionKey(row)}/${row.committedOffset}`;
}

/** Returns the offsets that lag, by {@link keyOf}. */
function laggingPositions(groups: readonly GroupDescription[]) {
  const positions = new Map<string, PartitionName & { readonly offset: number; readonly lag: number }>();
  for (const row of groups.flatMap(({ partitions }) => partitions)) {
    const { topic, partition, committedOffset, lag = 0n } = row;
    if (lag === 0n) continue;
    getOrCreate(positions, keyOf(row), () => ({ topic, partition, offset: Number(committedOffset), lag: Number(lag) }));
  }
  return positions;
}

/** Asks for the smallest lags first, because their counts are cheap and matter most. */
async function withRecords(
  groups: readonly GroupDescription[],
  survey: LeaderSurvey,
): Promise<readonly GroupDescription[]> {
  const positions = laggingPositions(groups);
  const backlogs = await survey.backlogs([...positions.values()].sort((left, right) => left.lag - right.lag));
  const counted = (row: GroupLag): GroupLag => {
    if (row.lag === undefined) return row;
    const position = positions.get(keyOf(row));
    const backlog = position && backlogs.get(position);
    if (backlog === undefined) return { ...row, lagRecords: { count: row.lag, isExact: row.lag === 0n } };
    const uncounted = Math.max(0, backlog.stableEnd - backlog.countedEnd);
    const count = BigInt(backlog.records + uncounted);
    // All that follows may be aborted, beyond what the search for a timestamp reads.
    const age = count === 0n && row.lagSeconds !== undefined && { lagSeconds: 0 };
    return { ...row, ...age, lagRecords: { count, isExact: uncounted === 0 } };
  };
  return groups.map((group) => ({ ...group, partitions: group.partitions.map(counted) }));
}

/** Asks for the largest lags first, because the time may not be enough for all. */
async function withSeconds(
  { ports: { clock } }: ClientParts,
  groups: readonly GroupDescription[],
  survey: LeaderSurvey,
): Promise<readonly GroupDescription[]> {
  const positions = laggingPositions(groups);
  const times = await survey.recordTimes([...positions.values()].sort((left, right) => right.lag - left.lag));
  const wallMs = clock.wallMs();
  const timed = (row: GroupLag): GroupLag => {
    const position = positions.get(keyOf(row));
    const timeMs = row.lag === 0n ? NO_RECORD : position && times.get(position);
    if (timeMs === undefined) return row;
    // Only markers of transactions and aborted records follow.
    if (timeMs === NO_RECORD) return { ...row, lag: 0n, lagSeconds: 0 };
    // The clock of a producer may be ahead.
    return { ...row, lagSeconds: Math.max(0, Math.round(wallMs - timeMs)) / 1000 };
  };
  return groups.map((group) => ({ ...group, partitions: group.partitions.map(timed) }));
}
