import {
  assert,
  type ErrorCode,
  type LeaderEpoch,
  NO_LEADER,
  type NodeId,
  type Offset,
  type PartitionId,
  type TopicId,
} from '@moldau/base';
import { type AppendResult, NO_PRODUCERS, type PartitionLog, type TransactionEnd } from '@moldau/log';
import {
  countCopies,
  firstProducerIdOf,
  hasReplica,
  type InSyncMinimum,
  isReplicaOffline,
  type MirrorPoints,
  markedStableOffset,
  meetsMinimum,
  type PartitionState,
  type TopicConfig,
} from '@moldau/metadata';
import type { Accepted, Push, StartAt } from '@moldau/proto';
import { batchEndOffset, type RecordBatches } from '@moldau/records';
import type { TurnTask } from '../turn.ts';
import { AckQueue, type WaitingAck } from './ack-queue.ts';
import { AwaitedRetries } from './awaited-retries.ts';
import type { TopicCounters } from './counters.ts';
import type { FollowerLog } from './divergence.ts';
import { FirstBatch } from './first-batch.ts';
import { History } from './history.ts';
import { cutLineage, inheritLineage } from './lineage.ts';
import type { PartitionContext } from './partition-context.ts';
import { PartitionLeader } from './partition-leader.ts';
import { dropTail } from './removed-tail.ts';
import { SubscriberHolds, TombstoneHold, type TombstoneReader } from './tombstone-hold.ts';
import { WaitingReads } from './waiting-reads.ts';

// One replica on this broker, and the only writer of its log. Its role follows the applied metadata:
//
//   idle ──lead──> leader(epoch) ──follow──> follower(leader, epoch) ──lead──> leader(epoch + n)
//     any ──recover──> idle        (elected, but its log must first agree with the bucket)
//     any ──step down──> idle      (no leader, registration void, replica moved away, or directory failed)
//
// A change of role keeps only the log. All waiting requests are answered with NOT_LEADER_OR_FOLLOWER.

/** A waiting produce request with acks=all. Its stream takes the response. */
export interface ProduceWait extends WaitingAck {
  readonly baseOffset: Offset;
  readonly answerTo: { produced(wait: ProduceWait, partition: Partition, error: ErrorCode | undefined): void };
}

/** A request to delete records that waits for the low watermark. */
export interface DeletionWait extends WaitingAck {
  /** All replicas begin at this offset or above. */
  deleted(lowWatermark: Offset): void;
  failed(error: ErrorCode): void;
}

/**
 * The subscription of a follower or a consumer. It is called at the end of a turn that may have brought more to send.
 */
export interface PartitionReader extends TombstoneReader {
  /** The log end offset, the log start offset, the high watermark or the mark of a copy has moved. */
  moved(): void;
  /** The leader epoch in which this replica led or followed has ended. */
  leadershipEnded(): void;
}

export type PartitionRole =
  | { readonly kind: 'idle' }
  | { readonly kind: 'leader'; readonly state: PartitionLeader }
  | { readonly kind: 'follower'; readonly leader: NodeId; readonly leaderEpoch: LeaderEpoch };

/** The replicas that a consumer may read from. */
export type ReadFrom = 'leader' | 'any replica';

/** The time in which a new leader usually opens its manifest, and so learns the leader epochs before its local log. */
const OPENING_MS = 2000;
const IDLE: PartitionRole = { kind: 'idle' };
/** Every client sends the batch again after this error. The deletion may still fail. */
const CLOSED: AppendResult = {
  kind: 'rejected',
  code: 'NOT_ENOUGH_REPLICAS',
  message: 'the topic is being deleted; nothing was appended',
};

