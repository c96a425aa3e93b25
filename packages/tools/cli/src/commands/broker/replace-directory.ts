import { counted, durationText } from '@moldau/base';
import type { LogDirDescription, PartitionDescription } from '@moldau/client';
import { brokersText, DISK_HANG_MS } from '@moldau/metadata';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';
import { directoryOf, type Shard, shardIsDown, shardsOnDisk } from './unit-disks.ts';

interface GivenUp {
  readonly topic: string;
  readonly partition: number;
  /** `none`: no other broker has a copy that could become leader. */
  readonly otherCopies: 'in sync' | 'eligible' | 'none';
}

/**
 * Gives up an offline or hanging data directory for good, with such folders of other shards in it. Shows the replicas in it
 * first, and which records will be lost.
 */
export async function replaceDirectory(context: Context, brokerId: number, directory: string): Promise<number> {
  const admin = await context.admin();
  const own = await admin.describeLogDirs(brokerId, context.call);
  const named = own.find(({ directoryId }) => directoryId === directory);
  const name = named === undefined ? directory : nameOf(named);
  const shards = await shardsOnDisk(context, brokerId, name);
  const offline: (LogDirDescription & { readonly shard: Shard })[] = [];
  for (const shard of shards.filter(({ isFenced }) => !isFenced)) {
    const all = shard.brokerId === brokerId ? own : await admin.describeLogDirs(shard.brokerId, context.call);
    offline.push(...all.filter((each) => each.problem !== '' || hangs(each)).map((each) => ({ ...each, shard })));
  }
  const found = offline.filter((each) => each.directoryId === directory || each.path === directoryOf(each.shard, name));
  const brokerIds = [...new Set(found.map(({ shard }) => shard.brokerId))];
  if (found.length === 0) {
    const names = offline.map(nameOf).join(', ');
    throw usageError(
      `there is no offline data directory ${directory} on broker ${brokerId}, nor has it stalled for ${durationText(DISK_HANG_MS)}`,
      names === '' ? 'see npx moldau cluster health' : `its offline or hanging directories are: ${names}`,
    );
  }
  // The metadata still counts on the replicas of a disk that hangs.
  const hanging = new Set<string>();
  for (const { shard, path } of found.filter(hangs))
    for (const replica of await admin.describeReplicaLogDirs(shard.brokerId, context.call))
      if (replica.path === path) hanging.add(keyOf(replica));
  const topics = await admin.describeTopics([], context.call);
  const waiting = topics.flatMap(({ name, partitions }) =>
    partitions
      .filter(
        ({ partition, offlineReplicas }) =>
          hanging.has(keyOf({ topic: name, partition })) || offlineReplicas.some((id) => brokerIds.includes(id)),
      )
      .map((each): GivenUp => ({ topic: name, partition: each.partition, otherCopies: otherCopies(each, brokerIds) })),
  );
  await context.show({
    kind: 'OfflineReplicaList',
    items: waiting,
    columns: [
      { header: 'TOPIC', value: (each) => each.topic },
      { header: 'PARTITION', value: (each) => each.partition, right: true },
      { header: 'OTHER-COPIES', value: (each) => each.otherCopies },
    ],
  });
  if (context.options.dryRun === true) {
    context.note('nothing was changed: --dry-run');
    return EXIT.done;
  }
  const hasOthers = offline.length > found.length;
  await context.confirm(`${questionOf(name, brokerIds, waiting, hasOthers)}. This cannot be undone`);
  for (const shard of shards.filter((each) => brokerIds.includes(each.brokerId))) {
    const isById = named !== undefined && shard.brokerId === brokerId;
    await admin.replaceLogDir(shard.brokerId, isById ? directory : directoryOf(shard, name), context.call);
    context.note(`broker ${shard.brokerId} recreates its replicas`);
  }
  if (found.some(hangs))
    context.note(
      `${name} stays unused until the broker's next start: before that, replace its disk or remove it from log.dirs`,
    );
  const down = shards.find(({ isFenced }) => isFenced);
  if (down !== undefined) throw shardIsDown(down);
  return EXIT.done;
}

function questionOf(
  name: string,
  brokerIds: readonly number[],
  waiting: readonly GivenUp[],
  hasOthers: boolean,
): string {
  const only = waiting.filter((each) => each.otherCopies === 'none').map((each) => `${each.topic}/${each.partition}`);
  const which = hasOthers ? 'its replicas among these' : counted(waiting.length, 'replica');
  const base = `${brokerIds.length > 1 ? 'the unit of ' : ''}${brokersText(brokerIds)} gives up ${name} for good and recreates ${which}`;
  if (only.length === 0) return base;
  return `${base}; the records of ${only.join(', ')} are LOST, because no other broker has a copy`;
}

function otherCopies(
  { leaderId, isr, elr, offlineReplicas }: PartitionDescription,
  losingIds: readonly number[],
): GivenUp['otherCopies'] {
  const stays = (id: number): boolean => !offlineReplicas.includes(id) && !losingIds.includes(id);
  if (leaderId >= 0 && isr.some(stays)) return 'in sync';
  return elr.some(stays) ? 'eligible' : 'none';
}

export function hangs({ stalledMs = 0 }: LogDirDescription): boolean {
  return stalledMs >= DISK_HANG_MS;
}

/** Returns an empty text for a directory whose disk answers. */
export function stallOf({ stalledMs }: LogDirDescription): string {
  return stalledMs === undefined ? '' : `stalled for ${durationText(stalledMs)}`;
}

/** Path of the directory, or its id if the path is unknown. */
export function nameOf({ path, directoryId }: LogDirDescription): string {
  return path === '' ? directoryId : path;
}
