import { RecentlyUsed } from '@moldau/base';

/** More schemas than an application uses. */
const ENTRIES_MAX = 10_000;
/** Size of the cache: the characters of keys and schemas together. */
const CHARACTERS_MAX = 32 * 1024 * 1024;

/** Keeps answers that do not change, and drops the least recently used. Callers of one key share one request. */
export class ResponseCache<T> {
  readonly #answers = new RecentlyUsed<string, Promise<T>>({ entriesMax: ENTRIES_MAX, sizeMax: CHARACTERS_MAX });
  readonly #sizeOf: (response: T) => number;

  constructor(sizeOf: (response: T) => number) {
    this.#sizeOf = sizeOf;
  }

  /** Returns the cached response, or asks for it. A failure is not cached. */
  get(key: string, ask: () => Promise<T>): Promise<T> {
    const responses = this.#answers;
    const known = responses.get(key);
    if (known !== undefined) return known;
    const asked = ask();
    responses.set(key, asked);
    asked.then(
      (response) => responses.get(key) === asked && responses.set(key, asked, key.length + this.#sizeOf(response)),
      () => responses.get(key) === asked && responses.delete(key),
    );
    return asked;
  }

  clear(): void {
    this.#answers.clear();
  }
}
