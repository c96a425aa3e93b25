import { randomUuid } from '@moldau/base';
import { ApiService, ConsumerGroupHeartbeatRequest, type GroupAssignment } from '@moldau/proto';
import { MoldauError } from '../../base/errors.ts';
import { byTopic, type PartitionName } from '../../base/partition-name.ts';
import { ConsumerMember } from './consumer-member.ts';
import type { MemberEffect } from './group-member.ts';
import { leaveGroup } from './leave-group.ts';
import { codeOf, errorOf, type MemberProtocol, type MemberRequest, type ProtocolParts } from './member-protocol.ts';

export const LEAVE_EPOCH = -1;
/** Epoch with which a static member leaves. It keeps its partitions until its session ends. */
const STATIC_LEAVE_EPOCH = -2;
const HEARTBEAT_TIMEOUT_MS = 10_000;

/** Member of a group whose coordinator assigns the partitions (KIP-848). */
export class ConsumerProtocol implements MemberProtocol {
  readonly member: ConsumerMember;
  readonly #parts: ProtocolParts;
  #hasJoined = false;
  /** The subscribed topics with their ids, as of the last complete heartbeat. */
  #reported = '';

  constructor(parts: ProtocolParts) {
    this.#parts = parts;
    this.member = new ConsumerMember(randomUuid(parts.source.ports.random));
  }

  get hasJoined(): boolean {
    return this.#hasJoined;
  }

  async send(request: MemberRequest): Promise<readonly MemberEffect[]> {
    if (request.kind === 'beat') return await this.#beat(request.attempt, request.isFull);
    if (request.kind !== 'leave') return [];
    await this.#leave(request.memberId);
    // A member that has joined meanwhile gets the partitions of its old id with its next heartbeat.
    return this.member.state === 'stable' ? this.member.report(this.#parts.source.ports.clock.nowMs()) : [];
  }

  replaceMember(): readonly MemberEffect[] {
    const { random, clock } = this.#parts.source.ports;
    return this.member.replace(randomUuid(random), clock.nowMs());
  }

  async leaveOldCluster(address: string): Promise<void> {
    const { groupId, instanceId } = this.#parts.settings;
    const { memberId } = this.member;
    const request = ConsumerGroupHeartbeatRequest.create({ groupId, memberId, instanceId, memberEpoch: LEAVE_EPOCH });
    await this.#parts.source.standby?.askOldCluster(address, ApiService.consumerGroupHeartbeat, request);
  }

  topicsChanged(): readonly MemberEffect[] {
    const { topics, source } = this.#parts;
    return topics.fingerprint(topics.names) === this.#reported ? [] : this.member.report(source.ports.clock.nowMs());
  }

  async #beat(attempt: number, isFull: boolean): Promise<readonly MemberEffect[]> {
    const { coordinator, source, signal } = this.#parts;
    const { clock, logger } = source.ports;
    const { groupId } = coordinator;
    try {
      const limits = { timeoutMs: HEARTBEAT_TIMEOUT_MS, signal };
      const request = { ...this.#request(isFull), ...this.#parts.report?.() };
      const response = await coordinator.ask(ApiService.consumerGroupHeartbeat, request, codeOf, limits);
      const { assignment, memberEpoch: epoch, heartbeatIntervalMs: intervalMs } = response;
      const error = errorOf(response.errorCode);
      this.#hasJoined = true;
      if (error !== undefined) logger.debug('consumer.heartbeat_refused', { group: groupId, error });
      const assigned = assignment && (await this.#named(assignment));
      const isPartial = assigned?.isPartial === true;
      const of = { error, epoch, intervalMs, assigned: assigned?.partitions, isPartial };
      return this.member.answered(attempt, of, clock.nowMs());
    } catch (error) {
      if (!(error instanceof MoldauError && error.retriable)) throw error;
      logger.debug('consumer.group_unanswered', { group: groupId, code: error.code, message: error.message });
      return this.member.unanswered(attempt, clock.nowMs());
    }
  }

  #request(isFull: boolean): ConsumerGroupHeartbeatRequest {
    const { topics, settings, source } = this.#parts;
    const { groupId, instanceId, maxPollIntervalMs } = settings;
    const { memberId, generation, owned } = this.member;
    const identity = { groupId, memberId, instanceId, memberEpoch: Math.max(generation, 0) };
    if (!isFull) return ConsumerGroupHeartbeatRequest.create(identity);
    this.#reported = topics.fingerprint(topics.names);
    const ownedTopics = byTopic(owned).flatMap(({ topic, partitions }) => {
      const topicId = source.metadata.topic(topic)?.topicId;
      return topicId === undefined ? [] : [{ topicId, partitions }];
    });
    return ConsumerGroupHeartbeatRequest.create({
      ...identity,
      rebalanceTimeoutMs: maxPollIntervalMs,
      subscription: { topics: topics.names, pattern: '' },
      owned: { topics: ownedTopics },
    });
  }

  /** Returns the partitions with the names of their topics. The metadata may not contain a new topic yet. */
  async #named(
    assignment: GroupAssignment,
  ): Promise<{ readonly partitions: readonly PartitionName[]; readonly isPartial: boolean }> {
    const { topics, source, signal } = this.#parts;
    const nameOf = (id: string): string | undefined =>
      topics.names.find((name) => source.metadata.topic(name)?.topicId === id);
    if (assignment.topics.some(({ topicId }) => nameOf(topicId) === undefined)) await topics.look(signal);
    const known = assignment.topics.flatMap(({ topicId, partitions }) => {
      const topic = nameOf(topicId);
      return topic === undefined ? [] : [partitions.map((partition) => ({ topic, partition }))];
    });
    return { partitions: known.flat(), isPartial: known.length < assignment.topics.length };
  }

  async #leave(memberId: string): Promise<void> {
    const { groupId, instanceId, leavesOnClose } = this.#parts.settings;
    const memberEpoch =
      instanceId === '' || (leavesOnClose && this.member.state === 'left') ? LEAVE_EPOCH : STATIC_LEAVE_EPOCH;
    const request = ConsumerGroupHeartbeatRequest.create({ groupId, memberId, instanceId, memberEpoch });
    await leaveGroup(this.#parts, { member: this.member, memberId }, ApiService.consumerGroupHeartbeat, request);
  }
}
