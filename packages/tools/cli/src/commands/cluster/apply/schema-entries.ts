/** Reads the schemas of a declaration, and checks what needs no registry. */
import path from 'node:path';
import { type CompatibilityLevel, contextOf, qualified, type SchemaDefinition } from '@moldau/registry-client';
import { parseSchema, type ReferencedText, SchemaError } from '@moldau/schemas';
import { CliError, usageError } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import type { DeclaredReference, DeclaredSchema } from '../../../input/declaration.ts';
import { readSchemaText, schemaOfText } from '../../schema/schema-file.ts';
import { about } from './step.ts';

export interface SchemaEntry {
  readonly subject: string;
  readonly compatibility: CompatibilityLevel | undefined;
  readonly definition: SchemaDefinition;
  /** `target` is the subject with its context. */
  readonly references: readonly (DeclaredReference & { readonly target: string })[];
}

/** By subject. */
export type SchemaEntries = ReadonlyMap<string, SchemaEntry>;

/** Returns each schema after those that it references. @throws CliError */
export async function readSchemas(
  context: Context,
  schemas: readonly DeclaredSchema[],
  file: string,
): Promise<SchemaEntries> {
  const folder = path.dirname(path.resolve(context.io.directory, file));
  const entries = new Map<string, SchemaEntry>();
  for (const each of schemas)
    entries.set(each.subject, await about(`schema ${each.subject}`, () => entryOf(context, each, folder)));
  const ordered = inOrder(entries);
  // A registry may have the schema already, from a time when it checked less.
  for (const entry of ordered.values())
    await about(`schema ${entry.subject}`, async () => checkText(entry, entries, { isRegistered: true }));
  return ordered;
}

/** Parses a schema if the declaration has all that it references, and returns whether it has. @throws CliError */
export function checkText(
  entry: SchemaEntry,
  entries: SchemaEntries,
  { isRegistered }: { readonly isRegistered: boolean },
): boolean {
  const used = new Set([entry]);
  const references: ReferencedText[] = [];
  for (const user of used) {
    for (const { name, target, version } of user.references) {
      const found = entries.get(target);
      if (found === undefined || version !== undefined) return false;
      used.add(found);
      references.push({ name, text: found.definition.schema });
    }
  }
  const { schema: text, schemaType: type = 'AVRO' } = entry.definition;
  try {
    parseSchema({ type, text, references, isRegistered });
    return true;
  } catch (error) {
    throw error instanceof SchemaError ? new CliError('INVALID_SCHEMA', error.message) : error;
  }
}

async function entryOf(context: Context, declared: DeclaredSchema, folder: string): Promise<SchemaEntry> {
  const { subject, schema, file, type, compatibility } = declared;
  if ((schema === undefined) === (file === undefined)) throw usageError('give either schema or file');
  const text = file === undefined ? textOf(schema) : await readSchemaText(context, path.resolve(folder, file));
  const definition = schemaOfText(text, file, type);
  const references = (declared.references ?? definition.references ?? []).map((each) => ({
    ...each,
    target: qualified(each.subject, contextOf(subject)),
  }));
  return { subject, compatibility, definition, references };
}

function textOf(schema: unknown): string {
  if (typeof schema === 'string') return schema;
  return JSON.stringify(schema, (_, value: unknown) => {
    if (typeof value !== 'number' || Math.abs(value) <= Number.MAX_SAFE_INTEGER) return value;
    throw usageError('a number is too large to be read exactly', 'write the schema as a string, or in a file of JSON');
  });
}

function inOrder(entries: SchemaEntries): SchemaEntries {
  const ordered = new Map<string, SchemaEntry>();
  const open = new Set<string>();
  const visit = (subject: string): void => {
    const entry = entries.get(subject);
    if (entry === undefined || ordered.has(subject)) return;
    if (open.has(subject)) throw usageError(`the references of schemas form a cycle: ${[...open, subject].join(', ')}`);
    open.add(subject);
    // A schema may use an earlier version of its own subject.
    for (const { target, version } of entry.references) if (target !== subject || version === undefined) visit(target);
    open.delete(subject);
    ordered.set(subject, entry);
  };
  for (const subject of entries.keys()) visit(subject);
  return ordered;
}
