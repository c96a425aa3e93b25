import type { ProducerRecord } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { frame } from '@moldau/registry-client';
import { startCluster, type TopicOptions } from '@moldau/testing';
import { afterAll, describe, expect, test } from 'vitest';
import { SchemaFinder } from '../../src/decode/schema-finder.ts';
import { type GatewayOptions, startGateway } from '../../src/index.ts';
import { FilterThread } from '../../src/scan/filter-thread.ts';
import { SCANS_MAX } from '../../src/scan/limits.ts';
import { PackBuilder } from '../../src/scan/record-pack.ts';
import { framed, IDS, startMockRegistry } from '../decode/mock-registry.ts';
import { eventsOf, type Outcome, outcomeOf, type Query, scanUrl } from './scan-client.ts';

const PATIENT = { timeout: 50_000 };
const T0 = Date.now() - 3_600_000;
const COUNT = 3_000;

const cluster = await startCluster({ settings: { 'log.cleaner.backoff.ms': 100 } });
const client = cluster.client();
const registry = await startMockRegistry();
const logger = pinoLogger({ level: 'error' });
const options: GatewayOptions = {
  client: { bootstrap: cluster.bootstrap, logger },
  listen: '127.0.0.1:0',
  logger,
  registry: { url: registry.url },
  masks: [
    { topic: 'masked', part: 'value', path: '$.card' },
    { topic: 'masked', part: 'key' },
  ],
};
const gateway = await startGateway(options);
const overKafka = await startGateway({ ...options, client: { bootstrap: [`kafka://${cluster.kafka[0]}`], logger } });
afterAll(async () => {
  await Promise.all([gateway.close(), overKafka.close(), registry.close()]);
  await cluster.close();
});

type Sent = ProducerRecord<string | Uint8Array, string | Uint8Array>;

async function send(topic: string, records: readonly Sent[]): Promise<void> {
  await using producer = client.producer();
  const bytes = (data?: string | Uint8Array | null): Uint8Array | null =>
    typeof data === 'string' ? Buffer.from(data) : (data ?? null);
  await Promise.all(
    records.map((record) => producer.send(topic, { ...record, key: bytes(record.key), value: bytes(record.value) })),
  );
}

async function fill(topic: string, records: readonly Sent[], settings: TopicOptions = {}): Promise<void> {
  await cluster.createTopic(topic, { partitions: 1, ...settings });
  await send(topic, records);
}

const scan = (topic: string, query: Query = {}, server = gateway): Promise<Outcome> =>
  outcomeOf(scanUrl(server, topic, query));
const keys = ({ records }: Pick<Outcome, 'records'>): unknown[] => records.map(({ key }) => key?.data);
const offsets = ({ records }: Outcome): number[] => records.map(({ offset }) => offset);
const numbers = (count: number, from = 0): number[] => Array.from({ length: count }, (_, index) => from + index);
const named = (list: readonly number[]): string[] => list.map((n) => `k${n}`);

async function running(): Promise<string | undefined> {
  return /^moldau_gateway_scans (\d+)/m.exec(await (await fetch(`${gateway.url}/metrics`)).text())?.[1];
}

// Partition 3 stays empty, and partition 0 has the most records.
await fill(
  'orders',
  numbers(COUNT).map((n) => ({
    key: `k${n}`,
    value: JSON.stringify({ n, pad: 'x'.repeat(n % 2_000) }),
    partition: (n % 5) % 3,
    timestamp: T0 + n,
  })),
  { partitions: 4 },
);

