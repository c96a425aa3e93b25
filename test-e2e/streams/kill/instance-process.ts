import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { killOnExit } from '@moldau/harness';

/** An instance in a process of its own, with its state directory and its log. */
export class InstanceProcess {
  readonly name: string;
  /** Set while its queries are served. */
  url: string | undefined;
  /** How often it has ended without being killed. */
  crashCount = 0;
  readonly #directory: string;
  readonly #argv: readonly string[];
  #child: ChildProcess | undefined;

  constructor(directory: string, { bootstrap, sessionMs }: { bootstrap: readonly string[]; sessionMs: number }) {
    this.name = path.basename(directory);
    this.#directory = directory;
    this.#argv = [bootstrap.join(), directory, `${sessionMs}`];
  }

  /** Starts it, unless it runs. */
  start(): void {
    if (this.#child !== undefined) return;
    const log = openSync(`${this.#directory}.log`, 'a');
    const child = fork(path.join(import.meta.dirname, 'instance.ts'), this.#argv, {
      stdio: ['ignore', log, log, 'ipc'],
    });
    closeSync(log);
    killOnExit(child);
    this.#child = child;
    child.on('message', (url) => {
      this.url = `${url}`;
    });
    child.on('exit', (_, signal) => {
      if (signal !== 'SIGKILL') this.crashCount++;
      this.#child = undefined;
      this.url = undefined;
    });
  }

  async kill(): Promise<void> {
    const child = this.#child;
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }

  async freeze(durationMs: number): Promise<void> {
    const child = this.#child;
    child?.kill('SIGSTOP');
    await delay(durationMs);
    child?.kill('SIGCONT');
  }

  loseDisk(): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
