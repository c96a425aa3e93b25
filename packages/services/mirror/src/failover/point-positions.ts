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

/** A forced failover, or a drill of one. */
interface Plan extends Pick<Runner, 'target' | 'store' | 'name'> {
  readonly move: Pick<MirrorMove, 'topics' | 'groups'>;
  /** The time and the offsets of the point. */
  readonly cutMs: number;
  readonly positions: Positions;
}

type Work = Plan & Runner;

/** What the target has before the offsets of the point are set. */
interface Read extends Record<'offsets' | 'starts', Positions> {
  /** Why some are missing. */
  readonly failures: ReadonlySet<string>;
}

export interface PointPositions {
  /** Why the results of a transaction may not fit the offsets of its group; empty if they do. */
  readonly offPoint: string;
  /** Comes after a copy is cut. Returns why its offsets are not those of the point; empty if they are. */
  readonly settle: (copy: Named) => Promise<string>;
}

/** @param copies those that move now */
export async function preparePositions(work: Work, copies: readonly Named[], call: Call): Promise<PointPositions> {
  const { failures, ...prepared } = await prepare(work, copies, call, async (topic, { offsets, starts }) => {
    const { topicId } = topic;
    const unset = await setOffsets(work, topic, call);
    const positions = lastOfEach([...(offsets.get(topicId) ?? []), ...(work.positions.get(topicId) ?? [])]);
    await storePositions(work, topicId, { positions, 'queue-starts': starts.get(topicId) ?? [] }, call);
    return unset;
  });
  for (const failure of failures) work.note(`some positions are not noted for a failback: ${failure}`);
  return prepared;
}

/** Gives the answers of {@link preparePositions}, and changes nothing. */
export function previewPositions(plan: Plan, copies: readonly Named[], call: Call): Promise<PointPositions> {
  const { target, positions } = plan;
  return prepare(plan, copies, call, async ({ name: topic, topicId }) => {
    const groups = Map.groupBy(positions.get(topicId) ?? [], ({ groupId }) => groupId);
    const unset = await mapConcurrently([...groups], async ([groupId, own]) => {
      const changes = await changesTo(target, { groupId, topic, own }, call);
      return (await wouldRefuse(target, groupId, changes, call)) ? [groupId] : [];
    });
    return unset.flat();
  });
}

/**
 * A step also settles the topics that stay: their results may be among those that move, and the point goes with its last mark.
 *
 * @param set returns the moving groups that keep other offsets than those of the point
 */
async function prepare(
  plan: Plan,
  copies: readonly Named[],
  call: Call,
  set: (topic: Named, read: Read) => Promise<string[]>,
): Promise<PointPositions & Pick<Read, 'failures'>> {
  const link = plan.store.link(plan.name);
  const staying = movesAll(plan.move) ? [] : unmoved(link, await listCopies(plan.target, link, call));
  const moved = link.failoverPoints.map(({ topic: name, topicId, cutMs }) => ({ name, topicId, cutMs }));
  const read = await readPositions(plan, [...copies, ...staying, ...moved], call);
  const settle = async (topic: Named): Promise<string> => unsetText(await set(topic, read));
  const reasons = await mapConcurrently([...staying, ...moved.filter(({ cutMs }) => cutMs === 0)], settle);
  for (const { groupId } of [...plan.positions.values()].flat())
    if (!moves(plan, groupId) && copiesGroup(link, groupId))
      reasons.push(`group ${groupId} commits in transactions, and stays in the source`);
  for (const { name, topicId } of moved.filter(({ cutMs }) => cutMs !== plan.cutMs)) {
    for (const { groupId } of read.offsets.get(topicId) ?? [])
      if (copiesGroup(link, groupId) || matchesPattern(plan.move.groups, groupId))
        reasons.push(`group ${groupId} reads topic ${name}, which has moved before, so the point lacks its offsets`);
    for (const failure of read.failures)
      reasons.push(`topic ${name} has moved before, and its groups are not known: ${failure}`);
  }
  return { settle, offPoint: reasons.find((reason) => reason !== '') ?? '', failures: read.failures };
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

function moves({ move }: Plan, groupId: string): boolean {
  return movesAll(move) || matchesPattern(move.groups, groupId);
}

/** A group that the point lacks may have committed its first transaction in the source after it. */
async function readPositions({ target, store, name }: Plan, topics: readonly Named[], call: Call): Promise<Read> {
  const ids = new Map(topics.map((topic) => [topic.name, topic.topicId]));
  const [offsets, starts]: [PointPosition[], PointPosition[]] = [[], []];
  const failures = new Set<string>();
  const noteFailure = (error: unknown): void => void failures.add(failureOf(error, call.signal).message);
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
  return { offsets: byTopic(offsets), starts: byTopic(starts), failures };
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
