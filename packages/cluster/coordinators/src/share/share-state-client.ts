import {
  type ErrorCode,
  errorCodeFromNumber,
  getOrCreate,
  INT32_MAX,
  NO_ERROR,
  NO_LEADER,
  type NodeId,
  type Offset,
  outcomeNumber,
  present,
  RequestError,
  RpcError,
  type TopicPartition,
  type UnaryMethod,
} from '@moldau/base';
import { partitionOf, type TopicImage } from '@moldau/metadata';
import {
  type CountShareRecordsRequest,
  LagService,
  type ListShareStatesResponse,
  type MirrorQueueRequest,
  type MirrorQueueResponse,
  type OpenShareStateResponse,
  type QueueCounts,
  type QueueStart,
  type ResetShareState,
  ShareCoordinationService,
  type ShareEpochStart,
  type ShareStateSummary,
  type StoredRateWindow,
  type StoreRateWindowRequest,
} from '@moldau/proto';
import type { BrokerChannels } from '../runtime/broker-channels.ts';
import type { InternalTopic } from '../runtime/internal-topic.ts';
import { coordinatorKey, type SharePartitionKey } from './share-records.ts';
import type { Writer } from './share-state.ts';
import { decodeRecords, encodeRecords, type ShareStateCoordinator } from './share-state-coordinator.ts';
import type { StoredRecords } from './state-batch.ts';

/** Maximum number of partitions or positions in one request of `LagService`. */
export const LAG_ITEMS_MAX = 1_000;
/** Time for a leader's count, besides its reading of the log. */
const COUNT_MS_MAX = 2000;

/** How long a leader may read its log for a count. */
export type CountTimes = Pick<CountShareRecordsRequest, 'readMs' | 'sampleMs'>;

/** A state as its coordinator returns it to a new leader. */
export interface OpenedState extends Omit<Writer, 'leaderEpoch'>, StoredRecords {
  /** -1: the leader must choose it. */
  readonly startOffset: number;
  /** Whether no leader has delivered from it, although it has a start offset. */
  readonly isUnused?: boolean;
  /** The epoch of the last leader that has used it. Only a read tells it. */
  readonly lastLeaderEpoch?: number | undefined;
}

/** Sends the requests of this broker to the coordinators of share states, of which it may be one itself. */
export class ShareStateClient {
  readonly #channels: BrokerChannels;
  readonly #topic: InternalTopic;
  readonly #timeoutMs: number;
  readonly #own: ShareStateCoordinator;

  /** @param timeoutMs of a request: longer than the coordinator waits for replication */
  constructor(channels: BrokerChannels, topic: InternalTopic, own: ShareStateCoordinator, timeoutMs: number) {
    this.#own = own;
    this.#channels = channels;
    this.#topic = topic;
    this.#timeoutMs = timeoutMs;
  }

