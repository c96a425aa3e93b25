/** Length of the arrays in which records with consecutive numbers are stored. */
const RUN_LENGTH = 64;

/**
 * Maps records to values, by key and number. Numbers of a key should be consecutive from 0: a record then takes only a
 * few bytes. A plain map would need ten times as much, and is limited to 16 million entries. Numbers with wide gaps
 * take one array each.
 */
export class RecordTable<T> {
  readonly #ofKey = new Map<string, Map<number, T[]>>();

  get(key: string, sequence: number): T | undefined {
    return this.#ofKey.get(key)?.get(Math.floor(sequence / RUN_LENGTH))?.[sequence % RUN_LENGTH];
  }

  /** @throws RangeError for an invalid record number */
  set(key: string, sequence: number, value: T): void {
    if (!Number.isSafeInteger(sequence) || sequence < 0) {
      throw new RangeError(`records of a key are numbered from 0, and ${key} has one with ${sequence}`);
    }
    let runs = this.#ofKey.get(key);
    if (!runs) {
      runs = new Map();
      this.#ofKey.set(key, runs);
    }
    const number = Math.floor(sequence / RUN_LENGTH);
    const run = runs.get(number);
    if (run) run[sequence % RUN_LENGTH] = value;
    else {
      const begun: T[] = [];
      begun[sequence % RUN_LENGTH] = value;
      runs.set(number, begun);
    }
  }

  forEach(visit: (key: string, sequence: number, value: T) => void): void {
    for (const [key, runs] of this.#ofKey) {
      for (const [number, run] of runs) {
        run.forEach((value, index) => {
          visit(key, number * RUN_LENGTH + index, value);
        });
      }
    }
  }
}
