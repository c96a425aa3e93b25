import { type ErrorCode, errorCodeFromNumber, isRetriable, NO_ERROR } from '@moldau/base';
import { shareGroupHeartbeat } from '@moldau/kafka-protocol';
import { LASTING_TOPICS } from '../../world/topics.ts';
import { partitionsIn } from './assigned-partitions.ts';
import { nameOf } from './group-assignors.ts';
import type { MemberContext } from './group-member.ts';
import type { TopicPartition } from './kafka-cluster.ts';
import type { KafkaLink } from './kafka-link.ts';
import { LEAVING, type MemberBehaviour, ModernMember } from './modern-member.ts';
import type { ShareProgress } from './share-progress.ts';
import {
  type Acknowledgements,
  type AcknowledgeType,
  isSame,
  type SharedFetch,
  type SharedPartition,
  ShareSession,
} from './share-session.ts';

const WAIT_MS = 200;
const RECORDS_MIN = 3;
const RECORDS_MAX = 40;
/** Records per fetch when the load is over, so that the rest does not take long. */
const RECORDS_AT_END = 500;
const BEHAVIOUR: MemberBehaviour = { restMsMax: 200, slow: 0.04, leave: 0.01, vanish: 0.02 };
/** Shares of the records that are released, rejected, and left until their locks end. All others are accepted. */
const RELEASE = 0.1;
const REJECT = 0.03;
const IGNORE = 0.05;
/** Share of acknowledgements that are sent with the next fetch, as Kafka's consumer does. */
const WITH_FETCH = 0.5;
/** The acknowledgement has no effect, now or later. */
const REJECTIONS: readonly ErrorCode[] = ['INVALID_RECORD_STATE'];
/** The partition has another leader. */
const MOVED: readonly ErrorCode[] = ['NOT_LEADER_OR_FOLLOWER', 'FENCED_LEADER_EPOCH', 'UNKNOWN_TOPIC_ID'];

/** One run of a member of a share group (KIP-932). */
export class ShareMember extends ModernMember {
  readonly #progress: ShareProgress;
  readonly #recordsMax: number;
  readonly #sessions = new Map<KafkaLink, ShareSession>();
  readonly #assigned = new Map<string, TopicPartition>();
  /** What the member will do with the records that it received on each connection. */
  readonly #pending = new Map<KafkaLink, readonly Acknowledgements[]>();
  /** Acknowledgements that were sent and are not answered yet. */
  #unanswered: readonly Acknowledgements[] = [];
  #isStale = true;

  constructor(surroundings: MemberContext, progress: ShareProgress) {
    super(surroundings, BEHAVIOUR);
    this.#progress = progress;
    this.#recordsMax = Math.round(this.random.between(RECORDS_MIN, RECORDS_MAX));
  }

  get owned(): Iterable<string> {
    return this.#assigned.keys();
  }

  /** What the group has not acknowledged yet; undefined if it has everything. */
  get complaint(): string | undefined {
    if (this.epoch === 0) return 'is not in the group';
    for (const [name, at] of this.#assigned) {
      const offset = this.#progress.missing(at);
      if (offset !== undefined) return `and others have not acknowledged ${offset} of ${name}`;
    }
    return undefined;
  }

  /**
   * Also called when the member's process was killed. Without a response, acknowledged records may be done. If they are
   * not, they are delivered again.
   */
  linkLost(): void {
    for (const each of this.#unanswered) this.#mayBeDone(each);
    this.#unanswered = [];
    this.#isStale = true;
  }

  protected async turn(): Promise<void> {
    if (this.#isStale) this.#isStale = !(await this.cluster.refresh(LASTING_TOPICS));
    if (this.ports.clock.nowMs() >= this.beatMs) await this.#beat();
    const byLink = new Map<KafkaLink, TopicPartition[]>();
    for (const at of this.#assigned.values()) {
      const leader = this.cluster.leader(at.topic, at.partition);
      if (leader === undefined) this.#isStale = true;
      else byLink.set(leader.link, [...(byLink.get(leader.link) ?? []), at]);
    }
    for (const [link, partitions] of byLink) {
      if (this.epoch === 0) return;
      await this.#fetch(link, partitions);
      await this.stray();
      if (!this.random.chance(WITH_FETCH)) await this.#acknowledge(link);
    }
  }

  /** @throws LinkLost */
  async #beat(): Promise<void> {
    const { group } = this.plan;
    const response = await this.coordinator.ask(shareGroupHeartbeat, {
      groupId: group,
      memberId: this.memberId,
      memberEpoch: this.epoch,
      subscribedTopicNames: this.epoch === 0 ? LASTING_TOPICS : null,
    });
    if (response.errorCode !== NO_ERROR) {
      const code = errorCodeFromNumber(response.errorCode);
      if (code === 'UNKNOWN_MEMBER_ID' || code === 'FENCED_MEMBER_EPOCH') this.epoch = 0;
      else this.retryAfter(code);
      return;
    }
    this.beatMs = this.ports.clock.nowMs() + this.plan.heartbeatMs;
    this.epoch = response.memberEpoch;
    const atMs = this.world.nowMs;
    const told = { group, memberId: this.memberId, epoch: this.epoch, partitions: [], atMs, untilMs: atMs };
    this.world.ghost.groupSeen({ kind: 'owns', ...told });
    if (response.assignment === null) return;
    const assigned = partitionsIn(this.cluster, response.assignment.topicPartitions);
    this.#assigned.clear();
    for (const at of assigned) this.#assigned.set(nameOf(at), at);
  }

  /** @throws LinkLost */
  async #fetch(link: KafkaLink, partitions: readonly TopicPartition[]): Promise<void> {
    const known = this.#sessions.get(link);
    const session = known ?? new ShareSession(link, { groupId: this.plan.group, memberId: this.memberId });
    this.#sessions.set(link, session);
    const wanted = partitions.map(({ topic, partition }) => ({ topicId: this.cluster.topicId(topic), partition }));
    const carried = this.#takePending(link);
    const asked = this.world.ghost.groups.now;
    const recordsMax = this.orders.loading ? this.#recordsMax : RECORDS_AT_END;
    const of = { waitMs: WAIT_MS, recordsMax, isExact: this.random.chance(0.5) };
    const answered = await this.#answerTo(carried, session.fetch(wanted, carried, of));
    const received: Acknowledgements[] = [];
    for (const each of answered) {
      const sent = carried.find((other) => isSame(other, each));
      if (sent !== undefined) this.#settle(sent, each.told.acknowledgeErrorCode);
      const records = this.#receive(each, asked);
      if (records.length > 0) received.push({ topicId: each.topicId, partition: each.partition, records });
    }
    this.#pending.set(link, received);
  }

