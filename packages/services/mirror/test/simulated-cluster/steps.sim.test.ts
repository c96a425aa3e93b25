import { expect, test } from 'vitest';
import { compareClusters, editLink, failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';

const LOCKED = { superUsers: { east: ['User:ANONYMOUS'], west: ['User:ANONYMOUS'] } };

async function start(world: MirrorWorld, wanted: Parameters<MirrorWorld['link']>[0] = {}): Promise<void> {
  await world.east.admin.createTopics(['a', 'b'].map((name) => ({ name, partitions: 1 })));
  for (const topic of ['a', 'b']) await world.east.send(topic, ['0', '1']);
  await world.link(wanted);
  world.copier();
  await world.sleep(3_000);
}

async function differences(world: MirrorWorld): Promise<string[]> {
  const found = await compareClusters(world.clusters(), (await world.status()).link, CALL);
  return found.map(({ message }) => message);
}

test('mirror steps: one topic moves with its ACLs, and the other goes on being copied', () =>
  MirrorWorld.run(LOCKED, async (world) => {
    const { east, west } = world;
    const read = { principal: 'User:ann', operation: 'read', resourceType: 'topic' } as const;
    await east.admin.createAcls(['a', 'b'].map((resourceName) => ({ ...read, resourceName })));
    await start(world);
    await expect(world.failOver(false, { step: { topics: ['a', 'typo'], groups: [] } })).rejects.toThrow(
      'no copy of typo',
    );
    const step = { topics: ['a*'], groups: [] };
    expect(await world.failOver(false, { step })).toMatchObject([{ topic: 'a', endOffset: 2, missingRecords: 0 }]);
    await west.send('a', ['new']);
    await expect(east.send('a', ['x'])).rejects.toThrow('read-only');
    await expect(west.send('b', ['x'])).rejects.toThrow('read-only');
    await east.send('b', ['2']);
    await world.expectEqual('b');
    expect(await world.failOver(false, { step })).toMatchObject([{ endOffset: 2 }]);

    await east.admin.deleteAcls([read]);
    await east.admin.deleteTopics(['a']);
    await world.sleep(7_000);
    expect(await west.admin.describeAcls()).toMatchObject([{ resourceName: 'a' }]);
    expect(await world.problems()).toBe('');
    expect(await world.failOver(false)).toMatchObject([{ endOffset: 2 }, { endOffset: 3 }]);
    expect(await west.read('a')).toEqual(['0 0', '1 1', '3 new']);
  }));

test('mirror steps: a group that has moved no longer follows the source', () =>
  MirrorWorld.run({}, async (world) => {
    const commit = (offset: bigint) =>
      Promise.all(
        ['g', 'h'].map((id) => world.east.admin.alterGroupOffsets(id, [{ topic: 'a', partition: 0, offset }])),
      );
    const committed = async (id: string) => (await world.west.admin.describeGroup(id)).partitions[0]?.committedOffset;
    await start(world);
    await commit(0n);
    await world.sleep(3_000);
    await commit(1n);
    await expect(world.failOver(false, { step: { topics: [], groups: ['typo'] } })).rejects.toThrow('no group typo');
    await world.failOver(false, { step: { topics: [], groups: ['g'] } });
    await commit(2n);
    await world.sleep(3_000);
    expect([await committed('g'), await committed('h')]).toEqual([1n, 2n]);
  }));

test('mirror steps: a producer that still writes to a moved topic is reported, also after the last step', () =>
  MirrorWorld.run({}, async (world) => {
    const reports = (text: string) => world.until(text, async () => (await world.problems()).includes(text));
    await start(world);
    await world.failOver(true, { fences: false, step: { topics: ['a'], groups: [] } });
    await world.east.send('a', ['late']);
    await reports('a: the topic has moved here, but the source has 1 offset beyond');
    await world.failOver(true, { fences: false });
    await world.east.send('b', ['late', 'later']);
    await reports('b: the topic has moved here, but the source has 2 offsets beyond');
  }));

test('mirror scope: an exclusion is named, and can be lifted, but leaves no copy behind', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world, { excludedTopics: ['b*'] });
    expect(await world.west.admin.listTopics()).not.toContain('b');
    expect(await differences(world)).toEqual(['b: not selected by this mirror']);
    await expect(editLink(world.clusters(), LINK, { excludedTopics: ['a'] }, CALL)).rejects.toThrow(
      'would stay read-only',
    );
    await editLink(world.clusters(), LINK, { excludedTopics: [] }, CALL);
    await world.expectEqual('b');
    expect(await differences(world)).toEqual([]);
  }));

test('mirror check: what is not copied is still known when the source is gone', () =>
  MirrorWorld.run(LOCKED, async (world) => {
    const { admin, brokers } = world.east;
    await admin.createTopics([{ name: 'c', partitions: 1, configs: { durability: 'replicated' } }]);
    await admin.alterConfigs([{ type: 'cluster', name: '', setting: 'auto.create.topics.enable', value: 'true' }]);
    await admin.alterQuotas([{ entity: { user: 'ann' }, values: { producer_byte_rate: 1e6 } }]);
    await admin.createAcls([
      { principal: 'User:ops', operation: 'alter', resourceType: 'cluster', resourceName: 'kafka-cluster' },
    ]);
    await start(world, { copiesQuotas: false });
    const found = await differences(world);
    const texts = ['c: durability=replicated', 'auto.create.topics.enable is true', 'User:ops', 'not copy 1 quota'];
    expect(found).toEqual(expect.arrayContaining(texts.map((text) => expect.stringContaining(text))));
    await world.sleep(5_000);
    for (const broker of brokers) broker.kill();
    await world.sleep(80_000);
    expect((await world.status()).differences.map(({ message }) => message)).toEqual(found);
  }));

test('mirror quotas: follow the source unless they are set in the target, and follow back after a failback', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const set = ({ admin }: typeof east, user: string | null, rate: number | null) =>
      admin.alterQuotas([{ entity: { user }, values: { producer_byte_rate: rate } }]);
    const rates = async ({ admin }: typeof east) =>
      (await admin.describeQuotas()).map(({ entity, values }) => `${entity.user} ${values.producer_byte_rate}`);
    for (const user of [null, 'ann', 'bob']) await set(east, user, 1e6);
    await start(world);
    expect(await rates(west)).toEqual(['null 1000000', 'ann 1000000', 'bob 1000000']);
    await Promise.all([set(east, null, null), set(east, 'ann', 20), set(west, 'bob', 30)]);
    expect(await differences(world)).toEqual([expect.stringContaining('user "bob" producer_byte_rate=1000000')]);
    await world.failOver(false);
    expect(await rates(west)).toEqual(['ann 20', 'bob 30']);

    await set(west, 'ann', 40);
    const back = world.clusters(west, east);
    await failBack(
      back,
      await planFailback(back, { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' }, CALL),
      CALL,
    );
    world.copier('copier-back', west, east);
    await world.sleep(6_000);
    expect(await rates(east)).toEqual(['ann 40', 'bob 1000000']);
    expect(await world.problems()).toBe('');
  }));
