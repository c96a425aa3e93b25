import { type ErrorCode, errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import { consumerGroupHeartbeat } from '@moldau/kafka-protocol';
import { hasDeposedCoordinator } from '../../checkers/partition-state.ts';
import { LASTING_TOPICS } from '../../world/topics.ts';
import { partitionsIn, toTopicPartitions } from './assigned-partitions.ts';
import type { MemberIdentity } from './coordinator-client.ts';
import { nameOf } from './group-assignors.ts';
import { isCoordinatorCode, type MemberContext } from './group-member.ts';
import type { TopicPartition } from './kafka-cluster.ts';
import { KafkaFetcher } from './kafka-fetcher.ts';
import { MemberCommits } from './member-commits.ts';
import { LEAVING, type MemberBehaviour, ModernMember } from './modern-member.ts';

const WAIT_MS = 200;
const LEAVING_FOR_A_WHILE = -2;
/** Coordinators' clocks may run fast by this share. */
const CLOCK_TOLERANCE = 0.03;
const BEHAVIOUR: MemberBehaviour = { restMsMax: 300, slow: 0.02, leave: 0.01, vanish: 0.01 };
/** Share of revocations without a last commit, and of those after which a commit with the old epoch arrives late. */
const SKIPPED_COMMIT_SHARE = 0.3;
const ZOMBIE = 0.6;
/** Share of heartbeats that repeat everything although nothing has changed. */
const FULL = 0.1;
const ASSIGNORS = ['uniform', 'range', null] as const;
/** Errors after which the member joins again. Kafka's consumer ends with the last two, and its supervisor restarts it. */
const REJOIN_CODES: readonly ErrorCode[] = [
  'UNKNOWN_MEMBER_ID',
  'FENCED_MEMBER_EPOCH',
  'FENCED_INSTANCE_ID',
  'UNRELEASED_INSTANCE_ID',
];

type Commitment = ReturnType<MemberCommits['remember']>;

/**
 * One run of a member with `group.protocol=consumer` (KIP-848). It sends heartbeats, reads what the coordinator assigns,
 * and gives up what the coordinator takes away.
 */
export class AssignedMember extends ModernMember {
  readonly #fetcher: KafkaFetcher;
  readonly #commits: MemberCommits;
  readonly #assignor: (typeof ASSIGNORS)[number];
  /** Partitions that the member has, including those that it still has to give up. */
  readonly #owned = new Map<string, TopicPartition>();
  /** Names of the partitions that the coordinator has assigned. */
  #assigned: ReadonlySet<string> = new Set();
  /** Partitions in the last answered heartbeat; undefined if the next one must contain everything. */
  #reported: string | undefined;
  #commitMs = 0;
  /** True time since which the coordinator may be waiting for the member to give up partitions. */
  #dutySinceMs: number | undefined;
  #late: Commitment | undefined;

  constructor(surroundings: MemberContext, name: string) {
    super(surroundings, BEHAVIOUR);
    const { world, random, plan } = surroundings;
    this.#fetcher = new KafkaFetcher(world, this.cluster);
    this.#commits = new MemberCommits(world, this.coordinator, plan.group, name);
    this.#assignor = ASSIGNORS[Math.floor(random.between(0, ASSIGNORS.length))] ?? null;
  }

  get owned(): Iterable<string> {
    return this.#owned.keys();
  }

  /** What the member has not read and committed yet; undefined if it has everything. */
  get complaint(): string | undefined {
    if (this.epoch === 0 || this.#reported === undefined) return 'is not in the group';
    for (const [name, at] of this.#owned) {
      const end = this.world.ghost.end(at);
      const offset = this.#fetcher.position(name)?.offset ?? -1;
      if (end === undefined || (offset >= end && this.#commits.keptOffset(name) === offset)) continue;
      return `is at ${offset} of ${name}, which ends at ${end}`;
    }
    return undefined;
  }

  get #identity(): MemberIdentity {
    return { memberId: this.memberId, instanceId: this.plan.instanceId, generation: this.epoch };
  }

  protected async turn(): Promise<void> {
    const { clock } = this.ports;
    if (clock.nowMs() >= this.beatMs) await this.#beat();
    if (this.epoch === 0) return;
    await this.#giveUp();
    await this.#resume();
    await this.#fetcher.poll(WAIT_MS);
    if (clock.nowMs() >= this.#commitMs) {
      this.#commitMs = clock.nowMs() + this.plan.commitMs;
      await this.#commit();
    }
    // After a silence, the member does not know yet whether it is still in the group.
    await this.stray(() => this.#commit());
  }

  protected linkLost(): void {
    this.#reported = undefined;
  }

  /** @throws LinkLost */
  async #commit(): Promise<void> {
    this.#hear(await this.#commits.commit(this.#identity, this.#fetcher.positions));
  }

  /** @throws LinkLost */
  async #beat(): Promise<void> {
    const { group, instanceId, rebalanceTimeoutMs } = this.plan;
    const sentMs = this.world.nowMs;
    this.#dutySinceMs ??= sentMs;
    this.world.ghost.groupSeen({
      kind: 'heartbeat',
      group,
      memberId: this.memberId,
      partitions: [...this.#owned.keys()],
      untilMs: sentMs + rebalanceTimeoutMs * (1 - CLOCK_TOLERANCE),
    });
    const mayBeStale = hasDeposedCoordinator(this.world.watch.observation);
    const owned = [...this.#owned.keys()].sort().join();
    const isJoin = this.epoch === 0;
    const isFull = isJoin || this.#reported === undefined || this.random.chance(FULL);
    const response = await this.coordinator.ask(consumerGroupHeartbeat, {
      groupId: group,
      memberId: this.memberId,
      memberEpoch: this.epoch,
      instanceId,
      ...(isFull && {
        rebalanceTimeoutMs,
        subscribedTopicNames: LASTING_TOPICS,
        serverAssignor: this.#assignor,
      }),
      topicPartitions:
        isFull || owned !== this.#reported ? toTopicPartitions(this.cluster, this.#owned.values()) : null,
    });
    if (response.errorCode !== NO_ERROR) {
      this.#hear(errorCodeFromNumber(response.errorCode));
      return;
    }
    this.beatMs = this.ports.clock.nowMs() + this.plan.heartbeatMs;
    this.#reported = owned;
    if (response.memberEpoch > this.epoch) this.world.coverage.memberEpochs++;
    this.epoch = response.memberEpoch;
    if (response.assignment !== null) {
      const assigned = partitionsIn(this.cluster, response.assignment.topicPartitions);
      this.#assigned = new Set(assigned.map(nameOf));
      for (const at of assigned) this.#owned.set(nameOf(at), at);
    }
    // After a repeated join, the coordinator may wait for the release of partitions from a response that was lost.
    if (this.#lost.length === 0 && !isJoin) this.#dutySinceMs = undefined;
    // The response of a deposed coordinator does not prolong the session at its successor.
    if (!mayBeStale) this.#noteOwned(sentMs);
    if (this.#late !== undefined && this.#late.from.generation < this.epoch) {
      this.#commits.commitLate(this.#late);
      this.#late = undefined;
    }
  }

  get #lost(): string[] {
    return [...this.#owned.keys()].filter((name) => !this.#assigned.has(name));
  }

  #noteOwned(sentMs: number): void {
    const { group, sessionTimeoutMs, rebalanceTimeoutMs } = this.plan;
    const sessionEndMs = sentMs + sessionTimeoutMs * (1 - CLOCK_TOLERANCE);
    const dutyEndMs = (this.#dutySinceMs ?? sentMs) + rebalanceTimeoutMs * (1 - CLOCK_TOLERANCE);
    this.world.ghost.groupSeen({
      kind: 'owns',
      group,
      memberId: this.memberId,
      epoch: this.epoch,
      partitions: [...this.#owned.keys()],
      atMs: this.world.nowMs,
      untilMs: this.#dutySinceMs === undefined ? sessionEndMs : Math.min(sessionEndMs, dutyEndMs),
    });
  }

  /** Gives up the partitions that the coordinator has taken away, and reports it at once. @throws LinkLost */
  async #giveUp(): Promise<void> {
    const lost = this.#lost;
    if (lost.length === 0) return;
    if (this.random.chance(ZOMBIE)) this.#late = this.#commits.remember(this.#identity, this.#fetcher.positions);
    if (!this.random.chance(SKIPPED_COMMIT_SHARE)) await this.#commit();
    this.#revoke(lost);
    this.beatMs = 0;
  }

  /** Starts reading new partitions at their committed offsets. @throws LinkLost */
  async #resume(): Promise<void> {
    const added = [...this.#owned].filter(([name]) => this.#fetcher.position(name) === undefined).map(([, at]) => at);
    if (added.length === 0) return;
    const committed = await this.#commits.fetch(added);
    if (typeof committed === 'string') {
      this.#hear(committed);
      return;
    }
    for (const { offset, epoch, ...at } of committed) this.#fetcher.add(at, offset < 0 ? undefined : offset, epoch);
  }

  /** @throws Error for an unexpected error code */
  #hear(code: ErrorCode | undefined): void {
    if (code === undefined) return;
    if (isCoordinatorCode(code)) this.#reported = undefined;
    if (REJOIN_CODES.includes(code)) this.#joinAgain();
    else if (code === 'STALE_MEMBER_EPOCH') this.beatMs = 0;
    else this.retryAfter(code);
  }

  #joinAgain(): void {
    this.#revoke([...this.#owned.keys()]);
    this.#assigned = new Set();
    this.#reported = undefined;
    this.epoch = 0;
    this.beatMs = 0;
  }

  protected async leave(): Promise<void> {
    const { group, instanceId } = this.plan;
    const memberId = this.memberId;
    const isBack = instanceId !== null && !this.orders.isOver;
    this.startAnew();
    // An error means that the coordinator has moved, or that the member is gone already.
    await this.coordinator.ask(consumerGroupHeartbeat, {
      groupId: group,
      memberId,
      memberEpoch: isBack ? LEAVING_FOR_A_WHILE : LEAVING,
      instanceId,
    });
  }

  protected dropAll(): void {
    this.#joinAgain();
    this.#dutySinceMs = undefined;
  }

  #revoke(partitions: readonly string[]): void {
    if (partitions.length === 0) return;
    this.world.ghost.groupSeen({ kind: 'let-go', group: this.plan.group, memberId: this.memberId, partitions });
    for (const name of partitions) {
      this.#owned.delete(name);
      this.#fetcher.drop(name);
    }
  }
}
