/** The types of columns, and their schemas and values in records. Times have Debezium's names, which keep microseconds. */

import { unreachable } from '@moldau/base';
import { type ConfigField, DataError, field, LOGICAL, type Schema, type Value, wholeNumber } from '@moldau/connect';
import type { Cell } from './database.ts';
import { MICROS_PER_DAY, parseTime, parseTimestamp } from './times.ts';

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
  /** All digits of a `numeric` of PostgreSQL, if it limits them. */
  readonly precision?: number | undefined;
}

export type DecimalMode = 'precise' | 'string';

/** The setting `decimal.handling.mode`. */
export const DECIMAL_MODE: ConfigField<DecimalMode> = field.choice(['precise', 'string'], {
  doc: '`precise` gives a decimal column with a fixed scale the schema Decimal. `string` makes it text. Both are exact.',
  default: 'precise',
});

/** The schemas of the kinds that have a logical type. */
export const SCHEMAS: Readonly<Record<'decimal' | 'json' | 'uuid' | 'date' | 'time' | 'timestamp' | 'zoned', Schema>> =
  {
    decimal: { type: 'string', name: 'moldau.data.DecimalText' },
    json: { type: 'string', name: 'io.debezium.data.Json' },
    uuid: { type: 'string', name: 'io.debezium.data.Uuid' },
    date: { type: 'int32', name: LOGICAL.date },
    time: { type: 'int64', name: 'io.debezium.time.MicroTime' },
    timestamp: { type: 'int64', name: 'io.debezium.time.MicroTimestamp' },
    zoned: { type: 'string', name: 'io.debezium.time.ZonedTimestamp' },
  };

/** PostgreSQL's infinite times are the largest and the smallest value of their schema. */
export const INFINITY: Readonly<Record<'date' | 'timestamp', bigint>> = {
  date: 2n ** 31n - 1n,
  timestamp: 2n ** 63n - 1n,
};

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
  // MariaDB's zero date stands for no date.
  if ((kind === 'date' || kind === 'timestamp' || kind === 'zoned') && String(cell).startsWith('0000-00-00'))
    return null;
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
