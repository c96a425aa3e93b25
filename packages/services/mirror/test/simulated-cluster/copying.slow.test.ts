import { present } from '@moldau/base';
import { Admin, string } from '@moldau/client';
import { CoordinationService, TransactionMarkers } from '@moldau/proto';
import { parseBatchHeader } from '@moldau/records';
import { expect, onTestFinished, test, vi } from 'vitest';
import { changeLink, deleteLink } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, type Site, values } from './mirror-world.ts';

test('mirror: copies batches, transactions, configs, new partitions and new topics, and rejects producers', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([
      { name: 'app.a', partitions: 1, configs: { 'segment.ms': '70000', 'min.insync.replicas': '1' } },
      { name: 'other', partitions: 1 },
    ]);
    await using producer = east.producer({ transactionalId: 't', compression: 'gzip' });
    await producer.transaction((each) => each.send('app.a', { value: 'committed' }));
    const aborted = producer.transaction(async (each) => {
      await each.send('app.a', { value: 'aborted' });
      throw new Error('no');
    });
    await expect(aborted).rejects.toThrow('no');
    await world.link({ topics: ['app.*'] });
    expect(await world.problems()).toContain('no copier is running');
    const copier = world.copier();
    await east.send('app.a', ['plain']);
    await world.expectEqual('app.a');
    expect(await west.read('app.a')).toEqual(['0 committed', '4 plain']);
    await expect(west.send('app.a', ['x'])).rejects.toMatchObject({
      code: 'POLICY_VIOLATION',
      message: expect.stringContaining('read-only mirror'),
    });
    // The marker of a producer that has only added the partition to its transaction must not take an offset.
    const partitions = (await west.admin.describeTopics(['app.a'])).map(({ topicId }) => ({ topicId, partition: 0 }));
    const markers = [TransactionMarkers.create({ producerId: 99, partitions })];
    const written = await west.channel('1', 19100).call(CoordinationService.writeTransactionMarkers, { markers }, CALL);
    expect([written.results, await west.range('app.a')]).toEqual([[{ errorCodes: [0] }], [0, 5]]);
    const byHand = { type: 'topic', name: 'app.a', setting: 'mirror.state', value: undefined } as const;
    await expect(west.admin.alterConfigs([byHand])).rejects.toThrow('moldau mirror failover');
    await expect(deleteLink(west.client, LINK, CALL)).rejects.toThrow('still has read-only copies');
    expect([await west.config('app.a', 'segment.ms'), await west.config('app.a', 'min.insync.replicas')]).toEqual([
      '70000',
      '2',
    ]);

    await east.admin.alterConfigs([
      { ...byHand, setting: 'segment.ms' },
      { ...byHand, setting: 'retention.ms', value: '-1' },
    ]);
    await east.admin.createPartitions([{ name: 'app.a', partitions: 2 }]);
    await east.admin.createTopics([{ name: 'app.b', partitions: 1 }]);
    await east.send('app.a', ['second'], 1);
    await east.send('app.b', ['new']);
    await world.expectEqual('app.a', 1);
    await world.expectEqual('app.b');
    expect([await west.config('app.a', 'segment.ms'), await west.config('app.a', 'retention.ms')]).toEqual([
      '604800000',
      '-1',
    ]);
    expect(await west.admin.listTopics()).not.toContain('other');
    await world.sleep(2_500);
    expect(await world.problems()).toBe('');
    const lags = [...present(copier.node, 'the copier').samples()].filter(
      ({ name }) => name === 'moldau_mirror_lag_records',
    );
    expect(lags.map(({ value }) => value)).toEqual([0, 0, 0]);
  }));

