import { counted } from '@moldau/base';
import type { RegistryClient } from '@moldau/registry-client';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { type RegistryFlags, unlessMissing, versionOf, withRegistry } from './connection.ts';
import { type FileFlags, readSchemaFile } from './schema-file.ts';

interface RegisterFlags extends RegistryFlags, FileFlags {
  readonly normalize?: boolean;
  readonly id?: number;
  readonly asVersion?: number;
}

interface Registration {
  readonly subject: string;
  /** Null in a dry run for a new version. */
  readonly version: number | null;
  readonly id: number | null;
  readonly result: 'registered' | 'unchanged' | 'would register';
}

export function register(context: Context, subject: string, flags: RegisterFlags): Promise<number> {
  return withRegistry(context, flags, async (registry) =>
    context.show({
      kind: 'SchemaRegistration',
      items: [await registration(context, registry, subject, flags)],
      columns: [
        { header: 'SUBJECT', value: (item) => item.subject },
        { header: 'VERSION', value: ({ version }) => version ?? '-', right: true },
        { header: 'ID', value: ({ id }) => id ?? '-', right: true },
        { header: 'RESULT', value: ({ result }) => result },
      ],
    }),
  );
}

/** With `--permanent` it does the soft delete too, which the API demands first. */
export function remove(
  context: Context,
  { subject, version }: { readonly subject: string; readonly version: string | undefined },
  flags: RegistryFlags & { readonly permanent?: boolean },
): Promise<number> {
  const permanent = flags.permanent === true;
  return withRegistry(context, flags, async (registry) => {
    const name = version === undefined ? undefined : versionOf(version);
    // The number is fixed before the question, because `latest` may change meanwhile.
    const shown = name && (await registry.version(subject, name, { ...context.call, deleted: permanent }));
    const { version: one, id: expectedId } = shown || {};
    const versions = one ? [one] : await registry.versions(subject, { ...context.call, deleted: permanent });
    const live = (await unlessMissing(registry.versions(subject, context.call))) ?? [];
    const what = `${one ? `version ${one}` : counted(versions.length, 'version')} of ${subject}`;
    const question = permanent
      ? `this removes ${what} permanently, and records with these schemas may become unreadable. This cannot be undone`
      : `this soft-deletes ${what}. The schemas stay until a permanent deletion; to undo this, register them again`;
    if (await context.mayChange(question)) {
      const send = (isPermanent: boolean): Promise<unknown> => {
        const options = { ...context.call, permanent: isPermanent };
        if (one) return registry.deleteVersion(subject, one, { ...options, expectedId });
        return registry.deleteSubject(subject, { ...options, expectedVersions: isPermanent ? [] : live });
      };
      if (!permanent || versions.some((each) => live.includes(each))) await send(false);
      if (permanent) await send(true);
    }
    return await context.show({
      kind: 'SchemaDeletionList',
      items: versions.map((each) => ({ subject, version: each, permanent })),
      columns: [
        { header: 'SUBJECT', value: (item) => item.subject },
        { header: 'VERSION', value: (item) => item.version, right: true },
        { header: 'PERMANENT', value: (item) => item.permanent },
      ],
    });
  });
}

async function registration(
  context: Context,
  registry: RegistryClient,
  subject: string,
  flags: RegisterFlags,
): Promise<Registration> {
  const schema = await readSchemaFile(context, { registry, subject }, flags);
  const call = () => ({ ...context.call, normalize: flags.normalize });
  const before = await unlessMissing(registry.lookup(subject, schema, call()));
  const { id = before?.id, asVersion = before?.version } = flags;
  if (before !== undefined && id === before.id && asVersion === before.version)
    return { subject, version: before.version, id: before.id, result: 'unchanged' };
  if (context.options.dryRun !== true) {
    const given = await registry.register(subject, schema, { ...call(), id: flags.id, version: flags.asVersion });
    const version = flags.asVersion ?? (await registry.lookup(subject, schema, call())).version;
    return { subject, version, id: given, result: 'registered' };
  }
  const mode = await registry.mode({ ...context.call, subject });
  const rejection = (problem: string) =>
    new CliError('OPERATION_NOT_PERMITTED', problem, { exitCode: EXIT.someFailed });
  if (mode.startsWith('READONLY')) throw rejection(`${subject} has the mode ${mode}`);
  if ((mode === 'IMPORT') !== (flags.id !== undefined))
    throw rejection(`${subject} has the mode ${mode}: give --id in the mode IMPORT, and in no other`);
  if (mode !== 'IMPORT' && flags.asVersion !== undefined) {
    const versions = await unlessMissing(registry.versions(subject, { ...context.call, deleted: true }));
    const next = (versions?.at(-1) ?? 0) + 1;
    if (flags.asVersion !== next) throw rejection(`the next version of ${subject} is ${next}, not ${flags.asVersion}`);
  }
  const { isCompatible, messages } = await registry.checkCompatibility(subject, schema, call());
  if (!isCompatible && mode !== 'IMPORT')
    throw new CliError('INCOMPATIBLE_SCHEMA', ['the schema is incompatible', ...messages].join('\n'), {
      exitCode: EXIT.someFailed,
    });
  context.note('nothing was changed: --dry-run');
  return { subject, version: flags.asVersion ?? null, id: flags.id ?? null, result: 'would register' };
}
