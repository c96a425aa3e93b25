import type { LogFields, Logger, LogLevel } from '@moldau/base';

export const ROOT_LOGGER = 'root';
const RANKS: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, warn: 2, error: 3 };

export interface LoggerLevel {
  readonly level: LogLevel;
  /** Unix time in ms; null if it was never changed. */
  readonly changedAtMs: number | null;
}

/** The log levels of a worker: `root`, and those of connectors that have their own. */
export class LogLevels {
  #root: LoggerLevel;
  readonly #connectors = new Map<string, LoggerLevel>();

  constructor(level: LogLevel) {
    this.#root = { level, changedAtMs: null };
  }

  get(name: string): LoggerLevel {
    return this.#connectors.get(name) ?? this.#root;
  }

  /** Sets the level of a logger. The level of `root` replaces all others. */
  set(name: string, level: LogLevel): void {
    const changed = { level, changedAtMs: Date.now() };
    if (name !== ROOT_LOGGER) this.#connectors.set(name, changed);
    else {
      this.#connectors.clear();
      this.#root = changed;
    }
  }
}

/** Returns a logger that passes on the events from a level that may change. */
export function levelLogger(
  threshold: () => LogLevel,
  write: (level: LogLevel, event: string, fields: LogFields) => void,
  bound: LogFields = {},
): Logger {
  const at =
    (level: LogLevel) =>
    (event: string, fields?: LogFields): void => {
      if (RANKS[level] >= RANKS[threshold()]) write(level, event, { ...bound, ...fields });
    };
  return {
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    child: (fields) => levelLogger(threshold, write, { ...bound, ...fields }),
  };
}
