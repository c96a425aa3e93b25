/** The sessions of single sign-on. They have the same limits as other sessions, and all instances share them. */
import { setMaxListeners } from 'node:events';
import { boundedDelayMs, gauge, getOrCreate, type Logger, type MetricSample } from '@moldau/base';
import type { NodeClientOptions } from '@moldau/client';
import { httpErrorOf } from '@moldau/http';
import type { Audit } from '../audit.ts';
import { displacedBy, hashOf, limitsOf, randomToken, type Session, type SessionLimits } from '../sessions.ts';
import { Provider } from './provider.ts';
import { Seal } from './seal.ts';
import { SIGN_IN_TOPIC, SignInLog } from './sign-in-log.ts';
import type { SignInState } from './sign-in-table.ts';
import type { SsoOptions } from './sso-options.ts';
import { TokenRefresher } from './token-refresher.ts';

/**
 * How many times within one idle timeout the topic of sign-ins is told that a session is still in use. By default that
 * is every five minutes.
 */
const USES_PER_IDLE_TIME = 12;
const EXPIRY_CHECK_MS = 5_000;

interface Parts {
  readonly client: NodeClientOptions;
  readonly limits: SessionLimits;
  readonly audit: Audit;
  readonly logger: Logger;
}

/** The result of looking up a cookie. */
export interface Lookup {
  readonly session?: Session | undefined;
  /** Why the cookie has no session. */
  readonly reason?: string | undefined;
  /** The id of the session, if this instance of the console does not know it, but another may. */
  readonly unknownId?: string;
}

export class SsoSessions {
  readonly options: SsoOptions;
  readonly provider: Provider;
  readonly #parts: Parts;
  readonly #log: SignInLog;
  readonly #refresher: TokenRefresher;
  /** Encrypts and authenticates the cookies, so that a forged one causes no call to the brokers. */
  readonly #cookies: Seal<{ readonly secret: string; readonly wasShared: boolean }>;
  /** The sessions that this instance has served, with their running requests. */
  readonly #served = new Map<string, { readonly ending: AbortController; requests: number }>();
  readonly #expiryTimer: NodeJS.Timeout;

  constructor(options: SsoOptions, parts: Parts) {
    const { client, logger } = parts;
    const { idleMsMax } = limitsOf(parts.limits);
    this.options = options;
    this.provider = new Provider(options);
    this.#parts = parts;
    this.#cookies = new Seal(options, 'session');
    const onEnd = (id: string): void => this.#stopServing(id);
    this.#log = new SignInLog({ client, logger, idleMsMax, onEnd, seal: new Seal(options, 'record') });
    this.#refresher = new TokenRefresher({ provider: this.provider, log: this.#log, logger, expel: this.#expel });
    const checkMs = boundedDelayMs(Math.min(EXPIRY_CHECK_MS, idleMsMax / USES_PER_IDLE_TIME));
    this.#expiryTimer = setInterval(() => this.#endExpired(), checkMs).unref();
    this.provider
      .check()
      .catch(({ message }: Error) => logger.warn('console.sso_provider_failed', { reason: message }));
  }

  /** Why this instance of the console cannot share sessions with the others now. */
  get problem(): string | undefined {
    return this.#log.problem;
  }

