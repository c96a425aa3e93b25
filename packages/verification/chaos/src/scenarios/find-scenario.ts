import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { DevUsageError } from '@moldau/local-cluster';
import { readScenario } from './read-scenario.ts';
import type { Scenario } from './scenario.ts';

const BUILT_IN = path.join(import.meta.dirname, 'built-in');
const EXTENSION = '.json';
const FILE_BYTES_MAX = 1024 * 1024;

/** Returns the built-in scenarios, sorted by name. */
export function builtInScenarios(): readonly Scenario[] {
  return builtInNames().map((name) => readBuiltIn(name));
}

/**
 * Returns a built-in scenario by name, or reads a file if the name has a slash or ends in .json or .yaml. `readText` returns
 * JSON.
 *
 * @throws DevUsageError
 */
export async function findScenario(
  name: string,
  directory: string,
  readText: (file: string) => Promise<string>,
): Promise<Scenario> {
  if (builtInNames().includes(name)) return readBuiltIn(name);
  if (!/\/|\.(json|ya?ml)$/.test(name)) {
    throw new DevUsageError(`there is no scenario ${JSON.stringify(name)}`, {
      hint: 'list the built-in ones with npx moldau chaos list, or name a file: ./NAME.json',
    });
  }
  const file = path.resolve(directory, name);
  const found = statSync(file, { throwIfNoEntry: false });
  if (!found?.isFile()) throw new DevUsageError(`there is no file ${file}`);
  if (found.size > FILE_BYTES_MAX) throw new DevUsageError(`${file} is larger than 1 MiB`);
  return readScenario(await readText(file), name);
}

function builtInNames(): readonly string[] {
  return readdirSync(BUILT_IN)
    .filter((file) => file.endsWith(EXTENSION))
    .map((file) => file.slice(0, -EXTENSION.length))
    .sort();
}

function readBuiltIn(name: string): Scenario {
  return readScenario(readFileSync(path.join(BUILT_IN, name + EXTENSION), 'utf8'), name);
}
