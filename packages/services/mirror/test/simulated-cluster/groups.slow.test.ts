import { Admin, Client, string } from '@moldau/client';
import { KeptShareState, MirrorGroupsApiService, ShareStateBatch } from '@moldau/proto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { listCopies, listTopics } from '../../src/cluster/topics.ts';
import { compareClusters, editLink, failBack, planFailback } from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { GROUP_SYNC } from '../../src/sync/groups/group-sync.ts';
import { sourceQueues } from '../../src/sync/queues/queue-states.ts';
import { QUEUE_SYNC } from '../../src/sync/queues/queue-sync.ts';
import { CALL, LINK, MirrorWorld, type Site, values } from './mirror-world.ts';
import { storeUnmarked } from './old-data.ts';

const GROUP = { topics: ['t'], group: 'g', autoCommit: false, value: string() };

async function start(world: MirrorWorld, wanted: Parameters<MirrorWorld['link']>[0] = {}) {
  await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
  await world.east.send('t', values('a', 6));
  await world.link(wanted);
  const copier = world.copier();
  await world.sleep(1_500);
  return copier;
}

function commit({ admin }: Site, offset: number, group = 'g'): Promise<void> {
  return admin.alterGroupOffsets(group, [{ topic: 't', partition: 0, offset: BigInt(offset) }], { timeoutMs: 2_000 });
}

async function committed({ admin }: Site, group = 'g'): Promise<number> {
  return Number((await admin.describeGroup(group)).partitions[0]?.committedOffset);
}

/** Joins the group, commits this offset, and leaves. */
async function consumeTo({ client }: Site, end: number): Promise<void> {
  await using consumer = client.consumer(GROUP);
  for await (const { offset } of consumer) if (Number(offset) + 1 === end) return await consumer.commit();
}

/** Runs a worker for a while, and returns its jobs as `value attempt`. */
async function work(world: MirrorWorld, { client }: Site, ms = 1_500): Promise<string[]> {
  const jobs: string[] = [];
  await using _ = client.worker(
    't',
    { group: 'q', value: string() },
    (job) => void jobs.push(`${job.value} ${job.attempt}`),
  );
  await world.sleep(ms);
  return jobs.sort();
}

async function reverse(world: MirrorWorld): Promise<void> {
  const back = world.clusters(world.west, world.east);
  const wanted = { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' };
  await failBack(back, await planFailback(back, wanted, CALL), CALL);
}

async function differences(world: MirrorWorld): Promise<string> {
  const found = await compareClusters(world.clusters(), (await world.status()).link, CALL);
  return found.map(({ message }) => message).join('\n');
}

test('mirrored groups: an offset that was committed in the target stays, also after a restart, and is reported', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const copier = await start(world);
    for (const group of ['g', 'reset', 'copied']) await commit(east, 2, group);
    await world.sleep(2_500);
    await consumeTo(west, 5);
    await commit(west, 0, 'reset');
    for (const machine of [copier, ...west.brokers]) machine.losePower();
    await commit(east, 1, 'copied');
    for (const machine of [copier, ...west.brokers]) machine.start();
    await world.until('the reset is copied', async () => (await committed(west, 'copied')) === 1);
    await world.sleep(2_000);
    expect([await committed(west), await committed(west, 'reset')]).toEqual([5, 0]);
    expect(await world.problems()).toContain(
      'group g in t/0: its offsets were committed in this cluster, and stay ahead',
    );
    await expect(world.failOver(false)).rejects.toThrow(/group reset .* behind .*--accept-loss/);
    await west.admin.deleteGroup('reset');
    await world.failOver(false);
    expect([await committed(west), await committed(west, 'reset')]).toEqual([5, 2]);
  }));

test('mirrored groups: a failback lowers all positions, and the next failover waits for a stale member', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const copier = await start(world, { groups: ['g', 'q'] });
    await work(world, east);
    await consumeTo(east, 2);
    const app = world.machine('app', (ports) =>
      new Client(ports, { bootstrap: east.grpc }).consumer({ ...GROUP, sessionTimeoutMs: 20_000 }).start(),
    );
    await world.sleep(2_500);
    copier.kill();
    await east.send('t', values('lost', 4));
    await work(world, east);
    await commit(east, 10, 'other');
    for (const machine of [app, ...east.brokers]) machine.losePower();
    await world.failOver(true);
    for (const broker of east.brokers) broker.start();
    await consumeTo(west, 5);
    await west.send('t', ['new']);
    await reverse(world);
    world.copier('copier-back', west, east);
    await world.sleep(1_500);
    const back = { from: west, to: east };
    await expect(world.failOver(false, { ...back, timeoutMs: 2_000 })).rejects.toThrow('has members in this cluster');
    await consumeTo(west, 6);
    await world.failOver(false, back);
    // The commit of the member includes the marker of the failover.
    expect([await committed(east), await committed(east, 'other')]).toEqual([7, 6]);
    expect(await work(world, east)).toEqual(['new 1']);
  }));

