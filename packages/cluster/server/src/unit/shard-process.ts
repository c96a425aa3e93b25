import { type ChildProcess, fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { type Ports, RequestError, unreachable, withTimeout } from '@moldau/base';
import { PLATFORM } from '@moldau/host/platform';
import { SERVER_ENTRY_FILE } from '../entry-file.ts';
import type { StopReason } from '../stop-request.ts';
import type { ShardRun } from './restart-policy.ts';
import {
  type FromShard,
  type ShardRequest,
  type ShardResponse,
  type ShardResponses,
  type ShardStart,
  type ShardStatus,
  STATUS_INTERVAL_MS,
  type ToShard,
} from './shard-messages.ts';

/** Requests that one shard has not answered. A shard that hangs gets no more of them. */
const REQUESTS_MAX = 32;

type ProcessPorts = Pick<Ports, 'clock' | 'timers' | 'logger'>;

/** The end of a shard's process: its exit code, or the signal that ended it. */
export interface ShardExit extends ShardRun {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** One process of a shard as the supervisor sees it, from its start to its end. */
export class ShardProcess {
  readonly ended: Promise<ShardExit>;
  readonly #ports: ProcessPorts;
  readonly #child: ChildProcess;
  readonly #index: number;
  readonly #requests = new Map<number, PromiseWithResolvers<ShardResponse>>();
  #nextRequestId = 0;
  #status: ShardStatus | undefined;
  #statusAtMs = 0;
  #hasJoined = false;
  #refusal: string | undefined;

  constructor(ports: ProcessPorts, start: ShardStart) {
    this.#ports = ports;
    this.#index = start.index;
    const startedAtMs = ports.clock.nowMs();
    // The index also tells the shards apart in a list of processes.
    this.#child = fork(SERVER_ENTRY_FILE, ['--shard', String(start.index), '--run-id', randomUUID()], {
      // In a process group of its own, so that Ctrl-C reaches only the supervisor, which stops the shards in order.
      // Where that would lose the shard's log, the shard ignores Ctrl-C instead.
      detached: PLATFORM.detachedChildHasTerminal,
      windowsHide: true,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      serialization: 'advanced',
    });
    this.#child.on('message', (message: FromShard) => this.#receive(message));
    this.#child.on('error', (err) =>
      ports.logger.error('the process of a shard cannot be started or signalled', { err }),
    );
    this.ended = new Promise((resolve) => {
      this.#child.once('close', (code, signal) => {
        for (const request of this.#requests.values()) request.reject(this.#unavailable('has ended'));
        const durationMs = ports.clock.nowMs() - startedAtMs;
        resolve({ code, signal, durationMs, hasJoined: this.#hasJoined, refusal: this.#refusal });
      });
    });
    this.#send({ kind: 'start', start });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** The last report of the shard; undefined before the first. */
  get status(): ShardStatus | undefined {
    return this.#status;
  }

  /** Whether the controllers have accepted the registration of this process. */
  get hasJoined(): boolean {
    return this.#hasJoined;
  }

  /** The time by which the next report is overdue. */
  get silentMs(): number {
    if (this.#status === undefined) return 0;
    return Math.max(0, this.#ports.clock.nowMs() - this.#statusAtMs - STATUS_INTERVAL_MS);
  }

  /** @throws RequestError of the shard, or BROKER_NOT_AVAILABLE if it does not answer */
  async ask<Request extends ShardRequest>(
    request: Request,
    timeoutMs: number,
  ): Promise<ShardResponses[Request['kind']]> {
    if (this.#status === undefined) throw this.#unavailable('is starting');
    if (this.#requests.size >= REQUESTS_MAX) throw this.#unavailable('does not answer');
    const id = this.#nextRequestId++;
    const response = Promise.withResolvers<ShardResponse>();
    this.#requests.set(id, response);
    this.#send({ kind: 'request', id, request });
    const late = (): Error => this.#unavailable(`did not answer within ${timeoutMs} ms`);
    return (await withTimeout(this.#ports.timers, response.promise, {
      timeoutMs,
      late,
    })) as ShardResponses[Request['kind']];
  }

  /** Asks the shard to stop, and kills it after `deadlineMs`. A signal would kill a shard that is still loading. */
  async stop(reason: StopReason, deadlineMs: number): Promise<ShardExit> {
    this.#send({ kind: 'stop', reason });
    const timer = this.#ports.timers.after(deadlineMs, () => this.kill());
    return await this.ended.finally(() => timer.cancel());
  }

  /** Passes SIGHUP on, once the shard handles it. */
  hangUp(): void {
    if (PLATFORM.hasStopSignals && this.#status !== undefined) this.#child.kill('SIGHUP');
  }

  kill(): void {
    this.#child.kill('SIGKILL');
  }

  #send(message: ToShard): void {
    // A write fails only if the process has ended, which `ended` reports.
    if (this.#child.connected) this.#child.send(message, () => undefined);
  }

  #receive(message: FromShard): void {
    switch (message.kind) {
      case 'status':
        this.#status = message.status;
        this.#statusAtMs = this.#ports.clock.nowMs();
        this.#hasJoined ||= message.status.facts.some(({ name, ok }) => name === 'registration' && ok);
        break;
      case 'response':
        this.#requests.get(message.id)?.resolve(message.response);
        this.#requests.delete(message.id);
        break;
      case 'error':
        this.#requests.get(message.id)?.reject(new RequestError(message.code, message.message));
        this.#requests.delete(message.id);
        break;
      case 'refused':
        this.#refusal = message.message;
        break;
      default:
        unreachable(message);
    }
  }

  #unavailable(why: string): RequestError {
    return new RequestError('BROKER_NOT_AVAILABLE', `shard ${this.#index} ${why}`);
  }
}
