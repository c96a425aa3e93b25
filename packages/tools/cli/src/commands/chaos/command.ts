import type { CliCommand } from '../../cli-command.ts';
import { local, READS, refuses } from '../../declarations.ts';
import { integer, nonEmpty } from '../../input/option-values.ts';

/** Adds `moldau chaos`. */
export function addChaos(program: CliCommand): void {
  const load = () => import('./chaos.ts');
  const chaos = program
    .command('chaos')
    .description('inject faults into real processes under load, and check the results');
  chaos
    .command('list')
    .description('list the built-in scenarios')
    .runs(local(READS), async (context) => (await load()).listScenarios(context));
  chaos
    .command('run <scenario>')
    .description(
      'run a scenario from the list or a file on a new cluster (with -b or --profile on that one), then check the history; exit code 1: a guarantee was broken, or a required goal missed',
    )
    .option('--cycles <count>', 'number of times the faults are repeated', integer(1))
    .option(
      '--duration <time>',
      'after the cycles, go on with the faults until the run has lasted this long, such as 10m',
    )
    .option('--every <time>', 'least time from the start of one fault to that of the next, such as 20s')
    .option('--upgrade-from <folder>', 'the installation on which a scenario with an upgrade begins', nonEmpty)
    .option('--out <directory>', 'directory for the history and the report; default: a new one in .moldau/chaos')
    .option('--compose <project>', 'with -b or --profile: cause the faults in the containers of this Compose project')
    .option('--kubernetes <namespace/release>', 'with -b or --profile: cause the faults in the pods of this release')
    .option('--kube-context <name>', 'context of kubectl for --kubernetes')
    .runs(
      { ...refuses('it sends records and causes faults'), ignores: ['verbose', 'timeout'] },
      async (context, name: string, options) => (await load()).runScenario(context, name, options),
    );
  chaos
    .command('check <file>')
    .description('check the history of an earlier run again')
    .runs(local(refuses('it writes the report again')), async (context, file: string) =>
      (await load()).checkRun(context, file),
    );
}
