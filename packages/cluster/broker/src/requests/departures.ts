import type { Clock, NodeId, Timer, Timers } from '@moldau/base';

/** The controller replaces a killed leader within about 100 ms. A longer wait would only delay later responses. */
const DOUBT_MS_MAX = 500;
/** Long enough for clients that ask every second while a leader is unreachable. */
const RECENT_MS = 3000;

/**
 * The brokers that are leaving the cluster without a clean stop, as far as this broker can tell.
 *
 * present ──its stream breaks──> in doubt ──fenced──> recently fenced ──> gone
 *                                    └──it is back, or the time is over──> present
 */
export class Departures {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #doubts = new Map<NodeId, { readonly ended: PromiseWithResolvers<void>; readonly timer: Timer }>();
  readonly #fencedMs = new Map<NodeId, number>();

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
  }

  /** The last replication stream of this broker has ended. Its process may have ended too. */
  doubt(brokerId: NodeId): void {
    if (this.#doubts.has(brokerId)) return;
    const timer = this.#timers.after(DOUBT_MS_MAX, () => this.endDoubt(brokerId));
    this.#doubts.set(brokerId, { ended: Promise.withResolvers(), timer });
  }

  endDoubt(brokerId: NodeId): void {
    const doubt = this.#doubts.get(brokerId);
    this.#doubts.delete(brokerId);
    doubt?.timer.cancel();
    doubt?.ended.resolve();
  }

  /** The applied metadata has fenced a broker that was not shutting down. */
  fenced(brokerId: NodeId): void {
    this.#fencedMs.set(brokerId, this.#clock.nowMs());
    this.endDoubt(brokerId);
  }

  /** Resolves when the doubts about the matching brokers have ended; undefined if there are none. */
  doubtsAbout(matches: (brokerId: NodeId) => boolean): Promise<unknown> | undefined {
    const doubts = [...this.#doubts].filter(([brokerId]) => matches(brokerId));
    return doubts.length === 0 ? undefined : Promise.all(doubts.map(([, { ended }]) => ended.promise));
  }

  recentlyFenced(): NodeId[] {
    const sinceMs = this.#clock.nowMs() - RECENT_MS;
    for (const [brokerId, fencedMs] of this.#fencedMs) if (fencedMs < sinceMs) this.#fencedMs.delete(brokerId);
    return [...this.#fencedMs.keys()];
  }
}
