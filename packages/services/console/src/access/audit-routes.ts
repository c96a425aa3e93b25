import type { RouteCall } from '@moldau/gateway';
import { type HttpEnv, hasClusterRight, jsonResponse, stringifyJson } from '@moldau/http';
import { Hono } from 'hono';
import type { AuditEntry, Listing } from '../api-types.ts';
import type { Audit, Change } from './audit.ts';
import type { Viewers } from './viewers.ts';

/**
 * Serves a call to a route of the gateway, and records it in the audit log. Of the request's body, the log gets only
 * the fields that the route names.
 */
export function auditedCall(audit: Audit, call: RouteCall, run: () => Promise<Response>): Promise<Response> {
  const { c, caller, route, params = {} } = call;
  const intent = route.intent?.(call);
  if (!route.changes || intent?.isPreview === true) return run();
  const names = Object.entries(params).flatMap(([name, value]) => (name === 'cluster_id' ? [] : `${name}=${value}`));
  const resource = [...names, ...(intent?.subject === undefined ? [] : [stringifyJson(intent.subject)])].join(' ');
  const outcomeIn: Change['outcomeIn'] = async (response) => {
    if (response.status !== 200) return undefined;
    // The outcome of a streamed response is unknown here: its status comes first, and each record's result later.
    if (response.headers.get('content-type') !== 'application/json') return 'unknown';
    // Look for a rejected item, which an admin route marks with a field `error`. A string value cannot match, because
    // its quotes would be escaped.
    return intent !== undefined && (await response.clone().text()).includes('"error":{') ? 'partly done' : undefined;
  };
  return audit.change({ c, caller, action: route.id, resource: resource || 'cluster', outcomeIn }, run);
}

/**
 * Returns the route of `/api/audit`. A viewer needs the right Alter to see the entries of other users, because those
 * may name resources that the viewer is not allowed to see.
 */
export function auditRoutes(viewers: Viewers, audit: Audit): Hono<HttpEnv> {
  return new Hono<HttpEnv>().get('/', async (c) => {
    const caller = await viewers.callerOf(c);
    if (await hasClusterRight(caller, 'Alter'))
      return jsonResponse({ data: audit.entries, gaps: [] } satisfies Listing<AuditEntry>);
    const message = 'to see them, you need the right Alter on the cluster';
    const gaps = [{ part: 'entries of other users', code: 'CLUSTER_AUTHORIZATION_FAILED', message }];
    return jsonResponse({
      data: audit.entries.filter(({ user }) => user === caller.name),
      gaps,
    } satisfies Listing<AuditEntry>);
  });
}
