import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS } from '../../declarations.ts';

/** Adds `moldau leader`. */
export function addLeader(program: CliCommand): void {
  program
    .command('leader')
    .description('partition leaders')
    .command('elect [partitions...]')
    .description('elect the preferred leader (the first replica) of TOPIC or TOPIC/PARTITION')
    .option('-f, --file <file>', 'the partitions in a file of kafka-leader-election, or in a plan of reassign')
    .option('--all', 'all partitions of the cluster')
    .option(
      '--unclean',
      'if no in-sync replica is left, elect one that lacks records; these are lost, so it asks first',
    )
    .runs(PREVIEWS, async (context, names: string[], options) =>
      (await import('./leader.ts')).electLeaders(context, names, options),
    );
}
