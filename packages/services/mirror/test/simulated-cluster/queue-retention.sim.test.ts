import { Client, defineQueue, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { MirrorWorld, values } from './mirror-world.ts';

const CONFIGS = { 'queue.groups': 'q', 'queue.id.window.ms': '1000', 'retention.ms': '1000', 'segment.bytes': '4096' };

test('declared queue: a mirror goes on after the source has removed its last batch, and the distant job runs in the target', () =>
  MirrorWorld.run({ brokerConfig: () => ({ retentionCheckMs: 500 }) }, async (world) => {
    const { east, west } = world;
    const ran: string[] = [];
    const options = { group: 'q', value: string() };
    await east.admin.createTopics([{ name: 't', partitions: 1, configs: CONFIGS }]);
    await east.producer().send('t', { key: 'k', value: 'distant' }, { delay: '25s' });
    const producer = east.producer();
    const send = async (count: number): Promise<void> => {
      for (const key of values('k', count)) await producer.send('t', { key, value: 'x'.repeat(1000) });
    };
    await send(10);
    await world.link({ copiesQueues: true });
    const copier = world.copier();
    await world.expectEqual('t');
    copier.kill();
    await send(10);
    const worker = east.client.worker('t', options, ({ value }) => void ran.push(String(value)));
    await world.until('the source has removed the finished jobs', async () => (await east.read('t')).length <= 4);
    await worker.close();
    expect(await west.read('t')).toHaveLength(11);
    world.copier('second copier');
    await world.until('the copy has removed them', async () => (await west.read('t')).length <= 4);
    expect(await world.problems()).toBe('');
    await world.failOver(false);
    west.client.worker('t', options, ({ value }) => void ran.push(String(value)));
    await world.until('the distant job has run', () => ran.includes('distant'));
    expect(ran).toHaveLength(21);
  }));

test('declared queue: a client with a standby does not take a full queue for a closed source', () =>
  MirrorWorld.run({}, async ({ east, west, ports }) => {
    await east.admin.createTopics([{ name: 't', partitions: 1, configs: { ...CONFIGS, 'queue.max.bytes': '1' } }]);
    const producer = new Client(ports, { bootstrap: east.grpc, standby: west.grpc }).producer({ value: string() });
    await producer.send('t', { value: 'first' });
    await expect(producer.send('t', { value: 'second' })).rejects.toMatchObject({ code: 'QUEUE_FULL' });
  }));

test('declared queue: many retries keep their attempts in a failover', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1, configs: { 'queue.groups': 'q' } }]);
    const producer = east.producer();
    await Promise.all(values('k', 300).map((key) => producer.send('t', { key, value: 'job' })));
    const options = { group: 'q', concurrency: 50, backoff: { firstMs: 3_600_000, maxMs: 3_600_000 } };
    let starts = 0;
    const worker = east.client.worker('t', options, () => {
      if (++starts % 2 === 0) throw new Error('down');
    });
    await world.until('all jobs have started', () => starts === 300);
    await worker.close();
    const query = { group: 'q', topic: 't', limit: 200 };
    const { jobs } = await east.admin.listJobs(query);
    expect(jobs).toHaveLength(150);
    await world.link({ copiesQueues: true });
    world.copier();
    await world.sleep(5_000);
    await world.failOver(false);
    expect((await west.admin.listJobs(query)).jobs).toEqual(jobs);
  }));

test('declared queue: requests expire across a failover, and their caller goes on in the standby', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west, ports } = world;
    const declared = defineQueue('t', { value: string(), result: string() });
    const queue = new Client(ports, { bootstrap: east.grpc, standby: west.grpc }).queue(declared);
    await east.client.ensureQueue(declared);
    await expect(queue.request('late', { timeout: '1s' })).rejects.toMatchObject({ code: 'TIMED_OUT' });
    const interrupted = queue.request('interrupted', { timeout: '1h' }).catch((error: unknown) => error);
    await world.link({ copiesQueues: true });
    world.copier();
    await world.sleep(3_000);
    await world.failOver(false);
    const ran: string[] = [];
    west.client.worker(declared, {}, ({ value }) => `${ran.push(value)}`);
    await queue.send('plain');
    expect(await interrupted).toMatchObject({ code: 'OUTCOME_UNKNOWN' });
    expect(await queue.request('next')).toBe('3');
    expect(ran).toEqual(['interrupted', 'plain', 'next']);
    expect(await queue.job('@0:0')).toMatchObject({ state: 'expired' });
  }));
