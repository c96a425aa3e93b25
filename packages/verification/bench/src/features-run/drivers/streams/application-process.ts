import assert from 'node:assert/strict';
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';

/**
 * A process that runs one application after the other, with the lines that `moldau-load.ts` describes. It ends with its
 * input.
 */
export class ApplicationProcess {
  readonly pid: number;
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;

  constructor([program = '', ...argv]: readonly string[]) {
    this.#child = spawn(program, argv, { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#child.on('exit', (code, signal) => assert.fail(`${program} has ended with ${code ?? signal}`));
    assert.ok(this.#child.pid, `${program} cannot be started`);
    this.pid = this.#child.pid;
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  /** Starts an application. Resolves when that has its first record. */
  async begin({ id, input }: { readonly id: string; readonly input: string }): Promise<void> {
    await this.#ask(`${id} ${input}`, 'begun');
  }

  /** Closes the application. */
  async end(): Promise<void> {
    await this.#ask('', 'closed');
  }

  async #ask(line: string, response: string): Promise<void> {
    this.#child.stdin.write(`${line}\n`);
    assert.equal((await this.#lines.next()).value, response);
  }
}
