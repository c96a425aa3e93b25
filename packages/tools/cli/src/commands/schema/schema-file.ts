import path from 'node:path';
import { utf8Text, withoutComments } from '@moldau/base';
import {
  contextOf,
  qualified,
  type RegistryClient,
  SCHEMA_TYPES,
  type SchemaDefinition,
  type SchemaReference,
  type SchemaType,
} from '@moldau/registry-client';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { asJsonText } from '../../input/documents.ts';
import { inputUpTo, readSmallText } from '../../input/small-file.ts';
import { isObject, jsonOf } from '../connect/rest-client.ts';
import { versionOf } from './connection.ts';

/** Twice the largest schema, which a file may have as a string of JSON. */
const FILE_BYTES_MAX = 8 * 1024 * 1024;
const BY_EXTENSION: ReadonlyMap<string, SchemaType> = new Map([
  ['.avsc', 'AVRO'],
  ['.proto', 'PROTOBUF'],
]);
/** The values of `type` that JSON Schema does not have. */
const AVRO_TYPES: readonly unknown[] = [
  'record',
  'error',
  'enum',
  'fixed',
  'map',
  'bytes',
  'int',
  'long',
  'float',
  'double',
];

/** Any JSON object is a valid JSON Schema, but one without these accepts nearly everything. */
const SCHEMA_KEYWORD = /^(\$.+|type|properties|items|required|enum|const|not|if|(all|any|one)Of|definitions)$/;

export interface FileFlags {
  readonly file: string;
  readonly type?: string;
  readonly reference?: readonly string[];
}

/** The subject that a file is for. A reference without a context is in that of the subject. */
interface Target {
  readonly registry: RegistryClient;
  readonly subject: string;
}

/** Reads a schema, or a saved request or response of the REST API that contains one. @throws CliError */
export async function readSchemaFile(
  context: Context,
  target: Target,
  { file, type, reference = [] }: FileFlags,
): Promise<SchemaDefinition> {
  const given = SCHEMA_TYPES.find((each) => each === type?.toUpperCase());
  if (given === undefined && type !== undefined) throw usageError('--type must be avro, json or protobuf');
  const definition = schemaOfText(await readSchemaText(context, file), file, given);
  const references = await Promise.all(reference.map((each) => referenceOf(context, target, each)));
  return { ...definition, ...(references.length > 0 && { references }) };
}

/** A file of YAML is converted to JSON. @throws CliError */
export async function readSchemaText(context: Context, file: string): Promise<string> {
  const text = await asJsonText(await readText(context, file), file);
  if (text.trim() === '') throw usageError(`${file === '-' ? 'standard input' : file} is empty`);
  return text;
}

/** Without a given type, the name of the file or the text decides. @throws CliError */
export function schemaOfText(text: string, file = '', given?: SchemaType): SchemaDefinition {
  const plain = withoutComments(text);
  const json = jsonOf(plain);
  const definition = savedDefinition(json) ?? {
    schema: text,
    schemaType: given ?? BY_EXTENSION.get(path.extname(file).toLowerCase()) ?? typeOf(plain, json),
  };
  return { ...definition, ...(given && { schemaType: given }) };
}

async function readText({ io }: Context, file: string): Promise<string> {
  if (file !== '-') return await readSmallText(path.resolve(io.directory, file), FILE_BYTES_MAX);
  return utf8Text(await inputUpTo(io.stdin, FILE_BYTES_MAX, 'standard input'), 'standard input');
}

/** Returns undefined for JSON that is no request or response. The registry checks metadata and rules. */
function savedDefinition(json: unknown): SchemaDefinition | undefined {
  if (!isObject(json) || typeof json['schema'] !== 'string' || json['type'] !== undefined) return undefined;
  const schemaType = SCHEMA_TYPES.find((each) => each === String(json['schemaType'] || 'AVRO').toUpperCase());
  if (schemaType === undefined) throw usageError(`schemaType in the file must be one of ${SCHEMA_TYPES.join(', ')}`);
  const references = json['references'] ?? [];
  if (!Array.isArray(references) || !references.every(isReference))
    throw usageError('references in the file must be a list of objects with name, subject and version');
  return { ...json, schema: json['schema'], schemaType, references };
}

function isReference(json: unknown): json is SchemaReference {
  if (!isObject(json)) return false;
  return typeof json['name'] === 'string' && typeof json['subject'] === 'string' && Number.isInteger(json['version']);
}

/** A text that is broken JSON gets the likely type too, so that the registry reports the right error. */
function typeOf(text: string, json: unknown): SchemaType {
  if (typeof json === 'boolean') return 'JSON';
  if (!/^\s*["[{]/.test(text)) return 'PROTOBUF';
  if (!isObject(json)) return json === undefined && /"(\$schema|properties)"/.test(text) ? 'JSON' : 'AVRO';
  if (Object.keys(json).length > 0 && !Object.keys(json).some((name) => SCHEMA_KEYWORD.test(name)))
    throw usageError('the file looks like a record, not like a schema', 'if it is a JSON Schema, add --type json');
  const { type, items, logicalType } = json;
  const isAvro = AVRO_TYPES.includes(type) || logicalType !== undefined;
  return isAvro || (items !== undefined && !('$schema' in json) && isAvroItem(items)) ? 'AVRO' : 'JSON';
}

function isAvroItem(items: unknown): boolean {
  return typeof items === 'string' || (isObject(items) && AVRO_TYPES.includes(items['type']));
}

async function referenceOf(context: Context, target: Target, text: string): Promise<SchemaReference> {
  const [, name, subject, version] = /^([^=]+)=(.+?)(?:@(\d+|latest))?$/s.exec(text) ?? [];
  if (name === undefined || subject === undefined)
    throw usageError(
      `${JSON.stringify(text)} is not a reference`,
      'write --reference NAME=SUBJECT or NAME=SUBJECT@VERSION',
    );
  const wanted = versionOf(version);
  if (wanted !== 'latest') return { name, subject, version: wanted };
  const latest = await target.registry.version(qualified(subject, contextOf(target.subject)), wanted, context.call);
  return { name, subject, version: latest.version };
}
