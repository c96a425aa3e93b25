/**
 * Moves the rows of an outbox to their topics, one batch at a time. Change capture tells which rows are new, and in
 * which order. The table tells whether a row still waits, and what it contains.
 *
 * 1. Read the rows from the table.
 * 2. Commit their records in the cluster, together with an offset that lists their ids.
 * 3. Delete the rows.
 *
 * A task first repeats step 3 for the stored offset. So step 1 never finds a row that is published, even if a snapshot
 * after the loss of the slot names it again.
 *
 * A row that its own transaction deletes would exist only in the WAL: it would be lost with the slot, and could not be
 * corrected. Polling alone would not see the order of commits. A row has the finished bytes of its record, so that no
 * converter can change them. Brokers refuse a job with an id in a transaction, so it is sent before step 2, and its id
 * drops a repetition. Such jobs take a commit each if they have the same key.
 */

import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { exponentialBackoffMs } from '@moldau/base';
import type { OutboxTable } from '@moldau/client/parts';
import type { SourceBatch, SourceContext } from '@moldau/connect';
import { z } from 'zod';
import { SET_LOCAL } from '../postgres-cdc/transaction.ts';
import { type Cell, type Database, inTransaction, type Rows, type Statement } from '../sql/database.ts';
import { type OutboxEvent, roundsOf } from './rounds.ts';

/** Time between two looks at a transaction whose commit is in the WAL, but is not visible yet. */
const VISIBILITY_POLL = { msMin: 20, msMax: 500 };
/** A longer wait for the database is a warning in the status of the task. */
const QUIET_WAIT_MS = 2000;
/** The server keeps waiting for a lock after its client has given up, so each retry would use up another connection. */
const LOCK_WAIT_MS = 30_000;

const INSERT = z.object({
  after: z.object({ position: z.coerce.bigint(), id: z.string() }),
  source: z.object({ txId: z.number().nullable() }),
});
/** The offset of a batch. It has ids and not positions, because a restored database uses positions again. */
const PUBLISHED = z.object({ ids: z.string() });
const HEADERS = z.array(z.tuple([z.string(), z.base64().nullable()]));

type Insert = z.infer<typeof INSERT>;

interface Relay {
  readonly context: SourceContext<unknown>;
  readonly database: Database;
  readonly table: OutboxTable;
}

/** @param changes the batches of change capture for the table */
export async function* relay(parts: Relay, changes: AsyncIterable<SourceBatch>): AsyncIterable<SourceBatch> {
  const { context, table } = parts;
  const partition = { published: `${table.schema}.${table.name}` };
  // Without an offset this still shows a missing right, before anything is published.
  await deleteRows(parts, PUBLISHED.parse(context.offset(partition) ?? { ids: arrayOf([]) }).ids);
  const deletions = new EventEmitter();
  for await (const batch of changes) {
    const inserts = batch.records.map(({ value }) => INSERT.parse(value));
    const rounds = inserts.length === 0 ? [] : roundsOf(await readEvents(parts, inserts));
    if (rounds.length === 0) yield { ...batch, records: [] };
    for (const [at, { events, hasJobIds }] of rounds.entries()) {
      const isLast = at === rounds.length - 1;
      const ids = arrayOf(events.map(({ id }) => id));
      let isDeleted = false;
      yield {
        records: events,
        hasJobIds,
        offsets: [...(isLast ? (batch.offsets ?? []) : []), { partition, offset: { ids } }],
        async onCommitted() {
          if (isLast) await batch.onCommitted?.();
          await deleteRows(parts, ids);
          isDeleted = true;
          deletions.emit('done');
        },
      };
      if (!isDeleted) await once(deletions, 'done', { signal: context.signal });
    }
  }
}

