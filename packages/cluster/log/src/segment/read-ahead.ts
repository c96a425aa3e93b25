import { DiskError, type DiskFile, type Timer, type Timers } from '@moldau/base';
import type { ReadBuffers } from './read-buffers.ts';

/** Maximum memory of a data directory for pieces that wait for their readers. Further readers get no read-ahead. */
const AHEAD_BYTES_MAX = 32 * 1024 * 1024;
/** A piece waits for at least this time, and at most twice as long. A reader that takes longer is not limited by the disk. */
const KEPT_MS = 500;

export interface FilePiece {
  readonly position: number;
  readonly bytes: number;
}

interface Piece {
  readonly file: DiskFile;
  readonly position: number;
  readonly memory: Uint8Array;
  /** Resolves when the read has ended, with whether it has filled the memory. */
  readonly isFilled: Promise<boolean>;
  /** Whether the next sweep drops it. */
  isOld: boolean;
  /** Set when no reader may have the piece any more. It counts towards the limit until its read has ended. */
  dropping?: Promise<void>;
}

/**
 * Pieces of segment files that are read while their consumer is still busy with the previous ones.
 *
 * A piece is only bytes of an open file. The read that takes it checks them like its own, and applies its own limits. So
 * offsets, epochs and transactions may change while a piece waits. Only a truncation changes the bytes of a segment
 * file, and it must {@link drop} the pieces.
 */
export class ReadAhead {
  readonly #timers: Pick<Timers, 'after'>;
  readonly #buffers: ReadBuffers;
  readonly #pieces = new Set<Piece>();
  #bytes = 0;
  #timer: Timer | undefined;

  constructor(timers: Pick<Timers, 'after'>, buffers: ReadBuffers) {
    this.#timers = timers;
    this.#buffers = buffers;
  }

  /** Starts to read a piece if there is room for it. The segment must already have all of these bytes. */
  start(file: DiskFile, { position, bytes }: FilePiece): void {
    if (bytes <= 0 || this.#bytes + bytes > AHEAD_BYTES_MAX) return;
    const memory = this.#buffers.take(bytes);
    const isFilled = file.read(position, memory).then((count) => count === bytes, leaveToReader);
    this.#timer ??= this.#timers.after(KEPT_MS, () => this.#sweep());
    this.#pieces.add({ file, position, memory, isFilled, isOld: false });
    this.#bytes += memory.buffer.byteLength;
  }

  /** Returns the piece at this position, if there is one of about this size. The caller gives its memory back. */
  async take(file: DiskFile, { position, bytes }: FilePiece): Promise<Uint8Array | undefined> {
    for (const piece of this.#pieces) {
      const { memory } = piece;
      if (piece.file !== file || piece.position !== position || piece.dropping !== undefined) continue;
      // A much larger piece would hold memory that its reader does not count.
      if (memory.length > 2 * bytes || bytes > 2 * memory.length) continue;
      this.#remove(piece);
      if (await piece.isFilled) return memory;
      this.#buffers.give(memory);
      break;
    }
    return undefined;
  }

  /** Drops the pieces of a file at once. Resolves when their reads have ended, so that the file may be closed. */
  async drop(path: string): Promise<void> {
    const pieces = [...this.#pieces].filter(({ file }) => file.path === path);
    for (const piece of pieces) this.#drop(piece);
    for (const { dropping } of pieces) await dropping;
    // No timer may be left after the last file is closed.
    if (this.#pieces.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #sweep(): void {
    for (const piece of this.#pieces) {
      if (piece.isOld) this.#drop(piece);
      piece.isOld = true;
    }
    this.#timer = this.#pieces.size === 0 ? undefined : this.#timers.after(KEPT_MS, () => this.#sweep());
  }

  #drop(piece: Piece): void {
    piece.dropping ??= piece.isFilled.then(() => {
      this.#remove(piece);
      this.#buffers.give(piece.memory);
    });
  }

  #remove(piece: Piece): void {
    this.#pieces.delete(piece);
    this.#bytes -= piece.memory.buffer.byteLength;
  }
}

/** After a failed read-ahead the reader reads these bytes itself, and reports the failure if it lasts. */
function leaveToReader(error: unknown): false {
  if (!(error instanceof DiskError)) throw error;
  return false;
}
