import { DAY_MS } from '@moldau/base';
import { DataError } from './data-error.ts';
import { integerOf } from './numbers.ts';
import { LOGICAL, type Schema, type Value } from './schema.ts';

/** The logical types that stand for a time. */
export type TimeKind = 'date' | 'time' | 'timestamp';

const TIME_KINDS: readonly TimeKind[] = ['date', 'time', 'timestamp'];

export const MS_NS = 1_000_000n;
const DAY_NS = BigInt(DAY_MS) * MS_NS;

/** Kafka's and Debezium's schemas of times that are numbers, by name. */
export const TIME_UNITS: ReadonlyMap<string | undefined, { readonly kind: TimeKind; readonly unitNs: bigint }> =
  new Map([
    [LOGICAL.date, { kind: 'date', unitNs: DAY_NS }],
    [LOGICAL.time, { kind: 'time', unitNs: MS_NS }],
    [LOGICAL.timestamp, { kind: 'timestamp', unitNs: MS_NS }],
    ['io.debezium.time.Date', { kind: 'date', unitNs: DAY_NS }],
    ['io.debezium.time.Time', { kind: 'time', unitNs: MS_NS }],
    ['io.debezium.time.MicroTime', { kind: 'time', unitNs: 1000n }],
    ['io.debezium.time.NanoTime', { kind: 'time', unitNs: 1n }],
    ['io.debezium.time.Timestamp', { kind: 'timestamp', unitNs: MS_NS }],
    ['io.debezium.time.MicroTimestamp', { kind: 'timestamp', unitNs: 1000n }],
    ['io.debezium.time.NanoTimestamp', { kind: 'timestamp', unitNs: 1n }],
  ]);

/** Returns which of them a schema is, if any. */
export function timeKindOf(schema: Schema | undefined): TimeKind | undefined {
  return TIME_KINDS.find((kind) => LOGICAL[kind] === schema?.name);
}

/** Returns the required schema of a kind. */
export function timeSchema(kind: TimeKind): Schema {
  return { type: kind === 'timestamp' ? 'int64' : 'int32', name: LOGICAL[kind], version: 1 };
}

/** Returns the Unix time in ms that a value of a kind stands for. */
export function timeToMs(value: Value, kind: TimeKind): number {
  return Number(integerOf(value, 'int64')) * (kind === 'date' ? DAY_MS : 1);
}

/** Returns the part of a Unix time that a kind keeps, as its value. */
export function timeFromMs(ms: number, kind: TimeKind): number {
  const days = Math.floor(ms / DAY_MS);
  return { date: days, time: ms - days * DAY_MS, timestamp: ms }[kind];
}

/** Returns a Unix time as a `Date`, or throws `DataError`. */
export function dateOf(ms: number): Date {
  const date = new Date(ms);
  if (Number.isNaN(date.getTime()))
    throw new DataError('The time is more than 100 million days from 1970. Check its unit.');
  return date;
}
