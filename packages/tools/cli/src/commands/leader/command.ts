import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS } from '../../declarations.ts';

/** Adds `moldau leader`. */
export function addLeader(program: CliCommand): void {
  const leader = program.command('leader').description('partition leaders');
  leader
    .command('elect [partitions...]')
    .description('elect the preferred leader (the first replica in the best zone) of TOPIC or TOPIC/PARTITION')
    .option('-f, --file <file>', 'the partitions in a file of kafka-leader-election, or in a plan of reassign')
    .option('--all', 'all partitions of the cluster')
    .option(
      '--unclean',
      'if no in-sync replica is left, elect one that lacks records; these are lost, so it asks first',
    )
    .runs(PREVIEWS, async (context, names: string[], options) =>
      (await import('./leader.ts')).electLeaders(context, names, options),
    );
  leader
    .command('drain <zone>')
    .description(
      'move all leaders out of a zone, and wait for that as long as --timeout says; exit code 3 if some stay',
    )
    .runs(PREVIEWS, async (context, zone: string) => (await import('./drain.ts')).drainZone(context, zone));
  leader
    .command('undrain <zone>')
    .description('let a drained zone lead again')
    .runs(PREVIEWS, async (context, zone: string) => (await import('./drain.ts')).undrainZone(context, zone));
}
