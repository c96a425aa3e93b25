import { quoted, type Random, utf8DecodeLossy, utf8Encode } from '@moldau/base';
import { xxhash32 } from './compression/xxhash32.ts';
import { JOB_FIRST_ID, JOB_ID, JOB_SCHEDULE, JOB_STAMP, JOB_TICK, jobIdProblem } from './job-headers.ts';
import type { RecordData, RecordHeader } from './record.ts';

// A job to which its sender gave no id has a default one, which every reader computes from the record and the queue:
//
//   @PARTITION:OFFSET:DIGITS      the digits come from its stamp, or else from its timestamp, key and value
//   @tick:TIME:DIGITS:SCHEDULE    so a tick that is repeated after a restore has the same id
//
// The digits tell the job from a lost one that had its offset, and from the jobs of other queues. Programs store these
// ids, so the computation must never change.

/** A list of jobs has no more of a value. */
const HASHED_VALUE_BYTES = 64 * 1024;
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));
const STAMP = /^[0-9a-f]{16}$/;
const POSITIONED = /^@(\d{1,9}):(\d{1,15})(:[0-9a-f]{16})?$/;
const TICK = /^@tick:(\d{1,16}):[0-9a-f]{8}:(.{1,1000})$/s;

/** A share group, and the topic that it reads. */
export interface JobQueue {
  readonly group: string;
  readonly topic: string;
}

interface JobPosition {
  readonly partition: number;
  readonly offset: number | bigint;
}

/** A record as the log has it. */
export interface StoredJob extends RecordData, JobPosition {
  readonly timestamp: number;
}

/** What an id tells about its job. `position` names whatever job is there. */
export type JobIdForm =
  | { readonly kind: 'given' }
  | { readonly kind: 'position' | 'default'; readonly partition: number; readonly offset: number }
  | { readonly kind: 'tick'; readonly tick: string; readonly schedule: string };

/** Returns the id that the sender gave the job, or else its default id. */
export function jobIdOf(queue: JobQueue, job: StoredJob): string {
  const carried = carriedJobId(queue, job);
  if (carried !== undefined) return carried;
  const stamp = textOf(job, JOB_STAMP);
  if (STAMP.test(stamp)) return stampedJobId(queue, job, stamp);
  const digits = contentDigits(queue, job);
  const ofTick = `@tick:${textOf(job, JOB_TICK)}:${digits}:${textOf(job, JOB_SCHEDULE)}`;
  return TICK.test(ofTick) ? ofTick : `@${job.partition}:${job.offset}:${hex(job.timestamp)}${digits}`;
}

/** Returns the id that the headers of a job or a dead letter state, if they state one. */
export function carriedJobId(queue: JobQueue, record: RecordData): string | undefined {
  const given = givenId(record);
  if (given !== undefined) return utf8DecodeLossy(given);
  const first = textOf(record, JOB_FIRST_ID);
  // The hash fails if the header was passed on to another record, or if another queue reads this one.
  const isOwn = first.startsWith('@') && first.endsWith(` ${contentDigits(queue, record)}`);
  return isOwn ? first.slice(0, first.lastIndexOf(' ')) : undefined;
}

/** Returns the headers with which a copy of the job keeps its id at another offset. */
export function withFirstJobId(queue: JobQueue, job: StoredJob): readonly RecordHeader[] {
  if (givenId(job) !== undefined) return job.headers;
  const value = utf8Encode(`${jobIdOf(queue, job)} ${contentDigits(queue, job)}`);
  return [...job.headers.filter(({ name }) => name !== JOB_FIRST_ID), { name: JOB_FIRST_ID, value }];
}

/** Returns a value for the header {@link JOB_STAMP}. With it, a sender knows the id whatever timestamp the broker sets. */
export function newJobStamp(random: Random): string {
  return hex(random.uint32()) + hex(random.uint32());
}

export function stampedJobId(queue: JobQueue, { partition, offset }: JobPosition, stamp: string): string {
  return `@${partition}:${offset}:${stamp.slice(0, 8)}${hex(Number.parseInt(stamp.slice(8), 16) ^ queueHash(queue))}`;
}

/** Returns the form of an id, or why no job can have it. */
export function parseJobId(id: string): JobIdForm | string {
  if (!id.startsWith('@')) return jobIdProblem(utf8Encode(id)) ?? { kind: 'given' };
  const [, partition, offset, digits] = POSITIONED.exec(id) ?? [];
  if (offset !== undefined)
    return { kind: digits ? 'default' : 'position', partition: Number(partition), offset: Number(offset) };
  const [, tick, schedule] = TICK.exec(id) ?? [];
  if (tick !== undefined && schedule !== undefined) return { kind: 'tick', tick, schedule };
  return `an id that begins with @ must be @PARTITION:OFFSET or a default id, not ${quoted(id)}`;
}

function givenId({ headers }: RecordData): Uint8Array | undefined {
  const id = headers.findLast(({ name }) => name === JOB_ID)?.value;
  return id && jobIdProblem(id) === undefined ? id : undefined;
}

function textOf({ headers }: RecordData, header: string): string {
  const value = headers.findLast(({ name }) => name === header)?.value;
  return value ? utf8DecodeLossy(value) : '';
}

function contentDigits(queue: JobQueue, { key, value }: RecordData): string {
  // The factor keeps a key from cancelling an equal value.
  const ofKey = key === null ? 0 : Math.imul(xxhash32(key), 0x9e3779b1);
  return hex(queueHash(queue) ^ ofKey ^ (value === null ? 0 : xxhash32(value.subarray(0, HASHED_VALUE_BYTES))));
}

/** FNV-1a over UTF-16 units, so that a send encodes no names. */
function queueHash({ group, topic }: JobQueue): number {
  const names = `${topic} ${group}`;
  let hash = 0x811c9dc5;
  for (let at = 0; at < names.length; at++) hash = Math.imul(hash ^ names.charCodeAt(at), 0x01000193);
  return hash;
}

/** Returns the lowest 32 bits. Each send needs three of these, and a table is faster than `toString`. */
function hex(word: number): string {
  return `${HEX[word >>> 24]}${HEX[(word >>> 16) & 0xff]}${HEX[(word >>> 8) & 0xff]}${HEX[word & 0xff]}`;
}
