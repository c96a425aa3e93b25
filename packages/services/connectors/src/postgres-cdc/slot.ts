import { RetriableError } from '@moldau/connect';
import type { Database } from '../sql/database.ts';
import { formatLsn, type Progress, parseLsn } from './position.ts';

const START_AGAIN =
  'To start again with a snapshot, stop the connector, delete its offsets, and drop the slot if it exists.';

/** Returns the position of a slot, and creates it if it is missing. Only a connector without an offset may do that. */
export async function ensureSlot(database: Database, slot: string): Promise<bigint> {
  const lsn = await confirmedLsn(database, slot);
  if (lsn !== undefined) return lsn;
  const sql = "SELECT lsn FROM pg_create_logical_replication_slot($1, 'pgoutput')";
  return parseLsn(String((await database.query({ sql, parameters: [slot] })).rows[0]?.[0]));
}

/** Throws unless the slot still has everything after the position. A slot behind it is normal after a crash of the server. */
export async function checkSlot(database: Database, slot: string, { position }: Progress): Promise<void> {
  const lsn = await confirmedLsn(database, slot);
  if (lsn !== undefined && lsn <= position.lsn) return;
  const state = lsn === undefined ? 'does not exist' : `is at ${formatLsn(lsn)}`;
  throw new Error(
    `The replication slot ${slot} ${state}, but the connector has delivered changes only up to ${formatLsn(position.lsn)}. ` +
      `The changes after that cannot be read. ${START_AGAIN}`,
  );
}

/** Returns the system identifier of the server. Throws if the stored offset belongs to another history. */
export async function checkSystem(replication: Database, stored: Progress | undefined): Promise<string> {
  const [system, , end] = ((await replication.query({ sql: 'IDENTIFY_SYSTEM' })).rows[0] ?? []).map(String);
  if (stored === undefined) return String(system);
  if (stored.system !== undefined && stored.system !== system) {
    throw new Error(
      `The stored offset belongs to the PostgreSQL system ${stored.system}, but this is ${system}. ${START_AGAIN}`,
    );
  }
  if (stored.position.lsn > parseLsn(String(end))) {
    throw new Error(
      `The stored offset is ${formatLsn(stored.position.lsn)}, but the WAL of the server ends at ${end}. ` +
        `The server may have been restored from a backup. ${START_AGAIN}`,
    );
  }
  return String(system);
}

async function confirmedLsn(database: Database, slot: string): Promise<bigint | undefined> {
  const { rows } = await database.query({
    sql: `SELECT plugin = 'pgoutput' AND database = current_database(), wal_status, confirmed_flush_lsn
      FROM pg_replication_slots WHERE slot_name = $1`,
    parameters: [slot],
  });
  if (rows[0] === undefined) return undefined;
  const [isOurs, status, lsn] = rows[0];
  if (isOurs !== 't') throw new Error(`The slot ${slot} has another database or plugin. Choose another slot.name.`);
  if (status === 'lost') {
    throw new Error(
      `The server has removed WAL that the slot ${slot} needs: see max_slot_wal_keep_size. ${START_AGAIN}`,
    );
  }
  if (lsn === null) throw new RetriableError(`Another connection is still creating the slot ${slot}.`);
  return parseLsn(String(lsn));
}
