import {
  type RpcChannel,
  type RpcCloseReason,
  RpcError,
  type RpcStream,
  type Timer,
  WrappingNumbers,
} from '@moldau/base';
import { KeyApiService, type KeyRead, type KeyReadResult, type ReadKeysRequest } from '@moldau/proto';
import type { LibraryPorts } from '../core/ports/ports.ts';

/** Interval at which the stream looks for overdue requests. */
const LOOK_MS = 250;
/** A stream without requests ends after this time. */
const IDLE_MS_MAX = 5_000;

interface Pending extends Pick<PromiseWithResolvers<readonly KeyReadResult[]>, 'resolve' | 'reject'> {
  readonly deadlineMs: number;
}

/** A stream of reads by key to one broker. A message on it costs both sides a fraction of a call. */
export class ReadStream {
  readonly #ports: Pick<LibraryPorts, 'clock' | 'timers'>;
  readonly #stream: RpcStream<ReadKeysRequest>;
  readonly #ended: () => void;
  /** Oldest first. */
  readonly #pending = new Map<number, Pending>();
  readonly #numbers = new WrappingNumbers();
  #usedMs = 0;
  #timer: Timer | undefined;

  /** @param ended is called once, when it takes no more requests */
  constructor(ports: Pick<LibraryPorts, 'clock' | 'timers'>, channel: RpcChannel, ended: () => void) {
    this.#ports = ports;
    this.#ended = ended;
    this.#timer = ports.timers.after(LOOK_MS, () => this.#look());
    this.#stream = channel.open(KeyApiService.readKeys, {
      onMessage: ({ correlation, results }) => {
        this.#pending.get(correlation)?.resolve(results);
        this.#pending.delete(correlation);
      },
      // The callers limit the requests, since each waits for its response.
      onReady: () => undefined,
      onClose: (reason) => this.#end(reason),
    });
  }

  get isBusy(): boolean {
    return this.#pending.size > 0;
  }

  /** @throws RpcError */
  ask(reads: readonly KeyRead[], timeoutMs: number): Promise<readonly KeyReadResult[]> {
    return new Promise((resolve, reject) => {
      const correlation = this.#numbers.next(this.#pending);
      this.#usedMs = this.#ports.clock.nowMs();
      this.#pending.set(correlation, { resolve, reject, deadlineMs: this.#usedMs + timeoutMs });
      this.#stream.send({ correlation, reads });
    });
  }

  /** An overdue request ends the stream, because its connection may be dead. */
  #look(): void {
    const { clock, timers } = this.#ports;
    const [oldest] = this.#pending.values();
    if (clock.nowMs() < (oldest?.deadlineMs ?? this.#usedMs + IDLE_MS_MAX)) {
      this.#timer = timers.after(LOOK_MS, () => this.#look());
      return;
    }
    const reason = {
      code: 'deadline',
      message: 'the broker has not answered, or the client is over its quota',
    } as const;
    this.#end(reason);
    this.#stream.close(oldest && reason);
  }

  #end(reason: RpcCloseReason): void {
    if (this.#timer === undefined) return;
    this.#timer.cancel();
    this.#timer = undefined;
    this.#ended();
    for (const { reject } of this.#pending.values()) reject(new RpcError(reason));
    this.#pending.clear();
  }
}
