import {
  type ErrorCode,
  errorNumber,
  isUuid,
  MalformedBytesError,
  NO_ERROR,
  outcomeNumber,
  RequestError,
  type RpcHandler,
  unaryHandler,
} from '@moldau/base';
import { areFatesValid, lastRecoveryEpoch, positionKey, shareStateWithin, topicById } from '@moldau/metadata';
import {
  type ClaimedTopic,
  KeptShareState,
  ListShareStatesResponse,
  type MirrorQueueRequest,
  type OpenShareStateRequest,
  OpenShareStateResponse,
  type PointPosition,
  ShareCoordinationService,
  type ShareStateBatch,
  type ShareStateSummary,
  type StoredRateWindow,
} from '@moldau/proto';
import { Budget } from '../runtime/budget.ts';
import { ClosedTopics } from '../runtime/closed-topics.ts';
import type { CoordinatorPorts } from '../runtime/coordinator-log.ts';
import type { InternalTopic } from '../runtime/internal-topic.ts';
import type { ShardPartition } from '../runtime/shard.ts';
import { Shards } from '../runtime/shards.ts';
import { isRateWindow } from './rate-windows.ts';
import { coordinatorKey, type SharePartitionKey } from './share-records.ts';
import type { ShareSettings } from './share-settings.ts';
import { completedCount, type ShareState, type Writer, withoutLocks } from './share-state.ts';
import { type ShareStateContext, ShareStateShard } from './share-state-shard.ts';
import { DELIVERY_COUNT_MAX, type StateBatch, type StoredRecords } from './state-batch.ts';
import { areListsValid } from './waiting-list.ts';

/** Interval between checks for states of deleted topics, in ms. */
const ORPHAN_CHECK_MS = 10 * 60_000;
/** No sequence and no total gets so high. Both grow further, and must stay safe integers. */
const COUNT_END = 2 ** 52;
/** Longest group id, as for other groups. */
export const GROUP_ID_LENGTH_MAX = 4096;

/** Coordinates the share states whose partition of `__share_group_state` this broker leads. */
export class ShareStateCoordinator {
  readonly shards: Shards<ShareStateShard>;
  readonly budget: Budget;
  readonly closedTopics: ClosedTopics;

  constructor(
    ports: CoordinatorPorts,
    topic: InternalTopic,
    { settings, heapBytes }: { readonly settings: ShareSettings; readonly heapBytes: number },
  ) {
    this.closedTopics = new ClosedTopics(ports.clock);
    const usedBytes = (): number => this.shards.sum(({ bytes }) => bytes);
    this.budget = new Budget(ports, { kind: 'share states', heapBytes, usedBytes });
    const context: ShareStateContext = {
      ...ports,
      settings,
      budget: this.budget,
      hasRoom: () => this.shards.size < settings.statesMax && this.budget.admits(),
      partitionCount: (topicId) => topicById(topic.image, topicId)?.partitions.length,
      isDeleted: (topicId, leaderEpoch) =>
        topicById(topic.image, topicId) === undefined && Math.max(leaderEpoch, 0) >= lastRecoveryEpoch(topic.image),
    };
    const create = (of: ShardPartition): ShareStateShard => new ShareStateShard(context, of);
    this.shards = new Shards({ clock: ports.clock, topic, expiryCheckMs: ORPHAN_CHECK_MS, create });
  }

  /** Returns the shard of a partition, for checkers and tests. */
  inspect(partition: number): ShareStateShard | undefined {
    return this.shards.get(partition);
  }

  /** Stores the changes of a leader on this broker. Returns undefined if this broker does not coordinate the state now. */
  writeOwn(key: SharePartitionKey, writer: Writer, records: StoredRecords): Promise<ErrorCode | undefined> | undefined {
    const shard = this.#shardOf(key);
    return typeof shard === 'string' ? undefined : shard.write(key, writer, records);
  }

