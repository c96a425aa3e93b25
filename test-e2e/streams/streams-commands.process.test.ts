import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { streams, string, topic, tumbling } from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { envelopeOf, moldau } from '../support/command.ts';
import { sampled } from '../support/tier.ts';
import { until } from '../support/until.ts';

async function setUp(scheme: 'grpc' | 'kafka') {
  const cluster = await startCluster({
    topics: ['words', 'network-topology'].map((name) => ({ name, partitions: 1 })),
    settings: { 'group.initial.rebalance.delay.ms': 0 },
  });
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-streams-'));
  onTestFinished(() => cluster.close().finally(() => rmSync(data, { recursive: true })));
  const client = cluster.client();
  const producer = client.producer({ key: string(), value: string() });
  for (const name of ['words', 'words', 'network-topology']) await producer.send(name, { key: 'k', value: 'a' });
  const bootstrap = scheme === 'grpc' ? cluster.bootstrap.join() : `kafka://${cluster.kafka[0]}`;
  const run = (...argv: string[]) => moldau(['-b', bootstrap, 'streams', ...argv]);
  return {
    run,
    items: async (...argv: string[]) => envelopeOf(await run(...argv, '-o', 'json')).items,
    topics: async () => (await client.admin().listTopics()).filter((name) => name.startsWith('shop')),
    /** Starts an application, and waits until it has counted the two words. */
    async count(applicationId: string, store: string) {
      const builder = streams();
      const words = builder.stream(topic('words', string(), string()));
      words.groupBy((word) => word, string()).count({ store });
      const stateDirectory = path.join(data, applicationId);
      const app = await builder.run({ applicationId, client, stateDirectory, commitIntervalMs: 10 });
      onTestFinished(() => app.close());
      const total = async () => (await app.query(store, { key: 'a' })).entries[0]?.value;
      await until('the words are counted', async () => {
        const isIdle = app.tasks().filter(({ state, lag }) => state === 'running' && lag === 0).length === 2;
        return isIdle && (await total()) === 2n;
      });
      return app;
    },
    client,
  };
}

test.each(sampled(['grpc', 'kafka'] as const, 1))(
  'streams commands: list, describe and reset with %s',
  async (scheme) => {
    const { run, items, topics, count } = await setUp(scheme);
    const app = await count('shop', 'counts');
    await (await count('shop-eu', 'counts')).close();
    expect(await items('list')).toMatchObject([
      { applicationId: 'shop', state: 'Stable', instanceCount: 1 },
      { applicationId: 'shop-eu', state: 'Empty', instanceCount: 0, storeCount: 1 },
    ]);
    expect(await items('describe', 'shop')).toMatchObject([
      { topic: 'words', kind: 'source', lag: 0 },
      { topic: 'shop-counts-repartition', kind: 'repartition' },
      { topic: 'shop-counts-changelog', kind: 'changelog', store: 'counts', partitionCount: 1 },
      { topic: 'shop-topology', kind: 'manifest' },
    ]);
    expect(await run('reset', 'network', '-y')).toMatchObject({
      code: 1,
      err: expect.stringContaining('there is no application network'),
    });

    expect((await run('list')).out).toMatch(/^shop +Stable +1 +1 +\d+$/m);
    expect((await run('describe', 'shop')).out).toMatch(/^shop-counts-changelog +changelog +1 +- +counts +\S+$/m);

    const before = await topics();
    const running = await run('reset', 'shop', '-y');
    expect([running.code, running.err]).toEqual([1, expect.stringContaining('still runs, with 1 instance')]);
    await app.close();
    const named = expect.stringContaining('shop-counts-repartition, shop-counts-changelog, shop-topology');
    expect(await run('reset', 'shop')).toMatchObject({ code: 2, err: named });
    expect(await run('reset', 'shop', '--dry-run', '-y')).toMatchObject({ code: 0, err: named });
    expect(await topics()).toEqual(before);

    expect((await items('reset', 'shop', '-y')).map(({ kind }) => kind).join()).toBe(
      'group,repartition,changelog,manifest',
    );
    expect(await topics()).toEqual(before.filter((name) => name.startsWith('shop-eu-')));
    // With its old local state it would count on from 2.
    const again = await count('shop', 'counts');
    await again.close();
    await using restarted = await count('shop', 'counts');
    expect((await restarted.query('counts')).entries).toMatchObject([{ key: 'a', value: 2n }]);
  },
);

