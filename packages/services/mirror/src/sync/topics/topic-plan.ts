import type { NewTopicSpec, PartitionGrowth } from '@moldau/client';
import type { MirrorLink, MirrorProblem } from '@moldau/proto';
import { configDefinition, configProblem, KEY_INDEX_CONFIG, keptValue } from '@moldau/settings';
import { unmoved } from '../../cluster/link-scope.ts';
import {
  type ConfiguredTopic,
  configOf,
  type FailedTopic,
  failedText,
  hasSameKeyIndex,
  inSource,
  isCopy,
  type Topic,
} from '../../cluster/topics.ts';
import { KEPT_OFFSETS, retainsLess, widestRetention } from '../../history/kept-records.ts';

/**
 * Maximum number of partitions of a link. A report of the progress has all partitions, and one request asks a broker
 * for their ends.
 */
export const PARTITIONS_MAX = 10_000;

/**
 * Configs that are copied also if they are defaults of the source: with its own defaults, the copy could keep other
 * records.
 */
const COPIED_DEFAULTS: ReadonlySet<string> = new Set([
  'cleanup.policy',
  'retention.ms',
  'retention.bytes',
  'delete.retention.ms',
  'min.compaction.lag.ms',
  'max.message.bytes',
  'message.timestamp.type',
]);

/** Configs that are not copied, because they depend on the brokers of a cluster. */
const OWN_CONFIGS =
  /^(remote|backup)\.|^(local|undelete)\.retention\.|^(min\.insync\..*|leader\.preferred\.zones|durability|batch\.validation\.enable|confluent\.(key|value)\..*|.*\.throttled\.replicas)$/;

/** The changes that make the topics of the target follow those of the source. */
export interface TopicPlan {
  readonly created: readonly NewTopicSpec[];
  readonly grown: readonly PartitionGrowth[];
  readonly configured: readonly (Topic & { readonly values: Readonly<Record<string, string | undefined>> })[];
  /** Topics that are not copied. The copy of a topic that the source has deleted or hides is kept. */
  readonly blocked: readonly (MirrorProblem & {
    readonly why: 'taken' | 'too-many' | 'unlisted' | 'replaced' | 'other-index' | 'failed';
  })[];
  /** Configs that are not copied as they are. */
  readonly problems: readonly MirrorProblem[];
}

export function planTopics(
  link: MirrorLink,
  topics: {
    readonly source: readonly ConfiguredTopic[];
    readonly target: readonly ConfiguredTopic[];
    readonly failures?: readonly FailedTopic[];
  },
): TopicPlan {
  const created: NewTopicSpec[] = [];
  const grown: PartitionGrowth[] = [];
  const configured: TopicPlan['configured'][number][] = [];
  const blocked: TopicPlan['blocked'][number][] = [];
  const problems: MirrorProblem[] = [];
  const existing = new Map(topics.target.map((topic) => [topic.name, topic]));
  const copies = unmoved(link, topics.target).filter((topic) => isCopy(topic, link));
  let room = PARTITIONS_MAX - copies.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
  for (const original of unmoved(link, topics.source)) {
    const { name, topicId, partitionCount: partitions } = original;
    const copy = existing.get(name);
    const added = Math.max(partitions - (copy?.partitionCount ?? 0), 0);
    const why = findObstacle(link, original, copy) ?? (added > Math.max(room, 0) ? 'too-many' : undefined);
    if (why !== undefined) {
      blocked.push({ topic: name, why, message: BLOCKED[why] });
      continue;
    }
    room -= added;
    const { values, differences } = copiedConfigs(original);
    for (const message of differences) problems.push({ topic: name, message });
    if (copy === undefined) {
      created.push({ name, partitions, configs: { ...values, ...copyConfigs(link.name, topicId) } });
      continue;
    }
    if (added > 0) grown.push({ name, partitions });
    const keepsMore = configOf(copy, KEPT_OFFSETS) !== '' && retainsLess({ original, copy });
    const changes = configChanges(copy, { ...values, ...(keepsMore && widestRetention({ original, copy })) });
    if (Object.keys(changes).length > 0) configured.push({ ...copy, values: changes });
  }
  // Also those that have moved, whose groups may still be copied.
  const { failures = [] } = topics;
  for (const failed of failures)
    blocked.push({ topic: failed.name, why: 'failed', message: `${failedText(failed)}; check that topic there` });
  const names = new Set([...topics.source, ...failures].map(({ name }) => name));
  for (const { name } of copies)
    if (!names.has(name)) blocked.push({ topic: name, why: 'unlisted', message: BLOCKED.unlisted });
  return { created, grown, configured, blocked, problems };
}

