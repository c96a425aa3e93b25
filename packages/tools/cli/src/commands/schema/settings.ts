import { COMPATIBILITY_LEVELS, MODES } from '@moldau/registry-client';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { type RegistryFlags, unlessMissing, withRegistry } from './connection.ts';

interface Flags extends RegistryFlags {
  readonly set?: string;
  readonly reset?: boolean;
  readonly force?: boolean;
}

/** The level or the mode of one subject, or of the registry. */
interface Setting<T extends string> {
  readonly kind: string;
  readonly name: 'compatibility' | 'mode';
  readonly values: readonly T[];
  readonly read: (defaultToGlobal: boolean) => Promise<T | undefined>;
  readonly write: (value: T) => Promise<void>;
  readonly reset: () => Promise<void>;
}

export function compatibility(context: Context, subject: string | undefined, flags: Flags): Promise<number> {
  const call = () => ({ ...context.call, subject });
  return withRegistry(context, flags, (registry) =>
    showOrChange(context, subject, flags, {
      kind: 'SchemaCompatibility',
      name: 'compatibility',
      values: COMPATIBILITY_LEVELS,
      read: async (defaultToGlobal) => (await registry.config({ ...call(), defaultToGlobal })).compatibilityLevel,
      write: (compatibilityLevel) => registry.setConfig({ compatibilityLevel }, call()),
      reset: () => registry.deleteConfig(call()),
    }),
  );
}

export function mode(context: Context, subject: string | undefined, flags: Flags): Promise<number> {
  const call = () => ({ ...context.call, subject });
  return withRegistry(context, flags, (registry) =>
    showOrChange(context, subject, flags, {
      kind: 'SchemaMode',
      name: 'mode',
      values: MODES,
      read: (defaultToGlobal) => registry.mode({ ...call(), defaultToGlobal }),
      write: (value) => registry.setMode(value, { ...call(), force: flags.force }),
      reset: () => registry.deleteMode(call()),
    }),
  );
}

async function showOrChange<T extends string>(
  context: Context,
  subject: string | undefined,
  { set, reset = false }: Flags,
  setting: Setting<T>,
): Promise<number> {
  const wanted = setting.values.find((each) => each === set?.toUpperCase().replaceAll('-', '_'));
  if (set !== undefined && reset) throw usageError('give --set or --reset, not both');
  if (set !== undefined && wanted === undefined) throw usageError(`--set must be one of ${setting.values.join(', ')}`);
  if (context.options.dryRun === true && (wanted !== undefined || reset))
    context.note(`nothing was changed: --dry-run; the ${setting.name} would become ${wanted ?? 'the default'}`);
  else if (wanted !== undefined) await setting.write(wanted);
  else if (reset) await unlessMissing(setting.reset());
  const value = await setting.read(true);
  const inherited = subject !== undefined && (await unlessMissing(setting.read(false))) !== value;
  return await context.show({
    kind: setting.kind,
    items: [{ subject: subject ?? null, [setting.name]: value, inherited }],
    columns: [
      { header: 'SUBJECT', value: () => subject ?? '(registry)' },
      { header: setting.name.toUpperCase(), value: () => value ?? '' },
      { header: 'INHERITED', value: () => inherited },
    ],
  });
}
