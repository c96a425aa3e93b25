import { topicCompaction } from '@moldau/base';
import type { AdminOptions, Client } from '@moldau/client';
import type { Manifest } from '../runtime/manifest.ts';
import { followUndeleted } from '../runtime/undeleted.ts';

/** State that a source can no longer rebuild. */
export interface ResetLoss {
  readonly topic: string;
  readonly stores: readonly string[];
  /** Says what the topic lacks, and names the stores. */
  readonly message: string;
}

type Source = Manifest['sources'][number];

/**
 * Finds the sources that lack records from which these changelogs may have been computed. It cannot know which records
 * the state still depends on. Even a window that has expired would be computed again from a part of its records.
 */
export async function lossesOf(
  client: Client,
  of: { readonly applicationId: string; readonly manifest: Manifest; readonly changelogs: readonly string[] },
  options: AdminOptions,
): Promise<readonly ResetLoss[]> {
  const admin = client.admin();
  const existing = new Map((await admin.describeTopics([], options)).map((topic) => [topic.name, topic]));
  const offsets = await admin.listGroupOffsets(of.applicationId, options);
  const manifest = await followUndeleted(client, of.manifest, { topics: existing, offsets }, options);
  const offsetsOf = (topic: string, at: 'earliest' | 'latest') =>
    admin.listOffsets(
      (existing.get(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition, at })),
      options,
    );
  const reasonOf = async ({
    topic,
    topicId,
    recreatedAtMs,
    isStream,
    isJoined,
    unreadCount = 0,
  }: Source): Promise<string | undefined> => {
    const now = existing.get(topic);
    if (now === undefined) return 'does not exist';
    if (recreatedAtMs !== undefined || (topicId ?? now.topicId) !== now.topicId)
      return 'was deleted and created again or undeleted';
    // Log starts only rise, so their sum stays only if each does.
    const starts = await offsetsOf(topic, 'earliest');
    const deletedCount = starts.reduce((sum, { offset }) => sum + Number(offset), 0) - unreadCount;
    if (deletedCount > 0) return `has deleted its oldest records, ${deletedCount} by their offsets`;
    // A manifest of 0.3.0 has ids only for the sources of tables.
    if (!isJoined && !(isStream ?? topicId === undefined)) return undefined;
    const [configs] = await admin.describeConfigs([{ type: 'topic', name: topic }], options);
    // A history lacks only the records of erased keys, which a rebuilt store must not have either.
    const compaction = topicCompaction((config) => configs?.entries.find(({ name }) => name === config)?.value);
    return compaction === 'last' ? 'is compacted, so it may have only the last record of each key' : undefined;
  };

  const filled: Manifest['stores'][number][] = [];
  for (const store of manifest.stores) {
    const isInUse = store.sources.length > 0 && of.changelogs.includes(store.changelog);
    if (isInUse && (await offsetsOf(store.changelog, 'latest')).some(({ offset }) => offset > 0n)) filled.push(store);
  }
  const losses: ResetLoss[] = [];
  for (const source of manifest.sources.filter(({ isInternal }) => !isInternal)) {
    // A manifest of 0.3.0 does not say what is before a repartition topic.
    const stores = filled.flatMap(({ name, inputs }) => ((inputs?.includes(source.topic) ?? true) ? name : []));
    const reason = stores.length === 0 ? undefined : await reasonOf(source);
    if (reason === undefined) continue;
    const { topic } = source;
    losses.push({ topic, stores, message: `topic ${topic} ${reason}, so it cannot rebuild ${stores.join(', ')}` });
  }
  return losses;
}
