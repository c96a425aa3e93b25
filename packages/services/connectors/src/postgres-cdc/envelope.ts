/** Turns changes into records in the form of Debezium. */

import {
  type ConnectRecord,
  DataError,
  type Field,
  type Schema,
  type Struct,
  type Value,
  wholeNumber,
} from '@moldau/connect';
import { type DecimalMode, schemaOfColumn } from '../sql/column-type.ts';
import type { Column } from '../sql/database.ts';
import { valueIn } from '../sql/source-record.ts';
import { topicName } from '../sql/topic-name.ts';
import type { Change } from './change-reader.ts';
import type { Tuple } from './pgoutput.ts';
import type { Table } from './table.ts';

export interface EnvelopeRules {
  readonly topicPrefix: string;
  readonly database: string;
  readonly version: string;
  readonly decimals: DecimalMode;
  readonly hasTombstones: boolean;
  /** Stands for a large value that the server did not send. */
  readonly placeholder: string;
  /** Takes `schema.table.column`. */
  isColumnWanted(name: string): boolean;
}

const TEXT: Schema = { type: 'string' };
const SOURCE: Schema = {
  type: 'struct',
  name: 'io.debezium.connector.postgresql.Source',
  fields: [
    ...['version', 'connector', 'name'].map((name) => ({ name, schema: TEXT })),
    { name: 'ts_ms', schema: { type: 'int64' } },
    ...['snapshot', 'db', 'schema', 'table'].map((name) => ({ name, schema: TEXT })),
    { name: 'txId', schema: { type: 'int64', optional: true } },
    { name: 'lsn', schema: { type: 'int64', optional: true } },
  ],
};

type PlacedColumn = Column & { readonly at: number };

/** Makes the records of one table while its columns stay the same. */
export class Envelopes {
  readonly #rules: EnvelopeRules;
  readonly #topic: string;
  readonly #keyColumns: readonly PlacedColumn[];
  readonly #valueColumns: readonly PlacedColumn[];
  readonly #keySchema: Schema | undefined;
  readonly #valueSchema: Schema;

  constructor({ schema, name, columns, key }: Table, rules: EnvelopeRules) {
    const topic = topicName(`${rules.topicPrefix}.${schema}.${name}`);
    const placed = columns.map((column, at) => ({ ...column, at }));
    this.#rules = rules;
    this.#topic = topic;
    this.#keyColumns = placed.filter(({ at }) => key.includes(at));
    this.#valueColumns = placed.filter((column) => rules.isColumnWanted(`${schema}.${name}.${column.name}`));
    // The stream does not say which columns may be null.
    const fieldOf = ({ name, type, at }: PlacedColumn): Field => ({
      name,
      schema: { ...schemaOfColumn(type, rules.decimals), optional: !key.includes(at) },
    });
    const row: Schema = {
      type: 'struct',
      name: `${topic}.Value`,
      optional: true,
      fields: this.#valueColumns.map(fieldOf),
    };
    this.#keySchema =
      key.length === 0 ? undefined : { type: 'struct', name: `${topic}.Key`, fields: this.#keyColumns.map(fieldOf) };
    this.#valueSchema = {
      type: 'struct',
      name: `${topic}.Envelope`,
      fields: [
        { name: 'before', schema: row },
        { name: 'after', schema: row },
        { name: 'source', schema: SOURCE },
        { name: 'op', schema: TEXT },
        { name: 'ts_ms', schema: { type: 'int64', optional: true } },
      ],
    };
  }

  /** Returns the event, and after a delete its tombstone. Throws `DataError`. */
  recordsOf({ op, table, lsn, transaction, before, after, counterpart }: Change): ConnectRecord[] {
    const rules = this.#rules;
    const topic = this.#topic;
    const key = this.#keySchema === undefined ? null : this.#struct(this.#keyColumns, after ?? before);
    const keySchema = key === null ? undefined : this.#keySchema;
    const source = {
      version: rules.version,
      connector: 'postgresql',
      name: rules.topicPrefix,
      ts_ms: transaction.timeMs,
      snapshot: String(op === 'r'),
      db: rules.database,
      schema: table.schema,
      table: table.name,
      txId: transaction.xid ?? null,
      lsn: wholeNumber(lsn),
    };
    const value = {
      before: this.#struct(this.#valueColumns, before),
      after: this.#struct(this.#valueColumns, after),
      source,
      op,
      ts_ms: Date.now(),
    };
    const name = op === 'd' ? '__debezium.newkey' : '__debezium.oldkey';
    const headers = counterpart && [{ name, value: this.#struct(this.#keyColumns, counterpart), schema: keySchema }];
    const event = { topic, key, keySchema, value, valueSchema: this.#valueSchema, headers };
    return op === 'd' && key !== null && rules.hasTombstones
      ? [event, { topic, key, keySchema, value: null }]
      : [event];
  }

  #struct(columns: readonly PlacedColumn[], row: Tuple | undefined): Struct | null {
    if (row === undefined) return null;
    return Object.fromEntries(columns.map((column) => [column.name, this.#value(column, row[column.at])]));
  }

  #value(column: Column, cell: Tuple[number]): Value {
    if (cell !== undefined) return valueIn(column, cell);
    const { placeholder, decimals } = this.#rules;
    if (column.type.kind === 'bytes') return Buffer.from(placeholder);
    if (schemaOfColumn(column.type, decimals).type === 'string') return placeholder;
    throw new DataError(`PostgreSQL did not send the unchanged column ${column.name}. Set REPLICA IDENTITY FULL.`);
  }
}
