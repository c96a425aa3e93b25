import type { PartitionMove } from '@moldau/client';
import { DevError } from '@moldau/local-cluster';
import type { FaultContext } from './fault-context.ts';

/** Moves each partition of all workloads by one broker. Over time, every broker has held every replica. */
export async function reassign(context: FaultContext): Promise<void> {
  const { client, topics } = context;
  const admin = client.admin();
  const brokers = (await admin.describeCluster()).brokers.map(({ brokerId }) => brokerId);
  const moves = (await admin.describeTopics(topics)).flatMap(({ name, partitions }) =>
    partitions.map(({ partition, replicas }): PartitionMove => {
      if (replicas.length >= brokers.length) {
        throw new DevError(`${name} has a replica on each of ${brokers.length} brokers: no other broker can take one`, {
          hint: 'give the scenario more brokers, or its workloads a lower replicationFactor',
        });
      }
      return { topic: name, partition, replicas: replicas.map((id) => next(brokers, id)) };
    }),
  );
  context.begins(`move of ${moves.length} partitions to the next brokers`);
  await admin.alterPartitionReassignments(moves);
  await context.until(
    async () => (await admin.listPartitionReassignments(topics)).length === 0,
    () => 'the reassignments to complete',
  );
}

function next(brokers: readonly number[], id: number): number {
  return brokers[(brokers.indexOf(id) + 1) % brokers.length] ?? id;
}
