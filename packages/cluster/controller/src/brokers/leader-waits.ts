import { NO_LEADER, type NodeId } from '@moldau/base';
import { awaitedLeaderIds, type ClusterDelta, type ClusterImage, LEADER_WAIT_MS_MAX } from '@moldau/metadata';
import { electable } from '../managers/decision.ts';

/** Limits the time for which partitions wait for their last leader, although another replica could lead. */
export class LeaderWaits {
  /** Brokers that have registered, and have not been unfenced since. */
  readonly #startingIds = new Set<NodeId>();
  #waitedMs = new Map<NodeId, number>();

  /** Follows a committed batch. */
  applied(image: ClusterImage, delta: ClusterDelta): void {
    for (const { brokerId, before, after } of delta.brokers) {
      if (after?.fenced !== true) this.#startingIds.delete(brokerId);
      else if (after.brokerEpoch !== before?.brokerEpoch) this.#startingIds.add(brokerId);
    }
    const isLeaderless = ({ before, after }: ClusterDelta['partitions'][number]): boolean =>
      before?.leader === NO_LEADER || after.leader === NO_LEADER;
    if (delta.brokers.length > 0 || delta.partitions.some(isLeaderless)) this.follow(image);
  }

  /** Finds the brokers that are awaited in the committed image. */
  follow(image: ClusterImage): void {
    const ids = [...awaitedLeaderIds(image, electable(image))];
    this.#waitedMs = new Map(ids.map((brokerId) => [brokerId, this.#waitedMs.get(brokerId) ?? 0]));
  }

  /** Returns the awaited brokers that have failed instead of stopping, or whose time is over. */
  tick(image: ClusterImage, elapsedMs: number): NodeId[] {
    const overdueIds: NodeId[] = [];
    for (const [brokerId, waitedMs] of this.#waitedMs) {
      this.#waitedMs.set(brokerId, waitedMs + elapsedMs);
      const isExpected = this.#startingIds.has(brokerId) || image.brokers.get(brokerId)?.shuttingDown === true;
      if (!isExpected || waitedMs >= LEADER_WAIT_MS_MAX) overdueIds.push(brokerId);
    }
    return overdueIds;
  }
}
