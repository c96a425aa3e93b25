import { type ConnectRecord, DataError, LOGICAL, type Schema, type Value, wholeNumber } from '@moldau/connect';
import { type ColumnType, type DecimalMode, schemaOfColumn, valueOfCell } from '../column-type.ts';
import type { Cell, Column } from '../database.ts';
import type { TimeZone } from '../time-zone.ts';
import { divideDown, formatTimestamp, parseTimestamp } from '../times.ts';

export const NUMERIC_MAPPINGS = ['none', 'precision_only', 'best_fit', 'best_fit_eager_double'] as const;
export const GRANULARITIES = [
  'debezium',
  'connect_logical',
  'micros_long',
  'micros_string',
  'micros_iso_datetime_string',
  'nanos_long',
  'nanos_string',
  'nanos_iso_datetime_string',
] as const;

export interface ValueRules {
  readonly decimals: DecimalMode;
  readonly numerics: (typeof NUMERIC_MAPPINGS)[number];
  readonly granularity: (typeof GRANULARITIES)[number];
  readonly zone: TimeZone;
}

interface Mapping {
  readonly schema: Schema;
  /** Takes a cell that is not null. */
  read(cell: Cell): Value;
}

const NAN = 'NaN fits only text. Set decimal.handling.mode=string and numeric.mapping=none.';
const ENDLESS = 'The time is beyond the range of its schema. Set timestamp.granularity=debezium.';

/** The integer types, each with the decimal digits that always fit. */
const INTEGERS = [
  ['int8', 2],
  ['int16', 4],
  ['int32', 9],
  ['int64', 18],
] as const;

/** Returns the function that makes records of rows with these columns. It throws `DataError`. */
export function recordMaker(
  topic: string,
  columns: readonly Column[],
  rules: ValueRules,
): (row: readonly Cell[]) => ConnectRecord {
  if (new Set(columns.map(({ name }) => name)).size < columns.length) {
    throw new Error('The query has two columns with the same name. Rename one with AS.');
  }
  const shapeOf = (typed: readonly Column[]): { fields: (Mapping & { name: string })[]; valueSchema: Schema } => {
    const fields = typed.map((column) => ({ name: column.name, ...mappingOf(column, rules) }));
    return {
      fields,
      valueSchema: { type: 'struct', name: topic, fields: fields.map(({ name, schema }) => ({ name, schema })) },
    };
  };
  const usual = shapeOf(columns);
  return (row) => {
    const typed = columns.map((column, at) => withTypeOf(row[at] ?? null, column));
    const { fields, valueSchema } = typed.every((each, at) => each === columns[at]) ? usual : shapeOf(typed);
    const values = fields.map(({ name, read }, at) => [name, row[at] === null ? null : read(row[at] ?? null)]);
    return { topic, value: Object.fromEntries(values), valueSchema };
  };
}

function mappingOf(column: Column, rules: ValueRules): Mapping {
  const { kind } = column.type;
  const plain: Mapping = { schema: schemaOfColumn(column.type, rules.decimals), read: (cell) => valueIn(column, cell) };
  if (kind === 'decimal') return decimalMapping(column, plain, rules);
  return kind === 'timestamp' || kind === 'zoned' ? timestampMapping(column, plain, rules) : plain;
}

function decimalMapping(
  { name, type: { precision, scale } }: Column,
  plain: Mapping,
  { numerics }: ValueRules,
): Mapping {
  let { schema, read } = plain;
  if (precision !== undefined && numerics !== 'none') {
    const [type] = INTEGERS.find(([, digits]) => precision <= digits) ?? [];
    const isFloat = numerics === 'best_fit_eager_double' || (numerics === 'best_fit' && type !== undefined);
    if (scale !== 0 && isFloat) return { schema: { type: 'float64', optional: true }, read: Number };
    if (scale === 0 && type !== undefined) {
      schema = { type, optional: true };
      read = (cell) => valueOfCell({ kind: 'int64' }, cell);
    }
  }
  return { schema, read: (cell) => (cell === 'NaN' && schema.type !== 'string' ? refuse(name, NAN) : read(cell)) };
}

function timestampMapping({ name, type }: Column, plain: Mapping, { granularity, zone }: ValueRules): Mapping {
  if (granularity === 'debezium' && type.kind === 'zoned') return plain;
  const mapping = (schema: Schema, write: (instant: bigint) => Value): Mapping => ({
    schema: { ...schema, optional: true },
    read(cell) {
      const value = plain.read(cell);
      if (value === null) return null;
      if (String(cell).endsWith('infinity')) return granularity === 'debezium' ? value : refuse(name, ENDLESS);
      const written = write(
        type.kind === 'zoned' ? parseTimestamp(String(cell)) : zone.instantOf(BigInt(String(value))),
      );
      return typeof written === 'bigint' && BigInt.asIntN(64, written) !== written ? refuse(name, ENDLESS) : written;
    },
  });
  if (granularity === 'debezium') return mapping(plain.schema, wholeNumber);
  if (granularity === 'connect_logical') {
    return mapping({ type: 'int64', name: LOGICAL.timestamp, version: 1 }, (instant) =>
      Number(divideDown(instant, 1000n)),
    );
  }
  const [factor, zeros] = granularity.startsWith('nanos') ? [1000n, '000'] : [1n, ''];
  if (granularity.endsWith('long')) return mapping({ type: 'int64' }, (instant) => wholeNumber(instant * factor));
  if (!granularity.includes('iso')) return mapping({ type: 'string' }, (instant) => String(instant * factor));
  return mapping({ type: 'string' }, (instant) =>
    formatTimestamp(zone.localOf(instant), { hasTime: true }).replace(/ (\S+)/, (_, time) => `T${time}${zeros}`),
  );
}

function refuse(column: string, why: string): never {
  throw new DataError(`Column ${JSON.stringify(column)}: ${why}`);
}

/** Returns the value of a cell. Throws `DataError` with the name of the column. */
function valueIn({ name, type }: Column, cell: Cell): Value {
  try {
    return valueOfCell(type, cell);
  } catch (error) {
    if (!(error instanceof DataError)) throw error;
    throw new DataError(`Column ${JSON.stringify(name)}: ${error.message}`, { cause: error });
  }
}

/** Returns a loose column with the type of this cell. */
function withTypeOf(cell: Cell, column: Column): Column {
  const { kind } = column.type;
  if (!column.isLoose || cell === null || (kind === 'boolean' && (cell === 0n || cell === 1n))) return column;
  const own = KINDS[typeof cell] ?? 'bytes';
  return own === kind ? column : { ...column, type: { kind: own } };
}

const KINDS: Readonly<Record<string, ColumnType['kind']>> = { bigint: 'int64', number: 'float64', string: 'string' };
