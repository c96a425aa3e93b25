/**
 * How requests and replies are records.
 *
 *     request   a job with the headers `__job.expires` and `__job.reply`
 *     reply     the key that the request names, and the result, or no value for `undefined`; or the header
 *               `__job.error`, and the error's message
 */

import { utf8DecodeLossy, utf8Encode } from '@moldau/base';
import { cutError, JOB_ERROR, JOB_EXPIRES, JOB_REPLY, parseJobExpiry, type RecordHeader } from '@moldau/records';
import { MoldauError } from '../../core/base/errors.ts';
import { readField } from '../../core/consumer/typed-fields.ts';
import { headerText, type Message, type ProducerRecord } from '../../core/records/record.ts';
import { writeJson } from '../../core/typed/schema-codec.ts';
import { isSchemaPart } from '../../core/typed/topic-part.ts';
import type { DeclaredTopic } from '../../core/typed/typed-topic.ts';
import { validate } from '../../core/typed/validation.ts';
import { REPLY_PARTITIONS } from './reply-topic.ts';

/** Where in the topic of the replies a caller awaits one. */
export interface ReplyAddress {
  readonly partition: number;
  readonly key: string;
}

/** What makes a job a request. */
export interface RequestTerms {
  /** Unix time of the brokers. */
  readonly expiresMs: number;
  readonly address: ReplyAddress | undefined;
}

/** Why a reply has no result. */
const REPLY_ERRORS = ['JOB_FAILED', 'BAD_RECORD', 'MESSAGE_TOO_LARGE'] as const;
export type ReplyError = (typeof REPLY_ERRORS)[number];

const ADDRESS = /^(\d{1,3}) (\S{1,64})$/;

export function requestHeaders(expiresMs: number, { partition, key }: ReplyAddress): RecordHeader[] {
  return [
    { name: JOB_EXPIRES, value: utf8Encode(`${Math.ceil(expiresMs)}`) },
    { name: JOB_REPLY, value: utf8Encode(`${partition} ${key}`) },
  ];
}

/** Returns undefined for a job that is no request. A header that cannot be read counts as missing. */
export function termsOf(job: Pick<Message, 'headers'>): RequestTerms | undefined {
  const expiresMs = parseJobExpiry(headerText(job, JOB_EXPIRES) ?? '');
  if (expiresMs === undefined) return undefined;
  const [, partition, key] = ADDRESS.exec(headerText(job, JOB_REPLY) ?? '') ?? [];
  // A reply to a missing partition would hold up all others while the producer looks for it.
  const isValid = key !== undefined && Number(partition) < REPLY_PARTITIONS;
  return { expiresMs, address: isValid ? { partition: Number(partition), key } : undefined };
}

/** Unlike the value of a typed record, a result of `null` is validated too. @throws what its schema or codec throws */
export async function resultReply({ name, value: part }: DeclaredTopic, result: unknown): Promise<ProducerRecord> {
  if (!isSchemaPart(part)) return { value: part.encode(result) };
  const field = { topic: name, part: 'value' } as const;
  if (result === undefined) {
    const validated = await validate(part.schema, result, field);
    if (validated instanceof MoldauError) throw validated;
    return { value: null };
  }
  const { bytes, later = bytes } = writeJson(part.schema, result, field, () => undefined);
  const value = await later;
  if (value instanceof MoldauError) throw value;
  return { value };
}

export function errorReply(code: ReplyError, message: string): ProducerRecord {
  return { value: utf8Encode(cutError(message)), headers: { [JOB_ERROR]: code } };
}

/** Returns the result in a reply. @throws MoldauError the error in the reply; BAD_RECORD */
export async function resultOf(replies: DeclaredTopic, reply: Message): Promise<unknown> {
  const { topic, partition } = reply;
  const value = reply.value ?? new Uint8Array();
  const error = headerText(reply, JOB_ERROR);
  if (error !== undefined)
    throw new MoldauError(REPLY_ERRORS.find((code) => code === error) ?? 'JOB_FAILED', utf8DecodeLossy(value));
  const [part, field] = [replies.value, { topic, partition, offset: Number(reply.offset), part: 'value' } as const];
  const isUndefined = reply.value === null && isSchemaPart(part);
  const read = await (isUndefined ? validate(part.schema, undefined, field) : readField(part, value, field));
  if (read instanceof MoldauError) throw read;
  return read.output;
}
