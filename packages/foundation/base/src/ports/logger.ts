/** Field names end in their unit. Errors go under `err`. */
export type LogFields = Readonly<Record<string, unknown>>;

export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** The lowest level that a process writes. It may change at any time; all loggers of the process follow. */
export interface LogThreshold {
  level: LogLevel;
}

/**
 * Logs events: a constant message plus fields. The level says who must act: `error` an operator now, `warn` an operator
 * soon, `info` no one (a notable change of state), `debug` a developer.
 */
export interface Logger {
  debug(event: string, fields?: LogFields): void;
  info(event: string, fields?: LogFields): void;
  warn(event: string, fields?: LogFields): void;
  error(event: string, fields?: LogFields): void;
  child(fields: LogFields): Logger;
}
