import { errorNumber } from '@moldau/base';
import type { Acl, Client } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import type { MetadataResponse } from '@moldau/proto';
import { describe, expect, test, vi } from 'vitest';
import { Copier, changeLink, compareClusters, deleteLink, editLink, failOver, openSource } from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { caughtUp, check, createLedger, losing, mirrored, put, repair, reported } from './ledger.ts';
import { CALL, LINK, MirrorWorld, Site, type WorldOptions } from './mirror-world.ts';
import { storeUnmarked } from './old-data.ts';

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

/** No Moldau broker lists a topic with an error, but the protocol allows it. */
function listWithError(source: Client, names = ['t']): void {
  const { calls } = partsOf(source);
  const any = calls.any.bind(calls);
  const failed = { errorCode: errorNumber('LEADER_NOT_AVAILABLE'), partitions: [] };
  vi.spyOn(calls, 'any').mockImplementation(async (...args) => {
    const response = (await any(...args)) as Partial<MetadataResponse> | undefined;
    if (response?.brokers === undefined) return response;
    return { ...response, topics: response.topics?.map((it) => (names.includes(it.name) ? { ...it, ...failed } : it)) };
  });
}

async function copiedOffsets({ west: { admin } }: MirrorWorld) {
  if (!(await admin.listGroups()).some(({ groupId }) => groupId === 'g')) return [];
  return (await admin.describeGroup('g')).partitions.map(({ committedOffset }) => committedOffset);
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

  test('a failover does not count a topic as whole that the source lists with an error', () =>
    MirrorWorld.run({}, async (world) => {
      const copier = await start(world);
      await world.sleep(2_000);
      copier.kill();
      await put(world.east, 'late=1');
      const options = { ...world.clusters(), name: LINK, fences: false, note: () => undefined };
      listWithError(options.source);
      await expect(failOver({ ...options, isForced: false }, CALL)).rejects.toThrow('the source lists topic t with');
      expect(await failOver({ ...options, isForced: true }, CALL)).toMatchObject([{ topic: 't', isExact: false }]);
    }));

  test('a mirror is not deleted or narrowed while the target hides its copy', () =>
    MirrorWorld.run({ ...WORLD, brokers: 1 }, async (world) => {
      const { admin, client } = world.west;
      const copier = await start(world);
      await world.sleep(2_000);
      copier.kill();
      await admin.createAcls([RESERVATION]);
      const refusal = 'may not describe its copy t';
      await expect(editLink(world.clusters(), LINK, { excludedTopics: ['t'] }, CALL)).rejects.toThrow(refusal);
      await expect(deleteLink(client, LINK, CALL)).rejects.toThrow(refusal);
      copier.start();
      await world.until('the report lacks the copy', async () =>
        (await world.status()).partitions.every((it) => !it.hasCopy),
      );
      copier.kill();
      await expect(deleteLink(client, LINK, CALL)).rejects.toThrow('may not describe its copy with the id');
      await admin.deleteAcls([RESERVATION]);
      await admin.deleteTopics(['t']);
      await admin.createAcls([RESERVATION]);
      await deleteLink(client, LINK, CALL);
    }));

  test('a hidden copy that no copier has seen can be opened after its mirror is deleted', () =>
    MirrorWorld.run({ ...WORLD, brokers: 1 }, async (world) => {
      const { admin, client } = world.west;
      await createLedger(world, {});
      await world.link();
      await admin.createAcls([RESERVATION]);
      await deleteLink(client, LINK, CALL);
      await admin.deleteAcls([RESERVATION]);
      expect(await openSource(client, { name: LINK }, CALL)).toMatchObject({ copies: ['t'] });
      await put(world.west, 'own=1');
    }));

  test('copied quotas and ACLs stay when an empty cluster answers in place of the source', () =>
    MirrorWorld.run({ ...WORLD, brokers: 1 }, async (world) => {
      const { east, west } = world;
      const counts = async () => [
        (await west.admin.describeQuotas({})).length,
        (await west.admin.describeAcls({})).length,
      ];
      const rebuilt = new Site(world, 'rebuilt', { ...WORLD, brokers: 1 });
      await east.admin.alterQuotas([{ entity: { user: 'ann' }, values: { producer_byte_rate: 1e6 } }]);
      await east.admin.createAcls([RESERVATION]);
      await world.link();
      const copier = world.copier();
      await world.until('both are copied', async () => !(await counts()).includes(0));
      copier.kill();
      world.copier('copier-2', rebuilt);
      await world.sleep(7_000);
      expect(await counts()).toEqual([1, 1]);
      expect(await world.problems()).toMatch(/quotas: .* check the addresses/);
    }));
});

