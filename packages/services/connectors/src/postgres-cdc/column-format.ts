/** The schema and the values of a column in Debezium's modes. A mode `default` gives those of the SQL source. */

import {
  DataError,
  LOGICAL,
  type PrimitiveType,
  type Schema,
  stringifyJson,
  type Value,
  wholeNumber,
} from '@moldau/connect';
import { schemaOfColumn, valueOfCell } from '../sql/column-type.ts';
import { divideDown, parseTime, parseTimestamp } from '../sql/times.ts';
import type { TableColumn } from './table.ts';

export interface FormatModes {
  readonly decimal: 'precise' | 'string' | 'double';
  readonly time:
    | 'default'
    | 'adaptive'
    | 'adaptive_time_microseconds'
    | 'connect'
    | 'microseconds'
    | 'nanoseconds'
    | 'isostring';
  readonly binary: 'bytes' | 'base64' | 'base64-url-safe' | 'hex';
  readonly interval: 'default' | 'numeric' | 'string';
  readonly hstore: 'default' | 'json';
}

export interface Format {
  readonly schema: Schema;
  /** Takes PostgreSQL's text. Throws `DataError`. */
  readonly read: (text: string) => Value;
  readonly forNull?: Value;
}

const INTERVAL = /^P(?:(-?\d+)Y)?(?:(-?\d+)M)?(?:(-?\d+)D)?T?(?:(-?\d+)H)?(?:(-?\d+)M)?(?:(-?[\d.]+)S)?$/;
/** Of each part of an interval. Debezium's year has 365.25 days and twelve equal months. */
const INTERVAL_SECONDS = [31_557_600n, 2_629_800n, 86_400n, 3600n, 60n];
const HSTORE_PAIR = /"([^"\\]*(?:\\.[^"\\]*)*)"=>(?:NULL|"([^"\\]*(?:\\.[^"\\]*)*)")/gs;

/** Returns the format of a column. */
export function formatOf({ type, typeName, modifier }: TableColumn, modes: FormatModes): Format {
  const { kind } = type;
  const usual: Format = {
    schema: schemaOfColumn(type, modes.decimal === 'string' ? 'string' : 'precise'),
    read: (text) => valueOfCell(type, text),
  };
  if (kind === 'decimal') {
    if (modes.decimal === 'double') return { schema: { type: 'float64' }, read: Number };
    return {
      ...usual,
      read: (text) => (text === 'NaN' && usual.schema.type === 'bytes' ? onlyAsText('decimal') : text),
    };
  }
  if (kind === 'bytes' && modes.binary !== 'bytes') return binaryFormat(modes.binary);
  if ((kind === 'date' || kind === 'time' || kind === 'timestamp') && modes.time !== 'default') {
    return timeFormat(usual, { kind, mode: modes.time, hasMicros: modifier < 0 || modifier > 3 });
  }
  if (typeName === 'interval' && modes.interval !== 'default') return intervalFormat(modes.interval);
  if (typeName === 'hstore' && modes.hstore === 'json') {
    return { schema: schemaOfColumn({ kind: 'json' }, 'string'), read: jsonOfHstore };
  }
  return usual;
}

function onlyAsText(type: 'decimal' | 'interval'): never {
  throw new DataError(`The value is no finite number, and fits only text. Set ${type}.handling.mode=string.`);
}

function binaryFormat(mode: FormatModes['binary']): Format {
  return {
    schema: { type: 'string' },
    read(text) {
      const hex = text.slice('\\x'.length);
      if (mode === 'hex') return hex;
      const base64 = Buffer.from(hex, 'hex').toString('base64');
      // Java keeps the padding, which Node's base64url drops.
      return mode === 'base64' ? base64 : base64.replaceAll('+', '-').replaceAll('/', '_');
    },
  };
}

function timeFormat(
  usual: Format,
  { kind, mode, hasMicros }: { kind: 'date' | 'time' | 'timestamp'; mode: FormatModes['time']; hasMicros: boolean },
): Format {
  const name = { date: 'Date', time: 'Time', timestamp: 'Timestamp' }[kind];
  if (mode === 'isostring') return { schema: timeSchema('string', `Iso${name}`), read: isoText };
  if (kind === 'date') return mode === 'connect' ? usual : { ...usual, schema: timeSchema('int32', name) };
  const parse = kind === 'time' ? parseTime : parseTimestamp;
  const scaled = (schema: Schema, scale: (micros: bigint) => bigint): Format => ({
    schema,
    read: (text) => (text.endsWith('infinity') ? usual.read(text) : int64(scale(parse(text)))),
  });
  if (mode === 'nanoseconds') return scaled(timeSchema('int64', `Nano${name}`), (micros) => micros * 1000n);
  const adapts = mode === 'adaptive' || (mode === 'adaptive_time_microseconds' && kind === 'timestamp');
  if (mode !== 'connect' && (hasMicros || !adapts)) return usual;
  const schema = timeSchema(kind === 'time' ? 'int32' : 'int64', name);
  return scaled(mode === 'connect' ? { ...schema, name: LOGICAL[kind] } : schema, (micros) =>
    divideDown(micros, 1000n),
  );
}

function isoText(text: string): string {
  if (text.endsWith('infinity')) return text;
  const signed = text
    .replace(/^(\d+)(.*) BC$/, (_, year, rest) => `${year > 1 ? '-' : ''}${String(year - 1).padStart(4, '0')}${rest}`)
    .replace(/^\d{5}/, '+$&');
  return `${signed.replace(' ', 'T')}Z`;
}

function intervalFormat(mode: 'numeric' | 'string'): Format {
  return {
    schema: mode === 'string' ? timeSchema('string', 'Interval') : timeSchema('int64', 'MicroDuration'),
    read(text) {
      const parts = INTERVAL.exec(text)
        ?.slice(1)
        .map((part = '0') => part);
      // PostgreSQL 17 has infinite intervals.
      if (parts === undefined) return mode === 'string' ? text : onlyAsText('interval');
      const [years, months, days, hours, minutes, seconds] = parts;
      if (mode === 'string') return `P${years}Y${months}M${days}DT${hours}H${minutes}M${seconds}S`;
      const whole = INTERVAL_SECONDS.reduce((sum, unit, at) => sum + unit * BigInt(parts[at] ?? 0), 0n);
      return int64(whole * 1_000_000n + BigInt(Math.round(Number(seconds) * 1e6)));
    },
  };
}

function jsonOfHstore(text: string): string {
  const plain = (quoted: string | undefined): string | null => quoted?.replace(/\\(.)/gs, '$1') ?? null;
  return stringifyJson(new Map([...text.matchAll(HSTORE_PAIR)].map(([, key, value]) => [plain(key), plain(value)])));
}

function timeSchema(type: PrimitiveType, name: string): Schema {
  return { type, name: `io.debezium.time.${name}`, version: 1 };
}

function int64(count: bigint): Value {
  if (BigInt.asIntN(64, count) === count) return wholeNumber(count);
  throw new DataError('The value does not fit into 64 bits. Change time.precision.mode or interval.handling.mode.');
}