describe('scan: order and range', () => {
  test.each<[Query, number[]]>([
    [{ limit: 5 }, numbers(5)],
    [{ limit: 5, order: 'newest' }, numbers(5, COUNT - 5).reverse()],
    [{ partitions: '2', offset: 2, limit: 2 }, [12, 17]],
    [{ partitions: '2-3', offset: 1, order: 'newest' }, [7, 2]],
    [{ since: T0 + 100, until: new Date(T0 + 103).toISOString() }, numbers(4, 100)],
    [{ since: T0 + 100, until: T0 + 103, order: 'newest' }, numbers(4, 100).reverse()],
    [{ since: T0 + COUNT }, []],
    [{ offset: Number.MAX_SAFE_INTEGER }, []],
  ])('%j', async (query, expected) => {
    expect(keys(await scan('orders', query))).toEqual(named(expected));
  });

  test.each([
    ['oldest', undefined, gateway],
    ['newest', undefined, gateway],
    ['oldest', 'value.n % 3 == 0', overKafka],
    ['newest', 'value.n % 3 == 0', overKafka],
  ])('the cursor continues %s first with the filter %s, without a gap or a repeat', async (order, cel, server) => {
    const query = { order, cel, limit: 397, max_length: 10 };
    const pages = [await scan('orders', query, server)];
    for (let last = pages[0]; last?.end.reason === 'records'; last = pages.at(-1))
      pages.push(await scan('orders', { ...query, cursor: last.end.cursor }, server));
    const all = numbers(COUNT).filter((n) => cel === undefined || n % 3 === 0);
    expect(pages.flatMap(keys)).toEqual(named(order === 'newest' ? all.reverse() : all));
    expect(pages.reduce((sum, { end }) => sum + end.scanned_records, 0)).toBe(COUNT);
    expect(pages.at(-1)?.end).toMatchObject({ reason: 'done', share_done: 1 });
  });

  test('Last-Event-ID continues after a connection that was closed', async () => {
    const url = scanUrl(gateway, 'orders', { limit: 10_000, max_length: 10 });
    for await (const { event, data } of eventsOf(url)) {
      if (event !== 'records') continue;
      const rest = await outcomeOf(url, { 'last-event-id': data.cursor });
      expect(data.records.length).toBeLessThan(COUNT);
      expect([...keys(data), ...keys(rest)]).toEqual(named(numbers(COUNT)));
      return;
    }
    expect.unreachable();
  });

  test('count goes on after the limit, and max_bytes ends a scan with its reason', async () => {
    const counted = await scan('orders', { limit: 2, count: true, text: '"n":1' });
    expect(keys(counted)).toEqual(['k1', 'k10']);
    expect(counted.end).toMatchObject({
      reason: 'done',
      matched_records: 1_111,
      dropped_records: 1_109,
      scanned_records: COUNT,
    });
    const { end } = await scan('orders', { text: 'nowhere', max_bytes: 1 });
    expect(end).toMatchObject({ reason: 'bytes', message: expect.stringMatching(/continue with the cursor/) });
  });

  test('the way back passes large records that lie before many small ones', async () => {
    const sizes = [...numbers(40).map(() => 600_000), ...numbers(600).map(() => 1)];
    await fill(
      'uneven',
      sizes.map((size) => ({ value: new Uint8Array(size).fill(120) })),
    );
    expect(offsets(await scan('uneven', { order: 'newest', limit: 1_000, max_length: 1 }))).toEqual(
      numbers(640).reverse(),
    );
  });
});