  /** When a session has ended, so have the locks of its records. */
  #takePending(link: KafkaLink): readonly Acknowledgements[] {
    const pending = this.#pending.get(link) ?? [];
    this.#pending.delete(link);
    return this.#sessions.get(link)?.isOpen === true ? pending : [];
  }

  /** Returns what the member will do with the records that it has acquired. */
  #receive({ told, ...of }: SharedFetch, asked: number): Acknowledgements['records'] {
    if (told.errorCode !== NO_ERROR) {
      const code = errorCodeFromNumber(told.errorCode);
      this.#isStale = true;
      if (!isRetriable(code) && !MOVED.includes(code)) throw new Error(`unexpected ShareFetch error ${code}`);
      return [];
    }
    const at = this.#placeOf(of);
    const records = told.acquiredRecords.flatMap(({ firstOffset, lastOffset, deliveryCount }) =>
      Array.from({ length: lastOffset - firstOffset + 1 }, (_, index) => {
        return { offset: firstOffset + index, deliveryCount };
      }),
    );
    if (records.length === 0) return [];
    const { group } = this.plan;
    this.world.ghost.groupSeen({ kind: 'delivered', group, partition: nameOf(at), asked, records });
    for (const { offset } of records) this.#progress.delivered(at, offset);
    return records.flatMap((record) => {
      const type = this.#decide();
      return type === undefined ? [] : [{ ...record, type }];
    });
  }

  #decide(): AcknowledgeType | undefined {
    if (!this.orders.loading) return 'accept';
    if (this.random.chance(IGNORE)) return undefined;
    if (this.random.chance(RELEASE)) return 'release';
    return this.random.chance(REJECT) ? 'reject' : 'accept';
  }

  /** @throws LinkLost */
  async #acknowledge(link: KafkaLink): Promise<void> {
    const session = this.#sessions.get(link);
    const acknowledged = this.#takePending(link);
    if (session === undefined || acknowledged.length === 0) return;
    const answered = await this.#answerTo(acknowledged, session.acknowledge(acknowledged));
    for (const { errorCode, ...of } of answered ?? []) {
      const sent = acknowledged.find((each) => isSame(each, of));
      if (sent !== undefined) this.#settle(sent, errorCode);
    }
  }

  /** @throws LinkLost */
  async #answerTo<T>(acknowledged: readonly Acknowledgements[], pending: Promise<T>): Promise<T> {
    this.#unanswered = acknowledged;
    const response = await pending;
    this.#unanswered = [];
    return response;
  }

  #mayBeDone({ records, ...of }: Acknowledgements): void {
    for (const { offset, type } of records) if (type !== 'release') this.#progress.done(this.#placeOf(of), offset);
  }

  #settle(sent: Acknowledgements, errorCode: number): void {
    const code = errorCodeFromNumber(errorCode);
    if (REJECTIONS.includes(code)) return;
    this.#mayBeDone(sent);
    if (errorCode !== NO_ERROR) {
      if (MOVED.includes(code)) this.#isStale = true;
      else if (!isRetriable(code)) throw new Error(`unexpected error ${code} of an acknowledgement`);
      return;
    }
    const { ghost, coverage } = this.world;
    const { records } = sent;
    const of = { group: this.plan.group, partition: nameOf(this.#placeOf(sent)) };
    const released = records.filter(({ type }) => type === 'release');
    const done = records.filter(({ type }) => type !== 'release');
    if (released.length > 0) ghost.groupSeen({ kind: 'confirmed', ...of, outcome: 'released', records: released });
    if (done.length > 0) ghost.groupSeen({ kind: 'confirmed', ...of, outcome: 'done', records: done });
    coverage.sharedRecords += done.length;
  }

  #placeOf({ topicId, partition }: SharedPartition): TopicPartition {
    return { topic: this.cluster.topicOfId(topicId) ?? '', partition };
  }

  protected async leave(): Promise<void> {
    const sessions = [...this.#sessions.values()];
    const memberId = this.memberId;
    this.startAnew();
    for (const session of sessions) await session.end();
    // An error means that the coordinator has moved, or that the member is gone already.
    await this.coordinator.ask(shareGroupHeartbeat, { groupId: this.plan.group, memberId, memberEpoch: LEAVING });
  }

  protected dropAll(): void {
    this.#pending.clear();
    this.#assigned.clear();
    this.#sessions.clear();
  }
}
