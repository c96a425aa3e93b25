import type { ConfigTarget } from '@moldau/client';
import type { CliCommand, Parsed } from '../../cli-command.ts';
import type { Context } from '../../context.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { allowInternal, type InternalOptions } from '../../input/allow-internal.ts';

/** Adds `config get|set|unset` to a noun. Only the settings of the cluster take no name. */
export function addConfig(noun: CliCommand, type: ConfigTarget['type']): void {
  const load = () => import('./config.ts');
  const config = noun
    .command('config')
    .description(type === 'cluster' ? 'default settings of the cluster' : `settings of a ${type}`);
  const target = type === 'cluster' ? '' : type === 'broker' ? '<id> ' : `<${type}> `;
  const action =
    (
      work: (
        context: Context,
        target: ConfigTarget,
        rest: readonly string[],
        flags: InternalOptions & { readonly force?: boolean },
      ) => Promise<number>,
    ) =>
    (context: Context, ...parsed: Parsed): Promise<number> => {
      const command: CliCommand = parsed.at(-1);
      const [name = '', ...rest] = type === 'cluster' ? ['', ...command.args] : command.args;
      return work(context, { type, name }, rest, command.opts());
    };
  config
    .command(`get ${target}[settings...]`)
    .description('show values and their sources')
    .runs(
      READS,
      action(async (context, of, wanted) => (await load()).getConfig(context, of, wanted)),
    );
  const set = config
    .command(`set ${target}<name=value...>`)
    .description('change settings; either all changes apply or none')
    .runs(
      PREVIEWS,
      action(async (context, of, texts, flags) => {
        const { uniqueSettings } = await import('../../input/settings.ts');
        return (await load()).changeConfig(context, of, uniqueSettings(texts), flags);
      }),
    );
  const unset = config
    .command(`unset ${target}<settings...>`)
    .description('reset settings to their defaults')
    .runs(
      PREVIEWS,
      action(async (context, of, names, flags) => {
        const changes = names.map((each) => [each, undefined] as const);
        return (await load()).changeConfig(context, of, changes, flags);
      }),
    );
  if (type !== 'topic') return;
  for (const command of [set, unset])
    command
      .option('--force', 'turn tiering off even if older records that only some replicas have may be lost')
      .addOption(allowInternal());
}
