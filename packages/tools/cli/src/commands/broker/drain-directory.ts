/** `broker directories` and `broker drain-directory`. A drain can be repeated after an interruption, and continues. */

import { setTimeout as sleep } from 'node:timers/promises';
import { bytesText, counted } from '@moldau/base';
import type { Admin, LogDirDescription, ReplicaLogDir } from '@moldau/client';
import { DISK_MOVE_RATE } from '@moldau/settings';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { LOOK_INTERVAL_MS } from '../../moves/await-moves.ts';
import { cordonsOf, setCordons } from '../../moves/cordons.ts';
import { MOVES_PER_REQUEST } from '../../moves/directory-moves.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';
import { planDirectoryDrain } from './directory-plan.ts';
import { nameOf } from './replace-directory.ts';

interface Drain {
  readonly context: Context;
  readonly admin: Admin;
  readonly brokerId: number;
  readonly path: string;
}

interface Disks {
  readonly directories: readonly LogDirDescription[];
  readonly replicas: readonly ReplicaLogDir[];
}

/** Lists the data directories of a broker. Moves that have failed are its errors. */
export async function listDirectories(context: Context, brokerId: number): Promise<number> {
  const { directories, replicas } = await describeDisks({ context, admin: await context.admin(), brokerId });
  const items = directories.map((directory) => {
    const own = replicas.filter(({ path }) => path === directory.path);
    return { ...directory, replicas: own.length, leaving: own.filter(({ future }) => future !== undefined).length };
  });
  return await context.show({
    kind: 'DirectoryList',
    items,
    columns: [
      { header: 'PATH', value: nameOf },
      { header: 'REPLICAS', value: (each) => each.replicas, right: true },
      { header: 'LEAVING', value: (each) => each.leaving, right: true },
      { header: 'SIZE', value: (each) => bytesText(each.sizeBytes ?? null), right: true },
      { header: 'FREE', value: (each) => bytesText(each.usableBytes ?? null), right: true },
      { header: 'STATE', value: stateOf },
    ],
    errors: replicas.filter(hasFailed).map((each) => ({ code: 'MOVE_FAILED', message: failureOf(each) })),
  });
}

/** Cordons a data directory, moves its replicas to the others, and waits until the broker can start without it. */
export async function drainDirectory(
  context: Context,
  brokerId: number,
  path: string,
  { rate, cancel = false }: { readonly rate?: number; readonly cancel?: boolean },
): Promise<number> {
  const drain = { context, admin: await context.admin(), brokerId, path };
  const disks = await describeDisks(drain);
  if (cancel) return await cancelDrain(drain, disks);
  sourceOf(drain, disks);
  const moves = planDirectoryDrain(path, disks.directories, disks.replicas);
  await context.show({
    kind: 'DirectoryMoveList',
    items: moves,
    columns: [
      { header: 'TOPIC', value: (each) => each.topic },
      { header: 'PARTITION', value: (each) => each.partition, right: true },
      { header: 'SIZE', value: (each) => bytesText(each.sizeBytes), right: true },
      { header: 'TO', value: (each) => each.path },
    ],
  });
  const totalBytes = moves.reduce((sum, each) => sum + each.sizeBytes, 0);
  const cost = `${counted(moves.length, 'replica')} with ${bytesText(totalBytes)}`;
  if (
    !(await context.mayChange(
      `broker ${brokerId} cordons ${path} and moves ${cost}. No record is lost; --cancel undoes the cordon and the moves that have not ended`,
    ))
  )
    return EXIT.done;
  await setCordons(context, brokerId, [...(await cordonsOf(context, brokerId)), path]);
  if (rate !== undefined) {
    const change = { setting: DISK_MOVE_RATE, value: String(rate) };
    await drain.admin.alterConfigs([{ type: 'broker', name: String(brokerId), ...change }], context.call);
    context.note(`the rate stays in force; to lift it: npx moldau broker config unset ${brokerId} ${DISK_MOVE_RATE}`);
  }
  context.note('the moves go on after Ctrl-C and after a restart of the broker; --cancel ends them');
  await awaitDrained(drain, totalBytes);
  context.note(`${path} is drained: broker ${brokerId} starts without it once it is removed from log.dirs`);
  return EXIT.done;
}

