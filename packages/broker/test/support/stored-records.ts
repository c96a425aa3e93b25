import { present, pureChecksum, type TopicPartition } from '@moldau/base';
import { partitionOf } from '@moldau/metadata';
import { BatchBuilder, recordBatches } from '@moldau/records';
import type { KeyAndValue } from '../../src/coordinator/coordinator-log.ts';
import type { Partition } from '../../src/partition/partition.ts';
import type { BrokerWorld } from './broker-world.ts';

/**
 * Puts records into a coordinator's partition, as another program has left them, and lets a new coordinator load them.
 * Returns the offset of the first one.
 */
export async function storeRecords(
  world: BrokerWorld,
  at: TopicPartition,
  records: readonly KeyAndValue[],
): Promise<number> {
  const partition = await moveCoordinator(world, at);
  const builder = new BatchBuilder();
  for (const record of records) builder.append({ ...record, headers: [] }, Math.floor(world.client.clock.wallMs()));
  const offset = partition.log.endOffset;
  partition.append(recordBatches(builder.finish(pureChecksum)), present(partition.leader, 'the leader'));
  await world.run(200);
  await moveCoordinator(world, at);
  return offset;
}

/** Lets the next broker in the ISR lead the partition. Returns its replica. */
export async function moveCoordinator(world: BrokerWorld, at: TopicPartition): Promise<Partition> {
  const { isr, leader } = present(partitionOf(world.controller.image, at.topicId, at.partition), 'the partition');
  const next = present(isr[(isr.indexOf(leader) + 1) % isr.length], 'the next leader');
  const { groups } = world.broker(next);
  const { leads } = groups;
  let led: Partition | undefined;
  // The broker tells each coordinator of every partition that it leads.
  groups.leads = (partition) => {
    if (partition.topicId === at.topicId && partition.partition === at.partition) led = partition;
    leads.call(groups, partition);
  };
  world.controller.moveLeader(at.topicId, at.partition, next);
  await world.until(() => led !== undefined);
  groups.leads = leads;
  await world.run(500);
  return present(led, 'the replica');
}
