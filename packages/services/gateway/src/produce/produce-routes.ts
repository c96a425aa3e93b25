import { z } from '@hono/zod-openapi';
import { childTexts, memberTexts } from '@moldau/base';
import type { ProducerRecord } from '@moldau/client';
import {
  HttpError,
  jsonResponse,
  mediaType,
  parseJson,
  readBytes,
  readText,
  stringifyJson,
  textStream,
} from '@moldau/http';
import { clusterIdOf } from '../app/cluster-id.ts';
import { ErrorShape, jsonContent } from '../app/openapi.ts';
import { Outcome, Written } from '../app/record-outcome.ts';
import { parseRequestPart, type Route, route, type Scope } from '../app/route.ts';
import type { Slots } from '../app/slots.ts';
import type { Idempotency } from '../idempotency/idempotency.ts';
import { type DraftFactory, deliveries, untilInterrupted } from './deliveries.ts';
import { bodyChunks, concatenatedObjects, recordLines } from './json-texts.ts';
import { PlainRecords } from './plain-records.ts';
import { BODIES, bodyKind, KINDS, LINES, RECORDS_MAX, recordOf, recordsIn } from './record-bodies.ts';
import { SchemaEncoder } from './schema-encoder.ts';
import {
  BatchReport,
  DeliveryReport,
  Encoding,
  EntryId,
  Outcomes,
  ProduceQuery,
  TypedBatch,
  TypedRecord,
} from './shapes.ts';
import { typedRecord } from './typed-records.ts';

const STREAM_BYTES_MAX = 2 ** 40;

const TYPED_INPUT = {
  params: z.object({ cluster_id: z.string(), topic_name: z.string() }),
  query: z.object({ encoding: Encoding.optional() }),
};
/** What fails a whole batch. Another flaw fails only its entry. */
const BATCH_IDS = z.strictObject({
  entries: z
    .array(z.object({ id: EntryId }))
    .min(1)
    .max(RECORDS_MAX)
    .refine((entries) => new Set(entries.map(({ id }) => id)).size === entries.length, 'each needs an id of its own'),
});

type TypedRequest = Scope & z.infer<z.ZodObject<typeof TYPED_INPUT>>;
type TypedDrafts = (text: string) => DraftFactory<DeliveryReport>;

interface Parts {
  readonly idempotency: Idempotency;
  readonly uploads: Slots;
  readonly v3Encoding: Encoding | undefined;
}

export function produceRoutes(parts: Parts): Route[] {
  const responses = { ...jsonContent(z.union([Written, Outcomes])), [LINES]: { schema: Outcome } };
  return [
    route(
      {
        id: 'produce',
        method: 'post',
        path: '/topics/{topic}/records',
        tag: 'Records',
        summary: 'Writes records',
        description:
          'The body is one record, a list, one record on each line, or the bytes of one value. ' +
          'The response has the same form, with the offset or the error of each record.',
        changes: true,
        params: z.object({ topic: z.string() }),
        query: ProduceQuery,
        headers: z.object({
          'Idempotency-Key': z.string().optional().openapi({
            description: 'A repetition with the same key writes nothing, and gets the first response.',
          }),
        }),
        bodies: BODIES,
        responses: {
          200: { description: 'All records are written. With JSON lines, check each line.', content: responses },
          207: { description: 'Some records of a list are written.', content: jsonContent(Outcomes) },
        },
      },
      (request) => produce(request, request.params.topic, request.query, parts),
    ),
    route(
      {
        id: 'produceV3',
        method: 'post',
        path: '/v3/clusters/{cluster_id}/topics/{topic_name}/records',
        tag: 'Records',
        summary: "Writes records in the form of Confluent's REST API v3",
        description: 'The body is one or more objects, one after the other. Each gets a report, in the same order.',
        changes: true,
        ...TYPED_INPUT,
        bodies: jsonContent(TypedRecord),
        responses: {
          200: {
            description: 'One line for each record. Its error_code is 200 if the record is written.',
            content: jsonContent(z.union([DeliveryReport, ErrorShape])),
          },
        },
      },
      async (request) => produceTyped(request, await typedDrafts(request, parts), parts),
    ),
    route(
      {
        id: 'produceBatchV3',
        method: 'post',
        path: '/v3/clusters/{cluster_id}/topics/{topic_name}/records:batch',
        tag: 'Records',
        summary: "Writes a list of records in the form of Confluent's REST API v3",
        changes: true,
        ...TYPED_INPUT,
        bodies: jsonContent(TypedBatch),
        responses: {
          207: { description: 'The report or the error of each entry.', content: jsonContent(BatchReport) },
        },
      },
      async (request) => produceBatch(request, await typedDrafts(request, parts)),
    ),
  ];
}

async function produce(scope: Scope, topic: string, query: ProduceQuery, parts: Parts): Promise<Response> {
  const { c, signal } = scope;
  const kind = bodyKind(c);
  const records = new PlainRecords(query, new SchemaEncoder(scope, topic));
  const key = c.req.header('idempotency-key');
  if (kind === 'lines' && key === undefined) {
    parts.uploads.take(signal);
    await records.prepare();
    const drafts = mapAsync(recordLines(streamedBody(scope)), (text) => plainDraft(() => recordOf(records, text)));
    return await streamedResponse(deliveries(scope, topic, drafts));
  }
  const body = await readBytes(c);
  const { makers, isList } = await recordsIn(c, body, records);
  const write = async (): Promise<Outcome[]> => {
    await records.prepare();
    const lists: (readonly Outcome[])[] = [];
    for await (const list of deliveries(scope, topic, makers.map(plainDraft))) lists.push(list);
    return lists.flat();
  };
  const { outcomes, isReplayed } =
    key === undefined
      ? { outcomes: await write(), isReplayed: false }
      : await parts.idempotency.once(scope, { key, topic, request: [JSON.stringify([kind, query]), body] }, write);
  const response =
    kind === 'lines' ? await streamedResponse(mapAsync([outcomes], (all) => all)) : wholeResponse(outcomes, isList);
  if (isReplayed) response.headers.set('idempotent-replayed', 'true');
  return response;
}

