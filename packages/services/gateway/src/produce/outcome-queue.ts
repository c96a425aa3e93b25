import { setImmediate as nextTurn } from 'node:timers/promises';

/** What one request has in flight. */
const FLIGHT_BYTES_MAX = 2 * 1024 * 1024;
/** Answers that the client has not read. Beyond them the request is not read either. */
const UNREAD_MAX = 100_000;

/** The outcomes of a request in their order, between the code that sends and the code that answers. */
export class OutcomeQueue<Outcome> {
  isAbandoned = false;
  #unread: Outcome[] = [];
  #last: Promise<void> = Promise.resolve();
  #flightBytes = 0;
  #isOver = false;
  #change = Promise.withResolvers<void>();

  /** Adds the outcome of a record. The promise must not reject. */
  add(outcome: Promise<Outcome>, bytes: number): void {
    this.#flightBytes += bytes;
    this.#last = this.#last.then(async () => {
      const settled = await outcome;
      this.#unread.push(settled);
      this.#flightBytes -= bytes;
      this.#changed();
    });
  }

  async room(): Promise<void> {
    while (!this.isAbandoned && (this.#flightBytes > FLIGHT_BYTES_MAX || this.#unread.length >= UNREAD_MAX))
      await this.#change.promise;
  }

  /** Returns the next outcomes; none after the last. */
  async take(): Promise<Outcome[]> {
    while (this.#unread.length === 0 && !this.#isOver) await this.#change.promise;
    // The other records of a batch follow within this turn.
    await nextTurn();
    const taken = this.#unread;
    this.#unread = [];
    this.#changed();
    return taken;
  }

  async end(): Promise<void> {
    await this.#last;
    this.#isOver = true;
    this.#changed();
  }

  abandon(): void {
    this.isAbandoned = true;
    this.#changed();
  }

  #changed(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }
}
