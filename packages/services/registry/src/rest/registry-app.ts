import type { Logger } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { type Caller, type Callers, type HttpEnv, HttpError } from '@moldau/http';
import { CONTENT_TYPE } from '@moldau/registry-client';
import { type Context, Hono } from 'hono';
import { Rejection } from '../core/rejection.ts';
import type { TopicReader } from '../store/topic-reader.ts';
import type { TopicWriter } from '../store/topic-writer.ts';
import type { Submissions } from '../submissions.ts';
import { ApiRequest, readBody, responseType } from './api-request.ts';
import { ASSOCIATION_ROUTES } from './association-routes.ts';
import type { Rights } from './rights.ts';
import { RawBody, type Route } from './route.ts';
import { SCHEMA_ROUTES } from './schema-routes.ts';
import { CONTEXT_ROUTES, SETTING_ROUTES } from './setting-routes.ts';
import { SUBJECT_ROUTES } from './subject-routes.ts';

/** After this time a request begins no further check or write. */
const REQUEST_MS_MAX = 60_000;
/** Requests that bring or change a schema or a setting, and are not answered yet. Reads do not count. */
const REQUESTS_OPEN_MAX = 2_000;
/** The sum of their bodies. */
const CHARACTERS_OPEN_MAX = 128 * 1024 * 1024;
/** Different warnings that an instance logs. Each is logged once. */
const WARNINGS_LOGGED_MAX = 1_000;

/** Advice for the errors that a retry does not cure. */
const SETUP_ADVICE: Partial<Record<MoldauError['code'], string>> = {
  INVALID_TOPIC_EXCEPTION: 'Start the registry with another --schemas-topic.',
  INVALID_REPLICATION_FACTOR: 'The registry has the option --replication-factor.',
  TOPIC_AUTHORIZATION_FAILED: "Give the registry's own login Read, Write, Create and DescribeConfigs on it.",
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "Give the registry's own login Write on its transactional id.",
};

export interface AppParts {
  readonly reader: TopicReader;
  readonly writer: TopicWriter;
  readonly submissions: Submissions;
  readonly callers: Callers;
  readonly rights: Rights;
  readonly logger: Logger;
  readonly metrics: () => Promise<Uint8Array>;
  readonly clusterId: string;
  readonly version: string;
}

/** Returns the routes of the API, `/health` and `/metrics`. */
export function registryApp(parts: AppParts): Hono<HttpEnv> {
  const { clusterId, version } = parts;
  const api = new Api(parts);
  const app = new Hono<HttpEnv>();
  const add = (route: Route, prefix = '') => app.on(route.method, prefix + route.path, (c) => api.serve(c, route));
  const constant = (path: string, response: object) =>
    add({ method: 'GET', path, isImmutable: true, read: () => response });
  for (const route of [...SUBJECT_ROUTES, ...SCHEMA_ROUTES, ...SETTING_ROUTES, ...ASSOCIATION_ROUTES]) {
    add(route);
    add(route, '/contexts/:context');
  }
  for (const route of CONTEXT_ROUTES) add(route);
  constant('/', {});
  constant('/v1/metadata/id', { scope: { path: [], clusters: { 'kafka-cluster': clusterId } }, id: '' });
  constant('/v1/metadata/version', { version, commitId: '' });
  constant('/v1/metadata/deployment', { attributes: [] });
  app.get('/health', async (c) => {
    try {
      await parts.reader.catchUp();
      return c.json({ status: 'ok' });
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      return c.json({ status: 'unavailable', code: error.code }, 503);
    }
  });
  app.get('/metrics', async (c) => {
    await parts.callers.of(c);
    const headers = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' };
    return new Response(new Uint8Array(await parts.metrics()), { headers });
  });
  return app;
}

/** Returns the response for an error. */
export function rejectionResponse({ status, errorCode, message }: HttpError): Response {
  const body = JSON.stringify({ error_code: errorCode, message });
  return new Response(body, { status, headers: { 'content-type': CONTENT_TYPE } });
}

/** A request of a caller who may read. */
interface Admitted {
  readonly request: ApiRequest;
  readonly caller: Caller;
  /** The length of its body. */
  readonly characters: number;
  readonly target: string;
  readonly signal: AbortSignal;
}

/** Takes each request through the same steps: login, rights, the news of other instances, the route, the write. */
class Api {
  readonly #parts: AppParts;
  readonly #open = { requests: 0, characters: 0 };
  readonly #logged = new Set<string>();

  constructor(parts: AppParts) {
    this.#parts = parts;
  }

