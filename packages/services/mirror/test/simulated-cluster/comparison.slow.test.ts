import { MirrorProgress } from '@moldau/proto';
import { expect, test } from 'vitest';
import { HandoverCheck } from '../../src/compare/handover-check.ts';
import { compareClusters, drill, findSplits, isLagKnown, totalLag } from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { caughtUp, check, losing, mirrored, put, recordsOf, reported, SAVED } from './ledger.ts';
import { CALL, LINK, MirrorWorld, values } from './mirror-world.ts';

test('comparison: check, drill and failover count a topic and a partition without a copy', () =>
  MirrorWorld.run({}, async (world) => {
    const { east } = world;
    (await mirrored(world, ['a=1'], {})).kill();
    await east.admin.createPartitions([{ name: 't', partitions: 2 }]);
    await east.admin.createTopics([{ name: 'u', partitions: 1 }]);
    await east.send('t', ['b'], 1);
    await east.send('u', values('c', 3));
    await east.admin.deleteRecords([{ topic: 'u', partition: 0, before: 1n }]);
    expect(await check(world)).toBe(
      't: there is no copy of 1 partition with 1 offset,u: there is no copy of 1 partition with 2 offsets',
    );
    const points = [
      { topic: 't', partition: 0, hasCopy: true, missingRecords: 0, isExact: true },
      { topic: 't', partition: 1, hasCopy: false, missingRecords: 1, isExact: true },
      { topic: 'u', partition: 0, hasCopy: false, missingRecords: 2, isExact: true },
    ];
    expect((await drill(world.clusters(), LINK, CALL)).points).toMatchObject(points);
    expect(await world.failOver(true)).toMatchObject(points);
  }));

test.each([
  [true, []],
  [false, ['late=1']],
])('comparison: that status knows the lag after a failover is %s if it has left %j behind', (isKnown, tail) =>
  MirrorWorld.run({}, async (world) => {
    const copier = await mirrored(world, ['a=1'], {});
    await world.until('the lag is known', async () => isLagKnown(await world.status()));
    copier.kill();
    await put(world.east, ...tail);
    await world.failOver(true);
    expect((await world.status()).partitions).toMatchObject([{ endOffset: 1, lagRecords: 0, isLagKnown: isKnown }]);
  }),
);

test.each([
  ['t', 'the source has 2 offsets beyond the failover point'],
  ['u', 'the source has 2 offsets in this topic, which has no copy'],
])('comparison: check and status show what a failover has left behind in %s', (topic, text) =>
  MirrorWorld.run({}, async (world) => {
    const copier = await mirrored(world, ['a=1'], {});
    await world.until('the lag is known', async () => isLagKnown(await world.status()));
    copier.kill();
    if (topic === 'u') await world.east.admin.createTopics([{ name: topic, partitions: 1 }]);
    await world.east.send(topic, values('late', 2));
    await world.failOver(true);
    expect([isLagKnown(await world.status()), await check(world)]).toEqual([false, expect.stringContaining(text)]);
    copier.start();
    await reported(world, new RegExp(text));
  }),
);

test('comparison: status shows a topic that an open source gets after a whole failover', () =>
  MirrorWorld.run({}, async (world) => {
    await mirrored(world, ['a=1'], {});
    await world.failOver(false, { fences: false });
    expect([isLagKnown(await world.status()), await check(world)]).toEqual([true, '']);
    await world.east.admin.createTopics([{ name: 'u', partitions: 1 }]);
    await world.east.send('u', ['late']);
    await reported(world, /^u: .*no copy/);
    expect(isLagKnown(await world.status())).toBe(false);
  }));

test('comparison: check names a group that is further in the copy than in the source, or only there', () =>
  MirrorWorld.run({}, async (world) => {
    await mirrored(world, ['a=1', 'b=1'], {});
    const at = { topic: 't', partition: 0 };
    for (const group of ['ahead', 'equal']) await world.east.admin.alterGroupOffsets(group, [{ ...at, offset: 1n }]);
    for (const group of ['ahead', 'alone']) await world.west.admin.alterGroupOffsets(group, [{ ...at, offset: 2n }]);
    await world.sleep(3_000);
    const found = await compareClusters(world.clusters(), (await world.status()).link, CALL);
    expect(found.filter(({ kind }) => kind === 'groups')).toMatchObject([
      { message: expect.stringMatching(/: alone$/) },
      { message: expect.stringMatching(/: ahead$/) },
    ]);
  }));

test('comparison: a planned failover waits for a doubtful copy, though its end is that of the source', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const copier = await mirrored(world, ['a=1'], {});
    await losing(world, async () => {
      await put(east, 'lost=1');
      await caughtUp(world);
      copier.kill();
    });
    await put(east, 'other=1');
    await east.admin.deleteRecords([{ topic: 't', partition: 0, before: 2n }]);
    const of = { ...world.clusters(), name: LINK, store: await LinkStore.open(west.client, CALL) };
    const handover = new HandoverCheck(of, () => true);
    const problems = () => handover.problems({ isFinal: true }, CALL);
    const doubt = { severity: 'pending', isOfRecords: true, message: expect.stringContaining('may have lost') };
    expect([await problems(), await problems()]).toMatchObject([[doubt], [doubt]]);
    copier.start();
    await world.until('nothing is pending', async () => (await problems()).length === 0);
    expect(await recordsOf(west, SAVED)).toEqual(['a=1', 'lost=1']);
  }));

