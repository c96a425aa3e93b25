import { NO_LEADER, type NodeId } from '@moldau/base';
import { countCopies, type DomainOf } from '../failure-domains.ts';
import { type PartitionState, replicationFactor } from '../image/partition-state.ts';
import { type InSyncMinimum, meetsMinimum } from './in-sync-minimum.ts';

export type PartitionProblem = 'offline' | 'below-min-isr' | 'under-replicated';

/** Returns what is wrong with a partition, the most severe first. */
export function partitionProblems(partition: PartitionState, minimum: InSyncMinimum): PartitionProblem[] {
  const problems: PartitionProblem[] = [];
  if (partition.leader === NO_LEADER) problems.push('offline');
  if (!meetsMinimum(partition.isr, partition, minimum)) problems.push('below-min-isr');
  if (isUnderReplicated(partition.isr, partition, minimum.domainOf)) problems.push('under-replicated');
  return problems;
}

/** Whether this ISR has fewer copies than the partition should have. */
export function isUnderReplicated(isr: readonly NodeId[], partition: PartitionState, domainOf: DomainOf): boolean {
  // Periodic tasks ask for every partition. Only a replica that a reassignment adds can share a unit with another.
  const copies = partition.addingReplicas.length === 0 ? isr.length : countCopies(isr, domainOf);
  return copies < replicationFactor(partition);
}
