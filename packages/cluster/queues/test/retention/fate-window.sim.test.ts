import { EXPIRING, fillers, QueueWorld } from '@moldau/broker/test-support';
import { defineQueue, defineTopic, string } from '@moldau/client';
import { expect, test } from 'vitest';

test('fate window: a declared one holds beyond the retention of the topic, and then ends', async () => {
  const world = await QueueWorld.create('fate window', EXPIRING);
  await world.run(200);
  const declared = defineQueue('g', { topic: defineTopic('q', { value: string() }), fateWindow: '15s' });
  await world.settle(world.user.ensureQueue(declared));
  for (let batch = 0; batch < 4; batch++) await world.send(fillers(5));
  await world.work(20);
  await world.run(12_000);
  expect(await world.settle(world.user.queue(declared).job('@0:0'))).toMatchObject({ state: 'done' });
  await world.until(() => world.log(world.leader).startOffset === 20, 30_000);
});

test('fate window: it ends although it began while the clocks were a day ahead', async () => {
  const world = await QueueWorld.create('fate clock', EXPIRING);
  const moveClocks = (offsetMs: number) => {
    for (const id of [1, 2, 3]) world.node(id).process.wallOffsetMs = offsetMs;
  };
  await world.run(200);
  const declared = defineQueue('g', { topic: defineTopic('q', { value: string() }), fateWindow: '3s' });
  await world.settle(world.user.ensureQueue(declared));
  for (let batch = 0; batch < 4; batch++) await world.send(fillers(5));
  moveClocks(86_400_000);
  await world.work(20);
  await world.run(2_000);
  moveClocks(0);
  await world.until(() => world.log(world.leader).startOffset === 20, 30_000);
});
