/** A route is defined once. Its definition checks the requests, types the handler, and becomes its part of OpenAPI. */

import { isUtf8 } from 'node:buffer';
import type { RouteConfig, z } from '@hono/zod-openapi';
import { quoted } from '@moldau/base';
import type { Client } from '@moldau/client';
import { type Caller, type HttpEnv, HttpError, jsonResponse, readJson } from '@moldau/http';
import type { Context } from 'hono';
import type { RegistryAccess } from './registries.ts';
import { flawRejection, flawText } from './request-flaws.ts';

/** What a handler may use in the name of its caller. */
export interface Scope extends RegistryAccess {
  readonly c: Context<HttpEnv>;
  readonly caller: Caller;
  /** That of the caller. */
  readonly client: Client;
  /** Aborts when the exchange is over. A wait for news uses `c.env.interrupted`. */
  readonly signal: AbortSignal;
}

type Content = NonNullable<NonNullable<RouteConfig['request']>['body']>['content'];
type Parsed<Shape> = Shape extends z.ZodType ? z.output<Shape> : undefined;
type Part = z.ZodObject | undefined;

export interface RouteDefinition<
  Params extends Part = Part,
  Query extends Part = Part,
  Body extends z.ZodType | undefined = z.ZodType | undefined,
  Answer extends z.ZodType | undefined = z.ZodType | undefined,
> {
  /** The operationId, such as `createTopic`. The audit log names it. */
  readonly id: string;
  readonly method: 'get' | 'post' | 'put' | 'patch' | 'delete';
  /** Such as `/topics/{topic}`. A colon is only a colon, as in `configs:alter`. */
  readonly path: string;
  readonly tag: string;
  readonly summary: string;
  readonly description?: string;
  /** Whether it can change anything in the cluster. A read-only console rejects it, and its audit log records it. */
  readonly changes: boolean;
  /** What a request of a route that `changes` is about, beyond its path. Default: nothing, and it is no preview. */
  readonly intent?: (input: Input) => Intent;
  /** The values are text: use `wholeNumber` and `flag` of `parameters.ts`. */
  readonly params?: Params;
  /** A parameter that is a `z.array` may be repeated. Unknown parameters are rejected. */
  readonly query?: Query;
  /** A body of JSON. If the schema is optional, the body may be empty. */
  readonly body?: Body;
  /** The response as JSON. Without it and without `answers` the status is 204. */
  readonly response?: Answer;
  /** The status of a success. Default 200. */
  readonly status?: number;
  /** Only for OpenAPI: headers and bodies that the handler reads itself, and responses that it makes itself. */
  readonly headers?: z.ZodObject;
  readonly bodies?: Content;
  readonly responses?: RouteConfig['responses'];
}

interface Intent {
  /** Whether the request only shows what it would change. */
  readonly isPreview: boolean;
  /** What the request changes, as JSON for an audit log. It has no secret and no content of a record. */
  readonly subject: unknown;
}

/** The checked parts of a request. */
export interface Input<Params = Record<string, unknown> | undefined, Query = Params, Body = unknown> {
  readonly params: Params;
  readonly query: Query;
  readonly body: Body;
}

export interface Route {
  readonly definition: RouteDefinition;
  /** Checks a request, and returns its parts with the function that serves it. @throws HttpError */
  accept(scope: Scope): Promise<Input & { readonly run: () => Promise<Response> }>;
}

type Result<Answer> = Response | (Answer extends z.ZodType ? z.output<Answer> : undefined);

/** The handler returns the response, or a Response of its own. It may throw HttpError, MoldauError and RegistryError. */
export function route<
  Params extends Part = undefined,
  Query extends Part = undefined,
  Body extends z.ZodType | undefined = undefined,
  Answer extends z.ZodType | undefined = undefined,
>(
  definition: RouteDefinition<Params, Query, Body, Answer>,
  handle: (
    request: Scope & Input<Parsed<Params>, Parsed<Query>, Parsed<Body>>,
  ) => NoInfer<Result<Answer> | Promise<Result<Answer>> | (Answer extends undefined ? Promise<void> : never)>,
): Route {
  return {
    definition,
    async accept(scope) {
      const { c } = scope;
      const input = {
        params: parseRequestPart(definition.params, c.req.param(), 'the path'),
        query: parseRequestPart(definition.query, queryOf(c, definition.query), 'the query'),
        body: parseRequestPart(definition.body, definition.body && (await readJson(c)), 'the body'),
      };
      const run = async (): Promise<Response> => {
        const response = await Promise.resolve(handle({ ...scope, ...input }));
        if (response instanceof Response) return response;
        return response === undefined ? new Response(null, { status: 204 }) : jsonResponse(response, definition.status);
      };
      return { ...(input as Input), run };
    },
  };
}

/** Checks a part of a request. `what` names it in the rejection. @throws HttpError */
export function parseRequestPart<Shape extends z.ZodType | undefined>(
  shape: Shape | undefined,
  given: unknown,
  what: string,
): Parsed<Shape> {
  const result = shape?.safeParse(given, { error: flawText });
  if (result?.error === undefined) return result?.data as Parsed<Shape>;
  throw flawRejection(what, result.error.issues);
}

/** Returns the query. It rejects unknown parameters, because a misspelled one would go unnoticed. @throws HttpError */
function queryOf(c: Context<HttpEnv>, shape: Part): Record<string, unknown> {
  const fields = new Map<string, z.ZodType>(Object.entries(shape?.shape ?? {}));
  const { search, searchParams: given } = new URL(c.req.url);
  checkEscapes(search);
  const entries = [...new Set(given.keys())].map((name) => {
    const field = fields.get(name);
    const values = given.getAll(name);
    if (field !== undefined && isList(field)) return [name, values];
    if (field !== undefined && values.length === 1) return [name, values[0]];
    const known = fields.size === 0 ? 'this path has none' : `this path has ${[...fields.keys()].join(', ')}`;
    const problem = field === undefined ? `is unknown: ${known}` : 'is given twice: give it once';
    throw new HttpError(400, 'INVALID_ARGUMENT', `the query parameter ${JSON.stringify(name)} ${problem}`);
  });
  return Object.fromEntries(entries);
}

/** Bytes that are not UTF-8 would all become U+FFFD, and so different keys one key. @throws HttpError */
function checkEscapes(query: string): void {
  for (const [escapes] of query.matchAll(/(?:%[\da-f]{2})+/gi)) {
    if (isUtf8(Buffer.from(escapes.replaceAll('%', ''), 'hex'))) continue;
    const message = `the query has ${quoted(escapes)}, which is not UTF-8: escape text as UTF-8, and send bytes in the format hex or base64`;
    throw new HttpError(400, 'INVALID_ARGUMENT', message);
  }
}

function isList({ def }: { readonly def: { readonly type: string } }): boolean {
  return def.type === 'array' || ('innerType' in def && isList(def.innerType as z.ZodType));
}