export class Partition implements TurnTask {
  queued = false;
  /** While its topic is being deleted, the partition rejects batches: an undelete would lack them. */
  closure: { readonly id: number } | undefined;
  /** The leader epoch of the last removal of a tail for which the log was checked. */
  checkedRemovalEpoch: LeaderEpoch = -1;
  /** The second log that a follower fills when it cannot continue its own. It serves nobody until it replaces that. */
  newCopy: PartitionLog | undefined;
  /** An operator has asked for a new copy, which has not begun yet. */
  wantsNewCopy = false;
  /** The metadata names another leader, and this replica keeps its role and state for a moment: see handovers.ts. */
  isHandingOver = false;
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly topic: string;
  readonly log: PartitionLog;
  readonly history: History;
  readonly firstBatch: FirstBatch;
  readonly counters: TopicCounters;
  readonly acks: AckQueue<ProduceWait> = new AckQueue();
  readonly deletions: AckQueue<DeletionWait> = new AckQueue();
  readonly #context: PartitionContext;
  /** The sets are made for their first reader. Most replicas are followers and have none. */
  #followers: Set<PartitionReader> | undefined;
  #consumers: Set<PartitionReader> | undefined;
  #subscriberHolds: SubscriberHolds | undefined;
  /** Made for the first read by key. */
  #reads: WaitingReads | undefined;
  #state: PartitionState;
  #config: TopicConfig;
  #awaitedRetries: AwaitedRetries | undefined;
  #role: PartitionRole = IDLE;
  #ledSinceMs = 0;
  #tierId = '';
  #isRecoveringFromBucket = false;
  #broadcastEnd: Offset = 0;
  #broadcastStart: Offset = 0;
  #broadcastRound = 0;
  #tombstoneHold: TombstoneHold | undefined;
  /** The result of {@link markedOffset} for these points. */
  #marked: { readonly points: MirrorPoints; readonly offset: Offset } | undefined;
  #changing = false;
  /** Consumers wait because another broker may have become leader. */
  #consumersWait = false;
  /**
   * Log end offset when the topic became `flushed`. Records below it may have been counted when they were only in
   * memory.
   */
  #flushedFrom: Offset = 0;

  constructor(
    context: PartitionContext,
    log: PartitionLog,
    of: {
      readonly topic: string;
      readonly state: PartitionState;
      readonly config: TopicConfig;
      readonly counters: TopicCounters;
    },
  ) {
    this.#context = context;
    this.log = log;
    this.history = new History(log, context.clock, this);
    this.firstBatch = new FirstBatch(log);
    this.topicId = of.state.topicId;
    this.partition = of.state.partition;
    this.topic = of.topic;
    this.#state = of.state;
    this.#config = of.config;
    this.counters = of.counters;
    log.limitPurges(() => Math.min(this.tombstonesNeededFrom(), context.indexNeedsTombstonesFrom(this)));
  }

  get nodeId(): NodeId {
    return this.#context.nodeId;
  }

  /** Whether a new copy is wanted or under way. When it is whole, another object takes the place of this one. */
  get isCopyingAnew(): boolean {
    return this.wantsNewCopy || this.newCopy !== undefined;
  }

  /** The log that gets the records of a leader. */
  get fedLog(): PartitionLog {
    return this.newCopy ?? this.log;
  }

  get role(): PartitionRole {
    return this.#role;
  }

  /** Is made when a producer from before a failover first comes. */
  get awaitedRetries(): AwaitedRetries {
    this.#awaitedRetries ??= new AwaitedRetries();
    return this.#awaitedRetries;
  }

