import type { Command } from 'commander';
import type { Act } from '../../context.ts';

/** Adds `moldau leader`. */
export function addLeader(program: Command, act: Act): void {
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
    .action((names: string[], options, command: Command) =>
      act(command, async (context) => (await import('./leader.ts')).electLeaders(context, names, options)),
    );
}
