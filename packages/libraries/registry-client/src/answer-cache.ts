import { RecentlyUsed } from '@moldau/base';

/** More schemas than an application uses. */
const ENTRIES_MAX = 10_000;
/** Size of the cache: the characters of keys and schemas together. */
const CHARACTERS_MAX = 32 * 1024 * 1024;

/** Keeps answers that do not change, and drops the least recently used. Callers of one key share one request. */
export class AnswerCache<T> {
  readonly #answers = new RecentlyUsed<string, Promise<T>>({ entriesMax: ENTRIES_MAX, sizeMax: CHARACTERS_MAX });
  readonly #sizeOf: (answer: T) => number;

  constructor(sizeOf: (answer: T) => number) {
    this.#sizeOf = sizeOf;
  }

  /** Returns the cached response, or asks for it. A failure is not cached. */
  get(key: string, ask: () => Promise<T>): Promise<T> {
    const answers = this.#answers;
    const known = answers.get(key);
    if (known !== undefined) return known;
    const asked = ask();
    answers.set(key, asked);
    asked.then(
      (answer) => answers.get(key) === asked && answers.set(key, asked, key.length + this.#sizeOf(answer)),
      () => answers.get(key) === asked && answers.delete(key),
    );
    return asked;
  }

  clear(): void {
    this.#answers.clear();
  }
}
