import { TIER_STATE_TOPIC } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ForkWorld } from '../backups/forks/fork-world.ts';
import { EVICTING, numbered } from '../support/tiered-world.ts';

const starts = (world: ForkWorld): string =>
  [1, 2, 3].map((id) => world.replica(id, world.topicId)?.startOffset).join();
const compare = (world: ForkWorld) =>
  world.settle(world.admin.compareReplicas({ topic: 't', partition: 0 }, { timeoutMs: 3000 }));

async function evictedWorld(seed: string): Promise<ForkWorld> {
  const world = await ForkWorld.tiered(seed, EVICTING);
  await world.write(numbered(30));
  await world.until(() => starts(world) === '30,30,30');
  return world;
}

test('replica comparison: newer records are the same, and the evicted ones are named', async () => {
  const world = await evictedWorld('partly');
  expect(await compare(world)).toMatchObject({ result: 'evicted', groups: [] });
  await world.configure({ 'local.retention.bytes': '1000' });
  await world.write(numbered(5, 'n'));
  await world.uploaded();
  expect(await compare(world)).toMatchObject({
    result: 'same',
    startOffset: 30n,
    endOffset: 35n,
    bucket: { startOffset: 0n, onlyEndOffset: 30n, endOffset: 35n },
  });
});

test('replica comparison: records that the leader has evicted are compared between followers and bucket', async () => {
  const world = await evictedWorld('followers');
  world.node(1).disk.capacityBytes = 280 * 1024 * 1024;
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.until(() => starts(world) === '30,0,0');
  expect(await compare(world)).toMatchObject({
    result: 'same',
    startOffset: 0n,
    bucket: { startOffset: 0n, onlyEndOffset: 0n, endOffset: 30n },
  });
});

test('replica comparison: the steps that upload a topic again keep its evicted records', async () => {
  const world = await evictedWorld('again');
  await world.configure({ 'local.retention.ms': '-2', 'local.retention.bytes': '-2' });
  await world.run(5000);
  expect(await compare(world)).toMatchObject({ bucket: { startOffset: 0n, onlyEndOffset: 0n } });
  await world.configure({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' });
  await world.configure({ 'local.retention.bytes': '0', 'remote.storage.enable': 'true' });
  await world.evicted();
  expect(await world.read()).toEqual(numbered(30));
});

test('replica comparison: a bucket that cannot be read makes the result unknown', async () => {
  const world = await ForkWorld.tiered('outage');
  await world.write(numbered(30));
  await world.uploaded();
  await world.restart(2);
  world.bucket.inject({ kind: 'denied', keyPart: 'objects' });
  await world.moveLeader(2);
  expect(await compare(world)).toMatchObject({
    result: 'unknown',
    groups: [[1, 2, 3]],
    unknown: [],
    bucketUnknown: expect.any(String),
  });
});

test.each(['-2', '3000'])(
  'replica comparison: disks and bucket agree while each is compacted, with local.retention.bytes=%s',
  async (bytes) => {
    const world = await ForkWorld.tiered(`compacted ${bytes}`, {
      'cleanup.policy': 'compact',
      'delete.retention.ms': '0',
      'min.cleanable.dirty.ratio': '0',
      'max.compaction.lag.ms': '1000',
      'local.retention.bytes': bytes,
    });
    for (let round = 0; round < 20; round++) {
      await world.write([...numbered(3 + (round % 7)), `k10${round % 5}`, `once${round}=v`]);
      await world.run(300);
      expect(await compare(world)).toMatchObject({ differenceCount: 0, unknown: [], bucketUnknown: null });
    }
    expect(world.led.history.manifest?.cleanableEnd).toBeGreaterThan(0);
  },
);

test('replica comparison: a new leader that cannot learn what the bucket has makes the result unknown', async () => {
  const world = await ForkWorld.tiered('no manifest');
  await world.write(numbered(30));
  await world.uploaded();
  world.controller.intercept(ControllerService.confirmKeeper, () => new Promise(() => undefined));
  world.moveCoordinators(TIER_STATE_TOPIC);
  await world.moveLeader(2);
  expect(await compare(world)).toMatchObject({ result: 'unknown', unknown: [], bucketUnknown: expect.any(String) });
  world.controller.intercept(ControllerService.confirmKeeper, undefined);
  await world.uploaded();
  expect(await compare(world)).toMatchObject({ result: 'same', bucket: { endOffset: 30n } });
});

test('replica comparison: the steps that upload a queue again keep its old waiting jobs', async () => {
  const world = await ForkWorld.newest('queue again');
  const usual = { 'queue.groups': 'q', 'retention.ms': '1000', 'remote.storage.enable': 'true' };
  await world.configure({ ...usual, 'queue.id.window.ms': '1000' });
  await world.write(numbered(30));
  await world.evicted();
  await world.configure({ 'retention.ms': '-1', 'retention.bytes': '-1' });
  await world.run(5000);
  expect(await compare(world)).toMatchObject({ bucket: { startOffset: 0n, onlyEndOffset: 0n } });
  await world.configure({
    'remote.storage.enable': 'false',
    'remote.log.delete.on.disable': 'true',
  });
  await world.run(5000);
  await world.configure(usual);
  await world.evicted();
  expect(await world.read()).toEqual(numbered(30));
});
