import { closeSync, openSync, writeSync } from 'node:fs';
import type { ExitVerdict } from '../exits.ts';
import type { Entry, ObservedEntry } from './entry.ts';

/** Size of the buffer that is written at once. */
const BUFFER_CHARS = 64 * 1024;
const DETAIL_CHARS_MAX = 400;

/**
 * Writes a run's history. Writes are synchronous, so that a full disk ends the run at once and nothing piles up in
 * memory.
 */
export class HistoryWriter {
  readonly #descriptor: number;
  #startedAtMs = performance.now();
  readonly #onEntry: (entry: Entry) => void;
  #text = '';

  /** The file must not exist yet. `onEntry` gets each entry too. */
  constructor(file: string, onEntry: (entry: Entry) => void) {
    this.#descriptor = openSync(file, 'wx');
    this.#onEntry = onEntry;
  }

  /** Time since the start of the run in ms, to a tenth. */
  get atMs(): number {
    return tenths(performance.now() - this.#startedAtMs);
  }

  write(entry: Entry): void {
    // Events before this entry, such as the start of the cluster, are not part of the run.
    if (entry.kind === 'run') this.#startedAtMs = performance.now();
    this.#text += `${JSON.stringify(entry)}\n`;
    if (this.#text.length >= BUFFER_CHARS) this.flush();
    this.#onEntry(entry);
  }

  observe(name: string, result: ObservedEntry['result'], detail: string): void {
    this.write({ kind: 'observed', atMs: this.atMs, name, result, detail: detail.slice(0, DETAIL_CHARS_MAX) });
  }

  exited({ result, detail }: ExitVerdict): void {
    this.observe('process exits', result, detail);
  }

  /** Ends the history of a complete run. The last stops of its processes belong to it. */
  close(): void {
    this.write({ kind: 'end', atMs: this.atMs });
    this.flush();
    closeSync(this.#descriptor);
  }

  flush(): void {
    const bytes = Buffer.from(this.#text);
    this.#text = '';
    for (let at = 0; at < bytes.length; ) at += writeSync(this.#descriptor, bytes, at);
  }
}

export function tenths(ms: number): number {
  return Math.round(ms * 10) / 10;
}