  /** Returns the cookie of a new session. */
  async open(given: Pick<SignInState, 'user' | 'address' | 'tokens'>): Promise<string> {
    const [secret, startedAtMs] = [randomToken(), Date.now()];
    const own = { id: hashOf(secret), csrfToken: randomToken(), startedAtMs, endsAtMs: this.#endAfterUse(startedAtMs) };
    const state: SignInState = { kind: 'state', ...given, ...own };
    const displaced = displacedBy(given.user, this.#log.table.dropExpired(startedAtMs));
    this.#serve(state);
    const [wasShared] = await Promise.all([
      this.#log.append(state),
      ...displaced.map((old) => this.#expel(old, 'there were too many sessions, and this was the oldest')),
    ]);
    return this.#cookies.close({ secret, wasShared });
  }

  async find(cookie: string | undefined): Promise<Lookup> {
    const opened = this.#cookies.open(cookie);
    if (opened === undefined) return {};
    const id = hashOf(opened.secret);
    const { table } = this.#log;
    const isCurrent = this.#served.has(id) || table.endReason(id) !== undefined || (await this.#log.sync());
    const state = table.get(id, Date.now());
    if (state !== undefined && (isCurrent || this.#log.wasRead)) return { session: this.#serve(state) };
    const reason = table.endReason(id) ?? (isCurrent && opened.wasShared ? 'your session has expired' : undefined);
    if (reason !== undefined) return { reason };
    const cause = this.problem ?? `the topic ${SIGN_IN_TOPIC} was unavailable when it began`;
    return { unknownId: id, reason: `this instance of the console does not know your session, because ${cause}` };
  }

  /** Returns the sessions of all instances. */
  async list(): Promise<readonly SignInState[]> {
    await this.#log.sync();
    return this.#log.table.dropExpired(Date.now());
  }

  /** Ends a session, and revokes its refresh token. Resolves with a warning for each step that failed. */
  async end(id: string, reason: string): Promise<readonly string[]> {
    const state = this.#log.table.get(id, Date.now());
    const revoking = state && this.provider.revoke(state.tokens).catch((error: unknown) => httpErrorOf(error));
    const [isShared, failure] = await Promise.all([this.#log.append({ kind: 'end', id, reason }), revoking]);
    const undone = [
      ...(isShared
        ? []
        : [`other instances of the console end the session only when the topic ${SIGN_IN_TOPIC} is available again`]),
      ...(failure ? [`the refresh token is not revoked, because ${failure.message}`] : []),
    ];
    for (const each of undone) this.#parts.logger.warn('console.sso_end_incomplete', { reason: each });
    return undone;
  }

  *samples(): Iterable<MetricSample> {
    const { length } = this.#log.table.dropExpired(Date.now());
    yield gauge('moldau_console_sso_sessions', 'Sessions of single sign-on, of all instances.', length);
    yield* this.#log.samples();
    yield* this.#refresher.samples();
  }

  /** Stops this instance's work. The sessions stay valid. */
  async close(): Promise<void> {
    clearInterval(this.#expiryTimer);
    await this.#refresher.close();
    this.provider.close();
    await this.#log.close();
  }

  #serve(state: SignInState): Session {
    const { id, user, address, csrfToken, startedAtMs } = state;
    const served = getOrCreate(this.#served, id, () => ({ ending: new AbortController(), requests: 0 }));
    setMaxListeners(0, served.ending.signal);
    return {
      id,
      user,
      address,
      csrfToken,
      startedAtMs,
      login: { id, name: user, token: () => this.#refresher.tokenOf(id) },
      ended: served.ending.signal,
      hold: (until) => {
        if (until.aborted) return;
        served.requests++;
        until.addEventListener('abort', () => served.requests--, { once: true });
        this.#noteUse(id);
      },
      end: (reason) => this.#inBackground(this.#expel(state, reason)),
    };
  }

  /**
   * Ends a session although no user asked for it. The refresh token is not revoked, because that can end the user's
   * other sessions too.
   */
  readonly #expel = async ({ id, user, address }: SignInState, reason: string): Promise<void> => {
    if (this.#log.table.get(id, Date.now()) === undefined) return;
    this.#parts.audit.record({ user, address, action: 'continueSession', resource: reason, status: 401 });
    await this.#log.append({ kind: 'end', id, reason });
  };

  #noteUse(id: string): void {
    const state = this.#log.table.get(id, Date.now());
    if (state === undefined) return;
    const endsAtMs = this.#endAfterUse(state.startedAtMs);
    const stepMs = limitsOf(this.#parts.limits).idleMsMax / USES_PER_IDLE_TIME;
    if (endsAtMs - state.endsAtMs >= stepMs) this.#inBackground(this.#log.append({ ...state, endsAtMs }));
  }

  #inBackground(write: Promise<unknown>): void {
    write.catch((err: unknown) => this.#parts.logger.error('console.sso_failed', { err }));
  }

  #endAfterUse(startedAtMs: number): number {
    const { idleMsMax, lifetimeMsMax } = limitsOf(this.#parts.limits);
    return Math.min(Date.now() + idleMsMax, startedAtMs + lifetimeMsMax);
  }

  #endExpired(): void {
    const alive = new Set(this.#log.table.dropExpired(Date.now()).map(({ id }) => id));
    for (const [id, { requests }] of this.#served) {
      if (!alive.has(id)) this.#stopServing(id);
      else if (requests > 0) this.#noteUse(id);
    }
  }

  #stopServing(id: string): void {
    this.#served.get(id)?.ending.abort();
    this.#served.delete(id);
  }
}
