import { PureAbortController } from '@moldau/base';
import { expect } from 'vitest';
import { json, partitionOfKey, string, type Table, type TableEvent } from '../../src/index.ts';
import { type App, type KeyScene, keySceneTests } from '../support/key-scene.ts';
import { codeOf } from '../support/outcomes.ts';

const test = keySceneTests(96);
const TEXTS = { key: string(), value: string() };

type Event = TableEvent<string, string>;

/** Writes records such as `a=1`. `a` alone is a tombstone. */
async function write(scene: KeyScene, records: string): Promise<void> {
  const producer = scene.operator.producer(TEXTS);
  const pairs = records.split(' ').map((record) => record.split('='));
  await Promise.all(pairs.map(([key, value = null]) => producer.send(scene.name, { key, value })));
}

function rowsOf(table: Table<string, string>): string {
  return table
    .entries()
    .map(([key, { value }]) => `${key}=${value}`)
    .sort()
    .join(' ');
}

function textOf(event: Event): string {
  if (event.type === 'snapshot-end') return '|';
  return event.type === 'set' ? `${event.key}=${event.row.value}` : event.key;
}

/** Closes the table, and returns what its watcher has got. */
function watched(table: Table<string, string>, snapshot = false): () => Promise<string> {
  const events = Array.fromAsync(table.watch({ snapshot }), textOf);
  return async () => {
    await table.caughtUp();
    await table.caughtUp();
    await table.close();
    return (await events).join(' ');
  };
}

/** Keeps records from a client while the work runs. */
async function whileCutOff({ wire }: App, work: () => Promise<unknown>): Promise<void> {
  wire.onResponse = (method, response) => (method === 'Fetch' ? undefined : response);
  await work();
  wire.onResponse = (_, response) => response;
}

for (const protocol of ['gRPC', 'Kafka'] as const) {
  test(`table: it has the last committed value of each key, and reads its writes (${protocol})`, async (scene) => {
    const topic = await scene.topic({ partitions: 3 });
    await write(scene, 'a=1 b=1 c=1 a=2 b');
    await scene.operator.producer().send(topic, { value: 'no key' });
    const { client } = await scene.app(protocol);
    const table = await client.table(topic);
    expect([rowsOf(table), table.size, table.get('b')]).toEqual(['a=2 c=1', 2, null]);
    const sent = await client.producer().send(topic, { key: 'd', value: '1' });
    await table.caughtUp({ to: sent });
    expect(table.get('d')).toMatchObject({ ...sent, value: '1' });

    const waiting: Promise<string>[] = [];
    const aborted = scene.operator.producer({ transactionalId: scene.name }).transaction(async (transaction) => {
      await transaction.send(topic, { key: 'a', value: 'aborted' });
      await write(scene, 'a=3 c');
      waiting.push(table.caughtUp().then(() => rowsOf(table)));
      expect(await codeOf(table.caughtUp({ timeoutMs: 200 }))).toBe('TIMED_OUT');
      throw new Error('no');
    });
    await expect(aborted).rejects.toThrow(/^no$/);
    expect(await Promise.all(waiting)).toEqual(['a=3 d=1']);
    await client.close();
    expect(() => table.get('a')).toThrow('closed');
  });

  test(`table: it drops the rows of a topic that was created again (${protocol})`, async (scene) => {
    const topic = await scene.topic({});
    await write(scene, 'a=1 b=1');
    const table = await (await scene.app(protocol)).client.table(topic);
    const events = watched(table);
    await scene.deleteTopic();
    await scene.topic({});
    await write(scene, 'a=2 c=1');
    await table.caughtUp();
    expect([rowsOf(table), await events()]).toEqual(['a=2 c=1', expect.stringMatching(/^(a=2 c=1 b|a b a=2 c=1)$/)]);
  });
}

test('table: an append takes the version of a row, also after conflicts and a change of the leader', async (scene) => {
  const topic = await scene.topic({ keyIndex: 'last' });
  const { client } = await scene.app();
  const [keys, table] = [client.keys(topic), await client.table(topic)];
  for (const value of 'abc') {
    const appended = await keys.append('k', ['old', value], { ifVersion: table.get('k')?.version ?? null });
    expect(await codeOf(keys.append('k', ['x'], { ifVersion: null }))).toBe('CONFLICT');
    await table.caughtUp();
    expect(table.get('k')).toMatchObject({ ...appended, value });
    if (value === 'a') await scene.replaceLeader();
  }
});

