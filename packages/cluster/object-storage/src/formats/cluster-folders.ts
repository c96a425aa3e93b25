/**
 * Lists the cluster folders under the configured prefix, including those of other clusters, and reads their restore
 * points. It needs only the bucket, and asks no cluster.
 */
import type { ClusterManifestPart, PointEntry } from '@moldau/proto';
import { type Bucket, DamagedBlob } from './bucket.ts';
import {
  type FolderAccess,
  newestClusterManifests,
  RETIRED_MANIFEST,
  readClusterManifestPart,
  sequenceOf,
} from './cluster-manifests.ts';
import { listFallbackCopies, readFallbackCopies } from './fallback-copies.ts';
import { entriesOf, LENDER_ENTRIES } from './manifest-entries.ts';
import { pointsOf } from './point-objects.ts';

/** The most folders under the bucket's prefix that `listFolders` visits. Each folder costs at most one request. */
export const FOLDERS_MAX = 1000;
/**
 * The most attempts to list and then read a folder's cluster manifest. An attempt fails if the running cluster replaces
 * the manifest between the two steps.
 */
const MANIFEST_READS_MAX = 4;

export interface FolderView {
  readonly isRetired: boolean;
  /**
   * Why the cluster manifest could not be used, so that the restore points were read from their fallback copies. It is
   * a clause for users, and empty if the cluster manifest was read.
   */
  readonly problem: string;
  /** Unix time at which the last cluster manifest was saved; undefined if none can be read. */
  readonly savedMs: number | undefined;
  /**
   * The restore points, oldest first. Their objects are safe from garbage collection if the caller had pinned them
   * before it read this view.
   */
  readonly points: readonly PointEntry[];
  /**
   * The cluster folders in which the restore points may have objects. The value for a folder is a generation of garbage
   * collection: all those objects were written in lower generations.
   */
  readonly reach: ReadonlyMap<string, number>;
}

export function isFolderId(text: string): boolean {
  return /^[\w-]{22}$/.test(text);
}

/**
 * Returns the ids of the cluster folders under the prefix, or undefined if there are too many folders.
 *
 * @throws ObjectStoreError
 */
export async function listFolders(bucket: Bucket): Promise<string[] | undefined> {
  const folders = new Set<string>();
  let after: string | undefined;
  // Each request finds a new folder or object. Limit the requests too, so that the loop ends even if the object store
  // ignores `after`.
  for (let requests = 0; folders.size <= FOLDERS_MAX && requests <= 2 * FOLDERS_MAX; requests++) {
    const { value: page = [] } = await bucket.keyPages('', after).next();
    // Skip the empty key. A web console creates a folder as an object that is named like the prefix, and relative to
    // the prefix that key is empty.
    const keys = page.filter((key) => key !== '');
    const last = keys.at(-1);
    if (last === undefined) return [...folders].filter(isFolderId);
    for (const key of keys) folders.add(key.replace(/\/.*/s, ''));
    // The character "0" sorts right after "/", so the next request skips the remaining keys of the last folder.
    after = last.replace(/\/.*/s, '0');
  }
  return undefined;
}

/**
 * Reads the restore points of a cluster folder from the bucket.
 *
 * Only the controller of the folder's cluster knows which cluster manifest counts as saved. But the saved one, or a
 * descendant of it, is among those with the highest sequence number. So a restore point that all manifests with that
 * number list is safe: no garbage collection has yet started without it.
 *
 * @throws DamagedBlob, MissingSecret, ObjectStoreError
 */
export async function viewFolder(access: FolderAccess): Promise<FolderView> {
  for (let attempt = 1; ; attempt++) {
    // List the fallback copies first. Then none of them can be newer than the cluster manifests listed next.
    const ofFallbacks = (await listFallbackCopies(access)).at(-1)?.clusterManifest ?? '';
    const names = await newestClusterManifests(access);
    if (names.includes(RETIRED_MANIFEST)) return { ...viewOf(access.folder, []), isRetired: true };
    try {
      if (sequenceOf(ofFallbacks) > sequenceOf(names[0] ?? ''))
        throw new DamagedBlob('the newest cluster manifest is missing');
      const clusterManifests: ClusterManifestPart[] = [];
      for (const name of names)
        clusterManifests.push({ ...(await readClusterManifestPart(access, name, 0)), manifests: [], topics: [] });
      return viewOf(access.folder, clusterManifests);
    } catch (error) {
      if (!(error instanceof DamagedBlob)) throw error;
      if (attempt === MANIFEST_READS_MAX) return await viewFallbackCopies(access, error);
    }
  }
}

async function viewFallbackCopies(access: FolderAccess, damage: DamagedBlob): Promise<FolderView> {
  const read = await readFallbackCopies(access, await listFallbackCopies(access));
  const fallbacks = read.flatMap((each) => (each instanceof Error ? [] : each));
  const unread = read.findLast((each) => each instanceof Error);
  if (fallbacks.length === 0) throw unread ?? damage;
  const lack =
    unread === undefined
      ? ''
      : `; ${read.length - fallbacks.length} of these cannot be read, because ${unread.message}`;
  return {
    ...viewOf(access.folder, fallbacks),
    problem: `${damage.message}, so the restore points are known only from their fallback copies${lack}`,
    savedMs: undefined,
    points: pointsOf(fallbacks.flatMap(({ entries }) => entries)),
  };
}

function viewOf(folder: string, clusterManifests: readonly ClusterManifestPart[]): FolderView {
  const [first = [], ...others] = clusterManifests.map(({ entries }) => pointsOf(entries));
  const ids = others.map((points) => new Set(points.map(({ id }) => id)));
  const reach = new Map<string, number>();
  const raise = (of: string, end: number): unknown => reach.set(of, Math.max(reach.get(of) ?? 0, end));
  for (const { generation, entries } of clusterManifests) {
    // Include the generation after the manifest's own. The storage coordinator may have raised the generation, and
    // undone that when it reloaded its state. An upload may still commit objects of the raised generation.
    raise(folder, generation + 2);
    for (const [lender, { generationEnd }] of entriesOf(LENDER_ENTRIES, entries)) raise(lender, generationEnd);
  }
  return {
    isRetired: false,
    problem: '',
    savedMs:
      clusterManifests.length === 0
        ? undefined
        : Math.max(...clusterManifests.map(({ savedMs, generationMs }) => savedMs || generationMs)),
    points: first.filter(({ id }) => ids.every((each) => each.has(id))),
    reach,
  };
}
