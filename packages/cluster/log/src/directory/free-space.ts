import type { Clock, Disk, DiskSpace } from '@moldau/base';

/** Minimum time between two queries of the disk's free space, also while appends are rejected. */
const ASK_INTERVAL_MS = 100;
/**
 * Age at which the measured free space is queried again, since other programs may fill the disk too. The old value is
 * used until the new one arrives.
 */
const STALE_MS = 1000;

/**
 * How often an appended byte is written: to the journal and to its segment. When a large append bypasses the journal,
 * {@link FreeSpace.save} corrects the estimate of the free space.
 */
const WRITES_PER_BYTE = 2;

/**
 * Estimates how much can be appended before the disk is too full. Appends are then rejected early: without any space, even
 * the checkpoints and deletions that would free some have to wait.
 */
export class FreeSpace {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #path: string;
  readonly #reservedBytes: number;
  readonly #onError: (error: unknown) => void;
  #measured: DiskSpace | undefined;
  #leftBytes = 0;
  #answeredBytes = 0;
  #askedMs = 0;
  #isAsking = false;

  constructor(
    ports: { readonly disk: Disk; readonly clock: Clock },
    path: string,
    reservedBytes: number,
    onError: (error: unknown) => void,
  ) {
    this.#disk = ports.disk;
    this.#clock = ports.clock;
    this.#path = path;
    this.#reservedBytes = reservedBytes;
    this.#onError = onError;
  }

  get leftBytes(): number {
    return this.#leftBytes;
  }

  /** The size and free space of the disk, as of the last query. */
  get measured(): DiskSpace | undefined {
    return this.#measured;
  }

  async measure(): Promise<void> {
    this.#isAsking = true;
    this.#askedMs = this.#clock.nowMs();
    this.#measured = await this.#disk.space(this.#path);
    this.#leftBytes = this.#measured.freeBytes - this.#reservedBytes;
    this.#answeredBytes = this.#leftBytes;
    this.#isAsking = false;
  }

  take(bytes: number): void {
    this.#leftBytes -= bytes * WRITES_PER_BYTE;
    if (this.#leftBytes < this.#answeredBytes / 2) this.#ask();
  }

  /** Corrects the estimate of the free space for appends that bypassed the journal, and so were written only once. */
  save(bytes: number): void {
    this.#leftBytes += bytes * (WRITES_PER_BYTE - 1);
  }

  /**
   * Returns whether appends must be rejected. Queries the disk again if needed, since the free space may have changed.
   */
  isExhausted(): boolean {
    const isExhausted = this.#leftBytes <= 0;
    if (isExhausted) this.#ask();
    else this.refresh();
    return isExhausted;
  }

  /** Queries the disk's free space if the last result is old. Does not wait for the response. */
  refresh(): void {
    if (this.#clock.nowMs() - this.#askedMs >= STALE_MS) this.#ask();
  }

  #ask(): void {
    if (this.#isAsking || this.#clock.nowMs() - this.#askedMs < ASK_INTERVAL_MS) return;
    this.measure().catch(this.#onError);
  }
}
