import {
  type BrokerEpoch,
  type Clock,
  concatBytes,
  type ErrorCode,
  type Logger,
  type NodeId,
  type Offset,
  RequestError,
  type RpcCloseReason,
  type RpcStream,
  type RpcStreamEvents,
  type Timer,
  type Timers,
  TransientSet,
} from '@moldau/base';
import type { AppendAges, ReadResult } from '@moldau/log';
import type { FollowerMessage, LeaderMessage, Progress, Push, StreamKind, Subscribe } from '@moldau/proto';
import type { Turn, TurnTask } from '../../turn.ts';
import { type DirectoryReads, SpreadReads } from '../disk-reads.ts';
import { type Comparison, compareLogs, isBeyondComparison } from '../divergence.ts';
import { lineageFault } from '../lineage.ts';
import type { Partition } from '../partition.ts';
import type { PartitionLeader } from '../partition-leader.ts';
import { LeaderSubscription, type SubscriptionOwner } from './leader-subscription.ts';
import { PendingResponses } from './pending-responses.ts';
import type { ReplicationQuotas } from './replication-quotas.ts';

/**
 * Large enough to make the cost per message negligible, and small enough that messages of other partitions follow soon.
 */
const PUSH_BYTES_MAX = 1024 * 1024;
/** Time that a new high watermark waits for a message that can carry it. */
const HIGH_WATERMARK_WAIT_MS = 5;
/** Appends below this average size are joined: a copy costs less than a push and an append of the follower for each. */
const JOINED_BYTES_MAX = 8 * 1024;
/** Maximum number of subscriptions of one stream. */
const SUBSCRIPTIONS_MAX = 100_000;
const NO_RECORDS = new Uint8Array(0);

export interface LeaderStreamContext {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly turn: Turn;
  readonly logger: Logger;
  readonly diskReads: DirectoryReads;
  readonly quotas: ReplicationQuotas;
  readonly partition: (topicId: string, partition: number) => Partition | undefined;
  readonly brokerEpoch: (brokerId: NodeId) => BrokerEpoch | undefined;
  readonly countBytesOut: (bytes: number) => void;
  readonly opened: (stream: LeaderStream) => void;
  readonly closed: (stream: LeaderStream, reason: RpcCloseReason) => void;
}

/** The leader's side of one stream to a follower broker. All updates of one turn leave in one message. */
export class LeaderStream implements RpcStreamEvents<FollowerMessage>, SubscriptionOwner, TurnTask {
  queued = false;
  brokerId: NodeId = -1;
  brokerEpoch: BrokerEpoch = -1;
  kind: StreamKind = 'unspecified';
  readonly #context: LeaderStreamContext;
  readonly #stream: RpcStream<LeaderMessage>;
  readonly #subscriptions = new Map<number, LeaderSubscription>();
  /** Subscriptions that may have something to push. */
  readonly #dirty = new TransientSet<LeaderSubscription>();
  readonly #reads: SpreadReads<LeaderSubscription>;
  /** Subscriptions whose follower does not know the latest high watermark or log start offset. */
  readonly #behind = new TransientSet<LeaderSubscription>();
  readonly #answers = new PendingResponses();
  /** Reads in the message of the current turn. */
  readonly #taken: ReadResult[] = [];
  /** Subscriptions that wait until the start of the log's first batch is known. */
  readonly #looking = new Map<number, Subscribe>();
  #isPaused = false;
  #highWatermarkTimer: Timer | undefined;
  #closed = false;

  constructor(context: LeaderStreamContext, stream: RpcStream<LeaderMessage>) {
    this.#context = context;
    this.#stream = stream;
    this.#reads = new SpreadReads((subscription) => this.dirty(subscription));
  }

