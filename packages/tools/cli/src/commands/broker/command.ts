import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { bytesPerSecond } from '../../input/byte-rate.ts';
import { rateOption, WAIT_HELP } from '../../input/move-options.ts';
import { collect, integer } from '../../input/option-values.ts';
import { addConfig } from '../config/command.ts';

const UNIT_HELP = 'also all other shards of the same unit';

/** Adds `moldau broker`. */
export function addBroker(program: CliCommand): void {
  const broker = program.command('broker').alias('brokers').description('brokers');
  broker
    .command('list')
    .description('list all brokers')
    .runs(READS, async (context) => (await import('./list-brokers.ts')).listBrokers(context));
  broker
    .command('may-stop')
    .argument('<id>', 'node id of a broker or a controller; a shard stands for its whole unit', integer(0))
    .description('ask the controllers whether a node may stop now; a yes reserves the stop; exit code 3: no')
    .option('--wait', 'ask until the response is yes, for as long as --timeout says')
    .runs(PREVIEWS, async (context, id: number, options: { wait?: boolean }) =>
      (await import('./may-stop.ts')).mayStop(context, id, options),
    );
  broker
    .command('drain')
    .argument('<id...>', 'broker ids', brokerIds)
    .option('--unit', UNIT_HELP)
    .description(
      'move all replicas off a broker: shows the plan, then asks; new topics may still be placed on it unless it is cordoned',
    )
    .option('--wait', WAIT_HELP)
    .addOption(rateOption())
    .runs(PREVIEWS, async (context, ids: number[], options) =>
      (await import('./empty-broker.ts')).drainBrokers(context, ids, options),
    );
  broker
    .command('remove')
    .argument('<id...>', 'broker ids', brokerIds)
    .option('--unit', UNIT_HELP)
    .description('cordon and empty a broker, and unregister it once it is stopped; exit code 3 if it still runs')
    .addOption(rateOption())
    .runs(PREVIEWS, async (context, ids: number[], options) =>
      (await import('./empty-broker.ts')).removeBrokers(context, ids, options),
    );
  broker
    .command('directories')
    .argument('<id>', 'broker id', integer(0))
    .description('list the data directories of a broker or its whole unit, and the moves between them that have failed')
    .runs(READS, async (context, id: number) => (await import('./drain-directory.ts')).listDirectories(context, id));
  broker
    .command('drain-directory')
    .argument('<id>', 'broker id', integer(0))
    .argument('<directory>', 'path, as shown by broker directories; it includes the folders of shards in it')
    .description('cordon a data directory and move its replicas to the other ones: shows the plan, asks, then waits')
    .option('--rate <bytes>', 'bytes per second that the broker copies, such as 50MiB', bytesPerSecond)
    .addOption(new Option('--cancel', 'end the moves and remove the cordon').conflicts('rate'))
    .runs(PREVIEWS, async (context, id: number, directory: string, options) =>
      (await import('./drain-directory.ts')).drainDirectory(context, id, directory, options),
    );
  broker
    .command('replace-directory')
    .argument('<id>', 'broker id', integer(0))
    .argument('<directory>', 'path or directory id, as shown by cluster health')
    .description(
      'give up an offline or hanging data directory for good and recreate its replicas; shows which records are lost, then asks',
    )
    .option('--stopped', 'for a broker that cannot start: run on its machine, as its user, with its settings')
    .addOption(new Option('--config <file>', 'properties file of the stopped broker').implies({ stopped: true }))
    .addOption(
      new Option('--set <name=value>', 'setting of the stopped broker; repeatable')
        .argParser(collect)
        .implies({ stopped: true }),
    )
    .runs({ ...PREVIEWS, localWith: 'stopped' }, async (context, id: number, directory: string, options) =>
      options.stopped === true
        ? (await import('./replace-while-stopped.ts')).replaceWhileStopped(context, id, directory, options)
        : (await import('./replace-directory.ts')).replaceDirectory(context, id, directory),
    );
  addConfig(broker, 'broker');
}

function brokerIds(text: string, earlier: readonly number[] = []): number[] {
  return [...earlier, integer(0)(text)];
}
