import { errorNumber, present, type RpcHandler, sleep, streamHandler, unaryHandler } from '@moldau/base';
import { BrokerChannels } from '@moldau/coordinators';
import { ControllerService, CoordinationService, DescribeQuorumResponse, HeartbeatResponse } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ControllerLink } from '../../../src/controller-link/controller-link.ts';
import { BrokerWorld } from '../../support/broker-world.ts';

/** Leads new connections to another listener, as an outdated DNS answer does. Returns the function that ends it. */
function mislead({ network: { listeners } }: BrokerWorld, { from, to }: { from: string; to: string }): () => void {
  const right = present(listeners.get(from), 'the node listens');
  listeners.set(from, present(listeners.get(to), 'the other node listens'));
  return () => void listeners.set(from, right);
}

/** Starts a controller that is not active, and returns its address. */
async function standby(world: BrokerWorld, handler: RpcHandler): Promise<string> {
  const options = { address: 'client:19090', listener: 'controller', handlers: [handler] };
  return (await world.settle(world.client.rpc.listen(options))).address;
}

test('outdated name: a follower that has reached another broker dials again and catches up', async () => {
  const world = new BrokerWorld('follower');
  await world.open(3);
  const correct = mislead(world, { from: 'broker-1:19100', to: 'broker-3:19100' });
  const topicId = world.controller.createTopic('t', [[1, 2]]);
  await world.run(1000);
  correct();
  expect(await world.producer(1).produce(topicId, ['a'], { acks: 1 })).toMatchObject({ errorCode: 0 });
  await world.until(() => world.replica(2, topicId)?.flushedEnd === 1, 3000);
});

test('outdated name: a channel of a coordinator is replaced only if it has reached another broker', async () => {
  const world = new BrokerWorld('coordinator');
  await world.open(2);
  const options = { purpose: 'coordination', clientId: 'test' };
  const channels = new BrokerChannels(world.client, options, (id) => `broker-${id}:19100`);
  const reached = async (): Promise<number | undefined> => {
    const call = channels.to(1)?.call(CoordinationService.identify, { asker: undefined }, { timeoutMs: 1000 });
    return call && (await world.settle(call)).brokerId;
  };
  const afterCheck = async (): Promise<void> => {
    await world.run(5000);
    channels.to(1);
    await world.run(100);
  };
  const correct = mislead(world, { from: 'broker-1:19100', to: 'broker-2:19100' });
  expect(await reached()).toBe(2);
  correct();
  await afterCheck();
  expect(await reached()).toBe(1);
  const channel = channels.to(1);
  await afterCheck();
  expect(channels.to(1)).toBe(channel);
});

test('outdated name: the search finds the active controller after its address has led to another one', async () => {
  const world = new BrokerWorld('search');
  await world.open(0);
  const { address } = world.controller;
  const voters = [{ nodeId: 11, address, directoryId: '', logEndOffset: 0, lastContactMs: 0, behindMs: 0 }];
  const response = DescribeQuorumResponse.create({ nodeId: 12, leaderId: 11, voters });
  const to = await standby(
    world,
    unaryHandler(ControllerService.describeQuorum, async () => response),
  );
  const correct = mislead(world, { from: address, to });
  const link = new ControllerLink(world.client, world.client.logger, { bootstrap: [address], clientId: 'test' });
  const found = link.find();
  await world.run(1000);
  expect(link.active).toBeUndefined();
  correct();
  await world.until(() => link.active !== undefined, 3000);
  expect(await found).toMatchObject({ nodeId: 11 });
});

test('outdated name: heartbeats that have reached another controller return to the active one', async () => {
  const world = new BrokerWorld('heartbeat');
  await world.open(0);
  const { address } = world.controller;
  let rejections = 0;
  const to = await standby(
    world,
    streamHandler(ControllerService.heartbeat, (stream) => ({
      onMessage: ({ sequence }) => {
        rejections++;
        stream.send(HeartbeatResponse.create({ sequence, errorCode: errorNumber('NOT_CONTROLLER') }));
      },
      onReady: () => undefined,
      onClose: () => undefined,
    })),
  );
  // The metadata stream connects first.
  world.controller.intercept(ControllerService.registerBroker, (_, handle) =>
    sleep(world.client.timers, 50).then(handle),
  );
  await world.startBroker(1);
  // The registration has used the right connection, and the heartbeats have none yet.
  await world.until(() => world.controller.image.brokers.has(1));
  const correct = mislead(world, { from: address, to });
  await world.until(() => rejections > 0);
  correct();
  await world.until(() => world.controller.image.brokers.get(1)?.fenced === false, 3000);
});
