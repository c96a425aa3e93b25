import { isDeepStrictEqual } from 'node:util';
import { z } from '@hono/zod-openapi';
import { type AppendResult, MoldauError, type ProducerRecord } from '@moldau/client';
import { HttpError, jsonResponse, readBytes } from '@moldau/http';
import { jsonContent } from '../app/openapi.ts';
import { type Route, route, type Scope } from '../app/route.ts';
import { Page } from '../consume/page.ts';
import type { FormatQuery } from '../decode/shapes.ts';
import { badRecord } from '../produce/bad-record.ts';
import { PlainRecords } from '../produce/plain-records.ts';
import { BODIES, recordsIn } from '../produce/record-bodies.ts';
import { SchemaEncoder } from '../produce/schema-encoder.ts';
import type { ProduceQuery } from '../produce/shapes.ts';
import { checkKeysVisible, keyRecord } from './key-records.ts';
import { conflict, demandedVersion, etagHeaders, isNotModified } from './preconditions.ts';
import {
  Appended,
  AppendQuery,
  Conditions,
  HistoryQuery,
  KeyHistory,
  KeyQuery,
  KeyRecord,
  ReadQuery,
} from './shapes.ts';

type KeyRequest = Scope & { readonly params: { readonly topic: string }; readonly query: KeyQuery };

const KEY = { path: '/topics/{topic}/keys', tag: 'Keys', params: z.object({ topic: z.string() }) };
const ETAG = { headers: z.object({ ETag: z.string().openapi({ description: 'The version, in double quotes.' }) }) };
const WRITE_RULES =
  'It needs `If-Match` with one ETag, or `If-None-Match: *`. After 412 nothing is written. After 504 the outcome is ' +
  'unknown: read the key. A repetition with the same `If-Match` never writes twice.';

export function keyRoutes(): Route[] {
  return [
    route(
      {
        ...KEY,
        id: 'getKey',
        method: 'get',
        summary: 'Returns the last record of a key',
        description: 'The topic needs `key.index`. A new or deleted key gets 404 with the code KEY_NOT_FOUND.',
        changes: false,
        query: ReadQuery,
        headers: Conditions,
        responses: {
          200: { description: 'The record.', content: jsonContent(KeyRecord), ...ETAG },
          304: { description: 'If-None-Match names the version.', ...ETAG },
        },
      },
      async (request) => {
        const { c, client, decoder, params, query, signal } = request;
        const key = await keyOf(request);
        const found = await client.keys(params.topic).get(key, { signal });
        if (found === null)
          throw new HttpError(404, 'KEY_NOT_FOUND', `the key is new or deleted in topic ${params.topic}`);
        const headers = etagHeaders(found.version);
        const record = await keyRecord(decoder, { ...found, ...params, key }, formatsOf(query));
        return isNotModified(c, found.version)
          ? new Response(null, { status: 304, headers })
          : jsonResponse(record, 200, headers);
      },
    ),
    route(
      {
        ...KEY,
        id: 'getKeyHistory',
        method: 'get',
        path: `${KEY.path}/history`,
        summary: 'Returns the records of a key, oldest first',
        description: 'The topic needs `key.index=history`. If `after` is not in the history, the status is 409.',
        changes: false,
        query: HistoryQuery,
        response: KeyHistory,
      },
      async (request) => {
        const { client, decoder, params, query, signal } = request;
        const key = await keyOf(request);
        const page = new Page(query);
        const records: KeyRecord[] = [];
        for await (const stored of client.keys(params.topic).history(key, { after: query.after, signal })) {
          const message = { ...stored, ...params, key };
          if (page.add([message]) === 0) return { records, has_more: true };
          records.push(await keyRecord(decoder, message, formatsOf(query)));
        }
        return { records, has_more: false };
      },
    ),
    route(
      {
        ...KEY,
        id: 'appendToKey',
        method: 'post',
        summary: 'Appends all records of the body to a key, or none',
        description: `${WRITE_RULES} The records have values, and may all have the same headers.`,
        changes: true,
        query: AppendQuery,
        headers: Conditions,
        bodies: BODIES,
        responses: { 200: { description: 'All are written.', content: jsonContent(Appended), ...ETAG } },
      },
      async (request) => {
        const { version, partition, offset } = await append(request, () => recordsOfBody(request, request.query));
        const headers = version === null ? {} : etagHeaders(version);
        return jsonResponse({ version, partition_id: partition, offset }, 200, headers);
      },
    ),
    route(
      {
        ...KEY,
        id: 'deleteKey',
        method: 'delete',
        summary: 'Deletes a key and its history',
        description: WRITE_RULES,
        changes: true,
        query: KeyQuery,
        headers: Conditions,
      },
      async (request) => void (await append(request, () => Promise.resolve([{ value: null }]))),
    ),
  ];
}

/** @throws HttpError, MoldauError */
async function append(request: KeyRequest, read: () => Promise<readonly ProducerRecord[]>): Promise<AppendResult> {
  const { c, client, params, signal } = request;
  const ifVersion = demandedVersion(c);
  if (c.req.header('idempotency-key') !== undefined)
    throw new HttpError(
      400,
      'INVALID_ARGUMENT',
      'the condition already prevents a second write: leave out Idempotency-Key',
    );
  const key = await keyOf(request);
  const records = await read();
  const headers = records[0]?.headers;
  if (records.length === 0) throw badRecord('the body has no record: send at least one');
  for (const { key: own = key, partition, timestamp, headers: ownHeaders } of records) {
    if (own === null || Buffer.compare(own, key) !== 0 || (partition ?? timestamp) !== undefined)
      throw badRecord('a record has its own key, partition_id or timestamp, which an append cannot keep: leave it out');
    if (!isDeepStrictEqual(ownHeaders, headers))
      throw badRecord('the headers of the records differ: give all the same');
  }
  try {
    const values = records.map(({ value }) => value);
    return await client.keys(params.topic).append(key, values, { ifVersion, headers, signal });
  } catch (cause) {
    if (!(cause instanceof MoldauError)) throw cause;
    if (cause.code === 'CONFLICT') throw conflict(cause.message, cause);
    // Nothing was written, and the status 504 is kept for an unknown outcome.
    if (cause.code.endsWith('TIMED_OUT')) throw new HttpError(503, cause.code, cause.message, { cause });
    throw cause;
  }
}

/** @throws HttpError, InputError */
async function recordsOfBody(request: KeyRequest, query: ProduceQuery): Promise<ProducerRecord[]> {
  const { c, params } = request;
  const plain = new PlainRecords(query, new SchemaEncoder(request, params.topic));
  const records: ProducerRecord[] = [];
  for (const make of (await recordsIn(c, await readBytes(c), plain)).makers) records.push(await make());
  return records;
}

/** Returns the bytes that `POST /topics/{topic}/records` makes of the same query. @throws HttpError, InputError */
async function keyOf(request: KeyRequest): Promise<Uint8Array> {
  const { topic } = request.params;
  checkKeysVisible(request.decoder, topic);
  const query = { ...request.query, header: [], header_format: 'text' } satisfies ProduceQuery;
  const key = await new PlainRecords(query, new SchemaEncoder(request, topic)).keyOfQuery();
  if (key === null) throw badRecord('the key must not be null');
  return key;
}

/** The key of a record is shown in the format in which it was given. */
function formatsOf(query: ReadQuery): FormatQuery {
  return { ...query, key_format: query.key_format ?? 'auto' };
}
