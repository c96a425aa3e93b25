import type { Ports } from '@moldau/base';
import type { BlobKind, Bucket } from '../formats/bucket.ts';
import type { TierLimits } from '../formats/limits.ts';
import { nameOf, type Pointer } from '../formats/object-key.ts';
import { isUnreadable, withCopy } from '../formats/second-copy.ts';
import { BlobCache } from './blob-cache.ts';

/**
 * The cache size of one search for damage. The cache lets partitions with blobs in the same object share its download.
 */
const PROBE_CACHE_BYTES = 32 * 1024 * 1024;

/**
 * Checks whether blobs can be read from the bucket right now. A probe has its own cache, which starts empty, and
 * remembers its results. So use a probe only briefly, and make a new one for the next check.
 */
export class Probe {
  /** The cache for the roots and pages that lead to the checked blobs. */
  readonly blobs: BlobCache;
  readonly #faults = new Map<string, Promise<string | undefined>>();

  constructor(ports: Pick<Ports, 'timers'>, bucket: Bucket, limits: TierLimits) {
    this.blobs = new BlobCache(ports, bucket, { ...limits, cacheBytes: PROBE_CACHE_BYTES });
  }

  /**
   * Returns why the blob or its second copy cannot be read, or undefined if both are intact.
   *
   * @throws ObjectStoreError
   */
  async faultOf(at: Pointer, kind: BlobKind): Promise<string | undefined> {
    for (const each of withCopy(at)) {
      // Try twice, since one bad download does not prove damage.
      const known =
        this.#faults.get(nameOf(each)) ?? this.#try(each, kind).then((fault) => fault && this.#try(each, kind));
      this.#faults.set(nameOf(each), known);
      const fault = await known;
      if (fault !== undefined) return fault;
    }
    return undefined;
  }

  [Symbol.dispose](): void {
    this.blobs.close();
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
