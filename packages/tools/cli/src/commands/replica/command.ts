import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { integer } from '../../input/option-values.ts';

/** Adds `moldau replica`. */
export function addReplica(program: CliCommand): void {
  const replica = program
    .command('replica')
    .alias('replicas')
    .description('compare and repair the replicas of partitions, and handle stray ones');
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
  replica
    .command('strays')
    .argument('[broker]', 'the id of the broker; default: all', integer(0))
    .description('list the replicas that a broker has set aside, and keeps because they may be last copies')
    .runs(READS, async (context, brokerId: number | undefined) =>
      (await import('./strays.ts')).listStrays(context, brokerId),
    );
  replica
    .command('discard')
    .argument('<broker>', 'the id of the broker', integer(0))
    .argument('[paths...]', 'as replica strays shows them')
    .description('delete stray replicas for good; shows them, then asks')
    .option('--all', 'all stray replicas of the broker')
    .runs(PREVIEWS, async (context, brokerId: number, paths: string[], options: { all?: boolean }) =>
      (await import('./strays.ts')).discardStrays(context, brokerId, paths, options),
    );
}