/** The configs that make a topic a copy. */
export function copyConfigs(link: string, sourceTopicId: string): Record<string, string> {
  return { 'mirror.state': 'mirroring', 'mirror.link': link, 'mirror.source.topic.id': sourceTopicId };
}

/** The cause, a semicolon, and the remedy. */
const BLOCKED = {
  taken:
    'this cluster has a topic of this name that is not a copy of this mirror; mirror other topics, or export its records with moldau consume and only then delete it',
  'too-many': `a mirror has at most ${PARTITIONS_MAX} partitions; use several mirrors`,
  unlisted:
    'the source has deleted the topic, or hides it from this user; the copy is kept. If the source still has the topic, allow this user to read it',
  replaced:
    'the source has deleted the topic and created it again; the copy may be all that is left of the old one. Export what you need with moldau consume, and only then delete the copy to mirror the new one',
  'other-index':
    'the copy has another key.index than the source, and that config never changes; upgrade all copiers, and delete the copy so that it is made anew',
} as const;

function findObstacle(
  link: MirrorLink,
  original: ConfiguredTopic,
  copy: ConfiguredTopic | undefined,
): 'taken' | 'replaced' | 'other-index' | undefined {
  if (copy === undefined) return undefined;
  if (!isCopy(copy, link)) return 'taken';
  if (inSource(copy).topicId !== original.topicId) return 'replaced';
  return hasSameKeyIndex({ original, copy }) ? undefined : 'other-index';
}

export function isCopiedConfig(name: string): boolean {
  const definition = configDefinition('topic', name);
  return definition !== undefined && definition.fixed === undefined && !definition.isManaged && !OWN_CONFIGS.test(name);
}

function copiedConfigs({ configs }: ConfiguredTopic): { values: Record<string, string>; differences: string[] } {
  const values: Record<string, string> = {};
  const differences: string[] = [];
  for (const { name, value, source } of configs.values()) {
    if (!isCopiedConfig(name) || (source !== 'topic' && !COPIED_DEFAULTS.has(name))) continue;
    // A cluster below level 19 refuses even this value.
    if (name === KEY_INDEX_CONFIG.name && value === KEY_INDEX_CONFIG.defaultValue) continue;
    const kept = keptValue('topic', name, value);
    const problem = configProblem('topic', name, kept);
    const taken = problem === undefined ? kept : nearestValue(name, kept);
    if (taken === undefined) differences.push(`a config of the source is not copied: ${problem}`);
    else {
      values[name] = taken;
      if (taken !== kept)
        differences.push(`the source has ${name}=${value}, but the copy has Moldau's limit, ${taken}`);
    }
  }
  return { values, differences };
}

/** Returns the limit that a number exceeds. A negative number may mean "unlimited", so the minimum is not near to it. */
function nearestValue(name: string, value: string): string | undefined {
  const type = configDefinition('topic', name)?.type;
  if (type?.kind !== 'integer' || !/^\d+$/.test(value)) return undefined;
  if (Number(value) > type.max) return String(type.max);
  return Number(value) < type.min ? String(type.min) : undefined;
}

function configChanges(
  copy: ConfiguredTopic,
  values: Readonly<Record<string, string>>,
): Record<string, string | undefined> {
  const changes: Record<string, string | undefined> = {};
  for (const { name, source } of copy.configs.values())
    if (source === 'topic' && isCopiedConfig(name) && values[name] === undefined) changes[name] = undefined;
  for (const [name, value] of Object.entries(values)) if (configOf(copy, name) !== value) changes[name] = value;
  return changes;
}
