import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { present } from '@moldau/base';
import type { ClientSecurity } from '@moldau/client';
import { killOnExit } from '@moldau/harness';
import { PLATFORM } from '@moldau/host/platform';
import { type Exit, type ExitStatus, type ExitVerdict, judgeExit } from '../../exits.ts';
import { shareSecurity } from '../../shared-security.ts';

/** A program whose stop takes longer is killed, which fails the run. Kafka's consumer may take 30 s to close. */
export const STOP_MS = 60_000;

export interface ProcessorCommand {
  readonly program: string;
  readonly argv: readonly string[];
  /** For a program of Node, which asks for it. */
  readonly security?: ClientSecurity;
  readonly env?: Readonly<Record<string, string>>;
  /** How it may end after SIGTERM. Default: with exit code 0. */
  readonly cleanExits?: readonly ExitStatus[];
  /** Where it keeps its state. */
  readonly directory?: string | undefined;
  /** Gets its standard error. Default: that of this process. */
  readonly logFile?: string | undefined;
  /** Gets the lines of its standard output, which otherwise are errors. */
  readonly onReport?: (line: string) => void;
}

interface ProcessorEvents {
  /** Receives the errors that the processor's clients reported. */
  readonly onError: (code: string, message: string) => void;
  readonly onExit: (verdict: ExitVerdict) => void;
}

/** One process, from its start to its end. */
interface Life {
  readonly child: ChildProcess;
  asked: Exit['asked'];
  isOverdue: boolean;
}

/** A processor, worker or copier as a child process, which can be killed and started again. */
export class ProcessorProcess {
  readonly name: string;
  readonly #command: ProcessorCommand;
  readonly #events: ProcessorEvents;
  #life: Life | undefined;
  #exited: Promise<void> = Promise.resolve();

  constructor(name: string, command: ProcessorCommand, events: ProcessorEvents) {
    this.name = name;
    this.#command = command;
    this.#events = events;
  }

  get pid(): number | undefined {
    return this.#life?.child.pid;
  }

  get directory(): string | undefined {
    return this.#command.directory;
  }

  start(): void {
    const { program, argv, security, env, logFile, onReport, cleanExits = [0] } = this.#command;
    const { onError, onExit } = this.#events;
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
    const life: Life = { child, asked: 'nothing', isOverdue: false };
    this.#life = life;
    createInterface({ input: present(child.stdout ?? undefined, 'the output is a pipe') }).on('line', (line) => {
      if (onReport) return onReport(line);
      const [code = ''] = line.split(' ', 1);
      onError(code, `${this.name}: ${line.slice(code.length + 1)}`);
    });
    child.once('error', (error) => onError('PROCESS_FAILED', `${this.name}: ${error.message}`));
    this.#exited = new Promise((resolve) => {
      child.once('close', (code, signal) => {
        // On Windows, SIGTERM ends a process at once.
        const clean = PLATFORM.hasStopSignals ? cleanExits : (['SIGTERM'] as const);
        onExit(judgeExit({ name: this.name, asked: life.asked, isOverdue: life.isOverdue, code, signal }, clean));
        resolve();
      });
    });
  }

  /** kill -9. Resolves when the process has ended. */
  async kill(): Promise<void> {
    await this.#end('kill');
  }

  /** Lets the processor finish its transaction. */
  async stop(): Promise<void> {
    const life = this.#life;
    const timer = setTimeout(() => {
      if (life) life.isOverdue = life.child.kill('SIGKILL');
    }, STOP_MS);
    await this.#end('stop');
    clearTimeout(timer);
  }

  async #end(asked: 'kill' | 'stop'): Promise<void> {
    const life = this.#life;
    this.#life = undefined;
    // A process that has already ended takes no signal.
    if (life?.child.kill(asked === 'kill' ? 'SIGKILL' : 'SIGTERM')) life.asked = asked;
    await this.#exited;
  }
}
