import { z } from '@hono/zod-openapi';
import { base64Encode } from '@moldau/base';
import type { TableEvent } from '@moldau/client';
import { eventStream, type ServerEvent } from '@moldau/http';
import { type Route, route } from '../app/route.ts';
import { formOf, type SharedEvents } from '../app/shared-events.ts';
import type { Slots } from '../app/slots.ts';
import type { RecordDecoder } from '../decode/record-decoder.ts';
import { FormatQuery } from '../decode/shapes.ts';
import { checkKeysVisible, keyRecord } from './key-records.ts';
import { TableDeletion, TableRow } from './shapes.ts';
import { type SharedTables, tableRejection } from './shared-tables.ts';

interface TableStreams {
  readonly tables: SharedTables;
  readonly streams: Slots;
  readonly events: SharedEvents;
}

/** A slow browser costs what a watcher of a table does. The server ends one that takes nothing, as on each route. */
export function tableRoute({ tables, streams, events }: TableStreams): Route {
  return route(
    {
      id: 'followTable',
      method: 'get',
      path: '/topics/{topic}/table',
      tag: 'Keys',
      summary: 'Sends the last record of each key, and then the changes',
      description:
        'Each connection begins with the event `reset`: drop all rows. A `set` for each row follows, then `ready`, and ' +
        'then `set` and `delete` without end. A reader that lags gets only the last change of a key. The topic needs no index.',
      changes: false,
      params: z.object({ topic: z.string() }),
      query: FormatQuery,
      responses: {
        200: {
          description: 'Server-sent events.',
          content: { 'text/event-stream': { schema: z.union([TableRow, TableDeletion]) } },
        },
      },
    },
    async ({ c, caller, decoder, params: { topic }, query, signal: until }) => {
      checkKeysVisible(decoder, topic);
      streams.take(until);
      const onCloseFailure = (err: unknown): void => c.env.logger.error('gateway.table_close_failed', { topic, err });
      const table = await tables.join({ caller, topic, until, onCloseFailure });
      const form = formOf(query);
      return eventStream(c, async function* (signal) {
        // A browser dispatches no event without data.
        yield { event: 'reset', data: {} };
        try {
          for await (const event of table.watch({ snapshot: true, signal })) {
            if (event.type === 'snapshot-end') yield { event: 'ready', data: {} };
            else {
              // The watchers of a table get the same row, and the same key when that row is deleted.
              const origin = event.type === 'set' ? event.row : event.key;
              yield await events.of(origin, form, async () => [await serverEvent(event, { decoder, topic, query })]);
            }
          }
        } catch (error) {
          throw tableRejection(error);
        }
      });
    },
  );
}

async function serverEvent(
  event: Exclude<TableEvent, { type: 'snapshot-end' }>,
  { decoder, topic, query }: { readonly decoder: RecordDecoder; readonly topic: string; readonly query: FormatQuery },
): Promise<ServerEvent> {
  const { key } = event;
  const id = base64Encode(key);
  if (event.type === 'set')
    return { event: 'set', data: { id, ...(await keyRecord(decoder, { ...event.row, topic, key }, query)) } };
  const tombstone = { topic, key, value: null, headers: [], partition: -1, offset: -1n, timestamp: -1 };
  const [decoded] = await decoder.decode([tombstone], query);
  return { event: 'delete', data: { id, key: decoded?.key } };
}
