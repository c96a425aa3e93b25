import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { integer } from '../../input/option-values.ts';

/** Adds `moldau replica`. */
export function addReplica(program: CliCommand): void {
  const replica = program
    .command('replica')
    .alias('replicas')
    .description('compare and repair the replicas of partitions');
  replica
    .command('compare [partitions...]')
    .description(
      'compare what read_committed gives on each replica of TOPIC or TOPIC/PARTITION; exit code 3: different, 4: unknown',
    )
    .option('--all', 'all topics that you may describe, including the internal ones')
    .runs(READS, async (context, names: string[], options) =>
      (await import('./compare.ts')).compareReplicas(context, names, options),
    );
  replica
    .command('repair')
    .argument('<partition>', 'TOPIC/PARTITION')
    .description(
      'replace the replicas that differ from a chosen one: shows the differences, asks, copies, and compares again',
    )
    .requiredOption('--from <id>', 'the broker whose replica is right; it becomes the leader', integer(0))
    .option('--allow-write-pause', 'also if too few replicas stay in sync for writes during a copy')
    .runs(PREVIEWS, async (context, name: string, options) =>
      (await import('./repair.ts')).repairReplicas(context, name, options),
    );
}
