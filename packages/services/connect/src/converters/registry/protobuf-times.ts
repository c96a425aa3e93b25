/** Google's messages for times, as numbers of Connect. */

import { DAY_MS } from '@moldau/base';
import type { RawObject, RawValue } from '@moldau/schemas';
import { DataError } from '../../data/data-error.ts';
import { integerOf } from '../../data/numbers.ts';
import type { Schema, Value } from '../../data/schema.ts';
import { dateOf, timeSchema, timeToMs } from '../../data/time.ts';
import type { Mapping } from './mapping.ts';

const SECOND_NS = 1_000_000_000n;

/** `prefix` is that of Debezium's types with this unit. */
const UNITS = {
  milliseconds: { unitNs: 1_000_000n, prefix: undefined },
  microseconds: { unitNs: 1000n, prefix: 'Micro' },
  nanoseconds: { unitNs: 1n, prefix: 'Nano' },
} as const;

export type TimePrecision = keyof typeof UNITS;

/** A message that has `nanos`, and the whole seconds in other fields. */
interface Clock {
  readonly kind: 'timestamp' | 'time';
  secondsOf(raw: RawValue): number;
  fieldsOf(seconds: number): RawObject;
}

const CLOCKS: ReadonlyMap<string, Clock> = new Map<string, Clock>([
  [
    'google.protobuf.Timestamp',
    {
      kind: 'timestamp',
      secondsOf: (raw) => dateOf(numberField(raw, 'seconds') * 1000).getTime() / 1000,
      fieldsOf: (seconds) => ({ seconds }),
    },
  ],
  [
    'google.type.TimeOfDay',
    {
      kind: 'time',
      secondsOf: (raw) =>
        (numberField(raw, 'hours') * 60 + numberField(raw, 'minutes')) * 60 + numberField(raw, 'seconds'),
      fieldsOf: (seconds) => ({
        hours: Math.floor(seconds / 3600),
        minutes: Math.floor(seconds / 60) % 60,
        seconds: seconds % 60,
      }),
    },
  ],
]);

const DATE: Mapping = {
  schema: timeSchema('date'),
  read(raw) {
    const date = dateOf(
      new Date(0).setUTCFullYear(numberField(raw, 'year'), numberField(raw, 'month') - 1, numberField(raw, 'day')),
    );
    if (date.getUTCMonth() + 1 !== numberField(raw, 'month'))
      throw new DataError('The date is not a day of the calendar.');
    return date.getTime() / DAY_MS;
  },
  write(value) {
    const date = dateOf(timeToMs(value, 'date'));
    return { year: date.getUTCFullYear(), month: date.getUTCMonth() + 1, day: date.getUTCDate() };
  },
};

/** Returns the mapping of the built-in message with this name, if it is a time. */
export function timeMapping(name: string, precision: TimePrecision): Mapping | undefined {
  if (name === 'google.type.Date') return DATE;
  const clock = CLOCKS.get(name);
  return clock && clockMapping(clock, precision);
}

function clockMapping({ kind, secondsOf, fieldsOf }: Clock, precision: TimePrecision): Mapping {
  const { unitNs, prefix } = UNITS[precision];
  const name = `io.debezium.time.${prefix}${kind === 'time' ? 'Time' : 'Timestamp'}`;
  const schema: Schema = prefix === undefined ? timeSchema(kind) : { type: 'int64', name, version: 1 };
  return {
    schema,
    read(raw): Value {
      const ns = BigInt(secondsOf(raw)) * SECOND_NS + BigInt(numberField(raw, 'nanos'));
      if (ns % unitNs !== 0n)
        throw new DataError(`The time has digits beyond ${precision}. Set a finer time.precision for this converter.`);
      return integerOf(ns / unitNs, 'int64');
    },
    write(value) {
      const ns = BigInt(integerOf(value, 'int64')) * unitNs;
      const nanos = ((ns % SECOND_NS) + SECOND_NS) % SECOND_NS;
      return { ...fieldsOf(Number((ns - nanos) / SECOND_NS)), nanos: Number(nanos) };
    },
  };
}

function numberField(message: RawValue, name: string): number {
  return Number((message as RawObject)[name]);
}
