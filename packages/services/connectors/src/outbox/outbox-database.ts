import type { OutboxTable } from '@moldau/client/parts';
import { configOf, type RawConfig } from '@moldau/connect';
import { DATABASE_FIELDS, serverOf } from '../postgres-cdc/database-fields.ts';
import { REPLICATION_ADVICE } from '../postgres-cdc/replication-stream.ts';
import { dropSlot } from '../postgres-cdc/slot.ts';
import { stateOf } from '../postgres-cdc/transaction.ts';
import { checkWalLevel } from '../postgres-cdc/wal-level.ts';
import { type Database, inTransaction } from '../sql/database.ts';
import { PostgresDatabase } from '../sql/drivers/postgres.ts';
import { creationSql, PUBLICATION_STAMP, publicationOf, slotOf } from './table.ts';

/** The application's inserts queue behind the lock for DROP TABLE, so it waits no longer than this. */
const LOCK_WAIT_MS = 3000;
const COLUMNS = '{position,id,topic,partition,timestamp_ms,key,value,headers}';

const STATE = `SELECT to_regclass($1) IS NOT NULL,
  (SELECT array_agg(attname::text) @> '${COLUMNS}' FROM pg_attribute WHERE attrelid = to_regclass($1)),
  (SELECT EXISTS (${PUBLICATION_STAMP}) FROM pg_publication WHERE pubname = $2),
  EXISTS (SELECT FROM pg_publication_tables WHERE pubname = $2 AND format('"%s"."%s"', schemaname, tablename) <> $1),
  (SELECT active AND confirmed_flush_lsn IS NOT NULL FROM pg_replication_slots WHERE slot_name = $3)`;

interface OutboxState {
  readonly exists: Readonly<Record<'table' | 'publication' | 'slot', boolean>>;
  /** Whether the publication has all inserts of the table. */
  readonly isPublished: boolean;
  /** Whether the publication has other tables too. */
  readonly isShared: boolean;
  /** Whether a connector reads the slot. */
  readonly isStreaming: boolean;
}

/** A connection that sets an outbox up, or removes it. The connector creates the slot, so that none keeps WAL without a reader. */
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

  /** Throws if the name of the table or of the publication belongs to something else. */
  async state(): Promise<OutboxState> {
    const [table, publication] = [this.#table.sql, publicationOf(this.#table)];
    const { rows } = await this.#database.query({ sql: STATE, parameters: [table, publication, this.#slot] });
    const [hasTable, hasColumns, isPublished, hasOtherTables, isStreaming] = rows[0] ?? [];
    if (hasColumns === 'f')
      throw new Error(`The table ${table} exists with other columns. Choose another name with --table.`);
    if (isPublished === 'f' && hasOtherTables === 't')
      throw new Error(
        `The publication ${publication} lacks the inserts of ${table}. Drop it, or choose another name with --table.`,
      );
    return {
      exists: { table: hasTable === 't', publication: isPublished !== null, slot: isStreaming !== null },
      isPublished: isPublished === 't',
      isShared: hasOtherTables === 't',
      isStreaming: isStreaming === 't',
    };
  }

  /** Throws if the database cannot have this outbox. */
  async checkCreate(): Promise<OutboxState> {
    await checkWalLevel(this.#database);
    const state = await this.state();
    // DROP TABLE leaves an empty publication behind, which `create` replaces.
    return { ...state, exists: { ...state.exists, publication: state.isPublished } };
  }

  /** Creates the table and the publication unless they exist, both or none. */
  async create(): Promise<void> {
    const database = this.#database;
    await database.begin('write');
    // Several instances of a service may run the command at their start.
    await database.query({ sql: 'SELECT pg_advisory_xact_lock(hashtext($1))', parameters: [this.#slot] });
    const { exists } = await this.checkCreate();
    if (!exists.publication) await this.#dropPublication();
    for (const part of ['table', 'publication'] as const)
      if (!exists[part]) await database.query({ sql: creationSql(this.#table)[part] });
    await database.end('COMMIT');
  }

  /** Throws if the outbox must not be removed, or if this login could not finish that. */
  async checkDrop(): Promise<OutboxState> {
    const state = await this.state();
    if (state.exists.table) await inTransaction(this.#database, 'read', () => this.#checkIsEmpty());
    if (state.exists.slot) {
      // Each managed service grants this right in its own way, so the server is asked. No slot has an empty name.
      await this.#database.query({ sql: "SELECT pg_drop_replication_slot('')" }).catch((cause: unknown) => {
        if (stateOf(cause) === '42501')
          throw new Error(`This user may not drop the slot ${this.#slot}. ${REPLICATION_ADVICE}`, { cause });
        if (stateOf(cause) !== '42704') throw cause;
      });
    }
    return { ...state, exists: { ...state.exists, publication: state.exists.publication && !state.isShared } };
  }

  /** Drops the table and its own publication, both or none. Throws if the table has rows. */
  async dropTable(): Promise<void> {
    const [database, table] = [this.#database, this.#table.sql];
    await database.begin('write');
    const { exists, isShared } = await this.state();
    if (exists.table) {
      // The lock waits for the transactions whose rows are not visible yet.
      await database
        .query({ sql: `SET LOCAL lock_timeout = ${LOCK_WAIT_MS}; LOCK TABLE ${table}` })
        .catch((cause: unknown) => {
          if (stateOf(cause) !== '55P03') throw cause;
          throw new Error(`An open transaction uses ${table}. Stop the services that send events, and try again.`, {
            cause,
          });
        });
      await this.#checkIsEmpty();
      await database.query({ sql: `DROP TABLE ${table}` });
    }
    if (!isShared) await this.#dropPublication();
    await database.end('COMMIT');
  }

  async dropSlot(waitMsMax: number): Promise<void> {
    await dropSlot(this.#database, this.#slot, waitMsMax);
  }

  async #dropPublication(): Promise<void> {
    await this.#database.query({ sql: `DROP PUBLICATION IF EXISTS "${publicationOf(this.#table)}"` });
  }

  async #checkIsEmpty(): Promise<void> {
    const table = this.#table.sql;
    await this.#database.query({ sql: 'SET LOCAL row_security = off' });
    const [count] = (await this.#database.query({ sql: `SELECT count(*) FROM ${table}` })).rows[0] ?? [];
    if (count === '0') return;
    throw new Error(
      `The table ${table} has ${count} unsent ${count === '1' ? 'row' : 'rows'}, so nothing was deleted. npx moldau connect status says why rows wait. To give them up, delete them from the table.`,
    );
  }

  [Symbol.dispose](): void {
    this.#database.close();
  }
}
