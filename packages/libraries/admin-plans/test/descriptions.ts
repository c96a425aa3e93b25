import type { BrokerDescription, PartitionDescription, TopicDescription } from '@moldau/client';

/** Returns a running broker on its own host. */
export function broker(brokerId: number, changes: Partial<BrokerDescription> = {}): BrokerDescription {
  const place = { grpcAddress: '', kafkaAddress: '', rack: '', host: `host-${brokerId}` };
  return { brokerId, ...place, brokerEpoch: 1, fenced: false, shuttingDown: false, cordoned: false, ...changes };
}

type Partition = Partial<PartitionDescription> & Pick<PartitionDescription, 'replicas'>;

/** Returns the topic `t`. By default each partition is led by its first replica, and all replicas are in sync. */
export function topic(...partitions: readonly Partition[]): TopicDescription {
  const usual = { leaderEpoch: 0, elr: [], addingReplicas: [], removingReplicas: [], offlineReplicas: [] };
  return {
    name: 't',
    topicId: 'id',
    partitions: partitions.map((each, partition) => ({
      partition,
      leaderId: each.replicas[0] ?? -1,
      isr: each.replicas,
      ...usual,
      ...each,
    })),
  };
}
