import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { present } from '@moldau/base';
import type { ClientSecurity } from '@moldau/client';
import { killOnExit } from '@moldau/harness';
import { shareSecurity } from '../../shared-security.ts';

/** A processor that does not end by itself within this time is killed. */
const STOP_MS = 20_000;

export interface ProcessorCommand {
  readonly program: string;
  readonly argv: readonly string[];
  /** For a program of Node, which asks for it. */
  readonly security?: ClientSecurity;
  readonly env?: Readonly<Record<string, string>>;
  /** Where it keeps its state. */
  readonly directory?: string | undefined;
  /** Gets its standard error. Default: that of this process. */
  readonly logFile?: string | undefined;
  /** Gets the lines of its standard output, which otherwise are errors. */
  readonly onReport?: (line: string) => void;
}

/** A processor, worker or copier as a child process, which can be killed and started again. */
export class ProcessorProcess {
  readonly name: string;
  readonly #command: ProcessorCommand;
  readonly #onError: (code: string, message: string) => void;
  #child: ChildProcess | undefined;
  #exited: Promise<void> = Promise.resolve();

  /** `onError` receives the errors that the processor's clients reported. */
  constructor(name: string, command: ProcessorCommand, onError: (code: string, message: string) => void) {
    this.name = name;
    this.#command = command;
    this.#onError = onError;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get directory(): string | undefined {
    return this.#command.directory;
  }

  start(): void {
    const { program, argv, security, env, logFile, onReport } = this.#command;
    const log = logFile === undefined ? 'inherit' : openSync(logFile, 'a');
    // Has its own process group, because Ctrl-C goes to this process, which then stops everything in order.
    const child = spawn(program, argv, {
      detached: true,
      stdio: ['ignore', 'pipe', log, security ? 'ipc' : 'ignore'],
      serialization: 'advanced',
      env: { ...process.env, ...env },
    });
    if (log !== 'inherit') closeSync(log);
    if (security) shareSecurity(child, security);
    killOnExit(child);
    this.#child = child;
    createInterface({ input: present(child.stdout ?? undefined, 'the output is a pipe') }).on('line', (line) => {
      if (onReport) return onReport(line);
      const [code = ''] = line.split(' ', 1);
      this.#onError(code, `${this.name}: ${line.slice(code.length + 1)}`);
    });
    child.once('error', (error) => this.#onError('PROCESS_FAILED', `${this.name}: ${error.message}`));
    this.#exited = new Promise((resolve) => {
      child.once('close', (code, signal) => {
        // `kill` and `stop` unset the child before they end it.
        if (this.#child === child) {
          this.#onError('PROCESS_FAILED', `${this.name} ended by itself: ${signal ?? `exit code ${code}`}`);
        }
        resolve();
      });
    });
  }

  /** kill -9. Resolves when the process has ended. */
  async kill(): Promise<void> {
    await this.#end('SIGKILL');
  }

  /** Lets the processor finish its transaction. */
  async stop(): Promise<void> {
    const child = this.#child;
    const timer = setTimeout(() => child?.kill('SIGKILL'), STOP_MS);
    await this.#end('SIGTERM');
    clearTimeout(timer);
  }

  async #end(signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    child?.kill(signal);
    await this.#exited;
  }
}
