import type { Readable, Writable } from 'node:stream';
import type { Client, NodeClientOptions } from '@moldau/client';

/** The property by which Node marks the streams of a terminal. */
interface MaybeTerminal {
  readonly isTTY?: boolean;
}

/** Everything that a command uses outside the process, except files. Tests pass their own. */
export interface CliIo {
  readonly stdin: Readable & MaybeTerminal;
  readonly stdout: Writable & MaybeTerminal;
  readonly stderr: Writable & MaybeTerminal;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Directory that is searched for `.moldau`. */
  readonly directory: string;
  /** Size of stdin, if it is a file. */
  readonly inputBytes?: () => number | undefined;
  /** Monotonic time in ms, for the progress of long commands. */
  readonly nowMs: () => number;
  /** Waits by the clock of `nowMs`, without keeping the process alive. Default: a timer of Node. */
  readonly sleep?: (ms: number) => Promise<void>;
  /**
   * Aborts at Ctrl-C. Only commands that stop cleanly call this. In the others, the code that they run handles the
   * signals.
   */
  interrupted(): AbortSignal;
  /**
   * Ends the process with exit code 0 when the reader of stdout goes away, as in `moldau consume t | head`. Only commands
   * that do nothing but print call this. The others finish their work, and keep their exit code.
   */
  readonly endWithReader?: () => void;
  readonly createClient: (options: NodeClientOptions) => Client | Promise<Client>;
}

/** Waits while the reader of the stream is slower than the command. */
export function write(stream: Writable, chunk: string | Uint8Array): Promise<void> {
  if (stream.write(chunk) || stream.destroyed) return Promise.resolve();
  return new Promise((resolve) => {
    const done = (): void => {
      stream.off('drain', done);
      stream.off('close', done);
      resolve();
    };
    stream.on('drain', done);
    stream.on('close', done);
  });
}
