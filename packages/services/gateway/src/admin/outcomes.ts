import { type MoldauError, PartialFailureError, type PartitionName, partitionKey } from '@moldau/client';

/** The refused items of a change, by `partitionKey`. */
export type Refusals = ReadonlyMap<string, MoldauError>;

/** Waits for a change of several partitions. @throws an error that concerns the whole request */
export async function refusalsOf(change: Promise<void>): Promise<Refusals> {
  try {
    await change;
    return new Map();
  } catch (failure) {
    if (!(failure instanceof PartialFailureError)) throw failure;
    return new Map(failure.outcomes.flatMap(({ name, error }) => (error === undefined ? [] : [[name, error]])));
  }
}

/** Returns the name of a partition with its outcome. */
export function outcomeOf(name: PartitionName, refusals: Refusals) {
  const error = refusals.get(partitionKey(name));
  return { ...partitionRef(name), error: error === undefined ? null : { code: error.code, message: error.message } };
}

/** Throws if nothing was changed, so that the status shows it. @throws MoldauError the first rejection */
export function throwIfAllRefused(refusals: Refusals, askedCount: number): void {
  const [first] = refusals.values();
  if (first !== undefined && refusals.size >= askedCount) throw first;
}

export function partitionRef({ topic, partition }: PartitionName) {
  return { topic_name: topic, partition_id: partition };
}

export function partitionName({ topic_name, partition_id }: ReturnType<typeof partitionRef>): PartitionName {
  return { topic: topic_name, partition: partition_id };
}
