import type { Ports } from '@moldau/base';
import type { BlobKind, Bucket } from '../formats/bucket.ts';
import type { TierLimits } from '../formats/limits.ts';
import { nameOf, type Pointer } from '../formats/object-key.ts';
import { isUnreadable, withCopy } from '../formats/second-copy.ts';
import { BlobCache } from './blob-cache.ts';

/** Memory of one search for damage. It holds the blocks that neighbouring partitions share. */
const PROBE_CACHE_BYTES = 32 * 1024 * 1024;

/** Finds out whether blobs are in the bucket now. It begins with nothing cached, so one probe serves one short piece of work. */
export class Probe {
  /** For the roots and pages on the way. */
  readonly blobs: BlobCache;
  readonly #faults = new Map<string, Promise<string | undefined>>();

  constructor(ports: Pick<Ports, 'timers'>, bucket: Bucket, limits: TierLimits) {
    this.blobs = new BlobCache(ports, bucket, { ...limits, cacheBytes: PROBE_CACHE_BYTES });
  }

  /** Returns why the blob or its second copy cannot be read; undefined if both are sound. @throws ObjectStoreError */
  async faultOf(at: Pointer, kind: BlobKind): Promise<string | undefined> {
    for (const each of withCopy(at)) {
      // One bad download is no damage.
      const known =
        this.#faults.get(nameOf(each)) ?? this.#try(each, kind).then((fault) => fault && this.#try(each, kind));
      this.#faults.set(nameOf(each), known);
      const fault = await known;
      if (fault !== undefined) return fault;
    }
    return undefined;
  }

  async #try(at: Pointer, kind: BlobKind): Promise<string | undefined> {
    try {
      await this.blobs.check(at, kind);
      return undefined;
    } catch (error) {
      if (isUnreadable(error)) return error.message;
      throw error;
    }
  }
}
