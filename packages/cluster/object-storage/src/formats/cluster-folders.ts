/** What the bucket alone tells about the stores under the prefix. */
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

/** Folders under the prefix that a search for stores visits, with at most one request each. */
export const FOLDERS_MAX = 1000;
/** A living cluster may replace its catalog between the list and the read. */
const MANIFEST_READS_MAX = 4;

export interface FolderView {
  readonly isRetired: boolean;
  /** A clause that says why the points are those of the spares; or empty. */
  readonly problem: string;
  /** Unix time of the last catalog; undefined if there is none to read. */
  readonly savedMs: number | undefined;
  /** Oldest first. Pins that were put before this view protect them. */
  readonly points: readonly PointEntry[];
  /** The stores in which the points may have objects, each with a generation above those. */
  readonly reach: ReadonlyMap<string, number>;
}

export function isFolderId(text: string): boolean {
  return /^[\w-]{22}$/.test(text);
}

/** Returns undefined if the prefix has too many folders. @throws ObjectStoreError */
export async function listFolders(bucket: Bucket): Promise<string[] | undefined> {
  const folders = new Set<string>();
  let after: string | undefined;
  // Each request finds another folder or object, unless the store ignores where to begin.
  for (let requests = 0; folders.size <= FOLDERS_MAX && requests <= 2 * FOLDERS_MAX; requests++) {
    const { value: page = [] } = await bucket.keyPages('', after).next();
    // Web consoles create a folder as an object with the name of the prefix. Its key is empty.
    const keys = page.filter((key) => key !== '');
    const last = keys.at(-1);
    if (last === undefined) return [...folders].filter(isFolderId);
    for (const key of keys) folders.add(key.replace(/\/.*/s, ''));
    // "0" follows "/", so this skips the rest of the folder.
    after = last.replace(/\/.*/s, '0');
  }
  return undefined;
}

/**
 * Only the store's own controller knows which catalog is saved. But that one, or one that descends from it, is among those
 * with the highest sequence. So no sweep has yet begun without a point that all of these list.
 *
 * @throws DamagedBlob, MissingSecret, ObjectStoreError
 */
export async function viewFolder(access: FolderAccess): Promise<FolderView> {
  for (let attempt = 1; ; attempt++) {
    // In this order, no spare is of a later catalog than the listed ones.
    const ofFallbacks = (await listFallbackCopies(access)).at(-1)?.clusterManifest ?? '';
    const names = await newestClusterManifests(access);
    if (names.includes(RETIRED_MANIFEST)) return { ...viewOf(access.folder, []), isRetired: true };
    try {
      if (sequenceOf(ofFallbacks) > sequenceOf(names[0] ?? '')) throw new DamagedBlob('the newest catalog is missing');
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
    unread === undefined ? '' : `; ${read.length - fallbacks.length} of these cannot be read, as ${unread.message}`;
  return {
    ...viewOf(access.folder, fallbacks),
    problem: `${damage.message}, so the points are known only from their spare notes${lack}`,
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
    // A round may commit objects of the next generation, if a recovery has undone its beginning.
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
