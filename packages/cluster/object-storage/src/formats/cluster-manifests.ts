/**
 * A catalog is a copy of all heads in the bucket. Its name is SEQUENCE-RANDOM, and the controller stores the name of the
 * saved one. Each save takes the next sequence and deletes all other catalogs.
 *
 * A cluster that runs on copies of another's disks has the same store id, and its sweep would delete what the other needs.
 * The first to save removes the catalog that both know, so the other cannot save. If both save at once, at least one
 * lists the other's catalog. It gives up if that is new since its own start, and deletes it otherwise.
 */
import { getOrCreate, OBJECT_KEYS_MAX, type Random, randomUuid, utf8Encode } from '@moldau/base';
import { CatalogPart } from '@moldau/proto';
import type { Bucket } from './bucket.ts';
import { LENDER_NOTES, POINT_NOTES } from './manifest-entries.ts';
import { generationOf, objectsPrefix } from './object-key.ts';
import { StorageError } from './storage-error.ts';

/** Heads in one blob of a catalog, and as many topics and notes. The heads take up to 2 MiB. */
const PART_HEADS_MAX = 2000;
const SEQUENCE_DIGITS = 12;
const CATALOG_KEY = /\/catalogs\/(\d{12}-[\w-]{22})(-\d+)?$/;
/** Other clusters read only the first part. */
const FIRST_NOTES = new Set([POINT_NOTES.name, LENDER_NOTES.name]);
/** Marks a retired store by its name. No keeper saves beside a later catalog. */
export const LAST_CATALOG = '999999999999-retired000000000000000';

export type Catalog = Omit<CatalogPart, 'partCount'>;

/** A store, and how a broker reaches it. */
export interface StoreAccess {
  readonly store: string;
  readonly bucket: Bucket;
}

interface CatalogSave {
  /** The saved catalog; empty before the first. */
  readonly previous: string;
  readonly name: string;
  /** Names that this process has tried since `previous`. */
  readonly tried: readonly string[];
  readonly secretId: number;
}

/** The bucket does not show that the store belongs to this cluster. */
export class ForeignStore extends StorageError {
  override readonly name = 'ForeignStore';
}

/** The bucket has a later catalog than the one that this keeper knows as saved. */
export class OvertakenCatalog extends ForeignStore {
  readonly store: string;

  constructor(store: string, later: string) {
    super(`the catalog ${later} is of a cluster with a copy, or a later state, of these disks`);
    this.store = store;
  }
}

export function nextCatalogName(previous: string, random: Random): string {
  return `${String(sequenceOf(previous) + 1).padStart(SEQUENCE_DIGITS, '0')}-${randomUuid(random)}`;
}

/**
 * Puts the catalog. Returns the keys of all others, which may be deleted once the controller has stored the new name.
 *
 * @throws ForeignStore, ObjectStoreError, MissingSecret
 */
export async function putCatalog(access: StoreAccess, catalog: Catalog, save: CatalogSave): Promise<string[]> {
  const { previous, name, secretId } = save;
  const before = await listOwned(access, save);
  const notes = catalog.notes.toSorted((a, b) => Number(FIRST_NOTES.has(b.kind)) - Number(FIRST_NOTES.has(a.kind)));
  const partCount = Math.ceil(Math.max(catalog.heads.length, catalog.topics.length, notes.length, 1) / PART_HEADS_MAX);
  const keys = Array.from({ length: partCount }, (_, part) => keyOf(access, name, part));
  for (const [part, key] of keys.entries()) {
    const slice = <T>(all: readonly T[]): T[] => all.slice(part * PART_HEADS_MAX, (part + 1) * PART_HEADS_MAX);
    const plain = CatalogPart.encode({
      ...catalog,
      partCount,
      heads: slice(catalog.heads),
      topics: slice(catalog.topics),
      notes: slice(notes),
    });
    const sealed = await access.bucket.seal('catalog', plain, { key, position: 0, secretId });
    // A failed attempt may arrive late. It would bring a saved catalog back after another cluster has deleted it.
    await access.bucket.put(key, sealed, { attemptsMax: 1 });
  }
  const after = await list(access);
  // Only the second list is known to be valid, because it has the new catalog. The first may have missed a foreign one.
  const isRival = (other: string): boolean =>
    !before.has(other) && (sequenceOf(other) >= sequenceOf(name) || isForeign(other, after, save));
  const isWhole = after.get(name)?.length === partCount;
  after.delete(name);
  if (isWhole && after.has(previous) === before.has(previous) && ![...after.keys()].some(isRival))
    return [...after.values()].flat().slice(0, OBJECT_KEYS_MAX);
  await access.bucket.delete(keys);
  throw new ForeignStore('another keeper has saved at the same time, or the bucket does not list new objects at once');
}