test('mirror: follows the log start, also within a batch and past the end of the copy', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const deleteBefore = (topic: string, before: bigint) => east.admin.deleteRecords([{ topic, partition: 0, before }]);
    await east.admin.createTopics(['t', 'emptied'].map((name) => ({ name, partitions: 1 })));
    await east.send('t', values('a', 3));
    await using producer = east.producer({ lingerMs: 50 });
    await Promise.all(values('b', 5).map((value) => producer.send('t', { value })));
    await east.send('emptied', values('a', 4));
    await deleteBefore('t', 5n);
    await deleteBefore('emptied', 4n);
    await world.link();
    world.copier();
    await world.expectEqual('t');
    await world.expectEqual('emptied');
    await deleteBefore('t', 7n);
    await world.expectEqual('t');
    expect(await west.read('t')).toEqual(['7 b4']);

    // The marker of this transaction is deleted before it is copied.
    await using transactional = east.producer({ transactionalId: 't' });
    await transactional.transaction(async (each) => {
      await each.send('t', { value: 'open' });
      await world.expectEqual('t');
      await changeLink(west.client, LINK, { state: 'paused' }, CALL);
      await world.sleep(1_000);
    });
    await east.send('t', values('c', 5));
    await world.sleep(4_000);
    const paused = (await world.status()).partitions.find(({ topic }) => topic === 't');
    expect(paused).toMatchObject({ endOffset: 9, lagRecords: 6 });
    expect(paused?.lagSeconds).toBeGreaterThan(2.9);
    await deleteBefore('t', 13n);
    await changeLink(west.client, LINK, { state: 'active' }, CALL);
    await world.expectEqual('t');
    for (const broker of west.brokers) broker.losePower();
    for (const broker of west.brokers) broker.start();
    await east.send('t', ['d']);
    await world.expectEqual('t');
    expect(await west.read('t')).toEqual(['13 c3', '14 c4', '15 d']);
    await world.until('the gap is reported', async () =>
      (await world.status()).partitions.some((each) => each.skippedRecords === 4),
    );
  }));

test('mirror: keeps the gaps of a compacted topic, and continues after either side has compacted', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const configs = { 'cleanup.policy': 'compact', 'segment.bytes': '4096', 'min.cleanable.dirty.ratio': '0.01' };
    await east.admin.createTopics([{ name: 't', partitions: 1, configs }]);
    const fill = async (): Promise<void> => {
      const before = (await east.batches('t')).length;
      await using producer = east.producer();
      for (const value of values('v'.repeat(400), 30)) await producer.send('t', { key: 'same', value });
      await world.until('the source is compacted', async () => (await east.batches('t')).length < before + 20);
    };
    await fill();
    await world.link();
    const copier = world.copier();
    await world.expectEqual('t');
    copier.kill();
    await fill();
    copier.start();
    await world.until('the copy has caught up', async () => (await west.range('t'))[1] === 60);
    expect((await west.batches('t')).at(-1)).toBe((await east.batches('t')).at(-1));
    await world.sleep(2_000);
    expect(await world.problems()).toBe('');
  }));

test('mirror: keeps the copy of a topic that the source deletes or replaces, until it is deleted', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const topics = [{ name: 't', partitions: 1 }];
    await east.admin.createTopics(topics);
    await west.admin.createTopics(topics);
    await expect(world.link()).rejects.toThrow('not a copy of this mirror');
    await west.admin.deleteTopics(['t']);
    await east.send('t', ['old']);
    await world.link();
    world.copier();
    await world.expectEqual('t');
    await east.admin.deleteTopics(['t']);
    await world.until('it is reported', async () => (await world.problems()).includes('the copy is kept'));
    await east.admin.createTopics(topics);
    await east.send('t', values('new', 3));
    await world.until('it is reported', async () => (await world.problems()).includes('created it again'));
    expect(await west.read('t')).toEqual(['0 old']);
    await expect(world.failOver(false)).rejects.toThrow('created it again');
    await west.admin.deleteTopics(['t']);
    await world.expectEqual('t');
  }));

test.each([
  ['is shorter than the copy', 1, 'it ends at offset 3, the copy at 5'],
  ['has grown past the copy again', 6, 'other ones than the copy at offset 4'],
])('mirror: stops for good when a source that lost records %s', (_, count, reason) =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const assignments = [{ partition: 0, brokerIds: [1, 2] }];
    await east.admin.createTopics([{ name: 't', assignments, configs: { 'min.insync.replicas': '1' } }]);
    await east.send('t', values('a', 2));
    await world.link({ groups: [] });
    const copier = world.copier();
    const [leader, follower] = east.brokers;
    follower?.kill();
    await east.send('t', values('lost', 3));
    await world.expectEqual('t');
    copier.kill();
    leader?.kill();
    follower?.start();
    await world.sleep(6_000);
    await east.admin.electLeaders([{ topic: 't', partition: 0 }], { unclean: true });
    await east.send('t', values('b', count));
    copier.start();
    await world.until('the topic has the error', async () => (await west.config('t', 'mirror.error')) !== undefined);
    await east.send('t', values('c', 6));
    copier.kill();
    copier.start();
    await world.sleep(3_000);
    expect(await world.problems()).toContain(reason);
    expect(await west.read('t')).toEqual(['0 a0', '1 a1', '2 lost0', '3 lost1', '4 lost2']);
  }),
);

