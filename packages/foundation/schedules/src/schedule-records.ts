/**
 * The records of the topic `QUEUE.schedules`. Keys are text. Values are JSON with `"version": 1`, and bytes in them are base64.
 *
 *     schedule/NAME   topic, cron and timeZone or everyMs, missed, key, value, partitionKey?, sinceMs?
 *     progress/NAME   throughMs, lastTickMs?, skippedFirstMs?, skippedLastMs?, gaps? (pairs of times), leftMs?, ignoredSinceMs?
 *     clock           no fields. Its append time is a reading of the cluster's clock
 *     round           no fields. The first record of each transaction
 *
 * Readers ignore other keys and fields.
 */
import {
  base64Decode,
  base64Encode,
  JsonError,
  MalformedBytesError,
  parsePlainJson,
  utf8Decode,
  utf8DecodeLossy,
  utf8Encode,
} from '@moldau/base';
import { isValidTimestamp, type RecordHeader, SCHEDULE_TOPIC } from '@moldau/records';
import type { MissedTicks, SkippedTicks } from './schedule-types.ts';
import { isMissedTicks, type Timing, timingProblem } from './ticks.ts';

/** A schedule, as `schedules.set` stores it. */
export interface Definition {
  /** The topic of the queue, for tools that know only the queue's name. */
  readonly topic: string;
  readonly timing: Timing;
  readonly missed: MissedTicks;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  /** Bytes that choose the partition instead of the key. */
  readonly partitionKey?: Uint8Array | undefined;
  /** The schedule ticks after this time. Default: the append time of the record. */
  readonly sinceMs?: number | undefined;
}

/** How far a schedule has got. The scheduler stores it in one transaction with the jobs. */
export interface Progress {
  /** The latest tick that has made its job or was skipped. */
  readonly throughMs: number;
  readonly lastTickMs?: number | undefined;
  readonly skipped?: SkippedTicks | undefined;
  /** The latest long times in which the schedule did not run, the oldest first. This and the rest are for `clock-jumps.ts`. */
  readonly gaps?: readonly SkippedTicks[] | undefined;
  /** How far the schedule had got when it last went back. */
  readonly leftMs?: number | undefined;
  /** A `sinceMs` of the definition before which the schedule has gone back. */
  readonly ignoredSinceMs?: number | undefined;
}

export interface ScheduleRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
  readonly headers?: readonly RecordHeader[];
  readonly partition: 0;
}

const VERSION = 1;
/** Largest value that is parsed. That of `schedules.set` is smaller, also with a partition key as long as its key. */
const VALUE_BYTES_MAX = 65_536;
const TOPIC_SUFFIX = '.schedules';

export const ROUND_RECORD: ScheduleRecord = record('round', {});

/** Returns the name of the topic with the schedules of a queue. The scheduler's group and transactional id have it too. */
export function scheduleTopicOf(queue: string): string {
  return queue + TOPIC_SUFFIX;
}

/** Whether a topic has a name under which it can keep the schedules of a queue. */
export function isScheduleTopic(topic: string): boolean {
  return topic.endsWith(TOPIC_SUFFIX);
}

/** Returns the topic to which a record would send jobs; undefined if it is no definition. */
export function jobTopicOf({
  key,
  value,
}: {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}): string | undefined {
  if (decodeKey(key).kind !== 'schedule') return undefined;
  const read = decode(value, (fields) => ({ topic: text(fields, 'topic') }));
  return typeof read === 'string' ? undefined : read.topic;
}

/** Returns the record that stores a definition; with null, the one that deletes it. */
export function definitionRecord(name: string, definition: Definition | null): ScheduleRecord {
  if (definition === null) return record(`schedule/${name}`, null);
  const { topic, timing, missed, sinceMs } = definition;
  const [key, value, partitionKey] = [definition.key, definition.value, definition.partitionKey].map(
    (bytes) => bytes && base64Encode(bytes),
  );
  const headers = [{ name: SCHEDULE_TOPIC, value: utf8Encode(topic) }];
  return { ...record(`schedule/${name}`, { topic, ...timing, missed, key, value, partitionKey, sinceMs }), headers };
}

