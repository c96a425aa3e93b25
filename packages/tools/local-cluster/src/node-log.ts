import { closeSync, fstatSync, openSync, renameSync, writeSync } from 'node:fs';
import { LogOutput } from '@moldau/host';

/** Each node has at most two files of this size: the current one and the previous one. */
const FILE_BYTES_MAX = 8 * 1024 * 1024;
/** Size of the output that is kept to explain why a node died. */
const TAIL_BYTES = 4 * 1024;
/** Longer than any line of a node's log. */
const LINE_CHARS_MAX = 64 * 1024;

/**
 * Writes a node's standard output and error to `node.log`, and reports events of level error. Lines that cannot be
 * written to the disk are lost, and the cluster continues.
 */
export class NodeLog {
  readonly #file: string;
  readonly #onError: (line: string) => void;
  readonly #output: LogOutput;
  /** Undefined before the first write, and after a new file could not be opened. */
  #descriptor: number | undefined;
  #bytes = 0;
  #hasToldLoss = false;
  #line = '';
  #tail = '';

  constructor(file: string, onError: (line: string) => void) {
    this.#file = file;
    this.#onError = onError;
    this.#output = new LogOutput({
      write: (bytes) => this.#append(bytes),
      onLost: (_, { message }) => this.#tellLoss(message),
    });
  }

  /** The end of the node's output. */
  get tail(): string {
    return this.#tail;
  }

  write(chunk: Buffer): void {
    this.#output.write(chunk);
    const text = chunk.toString();
    this.#tail = (this.#tail + text).slice(-TAIL_BYTES);
    const lines = (this.#line + text).split('\n');
    this.#line = (lines.pop() ?? '').slice(-LINE_CHARS_MAX);
    for (const line of lines) {
      const message = errorMessage(line);
      if (message !== undefined) this.#onError(message);
    }
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  #append(bytes: Uint8Array): number {
    let descriptor = this.#opened();
    if (this.#bytes + bytes.length > FILE_BYTES_MAX) {
      this.close();
      renameSync(this.#file, `${this.#file}.1`);
      descriptor = this.#opened();
    }
    const count = writeSync(descriptor, bytes);
    this.#bytes += count;
    return count;
  }

  #opened(): number {
    if (this.#descriptor !== undefined) return this.#descriptor;
    const descriptor = openSync(this.#file, 'a');
    this.#descriptor = descriptor;
    this.#bytes = fstatSync(descriptor).size;
    return descriptor;
  }

  /** Reports the loss once. The file has the number of lost lines. */
  #tellLoss(message: string): void {
    if (!this.#hasToldLoss) this.#onError(`log lines are lost: ${message}`);
    this.#hasToldLoss = true;
  }
}

/** Returns an event of level error as one line; undefined for any other line. */
function errorMessage(line: string): string | undefined {
  if (!line.startsWith('{"level":"error"')) return undefined;
  const event: unknown = JSON.parse(line);
  if (typeof event !== 'object' || event === null) return undefined;
  const { event: what, err } = event as { event?: unknown; err?: { message?: unknown } };
  return [what, err?.message].filter((part) => part !== undefined).join(': ');
}
