/** Writes one row of an outbox through the driver of the user. All parameters are text or null, which every driver takes. */

import { base64Encode } from '@moldau/base';
import type { RecordData } from '@moldau/records';
import { MoldauError } from '../../core/base/errors.ts';
import type { OutboxTable } from './outbox-table.ts';

/**
 * An open transaction of PostgreSQL: a client of `pg` after BEGIN, another object with such a `query`, or a function that
 * takes a statement like the tag of a template and runs it in the transaction.
 */
export type SqlTransaction =
  | {
      query(text: string, values: (string | null)[]): PromiseLike<unknown>;
      /** A `pg.Pool` has this, and is no transaction. Pass the client from `pool.connect()`. */
      readonly idleCount?: never;
    }
  | ((strings: TemplateStringsArray, ...values: (string | null)[]) => PromiseLike<unknown>);

export interface OutboxEvent extends RecordData {
  readonly topic: string;
  readonly partition: number | undefined;
  readonly timestamp: number | undefined;
}

/**
 * Marks the error of an INSERT outside a transaction. PostgreSQL's error has it in capitals. The statement, which some
 * ORMs quote in every error, has it in lower case.
 */
const NO_TRANSACTION = 'moldau_outbox_needs_a_transaction';
/** Most errors that are searched along `cause`. An ORM wraps the driver's error in its own. */
const CAUSES_MAX = 4;

/** @throws MoldauError INVALID_ARGUMENT */
export function checkTransaction(transaction: SqlTransaction): void {
  // A transaction of Knex is a function too, but it takes the name of a table.
  if (typeof transaction === 'function' && 'queryBuilder' in transaction)
    throw invalid("a function that runs SQL; for Knex: (strings, ...values) => trx.raw(strings.join('?'), values)");
  if (typeof transaction === 'function') return;
  if (typeof transaction?.query !== 'function')
    throw invalid('a client of pg, or a function that runs SQL, such as (...query) => tx.$executeRaw(...query)');
  if (transaction.idleCount !== undefined)
    throw invalid(
      'the client from pool.connect() on which you ran BEGIN, not the pool: a rollback would not undo the event',
    );
}

/**
 * Inserts the row of an event. The INSERT fails unless it sees a setting that the statement before it made for one
 * transaction. So it commits nothing by itself: not on a pool, not without BEGIN, and not after a ROLLBACK that
 * overtook it.
 *
 * @throws MoldauError INVALID_ARGUMENT; the error of the driver
 */
export async function insertEvent(transaction: SqlTransaction, table: OutboxTable, event: OutboxEvent): Promise<void> {
  const { topic, partition, timestamp, key, value } = event;
  const headers = JSON.stringify(event.headers.map((header) => [header.name, base64Of(header.value)]));
  const insert = `INSERT INTO ${table.sql} (id, topic, partition, timestamp_ms, key, value, headers) VALUES (
    CASE current_setting('moldau.outbox', true) WHEN 'on' THEN gen_random_uuid()::text ELSE upper('${NO_TRANSACTION}') END::uuid,
    ?::text, ?::text::int, ?::text::bigint, decode(?::text, 'base64'), decode(?::text, 'base64'), ?::text::jsonb)`;
  const values = [
    topic,
    partition?.toString() ?? null,
    timestamp?.toString() ?? null,
    base64Of(key),
    base64Of(value),
    headers,
  ];
  await run(transaction, "SET LOCAL moldau.outbox = 'on'", []);
  await run(transaction, insert, values).catch((error: unknown) => {
    throw explained(error, table);
  });
}

/** @param sql has a `?` for each value */
async function run(transaction: SqlTransaction, sql: string, values: (string | null)[]): Promise<void> {
  const strings = sql.split('?');
  const result =
    typeof transaction === 'function'
      ? transaction(Object.assign(strings, { raw: [...strings] }), ...values)
      : transaction.query(
          strings.reduce((text, next, at) => `${text}$${at}${next}`),
          values,
        );
  // A query that is built and never run would lose the event.
  if (typeof result?.then !== 'function') throw invalid('a function that runs the SQL and returns its promise');
  await result;
}

function explained(error: unknown, table: OutboxTable): unknown {
  for (let depth = 0, each = error; depth < CAUSES_MAX && each instanceof Error; depth++, each = each.cause) {
    if (each.message.includes(NO_TRANSACTION.toUpperCase()))
      return invalid('an open transaction, and this connection has none: await the call between BEGIN and COMMIT');
    // Prisma has the SQLSTATE only in its message.
    if (('code' in each && each.code === '42P01') || each.message.includes('`42P01`'))
      return invalid(`the table ${table.sql}: create it with npx moldau outbox create`);
  }
  return error;
}

function base64Of(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : base64Encode(bytes);
}

function invalid(needed: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', `the outbox needs ${needed}`);
}
