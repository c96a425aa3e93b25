import { pathToFileURL } from 'node:url';
import { BUILT_IN_PLUGINS } from '../built-in-plugins.ts';
import type { Plugin } from '../sdk/plugin.ts';

export const PLUGIN_TYPES: readonly Plugin['type'][] = [
  'source',
  'sink',
  'converter',
  'header_converter',
  'transformation',
  'predicate',
];

export function moduleUrl(module: string | URL): string {
  return String(module).startsWith('file:') ? String(module) : pathToFileURL(String(module)).href;
}

/** Returns the built-in plugins and those that the modules export. Rejects a module without any, and a name twice. */
export async function loadPlugins(urls: readonly string[]): Promise<readonly Plugin[]> {
  const plugins = new Set(BUILT_IN_PLUGINS);
  for (const url of urls) {
    const exported = Object.values<unknown>(await import(url))
      .flat()
      .filter(isPlugin);
    if (exported.length === 0) throw new Error(`${url} exports no connector, converter, transform or predicate`);
    for (const plugin of exported) {
      if ([...plugins].some((other) => other !== plugin && other.name === plugin.name))
        throw new Error(`${url} exports a second plugin with the name ${plugin.name}: rename it`);
      plugins.add(plugin);
    }
  }
  return [...plugins];
}

function isPlugin(value: unknown): value is Plugin {
  if (typeof value !== 'object' || value === null || !('type' in value && 'name' in value && 'config' in value))
    return false;
  return PLUGIN_TYPES.some((type) => type === value.type);
}
