import { alterShareGroupOffsets, describeShareGroupOffsets } from '@moldau/kafka-protocol';
import { ApiService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { AclWorld, EVERYTHING } from './acl-world.ts';

test('share offsets: the lag is known although no ACL allows the brokers anything', async () => {
  const world = await AclWorld.open();
  await world.setAcls(EVERYTHING.map((acl) => ({ ...acl, host: '10.0.0.9' })));
  await world.createTopic('orders');
  await world.call(ApiService.findCoordinator, { groupId: 'g' });
  const topics = [{ topicName: 'orders', partitions: [{ partitionIndex: 0, startOffset: 0 }] }];
  // The first request creates the topic of the states.
  for (let round = 0; round < 2; round++) {
    await world.run(1_000);
    await world.ask(alterShareGroupOffsets, 0, { groupId: 'g', topics });
  }
  const described = await world.ask(describeShareGroupOffsets, 1, { groups: [{ groupId: 'g', topics: null }] });
  expect(described).toMatchObject({ groups: [{ topics: [{ partitions: [{ startOffset: 0, lag: 0 }] }] }] });
});
