/**
 * Progress of a long command on stderr. On a terminal it is a bar that is redrawn. Elsewhere it is a plain line now and
 * then, so that a log shows that the command is alive. Short commands print nothing.
 */
import type { Writable } from 'node:stream';
import { counted } from '@moldau/base';

/** Progress so far. */
export interface ProgressState {
  /** Number of finished items. */
  readonly count: number;
  /** 0 to 1; undefined if the total is unknown. */
  readonly share: number | undefined;
  /** Replaces the figures. It is printed also when the count stands still. */
  readonly text?: string;
}

type Screen = Writable & { readonly isTTY?: boolean; readonly columns?: number };

const BAR_DELAY_MS = 500;
const BAR_INTERVAL_MS = 100;
const LINE_INTERVAL_MS = 10_000;
const BAR_CELLS = 24;
/** Moves the cursor to the first column and clears the line. */
const ERASE = '\r\u001b[K';

export class Progress {
  readonly #stderr: Screen;
  /** Unit of the count: `record`. */
  readonly #noun: string;
  readonly #nowMs: () => number;
  readonly #startedAtMs: number;
  #nextAtMs: number;
  #shownCount = 0;
  #isDrawn = false;

  constructor(stderr: Screen, noun: string, nowMs: () => number) {
    this.#stderr = stderr;
    this.#noun = noun;
    this.#nowMs = nowMs;
    this.#startedAtMs = nowMs();
    this.#nextAtMs = this.#startedAtMs + (stderr.isTTY === true ? BAR_DELAY_MS : LINE_INTERVAL_MS);
  }

  /** Prints the progress if an interval has passed and the count has changed. It may be called often. */
  update({ count, share, text: given }: ProgressState): void {
    const nowMs = this.#nowMs();
    if (nowMs < this.#nextAtMs || (given === undefined && count === this.#shownCount)) return;
    // The command has only waited, and its result follows at once.
    if (share === 1 && this.#shownCount === 0 && given === undefined) return;
    this.#shownCount = count;
    const text = given ?? this.#text({ count, share }, nowMs - this.#startedAtMs);
    if (this.#stderr.isTTY === true) {
      this.#nextAtMs = nowMs + BAR_INTERVAL_MS;
      this.#isDrawn = true;
      const line = share === undefined ? text : `${bar(share)}  ${text}`;
      // A line that wraps cannot be erased. A terminal of unknown width has 0 columns.
      const width = (this.#stderr.columns || Number.POSITIVE_INFINITY) - 1;
      this.#stderr.write(`${ERASE}${line.length <= width ? line : text.slice(0, width)}`);
    } else {
      this.#nextAtMs = nowMs + LINE_INTERVAL_MS;
      this.#stderr.write(`${text}\n`);
    }
  }

  /** Removes the bar. Call this before any other output. */
  erase(): void {
    if (this.#isDrawn) this.#stderr.write(ERASE);
    this.#isDrawn = false;
  }

  #text({ count, share }: ProgressState, elapsedMs: number): string {
    const perSecond = Math.round(count / (elapsedMs / 1000));
    const parts = [counted(count, this.#noun), `${perSecond.toLocaleString('en')}/s`];
    if (share !== undefined && share > 0) {
      const leftS = Math.ceil((elapsedMs * (1 - share)) / share / 1000);
      parts.unshift(`${Math.floor(share * 100)} %`);
      parts.push(`${leftS.toLocaleString('en')} s left`);
    }
    return parts.join(', ');
  }
}

function bar(share: number): string {
  const full = Math.floor(Math.min(Math.max(share, 0), 1) * BAR_CELLS);
  return `[${'#'.repeat(full)}${'-'.repeat(BAR_CELLS - full)}]`;
}
