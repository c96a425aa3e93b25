import { Client, string } from '@moldau/client';
import { expect, test, vi } from 'vitest';
import { ForkWorld } from '../backups/forks/fork-world.ts';
import { RECORDS, RestoreWorld } from '../backups/restore/restore-world.ts';
import { numbered, type TieredWorld } from '../support/tiered-world.ts';

const QUEUE = { 'queue.groups': 'q', 'queue.id.window.ms': '1000' };

/** Runs a worker of the queue until it has got so many jobs, and then `moreMs` longer. Returns their offsets. */
async function work(world: TieredWorld, count: number, moreMs = 0): Promise<number[]> {
  const offsets: number[] = [];
  const client = new Client(world.client, { bootstrap: [`broker-${world.leaderId}:19100`] });
  const worker = client.worker('t', { group: 'q', value: string() }, ({ offset }) => void offsets.push(Number(offset)));
  await world.until(() => offsets.length >= count);
  await world.run(moreMs);
  await world.settle(worker.close());
  return offsets;
}

test('tiered queue: the disks evict its jobs, and the bucket keeps them, also in a fork and after an undelete', async () => {
  const world = await ForkWorld.newest('tiered queue');
  await world.configure({ ...QUEUE, 'retention.ms': '1000' });
  await world.write(numbered(10));
  await work(world, 10);
  await world.write(numbered(30));
  await world.evicted();
  await world.restart(world.leaderId);
  await world.run(2000);
  expect(world.led.history.startOffset).toBe(10);
  expect([1, 2, 3].map((id) => world.broker(id).replica(world.topicId, 0)?.log.sizeBytes)).toEqual([0, 0, 0]);
  await world.configure({ 'queue.max.bytes': '5000' });
  await expect(world.write(['k=v'])).rejects.toThrow('queue is full');
  const untiered = { 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' };
  await expect(world.configure(untiered)).rejects.toThrow('only in the bucket');

  expect((await world.fork()).warnings.join()).toMatch(/no retention.*do not read it: q/);
  await world.delete('t');
  await world.settle(world.admin.undeleteTopic({ name: 't', configs: { 'retention.ms': '1000' } }));
  await world.turnTo('t');
  await world.run(2000);
  expect(Math.min(...(await work(world, 30)))).toBe(10);
  await world.until(() => world.led.history.startOffset === 40);

  await world.turnTo('f');
  expect(await world.pairs('f')).toHaveLength(30);
  expect(world.led.config.queueGroups).toEqual([]);
  await world.settle(world.admin.alterConfigs([{ type: 'topic', name: 'f', setting: 'retention.ms', value: '1000' }]));
  await world.until(() => world.led.history.startOffset === world.led.log.endOffset);
});

test('tiered queue: retention by size keeps its jobs through a restore, until they are done', async () => {
  const old = await RestoreWorld.original('queue');
  await old.configure({ ...QUEUE, 'retention.bytes': '0' });
  await old.run(2000);
  await old.point();
  old.destroy();
  const fresh = await RestoreWorld.empty('queue-fresh', { beside: old });
  await fresh.restore(old);
  const admin = new Client(fresh.client, { bootstrap: ['broker-1:19100'] }).admin();
  await fresh.settle(admin.createTopics([{ name: 'dlq.q', replicationFactor: 1 }]));
  await fresh.run(2000);
  expect(await work(fresh, RECORDS.length)).toHaveLength(RECORDS.length);
  await fresh.until(() => fresh.led.history.startOffset === RECORDS.length);
});

/** Returns a queue whose first job waits for a minute. That job and 30 finished ones are only in the bucket. */
async function withDistantJob(seed: string): Promise<{ world: ForkWorld; client: Client }> {
  const world = await ForkWorld.newest(seed);
  await world.configure({ ...QUEUE, 'retention.ms': '1000' });
  const client = new Client(world.client, { bootstrap: ['broker-1:19100'] });
  await world.settle(client.producer({ value: string() }).send('t', { value: 'distant' }, { delay: '1m' }));
  await world.write(numbered(30));
  await work(world, 30);
  await world.evicted();
  return { world, client };
}

test.for([{ kind: 'unavailable' }, { kind: 'slow', delayMs: 20_000 }] as const)(
  'tiered queue: a due job in a bucket that is $kind does not hold up newer jobs',
  async (fault) => {
    const { world, client } = await withDistantJob(fault.kind);
    await world.settle(client.admin().runJob({ group: 'q', topic: 't', id: '@0:0' }));
    world.bucket.inject({ ...fault, keyPart: 'objects/' });
    await world.restart(world.leaderId);
    const ran: number[] = [];
    await world.settle(client.worker('t', { group: 'q' }, ({ offset }) => void ran.push(Number(offset))).ready);
    await world.write(['k=new']);
    await world.run(3000);
    expect(ran).toEqual([31]);
    world.bucket.heal();
    await world.until(() => ran.includes(0));
  },
);

test('tiered queue: a job that keeps many finished ones in the bucket is a problem, but does not fill the queue', async () => {
  const { world } = await withDistantJob('held');
  await world.configure({ 'queue.max.bytes': '200' });
  await world.run(2000);
  expect(world.broker(world.leaderId).share.problems()).toMatchObject([
    { kind: 'queue-holding', cause: expect.stringContaining('not finished offset 0') },
  ]);
  await world.write(['k=v']);
});

test('tiered queue: a reset of its offsets saves jobs that expire before the next check of retention', async () => {
  const world = await ForkWorld.newest('reset');
  await world.configure(QUEUE);
  await world.settle(world.admin.declareQueue({ name: 'q', topic: 't', fateWindowMs: 1000 }));
  await world.write(numbered(10));
  await work(world, 10);
  await world.until(() => world.led.log.finishedEnd === 10);
  const { share } = world.broker(world.leaderId);
  // Checks are minutes apart by default, and rounds of uploads only seconds.
  vi.spyOn(share.storage, 'applyRetention').mockReturnValue();
  await world.settle(share.states.reset('q', [{ topicId: world.topicId, partition: 0, startOffset: 0 }]));
  await world.configure({ 'retention.ms': '1000' });
  await world.run(4000);
  expect(world.led.history.startOffset).toBe(0);
});

test('tiered queue: a cancellation by id does not download the finished jobs between distant ones', async () => {
  const { world, client } = await withDistantJob('search');
  const producer = client.producer({ value: string() });
  await world.settle(Promise.all(numbered(300).map((value) => producer.send('t', { value }))));
  await world.write(numbered(30));
  await world.settle(producer.send('t', { value: 'later', headers: { '__job.id': 'a' } }, { delay: '1h' }));
  await work(world, 330);
  await world.evicted();
  const reads = vi.spyOn(world.led.history, 'read');
  await world.settle(client.admin().cancelJob({ group: 'q', topic: 't', id: 'a' }));
  expect(reads.mock.calls.map(([from]) => from).filter((from) => from > 100 && from < 361)).toEqual([]);
  const { jobs } = await world.settle(client.admin().listJobs({ group: 'q', topic: 't' }));
  expect(jobs).toHaveLength(1);
});

test.each(['evicted', 'undeleted'])(
  'tiered queue: jobs that replace finished ones in an unclean election run, although they are %s first',
  async (kind) => {
    const world = new ForkWorld('replaced', {});
    await world.begin({ 'retention.ms': '-1', 'min.insync.replicas': '1', 'segment.bytes': '4096' }, [[1, 2]]);
    await world.configure({ ...QUEUE, 'remote.storage.enable': 'true' });
    await world.write(numbered(3));
    await work(world, 3);
    await world.uploaded();
    await world.lose(2);
    world.bucket.inject({ kind: 'denied', client: 'broker-1', keyPart: 'objects' });
    await world.write(numbered(4, 'lost'));
    await work(world, 4);
    await world.failOverUncleanly(2);
    await world.served();
    world.bucket.heal();
    await world.startBroker(1);
    await world.write(numbered(10, 'new'));
    await world.until(() => world.led.isr.length === 2);
    await world.moveLeader(1);
    await world.write(numbered(10, 'newer'));
    if (kind === 'evicted') {
      await world.configure({ 'local.retention.ms': '1' });
      await world.evicted();
    } else {
      await world.delete('t');
      await world.settle(world.admin.undeleteTopic({ name: 't' }));
      await world.turnTo('t');
    }
    const offsets = await work(world, 16, 2000);
    expect(offsets.sort((left, right) => left - right)).toEqual(Array.from({ length: 20 }, (_, index) => 3 + index));
  },
);

test('tiered queue: a new leader without a manifest delivers the jobs on its disk', async () => {
  const world = new ForkWorld('no manifest', {});
  await world.begin({ 'retention.ms': '-1', 'segment.bytes': '4096' });
  await world.configure({ ...QUEUE, 'remote.storage.enable': 'true', 'local.retention.ms': '20000' });
  await world.write(numbered(3));
  await work(world, 3);
  await world.run(20_000);
  await world.evicted();
  await world.write(numbered(2));
  const setting = { type: 'topic', setting: 'min.insync.replicas', value: '1' } as const;
  const changes = ['t', '__share_group_state'].map((name) => ({ ...setting, name }));
  await world.settle(world.admin.alterConfigs(changes, { force: true }));
  for (const id of [world.leaderId, (world.leaderId % 3) + 1]) await world.lose(id);
  await world.served();
  expect((await work(world, 2)).sort()).toEqual([3, 4]);
  expect(world.led.history.startOffset).toBeUndefined();
});
