import { firstRecords, groupOwner, ownerText, type RecordPlace, sumOf } from '@moldau/admin-plans';
import { type Client, type GroupDescription, type GroupLag, type MoldauError, partitionKey } from '@moldau/client';
import { silentLeaders } from '@moldau/client/parts';
import type { AdminScope } from '../admin-route.ts';
import { toConstant } from '../constant-case.ts';
import { partitionRef } from '../outcomes.ts';
import { type GroupDetail, GroupState, type GroupSummary } from '../shapes/group.ts';
import type { Gaps } from './gaps.ts';

/** Time to read records for their timestamps. */
const RECORD_TIMES_MS_MAX = 2_000;
/** The time of a record never changes, but its topic may be deleted and made again. */
const RECORD_TIME_AGE_MS_MAX = 600_000;

interface RecordTime {
  readonly timestamp: number;
  readonly readAtMs: number;
}

/** The timestamps of records that each login has read, so that a group that stands still costs one read. */
const recordTimes = new WeakMap<Client, Map<string, RecordTime>>();

/** Returns the lag of a partition in seconds; null if it is unknown. */
type SecondsOf = (lag: GroupLag) => number | null;

/** Brokers of Moldau tell the lag in seconds. On another cluster, the next record of each lagging partition is read. */
export async function lagSeconds(client: Client, groups: readonly GroupDescription[], gaps: Gaps): Promise<SecondsOf> {
  const keyOf = (lag: GroupLag): string => `${partitionKey(lag)}/${lag.committedOffset}`;
  const times = recordTimes.get(client) ?? new Map<string, RecordTime>();
  recordTimes.set(client, times);
  const readAtMs = performance.now();
  for (const [key, time] of times) if (readAtMs - time.readAtMs > RECORD_TIME_AGE_MS_MAX) times.delete(key);
  const places = new Map<string, RecordPlace>();
  for (const each of groups.flatMap(({ partitions }) => partitions)) {
    const { topic, partition, committedOffset: offset, lag = 0n } = each;
    if (offset !== undefined && lag > 0n && each.lagSeconds === undefined && !times.has(keyOf(each)))
      places.set(keyOf(each), { topic, partition, offset });
  }
  const call = { ...gaps.call, timeoutMs: RECORD_TIMES_MS_MAX };
  const records = await firstRecords(client, [...places.values()], call, (error) => gaps.add('lag in seconds', error));
  const found = new Map([...places.keys()].map((key, index) => [key, records[index]]));
  for (const [key, record] of found)
    if (typeof record === 'object') times.set(key, { timestamp: record.timestamp, readAtMs });
  const nowMs = Date.now();
  return (each) => {
    if (each.lagSeconds !== undefined) return each.lagSeconds;
    if (each.lag === 0n || found.get(keyOf(each)) === 'none') return 0;
    const timestamp = times.get(keyOf(each))?.timestamp ?? -1;
    return timestamp < 0 ? null : Math.max(nowMs - timestamp, 0) / 1000;
  };
}

/** Returns why the lag in some partitions is unknown. An offset in a deleted topic has none. @throws MoldauError */
export async function unknownLag(
  { admin, call }: Pick<AdminScope, 'admin' | 'call'>,
  partitions: readonly GroupLag[],
): Promise<MoldauError | undefined> {
  const unknown = partitions.filter(({ committedOffset, lag }) => committedOffset !== undefined && lag === undefined);
  const existing = new Set(unknown.length === 0 ? [] : await admin.listTopics(call));
  const silent = unknown.filter(({ topic }) => existing.has(topic));
  return silent.length === 0 ? undefined : silentLeaders(silent);
}

/** Notes a gap if the lag of a group is unknown. @throws MoldauError */
export async function noteUnknownLag(
  scope: Pick<AdminScope, 'admin' | 'call'>,
  groups: readonly GroupDescription[],
  gaps: Gaps,
): Promise<void> {
  const reason = await unknownLag(
    scope,
    groups.flatMap(({ partitions }) => partitions),
  );
  if (reason !== undefined) gaps.add('lag', reason, ['lag', 'lag_records', 'lag_seconds', 'log_end_offset']);
}

/** Summarises a group. A partition without a committed offset has no lag yet, and is left out of the sums. */
export function groupSummary(group: GroupDescription, secondsOf: SecondsOf): GroupSummary {
  const committed = group.partitions.filter(({ committedOffset }) => committedOffset !== undefined);
  const topics = [...group.partitions.map(({ topic }) => topic), ...group.members.flatMap((member) => member.topics)];
  const owner = groupOwner(group);
  return {
    ...(owner && { owner: { kind: owner.kind, message: `This group ${ownerText(owner)}.` } }),
    consumer_group_id: group.groupId,
    state: toConstant(GroupState, group.state),
    protocol_type: group.protocolType,
    coordinator_id: group.coordinatorId < 0 ? null : group.coordinatorId,
    members_count: group.members.length,
    topics: [...new Set(topics)].sort(),
    lag: committed.length === 0 ? null : sumOf(committed.map(({ lag }) => numberOf(lag))),
    lag_seconds: committed.length === 0 ? null : largestOf(committed.map(secondsOf)),
  };
}

export function groupPartitions({ partitions }: GroupDescription, secondsOf: SecondsOf) {
  return partitions.map((each) => ({
    ...partitionRef(each),
    current_offset: numberOf(each.committedOffset),
    log_end_offset: numberOf(each.endOffset),
    lag: numberOf(each.lag),
    lag_seconds: secondsOf(each),
    ...waitingRecords([each]),
    consumer_id: each.memberId || null,
  }));
}

/** A partition without a committed offset is left out. */
export function waitingRecords(
  partitions: readonly GroupLag[],
): Pick<GroupDetail, 'lag_records' | 'is_lag_records_exact'> {
  const counts = partitions
    .filter(({ committedOffset }) => committedOffset !== undefined)
    .map((each) => each.lagRecords);
  return {
    lag_records: counts.length === 0 ? null : sumOf(counts.map((each) => numberOf(each?.count))),
    is_lag_records_exact: counts.every((each) => each?.isExact !== false),
  };
}

function largestOf(amounts: readonly (number | null)[]): number | null {
  return amounts.reduce((most, each) => (most === null || each === null ? null : Math.max(most, each)), 0);
}

function numberOf(amount: bigint | undefined): number | null {
  return amount === undefined ? null : Number(amount);
}
