import { createClient, string } from '@moldau/client';
import { service } from '../../services.ts';
import { Topic } from '../../topics.ts';
import type { Store } from './store.ts';

/** The topic has one partition, as etcd and a bucket of NATS have one log. */
export async function openMoldau(): Promise<Store> {
  const client = createClient({ bootstrap: (await service('threeBrokers')).bootstrap });
  const { name } = await Topic.create(client, { configs: { 'key.index': 'last', durability: 'flushed' } });
  const keys = client.keys(name, { key: string() });
  return {
    write: async (key, value, version) =>
      (await keys.append(key, [value], { ifVersion: version === null ? null : String(version) })).version,
    read: async (key) => (await keys.get(key))?.version,
  };
}
