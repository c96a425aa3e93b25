import type { Acl } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { changeLink, compareClusters } from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { caughtUp, check, losing, mirrored, put, repair, reported } from './ledger.ts';
import { CALL, LINK, MirrorWorld, type WorldOptions } from './mirror-world.ts';

const WORLD: WorldOptions = {
  brokers: 2,
  brokerConfig: () => ({ authorizer: { superUsers: new Set(), allowsIfNoAclFound: true } }),
};
/** Hides the topic from all other users. */
const RESERVATION: Acl = {
  principal: 'User:other',
  host: '*',
  permission: 'allow',
  operation: 'all',
  resourceType: 'topic',
  resourceName: 't',
  patternType: 'literal',
};

/** A copied ACL would hide the name in the target too. */
function start(world: MirrorWorld) {
  return mirrored(world, ['ann=1'], {}, { copiesAcls: false });
}

async function needingRepair(world: MirrorWorld) {
  await start(world);
  await losing(world, async () => {
    await put(world.east, 'x=lost');
    await caughtUp(world);
  });
  await reported(world, /lost records are saved.*mirror repair/);
  await world.until('the error is stored', async () => Boolean(await world.west.config('t', 'mirror.error')));
}

async function differences(world: MirrorWorld): Promise<string> {
  return JSON.stringify(await compareClusters(world.clusters(), (await world.status()).link, CALL));
}

describe('hidden or deleted', () => {
  test('nothing advises deleting a copy whose original is hidden', () =>
    MirrorWorld.run(WORLD, async (world) => {
      await needingRepair(world);
      await world.east.admin.createAcls([RESERVATION]);
      await reported(world, /the copy is kept/);
      for (const text of [
        await world.problems(),
        await differences(world),
        await world.failOver(false).catch(String),
      ]) {
        expect(text).toContain('mirror repair');
        expect(text).not.toMatch(/delete (it|this copy)/);
      }
      await expect(repair(world)).rejects.toThrow('allow its login to read');
      await world.east.admin.deleteAcls([RESERVATION]);
      await world.sleep(1_000);
      expect(await repair(world)).toMatchObject([{ reason: 'source lost records' }]);
    }));

  test('nothing advises deleting a copy whose source does not answer', () =>
    MirrorWorld.run(WORLD, async (world) => {
      await needingRepair(world);
      for (const broker of world.east.brokers) broker.kill();
      const found = await differences(world).catch(String);
      expect(found).toMatch(/none of .* answered/);
      expect(await world.problems()).toContain('mirror repair');
      expect([found, await world.problems(), await repair(world).catch(String)].join()).not.toContain('delete');
    }));

  test('a paused mirror and a refused repair name what is possible without the original', () =>
    MirrorWorld.run(WORLD, async (world) => {
      await needingRepair(world);
      await changeLink(world.west.client, LINK, { state: 'paused' }, CALL);
      await world.east.admin.deleteTopics(['t']);
      await reported(world, /no repair is possible/);
      await expect(repair(world)).rejects.toThrow('fail it over by force');
      await world.failOver(true);
      expect(await world.west.read('t')).toEqual(['0 1', '1 lost']);
    }));

  test('check does not advise deleting a group that the source hides', () =>
    MirrorWorld.run(WORLD, async (world) => {
      await start(world);
      await world.east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 1n }]);
      await world.sleep(5_000);
      await world.east.admin.createAcls([
        { ...RESERVATION, resourceType: 'group', resourceName: 'g' },
        { ...RESERVATION, resourceType: 'cluster', resourceName: 'kafka-cluster' },
      ]);
      await world.sleep(5_000);
      const found = await differences(world);
      expect(found).not.toContain('group delete');
      expect(found).toContain('may not describe them: g');
      expect((await world.west.admin.describeGroup('g')).partitions[0]?.committedOffset).toBe(1n);
    }));

  test('check says that a hidden original may have records beyond the failover point', () =>
    MirrorWorld.run(WORLD, async (world) => {
      (await start(world)).kill();
      await put(world.east, 'late=1');
      await world.failOver(true);
      await world.east.admin.createAcls([RESERVATION]);
      await world.sleep(1_000);
      expect(await check(world)).toContain('may have records beyond the failover point');
    }));

  test('the history of a copy stays while the target hides it, and goes when it is deleted', () =>
    MirrorWorld.run({ ...WORLD, brokers: 1 }, async (world) => {
      const stored = async (): Promise<number> => (await LinkStore.open(world.west.client, CALL)).memberKeys(LINK).size;
      await start(world);
      await world.west.admin.createAcls([RESERVATION]);
      await world.sleep(125_000);
      expect(await stored()).toBe(1);
      await world.west.admin.deleteAcls([RESERVATION]);
      for (const { admin } of [world.east, world.west]) await admin.deleteTopics(['t']);
      await world.sleep(125_000);
      expect(await stored()).toBe(0);
    }));
});
