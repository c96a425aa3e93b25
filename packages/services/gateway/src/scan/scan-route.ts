import { z } from '@hono/zod-openapi';
import { eventStream, HttpError } from '@moldau/http';
import { type Route, route } from '../app/route.ts';
import type { Scans } from './scans.ts';
import { ScanEnd, ScanProgress, ScanQuery, ScanRecords, ScanStart } from './shapes.ts';

export function scanRoute(scans: Scans): Route {
  return route(
    {
      id: 'scanTopic',
      method: 'get',
      path: '/topics/{topic}/scan',
      tag: 'Records',
      summary: 'Search a topic',
      description:
        'Sends the events `start`, then `records` and `progress`, and last `end`. The id of each event is the cursor ' +
        'that continues after it. Closing the connection stops the scan. A record must pass all filters that are given.',
      changes: false,
      params: z.object({ topic: z.string() }),
      query: ScanQuery,
      headers: z.object({ 'last-event-id': z.string().optional() }),
      responses: {
        200: {
          description: 'Server-sent events.',
          content: { 'text/event-stream': { schema: z.union([ScanStart, ScanRecords, ScanProgress, ScanEnd]) } },
        },
      },
    },
    async ({ c, client, decoder, params, query, signal }) => {
      if (query.order === 'live' && query.until !== undefined)
        throw new HttpError(
          400,
          'INVALID_ARGUMENT',
          'a live scan has no end: leave out until, or choose another order',
        );
      const cursor = c.req.header('last-event-id') || query.cursor;
      const parts = { client, decoder, signal: c.env.interrupted, exchange: signal };
      const events = await scans.prepare(params.topic, { ...query, cursor }, parts);
      return eventStream(c, async function* () {
        for await (const event of events) yield { ...event, id: event.data.cursor };
      });
    },
  );
}
