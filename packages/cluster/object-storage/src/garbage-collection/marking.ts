import type { Offset, Ports } from '@moldau/base';
import type { ManifestItem, PointEntry } from '@moldau/proto';
import { type Bucket, DamagedBlob } from '../formats/bucket.ts';
import type { ClusterManifest } from '../formats/cluster-manifests.ts';
import { TIER_LIMITS_DEFAULT } from '../formats/limits.ts';
import { entriesOf, RESTORE_ENTRIES } from '../formats/manifest-entries.ts';
import { nameOf, type Pointer } from '../formats/object-key.ts';
import { pointsOf, readPoint } from '../formats/point-objects.ts';
import { withCopy } from '../formats/second-copy.ts';
import { BlobCache } from '../reads/blob-cache.ts';
import { RemoteLog } from '../reads/remote-log.ts';

/** The most partition trees that garbage collection reads at once. */
const WALKS_MAX = 8;
/**
 * The size of the cache with which garbage collection finds the objects in use. Each blob is read only once, so the
 * cache only lets tree roots that lie in the same object share its download.
 */
const CACHE_BYTES = 32 * 1024 * 1024;

/**
 * The error for a partition whose tree in the bucket has a damaged root or page. Garbage collection can delete nothing
 * then, since any object may belong to that partition.
 */
export class DamagedTree extends DamagedBlob {
  readonly of: ManifestItem;

  constructor(of: ManifestItem, cause: DamagedBlob) {
    super(cause.message, { cause });
    this.of = of;
  }
}

/**
 * The error for a restore point that is damaged, or has a damaged tree. Garbage collection can delete nothing then,
 * since any object may belong to that restore point.
 */
export class DamagedPoint extends DamagedBlob {
  constructor({ id }: PointEntry, cause: DamagedBlob) {
    super(`in the restore point ${id}, ${cause.message}`, { cause });
  }
}

/**
 * Visits each blob that the partition manifests and restore points of a cluster manifest refer to, in any cluster
 * folder.
 *
 * @throws DamagedTree, DamagedPoint, MissingSecret, ObjectStoreError
 */
export async function mark(
  ports: Pick<Ports, 'timers'>,
  bucket: Bucket,
  { manifests, entries }: ClusterManifest,
  visit: (at: Pointer) => void,
): Promise<void> {
  using blobs = new BlobCache(ports, bucket, { ...TIER_LIMITS_DEFAULT, cacheBytes: CACHE_BYTES });
  const walker = new Walker(blobs, visit);
  await walker.walk(manifests);
  const restored = [...entriesOf(RESTORE_ENTRIES, entries).values()].flatMap(({ point }) => point ?? []);
  const points = new Map([...pointsOf(entries).reverse(), ...restored].map((point) => [point.parts[0]?.id, point]));
  for (const point of points.values()) {
    for (const at of point.parts.flatMap(withCopy)) visit(at);
    try {
      await walker.walk((await readPoint(bucket, point)).manifests);
    } catch (error) {
      throw error instanceof DamagedBlob ? new DamagedPoint(point, error) : error;
    }
  }
}

/**
 * Walks the trees of several sets of partition manifests. It skips pages that it has already read, and roots that the
 * previous set had too.
 */
class Walker {
  readonly #blobs: BlobCache;
  readonly #visit: (at: Pointer) => void;
  /** For each page that was read, the offset from which it was walked. */
  readonly #pages = new Map<string, Offset>();
  #lastTrees: ReadonlyMap<string, unknown> = new Map();

  constructor(blobs: BlobCache, visit: (at: Pointer) => void) {
    this.#blobs = blobs;
    this.#visit = visit;
  }

  /**
   * Walks the trees of these partition manifests. The roots are read in the order of their objects and positions, so
   * that one download serves many partitions.
   */
  async walk(manifests: readonly ManifestItem[]): Promise<void> {
    const trees = new Map(
      manifests
        .flatMap((item) =>
          item.manifest?.root === undefined ? [] : { item, manifest: item.manifest, root: item.manifest.root },
        )
        .map((tree) => [`${tree.root.id}@${tree.root.position}/${tree.manifest.start}`, tree]),
    );
    const waiting = [...trees]
      .flatMap(([name, tree]) => (this.#lastTrees.has(name) ? [] : tree))
      .sort(({ root: a }, { root: b }) => Number(a.id > b.id) - Number(a.id < b.id) || a.position - b.position);
    this.#lastTrees = trees;
    const walk = async (): Promise<void> => {
      for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
        try {
          await new RemoteLog(this.#blobs, next.manifest).walk(this.#visit, (page, from) => this.#enters(page, from));
        } catch (error) {
          waiting.length = 0;
          throw error instanceof DamagedBlob ? new DamagedTree(next.item, error) : error;
        }
      }
    };
    await Promise.all(Array.from({ length: WALKS_MAX }, walk));
  }

  #enters(page: Pointer, from: Offset): boolean {
    const name = nameOf(page);
    if ((this.#pages.get(name) ?? Infinity) <= from) return false;
    this.#pages.set(name, from);
    return true;
  }
}
