import { counted } from '@moldau/base';
import type { LogDirDescription, PartitionDescription } from '@moldau/client';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';

interface GivenUp {
  readonly topic: string;
  readonly partition: number;
  /** `none`: no other broker has a copy that could become leader. */
  readonly otherCopies: 'in sync' | 'eligible' | 'none';
}

/** Gives up an offline data directory for good. Shows the replicas in it first, and which records will be lost. */
export async function replaceDirectory(context: Context, brokerId: number, directory: string): Promise<number> {
  const admin = await context.admin();
  const offline = (await admin.describeLogDirs(brokerId, context.call)).filter(({ problem }) => problem !== '');
  const found = offline.find(({ directoryId, path }) => path === directory || directoryId === directory);
  if (found === undefined) {
    const names = offline.map(nameOf).join(', ');
    throw usageError(
      `there is no offline data directory ${directory} on broker ${brokerId}`,
      names === '' ? 'see npx moldau cluster health' : `its offline directories are: ${names}`,
    );
  }
  const topics = await admin.describeTopics([], context.call);
  const waiting = topics.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ offlineReplicas }) => offlineReplicas.includes(brokerId))
      .map((each): GivenUp => ({ topic: name, partition: each.partition, otherCopies: otherCopies(each) })),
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
  await context.confirm(`${questionOf(nameOf(found), brokerId, waiting, offline.length)}. This cannot be undone`);
  await admin.replaceLogDir(brokerId, directory, context.call);
  context.note(`broker ${brokerId} recreates its replicas`);
  return EXIT.done;
}

function questionOf(name: string, brokerId: number, waiting: readonly GivenUp[], offlineCount: number): string {
  const only = waiting.filter((each) => each.otherCopies === 'none').map((each) => `${each.topic}/${each.partition}`);
  const which = offlineCount > 1 ? 'its replicas among these' : counted(waiting.length, 'replica');
  const base = `broker ${brokerId} gives up ${name} for good and recreates ${which}`;
  if (only.length === 0) return base;
  return `${base}; the records of ${only.join(', ')} are LOST, because no other broker has a copy`;
}

function otherCopies({ leaderId, elr, offlineReplicas }: PartitionDescription): GivenUp['otherCopies'] {
  if (leaderId >= 0) return 'in sync';
  return elr.some((id) => !offlineReplicas.includes(id)) ? 'eligible' : 'none';
}

/** Path of the directory, or its id if the path is unknown. */
export function nameOf({ path, directoryId }: LogDirDescription): string {
  return path === '' ? directoryId : path;
}
