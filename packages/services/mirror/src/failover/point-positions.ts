/** A forced failover sets the offsets of the consistent point, and notes all positions for a failback. All throw MoldauError. */
import type { Client } from '@moldau/client';
import { partitionKey, unlessError } from '@moldau/client/parts';
import { matchesPattern, movesAll } from '@moldau/metadata';
import type { MirrorMove, PointPosition } from '@moldau/proto';
import { type Call, failureOf, mapConcurrently, withDeadline } from '../cluster/call.ts';
import { copiesGroup, unmoved } from '../cluster/link-scope.ts';
import { listCopies, type Topic } from '../cluster/topics.ts';
import type { Runner } from '../link/move.ts';
import { lastOfEach, storePositions } from '../sync/groups/failover-positions.ts';
import { changeTo, commitMarked, type OffsetChange, offsetsOf, wouldRefuse } from '../sync/groups/group-commits.ts';
import { KNOWN } from '../sync/groups/known-groups.ts';
import { targetQueues } from '../sync/queues/queue-states.ts';
import { positionGuard } from '../sync/rounds/guarded-call.ts';

/** Time for reading the positions that the point lacks. No topic must stay closed because of it. */
const READ_MS = 3_000;

type Named = Pick<Topic, 'name' | 'topicId'>;
/** By the id of their topic. */
type Positions = ReadonlyMap<string, readonly PointPosition[]>;

interface Work extends Runner {
  readonly move: MirrorMove;
  /** The time and the offsets of the point. */
  readonly cutMs: number;
  readonly positions: Positions;
}

export interface PointPositions {
  /** Why the results of a transaction may not fit the offsets of its group; empty if they do. */
  readonly offPoint: string;
  /** Comes after a copy is cut. Returns why its offsets are not those of the point; empty if they are. */
  readonly settle: (copy: Named) => Promise<string>;
}

/**
 * A step also settles the topics that stay: their results may be among those that move, and the point goes with its last mark.
 *
 * @param copies those that move now
 */
export async function preparePositions(work: Work, copies: readonly Named[], call: Call): Promise<PointPositions> {
  const link = work.store.link(work.name);
  const staying = movesAll(work.move) ? [] : unmoved(link, await listCopies(work.target, link, call));
  const moved = link.failoverPoints.map(({ topic: name, topicId, cutMs }) => ({ name, topicId, cutMs }));
  const { offsets, starts } = await readPositions(work, [...copies, ...staying, ...moved], call);
  const settle = async (topic: Named): Promise<string> => {
    const { topicId } = topic;
    const unset = await setOffsets(work, topic, call);
    const positions = lastOfEach([...(offsets.get(topicId) ?? []), ...(work.positions.get(topicId) ?? [])]);
    await storePositions(work, topicId, { positions, 'queue-starts': starts.get(topicId) ?? [] }, call);
    return unsetText(unset);
  };
  const reasons = await mapConcurrently([...staying, ...moved.filter(({ cutMs }) => cutMs === 0)], settle);
  for (const { groupId } of [...work.positions.values()].flat())
    if (!moves(work, groupId) && copiesGroup(link, groupId))
      reasons.push(`group ${groupId} commits in transactions, and stays in the source`);
  for (const { name, topicId } of moved.filter(({ cutMs }) => cutMs !== work.cutMs))
    for (const { groupId } of offsets.get(topicId) ?? [])
      if (copiesGroup(link, groupId) || matchesPattern(work.move.groups, groupId))
        reasons.push(`group ${groupId} reads topic ${name}, which has moved before, so the point lacks its offsets`);
  return { settle, offPoint: reasons.find((reason) => reason !== '') ?? '' };
}

/** Returns what {@link PointPositions.settle} would in a whole failover. It changes nothing. */
export async function previewOffsets(target: Client, copy: Named, positions: Positions, call: Call): Promise<string> {
  const groups = Map.groupBy(positions.get(copy.topicId) ?? [], ({ groupId }) => groupId);
  const unset = await mapConcurrently([...groups], async ([groupId, own]) => {
    const changes = await changesTo(target, { groupId, topic: copy.name, own }, call);
    return (await wouldRefuse(target, groupId, changes, call)) ? [groupId] : [];
  });
  return unsetText(unset.flat());
}