  handlers(): RpcHandler[] {
    return [
      unaryHandler(ShareCoordinationService.openShareState, (request) => this.#stateFor('open', request)),
      unaryHandler(ShareCoordinationService.readShareState, (request) => this.#stateFor('read', request)),
      unaryHandler(ShareCoordinationService.writeShareState, async (request) => {
        const shard = this.#shardOf(request);
        if (typeof shard === 'string') return { errorCode: errorNumber(shard) };
        const records = decodeRecords(request);
        if (records === undefined || request.sequence >= COUNT_END)
          return { errorCode: errorNumber('INVALID_REQUEST') };
        const { groupId, topicId, partition } = request;
        return {
          errorCode: outcomeNumber(await shard.write({ groupId, topicId, partition }, request, records)),
        };
      }),
      unaryHandler(ShareCoordinationService.resetShareStates, async ({ groupId, states }) => {
        const errors = await Promise.all(
          states.map(async ({ topicId, partition, startOffset }) => {
            const key = { groupId, topicId, partition };
            const shard = this.#shardOf(key);
            return typeof shard === 'string'
              ? shard
              : await shard.reset(key, startOffset < 0 ? 'deleted' : startOffset);
          }),
        );
        return { errorCodes: errors.map(outcomeNumber) };
      }),
      unaryHandler(ShareCoordinationService.storeRateWindow, async ({ groupId, topicId, window, ...seen }) => {
        if (!isRateWindow(window)) throw new RequestError('INVALID_REQUEST', 'the window is missing or too large');
        const key = { groupId, topicId, partition: 0 };
        const shard = this.#shardOf(key);
        const outcome = typeof shard === 'string' ? shard : await shard.storeRate(key, { window, ...seen });
        return typeof outcome === 'string'
          ? { errorCode: errorNumber(outcome), conflict: undefined }
          : { errorCode: NO_ERROR, conflict: outcome };
      }),
      unaryHandler(ShareCoordinationService.listShareStates, ({ groupId }) => Promise.resolve(this.#list(groupId))),
      unaryHandler(ShareCoordinationService.mirrorShareState, async (request) => {
        const { key, records, rateWindow } = decodeKeptState(request);
        const shard = this.#shardOf(key);
        if (typeof shard === 'string') throw new RequestError(shard, `the coordinator of the queue answered ${shard}`);
        const error = await shard.mirror(key, request.isDeleted ? 'deleted' : records, request.expectedStateEpoch);
        return { errorCode: outcomeNumber(error ?? (await this.#copyRate(shard, key, rateWindow))) };
      }),
    ];
  }

  /** Returns a loaded state as a mirror or a deleted topic keeps it. */
  kept(key: SharePartitionKey, { value, lastLeader }: ShareState): KeptShareState {
    const shard = this.shards.of(coordinatorKey(key));
    return {
      ...key,
      ...encodeRecords(withoutLocks(value)),
      lastLeader,
      rateWindow: typeof shard === 'string' ? undefined : shard.rateOf(key),
    };
  }

  /** Stores the state of an undeleted topic, unless there is one. Returns false if there is no room for it. */
  async restore(
    key: SharePartitionKey,
    sent: Omit<KeptShareState, 'groupId' | 'partition'>,
  ): Promise<ErrorCode | boolean> {
    const [shard, records] = [this.#shardOf(key), decodeRecords(sent)];
    if (typeof shard === 'string') return shard;
    if (records === undefined) return 'INVALID_REQUEST';
    return (await this.#copyRate(shard, key, sent.rateWindow)) ?? (await shard.restore(key, records));
  }

  async #copyRate(
    shard: ShareStateShard,
    key: SharePartitionKey,
    window: StoredRateWindow | undefined,
  ): Promise<ErrorCode | undefined> {
    if (window === undefined) return undefined;
    return key.partition === 0 && isRateWindow(window) ? await shard.replaceRate(key, window) : 'INVALID_REQUEST';
  }

  /** Marks the loaded states in the topics as a mirror's, and cuts them at the ends and at their positions. Returns the writes. */
  claim(
    topics: readonly ClaimedTopic[],
    positions: ReadonlyMap<string, PointPosition>,
  ): Promise<ErrorCode | undefined>[] {
    const ends = new Map(topics.map(({ topicId, endOffsets }) => [topicId, endOffsets]));
    return [...this.shards]
      .filter(({ fault }) => fault === undefined)
      .flatMap((shard) =>
        [...shard.entries()]
          .filter(({ key }) => ends.has(key.topicId))
          .map(({ key, state: { value } }) => {
            const within = shareStateWithin(
              encodeRecords(withoutLocks(value)),
              Math.min(
                ends.get(key.topicId)?.[key.partition] ?? 0,
                positions.get(positionKey(key))?.offset ?? Infinity,
              ),
            );
            const records = decodeRecords(within);
            return records === undefined
              ? Promise.resolve('CORRUPT_MESSAGE')
              : shard.claim(key, records, value.leaderEpoch);
          }),
      );
  }

  async #stateFor(
    use: 'open' | 'read',
    { leaderEpoch, epochs, ...key }: OpenShareStateRequest,
  ): Promise<OpenShareStateResponse> {
    const shard = this.#shardOf(key);
    const isUnused = typeof shard !== 'string' && shard.isUnused(key);
    const lastLeader = typeof shard === 'string' || use === 'open' ? undefined : shard.lastLeader(key);
    const value = typeof shard === 'string' ? shard : await shard[use](key, leaderEpoch, epochs);
    if (typeof value === 'string') return OpenShareStateResponse.create({ errorCode: errorNumber(value) });
    const { stateEpoch, sequence, firstPartitionCount = 0 } = value;
    return {
      errorCode: NO_ERROR,
      stateEpoch,
      sequence,
      firstPartitionCount,
      isUnused,
      lastLeader,
      ...encodeRecords(value),
    };
  }

  #list(groupId: string): ListShareStatesResponse {
    const states: ShareStateSummary[] = [];
    for (const shard of this.shards) {
      if (shard.fault !== undefined) return ListShareStatesResponse.create({ errorCode: errorNumber(shard.fault) });
      for (const { key, value } of shard.list(groupId)) {
        const { topicId, partition } = key;
        const { leaderEpoch, startOffset } = value;
        states.push({ topicId, partition, leaderEpoch, startOffset, completedCount: completedCount(value) });
      }
    }
    return { errorCode: NO_ERROR, states };
  }

  #shardOf(key: SharePartitionKey): ShareStateShard | ErrorCode {
    if (key.groupId.length > GROUP_ID_LENGTH_MAX) return 'INVALID_GROUP_ID';
    if (this.closedTopics.has(key.topicId)) return 'COORDINATOR_LOAD_IN_PROGRESS';
    // The topic itself may be missing here, since its leader can have newer metadata.
    return isUuid(key.topicId) ? this.shards.of(coordinatorKey(key)) : 'UNKNOWN_TOPIC_ID';
  }
}

/** {@link StoredRecords} as the messages between brokers have them. */
type SentRecords = Pick<OpenShareStateResponse, 'startOffset' | 'batches' | 'totals' | 'fates' | 'retryClockMs'>;

export function encodeRecords({ startOffset, batches, totals, fates, retryClockMs }: StoredRecords): SentRecords {
  return { startOffset, batches: batches.map(encodeBatch), totals, fates, retryClockMs };
}

function encodeBatch({
  first,
  end,
  passedMs,
  waitingCount,
  waitingList,
  retryList,
  lockEndMs,
  lockLeftMs,
  ...rest
}: StateBatch): ShareStateBatch {
  return {
    firstOffset: first,
    endOffset: end,
    passedMs,
    waitingCount,
    waitingList,
    retryList,
    lockEndMs,
    lockLeftMs,
    ...rest,
  };
}

/** Returns undefined when the batches are not in order, overlap, or have a state or a count that cannot be stored. */
export function decodeRecords({
  startOffset,
  batches,
  totals,
  fates,
  retryClockMs,
}: Omit<SentRecords, 'retryClockMs'> & Pick<StoredRecords, 'retryClockMs'>): StoredRecords | undefined {
  if (fates !== undefined && !areFatesValid(fates)) return undefined;
  if (Object.values(totals ?? {}).some((total) => total < 0 || total >= COUNT_END)) return undefined;
  const decoded: StateBatch[] = [];
  let from = 0;
  for (const batch of batches) {
    const {
      firstOffset: first,
      endOffset: end,
      state,
      deliveryCount,
      dueMs,
      passedMs,
      waitingCount,
      lockEndMs,
      lockLeftMs,
    } = batch;
    // The copy keeps the state from holding on to the whole message.
    const waitingList = batch.waitingList && new Uint8Array(batch.waitingList);
    const retryList = batch.retryList && new Uint8Array(batch.retryList);
    if (!areListsValid(state, batch)) return undefined;
    if (lockLeftMs !== undefined && (lockEndMs === undefined || lockLeftMs < 0)) return undefined;
    if (lockEndMs !== undefined && state !== 'available') return undefined;
    if (state === 'unspecified' || first < from || end <= first) return undefined;
    if (deliveryCount < 0 || deliveryCount > DELIVERY_COUNT_MAX || (waitingCount ?? 0) < 0) return undefined;
    decoded.push({
      first,
      end,
      state,
      deliveryCount,
      dueMs,
      passedMs,
      waitingCount,
      waitingList,
      retryList,
      lockEndMs,
      lockLeftMs,
    });
    from = end;
  }
  return { startOffset, batches: decoded, totals, fates, retryClockMs };
}

/** @throws RequestError INVALID_REQUEST */
export function decodeKeptState({ topicId, state }: MirrorQueueRequest): {
  key: SharePartitionKey;
  records: StoredRecords;
  rateWindow: StoredRateWindow | undefined;
} {
  try {
    const { groupId, partition, ...sent } = KeptShareState.decode(state);
    const records = decodeRecords(sent);
    if (records !== undefined && records.startOffset >= 0 && partition >= 0 && groupId !== '')
      return { key: { groupId, topicId, partition }, records, rateWindow: sent.rateWindow };
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
  }
  throw new RequestError('INVALID_REQUEST', 'the state of the queue is not valid');
}
