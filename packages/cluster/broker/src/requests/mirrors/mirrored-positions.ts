/** The broker's side of the groups and queues of a mirror (docs/reference/mirrors.md#groups-and-queues). */
import { checkCount, enforce, type Offset, outcomeNumber, RequestError } from '@moldau/base';
import { type Coordinators, claimOffsets, coordinatorKey, decodeKeptState, sharedEnd } from '@moldau/coordinators';
import { closedGroups, isLatePosition, positionKey, topicById } from '@moldau/metadata';
import {
  type ActiveGroup,
  type ClaimPositionsRequest,
  type ClaimPositionsResponse,
  type CommitOffsetsResponse,
  type ComparedLeader,
  type DescribePositionsRequest,
  DescribePositionsResponse,
  KeptShareState,
  type MirrorOffsetsRequest,
  type MirrorQueueRequest,
  type MirrorQueueResponse,
  type QueueState,
} from '@moldau/proto';
import { coordinatedQueues, knowsEpoch, type Queues } from '@moldau/queues';
import type { Access } from '../../access/authorization/access.ts';
import type { RequestContext } from '../request-context.ts';
import { knownDeclarations } from './known-declarations.ts';

/** Topics or offsets in one request: as many as a cluster may have partitions. */
const ITEMS_MAX = 100_000;
/** Size after which a response gets no further state. */
const PAGE_BYTES_MAX = 512 * 1024;

export interface PositionsContext {
  readonly requests: RequestContext;
  readonly coordinators: Coordinators;
  readonly share: Queues;
}

/** @throws RequestError */
export function describePositions(
  context: PositionsContext,
  access: Access,
  { topicIds, ofQueues, withStates, withDeclarations, page, comparedLeaders }: DescribePositionsRequest,
): DescribePositionsResponse {
  checkCount(topicIds.length, ITEMS_MAX, 'topics');
  checkCount(comparedLeaders.length, ITEMS_MAX, 'leaders');
  const { requests, coordinators } = context;
  const image = requests.image();
  const topics = [...new Set(topicIds)]
    .flatMap((topicId) => topicById(image, topicId) ?? [])
    .filter(({ name }) => access.allows('describeTopicOffsets', name));
  const names = new Set(topics.map(({ name }) => name));
  const sees = ({ groupId }: { readonly groupId: string }): boolean => access.allows('describeGroupOffsets', groupId);
  const queues = withStates || ofQueues ? coordinatedQueues(coordinators.shareStates, image) : [];
  const hidden = new Set(
    ofQueues
      ? queues.flatMap(({ key, topic }) => (sees(key) ? [] : topic))
      : [...coordinators.groups.shards]
          .flatMap((shard) => [...shard.offsets])
          .flatMap(([groupId, offsets]) => (sees({ groupId }) ? [] : [...offsets.topics()])),
  );
  return DescribePositionsResponse.create({
    coverage: (ofQueues ? coordinators.shareStates : coordinators.groups).shards.coverage,
    closedTopicIds: topics
      .filter(({ name }) => closedGroups(image, name, ofQueues ? 'queues' : 'groups') !== '')
      .map(({ topicId }) => topicId),
    hiddenTopicIds: topics.filter(({ name }) => hidden.has(name)).map(({ topicId }) => topicId),
    active: (ofQueues ? context.share.activeIn(names) : committingIn(coordinators, names)).filter(sees),
    declarations: withDeclarations ? knownDeclarations(requests, access, topics) : undefined,
    sharedEnds: comparedLeaders.map((each) => sharedEndOf(requests, names, each)),
    ...pageOf(
      coordinators,
      queues.filter(({ key, topic }) => withStates && names.has(topic) && coordinatorKey(key) >= page && sees(key)),
    ),
  });
}

function sharedEndOf(
  requests: RequestContext,
  topics: ReadonlySet<string>,
  { topicId, partition, leader }: ComparedLeader,
): Offset {
  const replica = requests.partition(topicId, partition);
  if (leader === undefined || replica?.servesAsLeader() !== true || !topics.has(replica.topic)) return -1;
  if (leader.leaderEpoch > replica.leaderEpoch || !knowsEpoch(replica, leader.leaderEpoch)) return -1;
  return Math.min(sharedEnd(leader, replica.history.epochs.entries), replica.log.endOffset);
}

