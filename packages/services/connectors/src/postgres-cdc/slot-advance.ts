/** Advances a slot through SQL, between two streams. */

import { setTimeout as sleep } from 'node:timers/promises';
import { RetriableError } from '@moldau/connect';
import { type Database, inTransaction } from '../sql/database.ts';
import { POSTGRES, PostgresDatabase, withoutTimeouts } from '../sql/drivers/postgres.ts';
import { formatLsn } from './position.ts';
import { readSlot, slotLoss } from './slot.ts';
import type { Session } from './start.ts';
import { queryAlone } from './transaction.ts';

/** The longest wait for a slot to change hands. It is PostgreSQL's default of `wal_sender_timeout`. */
const HANDOVER_MS_MAX = 60_000;
/** Time between two looks at a slot whose stream was closed. */
const RELEASE_POLL_MS = 10;
/**
 * The first minor version of each major one whose `pg_replication_slot_advance` is safe. Before, it lets VACUUM remove rows
 * of the catalog that an open transaction needs, and the slot can never be read again.
 */
const FIXED_MINOR_VERSIONS: Readonly<Record<number, number>> = { 13: 21, 14: 18, 15: 13, 16: 9, 17: 5 };
/** Every size of a WAL page is a multiple of this. */
const WAL_PAGE_UNIT_BYTES = 1024n;
/** The size of the header of a segment's first page. Other pages have a shorter one. */
const WAL_LONG_HEADER_BYTES = 40n;

/** Runs `work` while no other task can start a stream of the slot. A slot is free for a moment when SQL advances it. */
export function withSlotLock<T>(database: Database, name: string, work: () => Promise<T>): Promise<T> {
  return inTransaction(database, 'read', async () => {
    // A frozen worker must not keep the lock.
    await database.query({
      sql: `${withoutTimeouts('transaction')}; SET LOCAL idle_in_transaction_session_timeout = ${HANDOVER_MS_MAX};
        SET LOCAL lock_timeout = ${HANDOVER_MS_MAX}`,
    });
    await database.query({
      sql: "SELECT pg_advisory_xact_lock(hashtext('moldau slot'), hashtext($1))",
      parameters: [name],
    });
    return work();
  });
}

/** Advances a slot whose stream has just been closed. `database` is within `withSlotLock`. */
export async function advanceSlot(database: Database, session: Session, lsn: bigint): Promise<void> {
  const name = session.rules.slot;
  const endMs = performance.now() + HANDOVER_MS_MAX;
  let slot = await readSlot(database, name);
  for (; slot?.isActive && performance.now() < endMs; slot = await readSlot(database, name))
    await sleep(RELEASE_POLL_MS);
  const loss = slotLoss(name, slot, lsn);
  // The next start of the task does what `snapshot.mode` says about a loss.
  if (loss !== undefined) throw new RetriableError(loss);
  const { version, minorVersion } = session.system;
  const fixed = FIXED_MINOR_VERSIONS[version] ?? 0;
  if (minorVersion >= fixed) {
    await database.query({ sql: 'SELECT pg_replication_slot_advance($1, $2)', parameters: [name, formatLsn(lsn)] });
    return;
  }
  session.context.warn(
    'advance',
    `PostgreSQL ${version}.${minorVersion} has a bug in pg_replication_slot_advance, so it must decode each change twice. Update it to ${version}.${fixed} or later.`,
  );
  const limit = decodingLimit(lsn);
  if (slot === undefined || slot.lsn >= limit) return;
  // The transaction that has the lock is idle meanwhile.
  const idleMsMax = Math.max(HANDOVER_MS_MAX, session.rules.server.queryTimeoutMs);
  await database.query({ sql: `SET LOCAL idle_in_transaction_session_timeout = ${idleMsMax}` });
  await discardChanges(session, limit);
}

/**
 * Returns a limit with which decoding does not pass `lsn`, the start or the end of a WAL record. Decoding stops at the first
 * record that ends at its limit or later. If a commit starts after a page's header, the record before it ends before that header.
 */
export function decodingLimit(lsn: bigint): bigint {
  const inPage = lsn % WAL_PAGE_UNIT_BYTES;
  return inPage <= WAL_LONG_HEADER_BYTES ? lsn - inPage : lsn;
}

/** Advances the slot by decoding its changes. Each call has its own connection, because pgoutput leaves state in its process. */
async function discardChanges({ context, rules }: Session, limit: bigint): Promise<void> {
  const database = await PostgresDatabase.open(rules.server, {});
  const close = (): void => database.close();
  context.signal.addEventListener('abort', close);
  try {
    context.signal.throwIfAborted();
    await queryAlone(database, {
      sql: "SELECT count(*) FROM pg_logical_slot_get_binary_changes($1, $2, NULL, 'proto_version', '1', 'publication_names', $3)",
      parameters: [rules.slot, formatLsn(limit), POSTGRES.quote(rules.publication.name)],
    });
  } finally {
    context.signal.removeEventListener('abort', close);
    close();
  }
}
