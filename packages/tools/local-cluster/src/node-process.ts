import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import { assert } from '@moldau/base';
import { PLATFORM, type Platform } from '@moldau/host/platform';
import { STOP_MESSAGE } from '@moldau/server';
import type { NodePlan } from './cluster-plan.ts';
import { NodeLog } from './node-log.ts';

/**
 * `down` (never started, or ended on request) -> `running` -> `stopping` -> `down`. From `running` also to `killed` (by
 * `kill`) or `died` (by itself). `start` leads back to `running`.
 */
export type NodeState = 'down' | 'running' | 'stopping' | 'killed' | 'died';

/** Exit code of the process, or the signal that ended it. */
export interface NodeExit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** Whether it was killed because its stop took too long. */
  readonly isOverdue: boolean;
}

/**
 * Set in the environment, because it is read when a process starts. Slow flushes can block the default of four threads
 * for seconds.
 */
const THREAD_POOL_SIZE = '64';
/**
 * V8 would use up to 64 MiB for new objects when many buffers arrive. A node would then take 80 MB more, and more time.
 */
const YOUNG_GENERATION = '--max-semi-space-size=4';
/** V8's four background threads would take the event loop's core in a full garbage collection. 0 leaves one core free. */
const V8_THREADS = availableParallelism() <= 4 ? '--v8-pool-size=0' : '';
/** Node's default directory for its compile cache. */
const COMPILE_CACHE = path.join(tmpdir(), 'node-compile-cache');

/** One node of the local cluster, as a child process in its own process group. */
export class NodeProcess {
  readonly plan: NodePlan;
  readonly #onChange: (node: NodeProcess, exit: NodeExit | undefined) => void;
  readonly #onError: (line: string) => void;
  #child: ChildProcess | undefined;
  #exited: Promise<NodeExit> | undefined;
  #log: NodeLog | undefined;
  #state: NodeState = 'down';
  #isOverdue = false;

  constructor(
    plan: NodePlan,
    events: { onChange: (node: NodeProcess, exit: NodeExit | undefined) => void; onError: (line: string) => void },
  ) {
    this.plan = plan;
    this.#onChange = events.onChange;
    this.#onError = events.onError;
  }

  get state(): NodeState {
    return this.#state;
  }

  /** Undefined if no process is running. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** The end of the node's output. */
  get lastWords(): string {
    return this.#log?.tail ?? '';
  }

  /**
   * Starts the node with this configuration, which is saved in its directory.
   *
   * @param program the arguments for Node, of which the last one is the entry file
   */
  start(properties: string, program: readonly string[]): void {
    assert(this.#child === undefined, 'a node must be stopped before it is started', { name: this.plan.name });
    const { directory } = this.plan;
    mkdirSync(directory, { recursive: true });
    const file = path.join(directory, 'node.properties');
    // A restart needs no disk space if the file is unchanged. On a full disk, rewriting it would leave an empty file.
    if (!existsSync(file) || readFileSync(file, 'utf8') !== properties) writeFileSync(file, properties);
    const log = new NodeLog(path.join(directory, 'node.log'), this.#onError);
    const child = spawn(process.execPath, [...program, '--config', file], {
      // Has its own process group, because Ctrl-C goes to the supervisor, which then stops the nodes in the right
      // order.
      detached: true,
      windowsHide: true,
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      env: nodeEnvironment(),
    });
    this.#child = child;
    this.#log = log;
    this.#isOverdue = false;
    child.stdout?.on('data', (chunk: Buffer) => log.write(chunk));
    child.stderr?.on('data', (chunk: Buffer) => log.write(chunk));
    this.#exited = new Promise((resolve) => {
      child.once('error', (error) => log.write(Buffer.from(`${error.message}\n`)));
      // 'close' comes after 'exit', when all output of the process was read.
      child.once('close', (code, signal) => {
        log.close();
        this.#child = undefined;
        const exit = { code, signal, isOverdue: this.#isOverdue };
        this.#become(this.#state === 'running' ? 'died' : this.#state === 'killed' ? 'killed' : 'down', exit);
        resolve(exit);
      });
    });
    this.#become('running', undefined);
  }

  /** Sends a message to the module that `nodeArguments` loaded into the node. The node itself ignores it. */
  tell(message: Readonly<Record<string, number>>): void {
    this.#child?.send(message);
  }

  /** Asks the node to stop, and kills it after `deadlineMs`. Resolves when the process has ended. */
  async stop(deadlineMs: number, platform: Platform = PLATFORM): Promise<void> {
    if (!this.#child) return;
    if (this.#state === 'running') this.#become('stopping', undefined);
    if (platform.hasStopSignals) this.#child.kill('SIGTERM');
    // The message waits for a node that is still loading. It fails only if the process is ending anyway.
    else this.#child.send(STOP_MESSAGE, () => undefined);
    const timer = setTimeout(() => {
      this.#isOverdue = this.#child?.kill('SIGKILL') ?? false;
    }, deadlineMs);
    await this.#exited;
    clearTimeout(timer);
  }

  /** Kills the node with kill -9. Resolves with its pid after the process has ended; undefined if none was running. */
  async kill(): Promise<number | undefined> {
    const pid = this.#child?.pid;
    if (pid === undefined) return undefined;
    this.#become('killed', undefined);
    this.#child?.kill('SIGKILL');
    await this.#exited;
    return pid;
  }

  #become(state: NodeState, exit: NodeExit | undefined): void {
    this.#state = state;
    this.#onChange(this, exit);
  }
}

/** Removes MOLDAU_ settings from the environment: they are meant for a single node, not for all children. */
export function nodeEnvironment(): NodeJS.ProcessEnv {
  const own = Object.entries(process.env).filter(([name]) => !name.startsWith('MOLDAU_'));
  return {
    NODE_COMPILE_CACHE: COMPILE_CACHE,
    UV_THREADPOOL_SIZE: THREAD_POOL_SIZE,
    ...Object.fromEntries(own),
    // The user's own options come last, so that they take precedence.
    NODE_OPTIONS: [YOUNG_GENERATION, V8_THREADS, process.env['NODE_OPTIONS']].filter(Boolean).join(' '),
  };
}
