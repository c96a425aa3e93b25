import { nameSlip, quoted } from '@moldau/base';
import { type HttpEnv, mediaType, readText } from '@moldau/http';
import { CONTENT_TYPE, DEFAULT_CONTEXT, qualified } from '@moldau/registry-client';
import type { Context } from 'hono';
import { contentOf, type Fields, fieldsOf, flagOf, integerOf, optional } from '../core/fields.ts';
import { type VersionName, type Visibility, versionNameOf, withoutAlias } from '../core/queries.ts';
import type { Submission } from '../core/registration.ts';
import type { RegistryState } from '../core/registry-state.ts';
import { Rejection } from '../core/rejection.ts';
import { ANY_CONTEXT } from '../core/subject-name.ts';

/** The types of JSON, the preferred one first. */
const MEDIA_TYPES: readonly string[] = [CONTENT_TYPE, 'application/vnd.schemaregistry+json', 'application/json'];
export const NO_TAGS = 'This registry does not edit tags. Put them into the schema or its metadata.';
const TAG_FIELDS = ['schemaTagsToAdd', 'schemaTagsToRemove'];
/** The fields of a schema in a request. Tools also send a saved response, which has the last four. */
const SCHEMA_FIELDS = [
  ...TAG_FIELDS,
  'propagateSchemaTags',
  'schema',
  'schemaType',
  'references',
  'metadata',
  'ruleSet',
  'id',
  'version',
  'subject',
  'guid',
  'ts',
  'deleted',
];
/** Warnings of one response. Proxies limit the size of headers. */
const WARNINGS_MAX = 5;

/** The parameters of one request. Each getter throws a Rejection for a wrong one. */
export class ApiRequest {
  readonly #request: Context<HttpEnv>['req'];
  readonly #state: RegistryState;
  readonly #usedParameters = new Set<string>();
  readonly #warnings = new Set<string>();
  /** Empty for a request without a body. */
  readonly body: Fields;

  constructor(c: Context<HttpEnv>, state: RegistryState, body: Fields) {
    this.#request = c.req;
    this.#state = state;
    this.body = body;
  }

  param(name: string): string {
    return this.#request.param(name) ?? '';
  }

  query(name: string): string | undefined {
    return this.queries(name)[0];
  }

  queries(name: string): readonly string[] {
    this.#usedParameters.add(name);
    return this.#request.queries(name) ?? [];
  }

  /** Returns a parameter if it has one of these values. Confluent's registry too serves a request with another one. */
  choice<T extends string>(name: string, values: readonly T[]): T | undefined {
    const given = this.query(name)?.toLowerCase() || 'default';
    const found = values.find((each) => each === given);
    if (found === undefined && given !== 'default')
      this.warn(`The ${name} ${quoted(given)} has no effect. Use ${values.join(' or ')}.`);
    return found;
  }

