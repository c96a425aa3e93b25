/** How a job becomes a record, for `queue.send` and for the outbox. */

import { utf8Encode } from '@moldau/base';
import {
  JOB_GROUP,
  JOB_ID,
  JOB_STAMP,
  type RecordHeader,
  withDeadLetterFacts,
  withoutJobHeaders,
} from '@moldau/records';
import { MoldauError } from '../../core/base/errors.ts';
import { checkJobId } from '../../core/cluster/job-ids.ts';
import { type EncodedRecord, headersOf, type ProducerRecord } from '../../core/records/record.ts';
import type { DeclaredQueue } from './declared-queue.ts';
import type { JobOptions } from './queue-options.ts';

/**
 * @param stamp for the default id of a job without an id
 * @param ofRequest the headers that make the job a request
 * @throws MoldauError BAD_RECORD, INVALID_ARGUMENT
 */
export function jobRecord(
  { name, topic }: DeclaredQueue,
  value: unknown,
  { key, id, headers: given }: JobOptions<unknown>,
  stamp: string,
  ofRequest?: readonly RecordHeader[],
): ProducerRecord<unknown, unknown> {
  if (value === null || value === undefined)
    throw new MoldauError('BAD_RECORD', `a job of queue ${name} needs a value, not ${value}`, { topic: topic.name });
  // A program may pass on the headers of a record or of a dead letter.
  const headers = given === undefined ? [] : withoutJobHeaders(withDeadLetterFacts(headersOf(topic.name, given), {}));
  // This header keeps the job from the other queues of a shared topic.
  if (name !== topic.name || ofRequest !== undefined) headers.push({ name: JOB_GROUP, value: utf8Encode(name) });
  if (ofRequest !== undefined) headers.push(...ofRequest);
  if (id !== undefined) {
    checkJobId(id);
    headers.push({ name: JOB_ID, value: utf8Encode(id) });
  }
  // Without either header, a broker could not tell the job of a deleted queue from a record for its neighbours.
  if (id === undefined || name === topic.name) headers.push({ name: JOB_STAMP, value: utf8Encode(stamp) });
  return { key, value, headers };
}

/**
 * Returns the bytes that choose a job's partition. They are its id, because each partition finds only its own
 * duplicates. With order by key, a job that has a key is placed by that.
 */
export function jobPartitionKey(
  { rules }: { readonly rules: { readonly orderBy?: 'key' | undefined } },
  { data, partitionKey }: Pick<EncodedRecord, 'data' | 'partitionKey'>,
): Uint8Array | undefined {
  const needsKey = data.key !== null && rules.orderBy === 'key';
  return (needsKey ? undefined : data.headers.find(({ name }) => name === JOB_ID)?.value) ?? partitionKey;
}
