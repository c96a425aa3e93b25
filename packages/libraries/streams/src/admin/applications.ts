/**
 * Finds and resets applications from outside. The manifest says which topics belong to one. Names cannot: the topic
 * `shop-eu-counts-changelog` may be of `shop` or of `shop-eu`.
 */
import { type AdminOptions, type Client, type GroupDescription, MoldauError } from '@moldau/client';
import type { Manifest } from '../runtime/manifest.ts';
import { decodeMetadata } from '../runtime/offset-metadata.ts';
import { TopicNames } from '../runtime/plan.ts';
import { readManifest } from '../runtime/prepare-topics.ts';
import type { DropReason } from '../task/task.ts';
import { TopologyError } from '../topology-error.ts';
import { lossesOf, type ResetLoss } from './reset-losses.ts';

const MANIFEST_SUFFIX = new TopicNames('').manifest;

/** An existing topic that an application reads or owns. It owns all but its sources. */
export interface ApplicationTopic {
  readonly topic: string;
  readonly kind: 'source' | 'repartition' | 'changelog' | 'manifest';
  readonly partitionCount: number;
  /** Of a changelog; otherwise empty. */
  readonly store: string;
  readonly layout: string;
}

/** An application, as the topology that last started has described it. */
export interface ApplicationDescription {
  readonly applicationId: string;
  /** The group of the instances. undefined if the application has never run, or if its group was deleted. */
  readonly group: GroupDescription | undefined;
  readonly topics: readonly ApplicationTopic[];
}

/** Returns the ids that have a topic named like a manifest, sorted. `describeApplication` tells whether it is one. */
export async function listApplicationIds(client: Client, options: AdminOptions = {}): Promise<readonly string[]> {
  const topics = await client.admin().listTopics(options);
  return topics
    .flatMap((name) => (name.endsWith(MANIFEST_SUFFIX) ? name.slice(0, -MANIFEST_SUFFIX.length) : []))
    .sort();
}

/** Returns undefined if there is no manifest that this version can read. @throws MoldauError */
export async function describeApplication(
  client: Client,
  applicationId: string,
  options: AdminOptions = {},
): Promise<ApplicationDescription | undefined> {
  const admin = client.admin();
  const name = new TopicNames(applicationId).manifest;
  const existing = new Map((await admin.describeTopics([], options)).map((topic) => [topic.name, topic]));
  const manifest = existing.has(name) ? await manifestIn(client, name, options) : undefined;
  if (manifest === undefined) return undefined;
  const row = (topic: string, kind: ApplicationTopic['kind'], store = '', layout = ''): ApplicationTopic[] => {
    const partitionCount = existing.get(topic)?.partitions.length;
    // Whoever may write a manifest must not be able to make an administrator delete any topic.
    const isNamed = kind === 'source' || (topic.startsWith(`${applicationId}-`) && SUFFIXES[kind].test(topic));
    return partitionCount !== undefined && isNamed ? [{ topic, kind, partitionCount, store, layout }] : [];
  };
  const topics = [
    ...manifest.sources.flatMap(({ topic, isInternal }) => row(topic, isInternal ? 'repartition' : 'source')),
    ...manifest.stores.flatMap(({ changelog, changelogId, name: store, layout }) =>
      existing.get(changelog)?.topicId === changelogId ? row(changelog, 'changelog', store, layout) : [],
    ),
    ...row(name, 'manifest'),
  ];
  const group = await admin.describeGroup(applicationId, options).catch(unlessNoGroup);
  return { applicationId, group, topics };
}

/** Returns the lag in one topic or in all that it reads; undefined unless that of every partition is known. */
export function applicationLag({ group, topics }: ApplicationDescription, only?: string): bigint | undefined {
  const counted = topics.filter(({ topic, kind }) =>
    only === undefined ? kind === 'source' || kind === 'repartition' : topic === only,
  );
  const lags = (group?.partitions ?? []).flatMap(({ topic, lag }) =>
    lag !== undefined && counted.some((each) => each.topic === topic) ? lag : [],
  );
  const count = counted.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
  return lags.length === count ? lags.reduce((sum, lag) => sum + lag, 0n) : undefined;
}

/** What the tasks have committed about a topic that they read. */
export interface TopicProgress {
  /** The least event time of its partitions, as Unix time in ms; undefined if one has none, or no step follows it. */
  readonly timeMs: number | undefined;
  /** Its records that steps have dropped, by reason. */
  readonly dropped: Readonly<Partial<Record<DropReason, number>>>;
  /** Unix time at which a task has last found that it may have missed tombstones of the topic. Missing if none has. */
  readonly missedDeletionsAtMs?: number;
}

