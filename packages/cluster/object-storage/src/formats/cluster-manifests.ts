/**
 * A catalog is a copy of all heads in the bucket. Its name is SEQUENCE-RANDOM, and the controller stores the name of the
 * saved one. Each save takes the next sequence and deletes all other catalogs.
 *
 * A cluster that runs on copies of another's disks has the same store id, and its sweep would delete what the other needs.
 * The first to save removes the catalog that both know, so the other cannot save. If both save at once, at least one
 * lists the other's catalog. It gives up if that is new since its own start, and deletes it otherwise.
 */
import { getOrCreate, OBJECT_KEYS_MAX, type Random, randomUuid, utf8Encode } from '@moldau/base';
import { ClusterManifestPart } from '@moldau/proto';
import type { Bucket } from './bucket.ts';
import { LENDER_ENTRIES, POINT_ENTRIES } from './manifest-entries.ts';
import { generationOf, objectsPrefix } from './object-key.ts';
import { StorageError } from './storage-error.ts';

/** Heads in one blob of a catalog, and as many topics and notes. The heads take up to 2 MiB. */
const PART_MANIFESTS_MAX = 2000;
const SEQUENCE_DIGITS = 12;
const MANIFEST_KEY = /\/catalogs\/(\d{12}-[\w-]{22})(-\d+)?$/;
/** Other clusters read only the first part. */
const FIRST_ENTRIES = new Set([POINT_ENTRIES.name, LENDER_ENTRIES.name]);
/** Marks a retired store by its name. No keeper saves beside a later catalog. */
export const RETIRED_MANIFEST = '999999999999-retired000000000000000';

export type ClusterManifest = Omit<ClusterManifestPart, 'partCount'>;

/** A store, and how a broker reaches it. */
export interface FolderAccess {
  readonly folder: string;
  readonly bucket: Bucket;
}

interface ManifestSave {
  /** The saved catalog; empty before the first. */
  readonly previous: string;
  readonly name: string;
  /** Names that this process has tried since `previous`. */
  readonly tried: readonly string[];
  readonly secretId: number;
}

/** The bucket does not show that the store belongs to this cluster. */
export class ForeignFolder extends StorageError {
  override readonly name = 'ForeignFolder';
}

/** The bucket has a later catalog than the one that this keeper knows as saved. */
export class OvertakenManifest extends ForeignFolder {
  readonly folder: string;

  constructor(folder: string, later: string) {
    super(`the catalog ${later} is of a cluster with a copy, or a later state, of these disks`);
    this.folder = folder;
  }
}

export function nextClusterManifestName(previous: string, random: Random): string {
  return `${String(sequenceOf(previous) + 1).padStart(SEQUENCE_DIGITS, '0')}-${randomUuid(random)}`;
}

/**
 * Puts the catalog. Returns the keys of all others, which may be deleted once the controller has stored the new name.
 *
 * @throws ForeignFolder, ObjectStoreError, MissingSecret
 */
