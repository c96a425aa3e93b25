import type { Timer, TopicId } from '@moldau/base';
import { shareGroupConfig } from '@moldau/metadata';
import type { TakePermitsRequest, TakePermitsResponse } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';
import { type Rate, RateWindow } from './rate-window.ts';
import { StoredRate } from './stored-rate.ts';

/** Time for which permits are valid: enough for a write of the state and a read of the log. */
const PERMIT_MS = 1000;
/** Time for which the granting broker expects permits to be used. It allows for a holder whose clock runs slow. */
const OPEN_MS = 1500;
/** Time for which a request waits for permits. Its holder then asks again. */
export const PERMIT_WAIT_MS = 2000;

const NONE: TakePermitsResponse = { permits: 0, validMs: 0 };

interface Waiter {
  readonly request: TakePermitsRequest;
  readonly sinceMs: number;
  readonly answer: (response: TakePermitsResponse) => void;
}

/** Grants the permits of one group and topic, on the leader of partition 0. Partitions that wait for them take turns. */
export class QueueRate {
  readonly #broker: BrokerView;
  readonly #queue: { readonly groupId: string; readonly topicId: TopicId };
  readonly #window = new RateWindow();
  readonly #stored: StoredRate;
  /** The waiting request of each partition. */
  readonly #waiters = new Map<number, Waiter>();
  /** The number of each partition's last grant. The partition with the lowest is served first. */
  readonly #turns = new Map<number, number>();
  #grants = 0;
  #config: { readonly of: unknown; readonly rate: Rate } | undefined;
  #timer: Timer | undefined;

  constructor(broker: BrokerView, { groupId, topicId }: TakePermitsRequest) {
    this.#broker = broker;
    this.#queue = { groupId, topicId };
    this.#stored = new StoredRate(broker, { groupId, topicId, window: this.#window, written: () => this.serve() });
  }

  /** Whether no request waits, and no permit counts against the limit. */
  get isIdle(): boolean {
    return this.#waiters.size === 0 && this.#window.isEmpty && this.#stored.isIdle;
  }

  get #rate(): Rate {
    const image = this.#broker.image();
    if (this.#config?.of !== image.configs)
      this.#config = { of: image.configs, rate: shareGroupConfig(image, this.#queue.groupId) };
    return this.#config.rate;
  }

  take(request: TakePermitsRequest): Promise<TakePermitsResponse> {
    const sinceMs = this.#broker.clock.nowMs();
    return new Promise((answer) => {
      if (this.#window.settle(request, this.#rate, sinceMs) && request.wanted > 0) {
        this.#waiters.get(request.partition)?.answer(NONE);
        this.#waiters.set(request.partition, { request, sinceMs, answer });
      } else answer(NONE);
      this.serve();
    });
  }

  /** Must be called periodically. */
  sweep(): void {
    this.serve();
    this.#stored.expire(this.#rate, this.#broker.clock.nowMs());
  }

  /** Answers the requests that get permits or have waited long enough. */
  serve(): void {
    const { clock, timers } = this.#broker;
    const nowMs = clock.nowMs();
    let free = this.#window.free(this.#rate, nowMs);
    if (this.#waiters.size === 0) return;
    if (this.#broker.partition(this.#queue.topicId, 0)?.servesAsLeader() !== true) {
      this.dismiss();
      return;
    }
    const line = [...this.#waiters].sort(
      ([left], [right]) => (this.#turns.get(left) ?? 0) - (this.#turns.get(right) ?? 0),
    );
    for (const [index, [partition, { request, sinceMs, answer }]] of line.entries()) {
      const covered = this.#stored.claim(this.#rate, { free, endMs: nowMs + OPEN_MS });
      const permits = Math.min(request.wanted, Math.ceil(covered / (line.length - index)));
      // A free permit that is not stored yet will be in a moment.
      if (permits === 0 && (request.waits || free > 0) && nowMs - sinceMs < PERMIT_WAIT_MS) continue;
      if (permits > 0) {
        free -= permits;
        this.#window.grant(request.holder, { sequence: request.sequence, count: permits, endMs: nowMs + OPEN_MS });
        this.#turns.set(partition, ++this.#grants);
      }
      this.#waiters.delete(partition);
      answer({ permits, validMs: Math.floor(nowMs - sinceMs) + PERMIT_MS });
    }
    this.#timer?.cancel();
    const waitMs = Math.ceil(this.#window.nextFreeMs(this.#rate) - nowMs);
    if (this.#waiters.size > 0 && waitMs < PERMIT_WAIT_MS)
      this.#timer = timers.after(Math.max(1, waitMs), () => this.serve());
  }

  /** Answers all requests without permits. The used permits still count, because this broker may lead again. */
  dismiss(): void {
    this.#timer?.cancel();
    for (const { answer } of this.#waiters.values()) answer(NONE);
    this.#waiters.clear();
  }
}
