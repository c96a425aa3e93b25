import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { HTTP_SERVER } from '../../declarations.ts';
import { addHttpFlags } from '../../http/http-flags.ts';

/** Adds `moldau gateway`. */
export function addGateway(program: CliCommand): void {
  addHttpFlags(program.command('gateway'), 8082)
    .description('serve records, groups and administration over HTTP until this process is stopped')
    .option('--registry <url>', 'schema registry, for records with a schema; it gets the login of each caller')
    .option('--registry-ca <file>', 'authorities of its certificate; default: the public ones')
    .option('--consumer-idle <duration>', 'time without a request after which a consumer leaves its group; default 60s')
    .addOption(
      new Option(
        '--v3-encoding <name>',
        "how the v3 route reads data with a schema; confluent is the REST Proxy's way",
      ).choices(['readable', 'confluent']),
    )
    .runs(HTTP_SERVER, async (context, options) => (await import('./gateway.ts')).runGateway(context, options));
}