  onMessage(message: FollowerMessage): void {
    if (message.hello !== undefined && !this.#hello(message.hello)) return;
    if (this.kind === 'unspecified') {
      this.#stream.close({ code: 'failed', message: 'a replication stream must begin with a hello message' });
      return;
    }
    if (message.subscribe.length > SUBSCRIPTIONS_MAX) {
      this.#stream.close({ code: 'failed', message: `a stream has at most ${SUBSCRIPTIONS_MAX} subscriptions` });
      return;
    }
    for (const { subscription } of message.unsubscribe) {
      this.#looking.delete(subscription);
      this.#answers.withdraw(subscription);
      const ended = this.#subscriptions.get(subscription);
      if (ended === undefined) continue;
      this.#end(subscription);
      // The follower's disk is full, or it follows another leader. Without this, acknowledgements would wait until it
      // has exceeded the lag time.
      ended.leader.followerGone(this.brokerId, 'unsubscribed');
      ended.partition.progressed();
    }
    for (const subscribe of message.subscribe) this.#subscribe(subscribe);
    for (const progress of message.progress) this.#progress(progress);
    if (this.#isPaused || !this.#answers.isFull) return;
    this.#isPaused = true;
    this.#stream.pause();
  }

  onReady(): void {
    this.#context.turn.send(this);
  }

  onClose(reason: RpcCloseReason): void {
    this.#closed = true;
    this.#highWatermarkTimer?.cancel();
    for (const subscription of this.#subscriptions.values()) subscription.close();
    this.#subscriptions.clear();
    this.#looking.clear();
    this.#reads.close();
    this.#dirty.clear();
    this.#context.closed(this, reason);
  }

  dirty(subscription: LeaderSubscription): void {
    this.#dirty.add(subscription);
    this.#context.turn.send(this);
  }

  lost(subscription: LeaderSubscription, cause: 'leadership' | { readonly fault: unknown }): void {
    if (!this.#end(subscription.number)) return;
    if (cause === 'leadership') {
      this.#reject(
        subscription.number,
        'NOT_LEADER_OR_FOLLOWER',
        'another broker leads this partition',
        subscription.leader,
      );
      return;
    }
    this.#unreadable(subscription.number, subscription.partition, subscription.leader, cause.fault);
  }

  /**
   * Sends the updates of this turn, up to the size of one message. The rest follows on the next turn, so that other
   * streams can send too.
   */
  runTurn(): void {
    if (this.#closed) return;
    if (!this.#stream.ready()) {
      this.#reads.stall();
      return;
    }
    this.#reads.resume();
    const push = this.#collect();
    const taken = this.#taken.splice(0);
    const releaseReads = (): void => {
      for (const read of taken) read.release();
    };
    if (push.length > 0 || this.#answers.count > 0) {
      this.#addHighWatermarks(push);
      this.#stream.send({ ...this.#answers.take(), push }, releaseReads);
    } else releaseReads();
    if (this.#behind.size > 0) this.#scheduleHighWatermarks();
    if (this.#isPaused && !this.#answers.isFull) {
      this.#isPaused = false;
      this.#stream.resume();
    }
    if (this.#dirty.size > 0 || this.#answers.count > 0) this.#context.turn.send(this);
  }

  close(): void {
    this.#stream.close();
  }

  get #count(): number {
    return this.#subscriptions.size + this.#looking.size;
  }

  #hello(hello: NonNullable<FollowerMessage['hello']>): boolean {
    const { clusterId, brokerId, brokerEpoch, kind, leaderId } = hello;
    if (clusterId !== this.#context.clusterId || this.kind !== 'unspecified' || kind === 'unspecified') {
      const message = `broker ${brokerId} sent an invalid hello for cluster ${clusterId} to cluster ${this.#context.clusterId}`;
      this.#stream.close({ code: 'failed', message });
      return false;
    }
    const { nodeId } = this.#context;
    if (leaderId !== undefined && leaderId !== nodeId) {
      this.#stream.close({ code: 'failed', message: `the address of broker ${leaderId} leads to broker ${nodeId}` });
      return false;
    }
    this.brokerId = brokerId;
    this.brokerEpoch = brokerEpoch;
    this.kind = kind;
    this.#context.opened(this);
    return true;
  }

  #subscribe(request: Subscribe): void {
    const { subscription: number, topicId, leaderEpoch } = request;
    const partition = this.#context.partition(topicId, request.partition);
    const leader = partition?.leader;
    if (partition === undefined || leader === undefined || leaderEpoch > leader.leaderEpoch) {
      this.#reject(number, 'UNKNOWN_LEADER_EPOCH', 'this broker does not lead in that epoch yet', leader);
    } else if (leaderEpoch < leader.leaderEpoch) {
      this.#reject(number, 'FENCED_LEADER_EPOCH', 'a newer leader epoch has begun', leader);
    } else if (!leader.replicas.includes(this.brokerId) || this.#count >= SUBSCRIPTIONS_MAX) {
      this.#reject(number, 'UNKNOWN_TOPIC_OR_PARTITION', 'the broker has no replica of this partition', leader);
    } else if (request.replicaIncarnation !== partition.incarnationOf(this.brokerId)) {
      // The metadata of either side may be outdated. The log of another incarnation was never compared with this
      // leader's.
      this.#reject(number, 'UNKNOWN_TOPIC_OR_PARTITION', 'the replica has another incarnation', leader);
    } else if (this.brokerEpoch < (this.#context.brokerEpoch(this.brokerId) ?? -1)) {
      this.#reject(number, 'STALE_BROKER_EPOCH', 'the broker has a newer registration', leader);
    } else if (request.damaged && partition.mayBeElected(this.brokerId)) {
      this.#reject(number, 'INELIGIBLE_REPLICA', 'a damaged replica must leave ISR and ELR first', leader);
    } else if (this.#subscriptions.has(number) || this.#looking.has(number)) {
      this.#stream.close({ code: 'failed', message: `subscription number ${number} is already in use` });
    } else if (
      (request.lineage?.isNewCopy || request.lineage?.wantsNewCopy) &&
      leader.maximalIsr().includes(this.brokerId)
    ) {
      leader.followerGone(this.brokerId, 'copiesAnew');
      partition.progressed();
      this.#reject(number, 'INELIGIBLE_REPLICA', 'a replica must leave the ISR before it copies anew', leader);
    } else {
      this.#compare(request, partition, leader);
    }
    this.#context.turn.send(this);
  }

  #compare(request: Subscribe, partition: Partition, leader: PartitionLeader): void {
    const { log, firstBatch } = partition;
    if (request.logEnd <= log.startOffset && !firstBatch.isKnown) {
      this.#looking.set(request.subscription, request);
      const done = (fault?: unknown): void => this.#looked(request, partition, leader, fault);
      firstBatch.find().then(() => done(), done);
      return;
    }
    const follower = { startOffset: request.logStart, endOffset: request.logEnd, lastEpoch: request.lastEpoch };
    const { startOffset, endOffset } = log;
    const { epochs } = partition.history;
    const { brokerId } = this;
    const response =
      isBeyondComparison(epochs.entries, follower) && !partition.mayBeElected(brokerId)
        ? undefined
        : compareLogs({ firstBatch: firstBatch.offset, startOffset, endOffset, epochs }, follower);
    const reason = this.#whyCopiesAnew(request, partition, response);
    if (reason === undefined && response?.kind === 'agrees') {
      this.#accept(request, partition, leader);
    } else if (reason === undefined && response?.kind === 'diverges') {
      this.#answers.diverge(request.subscription, response);
    } else if (partition.sparesLogOf(brokerId, follower)) {
      leader.followerWaits(brokerId, follower.startOffset);
      this.#reject(request.subscription, 'OFFSET_NOT_AVAILABLE', 'the leader lacks older records yet', leader);
    } else if (reason !== undefined) {
      this.#answers.copyAnew(request.subscription, { reason, sizeBytes: log.sizeBytes });
    } else {
      this.#answers.startOver(request.subscription, { partition, leader });
    }
  }

  #whyCopiesAnew(
    { lineage, logEnd }: Subscribe,
    partition: Partition,
    found: Comparison | undefined,
  ): string | undefined {
    if (lineage?.wantsNewCopy) return 'an operator has asked for it';
    if (lineage === undefined || found === undefined || found.kind === 'startOver') return undefined;
    // Such a replica has all committed records, and only those are compacted.
    if (!lineage.isNewCopy && partition.mayBeElected(this.brokerId)) return undefined;
    const { purgeOffset, cleanOffset, startOffset } = partition.log;
    const position = found.kind === 'diverges' ? Math.min(logEnd, found.endOffset) : logEnd;
    return lineageFault({ purgeOffset, cleanOffset, startOffset, epochs: partition.history.epochs }, lineage, position);
  }

  #looked(request: Subscribe, partition: Partition, leader: PartitionLeader, fault: unknown): void {
    const { subscription: number } = request;
    if (this.#closed || this.#looking.get(number) !== request) return;
    this.#looking.delete(number);
    if (partition.leader !== leader) {
      this.#reject(number, 'NOT_LEADER_OR_FOLLOWER', 'another broker leads this partition', leader);
    } else if (fault === undefined || (fault instanceof RequestError && fault.code === 'OFFSET_OUT_OF_RANGE')) {
      // The log start offset may have moved in the meantime.
      this.#compare(request, partition, leader);
    } else {
      this.#unreadable(number, partition, leader, fault);
    }
    this.#context.turn.send(this);
  }

  #unreadable(number: number, { topic, partition }: Partition, leader: PartitionLeader, err: unknown): void {
    this.#context.logger.error('log cannot be read for a follower', { topic, partition, err });
    this.#reject(number, 'KAFKA_STORAGE_ERROR', 'the leader cannot read its log', leader);
  }

  #accept(request: Subscribe, partition: Partition, leader: PartitionLeader): void {
    const subscription = new LeaderSubscription(this, {
      number: request.subscription,
      partition,
      leader,
      // Below the log start offset, the follower can only lack the beginning of the batch that contains it.
      position: Math.max(request.logEnd, partition.log.startOffset),
      creditBytes: request.creditBytes,
      lineage: request.lineage,
    });
    this.#subscriptions.set(subscription.number, subscription);
    this.#dirty.add(subscription);
    this.#answers.accept(subscription.number, { partition, leader, catchUp: false });
    // An ISR member holds the high watermark until it has reported in this subscription. A follower that may join the
    // ISR can now be proposed.
    partition.progressed();
  }

