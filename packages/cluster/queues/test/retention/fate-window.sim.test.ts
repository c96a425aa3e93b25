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
