import type { PartitionOutcomes } from '@moldau/gateway';
import { pluralize } from '../text/format.ts';

/** Returns the number of partitions as text. @throws an error with the first reason if any of them failed */
export function countDone({ data }: PartitionOutcomes): string {
  const failed = data.filter(({ error }) => error !== null);
  const [first] = failed;
  if (first === undefined) return pluralize(data.length, 'partition');
  const share = `${failed.length} of ${pluralize(data.length, 'partition')} failed`;
  throw new Error(`${share}. ${first.topic_name}/${first.partition_id}: ${first.error?.message}`);
}
