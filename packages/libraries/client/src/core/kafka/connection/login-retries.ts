// The protocol has one error code for a wrong password and for a login that would work a moment later. Kafka rejects a
// further login on a connection if the principal has changed, as it does with each session of an AWS role. MSK rejects
// logins that come too fast.

import { Backoff, type Clock, type Random } from '@moldau/base';

/** How long a login that has worked before is tried again. A revoked one ends soon after. */
const REJECTED_MS_MAX = 3_000;
/** How long a login is tried again while the broker says that it gets too many. A fleet that restarts needs a while. */
const BUSY_MS_MAX = 60_000;
/** The pauses between these logins. Moldau's lockout forgives one wrong password a second, which is about their rate. */
const PAUSES = { msMin: 1_000, msMax: 2_000 };
/** A rejection that is older says nothing about the next one. */
const FORGET_MS = 60_000;
/** Only the text tells a limit of the rate from a wrong password. */
const BUSY_TEXT = /too many connect/i;

/** The rejections by one broker since its last accepted login. */
interface Rejections {
  readonly firstMs: number;
  readonly backoff: Backoff;
  lastMs: number;
  /** How many were the first login of a connection. Only those show that a new connection does not help. */
  firstLogins: number;
  nextLoginMs: number;
  /** The rejection at which the client gave up. */
  final?: string;
}

/** Decides which rejected logins of a client are tried again, and lets its connections to that broker take turns. */
export class LoginRetries {
  readonly #clock: Clock;
  readonly #random: Random;
  /** By address. */
  readonly #rejections = new Map<string, Rejections>();
  #hasWorked = false;

  constructor({ clock, random }: { readonly clock: Clock; readonly random: Random }) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Returns 0 if a connection may log in now, and otherwise the time in ms after which it asks again. */
  takeTurn(address: string): number {
    const found = this.#rejections.get(address);
    if (found === undefined || found.final !== undefined) return 0;
    const nowMs = this.#clock.nowMs();
    if (nowMs < found.nextLoginMs) return Math.ceil(found.nextLoginMs - nowMs);
    found.nextLoginMs = nowMs + found.backoff.next();
    return 0;
  }

  /** Returns the rejection at which the client gave up. Connections that have waited for their turn end with it. */
  finalRejection(address: string): string | undefined {
    return this.#rejections.get(address)?.final;
  }

  accepted(address: string): void {
    this.#hasWorked = true;
    this.#rejections.delete(address);
  }

  /** Judges a rejection. `busy` is tried again as it was, and `doubtful` with a new token. */
  rejected(
    address: string,
    { message, isFirst }: { readonly message: string; readonly isFirst: boolean },
  ): 'busy' | 'doubtful' | 'final' {
    const nowMs = this.#clock.nowMs();
    const isBusy = BUSY_TEXT.test(message);
    let found = this.#rejections.get(address);
    if (found === undefined || nowMs - found.lastMs > FORGET_MS || (isBusy && found.final !== undefined)) {
      const backoff = new Backoff(this.#random, PAUSES);
      found = { firstMs: nowMs, lastMs: nowMs, firstLogins: 0, backoff, nextLoginMs: nowMs + backoff.next() };
      this.#rejections.set(address, found);
    }
    found.lastMs = nowMs;
    if (isFirst) found.firstLogins++;
    const rejectedMs = nowMs - found.firstMs;
    if (isBusy && rejectedMs < BUSY_MS_MAX) return 'busy';
    const isLasting = isFirst && found.firstLogins > 1 && rejectedMs >= REJECTED_MS_MAX;
    if (this.#hasWorked && found.final === undefined && !isLasting) return 'doubtful';
    found.final = message;
    return 'final';
  }
}
