import { configLosses, planConfigChange } from '@moldau/admin-plans';
import { withoutUnit } from '@moldau/base';
import type { ConfigTarget } from '@moldau/client';
import { brokersText, shardsOfUnit } from '@moldau/metadata';
import { CORDONED_LOG_DIRS, idleTopicConfigs, isManagedConfig } from '@moldau/settings';
import { CliError, EXIT, explain, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { InternalOptions } from '../../input/allow-internal.ts';
import { noteIdleCordons } from '../../moves/cordons.ts';

/** Name of a target in messages, and its `config get` command. */
function wordsOf({ type, name }: ConfigTarget): { readonly subject: string; readonly command: string } {
  return type === 'cluster'
    ? { subject: 'the cluster', command: 'cluster config get' }
    : { subject: `a ${type}`, command: `${type} config get ${name}` };
}

export async function getConfig(context: Context, target: ConfigTarget, wanted: readonly string[]): Promise<number> {
  const admin = await context.admin();
  const [described] = await admin.describeConfigs([target], context.call).catch((error: unknown) => {
    const { code = '', message } = explain(error) ?? {};
    // Managed services answer for a broker with one of these codes, and without a reason.
    const isBare = ['INVALID_REQUEST', 'UNKNOWN_TOPIC_OR_PARTITION'].includes(code) && message?.endsWith(code);
    if (target.type === 'topic' || !isBare) throw error;
    throw new CliError(code, `the brokers do not show the settings of ${wordsOf(target).subject}`, {
      exitCode: EXIT.someFailed,
      hint: 'on a managed Kafka, use the tools of its provider for this',
    });
  });
  const entries = described?.entries ?? [];
  const unknown = wanted.find((setting) => !entries.some((entry) => entry.name === setting));
  if (unknown !== undefined) {
    const { subject, command } = wordsOf(target);
    throw usageError(`${subject} has no setting ${unknown}`, `npx moldau ${command}`);
  }
  noteIdleConfigs(context, entries);
  return await context.show({
    kind: 'ConfigList',
    items: entries.filter((entry) =>
      wanted.length === 0 ? !isManagedConfig(entry.name) : wanted.includes(entry.name),
    ),
    columns: [
      { header: 'NAME', value: (entry) => entry.name },
      { header: 'VALUE', value: (entry) => entry.value },
      { header: 'SOURCE', value: (entry) => entry.source },
    ],
  });
}

/** Sets each setting, or resets it to its default if the value is `undefined`. Either all changes apply or none. */
export async function changeConfig(
  context: Context,
  target: ConfigTarget,
  changes: readonly (readonly [setting: string, value: string | undefined])[],
  { force, allowInternal }: InternalOptions & { readonly force?: boolean } = {},
): Promise<number> {
  const validateOnly = context.options.dryRun ?? false;
  const unset = changes.filter(([, value]) => value === undefined).map(([setting]) => setting);
  // A cluster setting applies to every topic and broker that does not override it.
  const isAsked = target.type === 'cluster' && unset.length > 0 && !validateOnly;
  if (isAsked) {
    const what = `this resets ${unset.join(', ')} of the whole cluster to the default. The old values are not kept`;
    await context.confirm([what, ...configLosses([], changes)].join('; '));
  }
  const admin = await context.admin();
  const losses = isAsked ? [] : await planConfigChange(admin, { target, changes, allowInternal }, context.call);
  const alterations = changes.map(([setting, value]) => ({ ...target, setting, value }));
  // No loss is announced for a change that the cluster refuses.
  if (validateOnly || losses.length > 0)
    await admin.alterConfigs(alterations, { ...context.call, validateOnly: true, force });
  await announce(context, losses);
  if (!validateOnly) await admin.alterConfigs(alterations, { ...context.call, force });
  if (target.type === 'topic') {
    const [described] = await admin.describeConfigs([target], context.call);
    noteIdleConfigs(context, [...(described?.entries ?? []), ...changes.map(([name, value]) => ({ name, value }))]);
  }
  const cordons = new Map(changes).get(CORDONED_LOG_DIRS);
  if (cordons !== undefined) await noteIdleCordons(context, Number(target.name), cordons);
  if (target.type === 'broker') await warnOfOtherShards(context, Number(target.name));
  if (validateOnly) context.note('nothing was changed: --dry-run');
  return await context.show({
    kind: 'ConfigChangeList',
    items: changes.map(([setting, value]) => ({
      name: setting,
      value: value === undefined ? null : withoutUnit({ name: setting, value }),
    })),
    columns: [
      { header: 'NAME', value: (change) => change.name },
      { header: 'VALUE', value: (change) => change.value ?? '(default)' },
    ],
  });
}

/** Asks in a terminal. A script goes on without `-y`, as those for 0.3.0 expect. */
async function announce(context: Context, losses: readonly string[]): Promise<void> {
  const { io, options } = context;
  const asks = losses.length > 0 && io.stdin.isTTY === true && options.yes !== true && options.dryRun !== true;
  if (asks) await context.confirm(losses.join('; '));
  else for (const loss of losses) context.note(loss);
}

async function warnOfOtherShards(context: Context, brokerId: number): Promise<void> {
  const { brokers } = await (await context.admin()).describeCluster(context.call);
  const others = shardsOfUnit(brokers, brokerId).filter((id) => id !== brokerId);
  if (others.length > 0)
    context.warn(`this applies only to broker ${brokerId}, and not to ${brokersText(others)} of the same unit`);
}

/** Of two entries with one name, the later counts. */
function noteIdleConfigs(
  context: Context,
  entries: readonly { readonly name: string; readonly value: string | undefined; readonly source?: string }[],
): void {
  const named = (name: string) => entries.findLast((each) => each.name === name);
  const isOwn = (name: string): boolean => (named(name)?.source ?? 'topic') === 'topic';
  for (const line of idleTopicConfigs((name) => named(name)?.value, isOwn)) context.note(line);
}
