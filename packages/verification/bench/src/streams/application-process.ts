import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { killOnExit } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { type Usage, usageOf } from '../against/process-usage.ts';

/** A process that runs one application after the other, with the lines that `streams-run/main.ts` describes. */
export class ApplicationProcess {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;
  #failure: Error | undefined;

  /** @param signal kills the process */
  constructor([program = '', ...argv]: readonly string[], signal: AbortSignal) {
    this.#child = spawn(program, argv, { stdio: ['pipe', 'pipe', 'inherit'], signal, killSignal: 'SIGKILL' });
    killOnExit(this.#child);
    const fail = (error: Error): void => {
      this.#failure ??= error;
    };
    this.#child.on('error', fail).on('exit', (code, name) => fail(new Error(`it ended with ${code ?? name}`)));
    this.#child.stdin.on('error', fail);
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  /** Starts an application. Resolves when that has its first record. @throws DevError */
  async begin({ id, input }: { readonly id: string; readonly input: string }): Promise<void> {
    await this.#ask(`${id} ${input}`, 'begun');
  }

  /** Closes the application. @throws DevError */
  async end(): Promise<void> {
    await this.#ask('', 'closed');
  }

  /** @throws DevError if the process has ended */
  usage(): Usage {
    if (this.#failure !== undefined || this.#child.pid === undefined) throw this.#failed();
    return usageOf([this.#child.pid]);
  }

  [Symbol.dispose](): void {
    this.#child.kill('SIGKILL');
  }

  async #ask(line: string, response: string): Promise<void> {
    this.#child.stdin.write(`${line}\n`);
    if ((await this.#lines.next()).value !== response) throw this.#failed();
  }

  #failed(): DevError {
    return new DevError(`${this.#child.spawnfile} failed: ${this.#failure?.message ?? 'it did not answer'}`);
  }
}
