import { type Random, randomInteger } from '@moldau/base';
import type { Entry } from '@moldau/raft';

/** Default number of entries between snapshots: a few MiB of log, and the most that a start replays. */
const ENTRIES_DEFAULT = 20_000;
/** Default number of bytes between snapshots. It limits memory, disk space and start time if entries are large. */
const BYTES_DEFAULT = 64 * 1024 * 1024;
/** Earliest point of a snapshot, in percent of the interval. Nodes must not all pause to encode at one entry. */
const EARLIEST_PERCENT = 75;

/** Decides when enough entries have been applied for another snapshot. */
export class SnapshotPacer {
  readonly #random: Random;
  readonly #entriesMax: number;
  readonly #bytesMax: number;
  #percent = 100;
  #entries = 0;
  #bytes = 0;

  constructor(random: Random, limits: { readonly entries?: number | undefined; readonly bytes?: number | undefined }) {
    this.#random = random;
    this.#entriesMax = limits.entries ?? ENTRIES_DEFAULT;
    this.#bytesMax = limits.bytes ?? BYTES_DEFAULT;
    this.restart();
  }

  get isDue(): boolean {
    const share = this.#percent / 100;
    return this.#entries >= this.#entriesMax * share || this.#bytes >= this.#bytesMax * share;
  }

  applied(entries: readonly Entry[]): void {
    this.#entries += entries.length;
    for (const { payload } of entries) this.#bytes += payload.length;
  }

  /** Restarts the count when a snapshot of the applied state is taken or installed. */
  restart(): void {
    this.#entries = 0;
    this.#bytes = 0;
    this.#percent = randomInteger(this.#random, EARLIEST_PERCENT, 101);
  }
}
