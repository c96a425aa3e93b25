import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Client, createClient, type Message, string } from '@moldau/client';
import { streams, topic } from '@moldau/streams';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { jsonOf, runCommand } from './run-command.ts';

const PATIENT = { timeout: 30_000 };
const TEXT = { key: string(), value: string() };

let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster();
  client = cluster.client();
});
afterAll(() => cluster.close());

const moldau = (line: string) =>
  runCommand(['-b', cluster.bootstrap.join(), 'dead-letter', ...line.split(' ')], {}, createClient);
const listed = async (line: string) => jsonOf((await moldau(`list ${line} -o json`)).out).items;
const untilListed = (name: string, count: number) => expect.poll(() => listed(name), PATIENT).toHaveLength(count);
const send = (name: string, value: string, more = {}) => client.producer(TEXT).send(name, { key: 'k', value, ...more });
const create = (name: string, configs = {}) => cluster.createTopic(name, { partitions: 1, configs });

async function retentionOf(name: string): Promise<string | undefined> {
  const [configs] = await client.admin().describeConfigs([{ type: 'topic', name }]);
  return configs?.entries.find((entry) => entry.name === 'retention.ms')?.value;
}

async function recordsIn(name: string): Promise<Message<string, string>[]> {
  await using consumer = client.consumer({ assignments: [{ topic: name, from: 'earliest' }], until: 'end', ...TEXT });
  const records: Message<string, string>[] = [];
  for await (const record of consumer) records.push(record);
  return records;
}

/** Runs a group until the test ends. Its handler throws while `isDown`. */
function reader(group: string, name: string, deadLetterTopic?: string) {
  const consumer = client.consumer({ group, topics: [name], autoCommitIntervalMs: 1_000, ...TEXT });
  const handled: Message<string, string>[] = [];
  const state = { isDown: deadLetterTopic !== undefined, handled, values: () => handled.map(({ value }) => value) };
  const handle = (message: Message<string, string>): void => {
    if (state.isDown) throw new Error('no box');
    handled.push(message);
  };
  const ended = consumer.run(handle, deadLetterTopic === undefined ? {} : { deadLetterTopic }).catch((error) => error);
  onTestFinished(() => consumer.close());
  return Object.assign(state, { ended, consumer });
}

async function start(
  builder: ReturnType<typeof streams>,
  options: { applicationId: string; deadLetterTopic?: string },
) {
  const stateDirectory = mkdtempSync(join(tmpdir(), 'moldau-letters-'));
  const app = await builder.run({ ...options, client, stateDirectory });
  onTestFinished(async () => {
    await Promise.allSettled([app.close()]);
    rmSync(stateDirectory, { recursive: true });
  });
  return app;
}

test('dead-letter: the letter of a consumer returns to its group alone, as it was sent, and is deleted', async () => {
  await create('orders');
  const [billing, shipping] = [reader('billing', 'orders'), reader('shipping', 'orders', 'dlq.shipping')];
  await send('orders', 'tea', { headers: { trace: 'a' }, timestamp: Date.now() - 60_000 });
  await untilListed('dlq.shipping', 1);
  await expect.poll(billing.values, PATIENT).toEqual(['tea']);
  expect(await retentionOf('dlq.shipping')).toBe('-1');
  shipping.isDown = false;
  expect(await moldau('resend dlq.shipping -y')).toMatchObject({ code: 0, err: 'sent 1 letter back\n' });
  await send('orders', 'cake');
  for (const group of [billing, shipping, reader('later', 'orders')])
    await expect.poll(group.values, PATIENT).toEqual(['tea', 'cake']);
  const { headers, timestamp } = billing.handled[0] ?? {};
  expect(shipping.handled[0]).toMatchObject({ offset: 1n, headers, timestamp });
  expect(await listed('dlq.shipping --all')).toEqual([]);
  expect(await billing.consumer.committed()).toMatchObject([{ metadata: '' }]);

  await create('copies');
  for (const record of await recordsIn('orders')) await send('copies', record.value ?? '', { headers: record.headers });
  await expect.poll(reader('archive', 'copies').values, PATIENT).toEqual(['tea', 'tea', 'cake']);
});

