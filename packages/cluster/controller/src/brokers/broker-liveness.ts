/**
 * Sessions of the brokers, as the active controller sees them. Pure: fed with events and the time.
 *
 * Only unfenced brokers have a session. Each sign of life moves its deadline. A stall of this process moves all
 * deadlines, because a stalled process cannot hear heartbeats. A new active controller has heard no broker yet, so
 * every broker gets a full session.
 */
import type { BrokerEpoch, NodeId } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';

interface Session {
  readonly brokerEpoch: BrokerEpoch;
  deadlineMs: number;
}

export class BrokerLiveness {
  readonly #sessionTimeoutMs: number;
  readonly #sessions = new Map<NodeId, Session>();

  constructor(sessionTimeoutMs: number) {
    this.#sessionTimeoutMs = sessionTimeoutMs;
  }

  /** Follows the image: a broker has a session from the moment it is unfenced. */
  follow(image: ClusterImage, nowMs: number): void {
    for (const [brokerId, session] of this.#sessions) {
      const broker = image.brokers.get(brokerId);
      if (broker === undefined || broker.fenced || broker.brokerEpoch !== session.brokerEpoch)
        this.#sessions.delete(brokerId);
    }
    for (const { brokerId, brokerEpoch, fenced } of image.brokers.values()) {
      if (!fenced && !this.#sessions.has(brokerId)) {
        this.#sessions.set(brokerId, { brokerEpoch, deadlineMs: nowMs + this.#sessionTimeoutMs });
      }
    }
  }

  /** Records a heartbeat from this broker epoch. */
  heard(brokerId: NodeId, brokerEpoch: BrokerEpoch, nowMs: number): void {
    const session = this.#sessions.get(brokerId);
    if (session?.brokerEpoch === brokerEpoch)
      session.deadlineMs = Math.max(session.deadlineMs, nowMs + this.#sessionTimeoutMs);
  }

  /**
   * Extends all sessions by a stall of this process. A broker heard since the stall already has a full session, and
   * gets no more.
   */
  delay(durationMs: number, nowMs: number): void {
    const latestMs = nowMs + this.#sessionTimeoutMs;
    for (const session of this.#sessions.values())
      session.deadlineMs = Math.min(session.deadlineMs + durationMs, latestMs);
  }

  /** Returns the brokers whose session had expired at that time. */
  expired(nowMs: number): NodeId[] {
    return [...this.#sessions].filter(([, { deadlineMs }]) => deadlineMs <= nowMs).map(([brokerId]) => brokerId);
  }

  has(brokerId: NodeId, brokerEpoch: BrokerEpoch): boolean {
    return this.#sessions.get(brokerId)?.brokerEpoch === brokerEpoch;
  }
}
