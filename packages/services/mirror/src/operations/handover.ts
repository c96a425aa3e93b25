import { type Client, MoldauError } from '@moldau/client';
import { delay, partitionKey, partsOf } from '@moldau/client/parts';
import type { GroupKind } from '@moldau/metadata';
import type { MirrorLink, MirrorProblem } from '@moldau/proto';
import { type Call, type Clusters, mapConcurrently } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { unmoved } from '../cluster/link-scope.ts';
import { matches } from '../cluster/name-patterns.ts';
import {
  type ConfiguredTopic,
  configOf,
  listCopies,
  partitionsOf,
  sourceTopics,
  type Topic,
  targetTopics,
  withConfigs,
} from '../cluster/topics.ts';
import { HandoverCheck } from '../compare/handover-check.ts';
import { copyFindings, findingText } from '../history/findings.ts';
import type { LinkStore } from '../link/link-store.ts';
import { fenceGroups } from '../sync/group-fence.ts';
import type { SyncProblem } from '../sync/state-sync.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { applyTopicPlan, compareTopics } from '../sync/topic-sync.ts';
import { closeSource, reopenSource } from './fence.ts';
import { statusOf } from './status.ts';
import type { Step } from './step.ts';

/**
 * Time for which the ends must stand still: a leader may not have received the fence yet, or still replicate batches.
 */
const SETTLE_MS = 500;
const RECHECK_MS = 100;
const STATE_RECHECK_MS = 250;
const ENDS_MS_MAX = 3_000;

export interface HandoverOptions {
  /** Of the link. */
  readonly name: string;
  /** Without it, the whole link moves. */
  readonly step?: Step | undefined;
  /** Closes a source without read-only topics by an ACL, and fails if the source cannot be closed. */
  readonly fences?: boolean | undefined;
  /** Goes on if offsets, jobs or schemas are not copied. */
  readonly acceptsLoss?: boolean | undefined;
  readonly note: (text: string) => void;
}

/**
 * The first half of a planned failover: closes the source to producers if it can, and waits until the target has all that
 * the source has. If that fails, the source is opened again.
 *
 * @param call its time is also the limit of the wait
 * @throws MoldauError
 */
export async function handOver(
  clusters: Clusters,
  store: LinkStore,
  options: HandoverOptions,
  call: Call,
): Promise<void> {
  const { source, target } = clusters;
  const { name, step, note } = options;
  const { clock } = partsOf(target).ports;
  const link = store.link(name);
  if (link.state === 'paused') throw handoverError(`mirror ${name} is paused: resume it`);
  if (!statusOf(store, name, clock.wallMs()).isCopierRunning)
    throw handoverError(`no copier is running: start moldau mirror run ${name}`);
  const named = new Set(step?.topics);
  const moves = (topic: string): boolean => step === undefined || named.has(topic);
  const copies = await completeTopics(clusters, { link, moves, note }, call);
  for (const copy of copies.filter((each) => moves(each.name) && configOf(each, 'mirror.error') !== ''))
    throwFirst(copyFindings({ name, store }, copy).map((it) => ({ topic: copy.name, message: findingText(it) })));
  const moving = unmoved(link, await sourceTopics(source, link, call)).filter((topic) => moves(topic.name));
  const originals = await withConfigs(source, moving, call);
  const topics = new Set(moving.map((topic) => topic.name));
  const movesGroup = (groupId: string): boolean => step === undefined || matches(step.groups, groupId);
  const check = new HandoverCheck({ ...clusters, name, store }, moves);
  const copyState = async (isFinal: boolean): Promise<SyncProblem[]> => {
    const mayChange = (): Promise<boolean> => store.refresh(call).then(() => true);
    const round = {
      link: store.link(name),
      store,
      copies,
      mayChange,
      handover: { isFinal, isStep: step !== undefined, topics, movesGroup },
    };
    const problems = await check.problems({ isFinal }, call);
    problems.push(...(await mapConcurrently(STATE_SYNCS, (sync) => sync.copy(clusters, round, call))).flat());
    throwFirst(problems.filter(({ severity }) => severity === 'unsafe'));
    const loss = problems.find(({ severity }) => severity === 'loss');
    if (loss !== undefined && !options.acceptsLoss) throw handoverError(problemText(loss), '--accept-loss');
    return problems;
  };
  // What refuses the failover anyway must not interrupt the producers.
  await copyState(false);
  // A topic that is a copy itself has no producers. One that an interrupted failover has fenced is fenced again.
  const written = originals.filter((topic) => configOf(topic, 'mirror.source.topic.id') === '');
  const fence = { name, store, topics: written, isRequired: options.fences === true, note };
  const closeGroups = (closed: readonly GroupKind[], limits = call): Promise<void> =>
    fenceGroups(clusters, { link, closed, note }, limits);
  try {
    // Queues stop with the producers, since their jobs may write to the topics. Consumers first get time to read to the end.
    await closeGroups(step === undefined ? ['queues'] : []);
    await closeSource(clusters, fence, call);
    const wait = { ...call, deadlineMs: clock.nowMs() + call.timeoutMs };
    await awaitEqualEnds(clusters, { originals, copies: copies.filter((copy) => moves(copy.name)) }, wait);
    if (step === undefined) await closeGroups(['groups', 'queues']);
    const problems = await (options.acceptsLoss ? copyState(true) : awaitState(target, () => copyState(true), wait));
    for (const problem of problems) note(problemText(problem));
  } catch (error) {
    // Also after an interruption, so without its signal.
    await reopenSource(clusters, fence, { timeoutMs: call.timeoutMs });
    if (step === undefined) await closeGroups([], { timeoutMs: call.timeoutMs });
    throw error;
  }
}