test('table: a watcher gets the snapshot, its end, and each later change', async (scene) => {
  const table = await scene.operator.table(await scene.topic({}));
  await write(scene, 'a=1 b=1');
  await table.caughtUp();
  const signal = new PureAbortController();
  const [unread, aborted] = [table.watch({ snapshot: true }), codeOf(Array.fromAsync(table.watch({ signal })))];
  await write(scene, 'a=2 a=3 unknown b');
  await table.caughtUp();
  signal.abort();
  const events: string[] = [];
  for await (const event of unread) if (events.push(textOf(event)) === 6) break;
  expect([events.join(' '), await aborted]).toEqual(['a=1 b=1 | a=2 a=3 b', 'ABORTED']);
});

test('table: it drops a row whose tombstone compaction has removed unread', async (scene) => {
  const small = { 'segment.ms': '100', 'delete.retention.ms': '0', 'min.cleanable.dirty.ratio': '0' };
  const topic = await scene.topic({ configs: { 'cleanup.policy': 'compact', ...small } });
  await write(scene, 'a=1 b=1 c=1');
  const app = await scene.app();
  const table = await app.client.table(topic);
  const events = watched(table);
  const keysInLog = async (): Promise<string> => {
    const consumer = scene.operator.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end' });
    return (await Array.fromAsync(consumer, ({ key }) => key)).join('');
  };
  await whileCutOff(app, async () => {
    await write(scene, 'a');
    await scene.until(async () => {
      await scene.wait(1_000);
      await write(scene, 'b=2');
      return !(await keysInLog()).includes('a');
    });
  });
  await table.caughtUp();
  expect([rowsOf(table), await events()]).toEqual(['b=2 c=1', 'b=2 a']);
  expect(app.warnings).toContainEqual(expect.stringMatching(/^store.reloading: .*dropped tombstones/));
});

test('table: it follows added partitions, and a key that has moved keeps its later record', async (scene) => {
  const topic = await scene.topic({});
  const [one, two] = [...'abcdefgh'].filter((key) => partitionOfKey(string().encode(key), 2) === 1);
  await write(scene, `${one}=1 ${two}=1`);
  const table = await (await scene.app()).client.table(topic);
  await scene.admin.createPartitions([{ name: scene.name, partitions: 2 }]);
  const producer = (await scene.app()).client.producer();
  await scene.wait(500);
  await producer.send(topic, { key: one, value: '2', partition: 1 });
  await producer.send(topic, { key: two, value: null, partition: 1 });
  await table.caughtUp();
  expect(rowsOf(table)).toBe(`${one}=2`);
});

test('table: once it is full, or its topic is gone, it throws instead of answering', async (scene) => {
  const topic = await scene.topic({});
  await write(scene, 'a=1 b=1 a=2 a=3');
  const { client } = await scene.app();
  expect(await codeOf(client.table(topic, { bytesMax: 500 }))).toBe('TABLE_FULL');
  const [small, large] = [await client.table(topic, { bytesMax: 1_000 }), await client.table(topic)];
  const ends = [small, large].map((table) => codeOf(Array.fromAsync(table.watch())));
  await write(scene, 'c=1');
  expect([await ends[0], await codeOf(small.caughtUp())]).toEqual(['TABLE_FULL', 'TABLE_FULL']);
  for (const use of [() => small.get('a'), () => small.size, () => small.entries(), () => small.watch()])
    expect(use).toThrow('raise bytesMax');
  await scene.deleteTopic();
  expect(await ends[1]).toBe('UNKNOWN_TOPIC_OR_PARTITION');
  expect(() => large.get('a')).toThrow('does not exist');
  expect(await codeOf(client.table(topic))).toBe('UNKNOWN_TOPIC_OR_PARTITION');
});

test('table: only the last record of a key must be readable, and a skipped one removes its row', async (scene) => {
  await scene.topic({});
  await write(scene, 'a=bad a=1');
  const { client, warnings } = await scene.app();
  const codecs = { key: string(), value: json<number>() };
  const strict = await client.table(scene.name, codecs);
  const lenient = await client.table(scene.name, { ...codecs, onBadRecord: 'skip' });
  expect(strict.get('a')?.value).toBe(1);
  await write(scene, 'a=bad');
  await lenient.caughtUp();
  expect([await codeOf(strict.caughtUp()), lenient.get('a')]).toEqual(['BAD_RECORD', null]);
  expect(warnings).toEqual([expect.stringContaining('table.records_skipped')]);
});
