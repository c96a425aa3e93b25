/** The fields of the keys and the values of a table's events. */

import { present } from '@moldau/base';
import { DataError, type Field, type Value } from '@moldau/connect';
import { type Format, formatOf } from './column-format.ts';
import { withMask } from './masks.ts';
import { type CaptureRules, type Context, dottedName } from './rules.ts';
import type { Table } from './table.ts';

export interface EventField extends Field {
  /** The index of its column. */
  readonly at: number;
  /** Throws `DataError`. */
  readonly read: (cell: string | null) => Value;
}

/** Returns the fields, with their modes and masks. */
export function fieldsOf(table: Table, rules: CaptureRules, { warn }: Context): Record<'key' | 'value', EventField[]> {
  const names = table.columns.map(({ name }) => name);
  const custom = rules.customKeyOf(table, names).map((name) => names.indexOf(name));
  const fieldAt = (at: number, isKey: boolean): EventField => {
    const column = present(table.columns[at], 'the column of a field');
    const { name, typeName, modifier } = column;
    const path = dottedName(table, name);
    const plain = formatOf(column, rules.modes);
    const mask = rules.maskOf(path);
    // Keys must stay distinct, which only a whole hash ensures.
    const masked =
      mask && (!isKey || mask.kind === 'hash')
        ? withMask(plain, mask, !isKey && typeName === 'character' && modifier > 0 ? modifier - 4 : undefined)
        : undefined;
    if (mask !== undefined && mask.kind !== 'truncate' && masked === undefined) {
      if (isKey)
        throw new Error(
          `The key would show the masked column ${path}. Hash it if it is text, or set message.key.columns.`,
        );
      warn('mask', `The masked column ${path} is no text, so its values are null.`);
      return { name, at, schema: { ...plain.schema, optional: true }, read: () => null };
    }
    if (masked === undefined && rules.isColumnHidden(path)) {
      if (!isKey)
        warn('shown', `The column ${path} is whole in the values, because only text and bytes can be truncated.`);
      else if (custom.length === 0)
        throw new Error(
          `The key would show the hidden column ${path}. Choose the columns of the key with message.key.columns, which may also name this one.`,
        );
    }
    const format = masked ?? plain;
    const read = (cell: string | null): Value => readCell(cell, format, name);
    // The stream does not say which columns may be null.
    return { name, at, schema: { ...format.schema, optional: !table.key.includes(at) }, read };
  };
  return {
    key: (custom.length > 0 ? custom : table.key).map((at) => fieldAt(at, true)),
    value: names.flatMap((name, at) => (rules.isColumnWanted(dottedName(table, name)) ? fieldAt(at, false) : [])),
  };
}

function readCell(cell: string | null, { read, forNull = null }: Format, name: string): Value {
  if (cell === null) return forNull;
  try {
    return read(cell);
  } catch (error) {
    if (!(error instanceof DataError)) throw error;
    throw new DataError(`Column ${JSON.stringify(name)}: ${error.message}`, { cause: error });
  }
}
