import { type Random, randomInteger } from '@moldau/base';
import type { Entry } from '@moldau/raft';

/** A few MiB of log, and the most entries that a start replays. */
const ENTRIES_DEFAULT = 20_000;
/** A few entries can be large, so bytes also limit memory, disk space and the time of a start. */
const BYTES_DEFAULT = 64 * 1024 * 1024;
/** Encoding a large state takes a moment. Nodes that apply the same entries must not all pause at the same entry. */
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
