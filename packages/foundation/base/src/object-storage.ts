import { utf8Encode } from './bytes/utf8.ts';
import type { Crypto } from './ports/crypto.ts';
import type { ObjectStore } from './ports/object-store.ts';

/** What a broker needs for tiered topics. */
export interface ObjectStorage {
  readonly store: ObjectStore;
  /** Names bucket and prefix, such as `s3://history/prod`. It is the same on all brokers, and is no secret. */
  readonly location: string;
  /** At least one, the newest first. */
  readonly secrets: readonly StorageSecret[];
  /** Overrides of the defaults. */
  readonly tuning?: Partial<StorageTuning>;
}

/** A secret that encrypts the objects. */
export interface StorageSecret {
  /** A fingerprint in `[1, 2^31)`, which may be shown. */
  readonly id: number;
  readonly key: Uint8Array;
}

/** The sizes and intervals of uploads and downloads. Stored trees stay readable when they change. */
export interface TierLimits {
  /** Interval between a broker's rounds of uploads. Default 1 min. */
  readonly roundMs: number;
  /** Waiting bytes that start a round early. A step of compaction reads half as much. Default 64 MiB. */
  readonly roundBytes: number;
  /** Size at which batches get an object of their own. Default 4 MiB. */
  readonly extentBytes: number;
  /** Size at which a pack is put. Default 16 MiB. */
  readonly packBytes: number;
  /** Packs are downloaded in blocks of this size. Default 1 MiB. */
  readonly blockBytes: number;
  /** Entries of a page. Default 64; at least 2. */
  readonly pageEntries: number;
  /** Number of loose extents at which they are joined at once. Default 128. */
  readonly looseMax: number;
  /** The loose extents of each such period are joined after it. Default 1 h. */
  readonly mergeMs: number;
  /** Loose extents and roots are written again in each such period, which frees old packs. Default 1 day. */
  readonly repackMs: number;
  /** Bytes of running puts from which a writer waits. Default 64 MiB. */
  readonly inFlightBytes: number;
  /** Memory for downloads. Default 256 MiB. */
  readonly cacheBytes: number;
  /** Time for which the cache keeps an extent for a reader that has not reached its end. Default 5 s. */
  readonly holdMs: number;
  /** Extents that are downloaded ahead of a sequential reader. Default 16. */
  readonly readAhead: number;
  /** Memory for the keys of a compaction. Default 32 MiB, which holds a million. */
  readonly mapBytes: number;
}

export interface StorageTuning extends TierLimits {
  /** The interval at which the cluster manifest is saved. Default 1 min. */
  readonly saveMs: number;
  /** The interval of garbage collection. Default 6 h. */
  readonly garbageCollectionMs: number;
  /** Interval between the beginnings of two scrubs. Default 7 days. */
  readonly scrubMs: number;
  /** Most that a scrub downloads. Default 8 MiB. */
  readonly scrubBytesPerSecond: number;
}

/** Derives key and id from the operator's text. Stored objects depend on every byte of this. */
export function storageSecret(crypto: Pick<Crypto, 'hmac'>, text: string): StorageSecret {
  const derive = (purpose: string): Uint8Array => crypto.hmac('sha-256', utf8Encode(text), utf8Encode(purpose));
  const print = derive('moldau storage id');
  const id = new DataView(print.buffer, print.byteOffset).getUint32(0) >>> 1;
  return { id: Math.max(id, 1), key: derive('moldau storage key') };
}
