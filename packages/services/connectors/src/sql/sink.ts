import type { PartitionName } from '@moldau/client';
import {
  type ConfigOf,
  type ConfigProblems,
  DataError,
  defineSink,
  field,
  type Origin,
  type SinkConnector,
  type SinkContext,
  type SinkRecord,
  type SinkTask,
} from '@moldau/connect';
import { CONNECTION_FIELDS, checkConnection, openDatabase } from './connection.ts';
import { type Database, parseTableName } from './database.ts';
import { SinkOffsets } from './sink-offsets.ts';
import { type RowRules, rowOf, type SinkRow } from './sink-row.ts';
import { statementsOf } from './sink-statements.ts';
import { SinkTables } from './sink-tables.ts';

// biome-ignore lint/suspicious/noTemplateCurlyInString: users write this placeholder
const TOPIC = '${topic}';

const CONFIG = {
  ...CONNECTION_FIELDS,
  'table.name.format': field.string({
    doc: `\`TABLE\` or \`SCHEMA.TABLE\`. \`${TOPIC}\` in the table stands for the topic.`,
    default: TOPIC,
  }),
  'insert.mode': field.choice(['insert', 'upsert'], {
    doc: '`upsert` updates the row if its key exists.',
    default: 'insert',
    importance: 'high',
  }),
  'pk.mode': field.choice(['none', 'kafka', 'record_key', 'record_value'], {
    doc: 'Where the primary key comes from. `kafka` is topic, partition and offset.',
    default: 'none',
    importance: 'high',
  }),
  'pk.fields': field.list({
    doc: 'Fields of the primary key; default: all. For a key that is a single value, and for `kafka`, the names of the columns.',
    default: [],
  }),
  'fields.whitelist': field.list({ doc: 'Fields of the value to write. Default: all.', default: [] }),
  'delete.enabled': field.boolean({ doc: 'Whether a tombstone deletes its row.', default: false }),
  'auto.create': field.boolean({ doc: 'Whether a missing table is created.', default: false }),
  'auto.evolve': field.boolean({ doc: 'Whether a missing column is added.', default: false }),
  'batch.size': field.int({ doc: 'Most records in one transaction.', default: 3000, min: 1 }),
  'exactly.once': field.boolean({
    doc: 'Whether the offsets are stored in the database, in the transaction of their records.',
    default: false,
  }),
  'offsets.table': field.string({
    doc: 'Table for the offsets of `exactly.once`. It is created if it is missing.',
    default: 'moldau_connect_offsets',
    importance: 'low',
  }),
};

type Config = ConfigOf<typeof CONFIG>;

/** Writes records to PostgreSQL, MariaDB or SQLite. */
export const sqlSink: SinkConnector = defineSink({
  name: 'SqlSink',
  aliases: ['io.confluent.connect.jdbc.JdbcSinkConnector', 'JdbcSinkConnector'],
  version: '1',
  description: 'Writes records to tables of PostgreSQL, MariaDB or SQLite.',
  config: CONFIG,
  check: (config) => ({ ...checkConnection(config), ...checkKeys(config) }),
  async open(context) {
    return new SqlSinkTask(context, await openDatabase(context, { isReadOnly: false }));
  },
});

function checkKeys(config: Config): ConfigProblems {
  const mode = config['pk.mode'];
  const count = config['pk.fields'].length;
  if (config['delete.enabled'] && mode !== 'record_key') return { 'pk.mode': 'delete.enabled needs record_key.' };
  if (config['insert.mode'] === 'upsert' && mode === 'none') return { 'pk.mode': 'An upsert needs a primary key.' };
  if (mode === 'none' && count > 0) return { 'pk.mode': 'pk.fields is set, so say where these fields are.' };
  if (mode === 'kafka' && count !== 0 && count !== 3) {
    return { 'pk.fields': 'With pk.mode=kafka, name three columns: for topic, partition and offset.' };
  }
  return {};
}

/** A task of the SQL sink. Each `put` commits before it returns, so the task holds no records. */
class SqlSinkTask implements SinkTask {
  readonly #context: SinkContext<Config>;
  readonly #database: Database;
  readonly #rules: RowRules;
  readonly #offsets: SinkOffsets | undefined;

  constructor(context: SinkContext<Config>, database: Database) {
    const { config, connector } = context;
    this.#context = context;
    this.#database = database;
    this.#rules = {
      table: parseTableName(config['table.name.format']),
      keyMode: config['pk.mode'],
      keyFields: config['pk.fields'],
      valueFields: config['fields.whitelist'],
      canDelete: config['delete.enabled'],
    };
    const offsetsTable = parseTableName(config['offsets.table']);
    this.#offsets = config['exactly.once'] ? new SinkOffsets(database, offsetsTable, connector) : undefined;
  }

  async assigned(partitions: readonly PartitionName[]): Promise<readonly Origin[] | undefined> {
    await this.#offsets?.create();
    return this.#offsets?.read(partitions);
  }

  /**
   * Writes the records in one transaction. After an error the worker closes the task, which rolls the transaction back.
   */
  async put(records: readonly SinkRecord[]): Promise<void> {
    const size = this.#context.config['batch.size'];
    for (let start = 0; start < records.length; start += size) {
      const batch = records.slice(start, start + size);
      const rows = await this.#rowsOf(batch);
      await this.#database.query({ sql: this.#database.dialect.begin });
      await this.#offsets?.advance(batch.map(({ origin }) => origin));
      await this.#write(rows);
      await this.#database.query({ sql: 'COMMIT' });
    }
  }

  async close(): Promise<void> {
    this.#database.close();
  }

  async #rowsOf(records: readonly SinkRecord[]): Promise<SinkRow[]> {
    const { config } = this.#context;
    const rights = { canCreate: config['auto.create'], canEvolve: config['auto.evolve'] };
    const tables = new SinkTables(this.#database);
    const rows: SinkRow[] = [];
    for (const record of records) {
      try {
        rows.push(await tables.fit(rowOf(record, this.#rules), rights));
      } catch (error) {
        if (!(error instanceof DataError)) throw error;
        this.#context.reject(record, error);
      }
    }
    return rows;
  }

  /** Writes rows. The database does not name a row that it rejects, so halving finds it, and keeps the order. */
  async #write(rows: readonly SinkRow[]): Promise<void> {
    const [first] = rows;
    if (first === undefined) return;
    const rejection = await this.#attempt(rows);
    if (rejection === undefined) return;
    if (rows.length === 1) return this.#context.reject(first.record, rejection);
    const half = rows.length >> 1;
    await this.#write(rows.slice(0, half));
    await this.#write(rows.slice(half));
  }

  /** Writes all rows, or none and returns why. */
  async #attempt(rows: readonly SinkRow[]): Promise<DataError | undefined> {
    const database = this.#database;
    let rejection: DataError | undefined;
    await database.query({ sql: 'SAVEPOINT attempt' });
    try {
      for (const each of statementsOf(database.dialect, rows, this.#context.config['insert.mode'])) {
        await database.query(each);
      }
    } catch (error) {
      if (!(error instanceof DataError)) throw error;
      rejection = error;
      await database.query({ sql: 'ROLLBACK TO SAVEPOINT attempt' });
    }
    await database.query({ sql: 'RELEASE SAVEPOINT attempt' });
    return rejection;
  }
}
