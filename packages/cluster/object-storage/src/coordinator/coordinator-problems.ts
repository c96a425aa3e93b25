import type { NodeId } from '@moldau/base';
import {
  aboutBroker,
  type ClusterImage,
  type ProblemKind,
  problemOf,
  storeMismatch,
  TIER_STATE_TOPIC,
} from '@moldau/metadata';
import type { ClusterProblem, DeletedTopicEntry, ManifestItem } from '@moldau/proto';
import { CLAIM_CONFIG } from '@moldau/settings';
import { DamagedBlob, MissingSecret } from '../formats/bucket.ts';
import { ForeignFolder, OvertakenManifest } from '../formats/cluster-manifests.ts';
import { DELETED_TOPIC_ENTRIES } from '../formats/manifest-entries.ts';
import { DamagedPoint, DamagedTree } from '../garbage-collection/marking.ts';
import { UnreadablePin } from '../garbage-collection/pins.ts';
import { ContestedFolder, rivalPrefix } from '../garbage-collection/rivals.ts';
import type { CoordinatorShard } from './coordinator-shard.ts';
import { tieredTopics } from './coordinator-state.ts';
import { CopiedDisks } from './disk-places.ts';
import type { Duty } from './duty.ts';
import { forgottenTopicsProblem } from './forgotten-topics.ts';

const RESET =
  'run `moldau storage reset`, which starts a new cluster folder and gives up the records that are only in the bucket';

/**
 * Returns the problems of the storage coordinator. Starting, saving and garbage collection each depend on the step
 * before, so only the first of them that fails is reported.
 */
export function coordinatorProblems(
  nodeId: NodeId,
  image: ClusterImage,
  { duties, replica }: CoordinatorShard,
): ClusterProblem[] {
  if (replica.log.damagedAt !== undefined) return [damagedLogProblem(nodeId)];
  const topics = tieredTopics(image);
  const failed = (kind: ProblemKind, { failure }: Duty, summary: string): ClusterProblem | undefined => {
    if (failure === undefined) return undefined;
    const { error, sinceMs } = failure;
    const damaged = error instanceof DamagedTree ? error.of : undefined;
    const topic = damaged && topics.get(damaged.tierId);
    const place = topic && { topics: [{ topic: topic.name, partitions: [damaged.partition] }], partitionCount: 1 };
    const fields = { summary: `broker ${nodeId} ${summary}`, cause: error.message, nextStep: remedyOf(error) };
    const deleted = damaged && ofDeletedTopic(error, damaged, duties.state.entriesOf(DELETED_TOPIC_ENTRIES));
    return problemOf(kind, { ...fields, sinceMs, ...aboutBroker(nodeId), ...(place ?? deleted) });
  };
  const ofDuty = duties.isReady
    ? (failed(
        'catalog-not-saved',
        duties.saving,
        'cannot save the cluster manifest in the bucket, so the disks keep all new records',
      ) ?? failed('sweep-stopped', duties.collectingGarbage, 'has stopped deleting unused objects from the bucket'))
    : failed(
        'catalog-unreadable',
        duties.starting,
        'cannot read the cluster manifest, which says which records the bucket has',
      );
  const cause = topics.size > 0 ? storeMismatch(image) : undefined;
  const summary = 'not all brokers can read the records of tiered topics from the bucket';
  const nextStep = 'restart the brokers with the same object store and secrets';
  const mismatch =
    cause === undefined
      ? undefined
      : problemOf('storage-settings-differ', { summary, cause, nextStep, ...aboutBroker(nodeId) });
  return [mismatch, ofDuty, forgottenTopicsProblem(nodeId, duties.state)].filter((problem) => problem !== undefined);
}

/**
 * Adapts a problem to damage in a deleted topic. The usual advice, to delete the damaged records, cannot be followed
 * for a deleted topic.
 */
function ofDeletedTopic(
  error: Error,
  { tierId, partition }: ManifestItem,
  entries: ReadonlyMap<string, DeletedTopicEntry>,
): Partial<ClusterProblem> | undefined {
  const entry = [...entries.values()].find((each) => each.tierId === tierId);
  if (entry?.template === undefined) return undefined;
  return {
    // List the topic in `topics`, so that the problem's cause is hidden from users who are not allowed to see that
    // topic.
    topics: [{ topic: entry.template.name, partitions: [] }],
    cause: `in partition ${partition} of the deleted topic ${entry.template.name}, ${error.message}`,
    nextStep:
      'put the object back into the bucket, or wait until the deleted topic expires (see `moldau topic list --deleted`) and the restore points that include it have expired too',
  };
}

/**
 * Returns the problem for a damaged log of `__tier_state`. A damaged replica becomes the leader only if no other
 * replica can lead.
 */
function damagedLogProblem(nodeId: NodeId): ClusterProblem {
  return problemOf('coordinator-out-of-service', {
    summary: `broker ${nodeId} cannot keep track of the records in the bucket`,
    cause: `its replica of ${TIER_STATE_TOPIC} is damaged`,
    nextStep: `rebuild it from the cluster manifest in the bucket with \`moldau storage adopt ${TIER_STATE_TOPIC}\``,
    ...aboutBroker(nodeId),
    topics: [{ topic: TIER_STATE_TOPIC, partitions: [0] }],
    partitionCount: 1,
  });
}

function remedyOf(error: Error): string {
  if (error instanceof MissingSecret) return 'give all brokers the same secrets, including the earlier ones';
  if (error instanceof DamagedTree)
    return 'unless the leader repairs the damage from its disk, follow the advice of the problem storage-damaged in `moldau why`; restore points with the same damage block deletions until they expire';
  if (error instanceof DamagedPoint)
    return 'put the object back into the bucket, or lower backup.retention.ms so that the damaged restore point expires when the next one is made';
  if (error instanceof UnreadablePin)
    return 'wait: the cluster that wrote the pin replaces it within two garbage collections. If that cluster is gone, retire its folder with `moldau backup retire`';
  if (error instanceof DamagedBlob)
    return `check that the broker uses the right bucket, or put the object back; otherwise ${RESET}`;
  if (error instanceof CopiedDisks)
    return `if the disks were moved and the old ones will never run again, confirm that with \`moldau cluster config set ${CLAIM_CONFIG.name}=${error.claim}\`. Never do that in a copy of a cluster; instead ${RESET}`;
  if (error instanceof ContestedFolder)
    return `find the other cluster, which reports catalog-not-saved. If this one is the copy, ${RESET}. Otherwise stop or reset the other, and then delete ${rivalPrefix(error.folder)}* from the bucket`;
  if (error instanceof OvertakenManifest)
    return `if this cluster runs on copied or older disks, ${RESET}. If it is the original, stop the copy for good, and move ${error.folder}/catalogs/ out of the bucket; keep those objects, which may be the only list of newer records. When the original saves again, delete ${rivalPrefix(error.folder)}* too`;
  if (error instanceof ForeignFolder)
    return `check that the broker uses the right bucket, and may delete objects there; if this cluster runs on copied disks, ${RESET}`;
  return "check the bucket, and the broker's credentials and network";
}
