import { libraryIn, service } from '../../services.ts';
import type { Store } from './store.ts';

/** The part of etcd3 that the benchmark uses: the plain calls, which its builders wrap. */
interface Etcd3 {
  readonly maintenance: { status(): Promise<{ leader: string; header: { member_id: string } }> };
  readonly kv: {
    txn(request: object): Promise<{ succeeded: boolean; header: { revision: string } }>;
    range(request: object): Promise<{ kvs: readonly { mod_revision: string }[] }>;
  };
}

/** Uses only the leader, because another member would forward each request. */
export async function openEtcd(): Promise<Store> {
  const library = libraryIn<{ Etcd3: new (options: object) => Etcd3 }>(await service('libraries'), 'etcd3');
  for (const hosts of await service('etcd')) {
    const client = new library.Etcd3({ hosts });
    const { leader, header } = await client.maintenance.status();
    if (leader === header.member_id) return storeOf(client);
  }
  throw new Error('etcd has no leader');
}

function storeOf({ kv }: Etcd3): Store {
  return {
    write: async (name, value, version) => {
      const key = Buffer.from(name);
      const { succeeded, header } = await kv.txn({
        compare: [{ key, target: 'Mod', result: 'Equal', mod_revision: version ?? 0 }],
        success: [{ request_put: { key, value } }],
      });
      if (!succeeded) throw new Error(`${name} does not have version ${version}`);
      return header.revision;
    },
    // A range is linearizable unless it asks to be serializable.
    read: async (name) => (await kv.range({ key: Buffer.from(name) })).kvs[0]?.mod_revision,
  };
}
