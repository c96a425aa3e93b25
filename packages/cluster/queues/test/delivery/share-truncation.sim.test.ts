import { errorNumber } from '@moldau/base';
import { ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { ShareAcknowledgement, ShareApiService, ShareRequest, ShareSubscribe } from '@moldau/proto';
import { expect, test } from 'vitest';

/** Starts a partition whose follower, broker 2, has stopped after the first record. That record is done. */
async function withoutFollower() {
  const world = new ShareWorld('unclean');
  await world.openWith(3, { 'share.auto.offset.reset': 'earliest' });
  world.topicId = world.controller.createTopic('pair', [[1, 2]]);
  world.controller.setConfig('pair', 'min.insync.replicas', '1');
  await world.run(500);
  const work = async (member: ShareMember, skipped = ''): Promise<string[]> => {
    const records = await member.fetch({ maxWaitMs: 10_000 });
    for (const { offset, text } of records)
      if (text !== skipped) expect(await member.acknowledge(offset)).toBeUndefined();
    return records.map(({ text }) => text);
  };
  const first = new ShareMember(world, 'a');
  await world.producer(1).produce(world.topicId, ['kept']);
  expect(await work(first)).toEqual(['kept']);
  world.kill(2);
  world.controller.fence(2);
  await world.run(3_000);
  /** Kills the leader, and elects the other replica. */
  const elect = async (id: 1 | 2): Promise<void> => {
    world.kill(3 - id);
    world.controller.fence(3 - id);
    await world.startBroker(id);
    await world.run(3_000);
    world.controller.electUncleanly(world.topicId, 0, id);
  };
  return { world, first, work, elect };
}

test('unclean election: records that get the offsets of lost ones are delivered', async () => {
  const { world, first, work, elect } = await withoutFollower();
  await world.producer(1).produce(world.topicId, ['lost', 'open', 'lost'], { acks: 1 });
  expect(await work(first, 'open')).toEqual(['lost', 'open', 'lost']);

  await elect(2);
  await world.startBroker(1);
  await world.run(3_000);
  await world.producer(2).produce(world.topicId, ['x', 'y', 'z']);
  expect(await work(new ShareMember(world, 'b', 2))).toEqual(['x', 'y', 'z']);
});

test('unclean election: a claim does not finish the record that has replaced its own', async () => {
  const { world, work, elect } = await withoutFollower();
  await elect(2);
  await world.startBroker(1);
  await world.run(3_000);
  await world.producer(2).produce(world.topicId, ['x', 'y']);
  const claimEpoch = world.broker(2).replica(world.topicId, 0)?.leaderEpoch;
  const cases = [
    [{ firstOffset: 0, endOffset: 1, claimEpoch: 0 }, errorNumber('DUPLICATE_SEQUENCE_NUMBER')],
    [{ firstOffset: 1, endOffset: 2, claimEpoch: 0 }, errorNumber('INVALID_RECORD_STATE')],
    [{ firstOffset: 1, endOffset: 3, claimEpoch }, errorNumber('INVALID_REQUEST')],
    [{ firstOffset: 2, endOffset: 3, claimEpoch }, 0],
    [{ firstOffset: 3, endOffset: 4, claimEpoch }, errorNumber('INVALID_RECORD_STATE')],
  ] as const;
  const codes: number[] = [];
  const channel = world.client.rpc.connect('broker-2:19100', { purpose: 'client', clientId: 'test' });
  const stream = channel.open(ShareApiService.share, {
    onMessage: ({ results }) => {
      for (const { correlation, errorCode } of results) codes[correlation] = errorCode;
    },
    onReady: () => undefined,
    onClose: () => undefined,
  });
  const claimant = { id: 'a worker of the lost leader', blockedMsMax: 0, ageMs: 0 };
  const subscribe = [ShareSubscribe.create({ groupId: 'g', topicId: world.topicId, claimant })];
  const acknowledgements = cases.map(([claim], correlation) =>
    ShareAcknowledgement.create({ ...claim, correlation, outcome: 'accept', deliveryCount: 1 }),
  );
  stream.send(ShareRequest.create({ subscribe, acknowledgements }));
  await world.run(1_000);
  expect(codes).toEqual(cases.map(([, code]) => code));
  expect(await work(new ShareMember(world, 'b', 2))).toEqual(['x']);
});

test('two unclean elections: the records that the first leader brings back are delivered', async () => {
  const { world, work, elect } = await withoutFollower();
  await world.producer(1).produce(world.topicId, ['b', 'c'], { acks: 1 });
  // With acks 1, the response comes before the records are on the disk.
  await world.run(500);
  await elect(2);
  await world.run(3_000);
  await world.producer(2).produce(world.topicId, ['x', 'y', 'z']);
  expect(await work(new ShareMember(world, 'b', 2))).toEqual(['x', 'y', 'z']);
  await elect(1);
  await world.run(3_000);
  expect(world.broker(1).replica(world.topicId, 0)?.log.endOffset).toBe(3);
  const last = new ShareMember(world, 'c', 1);
  expect(await work(last)).toEqual(['b', 'c']);
  await world.producer(1).produce(world.topicId, ['d']);
  expect(await work(last)).toEqual(['d']);
});

test('share state: it has the epochs of its leader', async () => {
  const { world } = await withoutFollower();
  const shards = [1, 3].flatMap((id) => [...world.broker(id).shareStates.shards]);
  // A write of another state epoch is a snapshot.
  const writer = { stateEpoch: -1, leaderEpoch: 0, sequence: 1 };
  const snapshots = shards
    .flatMap((shard) => [...shard.entries()])
    .map(({ state }) => state.change(writer, state.value).value);
  expect(snapshots.map(({ epochs }) => epochs)).toEqual([[{ epoch: 0, startOffset: 0 }]]);
});
