import { writeSync } from 'node:fs';
import { isatty } from 'node:tty';
import type { LogFields, Logger, LogLevel, LogThreshold } from '@moldau/base';
import { type Logger as Pino, pino, stdTimeFunctions } from 'pino';
import { humanLine } from './human-line.ts';
import { LogOutput } from './log-output.ts';

export interface LoggerOptions {
  /**
   * Events below this level are dropped, also those of child loggers. Default info. An object is read at each event, so
   * its level may change.
   */
  readonly level?: LogLevel | LogThreshold | 'silent';
  /** Standard output (1) or standard error (2). Default 2, because standard output is for results. */
  readonly fileDescriptor?: 1 | 2;
  /** Writes readable lines instead of JSON. Default: true if the output is a terminal. */
  readonly human?: boolean;
  /** Receives the lines instead of a file descriptor. */
  readonly write?: (line: string) => void;
  /**
   * Called with the number of lines that could not be written, because the disk is full or the reader has gone. The
   * process continues.
   */
  readonly onLost?: (lines: number) => void;
}

/**
 * Creates a logger that writes one line for each event, as JSON or as readable text. Lines are written synchronously,
 * so that the last ones before a crash are not lost.
 */
export function pinoLogger(options: LoggerOptions = {}): Logger {
  const fileDescriptor = options.fileDescriptor ?? 2;
  const { level = 'info' } = options;
  const threshold = typeof level === 'object' ? level : undefined;
  const settings = {
    // A child of pino keeps its initial level, so a changing level is checked before pino.
    level: typeof level === 'object' ? 'debug' : level,
    base: null,
    messageKey: 'event',
    timestamp: stdTimeFunctions.isoTime,
    formatters: { level: (level: string) => ({ level }) },
  };
  const human = options.human ?? (options.write === undefined && isatty(fileDescriptor));
  const write = options.write ?? outputTo(fileDescriptor, { ...options, human });
  return new PinoLogger(pino(settings, { write: human ? (line) => write(humanLine(line)) : write }), threshold);
}

function outputTo(fileDescriptor: number, { human, onLost }: LoggerOptions): (line: string) => void {
  const output = new LogOutput({
    write: (bytes) => writeSync(fileDescriptor, bytes),
    ...(human === true && { format: humanLine }),
    ...(onLost && { onLost }),
  });
  return (line) => output.write(line);
}

const RANKS: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, warn: 2, error: 3 };

class PinoLogger implements Logger {
  readonly #pino: Pino;
  readonly #threshold: LogThreshold | undefined;

  constructor(inner: Pino, threshold: LogThreshold | undefined) {
    this.#pino = inner;
    this.#threshold = threshold;
  }

  debug(event: string, fields: LogFields = {}): void {
    this.#write('debug', event, fields);
  }

  info(event: string, fields: LogFields = {}): void {
    this.#write('info', event, fields);
  }

  warn(event: string, fields: LogFields = {}): void {
    this.#write('warn', event, fields);
  }

  error(event: string, fields: LogFields = {}): void {
    this.#write('error', event, fields);
  }

  child(fields: LogFields): Logger {
    return new PinoLogger(this.#pino.child(fields), this.#threshold);
  }

  #write(level: LogLevel, event: string, fields: LogFields): void {
    if (this.#threshold !== undefined && RANKS[level] < RANKS[this.#threshold.level]) return;
    this.#pino[level](fields, event);
  }
}
