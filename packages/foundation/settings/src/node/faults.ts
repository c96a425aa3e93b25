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
