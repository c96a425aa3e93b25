/** Connections may arrive in a burst of up to this many ms of the configured rate. */
const BURST_MS = 1000;

/**
 * Limits the rate of new connections (`max.connection.creation.rate`). As in Kafka, a connection that arrives too early
 * is not rejected: it waits.
 */
export class ConnectionRate {
  /** Time at which the latest connection is due at the configured rate, in ms. */
  #dueMs = Number.NEGATIVE_INFINITY;

  /** Counts a new connection and returns how long it must wait, in ms. `perSecond` is the current rate limit. */
  take(nowMs: number, perSecond: number): number {
    const dueMs = Math.max(this.#dueMs, nowMs - BURST_MS);
    this.#dueMs = dueMs + 1000 / perSecond;
    return Math.max(0, this.#dueMs - nowMs);
  }

  /** Removes a counted connection that was refused after all. */
  giveBack(perSecond: number): void {
    this.#dueMs -= 1000 / perSecond;
  }
}