test.each([
  ['stops after a loss', true],
  ['goes on without a loss', false],
])('mirror: when the source has compacted the end of the copy away, a running copier %s', (_, isLost) =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const configs = {
      'min.insync.replicas': '1',
      'cleanup.policy': 'compact',
      'segment.bytes': '4096',
      'min.cleanable.dirty.ratio': '0.01',
    };
    await east.admin.createTopics([{ name: 't', assignments: [{ partition: 0, brokerIds: [1, 2] }], configs }]);
    const send = async (count: number): Promise<void> => {
      await using producer = east.producer();
      for (const value of values('v'.repeat(400), count)) await producer.send('t', { key: 'same', value });
    };
    await send(2);
    await world.link({ groups: [] });
    const copier = world.copier();
    const [leader, follower] = east.brokers;
    if (isLost) follower?.kill();
    await send(3);
    await world.expectEqual('t');
    copier.process.stall(30_000);
    leader?.kill();
    if (isLost) follower?.start();
    await world.sleep(6_000);
    if (isLost) await east.admin.electLeaders([{ topic: 't', partition: 0 }], { unclean: true });
    leader?.start();
    await send(30);
    await world.until('the source is compacted', async () => (await east.batches('t')).length < 20);
    await world.sleep(40_000);
    expect(await world.problems()).toMatch(isLost ? /other ones than the copy before offset 5/ : /^$/);
    expect((await west.range('t'))[1]).toBe(isLost ? 5 : 35);
  }),
);

test('mirror: a running copier stops after a loss, also if the last batch is written again at the same offset', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    const configs = { 'min.insync.replicas': '1' };
    await east.admin.createTopics([{ name: 't', assignments: [{ partition: 0, brokerIds: [1, 2] }], configs }]);
    const timestamp = world.ports.clock.wallMs();
    // Like a retry, this writes the same bytes each time.
    const sendLast = async (): Promise<void> => {
      await using producer = east.producer({ idempotent: false });
      await producer.send('t', { key: 'last', value: 'last', timestamp });
    };
    await east.send('t', ['kept']);
    await world.link({ groups: [] });
    const copier = world.copier();
    const [leader, follower] = east.brokers;
    follower?.kill();
    await east.send('t', ['lost']);
    await sendLast();
    await world.expectEqual('t');
    copier.process.stall(30_000);
    leader?.kill();
    follower?.start();
    await world.sleep(6_000);
    await east.admin.electLeaders([{ topic: 't', partition: 0 }], { unclean: true });
    await east.send('t', ['other']);
    await sendLast();
    await east.send('t', ['later']);
    await world.sleep(40_000);
    expect(await world.problems()).toContain('other ones than the copy before offset 3');
    expect(await west.read('t')).toEqual(['0 kept', '1 lost', '2 last']);
  }));

test('mirror: copies a topic that begins with two underscores if it is named, but none that is reserved', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics(['__connect_offsets', '__unnamed'].map((name) => ({ name, partitions: 1 })));
    await east.send('__connect_offsets', ['a']);
    for (const pattern of ['__*', '__con*', '__consumer_offsets', '__mirrors', '__drill.dr.0'])
      await expect(world.link({ topics: [pattern] })).rejects.toThrow('each cluster has its own');
    await world.link({ topics: ['*', '_*', '__connect_*'] });
    world.copier();
    await world.sleep(3_000);
    await world.failOver(false);
    await west.send('__connect_offsets', ['b']);
    expect(await west.read('__connect_offsets')).toEqual(['0 a', '2 b']);
    await expect(west.admin.describeTopics(['__unnamed'])).rejects.toMatchObject({
      code: 'UNKNOWN_TOPIC_OR_PARTITION',
    });
  }));

test('mirror: a closed source takes only the markers of its open transactions, and a stopped copy none', () =>
  MirrorWorld.run({ brokers: 2 }, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.link();
    world.copier();
    const stop = [{ type: 'topic', name: 't', setting: 'mirror.state', value: 'stopped' }] as const;
    const abortIn = async (site: Site, producerId: number): Promise<void> => {
      const { topicId, partitions } = present((await site.admin.describeTopics(['t']))[0], 'the topic');
      const markers = [
        TransactionMarkers.create({ producerId, producerEpoch: 9, partitions: [{ topicId, partition: 0 }] }),
      ];
      const leader = site.channel(String(partitions[0]?.leaderId), 19100);
      const { results } = await leader.call(CoordinationService.writeTransactionMarkers, { markers }, CALL);
      expect(results).toEqual([{ errorCodes: [0] }]);
    };
    await using producer = east.producer({ transactionalId: 't' });
    await producer.transaction(async (each) => {
      await each.send('t', { value: 'open' });
      await world.expectEqual('t');
      for (const { admin } of [east, west]) await admin.alterConfigs(stop);
      await world.sleep(500);
    });
    await world.until('the source has the commit', async () => (await east.range('t'))[1] === 2);
    await abortIn(east, 99_999);
    // Both clusters assign the same producer ids.
    const [batch = ''] = await west.batches('t');
    await abortIn(west, parseBatchHeader(Buffer.from(batch, 'hex')).producerId);
    expect([await east.range('t'), await west.range('t')]).toEqual([
      [0, 2],
      [0, 1],
    ]);
    expect(await east.read('t')).toEqual(['0 open']);
  }));