/** Returns the event time and the dropped records of a source or repartition topic. */
export function applicationProgress({ group }: ApplicationDescription, topic: string): TopicProgress {
  const reports = (group?.partitions ?? []).flatMap((each) =>
    each.topic === topic ? decodeMetadata(each.metadata) : [],
  );
  const leastMs = reports.reduce((least, { timeMs = -1 }) => Math.min(least, timeMs), Number.POSITIVE_INFINITY);
  const dropped: Partial<Record<DropReason, number>> = {};
  for (const [reason, count] of reports.flatMap((each) => [...each.dropped]))
    dropped[reason] = (dropped[reason] ?? 0) + count;
  const missedDeletionsAtMs = reports.reduce((last, each) => Math.max(last, each.missedDeletionsAtMs ?? -1), -1);
  return {
    timeMs: reports.length > 0 && leastMs >= 0 ? leastMs : undefined,
    dropped,
    ...(missedDeletionsAtMs >= 0 && { missedDeletionsAtMs }),
  };
}

/** A foreign-key join repartitions its subscriptions and responses. */
const SUFFIXES = {
  repartition: /-(repartition|subscriptions|responses)$/,
  changelog: /-changelog$/,
  manifest: /-topology$/,
};

/** What a reset deletes besides the group. */
export interface ResetPlan {
  readonly applicationId: string;
  readonly topics: readonly ApplicationTopic[];
  /** Topics with the name of an internal one, which the manifest does not list, or another manifest does too. */
  readonly kept: readonly string[];
  /** The state that could not be computed again. */
  readonly losses: readonly ResetLoss[];
}

/** Decides what a reset deletes, and changes nothing. @throws MoldauError */
export async function planReset(
  client: Client,
  { applicationId, topics }: ApplicationDescription,
  options: AdminOptions = {},
): Promise<ResetPlan> {
  const isRelated = (id: string) => id.startsWith(`${applicationId}-`) || applicationId.startsWith(`${id}-`);
  const foreign = new Set<string>();
  for (const id of (await listApplicationIds(client, options)).filter(isRelated)) {
    const other = await describeApplication(client, id, options);
    for (const { topic, kind } of other?.topics ?? []) if (kind !== 'source') foreign.add(topic);
  }
  const owned = topics.filter(({ kind }) => kind !== 'source');
  const kept = (await client.admin().listTopics(options)).filter(
    (name) =>
      name.startsWith(`${applicationId}-`) &&
      (SUFFIXES.changelog.test(name) || SUFFIXES.repartition.test(name)) &&
      foreign.has(name) === owned.some(({ topic }) => topic === name),
  );
  const deleted = owned.filter(({ topic }) => !foreign.has(topic));
  const manifest = await manifestIn(client, new TopicNames(applicationId).manifest, options);
  const changelogs = deleted.map(({ topic }) => topic);
  const losses = manifest === undefined ? [] : await lossesOf(client, { applicationId, manifest, changelogs }, options);
  return { applicationId, topics: deleted, kept, losses };
}

/**
 * Deletes the group and the planned topics. Instances then discard their local state, because new changelogs have new
 * ids. After a failure, plan and reset again before the application starts.
 *
 * @throws MoldauError NON_EMPTY_GROUP while instances run; INVALID_ARGUMENT if the plan has losses, without
 * `acceptLoss`. Nothing is deleted then
 */
export async function resetApplication(
  client: Client,
  plan: ResetPlan,
  { acceptLoss = false, ...options }: AdminOptions & { readonly acceptLoss?: boolean } = {},
): Promise<void> {
  if (plan.losses.length > 0 && !acceptLoss) {
    const lost = plan.losses.map(({ message }) => message).join('; ');
    throw new MoldauError('INVALID_ARGUMENT', `${lost}: set acceptLoss to reset ${plan.applicationId} all the same`);
  }
  const admin = client.admin();
  // The group goes first, because only its coordinator knows for certain that no instance runs.
  await admin.deleteGroup(plan.applicationId, options).catch(unlessNoGroup);
  // The manifest goes last, so that a second attempt finds what is left.
  for (const isManifest of [false, true]) {
    const names = plan.topics.flatMap(({ topic, kind }) => ((kind === 'manifest') === isManifest ? topic : []));
    if (names.length > 0) await admin.deleteTopics(names, options);
  }
}

async function manifestIn(client: Client, topic: string, options: AdminOptions): Promise<Manifest | undefined> {
  try {
    return (await readManifest(client, topic, options))?.manifest;
  } catch (error) {
    if (error instanceof TopologyError) return undefined;
    throw error;
  }
}

function unlessNoGroup(error: unknown): undefined {
  if (error instanceof MoldauError && error.code === 'GROUP_ID_NOT_FOUND') return undefined;
  throw error;
}
