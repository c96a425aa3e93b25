/** The replication slot, and whether it and the server continue a stored offset. */

import { setTimeout as sleep } from 'node:timers/promises';
import { RetriableError } from '@moldau/connect';
import type { Database } from '../sql/database.ts';
import { formatLsn, type Progress, parseLsn } from './position.ts';
import type { CaptureRules } from './rules.ts';
import { createAlone, stateOf } from './transaction.ts';

/** Time between two attempts to drop a slot that is in use. */
const DROP_POLL_MS = 100;

export interface System {
  readonly id: string;
  /** Each promotion begins a new one. */
  readonly timeline: number;
  readonly endLsn: bigint;
  /** The major version. */
  readonly version: number;
  readonly minorVersion: number;
  readonly isStandby: boolean;
}

export interface Slot {
  readonly lsn: bigint;
  /** Why the server has given it up. */
  readonly invalidation: string | undefined;
  readonly isActive: boolean;
  /** Whether standbys copy it. Undefined before PostgreSQL 17. */
  readonly isFailover: boolean | undefined;
}

/** Returns the facts of the server. */
export async function readSystem(replication: Database): Promise<System> {
  const row = async (sql: string): Promise<string[]> => ((await replication.query({ sql })).rows[0] ?? []).map(String);
  // In this order a promotion in between cannot give a primary the old timeline.
  const [version, minorVersion, standby] = await row(
    "SELECT n::int / 10000, n::int % 10000, pg_is_in_recovery() FROM current_setting('server_version_num') n",
  );
  if (standby === 't' && Number(version) < 16) throw awaitsPromotion('It cannot decode changes before PostgreSQL 16.');
  const [id = '', timeline, end = ''] = await row('IDENTIFY_SYSTEM');
  return {
    id,
    timeline: Number(timeline),
    endLsn: parseLsn(end),
    version: Number(version),
    minorVersion: Number(minorVersion),
    isStandby: standby === 't',
  };
}

/** Returns a slot, if it exists. */
export async function readSlot(database: Database, name: string): Promise<Slot | undefined> {
  const { rows } = await database.query({
    sql: `SELECT plugin = 'pgoutput' AND database = current_database(), confirmed_flush_lsn, active, newer ->> 'failover',
        pg_is_in_recovery() AND newer @> '{"synced": true}', coalesce(newer ->> 'invalidation_reason',
          CASE WHEN restart_lsn IS NOT NULL AND newer @> '{"conflicting": true}' THEN 'conflict with recovery'
            WHEN wal_status = 'lost' THEN 'wal_removed' END)
      FROM pg_replication_slots s, to_jsonb(s) newer WHERE slot_name = $1`,
    parameters: [name],
  });
  if (rows[0] === undefined) return undefined;
  const [isOurs, lsn, isActive, failover, isCopy, invalidation] = rows[0];
  if (isOurs !== 't') throw new Error(`The slot ${name} has another database or plugin. Choose another slot.name.`);
  if (isCopy === 't') throw awaitsPromotion(`Its slot ${name} is a copy.`);
  if (lsn === null) throw new RetriableError(`Another connection is still creating the slot ${name}.`);
  return {
    lsn: parseLsn(String(lsn)),
    invalidation: invalidation?.toString(),
    isActive: isActive === 't',
    isFailover: failover === null ? undefined : failover === 'true',
  };
}

/** Creates the slot, and returns its position. It waits for the transactions that are open. */
export async function createSlot(
  database: Database,
  { slot, failover }: CaptureRules,
  system: System,
): Promise<bigint> {
  const option = system.version >= 17 && !system.isStandby && failover !== 'false' ? ', failover => true' : '';
  const sql = `SELECT lsn FROM pg_create_logical_replication_slot($1, 'pgoutput'${option})`;
  return parseLsn(String((await createAlone(database, { sql, parameters: [slot] })).rows[0]?.[0]));
}

/** Drops a slot as soon as its reader has left. Returns whether it existed. */
export async function dropSlot(database: Database, name: string, waitMsMax: number): Promise<boolean> {
  const sql = `SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots
    WHERE slot_name = $1 AND database = current_database()`;
  for (const endMs = performance.now() + waitMsMax; ; await sleep(DROP_POLL_MS)) {
    try {
      return (await database.query({ sql, parameters: [name] })).rows.length > 0;
    } catch (error) {
      if (stateOf(error) !== '55006' || performance.now() >= endMs) throw error;
    }
  }
}

/** Returns why a slot lacks changes after a position. A slot behind it is normal after a crash of the server. */
export function slotLoss(name: string, slot: Slot | undefined, lsn: bigint): string | undefined {
  if (slot?.invalidation === 'wal_removed')
    return `The server has removed WAL that the slot ${name} needs: see max_slot_wal_keep_size.`;
  if (slot?.invalidation !== undefined) return `The server has invalidated the slot ${name}: ${slot.invalidation}.`;
  if (slot !== undefined && slot.lsn <= lsn) return undefined;
  const state = slot === undefined ? 'does not exist' : `is at ${formatLsn(slot.lsn)}`;
  return `The replication slot ${name} ${state}, but the connector has delivered changes only up to ${formatLsn(lsn)}.`;
}

/** Returns why a stored offset belongs to another history than that of the server. */
export async function historyLoss(
  replication: Database,
  system: System,
  stored: Progress,
): Promise<string | undefined> {
  const { lsn, changes } = stored.position;
  if (stored.system !== undefined && stored.system !== system.id) {
    return `The stored offset belongs to the PostgreSQL system ${stored.system}, but this is ${system.id}.`;
  }
  const offset = `The stored offset is ${formatLsn(lsn)}`;
  if (stored.timeline !== undefined && stored.timeline !== system.timeline) {
    const history =
      stored.timeline < system.timeline && (await replication.query({ sql: `TIMELINE_HISTORY ${system.timeline}` }));
    // Each line has a timeline and its end.
    const end = history && new RegExp(`^${stored.timeline}\\t(\\S+)`, 'm').exec(String(history.rows[0]?.[1]))?.[1];
    if (!end) return `${offset} on timeline ${stored.timeline}, which this server has not followed.`;
    if (lsn + BigInt(changes > 0) > parseLsn(end)) {
      return `${offset}, but the server was promoted at ${end}. The topics may have changes that it lacks: see synchronized_standby_slots.`;
    }
  }
  if (lsn <= system.endLsn) return undefined;
  return `${offset}, but the WAL of the server ends at ${formatLsn(system.endLsn)}. The server may have been restored from a backup.`;
}

/** Returns the error that stops a task after such a loss. */
export function lossError(loss: string): Error {
  return new Error(
    `${loss} To start again with a snapshot, stop the connector and delete its offsets, or set snapshot.mode=when_needed.`,
  );
}

/** Returns the error of a task that has reached a standby which cannot serve it. */
export function awaitsPromotion(reason: string): RetriableError {
  return new RetriableError(
    `The server is a standby, and the connector waits for its promotion or for the primary. ${reason}`,
  );
}
