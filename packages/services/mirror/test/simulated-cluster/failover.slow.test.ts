import { randomInteger } from '@moldau/base';
import { type Acl, ControllerService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { deleteLink, drill, failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, values } from './mirror-world.ts';

function reverse(world: MirrorWorld) {
  const wanted = { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' };
  return planFailback(world.clusters(world.west, world.east), wanted, CALL);
}

test('mirror failover: a planned one under load loses nothing, and so does the way back', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.link();
    await expect(world.failOver(false)).rejects.toThrow('no copier is running');
    world.copier();
    await using producer = east.producer();
    const acknowledged: string[] = [];
    const load = (async () => {
      for (const value of values('a', 1_000)) {
        acknowledged.push(`${(await producer.send('t', { value })).offset} ${value}`);
        await world.sleep(50);
      }
    })().catch((error: unknown) => error);
    await world.sleep(1_500);
    await east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 7n }]);
    const points = await world.failOver(false);
    expect(await load).toMatchObject({ code: 'POLICY_VIOLATION' });
    expect(points).toMatchObject([{ endOffset: acknowledged.length, missingRecords: 0, isExact: true }]);
    expect(await west.read('t')).toEqual(acknowledged);
    expect((await west.admin.describeGroup('g')).partitions[0]?.committedOffset).toBe(7n);
    await west.send('t', values('b', 3));

    const [{ topicId } = { topicId: '' }] = await east.admin.describeTopics(['t']);
    const plan = await reverse(world);
    expect(plan.surplus).toEqual([]);
    await failBack(world.clusters(west, east), plan, CALL);
    world.copier('copier-back', west, east);
    await world.expectEqual('t');
    await world.until('the copier has reported', async () => (await world.status(east)).isCopierRunning);
    await world.failOver(false, { from: west, to: east });
    await east.send('t', ['home']);
    expect(await east.read('t')).toHaveLength(acknowledged.length + 4);
    expect(await east.admin.describeTopics(['t'])).toMatchObject([{ topicId }]);
    await expect(reverse(world)).rejects.toThrow('this cluster has taken over last');
    // The first link must not open the topic that the second one has closed.
    await expect(world.failOver(true)).rejects.toThrow('has failed over to the other cluster since');
    await expect(west.send('t', ['x'])).rejects.toThrow('read-only because of a failover');
    await deleteLink(west.client, LINK, CALL);
    await expect(world.status()).rejects.toMatchObject({ code: 'RESOURCE_NOT_FOUND' });
  }));

test('mirror failover: a planned one that times out opens the source again', () =>
  MirrorWorld.run({}, async (world) => {
    const { east } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.link();
    world.copier();
    await using producer = east.producer({ transactionalId: 't' });
    await producer.transaction(async (each) => {
      await each.send('t', { value: 'open' });
      await world.sleep(1_000);
      await expect(world.failOver(false, { timeoutMs: 3_000 })).rejects.toThrow('t/0 has an open transaction');
      await world.sleep(100);
      await each.send('t', { value: 'more' });
    });
    // A commit is answered before its markers are written.
    await world.until('the source has the marker', async () => (await east.range('t', 0))[1] === 3);
    await world.expectEqual('t');
    expect((await world.status()).link.state).toBe('active');
  }));

test('mirror failover: producer ids of the source do not make new batches duplicates, also after a restart', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.link({ groups: [] });
    // The first producers of both clusters have the same ids. Those of the target get theirs before it restarts.
    await west.admin.createTopics([{ name: 'own', partitions: 1 }]);
    const producers = values('b', 6).map((value) => ({ value, producer: west.producer() }));
    for (const { producer, value } of producers) await producer.send('own', { value });
    for (const value of values('a', 12)) await east.send('t', [value]);
    const copier = world.copier();
    await world.expectEqual('t');
    copier.kill();
    await world.failOver(true);
    for (const broker of west.brokers) broker.losePower();
    for (const broker of west.brokers) broker.start();
    for (const { producer, value } of producers) await producer.send('t', { value });
    expect((await west.read('t')).slice(12)).toEqual(values('b', 6).map((value, index) => `${13 + index} ${value}`));
  }));

