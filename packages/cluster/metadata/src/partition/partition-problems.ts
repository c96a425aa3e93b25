import { NO_LEADER } from '@moldau/base';
import { type PartitionState, replicationFactor } from '../image/partition-state.ts';
import { type InSyncMinimum, meetsMinimum } from './in-sync-minimum.ts';

export type PartitionProblem = 'offline' | 'below-min-isr' | 'under-replicated';

/** Returns what is wrong with a partition, the most severe first. */
export function partitionProblems(partition: PartitionState, minimum: InSyncMinimum): PartitionProblem[] {
  const problems: PartitionProblem[] = [];
  if (partition.leader === NO_LEADER) problems.push('offline');
  if (!meetsMinimum(partition.isr, partition, minimum)) problems.push('below-min-isr');
  if (partition.isr.length < replicationFactor(partition)) problems.push('under-replicated');
  return problems;
}
