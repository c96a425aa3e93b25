/** The second half of a failover, after it is decided: makes the copies writable. It can be repeated from any point. */
import { present } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { partitionKey, partsOf } from '@moldau/client/parts';
import { matchesPattern, movesAll } from '@moldau/metadata';
import type { FailoverPoint, MirroredResult, MirrorLink, MirrorMove } from '@moldau/proto';
import { type Call, failureOf, mapConcurrently, withDeadline } from '../cluster/call.ts';
import { selectsTopic } from '../cluster/link-scope.ts';
import type { CopyPartition } from '../cluster/mirror-calls.ts';
import { type ConfiguredTopic, inSource, listCopies, type Topic } from '../cluster/topics.ts';
import { type RecoveryPoint, recoveryPoints, wholeTopics } from '../compare/recovery-points.ts';
import { type PartitionStatus, reportedPartitions } from '../compare/reported-partitions.ts';
import { restoreOldCopies } from '../history/old-copies.ts';
import { decidedLink } from '../link/adoption.ts';
import { checkGuard } from '../link/mirror-control.ts';
import { type Runner, topicFilter } from '../link/move.ts';
import { readPoint } from '../point/point-calls.ts';
import { noteUncopiedSchemas, reserveSchemaIds } from '../sync/schemas/schema-ids.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { CutBack, closeSaved, NOT_CUT, type Outcome } from './cut-back.ts';
import { finalEnds, promoteTopic, stopTopics } from './promotion.ts';
import { informSource } from './source-record.ts';
import { announceTakeover } from './takeover.ts';

/** Time for fencing the source, which may be gone. A copier does it later if this fails. */
const FENCE_MS = 1_500;

/** @param isCompared whether this process has just found both sides equal @throws MoldauError */
export async function openCopies(runner: Runner, isCompared: boolean, unguarded: Call): Promise<RecoveryPoint[]> {
  const { control, target, store, name } = runner;
  const { state } = control;
  const call = control.guarded(unguarded);
  const move = present(state.move, 'the move of a failover');
  const isWhole = movesAll(move);
  await store.refresh(call);
  const reported = lastReport(runner);
  // A forced step also ends an earlier one that has failed.
  const moves = isWhole ? () => true : (topic: string) => matchesPattern(state.movedTopics, topic);
  let { failoverPoints: points, divergences } = store.link(name);
  points = mergedPoints(store.get(decidedLink(state), name)?.failoverPoints ?? [], points);
  let whole: readonly string[] = [];
  // Each write has all that is decided, because another command may have overwritten the one before.
  const write = async (hasEnded: boolean): Promise<MirrorLink> => {
    const change = (old: MirrorLink): Partial<MirrorLink> => {
      if (old.generation > state.takeoverGeneration && old.state === 'active') throw control.overtaken();
      return {
        ...state.scope,
        ...(isWhole && { state: hasEnded || old.state === 'failed-over' ? 'failed-over' : 'failing-over' }),
        ...(isWhole && { generation: state.takeoverGeneration }),
        movingTopics: [...new Set([...old.movingTopics, ...move.topics])].filter((it) => !(hasEnded && moves(it))),
        movedGroups: [...new Set([...old.movedGroups, ...state.movedGroups])],
        failoverPoints: mergedPoints(old.failoverPoints, points),
        divergences,
        wholeTopics: [...new Set([...old.wholeTopics, ...whole])],
      };
    };
    return await store.updateLink(name, change, call);
  };

  const copies = (await listCopies(target, await write(false), call)).filter((copy) => moves(copy.name));
  await stopTopics(target, copies, call);
  // No copier can empty a stopped copy, so the store now names all that are partial.
  await store.refresh(call);
  const pointed = new Set(points.map(({ topicId }) => topicId));
  const failures: string[] = [];
  const aborted = new Map<string, number>();
  const found: FailoverPoint[] = [];
  const described = new Map<string, MirroredResult[]>();
  const still = await eachTopic(copies, { failures, call }, async (copy) =>
    described.set(copy.name, await finalEnds(target, copy, call)),
  );
  // Until its leader has stopped, a partition can still get its first mark and a transaction.
  const settle = await settler(runner, { move, copies: still.filter(({ topicId }) => !pointed.has(topicId)) }, call);
  const stopped = await eachTopic(still, { failures, call }, async (copy) => {
    const before = { ends: present(described.get(copy.name), 'the ends of a copy'), outcome: NOT_CUT };
    const { ends, outcome } = pointed.has(copy.topicId) ? before : await settle(copy, before.ends);
    const { name: topic, topicId } = copy;
    for (const [partition, end] of ends.entries())
      if (!pointed.has(topicId) || end.openTransactions > 0)
        aborted.set(partitionKey({ topic, partition }), end.openTransactions);
    const endOffsets = ends.map((it) => it.endOffset);
    found.push({ topic, topicId, sourceTopicId: inSource(copy).topicId, endOffsets, ...outcome });
  });
  points = mergedPoints(points, found);
  // The point of an open topic cannot be found again, and a late write of the link may erase it there.
  await storeDecided(runner, await write(false), call);

  const [recovery] = await Promise.all([
    fenceAndCount(runner, { moves: topicFilter(move), reported, aborted, isCompared }, call),
    eachTopic(stopped, { failures, call }, async (copy) => {
      await reserveSchemaIds({ ...runner, isForced: move.isForced }, copy, call);
      await closeSaved(runner, points.find(({ topicId }) => topicId === copy.topicId) ?? NOT_CUT, call);
      await promoteTopic(target, copy, call);
    }),
  ]);
  if (isWhole) noteUncopiedSchemas(runner, recovery);
  divergences = withDivergences(divergences, recovery);
  whole = wholeTopics(recovery, { isWhole: isWhole && failures.length === 0 });
  const link = await write(failures.length === 0);
  if (failures.length > 0) {
    const message = `the failover of ${name} has not ended for ${failures.length} of its topics (${failures[0]}); the others are writable. Run it again`;
    throw new MoldauError('REQUEST_TIMED_OUT', message);
  }
  await storeDecided(runner, link, call);
  if (isWhole) await finishTakeover(runner, call);
  await control.proceed('opened', call);
  return recovery;
}

