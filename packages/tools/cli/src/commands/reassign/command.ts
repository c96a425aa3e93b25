import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { rateOption, WAIT_HELP } from '../../input/move-options.ts';
import { integer, integers } from '../../input/option-values.ts';

/** Adds `moldau reassign`. */
export function addReassign(program: CliCommand): void {
  const load = () => import('./reassign.ts');
  const noun = program.command('reassign').description('move replicas to other brokers');
  noun
    .command('apply [partitions...]')
    .description(
      'move the replicas of TOPIC or TOPIC/PARTITION, by default evenly over all brokers; shows the plan, then asks',
    )
    .option('-f, --file <file>', 'a plan of kafka-reassign-partitions, or its file of topics to move')
    .option('--brokers <ids>', 'allowed brokers, such as 1,2,4; default: all that are running', integers)
    .option('-r, --replication-factor <count>', 'default: unchanged', integer(1))
    .option('--replicas <ids>', 'replicas of each partition, the preferred leader first', integers)
    .option('--wait', WAIT_HELP)
    .addOption(rateOption())
    .runs(PREVIEWS, async (context, names: string[], options) => (await load()).reassign(context, names, options));
  noun
    .command('status [topics...]')
    .description('show reassignments in progress, of these topics or of all, with the bytes and the time left')
    .option('--wait', WAIT_HELP)
    .runs(READS, async (context, names: string[], options: { wait?: boolean }) =>
      (await load()).reassignStatus(context, names, options),
    );
  noun
    .command('cancel [partitions...]')
    .description('cancel reassignments of TOPIC or TOPIC/PARTITION; the original replicas stay')
    .option('-f, --file <file>', 'cancel those of a plan of kafka-reassign-partitions')
    .option('--all', 'cancel all reassignments in progress')
    .runs(PREVIEWS, async (context, names: string[], options) =>
      (await load()).cancelReassignments(context, names, options),
    );
}