/** Returns the record that stores a progress; with null, the one that deletes it. */
export function progressRecord(name: string, progress: Progress | null): ScheduleRecord {
  if (progress === null) return record(`progress/${name}`, null);
  const { throughMs, lastTickMs, skipped, leftMs, ignoredSinceMs } = progress;
  const gaps = progress.gaps?.map(({ firstMs, lastMs }) => [firstMs, lastMs]);
  const fields = { throughMs, lastTickMs, skippedFirstMs: skipped?.firstMs, skippedLastMs: skipped?.lastMs };
  return record(`progress/${name}`, { ...fields, gaps, leftMs, ignoredSinceMs });
}

export function decodeKey(key: Uint8Array | null): { readonly kind: string; readonly name: string } {
  const [kind = '', ...rest] = key === null ? [] : utf8DecodeLossy(key).split('/');
  return { kind, name: rest.join('/') };
}

/** Returns the definition, or why it cannot be read. */
export function decodeDefinition(value: Uint8Array): Definition | string {
  return decode(value, (fields) => {
    const timing = fields.has('cron')
      ? { cron: text(fields, 'cron'), timeZone: text(fields, 'timeZone') }
      : { everyMs: time(fields, 'everyMs') };
    const missed = fields.get('missed');
    if (!isMissedTicks(missed)) throw invalidField('missed');
    const bytes = (name: string): Uint8Array | null =>
      fields.get(name) === null ? null : base64Decode(text(fields, name));
    const definition = {
      topic: text(fields, 'topic'),
      timing,
      missed,
      key: bytes('key'),
      value: bytes('value'),
      partitionKey: fields.has('partitionKey') ? base64Decode(text(fields, 'partitionKey')) : undefined,
      sinceMs: optionalTime(fields, 'sinceMs'),
    };
    return timingProblem(timing) ?? definition;
  });
}

/** Returns the progress, or why it cannot be read. */
export function decodeProgress(value: Uint8Array): Progress | string {
  return decode(value, (fields) => ({
    throughMs: time(fields, 'throughMs'),
    lastTickMs: optionalTime(fields, 'lastTickMs'),
    skipped: fields.has('skippedFirstMs')
      ? { firstMs: time(fields, 'skippedFirstMs'), lastMs: time(fields, 'skippedLastMs') }
      : undefined,
    gaps: fields.has('gaps') ? ranges(fields, 'gaps') : undefined,
    leftMs: optionalTime(fields, 'leftMs'),
    ignoredSinceMs: optionalTime(fields, 'ignoredSinceMs'),
  }));
}

type Fields = ReadonlyMap<string, unknown>;

function record(key: string, fields: object | null): ScheduleRecord {
  const value = fields && utf8Encode(JSON.stringify({ version: VERSION, ...fields }));
  return { key: utf8Encode(key), value, partition: 0 };
}

function decode<T>(value: Uint8Array, read: (fields: Fields) => T): T | string {
  if (value.length > VALUE_BYTES_MAX) return `it has more than ${VALUE_BYTES_MAX} bytes`;
  try {
    const json = parsePlainJson(utf8Decode(value));
    const fields: Fields = new Map(typeof json === 'object' && json !== null ? Object.entries(json) : []);
    const version = fields.get('version');
    if (typeof version !== 'number') throw invalidField('version');
    return version === VERSION ? read(fields) : `it has version ${version}, but only ${VERSION} is known`;
  } catch (error) {
    if (error instanceof MalformedBytesError || error instanceof JsonError) return error.message;
    throw error;
  }
}

function text(fields: Fields, name: string): string {
  const value = fields.get(name);
  if (typeof value === 'string') return value;
  throw invalidField(name);
}

function time(fields: Fields, name: string): number {
  return checkedTime(fields.get(name), name);
}

function optionalTime(fields: Fields, name: string): number | undefined {
  return fields.has(name) ? time(fields, name) : undefined;
}

function ranges(fields: Fields, name: string): SkippedTicks[] {
  const pairs = fields.get(name);
  if (!Array.isArray(pairs)) throw invalidField(name);
  return pairs.map((pair: unknown) => {
    if (!Array.isArray(pair)) throw invalidField(name);
    return { firstMs: checkedTime(pair[0], name), lastMs: checkedTime(pair[1], name) };
  });
}

function checkedTime(value: unknown, name: string): number {
  if (typeof value === 'number' && isValidTimestamp(value)) return value;
  throw invalidField(name);
}

function invalidField(name: string): MalformedBytesError {
  return new MalformedBytesError(`its field ${name} is missing or invalid`);
}
