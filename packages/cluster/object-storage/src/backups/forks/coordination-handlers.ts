/**
 * The calls that a broker's group, share group and transaction coordinators serve when the storage coordinator deletes
 * or undeletes a topic.
 */
import {
  type ErrorCode,
  isUuid,
  type MetadataOffset,
  type Ports,
  RequestError,
  type RpcHandler,
  sleep,
  topicNameProblem,
  unaryHandler,
  utf8Encode,
} from '@moldau/base';
import type {
  AnyShard,
  GroupCoordinator,
  GroupSettings,
  Shards,
  StorageMetadata,
  Transaction,
  TransactionCoordinator,
} from '@moldau/coordinators';
import {
  GROUP_ID_LENGTH_MAX,
  offsetsIn,
  pendingProducersIn,
  restoreOffsets,
  type ShareStateCoordinator,
  STRING_BYTES_MAX,
} from '@moldau/coordinators';
import { topicById, topicByName } from '@moldau/metadata';
import {
  type AbortTransactionsRequest,
  type AbortTransactionsResponse,
  type ClosePositionsRequest,
  type ClosePositionsResponse,
  GroupPositions,
  type KeptShareState,
  type RestorePositionsRequest,
  type RestorePositionsResponse,
  TierCoordinationService,
} from '@moldau/proto';
import { METADATA_WAIT_MS } from '../../coordinator/coordinator-context.ts';

/**
 * How long the deletion of a topic waits for open transactions that commit offsets of that topic, before it aborts
 * them.
 */
const PENDING_WAIT_MS = 500;
const PENDING_POLL_MS = 20;

interface Parts extends Pick<Ports, 'clock' | 'timers'> {
  readonly metadata: StorageMetadata;
  readonly transactions: TransactionCoordinator;
  readonly groups: GroupCoordinator;
  readonly groupSettings: GroupSettings;
  readonly shareStates: ShareStateCoordinator;
}

export function coordinationHandlers(parts: Parts): RpcHandler[] {
  return [
    unaryHandler(TierCoordinationService.abortTransactions, (request) => abortTransactions(parts, request)),
    unaryHandler(TierCoordinationService.closePositions, (request) => closePositions(parts, request)),
    unaryHandler(TierCoordinationService.reopenPositions, async ({ topicIds, closureId }) => {
      for (const { closedTopics } of [parts.groups, parts.shareStates]) closedTopics.reopen(topicIds, closureId);
      return {};
    }),
    unaryHandler(TierCoordinationService.restorePositions, (request) => restorePositions(parts, request)),
  ];
}

async function abortTransactions(parts: Parts, request: AbortTransactionsRequest): Promise<AbortTransactionsResponse> {
  await awaitMetadata(parts, request.metadataOffset);
  const [producerIds, topics] = [new Set(request.producerIds), new Set(request.topics)];
  const matches = ({ producerId, partitions }: Transaction): boolean =>
    producerIds.has(producerId) && [...partitions.keys()].some((topic) => topics.has(topic));
  // Work on all partitions at once, so that a coordinator that is still loading does not keep the others from aborting.
  const finished = [...new Set(request.partitions)].map(async (partition) => {
    const shard = parts.transactions.shards.get(partition);
    return shard !== undefined && shard.fault === undefined && (await shard.abortAll(matches));
  });
  return { isFinished: (await Promise.all(finished)).every(Boolean) };
}

