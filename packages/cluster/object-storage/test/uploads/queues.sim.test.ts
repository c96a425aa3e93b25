import { Client, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { ForkWorld } from '../backups/forks/fork-world.ts';
import { RECORDS, RestoreWorld } from '../backups/restore/restore-world.ts';
import { numbered, type TieredWorld } from '../support/tiered-world.ts';

const QUEUE = { 'queue.groups': 'q', 'queue.id.window.ms': '1000' };

/** Runs a worker of the queue until it has got so many jobs, and returns their offsets. */
async function work(world: TieredWorld, count: number): Promise<number[]> {
  const offsets: number[] = [];
  const client = new Client(world.client, { bootstrap: ['broker-1:19100'] });
  const worker = client.worker('t', { group: 'q', value: string() }, ({ offset }) => void offsets.push(Number(offset)));
  await world.until(() => offsets.length >= count);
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

  expect((await world.fork()).warnings.join()).toContain('config unset f queue.groups');
  await world.delete('t');
  await world.settle(world.admin.undeleteTopic({ name: 't', configs: { 'retention.ms': '1000' } }));
  await world.turnTo('t');
  await world.run(2000);
  expect(Math.min(...(await work(world, 30)))).toBe(10);
  await world.until(() => world.led.history.startOffset === 40);

  await world.turnTo('f');
  expect(await world.pairs('f')).toHaveLength(30);
  expect(
    world
      .broker(world.leaderId)
      .share.problems()
      .map(({ kind }) => kind),
  ).toContain('queue-holding');
  await world.settle(world.admin.deleteGroup('q'));
  await world.until(() => world.led.history.startOffset === world.led.log.endOffset);
});

test('tiered queue: retention by size keeps its jobs through a restore, until they are done', async () => {
  const old = await RestoreWorld.original('queue', { level: 17 });
  await old.configure({ ...QUEUE, 'retention.bytes': '0' });
  await old.run(2000);
  await old.point();
  old.destroy();
  const fresh = await RestoreWorld.empty('queue-fresh', { beside: old, level: 17 });
  await fresh.restore(old);
  await fresh.run(2000);
  expect(await work(fresh, RECORDS.length)).toHaveLength(RECORDS.length);
  await fresh.until(() => fresh.led.history.startOffset === RECORDS.length);
});
