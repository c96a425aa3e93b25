import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { present } from '@moldau/base';
import { DataError, fieldOf, isStruct, type Schema, stringifyJson } from '@moldau/connect';
import { tombstoneError } from '../services/payload.ts';
import type { ObjectFormat } from './object-format.ts';
import { type Column, columnOf } from './parquet-columns.ts';

/** The columns for one schema. */
interface Table {
  readonly columns: readonly { readonly name: string; readonly column: Column }[];
  readonly layout: string;
}

interface ParquetRow {
  readonly table: Table;
  readonly cells: readonly unknown[];
}

interface ParquetOptions {
  readonly compression: 'none' | 'gzip' | 'snappy';
  readonly extension: string;
  readonly debeziumTimes: boolean;
}

const JSON_TEXT: Schema = { type: 'string' };
/** The library holds several copies of the group that it encodes. */
const GROUP_ROWS_MAX = 20_000;

/**
 * Returns the format Parquet. The fields of a struct become columns. Any other value is the column `value`; without a
 * schema it is JSON text.
 */
export async function parquet({
  compression,
  extension,
  debeziumTimes,
}: ParquetOptions): Promise<ObjectFormat<ParquetRow>> {
  const { parquetWriteBuffer } = await import('hyparquet-writer');
  const tables = new WeakMap<Schema, Table>();
  let latest: Table | undefined;
  const tableFor = (schema: Schema): Table => {
    const table = tables.get(schema) ?? tableOf(schema, debeziumTimes);
    // A converter may make a new schema for each record. Their rows share one table.
    if (table.layout !== latest?.layout) latest = table;
    tables.set(schema, latest);
    return latest;
  };
  return {
    row({ value, valueSchema }) {
      if (value === null) throw tombstoneError('format=json and record.form=envelope');
      const table = tableFor(valueSchema ?? JSON_TEXT);
      const struct =
        valueSchema?.type === 'struct' ? value : { value: valueSchema === undefined ? stringifyJson(value) : value };
      if (!isStruct(struct)) throw new DataError('The value is no struct, as its schema says.');
      const size = { bytes: 0 };
      const cells = table.columns.map(({ name, column }) => column.cell(fieldOf(struct, name), size));
      return { data: { table, cells }, bytes: size.bytes, layout: table.layout };
    },
    async content(rows) {
      const { columns } = present(rows[0], 'the first row of an object').table;
      const buffer = parquetWriteBuffer({
        schema: [{ name: 'root', num_children: columns.length }, ...columns.flatMap(({ column }) => column.elements)],
        columnData: columns.map(({ name }, index) => ({ name, data: rows.map(({ cells }) => cells[index]) })),
        codec: ({ none: 'UNCOMPRESSED', gzip: 'GZIP', snappy: 'SNAPPY' } as const)[compression],
        compressors: { GZIP: (bytes) => gzipSync(bytes) },
        rowGroupSize: GROUP_ROWS_MAX,
      });
      return { bytes: new Uint8Array(buffer), extension, type: 'application/vnd.apache.parquet' };
    },
  };
}

function tableOf(schema: Schema, debeziumTimes: boolean): Table {
  const fields = schema.type === 'struct' ? schema.fields : [{ name: 'value', schema }];
  if (fields.length === 0) throw new DataError('Parquet has no struct without fields.');
  const columns = fields.map((each) => ({ name: each.name, column: columnOf(each.name, each.schema, debeziumTimes) }));
  // The defaults are part of it, because the columns fill them in.
  const text = JSON.stringify(fields, (_, value) => (typeof value === 'bigint' ? String(value) : value));
  return { columns, layout: createHash('sha256').update(text).digest('base64') };
}
