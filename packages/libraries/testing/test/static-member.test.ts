import { expect, test } from 'vitest';
import { startCluster } from '../src/index.ts';

test('static member: it leaves its group at close only with leavesOnClose, in both protocols', async () => {
  await using cluster = await startCluster({ topics: ['t'], settings: { 'group.initial.rebalance.delay.ms': 0 } });
  const client = cluster.client();
  const left: number[] = [];
  for (const groupProtocol of ['classic', 'consumer'] as const) {
    for (const option of [{}, { leavesOnClose: true }] as const) {
      const group = `group-${left.length}`;
      const consumer = client.consumer({ group, groupProtocol, topics: ['t'], instanceId: 'one', ...option });
      await consumer.start();
      await consumer.close();
      left.push((await client.admin().describeGroup(group)).members.length);
    }
  }
  expect(left).toEqual([1, 0, 1, 0]);
});