describe('scan: offsets without records', () => {
  test.each(['oldest', 'newest'])('markers, aborted and open transactions do not stall %s first', async (order) => {
    const topic = `transactions-${order}`;
    await fill(topic, []);
    await using producer = client.producer({ transactionalId: topic });
    await producer.transaction((transaction) => transaction.send(topic, { value: Buffer.from('committed') }));
    const aborted = producer.transaction(async (transaction) => {
      await transaction.send(topic, { value: Buffer.from('aborted') });
      throw new Error('abort');
    });
    await expect(aborted).rejects.toThrow('abort');
    await expect.poll(async () => (await scan(topic, { order })).start.partitions[0]?.end_offset, PATIENT).toBe(4);
    await producer.transaction(async (transaction) => {
      await transaction.send(topic, { value: Buffer.from('open') });
      for (const server of [gateway, overKafka]) {
        const committed = await scan(topic, { order }, server);
        expect([offsets(committed), committed.end.reason]).toEqual([[0], 'done']);
        expect(committed.start.notices).toEqual([expect.stringMatching(/open transaction.*partition 0/)]);
      }
      expect(offsets(await scan(topic, { order, isolation: 'read-uncommitted' })).sort()).toEqual([0, 2, 4]);
    });
  });

  test('a cursor says that its records were deleted, and is rejected by another topic', async () => {
    await fill(
      'trimmed',
      numbers(10).map(() => ({ value: 'v' })),
    );
    const { cursor } = (await scan('trimmed', { limit: 2 })).end;
    await client.admin().deleteRecords([{ topic: 'trimmed', partition: 0, before: 8n }]);
    const rest = await scan('trimmed', { cursor });
    expect([offsets(rest), rest.start.notices]).toEqual([[8, 9], [expect.stringMatching(/were deleted.*partition 0/)]]);
    await expect(scan('orders', { cursor })).rejects.toThrow(/400 .*another topic/);
  });
});

describe('scan: filters', async () => {
  const order = { id: 9_007_199_254_740_993n, payment: { 'shop.Card': { number: '4111' } } };
  await fill('mixed', [
    { key: 'Alpha', value: '{"city":"K\\u00f6ln","price":10.5,"url":"a\\/b"}', timestamp: T0 },
    {
      key: 'beta',
      value: '{"city":"KÖLN","price":10,"id":9007199254740993,"constructor":1}',
      headers: { source: 'web' },
    },
    { key: 'gamma', value: 'plain alpha (1+1)', headers: { 'trace-id': null } },
    { key: 'delta', value: null },
    { key: 'epsilon', value: framed(IDS.avro, order) },
    { key: 'zeta', value: Buffer.from('\xff\x01needle', 'latin1') },
    { key: 'long', value: `${'a'.repeat(5_000)}!` },
  ]);

  test.each<[Query, number[]]>([
    [{ text: 'alpha' }, [0, 2]],
    [{ text: 'alpha', match_case: true }, [2]],
    [{ text: 'alpha', in: 'key' }, [0]],
    [{ text: 'köln' }, [0, 1]],
    [{ text: 'ö' }, [0, 1]],
    [{ text: 'a/b' }, [0]],
    [{ text: '(1+1)' }, [2]],
    [{ text: 'web' }, [1]],
    [{ text: 'TRACE' }, [2]],
    [{ text: 'gammaplain' }, []],
    [{ text: '9007199254740993' }, [1, 4]],
    [{ text: 'needle' }, [5]],
    [{ pattern: '^(beta|DELTA)$' }, [1, 3]],
    [{ pattern: '^(a+)+$' }, []],
    [{ text: 'köln', pattern: '^A', cel: 'value.price > 10' }, [0]],
    [{ cel: 'value.id == 9007199254740993' }, [1, 4]],
    [{ cel: 'value.id == 9007199254740992' }, []],
    [{ cel: 'value.price * 2 == 21 || value.price * 1.5 == 15.0' }, [0, 1]],
    [{ cel: 'value == null' }, [3]],
    [{ cel: '"source" in headers && headers.source == "web"' }, [1]],
    [{ cel: 'key.matches("(?i)^al") && offset == 0 && partition == 0' }, [0]],
    [{ cel: '[value_text].exists(text, text.matches("^(a+)+$"))' }, []],
    [{ cel: '[key, key_text].join("-") == "beta-beta"' }, [1]],
    [{ cel: `timestamp == timestamp("${new Date(T0).toISOString()}")` }, [0]],
    [{ cel: 'type(value) == bytes && value.hex().startsWith("ff01")' }, [5]],
  ])('%j', async (query, expected) => {
    const outcome = await scan('mixed', query);
    expect([offsets(outcome), outcome.end.reason]).toEqual([expected, 'done']);
  });

  test('all failures of a filter are counted, and the first ones described', async () => {
    const { end, errors } = await scan('orders', { cel: 'value.missing == 1' });
    expect(end).toMatchObject({ reason: 'done', filter_errors: COUNT, matched_records: 0 });
    expect(errors).toHaveLength(20);
    expect(errors[0]).toEqual({ partition_id: 0, offset: 0, message: 'No such key: missing' });
  });

  test('a value whose schema is missing is a failure, and not silently no match', async () => {
    await fill('unknown', [{ value: frame(99, Uint8Array.of(2)) }]);
    expect((await scan('unknown', { text: 'a' })).errors[0]?.message).toMatch(/Schema not found/);
  });

  test('an expression that doubles a text fails for the record', async () => {
    const { errors, end } = await scan('mixed', { cel: `size([key]${'.map(a, a + a)'.repeat(40)}[0]) > 0` });
    expect([end.filter_errors, errors[0]?.message]).toEqual([7, expect.stringMatching(/makes more than/)]);
  });

  test('no filter finds what is masked', async () => {
    await fill('masked', [{ key: '4111', value: '{"card":"4111","shop":"open"}' }, { value: 'text with 4111' }]);
    const filters = [
      { text: '4111' },
      { pattern: '41+' },
      { cel: 'value.card == "4111" || key == "4111" || value_text.contains("4111")' },
    ];
    for (const filter of filters) expect(offsets(await scan('masked', filter))).toEqual([]);
    const { records } = await scan('masked', { text: 'open' });
    expect(records).toMatchObject([{ key: { type: 'HIDDEN' }, value: { data: { card: '[hidden]', shop: 'open' } } }]);
  });
});

