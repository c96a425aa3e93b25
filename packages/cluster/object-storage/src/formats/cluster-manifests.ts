/**
 * The cluster manifest is a copy of the storage coordinator's state in the bucket, with all partition manifests. Its
 * name is SEQUENCE-RANDOM, and it counts as saved once the controller has stored that name. Each save takes the next
 * sequence number, and deletes all other cluster manifests.
 *
 * A cluster that runs on a copy of another's disks has the same cluster folder, and its garbage collection would delete
 * what the other needs. The first of the two to save removes the cluster manifest that both know, so the other can no
 * longer save. If both save at once, at least one sees the other's manifest in its listing. That cluster gives up its
 * save if the other's manifest appeared after the save began. Otherwise it deletes the other's manifest.
 */
import { getOrCreate, OBJECT_KEYS_MAX, type Random, randomUuid, utf8Encode } from '@moldau/base';
import { ClusterManifestPart } from '@moldau/proto';
import type { Bucket } from './bucket.ts';
import { LENDER_ENTRIES, POINT_ENTRIES } from './manifest-entries.ts';
import { generationOf, objectsPrefix } from './object-key.ts';
import { StorageError } from './storage-error.ts';

/**
 * The most partition manifests in one part of a cluster manifest; they take up to 2 MiB. A part also has at most this
 * many topics, and this many other entries, such as restore points.
 */
const PART_MANIFESTS_MAX = 2000;
const SEQUENCE_DIGITS = 12;
const MANIFEST_KEY = /\/catalogs\/(\d{12}-[\w-]{22})(-\d+)?$/;
/**
 * The kinds of entries that go into the first part of a cluster manifest, because other clusters read only that part.
 */
const FIRST_ENTRIES = new Set([POINT_ENTRIES.name, LENDER_ENTRIES.name]);
/**
 * The name of the cluster manifest that marks a folder as retired. It has the highest possible sequence number, and a
 * storage coordinator never saves if it sees a higher number than its own.
 */
export const RETIRED_MANIFEST = '999999999999-retired000000000000000';

export type ClusterManifest = Omit<ClusterManifestPart, 'partCount'>;

/** A cluster folder, and the bucket through which this broker reaches it. */
export interface FolderAccess {
  readonly folder: string;
  readonly bucket: Bucket;
}

interface ManifestSave {
  /** The name of the saved cluster manifest; empty before the first save. */
  readonly previous: string;
  readonly name: string;
  /** The names of the cluster manifests that this process has tried to save since `previous` was saved. */
  readonly tried: readonly string[];
  readonly secretId: number;
}

/** The error for a cluster folder whose content does not show that it belongs to this cluster. */
export class ForeignFolder extends StorageError {
  override readonly name = 'ForeignFolder';
}

/** The error for a bucket that has a later cluster manifest than the one that this coordinator knows as saved. */
export class OvertakenManifest extends ForeignFolder {
  readonly folder: string;

  constructor(folder: string, later: string) {
    super(
      `the bucket has the newer cluster manifest ${later}: another cluster runs on a copy of these disks, or these disks went back to an earlier state`,
    );
    this.folder = folder;
  }
}

/**
 * The error for a save that has met another one. That may be the late upload of this cluster's own failed save. The next
 * attempt either succeeds, or shows that another cluster has the folder.
 */
export class SimultaneousSave extends ForeignFolder {}

export function nextClusterManifestName(previous: string, random: Random): string {
  return `${String(sequenceOf(previous) + 1).padStart(SEQUENCE_DIGITS, '0')}-${randomUuid(random)}`;
}

/**
 * Uploads a cluster manifest. Returns the keys of all other cluster manifests, which may be deleted once the controller
 * has stored the new name.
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
    // Do not retry the upload, because the failed attempt may still arrive later. By then the manifest may have been
    // saved, and deleted by another cluster, and the late upload would bring it back.
    await access.bucket.put(key, sealed, { attemptsMax: 1 });
  }
  const after = await list(access);
  // Look for another cluster's manifest in the second listing too, because the first listing may have missed it. Only
  // the second listing is known to be current, since it must show the manifest that was just uploaded.
  const isRival = (other: string): boolean =>
    !before.has(other) && (sequenceOf(other) >= sequenceOf(name) || isForeign(other, after, save));
  const isWhole = after.get(name)?.length === partCount;
  after.delete(name);
  if (isWhole && after.has(previous) === before.has(previous) && ![...after.keys()].some(isRival))
    return [...after.values()].flat().slice(0, OBJECT_KEYS_MAX);
  await access.bucket.delete(keys);
  if (isWhole) throw new SimultaneousSave('another cluster manifest has arrived in the bucket at the same time');
  throw new ForeignFolder(
    'another storage coordinator has saved a cluster manifest at the same time, or the bucket does not list new objects at once',
  );
}

/**
 * Checks that the folder has no cluster manifest but the one called `name`. After that no other cluster can finish a
 * save, so garbage collection may begin.
 *
 * @throws ForeignFolder, ObjectStoreError
 */
