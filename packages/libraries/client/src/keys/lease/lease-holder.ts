// No two clocks are compared. A contender takes a lease over when it has seen one version for the holder's duration. That
// time begins after the record was written. The holder counts a shorter time from before it has sent the record.
import { type AbortSignalLike, Backoff, randomUuid } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import { backoffMs, delay } from '../../core/base/waiting.ts';
import type { LibraryPorts } from '../../core/ports/ports.ts';
import { Deadline, KEY_TIMEOUT_MS } from '../deadline.ts';
import type { KeyCallOptions, StoredRecord } from '../key-types.ts';
import type { Keys } from '../keys.ts';
import { type Claim, tokenOf } from './lease-topic.ts';

/** The part of the duration on which a holder relies. The rest is for clocks with different rates, and for stopping. */
const RELIED_SHARE = 0.9;
const RENEWAL_SHARE = 0.25;
/** The pauses between the looks of a contender. The longest is the delay after a release. */
export const LOOKS = { msMin: 10, msMax: 200 } as const;
/** Time for the calls that replace a silent holder. */
const TAKEOVER_MS = 5_000;
/** A release only saves the next holder some time, so its caller does not wait long. */
const RELEASE_MS_MAX = 5_000;

/** One caller's side of a lease: {@link acquire}, then {@link renew}, then {@link release}. */
export class LeaseHolder {
  readonly #ports: LibraryPorts;
  readonly #keys: Keys<string, Claim>;
  readonly #name: string;
  readonly #durationMs: number;
  readonly #id: string;
  /** The last record that is known to be its own. */
  #own: { readonly version: string | null; readonly sentMs: number } | undefined;
  /** Whether it has sent a record that may have been written without its knowledge. */
  #isInDoubt = false;
  #lastFailure: MoldauError | undefined;

  constructor(
    ports: LibraryPorts,
    keys: Keys<string, Claim>,
    lease: { readonly name: string; readonly durationMs: number },
  ) {
    this.#ports = ports;
    this.#keys = keys;
    this.#name = lease.name;
    this.#durationMs = lease.durationMs;
    this.#id = randomUuid(ports.random);
  }

