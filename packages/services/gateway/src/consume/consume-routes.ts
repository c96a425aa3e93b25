import { z } from '@hono/zod-openapi';
import { eventStream, HttpError, type ServerEvent } from '@moldau/http';
import { jsonContent } from '../app/openapi.ts';
import { checkUnixMs, partitionParameter, wholeNumber } from '../app/parameters.ts';
import { type Route, route, type Scope } from '../app/route.ts';
import type { Slots } from '../app/slots.ts';
import { DecodedRecord, FormatQuery } from '../decode/shapes.ts';
import { Isolation, isolationOf, Page, pageParameters } from './page.ts';
import { batchesFrom, fill, type Reading, rangeOf, type Start } from './read-partition.ts';

const ReadQuery = FormatQuery.extend({
  offset: z
    .union([z.enum(['earliest', 'latest']), wholeNumber()], 'must be earliest, latest or a whole number from 0')
    .optional()
    .openapi({ description: 'Of the first record. Default earliest.' }),
  timestamp: wholeNumber()
    .superRefine(checkUnixMs)
    .optional()
    .openapi({ description: 'Begins at this Unix time in ms instead.' }),
  isolation: Isolation,
  ...pageParameters(0),
});
type ReadQuery = z.infer<typeof ReadQuery>;

const RecordPage = z
  .object({
    records: z.array(DecodedRecord),
    next_offset: z.int().openapi({ format: 'int64', description: 'The offset for the next request.' }),
    end_offset: z
      .int()
      .openapi({ format: 'int64', description: 'Equal to next_offset if no more records were there.' }),
  })
  .openapi('RecordPage');

/** Records that are decoded for one write of a stream. A batch may have many more. */
const EVENTS_PER_WRITE = { max_records: 500, max_bytes: 256 * 1024 };

export function consumeRoutes(readers: Slots): Route[] {
  return [
    route(
      {
        id: 'readPartition',
        method: 'get',
        path: '/topics/{topic}/partitions/{partition}/records',
        tag: 'Records',
        summary: 'Reads a partition from an offset',
        description: 'With `Accept: text/event-stream` the response is an event for each record, without end.',
        changes: false,
        params: z.object({ topic: z.string(), partition: partitionParameter }),
        query: ReadQuery,
        headers: z.object({
          'Last-Event-ID': z.string().optional().openapi({ description: 'A stream continues after this offset.' }),
        }),
        response: RecordPage,
        responses: {
          200: {
            description: 'The records. The data of an event is a Record, and its id is the offset.',
            content: { ...jsonContent(RecordPage), 'text/event-stream': { schema: { type: 'string' } } },
          },
        },
      },
      async (request) => {
        const { c, caller, params, query, signal, decoder } = request;
        readers.take(signal);
        const client = caller.clientWithRoom(signal);
        const isStream = c.req.header('accept')?.includes('text/event-stream') === true;
        const reading = { client, ...params, isolation: isolationOf(query.isolation), signal: c.env.interrupted };
        const from = startOf(query, isStream ? c.req.header('last-event-id') : undefined);
        const range = await rangeOf({ ...reading, signal }, from);
        if (isStream) return eventStream(c, () => events(request, reading, { query, start: range.start }));
        const page = new Page(query);
        const next = await fill(page, reading, { ...range, waitMs: query.wait_ms });
        const records = await decoder.decode(page.messages, query);
        return { records, next_offset: next, end_offset: Math.max(next, range.end) };
      },
    ),
  ];
}

async function* events(
  { decoder }: Scope,
  reading: Reading,
  { query, start }: { readonly query: ReadQuery; readonly start: number },
): AsyncGenerator<ServerEvent[]> {
  // A stream from `latest` that breaks before its first record must not continue at a later end.
  yield [{ id: String(start - 1) }];
  for await (const messages of batchesFrom(reading, start)) {
    for (let at = 0; at < messages.length; ) {
      const page = new Page(EVENTS_PER_WRITE);
      at += page.add(messages.slice(at, at + EVENTS_PER_WRITE.max_records));
      yield (await decoder.decode(page.messages, query)).map((data) => ({ id: String(data.offset), data }));
    }
  }
}

/** @throws HttpError */
function startOf({ offset, timestamp }: ReadQuery, lastEventId: string | undefined): Start {
  if (offset !== undefined && timestamp !== undefined)
    throw new HttpError(400, 'INVALID_ARGUMENT', 'offset and timestamp exclude each other: give one');
  if (!lastEventId) return timestamp === undefined ? (offset ?? 'earliest') : { timestamp };
  if (/^(-1|\d+)$/.test(lastEventId) && Number.isSafeInteger(Number(lastEventId) + 1)) return Number(lastEventId) + 1;
  throw new HttpError(400, 'INVALID_ARGUMENT', 'Last-Event-ID must be the id of an event of this stream: an offset');
}