export async function putClusterManifest(
  access: FolderAccess,
  clusterManifest: ClusterManifest,
  save: ManifestSave,
): Promise<string[]> {
  const { previous, name, secretId } = save;
  const before = await listOwned(access, save);
  const entries = clusterManifest.entries.toSorted(
    (a, b) => Number(FIRST_ENTRIES.has(b.kind)) - Number(FIRST_ENTRIES.has(a.kind)),
  );
  const partCount = Math.ceil(
    Math.max(clusterManifest.manifests.length, clusterManifest.topics.length, entries.length, 1) / PART_MANIFESTS_MAX,
  );
  const keys = Array.from({ length: partCount }, (_, part) => keyOf(access, name, part));
  for (const [part, key] of keys.entries()) {
    const slice = <T>(all: readonly T[]): T[] => all.slice(part * PART_MANIFESTS_MAX, (part + 1) * PART_MANIFESTS_MAX);
    const plain = ClusterManifestPart.encode({
      ...clusterManifest,
      partCount,
      manifests: slice(clusterManifest.manifests),
      topics: slice(clusterManifest.topics),
      entries: slice(entries),
    });
    const sealed = await access.bucket.seal('cluster manifest', plain, { key, position: 0, secretId });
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
  throw new ForeignFolder('another keeper has saved at the same time, or the bucket does not list new objects at once');
}

/**
 * After this check no other cluster can finish a save, so the store may be swept.
 *
 * @throws ForeignFolder, ObjectStoreError
 */
export async function checkSoleClusterManifest(access: FolderAccess, name: string): Promise<void> {
  const found = await list(access);
  if (found.size > 1 || !found.has(name)) throw new ForeignFolder(`the bucket has other catalogs than ${name}`);
}

/** @throws DamagedBlob, MissingSecret, ObjectStoreError */
export async function readClusterManifest(access: FolderAccess, name: string): Promise<ClusterManifest> {
  const first = await readClusterManifestPart(access, name, 0);
  const parts = [first];
  while (parts.length < first.partCount) parts.push(await readClusterManifestPart(access, name, parts.length));
  return {
    ...first,
    manifests: parts.flatMap(({ manifests }) => manifests),
    topics: parts.flatMap(({ topics }) => topics),
    entries: parts.flatMap(({ entries }) => entries),
  };
}

/** @throws DamagedBlob, MissingSecret, ObjectStoreError */
export async function readClusterManifestPart(
  access: FolderAccess,
  name: string,
  part: number,
): Promise<ClusterManifestPart> {
  const key = keyOf(access, name, part);
  return ClusterManifestPart.decode(
    await access.bucket.open('cluster manifest', await access.bucket.get(key), { key, position: 0 }),
  );
}

/** Returns the names with the highest sequence. @throws ObjectStoreError */
export async function newestClusterManifests(access: FolderAccess): Promise<string[]> {
  // The first part is put first. Others may remain of a failed attempt.
  const names = [...(await list(access))].flatMap(([name, keys]) => (keys[0] === keyOf(access, name, 0) ? name : []));
  return names.filter((name) => sequenceOf(name) === sequenceOf(names.at(-1) ?? ''));
}

/** Retires the store for good. @throws ObjectStoreError */
export function putRetiredManifest(access: FolderAccess): Promise<void> {
  return access.bucket.put(keyOf(access, RETIRED_MANIFEST, 0), [utf8Encode('retired\n')]);
}

/** @throws ObjectStoreError */
export async function isRetired(access: FolderAccess): Promise<boolean> {
  return (await list(access)).has(RETIRED_MANIFEST);
}

/** The last one stays, in case the store's cluster is started again. @throws ObjectStoreError */
export async function deleteRetiredManifests(access: FolderAccess): Promise<void> {
  const found = await list(access);
  if (found.delete(RETIRED_MANIFEST)) await access.bucket.delete([...found.values()].flat().slice(0, OBJECT_KEYS_MAX));
}

/** Lists the catalogs. @throws ForeignFolder unless this cluster may save the next one */
async function listOwned(access: FolderAccess, save: ManifestSave): Promise<Map<string, string[]>> {
  const found = await list(access);
  if (found.has(RETIRED_MANIFEST)) throw new ForeignFolder(`another cluster has retired the store ${access.folder}`);
  const foreign = [...found.keys()].find((other) => isForeign(other, found, save));
  if (foreign !== undefined) throw new OvertakenManifest(access.folder, foreign);
  // With objects this is the right bucket, and only the catalog was lost.
  if (isGone(found, save) && !(await hasObjects(access)))
    throw new ForeignFolder(`the bucket has nothing of the store ${access.folder}: it is another one, or was emptied`);
  return found;
}

function isGone(found: ReadonlyMap<string, unknown>, { previous }: ManifestSave): boolean {
  return previous !== '' && !found.has(previous);
}

function isForeign(other: string, found: ReadonlyMap<string, unknown>, save: ManifestSave): boolean {
  // Beside the saved catalog, one with the next sequence is a failed attempt, possibly of an earlier keeper.
  const sequenceMax = isGone(found, save) ? sequenceOf(save.previous) - 1 : sequenceOf(save.name);
  return sequenceOf(other) > sequenceMax && !save.tried.includes(other);
}

/** The marker of a folder is no object of the store. */
async function hasObjects({ folder, bucket }: FolderAccess): Promise<boolean> {
  for await (const keys of bucket.keyPages(objectsPrefix(folder)))
    if (keys.some((key) => generationOf(key) !== undefined)) return true;
  return false;
}

/** Returns the keys of each catalog. */
async function list(access: FolderAccess): Promise<Map<string, string[]>> {
  const found = new Map<string, string[]>();
  for await (const keys of access.bucket.keyPages(keyOf(access, '', 0))) {
    for (const key of keys) {
      const name = MANIFEST_KEY.exec(key)?.[1];
      if (name !== undefined) getOrCreate(found, name, () => []).push(key);
    }
  }
  return found;
}

function keyOf({ folder }: FolderAccess, name: string, part: number): string {
  return `${folder}/catalogs/${name}${part === 0 ? '' : `-${part}`}`;
}

/** 0 for the empty name. */
export function sequenceOf(name: string): number {
  return Number(name.slice(0, SEQUENCE_DIGITS));
}
