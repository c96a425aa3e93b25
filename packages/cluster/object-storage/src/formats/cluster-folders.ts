/** What the bucket alone tells about the stores under the prefix. */
import type { CatalogPart, PointNote } from '@moldau/proto';
import { type Bucket, DamagedBlob } from './bucket.ts';
import { LAST_CATALOG, newestCatalogs, readCatalogPart, type StoreAccess, sequenceOf } from './cluster-manifests.ts';
import { listSpares, readSpares } from './fallback-copies.ts';
import { LENDER_NOTES, notesOf } from './manifest-entries.ts';
import { pointsOf } from './point-objects.ts';

/** Folders under the prefix that a search for stores visits, with at most one request each. */
export const STORES_MAX = 1000;
/** A living cluster may replace its catalog between the list and the read. */
const CATALOG_READS_MAX = 4;

export interface StoreView {
  readonly isRetired: boolean;
  /** A clause that says why the points are those of the spares; or empty. */
  readonly problem: string;
  /** Unix time of the last catalog; undefined if there is none to read. */
  readonly savedMs: number | undefined;
  /** Oldest first. Pins that were put before this view protect them. */
  readonly points: readonly PointNote[];
  /** The stores in which the points may have objects, each with a generation above those. */
  readonly reach: ReadonlyMap<string, number>;
}

export function isStoreId(text: string): boolean {
  return /^[\w-]{22}$/.test(text);
}

/** Returns undefined if the prefix has too many folders. @throws ObjectStoreError */
export async function listStores(bucket: Bucket): Promise<string[] | undefined> {
  const folders = new Set<string>();
  let after: string | undefined;
  // Each request finds another folder or object, unless the store ignores where to begin.
  for (let requests = 0; folders.size <= STORES_MAX && requests <= 2 * STORES_MAX; requests++) {
    const { value: page = [] } = await bucket.keyPages('', after).next();
    // Web consoles create a folder as an object with the name of the prefix. Its key is empty.
    const keys = page.filter((key) => key !== '');
    const last = keys.at(-1);
    if (last === undefined) return [...folders].filter(isStoreId);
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
export async function viewStore(access: StoreAccess): Promise<StoreView> {
  for (let attempt = 1; ; attempt++) {
    // In this order, no spare is of a later catalog than the listed ones.
    const spared = (await listSpares(access)).at(-1)?.catalog ?? '';
    const names = await newestCatalogs(access);
    if (names.includes(LAST_CATALOG)) return { ...viewOf(access.store, []), isRetired: true };
    try {
      if (sequenceOf(spared) > sequenceOf(names[0] ?? '')) throw new DamagedBlob('the newest catalog is missing');
      const catalogs: CatalogPart[] = [];
      for (const name of names) catalogs.push({ ...(await readCatalogPart(access, name, 0)), heads: [], topics: [] });
      return viewOf(access.store, catalogs);
    } catch (error) {
      if (!(error instanceof DamagedBlob)) throw error;
      if (attempt === CATALOG_READS_MAX) return await viewSpares(access, error);
    }
  }
}

async function viewSpares(access: StoreAccess, damage: DamagedBlob): Promise<StoreView> {
  const read = await readSpares(access, await listSpares(access));
  const spares = read.flatMap((each) => (each instanceof Error ? [] : each));
  const unread = read.findLast((each) => each instanceof Error);
  if (spares.length === 0) throw unread ?? damage;
  const lack =
    unread === undefined ? '' : `; ${read.length - spares.length} of these cannot be read, as ${unread.message}`;
  return {
    ...viewOf(access.store, spares),
    problem: `${damage.message}, so the points are known only from their spare notes${lack}`,
    savedMs: undefined,
    points: pointsOf(spares.flatMap(({ notes }) => notes)),
  };
}

function viewOf(store: string, catalogs: readonly CatalogPart[]): StoreView {
  const [first = [], ...others] = catalogs.map(({ notes }) => pointsOf(notes));
  const ids = others.map((points) => new Set(points.map(({ id }) => id)));
  const reach = new Map<string, number>();
  const raise = (of: string, end: number): unknown => reach.set(of, Math.max(reach.get(of) ?? 0, end));
  for (const { generation, notes } of catalogs) {
    // A round may commit objects of the next generation, if a recovery has undone its beginning.
    raise(store, generation + 2);
    for (const [lender, { generationEnd }] of notesOf(LENDER_NOTES, notes)) raise(lender, generationEnd);
  }
  return {
    isRetired: false,
    problem: '',
    savedMs:
      catalogs.length === 0
        ? undefined
        : Math.max(...catalogs.map(({ savedMs, generationMs }) => savedMs || generationMs)),
    points: first.filter(({ id }) => ids.every((each) => each.has(id))),
    reach,
  };
}
