import { z } from '@hono/zod-openapi';
import { HttpError } from '@moldau/http';
import { jsonContent } from '../app/openapi.ts';
import { checkUnixMs, partitionParameter, wholeNumber } from '../app/parameters.ts';
import { type Route, route } from '../app/route.ts';
import { DecodedRecord, FormatQuery } from '../decode/shapes.ts';
import { positionAfter } from './event-id.ts';
import { Isolation, isolationOf, Page, pageParameters } from './page.ts';
import { PageReads } from './page-reads.ts';
import { type PartitionStreams, streamPartition } from './partition-stream.ts';
import type { Start } from './read-partition.ts';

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

export function consumeRoutes(streams: PartitionStreams): Route[] {
  const pages = new PageReads();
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
          'Last-Event-ID': z
            .string()
            .optional()
            .openapi({ description: 'A stream continues after the event with this id, or after this offset.' }),
        }),
        response: RecordPage,
        responses: {
          200: {
            description:
              'The records. The data of an event is a Record, and its id is the offset. An event with only the id OFFSET:LEADER_EPOCH follows it, for Last-Event-ID.',
            content: { ...jsonContent(RecordPage), 'text/event-stream': { schema: { type: 'string' } } },
          },
        },
      },
      async (request) => {
        const { c, caller, params, query, signal, decoder } = request;
        const isStream = c.req.header('accept')?.includes('text/event-stream') === true;
        const from = startOf(query, isStream ? c.req.header('last-event-id') : undefined);
        const wanted = { ...params, isolation: isolationOf(query.isolation), signal: c.env.interrupted };
        if (isStream) return await streamPartition(request, streams, { wanted, from });
        streams.consumers.take(signal);
        const reading = { ...wanted, client: caller.clientWithRoom(signal) };
        const page = new Page(query);
        const { next, end } = await pages.read(page, reading, { from, waitMs: query.wait_ms, over: signal });
        const records = await decoder.decode(page.messages, query);
        return { records, next_offset: next, end_offset: end };
      },
    ),
  ];
}

/** @throws HttpError */
function startOf({ offset, timestamp }: ReadQuery, lastEventId: string | undefined): Start {
  if (offset !== undefined && timestamp !== undefined)
    throw new HttpError(400, 'INVALID_ARGUMENT', 'offset and timestamp exclude each other: give one');
  if (lastEventId) return positionAfter(lastEventId);
  if (timestamp !== undefined) return { timestamp };
  return typeof offset === 'number' ? { offset, leaderEpoch: -1 } : (offset ?? 'earliest');
}