test('mirrored groups: a planned failover waits for the offsets of a transaction, and then refuses commits', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world, { excludedGroups: ['stays, too*'] });
    await using producer = east.producer({ transactionalId: 'x' });
    await using consumer = east.client.consumer(GROUP);
    await consumer.start();
    await world.until('it has joined', () => consumer.assignments().length > 0);
    const transaction = producer.transaction(async (each) => {
      await each.commitOffsets(consumer, [{ topic: 't', partition: 0, offset: 4n }]);
      await world.sleep(3_000);
    });
    await world.sleep(1_000);
    await Promise.all([world.failOver(false), transaction]);
    expect(await committed(west)).toBe(4);
    await expect(commit(east, 5, 'late')).rejects.toThrow('failover of a mirror');
    await commit(east, 5, 'stays, too 1');
  }));

test('mirrored groups: a group and a queue follow after their topic has moved, and move when their members have left', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    await work(world, east);
    await east.send('t', ['old']);
    await commit(east, 99, 'ahead');
    await world.sleep(2_500);
    const move = (group: string) => world.failOver(false, { step: { topics: [], groups: [group] }, timeoutMs: 1_000 });
    await expect(move('ahead')).rejects.toThrow('has not reached its offset');
    await world.failOver(false, { step: { topics: ['t'], groups: [] } });
    await west.send('t', ['new']);
    await consumeTo(east, 7);
    const [member, jobs] = [east.client.consumer(GROUP), work(world, east, 6_000)];
    await member.start();
    await world.sleep(2_500);
    await expect(move('g')).rejects.toThrow('members in the source');
    await expect(move('q')).rejects.toThrow('workers in the source');
    await member.close();
    expect(await jobs).toEqual(['old 1']);
    await move('*');
    expect([await committed(west), await committed(west, 'ahead')]).toEqual([7, 7]);
    expect(await work(world, west)).toEqual(['new 1']);
  }));

test('mirrored groups: a mirror from below level 17 spares the commits of consumers, and goes on after the upgrade', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    await world.expectEqual('t');
    const follow = async (offset: number): Promise<number[]> => {
      for (const group of ['g', 'h']) await commit(east, offset, group);
      await world.sleep(2_500);
      return [await committed(west), await committed(west, 'h')];
    };
    await consumeTo(west, 6);
    await storeUnmarked(world, 'h', 't', 2n);
    expect(await follow(3)).toEqual([6, 3]);
    await commit(west, 0, 'h');
    expect(await follow(4)).toEqual([6, 0]);
  }));

test('mirrored queues: waiting jobs run after a planned failover, which a mirror without queues refuses', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world, { copiesQueues: false });
    await work(world, east);
    await east.send('t', values('job', 5));
    await expect(world.failOver(false)).rejects.toThrow(/queues are not copied.*: q; .*--accept-loss/);
    expect(await differences(world)).toContain('may never run here: q');
    await editLink(world.clusters(), LINK, { copiesQueues: true }, CALL);
    await world.failOver(false);
    expect(await work(world, west)).toEqual(values('job', 5).map((value) => `${value} 1`));
  }));

test('mirrored queues: running jobs finish in the source, and the others keep their times, attempts and configs', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await start(world);
    const finished: string[] = [];
    const options = {
      group: 'q',
      from: 'latest' as const,
      concurrency: 1,
      retries: 9,
      backoff: { firstMs: 12_000, maxMs: 12_000 },
      value: string(),
    };
    await using _ = east.client.worker('t', options, async ({ value }) => {
      if (value === 'fails') throw new Error('the attempt fails');
      await world.sleep(3_000);
      finished.push(String(value));
    });
    await world.sleep(1_000);
    await using producer = east.producer();
    await producer.send('t', { value: 'delayed' }, { delay: 12_000 });
    await east.send('t', ['fails', 'first', 'second', 'waits']);
    await expect(world.failOver(false, { timeoutMs: 1_000 })).rejects.toThrow('still running');
    await world.until('the queue goes on', () => finished.length > 0);
    await world.sleep(500);
    await world.failOver(false);
    expect(await work(world, west)).toEqual(['waits 1']);
    expect(await work(world, west, 8_000)).toEqual(['delayed 1', 'fails 2']);
    expect(finished).toEqual(['first', 'second']);
    const [configs] = await west.admin.describeConfigs([{ type: 'group', name: 'q' }]);
    expect(configs?.entries).toContainEqual(
      expect.objectContaining({ name: 'share.delivery.count.limit', value: '10' }),
    );
  }));