function unsetText([groupId]: readonly string[]): string {
  return groupId === undefined ? '' : `group ${groupId} is used in this cluster, and keeps its own offsets`;
}

async function changesTo(
  target: Client,
  { groupId, topic, own }: { groupId: string; topic: string; own: readonly PointPosition[] },
  call: Call,
): Promise<OffsetChange[]> {
  const stored = new Map((await offsetsOf(target, groupId, call)).map((each) => [partitionKey(each), each]));
  return own.flatMap((position) => {
    const wanted = { ...position, topic, offset: BigInt(position.offset), leaderEpoch: -1 };
    return changeTo(wanted, stored.get(partitionKey(wanted)));
  });
}

function moves({ move }: Work, groupId: string): boolean {
  return movesAll(move) || matchesPattern(move.groups, groupId);
}

/** A group that the point lacks may have committed its first transaction in the source after it. */
async function readPositions(
  { target, store, name, note }: Runner,
  topics: readonly Named[],
  call: Call,
): Promise<Record<'offsets' | 'starts', Positions>> {
  const ids = new Map(topics.map((topic) => [topic.name, topic.topicId]));
  const [offsets, starts]: [PointPosition[], PointPosition[]] = [[], []];
  const noteFailure = (error: unknown): void =>
    note(`some positions are not noted for a failback: ${failureOf(error, call.signal).message}`);
  const readGroup = async (groupId: string, limited: Call): Promise<void> => {
    for (const { topic, partition, offset, metadata } of await offsetsOf(target, groupId, limited)) {
      const topicId = ids.get(topic);
      if (topicId !== undefined) offsets.push({ groupId, topicId, partition, offset: Number(offset), metadata });
    }
  };
  const readQueues = async (limited: Call): Promise<void> => {
    for (const { groupId, topicId, partition, startOffset: offset } of await targetQueues({ target }, topics, limited))
      if (offset >= 0) starts.push({ groupId, topicId, partition, offset, metadata: '' });
  };
  await withDeadline(target, { ...call, timeoutMs: READ_MS }, (signal) =>
    Promise.all([
      readQueues({ ...call, signal }).catch(noteFailure),
      mapConcurrently(store.get(KNOWN, name)?.groupIds ?? [], (groupId) =>
        readGroup(groupId, { ...call, signal }).catch(noteFailure),
      ),
    ]),
  ).catch(noteFailure);
  const byTopic = (all: readonly PointPosition[]): Positions => Map.groupBy(all, ({ topicId }) => topicId);
  return { offsets: byTopic(offsets), starts: byTopic(starts) };
}

/**
 * Rounds keep these offsets at or behind the point. A transaction needs them exactly.
 *
 * @returns the moving groups that keep other offsets
 */
async function setOffsets(work: Work, { name: topic, topicId }: Named, call: Call): Promise<string[]> {
  const { target, store, name, control, positions } = work;
  const set = async (groupId: string, own: readonly PointPosition[]) => {
    const changes = await changesTo(target, { groupId, topic, own }, call);
    return await commitMarked(target, { groupId, guard: positionGuard(store.link(name), call) }, changes, call);
  };
  const groups = Map.groupBy(positions.get(topicId) ?? [], ({ groupId }) => groupId);
  const unset = await mapConcurrently([...groups], async ([groupId, own]) => {
    // A step needs no right on a group that stays, because it does not claim the point then.
    if (!moves(work, groupId)) return await unlessError('GROUP_AUTHORIZATION_FAILED', set(groupId, own)).then(() => []);
    const outcomes = await set(groupId, own);
    if (outcomes.includes('changed')) throw control.overtaken();
    return outcomes.every((outcome) => outcome === 'stored') ? [] : [groupId];
  });
  return unset.flat();
}
