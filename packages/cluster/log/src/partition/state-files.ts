import type { Offset } from '@moldau/base';
import { type FilePorts, readCheckedFile, writeCheckedFile } from '../checked-file.ts';

const NAME_DIGITS = 20;
const NAME_PATTERN = /^(\d{20})\.state$/;

/** The second newest file is kept for a truncation below the newest one. */
const FILES_KEPT = 2;

/** A snapshot of the producer state at an offset. With it, recovery need not read the batches below that offset. */
export interface ReplicaState {
  readonly offset: Offset;
  readonly producers: Uint8Array;
}

/**
 * The `.state` files of one log: checked files that each hold the producer state as of the offset in their name, like
 * Kafka's producer snapshots. A missing or invalid file only costs time, because the state is rebuilt from the batches.
 * The exception is the file of a reset: the batches below its offset are not in this log.
 */
export class StateFiles {
  readonly #ports: FilePorts;
  #directory: string;
  /** The offsets of the valid state files, ascending. */
  #offsets: Offset[];
  /** Offsets of state files that cover truncated batches. */
  #obsolete: Offset[] = [];
  /**
   * Whether {@link tidy} has nothing to do. It is false at first: a killed process may have removed a file without a
   * sync, and a loss of power would bring it back.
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

  /** Continues with copies of the files in this directory. */
  relocate(directory: string): void {
    this.#directory = directory;
  }

  /** Offset of the newest state. The state at offset 0 is empty, and needs no file. */
  get newestOffset(): Offset {
    return this.#offsets.at(-1) ?? 0;
  }

  /** Whether the next {@link tidy} has states of truncated batches to remove. */
  get hasObsolete(): boolean {
    return this.#obsolete.length > 0;
  }

  /** Loads the newest valid state at or below the offset. */
  load(offset: Offset): Promise<ReplicaState | undefined> {
    return this.#firstValid(this.#offsets.filter((each) => each <= offset).reverse());
  }

  /** Loads the oldest valid state that covers truncated batches. */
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

  /** Writes and syncs a state. {@link tidy} syncs the directory. */
  async save(state: ReplicaState): Promise<void> {
    await writeCheckedFile(this.#ports, this.#path(state.offset), 'state', state.producers);
    this.#isTidy = false;
    this.#obsolete = this.#obsolete.filter((each) => each !== state.offset);
    this.#offsets = [...this.#offsets.filter((each) => each !== state.offset), state.offset].sort((a, b) => a - b);
  }

  /**
   * Drops states whose files are damaged or missing. Returns whether there were any. Must not run together with {@link
   * tidy}.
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
   * Removes obsolete and old files, and makes all names durable. This must happen before a checkpoint records the new
   * log end, since recovery would otherwise accept an obsolete state below it.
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
