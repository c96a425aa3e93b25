import { string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { offsetKey } from '../../src/storage/offset-store.ts';
import { logRecord } from '../../src/storage/topic-log.ts';
import { TestWorker } from './rig.ts';

const connector = (revision: number, topic: string): string =>
  `{"revision":${revision},"state":"STOPPED","config":{"name":"n","connector.class":"Numbers","topic":"${topic}"},"type":"source","taskCount":1,"isExactlyOnce":true,"epoch":4,"restarts":{},"zombies":[{"epoch":1,"taskCount":2}]}`;

/** Records of format 1. They must stay readable. */
const SAMPLE = [
  ['configs', '["connector","n","k1"]', connector(5, 'winner')],
  ['configs', '["connector","n","k2"]', connector(5, 'loser')],
  ['configs', '["connector","n","k3"]', connector(4, 'late')],
  ['offsets', '["n",{"part":0}]', '{"next":7}'],
  ['offsets', '["n",{"part":1}]', '{"next":1}'],
  ['offsets', '["n",{"part":1}]', null],
  ['status', '["topic","n","winner"]', '{"sinceMs":1798000000000}'],
  ['status', '["logger","root"]', '{"level":"error"}'],
  [
    'status',
    '["task","n",0,"w1"]',
    '{"connector":"n","task":0,"run":1,"state":"RUNNING","worker":"w1","address":"gone:8083"}',
  ],
] as const;

const topics = ['configs', 'offsets', 'status'].map((name) => ({
  name: `old-${name}`,
  partitions: 1,
  configs: { 'cleanup.policy': 'compact' },
}));

test('worker topics: a worker opens format 1, deletes what no longer counts, and stops at a later format', async () => {
  await using cluster = await startCluster({ topics });
  const client = cluster.client();
  const producer = client.producer({ key: string(), value: string() });
  for (const [topic, key, value] of SAMPLE)
    await producer.send(`old-${topic}`, { key, value, headers: { 'moldau.connect.format': '1' } });
  await producer.send('old-offsets', { key: 'typed by hand', value: '{' });
  await using rig = await TestWorker.start(cluster.bootstrap, { groupId: 'old' });
  expect(await rig.get('/connectors/n/config')).toMatchObject({ topic: 'winner' });
  expect(await rig.get('/connectors/n/offsets')).toEqual({
    offsets: [{ partition: { part: 0 }, offset: { next: 7 } }],
  });
  expect(await rig.get('/connectors/n/topics')).toEqual({ n: { topics: ['winner'] } });
  expect(await rig.get('/admin/loggers/root')).toEqual({ level: 'INFO', last_modified: null });

  await rig.call('PUT', '/connectors/n/pause');
  const live = new Map<string | null, string | null>();
  for await (const { key, value, offset } of client.consumer({
    assignments: [{ topic: 'old-configs', from: 'earliest' }],
    key: string(),
    value: string(),
  })) {
    live.set(key, value);
    if (offset === 6n) break;
  }
  expect([...live.values()]).toEqual([null, null, null, expect.stringContaining('"revision":6,"state":"PAUSED"')]);

  await producer.send('old-configs', { key: '[]', value: '{}', headers: { 'moldau.connect.format': '3' } });
  await expect(rig.worker.closed).rejects.toThrow('upgrade this worker');
});

test('worker topics: one that is not compacted is rejected', async () => {
  await using cluster = await startCluster({ topics: [{ name: 'moldau-connect-offsets', partitions: 1 }] });
  await expect(TestWorker.start(cluster.bootstrap)).rejects.toThrow(
    'must have one partition and cleanup.policy=compact',
  );
});

test('worker topics: a read of offsets waits for an open transaction, which hides a later commit', async () => {
  await using cluster = await startCluster();
  await using rig = await TestWorker.start(cluster.bootstrap, { groupId: 'g' });
  const config = { 'connector.class': 'Numbers', topic: 't' };
  await rig.call('POST', '/connectors', { name: 'n', config, initial_state: 'STOPPED' });
  const client = cluster.client();
  const { reading } = await client.producer({ transactionalId: 'other' }).transaction(async (open) => {
    await open.send('g-offsets', logRecord(offsetKey('other', {}), { next: 1 }));
    await client.producer().send('g-offsets', logRecord(offsetKey('n', {}), { next: 7 }));
    const started = rig.get('/connectors/n/offsets');
    // A read that does not wait ends within these.
    for (let request = 0; request < 5; request++) await rig.get('/connectors');
    return { reading: started };
  });
  expect(await reading).toEqual({ offsets: [{ partition: {}, offset: { next: 7 } }] });
});
