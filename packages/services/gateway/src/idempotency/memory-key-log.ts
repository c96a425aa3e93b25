import { MoldauError } from '@moldau/client';
import type { KeyStore } from './key-log.ts';
import { type KeyEvent, KeyTable } from './key-table.ts';

/** People write far fewer records by hand until one of them repeats a request. */
const KEYS_MAX = 1_000;

/** The log of the idempotency keys of one process. It needs no topic and no login, and ends with the process. */
export class MemoryKeyLog implements KeyStore {
  readonly table = new KeyTable(KEYS_MAX);
  readonly isOver = false;
  readonly #responses = new Map<number, Uint8Array>();
  readonly #waiting = new Set<() => void>();
  #receipts = 0;

  async append(event: KeyEvent, response: Uint8Array | null): Promise<void> {
    if (response !== null) this.#responses.set(++this.#receipts, response);
    this.#responses.delete(this.#receipts - KEYS_MAX);
    this.table.apply(event, { offset: this.#receipts, timeMs: Date.now() });
    for (const check of this.#waiting) check();
  }

  appendAndRead(event: KeyEvent): Promise<void> {
    return this.append(event, null);
  }

  async until(isReached: () => boolean, waitMs: number): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const check = (): void => void (isReached() && resolve(true));
    const timer = setTimeout(resolve, waitMs, false);
    this.#waiting.add(check);
    check();
    try {
      return await promise;
    } finally {
      clearTimeout(timer);
      this.#waiting.delete(check);
    }
  }

  async responseAt(offset: number): Promise<Uint8Array> {
    const response = this.#responses.get(offset);
    if (response === undefined) throw new MoldauError('OUTCOME_UNKNOWN', 'its response is no longer known');
    return response;
  }

  async close(): Promise<void> {
    this.#responses.clear();
  }
}
