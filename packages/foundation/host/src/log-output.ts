import { isError } from '@moldau/base';

const NEWLINE = 10;
/**
 * How long a slow reader may block the process during a burst of lines. After that, lines are lost as long as the
 * reader is stuck: a log call must not cost a broker its turn.
 */
const BUSY_MS_MAX = 100;
const BUSY_STEP_MS = 5;

export interface LogOutputOptions {
  /** Writes at least one of the bytes at once and returns how many. Throws the error of the system. */
  readonly write: (bytes: Uint8Array) => number;
  /** Called with the number of lines that could not be written, at the time of the loss. */
  readonly onLost?: (lines: number, error: NodeJS.ErrnoException) => void;
  /** Converts an event from a line of JSON to the format of the other lines. Default: JSON. */
  readonly format?: (json: string) => string;
}

/**
 * Writes the lines of a log. A full disk, a closed terminal or a missing reader loses lines, but does not end the
 * process. When writing works again, an event reports how many lines are missing.
 */
export class LogOutput {
  readonly #options: LogOutputOptions;
  /** Lines lost since the last event that reported it. */
  #lostLines = 0;
  #reason = '';
  /** Whether the last write ended in the middle of a line. */
  #isMidLine = false;

  constructor(options: LogOutputOptions) {
    this.#options = options;
  }

  write(text: string | Uint8Array): void {
    const bytes = typeof text === 'string' ? Buffer.from(text) : text;
    const error = this.#sayLost() ?? this.#writeAll(bytes);
    if (error === undefined) return;
    const lines = bytes.reduce((sum, byte) => sum + Number(byte === NEWLINE), 0);
    this.#lostLines += lines;
    this.#reason = error.code ?? error.message;
    this.#options.onLost?.(lines, error);
  }

  #sayLost(): NodeJS.ErrnoException | undefined {
    if (this.#lostLines === 0) return undefined;
    const event = { lines: this.#lostLines, reason: this.#reason };
    const time = new Date().toISOString();
    const json = `${JSON.stringify({ level: 'warn', time, event: 'log lines were lost', ...event })}\n`;
    const line = this.#options.format?.(json) ?? json;
    const error = this.#writeAll(Buffer.from(this.#isMidLine ? `\n${line}` : line));
    if (error === undefined) this.#lostLines = 0;
    return error;
  }

  /** Returns the error if some bytes were not written. */
  #writeAll(bytes: Uint8Array): NodeJS.ErrnoException | undefined {
    let busyMs = this.#lostLines > 0 ? BUSY_MS_MAX : 0;
    for (let position = 0; position < bytes.length; ) {
      try {
        position += this.#options.write(bytes.subarray(position));
        this.#isMidLine = bytes[position - 1] !== NEWLINE;
      } catch (error) {
        if (!isSystemError(error)) throw error;
        if (error.code !== 'EAGAIN' || busyMs >= BUSY_MS_MAX) return error;
        busyMs += BUSY_STEP_MS;
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, BUSY_STEP_MS);
      }
    }
    return undefined;
  }
}

/** Other errors are bugs. */
function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return isError(error) && 'syscall' in error;
}