/**
 * After this check no other cluster can finish a save, so the store may be swept.
 *
 * @throws ForeignStore, ObjectStoreError
 */
export async function checkSoleCatalog(access: StoreAccess, name: string): Promise<void> {
  const found = await list(access);
  if (found.size > 1 || !found.has(name)) throw new ForeignStore(`the bucket has other catalogs than ${name}`);
}

/** @throws DamagedBlob, MissingSecret, ObjectStoreError */
export async function readCatalog(access: StoreAccess, name: string): Promise<Catalog> {
  const first = await readCatalogPart(access, name, 0);
  const parts = [first];
  while (parts.length < first.partCount) parts.push(await readCatalogPart(access, name, parts.length));
  return {
    ...first,
    heads: parts.flatMap(({ heads }) => heads),
    topics: parts.flatMap(({ topics }) => topics),
    notes: parts.flatMap(({ notes }) => notes),
  };
}

/** @throws DamagedBlob, MissingSecret, ObjectStoreError */
export async function readCatalogPart(access: StoreAccess, name: string, part: number): Promise<CatalogPart> {
  const key = keyOf(access, name, part);
  return CatalogPart.decode(await access.bucket.open('catalog', await access.bucket.get(key), { key, position: 0 }));
}

/** Returns the names with the highest sequence. @throws ObjectStoreError */
export async function newestCatalogs(access: StoreAccess): Promise<string[]> {
  // The first part is put first. Others may remain of a failed attempt.
  const names = [...(await list(access))].flatMap(([name, keys]) => (keys[0] === keyOf(access, name, 0) ? name : []));
  return names.filter((name) => sequenceOf(name) === sequenceOf(names.at(-1) ?? ''));
}

/** Retires the store for good. @throws ObjectStoreError */
export function putLastCatalog(access: StoreAccess): Promise<void> {
  return access.bucket.put(keyOf(access, LAST_CATALOG, 0), [utf8Encode('retired\n')]);
}

/** @throws ObjectStoreError */
export async function isRetired(access: StoreAccess): Promise<boolean> {
  return (await list(access)).has(LAST_CATALOG);
}

/** The last one stays, in case the store's cluster is started again. @throws ObjectStoreError */
export async function deleteRetiredCatalogs(access: StoreAccess): Promise<void> {
  const found = await list(access);
  if (found.delete(LAST_CATALOG)) await access.bucket.delete([...found.values()].flat().slice(0, OBJECT_KEYS_MAX));
}

/** Lists the catalogs. @throws ForeignStore unless this cluster may save the next one */
async function listOwned(access: StoreAccess, save: CatalogSave): Promise<Map<string, string[]>> {
  const found = await list(access);
  if (found.has(LAST_CATALOG)) throw new ForeignStore(`another cluster has retired the store ${access.store}`);
  const foreign = [...found.keys()].find((other) => isForeign(other, found, save));
  if (foreign !== undefined) throw new OvertakenCatalog(access.store, foreign);
  // With objects this is the right bucket, and only the catalog was lost.
  if (isGone(found, save) && !(await hasObjects(access)))
    throw new ForeignStore(`the bucket has nothing of the store ${access.store}: it is another one, or was emptied`);
  return found;
}

function isGone(found: ReadonlyMap<string, unknown>, { previous }: CatalogSave): boolean {
  return previous !== '' && !found.has(previous);
}

function isForeign(other: string, found: ReadonlyMap<string, unknown>, save: CatalogSave): boolean {
  // Beside the saved catalog, one with the next sequence is a failed attempt, possibly of an earlier keeper.
  const sequenceMax = isGone(found, save) ? sequenceOf(save.previous) - 1 : sequenceOf(save.name);
  return sequenceOf(other) > sequenceMax && !save.tried.includes(other);
}

/** The marker of a folder is no object of the store. */
async function hasObjects({ store, bucket }: StoreAccess): Promise<boolean> {
  for await (const keys of bucket.keyPages(objectsPrefix(store)))
    if (keys.some((key) => generationOf(key) !== undefined)) return true;
  return false;
}

/** Returns the keys of each catalog. */
async function list(access: StoreAccess): Promise<Map<string, string[]>> {
  const found = new Map<string, string[]>();
  for await (const keys of access.bucket.keyPages(keyOf(access, '', 0))) {
    for (const key of keys) {
      const name = CATALOG_KEY.exec(key)?.[1];
      if (name !== undefined) getOrCreate(found, name, () => []).push(key);
    }
  }
  return found;
}

function keyOf({ store }: StoreAccess, name: string, part: number): string {
  return `${store}/catalogs/${name}${part === 0 ? '' : `-${part}`}`;
}

/** 0 for the empty name. */
export function sequenceOf(name: string): number {
  return Number(name.slice(0, SEQUENCE_DIGITS));
}
