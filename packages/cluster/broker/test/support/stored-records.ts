import { present, pureChecksum, type TopicPartition } from '@moldau/base';
import type { KeyAndValue } from '@moldau/coordinators';
import { type PartitionState, partitionOf } from '@moldau/metadata';
import { assignProducer, BatchBuilder, recordBatches } from '@moldau/records';
import type { BrokerWorld } from './broker-world.ts';

const LAST_OFFSET_DELTA_AT = 23;

/**
 * Puts records into a coordinator's partition, as another program has left them, and lets a new coordinator load them.
 * Returns the offset of the first one.
 *
 * @param offsetCount offsets that the batch takes, as if compaction had removed its last records
 */
export async function storeRecords(
  world: BrokerWorld,
  at: TopicPartition,
  records: readonly KeyAndValue[],
  offsetCount: number = records.length,
): Promise<number> {
  const { leader } = stateOf(world, at);
  const partition = present(world.broker(leader).replica(at.topicId, at.partition), 'the replica');
  const builder = new BatchBuilder();
  for (const record of records) builder.append({ ...record, headers: [] }, Math.floor(world.client.clock.wallMs()));
  const offset = partition.log.endOffset;
  const batch = builder.finish(pureChecksum);
  new DataView(batch.buffer, batch.byteOffset).setInt32(LAST_OFFSET_DELTA_AT, offsetCount - 1);
  // This also computes the checksum again.
  assignProducer(batch, { producerId: -1, producerEpoch: -1, baseSequence: -1 }, pureChecksum);
  partition.append(recordBatches(batch), present(partition.leader, 'the leader'));
  await world.run(200);
  await moveCoordinator(world, at);
  return offset;
}

/** Lets the next broker in the ISR lead the partition and load it. */
export async function moveCoordinator(world: BrokerWorld, at: TopicPartition): Promise<void> {
  const { isr, leader } = stateOf(world, at);
  const next = present(isr[(isr.indexOf(leader) + 1) % isr.length], 'the next leader');
  world.controller.moveLeader(at.topicId, at.partition, next);
  await world.run(500);
}

function stateOf({ controller }: BrokerWorld, { topicId, partition }: TopicPartition): PartitionState {
  return present(partitionOf(controller.image, topicId, partition), 'the partition');
}
