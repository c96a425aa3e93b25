import { type HttpEnv, HttpError, hasClusterRight, httpErrorOf, jsonResponse, requireClusterRight } from '@moldau/http';
import { Hono } from 'hono';
import type { EndedSession, ListedSession, Listing } from '../api-types.ts';
import type { Audit } from './audit.ts';
import type { Sessions } from './sessions.ts';
import type { SsoSessions } from './sso/sso-sessions.ts';
import type { ConsoleContext, Viewers } from './viewers.ts';

interface Parts {
  readonly viewers: Viewers;
  readonly sessions: Sessions;
  readonly sso: SsoSessions | undefined;
  readonly audit: Audit;
}

/**
 * Returns the routes of `/api/sessions`. A read-only console can end sessions too, because that does not change the
 * cluster.
 */
export function sessionListRoutes({ viewers, sessions, sso, audit }: Parts): Hono<HttpEnv> {
  const list = async (c: ConsoleContext): Promise<ListedSession[]> => {
    const { session: own } = await viewers.lookUp(c);
    return [...((await sso?.list()) ?? []), ...sessions.list()].map((session) => ({
      id: session.id,
      user: session.user,
      method: 'tokens' in session ? 'single sign-on' : 'token' in session.login ? 'token' : 'password',
      address: session.address,
      started_ms: session.startedAtMs,
      is_current: session.id === own?.id,
    }));
  };
  return new Hono<HttpEnv>()
    .get('/', async (c) => {
      const caller = await viewers.callerOf(c);
      const seesAll = await hasClusterRight(caller, 'Alter');
      const data = (await list(c)).filter(({ user }) => seesAll || user === caller.name);
      const message = 'to see them, you need the right Alter on the cluster';
      const gaps = seesAll ? [] : [{ part: 'sessions of other users', code: 'CLUSTER_AUTHORIZATION_FAILED', message }];
      if (sso?.problem) gaps.push({ part: 'changes on other instances', code: 'UNREACHABLE', message: sso.problem });
      return jsonResponse({ data, gaps } satisfies Listing<ListedSession>);
    })
    .delete('/:id', async (c) => {
      const caller = await viewers.callerOf(c);
      const session = (await list(c)).find(({ id }) => id === c.req.param('id'));
      if (session === undefined)
        throw new HttpError(404, 'NOT_FOUND', 'this session has ended, or only another instance has it');
      const { name: user = 'ANONYMOUS' } = caller;
      const note = (status: number): void =>
        audit.record({ user, address: c.env.peer, action: 'endSession', resource: `user=${session.user}`, status });
      if (session.user !== user)
        await requireClusterRight(caller, 'Alter', 'end the session of another user').catch((error: unknown) => {
          note(httpErrorOf(error).status);
          throw error;
        });
      const warnings = await viewers.end(session.id, `your session was ended by ${user}`);
      note(warnings.length === 0 ? 200 : 207);
      return jsonResponse({ warnings } satisfies EndedSession);
    });
}