test('mirrored queues: a state or a config that was changed in the target stays, and is reported', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const limit = ({ admin }: Site, value: string) =>
      admin.alterConfigs([{ type: 'group', name: 'q', setting: 'share.delivery.count.limit', value }]);
    await start(world);
    await Promise.all([limit(east, '7'), limit(west, '8'), work(world, east)]);
    await east.send('t', ['job']);
    await world.sleep(2_500);
    expect(await work(world, west)).toEqual(['job 1']);
    await expect(world.failOver(false)).rejects.toThrow('queue q in t/0: it was used or reset in this cluster');
    expect(await work(world, west)).toEqual([]);
    expect(await differences(world)).toContain('this cluster has its own share.delivery.count.limit');
    await west.admin.deleteGroup('q');
    await world.failOver(false);
    expect(await work(world, west)).toEqual(['job 1']);
  }));

test('mirrored positions: a copier that stalls before its write does not undo a failover', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const copier = await start(world);
    copier.kill();
    await Promise.all([commit(east, 1), work(world, east)]);
    await using store = await LinkStore.open(west.client, CALL);
    const [link, stall] = [store.link(LINK), Promise.withResolvers<boolean>()];
    const round = {
      link,
      store,
      copies: await listCopies(west.client, link, CALL),
      mayChange: () => stall.promise,
      awaitPoint: async () => undefined,
    };
    const stalled = Promise.all([GROUP_SYNC, QUEUE_SYNC].map((sync) => sync.copy(world.clusters(), round, CALL)));
    await world.sleep(1_000);
    copier.start();
    await Promise.all([commit(east, 3), east.send('t', ['job']), work(world, east)]);
    await world.failOver(false);
    stall.resolve(true);
    expect(await stalled).toMatchObject([
      [],
      [{ severity: 'harmless', message: expect.stringContaining('another command has changed') }],
    ]);
    expect([await committed(west), await work(world, west)]).toEqual([3, []]);
  }));

test('mirrored queues: states that exceed one response are read in pages', () =>
  MirrorWorld.run({}, async (world) => {
    const { east } = world;
    await east.admin.createTopics([{ name: 't', partitions: 1 }]);
    const { topics } = await listTopics(east.client, CALL);
    await work(world, east);
    const batches = Array.from({ length: 15_000 }, (_, at) =>
      ShareStateBatch.create({
        firstOffset: at,
        endOffset: at + 1,
        state: 'available',
        deliveryCount: 1,
        dueMs: 2e12 + at,
      }),
    );
    for (const groupId of ['b', 'a']) {
      const state = KeptShareState.encode(KeptShareState.create({ groupId, batches }));
      const request = { topicId: topics.at(-1)?.topicId ?? '', state, expectedStateEpoch: -1 };
      await east.channel('1', 19100).call(MirrorGroupsApiService.mirrorQueue, request, CALL);
    }
    const { queues } = await sourceQueues(world.clusters(), topics, CALL);
    expect(queues.map((queue) => `${queue.groupId} ${queue.batches.length}`)).toEqual(['a 15000', 'b 15000', 'q 0']);
  }));

test('mirrored queues: a config that the source removes stays if the target had the same value by itself', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const [own, copied] = ['share.delivery.count.limit', 'share.rate.limit'] as const;
    const set = ({ admin }: Site, settings: readonly string[], value: string | undefined) =>
      admin.alterConfigs(settings.map((setting) => ({ type: 'group', name: 'g', setting, value })));
    const follow = async (value: string | undefined) => {
      await set(east, [own, copied], value);
      await world.sleep(6_000);
      const [found] = await west.admin.describeConfigs([{ type: 'group', name: 'g' }]);
      return found?.entries.flatMap(({ name, source }) => (source === 'group' ? name : [])).sort();
    };
    await start(world);
    await Promise.all([commit(east, 1), set(west, [own], '7')]);
    expect(await follow('7')).toEqual([own, copied]);
    expect(await follow(undefined)).toEqual([own]);
  }));

test('mirrored groups: a group that the list of the source leaves out keeps its configs, and its offsets follow', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const [group, setting] = [{ type: 'group', name: 'g' }, 'share.rate.limit'] as const;
    await start(world);
    await Promise.all([commit(east, 1), east.admin.alterConfigs([{ ...group, setting, value: '7' }])]);
    await world.sleep(6_000);
    const list = vi.spyOn(Admin.prototype, 'listGroups').mockResolvedValue([]);
    onTestFinished(() => list.mockRestore());
    await commit(east, 2);
    await world.sleep(6_000);
    expect(list).toHaveBeenCalled();
    expect(await committed(west)).toBe(2);
    const [found] = await west.admin.describeConfigs([group]);
    expect(found?.entries.find(({ name }) => name === setting)?.value).toBe('7');
  }));
