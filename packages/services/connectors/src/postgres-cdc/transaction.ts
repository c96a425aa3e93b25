/** The settings that change capture needs. On an ordinary connection, which a pool may share, they end with a transaction. */

import { RetriableError } from '@moldau/connect';
import pg from 'pg';
import { type Database, inTransaction, type Rows, type Statement } from '../sql/database.ts';
import { SET_TEXT_FORMS, withoutTimeouts } from '../sql/drivers/postgres.ts';

/** With `row_security` off, a policy that would hide rows is an error. */
export const SET_LOCAL: string = `SET LOCAL row_security = off; SET LOCAL jit = off; ${SET_TEXT_FORMS}; ${withoutTimeouts('transaction')}`;

/** Runs a statement in a transaction of its own, with those settings. */
export function queryAlone(database: Database, statement: Statement): Promise<Rows> {
  return inTransaction(database, 'write', () =>
    database.query({ sql: SET_LOCAL }).then(() => database.query(statement)),
  );
}

/** Creates an object that was missing a moment ago. The connection of a task that has just stopped may still create it first. */
export async function createAlone(database: Database, statement: Statement): Promise<Rows> {
  try {
    return await queryAlone(database, statement);
  } catch (error) {
    // The name exists, or a concurrent transaction has put it into the catalog's unique index.
    if (!(error instanceof Error && ['42710', '23505'].includes(stateOf(error)))) throw error;
    throw new RetriableError(`${error.message}. Another connection has just created it.`, { cause: error });
  }
}

/** Returns the SQLSTATE of an error that the server sent, or else an empty text. */
export function stateOf(error: unknown): string {
  return (error instanceof Error && error.cause instanceof pg.DatabaseError && error.cause.code) || '';
}
