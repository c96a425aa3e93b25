import { present } from '@moldau/base';
import { string } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';

const WORLD = { brokerConfig: () => ({ retentionCheckMs: 200 }) };
const QUICK = { 'max.compaction.lag.ms': '1000', 'delete.retention.ms': '3000' };

async function write(site: Site, pairs: readonly string[]): Promise<void> {
  await using producer = site.producer();
  for (const pair of pairs) {
    const [key = '', value = null] = pair.split('=');
    await producer.send('t', { key, value });
  }
}

function keysOf({ client }: Site) {
  return client.keys('t', { key: string(), value: string() });
}

async function versionOf(site: Site, key: string): Promise<string> {
  return present(await keysOf(site).get(key), key).version;
}

/** Waits until compaction has left only these values, and perhaps tombstones. */
async function expectLeft(world: MirrorWorld, site: Site, values: readonly string[]): Promise<void> {
  const left = async (): Promise<string> =>
    (await site.read('t'))
      .map((each) => each.split(' ')[1])
      .filter((value) => value !== 'null')
      .join();
  await world.until(`${site.name} has only ${values}`, async () => (await left()) === values.join());
}

describe.each(['last', 'history'])('key.index=%s', (keyIndex) => {
  const ofBob = (...values: string[]): string[] => (keyIndex === 'last' ? values.slice(-1) : values);

  /** Copies two keys to west. Returns the copier. */
  async function begin(world: MirrorWorld) {
    await world.east.admin.createTopics([{ name: 't', partitions: 1, configs: { 'key.index': keyIndex, ...QUICK } }]);
    await write(world.east, ['ann=secret', 'bob=1', 'bob=2']);
    const kinds: string[] = [];
    await world.link(
      { groups: [] },
      { ...CALL, onDifferences: (found) => kinds.push(...found.map(({ kind }) => kind)) },
    );
    expect(kinds).not.toContain('configs');
    const copier = world.copier();
    await world.until('the copy exists', async () =>
      (await world.west.admin.describeTopics()).some(({ name }) => name === 't'),
    );
    await expectLeft(world, world.west, ['secret', ...ofBob('1', '2')]);
    return copier;
  }

  test('a copy that has missed a dropped tombstone is repaired, and a planned failover keeps the erasure', () =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      (await begin(world)).kill();
      // The leader would keep the tombstone for the copier for a minute.
      const broker = present(east.brokers[0], 'the broker');
      broker.kill();
      broker.start();
      await write(east, ['ann', 'bob=3']);
      const { topicId } = present((await east.admin.describeTopics(['t']))[0], 'the topic');
      await world.until('east has dropped the tombstone', async () => {
        // A quiet log would keep it for a minute too.
        await write(east, ['nobody']);
        return (broker.node?.replica(topicId, 0)?.log.lineage.purgeOffset ?? 0) > 3;
      });
      world.copier('copier-2');
      await expectLeft(world, west, ofBob('1', '2', '3'));
      const ifVersion = await versionOf(east, 'bob');
      await world.failOver(false);
      expect(await keysOf(west).get('ann')).toBeNull();
      await keysOf(west).append('bob', ['4'], { ifVersion });
      await expectLeft(world, west, ofBob('1', '2', '3', '4'));
      expect(await west.config('t', 'key.index')).toBe(keyIndex);
    }));

  test('a failback after a forced failover brings back what a lost tombstone has erased, and erases what the new source has', () =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      (await begin(world)).kill();
      const survived = await versionOf(east, 'bob');
      await write(east, ['bob', 'eve=lost']);
      await expectLeft(world, east, ['secret', 'lost']);
      await world.failOver(true, { fences: false });
      await write(west, ['ann']);
      await keysOf(west).append('bob', ['3'], { ifVersion: survived });
      await expectLeft(world, west, ofBob('1', '2', '3'));
      const clusters = world.clusters(west, east);
      const plan = await planFailback(clusters, { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' }, CALL);
      const { savedTopic } = present((await failBack(clusters, plan, CALL))[0], 'the saved records');
      expect(await east.read(savedTopic)).toContain('4 lost');
      expect(await east.config(savedTopic, 'key.index')).toBeUndefined();
      world.copier('copier-back', west, east);
      await expectLeft(world, east, ofBob('1', '2', '3'));
      await world.until('the new copy is whole', async () => (await world.status(east)).problems.length === 0);
      const ifVersion = await versionOf(west, 'bob');
      await world.failOver(false, { from: west, to: east });
      expect([await keysOf(east).get('ann'), await keysOf(east).get('eve')]).toEqual([null, null]);
      await keysOf(east).append('bob', ['4'], { ifVersion });
    }));

  test('a version whose record a forced failover has lost conflicts, though its offset recurs', () =>
    MirrorWorld.run(WORLD, async (world) => {
      const { east, west } = world;
      await east.admin.createTopics([{ name: 't', partitions: 1, configs: { 'key.index': keyIndex } }]);
      await write(east, ['bob=1']);
      await world.link({ groups: [] });
      const copier = world.copier();
      await world.expectEqual('t');
      copier.kill();
      // The failover takes the next offset in west, to reset the producers.
      await write(east, ['bob=lost', 'bob=lost']);
      const lost = present(await keysOf(east).get('bob'), 'the record');
      await world.failOver(true, { fences: false });
      expect(await keysOf(west).update('bob', () => ['2'])).toMatchObject({ offset: lost.offset });
      const stale = keysOf(west).append('bob', ['3'], { ifVersion: lost.version });
      await expect(stale).rejects.toMatchObject({ code: 'CONFLICT' });
    }));
});
