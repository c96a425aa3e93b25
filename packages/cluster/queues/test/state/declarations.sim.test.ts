import { present } from '@moldau/base';
import { QueueWorld } from '@moldau/broker/test-support';
import { defineQueue, defineTopic, string } from '@moldau/client';
import { declaredQueue, queueRecord, queueRecordsOf } from '@moldau/metadata';
import { expect, test } from 'vitest';

const topic = defineTopic('q', { value: string() });

test('queue declaration: a queue that is only configs keeps its jobs and limits when a worker stores it', async () => {
  const world = await QueueWorld.create('upgrade', { 'queue.max.bytes': '2000000' });
  const version = (maxBytes: number) => defineQueue('g', { topic, maxBytes });
  const queue = () => declaredQueue(world.controller.image, 'q', 'g');
  await world.send([['one'], ['two']]);
  expect(queue()).toMatchObject({ isStored: false, maxBytes: 2e6 });
  world.user.worker(version(2e6), {}, ({ value }) => world.ran.push(value));
  await world.until(() => world.ran.length === 2);
  expect(queue()).toMatchObject({ isStored: true, maxBytes: 2e6, keepsFailed: true });
  await world.crash(2);
  expect(world.broker(2).inspect().image.queues).toEqual(world.controller.image.queues);
});

test('queue declaration: jobs that get the offsets of lost history are not skipped', async () => {
  const world = await QueueWorld.create('lost history', {});
  await world.send([['history']]);
  await world.run(200);
  await world.settle(world.user.ensureQueue(defineQueue('late', { topic, from: 'latest' })));
  // The declaration has seen five records, of which the next leader has one.
  const record = present(queueRecordsOf(world.controller.image, 'q')[0], 'the record');
  const starts = record.starts.map((start) => ({ ...start, offset: 5, historyEnd: 5 }));
  world.controller.commit([queueRecord({ ...record, starts })]);
  await world.crash(world.leader);
  await world.send([['new']]);
  await world.work(1, 'late');
  expect(world.ran).toEqual(['new']);
});
