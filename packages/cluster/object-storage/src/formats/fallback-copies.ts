/**
 * Fallback copies keep restore points usable if a disaster destroys the cluster manifest, of which a folder has only
 * one. Each restore point has a fallback copy, at FOLDER/spares/MANIFEST-POINT. It is a cluster manifest reduced to the
 * entry of that point and the entries of the other folders that the cluster reads from.
 *
 * Garbage collection begins only after the fallback copies of all points that it will not keep have been deleted.
 */
import { OBJECT_KEYS_MAX, Semaphore } from '@moldau/base';
import { ClusterManifestPart } from '@moldau/proto';
import { DamagedBlob, MissingSecret } from './bucket.ts';
import type { ClusterManifest, FolderAccess } from './cluster-manifests.ts';
import { LENDER_ENTRIES, POINT_ENTRIES } from './manifest-entries.ts';

/** The most fallback copies that are read at once. */
const FALLBACK_READS_MAX = 16;
const FALLBACK_KEY = /\/spares\/(\d{12}-[\w-]{22})-(\w+)$/;

type FallbackCopy = Readonly<Record<'key' | 'clusterManifest' | 'point', string>>;

/**
 * Writes and deletes fallback copies, so that exactly the restore points of this saved cluster manifest have one.
 *
 * @throws MissingSecret, ObjectStoreError
 */
export async function renewFallbackCopies(
  access: FolderAccess,
  { entries, generation }: ClusterManifest,
  { name, secretId }: { readonly name: string; readonly secretId: number },
): Promise<void> {
  const { folder, bucket } = access;
  const fallbacks = await listFallbackCopies(access);
  const points = new Map(entries.filter(({ kind }) => kind === POINT_ENTRIES.name).map((entry) => [entry.id, entry]));
  const outdated = fallbacks.filter(({ point }) => !points.has(point));
  for (const { point } of fallbacks) points.delete(point);
  const lenders = entries.filter(({ kind }) => kind === LENDER_ENTRIES.name);
  for (const [id, entry] of points) {
    const key = `${folder}/spares/${name}-${id}`;
    const plain = ClusterManifestPart.encode(ClusterManifestPart.create({ generation, entries: [entry, ...lenders] }));
    await bucket.put(key, await bucket.seal('cluster manifest', plain, { key, position: 0, secretId }));
  }
  await deleteFallbackCopies(access, outdated);
}

/** Lists the fallback copies of a cluster folder, oldest first. @throws ObjectStoreError */
export async function listFallbackCopies({ folder, bucket }: FolderAccess): Promise<FallbackCopy[]> {
  const fallbacks: FallbackCopy[] = [];
  for await (const keys of bucket.keyPages(`${folder}/spares/`)) {
    for (const key of keys) {
      const [, clusterManifest = '', point] = FALLBACK_KEY.exec(key) ?? [];
      if (point !== undefined) fallbacks.push({ key, clusterManifest, point });
    }
  }
  return fallbacks;
}

/**
 * Reads fallback copies. If a copy is damaged or needs a secret that this broker lacks, the result has the error in its
 * place.
 *
 * @throws ObjectStoreError
 */
export function readFallbackCopies(
  { bucket }: FolderAccess,
  fallbacks: readonly FallbackCopy[],
): Promise<(ClusterManifestPart | Error)[]> {
  const reads = new Semaphore(FALLBACK_READS_MAX);
  const read = async (key: string): Promise<ClusterManifestPart | Error> => {
    try {
      return ClusterManifestPart.decode(
        await bucket.open('cluster manifest', await bucket.get(key), { key, position: 0 }),
      );
    } catch (error) {
      if (error instanceof DamagedBlob || error instanceof MissingSecret) return error;
      throw error;
    }
  };
  return Promise.all(fallbacks.map(({ key }) => reads.run(() => read(key))));
}

/** @throws ObjectStoreError */
export async function deleteFallbackCopies(
  { bucket }: FolderAccess,
  fallbacks: readonly FallbackCopy[],
): Promise<void> {
  const keys = fallbacks.map(({ key }) => key);
  while (keys.length > 0) await bucket.delete(keys.splice(0, OBJECT_KEYS_MAX));
}