  /** Producer ids below this one are from before the partition's failover, and may be those of another cluster. */
  get foreignIdEnd(): number {
    return firstProducerIdOf(this.#state.failoverEpoch ?? 0);
  }

  /** State from the last applied change of metadata. */
  get state(): PartitionState {
    return this.#state;
  }

  get config(): TopicConfig {
    return this.#config;
  }

  /** Names the history in the bucket; empty unless the topic is tiered. */
  get tierId(): string {
    return this.#tierId;
  }

  /** Whether this replica is elected, and stays idle until its log agrees with the bucket. */
  get isRecoveringFromBucket(): boolean {
    // A change of role waits for a running reset, while the state may not.
    return this.#isRecoveringFromBucket && this.#state.isRecoveringFromBucket && this.#state.leader === this.nodeId;
  }

  /** What the topic requires of the ISR. */
  get minimum(): InSyncMinimum {
    const { minInsyncReplicas, minInsyncZones } = this.#config;
    return { minInsyncReplicas, minInsyncZones, zoneOf: this.#context.zoneOf, domainOf: this.#context.domainOf };
  }

  get leader(): PartitionLeader | undefined {
    return this.#role.kind === 'leader' ? this.#role.state : undefined;
  }

  get highWatermark(): Offset {
    return this.#role.kind === 'leader' ? this.#role.state.highWatermark : this.log.highWatermark;
  }

  /** End of the records that consumers with `read_committed` may read. */
  get lastStableOffset(): Offset {
    const end = Math.min(this.highWatermark, this.log.lastStableOffset);
    const { markedOffset } = this;
    return end <= markedOffset ? end : Math.min(end, Math.max(markedOffset, this.history.startOffset ?? 0));
  }

  /**
   * The stable offset of a copy at the consistent point of its mirror; Infinity without a mark. A forced failover may remove
   * or abort the records from there on.
   */
  get markedOffset(): Offset {
    const points = this.#context.mirrorPoints();
    if (points.size === 0) return Infinity;
    if (this.#marked?.points !== points) this.#marked = { points, offset: markedStableOffset(points, this) };
    return this.#marked.offset;
  }

  /** The committed ISR. */
  get isr(): readonly NodeId[] {
    return this.#state.isr;
  }

  /** Whether this replica is in the committed ISR. */
  get isInSync(): boolean {
    return this.isr.includes(this.#context.nodeId);
  }

  /** The end of this replica that counts for acks=all: the flushed end, or the log end of a `replicated` topic. */
  get countedEnd(): Offset {
    return this.#config.durability === 'flushed' ? this.log.flushedEnd : this.log.endOffset;
  }

  /**
   * Whether this replica may answer as leader now. Losing contact with only the controllers changes nothing. Losing
   * contact with an in-sync follower as well means that another leader may have been elected.
   */
  servesAsLeader(): boolean {
    const { lease, clock } = this.#context;
    if (this.#role.kind !== 'leader') return false;
    return !this.#isDeposed && !(lease.over(clock.nowMs()) && this.#role.state.isrStreamDown());
  }

  /** Returns the possible successors that this leader without a lease has lost. It takes no writes while there is one. */
  missingSuccessors(): NodeId[] {
    const { lease, clock, peerSilence } = this.#context;
    const { leader } = this;
    if (leader === undefined || lease.fenced || !lease.over(clock.nowMs())) return [];
    const { isr, elr } = this.#state;
    return [...isr, ...elr].filter(
      (id) => peerSilence.isUnreachable(id) || (isr.includes(id) && leader.lacksSubscription(id)),
    );
  }

  /**
   * Whether a client may have reached this position at a successor. This leader then lacks the contact with the controllers,
   * or with an in-sync follower, that would show one.
   */
  mayBeOfSuccessor(position: string): boolean {
    if (this.leader?.isrStreamDown()) return true;
    return this.#context.doubtedPositions.mayBeOfSuccessor(`${this.topicId} ${this.partition} ${position}`, {
      hasOtherReplicas: this.#state.replicas.length > 1,
    });
  }

  /**
   * Whether consumers may now read records below the high watermark here. A follower serves only consumers that support
   * it (KIP-392).
   */
  servesReads(from: ReadFrom): boolean {
    return this.servesAsLeader() || (from === 'any replica' && this.#servesAsFollower());
  }

  /** Leader epoch of the current role; -1 when idle. */
  get leaderEpoch(): LeaderEpoch {
    if (this.#role.kind === 'idle') return -1;
    return this.#role.kind === 'leader' ? this.#role.state.leaderEpoch : this.#role.leaderEpoch;
  }

  /** Incarnation of that broker's replica; undefined when it has none. */
  incarnationOf(brokerId: NodeId): string | undefined {
    return this.#state.replicas.find((replica) => replica.brokerId === brokerId)?.incarnationId;
  }

  /** Whether the controller may elect that broker now or soon, as far as this leader knows. */
  mayBeElected(brokerId: NodeId): boolean {
    const { isr, elr } = this.#state;
    return [isr, elr, this.leader?.maximalIsr() ?? []].some((members) => members.includes(brokerId));
  }

  /** Whether every other replica that the controller could elect now has the records below this offset. */
  successorsHave(end: Offset): boolean {
    const { leader, nodeId } = this;
    if (leader === undefined) return true;
    return [...leader.maximalIsr(), ...this.#state.elr].every((id) => {
      const broker = this.#context.broker(id);
      const isElectable = broker?.fenced === false && !broker.shuttingDown && !isReplicaOffline(this.#state, id);
      return id === nodeId || !isElectable || leader.knownEndOf(id) >= end;
    });
  }

  /**
   * Whether a follower that cannot continue this leader's log must wait, and not start over: it has older records that the
   * disks should keep, and this leader is still getting them back. New records come first, so it does not wait while the ISR
   * needs it.
   */
  sparesLogOf(brokerId: NodeId, { startOffset, endOffset }: FollowerLog): boolean {
    const { history, log, leader } = this;
    if (!history.isTiered || history.manifest?.isWhole || this.mayBeElected(brokerId)) return false;
    const hasOlder = startOffset < Math.min(endOffset, log.startOffset);
    if (!hasOlder || endOffset <= (history.keepFrom ?? history.deletedBelow)) return false;
    const isOpening = history.manifest === undefined && this.#context.clock.nowMs() < this.#ledSinceMs + OPENING_MS;
    return isOpening || (leader?.hasMinIsr === true && countCopies(this.isr, this.#context.domainOf) > 1);
  }

  /** Applies a change of the metadata or of the topic's configs. */
  update(state: PartitionState, config: TopicConfig): void {
    assert(state.partitionEpoch >= this.#state.partitionEpoch, 'the partition epoch never decreases', { ...state });
    if (config.durability !== this.#config.durability) this.#flushedFrom = this.log.endOffset;
    // The controller refuses the deletion now.
    if (state.leaderEpoch !== this.#state.leaderEpoch) this.closure = undefined;
    const replaced = replacedReplicas(this.#state, state);
    this.#state = state;
    this.#config = config;
    const leader = this.leader;
    // Consumers of a follower that has left the ISR return to the leader.
    if (this.#role.kind === 'follower' && !this.isInSync) tellMoved(this.#consumers);
    if (leader === undefined) return;
    const nowMs = this.#context.clock.nowMs();
    leader.reconfigure({ replicas: this.#replicaIds(), replaced, isEnough: this.#isEnough, nowMs });
    if (state.leader === this.#context.nodeId && state.leaderEpoch === leader.leaderEpoch) this.#committed();
    this.#context.turn.settle(this);
  }

  /** Applies the topic's tier id. The manifest and bounds of an earlier tier id are dropped. */
  setTierId(tierId: string): void {
    if (tierId === this.#tierId) return;
    this.#tierId = tierId;
    if (this.#role.kind !== 'follower') this.history.setManifest(undefined);
  }

  beginRecoveryFromBucket(): void {
    this.stepDown();
    this.#isRecoveringFromBucket = true;
  }

  /** Begins to lead in the leader epoch of the metadata. */
  lead(): void {
    const { leaderEpoch } = this.#state;
    if (this.#role.kind === 'leader' && this.#role.state.leaderEpoch === leaderEpoch) return;
    assert(this.#state.leader === this.#context.nodeId, 'metadata names this broker as the leader', { ...this.#state });
    this.stepDown();
    cutLineage(this.log);
    this.log.beginEpoch(leaderEpoch);
    const state = new PartitionLeader({
      nodeId: this.#context.nodeId,
      leaderEpoch,
      partitionEpoch: this.#state.partitionEpoch,
      isr: this.#state.isr,
      replicas: this.#replicaIds(),
      epochStart: this.log.endOffset,
      highWatermark: Math.min(this.log.highWatermark, this.log.endOffset),
      countedEnd: this.countedEnd,
      isEnough: this.#isEnough,
      domainOf: this.#context.domainOf,
      demotionOf: this.#context.demotionOf,
      paces: this.#context.paces,
      nowMs: this.#context.clock.nowMs(),
    });
    this.#role = { kind: 'leader', state };
    this.#ledSinceMs = this.#context.clock.nowMs();
    this.#broadcastRound = 0;
    this.#context.turn.settle(this);
  }

  /** Begins to follow the leader in the metadata. The replication client fetches the records. */
  follow(): void {
    const { leader, leaderEpoch } = this.#state;
    assert(leader !== NO_LEADER && leader !== this.#context.nodeId, 'another broker leads', { ...this.#state });
    if (this.#role.kind === 'follower' && this.#role.leaderEpoch === leaderEpoch) return;
    this.stepDown();
    this.#role = { kind: 'follower', leader, leaderEpoch };
  }

  stepDown(): void {
    this.#isRecoveringFromBucket = false;
    if (this.#role.kind === 'idle') return;
    this.#role = IDLE;
    this.history.setTold(undefined);
    if (this.history.isTiered) this.history.setManifest(undefined);
    this.#rejectWaiting();
    for (const reader of [...(this.#followers ?? []), ...(this.#consumers ?? [])]) reader.leadershipEnded();
    this.#followers = undefined;
    this.#consumers = undefined;
  }

  /** Appends records of a producer. They are flushed and replicated later. The bytes belong to the log from now on. */
  append(records: RecordBatches, leader: PartitionLeader): AppendResult {
    assert(this.leader === leader, 'only the leader of this epoch appends');
    if (this.#isClosed) return CLOSED;
    const outcome = this.log.appendAsLeader(records, leader.leaderEpoch, this.foreignIdEnd);
    this.#context.counters.leaderBytesIn += records.bytes.length;
    // Also after a rejection: with a full disk, another replica should lead.
    this.#context.turn.settle(this);
    return outcome;
  }

  /** Like {@link append}, for batches of another cluster, which keep their offsets. */
  appendMirrored(records: RecordBatches, leader: PartitionLeader): AppendResult {
    assert(this.leader === leader, 'only the leader of this epoch appends');
    if (this.#isClosed) return CLOSED;
    const outcome = this.log.appendMirrored(records, leader.leaderEpoch);
    this.#context.counters.leaderBytesIn += records.bytes.length;
    this.#context.turn.settle(this);
    return outcome;
  }

  /** Appends the marker that ends a producer's transaction. */
  endTransaction(end: TransactionEnd, leader: PartitionLeader): AppendResult {
    assert(this.leader === leader, 'only the leader of this epoch appends');
    const outcome = this.log.endTransaction(end, leader.leaderEpoch);
    this.#context.turn.settle(this);
    return outcome;
  }

  /**
   * Answers when the high watermark has reached the required offset, or at once when the leadership has ended since the
   * append.
   */
  awaitReplication(wait: ProduceWait): void {
    if (this.#role.kind !== 'leader') {
      wait.answerTo.produced(wait, this, 'NOT_LEADER_OR_FOLLOWER');
      return;
    }
    this.acks.add(wait);
    this.#context.turn.settle(this);
  }

  /** Resolves when the ISR has shown that no other broker had become leader before this call. @throws RequestError */
  confirmLeadership(deadlineMs: number): Promise<void> {
    return this.#awaitForRead('round', this.leader?.beginRound() ?? 0, deadlineMs);
  }

  /** Resolves when the high watermark of this leader has reached an offset. @throws RequestError */
  async replicated(end: Offset, deadlineMs: number): Promise<void> {
    if (end > (this.leader?.highWatermark ?? -1)) await this.#awaitForRead('offset', end, deadlineMs);
  }

  /** Answers when all replicas on live brokers have followed the log start offset. */
  awaitDeletion(leader: PartitionLeader, wait: DeletionWait): void {
    assert(this.leader === leader, 'only the leader of this epoch deletes records');
    this.deletions.add(wait);
    this.#context.turn.settle(this);
  }

  /** Returns the durability of a batch with this end offset once the high watermark has reached it. */
  replicatedAs(endOffset: Offset): 'flushed' | 'replicated' {
    return this.#config.durability === 'flushed' && endOffset > this.#flushedFrom ? 'flushed' : 'replicated';
  }

  /** Appends whole batches from the leader, with its offsets and epochs. */
  appendAsFollower(records: RecordBatches, push: Pick<Push, 'lineage' | 'ageMsMin' | 'ageMsMax'>): void {
    const { lineage } = push;
    assert(this.#role.kind === 'follower', 'only a follower appends batches of a leader');
    const last = records.batches.at(-1);
    if (last !== undefined) inheritLineage(this.fedLog, lineage, batchEndOffset(last.header));
    this.fedLog.appendAsFollower(records, push);
    this.#context.counters.replicationBytesIn += records.bytes.length;
  }

  /** Whether a truncation or reset is being written. The log must not be changed until it has ended. */
  get isChanging(): boolean {
    return this.#changing;
  }

  /**
   * Truncates the log to this offset. Durable when resolved. A log that is compacted beyond the offset is emptied and
   * copied again: it lacks the values that the records after the offset had replaced. Only unclean elections cut so far,
   * and the leader normally asks for a new copy instead.
   */
  async truncateTo(offset: Offset): Promise<void> {
    const log = this.fedLog;
    const end = Math.max(offset, log.startOffset);
    if (end < log.highWatermark) this.#context.counters.truncatedBelowHighWatermark++;
    if (end < log.endOffset) this.#context.counters.truncations++;
    const lacksValues = end < log.compactedEnd && !this.mayBeElected(this.nodeId);
    await this.#change(() => (lacksValues ? log.resetTo(0, [], NO_PRODUCERS) : log.truncateTo(end)));
  }

  /**
   * Drops the records that a failback has removed. The replica must be idle. After a failure it stays so, because it
   * must not serve them.
   */
  async removeTail(offset: Offset): Promise<void> {
    assert(this.#role.kind === 'idle', 'only an idle replica drops a removed tail');
    assert(!this.#changing, 'only one truncation or reset runs at a time');
    this.#changing = true;
    await dropTail(this.log, offset, { isTiered: this.#tierId !== '', isEligible: this.mayBeElected(this.nodeId) });
    this.firstBatch.forget();
    this.#changing = false;
    this.#context.changed(this);
  }

  /** Empties the log and starts it where the leader's log begins. Durable when resolved. */
  async startOver(at: Pick<StartAt, 'offset' | 'epochs' | 'producerState'>): Promise<void> {
    await this.#change(() => this.fedLog.resetTo(at.offset, at.epochs, at.producerState));
  }

  /** Begins a new copy in the log that `create` returns, if any. A change of role waits for it. */
  async beginNewCopy(create: () => Promise<PartitionLog | undefined>): Promise<void> {
    await this.#change(async () => {
      this.newCopy = await create();
      this.wantsNewCopy = false;
    });
  }

  /** Drops the damaged records, so that they can be fetched from a leader. Durable when resolved. */
  async dropDamage(): Promise<void> {
    await this.#change(() => this.fedLog.dropDamage());
  }

  /** Applies the offsets of the leader, limited to this log's end. Only a leader evicts. */
  applyLeaderOffsets(told: Accepted | Push): void {
    const { highWatermark, logStart, cleanableEnd } = told;
    const log = this.fedLog;
    // An old log that is about to be replaced needs no refill.
    this.history.setTold(log === this.log ? told : undefined);
    log.setBounds(cleanableEnd === undefined ? undefined : { evictableEnd: 0, cleanableEnd });
    const applied = Math.min(highWatermark, log.endOffset);
    const isNews = applied > log.highWatermark;
    if (isNews) log.setHighWatermark(applied);
    if (logStart > log.startOffset && logStart <= log.highWatermark) log.advanceStartOffset(logStart);
    if (isNews) tellMoved(this.#consumers);
  }

  /** Called when the mark of the partition was set or removed. */
  markChanged(): void {
    tellMoved(this.#consumers);
  }

  /** Called when the flushed end of the log has moved. */
  flushed(): void {
    if (this.#role.kind === 'leader') this.#context.turn.settle(this);
  }

  /** Called when the partition has a new manifest, or a download has ended. */
  historyChanged(): void {
    if (this.#role.kind !== 'leader') return;
    // The next turn tells consumers and followers.
    this.#broadcastStart = -1;
    this.#context.turn.settle(this);
  }

  addFollower(reader: PartitionReader): void {
    this.#followers ??= new Set();
    this.#followers.add(reader);
  }

  removeFollower(reader: PartitionReader): void {
    this.#followers?.delete(reader);
    // The follower's lag begins now.
    this.progressed();
  }

  addConsumer(reader: PartitionReader): void {
    this.#consumers ??= new Set();
    this.#consumers.add(reader);
  }

  /** Notifies the consumers when this replica may serve again, or ask the bucket again. */
  holdConsumers(): void {
    this.#consumersWait = true;
    this.#context.restless.add(this);
  }

  /** Lets the consumers that wait for records see it if this replica no longer serves them. */
  peersFellSilent(): void {
    if (!this.servesReads('any replica')) tellMoved(this.#consumers);
  }

  removeConsumer(reader: PartitionReader): void {
    this.#consumers?.delete(reader);
  }

  /** Called when a subscription, a report, or a response of the controller has changed the state of the leader. */
  progressed(): void {
    this.#context.turn.settle(this);
  }

  /**
   * An unclean election may choose a damaged replica, which accepts no appends. The first in-sync follower must take over
   * at once: if it stopped first, only this replica would be eligible, and none after its restart.
   */
  handOverIfDamaged(): void {
    const { log, leader } = this;
    if (log.damagedAt !== undefined && leader !== undefined && leader.isr.length > 1) this.#context.reportDamage(this);
  }

  /** Whether {@link tick} has nothing to do until the next turn of this partition. */
  get isAtRest(): boolean {
    const { leader, log } = this;
    if (leader === undefined) return true;
    if (this.acks.size > 0 || this.deletions.size > 0 || this.#consumersWait || this.#reads?.isWaiting) return false;
    return leader.isAtRest && log.damagedAt === undefined;
  }

  /** Called periodically. Ends requests at their deadlines, removes a slow follower, and notifies consumers that wait. */
  tick(nowMs: number, stalledMs: number): void {
    this.acks.expired(nowMs, (wait) => wait.answerTo.produced(wait, this, 'REQUEST_TIMED_OUT'));
    this.deletions.expired(nowMs, (wait) => wait.failed('REQUEST_TIMED_OUT'));
    this.#reads?.expire(nowMs);
    const leader = this.leader;
    if (leader === undefined) return;
    // Clients of the Kafka protocol look for the new leader only when they get an answer.
    if (!this.servesAsLeader()) this.#rejectWaiting();
    leader.tick(nowMs, stalledMs);
    const slow = leader.removeSlow(this.#context.broker, this.#state.addingReplicas, nowMs);
    if (slow !== undefined) this.#context.propose(this);
    if (slow?.isNew) this.#context.foundSlow(slow);
    if (leader.awaitsReturn || this.#waitsForOwnDisk(leader)) this.progressed();
    if (!this.#consumersWait || !this.servesAsLeader()) return;
    this.#consumersWait = false;
    tellMoved(this.#consumers);
  }

  /** Runs at the end of a turn with changes of this partition. */
  runTurn(): void {
    if (this.isHandingOver) this.#context.changed(this);
    const leader = this.leader;
    if (leader === undefined) return;
    this.#context.restless.add(this);
    leader.setCountedEnd(this.countedEnd);
    const advanced = leader.advance();
    const { highWatermark } = leader;
    if (advanced) this.log.setHighWatermark(highWatermark);
    this.history.followStart();
    if (advanced || this.log.startOffset !== this.#broadcastStart) tellMoved(this.#consumers);
    // Also when it has not moved: a duplicate may wait for an offset that was reached before.
    if (this.acks.size > 0) this.#acknowledge(highWatermark);
    // Waiting longer would only end in a timeout, so the requests fail at once.
    if (!leader.hasMinIsr && this.acks.size > 0) {
      this.acks.drain((wait) => wait.answerTo.produced(wait, this, 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'));
    }
    this.#endDeletions(leader);
    this.#reads?.settle(leader);
    const { startOffset, endOffset } = this.log;
    const hasMoved = endOffset !== this.#broadcastEnd || startOffset !== this.#broadcastStart;
    if (advanced || hasMoved || leader.round !== this.#broadcastRound) {
      this.#broadcastRound = leader.round;
      this.#broadcastEnd = endOffset;
      this.#broadcastStart = startOffset;
      tellMoved(this.#followers);
    }
    const { broker, clock, lagMsMax } = this.#context;
    const nowMs = clock.nowMs();
    const { awaitsReturn } = leader;
    // A full disk is sound and takes no more records, so its leader can wait until no successor would lose any.
    const mayResign = this.log.isFull ? this.successorsHave(leader.promisedEnd) : this.#waitsForOwnDisk(leader);
    const resignation = mayResign ? leader.resign(broker, nowMs) : undefined;
    if ((resignation ?? leader.decide(broker, nowMs, lagMsMax())) !== undefined) this.#context.propose(this);
    if (awaitsReturn && !leader.awaitsReturn) this.progressed();
  }

  /** If disks hang on most brokers, they cannot all be demoted. But this partition's followers have shown that theirs work. */
  #waitsForOwnDisk(leader: PartitionLeader): boolean {
    return this.#context.isDiskStuck(this.log.directory) && leader.isBehindFollowers;
  }

  async #change(work: () => Promise<void>): Promise<void> {
    assert(!this.#changing, 'only one truncation or reset runs at a time');
    this.#changing = true;
    try {
      await work();
    } finally {
      this.#changing = false;
      this.#context.changed(this);
    }
  }

  /** Keeps the tombstones and markers from this offset on until a reader of the Kafka protocol has had time to ask again. */
  holdTombstones(position: Offset): void {
    if (position >= this.highWatermark) return;
    this.#tombstoneHold ??= new TombstoneHold();
    this.#tombstoneHold.renew(position, this.#context.clock.nowMs());
  }

  /** Without this limit, a copy that takes longer than `delete.retention.ms` would start over for ever. */
  tombstonesNeededFrom(): Offset {
    const readers = [...(this.#followers ?? []), ...(this.#consumers ?? [])];
    const held = this.#tombstoneHold?.neededFrom(this.#context.clock.nowMs()) ?? Infinity;
    this.#subscriberHolds ??= new SubscriberHolds();
    return Math.min(held, this.#subscriberHolds.heldFrom(readers, this.#context.clock.nowMs()));
  }

  #awaitForRead(kind: 'round' | 'offset', required: number, deadlineMs: number): Promise<void> {
    this.#reads ??= new WaitingReads();
    const waiting = this.#reads.add(kind, required, deadlineMs);
    if (this.leader === undefined) this.#reads.fail('NOT_LEADER_OR_FOLLOWER');
    else this.#context.turn.settle(this);
    return waiting;
  }

  #rejectWaiting(): void {
    this.#reads?.fail('NOT_LEADER_OR_FOLLOWER');
    this.acks.drain((wait) => wait.answerTo.produced(wait, this, 'NOT_LEADER_OR_FOLLOWER'));
    this.deletions.drain((wait) => wait.failed('NOT_LEADER_OR_FOLLOWER'));
  }

  #acknowledge(highWatermark: Offset): void {
    this.acks.reached(highWatermark, (wait) => {
      wait.answerTo.produced(wait, this, this.servesAsLeader() ? undefined : 'NOT_LEADER_OR_FOLLOWER');
    });
  }

  #endDeletions(leader: PartitionLeader): void {
    if (this.deletions.size === 0) return;
    // A demoted replica may never report. Like a fenced one it is passed over, unless it could be elected.
    const lives = (id: NodeId): boolean =>
      this.#context.broker(id)?.fenced === false &&
      (this.#context.demotionOf(id) === 'none' || [...leader.maximalIsr(), ...this.#state.elr].includes(id));
    const lowWatermark = leader.lowWatermark(this.log.flushedStart, lives);
    if (lowWatermark === undefined) return;
    this.deletions.reached(lowWatermark, (wait) => {
      if (this.servesAsLeader()) wait.deleted(Math.min(lowWatermark, this.history.startOffset ?? wait.requiredOffset));
      else wait.failed('NOT_LEADER_OR_FOLLOWER');
    });
  }

  /**
   * Each condition for a rejection must also become known to the leader, which would otherwise send consumers here again
   * and again. Records below the applied high watermark are committed for good, even if the leader that reported it is
   * gone.
   */
  #servesAsFollower(): boolean {
    if (this.#role.kind !== 'follower' || this.#context.lease.fenced || !this.isInSync) return false;
    const { peerSilence } = this.#context;
    if (peerSilence.isSilent(this.#role.leader) || peerSilence.doubtsLeader(this.#state)) return false;
    return this.#context.isFed(this) && this.newCopy === undefined && this.log.damagedAt === undefined;
  }

  #committed(): void {
    const leader = this.leader;
    if (leader === undefined) return;
    this.#count(leader.isr, this.#state.isr);
    for (const change of leader.changesIn(this.#state.isr, this.#state.partitionEpoch)) {
      if (change.isSlow) this.#context.counters.slowFollowerRemovals++;
      // The controller records the replicas that it has removed because their directory failed.
      if (!isReplicaOffline(this.#state, change.brokerId))
        this.#context.events.isrChanged(this.topic, this.partition, change);
    }
    leader.commit(this.#state.isr, this.#state.partitionEpoch);
    this.handOverIfDamaged();
  }

  #count(before: readonly NodeId[], after: readonly NodeId[]): void {
    if (after.length < before.length) this.#context.counters.isrShrinks++;
    else if (after.length > before.length) this.#context.counters.isrExpands++;
  }

  #replicaIds(): NodeId[] {
    assert(hasReplica(this.#state, this.#context.nodeId), 'this broker has a replica', { ...this.#state });
    return this.#state.replicas.map((replica) => replica.brokerId);
  }

  /** Whether this leader knows, or must assume, that the controller has moved its leadership. */
  get #isDeposed(): boolean {
    const { lease, peerSilence, missesDemotion } = this.#context;
    if (this.isHandingOver) return true;
    return lease.fenced || (this.isr.length > 1 && missesDemotion()) || peerSilence.hasSilentSuccessor(this.#state);
  }

  get #isClosed(): boolean {
    return this.closure !== undefined;
  }

  get #isEnough(): (isr: readonly NodeId[]) => boolean {
    return (isr) => meetsMinimum(isr, this.#state, this.minimum);
  }
}

function tellMoved(readers: ReadonlySet<PartitionReader> | undefined): void {
  if (readers !== undefined) for (const reader of readers) reader.moved();
}

/**
 * Returns the brokers whose replica has a new incarnation. This happens when a snapshot skips the removal in between.
 */
function replacedReplicas(before: PartitionState, after: PartitionState): NodeId[] {
  if (before.replicas === after.replicas) return [];
  const incarnations = new Map(before.replicas.map(({ brokerId, incarnationId }) => [brokerId, incarnationId]));
  return after.replicas
    .filter(({ brokerId, incarnationId }) => (incarnations.get(brokerId) ?? incarnationId) !== incarnationId)
    .map(({ brokerId }) => brokerId);
}
