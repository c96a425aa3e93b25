/** `broker directories` and `broker drain-directory`. A drain can be repeated after an interruption, and continues. */

import { setTimeout as sleep } from 'node:timers/promises';
import { bytesText, counted } from '@moldau/base';
import type { Admin, LogDirDescription, ReplicaLogDir } from '@moldau/client';
import { brokersText } from '@moldau/metadata';
import { DISK_MOVE_RATE } from '@moldau/settings';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { LOOK_INTERVAL_MS } from '../../moves/await-moves.ts';
import { cordonsOf, setCordons } from '../../moves/cordons.ts';
import { MOVES_PER_REQUEST } from '../../moves/directory-moves.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';
import { planDirectoryDrain, type SharedRoom } from './directory-plan.ts';
import { hangs, nameOf, stallOf } from './replace-directory.ts';
import { directoryOf, isShardFolder, shardIsDown, shardsOnDisk } from './unit-disks.ts';

/** The drain of one broker's directory. */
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

/** Lists the data directories of a broker and of the other shards of its unit. Moves that have failed are its errors. */
export async function listDirectories(context: Context, named: number): Promise<number> {
  const admin = await context.admin();
  const shards = await shardsOnDisk(context, named);
  const running = shards.filter(({ isFenced }) => !isFenced);
  const described = await Promise.all(
    running.map(async ({ brokerId }) => ({ brokerId, ...(await describeDisks({ context, admin, brokerId })) })),
  );
  const items = described.flatMap(({ brokerId, directories, replicas }) =>
    directories.map((directory) => {
      const own = replicas.filter(({ path }) => path === directory.path);
      const leaving = own.filter(({ future }) => future !== undefined).length;
      return { ...directory, brokerId, replicas: own.length, leaving };
    }),
  );
  const failed = described.flatMap(({ brokerId, replicas }) =>
    replicas.filter(hasFailed).map((each) => ({
      code: 'MOVE_FAILED',
      message: failureOf(each),
      hint: `request the move again, or forget it with npx moldau broker drain-directory ${brokerId} ${each.path} --cancel`,
    })),
  );
  const down = shards.filter(({ isFenced }) => isFenced).map(shardIsDown);
  return await context.show({
    kind: 'DirectoryList',
    items,
    columns: [
      { header: 'PATH', value: nameOf },
      { header: 'REPLICAS', value: (each) => each.replicas, right: true },
      { header: 'LEAVING', value: (each) => each.leaving, right: true },
      { header: 'SIZE', value: (each) => bytesText(each.sizeBytes ?? null), right: true },
      { header: 'FREE', value: (each) => bytesText(each.usableBytes ?? null), right: true },
      { header: 'STATE', value: (each) => stallOf(each) || stateOf(each) },
    ],
    errors: [...failed, ...down.map(({ code, message, hint }) => ({ code, message, hint }))],
  });
}

/**
 * Cordons a data directory, moves its replicas to the others, and waits until the broker can start without it. In a unit
 * it does so for each shard that has a folder in the directory.
 */
