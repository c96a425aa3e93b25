/** Finds out, before a source runs, whether its topics take transactions. */
import { type Client, MoldauError } from '@moldau/client';
import { BUILT_IN_PLUGINS } from '../built-in-plugins.ts';
import type { ConfigProblems, RawConfig } from '../sdk/config.ts';
import { configOf } from '../sdk/parse-config.ts';
import type { Plugin } from '../sdk/plugin.ts';
import { transformsOf } from '../transforms/chain.ts';
import { ROUTERS } from '../transforms/routing.ts';
import { findConnector } from './validation.ts';

/** Topics beyond these show at their first record. */
const TOPICS_MAX = 1_000;

/** Returns the problem of a valid configuration with exactly-once delivery, if a topic has `key.index`. @throws MoldauError */
export async function transactionProblems(
  { client, plugins }: { readonly client: Client; readonly plugins: readonly Plugin[] },
  resolved: RawConfig,
): Promise<ConfigProblems> {
  const topics = Object.values(knownTopics(plugins, resolved)).flat().slice(0, TOPICS_MAX);
  const keyed = await topicsWithKeyIndex(client, topics);
  if (keyed.length === 0) return {};
  return {
    'exactly.once.support': `A topic with key.index takes no transactions: ${keyed.join(', ')}. For delivery at least once, set exactly.once.support=disabled.`,
  };
}

/** Returns the topics that a source names, by their settings; none if a transform may send the records elsewhere. */
export function knownTopics(
  plugins: readonly Plugin[],
  resolved: RawConfig,
): Readonly<Record<string, readonly string[]>> {
  const connector = findConnector(plugins, resolved);
  const mayRoute = (plugin: Plugin): boolean =>
    !BUILT_IN_PLUGINS.includes(plugin) || ROUTERS.some((each) => each === plugin);
  if (connector?.type !== 'source' || transformsOf(resolved, plugins).some(mayRoute)) return {};
  return connector.topics?.(configOf(connector, resolved)) ?? {};
}

/** Leaves out topics that are missing, or whose configs are hidden. To write needs no right to see them. */
async function topicsWithKeyIndex(client: Client, topics: readonly string[]): Promise<string[]> {
  const found = topics.map(async (name) => {
    try {
      const [configs] = await client.admin().describeConfigs([{ type: 'topic', name }]);
      return configs?.entries.some((entry) => entry.name === 'key.index' && entry.value !== 'none') ? name : [];
    } catch (error) {
      if (error instanceof MoldauError && !error.retriable) return [];
      throw error;
    }
  });
  return (await Promise.all(found)).flat();
}
