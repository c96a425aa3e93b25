import type { PartitionMove } from '@moldau/client';
import { DevError } from '@moldau/local-cluster';
import type { FaultContext } from './fault-context.ts';

/** Moves each partition of all workloads by one broker. Over time, every broker has held every replica. */
export async function reassign(
  { withinZones }: { readonly withinZones: boolean },
  context: FaultContext,
): Promise<void> {
  const { client, topics } = context;
  const admin = client.admin();
  const { brokers } = await admin.describeCluster();
  const next = (id: number): number => {
    const zone = brokers.find(({ brokerId }) => brokerId === id)?.rack;
    const ring = brokers.filter(({ rack }) => !withinZones || rack === zone).map(({ brokerId }) => brokerId);
    return ring[(ring.indexOf(id) + 1) % ring.length] ?? id;
  };
  const moves = (await admin.describeTopics(topics)).flatMap(({ name, partitions }) =>
    partitions.map(({ partition, replicas }): PartitionMove => {
      if (replicas.length >= brokers.length) {
        throw new DevError(`${name} has a replica on each of ${brokers.length} brokers: no other broker can take one`, {
          hint: 'give the scenario more brokers, or its workloads a lower replicationFactor',
        });
      }
      return { topic: name, partition, replicas: replicas.map(next) };
    }),
  );
  context.begins(`move of ${moves.length} partitions to the next brokers${withinZones ? ' of their zones' : ''}`);
  await admin.alterPartitionReassignments(moves);
  await context.until(
    async () => (await admin.listPartitionReassignments(topics)).length === 0,
    () => 'the reassignments to complete',
  );
}
