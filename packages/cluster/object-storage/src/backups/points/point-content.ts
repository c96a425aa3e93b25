/**
 * Decides from the metadata and the brokers' answers whether an attempt has produced a restore point, and what that
 * contains.
 */
import { NO_LEADER, type NodeId, type ProducerId, RequestError } from '@moldau/base';
import { TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import {
  applyBatch,
  type ClusterImage,
  EMPTY_IMAGE,
  isGroupsTopic,
  isInternalTopic,
  isTopicConfigSet,
  METADATA_BATCH_VERSION,
  type PartitionState,
  partitionOf,
  type TopicImage,
  topicByName,
  topicConfig,
} from '@moldau/metadata';
import type {
  BackupPoint,
  ManifestItem,
  MetadataRecord,
  PointEntry,
  PointOmission,
  PointPartition,
  PointProducers,
} from '@moldau/proto';
import { TIERING } from '@moldau/settings';
import { manifestName } from '../../coordinator/coordinator-records.ts';

export interface PointContent {
  readonly image: ClusterImage;
  readonly manifests: readonly ManifestItem[];
  /** The topics that the restore point lacks. Those that were excluded by their own configs come last. */
  readonly leftOut: readonly PointOmission[];
}

/**
 * The cluster's metadata at three moments of an attempt at a restore point: before transaction commits were paused
 * (`before`), after they were resumed (`image`), and after the uploads (`after`).
 */
type Images = Readonly<Record<'before' | 'image' | 'after', ClusterImage>>;

/** What the brokers have answered during one attempt at a restore point. */
interface PointAnswers {
  readonly isLenient: boolean;
  readonly partitions: readonly PointPartition[];
  /** The topics that may lack the commit marker of a transaction whose other topics have it. */
  readonly unmarked: ReadonlySet<string>;
  /** The brokers that have dropped out of the attempt. */
  readonly absent: ReadonlySet<NodeId>;
}

const CHOSEN = { untiered: 'it sets remote.storage.enable=false', stopped: 'it sets remote.log.copy.disable=true' };

export function isChosen({ reason }: PointOmission): boolean {
  return Object.values(CHOSEN).includes(reason);
}

/** Returns the point as the API shows it. */
export function describePoint(entry: PointEntry): BackupPoint {
  return { ...entry, isLeftOutByChoice: entry.leftOut.length > 0 && entry.leftOut.every(isChosen) };
}

export function abandoned(reason: string): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', reason);
}

/**
 * Checks that every partition which a restore point needs has a leader.
 *
 * @throws RequestError if not, because an attempt that needs all topics would then pause transaction commits in vain
 */
export function checkLeaders(image: ClusterImage): void {
  checkRestored(image);
  for (const topic of image.topics.values()) {
    if (topic.name !== TRANSACTIONS_TOPIC && knownOmission(image, topic) !== undefined) continue;
    const lacking = topic.partitions.find(({ leader }) => leader === NO_LEADER);
    if (lacking !== undefined) throw abandoned(`${topic.name}-${lacking.partition} has no leader`);
  }
}

/** @throws RequestError */
export function checkRestored({ isRestoring }: ClusterImage): void {
  if (isRestoring) throw abandoned('the cluster is being restored');
}

/**
 * Returns the producers whose transaction coordinators paused commits while the restore point was taken. Returns
 * undefined if all transaction coordinators did, so that no producer could commit.
 */
export function heldProducersOf(
  { before, image }: Omit<Images, 'after'>,
  brokers: readonly {
    readonly coordinators: readonly PointPartition[];
    readonly heldProducerIds: readonly ProducerId[];
  }[],
): PointProducers | undefined {
  const states = topicByName(image, TRANSACTIONS_TOPIC)?.partitions ?? [];
  const isCurrent = (answer: PointPartition): boolean => isOfLeader(before, states[answer.partition], answer);
  if (brokers.flatMap(({ coordinators }) => coordinators.filter(isCurrent)).length === states.length) return undefined;
  // Ignore a broker if one of its transaction coordinators has moved to another broker. The new coordinator may have
  // committed transactions of the same producers.
  const sound = brokers.filter(({ coordinators }) => coordinators.every(isCurrent));
  return { ids: sound.flatMap(({ heldProducerIds }) => heldProducerIds) };
}

