import { utf8DecodeLossy } from '@moldau/base';
import { JOB_GROUP, JOB_SCHEDULE, JOB_TICK, type RecordHeader } from '@moldau/records';
import { partitionOfKey } from '../producer/partitioner.ts';
import type { ProducerRecord } from '../record.ts';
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
  const name = headers.findLast((header) => header.name === JOB_SCHEDULE)?.value;
  const tick = name && headers.findLast((header) => header.name === JOB_TICK)?.value;
  if (!name || !tick) return undefined;
  const tickMs = Number(utf8DecodeLossy(tick));
  return Number.isSafeInteger(tickMs) ? { name: utf8DecodeLossy(name), tickMs } : undefined;
}
