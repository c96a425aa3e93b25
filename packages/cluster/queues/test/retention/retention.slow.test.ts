import { EXPIRING, fillers, QueueWorld, REJECT, ShareMember } from '@moldau/broker/test-support';
import { string } from '@moldau/client';
import { deleteGroups } from '@moldau/kafka-protocol';
import { topicConfig } from '@moldau/metadata';
import { ApiService, ShareCoordinationService } from '@moldau/proto';
import { SimRandom } from '@moldau/sim-host';
import { sampled } from '@moldau/sim-host/test-tier';
import { describe, expect, test } from 'vitest';

const ALL = [1, 2, 3];
const named = (values: readonly string[]): string[] => values.filter(({ length }) => length < 400);

function resetOffsets(world: QueueWorld): Promise<unknown> {
  const states = [{ topicId: world.topicId, partition: 0, startOffset: 0 }];
  return world.call(ShareCoordinationService.resetShareStates, { groupId: 'g', states });
}

describe('retention of declared queues', () => {
  test.for([EXPIRING, { ...EXPIRING, 'retention.ms': '-1', 'retention.bytes': '0' }])(
    'jobs wait for the first worker of each queue, through restarts (%#)',
    async (configs) => {
      const world = await QueueWorld.create('first worker', { ...configs, 'queue.groups': 'g,h' });
      for (let batch = 0; batch < 4; batch++) await world.send(fillers(5));
      await world.run(2000);
      for (const id of ALL) await world.crash(id);
      await world.run(1000);
      expect(world.problems).toEqual(['queue-holding g', 'queue-holding h']);
      await world.work(20);
      await world.run(1500);
      for (const id of ALL) expect(await world.stored(id)).toHaveLength(20);
      expect(world.problems).toEqual(['queue-holding h']);
      await world.work(20, 'h');
      await world.until(() => ALL.every((id) => world.log(id).startOffset === 20));
    },
  );

  test('jobs that are cancelled before any worker leave the disk, and the others run in order after a crash', async () => {
    const world = await QueueWorld.create('cancelled', EXPIRING, { replicas: [1, 2] });
    const kept = Array.from({ length: 80 }, (_, index) => `k${index}`);
    for (const text of kept) await world.send([[text], ...fillers(1)]);
    const [admin, queue] = [world.user.admin(), { group: 'g', topic: 'q' }];
    await world.settle(Promise.all(kept.map((_, index) => admin.cancelJob({ ...queue, id: `@0:${2 * index + 1}` }))));
    const key = { groupId: 'g', topicId: world.topicId, partition: 0 };
    const { batches } = await world.settle(world.broker(1).share.states.read(key, 0, []));
    expect(batches).toMatchObject([{ state: 'delayed', waitingCount: kept.length }]);
    await world.until(() => [1, 2].every((id) => world.log(id).sizeBytes < 12_000), 10_000);
    await world.crash(world.leader);
    const { jobs } = await world.settle(admin.listJobs({ ...queue, state: 'waiting' }));
    expect(jobs.map(({ partition, offset }) => `@${partition}:${offset}`)).toEqual(
      kept.map((_, index) => `@0:${2 * index}`),
    );
    await world.work(kept.length);
    expect(world.ran).toEqual(kept);
  });

  test('distant jobs keep no other records, on any replica, and run at their time', async () => {
    const world = await QueueWorld.create('distant', EXPIRING, { replicas: [1, 2] });
    const distant = Array.from({ length: 20 }, (_, index) => `d${index}`);
    for (const text of distant) await world.send([...fillers(4), [text, '20s'], ...fillers(4)]);
    await world.send([['last'.repeat(99)], ...fillers(8)]);
    await world.work(169);
    await world.until(() => [1, 2].every((id) => world.log(id).sizeBytes < 6000), 5000);
    expect(world.metric('share_delays_beyond_retention_total')).toBe(0);
    expect(await world.settle(world.user.admin().describeQueues(['g']))).toMatchObject([
      { counts: { delayed: 20, expiring: 0 } },
    ]);
    const rewrites = (): number => world.ring.lines().filter((line) => line.includes('log compacted')).length;
    await world.run(1000);
    const before = rewrites();
    await world.run(3000);
    expect([before > 0, rewrites()]).toEqual([true, before]);
    expect(world.metric('queue_unfinished_bytes')).toBeGreaterThan(1000);

    world.controller.reassign('q', 0, [3, 2]);
    await world.until(() => world.leader === 3);
    await world.crash(2);
    const consumer = world.user.consumer({
      assignments: [{ topic: 'q', from: 'earliest' }],
      until: 'end',
      value: string(),
    });
    const read: string[] = [];
    await world.settle(consumer.run(({ value }) => void read.push(String(value))));
    for (const values of [read, await world.stored(2)]) expect(values.slice(0, -9)).toEqual(distant);
    await world.work(20);
    expect(world.ran.slice(169).sort()).toEqual(distant.sort());
    await world.until(() => [2, 3].every((id) => world.log(id).sizeBytes === 0));
    expect(world.ring.lines().filter((line) => line.includes('damaged'))).toEqual([]);
  });

  test('a queue without a worker keeps its own jobs, and not those that its neighbour has finished', async () => {
    const world = await QueueWorld.create('idle neighbour', { ...EXPIRING, 'queue.groups': 'g,idle' });
    await world.send([['own', undefined, 'idle'], ['shared']]);
    for (let batch = 0; batch < 10; batch++) await world.send(fillers(8, 'g'));
    await world.work(81);
    await world.until(() => ALL.every((id) => world.log(id).sizeBytes < 8000), 10_000);
    await world.work(2, 'idle');
    expect(world.ran.slice(81)).toEqual(['own', 'shared']);
  });

  test('a broker that is cut off from the controller keeps the jobs of a queue that it does not know', async () => {
    const configs = { ...EXPIRING, 'queue.groups': '', 'retention.ms': '15000' };
    const world = await QueueWorld.create('cut off', configs, { replicas: [1] });
    await world.send(fillers(5));
    world.network.partition('broker-1', 'controller');
    world.controller.setConfig('q', 'queue.groups', 'g');
    await world.run(20_000);
    expect([world.log(1).config.queues, world.log(1).startOffset]).toEqual([undefined, 0]);
    world.network.heal('broker-1', 'controller');
    await world.work(5);
    await world.until(() => world.log(1).startOffset === 5);
  });

  test('a broker that is cut off applies retention when its disk gets full', async () => {
    const configs = { ...EXPIRING, 'queue.groups': '', 'retention.ms': '15000' };
    const world = await QueueWorld.create('cut off and full', configs, { replicas: [1] });
    await world.send(fillers(5));
    world.network.partition('broker-1', 'controller');
    world.node(1).disk.capacityBytes = 300_000_000;
    await world.run(20_000);
    expect(world.log(1).startOffset).toBe(5);
  });

  test('finished jobs stay for the window of ids, and again after a reset or for a new queue', async () => {
    const configs = { ...EXPIRING, 'retention.bytes': '0', 'queue.id.window.ms': '60000' };
    const world = await QueueWorld.create('window', configs);
    await world.send(fillers(5));
    const keepsWith = async (windowMs: string): Promise<void> => {
      world.controller.setConfig('q', 'queue.id.window.ms', windowMs);
      await world.run(2000);
      expect(await world.stored()).toHaveLength(5);
      world.controller.setConfig('q', 'queue.id.window.ms', '60000');
    };
    await world.work(5);
    await keepsWith('60000');
    await resetOffsets(world);
    await keepsWith('1000');
    await world.work(5);
    world.controller.setConfig('q', 'queue.groups', 'g,h');
    await keepsWith('1000');
  });

  test('a reset of the offsets cancels a thinning that is under way', async () => {
    const world = await QueueWorld.create('slow thinning', EXPIRING, { replicas: [1] });
    world.controller.setClusterConfig('log.cleaner.io.max.bytes.per.second', '200000');
    await world.send([['distant', '1h']]);
    for (let batch = 0; batch < 4; batch++) await world.send([['x'.repeat(300_000)]]);
    await world.work(4);
    await world.run(2500);
    await resetOffsets(world);
    await world.run(5000);
    expect(world.ring.lines().filter((line) => line.includes('compaction cancelled'))).toHaveLength(1);
    expect(await world.stored()).toHaveLength(5);
  });

  test('a record stays while it waits for its dead letter, unless DeleteRecords drops it', async () => {
    const world = await QueueWorld.create('dead', EXPIRING);
    const value = {
      resourceType: 'group',
      resourceName: 'g',
      name: 'errors.deadletterqueue.topic.name',
      value: 'dlq.missing',
    } as const;
    world.controller.commit([{ record: { kind: 'config', value } }]);
    await world.send([['bad']]);
    const member = new ShareMember(world, 'a');
    expect(await member.fetch({ maxWaitMs: 5000 })).toHaveLength(1);
    expect(await member.acknowledge(0, REJECT)).toBeUndefined();
    await world.run(3000);
    expect(await world.stored()).toEqual(['bad']);
    const items = [{ topicId: world.topicId, partition: 0, beforeOffset: 1 }];
    await world.call(ApiService.deleteRecords, { items, skipsBucket: false, timeoutMs: 1000 }, 'q');
    expect(ALL.map((id) => world.log(id).startOffset)).toEqual([1, 1, 1]);
  });

  test('after an unclean election, jobs at the offsets of finished ones stay', async () => {
    const world = await QueueWorld.create(
      'unclean',
      { ...EXPIRING, 'retention.ms': '-1', 'min.insync.replicas': '1' },
      { replicas: [1, 2] },
    );
    await world.send([['kept']]);
    await world.work(1);
    world.kill(2);
    world.controller.fence(2);
    await world.run(1000);
    await world.send(fillers(30));
    await world.work(30);
    world.kill(1);
    world.controller.fence(1);
    await world.startBroker(2);
    await world.run(2000);
    world.controller.electUncleanly(world.topicId, 0, 2);
    await world.startBroker(1);
    await world.run(2000);
    for (const text of ['a', 'b', 'c']) await world.send([[text], ...fillers(8)]);
    world.controller.setConfig('q', 'retention.ms', '1000');
    await world.run(3000);
    for (const id of [1, 2]) expect(named(await world.stored(id)).slice(-3)).toEqual(['a', 'b', 'c']);
    await world.work(27);
  });

  test('deleting a group releases its jobs, with either protocol, and also if it never had a worker', async () => {
    const world = await QueueWorld.create('deleted', { ...EXPIRING, 'queue.groups': 'g,h' });
    await world.send([['now'], ['later', '1h']]);
    await world.work(1);
    await world.settle(world.user.admin().deleteGroup('g'));
    await world.run(2000);
    expect([topicConfig(world.controller.image, 'q').queueGroups, world.log().startOffset]).toEqual([['h'], 0]);
    const kafka = world.kafka(world.leaderOf('__consumer_offsets'));
    const { results } = await kafka.ask(deleteGroups, 2, { groupsNames: ['h', 'unknown'] });
    expect(results.map(({ errorCode }) => errorCode)).toEqual([0, 69]);
    await world.until(() => ALL.every((id) => world.log(id).startOffset === 2));
  });

  test.for(sampled([...Array(30).keys()], 1))(
    'no job is lost among transactions, retries and crashes (seed %i)',
    async (seed) => {
      const world = await QueueWorld.create(`faults ${seed}`, { ...EXPIRING, 'delete.retention.ms': '5000' });
      const random = new SimRandom(seed);
      const configs = { 'share.isolation.level': 'read_committed', 'share.order': seed % 2 === 0 ? 'key' : 'none' };
      for (const [name, value] of Object.entries(configs))
        world.controller.commit([
          { record: { kind: 'config', value: { resourceType: 'group', resourceName: 'g', name, value } } },
        ]);
      const [sent, done] = [new Set<string>(), new Set<string>()];
      const options = { group: 'g', value: string(), concurrency: 20, backoff: { firstMs: 3000 } };
      world.user.worker('q', options, ({ value, attempt }) => {
        if (attempt === 1 && random.chance(0.05)) throw new Error('not now');
        done.add(String(value));
      });
      const producer = world.user.producer({ transactionalId: 'sender', key: string(), value: string() });
      for (let round = 0; round < 12; round++) {
        const values = Array.from({ length: 15 }, (_, index) => `${round}/${index}`.padEnd(300));
        const isAborted = round % 4 === 2;
        const outcome = producer.transaction(async (transaction) => {
          const send = (value: string, index: number): Promise<unknown> => {
            const delay = index === 7 ? { delay: Math.floor(random.between(4000, 12_000)) } : {};
            return transaction.send('q', { key: String(random.uint32() % 50), value }, delay);
          };
          await Promise.all(values.map(send));
          if (isAborted) throw new Error('aborted');
        });
        expect(await world.settle(outcome.then(() => 'committed', String))).toContain(
          isAborted ? 'aborted' : 'committed',
        );
        if (!isAborted) for (const value of values) sent.add(value);
        await world.run(random.between(0, 1200));
        if (random.chance(0.3)) await world.crash(random.chance(0.5) ? world.leader : 1 + (random.uint32() % 3));
      }
      await world.until(() => done.size >= sent.size);
      expect(done).toEqual(sent);
      expect(world.ring.lines().some((line) => line.includes('log compacted'))).toBe(true);
      await world.until(() => ALL.every((id) => world.log(id).sizeBytes === 0));
    },
  );
});
