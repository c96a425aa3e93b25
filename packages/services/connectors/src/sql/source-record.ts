import { type ConnectRecord, DataError, type Field, type Schema, type Value } from '@moldau/connect';
import { type ColumnType, type DecimalMode, schemaOfColumn, valueOfCell } from './column-type.ts';
import type { Cell, Column } from './database.ts';

/** Returns the function that makes records of rows with these columns. It throws `DataError`. */
export function recordMaker(
  topic: string,
  columns: readonly Column[],
  decimals: DecimalMode,
): (row: readonly Cell[]) => ConnectRecord {
  const schemaOf = (typed: readonly Column[]): Schema => ({
    type: 'struct',
    name: topic,
    fields: typed.map(({ name, type }): Field => ({ name, schema: schemaOfColumn(type, decimals) })),
  });
  const usual = schemaOf(columns);
  if (new Set(columns.map(({ name }) => name)).size < columns.length) {
    throw new Error('The query has two columns with the same name. Rename one with AS.');
  }
  return (row) => {
    const typed = columns.map((column, at) => withTypeOf(row[at] ?? null, column));
    const value = Object.fromEntries(typed.map((column, at) => [column.name, valueIn(column, row[at] ?? null)]));
    return { topic, value, valueSchema: typed.every((each, at) => each === columns[at]) ? usual : schemaOf(typed) };
  };
}

/** Returns the value of a cell. Throws `DataError` with the name of the column. */
export function valueIn({ name, type }: Column, cell: Cell): Value {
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