type Settle = (
  copy: ConfiguredTopic,
  ends: readonly MirroredResult[],
) => Promise<{ readonly ends: readonly MirroredResult[]; readonly outcome: Outcome }>;

/** Returns the function that gives one of these stopped copies the records with which it opens. */
async function settler(
  runner: Runner,
  of: { readonly move: MirrorMove; readonly copies: readonly ConfiguredTopic[] },
  call: Call,
): Promise<Settle> {
  const { target, store, name } = runner;
  const point = await readPoint(target, store.link(name), call);
  const cutBack = of.move.isForced ? CutBack.of(point, runner) : undefined;
  const cut = await cutBack?.prepare(runner, of, call);
  const markedIds = new Set(of.move.isForced ? [] : point.marks.map(({ topicId }) => topicId));
  const nowMs = Math.floor(partsOf(target).ports.clock.wallMs());
  const keptEnd = cutBack && ((at: CopyPartition, copy: MirroredResult) => cutBack.endOf(target, at, copy, call));
  return async (copy, stoppedEnds) => {
    const restored = await restoreOldCopies({ ...runner, acceptsLoss: of.move.acceptsLoss, keptEnd }, copy, call);
    const ends = restored.length === 0 ? stoppedEnds : await finalEnds(target, copy, call);
    if (cut === undefined) return { ends, outcome: { ...NOT_CUT, markedMs: markedIds.has(copy.topicId) ? nowMs : 0 } };
    const { outcome, isCut } = await cut({ copy, ends, restored });
    return { ends: isCut ? await finalEnds(target, copy, call) : ends, outcome };
  };
}

async function storeDecided({ control, target, store }: Runner, link: MirrorLink, call: Call): Promise<void> {
  await checkGuard(target, call);
  await store.put(decidedLink(control.state), link.name, link, call);
}

