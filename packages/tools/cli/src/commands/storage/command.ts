import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';

/** Adds `moldau storage`. */
export function addStorage(program: CliCommand): void {
  const storage = program.command('storage').description('the bucket of tiered topics');
  storage
    .command('status [topics...]')
    .description('show how much of each tiered topic is in the bucket and on the disks')
    .option('--partitions', 'show each partition with its offsets')
    .runs(READS, async (context, names: string[], options) =>
      (await import('./status.ts')).showStorage(context, names, options),
    );
  storage
    .command('adopt <partitions...>')
    .description(
      "continue TOPIC or TOPIC/PARTITION from the bucket's copy; a log that differs is lost, so it asks first",
    )
    .runs(PREVIEWS, async (context, names: string[], _options) => (await import('./adopt.ts')).adopt(context, names));
  storage
    .command('reset')
    .description('begin anew in the bucket; records that are only there are lost, so it asks first')
    .option('--force', 'also if older records that only some replicas have may be lost')
    .runs(PREVIEWS, async (context, options) => (await import('./reset.ts')).reset(context, options));
}
