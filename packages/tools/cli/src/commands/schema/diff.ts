import { printable } from '@moldau/base';
import type { RegistryClient, SchemaDefinition } from '@moldau/registry-client';
import { parseSchema, resolveSource, SchemaError } from '@moldau/schemas';
import { lineDiff } from '@moldau/schemas/line-diff';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { write } from '../../io.ts';
import { diffLines, diffText } from '../../output/line-diff.ts';
import { type RegistryFlags, versionOf, withRegistry } from './connection.ts';
import { type FileFlags, readSchemaFile } from './schema-file.ts';
import { readable } from './show.ts';

interface Arguments {
  readonly subject: string;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

interface Side {
  readonly name: string;
  readonly schema: SchemaDefinition;
}

/** Compares two versions, or a version and a file. */
export function diff(context: Context, names: Arguments, flags: RegistryFlags & Partial<FileFlags>): Promise<number> {
  const { file } = flags;
  if (file !== undefined && names.to !== undefined) throw usageError('give a second version or --file, not both');
  return withRegistry(context, flags, async (registry) => {
    const [from, to] = await (file === undefined
      ? versionSides(context, registry, names)
      : fileSides(context, registry, names, { ...flags, file }));
    const lines = diffLines(lineDiff({ from: linesOf(from), to: linesOf(to) }));
    const isEqual = lines.every(({ change }) => change === 'keep');
    if (context.options.output !== 'table') {
      const items = [{ from: from.name, to: to.name, equal: isEqual, lines }];
      return await context.show({ kind: 'SchemaDiff', items, columns: [] });
    }
    const painted = (line: string): string => (/^[+-]/.test(line) ? context.paint(line.startsWith('+'), line) : line);
    const shown = [`--- ${from.name}`, `+++ ${to.name}`, ...diffText(lines)];
    if (isEqual) context.note(`${from.name} and ${to.name} are the same`);
    else await write(context.io.stdout, shown.map((line) => `${painted(printable(line))}\n`).join(''));
    return EXIT.done;
  });
}

async function versionSides(context: Context, registry: RegistryClient, names: Arguments): Promise<[Side, Side]> {
  const { subject } = names;
  const from = names.from ?? (await registry.versions(subject, context.call)).at(-2)?.toString();
  if (from === undefined) throw usageError(`${subject} has only one version`, 'compare it with a file: -f FILE');
  return [await sideOf(context, registry, subject, from), await sideOf(context, registry, subject, names.to)];
}

/** Both sides are printed in the same way, so that layout and comments make no difference. */
async function fileSides(
  context: Context,
  registry: RegistryClient,
  { subject, from }: Arguments,
  flags: FileFlags,
): Promise<[Side, Side]> {
  const printed = async ({ name, schema }: Side): Promise<Side> => {
    try {
      const { text } = parseSchema({
        ...(await resolveSource(registry, { ...schema, subject }, context.call)),
        isRegistered: true,
      });
      return { name, schema: { ...schema, schema: text } };
    } catch (error) {
      if (!(error instanceof SchemaError)) throw error;
      throw new CliError('INVALID_SCHEMA', `${name}: ${error.message}`, { exitCode: EXIT.someFailed });
    }
  };
  const local = { name: flags.file, schema: await readSchemaFile(context, { registry, subject }, flags) };
  return [await printed(await sideOf(context, registry, subject, from)), await printed(local)];
}

async function sideOf(
  context: Context,
  registry: RegistryClient,
  subject: string,
  name: string | undefined,
): Promise<Side> {
  const version = versionOf(name);
  const schema = await registry.version(subject, version, { ...context.call, deleted: version !== 'latest' });
  return { name: `${subject} version ${schema.version}`, schema };
}

function linesOf({ schema }: Side): string[] {
  const references = (schema.references ?? []).map((each) => `reference ${each.name}=${each.subject}@${each.version}`);
  return [...references, ...readable(schema).split(/\r?\n/)];
}
