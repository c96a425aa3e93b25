/**
 * The changes that the storage coordinator requests when it restores a cluster, or creates topics from partition
 * manifests. It repeats a request whose outcome is unknown.
 *
 *     never restored ──begin──> restoring ──last step, or `moldau storage reset`──> restored
 */
import { counted, errorCodeFromNumber, NO_ERROR, RequestError } from '@moldau/base';
import {
  type ClusterImage,
  isGroupsTopic,
  isInternalTopic,
  producerIdsRecord,
  queueRecord,
  storeMismatch,
  storeRecord,
} from '@moldau/metadata';
import {
  type BeginRestoreRequest,
  ConfigChange,
  type ContinueRestoreRequest,
  type CreateFromHeadsRequest,
  type MetadataRecord,
  type StorageChangeResponse,
  StorageCoordinatorFence,
} from '@moldau/proto';
import { alterConfigs } from './configs.ts';
import type { Decision, DecisionContext } from './decision.ts';
import { checkStorageCoordinator, newStoreId } from './tiers.ts';
import { checkNotRestoring, planFromManifests } from './topics.ts';

/** Topics that the refusal of a restore names. */
const NAMED_TOPICS_MAX = 10;

type StorageDecision = Decision<StorageChangeResponse>;

/**
 * Gives the cluster its folder in the bucket, and with it a storage coordinator, before the first tiered topic.
 *
 * @throws RequestError
 */
export function openStore(image: ClusterImage, { random }: DecisionContext): StorageDecision {
  const mismatch = storeMismatch(image);
  if (mismatch !== undefined)
    throw new RequestError('INVALID_REQUEST', `backups, forks and undelete need a bucket, but ${mismatch}`);
  return decided(image.storeId === '' ? [storeRecord({ ...image, storeId: newStoreId(random) })] : []);
}

/** Creates all topics or none. @throws RequestError */
export function createFromHeads(
  image: ClusterImage,
  { fence, topics, isOfRestore }: CreateFromHeadsRequest,
  context: DecisionContext,
): StorageDecision {
  const missing = topics.filter(({ topicId }) => !image.topics.has(topicId));
  if (missing.length === 0) return decided([]);
  checkFence(image, fence);
  if (!isOfRestore) checkNotRestoring(image);
  else if (!image.isRestoring) throw new RequestError('INVALID_REQUEST', 'The restore has ended.');
  const internal = isOfRestore ? undefined : missing.find(({ name }) => isInternalTopic(name));
  if (internal !== undefined)
    throw new RequestError('INVALID_TOPIC_EXCEPTION', `${internal.name} belongs to the brokers. Choose another name.`);
  const queues = missing.flatMap(({ topicId, queues }) => queues.map((each) => queueRecord({ ...each, topicId })));
  return decided([...planFromManifests(image, missing, context), ...queues]);
}

/** @throws RequestError */
export function beginRestore(
  image: ClusterImage,
  request: BeginRestoreRequest,
  context: DecisionContext,
): StorageDecision {
  const { restoreId } = request;
  const validateOnly = restoreId === '';
  if (!validateOnly && image.restoreId === restoreId) return decided([]);
  if (!validateOnly) checkFence(image, request.fence);
  checkEmpty(image);
  const changes = [...request.configs].map(([name, value]) =>
    ConfigChange.create({ resourceType: 'cluster', name, value }),
  );
  const configs = alterConfigs(image, { changes, resources: [], validateOnly }, context);
  const refused = configs.respond(image.offset).outcomes.find(({ errorCode }) => errorCode !== NO_ERROR);
  if (refused !== undefined) {
    const message = `A cluster config of the restore point does not fit; a value that you set here first takes its place. ${refused.message}`;
    throw new RequestError(errorCodeFromNumber(refused.errorCode), message);
  }
  if (validateOnly) return decided([]);
  // One client that looks for its coordinator creates them. Without topics they have no offsets.
  const replaced = [...image.topics.values()].filter(({ name }) => isGroupsTopic(name));
  return decided([
    ...configs.records,
    ...replaced.map(({ topicId }): MetadataRecord => ({ record: { kind: 'removeTopic', value: { topicId } } })),
    producerIdsRecord(Math.max(image.nextProducerId, request.nextProducerId)),
    storeRecord({ ...image, restoreId, isRestoring: true }),
  ]);
}

/** @throws RequestError */
export function continueRestore(
  image: ClusterImage,
  { fence, records, isLast }: ContinueRestoreRequest,
): StorageDecision {
  checkStorageCoordinator(image, fence ?? StorageCoordinatorFence.create({}));
  if (!image.isRestoring) return decided([]);
  if (!records.every(isSetting))
    throw new RequestError('INVALID_REQUEST', 'A restore adds only ACLs, users, teams, quotas and configs of groups.');
  // The request may be a repetition, and an image takes an ACL only once.
  const added = records.filter(({ record }) => record?.kind !== 'acl' || !image.acls.has(record.value));
  return decided(isLast ? [...added, storeRecord({ ...image, isRestoring: false })] : added);
}

function checkEmpty({ restoreId, topics }: ClusterImage): void {
  // Topic ids would return, and a broker that was away would take the new partitions for the old ones.
  if (restoreId !== '')
    throw new RequestError('POLICY_VIOLATION', 'This cluster was restored before. Start a new one on empty disks.');
  const names = [...topics.values()].map(({ name }) => name).filter((name) => !isInternalTopic(name));
  if (names.length === 0) return;
  const named = `${names.sort().slice(0, NAMED_TOPICS_MAX).join(', ')}${names.length > NAMED_TOPICS_MAX ? ', ...' : ''}`;
  throw new RequestError(
    'POLICY_VIOLATION',
    `A restore needs an empty cluster, and this one has ${counted(names.length, 'topic')}: ${named}. If it is new, stop its clients and services, and delete what they have created.`,
  );
}

/**
 * Rejects a request from before the last save of the cluster manifest. After that save the storage coordinator may have
 * dropped the partition manifests, so no topic must be created for them.
 */
function checkFence(image: ClusterImage, fence: StorageCoordinatorFence = StorageCoordinatorFence.create({})): void {
  checkStorageCoordinator(image, fence);
  if (fence.clusterManifest !== image.clusterManifest)
    throw new RequestError(
      'COORDINATOR_LOAD_IN_PROGRESS',
      'The storage coordinator has saved another cluster manifest since this request; try again.',
    );
}

function isSetting({ record }: MetadataRecord): boolean {
  if (record?.kind === 'config') return record.value.resourceType === 'group';
  return (
    record !== undefined &&
    ['acl', 'membership', 'declaredList', 'scramCredential', 'clientQuota'].includes(record.kind)
  );
}

function decided(records: readonly MetadataRecord[]): StorageDecision {
  return { records, respond: (metadataOffset) => ({ metadataOffset }) };
}
