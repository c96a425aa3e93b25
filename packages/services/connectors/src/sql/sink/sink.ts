import { withTimeout } from '@moldau/base';
import type { PartitionName } from '@moldau/client';
import {
  type ConfigOf,
  type ConfigProblems,
  DataError,
  defineSink,
  type ForeignSettings,
  field,
  type Origin,
  RetriableError,
  type SinkConnector,
  type SinkContext,
  type SinkRecord,
  type SinkTask,
  type StoredOffset,
} from '@moldau/connect';
import { timers } from '../../services/connection.ts';
import {
  CONNECTION_FIELDS,
  CONNECTION_FOREIGN,
  checkConnection,
  connectionWarnings,
  databaseFiles,
  openDatabase,
  zoneOf,
} from '../connection.ts';
import { type Database, inTransaction, parseTableName, type TableName } from '../database.ts';
import { OFFSETS_TABLE, SinkOffsets } from './offsets.ts';
import { type RowRules, rowOf } from './row.ts';
import { type Change, writeChanges } from './statements.ts';
import { type FitRules, SinkTables } from './tables.ts';

// biome-ignore lint/suspicious/noTemplateCurlyInString: users write this placeholder
const TOPIC = '${topic}';

const RARE = { lenient: true, importance: 'low' } as const;

