import { QueueWorld } from '@moldau/broker/test-support';
import { defineQueue, string } from '@moldau/client';
import { expect, test } from 'vitest';

const BACKOFF_MS = 60_000;
const backoff = { firstMs: BACKOFF_MS, maxMs: BACKOFF_MS };
const mails = defineQueue('mails', { value: string(), partitions: 1, replicationFactor: 3, backoff });

test('retries: one that was set a year ahead runs after its delay, if a restart corrects the clocks', async () => {
  const world = await QueueWorld.create('restart', {});
  const brokerIds = [1, 2, 3];
  for (const id of brokerIds) world.node(id).process.wallOffsetMs = 365 * 86_400_000;
  await world.run(200);
  let attempts = 0;
  world.user.worker(mails, {}, () => {
    if (++attempts === 1) throw new Error('the first attempt fails');
  });
  await world.settle(world.user.queue(mails).send('v'));
  await world.until(() => attempts === 1, 20_000);
  await world.run(1_000);
  for (const id of brokerIds) world.kill(id);
  for (const id of brokerIds) {
    world.node(id).process.wallOffsetMs = 0;
    await world.startBroker(id);
  }
  await world.run(BACKOFF_MS / 4);
  expect(attempts).toBe(1);
  await world.until(() => attempts === 2, BACKOFF_MS);
});
