import { DELIVER_AFTER, DELIVER_AT } from './delay-headers.ts';
import type { RecordHeader } from './record.ts';

// The headers of jobs, which brokers and workers read. Their values are UTF-8.

/** The id of a job. A topic with declared queues drops a second job with the same id and {@link JOB_GROUP}. */
export const JOB_ID = '__job.id';
/** The only share group that gets the record. Without this header all groups get it. In a dead letter it has no effect. */
export const JOB_GROUP = '__job.group';
/**
 * Marks a job that is sent again on purpose, with any value. It keeps its id, and is never dropped as a duplicate. If the
 * value is the record's topic, consumer groups obey {@link JOB_GROUP} too.
 */
export const JOB_RESENT = '__job.resent';
/** Marks a job of `queue.send`. For a job without an id it has random digits, which become part of its default id. */
export const JOB_STAMP = '__job.stamp';
/** In a dead letter and in the job that is resent from it: the default id of the first job, a space, and a hash. */
export const JOB_FIRST_ID = '__job.first.id';
/** Unix time of the brokers, as ms in decimal digits, from which workers do not run the job. */
export const JOB_EXPIRES = '__job.expires';
/** Where the sender awaits the job's result: a partition of the topic `QUEUE.replies`, a space, and the key of the reply. */
export const JOB_REPLY = '__job.reply';
/** In a reply that has no result: the code of the error. The value of the reply is then its message. */
export const JOB_ERROR = '__job.error';
/** A header that each dead letter has. */
export const LETTER_ORIGIN = '__dlq.errors.topic';
/** The headers that exempt a record from the check of its id: it is a resent job or a dead letter. */
export const JOB_COPY_HEADERS: readonly string[] = [JOB_RESENT, LETTER_ORIGIN];

/** Returns the time in {@link JOB_EXPIRES}; undefined if it cannot be read. */
export function parseJobExpiry(text: string): number | undefined {
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/** Returns the headers without those that name, address or delay one job. Passed on, they would affect another. */
export function withoutJobHeaders(headers: readonly RecordHeader[]): RecordHeader[] {
  return headers.filter(({ name }) => !name.startsWith('__job.') && name !== DELIVER_AT && name !== DELIVER_AFTER);
}

/** Enough for a name of 255 characters with a key or a time. */
const JOB_ID_BYTES_MAX = 512;
const AT_SIGN = 0x40;

/** Returns why a sender cannot give a job this id; undefined if it can. */
export function jobIdProblem(id: Uint8Array): string | undefined {
  if (id.length === 0 || id.length > JOB_ID_BYTES_MAX)
    return `the id of a job must have 1 to ${JOB_ID_BYTES_MAX} bytes, not ${id.length}`;
  if (id[0] !== AT_SIGN) return undefined;
  return 'the id of a job must not begin with @, which marks default ids and @PARTITION:OFFSET';
}

/** The name of the schedule that made the job. */
export const JOB_SCHEDULE = '__job.schedule';
/** The tick of {@link JOB_SCHEDULE}, as Unix ms in decimal digits. */
export const JOB_TICK = '__job.tick';
/** On the stored definition of a schedule: the topic of its jobs. A server that masks that topic hides the definition. */
export const SCHEDULE_TOPIC = '__schedule.topic';

/**
 * Begins the message of a POLICY_VIOLATION with which a declared queue refuses records. These words must stay: the Kafka
 * protocol lacks the field `queue_full`.
 */
export const QUEUE_FULL = 'queue is full: ';