interface Wait extends Call {
  readonly deadlineMs: number;
}

/** Repeats a round until nothing is pending, and returns its other problems. @throws MoldauError */
async function awaitState(target: Client, round: () => Promise<SyncProblem[]>, wait: Wait): Promise<SyncProblem[]> {
  const { clock, timers } = partsOf(target).ports;
  for (;;) {
    const problems = await round();
    const pending = problems.find(({ severity }) => severity === 'pending');
    if (pending === undefined) return problems;
    if (clock.nowMs() >= wait.deadlineMs)
      throw handoverError(`after ${wait.timeoutMs} ms ${problemText(pending)}`, '--accept-loss');
    await delay(timers, STATE_RECHECK_MS, wait.signal);
  }
}

/** Returns all copies, when each topic that moves has one that can reach its end. @throws MoldauError */
async function completeTopics(
  clusters: Clusters,
  { link, moves, note }: { link: MirrorLink; moves: (topic: string) => boolean; note: (text: string) => void },
  call: Call,
): Promise<ConfiguredTopic[]> {
  const { target } = clusters;
  const ofMoving = (problems: readonly MirrorProblem[]): MirrorProblem[] => problems.filter((it) => moves(it.topic));
  const plan = await compareTopics(clusters, link, await targetTopics(target, link, call), call);
  throwFirst(ofMoving(plan.blocked.filter(({ why }) => why !== 'deleted')));
  throwFirst(ofMoving(await applyTopicPlan(target, plan, call)));
  for (const problem of ofMoving(plan.problems)) note(problemText(problem));
  return unmoved(link, await listCopies(target, link, call));
}

/** Also waits for the open transactions of the source: they could still commit there. @throws MoldauError */
async function awaitEqualEnds(
  { source, target }: Clusters,
  { originals, copies }: { readonly originals: readonly Topic[]; readonly copies: readonly Topic[] },
  { deadlineMs, ...call }: Wait,
): Promise<void> {
  const { clock, timers } = partsOf(target).ports;
  if (originals.length === 0) return;
  const once = { ...call, timeoutMs: Math.min(call.timeoutMs, ENDS_MS_MAX) };
  const keys = originals.flatMap(partitionsOf).map(partitionKey);
  let settled: ReadonlyMap<string, number> | undefined;
  for (;;) {
    const copied = (await endOffsets(target, copies, once)).ends;
    const stable = (await endOffsets(source, originals, once, 'stable')).ends;
    const { ends } = await endOffsets(source, originals, once);
    const obstacleOf = (key: string): string | undefined => {
      const [end, copyEnd] = [ends.get(key), copied.get(key)];
      if (end === undefined || copyEnd === undefined) return `${key} has no leader that answers`;
      if (end !== copyEnd) return `the copy of ${key} ends at offset ${copyEnd}, the source at ${end}`;
      if (stable.get(key) !== end) return `${key} has an open transaction`;
      return settled !== undefined && settled.get(key) !== end ? `${key} is still written to` : undefined;
    };
    const obstacle = keys.map(obstacleOf).find((each) => each !== undefined);
    if (obstacle === undefined && settled !== undefined) return;
    if (obstacle !== undefined && clock.nowMs() >= deadlineMs)
      throw handoverError(`after ${call.timeoutMs} ms ${obstacle}: stop the producers, allow more time`);
    settled = obstacle === undefined ? ends : undefined;
    await delay(timers, obstacle === undefined ? SETTLE_MS : RECHECK_MS, call.signal);
  }
}

function throwFirst([problem]: readonly MirrorProblem[]): void {
  if (problem !== undefined) throw handoverError(problemText(problem));
}

export function problemText({ topic, message }: MirrorProblem): string {
  return topic === '' ? message : `topic ${topic}: ${message}`;
}

function handoverError(why: string, flag = '--force'): MoldauError {
  return new MoldauError('POLICY_VIOLATION', `nothing was failed over; ${why}; or use ${flag}`);
}
