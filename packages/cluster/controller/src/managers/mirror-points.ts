/** Stores the consistent point from which a forced failover of a mirror continues, and removes what no longer belongs to it. */
import { RequestError, requiredLevel, type TopicId, topicNameProblem } from '@moldau/base';
import {
  allowsMirrorPoints,
  type ClusterDelta,
  type ClusterImage,
  isMirrorCopy,
  isSameMark,
  isSamePosition,
  LEFT_OUT_TOPICS_MAX,
  MIRRORS_MAX,
  type MirrorPoint,
  markKey,
  mirrorKey,
  NO_POINT,
  partitionOf,
  pointAfter,
  pointHead,
  pointRecord,
  positionKey,
  topicById,
  topicByName,
  topicConfigValue,
  topicMirrorState,
} from '@moldau/metadata';
import {
  type AlterMirrorPointRequest,
  type AlterMirrorPointResponse,
  type MetadataRecord,
  MirrorPointRecord,
  type MirrorTarget,
  PointMark,
  PointPosition,
} from '@moldau/proto';
import type { MirrorState } from '@moldau/settings';
import type { Decision } from './decision.ts';
import { checkMirrorName } from './mirrors.ts';

/** Size of one point, which a request, a batch and a response may each have whole. */
const POINT_BYTES_MAX = 3 * 1024 * 1024;
/** Size of all points. Every node keeps them in memory, where they take about five times as much. */
const ALL_POINTS_BYTES_MAX = 4 * POINT_BYTES_MAX;

/** Returns the state of a topic if it is a copy of one mirror, and otherwise `none`. */
type StateOf = (topicId: TopicId) => MirrorState;

/** @throws RequestError */
export function alterMirrorPoint(
  image: ClusterImage,
  request: AlterMirrorPointRequest,
): Decision<AlterMirrorPointResponse> {
  checkRequest(image, request);
  const { name, peerClusterId, firstMarks } = request;
  const old = image.mirrorPoints.get(mirrorKey(request)) ?? NO_POINT;
  const target = image.mirrors.get(mirrorKey(request))?.target;
  const next = request.next?.number === old.number + 1 && advances(target, request) ? request.next : undefined;
  const change = MirrorPointRecord.create({
    name,
    peerClusterId,
    ...(next && { ...pointHead(next), ...positionChanges(image, old, request) }),
    ...markChanges(image, old, { ...request, next }),
  });
  const isChanged = next !== undefined || change.marks.length > 0;
  // The copier must not take these marks for stored.
  if (isChanged && hasEnded(target))
    throw new RequestError('POLICY_VIOLATION', `mirror ${name} no longer copies: see moldau mirror status ${name}`);
  const point = isChanged ? (pointAfter(old, change) ?? NO_POINT) : old;
  if (isChanged) checkBudget(image, old, point);
  const { marks, positions } = request.next === undefined && firstMarks.length === 0 ? point : NO_POINT;
  return {
    records: isChanged ? [pointRecord(request, change)] : [],
    respond: (metadataOffset) => ({
      metadataOffset,
      isStored: next !== undefined,
      ...pointHead(point),
      marks: [...marks.values()],
      positions: [...positions.values()],
    }),
  };
}

/** Returns the records that complete a batch after which a mirror has ended, or a topic is no longer its copy. */
export function pointRemovals(
  { before, after }: Readonly<Record<'before' | 'after', ClusterImage>>,
  delta: ClusterDelta,
): MetadataRecord[] {
  if (delta.mirrors.length + delta.configs.length === 0) return [];
  return [...after.mirrorPoints].flatMap(([key, point]) => {
    const [old, target] = [before.mirrors.get(key)?.target, after.mirrors.get(key)?.target];
    if (hasEnded(target) || beginsAnew(old, target)) return pointRecord(point, { isRemoved: true });
    const [was, stateOf] = [copyStates(before, point.name), copyStates(after, point.name)];
    const hasLeft = (topicId: TopicId | undefined): boolean =>
      topicId !== undefined && was(topicId) !== 'none' && stateOf(topicId) === 'none';
    const isDue =
      old?.phase !== target?.phase ||
      delta.topicsDeleted.length > 0 ||
      delta.configs.some(({ type, name }) => type === 'topic' && hasLeft(topicByName(after, name)?.topicId));
    if (!isDue) return [];
    // A failover that is repeated needs the positions in the topics that it has opened already.
    const keepsPositions = (topicId: TopicId): boolean =>
      target?.phase === 'opening' ? after.topics.has(topicId) : stateOf(topicId) !== 'none';
    const removedMarks = [...point.marks.values()].filter(({ topicId }) => stateOf(topicId) === 'none').map(markName);
    const removedPositions = [...point.positions.values()]
      .filter((it) => !keepsPositions(it.topicId))
      .map(positionName);
    if (removedMarks.length + removedPositions.length === 0) return [];
    return pointRecord(point, { removedMarks, removedPositions });
  });
}

/** A mirror of an older version copies before it has a record. */
function advances(target: MirrorTarget | undefined, { guard }: AlterMirrorPointRequest): boolean {
  if (target?.phase === 'failing-back') return guard !== undefined;
  if (target?.phase === 'opening') return target.move?.isForced === false;
  return target === undefined || target.phase === 'copying' || target.phase === 'handing-over';
}

