import type { Offset } from '@moldau/base';
import { type FilePorts, readCheckedFile, writeCheckedFile } from '../checked-file.ts';

const NAME_DIGITS = 20;
const NAME_PATTERN = /^(\d{20})\.state$/;

/** Number of producer state files that a log keeps. The older one is needed after a truncation below the newer one. */
const FILES_KEPT = 2;

/** A snapshot of the producer state at an offset. With it, recovery need not read the batches below that offset. */
export interface ReplicaState {
  readonly offset: Offset;
  readonly producers: Uint8Array;
}

/**
 * The `.state` files of one log: checked files that each hold the producer state as of the offset in their name, like
 * Kafka's producer snapshots. A missing or invalid file only costs time, because the state is rebuilt from the batches.
 * The exception is the file that is written when the log is reset (emptied): the batches below its offset are not in
 * this log.
 */
export class StateFiles {
  readonly #ports: FilePorts;
  #directory: string;
  /** The offsets of the valid state files, ascending. */
  #offsets: Offset[];
  /** The offsets of the state files that include truncated batches, and must be removed. */
  #obsolete: Offset[] = [];
  /**
   * Whether {@link tidy} has nothing to do. It starts as false, so that the directory is synced once: a killed process
   * may have removed a file without a sync, and a loss of power would bring that file back.
   */
  #isTidy = false;

  constructor(ports: FilePorts, directory: string, fileNames: readonly string[]) {
    this.#ports = ports;
    this.#directory = directory;
    this.#offsets = fileNames.flatMap((name) => {
      const digits = NAME_PATTERN.exec(name)?.[1];
      return digits === undefined ? [] : [Number(digits)];
    });
  }

  /** Switches to the copies of the state files in this directory, after the log has moved there. */
  relocate(directory: string): void {
    this.#directory = directory;
  }

  /**
   * The offset of the newest saved producer state; 0 if there is none. The state at offset 0 is empty and needs no
   * file.
   */
  get newestOffset(): Offset {
    return this.#offsets.at(-1) ?? 0;
  }

  /** Whether there are state files that include truncated batches. The next {@link tidy} removes them. */
  get hasObsolete(): boolean {
    return this.#obsolete.length > 0;
  }

  /** Loads the newest valid state at or below the offset. */
  load(offset: Offset): Promise<ReplicaState | undefined> {
    return this.#firstValid(this.#offsets.filter((each) => each <= offset).reverse());
  }

  /** Loads the oldest valid producer state among those that include truncated batches. */
  loadObsolete(): Promise<ReplicaState | undefined> {
    return this.#firstValid(this.#obsolete.toSorted((left, right) => left - right));
  }

  async #firstValid(candidates: readonly Offset[]): Promise<ReplicaState | undefined> {
    for (const candidate of candidates) {
      const file = await readCheckedFile(this.#ports, this.#path(candidate), 'state');
      if (file.kind === 'valid') return { offset: candidate, producers: file.payload };
    }
    return undefined;
  }

  /** Ignores states above the offset from now on. The next {@link tidy} removes their files. */
  truncateTo(offset: Offset): void {
    this.#obsolete.push(...this.#offsets.filter((each) => each > offset));
    this.#offsets = this.#offsets.filter((each) => each <= offset);
    if (this.#obsolete.length > 0) this.#isTidy = false;
  }

  /** Writes and syncs a producer state file. Its name is durable only after the next {@link tidy}. */
  async save(state: ReplicaState): Promise<void> {
    await writeCheckedFile(this.#ports, this.#path(state.offset), 'state', state.producers);
    this.#isTidy = false;
    this.#obsolete = this.#obsolete.filter((each) => each !== state.offset);
    this.#offsets = [...this.#offsets.filter((each) => each !== state.offset), state.offset].sort((a, b) => a - b);
  }

  /**
   * Forgets the producer states whose files are damaged or missing. Returns whether there were any. Must not run
   * together with {@link tidy}.
   */
  async dropDamaged(): Promise<boolean> {
    const before = this.#offsets.length;
    for (const offset of [...this.#offsets]) {
      const file = await readCheckedFile(this.#ports, this.#path(offset), 'state');
      if (file.kind === 'valid' || !this.#offsets.includes(offset)) continue;
      this.#offsets = this.#offsets.filter((each) => each !== offset);
      if (file.kind === 'invalid') this.#obsolete.push(offset);
      this.#isTidy = false;
    }
    return this.#offsets.length < before;
  }

  /**
   * Removes old state files and those that include truncated batches, and syncs the directory. This must happen before
   * a checkpoint records the new log end. Otherwise recovery would accept a state of truncated batches that lies below
   * that end.
   */
  async tidy(): Promise<void> {
    if (this.#isTidy) return;
    this.#isTidy = true;
    const aged = this.#offsets.splice(0, Math.max(0, this.#offsets.length - FILES_KEPT));
    const leaving = [...this.#obsolete.splice(0), ...aged];
    for (const offset of leaving) await this.#ports.disk.removeFile(this.#path(offset));
    await this.#ports.disk.syncDirectory(this.#directory);
  }

  #path(offset: Offset): string {
    return `${this.#directory}/${String(offset).padStart(NAME_DIGITS, '0')}.state`;
  }
}
