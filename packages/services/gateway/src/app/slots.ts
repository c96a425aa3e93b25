import { HttpError } from '@moldau/http';

/** Bounds the things of one kind that hold memory for long, such as open streams. */
export class Slots {
  used = 0;
  readonly #max: number;
  readonly #what: string;

  constructor(max: number, what: string) {
    this.#max = max;
    this.#what = what;
  }

  /** Takes a slot until the signal aborts. @throws HttpError 503 */
  take(until: AbortSignal): void {
    if (until.aborted) return;
    this.checkRoom();
    this.used++;
    until.addEventListener('abort', () => this.used--, { once: true });
  }

  /** @throws HttpError 503 if no slot is free */
  checkRoom(): void {
    if (this.used < this.#max) return;
    const message = `the server has ${this.#max} ${this.#what} already: try again later, or at another server`;
    throw new HttpError(503, 'SERVER_BUSY', message, { headers: { 'retry-after': '1' } });
  }
}
