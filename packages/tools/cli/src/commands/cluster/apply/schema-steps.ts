import { present } from '@moldau/base';
import type { RegistryClient, SchemaDefinition, SchemaReference } from '@moldau/registry-client';
import { CliError, EXIT, usageError } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import { unlessMissing } from '../../schema/connection.ts';
import { checkText, type SchemaEntries, type SchemaEntry } from './schema-entries.ts';
import { about, type Step } from './step.ts';

interface Planning {
  readonly context: Context;
  readonly registry: RegistryClient;
  readonly entries: SchemaEntries;
  /** Of each declared schema that the registry has. The steps add theirs. */
  readonly versions: Map<string, number>;
}

/** @throws CliError for a schema that the registry would reject, as far as it can tell now */
export async function schemaSteps(context: Context, registry: RegistryClient, entries: SchemaEntries): Promise<Step[]> {
  const planning: Planning = { context, registry, entries, versions: new Map() };
  const steps: Step[] = [];
  for (const entry of entries.values()) {
    const name = `schema ${entry.subject}`;
    const own = await about(name, async () => [
      ...(await levelSteps(planning, entry)),
      ...(await versionSteps(planning, entry)),
    ]);
    steps.push(...own.map((step) => ({ ...step, run: () => about(name, step.run) })));
  }
  return steps;
}

async function levelSteps({ context, registry }: Planning, { subject, compatibility }: SchemaEntry): Promise<Step[]> {
  if (compatibility === undefined) return [];
  const call = { ...context.call, subject };
  const own = await unlessMissing(registry.config({ ...call, defaultToGlobal: false }));
  if (own?.compatibilityLevel === compatibility) return [];
  const expectedLevel = own?.compatibilityLevel ?? 'none';
  const run = () => registry.setConfig({ compatibilityLevel: compatibility }, { ...call, expectedLevel });
  return [{ change: 'set-compatibility', subject: `${subject}: ${compatibility}`, run }];
}

async function versionSteps(planning: Planning, entry: SchemaEntry): Promise<Step[]> {
  const { context, registry, versions } = planning;
  const { call } = context;
  const { subject } = entry;
  const schema = await resolved(planning, entry);
  const expectedVersions = (await unlessMissing(registry.versions(subject, call))) ?? [];
  const latest = expectedVersions.at(-1);
  const found =
    schema && latest !== undefined ? await unlessMissing(registry.lookup(subject, schema, call)) : undefined;
  if (found !== undefined) {
    versions.set(subject, found.version);
    if (found.version !== latest)
      context.note(`schema ${subject}: the file has version ${found.version}, and version ${latest} stays the latest`);
    return [];
  }
  const mode = await registry.mode({ ...call, subject });
  if (mode !== 'READWRITE')
    throw new CliError('OPERATION_NOT_PERMITTED', `the subject has the mode ${mode}`, { exitCode: EXIT.someFailed });
  const isChecked =
    schema === undefined
      ? checkText(entry, planning.entries, { isRegistered: false }) && latest === undefined
      : (await checkCompatible(planning, entry, schema)) || latest === undefined;
  if (!isChecked)
    context.note(`schema ${subject}: the registry can check it only after its references or its level have changed`);
  const run = async (): Promise<void> => {
    const complete = schema ?? present(await resolved(planning, entry), 'the registered references');
    await registry.register(subject, complete, { ...call, expectedVersions });
    versions.set(subject, (await registry.lookup(subject, complete, call)).version);
  };
  return [
    { change: 'register-schema', subject: latest === undefined ? subject : `${subject}: after version ${latest}`, run },
  ];
}

/** Returns false if the registry judges at another level than the declared one. @throws CliError, RegistryError */
async function checkCompatible(
  { context: { call }, registry }: Planning,
  { subject, compatibility }: SchemaEntry,
  schema: SchemaDefinition,
): Promise<boolean> {
  const { isCompatible, messages } = await registry.checkCompatibility(subject, schema, call);
  if (compatibility === 'NONE') return true;
  if (compatibility !== undefined && compatibility !== (await registry.config({ ...call, subject })).compatibilityLevel)
    return false;
  if (isCompatible) return true;
  throw new CliError('INCOMPATIBLE_SCHEMA', ['it is incompatible', ...messages].join('\n'), {
    hint: 'change the schema, or its compatibility',
  });
}

/** Returns the schema with the versions of its references; undefined while one of them is still to be registered. */
async function resolved(
  { context, registry, entries, versions }: Planning,
  entry: SchemaEntry,
): Promise<SchemaDefinition | undefined> {
  const references: SchemaReference[] = [];
  for (const { name, subject, target, version: wanted } of entry.references) {
    const version =
      wanted === undefined && entries.has(target)
        ? versions.get(target)
        : (await unlessMissing(registry.version(target, wanted ?? 'latest', context.call)))?.version;
    const isPending = target !== entry.subject && entries.has(target) && !versions.has(target);
    if (version !== undefined) references.push({ name, subject, version });
    else if (!isPending)
      throw usageError(
        `it references ${wanted === undefined ? '' : `version ${wanted} of `}${target}, which does not exist`,
      );
  }
  return references.length === entry.references.length ? { ...entry.definition, references } : undefined;
}
