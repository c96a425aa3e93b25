import { type ChildProcess, spawn } from 'node:child_process';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import type { Setup, Step, StepResponse, System } from './steps.ts';

const PROGRAM = path.join(import.meta.dirname, '../faults-run/main.ts');
/** When the first process in these ends, the kernel removes all other processes, the mounts and the network. */
export const NAMESPACES: readonly string[] = ['--net', '--mount', '--pid', '--fork', '--mount-proc'];
/** The first process must reap orphans, which a shell does and Node does not. */
const INIT = ['sh', '-c', '"$@"; exit $?', 'init'];

/**
 * The process that runs the cluster and the clients of one system. It is never killed, because it must thaw its disks.
 * It ends when its channel closes, and so also after a kill -9 of this process.
 */
export class SystemProcess {
  readonly system: System;
  readonly #child: ChildProcess;
  readonly #ended: Promise<undefined>;

  constructor(setup: Setup) {
    this.system = setup.system;
    this.#child = spawn('unshare', [...NAMESPACES, ...INIT, process.execPath, PROGRAM, JSON.stringify(setup)], {
      detached: true,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    this.#ended = new Promise((resolve) => this.#child.once('exit', () => resolve(undefined)));
  }

  /** @throws DevError if the process has ended */
  async perform(step: Step): Promise<StepResponse> {
    const responded = new Promise<StepResponse | undefined>((resolve) => {
      this.#child.once('message', (message) => resolve(message as StepResponse));
      this.#child.send(step, (error) => error && resolve(undefined));
    });
    const response = await Promise.race([responded, this.#ended]);
    if (response === undefined) throw new DevError(`the process that runs ${this.system} has ended`);
    return response;
  }

  stop(): void {
    if (this.#child.connected) this.#child.disconnect();
  }

  async close(): Promise<void> {
    this.stop();
    await this.#ended;
  }
}
