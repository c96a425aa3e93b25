/** Decides from the metadata and the brokers' notes what one caller's cut contains, and whether it is one. */
import { enforce, getOrCreate, NO_LEADER, type TopicId } from '@moldau/base';
import { OFFSETS_TOPIC, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import {
  type ClusterImage,
  isInScope,
  isInternalTopic,
  type MirrorPoint,
  markKey,
  matchesPattern,
  type TopicImage,
  topicByName,
} from '@moldau/metadata';
import type { Cut, CutCoordinator, CutMark, CutNotes, CutRequest, CutTopic, PointPosition } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { cutFailure } from './cut-failure.ts';

export interface CutCaller {
  readonly access: Access;
  readonly request: CutRequest;
}

/** The topics of which a caller learns something. */
export interface Selection {
  /** Those whose partitions must answer. */
  readonly read: readonly TopicImage[];
  /** Those in which the offsets of groups count. */
  readonly described: readonly TopicImage[];
}

/** The notes of all brokers. */
export interface Noted extends Omit<CutNotes, 'marks'> {
  /** Has an entry for each topic that the brokers were asked about. */
  readonly marks: ReadonlyMap<TopicId, readonly CutMark[]>;
}

/** @throws RequestError if the caller's rights are not known, since topics would be left out silently */
export function selectionOf(image: ClusterImage, { access, request }: CutCaller): Selection {
  enforce(access.unconfirmedRejection());
  const named = new Set(request.topicIds);
  const skipsOffline = request.isCheck && !mayHaveTransactions(image);
  const [read, described]: [TopicImage[], TopicImage[]] = [[], []];
  for (const topic of image.topics.values()) {
    const { name, topicId } = topic;
    const isScoped = isInScope(request.scope, name);
    if ((isScoped || (named.has(topicId) && !isInternalTopic(name))) && access.allows('consume', name))
      read.push(skipsOffline && !named.has(topicId) ? withLeaders(topic) : topic);
    if (isScoped && access.allows('describeTopic', name)) described.push(topic);
  }
  return { read, described };
}

/** Only a leader knows whether its log has transactions. But a cluster has none before it coordinates or copies one. */
function mayHaveTransactions(image: ClusterImage): boolean {
  return (
    topicByName(image, TRANSACTIONS_TOPIC) !== undefined ||
    image.mirrorPoints.values().some(({ marks }) => marks.size > 0)
  );
}

function withLeaders(topic: TopicImage): TopicImage {
  return { ...topic, partitions: topic.partitions.filter(({ leader }) => leader !== NO_LEADER) };
}

export function isEmpty({ read, described }: Selection): boolean {
  return read.length + described.length === 0;
}

/** Returns the topics of the coordinators that take part in a cut, as far as they exist. */
export function coordinatorTopics(image: ClusterImage): TopicImage[] {
  return [TRANSACTIONS_TOPIC, OFFSETS_TOPIC].flatMap((name) => topicByName(image, name) ?? []);
}

/** @throws RequestError if the metadata shows that an attempt would fail */
export function checkLeaders(image: ClusterImage, topics: readonly TopicImage[]): void {
  if (image.isRestoring) throw cutFailure('the cluster is being restored');
  for (const { name, partitions } of topics) {
    const lacking = partitions.find(({ leader }) => leader === NO_LEADER);
    if (lacking !== undefined) throw cutFailure(`${name}-${lacking.partition} has no leader`);
  }
}

/** @param topicIds those of the request to the brokers */
export function notedOf(topicIds: readonly TopicId[], notes: readonly CutNotes[]): Noted {
  const byIndex = Map.groupBy(
    notes.flatMap(({ marks }) => marks),
    ({ topicIndex }) => topicIndex,
  );
  return {
    marks: new Map(topicIds.map((topicId, index) => [topicId, byIndex.get(index) ?? []])),
    transactionCoordinators: notes.flatMap((each) => each.transactionCoordinators),
    groupCoordinators: notes.flatMap((each) => each.groupCoordinators),
    positions: notes.flatMap((each) => each.positions),
  };
}

/**
 * @param image confirmed by the controller after the notes. A leader that it still names cannot have been replaced before
 *   that leader answered.
 * @throws RequestError
 */
export function cutOf(image: ClusterImage, noted: Noted, caller: CutCaller): Cut {
  const selection = selectionOf(image, caller);
  const { read, described } = selection;
  const { isCheck, topicIds } = caller.request;
  checkLeaders(image, read);
  const young = [...read, ...described].find(({ topicId }) => !noted.marks.has(topicId));
  if (young !== undefined) throw cutFailure(`${young.name} was created meanwhile`);
  for (const topic of isCheck || isEmpty(selection) ? [] : coordinatorTopics(image))
    ofLeaders(topic, topic.name === OFFSETS_TOPIC ? noted.groupCoordinators : noted.transactionCoordinators);
  const named = new Set(topicIds);
  // No hold stops the markers in this cluster's own copies. Their consistent points stand for it.
  const points = [...image.mirrorPoints.values()];
  const used = new Set<MirrorPoint>();
  const topics = read.flatMap((topic) => {
    const marks = ofLeaders(topic, noted.marks.get(topic.topicId) ?? []).map((mark) => {
      const key = markKey({ topicId: topic.topicId, partition: mark.partition });
      const point = points.find((each) => each.marks.has(key));
      if (point !== undefined) used.add(point);
      return { ...mark, ...point?.marks.get(key) };
    });
    return named.has(topic.topicId) || marks.some((mark) => mark.hasTransactions) ? cutTopic(topic, marks) : [];
  });
  const positions = [...noted.positions, ...points.flatMap((point) => [...point.positions.values()])];
  if (!isCheck && used.values().some(({ number }) => number === 0))
    throw cutFailure('it has copies whose own mirror has no consistent point yet');
  return {
    topics,
    positions: positionsFor(caller, described, positions),
    pointMs: used.size === 0 ? undefined : Math.min(...used.values().map(({ timeMs }) => timeMs)),
    leftOutTopics: [...used]
      .flatMap(({ leftOutTopics }) => leftOutTopics)
      .filter((name) => isInScope(caller.request.scope, name) && caller.access.allows('describeTopic', name)),
  };
}

/** Returns the answers by partition. @throws RequestError unless each is from the present leader */
function ofLeaders<T extends CutCoordinator>({ name, partitions }: TopicImage, answers: readonly T[]): T[] {
  const byPartition = new Map(answers.map((answer) => [answer.partition, answer]));
  return partitions.map(({ partition, leaderEpoch }) => {
    const answer = byPartition.get(partition);
    if (answer?.leaderEpoch === leaderEpoch) return answer;
    throw cutFailure(`the leader of ${name}-${partition} has changed, or does not serve`);
  });
}

function cutTopic({ name, topicId }: TopicImage, marks: readonly CutMark[]): CutTopic {
  const partitions = marks.map(({ partition, doubt, startOffset, stableOffset, endOffset, compactedOffset }) => {
    if (doubt !== '') throw cutFailure(`${name}-${partition} ${doubt}`);
    return { startOffset, stableOffset, endOffset, compactedOffset };
  });
  return { name, topicId, partitions };
}

function positionsFor(
  { access, request: { scope } }: CutCaller,
  topics: readonly TopicImage[],
  positions: readonly PointPosition[],
): PointPosition[] {
  if (scope === undefined) return [];
  const [topicIds, shown] = [new Set(topics.map(({ topicId }) => topicId)), new Map<string, boolean>()];
  const isShown = (groupId: string): boolean =>
    matchesPattern(scope.groups, groupId) &&
    !matchesPattern(scope.excludedGroups, groupId) &&
    access.allows('describeGroup', groupId);
  return positions.filter(
    ({ groupId, topicId }) => topicIds.has(topicId) && getOrCreate(shown, groupId, () => isShown(groupId)),
  );
}
