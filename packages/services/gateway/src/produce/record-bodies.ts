/** The bodies that have records in the gateway's own form. */
import { z } from '@hono/zod-openapi';
import { childTexts, InputError, JsonError } from '@moldau/base';
import type { ProducerRecord } from '@moldau/client';
import { type HttpContext, HttpError, httpErrorOf, mediaType, parseJson, textInUtf8 } from '@moldau/http';
import { jsonContent } from '../app/openapi.ts';
import { bodyChunks, type RecordText, recordLines } from './json-texts.ts';
import type { PlainRecords } from './plain-records.ts';
import { NewRecord } from './shapes.ts';

type BodyKind = 'json' | 'lines' | 'bytes';

/** Records of a request whose response is made whole. */
export const RECORDS_MAX = 10_000;
export const LINES = 'application/x-ndjson';
export const KINDS: ReadonlyMap<string, BodyKind> = new Map([
  ['application/json', 'json'],
  [LINES, 'lines'],
  ['application/jsonl', 'lines'],
  ['application/octet-stream', 'bytes'],
  ['text/plain', 'bytes'],
]);

/** For OpenAPI. */
export const BODIES = {
  ...jsonContent(z.union([NewRecord, z.array(NewRecord)])),
  [LINES]: { schema: NewRecord },
  'application/octet-stream': {},
  'text/plain': {},
};

/** @throws HttpError */
export function bodyKind(c: HttpContext): BodyKind {
  const kind = KINDS.get(mediaType(c));
  if (kind !== undefined) return kind;
  throw new HttpError(415, 'UNSUPPORTED_MEDIA_TYPE', `the Content-Type must be one of ${[...KINDS.keys()].join(', ')}`);
}

/** Returns a function for each record of a whole body, which may fail for that record alone. @throws HttpError, InputError */
export async function recordsIn(
  c: HttpContext,
  body: Uint8Array,
  records: PlainRecords,
): Promise<{ readonly makers: readonly (() => Promise<ProducerRecord>)[]; readonly isList: boolean }> {
  const kind = bodyKind(c);
  if (kind === 'bytes') {
    const value = mediaType(c) === 'text/plain' ? textInUtf8(c, body) : body;
    return { makers: [() => records.ofBytes(value)], isList: false };
  }
  const { texts, isList } = await recordTexts(body, kind);
  return { makers: texts.map((text) => () => recordOf(records, text)), isList };
}

/** @throws HttpError with the number of the line */
export async function recordOf(records: PlainRecords, { lineNumber, read }: RecordText): Promise<ProducerRecord> {
  try {
    return await records.ofJson(read());
  } catch (cause) {
    if (lineNumber === undefined || !(cause instanceof HttpError || cause instanceof InputError)) throw cause;
    const { status, code, message, errorCode } = httpErrorOf(cause);
    throw new HttpError(status, code, `line ${lineNumber}: ${message}`, { errorCode, cause });
  }
}

/** @throws HttpError, InputError */
async function recordTexts(
  body: Uint8Array,
  kind: 'json' | 'lines',
): Promise<{ texts: RecordText[]; isList: boolean }> {
  let text = '';
  if (kind === 'json') {
    for await (const chunk of bodyChunks([body])) text += chunk;
    if (!Array.isArray(parseBody(text))) return { texts: [{ read: () => text }], isList: false };
  }
  const texts: RecordText[] = [];
  const all =
    kind === 'json' ? Iterator.from(childTexts(text)).map((each) => ({ read: () => each })) : recordLines([body]);
  for await (const each of all) {
    if (texts.push(each) <= RECORDS_MAX) continue;
    const message = `the body has more than ${RECORDS_MAX} records: send fewer, or JSON lines to /records without Idempotency-Key`;
    throw new HttpError(413, 'TOO_MANY_RECORDS', message);
  }
  return { texts, isList: true };
}

/** @throws HttpError */
function parseBody(text: string): unknown {
  try {
    return parseJson(text);
  } catch (error) {
    if (!(error instanceof HttpError && error.cause instanceof JsonError && error.cause.kind === 'several'))
      throw error;
    throw new HttpError(400, 'INVALID_JSON', `the body has several JSON values: use ${LINES}, or send a list`);
  }
}