export async function checkSoleClusterManifest(access: FolderAccess, name: string): Promise<void> {
  const found = await list(access);
  if (found.size > 1 || !found.has(name))
    throw new ForeignFolder(
      `the bucket should have only the cluster manifest ${name}, but it lists other cluster manifests or none`,
    );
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

/** Returns the names of the cluster manifests with the highest sequence number. @throws ObjectStoreError */
export async function newestClusterManifests(access: FolderAccess): Promise<string[]> {
  // A manifest counts only if its first part exists, which is uploaded first. Other parts may be left over from a
  // failed attempt.
  const names = [...(await list(access))].flatMap(([name, keys]) => (keys[0] === keyOf(access, name, 0) ? name : []));
  return names.filter((name) => sequenceOf(name) === sequenceOf(names.at(-1) ?? ''));
}

/** Marks the cluster folder as retired for good. @throws ObjectStoreError */
export function putRetiredManifest(access: FolderAccess): Promise<void> {
  return access.bucket.put(keyOf(access, RETIRED_MANIFEST, 0), [utf8Encode('retired\n')]);
}

/** Whether `moldau backup retire` has given up this cluster folder. @throws ObjectStoreError */
export async function isRetired(access: FolderAccess): Promise<boolean> {
  return (await list(access)).has(RETIRED_MANIFEST);
}

/**
 * Deletes the cluster manifests of a retired folder. The manifest that marks the folder as retired stays, in case the
 * folder's cluster is started again.
 *
 * @throws ObjectStoreError
 */
export async function deleteRetiredManifests(access: FolderAccess): Promise<void> {
  const found = await list(access);
  if (found.delete(RETIRED_MANIFEST)) await access.bucket.delete([...found.values()].flat().slice(0, OBJECT_KEYS_MAX));
}

/** Lists the cluster manifests of the folder. @throws ForeignFolder unless this cluster may save the next one */
async function listOwned(access: FolderAccess, save: ManifestSave): Promise<Map<string, string[]>> {
  const found = await list(access);
  if (found.has(RETIRED_MANIFEST))
    throw new ForeignFolder(`another cluster has retired the cluster folder ${access.folder}`);
  const foreign = [...found.keys()].find((other) => isForeign(other, found, save));
  if (foreign !== undefined) throw new OvertakenManifest(access.folder, foreign);
  // Fail only if the cluster folder has no objects either. If it has some, this is the right bucket, and only the
  // cluster manifest was lost.
  if (isGone(found, save) && !(await hasObjects(access)))
    throw new ForeignFolder(
      `the bucket has nothing in the cluster folder ${access.folder}: it is the wrong bucket, or was emptied`,
    );
  return found;
}

function isGone(found: ReadonlyMap<string, unknown>, { previous }: ManifestSave): boolean {
  return previous !== '' && !found.has(previous);
}

function isForeign(other: string, found: ReadonlyMap<string, unknown>, save: ManifestSave): boolean {
  // While the saved cluster manifest still exists, a manifest with the next sequence number is not another cluster's.
  // It is left from a failed save, possibly by an earlier storage coordinator.
  const sequenceMax = isGone(found, save) ? sequenceOf(save.previous) - 1 : sequenceOf(save.name);
  return sequenceOf(other) > sequenceMax && !save.tried.includes(other);
}

/** Whether the cluster folder has objects. An empty object that only marks a folder does not count. */
async function hasObjects({ folder, bucket }: FolderAccess): Promise<boolean> {
  for await (const keys of bucket.keyPages(objectsPrefix(folder)))
    if (keys.some((key) => generationOf(key) !== undefined)) return true;
  return false;
}

/** Returns the object keys of each cluster manifest, by its name. */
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

/** Returns the sequence number in the name of a cluster manifest, or 0 for the empty name. */
export function sequenceOf(name: string): number {
  return Number(name.slice(0, SEQUENCE_DIGITS));
}
