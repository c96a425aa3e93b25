/**
 * Refreshes the tokens of sign-ins before they expire. A provider that rotates refresh tokens treats a second use of
 * one as theft, and ends the sign-in. So an instance first writes a claim to the topic of sign-ins, and the other
 * instances wait for its result.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { counter, getOrCreate, type Logger, type MetricSample, RecentlyUsed } from '@moldau/base';
import { HttpError } from '@moldau/http';
import { SESSIONS_MAX } from '../sessions.ts';
import { PROVIDER_MS_MAX, type Provider } from './provider.ts';
import { refusal } from './provider-failure.ts';
import { type SignInLog, TOPIC_MS_MAX } from './sign-in-log.ts';
import type { SignInState, Tokens } from './sign-in-table.ts';

/**
 * How long an instance's claim to refresh a token lasts. That is enough to write the claim and the result to the topic,
 * and to ask the provider for its metadata and the tokens.
 */
const CLAIM_MS = 2 * TOPIC_MS_MAX + 2 * PROVIDER_MS_MAX;
const CLAIM_POLL_MS = 25;
/**
 * A refresh is urgent once a token has less than this time left, because the token could then expire before it reaches
 * the brokers. For a short-lived token, the margin is at most a quarter of its lifetime.
 */
const MARGIN_MS = 10_000;
/** The pause after a refresh that has failed. */
const RETRY_MS = 2_000;

interface Parts {
  readonly provider: Provider;
  readonly log: SignInLog;
  readonly logger: Logger;
  /** Ends a sign-in whose tokens can no longer be refreshed. */
  readonly expel: (state: SignInState, reason: string) => Promise<void>;
}

export class TokenRefresher {
  readonly #parts: Parts;
  readonly #owner = randomUUID();
  readonly #running = new Map<string, Promise<void>>();
  readonly #failures = new RecentlyUsed<string, { error: HttpError; atMs: number }>({ entriesMax: SESSIONS_MAX });
  readonly #counts = { done: 0, refused: 0, failed: 0 };
  #isClosed = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Returns a valid token of a sign-in. A refresh begins after half of the token's lifetime, and the caller waits for
   * it only if the token is about to expire.
   * @throws HttpError 401 if the sign-in has ended; 502 or 503 if it has no valid token for now
   */
  async tokenOf(id: string): Promise<string> {
    const old = this.#require(id).tokens;
    const isPaused = this.#isClosed || Date.now() < (this.#failures.get(id)?.atMs ?? 0) + RETRY_MS;
    if (!isPaused && Date.now() >= (old.receivedAtMs + old.expiresAtMs) / 2) {
      const running = getOrCreate(this.#running, id, () =>
        this.#refresh(id, old)
          .catch((err: unknown) => this.#parts.logger.error('console.sso_failed', { err }))
          .finally(() => this.#running.delete(id)),
      );
      if (isUrgent(old)) await running;
    }
    const state = this.#require(id);
    if (Date.now() < state.tokens.expiresAtMs) return state.tokens.bearer;
    const late = 'your token has expired, and there is no new one yet: try again';
    if (old.refresh !== undefined) throw this.#failures.get(id)?.error ?? new HttpError(503, 'SSO_UNAVAILABLE', late);
    const reason = 'your token has expired, and the identity provider gave no refresh token';
    await this.#parts.expel(state, reason);
    throw refusal(reason);
  }

  *samples(): Iterable<MetricSample> {
    for (const [outcome, count] of Object.entries(this.#counts))
      yield counter('moldau_console_sso_refreshes_total', 'Refreshes of tokens by outcome.', count, { outcome });
  }

  /** Waits for the running refreshes, so that their new tokens are not lost. The old refresh tokens no longer work. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#running.values());
  }

  async #refresh(id: string, old: Tokens): Promise<void> {
    const { provider, log, logger, expel } = this.#parts;
    const { refresh } = old;
    if (refresh === undefined || !(await this.#takeTurn(id, old))) return;
    try {
      const tokens = await provider.refresh({ ...old, refresh });
      this.#counts.done++;
      this.#failures.delete(id);
      const state = log.table.get(id, Date.now());
      // If the user has signed out during the refresh, revoke the new token too. The sign-out revoked only the old one.
      await (state === undefined ? provider.revoke(tokens) : log.append({ ...state, tokens }));
    } catch (error) {
      if (!(error instanceof HttpError)) throw error;
      const state = this.#stateWith(id, old);
      this.#counts[error.status === 401 ? 'refused' : 'failed']++;
      if (error.status === 401) return state && (await expel(state, error.message));
      if (this.#failures.get(id) === undefined) logger.warn('console.sso_refresh_failed', { reason: error.message });
      this.#failures.set(id, { error, atMs: Date.now() });
      await this.#claim(id, old, 0);
    }
  }

  /**
   * Resolves with whether this instance must refresh the tokens. It waits while another instance has claimed the
   * refresh.
   */
  async #takeTurn(id: string, old: Tokens): Promise<boolean> {
    const refresher = (): string | undefined => this.#parts.log.table.refresher(id, Date.now());
    const isNeeded = (): boolean => !this.#isClosed && this.#stateWith(id, old) !== undefined;
    for (const endMs = Date.now() + CLAIM_MS; isNeeded() && Date.now() < endMs; await delay(CLAIM_POLL_MS)) {
      if ((refresher() ?? this.#owner) !== this.#owner) continue;
      // If the claim cannot be written to the topic, another instance may use the same refresh token. Take that risk
      // only if the sign-in would stop working anyway.
      if (!(await this.#claim(id, old, CLAIM_MS))) return isNeeded() && isUrgent(old);
      if (refresher() === this.#owner) return true;
    }
    return false;
  }

  #claim(id: string, { generation }: Tokens, forMs: number): Promise<boolean> {
    const atMs = Date.now();
    return this.#parts.log.append({ kind: 'claim', id, generation, owner: this.#owner, atMs, untilMs: atMs + forMs });
  }

  /** Returns the sign-in if it still has these tokens. */
  #stateWith(id: string, { generation }: Tokens): SignInState | undefined {
    const state = this.#parts.log.table.get(id, Date.now());
    return state?.tokens.generation === generation ? state : undefined;
  }

  #require(id: string): SignInState {
    const state = this.#parts.log.table.get(id, Date.now());
    if (state === undefined) throw refusal('your session has ended: sign in');
    return state;
  }
}

function isUrgent({ receivedAtMs, expiresAtMs }: Tokens): boolean {
  return Date.now() >= expiresAtMs - Math.min(MARGIN_MS, (expiresAtMs - receivedAtMs) / 4);
}
