import type { Offset } from '@moldau/base';

interface End {
  readonly offset: Offset;
  readonly atMs: number;
}

/** Tracks how current a reader is: the latest time up to which it has read everything that the log had. */
export class CaughtUp {
  #atMs: number;
  /** It is kept until the reader reaches it, because the end of a busy log is always a little ahead. */
  #awaited: End | undefined;
  #latest: End | undefined;

  constructor(atMs: number) {
    this.#atMs = atMs;
  }

  /** Notes that the log had no record from this offset on at that time. */
  note(end: End): void {
    this.#awaited ??= end;
    this.#latest = end;
  }

  atMs(position: Offset): number {
    const reached = [this.#latest, this.#awaited].find((end) => end !== undefined && position >= end.offset);
    if (reached !== undefined) {
      this.#atMs = Math.max(this.#atMs, reached.atMs);
      this.#awaited = undefined;
    }
    return this.#atMs;
  }
}
