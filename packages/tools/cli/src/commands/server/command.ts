import type { CliCommand } from '../../cli-command.ts';
import { OF_CALLS, refuses } from '../../declarations.ts';
import { collect } from '../../input/option-values.ts';

/** Adds `moldau server`. */
export function addServer(program: CliCommand): void {
  program
    .command('server')
    .description('run a node as broker, controller or both')
    .option('--config <file>', 'properties file')
    .option('--set <name=value>', 'setting that overrides file and environment; repeatable', collect)
    .option('--shards <number|auto>', 'run that many brokers as one unit, to use more cores; sets broker.shards')
    .runs({ ...refuses('it starts a node'), ignores: [...OF_CALLS, 'quiet'] }, async (context, options) =>
      (await import('./server.ts')).serve(context, options),
    );
}