/** @throws RequestError */
export function pointContent({ before, image, after }: Images, answers: PointAnswers): PointContent {
  checkRestored(image);
  const byName = new Map(answers.partitions.map((each) => [manifestName(each), each]));
  const manifests: ManifestItem[] = [];
  const leftOut: PointOmission[] = [];
  const records: MetadataRecord[] = [];
  for (const topic of image.topics.values()) {
    const { name, tierId, topicId, partitions } = topic;
    if (isInternalTopic(name) && !isGroupsTopic(name)) continue;
    const found = partitions.flatMap((state) => {
      const answer = byName.get(manifestName({ tierId, partition: state.partition }));
      return answer !== undefined && isOfLeader(before, state, answer) ? answer : [];
    });
    const reason =
      knownOmission(image, topic) ??
      found.find(({ manifest }) => manifest === undefined)?.omission ??
      (answers.unmarked.has(name) ? 'a committed transaction cannot write its marker there' : undefined);
    if (reason !== undefined) leftOut.push({ topic: name, reason });
    else if (found.length === partitions.length)
      for (const { partition, manifest } of found)
        manifests.push({ tierId, partition, manifest, generation: undefined });
    else if (!after.topics.has(topicId)) records.push({ record: { kind: 'removeTopic', value: { topicId } } });
    else if (answers.isLenient) leftOut.push({ topic: name, reason: silenceOf(topic, answers.absent) });
    else throw abandoned(`a leader of ${name} has changed`);
  }
  leftOut.sort((left, right) => Number(isChosen(left)) - Number(isChosen(right)));
  const batch = { version: METADATA_BATCH_VERSION, records, timestampMs: 0 };
  const kept = applyBatch(image, batch, { offset: image.offset + 1, epoch: image.epoch }).image;
  // No restore takes the points of mirrors, and with them no two restore points would have the same content.
  return { image: { ...kept, mirrorPoints: EMPTY_IMAGE.mirrorPoints }, manifests, leftOut };
}

/** Whether two restore points have the same content, so that they can share their stored parts. */
export function isSameContent(left: PointContent, right: PointContent): boolean {
  const { offset, epoch, clusterManifest } = left.image;
  const others = Object.values({ ...left.image, ...right.image, offset, epoch, clusterManifest });
  const print = ({ manifests, leftOut }: PointContent): string =>
    JSON.stringify([manifests.map(({ manifest }) => [manifest?.version, manifest?.truncation?.end]), leftOut]);
  return Object.values(left.image).every((part, index) => part === others[index]) && print(left) === print(right);
}

/**
 * Whether the answer is from a broker that led the partition during the whole attempt at a restore point. If the leader
 * changed, one of the leaders may not have been asked to pause commits and deletions.
 */
function isOfLeader(before: ClusterImage, state: PartitionState | undefined, answer: PointPartition): boolean {
  if (state === undefined) return false;
  const { topicId, partition, leaderEpoch } = state;
  const firstEpoch = partitionOf(before, topicId, partition)?.leaderEpoch ?? leaderEpoch;
  return answer.leaderEpoch === leaderEpoch && firstEpoch === leaderEpoch;
}

function knownOmission(image: ClusterImage, { name, tierId }: TopicImage): string | undefined {
  if (tierId === '') return isTopicConfigSet(image, name, TIERING) ? CHOSEN.untiered : 'it is not tiered';
  return topicConfig(image, name).isCopyDisabled ? CHOSEN.stopped : undefined;
}

/** Returns the reason, for users, why some leader of the topic has not answered. */
function silenceOf({ partitions }: TopicImage, absent: ReadonlySet<NodeId>): string {
  if (partitions.some(({ leader }) => leader === NO_LEADER)) return 'a partition has no leader';
  const leader = partitions.find((each) => absent.has(each.leader))?.leader;
  if (leader === undefined) return 'its leaders keep changing';
  return `broker ${leader}, which leads a partition, is too slow or cannot take part`;
}