test('mirror failover: a forced one aborts open transactions and says what is missing; failback saves that', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics(['t', 'whole'].map((name) => ({ name, partitions: 1 })));
    await east.send('t', ['a']);
    await east.send('whole', ['a']);
    await world.link();
    const copier = world.copier();
    await using producer = east.producer({ transactionalId: 't' });
    await producer.transaction(async (each) => {
      await each.send('t', { value: 'open' });
      await world.expectEqual('t');
      await world.sleep(1_500);
      world.cut('copier', east);
    });
    const cutMs = world.ports.clock.wallMs();
    // A commit is confirmed before its marker is written.
    while ((await east.range('t'))[1] !== 3) await world.sleep(1);
    await east.send('t', values('lost', 2));
    await world.sleep(5_000);
    expect(await world.problems()).toContain('the source does not answer');

    const tried = await drill(world.clusters(), LINK, CALL);
    expect(tried.points[0]).toMatchObject({ endOffset: 2, missingRecords: 3, isExact: true, abortedTransactions: 1 });
    expect(tried.recoveryMs).toBeGreaterThan(0);
    expect((await west.admin.listTopics()).filter((name) => name.includes('drill'))).toEqual([]);
    expect([await west.range('t'), await west.config('t', 'mirror.state')]).toEqual([[0, 2], 'mirroring']);

    for (const broker of east.brokers) broker.losePower();
    const [point] = await world.failOver(true, { fences: false });
    expect(world.notes.join()).toContain('the copier has last reported: the source does not answer');
    expect(point).toMatchObject({ topic: 't', endOffset: 2, isExact: false, abortedTransactions: 1 });
    expect(cutMs - (point?.completeMs ?? 0)).toSatisfy((ms: number) => ms >= 0 && ms < 2_500);
    await west.send('t', ['b']);
    expect(await west.read('t')).toEqual(['0 a', '4 b']);

    for (const broker of east.brokers) broker.start();
    world.network.healAll();
    await world.sleep(6_000);
    copier.kill();
    const plan = await reverse(world);
    expect(plan.surplus).toEqual([{ topic: 't', partition: 0, startOffset: 1, endOffset: 5 }]);
    await east.send('t', ['late']);
    expect(await failBack(world.clusters(west, east), plan, CALL)).toMatchObject([{ topic: 't', records: 4 }]);
    expect(await east.read('__failback.1.t')).toEqual(['1 open', '3 lost0', '4 lost1', '5 late']);
    world.copier('copier-back', west, east);
    await world.expectEqual('t');
    await world.expectEqual('whole');
    expect(await east.read('t')).toEqual(['0 a', '4 b']);
  }));

test('mirror failover: the rights that the guide names for the target are enough', () =>
  MirrorWorld.run({ superUsers: { east: ['User:ANONYMOUS'], west: [] } }, async (world) => {
    const { east, west } = world;
    const acl = (operation: Acl['operation'], resourceType: Acl['resourceType'], name: string): Acl => ({
      ...{ principal: 'User:ANONYMOUS', host: '*', permission: 'allow', operation, resourceType },
      resourceName: name.replace('*', ''),
      patternType: name.endsWith('*') ? 'prefixed' : 'literal',
    });
    const acls = [acl('alter', 'cluster', 'kafka-cluster'), acl('read', 'group', 'g')];
    acls.push(...['t', '__mirrors*', '__drill.*'].map((name) => acl('all', 'topic', name)));
    await west.channel('controller', 19090).call(ControllerService.createAcls, { acls }, CALL);
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await east.admin.createAcls([
      { principal: 'User:ann', operation: 'read', resourceType: 'topic', resourceName: 't' },
    ]);
    await east.send('t', ['a']);
    await east.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 1n }]);
    await world.link();
    world.copier();
    await world.sleep(3_000);
    expect(await world.problems()).toBe('');
    await drill(world.clusters(), LINK, CALL);
    await world.failOver(false);
    expect(await west.admin.describeAcls({ principal: 'User:ann' })).toHaveLength(1);
    expect((await west.admin.describeGroup('g')).partitions[0]?.committedOffset).toBe(1n);

    // They are also enough for a failback into that cluster.
    await failBack(world.clusters(west, east), await reverse(world), CALL);
    await world.failOver(true, { fences: false, from: west, to: east });
    await west.send('t', ['stray']);
    const wanted = { name: LINK, sourceAddresses: east.kafka, sourceProfile: '' };
    await failBack(world.clusters(), await planFailback(world.clusters(), wanted, CALL), CALL);
    expect(await west.read('__failback.1.t')).toEqual(['2 stray']);
  }));

test.each([1, 2, 3])('mirror: seed %i: two copiers, cuts and kills leave the same bytes', (seed) =>
  MirrorWorld.run({ seed, brokers: 3 }, async (world) => {
    const { east, west, network } = world;
    const random = world.random.fork('faults');
    await east.admin.createTopics([{ name: 't', partitions: 2 }]);
    await world.link();
    const copiers = [world.copier('copier-1'), world.copier('copier-2')];
    let isLoaded = true;
    const load = async (): Promise<void> => {
      await using producer = east.producer();
      for (let index = 0; isLoaded; index++) {
        await producer.send('t', { value: `v${index}`.padEnd(200), partition: index % 2 });
        await world.sleep(100);
      }
    };
    const loading = load();
    const any = <T>(items: readonly T[]): T => items[randomInteger(random, 0, items.length)] as T;
    for (let round = 0; round < 8; round++) {
      const machine = any<{ losePower(): void; kill(): void; start(): void }>(
        any([east.brokers, west.brokers, copiers]),
      );
      const fault = any(['kill', 'power', 'cut']);
      if (fault === 'kill') machine.kill();
      else if (fault === 'power') machine.losePower();
      else for (const { host } of copiers) world.cut(host, any([east, west]));
      await world.sleep(randomInteger(random, 100, 5_000));
      if (fault === 'cut') network.healAll();
      else machine.start();
      await world.sleep(randomInteger(random, 100, 1_500));
    }
    isLoaded = false;
    await loading;
    await world.sleep(6_000);
    for (const partition of [0, 1]) await world.expectEqual('t', partition);
    expect((await west.range('t'))[1]).toBeGreaterThan(20);
    expect(await west.config('t', 'mirror.error')).toBeUndefined();
    expect((await world.failOver(false)).map(({ missingRecords }) => missingRecords)).toEqual([0, 0]);
    await west.send('t', ['writable']);
  }),
);