function produceTyped(request: TypedRequest, draftOf: TypedDrafts, { uploads }: Parts): Response {
  const { c, params, signal } = request;
  if (c.req.header('content-length') === undefined || Number(c.req.header('content-length')) > 65_536)
    uploads.take(signal);
  const drafts = mapAsync(concatenatedObjects(bodyChunks(streamedBody(request))), draftOf);
  return textStream(mapAsync(deliveries(request, params.topic_name, drafts), linesOf), { type: 'application/json' });
}

async function produceBatch(request: TypedRequest, draftOf: TypedDrafts): Promise<Response> {
  const text = await readText(request.c);
  const { entries } = parseRequestPart(BATCH_IDS, parseJson(text), 'the body');
  // The texts keep the digits of each number.
  const drafts = mapAsync(childTexts(memberTexts(text).get('entries') ?? ''), (entry) => {
    const members = [...memberTexts(entry)].filter(([name]) => name !== 'id');
    return draftOf(`{${members.map(([name, value]) => `${JSON.stringify(name)}:${value}`).join()}}`);
  });
  const [successes, failures]: [object[], object[]] = [[], []];
  for await (const outcomes of deliveries(request, request.params.topic_name, drafts))
    for (const outcome of outcomes) {
      const entry = { ...entries[successes.length + failures.length], ...outcome };
      if ('code' in outcome) failures.push(entry);
      else successes.push({ ...entry, error_code: undefined });
    }
  return jsonResponse({ successes, failures }, 207);
}

/** Checks a request in Confluent's form, and returns what makes its records. @throws HttpError */
async function typedDrafts(scope: TypedRequest, { v3Encoding }: Parts): Promise<TypedDrafts> {
  const { c, client, signal } = scope;
  const { cluster_id: wanted, topic_name } = scope.params;
  const encoding = scope.query.encoding ?? v3Encoding;
  if (KINDS.get(mediaType(c)) !== 'json' && KINDS.get(mediaType(c)) !== 'lines')
    throw new HttpError(415, 'UNSUPPORTED_MEDIA_TYPE', 'the Content-Type must be application/json');
  if (c.req.header('idempotency-key') !== undefined)
    throw new HttpError(400, 'INVALID_ARGUMENT', 'this path has no Idempotency-Key: use POST /topics/TOPIC/records');
  const cluster_id = await clusterIdOf(client, wanted, signal);
  const encoder = new SchemaEncoder(scope, topic_name);
  return (text) => async () => {
    const { record, notes } = await typedRecord(text, { encoder, encoding });
    return {
      record,
      report: ({ partition, offset, timestamp }) => ({
        error_code: 200,
        cluster_id,
        topic_name,
        partition_id: partition,
        offset: Number(offset),
        timestamp: new Date(timestamp).toISOString(),
        ...notes,
      }),
    };
  };
}

function plainDraft(make: () => Promise<ProducerRecord>): DraftFactory<Outcome> {
  return async () => ({
    record: await make(),
    report: ({ partition, offset, timestamp }) => ({ partition_id: partition, offset: Number(offset), timestamp }),
  });
}

function streamedBody({ c }: Scope): AsyncIterable<Uint8Array> {
  return untilInterrupted(c.env.chunks(STREAM_BYTES_MAX), c.env.interrupted);
}

/** Returns the response in one piece. If no record is written, it is the error of the first. */
function wholeResponse(records: readonly Outcome[], isList: boolean): Response {
  const failures = records.filter((outcome) => 'code' in outcome);
  const [first] = failures;
  if (first !== undefined && failures.length === records.length)
    return jsonResponse({ ...first, ...(isList && { records }) }, first.error_code);
  return jsonResponse(isList ? { records } : records[0], first === undefined ? 200 : 207);
}

/** Streams the response. Its status waits for the first record, so that a missing topic or right fails the request. */
async function streamedResponse(lists: AsyncGenerator<readonly Outcome[]>): Promise<Response> {
  const first = await lists.next();
  const [outcome] = first.done ? [] : first.value;
  if (outcome !== undefined && 'code' in outcome && [401, 403, 404].includes(outcome.error_code)) {
    await lists.return(undefined);
    throw new HttpError(outcome.error_code, outcome.code, outcome.message);
  }
  async function* all(): AsyncGenerator<string> {
    if (!first.done) yield linesOf(first.value);
    yield* mapAsync(lists, linesOf);
  }
  return textStream(all(), { type: LINES });
}

function linesOf(outcomes: readonly object[]): string {
  return outcomes.map((outcome) => `${stringifyJson(outcome)}\n`).join('');
}

async function* mapAsync<T, U>(items: AsyncIterable<T> | Iterable<T>, map: (item: T) => U): AsyncGenerator<U> {
  for await (const item of items) yield map(item);
}