  /** Notes that a part of the request has no effect. */
  warn(...sentences: readonly string[]): void {
    for (const sentence of sentences) if (this.#warnings.size < WARNINGS_MAX) this.#warnings.add(sentence);
  }

  /** Warns if the name of a stored subject matches nothing. */
  warnOfSlip(subject: string): void {
    const slip = nameSlip('subject', subject);
    if (slip !== undefined) this.warn(slip);
  }

  /** Warns of the other fields of the body, unless they are off. */
  warnOfFieldsBesides(known: readonly string[]): void {
    for (const [name, value] of Object.entries(this.body))
      if (value && !known.includes(name)) this.warn(`The field ${quoted(name)} has no effect.`);
  }

  /** Returns the warnings once the route is done. A parameter that it has not read gets one, unless it is off. */
  warnings(): string[] {
    for (const [name, value = ''] of Object.entries(this.#request.query()))
      if (!this.#usedParameters.has(name) && !/^(false)?$/i.test(value))
        this.warn(`The parameter ${quoted(name)} has no effect.`);
    return [...this.#warnings];
  }

  flag(name: string): boolean {
    return flagOf(this.query(name) || false, name);
  }

  /** The context of a path that begins with `/contexts/NAME`. */
  get context(): string {
    const name = this.param('context').replace(/^:|:$/g, '');
    return name.startsWith('.') ? name : `${DEFAULT_CONTEXT}${name}`;
  }

  /** The subject of the path as it is. Without one, the context. */
  get scope(): string {
    return qualified(this.param('subject'), this.context);
  }

  /** The subject of the path, or the one that it is an alias of. */
  get subject(): string {
    return withoutAlias(this.#state, this.scope);
  }

  /** The subject of the query, which selects the context of an id. */
  get subjectOfId(): string {
    return withoutAlias(this.#state, qualified(this.query('subject') ?? '', this.context));
  }

  get version(): VersionName {
    return versionNameOf(this.param('version'));
  }

  get visibility(): Visibility {
    const otherwise = this.flag('deleted') ? 'all' : 'live';
    return this.flag('deletedOnly') ? 'deleted' : otherwise;
  }

  get submission(): Submission {
    if (TAG_FIELDS.some((name) => Object.keys(this.body[name] ?? []).length > 0))
      throw new Rejection('invalidSchema', NO_TAGS);
    this.warnOfFieldsBesides(SCHEMA_FIELDS);
    // Clients send 0 or -1 for no number.
    const number = (name: string): number | undefined =>
      Math.max(optional(this.body, name, integerOf) ?? 0, 0) || undefined;
    return {
      subject: this.subject,
      content: contentOf(this.body),
      normalize: this.flag('normalize'),
      id: number('id'),
      version: number('version'),
      asLatest: optional(this.body, 'version', integerOf) === -1,
      keepsTags: optional(this.body, 'propagateSchemaTags', flagOf) ?? false,
    };
  }

  prefix(fallback: string): string {
    const prefix = this.query('subjectPrefix') ?? fallback;
    if (this.context === DEFAULT_CONTEXT) return prefix;
    return qualified(prefix.startsWith(ANY_CONTEXT) ? prefix.slice(ANY_CONTEXT.length) : prefix, this.context);
  }

  /** Applies `offset` and `limit`. A limit that is not positive means all. */
  page<T>(items: readonly T[]): T[] {
    const offset = Math.max(integerOf(this.query('offset') || 0, 'offset'), 0);
    const limit = integerOf(this.query('limit') || -1, 'limit');
    return items.slice(offset, limit > 0 ? offset + limit : undefined);
  }
}

/** @throws Rejection, HttpError */
export async function readBody(c: Context<HttpEnv>): Promise<{ readonly body: Fields; readonly characters: number }> {
  if (c.req.method !== 'POST' && c.req.method !== 'PUT') return { body: {}, characters: 0 };
  const text = await readText(c);
  if (text !== '' && ![...MEDIA_TYPES, 'application/octet-stream'].includes(mediaType(c)))
    throw new Rejection(
      'unsupportedMediaType',
      `The body must be JSON. Send the header Content-Type: ${CONTENT_TYPE}.`,
    );
  try {
    return { body: fieldsOf(JSON.parse(text || '{}'), 'the body'), characters: text.length };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new Rejection(
      'badRequest',
      `The body is not JSON: ${error.message}. Send an object such as {"schema":"..."}.`,
    );
  }
}

/** Returns the type of the response for a header Accept. @throws Rejection */
export function responseType(accept: string | undefined): string {
  const ranges = (accept || '*/*').split(',').map((range) => {
    const [type = '', ...parameters] = range
      .toLowerCase()
      .split(';')
      .map((part) => part.trim());
    return { type, weight: Number(parameters.find((each) => each.startsWith('q='))?.slice(2) ?? 1) };
  });
  for (const { type } of ranges.filter(({ weight }) => weight > 0).sort((left, right) => right.weight - left.weight)) {
    if (MEDIA_TYPES.includes(type)) return type;
    if (type === '*/*' || type === 'application/*') return CONTENT_TYPE;
  }
  throw new Rejection('notAcceptable', `The registry answers only in JSON. Send the header Accept: ${CONTENT_TYPE}.`);
}
