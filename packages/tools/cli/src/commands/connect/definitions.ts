/** Reads the files that define connectors, in the forms that Kafka's REST API, its standalone worker and Strimzi take. */

import path from 'node:path';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { documentsOf, isJson, isYamlName } from '../../input/documents.ts';
import { propertiesOf } from '../../input/properties.ts';
import { readSmallText } from '../../input/small-file.ts';
import { connectorOfResource, isResource, itemsOf } from '../../input/strimzi.ts';
import { isObject, valueIn } from './rest-client.ts';

/** Lines that only YAML has, for a pipe or a file of another name. Flat settings mean the same in both formats. */
const YAML_LINE = /^(---|(- +)?(config|spec|items):|- +name:.*)[ \t]*$/m;

export interface Definition {
  readonly name: string;
  /** With the name. */
  readonly config: ReadonlyMap<string, string>;
  /** Applies only if the connector is new. */
  readonly initialState: unknown;
}

/** @throws CliError, whose message quotes no value */
export async function readDefinitions(context: Context, files: readonly string[]): Promise<readonly Definition[]> {
  const note = (text: string): void => context.note(text);
  const definitions = new Map<string, Definition>();
  for (const file of files) {
    const text = await readSmallText(path.resolve(context.io.directory, file));
    const isDocument = isJson(text, file) || isYamlName(file) || (!/\.properties$/i.test(file) && YAML_LINE.test(text));
    const items = isDocument
      ? (await documentsOf(text, file)).flat().flatMap(itemsOf)
      : [propertiesOf(text, file, note)];
    if (items.length === 0) note(`${file} has no connectors`);
    for (const [index, item] of items.entries()) {
      const where = items.length > 1 ? `${file}, connector ${index + 1}` : file;
      const definition = definitionOf(isResource(item) ? connectorOfResource(item, where, note) : item, where);
      if (isResource(item) && (definition.initialState ?? 'RUNNING') !== 'RUNNING')
        note(`${where}: the state applies only if the connector is new`);
      if (definitions.has(definition.name))
        throw usageError(`${file}: the connector ${definition.name} is defined twice`);
      definitions.set(definition.name, definition);
    }
  }
  return [...definitions.values()];
}

/** Reads one connector. @throws CliError, whose message quotes no value */
export function definitionOf(item: unknown, where: string): Definition {
  if (!isObject(item)) throw usageError(`${where}: a connector must be an object`);
  const nested = valueIn(item, 'config');
  const config = new Map(
    Object.entries(isObject(nested) ? nested : item).map(([setting, value]) => [
      setting,
      settingOf(value, `${where}: ${setting}`),
    ]),
  );
  const [name = '', other = name] = [item['name'], config.get('name')].flatMap((each) =>
    typeof each === 'string' ? [each.trim()] : [],
  );
  if (name === '' || !config.get('connector.class')?.trim())
    throw usageError(`${where}: a connector needs a name and a connector.class`);
  if (other !== name) throw usageError(`${where}: the connector has two different names`);
  // `tasks` and `type` are in what the REST API returns.
  const stray = isObject(nested)
    ? Object.keys(item).find((key) => !['name', 'config', 'initial_state', 'tasks', 'type'].includes(key))
    : undefined;
  if (stray !== undefined) throw usageError(`${where}: ${stray} stands outside of "config"`);
  return { name, config: config.set('name', name), initialState: isObject(nested) ? item['initial_state'] : undefined };
}

function settingOf(value: unknown, where: string): string {
  if (typeof value === 'string' || typeof value === 'boolean') return String(value);
  if (typeof value === 'number' && Math.abs(value) <= Number.MAX_SAFE_INTEGER) return String(value);
  throw usageError(`${where} must be a string`, 'write a list as "a,b", a long number in quotes, and nothing as ""');
}
