/** Chooses the folder of a record below that of its topic, as Confluent's partitioners do. */

import { DataError, datePattern, pathReader, type SinkRecord, TIME_UNITS, type Value } from '@moldau/connect';
import { TimeZone } from '../sql/time-zone.ts';
import { parseTimestamp } from '../sql/times.ts';

/** A name has at most 1,024 bytes, with the directory and twice the topic. */
const FOLDER_BYTES_MAX = 400;
/** The start of the year 10000. A later time has another unit. */
const TIME_MS_MAX = 253_402_300_800_000;

export interface Place {
  readonly folder: string;
  /** The time that has chosen the folder, in Unix ms. */
  readonly timeMs?: number;
}

/** Throws `DataError`. */
export type Partitioner = (record: SinkRecord) => Place;

export function byPartition({ origin }: SinkRecord): Place {
  return { folder: `partition=${origin.partition}` };
}

/** Makes a level `name=value` of each field. */
export function byFields(names: readonly string[]): Partitioner {
  const fields = names.map((name) => ({ name, read: pathReader(name, 'V2', false) }));
  return ({ value, valueSchema: schema }) => {
    const folder = fields.map(({ name, read }) => `${name}=${levelOf(name, read({ value, schema }).value)}`).join('/');
    if (Buffer.byteLength(folder) > FOLDER_BYTES_MAX)
      throw new DataError(`The fields of partition.field.name have more than ${FOLDER_BYTES_MAX} bytes.`);
    return { folder };
  };
}

/** Escapes as Hive does, so that a value is one level. */
function levelOf(name: string, value: Value): string {
  if (value !== null && typeof value === 'object') throw new DataError(`${name} is no text, number or boolean.`);
  // UTF-8 has no half of a surrogate pair.
  return String(Buffer.from(String(value))).replace(/[/\\%\p{Cc}]/gu, encodeURIComponent);
}

export interface TimeRules {
  /** A pattern of Joda-Time. */
  readonly pattern: string;
  readonly durationMs: number;
  readonly zone: string;
  timeOf(record: SinkRecord): number | undefined;
}

/** Names the start of the period of local time that has the record. Throws `DataError` for a bad pattern. */
export function byTime({ pattern, durationMs, zone, timeOf }: TimeRules): Partitioner {
  if (/[^YyMdDHhmsEa\W\d_]/.test(pattern.replace(/'[^']*'/g, '')))
    throw new DataError('The letters of the pattern are Y y M d D H h m s E a. Put other letters in single quotes.');
  // Y is the year in Joda-Time, and that of the week in Java.
  const { format } = datePattern(pattern.replace(/'[^']*'|Y/g, (part) => (part === 'Y' ? 'y' : part)));
  const localOf = localClock(zone);
  return (record) => {
    const timeMs = timeOf(record);
    if (timeMs === undefined || !(Math.abs(timeMs) < TIME_MS_MAX))
      throw new DataError('The record has no time in ms or ISO 8601. Check timestamp.extractor and timestamp.field.');
    return { folder: format(Math.floor(localOf(timeMs) / durationMs) * durationMs), timeMs };
  };
}

/** Returns what reads Unix ms from a field. */
export function timeInField(name: string): TimeRules['timeOf'] {
  const read = pathReader(name, 'V2', false);
  return (record) => {
    const { value, schema } = read({ value: record.value, schema: record.valueSchema });
    if (typeof value === 'object' || typeof value === 'boolean') return undefined;
    if (typeof value === 'string' && !/^\d+$/.test(value))
      return Number(parseTimestamp(value.replace(/([+-]\d\d)(\d\d)$/, '$1:$2')) / 1000n);
    const unitNs = Number(TIME_UNITS.get(schema?.name)?.unitNs ?? 1e6);
    return unitNs > 1e6 ? Number(value) * (unitNs / 1e6) : Number(value) / (1e6 / unitNs);
  };
}

/** Returns what adds the offset of a zone to Unix ms. */
export function localClock(name: string): (ms: number) => number {
  const zone = new TimeZone(name);
  return (ms) => Number(zone.localOf(BigInt(Math.floor(ms)) * 1000n) / 1000n);
}
