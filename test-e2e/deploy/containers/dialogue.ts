import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

/** A program that answers each line with one line. It ends with its sandbox or container. */
export class Dialogue {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lines: AsyncIterator<string>;
  readonly #complaints: Promise<string>;

  constructor(child: ChildProcessWithoutNullStreams) {
    this.#child = child;
    this.#lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    this.#complaints = text(child.stderr);
    // A write fails when the program has ended, which the missing response reports.
    child.stdin.on('error', () => undefined);
  }

  async ask(line: string): Promise<string> {
    this.#child.stdin.write(`${line}\n`);
    const response = await this.#lines.next();
    if (response.done) throw new Error(`${this.#child.spawnargs.join(' ')} has ended:\n${await this.#complaints}`);
    return response.value;
  }
}
