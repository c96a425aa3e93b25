import type { PartitionOutcomes } from '@moldau/gateway';
import { pluralize } from '../text/format.ts';

/**
 * Returns the number of partitions that a change has handled, such as `3 partitions`.
 * @throws an error with the first reason if the change failed for any of them
 */
export function countDone({ data }: PartitionOutcomes): string {
  const failed = data.filter(({ error }) => error !== null);
  const [first] = failed;
  if (first === undefined) return pluralize(data.length, 'partition');
  const share = `${failed.length} of ${pluralize(data.length, 'partition')} failed`;
  throw new Error(`${share}. ${first.topic_name}/${first.partition_id}: ${first.error?.message}`);
}