  /** @throws RequestError */
  async open(
    key: SharePartitionKey,
    leaderEpoch: number,
    epochs: readonly ShareEpochStart[] = [],
  ): Promise<OpenedState> {
    const method = ShareCoordinationService.openShareState;
    return decodeState(await this.#call(await this.#coordinatorOf(key), method, { ...key, leaderEpoch, epochs }));
  }

  /** Returns the replicated state without opening it. Without a state, the start offset is -1. @throws RequestError */
  async read(key: SharePartitionKey, leaderEpoch: number, epochs: readonly ShareEpochStart[]): Promise<OpenedState> {
    if (this.#topic.topic === undefined) return { stateEpoch: 0, sequence: 0, startOffset: -1, batches: [] };
    const method = ShareCoordinationService.readShareState;
    return decodeState(await this.#call(await this.#coordinatorOf(key), method, { ...key, leaderEpoch, epochs }));
  }

  /** Whether the partition was added to its topic after the group had begun to read that. @throws RequestError */
  async isAddedPartition(key: SharePartitionKey): Promise<boolean> {
    if (key.partition === 0) return false;
    // The highest epoch, because this broker need not know that of partition 0.
    const first = { ...key, partition: 0, leaderEpoch: INT32_MAX, epochs: [] };
    const state = await this.#call(await this.#coordinatorOf(first), ShareCoordinationService.readShareState, first);
    check(state.errorCode);
    return state.startOffset >= 0 && state.firstPartitionCount > 0 && key.partition >= state.firstPartitionCount;
  }

  /** Resolves when the changes are replicated. @throws RequestError; unless it was fenced, the write may be stored */
  async write(
    key: SharePartitionKey,
    { stateEpoch, leaderEpoch, sequence }: Writer,
    records: StoredRecords,
  ): Promise<void> {
    // Each acknowledgement causes a write, and a call through the network would be most of its cost.
    const written = this.#own.writeOwn(key, { stateEpoch, leaderEpoch, sequence }, records);
    if (written !== undefined) return check(outcomeNumber(await written));
    const request = { ...key, stateEpoch, leaderEpoch, sequence, ...encodeRecords(records) };
    const method = ShareCoordinationService.writeShareState;
    check((await this.#call(await this.#coordinatorOf(key), method, request)).errorCode);
  }

  /** Replaces or deletes states, and returns the error codes in their order. @throws RequestError */
  async reset(groupId: string, states: readonly ResetShareState[]): Promise<readonly number[]> {
    const byBroker = new Map<NodeId, number[]>();
    for (const [index, { topicId, partition }] of states.entries()) {
      const coordinator = await this.#coordinatorOf({ groupId, topicId, partition });
      getOrCreate(byBroker, coordinator, () => []).push(index);
    }
    const codes: number[] = states.map(() => NO_ERROR);
    await Promise.all(
      [...byBroker].map(async ([coordinator, indexes]) => {
        const sent = indexes.flatMap((index) => states[index] ?? []);
        const method = ShareCoordinationService.resetShareStates;
        const { errorCodes } = await this.#call(coordinator, method, { groupId, states: sent });
        for (const [at, index] of indexes.entries()) codes[index] = errorCodes[at] ?? NO_ERROR;
      }),
    );
    return codes;
  }

  /** Stores the window of a rate limit, or returns the stored one that its writer has not seen. @throws RequestError */
  async storeRateWindow(request: StoreRateWindowRequest): Promise<StoredRateWindow | undefined> {
    const coordinator = await this.#coordinatorOf({ ...request, partition: 0 });
    const { errorCode, conflict } = await this.#call(coordinator, ShareCoordinationService.storeRateWindow, request);
    check(errorCode);
    return conflict;
  }

  /** Passes the request of a mirror on to the coordinator. @throws RequestError */
  async mirror(key: SharePartitionKey, request: MirrorQueueRequest): Promise<MirrorQueueResponse> {
    return await this.#call(await this.#coordinatorOf(key), ShareCoordinationService.mirrorShareState, request);
  }

  /** Deletes all states of a group. Returns GROUP_ID_NOT_FOUND if there are none. */
  async delete(groupId: string): Promise<ErrorCode | undefined> {
    try {
      const states = await this.list(groupId);
      if (states.length === 0) return 'GROUP_ID_NOT_FOUND';
      const deletions = states.map(({ topicId, partition }) => ({ topicId, partition, startOffset: -1 }));
      const failed = (await this.reset(groupId, deletions)).find((code) => code !== NO_ERROR);
      return failed === undefined ? undefined : errorCodeFromNumber(failed);
    } catch (error) {
      if (error instanceof RequestError) return error.code;
      throw error;
    }
  }

  /** Returns all states of a group. @throws RequestError */
  async list(groupId: string): Promise<readonly ShareStateSummary[]> {
    const { topic } = this.#topic;
    const leaders = new Set(topic?.partitions.map(({ leader }) => leader));
    const responses = await Promise.all(
      [...leaders].map(async (leader): Promise<ListShareStatesResponse> => {
        if (leader === NO_LEADER) throw unavailable('a partition of the share state has no leader now');
        return await this.#call(leader, ShareCoordinationService.listShareStates, { groupId });
      }),
    );
    for (const { errorCode } of responses) check(errorCode);
    return responses.flatMap(({ states }) => states);
  }

  /** Returns the starts of a queue that begins at the present end of a topic. @throws RequestError */
  async queueEnds({ topicId, name, partitions: all }: TopicImage): Promise<QueueStart[]> {
    const found: QueueStart[] = [];
    const ask = async (leader: NodeId): Promise<void> => {
      const partitions = all.filter((each) => each.leader === leader).map(({ partition }) => partition);
      try {
        const request = { topicId, partitions };
        const { ends } = await this.#call(leader, ShareCoordinationService.listQueueEnds, request, COUNT_MS_MAX);
        for (const [index, partition] of partitions.entries()) found[partition] = present(ends[index], 'an end');
      } catch (cause) {
        if (!(cause instanceof RequestError)) throw cause;
        const message = `the leader of partition ${partitions[0]} of ${name} has not told its end; try again`;
        throw new RequestError('LEADER_NOT_AVAILABLE', message, { cause });
      }
    };
    await Promise.all([...new Set(all.map(({ leader }) => leader))].map(ask));
    return found;
  }

  /** Returns the high watermarks of partitions, as their leaders report them; undefined where one is not available. */
  async highWatermarks(partitions: readonly TopicPartition[]): Promise<ReadonlyMap<TopicPartition, Offset>> {
    const { image } = this.#topic;
    const byBroker = new Map<NodeId, TopicPartition[]>();
    for (const each of partitions) {
      const leader = partitionOf(image, each.topicId, each.partition)?.leader ?? NO_LEADER;
      if (leader !== NO_LEADER) byBroker.set(leader, [...(byBroker.get(leader) ?? []), each]);
    }
    const found = new Map<TopicPartition, Offset>();
    const ask = async (leader: NodeId, asked: readonly TopicPartition[]): Promise<void> => {
      for (let at = 0; at < asked.length; at += LAG_ITEMS_MAX) {
        const some = asked.slice(at, at + LAG_ITEMS_MAX);
        const { offsets } = await this.#call(leader, LagService.listHighWatermarks, { partitions: some });
        for (const [index, each] of some.entries()) {
          const offset = offsets[index] ?? -1;
          if (offset >= 0) found.set(each, offset);
        }
      }
    };
    const outcomes = await Promise.allSettled([...byBroker].map(([leader, asked]) => ask(leader, asked)));
    for (const outcome of outcomes) {
      // A broker that does not answer only leaves its offsets out.
      if (outcome.status === 'rejected' && !(outcome.reason instanceof RequestError)) throw outcome.reason;
    }
    return found;
  }

  /**
   * Asks the leader of a partition to count the records of a group.
   *
   * @param readMs time for which the leader may read the log
   * @throws RequestError
   */
  async count(key: SharePartitionKey, stored: StoredRecords, times: CountTimes): Promise<QueueCounts> {
    const leader = partitionOf(this.#topic.image, key.topicId, key.partition)?.leader ?? NO_LEADER;
    const request = { ...key, ...encodeRecords(stored), ...times };
    return await this.#call(leader, ShareCoordinationService.countShareRecords, request, times.readMs + COUNT_MS_MAX);
  }

  async #coordinatorOf(key: SharePartitionKey): Promise<NodeId> {
    return (await this.#topic.coordinatorOf(coordinatorKey(key))).brokerId;
  }

  async #call<Request, Response>(
    brokerId: NodeId,
    method: UnaryMethod<Request, Response>,
    request: Request,
    timeoutMs: number = this.#timeoutMs,
  ): Promise<Response> {
    const channel = this.#channels.to(brokerId);
    if (channel === undefined) throw unavailable(`broker ${brokerId} is not registered now`);
    try {
      return await channel.call(method, request, { timeoutMs });
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      throw unavailable(`the coordinator of the share state did not answer (${error.message})`, error);
    }
  }
}

function decodeState(response: OpenShareStateResponse): OpenedState {
  check(response.errorCode);
  const { stateEpoch, sequence, isUnused } = response;
  const records = decodeRecords(response);
  if (records === undefined)
    throw new RequestError('UNKNOWN_SERVER_ERROR', 'the stored state of a share group is invalid');
  return { stateEpoch, sequence, isUnused, lastLeaderEpoch: response.lastLeader?.leaderEpoch, ...records };
}

function check(errorCode: number): void {
  if (errorCode === NO_ERROR) return;
  const code = errorCodeFromNumber(errorCode);
  throw new RequestError(code, `the coordinator of the share state answered ${code}`);
}

function unavailable(message: string, cause?: unknown): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', message, { cause });
}
