import { present } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import { SimRandom } from '@moldau/sim-host';
import { sampled } from '@moldau/sim-host/test-tier';
import { describe, expect, test } from 'vitest';
import { codeOf, KeyWorld, valuesOf, type Write } from './key-world.ts';

const SMALL_RUNS = { keyRunRecordsMax: 16 };
const COMPACTING = { 'segment.ms': '1000', 'max.compaction.lag.ms': '1000', 'delete.retention.ms': '1000' };

const writesOf = (count: number, value = '1'): Write[] => Array.from({ length: count }, (_, key) => [`k${key}`, value]);

async function restart(world: KeyWorld, id: number): Promise<void> {
  world.kill(id);
  world.node(id).disk.losePower();
  await world.startBroker(id);
  await world.run(2_000);
  await world.inSync();
}

async function lead(world: KeyWorld, id: number): Promise<void> {
  if (world.leader !== id) world.controller.moveLeader(world.topicId, 0, id);
  await world.until(() => world.leader === id && world.replica(id, world.topicId)?.role === 'leader');
}

describe('index of keys', () => {
  const seeds = Array.from({ length: 100 }, (_, seed) => seed);
  test.each(sampled(seeds, 4))(
    'agrees with a model through merges, compaction, crashes and damage: seed %i',
    async (seed) => {
      const isHistory = seed % 2 === 0;
      const world = await KeyWorld.of(isHistory ? 'history' : 'last', {
        seed,
        broker: SMALL_RUNS,
        configs: COMPACTING,
      });
      const random = new SimRandom(seed);
      const below = (end: number): number => Math.floor(random.between(0, end));
      const keys = Array.from({ length: 40 }, (_, key) => `k${key}`);
      const model = new Map(keys.map((key): [string, string[]] => [key, []]));
      for (let step = 0; step < 40; step++) {
        const writes = Array.from({ length: 1 + below(30) }, (_, index): Write => {
          return [`k${below(below(keys.length) + 1)}`, random.chance(0.1) ? null : `${step}.${index}`];
        });
        expect(codeOf(await world.write(...writes))).toBeUndefined();
        for (const [key, value] of writes) model.set(key, value === null ? [] : [...(model.get(key) ?? []), value]);
        const id = 1 + below(3);
        const runs = world.runs(id);
        const run = runs[below(runs.length)];
        if (run !== undefined && run.size > 0 && random.chance(0.2))
          world.node(id).disk.flipBit(run.path, below(run.size));
        if (random.chance(0.15)) await restart(world, id);
        else if (random.chance(0.3)) await lead(world, id);
        await world.run(random.chance(0.1) ? 20_000 : below(500));
        const results = await world.readAll(keys.map((key) => ({ key, isHistory })));
        expect(results.map(valuesOf)).toEqual([...model.values()].map((values) => values.slice(isHistory ? 0 : -1)));
      }
    },
  );

  test('finds each of more keys than two levels of blocks hold, in few files, and after a restart from those', async () => {
    const world = await KeyWorld.of('last', { broker: { keyRunRecordsMax: 4_000 } });
    const writes = writesOf(45_000);
    for (let first = 0; first < writes.length; first += 5_000) await world.write(...writes.slice(first, first + 5_000));
    await world.run(5_000);
    const before = world.runs(1);
    expect(before.length).toBeLessThanOrEqual(3);
    await restart(world, 1);
    await lead(world, 1);
    expect(world.runs(1)).toEqual(before);
    const { verdicts } = await world.write(
      ...writes.flatMap(([key], offset): Write[] => (offset % 9 === 0 ? [[key, '2', String(offset)]] : [])),
      ['k1', '2', 'none'],
      ['unseen', '2', 'none'],
    );
    expect(verdicts?.conflicts).toEqual([5_000]);
  });

  test('does not grow with the writes of the same keys', async () => {
    const world = await KeyWorld.of('last', { broker: SMALL_RUNS });
    for (let round = 0; round < 50; round++) await world.write(...writesOf(100));
    await world.run(5_000);
    expect(world.runs(2).map(({ size }) => size)).toEqual([2 * 4096]);
  });

  test('a key stays deleted after a restart, although compaction has dropped its tombstone', async () => {
    const world = await KeyWorld.of('last', { broker: SMALL_RUNS, configs: COMPACTING });
    await world.write(...writesOf(20));
    await world.run(2_000);
    await world.write(['k3', null]);
    await world.write(['last', '1']);
    await world.run(300_000);
    const consumer = world.consumer(1);
    consumer.subscribe(world.topicId, { offset: 0 });
    await world.run(1_000);
    expect(consumer.count()).toBe(20);
    await restart(world, 1);
    await lead(world, 1);
    expect((await world.write(['k3', 'again', 'none'])).verdicts?.conflicts).toEqual([]);
  });

  test('forgets the records that a truncation has removed, also from its runs', async () => {
    const world = await KeyWorld.of('last', { broker: SMALL_RUNS, configs: { 'min.insync.replicas': '1' } });
    await world.write(...writesOf(20, 'kept'));
    world.kill(2);
    await world.write(...writesOf(40, 'lost'));
    await world.run(3_000);
    world.network.partition('broker-1', 'broker-2');
    world.network.partition('broker-3', 'broker-2');
    await world.startBroker(2);
    await world.run(3_000);
    world.controller.electUncleanly(world.topicId, 0, 2);
    await world.until(() => world.replica(2, world.topicId)?.role === 'leader');
    world.sequence = 20;
    await world.write(...Array.from({ length: 50 }, (): Write => ['other', '1']));
    world.network.healAll();
    await world.inSync();
    await lead(world, 1);
    const results = await world.readAll([{ key: 'k0' }, { key: 'k30' }]);
    expect(results.map(valuesOf)).toEqual([['kept'], []]);
    expect(world.ring.events().filter(({ event }) => event === 'index of keys is built again')).toEqual([]);
  });

  test('serves from memory while its files cannot be written, and writes them afterwards', async () => {
    const world = await KeyWorld.of('last', { broker: SMALL_RUNS });
    const end = world.node(1).disk.inject({ pathPart: '/keys', code: 'ENOSPC', count: Infinity, operation: 'write' });
    for (const value of ['1', '2', '3']) await world.write(...writesOf(40, value));
    expect(valuesOf(await world.read({ key: 'k7' }))).toEqual(['3']);
    await world.run(2_000);
    expect(world.runs(1)).toEqual([]);
    end();
    await world.run(10_000);
    expect(world.runs(1)).toHaveLength(1);
  });

  test('follows its log to another disk, and is not built again', async () => {
    const world = await KeyWorld.of('last', { broker: { ...SMALL_RUNS, logDirectories: ['/data/one', '/data/two'] } });
    await world.write(...writesOf(40));
    await world.run(2_000);
    const path = present(world.runs(1)[0], 'a run').path.startsWith('/data/one') ? '/data/two' : '/data/one';
    const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
    const moves = [{ topic: 'accounts', partition: 0, path }];
    await world.settle(channel.call(ApiService.alterReplicaLogDirs, { moves }, { timeoutMs: 5_000 }));
    await world.run(10_000);
    expect(world.runs(1).map((run) => run.path.startsWith(path))).toEqual([true]);
    expect(valuesOf(await world.read({ key: 'k7' }))).toEqual(['1']);
  });

  test('goes with its replica', async () => {
    const world = await KeyWorld.of('last', { broker: SMALL_RUNS });
    await world.write(...writesOf(40));
    await world.run(2_000);
    const { path } = present(world.runs(3)[0], 'a run');
    world.controller.reassign('accounts', 0, [1, 2]);
    await world.until(() => world.node(3).disk.contents(path) === undefined);
    expect([world.runs(3).length, world.runs(2).length]).toEqual([0, 1]);
  });
});
