/** Where a task starts: at its offset, or at a new slot. */

import { RetriableError } from '@moldau/connect';
import type { Database } from '../sql/database.ts';
import { POSTGRES } from '../sql/drivers/postgres.ts';
import { type Progress, progressOf } from './position.ts';
import type { CaptureRules, Context } from './rules.ts';
import {
  awaitsPromotion,
  createSlot,
  dropSlot,
  historyLoss,
  lossError,
  readSlot,
  readSystem,
  type Slot,
  type System,
  slotLoss,
} from './slot.ts';
import type { TableWatch } from './table-watch.ts';

/** What one run of the task works with. */
export interface Session {
  readonly context: Context;
  readonly rules: CaptureRules;
  readonly database: Database;
  readonly replication: Database;
  readonly system: System;
  readonly watch: TableWatch;
}

export const WAITS_FOR_DATABASE =
  'The task waits for the transactions that are open in the database: see pg_stat_activity.';

/** Returns the stored offset, or undefined if the task must begin anew. Throws if changes after it are lost. */
export async function storedProgress({
  context,
  rules,
  database,
  replication,
  system,
}: Session): Promise<Progress | undefined> {
  const offset = context.offset({ server: rules.topicPrefix });
  if (offset === undefined) return undefined;
  const stored = progressOf(offset);
  const slot = await readSlot(database, rules.slot);
  let loss = await historyLoss(replication, system, stored);
  if (rules.snapshot !== 'initial_only') loss ??= slotLoss(rules.slot, slot, stored.position.lsn);
  if (loss === undefined) return stored;
  if (system.isStandby && slot?.invalidation === undefined && stored.system === system.id) throw awaitsPromotion(loss);
  if (rules.snapshot !== 'when_needed') throw lossError(loss);
  context.warn('loss', `${loss} The connector took a new snapshot. Rows that were deleted meanwhile have no events.`);
  return undefined;
}

/** Prepares the publication and the slot of a task that begins anew. */
export async function firstProgress({
  context,
  rules,
  database,
  replication,
  system,
  watch,
}: Session): Promise<Pick<Progress, 'position' | 'cursor'>> {
  const cursor = rules.snapshot === 'no_data' ? undefined : { table: 0 };
  const at = (lsn: bigint) => ({ position: { lsn, changes: 0 }, cursor });
  const slot = await readSlot(database, rules.slot);
  if (rules.snapshot !== 'initial_only') checkIsFree(rules, slot);
  context.setNote(WAITS_FOR_DATABASE);
  const isPublicationNew = await watch.begin();
  if (rules.snapshot === 'initial_only') return at(system.endLsn);
  if (slot?.invalidation !== undefined) await dropSlot(database, rules.slot, 0);
  if (slot === undefined || slot.invalidation !== undefined) return at(await createSlot(database, rules, system));
  if (cursor === undefined && !isPublicationNew) return at(slot.lsn);
  // The server cannot decode what is older than the publication, and a snapshot does not need it.
  return at((await readSystem(replication)).endLsn);
}

/** Gives a slot that exists the `slot.failover` of the settings. */
export async function applyFailover({ context, rules, database, replication, system }: Session): Promise<void> {
  if (rules.failover === 'auto') return;
  const slot = await readSlot(database, rules.slot);
  if (String(slot?.isFailover ?? false) === rules.failover) return;
  if (slot?.isFailover === undefined || system.isStandby) {
    return context.warn('failover', 'slot.failover has no effect: it needs a primary of PostgreSQL 17 or newer.');
  }
  checkIsFree(rules, slot);
  await replication.query({ sql: `ALTER_REPLICATION_SLOT ${POSTGRES.quote(rules.slot)} (FAILOVER ${rules.failover})` });
}

function checkIsFree(rules: CaptureRules, slot: Slot | undefined): void {
  if (slot?.isActive)
    throw new RetriableError(`Another connection uses the slot ${rules.slot}. Each connector needs its own.`);
}
