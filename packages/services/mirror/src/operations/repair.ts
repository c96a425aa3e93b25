import { MoldauError } from '@moldau/client';
import { matchesPattern, unmatchedPattern } from '@moldau/metadata';
import type { Call, Clusters } from '../cluster/call.ts';
import { findOrphans } from '../cluster/hidden-topics.ts';
import { unmoved } from '../cluster/link-scope.ts';
import { type ConfiguredTopic, configOf, inSource, listCopies, setConfigs, sourceTopics } from '../cluster/topics.ts';
import { finalEnds } from '../failover/promotion.ts';
import { type Comparison, compareCopies, subjectsOf } from '../history/comparison.ts';
import { ORPHAN_REMEDY } from '../history/findings.ts';
import { gapSet, type StoredLink } from '../history/history-entries.ts';
import { cutOffsetOf, repairPartitions } from '../history/repair.ts';
import { LinkStore } from '../link/link-store.ts';
import { changeableControl, workingLink } from './links.ts';

export interface RepairOptions {
  /** Of the link. */
  readonly name: string;
  /** Names, or prefixes with `*`. */
  readonly topics: readonly string[];
  /** Copies all their partitions anew, also those in which no difference is found. */
  readonly isAnew?: boolean | undefined;
  readonly validateOnly?: boolean | undefined;
}

/** The offsets `[startOffset, endOffset)` are saved, and removed from the copy. */
export interface RepairedPartition {
  readonly topic: string;
  readonly partition: number;
  readonly startOffset: number;
  readonly endOffset: number;
  readonly reason: 'source lost records' | 'missed deletions' | 'may have missed deletions' | 'requested';
  /** Null if nothing was changed. */
  readonly savedTopic: string | null;
}

type Context = Clusters & StoredLink & RepairOptions;

/**
 * Saves and removes the records with which copies do not continue their source, and lets the copiers go on. A repair that
 * was interrupted continues when it is run again.
 *
 * @throws MoldauError
 */
export async function repairCopies(
  clusters: Clusters,
  options: RepairOptions,
  call: Call,
): Promise<RepairedPartition[]> {
  await using store = await LinkStore.open(clusters.target, call);
  const context = { ...clusters, ...options, store };
  const repaired: RepairedPartition[] = [];
  for (const topic of await chosenCopies(context, call)) {
    const found = await findRepairs(context, topic, call);
    const isHalted = configOf(topic, 'mirror.error') !== '' || configOf(topic, 'mirror.state') !== 'mirroring';
    if (options.validateOnly) repaired.push(...found.map(({ row }) => row));
    else if (found.length > 0 || isHalted) repaired.push(...(await repairTopic(context, topic, call)));
  }
  return repaired;
}

async function chosenCopies({ source, target, store, name, topics }: Context, call: Call): Promise<ConfiguredTopic[]> {
  const link = workingLink(store, name);
  const listed = await sourceTopics(source, link, call, (topic) => matchesPattern(topics, topic));
  const originals = new Set(listed.map(({ topicId }) => topicId));
  const all = unmoved(link, await listCopies(target, link, call));
  const copies = all.filter((copy) => originals.has(inSource(copy).topicId));
  const unknown = unmatchedPattern(
    topics,
    copies.map((copy) => copy.name),
  );
  if (unknown === undefined) return copies.filter((copy) => matchesPattern(topics, copy.name));
  const refused = all.find((copy) => matchesPattern([unknown], copy.name));
  if (refused === undefined)
    throw new MoldauError('INVALID_ARGUMENT', `mirror ${name} has no copy of ${unknown}. See moldau mirror status`);
  const message = (await findOrphans(source, link, [refused], call)).has(refused.topicId)
    ? `the source has deleted the original of ${refused.name}; ${ORPHAN_REMEDY}`
    : `the source does not show the original of ${refused.name}; allow its login to read that topic, and try again`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}

async function repairTopic(context: Context, topic: ConfiguredTopic, limits: Call): Promise<RepairedPartition[]> {
  const { target, store, name } = context;
  const call = (await changeableControl(context, limits)).guarded(limits);
  const setState = async (state: string, error: string | undefined): Promise<void> => {
    await store.refresh(call);
    if (unmoved(workingLink(store, name), [topic]).length === 0)
      throw new MoldauError('POLICY_VIOLATION', `the failover of topic ${topic.name} has begun meanwhile`);
    await setConfigs(target, [topic], () => ({ 'mirror.state': state, 'mirror.error': error }), call);
  };
  await setState('stopped', 'its repair has not ended');
  await finalEnds(target, topic, call);
  const found = await findRepairs(context, topic, call);
  const saved = await repairPartitions(context, topic, found, call);
  await setState('mirroring', undefined);
  return found.map(({ row }) => ({ ...row, savedTopic: saved.get(row.partition)?.savedTopic ?? null }));
}

async function findRepairs(
  context: Context,
  topic: ConfiguredTopic,
  call: Call,
): Promise<(Comparison & { readonly row: RepairedPartition })[]> {
  const compared = await compareCopies(context, subjectsOf(topic), call);
  const doubted = new Set(context.store.members(gapSet(context.name, topic)).map(({ partition }) => partition));
  const reasonOf = ({ at, copy, loss, isStale }: Comparison): RepairedPartition['reason'] | undefined => {
    if (loss !== undefined) return 'source lost records';
    if (isStale) return 'missed deletions';
    if (doubted.has(at.partition)) return 'may have missed deletions';
    return context.isAnew && copy.endOffset > 0 ? 'requested' : undefined;
  };
  return compared.flatMap((found) => {
    const each = { ...found, isEmptied: context.isAnew === true };
    const reason = reasonOf(each);
    if (reason === undefined) return [];
    const { logStartOffset, endOffset } = each.copy;
    const startOffset = Math.max(logStartOffset, cutOffsetOf(each));
    return {
      ...each,
      row: { topic: topic.name, partition: each.at.partition, startOffset, endOffset, reason, savedTopic: null },
    };
  });
}