test('dead-letter: a group that would get the letter too stops a resend, unless --to names the topic', async () => {
  await create('shared');
  const [billing, shipping] = [reader('billing-2', 'shared'), reader('shipping-2', 'shared', 'dlq.shared')];
  await client.admin().alterGroupOffsets('java', [{ topic: 'shared', partition: 0, offset: 0n }]);
  await send('shared', 'tea');
  await untilListed('dlq.shared', 1);
  shipping.isDown = false;
  expect(await moldau('resend dlq.shared -y')).toMatchObject({
    code: 2,
    err: expect.stringContaining('would also go to: consumer group java. '),
  });
  expect(await recordsIn('shared')).toHaveLength(1);
  expect(await moldau('resend dlq.shared -y --to shared')).toMatchObject({
    code: 0,
    err: expect.stringContaining('also go to: consumer group java\n'),
  });
  await send('shared', 'cake');
  for (const group of [billing, shipping]) await expect.poll(group.values, PATIENT).toEqual(['tea', 'cake']);
});

test('dead-letter: a letter does not replace a newer value of a compacted topic, unless --to names it', async () => {
  await create('prices', { 'cleanup.policy': 'compact' });
  const [cache, shop] = [reader('cache', 'prices'), reader('shop', 'prices', 'dlq.prices')];
  await send('prices', '1');
  await untilListed('dlq.prices', 1);
  shop.isDown = false;
  await send('prices', '2');
  expect(await moldau('resend dlq.prices -y')).toMatchObject({ code: 2, err: expect.stringContaining('is compacted') });
  expect((await moldau('resend dlq.prices -y --to prices')).code).toBe(0);
  await expect.poll(cache.values, PATIENT).toEqual(['1', '2', '1']);
});

test('dead-letter: the letter of a group that is gone stays, until --to-group names another', async () => {
  await create('renamed');
  await create('dlq.renamed');
  await send('dlq.renamed', 'tea', { headers: { '__dlq.errors.topic': 'renamed', '__dlq.errors.group': 'old' } });
  const successor = reader('new', 'renamed');
  await send('renamed', 'cake');
  await expect.poll(successor.values, PATIENT).toEqual(['cake']);
  expect(await moldau('resend dlq.renamed -y')).toMatchObject({
    code: 2,
    err: expect.stringContaining('group old does not read renamed'),
  });
  expect((await moldau('resend dlq.renamed -y --to renamed')).code).toBe(2);
  expect((await moldau('resend dlq.renamed -y --to-group new')).code).toBe(0);
  await expect.poll(successor.values, PATIENT).toEqual(['cake', 'tea']);
});

test.each(['source', 'repartition'])(
  'dead-letter: the letter of a stream application returns to it alone, from a %s topic',
  async (kind) => {
    await create(kind);
    const payments = topic(kind, string(), string());
    const [booked, audited]: [unknown[], unknown[]] = [[], []];
    let isDown = true;
    const [ledger, audit, lookup] = [streams(), streams(), streams()];
    const read = ledger.stream(payments);
    (kind === 'source' ? read : read.repartition()).foreach((value) => {
      if (isDown) throw new Error('unknown currency');
      booked.push(value);
    });
    audit.stream(payments).foreach((value) => void audited.push(value));
    await start(ledger, { applicationId: `ledger-${kind}`, deadLetterTopic: `dlq.${kind}` });
    await start(audit, { applicationId: `audit-${kind}` });
    await send(kind, '5 CZK');
    await untilListed(`dlq.${kind}`, 1);
    expect(await listed(`dlq.${kind}`)).toMatchObject([{ group: `ledger-${kind}`, error: 'Error: unknown currency' }]);
    expect(await retentionOf(`dlq.${kind}`)).toBe('-1');
    isDown = false;
    await send(kind, '6 EUR');
    await expect.poll(() => booked, PATIENT).toEqual(['6 EUR']);
    expect(await moldau(`resend dlq.${kind} -y`)).toMatchObject({ code: 0 });
    await send(kind, '7 USD', { key: 'last' });
    await expect.poll(() => booked.toSorted(), PATIENT).toEqual(['5 CZK', '6 EUR', '7 USD']);
    await expect.poll(() => audited, PATIENT).toEqual(['5 CZK', '6 EUR', '7 USD']);

    const found: unknown[] = [];
    await create(`asks-${kind}`);
    lookup
      .stream(topic(`asks-${kind}`, string(), string()))
      .joinGlobal(
        lookup.globalTable(payments),
        (_value, key) => key,
        (_ask, latest) => latest,
      )
      .foreach((value) => void found.push(value));
    await start(lookup, { applicationId: `lookup-${kind}` });
    await send(`asks-${kind}`, '?');
    await expect.poll(() => found, PATIENT).toEqual(['6 EUR']);
  },
);

