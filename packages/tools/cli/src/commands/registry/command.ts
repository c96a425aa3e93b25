import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { HTTP_SERVER } from '../../declarations.ts';
import { addHttpFlags } from '../../http/http-flags.ts';
import { integer } from '../../input/option-values.ts';

/** Adds `moldau registry`. */
export function addRegistry(program: CliCommand): void {
  addHttpFlags(program.command('registry').description("serve a schema registry with Confluent's REST API"), 8081)
    .option('--schemas-topic <name>', 'where the schemas are stored; default _schemas')
    .option('-r, --replication-factor <count>', 'of that topic; default: that of the cluster', integer(1))
    .option('--default-compatibility <level>', 'the level where no config has one; default BACKWARD')
    .option(
      '--encoder-topic <name>',
      'has the keys that MOLDAU_REGISTRY_ENCODER_SECRET opens; default _schema_encoders',
    )
    .addOption(
      new Option(
        '--config-inheritance <rule>',
        'which configs apply to a subject; default: nearest after a takeover, else merged',
      ).choices(['merged', 'nearest']),
    )
    .runs(HTTP_SERVER, async (context, options) => (await import('./registry.ts')).runRegistry(context, options));
}
