import { OFFSETS_TOPIC } from '@moldau/coordinators';
import { LOG_DIRECTORY_CONFIG_DEFAULT } from '@moldau/log';
import { describe, expect, test } from 'vitest';
import { EXPIRING } from '../support/queue-world.ts';
import { AbsenceWorld, PURGING } from './absence-world.ts';

/** Writes ten large values between two small ones, so that a throttled copy takes a while. */
async function filled(seed: string, level?: number): Promise<AbsenceWorld> {
  const world = await AbsenceWorld.start(seed, PURGING, level);
  await world.put('bob', 'personal');
  for (let each = 0; each < 10; each++) await world.put(`large-${each}`, 'x'.repeat(3000));
  await world.put('ann', '100');
  return world;
}

/** Broker 3 is away, and has missed an abort and a deletion that the others no longer have. */
async function missed(seed: string, level?: number): Promise<AbsenceWorld> {
  const world = await filled(seed, level);
  await world.abortWithout(3);
  await world.put('bob', null);
  await world.churn();
  return world;
}

async function halfCopied(seed: string): Promise<AbsenceWorld> {
  const world = await missed(seed);
  world.throttle(2000);
  await world.startBroker(3);
  await world.until(() => (world.partition(3)?.newCopy?.flushedEnd ?? 0) > 2);
  return world;
}

async function emptyDisk(world: AbsenceWorld, id: number): Promise<void> {
  world.stop(id);
  world.node(id).disk.wipe();
  await world.startBroker(id);
}

describe('a replica that was away', () => {
  test.each([18, undefined])('brings back no aborted record and no deleted key (level %s)', async (level) => {
    const world = await missed('away', level);
    await world.startBroker(3);
    await world.elect(3);
    expect(await world.table()).toEqual({ ann: '100' });
    expect(world.copiedAnew(3)).toBe(1);
  });

  test.each([18, undefined])('is noticed by a leader that has restarted meanwhile (level %s)', async (level) => {
    const world = await missed('restarted', level);
    world.stop(1);
    await world.startBroker(1);
    await world.elect(1);
    await world.startBroker(3);
    await world.elect(3);
    expect([await world.table(), world.copiedAnew(3)]).toEqual([{ ann: '100' }, 1]);
  });

  test.each([18, undefined])(
    'is noticed by a restarted leader that has only copied the log (level %s)',
    async (level) => {
      const world = await missed('inherited', level);
      world.controller.setConfig('q', 'min.compaction.lag.ms', '3600000');
      await emptyDisk(world, 2);
      await world.elect(2);
      world.stop(2);
      await world.startBroker(2);
      await world.elect(2);
      await world.startBroker(3);
      await world.elect(3);
      expect(await world.table()).toEqual({ ann: '100' });
    },
  );

  test('keeps its log while the leader has the tombstones', async () => {
    const world = await filled('short');
    world.controller.setConfig('q', 'delete.retention.ms', '3600000');
    await world.abortWithout(3);
    await world.put('bob', null);
    await world.churn();
    await world.startBroker(3);
    await world.elect(3);
    expect([await world.table(), world.copiedAnew(3)]).toEqual([{ ann: '100' }, 0]);
  });

  test('brings back no deleted group', async () => {
    const world = await AbsenceWorld.start('offsets');
    const admin = world.user.admin();
    const commit = (group: string) =>
      world.settle(admin.alterGroupOffsets(group, [{ topic: 'q', partition: 0, offset: 0n }]));
    await commit('deleted');
    for (const [name, value] of Object.entries({ ...PURGING, 'segment.ms': '500' }))
      world.controller.setConfig(OFFSETS_TOPIC, name, value);
    world.stop(3);
    await world.settle(admin.deleteGroup('deleted'));
    for (let each = 0; each < 6; each++) {
      await commit('kept');
      await world.run(1000);
    }
    await world.startBroker(3);
    await world.elect(3, OFFSETS_TOPIC);
    expect([...(world.broker(3).groups.inspect(0)?.offsets.keys() ?? [])]).toEqual(['kept']);
  });

  test('brings back no aborted job of a queue', async () => {
    const world = await AbsenceWorld.start('queue', { ...EXPIRING, 'queue.groups': 'g', 'queue.id.window.ms': '1000' });
    await world.send([['waits', '1h']]);
    await world.abortWithout(3);
    for (let each = 0; each < 4; each++) {
      await world.churn(3);
      await world.work(3);
      await world.run(3000);
    }
    // Broker 3 would otherwise remove the job by itself, a little later.
    world.controller.setConfig('q', 'retention.ms', '3600000');
    await world.startBroker(3);
    await world.elect(3);
    expect(Object.values(await world.table())).toEqual(['waits']);
  });

  test('gets back values that its leader had removed for records which an unclean election has lost', async () => {
    const world = await filled('unclean');
    world.stop(2);
    await world.put('ann', 'lost');
    for (let each = 0; each < 3; each++) await world.put('tick', 'x'.repeat(3000));
    await world.run(2000);
    world.controller.setConfig('q', 'min.compaction.lag.ms', '3600000');
    await emptyDisk(world, 3);
    await world.elect(3);
    world.stop(1);
    world.stop(3);
    await world.startBroker(2);
    await world.run(3000);
    world.controller.electUncleanly(world.topicId, 0, 2);
    await world.startBroker(3);
    await world.elect(3);
    await world.put('eve', 'new');
    expect(await world.table()).toEqual({ ann: '100', bob: 'personal', eve: 'new' });
  });
});