test('mirror: keeps to its throttle', () =>
  MirrorWorld.run({}, async (world) => {
    await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.east.send('t', values('v'.repeat(5_000), 30));
    await world.link({ bytesPerSecondMax: 50_000 });
    const startedMs = world.scheduler.nowMs;
    world.copier();
    await world.expectEqual('t');
    // 300 kB, of which those of the first second need not wait.
    expect(world.scheduler.nowMs - startedMs).toBeGreaterThan(4_500);
    expect(world.scheduler.nowMs - startedMs).toBeLessThan(7_000);
  }));

test('mirror: copies offsets of groups up to the end of the copy, but not over a group with members', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const offsetOf = async (group: string): Promise<bigint | undefined> => {
      if (!(await west.admin.listGroups()).some(({ groupId }) => groupId === group)) return undefined;
      return (await west.admin.describeGroup(group)).partitions[0]?.committedOffset;
    };
    const commit = (group: string, offset: bigint) =>
      east.admin.alterGroupOffsets(group, [{ topic: 't', partition: 0, offset }]);
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await east.send('t', values('a', 5));
    await world.link({ groups: ['app-*'] });
    await using member = west.client.consumer({ topics: ['t'], group: 'app-active', value: string() });
    await member.start();
    await world.until('it has joined', () => member.assignments().length > 0);
    for (const group of ['app-idle', 'app-active', 'other']) await commit(group, 3n);
    await commit('app-ahead', 99n);
    world.copier();
    await world.until(
      'offsets are copied',
      async () => (await offsetOf('app-idle')) === 3n && (await offsetOf('app-ahead')) === 5n,
    );
    await commit('app-idle', 1n);
    await world.until('a step back is copied', async () => (await offsetOf('app-idle')) === 1n);
    expect([await offsetOf('app-active'), await offsetOf('other')]).toEqual([undefined, undefined]);
    expect(await world.problems()).toMatch(
      /^: group app-active in t\/0: its offsets are not copied while it has members.*$/,
    );
  }));

test('mirror: copies the offsets of a streams group', () =>
  MirrorWorld.run({}, async (world) => {
    // Only Kafka has such groups.
    const listed = [{ groupId: 'app', protocolType: 'streams', state: 'Empty' }] as const;
    const spy = vi.spyOn(Admin.prototype, 'listGroups').mockResolvedValue(listed);
    onTestFinished(() => spy.mockRestore());
    await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
    await world.east.send('t', ['a']);
    await world.east.admin.alterGroupOffsets('app', [{ topic: 't', partition: 0, offset: 1n }]);
    await world.link();
    world.copier();
    await world.sleep(5_000);
    expect((await world.west.admin.describeGroup('app')).partitions[0]?.committedOffset).toBe(1n);
  }));

test('mirror: copies ACLs for its own names only, and revokes only those that the source has had', () =>
  MirrorWorld.run({ superUsers: { east: ['User:ANONYMOUS'], west: ['User:ANONYMOUS'] } }, async (world) => {
    const { east, west } = world;
    const acl = (user: string, resourceName: string) =>
      ({ principal: `User:${user}`, operation: 'read', resourceType: 'topic', resourceName }) as const;
    const ofWest = async (): Promise<string> =>
      (await west.admin.describeAcls())
        .map((each) => `${each.principal} ${each.patternType} ${each.resourceName}`)
        .sort()
        .join();
    await east.admin.createAcls([acl('all', '*'), acl('one', 'app.a'), acl('both', 'app.a'), acl('else', 'other')]);
    await east.admin.createAcls([{ ...acl('admin', 'kafka-cluster'), resourceType: 'cluster', operation: 'alter' }]);
    await west.admin.createAcls([acl('both', 'app.a'), acl('own', 'app.a')]);
    await world.link({ topics: ['app.*'] });
    world.copier();
    const all = 'User:all prefixed app.,User:both literal app.a,User:one literal app.a,User:own literal app.a';
    await world.until('they are copied', async () => (await ofWest()) === all);
    await east.admin.deleteAcls([{}]);
    await world.until('they are revoked', async () => (await ofWest()) === 'User:own literal app.a');
  }));
