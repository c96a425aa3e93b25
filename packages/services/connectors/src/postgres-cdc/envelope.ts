/** Turns changes into records in the form of Debezium. */

import {
  type ConnectRecord,
  DataError,
  type Field,
  type Schema,
  type Struct,
  stringifyJson,
  type Value,
  wholeNumber,
  withUnsent,
} from '@moldau/connect';
import type { Change } from './change-reader.ts';
import { type EventField, fieldsOf } from './event-fields.ts';
import type { Tuple } from './pgoutput.ts';
import { type CaptureRules, type Context, dottedName } from './rules.ts';
import type { Table } from './table.ts';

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

/** Returns the function that makes the records of a change, or rejects it. */
export function recordMaker(context: Context, rules: CaptureRules): (change: Change) => ConnectRecord[] {
  const byTable = new WeakMap<Table, Envelopes>();
  return (change) => {
    const { op, table, before, after } = change;
    if (rules.skipped.includes(op)) return [];
    const envelopes = byTable.getOrInsertComputed(table, () => new Envelopes(table, rules, context));
    try {
      return envelopes.recordsOf(change);
    } catch (error) {
      if (!(error instanceof DataError)) throw error;
      const cells = table.columns
        .flatMap(({ name }, at) => {
          const cell = (after ?? before)?.[at];
          return cell === undefined ? [] : [[name, cell] as const];
        })
        .filter(
          ([name]) => rules.isColumnWanted(dottedName(table, name)) && !rules.isColumnHidden(dottedName(table, name)),
        );
      context.reject(stringifyJson({ op, schema: table.schema, table: table.name, row: new Map(cells) }), error);
      return [];
    }
  };
}

/** Returns the record of a heartbeat. */
export function heartbeatOf({ heartbeat, topicPrefix }: CaptureRules): ConnectRecord {
  const prefix = 'io.debezium.connector.common';
  return {
    topic: heartbeat.topic,
    key: { serverName: topicPrefix },
    keySchema: structSchema(`${prefix}.ServerNameKey`, [{ name: 'serverName', schema: TEXT }]),
    value: { ts_ms: Date.now() },
    valueSchema: structSchema(`${prefix}.Heartbeat`, [{ name: 'ts_ms', schema: { type: 'int64' } }]),
  };
}

/** Makes the records of one table while its columns stay the same. */
class Envelopes {
  readonly #rules: CaptureRules;
  readonly #topic: string;
  readonly #keyFields: readonly EventField[];
  readonly #valueFields: readonly EventField[];
  readonly #keySchema: Schema | undefined;
  readonly #valueSchema: Schema;

  constructor(table: Table, rules: CaptureRules, context: Context) {
    const topic = rules.topicOf(table);
    const { key, value } = fieldsOf(table, rules, context);
    this.#rules = rules;
    this.#topic = topic;
    this.#keyFields = key;
    this.#valueFields = value;
    const row: Schema = { ...structSchema(`${topic}.Value`, value), optional: true };
    this.#keySchema = key.length === 0 ? undefined : structSchema(`${topic}.Key`, key);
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
  recordsOf(change: Change): ConnectRecord[] {
    const { op, table, lsn, transaction, before, after, counterpart } = change;
    const rules = this.#rules;
    const topic = this.#topic;
    if (rules.skipsUnchanged && before && after && this.#valueFields.every(({ at }) => before[at] === after[at]))
      return [];
    const key = this.#keyOf(change);
    const keySchema = key === null ? undefined : this.#keySchema;
    const source = {
      version: rules.version,
      connector: 'postgresql',
      name: rules.topicPrefix,
      ts_ms: transaction.timeMs,
      snapshot: String(op === 'r'),
      db: rules.server.database,
      schema: table.schema,
      table: table.name,
      txId: transaction.xid ?? null,
      lsn: wholeNumber(lsn),
    };
    const value = {
      before: change.isMisleading ? null : structOf(this.#valueFields, before),
      after: structOf(this.#valueFields, after),
      source,
      op,
      ts_ms: Date.now(),
    };
    const name = op === 'd' ? '__debezium.newkey' : '__debezium.oldkey';
    const headers = counterpart && [{ name, value: structOf(this.#keyFields, counterpart), schema: keySchema }];
    const isUnsent = ({ at }: EventField): boolean => [before, after].some((row) => row && row[at] === undefined);
    const unsent = before?.includes(undefined) || after?.includes(undefined) ? this.#valueFields.filter(isUnsent) : [];
    const event = withUnsent(
      { topic, key, keySchema, value, valueSchema: this.#valueSchema, headers },
      unsent.map(({ name }) => name),
    );
    return op === 'd' && key !== null && rules.hasTombstones
      ? [event, { topic, key, keySchema, value: null }]
      : [event];
  }

  #keyOf({ table, before, after, isKeyOnly }: Change): Struct | null {
    const row = after ?? before;
    if (row === undefined || this.#keySchema === undefined) return null;
    const missing = this.#keyFields.find(({ at }) => row[at] === undefined || (row[at] === null && isKeyOnly));
    if (missing === undefined) return structOf(this.#keyFields, row);
    throw new DataError(
      `PostgreSQL did not send the key column "${missing.name}" of ${dottedName(table)}. ` +
        'Set REPLICA IDENTITY FULL for later changes. To pass this one, change message.key.columns or errors.tolerance.',
    );
  }
}

function structSchema(name: string, fields: readonly Field[]): Schema {
  return { type: 'struct', name, fields: fields.map(({ name, schema }) => ({ name, schema })) };
}

function structOf(fields: readonly EventField[], row: Tuple | undefined): Struct | null {
  if (row === undefined) return null;
  const struct: Record<string, Value> = {};
  for (const { name, at, read } of fields) {
    const cell = row[at];
    if (cell === undefined) continue;
    // An assignment to this name would set the prototype.
    if (name === '__proto__') Object.defineProperty(struct, name, { value: read(cell), enumerable: true });
    else struct[name] = read(cell);
  }
  return struct;
}
