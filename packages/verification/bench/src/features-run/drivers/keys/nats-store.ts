import { checkSettings, type Settings } from '../../../stated-settings.ts';
import { libraryIn, service } from '../../services.ts';
import type { Store } from './store.ts';

/** The parts of NATS's client that the benchmark uses. */
interface Transport {
  connect(options: object): Promise<unknown>;
}

interface KeyValue {
  readonly Kvm: new (connection: unknown) => { create(name: string, options: object): Promise<Bucket> };
}

interface Bucket {
  put(key: string, value: Uint8Array, options: { previousSeq: number; timeout: number }): Promise<number>;
  get(key: string): Promise<{ revision: number } | null>;
  status(): Promise<{ streamInfo: { config: Settings; cluster: { leader: string } } }>;
}

/** The default of 5 s could end a run while a thousand writes wait for a slow disk. */
const WRITE_MS_MAX = 60_000;

/** Connects to the leader of the bucket's stream, because another server would forward each request. */
export async function openNats(): Promise<Store> {
  const [folder, addresses] = [await service('libraries'), await service('nats')];
  const { connect } = libraryIn<Transport>(folder, '@nats-io/transport-node');
  const { Kvm } = libraryIn<KeyValue>(folder, '@nats-io/kv');
  // With direct gets, which are the default, any replica answers, and a read may miss an acknowledged write.
  const options = { replicas: addresses.length, storage: 'file', allow_direct: false };
  for (const [index, servers] of addresses.entries()) {
    const bucket = await new Kvm(await connect({ servers })).create('state', options);
    const { config, cluster } = (await bucket.status()).streamInfo;
    checkSettings('NATS', {
      stated: { num_replicas: addresses.length, storage: 'file', allow_direct: false },
      actual: config,
    });
    if (cluster.leader !== `server-${index + 1}`) continue;
    return {
      write: (key, value, version) =>
        bucket.put(key, value, { previousSeq: Number(version ?? 0), timeout: WRITE_MS_MAX }),
      read: async (key) => (await bucket.get(key))?.revision,
    };
  }
  throw new Error('the stream of NATS has no leader');
}
