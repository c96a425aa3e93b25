/** Decides from the metadata and the brokers' answers whether there is a restore point, and what it has. */
import { NO_LEADER, RequestError, type TopicId } from '@moldau/base';
import {
  applyBatch,
  type ClusterImage,
  isGroupsTopic,
  isInternalTopic,
  isTopicConfigSet,
  METADATA_BATCH_VERSION,
  type PartitionState,
  partitionOf,
  type TopicImage,
  topicConfig,
} from '@moldau/metadata';
import type { HeadItem, MetadataRecord, PointOmission, PointPartition } from '@moldau/proto';
import { TIERING } from '@moldau/settings';
import { headName } from '../tier/keeper-records.ts';
import { TRANSACTIONS_TOPIC } from '../transactions/transactions-topic.ts';

export interface PointContent {
  readonly image: ClusterImage;
  readonly heads: readonly HeadItem[];
  /** Those that the operator has not chosen come first. */
  readonly leftOut: readonly PointOmission[];
}

/** The metadata before the hold, after it, and after the uploads. */
type Images = Readonly<Record<'before' | 'image' | 'after', ClusterImage>>;

const CHOSEN = { untiered: 'it sets remote.storage.enable=false', stopped: 'it sets remote.log.copy.disable=true' };

export function isChosen({ reason }: PointOmission): boolean {
  return Object.values(CHOSEN).includes(reason);
}

export function abandoned(reason: string): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', reason);
}

/** @throws RequestError if an attempt would hold commits in vain */
export function checkLeaders(image: ClusterImage, offline: ReadonlySet<TopicId>): void {
  checkRestored(image);
  for (const topic of image.topics.values()) {
    if (topic.name !== TRANSACTIONS_TOPIC && knownOmission(image, topic, offline) !== undefined) continue;
    const lacking = topic.partitions.find(({ leader }) => leader === NO_LEADER);
    if (lacking !== undefined) throw abandoned(`${topic.name}-${lacking.partition} has no leader`);
  }
}

/** @throws RequestError */
export function pointContent(
  { before, image, after }: Images,
  answers: Readonly<Record<'coordinators' | 'partitions', readonly PointPartition[]>>,
  offline: ReadonlySet<TopicId>,
): PointContent {
  checkRestored(image);
  const byName = new Map([...answers.coordinators, ...answers.partitions].map((each) => [headName(each), each]));
  const answerFor = (
    { tierId }: TopicImage,
    { topicId, partition, leaderEpoch }: PartitionState,
  ): PointPartition | [] => {
    const answer = byName.get(headName({ tierId, partition }));
    // An earlier leader may not have been asked to hold anything.
    const firstEpoch = partitionOf(before, topicId, partition)?.leaderEpoch ?? leaderEpoch;
    return answer?.leaderEpoch === leaderEpoch && firstEpoch === leaderEpoch ? answer : [];
  };
  const heads: HeadItem[] = [];
  const leftOut: PointOmission[] = [];
  const records: MetadataRecord[] = [];
  for (const topic of image.topics.values()) {
    const { name, tierId, topicId, partitions } = topic;
    const found = partitions.flatMap((state) => answerFor(topic, state));
    const isWhole = found.length === partitions.length;
    if (name === TRANSACTIONS_TOPIC && !isWhole) throw abandoned('a coordinator of transactions has changed');
    if (isInternalTopic(name) && !isGroupsTopic(name)) continue;
    const reason = knownOmission(image, topic, offline) ?? found.find(({ head }) => head === undefined)?.omission;
    if (reason !== undefined) leftOut.push({ topic: name, reason });
    else if (isWhole)
      for (const { partition, head } of found) heads.push({ tierId, partition, head, generation: undefined });
    else if (after.topics.has(topicId)) throw abandoned(`a leader of ${name} has changed`);
    else records.push({ record: { kind: 'removeTopic', value: { topicId } } });
  }
  leftOut.sort((left, right) => Number(isChosen(left)) - Number(isChosen(right)));
  const batch = { version: METADATA_BATCH_VERSION, records, timestampMs: 0 };
  return { image: applyBatch(image, batch, { offset: image.offset + 1, epoch: image.epoch }).image, heads, leftOut };
}

/** Whether the stored parts of one point can stand for the other. */
export function isSameContent(left: PointContent, right: PointContent): boolean {
  const { offset, epoch, catalog } = left.image;
  const others = Object.values({ ...left.image, ...right.image, offset, epoch, catalog });
  const print = ({ heads, leftOut }: PointContent): string =>
    JSON.stringify([heads.map(({ head }) => [head?.version, head?.cut?.end]), leftOut]);
  return Object.values(left.image).every((part, index) => part === others[index]) && print(left) === print(right);
}

function checkRestored({ isRestoring }: ClusterImage): void {
  if (isRestoring) throw abandoned('the cluster is being restored');
}

function knownOmission(
  image: ClusterImage,
  { name, tierId, topicId }: TopicImage,
  offline: ReadonlySet<TopicId>,
): string | undefined {
  if (tierId === '') return isTopicConfigSet(image, name, TIERING) ? CHOSEN.untiered : 'it is not tiered';
  if (topicConfig(image, name).isCopyDisabled) return CHOSEN.stopped;
  return offline.has(topicId) ? 'a partition has no leader' : undefined;
}