const CONFIG = {
  ...CONNECTION_FIELDS,
  'table.name.format': field.string({
    doc: `\`TABLE\` or \`SCHEMA.TABLE\`. \`${TOPIC}\` in the table stands for the topic.`,
    default: TOPIC,
  }),
  'insert.mode': field.choice(['insert', 'upsert', 'update'], {
    doc: '`upsert` updates the row if its key exists. `update` never inserts, so a record without a row is a bad record.',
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
  'batch.size': field.int({ doc: 'Most records in one transaction. 0 means 1.', default: 3000, min: 0 }),
  'replace.null.with.default': field.boolean({
    ...RARE,
    doc: "Whether null becomes the default of its schema. Confluent's default is true.",
    default: false,
  }),
  'string.output.value.column.name': field.string({
    ...RARE,
    doc: 'The column for a value that is text. Without it such a record is rejected.',
    default: '',
  }),
  'timestamp.fields.list': field.list({
    ...RARE,
    doc: 'Fields without a logical type that are timestamps: Unix time, or text in ISO 8601.',
    default: [],
    aliases: ['timestamp.fields.whitelist'],
  }),
  'timestamp.precision.mode': field.choice(['microseconds', 'nanoseconds'], {
    ...RARE,
    doc: 'The unit of Unix time in those fields.',
    default: 'microseconds',
  }),
  'offsets.table': field.string({
    doc: 'Table for the offsets, which change in the transaction of their records. It is created if it is missing.',
    default: OFFSETS_TABLE,
    importance: 'low',
  }),
};

const FOREIGN: ForeignSettings = {
  noBearing: [
    ...CONNECTION_FOREIGN.noBearing,
    {
      names: ['table.types'],
      why: 'The sink writes to whatever has the name: a table, a partitioned table or a view.',
    },
    { names: ['exactly.once'], why: 'The sink always stores its offsets in the database.' },
    { names: ['trim.sensitive.log'], why: 'No error quotes a value.' },
    { names: ['mssql.use.merge.holdlock'], why: 'It concerns SQL Server.' },
  ],
  warned: [
    ...CONNECTION_FOREIGN.warned,
    { names: ['date.timezone'], why: 'A date is the same day in each time zone.', harmless: ['UTC'] },
  ],
  unsupported: CONNECTION_FOREIGN.unsupported,
};

/** The longest wait for dead letters within a transaction, whose locks may hold up other users of the database. */
const DEAD_LETTER_WAIT_MS = 10_000;

type Config = ConfigOf<typeof CONFIG>;
type SinkRow = Change & { readonly record: SinkRecord };

/** Writes records to PostgreSQL, MariaDB or SQLite. */
export const sqlSink: SinkConnector = defineSink({
  name: 'SqlSink',
  aliases: ['io.confluent.connect.jdbc.JdbcSinkConnector', 'JdbcSinkConnector'],
  version: '1',
  description: 'Writes records to tables of PostgreSQL, MariaDB or SQLite.',
  config: CONFIG,
  foreign: FOREIGN,
  exactNumbers: true,
  files: (config) => databaseFiles(config),
  warnings: (config) => connectionWarnings(config),
  check: (config) => ({ ...checkConnection(config), ...checkKeys(config) }),
  async open(context) {
    return new SqlSinkTask(context, await openDatabase(context, { isReadOnly: false }));
  },
});

function checkKeys(config: Config): ConfigProblems {
  const mode = config['pk.mode'];
  const count = config['pk.fields'].length;
  if (config['delete.enabled'] && mode !== 'record_key') return { 'pk.mode': 'delete.enabled needs record_key.' };
  if (config['insert.mode'] !== 'insert' && mode === 'none')
    return { 'pk.mode': `An ${config['insert.mode']} needs a primary key.` };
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
  readonly #rules: RowRules & FitRules;
  readonly #offsets: SinkOffsets;

  constructor(context: SinkContext<Config>, database: Database) {
    const { config, connector } = context;
    const { schema, name } = parseTableName(config['table.name.format']);
    const tables = new Map<string, TableName>();
    this.#context = context;
    this.#database = database;
    this.#rules = {
      tableOf: (topic) => tables.getOrInsertComputed(topic, () => ({ schema, name: name.split(TOPIC).join(topic) })),
      keyMode: config['pk.mode'],
      keyFields: config['pk.fields'],
      valueFields: config['fields.whitelist'],
      canDelete: config['delete.enabled'],
      canCreate: config['auto.create'],
      canEvolve: config['auto.evolve'],
      replacesNull: config['replace.null.with.default'],
      textColumn: config['string.output.value.column.name'],
      timeFields: config['timestamp.fields.list'],
      timeUnit: config['timestamp.precision.mode'],
      mode: config['insert.mode'],
      zone: zoneOf(config),
      isUnquoted: config['quote.sql.identifiers'] === 'never',
    };
    this.#offsets = new SinkOffsets(database, parseTableName(config['offsets.table']), connector);
  }

  async assigned(partitions: readonly PartitionName[], restoreId?: string): Promise<readonly StoredOffset[]> {
    const offsets = this.#offsets;
    await offsets.create();
    if (
      restoreId !== undefined &&
      (await inTransaction(this.#database, 'write', () => offsets.forgetBefore(restoreId)))
    )
      this.#context.warn(
        'restore',
        'The cluster was restored from a backup, so the sink continues at the offsets of its group. It may write the last records twice.',
      );
    return inTransaction(this.#database, 'read', () => offsets.read(partitions));
  }

  async truncated(from: Origin): Promise<void> {
    await inTransaction(this.#database, 'write', () => this.#offsets.rewind(from));
  }

  async forget(partitions: readonly PartitionName[]): Promise<void> {
    await inTransaction(this.#database, 'write', () => this.#offsets.forget(partitions));
  }

  /** Writes each batch in one transaction. */
  async put(records: readonly SinkRecord[]): Promise<void> {
    const size = Math.max(1, this.#context.config['batch.size']);
    for (let start = 0; start < records.length; start += size) {
      const batch = records.slice(start, start + size);
      const rows = await this.#rowsOf(batch);
      const stored = await inTransaction(this.#database, 'write', async () => {
        const ends = await this.#offsets.advance(batch);
        await this.#write(rows);
        await this.#flushDeadLetters();
        return ends;
      });
      this.#offsets.remember(stored);
    }
  }

  async close(): Promise<void> {
    this.#database.close();
  }

  #flushDeadLetters(): Promise<void> {
    return withTimeout(timers, this.#context.flushDeadLetters(), {
      timeoutMs: DEAD_LETTER_WAIT_MS,
      late: () => new RetriableError(`The cluster has not taken a dead letter within ${DEAD_LETTER_WAIT_MS} ms.`),
    });
  }

  async #rowsOf(records: readonly SinkRecord[]): Promise<SinkRow[]> {
    const tables = new SinkTables(this.#database);
    const rows: SinkRow[] = [];
    for (const record of records) {
      try {
        const row = rowOf(record, this.#rules);
        const { layout, cells } = tables.fitKnown(row) ?? (await tables.fit(row, this.#rules));
        rows.push({ layout, cells, record });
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
      await writeChanges(database, rows);
    } catch (error) {
      if (!(error instanceof DataError)) throw error;
      rejection = error;
      await database.query({ sql: 'ROLLBACK TO SAVEPOINT attempt' });
    }
    await database.query({ sql: 'RELEASE SAVEPOINT attempt' });
    return rejection;
  }
}