async function closePositions(parts: Parts, request: ClosePositionsRequest): Promise<ClosePositionsResponse> {
  const { clock, timers, groups, shareStates, metadata } = parts;
  await awaitMetadata(parts, request.metadataOffset);
  const topics = request.topicIds.map((topicId) => ({
    topicId,
    name: topicById(metadata.image(), topicId)?.name ?? '',
  }));
  const known = topics.flatMap(({ topicId, name }) => (name === '' ? [] : topicId));
  for (const { closedTopics } of [groups, shareStates])
    closedTopics.close(known, { id: request.closureId, ms: request.closureMs });
  const pending = (): number[] => pendingProducersIn(serving(groups.shards, request.offsetsPartitions), topics);
  for (const endMs = clock.nowMs() + PENDING_WAIT_MS; pending().length > 0 && clock.nowMs() < endMs; )
    await sleep(timers, PENDING_POLL_MS);

  const states = new Map(known.map((topicId) => [topicId, [] as KeptShareState[]]));
  for (const { key, state } of serving(shareStates.shards, request.sharePartitions).flatMap((each) => [
    ...each.entries(),
  ])) {
    const ofTopic = states.get(key.topicId);
    if (ofTopic !== undefined && state.value.startOffset >= 0) ofTopic.push(shareStates.kept(key, state));
  }
  const offsets = offsetsIn(serving(groups.shards, request.offsetsPartitions), topics);
  return {
    positions: topics.map(({ topicId }, at) => ({
      offsets: offsets[at] ?? [],
      shareStates: states.get(topicId) ?? [],
    })),
    openProducerIds: pending(),
  };
}

async function restorePositions(parts: Parts, request: RestorePositionsRequest): Promise<RestorePositionsResponse> {
  const { name, topicId, positions: { offsets, shareStates } = GroupPositions.create({}) } = request;
  const isStorable =
    isUuid(topicId) &&
    topicNameProblem(name) === undefined &&
    [...offsets, ...shareStates].every(
      ({ groupId, partition }) => groupId.length <= GROUP_ID_LENGTH_MAX && partition >= 0,
    ) &&
    offsets.every(({ metadata }) => utf8Encode(metadata).length <= STRING_BYTES_MAX) &&
    shareStates.every(({ startOffset }) => startOffset >= 0);
  if (!isStorable) throw new RequestError('INVALID_REQUEST', 'the group offsets to restore are not valid');
  // Wait until this broker has applied the deletion of the old topic, which removes offsets by the topic's name.
  await awaitMetadata(parts, request.metadataOffset);
  // Reject the request if another topic has this name by now, so that the restored offsets do not overwrite that
  // topic's. The check is enough, because groups can commit only for topics that this broker knows.
  if ((topicByName(parts.metadata.image(), name)?.topicId ?? topicId) !== topicId)
    throw new RequestError('TOPIC_ALREADY_EXISTS', `Topic '${name}' has just been created. Choose another name.`);
  const coordinator = { shards: parts.groups.shards, settings: parts.groupSettings };
  const outcomes = await Promise.all([
    ...[...Map.groupBy(offsets, ({ groupId }) => groupId)].map(([groupId, kept]) =>
      restoreOffsets(coordinator, { name, topicId, groupId }, kept),
    ),
    ...shareStates.map(({ groupId, partition, ...records }) =>
      parts.shareStates.restore({ groupId, topicId, partition }, records),
    ),
  ]);
  const error = outcomes.find((each) => typeof each === 'string');
  if (error !== undefined) throw unavailable(error);
  return { isPartial: outcomes.includes(false) };
}

/** @throws RequestError */
function serving<S extends AnyShard>(shards: Shards<S>, partitions: readonly number[]): S[] {
  return [...new Set(partitions)].map((partition) => {
    const shard = shards.get(partition);
    if (shard === undefined || shard.fault !== undefined) throw unavailable(shard?.fault ?? 'NOT_COORDINATOR');
    return shard;
  });
}

/** @throws RequestError */
async function awaitMetadata({ metadata }: Parts, offset: MetadataOffset): Promise<void> {
  if (!(await metadata.awaitOffset(offset, METADATA_WAIT_MS)))
    throw new RequestError('COORDINATOR_NOT_AVAILABLE', "a coordinator's metadata is behind the storage coordinator's");
}

function unavailable(code: ErrorCode): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', `a group coordinator has answered with ${code}`);
}