  /** Time for which no other caller can take the lease. Not above 0 if it is not held. */
  get leftMs(): number {
    return (this.#own?.sentMs ?? -Infinity) + this.#durationMs * RELIED_SHARE - this.#ports.clock.nowMs();
  }

  /** Why the last call has failed, unless one has succeeded since. */
  get lastFailure(): MoldauError | undefined {
    return this.#lastFailure;
  }

  /** Waits for the lease, and returns its token. @throws MoldauError TIMED_OUT, ABORTED, CLOSED, and lasting rejections */
  async acquire(given: Deadline): Promise<bigint> {
    const { clock, timers, random } = this.#ports;
    const looks = new Backoff(random, LOOKS);
    let seen: { readonly version: string; readonly sinceMs: number } | undefined;
    let deadline = given;
    for (;;) {
      await this.#attempt(async () => {
        const found = await this.#read(limitsOf(deadline));
        if (found !== null && found.version !== seen?.version) {
          // Only a renewal shows that the holder lives. Callers that never stayed for the duration would never replace one.
          const timeoutMs = Math.max(given.leftMs, found.value.durationMs + TAKEOVER_MS);
          deadline = seen === undefined ? new Deadline(this.#ports, { signal: given.signal, timeoutMs }) : given;
          seen = { version: found.version, sinceMs: clock.nowMs() };
        }
        const isOver = (): boolean => clock.nowMs() - (seen?.sinceMs ?? Infinity) >= (found?.value.durationMs ?? 0);
        const isFree = found === null || (this.#own === undefined ? isOver() : !this.#isFresh);
        if (isFree) await this.#claim(found?.version ?? null, limitsOf(deadline));
      });
      if (this.#own !== undefined && this.#isFresh) return tokenOf(this.#own.version);
      const waitMs = looks.next();
      if (waitMs >= deadline.leftMs) throw given.late(`the lease ${this.#name} was not acquired`, this.#lastFailure);
      await delay(timers, waitMs, deadline.signal);
    }
  }

  /** Renews the lease until it has another holder, or none. @throws MoldauError ABORTED, CLOSED, and lasting rejections */
  async renew(signal: AbortSignalLike): Promise<void> {
    const { clock, timers, random } = this.#ports;
    for (let failures = 0; this.#own !== undefined; ) {
      const dueInMs = this.#own.sentMs + this.#durationMs * RENEWAL_SHARE - clock.nowMs();
      await delay(timers, failures > 0 ? backoffMs(random, failures) : Math.max(dueInMs, 0), signal);
      const isDone = await this.#attempt(async () => {
        if (failures > 0) await this.#read({ signal });
        if (this.#own !== undefined) await this.#claim(this.#own.version, { signal });
      });
      failures = isDone ? 0 : failures + 1;
    }
  }

  /** Deletes its record, if it has one. A failure is only logged, because the lease ends by itself. */
  async release(): Promise<void> {
    const { timers, random, logger } = this.#ports;
    const deadline = new Deadline(this.#ports, { timeoutMs: Math.min(this.#durationMs, RELEASE_MS_MAX) });
    try {
      for (let failures = 0; this.#own !== undefined || this.#isInDoubt; failures++) {
        if (deadline.leftMs === 0) throw deadline.late('the cluster has not answered', this.#lastFailure);
        if (failures > 0) await delay(timers, backoffMs(random, failures));
        await this.#attempt(async () => {
          if (this.#isInDoubt || failures > 0) await this.#read(limitsOf(deadline));
          if (this.#own !== undefined)
            await this.#keys.append(this.#name, [null], { ...limitsOf(deadline), ifVersion: this.#own.version });
          this.#own = undefined;
          this.#isInDoubt = false;
        });
      }
    } catch (err) {
      if (!(err instanceof MoldauError)) throw err;
      if (err.code !== 'CLOSED') logger.warn('lease.not_released', { lease: this.#name, err });
    }
  }

  /** Whether enough time is left for a renewal. */
  get #isFresh(): boolean {
    return this.leftMs > this.#durationMs * RENEWAL_SHARE;
  }

  async #read(limits: KeyCallOptions): Promise<StoredRecord<Claim> | null> {
    const found = await this.#keys.get(this.#name, limits);
    this.#own = found?.value.holder === this.#id ? { version: found.version, sentMs: found.value.sentMs } : undefined;
    return found;
  }

  async #claim(ifVersion: string | null, limits: KeyCallOptions): Promise<void> {
    const claim = { holder: this.#id, durationMs: this.#durationMs, sentMs: this.#ports.clock.nowMs() };
    this.#isInDoubt = true;
    const { version } = await this.#keys.append(this.#name, [claim], { ...limits, ifVersion });
    this.#own = { version, sentMs: claim.sentMs };
    this.#isInDoubt = false;
  }

  /** Returns false after a failure that a read and another attempt may overcome. */
  async #attempt(calls: () => Promise<void>): Promise<boolean> {
    try {
      await calls();
      this.#lastFailure = undefined;
      return true;
    } catch (err) {
      const mayPass =
        err instanceof MoldauError && (err.retriable || ['CONFLICT', 'OUTCOME_UNKNOWN'].includes(err.code));
      if (!mayPass) throw err;
      const isNews = err.retriable && !this.#lastFailure?.retriable;
      this.#ports.logger[isNews ? 'warn' : 'debug']('lease.attempt_failed', { lease: this.#name, err });
      this.#lastFailure = err;
      return false;
    }
  }
}

function limitsOf({ signal, leftMs }: Deadline): KeyCallOptions {
  return { signal, timeoutMs: Math.min(Math.max(leftMs, 1), KEY_TIMEOUT_MS) };
}
