import { counter, gauge, type MetricSample } from '@moldau/base';
import type { Caller, HttpEnv } from '@moldau/http';
import { jsonResponse } from '@moldau/http';
import type { RegistryClientOptions } from '@moldau/registry-client';
import { type Context, Hono } from 'hono';
import { adminRoutes } from './admin/admin-routes.ts';
import { openApiDocument } from './app/openapi.ts';
import { Registries } from './app/registries.ts';
import { rejectionOf } from './app/rejection.ts';
import type { Input, Route, RouteDefinition } from './app/route.ts';
import { OPENAPI } from './app/service-definitions.ts';
import { SharedEvents } from './app/shared-events.ts';
import { Slots } from './app/slots.ts';
import { consumeRoutes } from './consume/consume-routes.ts';
import { SharedConsumers } from './consume/shared-consumers.ts';
import { Masking, type MaskRule } from './decode/masking.ts';
import { groupRoutes } from './groups/group-routes.ts';
import { Members } from './groups/members.ts';
import { Idempotency, type KeyHome } from './idempotency/idempotency.ts';
import { keyRoutes } from './keys/key-routes.ts';
import { refuseConditions } from './keys/preconditions.ts';
import { SharedTables } from './keys/shared-tables.ts';
import { tableRoute } from './keys/table-route.ts';
import { produceRoutes } from './produce/produce-routes.ts';
import { sampleRoute } from './produce/sample-route.ts';
import type { Encoding } from './produce/shapes.ts';
import { scanRoute } from './scan/scan-route.ts';
import { Scans } from './scan/scans.ts';

/** A checked request that is about to be served. */
export interface RouteCall extends Input {
  readonly c: Context<HttpEnv>;
  readonly caller: Caller;
  readonly route: Pick<RouteDefinition, 'id' | 'method' | 'path' | 'changes' | 'intent'>;
}

export interface GatewayAppOptions {
  /** Returns who makes a request: by its header, or by a session. @throws HttpError */
  readonly callerOf: (c: Context<HttpEnv>) => Promise<Caller>;
  /** Every call passes here. It may reject by throwing HttpError. `run` throws nothing else. */
  readonly around?: (call: RouteCall, run: () => Promise<Response>) => Promise<Response>;
  /**
   * The registry for records with a schema. Without a login in it, the registry gets that of the caller. Default: none.
   */
  readonly registry?: RegistryClientOptions | undefined;
  /** What no route shows. Default: nothing is masked. */
  readonly masks?: readonly MaskRule[] | undefined;
  /** Where idempotency keys are kept. Default: requests with a key are rejected. */
  readonly keyHome?: KeyHome;
  /** A consumer without a request leaves its group after this time. Default 60,000. */
  readonly consumerIdleMs?: number | undefined;
  /** How the v3 route reads data with a schema, unless the request says. Default: `readable`, but ambiguous data is refused. */
  readonly v3Encoding?: Encoding | undefined;
  /** Routes of the server beside this app, for the OpenAPI document. */
  readonly alsoServed?: readonly RouteDefinition[];
  /** The version of Moldau, for the OpenAPI document. */
  readonly version?: string | undefined;
}

export interface GatewayApp {
  /** All routes, and `/openapi.json`. Serve it with `serveHttp`, or mount it with `route(prefix, app)`. */
  readonly app: Hono<HttpEnv>;
  samples(): Iterable<MetricSample>;
  /** Ends what outlives a request. Call it after the server has closed, and before the callers are closed. */
  close(): Promise<void>;
}

/** Consumers of partitions. A request for a page has its own, and streams share them. */
const READS_MAX = 2_000;
/** Streams of partitions and tables. They leave some of the server's connections to other requests. */
const STREAMS_MAX = 8_000;
const UPLOADS_MAX = 256;

/** Returns the routes of the gateway. @throws RegistryError for a wrong URL */
export function gatewayApp(options: GatewayAppOptions): GatewayApp {
  const { callerOf, around = (_call, run) => run(), version = 'unknown' } = options;
  const registries = new Registries(options.registry, new Masking(options.masks));
  const consumers = new Slots(READS_MAX, 'open reads');
  const streams = new Slots(STREAMS_MAX, 'open streams of events');
  const events = new SharedEvents();
  const uploads = new Slots(UPLOADS_MAX, 'open streams of records');
  const members = new Members(options.consumerIdleMs);
  const idempotency = new Idempotency(options.keyHome);
  const scans = new Scans();
  const tables = new SharedTables();
  const routes: readonly Route[] = [
    ...produceRoutes({ idempotency, uploads, v3Encoding: options.v3Encoding }),
    ...consumeRoutes({ consumers, streams, events, reads: new SharedConsumers(consumers) }),
    ...keyRoutes(),
    tableRoute({ tables, streams, events }),
    scanRoute(scans),
    sampleRoute(),
    ...groupRoutes(members),
    ...adminRoutes(),
  ];
  const app = new Hono<HttpEnv>();
  for (const { definition, accept } of routes) {
    app.on(definition.method, patternOf(definition.path), async (c) => {
      const caller = await callerOf(c);
      refuseConditions(c, definition);
      const scope = { ...registries.of(caller), c, caller, client: caller.client, signal: c.req.raw.signal };
      const { run, ...input } = await accept(scope);
      return await around({ c, caller, route: definition, ...input }, () => serveRoute(run, caller));
    });
  }
  let document: object | undefined;
  app.get(OPENAPI.path, () => {
    document ??= openApiDocument(
      [...routes.map(({ definition }) => definition), OPENAPI, ...(options.alsoServed ?? [])],
      version,
    );
    return jsonResponse(document);
  });
  return {
    app,
    *samples() {
      yield* scans.samples();
      yield gauge('moldau_gateway_reads', 'Open reads of partitions. Streams share them.', consumers.used);
      yield gauge('moldau_gateway_streams', 'Open streams of partitions and tables.', streams.used);
      yield gauge('moldau_gateway_tables', 'Tables in memory, which streams share.', tables.slots.used);
      yield gauge('moldau_gateway_uploads', 'Open streams of records to write.', uploads.used);
      yield gauge('moldau_gateway_consumers', 'Members of groups.', members.slots.used);
      for (const [outcome, count] of Object.entries(idempotency.counts))
        yield counter('moldau_gateway_keyed_requests_total', 'Requests with an Idempotency-Key.', count, { outcome });
    },
    close: async () => void (await Promise.all([members.close(), idempotency.close(), scans.close()])),
  };
}

async function serveRoute(run: () => Promise<Response>, caller: Caller): Promise<Response> {
  try {
    const response = await run();
    if (response.status === 401) caller.doubt();
    return response;
  } catch (error) {
    const rejection = rejectionOf(error);
    if (rejection.status === 401) caller.doubt();
    throw rejection;
  }
}

/**
 * Returns a path as a pattern of Hono. Hono reads a colon as the start of a parameter, so a segment that has one
 * becomes a parameter with one value.
 */
function patternOf(path: string): string {
  return path
    .split('/')
    .map((segment) =>
      segment.includes(':') ? `:${segment.replaceAll(/\W/g, '_')}{${segment}}` : segment.replace(/^\{(.+)\}$/, ':$1'),
    )
    .join('/');
}
