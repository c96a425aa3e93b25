import { expect, test } from 'vitest';
import { BrokerWorld } from '../../support/broker-world.ts';

test.each([
  ['opened', 0],
  ['read', 1],
])('metadata store: if it cannot be %s, the broker says what to do, and that works', async (_, after) => {
  const world = new BrokerWorld('unreadable store');
  await world.open(1);
  const topicId = world.controller.createTopic('t', [[1]], { 'min.insync.replicas': '1' });
  await world.until(() => world.replica(1, topicId)?.serves === true);
  expect(await world.producer(1).produce(topicId, ['kept'])).toMatchObject({ errorCode: 0 });
  world.kill(1);

  world.node(1).disk.inject({ operation: 'store', code: 'EIO', after });
  const message = expect.stringMatching(/injected store fault.*move \/data\/meta away/);
  await expect(world.startBroker(1)).rejects.toMatchObject({ name: 'DiskError', code: 'EIO', message });
  world.kill(1);

  await world.moveDirectory(1, '/data/meta', '/data/meta.damaged');
  await world.startBroker(1);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  await world.until(() => world.replica(1, topicId)?.highWatermark === 1);
});
