/**
 * The sign-ins of all instances, built from three kinds of events: the state of a sign-in, its end, and a claim to
 * refresh its tokens. States and ends can be applied in any order: the newest tokens and the latest use count, and an
 * end is final. So an instance applies its own events at once and may write them late, and a copy of an old record
 * changes nothing. Only claims need the order of the topic. All times are Unix times.
 */
import { RecentlyUsed } from '@moldau/base';

export interface Tokens {
  /** A counter that rises each time the tokens are refreshed. */
  readonly generation: number;
  /** The token with which the console logs in to the brokers for the viewer. */
  readonly bearer: string;
  readonly refresh: string | undefined;
  readonly receivedAtMs: number;
  readonly expiresAtMs: number;
}

export interface SignInState {
  readonly kind: 'state';
  /** The hash of the secret in the cookie. */
  readonly id: string;
  readonly user: string;
  readonly address: string;
  readonly csrfToken: string;
  readonly startedAtMs: number;
  /** When the sign-in expires, unless it is used before. */
  readonly endsAtMs: number;
  readonly tokens: Tokens;
}

/**
 * An event with which an instance of the console asks to be the only one that refreshes a sign-in's current tokens. An
 * instance may replace its own claim.
 */
interface Claim {
  readonly kind: 'claim';
  readonly id: string;
  readonly generation: number;
  readonly owner: string;
  readonly atMs: number;
  readonly untilMs: number;
}

export type SignInEvent = SignInState | Claim | { readonly kind: 'end'; readonly id: string; readonly reason: string };

/**
 * The most ended sign-ins that are remembered. That a sign-in has ended must be remembered until the last record of its
 * state has expired, which takes an hour.
 */
const ENDS_MAX = 50_000;

export class SignInTable {
  readonly #states = new Map<string, SignInState>();
  readonly #claims = new Map<string, Claim>();
  readonly #ends = new RecentlyUsed<string, string>({ entriesMax: ENDS_MAX });

  apply(event: SignInEvent, nowMs: number): void {
    const { id } = event;
    if (this.endReason(id) !== undefined) return;
    const known = this.#states.get(id);
    // Kinds of events that a newer version has added are ignored.
    if (event.kind === 'end') {
      this.#ends.set(id, event.reason);
      this.#delete(id);
    } else if (event.kind === 'state') {
      const { tokens } = known !== undefined && known.tokens.generation >= event.tokens.generation ? known : event;
      const endsAtMs = Math.max(event.endsAtMs, known?.endsAtMs ?? 0);
      if (nowMs < endsAtMs) this.#states.set(id, { ...event, tokens, endsAtMs });
    } else if (event.kind === 'claim' && event.generation === known?.tokens.generation) {
      if ((this.refresher(id, event.atMs) ?? event.owner) === event.owner) this.#claims.set(id, event);
    }
  }

  get(id: string, nowMs: number): SignInState | undefined {
    const state = this.#states.get(id);
    return state !== undefined && nowMs < state.endsAtMs ? state : undefined;
  }

  /** Forgets the sign-ins that have expired, and returns the others, the oldest first. */
  dropExpired(nowMs: number): SignInState[] {
    for (const id of this.#states.keys()) if (this.get(id, nowMs) === undefined) this.#delete(id);
    return [...this.#states.values()].sort((left, right) => left.startedAtMs - right.startedAtMs);
  }

  endReason(id: string): string | undefined {
    return this.#ends.get(id);
  }

  /** Returns the instance of the console that has claimed the refresh of a sign-in's current tokens. */
  refresher(id: string, nowMs: number): string | undefined {
    const claim = this.#claims.get(id);
    if (claim === undefined || claim.generation !== this.#states.get(id)?.tokens.generation) return undefined;
    return nowMs < claim.untilMs ? claim.owner : undefined;
  }

  #delete(id: string): void {
    this.#states.delete(id);
    this.#claims.delete(id);
  }
}
