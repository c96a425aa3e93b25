import { ShareWorld } from '@moldau/broker/test-support';
import { ShareApiService, type SharePush, ShareRequest } from '@moldau/proto';
import { expect, test } from 'vitest';

test('gRPC share stream: its limit applies to all subscriptions together, which take turns', async () => {
  const world = new ShareWorld('share limit');
  await world.openWith(1, { 'share.auto.offset.reset': 'earliest' });
  const topics = [world.topicId, world.controller.createTopic('more', [[1]])];
  await world.run(500);
  for (const topicId of topics) await world.producer(1).produce(topicId, ['0', '1', '2']);
  const pushes: SharePush[] = [];
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const stream = channel.open(ShareApiService.share, {
    onMessage: (message) => void pushes.push(...message.pushes),
    onReady: () => undefined,
    onClose: () => undefined,
  });
  const subscribe = topics.map((topicId, index) => ({
    subscription: index + 1,
    groupId: 'g',
    topicId,
    partition: 0,
    creditRecords: 100,
    wantsOffers: false,
    claimant: undefined,
  }));
  const acquired = (): number[][] =>
    pushes.flatMap((push) => push.acquired.map((each) => [push.subscription, each.firstOffset, each.endOffset]));
  const limit = async (records: number): Promise<void> => {
    stream.send(ShareRequest.create({ limit: { records } }));
    await world.run(1_000);
  };
  stream.send(ShareRequest.create({ subscribe, limit: { records: 0 } }));
  await world.run(3_000);
  expect(acquired()).toEqual([]);
  for (const records of [1, 2, 3]) await limit(records);
  expect(acquired()).toEqual([
    [1, 0, 1],
    [2, 0, 1],
    [1, 1, 2],
  ]);
  await limit(100);
  expect(acquired().slice(3)).toHaveLength(2);
  stream.close();
});

test('gRPC share stream: a member over the quota of its user waits for the next records', async () => {
  const world = new ShareWorld('share quota');
  await world.openWith(1, { 'share.auto.offset.reset': 'earliest' });
  const { topicId } = world;
  const value = { entity: [{ type: 'user', name: 'ANONYMOUS' }], key: 'consumer_byte_rate', value: 100 };
  world.controller.commit([{ record: { kind: 'clientQuota', value } }]);
  await world.producer(1).produce(topicId, ['x'.repeat(1500)]);
  const pushes: SharePush[] = [];
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const stream = channel.open(ShareApiService.share, {
    onMessage: (message) => void pushes.push(...message.pushes),
    onReady: () => undefined,
    onClose: () => undefined,
  });
  stream.send(
    ShareRequest.create({
      subscribe: [
        {
          subscription: 1,
          groupId: 'g',
          topicId,
          partition: 0,
          creditRecords: 100,
          wantsOffers: false,
          claimant: undefined,
        },
      ],
    }),
  );
  await world.until(() => pushes.length === 1);
  await world.producer(1).produce(topicId, ['next']);
  await world.run(4000);
  expect(pushes).toHaveLength(1);
  await world.until(() => pushes.length === 2, 3000);
});
