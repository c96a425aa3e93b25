import type { ConfigTarget } from '@moldau/client';
import type { Command } from 'commander';
import type { Act, Context } from '../../context.ts';

/** Adds `config get|set|unset` to a noun. Only the settings of the cluster take no name. */
export function addConfig(noun: Command, act: Act, type: ConfigTarget['type']): void {
  const load = () => import('./config.ts');
  const config = noun
    .command('config')
    .description(type === 'cluster' ? 'default settings of the cluster' : `settings of a ${type}`);
  const target = type === 'cluster' ? '' : type === 'broker' ? '<id> ' : `<${type}> `;
  const action = (
    work: (
      context: Context,
      target: ConfigTarget,
      rest: readonly string[],
      flags: { readonly force?: boolean },
    ) => Promise<number>,
  ) =>
    function (this: Command): Promise<void> {
      const [name = '', ...rest] = type === 'cluster' ? ['', ...this.args] : this.args;
      return act(this, (context) => work(context, { type, name }, rest, this.opts()));
    };
  config
    .command(`get ${target}[settings...]`)
    .description('show values and their sources')
    .action(action(async (context, of, wanted) => (await load()).getConfig(context, of, wanted)));
  const set = config
    .command(`set ${target}<name=value...>`)
    .description('change settings; either all changes apply or none')
    .action(
      action(async (context, of, texts, flags) => {
        const { settings } = await import('../../input/settings.ts');
        return (await load()).changeConfig(context, of, settings(texts), flags);
      }),
    );
  const unset = config
    .command(`unset ${target}<settings...>`)
    .description('reset settings to their defaults')
    .action(
      action(async (context, of, names, flags) => {
        const changes = names.map((each) => [each, undefined] as const);
        return (await load()).changeConfig(context, of, changes, flags);
      }),
    );
  if (type !== 'topic') return;
  for (const command of [set, unset])
    command.option('--force', 'turn tiering off even if older records that only some replicas have may be lost');
}
