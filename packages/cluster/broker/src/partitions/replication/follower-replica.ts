import type { LeaderEpoch, NodeId, Offset } from '@moldau/base';
import { Subscribe } from '@moldau/proto';
import { followerLineage } from '../lineage.ts';
import type { Partition } from '../partition.ts';

/** Maximum number of bytes that a leader may have in flight for one replica. */
const SUBSCRIPTION_CREDIT_BYTES = 4 * 1024 * 1024;

/**
 * One replica that follows a leader in one leader epoch. A new epoch gets a new object.
 *
 *   waiting ──subscribe──> asked ──accepted──> following ──(hand over, catch up)──> waiting on the other stream
 *      ^                     ├──diverging──> truncating ──durable──> waiting
 *      └──rejected, stream lost──┘
 */
export class FollowerReplica {
  readonly partition: Partition;
  readonly leader: NodeId;
  readonly leaderEpoch: LeaderEpoch;
  kind: 'live' | 'catch-up' = 'live';
  stage: 'waiting' | 'asked' | 'following' | 'truncating' = 'waiting';
  /** Number of the current subscription. */
  number = 0;
  /** Consecutive rejections, by the leader or by this broker. Each one increases the delay of the next attempt. */
  rejections = 0;
  /** This broker rejected the last records. A new subscription that the leader accepts does not reset the delay then. */
  isRejecting = false;
  /** Last reported counted end of this subscription; -1 before the first report. */
  reportedEnd: Offset = -1;
  /** Last reported flushed start of this subscription; -1 before the first report. */
  reportedStart: Offset = -1;
  /** The last round that the leader has sent in this subscription, and the last one that was reported. */
  round = 0;
  reportedRound = 0;
  /** High watermark that the leader sent last in this leader epoch. */
  leaderHighWatermark: Offset = Number.POSITIVE_INFINITY;
  /** The leader's log end offset when it accepted the subscription. A new copy is whole there. */
  wholeEnd: Offset = Number.POSITIVE_INFINITY;
  /** Whether it was logged that the disk has no space for a new copy. */
  lacksSpace = false;
  /** Bytes received since the running flush began. Their credit returns when the next flush has ended. */
  #unflushedBytes = 0;
  #flushingBytes = 0;
  #returnedBytes = 0;

  constructor(partition: Partition, leader: NodeId, leaderEpoch: LeaderEpoch) {
    this.partition = partition;
    this.leader = leader;
    this.leaderEpoch = leaderEpoch;
  }

  /**
   * Starts a new subscription without a report. It begins with full credit, or without credit if its rate is throttled.
   */
  subscribe(number: number, isThrottled: boolean): Subscribe {
    const { fedLog: log, topicId, partition, newCopy, wantsNewCopy } = this.partition;
    this.number = number;
    this.stage = 'asked';
    this.reportedEnd = -1;
    this.reportedStart = -1;
    this.round = 0;
    this.reportedRound = 0;
    this.#unflushedBytes = 0;
    this.#flushingBytes = 0;
    this.#returnedBytes = isThrottled ? SUBSCRIPTION_CREDIT_BYTES : 0;
    const { entries } = log.epochs;
    // A damaged log is presented as empty. Once a leader accepts it, the damage is dropped and fetched again.
    const isSound = log.damagedAt === undefined;
    return Subscribe.create({
      subscription: number,
      topicId,
      partition,
      replicaIncarnation: this.partition.incarnationOf(this.partition.nodeId) ?? '',
      leaderEpoch: this.leaderEpoch,
      logStart: isSound ? log.startOffset : 0,
      logEnd: isSound ? log.endOffset : 0,
      // The epoch of the last record. An epoch that began here without a record is unknown to the leader.
      lastEpoch: (isSound ? entries.findLast((entry) => entry.startOffset < log.endOffset)?.epoch : undefined) ?? -1,
      creditBytes: isThrottled ? 0 : SUBSCRIPTION_CREDIT_BYTES,
      damaged: !isSound,
      lineage: { ...followerLineage(log), isNewCopy: newCopy !== undefined, wantsNewCopy },
    });
  }

  received(bytes: number): void {
    this.#unflushedBytes += bytes;
  }

  /**
   * Called when a flush has ended. Returns the credit of the bytes that it covered; the next flush covers later ones.
   */
  flushed(): void {
    const log = this.partition.fedLog;
    this.#returnedBytes += this.#flushingBytes;
    this.#flushingBytes = this.#unflushedBytes;
    this.#unflushedBytes = 0;
    if (log.flushedEnd !== log.endOffset) return;
    this.#returnedBytes += this.#flushingBytes;
    this.#flushingBytes = 0;
  }

  /** Returns at most `bytesMax` bytes of credit for the leader. */
  takeReturnedCredit(bytesMax: number): number {
    const bytes = Math.max(0, Math.min(this.#returnedBytes, bytesMax));
    this.#returnedBytes -= bytes;
    return bytes;
  }

  get hasReturnedCredit(): boolean {
    return this.#returnedBytes > 0;
  }
}
