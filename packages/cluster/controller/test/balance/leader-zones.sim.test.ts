import { expect, test } from 'vitest';
import { GrowingCluster } from './growing-cluster.ts';

test('leader zones: they apply at once, without the automatic balancing, and after the loss of the controller', async () => {
  const cluster = new GrowingCluster('zones');
  await cluster.join(1, 2, 3);
  await cluster.configure({ 'auto.leader.rebalance.enable': 'false', 'auto.repair.enable': 'false' });
  await cluster.scheduler.settle(cluster.admin.createTopics([{ name: 't', partitions: 6, replicationFactor: 3 }]));
  const untilLeads = (count: number, withinMs: number) =>
    cluster.until(
      `${count} leaders on broker 2`,
      () => cluster.partitions.length > 0 && cluster.partitions.filter(({ leader }) => leader === 2).length === count,
      withinMs,
    );
  await cluster.configure({ 'leader.preferred.zones': 'rack-0' });
  await untilLeads(6, 500);
  await cluster.configure({ 'leader.drained.zones': 'rack-0' });
  cluster.active?.kill();
  await untilLeads(0, 8_000);

  for (const id of [1, 3]) cluster.brokers.get(id)?.kill();
  await untilLeads(6, 10_000);
  for (const id of [1, 3]) cluster.brokers.get(id)?.start();
  await untilLeads(0, 8_000);
  const { notes } = await cluster.scheduler.settle(cluster.admin.diagnose());
  expect(notes).toContainEqual(expect.objectContaining({ kind: 'zone-drained', nodeIds: [2] }));
});
