import { present, utf8Encode } from '@moldau/base';
import { expect, test } from 'vitest';
import { CutWorld } from './cut-world.ts';

const COMPACTED = { 'cleanup.policy': 'compact', 'segment.bytes': '4096', 'min.cleanable.dirty.ratio': '0' };

async function withTopic(world: CutWorld, configs: Record<string, string>) {
  const assignments = [{ partition: 0, brokerIds: [1, 2, 3] }];
  await world.settle(world.user.admin().createTopics([{ name: 'c', assignments, configs }]));
  const [topicId, producer] = [world.idOf('c'), world.user.producer()];
  for (let count = 0; count < 10; count++)
    await world.settle(producer.send('c', { key: utf8Encode('key'), value: new Uint8Array(1200) }));
  const check = async (): Promise<number | undefined> =>
    (await world.cut({ isCheck: true, topicIds: [topicId] }, 3)).topics[0]?.partitions[0]?.compactedOffset;
  return { check, replica: (id: number) => present(world.broker(id).replica(topicId, 0), 'the replica') };
}

test('compacted offset: a new leader covers what the former one may have compacted', async () => {
  const world = await CutWorld.create('leaders');
  const { check, replica } = await withTopic(world, COMPACTED);
  await world.until(() => replica(1).log.compactedEnd > 0);
  expect(await check()).toBe(replica(1).log.compactedEnd);
  expect(replica(2).log.compactedEnd).toBeLessThan(10);
  world.moveLeader('c', 0);
  await world.run(500);
  expect(await check()).toBe(10);
  expect(world.holds).toEqual([]);
});

test('compacted offset: stays below an open transaction, which no replica can have compacted', async () => {
  const world = await CutWorld.create('open');
  const { check } = await withTopic(world, COMPACTED);
  await world.leaveOpen('c');
  world.moveLeader('c', 0);
  await world.run(500);
  expect(await check()).toBe(10);
});

test('compacted offset: is 0 without compaction, also at a new leader', async () => {
  const world = await CutWorld.create('plain');
  const { check } = await withTopic(world, {});
  world.moveLeader('c', 0);
  await world.run(500);
  expect(await check()).toBe(0);
});

test('compacted offset: covers the compaction in the bucket', async () => {
  const world = await CutWorld.create('bucket', { hasBucket: true });
  const tiered = { 'remote.storage.enable': 'true', 'segment.bytes': '1000000' };
  const { check, replica } = await withTopic(world, { ...COMPACTED, ...tiered });
  await world.until(() => replica(1).history.manifest?.compactedEnd === 10);
  expect(replica(1).log.compactedEnd).toBe(0);
  expect(await check()).toBe(10);
});
