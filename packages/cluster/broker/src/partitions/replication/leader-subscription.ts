import type { BrokerEpoch, NodeId, Offset } from '@moldau/base';
import type { FollowerLineage, LeaderLineage } from '@moldau/proto';
import { cleanOffsetAfterRead, continuesHistory } from '@moldau/records';
import { leaderLineage } from '../lineage.ts';
import { LogCursor } from '../log-cursor.ts';
import type { Partition, PartitionReader } from '../partition.ts';
import type { PartitionLeader } from '../partition-leader.ts';

/** A tiny `segment.ms` must not make the pushes tiny. */
const PUSH_SPAN_MS_MIN = 1_000;

/** The stream of a subscription. */
export interface SubscriptionOwner {
  readonly brokerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  /** Called when the subscription may have more to send. */
  dirty(subscription: LeaderSubscription): void;
  /** The subscription must end, because this replica no longer leads or cannot read its log. */
  lost(subscription: LeaderSubscription, cause: 'leadership' | { readonly fault: unknown }): void;
}

/** The subscription of a follower replica whose log agrees with the leader's. Its reports count from now on. */
export class LeaderSubscription implements PartitionReader {
  readonly number: number;
  readonly partition: Partition;
  readonly leader: PartitionLeader;
  readonly cursor: LogCursor;
  /** Bytes that may still be pushed. One batch may exceed it. */
  creditBytes: number;
  /** High watermark that was sent last. */
  sentHighWatermark: Offset;
  /** Log start offset that was sent last. */
  sentStart: Offset;
  sentCleanableEnd: Offset | undefined;
  sentKeepFrom: Offset | undefined;
  sentRound = 0;
  readonly #owner: SubscriptionOwner;
  /** The clean offset that the follower has after its first push; undefined if its version cannot copy anew. */
  readonly #cleanOffset: Offset | undefined;
  #hasHoldLapsed = false;

  constructor(
    owner: SubscriptionOwner,
    of: {
      readonly number: number;
      readonly partition: Partition;
      readonly leader: PartitionLeader;
      readonly position: Offset;
      readonly creditBytes: number;
      readonly lineage: FollowerLineage | undefined;
    },
  ) {
    this.#owner = owner;
    this.number = of.number;
    this.#cleanOffset = of.lineage && cleanOffsetAfterRead(of.lineage, of.partition.log);
    this.partition = of.partition;
    this.leader = of.leader;
    this.creditBytes = of.creditBytes;
    this.sentHighWatermark = of.leader.highWatermark;
    this.sentStart = of.partition.history.deletedBelow;
    this.sentKeepFrom = of.partition.history.keepFrom;
    this.sentCleanableEnd = of.partition.log.bounds?.cleanableEnd;
    const on = { read: () => owner.dirty(this), fault: (fault: unknown) => owner.lost(this, { fault }) };
    // All records of a push age together on the follower, so they must be no further apart than those of a segment.
    const spanMsMax = Math.max(of.partition.log.config.segmentMsMax, PUSH_SPAN_MS_MIN);
    this.cursor = new LogCursor(of.partition.log, of.position, on, { spanMsMax });
    of.leader.attach(owner.brokerId, { source: this, brokerEpoch: owner.brokerEpoch });
    of.partition.addFollower(this);
  }

  /** Whether the follower does not know the latest high watermark, or what it is to keep. */
  get isBehind(): boolean {
    if (this.leader.highWatermark > this.sentHighWatermark) return true;
    const { history, log } = this.partition;
    if (history.deletedBelow !== this.sentStart || history.keepFrom !== this.sentKeepFrom) return true;
    return log.bounds?.cleanableEnd !== this.sentCleanableEnd;
  }

  get needsTombstonesFrom(): Offset {
    return this.cursor.position;
  }

  holdLapsed(): void {
    this.#hasHoldLapsed = true;
  }

  /** Whether a compaction that began before this subscription, or while it stalled, may have dropped what it needs. */
  get isOvertaken(): boolean {
    const { partition, cursor } = this;
    // Only the follower's next subscription tells whether it has stalled within a transaction.
    const copy = {
      position: cursor.position,
      cleanOffset: this.#cleanOffset,
      resumesInTransaction: this.#hasHoldLapsed,
    };
    if (continuesHistory(copy, partition.log)) return false;
    return !partition.mayBeElected(this.#owner.brokerId);
  }

  /** What the follower inherits with the next records. */
  get lineage(): LeaderLineage | undefined {
    return leaderLineage(this.partition.log, this.cursor.position, this.#cleanOffset ?? 0);
  }

  moved(): void {
    this.#owner.dirty(this);
  }

  leadershipEnded(): void {
    this.#owner.lost(this, 'leadership');
  }

  close(): void {
    this.cursor.close();
    this.leader.detach(this.#owner.brokerId, this);
    this.partition.removeFollower(this);
  }
}
