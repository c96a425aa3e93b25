import { setTimeout as delay } from 'node:timers/promises';
import type { Logger } from '@moldau/base';
import { type NodeDisk, runningDeadline } from '@moldau/host';
import type { NodeConfig } from './node-config.ts';
import { removeNodeInfo } from './node-file.ts';
import type { OpenNode } from './open-node.ts';
import type { StopReason } from './stop-request.ts';

/**
 * When the supervisor is gone, all nodes notice it at the same time. The controllers then run a little longer, so that
 * the brokers can hand over their leadership and stop cleanly.
 */
const ORPHANED_CONTROLLER_MS = 1_000;
/**
 * Share of the time limit after which the controller of a combined node stops waiting for its broker. The broker has
 * handed over by then, and the controller must do so too.
 */
const BROKER_SHARE = 0.8;
const NODE_FILE_MS_MAX = 2_000;
const ADMIN_CLOSE_MS_MAX = 500;
/** A disk is named as the cause of a slow stop if one operation has taken this long. */
const HANG_MS_MIN = 1_000;
const HANG_POLL_MS = 200;
/** A stop waits for a start at most this many times its time limit: not all that can hang goes through the disk's port. */
const START_TIMEOUTS_MAX = 5;

interface Stopping {
  readonly config: NodeConfig;
  readonly disk: NodeDisk;
  readonly logger: Logger;
}

/** Closes a node within `controlled.shutdown.timeout.ms`. Returns whether that succeeded without a loss, and logs why not. */
export async function closeInTime(stopping: Stopping, open: OpenNode, reason: StopReason): Promise<boolean> {
  const { config } = stopping;
  const timeoutMs = config.settings.integer('controlled.shutdown.timeout.ms');
  const alone = reason === 'supervisor gone' && !config.roles.has('broker');
  const roles = [...open.roles];
  const impatient = Promise.withResolvers<void>();
  const patience = runningDeadline(timeoutMs * BROKER_SHARE, () => impatient.resolve());
  const closing = (async () => {
    if (alone) await delay(ORPHANED_CONTROLLER_MS);
    await open.close(impatient.promise);
  })();
  const isClosed = await endsWithin(timeoutMs, closing).finally(() => patience.cancel());
  if (!isClosed) explain(stopping, 'clean stop timed out: the next start recovers');
  // The broker has abandoned this disk, but an ordinary exit would wait for it.
  const hangs = isClosed && stopping.disk.hanging(HANG_MS_MIN).length > 0;
  if (hangs) explain(stopping, 'stopped without a disk that hangs: the process may remain until the disk answers');
  if (!isClosed) await freeAdminPort(open);
  const isRemoved = await endsWithin(NODE_FILE_MS_MAX, removeNodeInfo(config.nodeDir));
  if (!isRemoved)
    stopping.logger.error('node.json cannot be removed: its disk does not answer', { path: config.nodeDir });
  return isClosed && !hangs && isRemoved && !roles.some(({ hasLostRecords }) => hasLostRecords);
}

/** The kernel may keep a process whose disk hangs, and its open ports with it. */
export async function freeAdminPort(open: OpenNode): Promise<void> {
  await endsWithin(ADMIN_CLOSE_MS_MAX, open.closeAdmin());
}

/**
 * Waits for the start of a node. A stop waits for it too, because a recovery would otherwise begin again, but not for a
 * disk that hangs. Returns false if the start was given up.
 */
export async function startsUnlessHanging(
  stopping: Stopping,
  starting: Promise<void>,
  stopRequested: Promise<unknown>,
): Promise<boolean> {
  const timeoutMs = Math.max(HANG_MS_MIN, stopping.config.settings.integer('controlled.shutdown.timeout.ms'));
  const started = starting.then(() => true);
  if (await Promise.race([started, stopRequested.then(() => false)])) return true;
  for (let waitedMs = 0; waitedMs < START_TIMEOUTS_MAX * timeoutMs; waitedMs += HANG_POLL_MS) {
    if (await Promise.race([started, delay(HANG_POLL_MS, false)])) return true;
    if (stopping.disk.hanging(timeoutMs).length > 0) break;
  }
  explain(stopping, 'stopped during the start: the next start recovers');
  return false;
}

function explain({ disk, logger }: Stopping, event: string): void {
  for (const hanging of disk.hanging(HANG_MS_MIN)) logger.error('a disk does not answer', { ...hanging });
  logger.error(event);
}

/** Giving up early would leave an overloaded node with more work, so only time in which it could run counts. */
async function endsWithin(durationMs: number, work: Promise<void>): Promise<boolean> {
  const tooLate = Promise.withResolvers<boolean>();
  const deadline = runningDeadline(durationMs, () => tooLate.resolve(false));
  return await Promise.race([work.then(() => true), tooLate.promise]).finally(() => deadline.cancel());
}
