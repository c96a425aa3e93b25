import { errorNumber, present, storageSecret } from '@moldau/base';
import { batchOf } from '@moldau/broker/test-support';
import { SimObjectStore, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { numbered, TieredWorld, tieredWorld } from '../support/tiered-world.ts';

const REMOTE = 'kafka_server_brokertopicmetrics_remote';

function metric(world: TieredWorld, name: string): number | undefined {
  return [...world.broker(world.leaderId).metrics.samples()].find((each) => each.name === name)?.value;
}

test('uploads: records leave all disks, and each leader reads them back', async () => {
  const world = await tieredWorld('up and back');
  await world.write(numbered(52));
  await world.evicted();
  for (const id of [2, 3, 1]) {
    await world.run(2000);
    await world.moveLeader(id);
    expect(world.led.log.startOffset).toBe(52);
    expect(await world.read()).toEqual(numbered(52));
  }
  expect(await world.problems()).toEqual([]);
});

test('uploads: an outage from the start stops only eviction, is a problem, and is made up for', async () => {
  const world = new TieredWorld('outage');
  await world.begin();
  world.bucket.inject({ kind: 'unavailable' });
  await world.configure({ 'remote.storage.enable': 'true' });
  await world.write(numbered(10));
  await world.moveLeader(2);
  await world.write(numbered(10));
  await world.run(20_000);
  expect(world.led.log.startOffset).toBe(0);
  expect(await world.problems()).toMatchObject([{ kind: 'storage-unavailable', nodeIds: [2] }]);
  expect(metric(world, `${REMOTE}copylagbytes`)).toBe(4000);
  expect(metric(world, 'moldau_storage_upload_lag_seconds')).toBeGreaterThan(19);
  world.bucket.heal();
  await world.evicted();
  expect(await world.problems()).toEqual([]);
  expect(['copylagbytes', 'logsizebytes'].map((name) => metric(world, REMOTE + name))).toEqual([0, 4000]);
  expect(metric(world, `${REMOTE}copybytes_total`)).toBeGreaterThan(4000);
  expect(await world.read()).toHaveLength(20);
});

test('uploads: nothing is evicted before a cluster manifest has the manifest, or while copying is disabled', async () => {
  const world = await tieredWorld('unsaved');
  await world.write(numbered(5));
  await world.evicted();
  world.bucket.inject({ kind: 'denied', operation: 'put', keyPart: 'catalogs' });
  await world.write(numbered(5));
  await world.uploaded();
  await world.run(2000);
  expect(world.led.log.startOffset).toBe(5);
  await world.configure({ 'remote.log.copy.disable': 'true', 'local.retention.bytes': '-2' });
  world.bucket.heal();
  await world.write(numbered(5));
  await world.run(3000);
  expect(world.led.history.manifest).toMatchObject({ end: 10, safeEnd: 0 });
  await world.configure({ 'remote.log.copy.disable': 'false', 'local.retention.bytes': '0' });
  await world.evicted();
  expect(await world.read()).toHaveLength(15);
});

test('uploads: a broker that has another bucket under the same name puts nothing into it', async () => {
  const world = await tieredWorld('private disk');
  const id = world.coordinatorId === 2 ? 3 : 2;
  const other = new SimObjectStore(world.scheduler, new SimRandom(1));
  const { storageOf } = world;
  world.storageOf = (ports) => ({ ...present(storageOf(ports, id), 'storage'), store: other.connect(ports.timers) });
  await world.restart(id);
  await world.moveLeader(id);
  await world.write(numbered(10));
  await world.run(17_000);
  expect([...other.objects.keys()]).toEqual([]);
  expect(world.led.log.startOffset).toBe(0);
  expect(await world.problems()).toMatchObject([
    { kind: 'storage-unavailable', cause: expect.stringContaining('catalogs/') },
  ]);
});

test('uploads: a leader without an old secret names it, and its readers wait', async () => {
  const world = await tieredWorld('secrets');
  await world.write(numbered(10));
  await world.evicted();
  const { storageOf } = world;
  const restart = async (id: number, texts: string[]): Promise<void> => {
    const secrets = texts.map((text) => storageSecret(world.client.crypto, text));
    world.storageOf = (ports) => ({ ...present(storageOf(ports, id), 'storage'), secrets });
    await world.restart(id);
  };
  for (const id of [1, 2, 3]) await restart(id, ['new', 'secret']);
  await world.run(3000);
  await restart(2, ['new']);
  await world.moveLeader(2);
  const consumer = world.consumer(2);
  consumer.subscribe(world.topicId, { offset: 0 });
  await world.run(1000);
  expect(consumer.pushes.filter(({ errorCode, records }) => errorCode !== 0 || records.length > 0)).toEqual([]);
  const cause = `this broker lacks the storage secret with the id ${storageSecret(world.client.crypto, 'secret').id}`;
  expect(await world.problems()).toMatchObject([{ kind: 'storage-unavailable', cause }]);
  await world.moveLeader(1);
  expect(await world.read()).toEqual(numbered(10));
});

test('uploads: enough waiting bytes start a round early, which takes only full extents', async () => {
  const world = await tieredWorld('early', { tuning: { roundMs: 60_000, roundBytes: 3000 } });
  await world.run(1000);
  await world.write(numbered(14));
  await world.run(2000);
  expect(world.led.history.manifest?.end).toBe(0);
  await world.write(numbered(3));
  await world.run(2000);
  expect(world.led.history.manifest?.end).toBe(15);
});

test('uploads: a slow bucket is a problem of the topic, and objects that garbage collections have passed are put again', async () => {
  const world = await tieredWorld('slow', { replicas: [[1], [2]] });
  world.bucket.inject({ kind: 'slow', operation: 'put', keyPart: 'objects', delayMs: 35_000 });
  await world.write(numbered(1));
  await world.producer(2).produce(world.topicId, ['a'], { partition: 1 });
  await world.run(32_000);
  expect(await world.problems()).toMatchObject([
    { kind: 'storage-behind', topics: [{ topic: 't', partitions: [0, 1] }] },
  ]);
  world.bucket.heal();
  await world.evicted();
  expect(await world.read()).toEqual(numbered(1));
});

test('uploads: the requests for quiet partitions do not grow with their number, also after a failover', async () => {
  const requestsOf = async (count: number): Promise<number> => {
    const replicas = Array.from({ length: count }, () => [1, 2]);
    const world = await tieredWorld('cost', { replicas, tuning: { extentBytes: 100_000, repackMs: 3000 } });
    for (const id of [1, 2]) {
      for (const partition of replicas.keys()) world.controller.moveLeader(world.topicId, partition, id);
      const producer = world.producer(id);
      for (let round = 0; round < 5; round++) {
        await world.run(500);
        for (let index = 0; index < 40; index++)
          producer.send(world.topicId, batchOf(['a']), { partition: index % count });
      }
      await world.run(1000);
    }
    expect(metric(world, `${REMOTE}logsizebytes`)).toBe(400 * batchOf(['a']).length);
    return Object.values(world.bucket.requests).reduce((sum, each) => sum + each);
  };
  expect(await requestsOf(40)).toBeLessThan(1.3 * (await requestsOf(2)));
});

test('retention: bytes on both disk and bucket count once, whatever failed and whoever leads', async () => {
  const world = await tieredWorld('size', { configs: { 'retention.bytes': '6000', 'segment.bytes': '1000' } });
  world.bucket.inject({ kind: 'lost-response', operation: 'put', keyPart: 'objects' });
  for (const pair of numbered(30)) await world.write([pair]);
  await world.run(2000);
  world.bucket.heal();
  await world.uploaded();
  await world.moveLeader(2);
  await world.run(2000);
  expect(world.led.history.manifest).toMatchObject({ start: 0, bytes: 6000 });
  await world.write(numbered(10));
  await world.run(2000);
  expect(world.led.history.manifest).toMatchObject({ start: 10, bytes: 6000 });
  expect([1, 2, 3].map((id) => world.replica(id, world.topicId)?.startOffset)).toEqual([10, 10, 10]);
});

test('retention: records from the year 2100 are evicted and expire, and so do those that an outage holds', async () => {
  const configs = { 'retention.ms': '6000', 'local.retention.ms': '500' };
  const world = await tieredWorld('time', {
    configs: { ...configs, 'message.timestamp.after.max.ms': String(2 ** 52) },
  });
  await world.write(numbered(10), 4_102_444_800_000);
  await world.evicted();
  await world.run(1000);
  expect(world.led.history.startOffset).toBe(0);
  world.bucket.inject({ kind: 'unavailable' });
  await world.write(numbered(10));
  await world.until(() => world.led.history.startOffset === 20, 9000);
  world.bucket.heal();
  await world.until(() => ![...world.bucket.objects.keys()].some((key) => key.includes('objects')));
});

test.each([7, 13])(
  'DeleteRecords: below %i, it passes a round that waits for the bucket, and lasts',
  async (offset) => {
    const world = await tieredWorld('delete', { tuning: { garbageCollectionMs: 60_000 } });
    await world.write(numbered(10));
    await world.evicted();
    world.bucket.inject({ kind: 'slow', operation: 'put', keyPart: 'objects', delayMs: 3000 });
    await world.write(numbered(20).slice(10));
    await world.run(600);
    world.bucket.heal();
    expect(await world.deleteBelow(offset)).toMatchObject({ errorCode: 0, logStartOffset: offset });
    expect(world.led.history.manifest?.end).toBeLessThan(20);
    await world.evicted();
    await world.moveLeader(2);
    await world.uploaded();
    expect(await world.read(offset)).toEqual(numbered(20).slice(offset));
    expect(world.led.history.startOffset).toBe(offset);
  },
);

test('DeleteRecords: without a storage coordinator it fails, and the disk keeps the records', async () => {
  const world = await tieredWorld('no keeper', { configs: {}, replicas: [[1]] });
  await world.write(numbered(3));
  for (const id of [2, 3]) world.kill(id);
  expect(await world.deleteBelow(2)).toMatchObject({ errorCode: errorNumber('REQUEST_TIMED_OUT') });
  expect(await world.read()).toEqual(numbered(3));
});

test('damage: lost objects are reported with their offsets, and DeleteRecords lets uploads go on', async () => {
  const world = await tieredWorld('damage');
  await world.write(numbered(10));
  await world.evicted();
  await world.run(500);
  for (const key of world.bucket.objects.keys()) if (key.includes('objects')) world.bucket.objects.delete(key);
  await world.moveLeader(2);
  await world.write(numbered(5));
  expect(await world.read()).toEqual(['damage']);
  // The manifest itself has the small root, so the first extent is named.
  const cause = expect.stringMatching(/offsets 0 to 4 .* the object \S+ is missing/);
  expect(await world.problems()).toMatchObject([{ kind: 'storage-damaged', cause }]);
  await world.deleteBelow(10);
  await world.evicted();
  expect(await world.read(10)).toEqual(numbered(5));
  expect(await world.problems()).toEqual([]);
});

test('damage: one bad download is none', async () => {
  const world = await tieredWorld('bad get', { tuning: { garbageCollectionMs: 60_000 } });
  await world.write(numbered(10));
  await world.evicted();
  world.bucket.inject({ kind: 'missing', operation: 'get', keyPart: 'objects', count: 1 });
  expect(await world.read()).toEqual(numbered(10));
  expect(metric(world, `${REMOTE}fetcherrors_total`)).toBe(1);
  expect(await world.problems()).toEqual([]);
});
