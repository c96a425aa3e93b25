import { indentJson, nameSlip, printableLines } from '@moldau/base';
import type { Schema, SchemaDefinition, SchemaVersion } from '@moldau/registry-client';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { write } from '../../io.ts';
import { warnOfSlips } from '../../output/name-slips.ts';
import type { Column } from '../../output/table.ts';
import { type RegistryFlags, versionOf, withRegistry } from './connection.ts';
import { type FileFlags, readSchemaFile } from './schema-file.ts';

type Listed = Pick<SchemaVersion, 'subject' | 'version' | 'id' | 'schemaType' | 'references' | 'deleted'>;

const COLUMNS: readonly Column<Listed>[] = [
  { header: 'SUBJECT', value: ({ subject }) => subject },
  { header: 'VERSION', value: ({ version }) => version, right: true },
  { header: 'ID', value: ({ id }) => id, right: true },
  { header: 'TYPE', value: ({ schemaType }) => schemaType },
  {
    header: 'REFERENCES',
    value: ({ references }) => references.map((each) => `${each.subject}@${each.version}`).join(','),
  },
];
const DELETED: Column<Listed> = { header: 'DELETED', value: ({ deleted }) => deleted ?? '' };

export function list(
  context: Context,
  subject: string | undefined,
  flags: RegistryFlags & { readonly prefix?: string; readonly deleted?: boolean },
): Promise<number> {
  const { prefix, deleted } = flags;
  if (subject !== undefined && prefix !== undefined) throw usageError('give a subject or --prefix, not both');
  return withRegistry(context, flags, async (registry) => {
    const found: SchemaVersion[] = [];
    if (subject !== undefined)
      for (const version of await registry.versions(subject, { ...context.call, deleted }))
        found.push(await registry.version(subject, version, { ...context.call, deleted }));
    const versions =
      subject === undefined
        ? await registry.schemas({ ...context.call, subjectPrefix: prefix, deleted, latestOnly: true })
        : found;
    warnOfSlips(
      context,
      versions.map((each) => nameSlip('subject', each.subject)),
    );
    return await context.show<Listed>({
      kind: 'SchemaVersionList',
      items: versions.map(({ schema: _text, ...others }) => others),
      columns: deleted ? [...COLUMNS, DELETED] : COLUMNS,
    });
  });
}

/** Prints only the schema on stdout, so that it can be saved as a file. */
export function get(
  context: Context,
  { subject, version }: { readonly subject: string | undefined; readonly version: string | undefined },
  flags: RegistryFlags & { readonly id?: number; readonly deleted?: boolean },
): Promise<number> {
  const { id, deleted } = flags;
  return withRegistry(context, flags, async (registry) => {
    if (id !== undefined && version === undefined)
      return await print(context, { id, ...(await registry.schemaById(id, { ...context.call, subject })) });
    if (id !== undefined || subject === undefined) throw usageError('give a subject and its version, or --id');
    return await print(context, await registry.version(subject, versionOf(version), { ...context.call, deleted }));
  });
}

export function check(
  context: Context,
  { subject, version }: { readonly subject: string; readonly version: string | undefined },
  flags: RegistryFlags & FileFlags & { readonly normalize?: boolean },
): Promise<number> {
  return withRegistry(context, flags, async (registry) => {
    const schema = await readSchemaFile(context, { registry, subject }, flags);
    const options = { normalize: flags.normalize, version: version === undefined ? undefined : versionOf(version) };
    const { isCompatible, messages } = await registry.checkCompatibility(subject, schema, {
      ...context.call,
      ...options,
    });
    await context.show({
      kind: 'SchemaCheck',
      items: [{ subject, compatible: isCompatible, messages }],
      columns: [
        { header: 'SUBJECT', value: (item) => item.subject },
        { header: 'COMPATIBLE', value: ({ compatible }) => compatible },
      ],
    });
    if (context.options.output === 'table')
      await write(context.io.stdout, messages.map((message) => `${printableLines(message)}\n`).join(''));
    return isCompatible ? EXIT.done : EXIT.no;
  });
}

/** Returns a schema's text with one member on each line. */
export function readable({ schemaType, schema }: SchemaDefinition): string {
  return schemaType === 'PROTOBUF' ? schema.trimEnd() : indentJson(schema);
}

async function print(
  context: Context,
  schema: Schema & { readonly id: number; readonly version?: number },
): Promise<number> {
  if (context.options.output !== 'table') return await context.show({ kind: 'Schema', items: [schema], columns: [] });
  const { id, version, schemaType, references } = schema;
  context.note(`${schemaType}, id ${id}${version === undefined ? '' : `, version ${version}`}`);
  for (const each of references) context.note(`reference ${each.name}=${each.subject}@${each.version}`);
  const { stdout } = context.io;
  await write(stdout, `${stdout.isTTY === true ? printableLines(readable(schema)) : readable(schema)}\n`);
  return EXIT.done;
}
