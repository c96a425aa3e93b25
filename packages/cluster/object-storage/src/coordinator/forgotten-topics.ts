/**
 * A quorum that was recovered from older metadata may lack a tiered topic, whose records garbage collection would then
 * delete. So the first save after a recovery keeps each unknown topic as a deleted one that never expires.
 */
import { counted, type NodeId } from '@moldau/base';
import { aboutBroker, countDomains, lastRecoveryEpoch, problemOf } from '@moldau/metadata';
import {
  type ClusterManifestTopic,
  type ClusterProblem,
  DeletedTopicEntry,
  ManifestEntry,
  TopicTemplate,
} from '@moldau/proto';
import { KEY_INDEX_CONFIG, TIERING } from '@moldau/settings';
import { DamagedBlob } from '../formats/bucket.ts';
import { readClusterManifest } from '../formats/cluster-manifests.ts';
import { DELETED_TOPIC_ENTRIES } from '../formats/manifest-entries.ts';
import { type CoordinatorContext, folderAccess } from './coordinator-context.ts';
import { entryChange, entryName } from './coordinator-records.ts';
import type { CoordinatorState } from './coordinator-state.ts';
import type { ActiveCoordinator } from './coordinator-task.ts';

/** The last time that a date can have. */
const NEVER_MS = 8.64e15;
const REPLICAS_MAX = 3;

/** Must run before unused partition manifests are dropped. @throws RequestError, ObjectStoreError, MissingSecret */
export async function keepForgottenTopics(coordinator: ActiveCoordinator): Promise<void> {
  const { context, state } = coordinator;
  const image = context.metadata.image();
  const epoch = lastRecoveryEpoch(image);
  const done = { kind: 'recovery', id: String(epoch) };
  if (epoch === 0 || state.entries.has(entryName(done))) return;
  const counts = new Map<string, number>();
  for (const { tierId, partition } of state.unusedManifests(image))
    counts.set(tierId, Math.max(counts.get(tierId) ?? 0, partition + 1));
  const saved = counts.size === 0 ? [] : await savedTopics(context);
  const changes = [...counts].map(([tierId, partitionCount]) => {
    const topic = saved.find((each) => each.tierId === tierId);
    const keyIndex = [...(topic?.configs ?? [])].filter(([name]) => name === KEY_INDEX_CONFIG.name);
    const template = TopicTemplate.create({
      name: topic?.name ?? `forgotten-${tierId}`,
      partitionCount,
      replicationFactor: Math.min(REPLICAS_MAX, countDomains([...image.brokers.values()])),
      configs: new Map([[TIERING, 'true'], ...keyIndex]),
      cleanup: new Map([
        ['cleanup.policy', topic?.configs.get('cleanup.policy') ?? 'delete'],
        ['retention.ms', '-1'],
        ['retention.bytes', '-1'],
      ]),
    });
    const times = { deletedMs: Math.floor(context.clock.wallMs()), expiresMs: NEVER_MS };
    // The tier id stands in for the topic id, which may be unknown, or belong to a topic that is not tiered now.
    return entryChange(DELETED_TOPIC_ENTRIES, tierId, DeletedTopicEntry.create({ tierId, template, ...times }));
  });
  await coordinator.store([...changes, { ...done, entry: ManifestEntry.create(done) }]);
}

export function forgottenTopicsProblem(nodeId: NodeId, state: CoordinatorState): ClusterProblem | undefined {
  const { length } = [...state.entriesOf(DELETED_TOPIC_ENTRIES)].filter(([id, { tierId }]) => id === tierId);
  if (length === 0) return undefined;
  return problemOf('stray-replicas', {
    ...aboutBroker(nodeId),
    summary: `the bucket keeps the records of ${counted(length, 'topic')} that the metadata does not know`,
    cause: 'the quorum was recovered from older metadata',
    nextStep:
      'see `moldau topic list --deleted`. Get a topic back with `moldau topic undelete`, or give it up with `moldau topic purge`',
  });
}

async function savedTopics(context: CoordinatorContext): Promise<readonly ClusterManifestTopic[]> {
  const { storeId, clusterManifest } = context.metadata.image();
  if (clusterManifest === '') return [];
  try {
    return (await readClusterManifest(folderAccess(context, storeId), clusterManifest)).topics;
  } catch (err) {
    if (!(err instanceof DamagedBlob)) throw err;
    context.logger.warn('forgotten topics are kept without their names: the cluster manifest is unreadable', { err });
    return [];
  }
}