function committingIn({ groups }: Coordinators, topics: ReadonlySet<string>): ActiveGroup[] {
  return [...groups.shards]
    .flatMap((shard) => [...shard.offsets])
    .flatMap(([groupId, offsets]) => (offsets.isChangingIn(topics) ? { groupId, isBusy: true } : []));
}

function pageOf(
  { shareStates }: Coordinators,
  queues: ReturnType<typeof coordinatedQueues>,
): Pick<DescribePositionsResponse, 'states' | 'nextPage'> {
  const named = queues.map((queue) => ({ ...queue, name: coordinatorKey(queue.key) }));
  const states: QueueState[] = [];
  let bytes = 0;
  for (const { name, key, state } of named.sort((left, right) => (left.name < right.name ? -1 : 1))) {
    if (bytes >= PAGE_BYTES_MAX) return { states, nextPage: name };
    const encoded = KeptShareState.encode(shareStates.kept(key, state));
    const { stateEpoch, isMirrored = false } = state.value;
    states.push({ topicId: key.topicId, state: encoded, stateEpoch, isMirrored });
    bytes += encoded.length + key.topicId.length;
  }
  return { states, nextPage: '' };
}

/** @throws RequestError */
export async function mirrorOffsets(
  context: PositionsContext,
  access: Access,
  { groupId, offsets, guard }: MirrorOffsetsRequest,
): Promise<CommitOffsetsResponse> {
  checkWriter(access, offsets);
  enforce(access.rejection('alterGroupOffsets', groupId));
  if (isLatePosition(context.requests.image(), groupId, guard))
    return { errorCodes: offsets.map(() => outcomeNumber('INVALID_RECORD_STATE')) };
  return { errorCodes: (await context.coordinators.groups.commitMirrored(groupId, offsets)).map(outcomeNumber) };
}

/** @throws RequestError */
export async function mirrorQueue(
  context: PositionsContext,
  access: Access,
  request: MirrorQueueRequest,
): Promise<MirrorQueueResponse> {
  checkWriter(access, [request]);
  const { key } = decodeKeptState(request);
  enforce(access.rejection('alterGroupOffsets', key.groupId));
  if (topicById(context.requests.image(), key.topicId)?.partitions[key.partition] === undefined)
    throw new RequestError('UNKNOWN_TOPIC_OR_PARTITION', 'this broker does not know the partition of the queue');
  if (isLatePosition(context.requests.image(), key.groupId, request.guard))
    return { errorCode: outcomeNumber('INVALID_RECORD_STATE') };
  return await context.share.states.mirror(key, request);
}

/** Needs no right on the groups: a failback must also lower the positions of those that it does not copy. @throws RequestError */
export async function claimPositions(
  context: PositionsContext,
  access: Access,
  { topics, ofQueues, isUpgrade, positions }: ClaimPositionsRequest,
): Promise<ClaimPositionsResponse> {
  checkWriter(access, topics);
  checkCount(positions.length, ITEMS_MAX, 'positions');
  const offsets = [...topics.flatMap(({ endOffsets }) => endOffsets), ...positions.map(({ offset }) => offset)];
  if ((ofQueues && isUpgrade) || offsets.some((offset) => offset < 0))
    throw new RequestError('INVALID_REQUEST', 'an offset is negative, or the request upgrades queues');
  const { groups, shareStates } = context.coordinators;
  const { coverage } = (ofQueues ? shareStates : groups).shards;
  const image = context.requests.image();
  const named = new Map(topics.map((topic) => [topicById(image, topic.topicId)?.name ?? '', topic]));
  const claim = { topics: named, positions: new Map(positions.map((each) => [positionKey(each), each])), isUpgrade };
  const serving = [...groups.shards].filter(({ fault }) => fault === undefined);
  const errors = await Promise.all(
    ofQueues ? shareStates.claim(topics, claim.positions) : serving.map((shard) => claimOffsets(shard, claim)),
  );
  return { errorCode: outcomeNumber(errors.find((error) => error !== undefined)), coverage };
}

/** @throws RequestError */
function checkWriter(access: Access, items: readonly { topicId: string }[]): void {
  checkCount(items.length, ITEMS_MAX, 'topics or offsets');
  enforce(access.clusterRejection('writeMirrored'));
  for (const topicId of new Set(items.map((item) => item.topicId)))
    enforce(access.topicIdRejection('alterTopicOffsets', topicId));
}
