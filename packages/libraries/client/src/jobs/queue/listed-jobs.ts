import { stringifiable } from '@moldau/base';
import { withoutJobHeaders } from '@moldau/records';
import type { JobPage, ListedJob } from '../../admin/queues/job-types.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { readField } from '../../core/consumer/typed-fields.ts';
import type { DeclaredTopic } from '../../core/typed/typed-topic.ts';

/** An unfinished job of a declared queue. If its key or value cannot be read, `error` says why. */
export type QueuedJob<K = string, V = unknown> = Omit<ListedJob, 'key' | 'value'> &
  (
    | { readonly key: K | null; readonly value: V; readonly error?: undefined }
    | { readonly key: undefined; readonly value: undefined; readonly error: MoldauError }
  );

/** The result of `queue.jobs`. */
export interface QueuedJobPage<K = string, V = unknown> extends Omit<JobPage, 'jobs'> {
  readonly jobs: readonly QueuedJob<K, V>[];
}

/** Decodes a listed job as a worker would. */
export async function queuedJob<K, V>(
  topic: DeclaredTopic<unknown, K, unknown, V>,
  listed: ListedJob,
): Promise<QueuedJob<K, V>> {
  const job = { ...listed, headers: withoutJobHeaders(listed.headers) };
  const at = { topic: topic.name, partition: job.partition, offset: Number(job.offset) };
  const unreadable = (error: MoldauError): QueuedJob<K, V> =>
    stringifiable({ ...job, key: undefined, value: undefined, error });
  if (job.value === null) return unreadable(new MoldauError('BAD_RECORD', `job ${job.id} has no value`, at));
  if (job.value.length < job.valueBytes) {
    const message = `the value of job ${job.id} has ${job.valueBytes} bytes, which is too many for a list: read it with a consumer`;
    return unreadable(new MoldauError('MESSAGE_TOO_LARGE', message, at));
  }
  const key = await readField(topic.key, job.key, { ...at, part: 'key' });
  if (key instanceof MoldauError) return unreadable(key);
  const value = await readField(topic.value, job.value, { ...at, part: 'value' });
  if (value instanceof MoldauError) return unreadable(value);
  return stringifiable({ ...job, key: key.output as K | null, value: value.output as V });
}
