/** Files of JSON or YAML. A message names a place and quotes nothing, because a file may have passwords. */
import path from 'node:path';
import { isShallow, JSON_DEPTH_MAX, type Json, JsonError, type JsonNumbers, parseJson } from '@moldau/base';
import { usageError } from '../cli-error.ts';
import { readSmallText } from './small-file.ts';

/** Whether a file is YAML by its name. */
export function isYamlName(file: string): boolean {
  return /\.ya?ml$/i.test(file);
}

/** Whether a file is JSON by its name or by its first character. */
export function isJson(text: string, file: string): boolean {
  return !isYamlName(file) && (/^\s*[[{]/.test(text) || /\.json$/i.test(file));
}

/** Reads the documents of a file: one of JSON, or any number of YAML. @throws CliError */
export async function readDocuments(directory: string, file: string): Promise<readonly unknown[]> {
  return await documentsOf(await readSmallText(path.resolve(directory, file)), file);
}

/** Like {@link readDocuments}, for the text of the file. */
export async function documentsOf(text: string, file: string): Promise<readonly unknown[]> {
  if (!isJson(text, file)) return await yamlDocuments(text, file, { hasSettings: true });
  try {
    return [withLongSettings(parseJson(text, LONG_NUMBERS), false)];
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const hint = error.kind === 'syntax' ? 'JSON has double quotes, no comments, and no comma before } or ]' : '';
    throw usageError(`${file} is ${error.message}`, hint);
  }
}

const LONG_NUMBERS: JsonNumbers<bigint | number> = {
  suspect: /\d{16}/,
  read: (literal) => (/^-?\d{16,19}$/.test(literal) ? BigInt(literal) : Number(literal)),
};

/** A long number under `config` becomes text, since a double would change 9223372036854775807. */
function withLongSettings(json: Json<bigint | number>, isSetting: boolean): unknown {
  if (typeof json === 'bigint') return isSetting ? String(json) : Number(json);
  if (typeof json !== 'object' || json === null) return json;
  if (Array.isArray(json)) return json.map((each) => withLongSettings(each, false));
  const read = ([name, value]: [string, Json<bigint | number>]) =>
    [name, withLongSettings(value, typeof value === 'bigint' ? isSetting : name === 'config')] as const;
  return Object.fromEntries(Object.entries(json).map(read));
}

/** @throws CliError unless the file has exactly one */
export function onlyDocument(documents: readonly unknown[], file: string): unknown {
  if (documents.length === 1) return documents[0];
  throw usageError(
    documents.length === 0 ? `${file} is empty` : `${file} has ${documents.length} documents instead of one`,
  );
}

/** Returns the text of a file for a reader of JSON. A file of YAML is converted. @throws CliError */
export async function asJsonText(text: string, file: string): Promise<string> {
  if (!isYamlName(file)) return text;
  return JSON.stringify(onlyDocument(await yamlDocuments(text, file, { hasSettings: false }), file));
}

/** With `hasSettings`, the values under `config` or beside `connector.class` are text. As numbers, 1.10 and 007 would change. */
async function yamlDocuments(
  text: string,
  file: string,
  { hasSettings }: { readonly hasSettings: boolean },
): Promise<readonly unknown[]> {
  const { isPair, isScalar, LineCounter, parseAllDocuments, visit } = await import('yaml');
  const tooDeep = (): Error => usageError(`${file} has more than ${JSON_DEPTH_MAX} levels`);
  const lineCounter = new LineCounter();
  try {
    // YAML allows a carriage return alone as a line end, but the library does not.
    const documents = parseAllDocuments(text.replace(/\r(?!\n)/g, '\n'), {
      merge: true,
      lineCounter,
      prettyErrors: false,
      logLevel: 'error',
    });
    return documents.flatMap((document) => {
      // An unknown tag is only a warning, but it changes what a value means.
      const [problem] = [...document.errors, ...document.warnings];
      if (problem?.code === 'RESOURCE_EXHAUSTION') throw tooDeep();
      if (problem !== undefined) {
        const { line, col } = lineCounter.linePos(problem.pos[0]);
        const what = problem.code.toLowerCase().replaceAll('_', ' ');
        const hint =
          'indent with spaces, and put a value in quotes if it has ": " or begins with a sign such as * or !';
        throw usageError(`${file} is not valid YAML at line ${line}, column ${col}: ${what}`, hint);
      }
      visit(document, {
        Map(_, map, parents) {
          const owner = parents.at(-1);
          // A schema in a declaration may have a property that is called config.
          if (isPair(owner) && isScalar(owner.key) && owner.key.value === 'schema') return visit.SKIP;
          const isConfig = isPair(owner) && isScalar(owner.key) && owner.key.value === 'config';
          if (!hasSettings || !(isConfig || map.has('connector.class'))) return undefined;
          for (const { value } of map.items) if (isScalar(value) && value.value !== null) value.value = value.source;
          return undefined;
        },
      });
      const value: unknown = document.toJS();
      if (!isShallow(value)) throw tooDeep();
      return value === null ? [] : [value];
    });
  } catch (error) {
    if (error instanceof RangeError) throw tooDeep();
    // The library throws these for aliases and merges. Their messages may quote a value that begins with *.
    if (error instanceof ReferenceError || (error instanceof Error && error.message.startsWith('Merge ')))
      throw usageError(
        `${file} has an alias that names no fitting anchor, or too many aliases`,
        'put a value that begins with * in quotes',
      );
    throw error;
  }
}
