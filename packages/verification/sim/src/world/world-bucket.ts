import { type ObjectStorage, type ObjectStore, type Ports, type StorageTuning, storageSecret } from '@moldau/base';
import { ControllerService, PointBrokerService, TierKeeperService, TierUploadsService } from '@moldau/proto';
import { SimObjectStore, simCrypto } from '@moldau/sim-host';
import { BucketReader } from './observe/bucket-reader.ts';
import { TierGhosts } from './observe/tier-ghosts.ts';
import { PointSteps } from './point-steps.ts';
import type { Tap } from './tapped-rpc.ts';
import type { Succession, World } from './world.ts';

const COMMIT_PATHS: readonly string[] = [
  TierKeeperService.openHeads,
  TierKeeperService.commitHeads,
  ControllerService.confirmKeeper,
  ControllerService.finishAdoption,
  ControllerService.createFromHeads,
  ControllerService.beginRestore,
  ControllerService.continueRestore,
  ControllerService.deleteKeptTopics,
  PointBrokerService.stepPoint,
  TierUploadsService.reopen,
].map(({ path }) => path);
/** Few, so that a garbage collection lists several pages. */
const PAGE_KEYS = 40;
const SECRET = 'secret of the simulation';

/** The object store of a tiered world. */
export class WorldBucket {
  readonly store: SimObjectStore;
  readonly ghosts: TierGhosts;
  readonly steps: PointSteps;
  /**
   * Draws after how many ms a request that changes manifests, cluster manifest, recovery from the bucket, a point or a
   * restore arrives once more.
   */
  repeatMs: (() => number) | undefined;
  readonly tap: Tap = { repeats: (path) => (COMMIT_PATHS.includes(path) ? this.repeatMs?.() : undefined) };
  readonly #tuning: StorageTuning;
  readonly #reader: BucketReader;

  constructor({ scheduler, random, ghost }: World, tuning: StorageTuning, succession?: Succession) {
    const [first, remains] = [succession?.first.bucket, succession?.remains];
    const crypto = simCrypto(scheduler);
    const { key: secret } = storageSecret(crypto, SECRET);
    this.#tuning = tuning;
    this.steps = new PointSteps(random.fork('point steps'));
    this.#reader = first ? first.#reader : new BucketReader((salt) => crypto.hmac('sha-256', secret, salt));
    this.ghosts = new TierGhosts(ghost, this.#reader);
    this.store = first && !remains ? first.store : new SimObjectStore(scheduler, random.fork('bucket'));
    this.store.pageKeys = PAGE_KEYS;
    const { objects, onChange } = this.store;
    for (const [key, bytes] of remains ?? []) objects.set(key, bytes);
    for (const key of objects.keys()) ghost.bucket.keys.add(key);
    this.store.onChange = (key, bytes) => {
      onChange?.(key, bytes);
      this.ghosts.objectChanged(key, bytes);
    };
  }

  connect(ports: Ports, host: string): ObjectStorage {
    return simStorage(ports, this.store.connect(ports.timers, host), this.#tuning);
  }
}

export function simStorage({ crypto }: Ports, store: ObjectStore, tuning: StorageTuning): ObjectStorage {
  return { store, location: 'sim://bucket', secrets: [storageSecret(crypto, SECRET)], tuning };
}
