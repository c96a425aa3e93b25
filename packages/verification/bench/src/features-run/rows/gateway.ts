/** `moldau gateway` beside a bare server in front of the same client. */

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { json, string } from '@moldau/client';
import { costOf, SELF } from '../cost.ts';
import { begin, call } from '../drivers/http.ts';
import type { Load, Row } from '../row.ts';
import { service } from '../services.ts';
import { Arrivals, inLanes, times } from '../steps.ts';
import { connect, newName, Topic } from '../topics.ts';
import { order } from '../values.ts';

type ServerName = 'gateway' | 'bareServer';
type Body = 'json' | 'keyed' | 'lines' | 'avro';

const PAGE_RECORDS = 500;
const FILLED_RECORDS = 30_000;
const FILLED = [{ name: 'filled' }, { count: FILLED_RECORDS }] as const;
const EVENTS = 'partitions/0/records?offset=earliest';
/** Each event has this character once, and nothing else in a stream has it. */
const MARK = '^';
const SERVERS = { counts: 'server and broker', figures: ['processor'] } as const;
const AVRO_TYPES = { id: 'int', customer: 'string', item: 'string', cents: 'int', paid: 'boolean', note: 'string' };

export const ROWS: readonly Row[] = [
  {
    name: 'write-one',
    ...SERVERS,
    size: 150,
    input: 'requests, 16 at a time',
    unit: 'request',
    ways: { plain: writing('gateway', 1, 16), 'Idempotency-Key': writing('gateway', 1, 16, 'keyed') },
    peers: { 'a bare server': writing('bareServer', 1, 16) },
  },
  {
    name: 'write-many',
    ...SERVERS,
    size: 3_000,
    input: 'records, 500 in a request',
    unit: 'record',
    ways: {
      lists: writing('gateway', PAGE_RECORDS, 2),
      lines: writing('gateway', PAGE_RECORDS, 2, 'lines'),
      Avro: writing('gateway', PAGE_RECORDS, 2, 'avro'),
    },
    peers: { 'a bare server': writing('bareServer', PAGE_RECORDS, 2) },
  },
  {
    name: 'read-one',
    ...SERVERS,
    size: 20,
    input: 'requests, one at a time',
    unit: 'request',
    ways: { '': paging(1) },
    peers: { 'a write at the gateway': writing('gateway', 1, 1) },
  },
  {
    name: 'read-many',
    ...SERVERS,
    size: FILLED_RECORDS / 10,
    input: 'records, 500 in a response',
    unit: 'record',
    ways: { pages: paging(PAGE_RECORDS), 'in a group': polling },
    peers: { 'a consumer and JSON.stringify': stringifying },
  },
  ...[
    { name: 'follow', size: 20, records: 20 },
    { name: 'follow-many', size: 500, records: 3 },
  ].map(
    ({ name, size, records }): Row => ({
      name,
      ...SERVERS,
      size,
      input: 'readers at the end of a partition',
      unit: 'delivery',
      ways: { SSE: following('gateway', EVENTS, records), 'live table': following('gateway', 'table', records) },
      peers: { 'a bare server': following('bareServer', EVENTS, records) },
    }),
  ),
];

async function open(name: ServerName) {
  const [{ client, pids }, server] = [await connect(), await service(name)];
  return { client, url: server.url, pids: [...pids, ...server.pids] };
}

function writing(server: ServerName, perRequest: number, lanes: number, kind: Body = 'json'): Load {
  return async () => {
    const { client, url, pids } = await open(server);
    const topic = await Topic.create(client);
    if (kind === 'avro') await registerAvro(topic.name);
    const lines = times(perRequest, (id) => JSON.stringify({ value: order(id) }));
    const body = kind === 'lines' || perRequest === 1 ? lines.join('\n') : `[${lines.join()}]`;
    const write = (): Promise<string> =>
      call(`${url}/topics/${topic.name}/records${kind === 'avro' ? '?value_format=schema' : ''}`, {
        body,
        headers: {
          ...(kind === 'keyed' && { 'Idempotency-Key': randomUUID() }),
          ...(kind === 'lines' && { 'Content-Type': 'application/x-ndjson' }),
        },
      });
    return (size) =>
      topic.growsBy(size, () => costOf(size, pids, () => inLanes({ count: size / perRequest, lanes }, write)));
  };
}

