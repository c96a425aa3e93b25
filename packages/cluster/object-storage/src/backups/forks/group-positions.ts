/**
 * Collects the positions of a topic when it is deleted, and stores them again when it is undeleted. Positions are the
 * offsets of consumer groups and the states of share groups.
 */
import {
  Backoff,
  NO_LEADER,
  type NodeId,
  type Offset,
  RequestError,
  sleep,
  splitBySize,
  type TopicId,
} from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import { coordinatorKey, OFFSETS_TOPIC, partitionForKey, SHARE_STATE_TOPIC, sharedEnd } from '@moldau/coordinators';
import {
  type ClusterImage,
  POSITION_OVERHEAD_BYTES,
  shareStateWithin,
  type TopicImage,
  topicByName,
} from '@moldau/metadata';
import {
  type ClosePositionsResponse,
  type GroupPositions,
  KeptOffset,
  KeptShareState,
  TierCoordinationService,
} from '@moldau/proto';
import { manifestName } from '../../coordinator/coordinator-records.ts';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { callCoordinator, partitionsByLeader } from './coordinator-calls.ts';
import type { Look, OpenTransactions } from './open-transactions.ts';

const RETRY = { msMin: 20, msMax: 500 };
/**
 * The most bytes of group offsets and share states that an undelete sends to a coordinator in one request. A group's
 * offsets in one request are written as one batch.
 */
const PAGE_BYTES_MAX = 256 * 1024;
/** How long an undelete retries one request. */
const RESTORE_MS_MAX = 5000;

export interface Closure {
  readonly closureId: number;
  readonly closureMs: number;
}

interface NewTopic {
  readonly name: string;
  readonly topicId: TopicId;
}

export class Positions {
  readonly #coordinator: ActiveCoordinator;
  readonly #channels: BrokerChannels;
  readonly #transactions: OpenTransactions;

  constructor(coordinator: ActiveCoordinator, channels: BrokerChannels, transactions: OpenTransactions) {
    this.#coordinator = coordinator;
    this.#channels = channels;
    this.#transactions = transactions;
  }