test('streams commands: describe shows event time and dropped records', async () => {
  const { run, items, client } = await setUp('grpc');
  const builder = streams();
  const words = builder.stream(topic('words', string(), string()));
  words.groupBy(String, string()).windowedBy(tumbling('1m')).count({ store: 'counts' });
  await using _app = await builder.run({ applicationId: 'shop', client, commitIntervalMs: 10, quietAfterMs: 50 });
  await until('time has begun', async () =>
    /^shop-counts-repartition .* \d{4}-\S+Z/m.test((await run('describe', 'shop')).out),
  );
  await client.producer({ value: string() }).send('words', { value: 'a', timestamp: Date.now() - 3_600_000 });
  const row = /^shop-counts-repartition .* \d{4}-\S+Z +late=1$/m;
  await until('the late record is shown', async () => row.test((await run('describe', 'shop')).out));
  expect((await items('describe', 'shop'))[1]).toMatchObject({ timeMs: expect.any(Number), dropped: { late: 1 } });
});

test('streams commands: describe shows that a table has missed deletions, after accept has let it go on', async () => {
  const { run, client } = await setUp('grpc');
  await client.admin().createTopics([{ name: 'rows', partitions: 1 }]);
  const producer = client.producer({ key: string(), value: string() });
  const add = async (key: string): Promise<void> => {
    await producer.send('rows', { key, value: key });
    const builder = streams();
    builder.table(topic('rows', string(), string()));
    await using app = await builder.run({ applicationId: 'table', client, commitIntervalMs: 10 });
    await expect.poll(async () => (await app.query('rows', { key })).entries, { timeout: 20_000 }).toHaveLength(1);
  };
  await add('a');
  await client.admin().deleteTopics(['rows']);
  await client.admin().createTopics([{ name: 'rows', partitions: 1 }]);
  expect((await run('accept', 'table', '-y')).err).toContain('lacks offsets of rows');
  await client.admin().alterGroupOffsets('table', [{ topic: 'rows', partition: 0, offset: 0n }]);
  expect(await run('accept', 'table')).toMatchObject({ code: 2 });
  expect(await run('accept', 'table', '-y')).toMatchObject({ code: 0, out: expect.stringMatching(/^rows +0 +0$/m) });
  await add('b');
  expect((await run('describe', 'table')).out).toMatch(/MISSED-DELETIONS\nrows .* \d{4}-\S+Z$/m);
});

test('streams commands: a reset names the state that its source cannot rebuild, and needs --accept-loss', async () => {
  const { run, topics, count, client } = await setUp('grpc');
  await (await count('shop', 'counts')).close();
  await client.admin().deleteRecords([{ topic: 'words', partition: 0, before: 1n }]);
  const before = await topics();
  const err = expect.stringMatching(/topic words has deleted its oldest records.* cannot rebuild counts/);
  expect(await run('reset', 'shop', '-y')).toMatchObject({ code: 3, err });
  expect(await topics()).toEqual(before);
  expect(await run('reset', 'shop', '-y', '--accept-loss')).toMatchObject({ code: 0, err });
  expect(await topics()).toEqual([]);
});

test('streams commands: a reset keeps the topics that no manifest lists, or two', async () => {
  const { run, topics, count, client } = await setUp('grpc');
  await (await count('shop', 'eu-counts')).close();
  await client.admin().createTopics([{ name: 'shop-us-counts-changelog' }, { name: 'shop-eu-topology' }]);
  await using manifests = client.consumer({ assignments: [{ topic: 'shop-topology', from: 'earliest' }] });
  for await (const { value } of manifests) {
    await client.producer().send('shop-eu-topology', { value });
    break;
  }
  const { code, err } = await run('reset', 'shop', '-y');
  const kept = ['shop-eu-counts-changelog', 'shop-eu-counts-repartition', 'shop-us-counts-changelog'];
  expect([code, err.match(/^\S+(?= stays)/gm)]).toEqual([4, kept]);
  expect(await topics()).toEqual([...kept, 'shop-eu-topology'].sort());
});

test('streams commands: a reset deletes the topics of a foreign-key join', async () => {
  const { run, topics, client } = await setUp('grpc');
  const builder = streams();
  const tableOf = (name: string) => builder.table(topic(name, string(), string()));
  tableOf('words').joinForeign(
    tableOf('network-topology'),
    (word) => word,
    (word) => word,
    { store: 'joined', value: string() },
  );
  await (await builder.run({ applicationId: 'shop', client })).close();
  expect(await topics()).toEqual(expect.arrayContaining(['shop-joined-subscriptions', 'shop-joined-responses']));
  expect((await run('reset', 'shop', '-y')).code).toBe(0);
  expect(await topics()).toEqual([]);
});
