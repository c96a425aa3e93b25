import { JOB_GROUP, JOB_SCHEDULE, JOB_TICK, type RecordHeader } from '@moldau/records';
import { partitionOfKey } from '../../core/producer/partitioner.ts';
import { headerText, type ProducerRecord } from '../../core/records/record.ts';
import type { QueueName } from './schedule-log.ts';
import type { Definition } from './schedule-records.ts';
import type { JobSchedule } from './schedule-types.ts';

/** Returns the job of one tick. It goes to the partition that `queue.send` would choose. */
export function scheduledJob(
  { queue, topic, partitionCount }: QueueName & { readonly partitionCount: number },
  { key, value, partitionKey }: Definition,
  { name, tickMs }: JobSchedule,
): ProducerRecord {
  const headers = { [JOB_SCHEDULE]: name, [JOB_TICK]: `${tickMs}`, ...(topic !== queue && { [JOB_GROUP]: queue }) };
  return { key, value, headers, partition: partitionKey && partitionOfKey(partitionKey, partitionCount) };
}

/** Returns the schedule that made a job; undefined for other jobs. */
export function scheduleOf(headers: readonly RecordHeader[]): JobSchedule | undefined {
  const name = headerText({ headers }, JOB_SCHEDULE);
  if (name === undefined) return undefined;
  const tickMs = Number(headerText({ headers }, JOB_TICK));
  return Number.isSafeInteger(tickMs) ? { name, tickMs } : undefined;
}
