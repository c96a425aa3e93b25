/** Passes `/api/registry/PATH` on to the schema registry. */
import {
  type Caller,
  currentLogin,
  type HttpEnv,
  HttpError,
  jsonResponse,
  readJson,
  requireClusterRight,
  stringifyJson,
} from '@moldau/http';
import { Hono } from 'hono';
import type { Audit } from '../access/audit.ts';
import type { Viewers } from '../access/viewers.ts';
import { askService, restOf, type ServiceOptions, throwRejection } from './service.ts';

const NAME = 'the schema registry';
const RESOURCES = ['subjects', 'schemas', 'compatibility', 'config', 'mode', 'contexts'];

interface Parts {
  readonly viewers: Viewers;
  readonly audit: Audit;
  readonly registry: ServiceOptions | undefined;
  readonly isMasking: boolean;
}

export function registryRoutes({ viewers, audit, registry, isMasking }: Parts): Hono<HttpEnv> {
  return new Hono<HttpEnv>().on(['GET', 'POST', 'PUT', 'DELETE'], '/*', async (c) => {
    const caller = await viewers.callerOf(c);
    if (registry === undefined)
      throw new HttpError(404, 'NO_REGISTRY', 'this console has no schema registry: start it with --registry URL');
    const { path, query } = restOf(c.env.target, 2);
    if (!RESOURCES.includes(path[0] ?? ''))
      throw new HttpError(404, 'NOT_FOUND', `a path of the registry begins with one of ${RESOURCES.join(', ')}`);
    const method = c.req.method === 'HEAD' ? 'GET' : c.req.method;
    const body = method === 'GET' ? undefined : await readJson(c);
    // Two kinds of POST only read: a check of compatibility, and the search for a schema.
    const isQuestion =
      method === 'POST' && (path[0] === 'compatibility' || (path[0] === 'subjects' && path.length === 2));
    const changes = method !== 'GET' && !isQuestion;
    const run = async (): Promise<Response> => {
      await checkRights(registry, caller, changes);
      if (isMasking && changes) checkKeepsNames(query, body);
      const login = registry.login ?? (await currentLogin(caller.login));
      const request = { method, path, query, login, body: body === undefined ? undefined : stringifyJson(body) };
      const forwardedFor = registry.login === undefined ? caller.address : undefined;
      const response = await askService(NAME, registry, { ...request, forwardedFor });
      throwRejection(NAME, response);
      return response.json === undefined ? new Response(null, { status: 204 }) : jsonResponse(response.json);
    };
    if (!changes) return await run();
    return await audit.change({ c, caller, action: `${method} registry`, resource: `${path.join('/')}${query}` }, run);
  });
}

/**
 * Rejects a change that could give stored records another schema. Masks select fields by name, so such a change could
 * reveal a masked field. An import can reuse an id, and after a permanent delete a guid can come back with other
 * references.
 * @throws HttpError
 */
function checkKeepsNames(query: string, body: unknown): void {
  const isPermanent = new URLSearchParams(query).getAll('permanent').some((value) => value !== 'false');
  const change = 'id' in Object(body) ? 'importing' : isPermanent ? 'permanently deleting' : undefined;
  if (change === undefined) return;
  const message = `${change} a schema could rename masked fields, so this console rejects it: use the command line`;
  throw new HttpError(403, 'MASKING', message);
}

/**
 * Checks the viewer's right to use the schema registry. If the registry gets the viewer's login and checks it, the
 * console leaves the decision to the registry.
 * @throws HttpError
 */
async function checkRights(registry: ServiceOptions, caller: Caller, changes: boolean): Promise<void> {
  if (caller.login === undefined) return;
  if (registry.login === undefined) {
    if (!changes) return;
    const { status } = await askService(NAME, registry, { method: 'GET', path: ['config'], login: undefined });
    if (status === 401 || status === 403) return;
  }
  await requireClusterRight(caller, changes ? 'Alter' : 'DescribeConfigs', changes ? 'change schemas' : 'see schemas');
}
