import { closeSync, openSync, readSync } from 'node:fs';
import { DevUsageError } from '@moldau/local-cluster';
import { type Entry, parseEntry } from './entry.ts';

const CHUNK_BYTES = 1024 * 1024;
/** Longer than any line of a history. */
const LINE_BYTES_MAX = 1024 * 1024;
const LINE_END = 0x0a;
const LOAD = /"load":(\d+)/;

/** Iterates over a history file. Each iteration reads the file again, because a history may not fit into memory. */
export class HistoryReader implements Iterable<Entry> {
  readonly #file: string;
  readonly #load: number | undefined;

  /** With `load`, the lines of other workloads need not be parsed, which takes most of the time of a verdict. */
  constructor(file: string, load?: number) {
    this.#file = file;
    this.#load = load;
  }

  /** @throws DevUsageError that names the invalid line */
  *[Symbol.iterator](): Generator<Entry> {
    const descriptor = openSync(this.#file, 'r');
    try {
      let number = 0;
      for (const line of lines(descriptor, this.#file)) {
        number++;
        const load = this.#load === undefined ? undefined : LOAD.exec(line)?.[1];
        if (load === undefined || Number(load) === this.#load) yield parseEntry(line, `${this.#file}:${number}`);
      }
    } finally {
      closeSync(descriptor);
    }
  }
}

/** Returns the complete lines. Text after the last line end is an incomplete line, and ignored. */
function* lines(descriptor: number, file: string): Generator<string> {
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  let rest: Buffer = Buffer.alloc(0);
  for (;;) {
    const count = readSync(descriptor, chunk);
    if (count === 0) return;
    const bytes = Buffer.concat([rest, chunk.subarray(0, count)]);
    let begin = 0;
    for (let end = bytes.indexOf(LINE_END); end >= 0; end = bytes.indexOf(LINE_END, begin)) {
      yield bytes.toString('utf8', begin, end);
      begin = end + 1;
    }
    rest = bytes.subarray(begin);
    if (rest.length > LINE_BYTES_MAX)
      throw new DevUsageError(`${file} is not the history of a run: a line is too long`);
  }
}