test('dead-letter: letters with the headers of Kafka Connect and Kafka Streams are listed, resent and discarded', async () => {
  for (const name of ['formats', 'dlq.formats']) await create(name);
  const timestamp = Date.now() - 60_000;
  const letter = (value: string, prefix: string, facts: Record<string, string>) => {
    const headers = Object.fromEntries(Object.entries(facts).map(([name, text]) => [`${prefix}.${name}`, text]));
    return send('dlq.formats', value, { timestamp, headers });
  };
  const place = { topic: 'formats', partition: '0', offset: '7' };
  const ofConnect = { 'exception.class.name': 'DataError', 'exception.message': 'no JSON' };
  await letter('sink', '__connect.errors', { ...place, ...ofConnect, 'connector.name': 'sql' });
  await letter('stream', '__streams.errors', { ...place, exception: 'RangeError', message: 'too much' });
  await letter('source', '__connect.errors', { ...ofConnect, 'connector.name': 'files' });
  expect(await listed('dlq.formats')).toMatchObject([
    { origin: 'formats/0@7', group: 'connect-sql', error: 'DataError: no JSON' },
    { origin: 'formats/0@7', group: '', error: 'RangeError: too much' },
    { origin: '', group: 'connect-files' },
  ]);
  expect(await moldau('resend dlq.formats -y')).toMatchObject({ code: 2, err: expect.stringContaining('no topic') });
  expect((await moldau('discard dlq.formats -y -g connect-files')).code).toBe(0);
  const [sink, app] = [reader('connect-sql', 'formats'), reader('app', 'formats')];
  await send('formats', 'first');
  for (const group of [sink, app]) await expect.poll(group.values, PATIENT).toEqual(['first']);
  expect((await moldau('resend dlq.formats -y -g connect-sql')).code).toBe(0);
  expect(await moldau('resend dlq.formats -y')).toMatchObject({
    code: 2,
    err: expect.stringContaining('name no group'),
  });
  expect((await moldau('resend dlq.formats -y --to-group app')).code).toBe(0);
  await expect.poll(() => app.handled.slice(1), PATIENT).toMatchObject([{ value: 'stream', timestamp, headers: [] }]);
  await expect.poll(sink.values, PATIENT).toEqual(['first', 'sink']);
  expect(await listed('dlq.formats --all')).toEqual([]);
});

test('dead-letter: writers stop at a full topic until letters are deleted, unless it has a retention of its own', async () => {
  for (const name of ['flood', 'dlq.flood']) await create(name);
  await using producer = client.producer(TEXT);
  for (let count = 0; count < 100_000; count++)
    while (!producer.enqueue('dlq.flood', { value: '' })) await producer.ready();
  await producer.flush();
  await send('flood', 'tea');
  const full = { code: 'POLICY_VIOLATION', message: expect.stringContaining('dlq.flood is full') };
  const stopped = reader('flooding', 'flood', 'dlq.flood');
  expect(await stopped.ended).toMatchObject(full);
  await stopped.consumer.close();
  expect(await retentionOf('dlq.flood')).toBe('-1');
  const builder = streams();
  builder.stream(topic('flood', string(), string())).foreach(() => {
    throw new Error('down');
  });
  const app = await start(builder, { applicationId: 'flooder', deadLetterTopic: 'dlq.flood' });
  await expect(app.closed).rejects.toMatchObject(full);

  const setRetention = async (value: string) => {
    await client.admin().alterConfigs([{ type: 'topic', name: 'dlq.flood', setting: 'retention.ms', value }]);
    await expect.poll(() => retentionOf('dlq.flood')).toBe(value);
  };
  await setRetention('86400000');
  reader('expiring', 'flood', 'dlq.flood');
  await untilListed('dlq.flood -O 100000', 1);
  expect(await retentionOf('dlq.flood')).toBe('86400000');
  await setRetention('-1');
  await client.admin().deleteRecords([{ topic: 'dlq.flood', partition: 0, before: 100_001n }]);
  reader('flooding', 'flood', 'dlq.flood');
  await expect.poll(() => listed('dlq.flood'), PATIENT).toMatchObject([{ group: 'flooding', origin: 'flood/0@0' }]);
});
