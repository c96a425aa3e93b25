import type { Command } from 'commander';
import type { Context } from './context.ts';
import { addHttpFlags } from './http-flags.ts';

type Act = (command: Command, work: (context: Context) => Promise<number>) => Promise<void>;

/** Adds `moldau gateway`. */
export function addGateway(program: Command, act: Act): void {
  addHttpFlags(program.command('gateway'), 8082)
    .description('serve records, groups and administration over HTTP until this process is stopped')
    .option('--registry <url>', 'schema registry, for records with a schema; it gets the login of each caller')
    .option('--registry-ca <file>', 'authorities of its certificate; default: the public ones')
    .option('--consumer-idle <duration>', 'time without a request after which a consumer leaves its group; default 60s')
    .action((options, command: Command) =>
      act(command, async (context) => (await import('./commands/gateway.ts')).runGateway(context, options)),
    );
}
