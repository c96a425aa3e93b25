/** The settings that change capture needs. On an ordinary connection, which a pool may share, they end with a transaction. */

import pg from 'pg';
import type { Database, Rows, Statement } from '../sql/database.ts';
import { SET_TEXT_FORMS } from '../sql/drivers/postgres.ts';

/** Returns SQL that lifts the timeouts of the application, which would end a snapshot. Old servers lack some of them. */
export function withoutTimeouts(scope: 'transaction' | 'session'): string {
  return `SELECT set_config(name, '0', ${scope === 'transaction'})
    FROM unnest('{statement_timeout,lock_timeout,idle_in_transaction_session_timeout,transaction_timeout}'::text[]) name
    WHERE current_setting(name, true) IS NOT NULL`;
}

/** With `row_security` off, a policy that would hide rows is an error. */
export const SET_LOCAL: string = `SET LOCAL row_security = off; SET LOCAL jit = off; ${SET_TEXT_FORMS}; ${withoutTimeouts('transaction')}`;

/** Runs a statement in a transaction of its own. */
export async function queryAlone(database: Database, statement: Statement): Promise<Rows> {
  await database.query({ sql: `BEGIN; ${SET_LOCAL}` });
  try {
    return await database.query(statement);
  } finally {
    // After an error this rolls back.
    await database.query({ sql: 'COMMIT' });
  }
}

/** Returns the SQLSTATE of an error that the server sent, or else an empty text. */
export function stateOf(error: unknown): string {
  return (error instanceof Error && error.cause instanceof pg.DatabaseError && error.cause.code) || '';
}
