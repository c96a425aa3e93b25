import { expect, test } from 'vitest';
import { ShareMember, ShareWorld } from '../support/share-world.ts';

test('unclean election: records that get the offsets of lost ones are delivered', async () => {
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
  await world.producer(1).produce(world.topicId, ['lost', 'open', 'lost'], { acks: 1 });
  expect(await work(first, 'open')).toEqual(['lost', 'open', 'lost']);

  world.kill(1);
  world.controller.fence(1);
  await world.startBroker(2);
  await world.run(3_000);
  world.controller.electUncleanly(world.topicId, 0, 2);
  await world.startBroker(1);
  await world.run(3_000);
  await world.producer(2).produce(world.topicId, ['x', 'y', 'z']);
  expect(await work(new ShareMember(world, 'b', 2))).toEqual(['x', 'y', 'z']);
});
