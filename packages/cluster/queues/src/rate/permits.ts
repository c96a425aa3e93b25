import { assert, RequestError, RpcError, randomUuid, sleep, type Timer } from '@moldau/base';
import type { SharePartitionKey } from '@moldau/coordinators';
import type { BrokerView } from '../broker-view.ts';
import type { RateLimits } from './rate-limits.ts';
import type { Rate } from './rate-window.ts';

// The permits of one partition of a group with a rate limit:
//
//   none ──ask──> asking ──granted──> held ──more are needed, or the time is over──> asking, or returning ──> none
//
// One request is under way at a time. Each ends the grant before it, and reports how much of that was used.

/**
 * Time after which unused permits are returned, unless a delivery is being prepared. Other partitions may wait for
 * them.
 */
const HOLD_MS = 20;
const RETRY_MS = 100;
/** Maximum number of attempts to return permits. If all fail, the permits count as used. */
const RETURNS_MAX = 5;
/** Time for which a partition counts as rate-limited after it got no permits, so that a sample of the charts sees it. */
const LIMITED_MS = 10_000;
const WARNING_INTERVAL_MS = 60_000;

interface PermitContext {
  readonly broker: BrokerView;
  readonly rates: RateLimits;
}

/** The share partition that uses the permits. */
interface Holder {
  readonly isPreparing: () => boolean;
  /** Called after each request. The holder asks again if it still needs permits. */
  readonly answered: () => void;
}

export class Permits {
  readonly #context: PermitContext;
  readonly #key: SharePartitionKey;
  readonly #holder: Holder;
  readonly #holderId: string;
  #sequence = 0;
  /** The last grant that has arrived. */
  #grant = { sequence: 0, left: 0, endMs: 0, used: 0, usedMs: 0 };
  #isCalling = false;
  /** Whether the last request brought nothing. The next one then waits for permits. */
  #waits = false;
  /** Remaining attempts to return permits; above 0 while the leader of partition 0 may have an unreported grant. */
  #returnsLeft = 0;
  #refusedMs = Number.NEGATIVE_INFINITY;
  #warnedMs = Number.NEGATIVE_INFINITY;
  #timer: Timer | undefined;

  constructor(context: PermitContext, key: SharePartitionKey, holder: Holder) {
    this.#context = context;
    this.#key = key;
    this.#holder = holder;
    this.#holderId = randomUuid(context.broker.random);
  }

  /** Number of records that may be delivered now. */
  get count(): number {
    return this.#nowMs < this.#grant.endMs ? this.#grant.left : 0;
  }

  /** Whether a request is under way that will be answered at once, with or without permits. */
  get isExpected(): boolean {
    return this.#isCalling && !this.#waits;
  }

  /** Whether the limit has lately kept records from a member. */
  get isLimited(): boolean {
    return this.#nowMs - this.#refusedMs < LIMITED_MS;
  }

  get #nowMs(): number {
    return this.#context.broker.clock.nowMs();
  }

  /** Asks for the permits of one delivery. Under a high limit it asks for more, so that few deliveries wait for a request. */
  ask(records: number, { rateLimit, rateWindowMs }: Rate): void {
    if (this.#isCalling) return;
    const wanted = Math.min(rateLimit, Math.max(records, Math.ceil((rateLimit * HOLD_MS) / rateWindowMs)));
    this.#exchange(wanted).catch(this.#context.broker.stopProcess);
  }

  use(records: number): void {
    assert(records <= this.#grant.left, 'each delivery has a permit', { records });
    this.#grant.left -= records;
    this.#grant.used += records;
    this.#grant.usedMs = this.#nowMs;
  }

  async #exchange(wanted: number): Promise<void> {
    this.#timer?.cancel();
    this.#isCalling = true;
    this.#grant.left = 0;
    const [sentMs, sequence] = [this.#nowMs, ++this.#sequence];
    const { sequence: usedSequence, used, usedMs } = this.#grant;
    const report = { holder: this.#holderId, sequence, usedSequence, used, usedAgoMs: Math.floor(sentMs - usedMs) };
    try {
      const { permits, validMs } = await this.#context.rates.take({
        ...this.#key,
        ...report,
        wanted,
        waits: this.#waits,
      });
      if (permits > 0) this.#grant = { sequence, left: permits, endMs: sentMs + validMs, used: 0, usedMs: sentMs };
      this.#returnsLeft = permits > 0 ? RETURNS_MAX : 0;
      this.#waits = wanted > 0 && permits === 0;
      if (this.#waits) this.#refusedMs = this.#nowMs;
    } catch (error) {
      if (!(error instanceof RequestError || error instanceof RpcError)) throw error;
      this.#returnsLeft = wanted > 0 ? RETURNS_MAX : this.#returnsLeft - 1;
      this.#waits = true;
      if (wanted > 0) this.#warn(error);
      await sleep(this.#context.broker.timers, RETRY_MS);
    }
    this.#isCalling = false;
    if (this.#returnsLeft > 0) this.#returnSoon();
    this.#holder.answered();
  }

  #returnSoon(): void {
    this.#timer = this.#context.broker.timers.after(HOLD_MS, () => {
      if (this.count > 0 && this.#grant.used === 0 && this.#holder.isPreparing()) this.#returnSoon();
      else this.#exchange(0).catch(this.#context.broker.stopProcess);
    });
  }

  #warn({ message: reason }: Error): void {
    if (this.#nowMs - this.#warnedMs < WARNING_INTERVAL_MS) return;
    this.#warnedMs = this.#nowMs;
    this.#context.broker.logger.warn('jobs wait for the leader of partition 0, which enforces their rate limit', {
      ...this.#key,
      reason,
    });
  }
}