function hasEnded(target: MirrorTarget | undefined): boolean {
  return target?.phase === 'unspecified' || target?.phase === 'taken-over';
}

/** The first record of a mirror and a repeated failback begin a term too, but the copies stay the same. */
function beginsAnew(old: MirrorTarget | undefined, target: MirrorTarget | undefined): boolean {
  if (target?.phase === 'failing-back') return old?.phase !== 'failing-back';
  return old !== undefined && old.term !== target?.term;
}

function markChanges(
  image: ClusterImage,
  old: MirrorPoint,
  { name, firstMarks, next }: AlterMirrorPointRequest,
): Pick<MirrorPointRecord, 'marks' | 'removedMarks'> {
  const stateOf = copyStates(image, name);
  const released = new Set(next?.releasedTopicIds);
  const isUnmarked = (mark: PointMark): boolean => released.has(mark.topicId) || !old.marks.has(markKey(mark));
  const wanted = new Map(
    [...firstMarks.filter(isUnmarked), ...(next?.marks ?? [])]
      .filter(({ topicId, partition }) => stateOf(topicId) === 'mirroring' && partitionOf(image, topicId, partition))
      .map((mark) => [markKey(mark), mark]),
  );
  const ofReleased = [...released].flatMap((topicId) => topicById(image, topicId)?.partitions ?? []).map(markKey);
  return {
    marks: [...wanted].flatMap(([key, mark]) => (isSameMark(mark, old.marks.get(key)) ? [] : mark)),
    removedMarks: ofReleased.flatMap((key) => (wanted.has(key) ? [] : (old.marks.get(key) ?? []))).map(markName),
  };
}

function positionChanges(
  image: ClusterImage,
  old: MirrorPoint,
  { name, next }: AlterMirrorPointRequest,
): Pick<MirrorPointRecord, 'positions' | 'removedPositions'> {
  const stateOf = copyStates(image, name);
  const wanted = new Map(
    (next?.positions ?? [])
      .filter(({ topicId, partition }) => stateOf(topicId) !== 'none' && partitionOf(image, topicId, partition))
      .map((position) => [positionKey(position), position]),
  );
  return {
    positions: [...wanted].flatMap(([key, each]) => (isSamePosition(each, old.positions.get(key)) ? [] : each)),
    removedPositions: [...old.positions.entries()].flatMap(([key, each]) =>
      wanted.has(key) ? [] : positionName(each),
    ),
  };
}

function copyStates(image: ClusterImage, mirror: string): StateOf {
  const states = new Map<TopicId, MirrorState>();
  return (topicId) =>
    states.getOrInsertComputed(topicId, () => {
      const topic = topicById(image, topicId)?.name;
      if (topic === undefined || !isMirrorCopy(image, topic)) return 'none';
      return topicConfigValue(image, topic, 'mirror.link') === mirror ? topicMirrorState(image, topic) : 'none';
    });
}

function markName({ topicId, partition }: PointMark): PointMark {
  return PointMark.create({ topicId, partition });
}

function positionName({ groupId, topicId, partition }: PointPosition): PointPosition {
  return PointPosition.create({ groupId, topicId, partition });
}

function checkRequest({ features }: ClusterImage, request: AlterMirrorPointRequest): void {
  if (!allowsMirrorPoints(features))
    throw new RequestError('UNSUPPORTED_VERSION', `The consistent point of a mirror needs ${requiredLevel(19)}`);
  checkMirrorName(request);
  const { firstMarks, next } = request;
  const isOrdered = ({ startOffset, stableOffset, endOffset }: PointMark): boolean =>
    startOffset >= 0 && stableOffset >= 0 && Math.max(startOffset, stableOffset) <= endOffset;
  if (!firstMarks.every(isOrdered) || next?.marks.every(isOrdered) === false)
    throw new RequestError('INVALID_REQUEST', 'The start and the stable offset of a mark lie between 0 and its end.');
  const leftOut = next?.leftOutTopics ?? [];
  if (leftOut.length > LEFT_OUT_TOPICS_MAX || leftOut.some((topic) => topicNameProblem(topic) !== undefined))
    throw new RequestError(
      'INVALID_REQUEST',
      `The topics that a point leaves out are at most ${LEFT_OUT_TOPICS_MAX} valid names.`,
    );
  if (next !== undefined && next.timeMs < 0)
    throw new RequestError('INVALID_REQUEST', 'The time of a point is negative.');
}

function checkBudget({ mirrorPoints }: ClusterImage, old: MirrorPoint, { name, bytes }: MirrorPoint): void {
  if (old === NO_POINT && mirrorPoints.size >= MIRRORS_MAX)
    throw new RequestError('POLICY_VIOLATION', `A cluster takes part in at most ${MIRRORS_MAX} mirrors. Delete some.`);
  if (bytes > POINT_BYTES_MAX) {
    const message = `The consistent point of mirror ${name} would take ${bytes} bytes, and may take ${POINT_BYTES_MAX}. Divide its topics and groups among several mirrors.`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
  const allBytes = mirrorPoints.values().reduce((sum, each) => sum + each.bytes, bytes - old.bytes);
  if (allBytes > ALL_POINTS_BYTES_MAX) {
    const message = `The consistent points of all mirrors would take ${allBytes} bytes, and may take ${ALL_POINTS_BYTES_MAX}. Mirror fewer topics and groups that use transactions.`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
}
