/** Lists the topics of a link from both clusters, so that no result depends on what a command or a copier has touched. */
import { listValue } from '@moldau/base';
import type { Client } from '@moldau/client';
import { delay, EARLIEST, partsOf } from '@moldau/client/parts';
import type { FailoverPoint, MirrorLink } from '@moldau/proto';
import { type Call, failureOf } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { hiddenTopics } from '../cluster/hidden-topics.ts';
import { movedTopics } from '../cluster/link-scope.ts';
import {
  type ConfiguredTopic,
  checkNoneFailed,
  configOf,
  listSource,
  type Topic,
  targetTopics,
} from '../cluster/topics.ts';
import { type ComparedPartition, judgeSides, type Offsets, type Side, type Sides } from './judgement.ts';

/** A leader that is down must not use up the time of the others. */
const OFFSETS_MS_MAX = 3_000;
const RECHECK_MS = 250;

interface Clients {
  readonly source: Client | undefined;
  readonly target: Client;
}

interface Scope {
  readonly link: MirrorLink;
  /** Selects among the link's topics. Default: all. */
  readonly moves?: ((topic: string) => boolean) | undefined;
  /** Pair the topics that are no copies now. Other topics that have moved are left out. */
  readonly points?: readonly FailoverPoint[];
  /** With this limit in ms, a source that fails is unknown. Without it, the comparison fails too. */
  readonly sourceMs?: number;
  /** Leaves `hidden` empty. Each question for a hidden name is a line in the source's audit log. */
  readonly skipsHidden?: boolean;
  /** Whether a topic that the source lists with an error is unknown. By default the source fails. */
  readonly allowsFailures?: boolean;
  /** Time in ms for which the comparison is repeated while a leader does not answer. Default: 0. */
  readonly patienceMs?: number;
}

export interface ComparedSides extends Sides {
  readonly partitions: readonly ComparedPartition[];
}

/** Compares topics, partitions, starts and ends. Changes nothing. @throws MoldauError */
export async function compareSides(clients: Clients, scope: Scope, call: Call): Promise<ComparedSides> {
  const { clock, timers } = partsOf(clients.target).ports;
  const deadlineMs = clock.nowMs() + (scope.patienceMs ?? 0);
  for (;;) {
    const compared = await compareOnce(clients, scope, call);
    if (clock.nowMs() >= deadlineMs || !compared.partitions.some(lacksLeader)) return compared;
    await delay(timers, RECHECK_MS, call.signal);
  }
}

export function lacksLeader({ relation, unknown, earlierOffsets }: ComparedPartition): boolean {
  return relation === 'pair' ? earlierOffsets === undefined : relation !== 'unseen' && unknown !== undefined;
}

async function compareOnce(clients: Clients, scope: Scope, call: Call): Promise<ComparedSides> {
  const { link, points = [], moves = () => true, sourceMs } = scope;
  const leftOut = movedTopics(link);
  for (const { topic } of points) leftOut.delete(topic);
  const selects = (name: string): boolean => moves(name) && !leftOut.has(name);
  // The target comes first: a copy is then never ahead of a source that has lost nothing.
  const owns = (await targetTopics(clients.target, link, call)).filter(({ name }) => selects(name));
  const target = await withOffsets(clients.target, owns, call);
  const judged = (sides: Sides): ComparedSides => ({ ...sides, partitions: judgeSides(link, sides, points) });
  if (clients.source === undefined) return judged({ source: undefined, target });
  const limits = { ...call, timeoutMs: sourceMs ?? call.timeoutMs };
  let source: NonNullable<Sides['source']>;
  try {
    const listed = await listSource(clients.source, link, limits);
    const failures = listed.failures.filter(({ name }) => selects(name));
    if (!scope.allowsFailures) checkNoneFailed(failures);
    const seen = listed.topics.filter(({ name }) => selects(name));
    const hidden = scope.skipsHidden
      ? []
      : await hiddenTopics(clients.source, { link, selects, seen, expected: owns }, limits);
    source = { ...(await withOffsets(clients.source, seen, limits)), hidden, failures };
  } catch (error) {
    const failure = failureOf(error, call.signal);
    if (sourceMs === undefined) throw failure;
    return judged({ source: undefined, target });
  }
  const { partitions } = judged({ source, target });
  const earlierIn = (side: keyof Sides): ConfiguredTopic[] => {
    const names = new Set(partitions.filter((it) => it.earlierOffsets?.[side]).map(({ topic }) => topic));
    return owns.filter(({ name }) => names.has(name));
  };
  return judged({
    source: await withRetention(clients.source, source, earlierIn('source'), limits),
    target: await withRetention(clients.target, target, earlierIn('target'), call),
  });
}

async function withOffsets<T extends Topic>(client: Client, topics: readonly T[], call: Call): Promise<Side<T>> {
  const offsets = new Map<string, Offsets>();
  if (topics.length === 0) return { topics, offsets };
  const once = { ...call, timeoutMs: Math.min(call.timeoutMs, OFFSETS_MS_MAX) };
  const [starts, stables] = await Promise.all([
    endOffsets(client, topics, once, () => EARLIEST),
    endOffsets(client, topics, once, 'stable'),
  ]);
  // The end comes last: if it equals the stable offset, no transaction is open.
  for (const [key, end] of starts.ends.size === 0 ? [] : (await endOffsets(client, topics, once)).ends) {
    const [start, stable] = [starts.ends.get(key), stables.ends.get(key)];
    if (start !== undefined && stable !== undefined) offsets.set(key, { start, retained: start, stable, end });
  }
  return { topics, offsets };
}

/** Finds the retained offsets of some topics by the target's `retention.ms`. Without an answer, all count as retained. */
async function withRetention<S extends Side<Topic>>(
  client: Client,
  side: S,
  configured: readonly ConfiguredTopic[],
  call: Call,
): Promise<S> {
  const retentions = new Map(
    configured
      .filter((topic) => listValue(configOf(topic, 'cleanup.policy')).includes('delete'))
      .map((topic) => [topic.name, Number(configOf(topic, 'retention.ms'))]),
  );
  const topics = side.topics.filter(({ name }) => (retentions.get(name) ?? -1) >= 0);
  if (topics.length === 0) return side;
  const nowMs = Math.floor(partsOf(client).ports.clock.wallMs());
  const once = { ...call, timeoutMs: Math.min(call.timeoutMs, OFFSETS_MS_MAX) };
  const { ends } = await endOffsets(client, topics, once, (name) => Math.max(nowMs - (retentions.get(name) ?? 0), 0));
  const offsets = [...side.offsets].map(([key, own]) => {
    const found = ends.get(key) ?? own.start;
    return [key, { ...own, retained: found < 0 ? own.end : found }] as const;
  });
  return { ...side, offsets: new Map(offsets) };
}
