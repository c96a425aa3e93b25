import type { OutboxTable } from '@moldau/client/parts';
import { configOf, type RawConfig } from '@moldau/connect';
import { DATABASE_FIELDS, serverOf } from '../postgres-cdc/database-fields.ts';
import type { Database } from '../sql/database.ts';
import { PostgresDatabase } from '../sql/drivers/postgres.ts';
import { creationSql, publicationOf, slotOf } from './table.ts';

const COLUMNS = '{position,id,topic,partition,timestamp_ms,key,value,headers}';

const STATE = `SELECT current_setting('wal_level'), to_regclass($1) IS NOT NULL,
  (SELECT array_agg(attname::text) @> '${COLUMNS}' FROM pg_attribute WHERE attrelid = to_regclass($1)),
  (SELECT pubinsert AND EXISTS (SELECT FROM pg_publication_rel WHERE prpubid = p.oid AND prrelid = to_regclass($1))
    FROM pg_publication p WHERE pubname = $2),
  (SELECT active AND confirmed_flush_lsn IS NOT NULL FROM pg_replication_slots WHERE slot_name = $3)`;

interface OutboxState {
  readonly exists: Readonly<Record<'table' | 'publication' | 'slot', boolean>>;
  /** Whether a connector reads the slot. */
  readonly isStreaming: boolean;
}

/** A connection that sets an outbox up. The connector creates the slot, so that none keeps WAL without a reader. */
export class OutboxDatabase implements Disposable {
  readonly #database: Database;
  readonly #table: OutboxTable;
  readonly #slot: string;

  private constructor(database: Database, table: OutboxTable, slot: string) {
    this.#database = database;
    this.#table = table;
    this.#slot = slot;
  }

  /** @param settings those of the connector that name the database */
  static async open(settings: RawConfig, table: OutboxTable): Promise<OutboxDatabase> {
    const server = serverOf(configOf({ config: DATABASE_FIELDS }, settings));
    return new OutboxDatabase(await PostgresDatabase.open(server, {}), table, slotOf(table, server.database));
  }

  /** Throws if the database cannot have this outbox. */
  async state(): Promise<OutboxState> {
    const [table, publication] = [this.#table.sql, publicationOf(this.#table)];
    const { rows } = await this.#database.query({ sql: STATE, parameters: [table, publication, this.#slot] });
    const [walLevel, hasTable, hasColumns, isPublished, isStreaming] = rows[0] ?? [];
    if (walLevel !== 'logical')
      throw new Error(
        `PostgreSQL has wal_level=${walLevel}. Run ALTER SYSTEM SET wal_level = logical, and restart it.`,
      );
    if (hasColumns === 'f')
      throw new Error(`The table ${table} exists with other columns. Choose another name with --table.`);
    if (isPublished === 'f')
      throw new Error(
        `The publication ${publication} lacks the inserts of ${table}. Drop it, or choose another name with --table.`,
      );
    return {
      exists: { table: hasTable === 't', publication: isPublished !== null, slot: isStreaming !== null },
      isStreaming: isStreaming === 't',
    };
  }

  /** Creates the table and the publication unless they exist, both or none. */
  async create(): Promise<void> {
    const database = this.#database;
    await database.begin('write');
    // Several instances of a service may run the command at their start.
    await database.query({ sql: 'SELECT pg_advisory_xact_lock(hashtext($1))', parameters: [this.#slot] });
    const { exists } = await this.state();
    for (const part of ['table', 'publication'] as const)
      if (!exists[part]) await database.query({ sql: creationSql(this.#table)[part] });
    await database.end('COMMIT');
  }

  [Symbol.dispose](): void {
    this.#database.close();
  }
}
