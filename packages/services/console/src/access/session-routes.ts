import { type Callers, type HttpEnv, HttpError, httpErrorOf, jsonResponse, type Login, readJson } from '@moldau/http';
import { Hono } from 'hono';
import type { SessionInfo } from '../api-types.ts';
import type { Audit } from './audit.ts';
import { cookieOf, REMOVED } from './cookies.ts';
import { SsoFlow } from './sso/sso-flow.ts';
import type { Lookup, SsoSessions } from './sso/sso-sessions.ts';
import { checkCsrfToken, csrfTokenOf, type Viewers } from './viewers.ts';

/**
 * The longest user name, password or token. A session keeps its login in memory, and a token with many claims has some
 * kB.
 */
const LOGIN_LENGTH_MAX = 16_384;

/** The facts about a console that `/api/session` returns. */
export type ConsoleFacts = Omit<
  SessionInfo,
  'needs_sign_in' | 'is_signed_in' | 'user' | 'csrf_token' | 'end_reason' | 'sso'
>;

interface Parts {
  readonly callers: Callers;
  readonly viewers: Viewers;
  readonly audit: Audit;
  readonly sso: SsoSessions | undefined;
  readonly facts: () => ConsoleFacts;
}

/** Returns the routes below `/api` that begin and end the session of a browser. */
export function sessionRoutes({ callers, viewers, audit, sso, facts }: Parts): Hono<HttpEnv> {
  const flow = sso && new SsoFlow({ sso, callers, audit });
  const respond = async ({ session, reason, unknownId }: Lookup, cookie?: string): Promise<Response> => {
    const needs_sign_in = await callers.needsLogin();
    const is_signed_in = !needs_sign_in || session !== undefined;
    const own = { needs_sign_in, is_signed_in, user: session?.user ?? null, csrf_token: csrfTokenOf(session) };
    const ofSso = sso && {
      provider: new URL(sso.options.issuer).host,
      is_only: sso.options.isOnly ?? false,
      reason: is_signed_in ? null : (reason ?? null),
      is_session_unknown: unknownId !== undefined,
      sharing_problem: is_signed_in ? (sso.problem ?? null) : null,
    };
    const info: SessionInfo = {
      ...facts(),
      ...(!is_signed_in && { version: '', connect: [] }),
      ...own,
      end_reason: is_signed_in ? null : (reason ?? null),
      sso: ofSso ?? null,
    };
    return jsonResponse(info, 200, cookie === undefined ? {} : { 'set-cookie': cookie });
  };
  const app = new Hono<HttpEnv>();
  if (flow !== undefined)
    app
      .get('/sso-callback', (c) => flow.finish(c))
      .post('/sso', async (c) => {
        checkCsrfToken(c, (await viewers.lookUp(c)).session);
        return await flow.begin(c);
      });
  return app
    .get('/session', async (c) => {
      const found = await viewers.lookUp(c);
      return await respond({ ...found, reason: flow?.failureOf(c) ?? found.reason });
    })
    .post('/session', async (c) => {
      checkCsrfToken(c, (await viewers.lookUp(c)).session);
      const login = loginIn(await readJson(c));
      const note = (user: string, status: number): void =>
        audit.record({ user, address: c.env.peer, action: 'signIn', resource: 'console', status });
      const { session, cookie } = await viewers.signIn(c, login).catch((error: unknown) => {
        // Attempts that the limit on password guesses has stopped are not logged: anybody could fill the log with them.
        const { status } = httpErrorOf(error);
        if (status === 401) note('user' in login ? login.user : 'token', status);
        throw error;
      });
      note(session.user, 200);
      return await respond({ session }, cookie);
    })
    .delete('/session', async (c) => {
      const { session, unknownId } = await viewers.lookUp(c);
      if (session !== undefined) checkCsrfToken(c, session);
      const id = session?.id ?? unknownId;
      if (id !== undefined) {
        const status = (await viewers.end(id, 'you have signed out')).length === 0 ? 200 : 207;
        const user = session?.user ?? 'unknown';
        audit.record({ user, address: c.env.peer, action: 'signOut', resource: 'console', status });
      }
      return await respond({}, cookieOf(c, 'session', REMOVED));
    });
}

/** Returns the password or token that a request to sign in contains. @throws HttpError */
function loginIn(body: unknown): Login {
  const { user, password, token }: Record<string, unknown> = Object(body);
  const isText = (value: unknown): value is string => typeof value === 'string' && value.length <= LOGIN_LENGTH_MAX;
  // Trim the token, because a pasted one often ends in a line break.
  if (isText(token) && user === undefined) return { token: token.trim() };
  if (isText(user) && isText(password) && token === undefined) return { user, password };
  const message = `give a user and a password, or a token; each has at most ${LOGIN_LENGTH_MAX} characters`;
  throw new HttpError(400, 'INVALID_ARGUMENT', message);
}