  get #image(): ClusterImage {
    return this.#coordinator.context.metadata.image();
  }

  /**
   * Makes the group coordinators reject offset commits for the topics. Returns the last group offsets and share states
   * of each topic, in their order. All their records must be in the bucket.
   *
   * @throws RequestError
   */
  async close(topics: readonly TopicImage[], closure: Closure, deadlineMs: number): Promise<GroupPositions[]> {
    const topicIds = topics.map(({ topicId }) => topicId);
    const look = async (): Promise<Look & { answers: ClosePositionsResponse[] }> => {
      const answers = await this.#insist(deadlineMs, () =>
        [...this.#coordinators()].map(([brokerId, partitions]) => {
          const request = { ...closure, ...partitions, topicIds, metadataOffset: this.#image.offset };
          return callCoordinator(this.#channels, brokerId, TierCoordinationService.closePositions, request);
        }),
      );
      return { answers, open: new Map(answers.flatMap((each) => each.openProducerIds.map((id) => [String(id), id]))) };
    };
    const { answers, isSettled } = await this.#transactions.settle(look, { topics: [OFFSETS_TOPIC], deadlineMs });
    if (!isSettled)
      throw new RequestError('REQUEST_TIMED_OUT', 'a transaction that commits offsets of the topic has not ended');
    return topics.map(({ tierId }, at) => ({
      offsets: answers.flatMap(({ positions }) => positions[at]?.offsets ?? []),
      shareStates: answers
        .flatMap(({ positions }) => positions[at]?.shareStates ?? [])
        .map((state) => this.#withoutLostRecords(tierId, state)),
    }));
  }

  /** Cuts a state that no leader has opened since an unclean election. The undeleted topic's leader could not tell that. */
  #withoutLostRecords(tierId: string, { lastLeader, ...fields }: KeptShareState): KeptShareState {
    const state = { ...fields, lastLeader: undefined };
    const { manifest } =
      this.#coordinator.state.manifests.get(manifestName({ tierId, partition: state.partition })) ?? {};
    return lastLeader === undefined ? state : shareStateWithin(state, sharedEnd(lastLeader, manifest?.epochs ?? []));
  }

  /**
   * Lets groups commit offsets for the topics again. A coordinator that this call does not reach accepts commits again
   * after a timeout.
   */
  async reopen(topicIds: readonly TopicId[], closureId: number): Promise<void> {
    const { reopenPositions } = TierCoordinationService;
    const brokerIds = topicIds.length === 0 ? [] : [...this.#coordinators().keys()];
    await Promise.all(
      brokerIds.map((id) => callCoordinator(this.#channels, id, reopenPositions, { topicIds, closureId })),
    );
  }

  /**
   * Has the coordinators store these group offsets and share states for an undeleted topic. Returns whether the
   * coordinators have accepted all of them.
   *
   * @throws RequestError
   */
  async restore(topic: NewTopic, { offsets, shareStates }: GroupPositions): Promise<boolean> {
    const pages = <Item>(items: readonly Item[], encode: (item: Item) => Uint8Array): Item[][] => [
      ...splitBySize(items, PAGE_BYTES_MAX, (item) => encode(item).length + POSITION_OVERHEAD_BYTES),
    ];
    let isWhole = true;
    for (const page of [
      ...pages(offsets, (each) => KeptOffset.encode(each)).map((part) => ({ offsets: part, shareStates: [] })),
      ...pages(shareStates, (each) => KeptShareState.encode(each)).map((part) => ({ offsets: [], shareStates: part })),
    ]) {
      const answers = await this.#insist(this.#coordinator.context.clock.nowMs() + RESTORE_MS_MAX, () =>
        [...this.#byCoordinator(topic, page)].map(([brokerId, positions]) => {
          const request = { ...topic, positions, metadataOffset: this.#image.offset };
          return callCoordinator(this.#channels, brokerId, TierCoordinationService.restorePositions, request);
        }),
      );
      isWhole &&= answers.every(({ isPartial }) => !isPartial);
    }
    return isWhole;
  }

  #coordinators(): Map<NodeId, { offsetsPartitions: number[]; sharePartitions: number[] }> {
    const [offsets, shares] = [
      partitionsByLeader(this.#image, OFFSETS_TOPIC),
      partitionsByLeader(this.#image, SHARE_STATE_TOPIC),
    ];
    return new Map(
      [...offsets.keys(), ...shares.keys()].map((id) => [
        id,
        { offsetsPartitions: offsets.get(id) ?? [], sharePartitions: shares.get(id) ?? [] },
      ]),
    );
  }

  #byCoordinator({ topicId }: NewTopic, page: GroupPositions): Map<NodeId, GroupPositions> {
    const leaderOf = (topic: string, key: string): NodeId => {
      const { partitions = [] } = topicByName(this.#image, topic) ?? {};
      return partitions[partitionForKey(key, partitions.length)]?.leader ?? NO_LEADER;
    };
    const offsets = Map.groupBy(page.offsets, ({ groupId }) => leaderOf(OFFSETS_TOPIC, groupId));
    const shares = Map.groupBy(page.shareStates, (each) =>
      leaderOf(SHARE_STATE_TOPIC, coordinatorKey({ ...each, topicId })),
    );
    return new Map(
      [...offsets.keys(), ...shares.keys()].map((id) => [
        id,
        { offsets: offsets.get(id) ?? [], shareStates: shares.get(id) ?? [] },
      ]),
    );
  }

  /** Repeats the calls until all succeed in the same attempt, or the deadline passes. @throws RequestError */
  async #insist<Answer>(deadlineMs: number, call: () => Promise<Answer | RequestError>[]): Promise<Answer[]> {
    const { clock, random, timers } = this.#coordinator.context;
    for (const backoff = new Backoff(random, RETRY); ; await sleep(timers, backoff.next())) {
      this.#coordinator.checkReady();
      const answers = await Promise.all(call());
      const failure = answers.find((each) => each instanceof RequestError);
      if (!(failure instanceof RequestError)) return answers as Answer[];
      if (failure.code !== 'COORDINATOR_NOT_AVAILABLE' || clock.nowMs() >= deadlineMs) throw failure;
    }
  }
}

/**
 * Lowers group offsets and share states to the log end offsets `ends` of their partitions. A group whose offset is
 * beyond the log end would skip the next records that are produced.
 */
export function positionsWithin({ offsets, shareStates }: GroupPositions, ends: readonly Offset[]): GroupPositions {
  const endOf = (partition: number): Offset => Math.max(ends[partition] ?? 0, 0);
  return {
    offsets: offsets.map((each) =>
      each.offset > endOf(each.partition) ? { ...each, offset: endOf(each.partition), leaderEpoch: -1 } : each,
    ),
    shareStates: shareStates.map((each) => shareStateWithin(each, endOf(each.partition))),
  };
}
