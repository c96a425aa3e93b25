/** Reads the files that define connectors, in the forms that Kafka's REST API and its standalone worker take. */

import path from 'node:path';
import { savedText } from '@moldau/base';
import { ConfigError, parseProperties, propertiesText } from '@moldau/settings';
import { usageError } from '../../cli-error.ts';
import { readSmallText } from '../../input/small-file.ts';
import { isObject, valueIn } from './rest-client.ts';

const JSON_START = /^\s*[[{]/;

export interface Definition {
  readonly name: string;
  /** With the name. */
  readonly config: ReadonlyMap<string, string>;
  /** Applies only if the connector is new. */
  readonly initialState: unknown;
}

/** @throws CliError, whose message quotes no value */
export async function readDefinitions(directory: string, files: readonly string[]): Promise<readonly Definition[]> {
  const definitions: Definition[] = [];
  for (const file of files) {
    const text = await readSmallText(path.resolve(directory, file), (bytes) =>
      JSON_START.test(propertiesText(bytes)) ? savedText(bytes) : propertiesText(bytes),
    );
    const items =
      JSON_START.test(text) || /\.json$/i.test(file) ? [parseJson(text, file)].flat() : [propertiesOf(text, file)];
    for (const [index, item] of items.entries()) {
      const definition = definitionOf(item, items.length > 1 ? `${file}, connector ${index + 1}` : file);
      if (definitions.some(({ name }) => name === definition.name))
        throw usageError(`${file}: the connector ${definition.name} is defined twice`);
      definitions.push(definition);
    }
  }
  return definitions;
}

/** Returns the settings in a properties file. Of two with one name the last counts, as in Java. @throws CliError */
export function propertiesOf(text: string, file: string): Record<string, string> {
  try {
    return Object.fromEntries(parseProperties(text, file).map(({ name, value }) => [name, value]));
  } catch (error) {
    throw error instanceof ConfigError ? usageError(error.message) : error;
  }
}

function parseJson(text: string, file: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    // The rest of the message may quote a password.
    const [, position] = /at position (\d+)/.exec(error.message) ?? [];
    const where = position === undefined ? '' : ` in line ${text.slice(0, Number(position)).split(/\r\n?|\n/).length}`;
    throw usageError(
      `${file} is not valid JSON${where}`,
      'JSON has double quotes, no comments, and no comma before } or ]',
    );
  }
}

function definitionOf(item: unknown, where: string): Definition {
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
  throw usageError(`${where} must be a string`, 'write a list as "a,b", and a long number in quotes');
}