/** Calls the clients, and hands over the rest of the state. @throws MoldauError */
export async function finishTakeover(runner: Runner, call: Call): Promise<void> {
  const { store, name } = runner;
  await announceTakeover(runner, store, call);
  for (const sync of STATE_SYNCS) await sync.finish?.(runner, { ...runner, link: store.link(name) }, call);
}

/** Closes the source if it answers, so that what it has beyond the failover points is final. @throws MoldauError */
export async function fenceAndCount(
  runner: Runner,
  of: Required<Omit<Parameters<typeof recoveryPoints>[1], 'points' | 'stored'>>,
  call: Call,
): Promise<RecoveryPoint[]> {
  const { control, target, name, note } = runner;
  const { wantedFence, move, isFenceDue } = control.state;
  try {
    await withDeadline(target, { ...call, timeoutMs: FENCE_MS }, async (signal) => {
      const record = await informSource(runner, { ...call, signal });
      if (!(wantedFence && isFenceDue && move?.isForced)) return;
      if (record !== undefined) await record.confirm(wantedFence, { ...call, signal });
      else note('the source stays writable: only a current Moldau cluster can be fenced');
    });
  } catch (error) {
    const { message } = failureOf(error, call.signal);
    if (isFenceDue && move?.isForced)
      note(
        control.state.isFenceDue
          ? `the source is not fenced yet (${message}). To fence it when it answers, keep this running: moldau mirror run ${name}`
          : `the source has the fence, but not all its leaders have confirmed it (${message}). A copier reports later records: see moldau mirror status ${name}`,
      );
  }
  return await countMissing(runner, of, call);
}

/** @throws MoldauError */
export async function countMissing(
  runner: Runner,
  of: Parameters<typeof fenceAndCount>[1],
  call: Call,
): Promise<RecoveryPoint[]> {
  const link = runner.store.link(runner.name);
  const points = link.failoverPoints.filter(({ topic }) => of.moves(topic) && selectsTopic(link, topic));
  return await recoveryPoints(runner, { ...of, points, stored: runner }, call);
}

/** The counts of topics that have moved before are unknown: a failback may have changed the source since that report. */
export function lastReport({ store, name }: Runner): PartitionStatus[] {
  const [progress, link] = [store.progress(name), store.link(name)];
  const moved = new Map(link.failoverPoints.map(({ topic, endOffsets }) => [topic, endOffsets.length]));
  return (progress === undefined ? [] : reportedPartitions(progress, progress.reportedMs)).map((each) =>
    link.state === 'failed-over' || moved.has(each.topic)
      ? { ...each, hasCopy: each.partition < (moved.get(each.topic) ?? 0), sourceEndOffset: -1, lagRecords: 0 }
      : each,
  );
}

/** A stored point stays: the attempt that stored it may have appended markers since. */
function mergedPoints(stored: readonly FailoverPoint[], found: readonly FailoverPoint[]): FailoverPoint[] {
  const points = new Map([...found, ...stored].map((point) => [point.topicId, point]));
  return [...points.values()].sort((left, right) => (left.topic < right.topic ? -1 : 1));
}

/** A failback must save the source's records from these offsets on. */
function withDivergences(
  known: MirrorLink['divergences'],
  points: readonly RecoveryPoint[],
): MirrorLink['divergences'] {
  const found = points.flatMap(({ topic, partition, divergesAt: offset }) =>
    offset === undefined ? [] : { topic, partition, offset },
  );
  return [...new Map([...known, ...found].map((each) => [partitionKey(each), each])).values()];
}

/** Returns the topics that succeeded. A partition without a leader must not keep other topics read-only. */
async function eachTopic<T extends Topic>(
  topics: readonly T[],
  { failures, call }: { readonly failures: string[]; readonly call: Call },
  work: (topic: T) => Promise<unknown>,
): Promise<T[]> {
  const done = await mapConcurrently(topics, async (topic) => {
    try {
      await work(topic);
      return [topic];
    } catch (error) {
      failures.push(`${topic.name}: ${failureOf(error, call.signal).message}`);
      return [];
    }
  });
  return done.flat();
}
