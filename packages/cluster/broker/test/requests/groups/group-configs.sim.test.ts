import { pureChecksum } from '@moldau/base';
import { consumerGroupHeartbeat, shareGroupHeartbeat } from '@moldau/kafka-protocol';
import { BatchBuilder } from '@moldau/records';
import { expect, test } from 'vitest';
import { RENEW, ShareMember, ShareWorld } from '../../support/share-world.ts';

test.each(['consumer', 'share'] as const)(
  'group configs: a %s group has its own session and heartbeats',
  async (type) => {
    const world = new ShareWorld(`times of a ${type} group`);
    await world.openWith(1, { [`${type}.session.timeout.ms`]: '60000', [`${type}.heartbeat.interval.ms`]: '15000' });
    await world.settle(world.broker(1).groups.find('g'));
    await world.run(1000);
    const client = world.kafka(1);
    const join = async (groupId: string): Promise<number> => {
      const member = { groupId, memberId: 'a', memberEpoch: 0, rackId: null, subscribedTopicNames: ['jobs'] };
      const response = await (type === 'share'
        ? client.ask(shareGroupHeartbeat, 1, member)
        : client.ask(consumerGroupHeartbeat, 1, { ...member, rebalanceTimeoutMs: 60_000, topicPartitions: [] }));
      return response.heartbeatIntervalMs;
    };
    const withMembers = (): string[] => {
      const { groups } = world.broker(1).groups.list();
      return groups.filter(({ state }) => state !== 'Empty').map(({ groupId }) => groupId);
    };
    expect([await join('g'), await join('other')]).toEqual([15_000, 5000]);
    await world.run(59_000);
    expect(withMembers()).toEqual(['g']);
    await world.run(2000);
    expect(withMembers()).toEqual([]);
  },
);

test('group configs: without share.renew.acknowledge.enable a lock cannot be renewed', async () => {
  const world = new ShareWorld('no renewals');
  await world.openWith(1, { 'share.auto.offset.reset': 'earliest', 'share.renew.acknowledge.enable': 'false' });
  await world.producer(1).produce(world.topicId, ['0']);
  const member = new ShareMember(world, 'a');
  expect(await member.fetch({ maxWaitMs: 5000 })).toHaveLength(1);
  expect(await member.acknowledge(0, RENEW)).toBe('INVALID_RECORD_STATE');
  expect(await member.acknowledge(0)).toBeUndefined();
});

test.each([
  ['P1DT1H', [0, 1, 2]],
  ['PT90M', [1, 2]],
  ['PT0.5S', []],
])(
  'group configs: with by_duration:%s a share group starts with the records of that time',
  async (duration, offsets) => {
    const world = new ShareWorld(`by duration ${duration}`);
    await world.openWith(1, { 'share.auto.offset.reset': `by_duration:${duration}` });
    const builder = new BatchBuilder();
    for (const minutes of [120, 60, 1])
      builder.append({ key: null, value: null, headers: [] }, world.client.clock.wallMs() - minutes * 60_000);
    const producer = world.producer(1);
    await producer.answer(producer.send(world.topicId, builder.finish(pureChecksum)));
    const member = new ShareMember(world, 'a');
    expect((await member.fetch({ maxWaitMs: 5000 })).map(({ offset }) => offset)).toEqual(offsets);
    await producer.produce(world.topicId, ['next']);
    expect(await member.fetch()).toMatchObject([{ offset: 3 }]);
  },
);
