import { setTimeout as sleep } from 'node:timers/promises';
import { exponentialBackoffMs } from '@moldau/base';
import type { OutboxTable } from '@moldau/client/parts';
import { RetriableError, type SourceContext } from '@moldau/connect';
import pg from 'pg';
import { SET_LOCAL, stateOf } from '../postgres-cdc/transaction.ts';
import type { Database, Rows } from '../sql/database.ts';
import { EVENT_COLUMNS, eventOf, type OutboxEvent } from './outbox-event.ts';

/** Time between two looks at a transaction whose commit is in the WAL, but is not visible yet. */
const VISIBILITY_POLL = { msMin: 1, msMax: 500 };
/** A longer wait for the database is a warning in the status of the task. */
const QUIET_WAIT_MS = 2000;
/** The server keeps waiting for a lock after its client has given up, so each retry would use up another connection. */
const LOCK_WAIT_MS = 30_000;
/** SQLSTATE: the table, its schema or a right is missing, as in the middle of a migration. */
const UNAVAILABLE = /^(42P01|3F000|42501)$/;

/** Reads and deletes the rows of an outbox. */
export class OutboxRows {
  readonly #context: SourceContext<unknown>;
  readonly #database: Database;
  readonly #table: OutboxTable;

  constructor(context: SourceContext<unknown>, database: Database, table: OutboxTable) {
    this.#context = context;
    this.#database = database;
    this.#table = table;
  }

  /** Returns those of the rows that the table has, in the given order. `txId` names a commit that may not be visible yet. */
  async read(wanted: readonly { readonly id: string; readonly txId?: number | null }[]): Promise<OutboxEvent[]> {
    if (wanted.length === 0) return [];
    const ids = [...new Set(wanted.map(({ id }) => id))];
    const select = () => this.#query(`SELECT ${EVENT_COLUMNS}`, arrayOf(ids));
    let { rows } = await select();
    const txIds = [...new Set(wanted.flatMap(({ txId }) => txId ?? []))];
    if (rows.length < ids.length && txIds.length > 0) {
      await this.#warnIfSlow(this.#untilVisible(txIds));
      ({ rows } = await select());
    }
    const byId = new Map(rows.map(eventOf).map((event) => [event.id, event]));
    return ids.flatMap((id) => byId.get(id) ?? []);
  }

  /** @param ids from {@link arrayOf} */
  async delete(ids: string): Promise<void> {
    await this.#query('DELETE', ids);
  }

  /** The stream has a commit before other sessions see it: for a moment, or until a synchronous standby has answered. */
  async #untilVisible(txIds: readonly number[]): Promise<void> {
    const context = this.#context;
    const statement = {
      sql: 'SELECT FROM pg_locks WHERE transactionid = ANY ($1::xid[])',
      parameters: [arrayOf(txIds)],
    };
    for (let looks = 1; (await this.#database.query(statement)).rows.length > 0; looks++) {
      context.setNote('The task waits for a commit in the database, which may wait for a synchronous standby.');
      await sleep(exponentialBackoffMs(VISIBILITY_POLL, looks), undefined, { signal: context.signal });
    }
    context.setNote(undefined);
  }

  #query(action: string, ids: string): Promise<Rows> {
    const table = this.#table.sql;
    // The statements of one query are a transaction, and cost one round trip.
    const statements = [
      'SET TRANSACTION ISOLATION LEVEL READ COMMITTED',
      SET_LOCAL,
      // The next offset forgets deleted rows, so a crash must not bring them back.
      'SET LOCAL synchronous_commit = on',
      `SET LOCAL lock_timeout = ${LOCK_WAIT_MS}`,
      `${action} FROM ${table} WHERE id = ANY (${pg.escapeLiteral(ids)}::uuid[])`,
    ];
    const transaction = this.#database.query({ sql: statements.join('; ') });
    return this.#warnIfSlow(transaction).catch((cause: Error) => {
      if (!UNAVAILABLE.test(stateOf(cause))) throw cause;
      throw new RetriableError(`${cause.message}. The task waits until it can SELECT and DELETE in ${table}.`, {
        cause,
      });
    });
  }

  #warnIfSlow<T>(wait: Promise<T>): Promise<T> {
    const text = `No events are published, because the task waits for the database. Look for a missing synchronous standby in pg_stat_replication, and for a lock on ${this.#table.sql} in pg_locks.`;
    const timer = setTimeout(() => this.#context.warn('database', text), QUIET_WAIT_MS);
    return wait.finally(() => {
      clearTimeout(timer);
      this.#context.warn('database', undefined);
    });
  }
}

/** Returns PostgreSQL's text of an array whose elements need no quotes. */
export function arrayOf(ids: readonly (string | number)[]): string {
  return `{${ids.join()}}`;
}
