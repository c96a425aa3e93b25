import { expect, test } from 'vitest';
import { MirrorWorld, values } from './mirror-world.ts';

const RETENTION_MS = 60_000;
const TOPIC = { name: 't', partitions: 1, configs: { 'retention.ms': String(RETENTION_MS) } };
const OPTIONS = { brokerConfig: () => ({ retentionCheckMs: 500 }) };

test('mirror: a late copy deletes its records when the source does, and none while no copier runs', () =>
  MirrorWorld.run(OPTIONS, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([TOPIC]);
    await east.send('t', values('a', 3));
    await world.sleep(RETENTION_MS * 0.75);
    await world.link();
    const copier = world.copier();
    await world.expectEqual('t');
    expect(await west.range('t')).toEqual([0, 3]);
    await world.sleep(RETENTION_MS / 2);
    expect([await east.range('t'), await west.range('t')]).toEqual([
      [3, 3],
      [3, 3],
    ]);
    await east.send('t', values('b', 2));
    await world.expectEqual('t');
    copier.kill();
    await world.sleep(2 * RETENTION_MS);
    expect([await east.range('t'), await west.range('t')]).toEqual([
      [5, 5],
      [3, 5],
    ]);
  }));

test('mirror: after a failover, records with old timestamps age from their copy', () =>
  MirrorWorld.run(OPTIONS, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([TOPIC]);
    await east.producer().send('t', { value: 'imported', timestamp: 1_000 });
    await world.link();
    world.copier();
    await world.expectEqual('t');
    await world.failOver(false);
    await world.sleep(RETENTION_MS / 2);
    expect(await west.read('t')).toEqual(['0 imported']);
    await world.sleep(RETENTION_MS);
    expect(await west.range('t')).toEqual([2, 2]);
  }));
