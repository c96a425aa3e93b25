import { type Client, MoldauError } from '@moldau/client';
import { delay, partitionKey, partsOf } from '@moldau/client/parts';
import type { MirrorLink, MirrorProblem } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import {
  type ConfiguredTopic,
  configOf,
  listCopies,
  partitionsOf,
  setConfigs,
  sourceTopics,
  type Topic,
  targetTopics,
  withConfigs,
} from '../cluster/topics.ts';
import type { LinkStore } from '../link/link-store.ts';
import { syncAcls } from '../sync/acl-sync.ts';
import { syncGroups } from '../sync/group-sync.ts';
import { applyTopicPlan, compareTopics } from '../sync/topic-sync.ts';
import { statusOf } from './status.ts';

/**
 * Time for which the ends must stand still: a leader may not have received the fence yet, or still replicate batches.
 */
const SETTLE_MS = 500;
const RECHECK_MS = 100;
const ENDS_MS_MAX = 3_000;

/**
 * The first half of a planned failover: closes the source to producers if it can, and waits until the target has all that
 * the source has. If that fails, the source is opened again.
 *
 * @param call its time is also the limit of the wait
 * @throws MoldauError
 */
export async function handOver(
  clusters: Clusters,
  {
    link,
    store,
    note,
  }: { readonly link: MirrorLink; readonly store: LinkStore; readonly note: (text: string) => void },
  call: Call,
): Promise<void> {
  const { source, target } = clusters;
  if (link.state === 'paused') throw handoverError(`mirror ${link.name} is paused: resume it`);
  if (!statusOf(store, link.name, partsOf(target).ports.clock.wallMs()).isCopierRunning)
    throw handoverError(`no copier is running: start moldau mirror run ${link.name}`);
  const copies = await completeTopics(clusters, { link, note }, call);
  const originals = await withConfigs(source, await sourceTopics(source, link, call), call);
  // A topic that is a copy itself has no producers. One that an interrupted failover has fenced is fenced again.
  const fenced = originals.filter((topic) => configOf(topic, 'mirror.source.topic.id') === '');
  const isFenced = await fence(source, { topics: fenced, link, note }, call);
  try {
    await awaitEqualEnds(clusters, { originals, copies }, call);
    const mayChange = (): Promise<boolean> => Promise.resolve(true);
    const ofAcls = await syncAcls(clusters, { link, store, mayChange }, call);
    throwFirst(ofAcls.filter(({ isHarmless }) => !isHarmless));
    for (const { message } of ofAcls) note(message);
    throwFirst(await syncGroups(clusters, { link, copies, mayChange }, call));
  } catch (error) {
    // Also after an interruption, so without its signal.
    if (isFenced) await unfence(source, { topics: fenced, note }, { timeoutMs: call.timeoutMs });
    throw error;
  }
}

/** Returns the copies, when each topic of the source has one that can reach its end. @throws MoldauError */
async function completeTopics(
  clusters: Clusters,
  { link, note }: { readonly link: MirrorLink; readonly note: (text: string) => void },
  call: Call,
): Promise<ConfiguredTopic[]> {
  const { target } = clusters;
  const plan = await compareTopics(clusters, link, await targetTopics(target, link, call), call);
  throwFirst(plan.blocked.filter(({ why }) => why !== 'deleted'));
  throwFirst(await applyTopicPlan(target, plan, call));
  for (const { topic, message } of plan.problems) note(`topic ${topic}: ${message}`);
  const copies = await listCopies(target, link, call);
  const errors = copies.map((copy) => ({ topic: copy.name, message: configOf(copy, 'mirror.error') }));
  throwFirst(errors.filter(({ message }) => message !== ''));
  return copies;
}

interface Fence {
  readonly topics: readonly Topic[];
  readonly note: (text: string) => void;
}

/** Returns whether any topic may be fenced. Only Moldau has read-only topics. */
async function fence(
  source: Client,
  { topics, link, note }: Fence & { readonly link: MirrorLink },
  call: Call,
): Promise<boolean> {
  try {
    await setConfigs(source, topics, () => ({ 'mirror.state': 'stopped', 'mirror.link': link.name }), call);
    return true;
  } catch (error) {
    const failure = failureOf(error, call.signal);
    const isUnsupported = failure.code === 'INVALID_CONFIG';
    const why = isUnsupported ? 'it has no read-only topics' : failure.message;
    note(`the source is not closed to producers (${why}): stop them yourself`);
    return !isUnsupported;
  }
}

async function unfence(source: Client, { topics, note }: Fence, call: Call): Promise<void> {
  try {
    await setConfigs(source, topics, () => ({ 'mirror.state': undefined, 'mirror.link': undefined }), call);
  } catch (error) {
    const how = 'run moldau topic config unset TOPIC mirror.state mirror.link there';
    note(`topics of the source may still be read-only (${failureOf(error, undefined).message}): ${how}`);
  }
}

/** Also waits for the open transactions of the source: they could still commit there. @throws MoldauError */
async function awaitEqualEnds(
  { source, target }: Clusters,
  { originals, copies }: { readonly originals: readonly Topic[]; readonly copies: readonly Topic[] },
  call: Call,
): Promise<void> {
  const { clock, timers } = partsOf(target).ports;
  const deadlineMs = clock.nowMs() + call.timeoutMs;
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
  if (problem !== undefined)
    throw handoverError(problem.topic === '' ? problem.message : `topic ${problem.topic}: ${problem.message}`);
}

function handoverError(why: string): MoldauError {
  return new MoldauError('POLICY_VIOLATION', `nothing was failed over; ${why}; or use --force`);
}
