import { type PartitionId, utf8Encode } from '@moldau/base';
import { JOB_GROUP, JOB_SCHEDULE, JOB_TICK, partitionOfKey, type RecordData } from '@moldau/records';
import type { Definition } from './schedule-records.ts';
import type { JobSchedule } from './schedule-types.ts';

/** Returns the job of one tick, with the partition that `queue.send` would choose. Without a key, any partition will do. */
export function tickJob(
  { queue, topic, partitionCount }: { readonly queue: string; readonly topic: string; readonly partitionCount: number },
  { key, value, partitionKey = key ?? undefined }: Definition,
  { name, tickMs }: JobSchedule,
): RecordData & { readonly partition: PartitionId | undefined } {
  const texts = { [JOB_SCHEDULE]: name, [JOB_TICK]: `${tickMs}`, ...(topic !== queue && { [JOB_GROUP]: queue }) };
  const headers = Object.entries(texts).map(([header, text]) => ({ name: header, value: utf8Encode(text) }));
  return { key, value, headers, partition: partitionKey && partitionOfKey(partitionKey, partitionCount) };
}
