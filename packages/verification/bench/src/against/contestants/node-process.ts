import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { killOnExit } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';

export interface NodeCommand {
  readonly name: string;
  readonly program: string;
  readonly argv: readonly string[];
  /** Default: that of this process. */
  readonly env?: Readonly<Record<string, string>>;
  /** File for the node's output. */
  readonly logFile: string;
}

const LAST_WORDS_CHARS = 300;

/**
 * One node of a rival's cluster, in its own process. Signals from the terminal do not reach it, so only this program
 * ends it.
 */
export class NodeProcess {
  readonly #command: NodeCommand;
  #child: ChildProcess | undefined;

  constructor(command: NodeCommand) {
    this.#command = command;
  }

  start(): void {
    const { program, argv, env, logFile } = this.#command;
    const log = openSync(logFile, 'a');
    this.#child = spawn(program, argv, { env, detached: true, stdio: ['ignore', log, log] });
    closeSync(log);
    killOnExit(this.#child);
    // If the process cannot be started, there is no exit event. The getter `pid` then throws.
    this.#child.on('error', () => undefined);
  }

  /** @throws DevError with the end of its log if it has ended by itself */
  get pid(): number {
    const pid = this.#child?.pid;
    if (pid !== undefined && this.isRunning) return pid;
    throw new DevError(`${this.#command.name} is not running: ${this.lastWords}`);
  }

  get isRunning(): boolean {
    const { pid, exitCode, signalCode } = this.#child ?? {};
    return pid !== undefined && exitCode === null && signalCode === null;
  }

  /** The end of its log, in one line. */
  get lastWords(): string {
    return readFileSync(this.#command.logFile, 'utf8').trim().slice(-LAST_WORDS_CHARS).replaceAll(/\s+/g, ' ');
  }

  /** Kills the process with SIGKILL. Resolves when it has ended. */
  async kill(): Promise<void> {
    const child = this.#child;
    if (child?.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const gone = once(child, 'exit');
    child.kill('SIGKILL');
    await gone;
  }
}
