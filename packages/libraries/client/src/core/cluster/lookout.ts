// A broker that is frozen, cut off or held up by its disk cannot tell its clients that another one has taken over. So
// while a client waits for a broker, it asks the others. A look changes nothing by itself: requests move only when a
// newer leader or another coordinator shows, so a broker that is merely slow gets nothing twice.

import type { Timer } from '@moldau/base';
import type { ClientPorts } from '../ports/ports.ts';

/** A broker that keeps the client waiting. */
export interface Suspect {
  readonly address: string;
  /** Time between two looks. */
  readonly everyMs: number;
}

/** Returns the brokers that keep one part of the client waiting, or undefined if that has nothing more to wait for. */
export type Suspects = (nowMs: number) => readonly Suspect[] | undefined;

/** Time between looks while a response is overdue, and between checks for suspects. */
export const OVERDUE_LOOK_MS = 250;
/** Time between looks while the wait may have a harmless reason, such as a partition without new records. */
export const QUIET_LOOK_MS = 750;

const PATIENCE_MS_MIN = 400;
/** Below the 2 s after which the controller first replaces a leader, so that the client is looking by then. */
const PATIENCE_MS_MAX = 1_500;

/** Returns the time after which a response is overdue. It is longer for a slow or distant broker. */
export function patienceMs(lastResponseMs: number): number {
  return Math.min(Math.max(2 * lastResponseMs, PATIENCE_MS_MIN), PATIENCE_MS_MAX);
}

/**
 * Asks other brokers whether a broker that keeps the client waiting has been replaced. At most one such request (a
 * look) is under way, however many parts of the client wait.
 */
export class Lookout {
  readonly #ports: ClientPorts;
  readonly #look: (addresses: readonly string[]) => Promise<void>;
  readonly #watched = new Set<Suspects>();
  #timer: Timer | undefined;
  #isLooking = false;
  /** Counted in checks, because timers that are a little early or late would skip a look. */
  #sinceLookMs = 0;

  /** @param look gets the addresses of the most urgent suspects */
  constructor(ports: ClientPorts, look: (addresses: readonly string[]) => Promise<void>) {
    this.#ports = ports;
    this.#look = look;
  }

  /** Does nothing if these suspects are watched already. */
  watch(suspects: Suspects): void {
    this.#watched.add(suspects);
    this.#checkLater();
  }

  unwatch(suspects: Suspects): void {
    this.#watched.delete(suspects);
    if (this.#watched.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #checkLater(): void {
    if (this.#timer !== undefined || this.#watched.size === 0) return;
    const { timers } = this.#ports;
    this.#timer = timers.after(OVERDUE_LOOK_MS, () => {
      this.#timer = undefined;
      this.#checkLater();
      // After a stall of this process, responses may be waiting in the socket. Those are read first.
      timers.afterPoll(() => this.#check());
    });
  }

  #check(): void {
    const { clock, logger } = this.#ports;
    const nowMs = clock.nowMs();
    const all = [...this.#watched].flatMap((suspects) => {
      const found = suspects(nowMs);
      if (found === undefined) this.unwatch(suspects);
      return found ?? [];
    });
    this.#sinceLookMs += OVERDUE_LOOK_MS;
    const dueMs = all.reduce((least, { everyMs }) => Math.min(least, everyMs), Infinity);
    if (this.#isLooking || this.#sinceLookMs < dueMs) return;
    this.#isLooking = true;
    this.#sinceLookMs = 0;
    this.#look([...new Set(all.filter(({ everyMs }) => everyMs === dueMs).map(({ address }) => address))])
      .finally(() => {
        this.#isLooking = false;
      })
      // The next check looks again, and the waiting requests have their own timeouts.
      .catch((error: unknown) => logger.debug('client.look_failed', { err: error }));
  }
}
