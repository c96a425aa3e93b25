/** The types of columns, and their schemas and values in records. Times have Debezium's names, which keep microseconds. */

import { unreachable } from '@moldau/base';
import {
  type ConfigField,
  type Data,
  DataError,
  field,
  LOGICAL,
  type Schema,
  stringifyJson,
  type Value,
  wholeNumber,
} from '@moldau/connect';
import type { Cell } from './database.ts';
import { formatTime, formatTimestamp, MICROS_PER_DAY, parseTime, parseTimestamp } from './times.ts';

/** `number` is a number without a schema: the next one may have a fraction. `zoned` is a timestamp with a time zone. */
export type Kind =
  | 'boolean'
  | 'int16'
  | 'int32'
  | 'int64'
  | 'float32'
  | 'float64'
  | 'number'
  | 'decimal'
  | 'string'
  | 'bytes'
  | 'json'
  | 'uuid'
  | 'date'
  | 'time'
  | 'timestamp'
  | 'zoned';

export interface ColumnType {
  readonly kind: Exclude<Kind, 'number'>;
  /** Digits of a decimal after the point, if all its values have the same. */
  readonly scale?: number | undefined;
}

export type DecimalMode = 'precise' | 'string';

/** The setting `decimal.handling.mode`. */
export const DECIMAL_MODE: ConfigField<DecimalMode> = field.choice(['precise', 'string'], {
  doc: '`precise` gives a decimal column with a fixed scale the schema Decimal. `string` makes it text. Both are exact.',
  default: 'precise',
});

const SCHEMAS = {
  decimal: { type: 'string', name: 'moldau.data.DecimalText' },
  json: { type: 'string', name: 'io.debezium.data.Json' },
  uuid: { type: 'string', name: 'io.debezium.data.Uuid' },
  date: { type: 'int32', name: LOGICAL.date },
  time: { type: 'int64', name: 'io.debezium.time.MicroTime' },
  timestamp: { type: 'int64', name: 'io.debezium.time.MicroTimestamp' },
  zoned: { type: 'string', name: 'io.debezium.time.ZonedTimestamp' },
} as const;

/** The names of schemas that the sink knows. A time has the microseconds of its unit. */
const NAMED = new Map<string | undefined, { readonly kind: Kind; readonly unit?: bigint }>([
  [LOGICAL.decimal, { kind: 'decimal' }],
  [SCHEMAS.decimal.name, { kind: 'decimal' }],
  [SCHEMAS.json.name, { kind: 'json' }],
  [SCHEMAS.uuid.name, { kind: 'uuid' }],
  [SCHEMAS.zoned.name, { kind: 'zoned' }],
  [LOGICAL.date, { kind: 'date', unit: MICROS_PER_DAY }],
  ['io.debezium.time.Date', { kind: 'date', unit: MICROS_PER_DAY }],
  [LOGICAL.time, { kind: 'time', unit: 1000n }],
  ['io.debezium.time.Time', { kind: 'time', unit: 1000n }],
  [SCHEMAS.time.name, { kind: 'time', unit: 1n }],
  [LOGICAL.timestamp, { kind: 'timestamp', unit: 1000n }],
  ['io.debezium.time.Timestamp', { kind: 'timestamp', unit: 1000n }],
  [SCHEMAS.timestamp.name, { kind: 'timestamp', unit: 1n }],
]);

/** PostgreSQL's infinite times are the largest and the smallest value of their schema. */
const INFINITY = { date: 2n ** 31n - 1n, timestamp: 2n ** 63n - 1n };

/** Returns the optional schema of a column. */
export function schemaOfColumn({ kind, scale }: ColumnType, decimals: DecimalMode): Schema {
  if (kind === 'decimal' && scale !== undefined && decimals === 'precise') {
    return { type: 'bytes', name: LOGICAL.decimal, version: 1, parameters: { scale: String(scale) }, optional: true };
  }
  return isNamed(kind) ? { ...SCHEMAS[kind], version: 1, optional: true } : { type: kind, optional: true };
}

function isNamed(kind: Kind): kind is keyof typeof SCHEMAS {
  return kind in SCHEMAS;
}

/** Returns the value of a cell. Throws `DataError`. */
export function valueOfCell({ kind }: ColumnType, cell: Cell): Value {
  if (cell === null) return null;
  switch (kind) {
    case 'boolean':
      return cell === 't' || cell === 1n;
    case 'int16':
    case 'int32':
    case 'float32':
    case 'float64':
      return Number(cell);
    case 'int64':
      return Number.isSafeInteger(Number(cell)) ? Number(cell) : BigInt(String(cell));
    case 'bytes':
      if (typeof cell === 'string') return Buffer.from(cell.slice('\\x'.length), 'hex');
      if (cell instanceof Uint8Array) return cell;
      throw new DataError('The column has a spatial or a vector type. Convert it to text in a query.');
    case 'decimal':
    case 'string':
    case 'json':
    case 'uuid':
      return String(cell);
    case 'time':
      return wholeNumber(parseTime(String(cell)));
    case 'zoned':
      return String(cell).replace(/^(\d{4}-\d\d-\d\d) ([\d:.]+)(\+00)?$/, '$1T$2Z');
    case 'date':
    case 'timestamp':
      if (cell === 'infinity' || cell === '-infinity')
        return wholeNumber(INFINITY[kind] * (cell === 'infinity' ? 1n : -1n));
      return wholeNumber(parseTimestamp(String(cell)) / (kind === 'date' ? MICROS_PER_DAY : 1n));
    default:
      return unreachable(kind);
  }
}

/** Returns the kind of the column for a value. Null without a schema has none. */
export function kindOfData({ value, schema }: Data): Kind | undefined {
  if (schema !== undefined) {
    const { type } = schema;
    if (type === 'array' || type === 'map' || type === 'struct') return 'json';
    return NAMED.get(schema.name)?.kind ?? (type === 'int8' ? 'int16' : type);
  }
  if (value === null) return undefined;
  if (typeof value === 'object') return value instanceof Uint8Array ? 'bytes' : 'json';
  if (typeof value === 'string') return 'string';
  return typeof value === 'boolean' ? 'boolean' : 'number';
}

/** Returns a value as the parameter of a statement. Throws `DataError`. */
export function cellOfData({ value, schema }: Data): Cell {
  if (value === null || value instanceof Uint8Array) return value;
  if (typeof value === 'object') return stringifyJson(value);
  const { kind, unit } = NAMED.get(schema?.name) ?? {};
  if (kind === 'zoned' && typeof value === 'string' && !value.endsWith('infinity')) {
    return formatTimestamp(parseTimestamp(value), { hasTime: true });
  }
  if (unit === undefined) return value;
  if (typeof value !== 'bigint' && !Number.isInteger(value)) throw new DataError(`A ${kind} must be a whole number.`);
  const count = BigInt(value);
  if (kind === 'time') return formatTime(count * unit);
  const infinity = kind === 'date' ? INFINITY.date : INFINITY.timestamp;
  if (count === infinity || count === -infinity) return count > 0n ? 'infinity' : '-infinity';
  return formatTimestamp(count * unit, { hasTime: kind === 'timestamp' });
}
