/** What the admin routes share: their place below a cluster, the parameters of their paths, and their deadline. */
import { z } from '@hono/zod-openapi';
import type { Call } from '@moldau/admin-plans';
import { type Admin, type Client, MoldauError } from '@moldau/client';
import { jsonResponse } from '@moldau/http';
import { clusterIdOf } from '../app/cluster-id.ts';
import { partitionParameter } from '../app/parameters.ts';
import { type Route, type RouteDefinition, route, type Scope } from '../app/route.ts';
import { Links } from './links.ts';

/** Longer than the session of a dead broker, so that a call outlasts a change of leaders. */
const CALL_TIMEOUT_MS = 15_000;

const PATH_VALUES = {
  topic_name: z.string(),
  partition_id: partitionParameter,
  broker_id: partitionParameter,
  consumer_group_id: z.string(),
  consumer_id: z.string(),
  queue_id: z.string(),
  point_id: z.string(),
  user_name: z.string(),
  transactional_id: z.string(),
  name: z.string(),
};
export type PathValues = z.infer<z.ZodObject<typeof PATH_VALUES>>;

/** Path parameters that may be any text, though browsers remove the segments `.` and `..` from a path. */
const FREE_NAMES = ['consumer_group_id', 'queue_id', 'user_name', 'transactional_id'];
const NAME_IN_QUERY = { name: z.string().optional().openapi({ description: 'Replaces the name `-` in the path.' }) };
const CLUSTER_ID = { cluster_id: z.string().openapi({ description: 'The id of the cluster, or `-`.' }) };

type NamesIn<Path> = Path extends `${string}{${infer Name}}${infer Rest}` ? Name | NamesIn<Rest> : never;

/** What every admin route gets. The client has the login of the caller. */
export interface AdminScope {
  readonly client: Client;
  readonly admin: Admin;
  readonly call: Call;
  readonly links: Links;
  /** Whether texts that may quote a record must be hidden. */
  readonly isMasking: boolean;
}

interface AdminRequest<Path, Query, Body> extends AdminScope {
  readonly path: Pick<PathValues, NamesIn<Path> & keyof PathValues>;
  readonly query: Query;
  readonly body: Body;
  readonly decoder: Scope['decoder'];
}

interface Definition<Path extends string, Query, Body, Answer>
  extends Pick<RouteDefinition, 'id' | 'method' | 'summary'> {
  /** Below `/v3/clusters/{cluster_id}`. */
  readonly path: Path;
  readonly query?: z.ZodObject & z.ZodType<Query>;
  readonly body?: z.ZodType<Body>;
  readonly response?: z.ZodType<Answer>;
  /** Whether success is 201 instead of 200 or 204. */
  readonly creates?: true;
  /** Whether it changes nothing, although it is no GET. */
  readonly onlyPlans?: true;
  /** What a change concerns besides its path, for an audit log. It must not contain a secret. */
  subject?(request: { readonly query: Query; readonly body: Body }): unknown;
}

/** Returns a route below a cluster. Each method but GET is a change, unless it only plans, or its body has `validate_only`. */
export function adminRoute<Path extends string, Query = unknown, Body = unknown, Answer = void>(
  { creates, onlyPlans, subject, ...definition }: Definition<Path, Query, Body, Answer>,
  handle: (request: AdminRequest<Path, Query, Body>) => Promise<NoInfer<Answer>>,
): Route {
  type Checked = AdminRequest<Path, Query, Body>;
  const inPath = Object.entries(PATH_VALUES).filter(([name]) => definition.path.includes(`{${name}}`));
  const freeName = FREE_NAMES.find((name) => definition.path.includes(`{${name}}`));
  const changes = definition.method !== 'get' && onlyPlans === undefined;
  const whole: RouteDefinition<z.ZodObject> = {
    ...definition,
    path: `/v3/clusters/{cluster_id}${definition.path}`,
    tag: 'Administration',
    changes,
    params: z.object({ ...CLUSTER_ID, ...Object.fromEntries(inPath) }),
    ...(freeName !== undefined && { query: z.object({ ...definition.query?.shape, ...NAME_IN_QUERY }) }),
    ...(creates && { status: 201 }),
    ...(creates && definition.response === undefined && { responses: { 201: { description: 'Created.' } } }),
    intent: (input) => {
      const name = freeName && input.query?.['name'];
      const named = subject?.(input as unknown as Checked);
      return { isPreview: isPreview(input.body), subject: name === undefined ? named : { name, with: named } };
    },
  };
  return route(whole, async (request) => {
    const { params, query, body, decoder } = request;
    const scope = await adminScope(request, { changes });
    const named = freeName && params[freeName] === '-' && { [freeName]: query?.['name'] ?? '-' };
    const response = await handle({
      ...scope,
      path: { ...params, ...named },
      query,
      body,
      decoder,
    } as unknown as Checked);
    const status = creates && !isPreview(body) ? 201 : undefined;
    return response === undefined ? new Response(null, { status: status ?? 204 }) : jsonResponse(response, status);
  });
}

/**
 * Returns what an admin route needs. A change goes on when its caller leaves, so that an audit log learns its outcome.
 * @throws MoldauError
 */
export async function adminScope({ c, client, signal, decoder }: Scope, { changes = false } = {}): Promise<AdminScope> {
  const call = { timeoutMs: CALL_TIMEOUT_MS, signal: changes ? undefined : signal };
  const admin = client.admin();
  const clusterId = await clusterIdOf(client, c.req.param('cluster_id'), call.signal);
  const { protocol, host } = new URL(c.req.url);
  return {
    client,
    admin,
    call,
    isMasking: decoder.masking.rules.length > 0,
    links: new Links(`${protocol}//${c.req.header('host') ?? host}${c.env.target}`, clusterId),
  };
}

/** @throws MoldauError RESOURCE_NOT_FOUND */
export function requireFound<T>(item: T | undefined, message: string): T {
  if (item === undefined) throw new MoldauError('RESOURCE_NOT_FOUND', message);
  return item;
}

function isPreview(body: unknown): boolean {
  return typeof body === 'object' && body !== null && 'validate_only' in body && body.validate_only === true;
}