test.each(['resume', 'failover'])('a loss: stays reported through an immediate pause and a %s', (next) =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const copier = await start(world);
    await losing(world, async () => {
      await put(world.east, 'x=lost');
      await caughtUp(world);
      copier.kill();
    });
    await put(world.east, 'y=1', 'z=1');
    await world.sleep(5_000);
    copier.start();
    await reported(world, /has lost records/);
    expect(await world.west.config('t', 'mirror.error')).toBeFalsy();
    await changeLink(world.west.client, LINK, { state: 'paused' }, CALL);
    await world.sleep(3_000);
    expect(await world.problems()).toContain('has lost records');
    expect(await world.west.config('t', 'mirror.error')).toContain('has lost records');
    if (next === 'resume') {
      await changeLink(world.west.client, LINK, { state: 'active' }, CALL);
      await world.sleep(3_000);
      await reported(world, /lost records are saved/);
    } else {
      expect(await world.failOver(true)).toMatchObject([{ divergesAt: 1, missingRecords: 2 }]);
      expect(world.notes.join()).toContain('has lost records');
    }
  }),
);

describe('a topic that is listed with an error', () => {
  async function withHealthyTopic(world: MirrorWorld): Promise<void> {
    await world.east.admin.createTopics([{ name: 'u', partitions: 1 }]);
    await world.east.producer({}).send('u', { value: '1' });
    const copier = await start(world);
    await world.until('u is copied', async () =>
      (await world.status()).partitions.some(
        (it) => it.topic === 'u' && it.sourceEndOffset === 1 && it.lagRecords === 0,
      ),
    );
    copier.kill();
  }

  test('is reported, holds up no other one, and is copied when the error ends', () =>
    MirrorWorld.run({}, async (world) => {
      const { east, west } = world;
      await withHealthyTopic(world);
      const [clusters, failed, stop] = [world.clusters(), ['t'], new AbortController()];
      listWithError(clusters.source, failed);
      const running = Promise.allSettled([new Copier(clusters, LINK).run(stop.signal)]);
      await east.admin.alterGroupOffsets('g', [{ topic: 'u', partition: 0, offset: 1n }]);
      await east.admin.createTopics([{ name: 'v', partitions: 1 }]);
      await world.sleep(20_000);
      expect((await west.admin.describeGroup('g')).partitions).toMatchObject([{ committedOffset: 1n }]);
      expect(await west.admin.listTopics()).toContain('v');
      expect(await world.problems()).toContain('lists topic t with the error LEADER_NOT_AVAILABLE');
      expect(await world.problems()).not.toMatch(/deleted|try again/);
      expect((await world.status()).partitions.filter((it) => !it.isLagKnown)).toMatchObject([{ topic: 't' }]);
      failed.pop();
      await put(east, 'late=1');
      await caughtUp(world);
      await world.until('no problem is left', async () => (await world.problems()) === '');
      stop.abort();
      await running;
    }));

  /** Runs a copier that has copied an offset of the group `g` before the error of `t` begins. */
  async function failingLater(world: MirrorWorld) {
    await withHealthyTopic(world);
    const [clusters, failed, stop] = [world.clusters(), [] as string[], new AbortController()];
    listWithError(clusters.source, failed);
    const running = Promise.allSettled([new Copier(clusters, LINK).run(stop.signal)]);
    await world.east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 0n }]);
    await world.sleep(15_000);
    expect(await copiedOffsets(world)).toEqual([0n]);
    failed.push('t');
    await world.sleep(10_000);
    return {
      endError: () => failed.pop(),
      async [Symbol.asyncDispose]() {
        stop.abort();
        await running;
      },
    };
  }

  test('is still copied as long as its leader answers', () =>
    MirrorWorld.run({}, async (world) => {
      await using _copier = await failingLater(world);
      await put(world.east, 'late=1');
      await world.sleep(20_000);
      expect(await world.west.range('t')).toEqual(await world.east.range('t'));
    }));

  test('loses the offsets of a group that was deleted meanwhile', () =>
    MirrorWorld.run({}, async (world) => {
      await using copier = await failingLater(world);
      await world.east.admin.deleteGroup('g');
      copier.endError();
      await world.sleep(70_000);
      expect(await copiedOffsets(world)).toEqual([]);
    }));

  test('gets new offsets in place of those without a mark', () =>
    MirrorWorld.run({}, async (world) => {
      await using copier = await failingLater(world);
      await storeUnmarked(world, 'g', 't', 0n);
      await world.sleep(10_000);
      await world.east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 1n }]);
      copier.endError();
      await world.sleep(40_000);
      expect(await copiedOffsets(world)).toEqual([1n]);
    }));

  test('is the only unknown one in a forced failover, also without a copy', () =>
    MirrorWorld.run({}, async (world) => {
      await withHealthyTopic(world);
      await world.east.producer({}).send('u', { value: '2' });
      await world.east.admin.createTopics([{ name: 'v', partitions: 1 }]);
      const options = { ...world.clusters(), name: LINK, fences: false, note: () => undefined };
      listWithError(options.source, ['t', 'v']);
      expect(await failOver({ ...options, isForced: true }, CALL)).toMatchObject([
        { topic: 't', isExact: false, unknown: expect.stringContaining('LEADER_NOT_AVAILABLE') },
        { topic: 'u', isExact: true, missingRecords: 1 },
        { topic: 'v', isExact: false, partition: -1 },
      ]);
    }));
});

