/** Finds everything that only the old source has, from a comparison of both whole sides. It is the target here. */
import { counted, type Offset, present } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { partitionKey } from '@moldau/client/parts';
import type { MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, mapConcurrently } from '../cluster/call.ts';
import { readRange } from '../cluster/read-range.ts';
import { type ConfiguredTopic, hasSameKeyIndex, isCleaned, withConfigs } from '../cluster/topics.ts';
import type { ComparedPartition } from '../compare/judgement.ts';
import { hiddenFindings, offsetsText } from '../compare/side-findings.ts';
import { compareSides, lacksLeader } from '../compare/sides.ts';
import { agreedEnd, type Log } from '../history/agreement.ts';
import { findingText } from '../history/findings.ts';
import { epochSet, oldCopies } from '../history/history-entries.ts';
import { retainsLess } from '../history/kept-records.ts';
import { findTails, type Original, type Tail } from '../history/tails.ts';
import type { LinkStore } from '../link/link-store.ts';

export interface SurveyedTopic {
  /** Its point is lowered to where the clusters agree. */
  readonly original: Original;
  readonly promoted: ConfiguredTopic;
  readonly partitions: readonly ComparedPartition[];
  readonly tails: readonly Tail[];
  /** By partition, the end of the early records that following the source would delete; 0 if there are none. */
  readonly keptEnds: readonly Offset[];
  /** The partitions that got their old copy back in the failover. It may lack values that a removed tail had replaced. */
  readonly restored: ReadonlySet<number>;
}

export interface Survey {
  readonly topics: readonly SurveyedTopic[];
  /** About the topics that do not become copies, and those that could not be listed. */
  readonly warnings: readonly string[];
  /** Topics of the source that cannot be copied, because another topic has their name here. */
  readonly taken: readonly string[];
}

interface Reversal {
  readonly link: MirrorLink;
  /** The store of the cluster that took over. */
  readonly oldStore: LinkStore;
}

/** Changes nothing. @throws MoldauError if one of the originals cannot be compared */
export async function survey(
  clusters: Clusters,
  reversal: Reversal,
  originals: readonly Original[],
  call: Call,
): Promise<Survey> {
  const { link, oldStore } = reversal;
  const points = originals.map(({ topicId, point, partitionCount }) => ({
    ...point,
    topicId,
    sourceTopicId: point.topicId,
    // The copy that took over may have had more partitions.
    endOffsets: point.endOffsets.slice(0, partitionCount),
  }));
  const sides = await compareSides(clusters, { link, points, patienceMs: call.timeoutMs }, call);
  const names = new Set(originals.map(({ name }) => name));
  const moved = new Set(oldStore.link(link.name).failoverPoints.map(({ topic }) => topic));
  const open = sides.partitions.find((it) =>
    it.relation === 'unseen'
      ? moved.has(it.topic)
      : names.has(it.topic) && (lacksLeader(it) || (it.partition === 0 && it.relation !== 'pair')),
  );
  if (open !== undefined) {
    const why = open.unknown ?? 'it has no leader here, or the source has just deleted it';
    const message = `${partitionKey(open)} could not be compared, so nothing was removed: ${why}. Mend that, and run failback again`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  const byTopic = Map.groupBy(sides.partitions, ({ topic }) => topic);
  const listed = sides.source?.topics.filter(({ name }) => names.has(name)) ?? [];
  const promoted = new Map((await withConfigs(clusters.source, listed, call)).map((topic) => [topic.name, topic]));
  const topics = await mapConcurrently(originals, (original) => {
    const partitions = (byTopic.get(original.name) ?? []).slice(0, original.partitionCount);
    const pair = { original, promoted: present(promoted.get(original.name), 'the topic in the source'), partitions };
    return surveyTopic({ ...clusters, ...reversal }, pair, call);
  });
  const relationOf = (topic: string): string | undefined => byTopic.get(topic)?.[0]?.relation;
  const apart = sides.target.topics.filter(({ name }) => relationOf(name) !== 'pair');
  const warnings = apart.map(({ name, partitionCount }) => {
    const own = (byTopic.get(name) ?? []).slice(0, partitionCount);
    const size = offsetsText(own.map(({ target }) => target && target.end - target.start));
    const why = relationOf(name) === 'unrelated' ? 'has another topic of this name' : 'does not list it';
    return `topic ${name} keeps ${size} in ${counted(partitionCount, 'partition')}, and does not become a copy: the source ${why}`;
  });
  return {
    topics,
    warnings: [...warnings, ...hiddenFindings(sides).map(findingText)],
    taken: apart.map(({ name }) => name).filter((name) => relationOf(name) === 'unrelated'),
  };
}

async function surveyTopic(
  of: Clusters & Reversal,
  pair: Pick<SurveyedTopic, 'original' | 'promoted' | 'partitions'>,
  call: Call,
): Promise<SurveyedTopic> {
  const { promoted, partitions } = pair;
  const { name, point, topicId } = pair.original;
  if (!hasSameKeyIndex({ original: promoted, copy: pair.original })) {
    const message = `topic ${name} has another key.index here than in the source, so it cannot become a copy, and nothing was removed. Export what you need with moldau consume, delete the topic here, and run failback again`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  const endOffsets = await mapConcurrently(partitions, async ({ topic, partition, source, target }) => {
    if (source === undefined || target === undefined) return 0;
    const there = { topic, partition, topicId: promoted.topicId };
    const logs = {
      original: { ...target, client: of.target, at: { ...there, topicId } },
      promoted: { ...source, client: of.source, at: there },
      point: point.endOffsets[partition] ?? 0,
      epochs: of.oldStore.members(epochSet(of.link.name, there)),
      isCleaned: isCleaned(pair.original) || isCleaned(promoted),
    };
    return await agreedEnd(logs, call);
  });
  const original = { ...pair.original, point: { ...point, endOffsets } };
  const isShortened = retainsLess({ original: promoted, copy: original });
  const keptEnds = await mapConcurrently(partitions, async ({ topic, partition, source, target, earlierOffsets }) => {
    if (source === undefined || target === undefined) return 0;
    const end = Math.min(endOffsets[partition] ?? 0, target.end, isShortened ? Infinity : source.start);
    if (end <= target.start) return 0;
    const log = { client: of.target, at: { topic, topicId, partition } };
    return isShortened || earlierOffsets?.target || (await lacksTimestamp(log, target.start, call)) ? end : 0;
  });
  const olds = [...oldCopies({ name: of.link.name, store: of.oldStore }, promoted).values()];
  const restored = new Set(olds.filter(({ isRestoring }) => isRestoring).map(({ partition }) => partition));
  return { ...pair, original, tails: await findTails(of, original, call), keptEnds, restored };
}

/** A search by time skips a batch without a timestamp, so the comparison takes it for expired. */
async function lacksTimestamp({ client, at }: Log, start: Offset, call: Call): Promise<boolean> {
  for await (const [first] of readRange(client, at, { start, end: start + 1 }, call))
    if (first !== undefined) return first.header.maxTimestamp < 0;
  return false;
}
