import { NO_LEADER, present, sleep } from '@moldau/base';
import { batchOf } from '@moldau/broker/test-support';
import { OFFSETS_TOPIC, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { topicByName } from '@moldau/metadata';
import type { PointEntry, PointStep } from '@moldau/proto';
import { describe, expect, test, vi } from 'vitest';
import { Tiering } from '../../../src/tiering.ts';
import { PointWorld, text } from './point-world.ts';

const on = (name: string, brokerIds: number[], configs = {}) => ({
  name,
  assignments: [{ partition: 0, brokerIds }],
  configs,
});
const PAIR = { 'min.insync.replicas': '2' };

/** Returns a cluster, the broker of its storage coordinator and of the topic `t`, and the two others. */
async function cluster(seed: string) {
  const world = await PointWorld.create(seed, {}, { roundMs: 4000, saveMs: 4000, garbageCollectionMs: 600_000 });
  const coordinator = world.coordinatorId;
  await world.moveLeader(coordinator);
  const other = (coordinator % 3) + 1;
  return { world, coordinator, other, bad: (other % 3) + 1 };
}

/** Returns a transactional id that the broker coordinates. */
async function idOn(world: PointWorld, brokerId: number): Promise<string> {
  let id = 0;
  while ((await world.settle(world.broker(1).transactions.find(`x${id}`))).brokerId !== brokerId) id++;
  return `x${id}`;
}

function commitForEver(world: PointWorld, transactionalId: string, topics: readonly string[]): void {
  const producer = world.user.producer({ transactionalId });
  world.repeat(0, (turn) =>
    producer.transaction(async (open) => {
      await Promise.all(topics.map((topic) => open.send(topic, text(turn))));
      await sleep(world.client.timers, 400);
    }),
  );
}

/** Runs the work before each step of one broker, until the returned function is called. */
async function beforeSteps(
  world: PointWorld,
  brokerId: number,
  work: (step: PointStep) => unknown,
): Promise<() => void> {
  const updates = vi.spyOn(Tiering.prototype, 'update');
  await world.configure({ 'retention.ms': '-1' });
  await world.run(100);
  const replica = world.broker(brokerId).replica(world.topicId, 0);
  const tiering = updates.mock.contexts[updates.mock.calls.findIndex(([each]) => each === replica)] as Tiering;
  updates.mockRestore();
  const step = tiering.stepPoint.bind(tiering);
  const spy = vi.spyOn(tiering, 'stepPoint').mockImplementation(async (request) => {
    await work(request.step);
    return await step(request);
  });
  return () => spy.mockRestore();
}

/** Waits for the point that follows the minute of patience. */
async function latePoint(world: PointWorld): Promise<PointEntry> {
  const fromMs = world.client.clock.wallMs();
  await world.run(55_000);
  expect(world.points.filter(({ timeMs }) => timeMs > fromMs + 1000)).toEqual([]);
  return await world.nextPoint(fromMs + 1000);
}

const namesOf = ({ leftOut }: PointEntry): string[] => leftOut.map(({ topic }) => topic).sort();

describe('restore points beside something unhealthy', () => {
  test('a demoted broker that leads nothing delays no point', async () => {
    const { world, coordinator, other, bad } = await cluster('demoted');
    for (const id of [coordinator, other]) world.network.partition(`broker-${bad}`, `broker-${id}`);
    await world.until(() => world.broker(bad).inspect().image.brokers.get(bad)?.demotion !== undefined);
    // The client has not heard of the demotion, and must not ask that broker to pass its request on.
    const startMs = world.client.clock.nowMs();
    await world.settle(world.admin.createBackup());
    expect(world.client.clock.nowMs() - startMs).toBeLessThan(15_000);
    await world.settle(world.user.producer().send('t', text(1)));
    const fromMs = world.client.clock.wallMs();
    await world.settle(world.admin.createBackup());
    expect(world.client.clock.wallMs() - fromMs).toBeLessThan(15_000);
    const point = await world.nextPoint(fromMs - 1);
    expect(point.leftOut).toEqual([]);
    expect(await (await world.content(point)).values('t')).toEqual(['1']);
  });

  test('a new leader below its minimum is left out after a minute, then at once, until it is mended', async () => {
    const { world, other, bad } = await cluster('minimum');
    await world.settle(world.admin.createTopics([on('clicks', [bad, other], PAIR)]));
    const { topicId } = present(topicByName(world.controller.image, 'clicks'), 'the topic');
    const producer = world.user.producer();
    await world.settle(producer.send('clicks', text(0)));
    const follower = present(world.broker(other).replica(topicId, 0), 'the follower');
    world.producer(bad).send(topicId, batchOf(['unconfirmed']));
    await world.until(() => follower.log.endOffset === 2);
    world.kill(bad);
    world.controller.fence(bad);
    await world.write(['k=1']);
    const point = await latePoint(world);
    expect(point.leftOut).toEqual([{ topic: 'clicks', reason: 'partition 0 has too few in-sync replicas' }]);
    expect(await (await world.content(point)).values('t')).toEqual(['1']);
    expect(world.broker(world.coordinatorId).storageCoordinator.problems()).toMatchObject([
      { kind: 'backup-partial', subject: { name: 'clicks' } },
    ]);
    expect((await world.nextPoint()).timeMs - point.timeMs).toBeLessThan(5000);
    await world.restart(bad);
    expect((await world.nextPoint()).leftOut).toEqual([]);
  });

  test('a commit that cannot write one marker costs that topic, and is whole in the others', async () => {
    const { world, coordinator, other, bad } = await cluster('stuck');
    await world.settle(world.admin.createTopics([on('a', [other]), on('b', [other, bad], PAIR)]));
    const producer = world.user.producer({ transactionalId: await idOn(world, coordinator) });
    await world.settle(
      producer.transaction(async (open) => {
        await Promise.all(['t', 'a', 'b'].map((topic) => open.send(topic, text(1))));
        world.kill(bad);
        world.controller.fence(bad);
        await sleep(world.client.timers, 100);
      }),
    );
    const point = await latePoint(world);
    expect(point.leftOut).toEqual([{ topic: 'b', reason: 'a committed transaction cannot write its marker there' }]);
    const { values } = await world.content(point);
    expect([await values('t'), await values('a')]).toEqual([['1'], ['1']]);
    expect((await world.nextPoint()).timeMs - point.timeMs).toBeLessThan(10_000);
  });

  test('coordinators without a leader cost the offsets of groups, and the topics of their open transactions', async () => {
    const { world, coordinator, other, bad } = await cluster('coordinators');
    await world.settle(world.admin.createTopics([on('a', [other]), on('b', [other]), on('orphaned', [other])]));
    await world.settle(world.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 0n }]));
    commitForEver(world, await idOn(world, coordinator), ['a', 'b']);
    const orphan = world.user.producer({ transactionalId: await idOn(world, bad) });
    await world.settle(
      new Promise((sent, failed) => {
        orphan
          .transaction((open) =>
            open
              .send('orphaned', text(1))
              .then(sent)
              .then(() => new Promise(() => undefined)),
          )
          .catch(failed);
      }),
    );
    const lost = [TRANSACTIONS_TOPIC, OFFSETS_TOPIC].flatMap((name) =>
      present(topicByName(world.controller.image, name), name).partitions.filter(({ leader }) => leader === bad),
    );
    world.kill(bad);
    for (const { topicId, partition } of lost) world.controller.electUncleanly(topicId, partition, bad);
    world.controller.fence(bad);
    expect(topicByName(world.controller.image, TRANSACTIONS_TOPIC)?.partitions.map(({ leader }) => leader)).toContain(
      NO_LEADER,
    );
    const point = await latePoint(world);
    expect(point.leftOut).toContainEqual({
      topic: 'orphaned',
      reason: 'it has a transaction whose coordinator is not available',
    });
    expect(namesOf(point)).toEqual([OFFSETS_TOPIC, 'orphaned']);
    const { values } = await world.content(point);
    expect((await values('a')).length).toBeGreaterThan(10);
    expect(await values('b')).toEqual(await values('a'));
  });

  test.each([
    ['hung', ['prepare'], 3_600_000],
    ['hung within the hold', ['mark'], 3_600_000],
    ['slow', ['hold', 'mark', 'release'], 700],
  ] as const)('a broker that is %s costs its topics, and those in which it commits', async (seed, steps, delayMs) => {
    const { world, coordinator, other, bad } = await cluster(seed);
    const topics = [on('a', [other]), on('b', [coordinator]), on('led', [bad]), on('free', [other])];
    await world.settle(world.admin.createTopics(topics));
    commitForEver(world, await idOn(world, coordinator), ['a', 'b']);
    commitForEver(world, await idOn(world, bad), ['free']);
    await world.run(1000);
    const mend = await beforeSteps(
      world,
      bad,
      (step) => steps.some((each) => each === step) && sleep(world.client.timers, delayMs),
    );
    const point = await latePoint(world);
    expect(namesOf(point)).toEqual(['free', 'led']);
    expect(point.leftOut).toContainEqual({ topic: 'led', reason: expect.stringContaining(`broker ${bad}`) });
    const { values } = await world.content(point);
    expect((await values('a')).length).toBeGreaterThan(10);
    expect(await values('b')).toEqual(await values('a'));
    mend();
    expect((await world.nextPoint()).leftOut).toEqual([]);
  });

  test('a broker that cannot upload costs its topics', async () => {
    const { world, bad } = await cluster('uploads');
    await world.settle(world.admin.createTopics([on('led', [bad])]));
    world.bucket.inject({ kind: 'unavailable', client: `broker-${bad}` });
    await world.settle(world.user.producer().send('led', text(1)));
    expect((await latePoint(world)).leftOut).toEqual([
      { topic: 'led', reason: expect.stringContaining('uploads fail') },
    ]);
  });

  test('a leader that changes during each attempt costs its topic', async () => {
    const { world, other, bad } = await cluster('flapping');
    await world.settle(world.admin.createTopics([on('flapping', [other, bad])]));
    const { topicId } = present(topicByName(world.controller.image, 'flapping'), 'the topic');
    let turn = 0;
    await beforeSteps(world, other, (step) => {
      if (step === 'release') world.controller.moveLeader(topicId, 0, turn++ % 2 === 0 ? bad : other);
    });
    expect((await latePoint(world)).leftOut).toEqual([{ topic: 'flapping', reason: 'its leaders keep changing' }]);
  });
});
