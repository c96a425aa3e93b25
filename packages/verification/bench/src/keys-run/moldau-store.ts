import { createClient, string } from '@moldau/client';
import { BROKERS } from '../against/contestants/contestant.ts';
import type { MoldauServer, Store } from './store.ts';

const TOPIC = 'state';

export async function openMoldau({ bootstrap, partitions }: MoldauServer): Promise<Store> {
  const client = createClient({ bootstrap, clientId: 'bench' });
  const configs = { 'key.index': 'last', durability: 'flushed' };
  await client.admin().createTopics([{ name: TOPIC, partitions, replicationFactor: BROKERS, configs }]);
  const keys = client.keys(TOPIC, { key: string() });
  return {
    write: async (key, value, version) =>
      (await keys.append(key, [value], { ifVersion: version === null ? null : String(version) })).version,
    read: async (key) => (await keys.get(key))?.version,
  };
}
