/**
 * A store has one catalog, which a disaster may take. So each restore point also has a spare, STORE/spares/CATALOG-POINT:
 * a saved catalog with only the notes of that point and of the lenders. A sweep begins after the spares of all points that it
 * does not mark are deleted.
 */
import { JobQueue, OBJECT_KEYS_MAX } from '@moldau/base';
import { CatalogPart } from '@moldau/proto';
import { DamagedBlob, MissingSecret } from './bucket.ts';
import type { Catalog, StoreAccess } from './cluster-manifests.ts';
import { LENDER_NOTES, POINT_NOTES } from './manifest-entries.ts';

/** Spares of restore points that are read at a time. */
const SPARE_READS_MAX = 16;
const SPARE_KEY = /\/spares\/(\d{12}-[\w-]{22})-(\w+)$/;

type Spare = Readonly<Record<'key' | 'catalog' | 'point', string>>;

/** Leaves spares of exactly the points of this saved catalog. @throws MissingSecret, ObjectStoreError */
export async function renewSpares(
  access: StoreAccess,
  { notes, generation }: Catalog,
  { name, secretId }: { readonly name: string; readonly secretId: number },
): Promise<void> {
  const { store, bucket } = access;
  const spares = await listSpares(access);
  const points = new Map(notes.filter(({ kind }) => kind === POINT_NOTES.name).map((note) => [note.id, note]));
  const outdated = spares.filter(({ point }) => !points.has(point));
  for (const { point } of spares) points.delete(point);
  const lenders = notes.filter(({ kind }) => kind === LENDER_NOTES.name);
  for (const [id, note] of points) {
    const key = `${store}/spares/${name}-${id}`;
    const plain = CatalogPart.encode(CatalogPart.create({ generation, notes: [note, ...lenders] }));
    await bucket.put(key, await bucket.seal('catalog', plain, { key, position: 0, secretId }));
  }
  await deleteSpares(access, outdated);
}

/** The oldest first. @throws ObjectStoreError */
export async function listSpares({ store, bucket }: StoreAccess): Promise<Spare[]> {
  const spares: Spare[] = [];
  for await (const keys of bucket.keyPages(`${store}/spares/`)) {
    for (const key of keys) {
      const [, catalog = '', point] = SPARE_KEY.exec(key) ?? [];
      if (point !== undefined) spares.push({ key, catalog, point });
    }
  }
  return spares;
}

/** Returns the readable ones, and the errors of the others. @throws ObjectStoreError */
export function readSpares({ bucket }: StoreAccess, spares: readonly Spare[]): Promise<(CatalogPart | Error)[]> {
  const reads = new JobQueue(SPARE_READS_MAX);
  const read = async (key: string): Promise<CatalogPart | Error> => {
    try {
      return CatalogPart.decode(await bucket.open('catalog', await bucket.get(key), { key, position: 0 }));
    } catch (error) {
      if (error instanceof DamagedBlob || error instanceof MissingSecret) return error;
      throw error;
    }
  };
  return Promise.all(spares.map(({ key }) => reads.run(() => read(key))));
}

/** @throws ObjectStoreError */
export async function deleteSpares({ bucket }: StoreAccess, spares: readonly Spare[]): Promise<void> {
  const keys = spares.map(({ key }) => key);
  while (keys.length > 0) await bucket.delete(keys.splice(0, OBJECT_KEYS_MAX));
}