describe('scan: live', () => {
  test('it sends new matches, counts those beyond its rate, and continues by its cursor', async () => {
    await fill('live', [{ key: 'old', value: 'hit' }], { partitions: 2 });
    const query = { order: 'live', text: 'hit', limit: 5 };
    let sent = 0;
    for await (const { event, data } of eventsOf(scanUrl(gateway, 'live', query))) {
      if (event === 'start')
        await send(
          'live',
          numbers(400).map((n) => ({ key: `k${n}`, value: n % 2 ? 'hit' : 'miss' })),
        );
      if (event === 'records') sent += data.records.length;
      if (data.scanned_records < 400) continue;
      expect([data.matched_records, sent + data.dropped_records]).toEqual([200, 200]);
      expect(data.dropped_records).toBeGreaterThan(0);
      await send('live', [{ key: 'later', value: 'hit' }]);
      for await (const next of eventsOf(scanUrl(gateway, 'live', { ...query, cursor: data.cursor })))
        if (next.event === 'records') return expect(keys(next.data)).toEqual(['later']);
    }
    expect.unreachable();
  });

  test('a server has a limit of scans, and a closed connection ends its scan', async () => {
    await expect.poll(running, PATIENT).toBe('0');
    const streams = numbers(SCANS_MAX).map(() => eventsOf(scanUrl(gateway, 'orders', { order: 'live' })));
    await Promise.all(streams.map((stream) => stream.next()));
    await expect(scan('orders')).rejects.toThrow(/503 .*16 scans/);
    await Promise.all(streams.map((stream) => stream.return(undefined)));
    await expect.poll(running, PATIENT).toBe('0');
  });
});

