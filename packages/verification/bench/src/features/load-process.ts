import { type ChildProcess, fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { killOnExit } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import type { Figures } from '../features-run/row.ts';
import type { FromLoad, ServiceName, ToLoad } from '../features-run/services.ts';
import { usingBuild } from './build.ts';
import type { Site } from './services/site.ts';

const PROGRAM = fileURLToPath(new URL('../features-run/main.ts', import.meta.url));
/** The slowest pass takes a tenth of this. The time does not run while a service is installed or started. */
const PASS_MS_MAX = 120_000;
const ERRORS_CHARS_MAX = 8_000;
const REASON_CHARS_MAX = 200;

/** The process of one side of a row. */
export class LoadProcess {
  readonly #child: ChildProcess;
  readonly #site: Site;
  /** Emits `figures` and `error`. */
  readonly #events = new EventEmitter().on('error', (error) => (this.#failure ??= error));
  #failure: Error | undefined;
  #deadline: NodeJS.Timeout | undefined;
  #errors = '';

  /** @param argv the arguments of `features-run/main.ts` */
  constructor(argv: readonly string[], site: Site) {
    this.#site = site;
    // It leads a process group, which also has the programs that it starts.
    this.#child = fork(PROGRAM, argv, {
      ...usingBuild(site.build),
      detached: true,
      stdio: ['ignore', 2, 'pipe', 'ipc'],
    });
    killOnExit(this.#child);
    this.#child.stderr?.on('data', (text) => (this.#errors = `${this.#errors}${text}`.slice(-ERRORS_CHARS_MAX)));
    this.#child.on('error', (error) => this.#events.emit('error', error));
    this.#child.on('exit', () => this.#killGroup());
    this.#child.on('close', (code, signal) => {
      const [reason = `it ended with ${code ?? signal}`] = /^\w*Error\b.*/m.exec(this.#errors) ?? [];
      this.#events.emit('error', new DevError(reason.slice(0, REASON_CHARS_MAX)));
    });
    this.#child.on('message', (message: FromLoad) =>
      'figures' in message ? this.#events.emit('figures', message.figures) : void this.#provide(message.name),
    );
  }

  /** @throws DevError if the load fails, or takes too long */
  async pass(size: number): Promise<Figures> {
    if (this.#failure) throw this.#failure;
    try {
      this.#send({ size });
      const [figures] = await once(this.#events, 'figures', { signal: this.#site.signal });
      return figures;
    } catch (error) {
      this.#site.signal.throwIfAborted();
      process.stderr.write(this.#errors);
      throw error;
    } finally {
      clearTimeout(this.#deadline);
    }
  }

  [Symbol.dispose](): void {
    this.#child.kill('SIGKILL');
  }

  async #provide(name: ServiceName): Promise<void> {
    clearTimeout(this.#deadline);
    try {
      this.#send({ name, service: await this.#site.service(name) });
    } catch (error) {
      this.#events.emit('error', error);
    }
  }

  #send(message: ToLoad): void {
    const late = (): boolean => this.#events.emit('error', new DevError(`a pass took over ${PASS_MS_MAX / 1000} s`));
    this.#deadline = setTimeout(late, PASS_MS_MAX);
    this.#child.send(message);
  }

  #killGroup(): void {
    try {
      if (this.#child.pid !== undefined) process.kill(-this.#child.pid, 'SIGKILL');
    } catch (error) {
      // The group is gone if the load has started no program.
      if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
    }
  }
}
