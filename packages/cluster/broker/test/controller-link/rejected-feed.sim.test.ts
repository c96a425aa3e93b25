import { ApiService, DescribeProblemsRequest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

async function problemKinds(world: BrokerWorld): Promise<string[]> {
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const asked = channel.call(ApiService.describeProblems, DescribeProblemsRequest.create({}), { timeoutMs: 5000 });
  return (await world.settle(asked)).problems.map(({ kind }) => kind);
}

test('metadata stream: a rejection is logged once, is shown in the health, and ends when the controller accepts', async () => {
  const world = new BrokerWorld('rejected feed');
  await world.settle(world.controller.open());
  world.controller.feedRejection = 'It comes from another history.';
  const broker = await world.startBroker(1);
  await world.run(10_000);
  const health = broker.health().find(({ name }) => name === 'metadata');
  expect(health).toMatchObject({ ok: false, detail: 'It comes from another history.' });
  const warnings = world.ring.lines().filter((line) => line.includes('refuses to send metadata'));
  expect(warnings).toHaveLength(1);
  expect(warnings[0]).toMatch(/warn .*another history/);
  expect(await problemKinds(world)).toEqual(['broker-out-of-touch']);
  world.controller.feedRejection = undefined;
  await world.until(() => broker.health().every(({ ok }) => ok));
});

test('metadata stream: a rejection of a running broker is a problem', async () => {
  const world = new BrokerWorld('rejected later');
  await world.open(1);
  world.controller.feedRejection = 'It comes from another history.';
  // The silence makes the broker open a new stream.
  world.controller.feedDelayMs = 60_000;
  await world.until(() =>
    world
      .broker(1)
      .health()
      .some(({ detail }) => detail.includes('another history')),
  );
  expect(await problemKinds(world)).toContain('broker-out-of-touch');
});
