/** Moves of replicas to the data directories that a plan names in `log_dirs`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { getOrCreate } from '@moldau/base';
import type { ReplicaLogDir, ReplicaLogDirMove } from '@moldau/client';
import { EXIT, usageError } from '../cli-error.ts';
import { type Context, itemErrors } from '../context.ts';
import { keyOf } from '../partitions/partition-arguments.ts';
import type { ReplicaDirectory } from '../partitions/plan-file.ts';
import { LOOK_INTERVAL_MS } from './await-moves.ts';

/** Moves in one request, so that it stays far below the size limit of a message. */
export const MOVES_PER_REQUEST = 1_000;

/** By broker id. */
export type DirectoryMoves = ReadonlyMap<number, readonly ReplicaLogDirMove[]>;

/**
 * Returns the replicas that are not in their directories yet. A broker with one directory has no choice, so a plan from
 * other machines runs there too.
 *
 * @throws CliError for a path that a broker with several directories does not have, and for a broker that is not running
 */
export async function planDirectories(context: Context, wanted: readonly ReplicaDirectory[]): Promise<DirectoryMoves> {
  if (wanted.length === 0) return new Map();
  const admin = await context.admin();
  const { brokers } = await admin.describeCluster(context.call);
  const byBroker = new Map<number, ReplicaLogDirMove[]>();
  for (const { brokerId, ...move } of wanted) getOrCreate(byBroker, brokerId, () => []).push(move);
  const planned = new Map<number, readonly ReplicaLogDirMove[]>();
  const hint = 'write "any" in log_dirs to leave the choice to the broker';
  for (const [brokerId, moves] of byBroker) {
    if (brokers.some((each) => each.brokerId === brokerId && each.fenced))
      throw usageError(`the plan names data directories of broker ${brokerId}, which is not running`, hint);
    const paths = (await admin.describeLogDirs(brokerId, context.call)).map(({ path }) => path);
    const unknown = moves.find(({ path }) => !paths.includes(path));
    if (unknown !== undefined) {
      const problem = `broker ${brokerId} has no data directory ${unknown.path}, but only ${paths.join(', ')}`;
      if (paths.length > 1) throw usageError(problem, hint);
      context.warn(`${problem}, which is used instead`);
    }
    if (paths.length === 1) continue;
    const replicas = await replicasOf(context, brokerId);
    const left = moves.filter((move) => restingPathOf(replicas.get(keyOf(move))) !== move.path);
    if (left.length > 0) planned.set(brokerId, left);
  }
  return planned;
}

/** Starts the moves. A broker that lacks a replica creates it in its directory when the reassignment brings it. */
export async function startDirectoryMoves(context: Context, planned: DirectoryMoves): Promise<number> {
  const admin = await context.admin();
  let exitCode: number = EXIT.done;
  for (const [brokerId, moves] of planned) {
    for (let start = 0; start < moves.length; start += MOVES_PER_REQUEST) {
      try {
        await admin.alterReplicaLogDirs(brokerId, moves.slice(start, start + MOVES_PER_REQUEST), context.call);
      } catch (error) {
        const partial = itemErrors(error);
        if (partial === undefined) throw error;
        for (const each of partial.errors.filter(({ code }) => code !== 'REPLICA_NOT_AVAILABLE')) {
          context.tellError({ ...each, message: `on broker ${brokerId}: ${each.message}` });
          exitCode = EXIT.someFailed;
        }
      }
    }
  }
  return exitCode;
}

/** Waits for the end of the moves, and reports the replicas that are then elsewhere. */
export async function awaitDirectoryMoves(context: Context, planned: DirectoryMoves): Promise<number> {
  let exitCode: number = EXIT.done;
  for (const [brokerId, moves] of planned) {
    let replicas = await replicasOf(context, brokerId);
    while (moves.some((move) => replicas.get(keyOf(move))?.future !== undefined)) {
      // After Ctrl-C the next call throws.
      await sleep(LOOK_INTERVAL_MS);
      replicas = await replicasOf(context, brokerId);
    }
    for (const move of moves) {
      const replica = replicas.get(keyOf(move));
      if (replica?.path === move.path) continue;
      const message = `${keyOf(move)} is not in ${move.path} of broker ${brokerId}: ${replica?.moveFailure || 'it has not moved'}`;
      context.tellError({ code: 'MOVE_FAILED', message, hint: 'run this command again' });
      exitCode = EXIT.someFailed;
    }
  }
  return exitCode;
}

async function replicasOf(context: Context, brokerId: number): Promise<ReadonlyMap<string, ReplicaLogDir>> {
  const replicas = await (await context.admin()).describeReplicaLogDirs(brokerId, context.call);
  return new Map(replicas.map((each) => [keyOf(each), each]));
}

/** A replica that is moving counts as nowhere, so that its move is requested again and waited for. */
function restingPathOf(replica: ReplicaLogDir | undefined): string | undefined {
  return replica?.future === undefined ? replica?.path : undefined;
}
