import type { Context } from '../../context.ts';
import type { ProgressState } from '../../output/progress.ts';

/** Progress of `produce`. Lines are read far ahead of their delivery, so the share counts both. */
export class InputProgress {
  readonly #show: (state: ProgressState) => void;
  /** Undefined unless the input is a file. */
  readonly #totalBytes: number | undefined;
  #readBytes = 0;
  #acceptedCount = 0;

  constructor(context: Context) {
    const { stdin, inputBytes } = context.io;
    this.#show = context.progress('record', { isDrawn: stdin.isTTY !== true });
    this.#totalBytes = inputBytes?.() || undefined;
  }

  /** Counts the bytes of the input before its conversion to UTF-8, so that they compare with the size of the file. */
  async *measured(input: AsyncIterable<Uint8Array | string>): AsyncIterable<Uint8Array> {
    for await (const chunk of input) {
      const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
      this.#readBytes += bytes.length;
      yield bytes;
    }
  }

  /** Called for each record that the producer has taken. */
  accepted(): void {
    this.#acceptedCount++;
  }

  /** @param count all records that are delivered so far */
  delivered(count: number): void {
    const readShare = this.#totalBytes && Math.min(this.#readBytes / this.#totalBytes, 1);
    this.#show({ count, share: readShare && (readShare * count) / Math.max(this.#acceptedCount, count, 1) });
  }
}
