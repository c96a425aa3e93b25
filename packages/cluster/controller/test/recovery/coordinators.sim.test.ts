import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { CONTROLLERS, LostWorld } from './lost-world.ts';

/** Returns the values that the queue of the topic still has. */
async function drain(world: LostWorld, topic: string): Promise<unknown[]> {
  const values: unknown[] = [];
  const options = { group: topic === 't' ? 'q' : topic, deadLetterTopic: 'dlq.q', value: string() };
  const worker = world.clientOf(2).worker(topic, options, ({ value }) => void values.push(value));
  await world.run(15_000);
  await world.settle(worker.close());
  return values;
}

async function recoverFromBroker1(world: LostWorld): Promise<void> {
  world.kill(...CONTROLLERS, 2, 3);
  world.start(1);
  await world.empty(...CONTROLLERS);
  await world.recover();
  world.start(2, 3);
  await world.expectWhole();
}

test('lost quorum: groups and queues go on, and a new topic inherits nothing of a forgotten one', async () => {
  const world = await LostWorld.begin();
  const commit = (topic: string) =>
    world.settle(world.admin.alterGroupOffsets('g', [{ topic, partition: 0, offset: 1n }]));
  const committed = async () =>
    (await world.settle(world.admin.listGroupOffsets('g'))).map(({ topic }) => topic).sort();
  const createLate = async (value: string) => {
    await world.settle(world.admin.createTopics([{ name: 'late', partitions: 1, replicationFactor: 2 }]));
    await world.settle(world.client.producer({ value: string() }).send('late', { value }));
    expect(await drain(world, 'late')).toEqual([value]);
  };
  await commit('t');
  expect(await drain(world, 't')).toEqual(world.acknowledged);
  world.kill(1);
  await world.send();
  await createLate('old');
  await commit('late');

  await recoverFromBroker1(world);
  // While the new leader waits for claims, fresh records pass the older ones.
  expect((await drain(world, 't')).toSorted()).toEqual(world.acknowledged.slice(3));
  expect(await committed()).toEqual(['late', 't']);
  await createLate('new');
  expect(await committed()).toEqual(['t']);
  expect(world.stops).toEqual([]);
});

test('lost quorum: a declared queue keeps its start and its rules', async () => {
  const world = await LostWorld.begin();
  await world.settle(world.admin.declareQueue({ name: 'q', topic: 't', from: 'latest', maxFailed: 7 }));
  const history = world.acknowledged.length;
  await world.send();
  await world.run(1_000);
  world.kill(1);

  await recoverFromBroker1(world);
  expect(await world.settle(world.admin.queueDeclarations(['t']))).toMatchObject([{ name: 'q', maxFailed: 7 }]);
  expect(await drain(world, 't')).toEqual(world.acknowledged.slice(history));
});

test('lost quorum: a running client and its transactions go on without a forgotten partition', async () => {
  const world = await LostWorld.begin();
  const writer = world.client.producer({ key: string(), value: string(), transactionalId: 'x' });
  const write = (records: readonly { key?: string; partition?: number }[]) =>
    world.settle(
      writer.transaction(async (transaction) => {
        for (const record of records) await transaction.send('p', { ...record, value: '' });
      }),
    );
  const grow = async () => {
    await world.settle(world.admin.createPartitions([{ name: 'p', partitions: 2 }]));
    await write([{ partition: 1 }]);
  };
  await world.settle(world.admin.createTopics([{ name: 'p', assignments: [{ partition: 0, brokerIds: [2, 3] }] }]));
  await write([{ partition: 0 }]);
  await world.run(1_000);
  world.kill(1);
  await world.send();
  await grow();

  await recoverFromBroker1(world);
  await write([...'abcd'].map((key) => ({ key })));
  await world.run(20_000);
  expect(await world.problems()).toContain('1 added partition');
  await grow();
  expect(world.stops).toEqual([]);
});
