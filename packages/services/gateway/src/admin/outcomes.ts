import { type MoldauError, PartialFailureError, type PartitionName, partitionKey } from '@moldau/client';

/** The rejected items of a change, by `partitionKey`. */
export type Rejections = ReadonlyMap<string, MoldauError>;

/** Waits for a change of several partitions. @throws an error that concerns the whole request */
export async function rejectionsOf(change: Promise<void>): Promise<Rejections> {
  try {
    await change;
    return new Map();
  } catch (failure) {
    if (!(failure instanceof PartialFailureError)) throw failure;
    return new Map(failure.outcomes.flatMap(({ name, error }) => (error === undefined ? [] : [[name, error]])));
  }
}

/** Returns the name of a partition with its outcome. */
export function outcomeOf(name: PartitionName, rejections: Rejections) {
  const error = rejections.get(partitionKey(name));
  return { ...partitionRef(name), error: error === undefined ? null : { code: error.code, message: error.message } };
}

/** Throws if nothing was changed, so that the status shows it. @throws MoldauError the first rejection */
export function throwIfAllRejected(rejections: Rejections, askedCount: number): void {
  const [first] = rejections.values();
  if (first !== undefined && rejections.size >= askedCount) throw first;
}

export function partitionRef({ topic, partition }: PartitionName) {
  return { topic_name: topic, partition_id: partition };
}

export function partitionName({ topic_name, partition_id }: ReturnType<typeof partitionRef>): PartitionName {
  return { topic: topic_name, partition: partition_id };
}
