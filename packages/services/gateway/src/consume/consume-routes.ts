import { z } from '@hono/zod-openapi';
import { LogTruncatedError, MoldauError } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { eventStream, HttpError, type ServerEvent } from '@moldau/http';
import { jsonContent } from '../app/openapi.ts';
import { checkUnixMs, partitionParameter, wholeNumber } from '../app/parameters.ts';
import { type Route, route, type Scope } from '../app/route.ts';
import type { Slots } from '../app/slots.ts';
import { DecodedRecord, FormatQuery } from '../decode/shapes.ts';
import { eventId, positionAfter } from './event-id.ts';
import { Isolation, isolationOf, Page, pageParameters } from './page.ts';
import { epochBefore, epochEnds, narrowed, type Position, truncationIn } from './position.ts';
import { batchesFrom, fill, isPosition, type Reading, rangeOf, type Start } from './read-partition.ts';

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
/** A stream waits so long for each answer about epochs. */
const EPOCH_MS_MAX = 5_000;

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
        readers.take(signal);
        const client = caller.clientWithRoom(signal);
        const isStream = c.req.header('accept')?.includes('text/event-stream') === true;
        const reading = { client, ...params, isolation: isolationOf(query.isolation), signal: c.env.interrupted };
        const from = startOf(query, isStream ? c.req.header('last-event-id') : undefined);
        const range = await rangeOf({ ...reading, signal }, from);
        if (isStream) return eventStream(c, () => events(request, reading, { query, from, start: range.start }));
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
  { query, from, start }: { readonly query: ReadQuery; readonly from: Start; readonly start: number },
): AsyncGenerator<ServerEvent[]> {
  const { client, topic, partition, signal } = reading;
  const call = { signal, timeoutMs: EPOCH_MS_MAX };
  let position: Position = { offset: start, leaderEpoch: isPosition(from) ? from.leaderEpoch : -1 };
  let earlier = (isPosition(from) && from.earlier) || [];
  const idOf = (at: Position): string => eventId({ ...at, earlier });
  // A stream from `latest` that breaks before its first record must not continue at a later end.
  yield [{ id: idOf(position) }];
  if (position.leaderEpoch < 0 && start > 0 && from !== 'earliest') {
    const asked = epochBefore(client, { topic, partition, offset: start }, call);
    position = { offset: start, leaderEpoch: (await unlessError('TIMED_OUT', asked)) ?? -1 };
    if (position.leaderEpoch >= 0) yield [{ id: idOf(position) }];
  }
  try {
    for await (const { messages, leaderEpoch = -1 } of batchesFrom(reading, position)) {
      if (leaderEpoch > Math.max(position.leaderEpoch, 0)) earlier = epochEnds([position, ...earlier]);
      const last = messages.at(-1);
      if (last !== undefined) position = { offset: Number(last.offset) + 1, leaderEpoch };
      for (let at = 0; at < messages.length; ) {
        const page = new Page(EVENTS_PER_WRITE);
        at += page.add(messages.slice(at, at + EVENTS_PER_WRITE.max_records));
        const records = await decoder.decode(page.messages, query);
        // Applications read the id of a record as its offset. An id alone reaches no listener, but a browser sends it back.
        yield records.flatMap((data) => [
          { id: String(data.offset), data },
          { id: idOf({ offset: data.offset + 1, leaderEpoch }) },
        ]);
      }
    }
  } catch (cause) {
    if (!(cause instanceof LogTruncatedError)) throw cause;
    const { offset, isUpperBound } = await narrowed(client, truncationIn(cause), { topic, partition, earlier }, call);
    earlier = earlier.filter((end) => end.offset < offset);
    // A browser connects again by itself, and then gets the records that have replaced the lost ones.
    yield [{ id: idOf({ offset, leaderEpoch: -1 }) }];
    const message = `partition ${partition} of topic ${topic} lost its records from offset ${offset} on, by an unclean election or a restore: connect again with Last-Event-ID ${offset - 1} to get those that it has now`;
    const doubt = '. It may have other records before that offset too: read from an earlier one to miss none';
    throw new MoldauError('LOG_TRUNCATED', isUpperBound ? message + doubt : message, { cause });
  }
}

/** @throws HttpError */
function startOf({ offset, timestamp }: ReadQuery, lastEventId: string | undefined): Start {
  if (offset !== undefined && timestamp !== undefined)
    throw new HttpError(400, 'INVALID_ARGUMENT', 'offset and timestamp exclude each other: give one');
  if (lastEventId) return positionAfter(lastEventId);
  if (timestamp !== undefined) return { timestamp };
  return typeof offset === 'number' ? { offset, leaderEpoch: -1 } : (offset ?? 'earliest');
}
