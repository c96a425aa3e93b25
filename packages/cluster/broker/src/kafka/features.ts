import { SUPPORTED_FEATURES } from '@moldau/metadata';

/** A feature as Kafka's tools list it. */
export interface KafkaFeature {
  readonly name: string;
  readonly minLevel: number;
  readonly maxLevel: number;
}

/** Features that Kafka can switch on and off. Here they are always at their highest level. */
const BUILT_IN: readonly KafkaFeature[] = [
  // Voters can be added and removed while the quorum runs (KIP-853).
  { name: 'kraft.version', minLevel: 0, maxLevel: 1 },
  // Replicas that have left the ISR may still be eligible as leader (KIP-966).
  { name: 'eligible.leader.replicas.version', minLevel: 0, maxLevel: 1 },
  // The end of a transaction raises the producer epoch, and partitions join with their first batch (KIP-890).
  { name: 'transaction.version', minLevel: 0, maxLevel: 2 },
  // The coordinator can assign the partitions of consumer groups (KIP-848). There are share groups with dead letters (KIP-932, KIP-1191).
  { name: 'group.version', minLevel: 0, maxLevel: 1 },
  { name: 'share.version', minLevel: 0, maxLevel: 2 },
];

export const KAFKA_FEATURES: readonly KafkaFeature[] = [...SUPPORTED_FEATURES, ...BUILT_IN];

/** Returns the current level of a built-in feature, `undefined` for a feature whose level the cluster sets. */
export function builtInLevel(name: string): number | undefined {
  return BUILT_IN.find((feature) => feature.name === name)?.maxLevel;
}

/** Returns the finalized levels. Before the cluster is formed there are none. */
export function finalizedLevels(features: ReadonlyMap<string, number>): [name: string, level: number][] {
  if (features.size === 0) return [];
  return [...features, ...BUILT_IN.map(({ name, maxLevel }): [string, number] => [name, maxLevel])];
}
