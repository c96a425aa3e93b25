import {
  bytesEqual,
  DiskError,
  type ObjectStorage,
  type ObjectStore,
  ObjectStoreError,
  type Ports,
  randomUuid,
  withTimeout,
} from '@moldau/base';
import { DirectoryObjectStore, makePrivate, NodeDisk } from '@moldau/host';
import { openS3ObjectStore } from '@moldau/s3';
import type { StorageConfig } from './storage-settings.ts';

/** Longest time for which a silent bucket delays the start of a broker. */
const PROBE_MS_MAX = 5000;
const VERSIONS_WARNING =
  'the bucket keeps versions, so deleted records stay in it and cost money, unless a lifecycle rule removes noncurrent versions and expired delete markers';

type StoragePorts = Pick<Ports, 'clock' | 'timers' | 'random' | 'logger'>;

/** Opens the store, and tries each of its calls. `rejection` says what is wrong, unless that is an outage. */
export async function openStorage(
  config: StorageConfig,
  ports: StoragePorts,
): Promise<{ storage: ObjectStorage; rejection?: string }> {
  const { location, secrets, tuning = {}, timeoutMs } = config;
  let isVersioned = false;
  const onVersioned = (): void => {
    if (!isVersioned) ports.logger.warn(VERSIONS_WARNING, { location });
    isVersioned = true;
  };
  const store =
    config.directory === undefined
      ? await openS3ObjectStore({ ...config.bucket, timeoutMs, onVersioned }, config.prefix)
      : // With lanes of its own, so that a mount that hangs does not hold up the logs.
        new DirectoryObjectStore({ ...ports, disk: new NodeDisk() }, config);
  const storage = { store, location, secrets, tuning };
  const late = (): Error => new ObjectStoreError('unavailable', `no response in ${PROBE_MS_MAX} ms`);
  try {
    await withTimeout(ports.timers, prepare(store, config, ports), { timeoutMs: PROBE_MS_MAX, late });
    ports.logger.info('object storage works', { location, secretIds: secrets.map(({ id }) => id) });
    return { storage };
  } catch (error) {
    if (!(error instanceof ObjectStoreError)) throw error;
    ports.logger.warn('object storage does not work', { location, kind: error.kind, reason: error.message });
    if (error.kind === 'unavailable' || error.kind === 'throttled') return { storage };
    return { storage, rejection: `remote.log.storage.url ${location} cannot be used: ${error.message}` };
  }
}

/** @throws ObjectStoreError */
async function prepare(store: ObjectStore, { directory }: StorageConfig, ports: StoragePorts): Promise<void> {
  await probe(store, ports);
  if (directory === undefined) return;
  await makePrivate(directory).catch((error: unknown) => {
    throw error instanceof DiskError ? new ObjectStoreError('unavailable', error.message) : error;
  });
}

async function probe(store: ObjectStore, { random }: StoragePorts): Promise<void> {
  const key = `probes/${randomUuid(random)}`;
  const bytes = random.bytes(16);
  // A list comes first, because some stores create a misspelt bucket at the first put.
  await store.list(key);
  await store.put(key, [bytes]);
  try {
    const [part, { keys }] = await Promise.all([store.get(key, { position: 4, bytes: 8 }), store.list(key)]);
    if (!bytesEqual(part, bytes.subarray(4, 12)) || !keys.includes(key))
      throw new ObjectStoreError('misconfigured', 'the object store does not show an object right after its put');
  } finally {
    await store.delete([key]);
  }
  // Readers of a replaced object look for its successor only if the store reports it as missing.
  const isMissing = await store.get(key).then(
    () => false,
    (error: unknown) => {
      if (error instanceof ObjectStoreError && error.kind === 'missing') return true;
      throw error;
    },
  );
  if (!isMissing)
    throw new ObjectStoreError('misconfigured', 'the object store still has an object after its deletion');
}
