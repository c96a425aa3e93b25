import { expect, onTestFinished, test, vi } from 'vitest';
import { StorageCoordinatorClient } from '../../src/coordinator/coordinator-client.ts';
import { RemoteCompaction } from '../../src/uploads/tree/remote-compaction.ts';
import { numbered, TieredWorld, tieredWorld } from '../support/tiered-world.ts';

const COMPACTED = { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0', 'segment.bytes': '1000' };
const EVICTING = { ...COMPACTED, 'local.retention.bytes': '0' };

function compacted(world: TieredWorld): Promise<void> {
  return world.until(() => world.led.history.manifest?.cleanableEnd === world.led.log.endOffset);
}

test('tiered compaction: it outlives several garbage collections while uploads go on, and leaves the last values', async () => {
  const world = await tieredWorld('long', {
    configs: EVICTING,
    tuning: { roundBytes: 1000, garbageCollectionMs: 500 },
  });
  const all = numbered(100);
  await world.write(all);
  await compacted(world);
  const changed = all.filter((_, index) => index % 5 === 0).map((pair) => `${pair.slice(0, 5)}new`);
  await world.write(changed);
  await world.until(() => (world.led.history.manifest?.bytes ?? 0) > 20_000);
  await world.until(() => (world.led.history.manifest?.bytes ?? 0) < 21_000);
  await world.write(['z=1']);
  await world.uploaded();
  expect(world.led.history.manifest?.cleanableEnd).toBe(100);
  await compacted(world);
  await world.evicted();
  await world.run(2000);
  await world.moveLeader(2);
  expect(await world.read()).toEqual([...all.filter((_, index) => index % 5 > 0), ...changed, 'z=1']);
});

test('tiered compaction: without local retention the bucket is compacted, and the disks keep everything', async () => {
  const world = await tieredWorld('resident', { configs: COMPACTED });
  await world.write([...numbered(10), ...numbered(10)]);
  await compacted(world);
  expect(world.led.history.manifest).toMatchObject({ bytes: 2000, safeEnd: 0 });
});

test('tiered compaction: a new leader begins the first copy again, and nothing is evicted before it is compacted', async () => {
  const world = new TieredWorld('first copy', { roundBytes: 500 });
  await world.begin(COMPACTED);
  await world.write(['a=1', ...numbered(60), 'a']);
  await world.configure({ 'local.retention.bytes': '0', 'remote.storage.enable': 'true' });
  await world.until(() => (world.led.history.manifest?.end ?? 0) > 0);
  world.bucket.inject({ kind: 'denied', keyPart: 'objects' });
  await world.run(1500);
  await world.moveLeader(2);
  await world.until(() => world.led.history.manifest?.end === 0);
  world.bucket.heal();
  await world.until(() => world.led.log.startOffset > 0);
  expect(world.led.history.manifest?.cleanableEnd).toBe(62);
  expect(await world.read()).toEqual([...numbered(60), 'a']);
});

test.each([
  ['passes', { mapBytes: 300 }],
  ['steps', { roundBytes: 500, roundMs: 2000 }],
])('tiered compaction: the first one does not pause between its %s', async (name, tuning) => {
  const world = new TieredWorld(name, { ...tuning, mergeMs: 3_600_000 });
  await world.begin(COMPACTED);
  await world.write(numbered(60));
  await world.configure({ 'remote.storage.enable': 'true' });
  await world.run(15_000);
  expect(world.led.history.manifest?.cleanableEnd).toBe(60);
});

test.each([1, 2])('tiered compaction: broker %i does not spin if it is deposed unawares', async (id) => {
  onTestFinished(() => void vi.restoreAllMocks());
  const world = new TieredWorld('spin', { roundBytes: 500, roundMs: 2000, mergeMs: 3_600_000 });
  const replicas = [id, 3 - id, 3];
  await world.begin({ 'cleanup.policy': 'compact', 'segment.bytes': '1000' }, [replicas, replicas]);
  await world.write(numbered(200));
  const steps = vi.spyOn(RemoteCompaction.prototype, 'step');
  await world.configure({ 'remote.storage.enable': 'true' });
  await world.until(() => steps.mock.calls.length > 0);
  world.bucket.latency = { startMs: 50, endMs: 60 };
  await world.write(['late=1']);
  world.network.partition(`broker-${id}`, 'controller');
  world.controller.moveLeader(world.topicId, 0, 3);
  await world.run(8_000);
  const calls = (['open', 'commit'] as const).map((name) => vi.spyOn(StorageCoordinatorClient.prototype, name));
  await world.run(2_000);
  const counts = calls.map(({ mock }) => mock.calls.length);
  expect(Math.max(...counts)).toBeLessThan(100);
});
