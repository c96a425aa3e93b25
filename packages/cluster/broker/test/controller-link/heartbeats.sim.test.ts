import { sleep } from '@moldau/base';
import { ControllerService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

const SESSION_TIMEOUT_MS = 4000;

test('heartbeats: a broker continues them after its own stall, without a search for the controller', async () => {
  const world = new BrokerWorld('stall');
  world.controller.times = { sessionTimeoutMs: SESSION_TIMEOUT_MS };
  await world.open(1);
  await world.run(1250);
  // A search would outlast the session.
  world.controller.intercept(ControllerService.describeQuorum, () => new Promise(() => undefined));
  const { offset } = world.controller.image;
  // The stall is longer than the silence after which a broker gives up its controller.
  world.node(1).process.stall(SESSION_TIMEOUT_MS / 2);
  await world.run(2 * SESSION_TIMEOUT_MS);
  expect(world.controller.image.brokers.get(1)?.fenced).toBe(false);
  expect(world.controller.image.offset).toBe(offset);
});

test('controller search: a slow answer counts, and the broker does not ask again meanwhile', async () => {
  const world = new BrokerWorld('slow');
  let questions = 0;
  world.controller.intercept(ControllerService.describeQuorum, async (_, handle) => {
    questions++;
    await sleep(world.client.timers, 3_000);
    return await handle();
  });
  await world.open(1);
  expect([world.controller.image.brokers.get(1)?.fenced, questions]).toEqual([false, 1]);
});