async function registerAvro(topic: string): Promise<void> {
  const fields = Object.entries(AVRO_TYPES).map(([name, type]) => ({ name, type }));
  const body = JSON.stringify({ schema: JSON.stringify({ type: 'record', name: 'Order', fields }) });
  await call(`${(await service('registry')).url}/subjects/${topic}-value/versions`, { body });
}

/** Pages of one record begin at scattered offsets, and larger ones follow each other. */
function paging(perPage: number): Load {
  return async () => {
    const { client, url, pids } = await open('gateway');
    const { name } = await Topic.filled(client, ...FILLED);
    const read = async (page: number): Promise<void> => {
      const offset = perPage === 1 ? (page * 7_919) % FILLED_RECORDS : page * perPage;
      const { records } = JSON.parse(
        await call(`${url}/topics/${name}/partitions/0/records?offset=${offset}&max_records=${perPage}`),
      );
      assert.deepEqual([records.length, records[0].value.data], [perPage, order(offset)]);
    };
    return (size) => costOf(size, pids, () => inLanes({ count: size / perPage }, read));
  };
}

async function polling(): ReturnType<Load> {
  const { client, url, pids } = await open('gateway');
  const topic = await Topic.create(client);
  const consumer = `${url}/groups/${newName()}/consumers/only`;
  const body = JSON.stringify({ topics: [topic.name], from: 'earliest' });
  return async (count) => {
    await topic.fill({ count });
    return await costOf(count, pids, async () => {
      let missing = count;
      while (missing > 0) {
        const { records, ack } = JSON.parse(await call(`${consumer}/poll?wait_ms=1000`, { body }));
        if (records.length > 0) await call(`${consumer}/ack`, { body: JSON.stringify(ack) });
        missing -= records.length;
      }
      assert.equal(missing, 0);
    });
  };
}

async function stringifying(): ReturnType<Load> {
  const { client, pids } = await connect();
  return async (count) => {
    const { name } = await Topic.filled(client, { name: `filled-${count}` }, { count });
    return await costOf(count, [...SELF, ...pids], async () => {
      await using consumer = client.consumer({
        assignments: [{ topic: name, from: 'earliest' }],
        until: 'end',
        value: json(),
      });
      const texts: string[] = [];
      for await (const { offset, timestamp, value } of consumer)
        texts.push(JSON.stringify({ offset: Number(offset), timestamp, value }));
      assert.equal(texts.length, count);
    });
  };
}

/** Sends one record at a time, and waits until all readers have it. The readers leave after each pass. */
function following(server: ServerName, route: string, records: number): Load {
  return async () => {
    const { client, url, pids } = await open(server);
    const producer = client.producer({ key: string(), value: json() });
    return async (readers) => {
      const [{ name }, events, leave] = [await Topic.create(client), new Arrivals(), new DisposableStack()];
      await inLanes({ count: readers, lanes: 20 }, async () => {
        const stream = await begin(`${url}/topics/${name}/${route}`, { headers: { Accept: 'text/event-stream' } });
        stream.setEncoding('latin1').on('data', (text: string) => events.add(text.split(MARK).length - 1));
        leave.defer(() => stream.destroy());
      });
      const deliver = (id: number): Promise<void> =>
        events.of(readers, () => producer.send(name, { key: 'row', value: { ...order(id), note: MARK } }));
      await deliver(-1);
      const cost = await costOf(records * readers, pids, () => inLanes({ count: records }, deliver));
      leave.dispose();
      return cost;
    };
  };
}
