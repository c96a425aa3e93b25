import { pureChecksum, utf8Encode } from '@moldau/base';
import { BatchBuilder, JOB_ID } from '@moldau/records';
import { expect, test } from 'vitest';
import { ForkWorld } from '../backups/forks/fork-world.ts';
import { EvictedWorld, range, recordAt } from '../support/evicted-world.ts';
import type { TieredWorld } from '../support/tiered-world.ts';

function sendJob(world: TieredWorld) {
  const builder = new BatchBuilder();
  builder.append({ key: null, value: null, headers: [{ name: JOB_ID, value: utf8Encode('a') }] }, 1000);
  const producer = world.producer(world.leaderId);
  return producer.answer(producer.send(world.topicId, builder.finish(pureChecksum)));
}

test('job ids: a new leader reads its window from the bucket, and accepts no id until it can', async () => {
  const world = await EvictedWorld.open('ids');
  await world.configure({ 'queue.groups': 'q' });
  await sendJob(world);
  await sendJob(world);
  await world.send(range(2, 30).map((offset) => recordAt(offset)));
  await world.evictedBelow(30);
  world.bucket.inject({ kind: 'unavailable', keyPart: 'objects/' });
  await world.failOver();
  expect((await sendJob(world)).message).toContain('the ids of earlier jobs cannot be read');
  await world.send([recordAt(30)]);
  world.bucket.heal();
  await world.run(5000);
  expect((await sendJob(world)).jobIds).toEqual({ duplicates: [{ index: 0, firstOffset: 0 }], unknown: [] });
});

test('job ids: a dropped job does not count as compaction, so a fork can end before it', async () => {
  const world = await ForkWorld.newest('ids');
  await world.configure({ 'queue.groups': 'q' });
  await sendJob(world);
  await world.run(1000);
  const { nowMs } = world;
  await world.run(1000);
  expect((await sendJob(world)).jobIds?.duplicates).toHaveLength(1);
  await world.write(['later=1']);
  await world.uploaded();
  expect(await world.fork({ timeMs: nowMs })).toMatchObject({ name: 'f' });
});
