/**
 * Manages the ids under which the bucket keeps records (the cluster folder and the topics' tier ids), and the name of
 * the saved cluster manifest.
 */
import { type Random, RequestError, randomUuid, type TopicId } from '@moldau/base';
import {
  backupConfig,
  type ClusterImage,
  clusterConfigValue,
  isGroupsTopic,
  isInternalTopic,
  localRetentionProblem,
  storeMismatch,
  storeRecord,
  TIER_STATE_TOPIC,
  topicByName,
  topicConfig,
  topicConfigValue,
} from '@moldau/metadata';
import type {
  ConfirmKeeperRequest,
  ConfirmKeeperResponse,
  MetadataRecord,
  ResetStoreRequest,
  ResetStoreResponse,
  StorageCoordinatorFence,
} from '@moldau/proto';
import { TIERING } from '@moldau/settings';
import { bucketRecoveryEnd } from './bucket-recoveries.ts';
import { type Decision, type DecisionContext, partitionChanges } from './decision.ts';

/**
 * Returns why a topic, which may be new, cannot get the configs that `after` returns.
 *
 * @param hasHistory it is a fork or an undeleted topic, whose retention was in force before
 */
export function tieringProblem(
  image: ClusterImage,
  topic: string,
  after: (config: string) => string,
  { hasHistory = false }: { readonly hasHistory?: boolean } = {},
): RequestError | undefined {
  const invalid = (message: string): RequestError => new RequestError('INVALID_CONFIG', message);
  const before = (config: string): string => topicConfigValue(image, topic, config);
  const [wasTiered, isTiered] = [before(TIERING) === 'true', after(TIERING) === 'true'];
  if (wasTiered && !isTiered && after('remote.log.delete.on.disable') !== 'true') {
    return invalid(
      `Without ${TIERING}, topic ${topic} loses the records that are only in the bucket. To delete them, also set remote.log.delete.on.disable=true. To keep them and stop the uploads, set only remote.log.copy.disable=true.`,
    );
  }
  const ofInternal = isTiered ? internalTieringProblem(image, topic, after) : undefined;
  if (ofInternal !== undefined) return invalid(ofInternal);
  // With backups, one broker with a wrong store would otherwise stop the creation of all topics. A problem names it.
  // Without brokers, a new topic gets the usual error of a cluster that is still starting.
  if (isTiered && !wasTiered && !backupConfig(image).isEnabled && image.brokers.size > 0) {
    const mismatch = storeMismatch(image);
    if (mismatch !== undefined)
      return invalid(`Topic ${topic} cannot be tiered: ${mismatch}. Restart the brokers with the same object store.`);
  }
  if (hasHistory) return undefined;
  const isChosen = (config: string): boolean =>
    ![before(config), topicConfigValue(image, '', config)].includes(after(config));
  const problem = localRetentionProblem(after, isChosen);
  // A default of the cluster may have caused it since. The lower limit then applies, and other configs can still change.
  return problem === undefined || problem === localRetentionProblem(before, () => false) ? undefined : invalid(problem);
}

/** Returns why an internal topic cannot be tiered with these configs. */
export function internalTieringProblem(
  image: ClusterImage,
  topic: string,
  inForce: (config: string) => string,
): string | undefined {
  if (!isInternalTopic(topic)) return undefined;
  if (!isGroupsTopic(topic)) return `${topic} holds internal state of the brokers. It cannot be tiered.`;
  const isInherited = (name: string): boolean => inForce(name) === clusterConfigValue(image, `log.${name}`);
  if (inForce('cleanup.policy') === 'compact' && ['local.retention.ms', 'local.retention.bytes'].every(isInherited))
    return undefined;
  return `The disks must keep all of ${topic}. While it is tiered, it needs cleanup.policy=compact and no local retention.`;
}

/** Returns the records that make the tier id of a topic agree with its configs. */
export function tierChanges(image: ClusterImage, name: string, random: Random): MetadataRecord[] {
  const topic = topicByName(image, name);
  if (topic === undefined || topicConfig(image, name).isTiered === (topic.tierId !== '')) return [];
  const { topicId, tierId, partitions } = topic;
  if (tierId === '') return [newTier(topicId, random)];
  const ended = partitions.filter(({ isRecoveringFromBucket }) => isRecoveringFromBucket).map(bucketRecoveryEnd);
  return [{ record: { kind: 'tier', value: { topicId, tierId: '' } } }, ...partitionChanges(ended)];
}

export function newTier(topicId: TopicId, random: Random, given?: string): MetadataRecord {
  return { record: { kind: 'tier', value: { topicId, tierId: given || randomUuid(random) } } };
}

/** Adds the id of a new cluster folder to the batch that tiers the first topic. */
export function withStore(image: ClusterImage, records: MetadataRecord[], random: Random): MetadataRecord[] {
  if (image.storeId !== '' || !records.some(({ record }) => record?.kind === 'tier')) return records;
  return [storeRecord({ ...image, storeId: newStoreId(random) }), ...records];
}

/** @throws RequestError unless the request names the current store */
export function resetStore(
  image: ClusterImage,
  request: Omit<ResetStoreRequest, 'force'>,
  { random }: DecisionContext,
): Decision<ResetStoreResponse> {
  checkStore(image, request.storeId);
  const storeId = newStoreId(random);
  const tiered = [...image.topics.values()].filter(({ tierId }) => tierId !== '');
  return {
    records: [
      storeRecord({ ...image, storeId, clusterManifest: '', isRestoring: false }),
      ...tiered.map(({ topicId }) => newTier(topicId, random)),
    ],
    respond: (metadataOffset) => ({ metadataOffset, storeId }),
  };
}

/**
 * Confirms that the sender is the storage coordinator, and may store the name of its new cluster manifest. The gRPC
 * method has the coordinator's earlier name.
 *
 * @throws RequestError if the storage coordinator or the cluster folder has been replaced
 */
export function confirmKeeper(image: ClusterImage, request: ConfirmKeeperRequest): Decision<ConfirmKeeperResponse> {
  checkStorageCoordinator(image, request);
  // A late request must not name a cluster manifest that the next save has deleted.
  const isSaved = request.clusterManifest !== '' && request.previous === image.clusterManifest;
  const { clusterManifest } = isSaved ? request : image;
  return {
    records: isSaved ? [storeRecord({ ...image, clusterManifest })] : [],
    respond: (metadataOffset) => ({ metadataOffset, clusterManifest }),
  };
}

/** @throws RequestError if the storage coordinator or the cluster folder has been replaced */
export function checkStorageCoordinator(image: ClusterImage, { storeId, leaderEpoch }: StorageCoordinatorFence): void {
  checkStore(image, storeId);
  if (topicByName(image, TIER_STATE_TOPIC)?.partitions[0]?.leaderEpoch !== leaderEpoch)
    throw new RequestError('FENCED_LEADER_EPOCH', `${TIER_STATE_TOPIC} has another leader now.`);
}

/** Operators type it, and a command line would take a first hyphen for an option. */
export function newStoreId(random: Random): string {
  return randomUuid(random).replace(/^-/, '_');
}

function checkStore({ storeId }: ClusterImage, named: string): void {
  if (storeId === '')
    throw new RequestError(
      'INVALID_REQUEST',
      'The cluster has no folder in the bucket, because no topic was ever tiered.',
    );
  if (storeId !== named)
    throw new RequestError(
      'INVALID_REQUEST',
      `The request names the wrong cluster folder. That of this cluster is ${storeId}.`,
    );
}
