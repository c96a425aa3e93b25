import { present } from '@moldau/base';
import { MissedDeletionsError, string } from '@moldau/client';
import { ControllerService } from '@moldau/proto';
import { continuesHistory } from '@moldau/records';
import { expect, test } from 'vitest';
import { ForkWorld } from '../backups/forks/fork-world.ts';
import { RestoreWorld } from '../backups/restore/restore-world.ts';
import { numbered, type TieredWorld } from '../support/tiered-world.ts';

const COMPACTED = {
  'cleanup.policy': 'compact',
  'min.cleanable.dirty.ratio': '0',
  'delete.retention.ms': '100',
  'remote.log.delete.on.disable': 'true',
  'min.insync.replicas': '1',
};
const EVICTING = { 'local.retention.bytes': '0' };

/** Returns a cluster whose bucket has `gone=1` at offset 0. */
async function withValue(seed: string, configs: Record<string, string> = {}): Promise<ForkWorld> {
  const world = await ForkWorld.tiered(seed, { ...COMPACTED, ...configs }, { garbageCollectionMs: 60_000 });
  world.controller.setClusterConfig('log.cleaner.backoff.ms', '200');
  // The cleaners finish their default pause first.
  await world.run(15_000);
  await world.write(['gone=1']);
  await world.uploaded();
  return world;
}

/** Writes until every cleaner has had the chance to drop the tombstones. */
async function churn(world: TieredWorld): Promise<void> {
  for (let turn = 0; turn < 5; turn++) {
    await world.write(numbered(25));
    await world.run(2200);
  }
}

async function deleteKey(world: TieredWorld): Promise<void> {
  await world.write(['gone']);
  await churn(world);
}

async function ofKey(world: TieredWorld): Promise<string[]> {
  return (await world.read()).filter((pair) => !pair.startsWith('k'));
}

/** Checks what a consumer is told: a copy that ends before the tombstone must start over, and no other. */
async function expectNoticed(world: TieredWorld, tombstone = 1): Promise<void> {
  await world.uploaded();
  const consumer = world.consumer(world.leaderId);
  consumer.subscribe(world.topicId, { offset: tombstone });
  await world.until(() => consumer.pushes.some(({ records }) => records.length > 0));
  const purge = present(consumer.pushes.at(-1)?.purge, 'the purge state');
  const copies = [
    { position: tombstone, cleanOffset: 0 },
    { position: tombstone + 1, cleanOffset: 0 },
    { position: tombstone, cleanOffset: purge.cleanOffset },
  ];
  expect(await ofKey(world)).toEqual([]);
  expect(copies.map((copy) => continuesHistory(copy, purge))).toEqual([false, true, true]);
}

test('purge offset: a tombstone that only the bucket has dropped is noticed, also after a refill without the bucket', async () => {
  const world = await withValue('evicted', EVICTING);
  await deleteKey(world);
  await world.moveLeader(2);
  expect(world.led.log.purgeOffset).toBe(0);
  await expectNoticed(world);
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.until(() => [1, 2, 3].every((id) => world.replica(id, world.topicId)?.startOffset === 0));
  await world.call(
    ControllerService.resetStore,
    { storeId: world.controller.image.storeId, force: false },
    world.controller.address,
  );
  await world.run(2000);
  await world.restart(3);
  await world.moveLeader(3);
  await expectNoticed(world);
});

test('loss offset: a consumer misses nothing if the bucket has dropped only markers, and fails after a tombstone', async () => {
  const world = await withValue('markers', EVICTING);
  world.controller.setMetadataVersion(19);
  const consumer = world.user.consumer({ assignments: [{ topic: 't', from: 'earliest' }] });
  const next = async (): Promise<void> => {
    for await (const _ of consumer) return await consumer.commit();
  };
  await world.settle(next());
  const producer = world.user.producer({ key: string(), value: string(), transactionalId: 'bank' });
  for (const value of ['1', '2'])
    await world.settle(producer.transaction((open) => open.send('t', { key: 'k0', value })));
  await churn(world);
  expect(world.led.history.purge).toMatchObject({
    purgeOffset: expect.toSatisfy((offset) => offset > 1),
    lossOffset: 0,
  });
  await world.settle(next());
  await deleteKey(world);
  await expect(world.settle(next())).rejects.toThrow(MissedDeletionsError);
  await world.fork();
  const { lossOffset } = world.led.history.purge;
  await world.turnTo('f');
  await world.uploaded();
  expect(world.led.history.purge.lossOffset).toBe(lossOffset);
});

test('purge offset: a fork and an undeleted topic have it', async () => {
  const world = await withValue('heirs');
  await deleteKey(world);
  await world.fork();
  await world.delete('t');
  await world.settle(world.admin.undeleteTopic({ name: 't' }));
  for (const topic of ['f', 't']) {
    await world.turnTo(topic);
    await expectNoticed(world);
  }
});

test('purge offset: a restored cluster has it', async () => {
  const old = await RestoreWorld.original('restored');
  await old.configure({ ...COMPACTED, ...EVICTING });
  await old.write(['gone=1']);
  const tombstone = old.led.log.endOffset;
  await deleteKey(old);
  await old.point();
  old.destroy();
  const fresh = await RestoreWorld.empty('fresh', { beside: old });
  await fresh.run(100);
  await fresh.settle(fresh.request(old));
  await fresh.restored();
  fresh.topicId = old.topicId;
  await expectNoticed(fresh, tombstone);
});

test('purge offset: the bucket gets what the disks dropped while tiering was off', async () => {
  const world = await withValue('off and on');
  await world.configure({ 'remote.storage.enable': 'false' });
  await deleteKey(world);
  await world.configure({ 'remote.storage.enable': 'true' });
  await world.uploaded();
  await world.fork();
  await world.turnTo('f');
  await expectNoticed(world);
});

test('purge offset: another leader that resumes the uploads after a long pause still has the tombstone', async () => {
  const world = await withValue('paused');
  await world.configure({ 'remote.log.copy.disable': 'true' });
  await deleteKey(world);
  await world.restart(2);
  await world.moveLeader(2);
  await churn(world);
  expect(await ofKey(world)).toEqual(['gone']);
  await world.configure({ 'remote.log.copy.disable': 'false' });
  await churn(world);
  await world.fork();
  await world.turnTo('f');
  await expectNoticed(world);
});

test('purge offset: the bucket keeps the tombstones that a running copy has not read', async () => {
  const world = await withValue('held', EVICTING);
  world.consumer(world.leaderId).subscribe(world.topicId, { offset: 0, keepsTombstones: true, creditBytes: 1 });
  await world.run(100);
  await deleteKey(world);
  expect(await ofKey(world)).toEqual(['gone']);
});