export async function drainDirectory(
  context: Context,
  brokerId: number,
  path: string,
  { rate, cancel = false }: { readonly rate?: number; readonly cancel?: boolean },
): Promise<number> {
  const admin = await context.admin();
  const drains: (Drain & Disks)[] = [];
  for (const shard of await shardsOnDisk(context, brokerId, path)) {
    if (shard.isFenced) throw shardIsDown(shard);
    const drain = { context, admin, brokerId: shard.brokerId, path: directoryOf(shard, path) };
    drains.push({ ...drain, ...(await describeDisks(drain)) });
  }
  const who =
    drains.length > 1 ? `the unit of ${brokersText(drains.map((each) => each.brokerId))}` : `broker ${brokerId}`;
  if (cancel) return await cancelDrains(context, drains, { who, path });
  for (const drain of drains) {
    sourceOf(drain, drain);
    rejectHang(drain, drain);
  }
  const room: SharedRoom = { shardCount: drains.length, rooms: new Map() };
  const moves = drains.flatMap((each) => planDirectoryDrain(each.path, each.directories, each.replicas, room));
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
      `${who} cordons ${path} and moves ${cost}. No record is lost; --cancel undoes the cordon and the moves that have not ended`,
    ))
  )
    return EXIT.done;
  for (const drain of drains) await cordon(drain, rate);
  context.note('the moves go on after Ctrl-C and after a restart of the broker; --cancel ends them');
  if (drains.length > 1) context.note('the shards move one after the other: after Ctrl-C, run this command again');
  // Each shard then plans with the space that the earlier ones have left, and the rate is that of the whole disk.
  for (const drain of drains) await awaitDrained(drain);
  if (isShardFolder(brokerId, path))
    context.warn(
      `only the folder of broker ${brokerId} is drained; before you remove the disk, drain its path in log.dirs`,
    );
  else context.note(`${path} is drained: ${who} starts without it once it is removed from log.dirs`);
  return EXIT.done;
}

async function cordon({ context, admin, brokerId, path }: Drain, rate: number | undefined): Promise<void> {
  await setCordons(context, brokerId, [...(await cordonsOf(context, brokerId)), path]);
  if (rate === undefined) return;
  const change = { setting: DISK_MOVE_RATE, value: String(rate) };
  await admin.alterConfigs([{ type: 'broker', name: String(brokerId), ...change }], context.call);
  context.note(`the rate stays in force; to lift it: npx moldau broker config unset ${brokerId} ${DISK_MOVE_RATE}`);
}

/** Requests each replica's move once, also of those that arrived before the broker knew of the cordon. */
async function awaitDrained(drain: Drain & Disks): Promise<void> {
  const { context, path } = drain;
  const totalBytes = drain.replicas.reduce((sum, each) => sum + (each.path === path ? each.sizeBytes : 0), 0);
  const show = context.progress('replica', { isDrawn: true });
  const asked = new Set<string>();
  for (let busyAtMs = context.io.nowMs(); ; ) {
    const disks = await describeDisks(drain);
    if (sourceOf(drain, disks).drained === true) return;
    rejectHang(drain, disks);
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
async function cancelDrains(
  context: Context,
  drains: readonly (Drain & Disks)[],
  named: { readonly who: string; readonly path: string },
): Promise<number> {
  const cordons = await Promise.all(drains.map(({ brokerId }) => cordonsOf(context, brokerId)));
  if (!drains.some(({ path }, index) => cordons[index]?.includes(path)))
    for (const drain of drains) sourceOf(drain, drain);
  const leaving = drains.flatMap(({ replicas, path }) =>
    replicas.filter((each) => each.path === path && (each.future !== undefined || hasFailed(each))),
  );
  await context.showNothing('DirectoryMoveList');
  const what = `${named.who} cancels ${counted(leaving.length, 'move')} and removes the cordon of ${named.path}`;
  if (!(await context.mayChange(`${what}. No record is lost; to undo it, drain again`))) return EXIT.done;
  for (const [index, drain] of drains.entries()) {
    await setCordons(context, drain.brokerId, cordons[index]?.filter((each) => each !== drain.path) ?? []);
    const staying = (await describeDisks(drain)).replicas.filter((each) => each.path === drain.path);
    await request(drain, staying);
  }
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

/** A move needs both of its disks, and keeps all later moves of the broker waiting. */
function rejectHang({ brokerId }: Drain, { directories }: Disks): void {
  const hanging = directories.find(hangs);
  if (hanging === undefined) return;
  throw new CliError(
    'KAFKA_STORAGE_ERROR',
    `${hanging.path} has ${stallOf(hanging)}, so no replica can move from or to it`,
    {
      exitCode: EXIT.someFailed,
      hint: `run this command again when its disk answers, or give it up with npx moldau broker replace-directory ${brokerId} ${hanging.path}`,
    },
  );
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