describe('a new copy', () => {
  test('goes on after a crash, and under another leader', async () => {
    const world = await halfCopied('crash');
    world.stop(3);
    await world.elect(2);
    await world.startBroker(3);
    await world.until(() => world.partition(3) !== undefined);
    expect(world.partition(3)?.newCopy?.endOffset).toBeGreaterThan(2);
    await world.elect(3);
    expect(await world.table()).toEqual({ ann: '100' });
  });

  test('waits for disk space, and is named as the cause of the problem', async () => {
    const world = await missed('space');
    const { disk } = world.node(3);
    const cause = async (): Promise<string | undefined> => {
      await world.run(5000);
      const problems = await world.settle(world.user.admin().describeProblems());
      return problems.find(({ topics }) => topics.some(({ topic }) => topic === 'q'))?.cause;
    };
    await world.put('huge', 'x'.repeat(500_000));
    disk.capacityBytes = disk.usedBytes() + LOG_DIRECTORY_CONFIG_DEFAULT.freeBytesMin + 400_000;
    world.throttle(2000);
    await world.startBroker(3);
    expect(await cause()).toContain('no space for a second copy');
    disk.capacityBytes = Infinity;
    expect(await cause()).toContain('broker 3 copies the log anew: it was away');
  });

  test('leaves the old log for an unclean election', async () => {
    const world = await halfCopied('leader lost');
    for (const id of [1, 2, 3]) world.stop(id);
    await world.startBroker(3);
    await world.run(3000);
    expect(world.leaderOf('q')).toBe(-1);
    world.controller.electUncleanly(world.topicId, 0, 3);
    expect(await world.table()).toEqual({ ann: '100', bob: 'personal' });
    expect(world.partition(3)?.isCopyingAnew).toBe(false);
  });

  test('does not start over while keys are deleted and their tombstones expire', async () => {
    const world = await halfCopied('busy');
    const copy = world.partition(3)?.newCopy;
    await world.put('large-0', null);
    await world.churn();
    expect(world.partition(3)?.isCopyingAnew).toBe(true);
    world.throttle(undefined);
    await world.elect(3);
    expect(world.log(3) === copy).toBe(true);
  });

  test('starts over if it has missed a deletion itself', async () => {
    const world = await halfCopied('interrupted');
    world.stop(3);
    await world.put('large-0', null);
    await world.churn();
    world.throttle(undefined);
    await world.startBroker(3);
    await world.elect(3);
    await world.run(2000);
    expect(await world.stored(3)).toHaveLength((await world.stored(1)).length);
  });
});
