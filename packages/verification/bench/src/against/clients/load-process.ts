import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { killOnExit } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';

const START_DEADLINE_MS = 120_000;
const LAST_WORDS_CHARS = 300;

/** Fields of a load, as the client's program reads them. Those without a value are left out. */
export type LoadFields = Readonly<Record<string, string | number | undefined>>;

/**
 * The process of a foreign Kafka client. It prints `ready`, reads a load as one line, runs it, and begins again. It ends
 * with this program.
 */
export class LoadProcess {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lines: AsyncIterator<string>;
  readonly #closed: Promise<unknown>;
  #lastWords = '';

  private constructor(program: string, argv: readonly string[], signal: AbortSignal) {
    // Has its own process group, because Ctrl-C goes to this process, which then stops everything in order.
    const options = { detached: true, signal, killSignal: 'SIGKILL' } as const;
    this.#child = spawn(program, argv, options);
    killOnExit(this.#child);
    const remember = (words: unknown): void => {
      this.#lastWords = (this.#lastWords + String(words)).slice(-LAST_WORDS_CHARS);
    };
    this.#child.on('error', remember);
    this.#child.stdin.on('error', remember);
    this.#child.stderr.on('data', remember);
    this.#closed = new Promise((resolve) => this.#child.once('close', resolve));
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  /** Resolves when the process waits for a load. @throws DevError */
  static async start(program: string, argv: readonly string[], signal: AbortSignal): Promise<LoadProcess> {
    const load = new LoadProcess(program, argv, signal);
    await load.#untilReady(START_DEADLINE_MS, () => undefined);
    return load;
  }

  /** Undefined if the process has ended, as it does after any failure. */
  get pid(): number | undefined {
    const { pid, exitCode, signalCode } = this.#child;
    return exitCode === null && signalCode === null ? pid : undefined;
  }

  /** Runs a load, and passes on each line that it prints. @throws DevError if it fails or exceeds the deadline */
  run(fields: LoadFields, deadlineMs: number, onLine: (line: string) => void): Promise<void> {
    const given = Object.entries(fields).filter(([, value]) => value !== undefined);
    this.#child.stdin.write(`${given.map(([name, value]) => `${name}=${value}`).join('\t')}\n`);
    return this.#untilReady(deadlineMs, onLine);
  }

  async #untilReady(deadlineMs: number, onLine: (line: string) => void): Promise<void> {
    const timer = setTimeout(() => {
      this.#lastWords = `the load did not end within ${deadlineMs / 1000} s`;
      this.#child.kill('SIGKILL');
    }, deadlineMs);
    try {
      for (let line = await this.#lines.next(); !line.done; line = await this.#lines.next()) {
        if (line.value === 'ready') return;
        onLine(line.value);
      }
      await this.#closed;
      throw new DevError(`the Kafka client failed: ${this.#lastWords.trim().replaceAll(/\s+/g, ' ')}`);
    } catch (error) {
      // A load that goes on would disturb the next measurement.
      this.#child.kill('SIGKILL');
      await this.#closed;
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }
}
