import { present } from '@moldau/base';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Bucket } from '../../../src/formats/bucket.ts';
import { RemoteCompaction } from '../../../src/uploads/tree/remote-compaction.ts';
import { numbered, type TieredWorld, tieredWorld } from '../../support/tiered-world.ts';
import { PointWorld, text } from './point-world.ts';

const SECRET = 'the address of ann';
const COMPACTED = { 'cleanup.policy': 'compact', 'max.compaction.lag.ms': '3000' };
const TUNING = { repackMs: 2000 };

/** Returns a function that lists the objects with the secret. Their blobs are encrypted, so it searches them before. */
function watchObjects(): (world: TieredWorld) => string[] {
  const keys = new Set<string>();
  const { seal } = Bucket.prototype;
  const spy = vi.spyOn(Bucket.prototype, 'seal').mockImplementation(function (this: Bucket, kind, plain, place) {
    if (Buffer.from(plain).includes(SECRET)) keys.add(place.key);
    return seal.call(this, kind, plain, place);
  });
  onTestFinished(() => spy.mockRestore());
  return ({ bucket }) => [...keys].filter((key) => bucket.objects.has(key));
}

/** Searches all files of the brokers. They renew their journals and shared files once an hour, and after a start. */
async function filesAfterRestarts(world: TieredWorld): Promise<string[]> {
  for (const id of [1, 2, 3]) await world.restart(id);
  await world.run(1000);
  return [1, 2, 3].flatMap((id) => {
    const { disk } = world.node(id);
    return disk.files().flatMap(({ path }) => (Buffer.from(disk.contents(path) ?? []).includes(SECRET) ? path : []));
  });
}

describe('erasure', () => {
  test.each([
    ['that the disks keep', {}],
    ['that is evicted', { 'local.retention.bytes': '0', 'segment.bytes': '1000' }],
  ])(
    'a deleted value of a quiet topic %s leaves all replicas, and the bucket with its points',
    async (name, configs) => {
      const objects = watchObjects();
      const world = await PointWorld.create(name, { ...COMPACTED, ...configs }, TUNING);
      await world.settle(world.admin.createTopics([{ name: 'neighbour', partitions: 1, replicationFactor: 3 }]));
      await world.nextPoint();
      await world.settle(world.user.producer().send('neighbour', text('shares a pack')));
      await world.write([`ann=${SECRET}`, ...numbered(20)]);
      await world.run(6000);
      const point = await world.settle(world.admin.createBackup());
      await world.write(['ann']);
      await world.run(25_000);
      expect(await world.read()).toEqual([...numbered(20), 'ann']);
      const entry = present(
        world.points.find(({ id }) => id === point.id),
        'the requested point',
      );
      expect(await (await world.content(entry)).values('t')).toContain(SECRET);

      const beforeMs = Math.floor(world.client.clock.wallMs());
      expect((await world.settle(world.admin.deleteBackups({ beforeMs }))).map(({ id }) => id)).toContain(point.id);
      expect(world.points.filter(({ timeMs }) => timeMs < beforeMs)).toEqual([]);
      expect(objects(world)).not.toEqual([]);
      await world.run(6000);
      expect(objects(world)).toEqual([]);
      expect([...world.bucket.objects.keys()].filter((key) => key.endsWith(point.id))).toEqual([]);
      expect(await world.settle(world.admin.verifyBackup())).toMatchObject({ damageCount: 0 });
      expect(await filesAfterRestarts(world)).toEqual([]);
    },
  );

  test('the tombstone of a quiet topic leaves the replicas and the bucket, also under a new leader', async () => {
    const world = await tieredWorld('tombstone', {
      configs: { ...COMPACTED, 'delete.retention.ms': '1000' },
    });
    await world.write(['ann=1', 'ann', 'bob=1']);
    await world.run(25_000);
    expect(await world.read()).toEqual(['ann', 'bob=1']);
    await world.moveLeader(2);
    const logs = [1, 2, 3].map((id) => world.broker(id).replica(world.topicId, 0)?.log);
    await world.until(() => [world.led.history.manifest, ...logs].every((each) => each?.purgeOffset === 2), 200_000);
    expect(await world.read()).toEqual(['bob=1']);
  });

  test('a new record makes the copy in the bucket overdue by its upload, not by its timestamp or its neighbours', async () => {
    const configs = { ...COMPACTED, 'max.compaction.lag.ms': '10000' };
    const world = await tieredWorld('own age', { configs, tuning: { ...TUNING, extentBytes: 20_000 } });
    await world.write(numbered(20));
    await world.run(15_000);
    const steps = vi.spyOn(RemoteCompaction.prototype, 'step');
    onTestFinished(() => steps.mockRestore());
    await world.write(['new=1'], 1000);
    await world.run(9000);
    expect(steps).not.toHaveBeenCalled();
    await world.run(5000);
    expect(world.led.history.manifest?.cleanableEnd).toBe(21);
  });
});

describe('deleting restore points', () => {
  test('deletes all that are named or none, and they stay gone under the next storage coordinator', async () => {
    const world = await PointWorld.create('named');
    const [first, second] = [
      await world.settle(world.admin.createBackup()),
      await world.settle(world.admin.createBackup()),
    ];
    const ids = (): string[] => world.points.map(({ id }) => id);
    const deletion = (pointIds: string[]) => world.settle(world.admin.deleteBackups({ pointIds }));
    await expect(deletion([first.id, 'misspelt'])).rejects.toMatchObject({ code: 'RESOURCE_NOT_FOUND' });
    await expect(world.admin.deleteBackups({})).rejects.toThrow('needs pointIds or beforeMs');
    await expect(world.admin.deleteBackups({ beforeMs: 1_798_200_000 })).rejects.toThrow('seconds');
    expect(await deletion([first.id])).toEqual([first]);
    await world.restart(world.coordinatorId);
    await world.nextPoint();
    expect([ids().includes(first.id), ids().includes(second.id)]).toEqual([false, true]);
    const fork = world.admin.forkTopic({ source: 't', name: 'back', pointId: first.id });
    await expect(world.settle(fork)).rejects.toMatchObject({ code: 'RESOURCE_NOT_FOUND' });
  });

  test('fails while the bucket is down, and can be repeated', async () => {
    const world = await PointWorld.create('outage');
    const { id } = await world.settle(world.admin.createBackup());
    const deletion = () => world.settle(world.admin.deleteBackups({ pointIds: [id] }, { timeoutMs: 5000 }));
    world.bucket.inject({ kind: 'unavailable' });
    await expect(deletion()).rejects.toThrow();
    expect(world.points.map((point) => point.id)).toContain(id);
    world.bucket.heal();
    expect(await deletion()).toMatchObject([{ id }]);
  });

  test('includes a point that is being made', async () => {
    const world = await PointWorld.create('running');
    const resume = await world.pauseBefore('collect');
    const beforeMs = Math.ceil(world.client.clock.wallMs()) + 1;
    const deleted = world.admin.deleteBackups({ beforeMs });
    await world.run(100);
    resume();
    await world.settle(deleted);
    await world.nextPoint();
    expect(world.points.filter(({ timeMs }) => timeMs < beforeMs)).toEqual([]);
  });
});
