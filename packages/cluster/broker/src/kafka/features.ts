import { allowsServerAssignment, allowsShareGroups, allowsTransactions, SUPPORTED_FEATURES } from '@moldau/metadata';

/** A feature as Kafka's tools list it. */
export interface KafkaFeature {
  readonly name: string;
  readonly minLevel: number;
  readonly maxLevel: number;
}

interface BuiltInFeature extends KafkaFeature {
  readonly isOn: (features: ReadonlyMap<string, number>) => boolean;
}

/**
 * Features that Kafka can switch on and whose level follows from `metadata.version` here. It is the highest one, or 0 as
 * long as they are off.
 */
const BUILT_IN: readonly BuiltInFeature[] = [
  // Voters can be added and removed while the quorum runs (KIP-853).
  { name: 'kraft.version', minLevel: 0, maxLevel: 1, isOn: () => true },
  // Replicas that have left the ISR may still be eligible as leader (KIP-966).
  { name: 'eligible.leader.replicas.version', minLevel: 0, maxLevel: 1, isOn: () => true },
  // The end of a transaction raises the producer epoch, and partitions join with their first batch (KIP-890).
  { name: 'transaction.version', minLevel: 0, maxLevel: 2, isOn: allowsTransactions },
  // The coordinator can assign the partitions of consumer groups (KIP-848). There are share groups with dead letters (KIP-932, KIP-1191).
  { name: 'group.version', minLevel: 0, maxLevel: 1, isOn: allowsServerAssignment },
  { name: 'share.version', minLevel: 0, maxLevel: 2, isOn: allowsShareGroups },
];

export const KAFKA_FEATURES: readonly KafkaFeature[] = [...SUPPORTED_FEATURES, ...BUILT_IN];

/** Returns the current level of a built-in feature, `undefined` for a feature whose level the cluster sets. */
export function builtInLevel(name: string, features: ReadonlyMap<string, number>): number | undefined {
  const found = BUILT_IN.find((feature) => feature.name === name);
  return found && levelOf(found, features);
}

/** Returns the finalized levels. Before the cluster is formed there are none. */
export function finalizedLevels(features: ReadonlyMap<string, number>): [name: string, level: number][] {
  if (features.size === 0) return [];
  const builtIn = BUILT_IN.map((feature): [string, number] => [feature.name, levelOf(feature, features)]);
  return [...features, ...builtIn.filter(([, level]) => level > 0)];
}

function levelOf({ maxLevel, isOn }: BuiltInFeature, features: ReadonlyMap<string, number>): number {
  return isOn(features) ? maxLevel : 0;
}