/** Requests each replica's move once, also of those that arrived before the broker knew of the cordon. */
async function awaitDrained(drain: Drain, totalBytes: number): Promise<void> {
  const { context, path } = drain;
  const show = context.progress('replica', { isDrawn: true });
  const asked = new Set<string>();
  for (let busyAtMs = context.io.nowMs(); ; ) {
    const disks = await describeDisks(drain);
    if (sourceOf(drain, disks).drained === true) return;
    const left = disks.replicas.filter((each) => each.path === path);
    if (left.some((each) => !asked.has(keyOf(each)))) {
      const moves = planDirectoryDrain(path, disks.directories, disks.replicas).filter(
        (each) => !asked.has(keyOf(each)),
      );
      await request(drain, moves);
      for (const move of moves) asked.add(keyOf(move));
      busyAtMs = context.io.nowMs();
    } else if (disks.replicas.some(({ future }) => future !== undefined)) busyAtMs = context.io.nowMs();
    else if (left.length > 0 || context.io.nowMs() - busyAtMs > context.call.timeoutMs) throw notDrained(drain, left);
    const leftBytes = left.reduce((sum, each) => sum + each.sizeBytes - (each.future?.copiedBytes ?? 0), 0);
    const text = `${counted(left.length, 'replica')} with ${bytesText(leftBytes)} left`;
    show({ count: asked.size - left.length, share: 1 - leftBytes / Math.max(totalBytes, 1), text });
    // After Ctrl-C the next call throws.
    await sleep(LOOK_INTERVAL_MS);
  }
}

/** Also removes the cordon of a directory that the broker no longer has. */
async function cancelDrain(drain: Drain, disks: Disks): Promise<number> {
  const { context, brokerId, path } = drain;
  const cordons = await cordonsOf(context, brokerId);
  if (!cordons.includes(path)) sourceOf(drain, disks);
  const leaving = disks.replicas.filter((each) => each.path === path && (each.future !== undefined || hasFailed(each)));
  await context.showNothing('DirectoryMoveList');
  const what = `broker ${brokerId} cancels ${counted(leaving.length, 'move')} and removes the cordon of ${path}`;
  if (!(await context.mayChange(`${what}. No record is lost; to undo it, drain again`))) return EXIT.done;
  await setCordons(
    context,
    brokerId,
    cordons.filter((each) => each !== path),
  );
  const { replicas } = await describeDisks(drain);
  await request(
    drain,
    replicas.filter((each) => each.path === path),
  );
  context.note(what);
  return EXIT.done;
}

async function request(
  { context, admin, brokerId }: Drain,
  moves: readonly Pick<ReplicaLogDir, 'topic' | 'partition' | 'path'>[],
): Promise<void> {
  for (let start = 0; start < moves.length; start += MOVES_PER_REQUEST)
    await admin.alterReplicaLogDirs(brokerId, moves.slice(start, start + MOVES_PER_REQUEST), context.call);
}

async function describeDisks({ context, admin, brokerId }: Omit<Drain, 'path'>): Promise<Disks> {
  return {
    directories: await admin.describeLogDirs(brokerId, { ...context.call, withSpace: true }),
    replicas: await admin.describeReplicaLogDirs(brokerId, context.call),
  };
}

/** @throws CliError unless the directory is online */
function sourceOf({ brokerId, path }: Drain, { directories }: Disks): LogDirDescription {
  const source = directories.find((each) => each.path === path);
  if (source === undefined)
    throw usageError(
      `broker ${brokerId} has no data directory ${path}`,
      `it has: ${directories.map(nameOf).join(', ')}`,
    );
  if (source.problem !== '') {
    throw new CliError('KAFKA_STORAGE_ERROR', `${path} is offline: ${source.problem}`, {
      exitCode: EXIT.someFailed,
      hint: `repair it, or give it up with npx moldau broker replace-directory ${brokerId} ${path}`,
    });
  }
  if (source.directoryId !== '') return source;
  throw usageError("Kafka's protocol does not tell when a directory is drained", 'use a gRPC address of the cluster');
}

function notDrained({ brokerId, path }: Drain, left: readonly ReplicaLogDir[]): CliError {
  const first = left.find(hasFailed) ?? left[0];
  const message =
    first === undefined
      ? `${path} has no replicas left, but broker ${brokerId} does not report it as drained`
      : `${path} still has ${counted(left.length, 'replica')}; ${failureOf(first)}`;
  const hint = `see npx moldau broker directories ${brokerId}, then run this command again`;
  return new CliError('MOVE_FAILED', message, { exitCode: EXIT.someFailed, hint });
}

function hasFailed({ moveFailure }: ReplicaLogDir): boolean {
  return moveFailure !== '';
}

function failureOf(replica: ReplicaLogDir): string {
  return `${keyOf(replica)} has not moved: ${replica.moveFailure || 'its move was cancelled'}`;
}

function stateOf({ problem, drained, cordoned }: LogDirDescription): string {
  if (problem !== '') return `offline: ${problem}`;
  if (drained === true) return 'drained';
  return cordoned === true ? 'cordoned' : 'online';
}
