import { expect, test } from 'vitest';
import { listTopics } from '../../src/cluster/topics.ts';
import { failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';

async function mirror(world: MirrorWorld) {
  await world.east.admin.createTopics(['t', 'u', 'other'].map((name) => ({ name, partitions: 1 })));
  await world.east.send('t', ['a']);
  await world.link({ topics: ['t', 'u'] });
  const copier = world.copier('copier', world.east, world.west, { reports: true });
  await world.expectEqual('t');
  await world.until('a copier reports', async () => (await world.status()).isCopierRunning);
  return copier;
}

function plan(world: MirrorWorld) {
  return planFailback(
    world.clusters(world.west, world.east),
    { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' },
    CALL,
  );
}

async function closedTopics({ admin }: Site, topic?: string): Promise<string[]> {
  const { notes } = await admin.diagnose({ topic });
  return notes.flatMap(({ kind, topics }) => (kind === 'source-closed' ? topics.map((it) => it.topic) : [])).sort();
}

test.each(['kill', 'losePower'] as const)(
  'mirror: a dead source is one problem, which the brokers soon report: %s',
  (how) =>
    MirrorWorld.run({}, async (world) => {
      await mirror(world);
      for (const broker of world.east.brokers) broker[how]();
      await world.sleep(12_000);
      expect(await world.west.admin.describeProblems()).toMatchObject([
        { kind: 'task-waiting', nextStep: expect.stringContaining('failover dr --force') },
      ]);
      await world.sleep(40_000);
      await world.failOver(true);
      expect(world.notes).toEqual([
        expect.stringContaining('the copier has last reported: the source does not answer'),
        expect.stringContaining('not fenced'),
      ]);
    }),
);

test('mirror: each cluster says which one has taken over, there and back', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await mirror(world);
    expect(await closedTopics(east)).toEqual([]);
    await world.failOver(false, { step: { topics: ['u'], groups: [] } });
    expect(await closedTopics(east)).toEqual(['u']);
    await world.failOver(false);
    expect([await closedTopics(east), await closedTopics(west)]).toEqual([['t', 'u'], []]);
    expect([await closedTopics(east, 't'), await closedTopics(east, 'other')]).toEqual([['t'], []]);
    expect((await world.status(west)).takeover).toMatch(/^this cluster took over at \d/);

    await failBack(world.clusters(west, east), await plan(world), CALL);
    expect([await closedTopics(east), (await world.status(east)).takeover]).toEqual([[], undefined]);
    world.copier('back', west, east);
    await world.until('a copier reports', async () => (await world.status(east)).isCopierRunning);
    await world.failOver(false, { from: west, to: east });
    expect([await closedTopics(east), await closedTopics(west)]).toEqual([[], ['t', 'u']]);
    expect((await world.status(east)).takeover).toMatch(/^this cluster took over at \d/);
    expect((await world.status(west)).takeover).toMatch(/read-only here since .* failback dr here/);
  }));

test('failback: it says how much of the tail each group has committed', () =>
  MirrorWorld.run({}, async (world) => {
    const readAll = async (group: string): Promise<void> => {
      const [, end = 0] = await world.east.range('t');
      await using consumer = world.east.client.consumer({ group, topics: ['t'], autoCommit: false });
      for await (const _ of consumer) {
        await consumer.commit([{ topic: 't', partition: 0, offset: BigInt(end) }]);
        break;
      }
    };
    (await mirror(world)).kill();
    await readAll('behind');
    await world.east.send('t', ['b', 'c']);
    await readAll('billing');
    await world.east.send('t', ['d']);
    await world.failOver(true);
    expect((await plan(world)).warnings).toEqual([
      'group billing has committed 2 of the 3 offsets of t that only this cluster has: t/0 below offset 3',
    ]);
  }));

test('a silent cluster: the error has whole milliseconds', () =>
  MirrorWorld.run({}, async ({ east }) => {
    for (const broker of east.brokers) broker.kill();
    await expect(east.admin.describeCluster({ timeoutMs: 6.96 })).rejects.toThrow('within 7 ms');
  }));

test('mirror: one frozen broker of the source does not pass for a silent source', () =>
  MirrorWorld.run({ brokers: 3 }, async (world) => {
    await world.east.admin.createTopics([{ name: 't', partitions: 1 }]);
    const { source } = world.clusters(world.east, world.west);
    for (const broker of world.east.brokers) {
      broker.process.stall(11_000);
      const { topics } = await listTopics(source, { ...CALL, timeoutMs: 2_000 });
      expect(topics).toMatchObject([{ name: 't' }]);
      await world.sleep(20_000);
    }
  }));
