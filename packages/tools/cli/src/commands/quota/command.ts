import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';

/** Adds `moldau quota`. */
export function addQuota(program: CliCommand): void {
  const load = () => import('./quota.ts');
  const quota = program.command('quota').alias('quotas').description('quotas of users, client ids and IP addresses');
  withEntity(quota.command('list'))
    .description('list all quotas, or those whose entity has the given parts')
    .runs(READS, async (context, options) => (await load()).listQuotas(context, options));
  withEntity(quota.command('set <name=value...>'))
    .description(
      'set producer_byte_rate, consumer_byte_rate (such as 10MiB), request_percentage, controller_mutation_rate or connection_creation_rate',
    )
    .runs(PREVIEWS, async (context, texts: string[], options) => (await load()).setQuotas(context, options, texts));
  withEntity(quota.command('unset <names...>'))
    .description('remove quotas')
    .runs(PREVIEWS, async (context, names: string[], options) => (await load()).unsetQuotas(context, options, names));
}

function withEntity(command: CliCommand): CliCommand {
  for (const [flag, field, what] of [
    ['user', 'user', 'user'],
    ['client-id', 'clientId', 'client id'],
    ['ip', 'ip', 'IP address'],
  ] as const) {
    command.option(`--${flag} <name>`, `this ${what}`);
    command.addOption(new Option(`--default-${flag}`, `each ${what} without a quota of its own`).conflicts(field));
  }
  return command;
}