test('comparison: status and metrics count a topic that was made anew, and know no lag without the source', () =>
  MirrorWorld.run({}, async (world) => {
    const { east } = world;
    await east.admin.createTopics([{ name: 'u', partitions: 1 }]);
    const copier = await mirrored(world, ['a=1'], {});
    const metric = (name: string) =>
      [...(copier.node?.samples() ?? [])].filter((each) => each.name === `moldau_mirror_${name}`);
    await world.until('the lag is known', async () => isLagKnown(await world.status()));
    await east.admin.deleteTopics(['u']);
    await east.admin.createTopics([{ name: 'u', partitions: 1 }]);
    await east.send('u', values('b', 2));
    await world.until('u is counted', async () => totalLag((await world.status()).partitions).lagRecords === 2);
    expect(metric('lag_records')).toMatchObject([{ value: 0 }, { value: 2 }]);
    expect(metric('uncopied_partitions')).toMatchObject([{ value: 1 }]);
    for (const machine of east.machines) machine.kill();
    await world.sleep(6_000);
    expect((await world.status()).partitions).toMatchObject([{ isLagKnown: false }, { isLagKnown: false }]);
    expect([metric('lag_records'), metric('unknown_lags')]).toMatchObject([[{ value: 2 }], [{ value: 2 }]]);
    expect(await world.failOver(true)).toMatchObject([
      { topic: 't', isExact: false, earlierOffsets: null },
      { topic: 'u', isExact: false, hasCopy: false, missingRecords: 2 },
    ]);
  }));

test.each([
  ['a topic without a copy', 'secret', 'literal', '--accept-loss', { topic: 'secret', partition: -1 }],
  ['a prefix', 's', 'prefixed', '--accept-loss', { topic: 's*', partition: -1 }],
  ['a topic with a copy', 't', 'literal', 'its copy may lack records', { topic: 't', partition: 0 }],
] as const)('comparison: %s that the login may not see is unknown', (_, resourceName, patternType, refusal, row) => {
  const authorizer = { superUsers: new Set<string>(), allowsIfNoAclFound: true };
  return MirrorWorld.run({ brokerConfig: ({ host }) => (host === 'east-1' ? { authorizer } : {}) }, async (world) => {
    await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await put(world.east, 'a=1');
    await world.link({ copiesAcls: false });
    world.copier();
    await world.expectEqual('t');
    await world.east.admin.createAcls([
      { principal: 'User:ann', operation: 'read', resourceType: 'topic', resourceName, patternType },
    ]);
    await world.until('the status has it', async () => String((await world.status()).unlistedTopics) === row.topic);
    expect(isLagKnown(await world.status())).toBe(false);
    expect(await world.problems()).toContain(`may not list ${row.topic}`);
    const differences = await compareClusters(world.clusters(), (await world.status()).link, CALL);
    expect(differences.map(({ message }) => message).join()).toContain(`what the source has under ${row.topic},`);
    await expect(world.failOver(false)).rejects.toThrow(refusal);
    expect((await world.failOver(true)).filter(({ isExact }) => !isExact)).toMatchObject([row]);
  });
});

test.each([
  ['answers', [['c/0', 0]], 1],
  ['is gone', [], 2],
])('comparison: a forced failover names the transactions that it splits, if the source %s', (how, missing, count) =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics(['a', 'b', 'c'].map((name) => ({ name, partitions: 1 })));
    await world.link();
    world.copier();
    const commitInA = async (transactionalId: string): Promise<void> => {
      await using own = east.producer({ transactionalId });
      await own.transaction((each) => each.send('a', { value: transactionalId }));
    };
    await commitInA('long before');
    await world.sleep(10_000);
    await using producer = east.producer({ transactionalId: 'split' });
    await producer.transaction(async (each) => {
      for (const topic of ['a', 'b']) await each.send(topic, { value: 'x' });
      await world.expectEqual('b');
      await west.admin.alterConfigs(
        ['b', 'c'].map((name) => ({ type: 'topic', name, setting: 'mirror.error', value: 'held up' })),
      );
      await world.sleep(6_000);
      await each.send('c', { value: 'x' });
    });
    await world.until('the marker is copied', async () => (await west.range('a'))[1] === 4);
    await commitInA('whole');
    await world.until('the marker is copied', async () => (await west.range('a'))[1] === 6);
    if (how === 'is gone') for (const machine of east.machines) machine.kill();
    await west.admin.alterGroupOffsets('reader', [{ topic: 'a', partition: 0, offset: 1n }]);
    const { producers, groupIds, unknown } = await findSplits(world.clusters(), await world.failOver(true), CALL);
    expect(groupIds).toEqual(['reader']);
    // A command that is repeated has not seen the transaction open.
    expect((await world.failOver(true)).map((it) => it.abortedTransactions)).toEqual([0, 1, 0]);
    expect([producers.length, unknown]).toEqual([count, undefined]);
    expect(producers.map((it) => [[...it.committed], [...it.aborted], [...it.missing]])[0]).toEqual([
      [['a/0', 3]],
      [['b/0', 0]],
      missing,
    ]);
  }),
);

test('comparison: a repeated failover takes no count from a report that is older than the first', () =>
  MirrorWorld.run({}, async (world) => {
    (await mirrored(world, ['a=1'], {})).kill();
    await world.failOver(true);
    await using store = await LinkStore.open(world.west.client, CALL);
    const uncopied = [{ topic: 't', partition: 0, sourceStart: 0, sourceEnd: 1, sinceMs: 0, otherTopicId: '' }];
    await store.putProgress(LINK, MirrorProgress.create({ uncopied }), CALL);
    for (const machine of world.east.machines) machine.kill();
    expect(await world.failOver(true)).toMatchObject([{ hasCopy: true, missingRecords: 0, isExact: false }]);
  }));
