import { ConfigError } from './setting.ts';

/** Collects the faults of a node's settings, so that one message has them all. */
export class Faults {
  readonly #lines = new Set<string>();

  get count(): number {
    return this.#lines.size;
  }

  /** A fault that several checks meet counts once. */
  add(fault: string): void {
    this.#lines.add(fault);
  }

  /** Returns what `read` returns. If that throws a ConfigError, it adds the fault and returns undefined. */
  of<T>(read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      for (const line of error.message.split('\n')) this.add(line);
      return undefined;
    }
  }

  /** Returns the error with one line for each fault. */
  error(): ConfigError {
    return new ConfigError([...this.#lines].join('\n'));
  }
}

/**
 * Runs readers that do not depend on each other, so that the fault of one hides no other. Returns their results.
 *
 * @throws ConfigError with the faults of all
 */
export function allOf<Results extends readonly unknown[]>(
  ...readers: { readonly [Index in keyof Results]: () => Results[Index] }
): Results {
  return eachOf(readers as readonly (() => unknown)[], (read) => read()) as unknown as Results;
}

/** Maps the items of a list. @throws ConfigError with the faults of all */
export function eachOf<Item, Result>(items: Iterable<Item>, read: (item: Item) => Result): Result[] {
  const faults = new Faults();
  const results: Result[] = [];
  for (const item of items) faults.of(() => results.push(read(item)));
  if (faults.count > 0) throw faults.error();
  return results;
}

/** @throws ConfigError with the fault, unless the condition is met */
export function demand(isMet: boolean, fault: string): asserts isMet {
  if (!isMet) throw new ConfigError(fault);
}