describe('a topic that the source hides for a while', () => {
  async function hideWithCopiedOffset(world: MirrorWorld): Promise<void> {
    await world.east.admin.createTopics([{ name: 'u', partitions: 1 }]);
    await start(world);
    await world.east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 0n }]);
    await world.sleep(15_000);
    expect(await copiedOffsets(world)).toEqual([0n]);
    await world.east.admin.createAcls([RESERVATION]);
    await world.sleep(10_000);
  }

  test('loses the offsets of a group that was deleted meanwhile', () =>
    MirrorWorld.run(WORLD, async (world) => {
      await hideWithCopiedOffset(world);
      await world.east.admin.deleteGroup('g');
      await world.east.admin.deleteAcls([RESERVATION]);
      await world.sleep(70_000);
      expect(await copiedOffsets(world)).toEqual([]);
    }));

  test('gets new offsets in place of those without a mark', () =>
    MirrorWorld.run(WORLD, async (world) => {
      await hideWithCopiedOffset(world);
      await storeUnmarked(world, 'g', 't', 0n);
      await world.sleep(10_000);
      await world.east.admin.deleteAcls([RESERVATION]);
      await world.sleep(1_000);
      await world.east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 1n }]);
      await world.sleep(40_000);
      expect(await copiedOffsets(world)).toEqual([1n]);
    }));
});

describe('a topic that is deleted in the source', () => {
  async function deleteWithCopiedOffset(world: MirrorWorld, topic: string): Promise<void> {
    await world.east.admin.createTopics([{ name: 'u', partitions: 1 }]);
    await world.east.send('u', ['1']);
    await start(world);
    await world.east.admin.alterGroupOffsets('g', [{ topic, partition: 0, offset: 0n }]);
    await world.sleep(15_000);
    expect(await copiedOffsets(world)).toEqual([0n]);
    await world.east.admin.deleteTopics(['t']);
    await world.sleep(20_000);
  }

  test('leaves no group behind on which a failover needs a right', () =>
    MirrorWorld.run(WORLD, async (world) => {
      await deleteWithCopiedOffset(world, 't');
      await world.east.admin.deleteGroup('g');
      await world.east.admin.createAcls([{ ...RESERVATION, resourceType: 'group', resourceName: 'g' }]);
      await world.sleep(10_000);
      expect(await world.problems()).not.toContain('group g');
      await world.failOver(false);
    }));

  test('needs no right on its copy when old offsets are marked', () =>
    MirrorWorld.run(WORLD, async (world) => {
      await deleteWithCopiedOffset(world, 'u');
      const forAll = { ...RESERVATION, principal: 'User:*' };
      await world.west.admin.createAcls([forAll, { ...forAll, permission: 'deny', operation: 'read' }]);
      await world.sleep(1_000);
      await storeUnmarked(world, 'g', 'u', 0n);
      await world.sleep(10_000);
      await world.east.admin.alterGroupOffsets('g', [{ topic: 'u', partition: 0, offset: 1n }]);
      await world.sleep(30_000);
      expect(await copiedOffsets(world)).toEqual([1n]);
    }));
});