  async serve(c: Context<HttpEnv>, route: Route): Promise<Response> {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), REQUEST_MS_MAX);
    const signal = AbortSignal.any([c.req.raw.signal, late.signal]);
    try {
      const { callers, rights, reader } = this.#parts;
      const headers = new Headers({ 'content-type': responseType(c.req.header('accept')) });
      const caller = await callers.of(c);
      await rights.demandRead(caller);
      const { body, characters } = await readBody(c);
      const request = new ApiRequest(c, reader.state, body);
      const response = await this.#answer(route, { request, caller, characters, target: c.env.target, signal });
      for (const reason of request.warnings()) this.#warn(headers, reason);
      if (response === undefined) return new Response(null, { status: 204, headers });
      return new Response(response instanceof RawBody ? response.text : JSON.stringify(response), { headers });
    } catch (cause) {
      const rejection = rejectionOf(cause, signal);
      if (rejection === undefined) throw cause;
      const code = rejection.reason.replace(/[A-Z]/g, '_$&').toUpperCase();
      throw new HttpError(rejection.status, code, rejection.message, { errorCode: rejection.errorCode, cause });
    } finally {
      clearTimeout(timer);
    }
  }

  /** Reports in the header of RFC 7234, and in the log, because serializers show no headers. */
  #warn(headers: Headers, reason: string): void {
    headers.append('warning', `299 - ${JSON.stringify(reason.replace(/[^ -~]/g, '?'))}`);
    if (this.#logged.has(reason) || this.#logged.size >= WARNINGS_LOGGED_MAX) return;
    this.#logged.add(reason);
    this.#parts.logger.warn('registry.ignored', { reason });
  }

  async #answer(route: Route, { request, caller, characters, target, signal }: Admitted): Promise<unknown> {
    const { rights, reader, writer, submissions, logger } = this.#parts;
    const { state } = reader;
    const call = { request, state, submissions, signal };
    if ('read' in route && route.isImmutable && !reader.isStale && !request.flag('fetchMaxId')) {
      try {
        return await route.read(call);
      } catch (error) {
        if (!(error instanceof Rejection && error.reason === 'schemaNotFound')) throw error;
      }
    }
    const leave = route.method === 'GET' ? undefined : this.#enter(characters);
    try {
      await reader.catchUp();
      if ('read' in route) return await route.read(call);
      let isChanging = false;
      const authorize = async (): Promise<void> => {
        await rights.demand(caller, route.right);
        isChanging = true;
      };
      const result = await writer.write({ decide: () => route.plan(call), authorize, signal });
      if (isChanging) logger.info('registry.changed', { user: caller.name, method: route.method, target });
      return result;
    } finally {
      leave?.();
    }
  }

  /** Counts a request until the returned function is called. @throws Rejection */
  #enter(characters: number): () => void {
    const open = this.#open;
    if (open.requests >= REQUESTS_OPEN_MAX || open.characters + characters > CHARACTERS_OPEN_MAX)
      throw new Rejection('busy', 'Too many requests wait for checks or writes. Try again later.');
    open.requests++;
    open.characters += characters;
    return () => {
      open.requests--;
      open.characters -= characters;
    };
  }
}

/** Returns undefined for an error that the HTTP server reports as it is. */
function rejectionOf(error: unknown, signal: AbortSignal): Rejection | undefined {
  if (error instanceof Rejection) return error;
  if (signal.aborted && error instanceof Error && (error === signal.reason || error.cause === signal.reason))
    return new Rejection('timedOut', `The request was not done within ${REQUEST_MS_MAX} ms. Try again later.`);
  if (!(error instanceof MoldauError) || error.code === 'AUTHENTICATION_FAILED') return undefined;
  if (error.code === 'MESSAGE_TOO_LARGE' || error.code === 'RECORD_LIST_TOO_LARGE')
    return new Rejection(
      'schemaTooLarge',
      "The schema is too large. Raise max.message.bytes of the registry's topic, or split the schema by references.",
    );
  const reason = error.message.replace(/\.$/, '');
  if (error.code === 'POLICY_VIOLATION')
    return new Rejection('operationNotPermitted', `This registry accepts no changes now: ${reason}.`);
  const advice = SETUP_ADVICE[error.code];
  if (advice !== undefined)
    return new Rejection('storeFailed', `The registry cannot use its topic: ${reason}. ${advice}`);
  const isLate = ['TIMED_OUT', 'REQUEST_TIMED_OUT', 'OUTCOME_UNKNOWN'].includes(error.code);
  const message = `The cluster has failed: ${reason}. A change may have been made. Check the cluster, and try again.`;
  return new Rejection(isLate ? 'timedOut' : 'storeFailed', message);
}
