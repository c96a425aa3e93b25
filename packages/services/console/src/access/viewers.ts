/**
 * Finds out who makes a request, from the cookie of its session. If the cluster needs no authentication, viewers are
 * anonymous.
 */
import { type Caller, type Callers, type HttpEnv, HttpError, httpErrorOf, type Login } from '@moldau/http';
import type { Context } from 'hono';
import { cookieOf, readCookie } from './cookies.ts';
import { hashOf, type Session, type Sessions } from './sessions.ts';
import type { Lookup, SsoSessions } from './sso/sso-sessions.ts';

export type ConsoleContext = Context<HttpEnv>;

/**
 * The CSRF token that is used if the cluster needs no authentication. It is no secret, but another site still cannot
 * send the header, because the console allows no CORS.
 */
const CSRF_TOKEN_WITHOUT_SESSION = 'none';

export class Viewers {
  readonly #callers: Callers;
  readonly #sessions: Sessions;
  readonly #sso: SsoSessions | undefined;

  constructor(callers: Callers, sessions: Sessions, sso: SsoSessions | undefined) {
    this.#callers = callers;
    this.#sessions = sessions;
    this.#sso = sso;
  }

  /**
   * Returns the viewer's connection to the cluster. A response that streams ends when the viewer's session does.
   * @throws HttpError
   */
  async callerOf(c: ConsoleContext): Promise<Caller> {
    const { session, unknownId, reason } = await this.lookUp(c);
    // Respond with 503 instead of 401, because after a 401 the pages would give up a session that still works on
    // another instance of the console.
    if (unknownId !== undefined)
      throw new HttpError(503, 'SESSION_UNKNOWN', `${reason}. Wait, or load the page again and sign in`);
    if (session === undefined && (await this.#callers.needsLogin()))
      throw new HttpError(401, 'NOT_SIGNED_IN', 'you are not signed in, or your session has ended: sign in');
    checkCsrfToken(c, session);
    if (session === undefined) return await this.#callers.resume(c, undefined);
    session.hold(c.req.raw.signal);
    c.env = { ...c.env, interrupted: AbortSignal.any([c.env.interrupted, session.ended]) };
    return await this.#callers.resume(c, session.login).catch((error: unknown) => {
      // End the session if the brokers reject its login: the password was changed, or the token has expired.
      const { status, message } = httpErrorOf(error);
      if (status === 401) session.end(`the brokers no longer accept your login (${message})`);
      throw error;
    });
  }

  async lookUp(c: ConsoleContext): Promise<Lookup> {
    const cookie = readCookie(c, 'session');
    const session = this.#sessions.find(cookie);
    if (session !== undefined) return { session };
    const reason = cookie && this.#sessions.endingOf(cookie);
    if (reason) return { reason };
    if (this.#sso !== undefined) return await this.#sso.find(cookie);
    return cookie ? { reason: 'the console was restarted, or no longer knows it' } : {};
  }

  /** Returns the new session and its cookie. An earlier session of the browser ends. @throws HttpError, MoldauError */
  async signIn(c: ConsoleContext, login: Login): Promise<{ readonly session: Session; readonly cookie: string }> {
    if (this.#sso?.options.isOnly)
      throw new HttpError(
        403,
        'SSO_ONLY',
        'this console accepts neither passwords nor pasted tokens: use single sign-on',
      );
    const { name } = await this.#callers.logIn(c, login);
    if (name === undefined) throw new HttpError(409, 'NO_LOGINS', 'this cluster needs no sign-in: reload the page');
    const { session: earlier } = await this.lookUp(c);
    if (earlier !== undefined) await this.end(earlier.id, 'you have signed in again');
    const { id, session } = this.#sessions.open(name, login, c.env.peer);
    return { session, cookie: cookieOf(c, 'session', { value: id }) };
  }

  /**
   * Ends a session at a user's request, whether it began with a login or with single sign-on. Resolves with a warning
   * for each step that failed.
   */
  async end(id: string, reason: string): Promise<readonly string[]> {
    const local = this.#sessions.list().find((session) => session.id === id);
    local?.end(reason);
    return local !== undefined || this.#sso === undefined ? [] : await this.#sso.end(id, reason);
  }
}

/**
 * Protects against requests that another site has forged.
 * @throws HttpError unless the request only reads, or has the token that only the console's own pages can get
 */
export function checkCsrfToken(c: ConsoleContext, session: Session | undefined): void {
  if (c.req.method === 'GET' || c.req.method === 'HEAD') return;
  if (hashOf(c.req.header('x-csrf-token') ?? '') === hashOf(csrfTokenOf(session))) return;
  const message =
    'the header x-csrf-token is missing or out of date: load the page again, or send the token from /api/session';
  throw new HttpError(403, 'CSRF_TOKEN_INVALID', message);
}

export function csrfTokenOf(session: Session | undefined): string {
  return session?.csrfToken ?? CSRF_TOKEN_WITHOUT_SESSION;
}
