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

const RESET = '`moldau storage reset` starts anew, and gives up the records that are only in the bucket';

/** Of the duties, only the first that fails is reported: each needs the one before. */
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
        'cannot save the catalog of the bucket, so disks keep all new records',
      ) ?? failed('sweep-stopped', duties.collectingGarbage, 'deletes no unused objects from the bucket'))
    : failed('catalog-unreadable', duties.starting, 'cannot read the catalog that says which records the bucket has');
  const cause = topics.size > 0 ? storeMismatch(image) : undefined;
  const summary = 'not all brokers can read the history of tiered topics';
  const nextStep = 'restart the brokers with the same object store and secrets';
  const mismatch =
    cause === undefined
      ? undefined
      : problemOf('storage-settings-differ', { summary, cause, nextStep, ...aboutBroker(nodeId) });
  return [mismatch, ofDuty].filter((problem) => problem !== undefined);
}

/** Nobody can delete the damaged records of a deleted topic. */
function ofDeletedTopic(
  error: Error,
  { tierId, partition }: ManifestItem,
  entries: ReadonlyMap<string, DeletedTopicEntry>,
): Partial<ClusterProblem> | undefined {
  const entry = [...entries.values()].find((each) => each.tierId === tierId);
  if (entry?.template === undefined) return undefined;
  return {
    // This hides the cause from those who may not see the topic.
    topics: [{ topic: entry.template.name, partitions: [] }],
    cause: `in partition ${partition} of the deleted topic ${entry.template.name}, ${error.message}`,
    nextStep:
      'put the object back, or wait until the topic expires, which `moldau topic list --deleted` shows; restore points count until they expire',
  };
}

/** A damaged replica leads only if it is the sole one. */
function damagedLogProblem(nodeId: NodeId): ClusterProblem {
  return problemOf('coordinator-out-of-service', {
    summary: `broker ${nodeId} cannot keep track of the records in the bucket`,
    cause: `its replica of ${TIER_STATE_TOPIC} is damaged`,
    nextStep: `replace it by the catalog in the bucket with \`moldau storage adopt ${TIER_STATE_TOPIC}\``,
    ...aboutBroker(nodeId),
    topics: [{ topic: TIER_STATE_TOPIC, partitions: [0] }],
    partitionCount: 1,
  });
}

function remedyOf(error: Error): string {
  if (error instanceof MissingSecret) return 'give all brokers the same secrets, including the earlier ones';
  if (error instanceof DamagedTree)
    return 'see the problem storage-damaged of the topic, unless its leader repairs it from the disk; restore points count until they expire';
  if (error instanceof DamagedPoint)
    return 'put the object back, or lower backup.retention.ms so that the next point ends this one';
  if (error instanceof UnreadablePin)
    return 'its owner replaces it within two sweeps; if that cluster is gone, retire its store';
  if (error instanceof DamagedBlob) return `check the broker's bucket, or put the object back; otherwise ${RESET}`;
  if (error instanceof CopiedDisks)
    return `if the disks were moved and the old ones will never run again, confirm that with \`moldau cluster config set ${CLAIM_CONFIG.name}=${error.claim}\`. In a copy never do that: there ${RESET}`;
  if (error instanceof ContestedFolder)
    return `find the other cluster, which reports catalog-not-saved. If this one is the copy, ${RESET}. Otherwise stop or reset the other, and then delete ${rivalPrefix(error.folder)}* from the bucket`;
  if (error instanceof OvertakenManifest)
    return `if this cluster runs on copied or older disks, ${RESET}. If it is the original, stop the copy for good, and delete ${error.folder}/catalogs/ from the bucket. When the original saves again, delete ${rivalPrefix(error.folder)}* too`;
  if (error instanceof ForeignFolder)
    return `check the broker's bucket, and its right to delete; in a cluster that runs on copied disks, ${RESET}`;
  return "check the bucket, and the broker's credentials and network";
}
