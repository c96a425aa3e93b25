import { type ErrorCode, errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import {
  type Api,
  findCoordinator,
  heartbeat,
  joinGroup,
  leaveGroup,
  offsetCommit,
  offsetFetch,
  type RequestInput,
  type ResponseOf,
  syncGroup,
  txnOffsetCommit,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import type { ProducerName } from '../../ghost/transaction-history.ts';
import { sleep } from '../client-machine.ts';
import { nameOf } from './group-assignors.ts';
import type { KafkaCluster, TopicPartition } from './kafka-cluster.ts';
import { type KafkaLink, LinkLost } from './kafka-link.ts';

const TIMEOUT_MS = 2_000;
/** Extra time to wait for a join beyond the rebalance timeout, as Kafka's own consumer does. */
const JOIN_GRACE_MS = 5_000;
const RETRY_MS = 100;
const PROTOCOL_TYPE = 'consumer';
/** First versions in which a request has a certain field. */
const KEYS_FROM = 4;
const MEMBERS_FROM = 3;
const STATIC_JOIN_FROM = 5;
const STATIC_SYNC_FROM = 3;
const STATIC_HEARTBEAT_FROM = 3;
const STATIC_COMMIT_FROM = 7;
const GROUPS_FROM = 8;
/** The last version of OffsetCommit and OffsetFetch that identifies topics by name. */
const BY_NAME_MAX = 9;

/** First version of TxnOffsetCommit that adds the group to the transaction (KIP-890). */
const ADDING_FROM = 5;

/** The identity under which a member sends requests. */
export interface MemberIdentity {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly generation: number;
}

export interface CommitEntry extends TopicPartition {
  readonly commitId: string;
  readonly offset: number;
  readonly epoch: number;
}

export interface CommittedEntry extends TopicPartition {
  readonly offset: number;
  readonly epoch: number;
  readonly commitId: string;
}

export interface GroupTimes {
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
}

/**
 * A member's requests to its group coordinator, on a connection of their own: a pending join blocks all later requests.
 */
export class CoordinatorClient {
  readonly #cluster: KafkaCluster;
  /** The member's metadata of topics. */
  readonly #topics: KafkaCluster;
  readonly #group: string;
  #link: KafkaLink | undefined;

  constructor(cluster: KafkaCluster, topics: KafkaCluster, group: string) {
    this.#cluster = cluster;
    this.#topics = topics;
    this.#group = group;
  }

  /** Forgets the coordinator: it has moved, or there is none. */
  forget(): void {
    this.#link = undefined;
  }

  close(): void {
    this.#cluster.close();
  }

  /** Sends a request that has the same fields in all versions. */
  ask<A extends Api>(api: A, request: RequestInput<A>): Promise<ResponseOf<A>> {
    return this.#ask((link) => link.ask(api, () => request, { timeoutMs: TIMEOUT_MS }));
  }

  join(
    { memberId, instanceId }: MemberIdentity,
    protocol: { readonly name: string; readonly metadata: Uint8Array },
    times: GroupTimes,
  ): Promise<ResponseOf<typeof joinGroup>> {
    const timeoutMs = times.rebalanceTimeoutMs + JOIN_GRACE_MS;
    return this.#ask((link) =>
      link.ask(
        joinGroup,
        (version) => ({
          groupId: this.#group,
          ...times,
          memberId,
          protocolType: PROTOCOL_TYPE,
          protocols: [protocol],
          ...(version >= STATIC_JOIN_FROM && { groupInstanceId: instanceId }),
        }),
        { timeoutMs, ...from(STATIC_JOIN_FROM, instanceId) },
      ),
    );
  }

  sync(
    { memberId, instanceId, generation }: MemberIdentity,
    protocolName: string,
    assignments: readonly { readonly memberId: string; readonly assignment: Uint8Array }[],
    { rebalanceTimeoutMs }: GroupTimes,
  ): Promise<ResponseOf<typeof syncGroup>> {
    return this.#ask((link) =>
      link.ask(
        syncGroup,
        (version) => ({
          groupId: this.#group,
          generationId: generation,
          memberId,
          protocolType: PROTOCOL_TYPE,
          protocolName,
          assignments,
          ...(version >= STATIC_SYNC_FROM && { groupInstanceId: instanceId }),
        }),
        { timeoutMs: rebalanceTimeoutMs + JOIN_GRACE_MS, ...from(STATIC_SYNC_FROM, instanceId) },
      ),
    );
  }

  async heartbeat({ memberId, instanceId, generation }: MemberIdentity): Promise<ErrorCode | undefined> {
    const { errorCode } = await this.#ask((link) =>
      link.ask(
        heartbeat,
        (version) => ({
          groupId: this.#group,
          generationId: generation,
          memberId,
          ...(version >= STATIC_HEARTBEAT_FROM && { groupInstanceId: instanceId }),
        }),
        { timeoutMs: TIMEOUT_MS, ...from(STATIC_HEARTBEAT_FROM, instanceId) },
      ),
    );
    return codeOf(errorCode);
  }

  async leave({ memberId, instanceId }: MemberIdentity): Promise<void> {
    await this.#ask((link) =>
      link.ask(
        leaveGroup,
        (version) => ({
          groupId: this.#group,
          ...(version >= MEMBERS_FROM ? { members: [{ memberId, groupInstanceId: instanceId }] } : { memberId }),
        }),
        { timeoutMs: TIMEOUT_MS },
      ),
    );
  }

  /** Returns the outcomes in the order of the entries; undefined if the offset was committed. */
  async commit(
    { memberId, instanceId, generation }: MemberIdentity,
    entries: readonly CommitEntry[],
  ): Promise<readonly (ErrorCode | undefined)[]> {
    const topics = [...byTopic(entries)].map(([name, all]) => ({
      name,
      topicId: this.#topics.topicId(name),
      partitions: all.map(({ partition, offset, epoch, commitId }) => ({
        partitionIndex: partition,
        committedOffset: offset,
        committedLeaderEpoch: epoch,
        committedMetadata: commitId,
      })),
    }));
    const response = await this.#ask((link) =>
      link.ask(
        offsetCommit,
        (version) => ({
          groupId: this.#group,
          generationIdOrMemberEpoch: generation,
          memberId,
          topics,
          ...(version >= STATIC_COMMIT_FROM && { groupInstanceId: instanceId }),
        }),
        { timeoutMs: TIMEOUT_MS, ...from(STATIC_COMMIT_FROM, instanceId), ...this.#limited(topics) },
      ),
    );
    const outcomes = new Map<string, ErrorCode | undefined>();
    for (const [at, { partitions }] of response.topics.entries()) {
      const topic = topics[at]?.name ?? '';
      for (const told of partitions)
        outcomes.set(nameOf({ topic, partition: told.partitionIndex }), codeOf(told.errorCode));
    }
    return entries.map((entry) => {
      if (!outcomes.has(nameOf(entry))) throw new Error(`OffsetCommit has no response for ${nameOf(entry)}`);
      return outcomes.get(nameOf(entry));
    });
  }

  /** Commits an offset that takes effect with the transaction. Returns the error code, or 0. */
  async commitInTransaction(
    producer: ProducerName & { readonly transactionalId: string },
    { topic, partition, offset }: TopicPartition & { readonly offset: number },
    isOld: boolean,
  ): Promise<number> {
    const entry = { partitionIndex: partition, committedOffset: offset, committedMetadata: '' };
    // Version 5 is the only one for clients with the new protocol that need not know topic ids.
    const version = isOld ? { versionMax: ADDING_FROM - 1 } : { versionMin: ADDING_FROM, versionMax: ADDING_FROM };
    const response = await this.#ask((link) =>
      link.ask(
        txnOffsetCommit,
        () => ({ ...producer, groupId: this.#group, topics: [{ name: topic, partitions: [entry] }] }),
        { timeoutMs: TIMEOUT_MS, ...version },
      ),
    );
    return response.topics[0]?.partitions[0]?.errorCode ?? NO_ERROR;
  }

  /** Returns the committed offsets, or an error code if the request failed for the whole group. */
  async committed(wanted: readonly TopicPartition[]): Promise<ErrorCode | readonly CommittedEntry[]> {
    const topics = [...byTopic(wanted)].map(([name, all]) => ({
      name,
      topicId: this.#topics.topicId(name),
      partitionIndexes: all.map(({ partition }) => partition),
    }));
    const response = await this.#ask((link) =>
      link.ask(
        offsetFetch,
        (version) =>
          version >= GROUPS_FROM
            ? { groups: [{ groupId: this.#group, topics }], requireStable: true }
            : {
                groupId: this.#group,
                topics: topics.map(({ name, partitionIndexes }) => ({ name, partitionIndexes })),
              },
        { timeoutMs: TIMEOUT_MS, ...this.#limited(topics) },
      ),
    );
    const of = response.groups[0] ?? response;
    const error = codeOf(of.errorCode) ?? of.topics.flatMap(({ partitions }) => partitions.map(codeIn)).find(Boolean);
    if (error !== undefined) return error;
    return of.topics.flatMap(({ partitions }, at) =>
      partitions.map(({ partitionIndex, committedOffset, committedLeaderEpoch, metadata }) => ({
        topic: topics[at]?.name ?? '',
        partition: partitionIndex,
        offset: committedOffset,
        epoch: committedLeaderEpoch,
        commitId: metadata ?? '',
      })),
    );
  }

  #limited(topics: readonly { readonly topicId: string }[]): { readonly versionMax?: number } {
    return topics.some(({ topicId }) => topicId === ZERO_UUID) ? { versionMax: BY_NAME_MAX } : {};
  }

  async #ask<T>(ask: (link: KafkaLink) => Promise<T>): Promise<T> {
    if (this.#link === undefined || this.#link.isLost) this.#link = await this.#find();
    return ask(this.#link);
  }

  /** @throws LinkLost if no coordinator is available now */
  async #find(): Promise<KafkaLink> {
    const response = await this.#cluster
      .any()
      .ask(
        findCoordinator,
        (version) => (version >= KEYS_FROM ? { coordinatorKeys: [this.#group] } : { key: this.#group }),
        { timeoutMs: TIMEOUT_MS },
      );
    const found = response.coordinators[0] ?? response;
    if (found.errorCode === NO_ERROR) return this.#cluster.link(this.#cluster.meet(found));
    const code = errorCodeFromNumber(found.errorCode);
    if (code !== 'COORDINATOR_NOT_AVAILABLE') throw new Error(`unexpected FindCoordinator error ${code}`);
    await sleep(this.#cluster.ports, RETRY_MS);
    throw new LinkLost('the group has no coordinator');
  }
}

/** A static member needs a version whose request has a field for its group instance id. */
function from(versionMin: number, instanceId: string | null): { readonly versionMin?: number } {
  return instanceId === null ? {} : { versionMin };
}

function codeIn({ errorCode }: { readonly errorCode: number }): ErrorCode | undefined {
  return codeOf(errorCode);
}

function codeOf(errorCode: number): ErrorCode | undefined {
  return errorCode === NO_ERROR ? undefined : errorCodeFromNumber(errorCode);
}

function byTopic<T extends TopicPartition>(entries: readonly T[]): Map<string, T[]> {
  const topics = new Map<string, T[]>();
  for (const entry of entries) topics.set(entry.topic, [...(topics.get(entry.topic) ?? []), entry]);
  return topics;
}
