import { type AbortSignalLike, RecentlyUsed } from '@moldau/base';
import { delay } from '../../core/base/waiting.ts';
import type { LibraryPorts } from '../../core/ports/ports.ts';
import { LOOKS } from './lease-holder.ts';

/** Time for which a client takes a lease again and again, before it gives others a turn. */
const STREAK_MS_MAX = 2_000;
/** Time for a waiter to look, and to claim the lease. */
const TURN_MS = 2 * LOOKS.msMax;
/** Only the leases that were released a moment ago matter. */
const LEASES_MAX = 10_000;

/**
 * Keeps a client from starving others. Waiters look only from time to time, so they would miss the instant between a
 * release and the next claim of a loop.
 */
export class LeaseStreaks {
  readonly #ports: LibraryPorts;
  readonly #streaks = new RecentlyUsed<string, Readonly<Record<'startMs' | 'endMs', number>>>({
    entriesMax: LEASES_MAX,
  });

  constructor(ports: LibraryPorts) {
    this.#ports = ports;
  }

  /** Waits if it is the turn of others. @throws the reason of the signal */
  async standBack(lease: string, signal: AbortSignalLike): Promise<void> {
    const streak = this.#streaks.get(lease);
    if (streak === undefined || streak.endMs - streak.startMs < STREAK_MS_MAX) return;
    const leftMs = streak.endMs + TURN_MS - this.#ports.clock.nowMs();
    if (leftMs > 0) await delay(this.#ports.timers, leftMs, signal);
  }

  /** Notes a term that has just ended. */
  released(lease: string, acquiredMs: number): void {
    const streak = this.#streaks.get(lease);
    const startMs = streak !== undefined && acquiredMs - streak.endMs < TURN_MS ? streak.startMs : acquiredMs;
    this.#streaks.set(lease, { startMs, endMs: this.#ports.clock.nowMs() });
  }
}
