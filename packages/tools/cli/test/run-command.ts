import { PassThrough, Readable, Writable } from 'node:stream';
import { type CliIo, run } from '../src/index.ts';

/** Output and exit code of a command. */
export interface Said {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export interface RunOptions {
  /** A stream may stay open. */
  readonly stdin?: string | Readable;
  readonly inputBytes?: number;
  /** The working directory. */
  readonly directory?: string;
  readonly nowMs?: () => number;
  readonly env?: Record<string, string>;
  /** Whether stdin is a terminal. */
  readonly terminal?: boolean;
  readonly signal?: AbortSignal;
  /** Lets the test read stdout while the command runs. */
  readonly out?: Collector;
  readonly err?: Collector;
}

/** Runs a command as a shell would, by default without a terminal. */
export async function runCommand(
  argv: readonly string[],
  options: RunOptions,
  createClient: CliIo['createClient'],
): Promise<Said> {
  const out = options.out ?? new Collector();
  const err = options.err ?? new Collector();
  const given = options.stdin ?? '';
  const stdin = given instanceof Readable ? given : new PassThrough().end(given);
  const code = await run(argv, {
    stdin: Object.assign(stdin, { isTTY: options.terminal === true }),
    stdout: out,
    stderr: err,
    env: options.env ?? {},
    directory: options.directory ?? '/nowhere',
    inputBytes: () => options.inputBytes,
    nowMs: options.nowMs ?? (() => performance.now()),
    interrupted: () => options.signal ?? new AbortController().signal,
    createClient,
  });
  return { code, out: out.text, err: err.text };
}

/** Parses a document of `-o json`. */
export function jsonOf(text: string): {
  kind: string;
  items: Record<string, unknown>[];
  errors: Record<string, unknown>[];
} {
  return JSON.parse(text);
}

/** Collects the written text. */
export class Collector extends Writable {
  text = '';

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.text += chunk.toString();
    done();
  }

  /** Waits until the output contains this text. */
  async has(text: string): Promise<void> {
    while (!this.text.includes(text)) await new Promise((resolve) => setTimeout(resolve, 5));
  }
}
