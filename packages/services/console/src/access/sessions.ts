/**
 * The sessions of viewers who sign in with a password or a token. The login stays in this process, because the brokers
 * check it again and again, and the browser gets only a random id. A session ends at sign-out, after a time without
 * requests, and at the latest after its lifetime.
 */

import { createHash, randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { boundedDelayMs, durationText } from '@moldau/base';
import type { KeptLogin, Login } from '@moldau/http';

export interface SessionLimits {
  /** A session ends after this time without a request. A running stream counts as a request. Default one hour. */
  readonly idleMsMax?: number | undefined;
  /** A session ends this long after the sign-in at the latest. Default 12 hours. */
  readonly lifetimeMsMax?: number | undefined;
}

const SESSION_IDLE_MS_MAX = 3_600_000;
const SESSION_LIFETIME_MS_MAX = 43_200_000;
export const SESSIONS_MAX = 10_000;
/** The most sessions of one user, so that one user cannot displace the sessions of the others. */
const SESSIONS_PER_USER_MAX = 20;

/** A browser's session, which began with a password, a token, or single sign-on. */
export interface Session {
  /** The hash of the secret in the browser's cookie. */
  readonly id: string;
  readonly user: string;
  readonly address: string;
  readonly startedAtMs: number;
  readonly login: KeptLogin;
  readonly csrfToken: string;
  /** Aborts when the session ends. */
  readonly ended: AbortSignal;
  /** Keeps the session from becoming idle until the signal aborts. */
  hold(until: AbortSignal): void;
  end(reason: string): void;
}

class LocalSession implements Session {
  readonly id: string;
  readonly user: string;
  readonly address: string;
  readonly startedAtMs = Date.now();
  readonly login: Login;
  readonly csrfToken: string = randomToken();
  readonly #ending = new AbortController();
  readonly ended: AbortSignal = this.#ending.signal;
  readonly #idle: NodeJS.Timeout;
  readonly #lifetime: NodeJS.Timeout;
  endReason = '';
  #requests = 0;

  constructor({ id, user, address }: Pick<Session, 'id' | 'user' | 'address'>, login: Login, limits: SessionLimits) {
    const { idleMsMax, lifetimeMsMax } = limitsOf(limits);
    this.id = id;
    this.address = address;
    this.user = user;
    this.login = login;
    setMaxListeners(0, this.ended);
    this.#idle = setTimeout(
      () => this.#requests === 0 && this.end(`it was not used for ${durationText(idleMsMax)}`),
      boundedDelayMs(idleMsMax),
    ).unref();
    this.#lifetime = setTimeout(
      () => this.end(`it lasts at most ${durationText(lifetimeMsMax)}`),
      boundedDelayMs(lifetimeMsMax),
    ).unref();
  }

  hold(until: AbortSignal): void {
    if (until.aborted) return;
    this.#requests++;
    const release = (): void => {
      this.#requests--;
      if (!this.ended.aborted) this.#idle.refresh();
    };
    until.addEventListener('abort', release, { once: true });
  }

  end(reason: string): void {
    clearTimeout(this.#idle);
    clearTimeout(this.#lifetime);
    this.endReason ||= reason;
    this.#ending.abort();
  }
}

export class Sessions {
  readonly #limits: SessionLimits;
  /** The sessions, the oldest first. The key is the hash of the id, so that the time of a lookup reveals no id. */
  readonly #sessions = new Map<string, LocalSession>();
  /** Why the latest sessions have ended, by the same key. */
  readonly #endings = new Map<string, string>();

  constructor(limits: SessionLimits) {
    this.#limits = limits;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /** Opens a session, and returns it with its id. If the user or the console has too many, the oldest session ends. */
  open(user: string, login: Login, address: string): { readonly id: string; readonly session: Session } {
    for (const old of displacedBy(user, [...this.#sessions.values()])) old.end('there were too many newer sessions');
    const id = randomToken();
    const session = new LocalSession({ id: hashOf(id), user, address }, login, this.#limits);
    this.#sessions.set(hashOf(id), session);
    session.ended.addEventListener('abort', () => this.#forget(session), { once: true });
    return { id, session };
  }

  find(id: string | undefined): Session | undefined {
    return id === undefined ? undefined : this.#sessions.get(hashOf(id));
  }

  /** Returns why the session with this id has ended, if that is still known. */
  endingOf(id: string): string | undefined {
    return this.#endings.get(hashOf(id));
  }

  #forget({ id, endReason }: LocalSession): void {
    this.#sessions.delete(id);
    const [oldest] = this.#endings.set(id, endReason).keys();
    if (this.#endings.size > SESSIONS_MAX && oldest !== undefined) this.#endings.delete(oldest);
  }

  list(): readonly Session[] {
    return [...this.#sessions.values()];
  }

  close(): void {
    for (const session of this.#sessions.values()) session.end('the console has stopped');
  }
}

/** Returns the time limits of sessions, with defaults for those that are not given. */
export function limitsOf(limits: SessionLimits): Record<keyof SessionLimits, number> {
  const { idleMsMax = SESSION_IDLE_MS_MAX, lifetimeMsMax = SESSION_LIFETIME_MS_MAX } = limits;
  return { idleMsMax, lifetimeMsMax };
}

/** Returns the sessions that must end to make room for a new session of this user. `all` has the oldest first. */
export function displacedBy<T extends { readonly user: string }>(user: string, all: readonly T[]): T[] {
  const own = all.filter((each) => each.user === user).slice(0, 1 - SESSIONS_PER_USER_MAX);
  return own.length > 0 ? own : all.slice(0, 1 - SESSIONS_MAX);
}

export function hashOf(secret: string): string {
  return createHash('sha256').update(secret).digest('base64url');
}

export function randomToken(): string {
  return randomBytes(32).toString('base64url');
}