  #progress(report: Progress): void {
    const subscription = this.#subscriptions.get(report.subscription);
    if (subscription === undefined || report.leaderEpoch !== subscription.leader.leaderEpoch) return;
    const { partition, leader } = subscription;
    if (report.countedEnd > partition.log.endOffset) {
      const message = `a follower reports offset ${report.countedEnd}, but the log ends at ${partition.log.endOffset}`;
      this.#stream.close({ code: 'failed', message });
      return;
    }
    if (report.creditBytes > 0) {
      subscription.creditBytes += report.creditBytes;
      this.dirty(subscription);
    }
    const nowMs = this.#context.clock.nowMs();
    if (report.round > 0) leader.confirm(this.brokerId, subscription, { round: report.round, nowMs });
    leader.progress(this.brokerId, subscription, { countedEnd: report.countedEnd, nowMs });
    leader.followerStarts(this.brokerId, subscription, report.logStart);
    partition.progressed();
  }

  #collect(): Push[] {
    const pushes: Push[] = [];
    let bytes = 0;
    for (const subscription of [...this.#dirty]) {
      if (bytes >= PUSH_BYTES_MAX) break;
      this.#dirty.delete(subscription);
      // A disk read that starts now belongs to a later message.
      const room = subscription.cursor.needsDisk ? PUSH_BYTES_MAX : PUSH_BYTES_MAX - bytes;
      if (subscription.creditBytes > 0)
        bytes += this.#take(subscription, Math.min(room, subscription.creditBytes), pushes);
      const isOpen = this.#subscriptions.get(subscription.number) === subscription;
      if (isOpen && subscription.sentRound < subscription.leader.round)
        pushes.push(this.#pushOf(subscription, NO_RECORDS, false));
      if (isOpen && subscription.isBehind) this.#behind.add(subscription);
    }
    this.#context.countBytesOut(bytes);
    return pushes;
  }

  /** @returns bytes pushed */
  #take(subscription: LeaderSubscription, bytesMax: number, pushes: Push[]): number {
    const { cursor, partition, number } = subscription;
    const { startOffset, endOffset } = partition.log;
    if (cursor.position < startOffset) {
      // Retention has deleted records that the follower needs. Its next subscription tells it where to start over.
      this.#end(number);
      this.#reject(
        number,
        'OFFSET_OUT_OF_RANGE',
        'the log starts after the end of the follower’s log',
        subscription.leader,
      );
      return 0;
    }
    if (subscription.isOvertaken) {
      this.#end(number);
      this.#reject(number, 'OFFSET_OUT_OF_RANGE', 'compaction has passed the follower', subscription.leader);
      return 0;
    }
    const { needsDisk } = cursor;
    if (needsDisk && this.kind === 'live') {
      this.#sendToCatchUp(subscription);
      return 0;
    }
    const isMore = cursor.position < endOffset;
    const quota = isMore ? this.#context.quotas.ofLeader(partition, this.brokerId) : undefined;
    const allowed = Math.min(bytesMax, quota?.available(subscription) ?? bytesMax);
    // A finished disk read is pushed even without quota, since it occupies a read.
    if (allowed <= 0 && !cursor.onDisk) {
      quota?.wait(subscription, () => {
        if (this.#subscriptions.get(number) === subscription) this.dirty(subscription);
      });
      return 0;
    }
    if (needsDisk && !this.#reads.begin(subscription, this.#context.diskReads.forReplicas(partition.log))) return 0;
    const { lineage } = subscription;
    const from = cursor.position;
    const read = cursor.take(endOffset, allowed);
    if (read === undefined && cursor.onDisk) return 0;
    this.#reads.end(subscription);
    if (read !== undefined) quota?.charge(subscription, read.bytes);
    // The read came from memory, or nothing was left to read. The replica is near the log end, so the live stream takes
    // over.
    const handOver = this.kind === 'catch-up' && !needsDisk;
    if (read !== undefined) this.#push(subscription, read, { handOver, lineage, from }, pushes);
    else if (handOver) pushes.push(this.#pushOf(subscription, NO_RECORDS, true));
    if (handOver) this.#end(number);
    else if (cursor.position < endOffset) this.#dirty.add(subscription);
    return read?.bytes ?? 0;
  }

  /** Creates one push for each large part of the read, which avoids copying the parts together. */
  #push(
    subscription: LeaderSubscription,
    read: ReadResult,
    { handOver, lineage, from }: Pick<Push, 'handOver' | 'lineage'> & { readonly from: Offset },
    pushes: Push[],
  ): void {
    this.#taken.push(read);
    subscription.creditBytes -= read.bytes;
    const isJoined = read.parts.length > 1 && read.bytes < read.parts.length * JOINED_BYTES_MAX;
    const parts = isJoined ? [concatBytes(read.parts)] : read.parts;
    const ages = subscription.partition.log.appendAges({ from, to: read.nextOffset });
    for (const [index, part] of parts.entries()) {
      pushes.push(this.#pushOf(subscription, part, handOver && index === parts.length - 1, lineage, ages));
    }
  }

  #pushOf(
    subscription: LeaderSubscription,
    records: Uint8Array,
    handOver: boolean,
    lineage?: Push['lineage'],
    ages?: AppendAges,
  ): Push {
    const { leader, partition, number } = subscription;
    subscription.sentHighWatermark = leader.highWatermark;
    const { deletedBelow: logStart, keepFrom } = partition.history;
    const cleanableEnd = partition.log.bounds?.cleanableEnd;
    subscription.sentStart = logStart;
    subscription.sentKeepFrom = keepFrom;
    subscription.sentCleanableEnd = cleanableEnd;
    subscription.sentRound = leader.round;
    this.#behind.delete(subscription);
    const { leaderEpoch, highWatermark } = leader;
    return {
      subscription: number,
      leaderEpoch,
      highWatermark,
      logStart,
      records,
      handOver,
      cleanableEnd,
      keepFrom,
      lineage,
      ageMsMin: ages?.ageMsMin ?? 0,
      ageMsMax: ages?.ageMsMax ?? 0,
      round: leader.round,
    };
  }

  #sendToCatchUp(subscription: LeaderSubscription): void {
    this.#end(subscription.number);
    const { leader, partition, number } = subscription;
    this.#answers.accept(number, { partition, leader, catchUp: true });
  }

  /** Adds the high watermarks that wait to a message that leaves anyway. */
  #addHighWatermarks(pushes: Push[]): void {
    for (const subscription of this.#behind) pushes.push(this.#pushOf(subscription, NO_RECORDS, false));
    this.#highWatermarkTimer?.cancel();
    this.#highWatermarkTimer = undefined;
  }

  #scheduleHighWatermarks(): void {
    this.#highWatermarkTimer ??= this.#context.timers.after(HIGH_WATERMARK_WAIT_MS, () => {
      this.#highWatermarkTimer = undefined;
      if (this.#closed) return;
      if (!this.#stream.ready()) return this.#scheduleHighWatermarks();
      const push: Push[] = [];
      this.#addHighWatermarks(push);
      if (push.length > 0) this.#stream.send({ accepted: [], diverging: [], startAt: [], rejected: [], push });
    });
  }

  #end(number: number): boolean {
    const subscription = this.#subscriptions.get(number);
    if (subscription === undefined) return false;
    this.#subscriptions.delete(number);
    this.#dirty.delete(subscription);
    this.#behind.delete(subscription);
    subscription.close();
    this.#reads.end(subscription);
    return true;
  }

  #reject(subscription: number, code: ErrorCode, message: string, leader: PartitionLeader | undefined): void {
    this.#answers.reject(subscription, { code, message, leader });
    this.#context.turn.send(this);
  }
}
