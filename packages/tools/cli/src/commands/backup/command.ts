import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { nonEmpty } from '../../input/option-values.ts';
import { TIME_HELP } from '../../input/time.ts';

const PARTIAL_POINT = 'exit with 0 even if the point has left out topics that you have not excluded';

/** Adds `moldau backup`. */
export function addBackup(program: CliCommand): void {
  const points = () => import('./points.ts');
  const backup = program.command('backup').alias('backups').description('restore points of the cluster in its bucket');
  backup
    .command('list')
    .description('list the restore points')
    .option('--all', 'also those of the other clusters in the bucket')
    .runs(READS, async (context, options) => (await points()).listPoints(context, options));
  backup
    .command('create')
    .description('make a restore point now, such as before a deployment')
    .option('--partial', PARTIAL_POINT)
    .runs(PREVIEWS, async (context, options) => (await points()).createPoint(context, options));
  backup
    .command('delete')
    .description('delete restore points, and the records that only they keep; it asks first')
    .argument('[points...]', 'their ids, from backup list')
    .option('--before <time>', `all points from before this time: -1d for a day ago; ${TIME_HELP}`)
    .runs(PREVIEWS, async (context, pointIds: string[], options) =>
      (await import('./delete.ts')).deletePoints(context, pointIds, options),
    );
  backup
    .command('verify')
    .description('read and check every byte of a restore point')
    .argument('[point]', 'default: the newest', nonEmpty)
    .option('--store <id>', 'the folder of another cluster, from backup list --all', nonEmpty)
    .option('--partial', PARTIAL_POINT)
    .runs(READS, async (context, pointId: string | undefined, { store, ...flags }: { store?: string }) =>
      (await points()).verifyPoint(context, { pointId, storeId: store }, flags),
    );
  backup
    .command('restore')
    .description("fill this empty cluster from another's restore point, and wait until it serves")
    .argument('[point]', 'default: the newest', nonEmpty)
    .option(
      '--store <id>',
      'the cluster folder; needed if several clusters have points, and no point is named',
      nonEmpty,
    )
    .option('--partial', 'accept a point that has left out topics; they come back empty')
    .option('--accept-losses', 'exit with 0 even if records of the point are damaged, and do not check a large point')
    .option('--ignore-acls', 'restore a point with ACLs although this cluster has no authorizer')
    .runs(PREVIEWS, async (context, pointId: string | undefined, { store, ...flags }: { store?: string }) =>
      (await import('./restore.ts')).restore(context, { pointId, storeId: store }, flags),
    );
  backup
    .command('retire')
    .argument(
      '<store>',
      'the cluster folder, from backup list --all; write -- before an id that begins with a hyphen',
      nonEmpty,
    )
    .description('give up the points of a cluster that is gone, and free its space; it asks first')
    .option('--force', 'also if that cluster has written recently')
    .runs(PREVIEWS, async (context, storeId: string, options) =>
      (await import('./retire.ts')).retire(context, storeId, options),
    );
}
