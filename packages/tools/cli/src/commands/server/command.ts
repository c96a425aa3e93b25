import type { Command } from 'commander';
import type { Act } from '../../context.ts';
import { collect } from '../../input/option-values.ts';

/** Adds `moldau server`. */
export function addServer(program: Command, act: Act): void {
  program
    .command('server')
    .description('run a node as broker, controller or both')
    .option('--config <file>', 'properties file')
    .option('--set <name=value>', 'setting that overrides file and environment; repeatable', collect)
    .option('--shards <number|auto>', 'run that many brokers as one unit, to use more cores; sets broker.shards')
    .action((options, command: Command) =>
      act(command, async (context) => (await import('./server.ts')).serve(context, options)),
    );
}
