import { utf8Encode } from '@moldau/base';
import { describeShareGroupOffsets, metadata } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { cutQuestion, outcomeOf } from '../../requests/cuts/cut-world.ts';
import { AclWorld, allow, EVERYTHING } from './acl-world.ts';

test('cuts: what a caller may not see is left out, without an audit event', async () => {
  const world = await AclWorld.open();
  await world.setAcls(EVERYTHING);
  const topics = ['described', 'read', 'hidden'];
  const topicIds: string[] = [];
  for (const name of topics) topicIds.push(await world.createTopic(name));
  const client = world.client('gRPC');
  const producer = client.producer({ transactionalId: 'x' });
  const value = utf8Encode('v');
  await world.settle(producer.transaction((open) => Promise.all(topics.map((to) => open.send(to, { value })))));
  for (const group of ['shown', 'secret']) {
    const consumer = client.consumer({ group, topics, autoCommit: false });
    await world.settle(consumer[Symbol.asyncIterator]().next());
    const offsets = topics.map((topic) => ({ topic, partition: 0, offset: 1n }));
    await world.settle(producer.transaction((open) => open.commitOffsets(consumer, offsets)));
    await world.settle(consumer.close());
  }
  const { clusterId } = await world.ask(metadata, 12, { topics: [] });
  const ask = async (isCheck: boolean) =>
    outcomeOf(await world.ask(describeShareGroupOffsets, 0, cutQuestion({ topicIds, isCheck }, clusterId ?? '')));
  await world.setAcls([
    allow('read', 'topic', 'read'),
    allow('describe', 'topic', 'described'),
    allow('describe', 'group', 'shown'),
  ]);
  const auditCount = world.audit().length;
  expect(await ask(false)).toMatchObject({
    topics: [{ name: 'read' }],
    positions: topicIds.slice(0, 2).map((topicId) => ({ groupId: 'shown', topicId })),
  });
  expect(await ask(true)).toMatchObject({ topics: [{ name: 'read' }], positions: [] });
  await world.setAcls([]);
  expect(await ask(false)).toEqual({ topics: [], positions: [], leftOutTopics: [] });
  expect(world.audit()).toHaveLength(auditCount);
});