describe.concurrent('scan: what takes seconds', { timeout: 180_000 }, () => {
  test('an endless filter is stopped, while other scans run', async () => {
    const loops = numbers(12).map((n) => `[0,1,2,3,4,5,6,7,8,9].all(v${n}, `);
    const endless = scan('mixed', { cel: `${loops.join('')}true${')'.repeat(12)}` });
    expect(offsets(await scan('mixed', { text: 'needle' }))).toEqual([5]);
    expect((await endless).end).toMatchObject({
      reason: 'failed',
      message: expect.stringMatching(/more than 5 s for one record/),
    });
  });

  test('a filter that fills the memory ends only its thread', async () => {
    const cel = 'cel.bind(l, value_text.split(""), size(l.map(a, l.map(b, l.map(c, 1)))) > 0)';
    const builder = new PackBuilder();
    const value = Buffer.from('a'.repeat(5_000));
    builder.add({ topic: 't', partition: 0, offset: 0n, timestamp: 0, key: null, value, headers: [] }, 0);
    // On a slow machine a limit of time would end it first.
    const thread = new FilterThread(Infinity);
    const filters = { cel, in: [], match_case: false };
    thread.begin({ filters, topic: 't', rules: [], isBackward: false }, new SchemaFinder(undefined));
    const judged = thread.judge({ partition: 0, start: 0, end: 1, pack: builder.finish() });
    try {
      await expect(judged).rejects.toThrow(/more than 256 MB of memory for one record/);
    } finally {
      await thread.close();
    }
  });

  test('a compacted topic is read in both directions, and from within a gap', async () => {
    const configs = { 'cleanup.policy': 'compact', 'segment.bytes': '4096', 'min.cleanable.dirty.ratio': '0' };
    await fill('compacted', [{ key: 'first', value: 'v' }], { configs });
    for (const size of [2_000, 2_000, 1, 1])
      await send(
        'compacted',
        numbers(size).map(() => ({ key: 'same', value: 'x'.repeat(size === 1 ? 5_000 : 1) })),
      );
    await expect
      .poll(async () => (await scan('compacted', { limit: 1, count: true })).end.scanned_records, PATIENT)
      .toBeLessThan(4);
    for (const server of [gateway, overKafka]) {
      expect(keys(await scan('compacted', { order: 'newest' }, server)).at(-1)).toBe('first');
      expect(offsets(await scan('compacted', { order: 'newest', offset: 1_000 }, server))).toEqual([0]);
      expect(offsets(await scan('compacted', { offset: 1_000 }, server)).at(-1)).toBe(4_002);
    }
  });

  test('it says why it ends: its time, the stop of the server, the deletion of its topic', async () => {
    await fill('doomed', []);
    const own = await startGateway(options);
    const endOf = async (url: string, atStart: () => Promise<unknown>): Promise<unknown> => {
      let caused: Promise<unknown> | undefined;
      for await (const { event, data } of eventsOf(url)) {
        caused ??= atStart();
        if (event === 'end') return await caused.then(() => data.reason);
      }
      return undefined;
    };
    const reasons = await Promise.all([
      endOf(scanUrl(gateway, 'orders', { order: 'live', max_seconds: 1 }), () => Promise.resolve()),
      endOf(scanUrl(own, 'orders', { order: 'live' }), () => own.close()),
      endOf(scanUrl(gateway, 'doomed', { order: 'live' }), () => client.admin().deleteTopics(['doomed'])),
    ]);
    expect(reasons).toEqual(['seconds', 'stopped', 'failed']);
  });
});

test.each<[Query, RegExp]>([
  [{ partitions: '4' }, /partitions 0 to 3, not 4/],
  [{ partitions: '0-999999999' }, /partitions 0 to 3/],
  [{ partitions: '2-1' }, /lower number first/],
  [{ partitions: 'all' }, /such as 0,2,5-9/],
  [{ offset: '9007199254740993' }, /offset must be a whole number/],
  [{ since: 'yesterday' }, /since must be Unix time/],
  [{ cursor: 'AAAA' }, /cursor is not valid/],
  [{ order: 'live', until: 1 }, /has no end/],
  [{ pattern: '(?=a)' }, /not valid in RE2/],
  [{ cel: 'value.n >' }, /not valid at character 10/],
  [{ cel: 'price > 1' }, /Unknown variable: price; it can use key/],
  [{ cel: 'offset + 1' }, /gives int, not true or false/],
  [{ cel: 'key.matches("(")' }, /not valid in RE2/],
  [{ text: 'a'.repeat(2_001) }, /at most 2000 characters/],
])('scan: rejection %#', async (query, message) => {
  const response = await fetch(scanUrl(gateway, 'orders', query));
  expect([response.status, await response.text()]).toEqual([400, expect.stringMatching(message)]);
});
