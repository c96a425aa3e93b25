/** Decides who makes a request: by the cookie of a session, or nobody in particular on a cluster without logins. */
import { type Caller, type Callers, type HttpEnv, HttpError, httpErrorOf, type Login } from '@moldau/http';
import type { Context } from 'hono';
import { getCookie } from 'hono/cookie';
import { hashOf, type Session, type Sessions } from './sessions.ts';

export type ConsoleContext = Context<HttpEnv>;

/** The CSRF token where no session has a secret. Another site still cannot send it, because the console has no CORS. */
const CSRF_TOKEN_WITHOUT_SESSION = 'none';

export class Viewers {
  readonly #callers: Callers;
  readonly #sessions: Sessions;

  constructor(callers: Callers, sessions: Sessions) {
    this.#callers = callers;
    this.#sessions = sessions;
  }

  /** Returns the viewer's connection to the cluster. Streams of the request end with the session. @throws HttpError */
  async callerOf(c: ConsoleContext): Promise<Caller> {
    const session = this.sessionOf(c);
    if (session === undefined && (await this.#callers.needsLogin()))
      throw new HttpError(401, 'NOT_SIGNED_IN', 'you are not signed in, or your session has ended: sign in');
    this.checkCsrfToken(c);
    if (session === undefined) return await this.#callers.resume(c, undefined);
    session.hold(c.req.raw.signal);
    c.env = { ...c.env, interrupted: AbortSignal.any([c.env.interrupted, session.ended]) };
    return await this.#callers.resume(c, session.login).catch((error: unknown) => {
      // The password was changed, or the token has expired.
      if (httpErrorOf(error).status === 401) session.end();
      throw error;
    });
  }

  sessionOf(c: ConsoleContext): Session | undefined {
    return this.#sessions.find(getCookie(c, cookieName(c)));
  }

  /** @throws HttpError unless the request only reads, or has the token that only the console's own pages can get */
  checkCsrfToken(c: ConsoleContext): void {
    if (c.req.method === 'GET' || c.req.method === 'HEAD') return;
    if (hashOf(c.req.header('x-csrf-token') ?? '') === hashOf(csrfTokenOf(this.sessionOf(c)))) return;
    const message = 'the header x-csrf-token is missing or old: load the page again, or send the one of /api/session';
    throw new HttpError(403, 'CSRF_TOKEN_INVALID', message);
  }

  /** Returns the new session and its cookie. An earlier session of the browser ends. @throws HttpError, MoldauError */
  async signIn(c: ConsoleContext, login: Login): Promise<{ readonly session: Session; readonly cookie: string }> {
    const { name } = await this.#callers.logIn(c, login);
    if (name === undefined) throw new HttpError(409, 'NO_LOGINS', 'this cluster has no logins: load the page again');
    this.sessionOf(c)?.end();
    const { id, session } = this.#sessions.open(name, login);
    return { session, cookie: cookieOf(c, id) };
  }

  /** Returns the cookie that removes the session from the browser. */
  signOut(c: ConsoleContext): string {
    this.sessionOf(c)?.end();
    return `${cookieOf(c, '')}; Max-Age=0`;
  }
}

export function csrfTokenOf(session: Session | undefined): string {
  return session?.csrfToken ?? CSRF_TOKEN_WITHOUT_SESSION;
}

/** Browsers share cookies between the ports of a host, and two consoles must not replace each other's. */
function cookieName(c: ConsoleContext): string {
  return `moldau_session${/:(\d+)$/.exec(c.req.header('host') ?? '')?.[1] ?? ''}`;
}

/**
 * Returns the session cookie. Without a Path, the cookie is for the folder of `/api/session`, also below the prefix of
 * a proxy.
 */
function cookieOf(c: ConsoleContext, id: string): string {
  // A proxy may end TLS. The browser's Origin shows that.
  const isSecure = [c.req.url, c.req.header('origin')].some((url) => url?.startsWith('https:'));
  return `${cookieName(c)}=${id}; HttpOnly; SameSite=Strict${isSecure ? '; Secure' : ''}`;
}
