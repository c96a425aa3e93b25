import { CommandProcess } from '../support/command.ts';
import type { TestCluster } from '../support/test-cluster.ts';

/** `moldau connect worker` in a process of its own. */
export class WorkerProcess {
  readonly #argv: readonly string[];
  readonly #url: string;
  #process: CommandProcess;
  #checkedMs = 0;

  constructor(cluster: TestCluster, port: number) {
    const listen = `127.0.0.1:${port}`;
    this.#argv = [
      '-b',
      cluster.local.bootstrap.join(),
      'connect',
      'worker',
      '--listen',
      listen,
      '--session-timeout',
      '6s',
    ];
    this.#url = `http://${listen}`;
    this.#process = new CommandProcess(this.#argv);
  }

  start(): void {
    this.#process = new CommandProcess(this.#argv);
  }

  kill(): Promise<void> {
    return this.#process.kill();
  }

  /** Returns the address of the REST API when it listens. */
  async url(): Promise<string> {
    await this.#process.untilSaid(/^http:/m);
    return this.#url;
  }

  /** Throws if the worker has ended or a task has failed. Asks at most once a second. */
  async checkTask(): Promise<void> {
    const { child, out, err } = this.#process;
    if (child.exitCode !== null) throw new Error(`The worker has ended: ${err.slice(-2000)}`);
    if (!/^http:/m.test(out) || performance.now() - this.#checkedMs < 1000) return;
    this.#checkedMs = performance.now();
    const status = await (await fetch(`${this.#url}/connectors?expand=status`)).text();
    if (status.includes('FAILED')) throw new Error(`The task has failed: ${status}`);
  }
}
