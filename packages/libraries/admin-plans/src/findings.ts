/** What is wrong in a cluster, as its metadata shows. */
import type { BrokerDescription, PartitionDescription, TopicDescription } from '@moldau/client';
import { isInTooFewZones, spansZones, zonesOf } from '@moldau/metadata';
import { targetOf } from './move-plans.ts';

export interface NamedPartition extends PartitionDescription {
  readonly topic: string;
  /** `topic/partition` */
  readonly name: string;
}

interface PartitionFindings {
  readonly all: readonly NamedPartition[];
  /** Partitions without a leader. */
  readonly offline: readonly NamedPartition[];
  /** Partitions with a replica in an offline data directory. */
  readonly waiting: readonly NamedPartition[];
  /** Partitions with a replica that is not in sync. */
  readonly lacking: readonly NamedPartition[];
}

export function partitionFindings(topics: readonly TopicDescription[]): PartitionFindings {
  const all = topics.flatMap(namedPartitions);
  return {
    all,
    offline: all.filter(({ leaderId }) => leaderId < 0),
    waiting: all.filter(({ offlineReplicas }) => offlineReplicas.length > 0),
    lacking: all.filter(({ isr, replicas }) => isr.length < replicas.length),
  };
}

function namedPartitions({ name: topic, partitions }: TopicDescription): NamedPartition[] {
  return partitions.map((each) => ({ ...each, topic, name: `${topic}/${each.partition}` }));
}

/** Findings about the partitions of topics whose min.insync.zones is above 1. */
export interface ZoneFindings {
  readonly total: number;
  /** Partitions whose ISR is in too few zones, so that they reject records. */
  readonly underMinimum: readonly NamedPartition[];
  /** Partitions whose replicas are in fewer zones than the minimum, or than the running brokers would allow. */
  readonly narrow: readonly NamedPartition[];
}

export function zoneFindings(brokers: readonly BrokerDescription[], topics: readonly TopicDescription[]): ZoneFindings {
  const racks = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  const zoneOf = (brokerId: number): string => racks.get(brokerId) ?? '';
  const running = brokers.filter(({ fenced }) => !fenced).map(({ brokerId }) => brokerId);
  const available = zonesOf(running, zoneOf).length;
  const partitions = topics.flatMap((topic) => {
    const { minInsyncZones } = topic;
    return minInsyncZones === undefined ? [] : namedPartitions(topic).map((each) => ({ ...each, minInsyncZones }));
  });
  return {
    total: partitions.length,
    underMinimum: partitions.filter(({ isr, minInsyncZones }) => !spansZones(isr, { minInsyncZones, zoneOf })),
    narrow: partitions.filter((each) => isInTooFewZones(targetOf(each), { ...each, zoneOf }, available)),
  };
}
