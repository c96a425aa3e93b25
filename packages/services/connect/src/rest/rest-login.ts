/** Who may use the REST API: the worker's own users if it has any, and otherwise those of the cluster, with their rights. */
import type { Logger } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { isSameSecret } from '@moldau/host/http';
import { brokersGrant, Callers, type HttpEnv, hasOwnLogin, httpErrorOf } from '@moldau/http';
import type { Context } from 'hono';
import type { WorkerSettings } from '../worker/worker-settings.ts';
import { RestError } from './route.ts';

export interface RestLogins {
  /** Whether callers must log in. @throws MoldauError if the cluster does not tell */
  areRequired(): Promise<boolean>;
  /** Returns the name of a caller who may make this request; undefined without logins. @throws HttpError */
  admit(c: Context<HttpEnv>): Promise<string | undefined>;
  close(): Promise<void>;
}

export function restLogins(settings: WorkerSettings, logger: Logger): RestLogins {
  const { users, metricsUser } = settings;
  if (users === undefined) return clusterLogins(settings, logger);
  return {
    areRequired: async () => true,
    async admit({ req }) {
      const user = ownUser(req.header('authorization'), users);
      if (user === metricsUser && req.path !== '/metrics') throw new RestError(403, 'This user may only read /metrics');
      return user;
    },
    close: async () => undefined,
  };
}

/** @throws RestError */
function ownUser(authorization: string | undefined, users: Readonly<Record<string, string>>): string {
  const given = Buffer.from(/^Basic +(\S+)$/i.exec(authorization ?? '')?.[1] ?? '', 'base64');
  const [match] = Object.entries(users).filter(([user, password]) => isSameSecret(given, `${user}:${password}`));
  if (match === undefined)
    throw new RestError(401, 'The request needs a user and a password, with Basic authentication');
  return match[0];
}

/** A connector acts with the worker's rights. So a change needs Alter, whose holder can grant itself any right. */
function clusterLogins({ client }: WorkerSettings, logger: Logger): RestLogins {
  const callers = new Callers({ client: { ...client, logger }, logger });
  const admit = async (c: Context<HttpEnv>): Promise<string | undefined> => {
    const caller = await callers.of(c);
    const hasWorkersRights = caller.login === undefined && !hasOwnLogin(client);
    if (hasWorkersRights || c.req.path === '/metrics') return caller.name;
    const right = c.req.method === 'GET' || c.req.method === 'HEAD' ? 'DescribeConfigs' : 'Alter';
    if (await brokersGrant(caller, right)) return caller.name;
    const who = caller.name === undefined ? 'A caller without a login' : `The user ${caller.name}`;
    throw new RestError(403, `${who} needs the right ${right} on the cluster. Ask for that ACL`);
  };
  return {
    areRequired: () => callers.needsLogin(),
    admit: (c) => admit(c).catch(throwUnchecked),
    close: () => callers.close(),
  };
}

function throwUnchecked(error: unknown): never {
  if (!(error instanceof MoldauError)) throw error;
  if (httpErrorOf(error)?.status === 401) throw new RestError(401, 'The cluster has rejected the login');
  const remedy = 'If the cluster cannot check passwords or rights, give the worker --users';
  throw new RestError(500, `The caller cannot be checked: ${error.message}. ${remedy}`);
}
