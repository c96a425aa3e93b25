import { type Callers, type HttpEnv, HttpError, httpErrorOf, jsonResponse, type Login, readJson } from '@moldau/http';
import { Hono } from 'hono';
import type { SessionInfo } from '../api-types.ts';
import type { Audit } from './audit.ts';
import type { Session } from './sessions.ts';
import { csrfTokenOf, type Viewers } from './viewers.ts';

/** A session keeps its login in memory. Tokens with many claims have some kB. */
const LOGIN_LENGTH_MAX = 16_384;

/** What a console tells about itself. */
export type ConsoleFacts = Omit<SessionInfo, 'needs_sign_in' | 'is_signed_in' | 'user' | 'csrf_token'>;

interface Parts {
  readonly callers: Callers;
  readonly viewers: Viewers;
  readonly audit: Audit;
  readonly facts: () => ConsoleFacts;
}

/** Returns the routes of `/api/session`. */
export function sessionRoutes({ callers, viewers, audit, facts }: Parts): Hono<HttpEnv> {
  const respond = async (session: Session | undefined, cookie?: string): Promise<Response> => {
    const needs_sign_in = await callers.needsLogin();
    const is_signed_in = !needs_sign_in || session !== undefined;
    const own = { needs_sign_in, is_signed_in, user: session?.user ?? null, csrf_token: csrfTokenOf(session) };
    const info: SessionInfo = { ...facts(), ...(!is_signed_in && { version: '', connect: [] }), ...own };
    return jsonResponse(info, 200, cookie === undefined ? {} : { 'set-cookie': cookie });
  };
  return new Hono<HttpEnv>()
    .get('/', (c) => respond(viewers.sessionOf(c)))
    .post('/', async (c) => {
      viewers.checkCsrfToken(c);
      const login = loginIn(await readJson(c));
      const note = (user: string, status: number): void =>
        audit.record({ user, address: c.env.peer, action: 'signIn', resource: 'console', status });
      const { session, cookie } = await viewers.signIn(c, login).catch((error: unknown) => {
        // Attempts that the limit on guesses stops cost nothing, and could fill the log.
        const { status } = httpErrorOf(error);
        if (status === 401) note('user' in login ? login.user : 'token', status);
        throw error;
      });
      note(session.user, 200);
      return await respond(session, cookie);
    })
    .delete('/', async (c) => {
      const user = viewers.sessionOf(c)?.user;
      if (user !== undefined) {
        viewers.checkCsrfToken(c);
        audit.record({ user, address: c.env.peer, action: 'signOut', resource: 'console', status: 200 });
      }
      return await respond(undefined, viewers.signOut(c));
    });
}

/** @throws HttpError */
function loginIn(body: unknown): Login {
  const { user, password, token }: Record<string, unknown> = Object(body);
  const isText = (value: unknown): value is string => typeof value === 'string' && value.length <= LOGIN_LENGTH_MAX;
  // A pasted token often ends in a line break.
  if (isText(token) && user === undefined) return { token: token.trim() };
  if (isText(user) && isText(password) && token === undefined) return { user, password };
  const message = `give a user and a password, or a token; each has at most ${LOGIN_LENGTH_MAX} characters`;
  throw new HttpError(400, 'INVALID_ARGUMENT', message);
}