async function readEvents(parts: Relay, inserts: readonly Insert[]): Promise<OutboxEvent[]> {
  const { context, table } = parts;
  const sql = `SELECT position, topic, partition, timestamp_ms, encode(key, 'base64'), encode(value, 'base64'), headers
    FROM ${table.sql} WHERE id = ANY ($1::uuid[])`;
  const parameters = [arrayOf(inserts.map(({ after }) => after.id))];
  const read = async () => (await queryTable(parts, { sql, parameters })).rows;
  let rows = await read();
  if (rows.length < inserts.length) {
    await warnIfSlow(parts, untilVisible(parts, inserts));
    rows = await read();
  }
  const byPosition = new Map(rows.map((row) => [row[0], row]));
  return inserts.flatMap(({ after: { position, id } }) => {
    const row = byPosition.get(String(position));
    if (row !== undefined) return { ...recordOf(row), id };
    context.warn(
      'deleted',
      `The event at position ${position} was left out, because ${table.sql} no longer has it. Somebody has deleted it, or it was published before a restart.`,
    );
    return [];
  });
}

/** The stream has a commit before other sessions see it: for a moment, or until a synchronous standby has answered. */
async function untilVisible({ context, database }: Relay, inserts: readonly Insert[]): Promise<void> {
  const ids = new Set(inserts.flatMap(({ source }) => source.txId ?? []));
  const statement = {
    sql: 'SELECT FROM pg_locks WHERE transactionid = ANY ($1::xid[])',
    parameters: [arrayOf([...ids])],
  };
  for (let looks = 1; (await database.query(statement)).rows.length > 0; looks++) {
    context.setNote('The task waits for a commit in the database, which may wait for a synchronous standby.');
    await sleep(exponentialBackoffMs(VISIBILITY_POLL, looks), undefined, { signal: context.signal });
  }
  context.setNote(undefined);
}

function recordOf([position, topic, partition, timestamp, key, value, headers]: readonly Cell[]): Omit<
  OutboxEvent,
  'id'
> {
  const pairs = HEADERS.safeParse(JSON.parse(String(headers))).data;
  if (pairs === undefined)
    throw new Error(
      `The headers at position ${position} are no list of [NAME, BASE64]. Update or delete that row, and restart the connector.`,
    );
  return {
    topic: String(topic),
    partition: partition === null ? undefined : Number(partition),
    timestamp: timestamp === null ? undefined : Number(timestamp),
    key: bytesOf(key),
    value: bytesOf(value),
    headers: pairs.map(([name, text]) => ({ name, value: bytesOf(text) })),
  };
}

function bytesOf(base64: Cell | undefined): Buffer | null {
  return typeof base64 === 'string' ? Buffer.from(base64, 'base64') : null;
}

async function deleteRows(parts: Relay, ids: string): Promise<void> {
  await queryTable(parts, { sql: `DELETE FROM ${parts.table.sql} WHERE id = ANY ($1::uuid[])`, parameters: [ids] });
}

function queryTable(parts: Relay, statement: Statement): Promise<Rows> {
  const { database } = parts;
  const transaction = inTransaction(database, 'write', async () => {
    // The next offset forgets deleted rows, so a crash must not bring them back.
    await database.query({
      sql: `${SET_LOCAL}; SET LOCAL synchronous_commit = on; SET LOCAL lock_timeout = ${LOCK_WAIT_MS}`,
    });
    return database.query(statement);
  });
  return warnIfSlow(parts, transaction);
}

function warnIfSlow<T>({ context, table }: Relay, wait: Promise<T>): Promise<T> {
  const text = `No events are published, because the task waits for the database. Look for a missing synchronous standby in pg_stat_replication, and for a lock on ${table.sql} in pg_locks.`;
  const timer = setTimeout(() => context.warn('database', text), QUIET_WAIT_MS);
  return wait.finally(() => {
    clearTimeout(timer);
    context.warn('database', undefined);
  });
}

/** Returns PostgreSQL's text of an array whose elements need no quotes. */
function arrayOf(ids: readonly (string | number)[]): string {
  return `{${ids.join()}}`;
}
