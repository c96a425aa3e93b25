/**
 * Garbage collection deletes the objects to which no partition manifest, restore point or pin refers. A later manifest
 * can refer only to objects that one of these refers to, and to new objects of a recent generation. So an object that
 * is garbage according to a saved cluster manifest stays garbage, however late it is deleted.
 */
import { OBJECT_KEYS_MAX, type Ports } from '@moldau/base';
import {
  type ClusterManifest,
  deleteRetiredManifests,
  type FolderAccess,
  isRetired,
} from '../formats/cluster-manifests.ts';
import { deleteFallbackCopies, listFallbackCopies } from '../formats/fallback-copies.ts';
import { entriesOf, LENDER_ENTRIES } from '../formats/manifest-entries.ts';
import { generationOf, objectKey, objectsPrefix } from '../formats/object-key.ts';
import { KeyFilter } from './key-filter.ts';
import { mark } from './marking.ts';
import { listPins, putPin, readPins } from './pins.ts';

type CollectionPorts = Pick<Ports, 'timers' | 'random' | 'checksum'>;

interface CollectionEvents {
  /** Called between requests to the bucket. It may throw to end the garbage collection. */
  readonly check: () => void;
  readonly deleted: (count: number) => void;
}

/** The objects of a cluster folder whose generation is below `generationEnd`. */
interface Objects extends FolderAccess {
  readonly generationEnd: number;
}

/**
 * Another cluster's folder in which this cluster has old pins. Garbage collection replaces them by one new pin, which
 * protects only the objects that this cluster still uses.
 */
interface Loan {
  readonly oldPins: readonly string[];
  readonly used: KeyFilter;
  isUsed: boolean;
}

/**
 * Returns the lowest generation of new objects that a partition manifest may refer to when it is committed. It is one
 * below the current generation, so that an upload that began before the last garbage collection can still finish.
 */
export function generationMin({ generation }: { readonly generation: number }): number {
  return generation - 1;
}

/**
 * Deletes the unused objects of the cluster's own folder, renews its pins in other folders, and deletes the unused
 * objects of the other folders that are retired. It deletes nothing unless all trees could be read.
 *
 * @param clusterManifest must have been saved
 * @throws DamagedTree, DamagedPoint, UnreadablePin, MissingSecret, ObjectStoreError
 */
export async function collectGarbage(
  ports: CollectionPorts,
  { folder: owner, bucket }: FolderAccess,
  clusterManifest: ClusterManifest,
  events: CollectionEvents,
): Promise<void> {
  const generation = generationMin(clusterManifest);
  const own = { folder: owner, bucket, generationEnd: generation };
  const lenders = entriesOf(LENDER_ENTRIES, clusterManifest.entries);
  const loans = new Map<string, Loan>();
  for (const [folder, { generationEnd }] of lenders) {
    const old = (await listPins({ folder, bucket })).filter(
      (pin) => pin.owner === owner && pin.generation < generation,
    );
    if (old.length === 0) continue;
    const used = KeyFilter.empty(await countOf({ folder, bucket, generationEnd }, events), ports.random);
    loans.set(folder, { oldPins: old.slice(0, OBJECT_KEYS_MAX).map(({ key }) => key), used, isUsed: false });
  }
  const count = await countOf(own, events);
  if (count > 0 || loans.size > 0) {
    const used = KeyFilter.empty(count, ports.random);
    await mark(ports, bucket, clusterManifest, (at) => {
      events.check();
      if (at.folder === owner && at.generation < generation) used.add(objectKey(at));
      const loan = loans.get(at.folder);
      if (loan === undefined) return;
      loan.used.add(objectKey(at));
      loan.isUsed = true;
    });
    await deleteUnused(ports, own, used, events);
  }
  for (const [folder, { oldPins, used, isUsed }] of loans) {
    if (isUsed) await putPin(ports, { folder, bucket }, { owner, generation, filter: used.bytes });
    await bucket.delete(oldPins);
  }
  for (const folder of lenders.keys()) {
    if (!(await isRetired({ folder, bucket }))) continue;
    // Delete the fallback copies and cluster manifests before the objects. Otherwise, if the manifest that marks the
    // folder as retired got lost, they would list restore points whose objects are gone.
    await deleteFallbackCopies({ folder, bucket }, await listFallbackCopies({ folder, bucket }));
    await deleteRetiredManifests({ folder, bucket });
    await deleteUnused(ports, { folder, bucket, generationEnd: Infinity }, undefined, events);
  }
}

async function deleteUnused(
  ports: CollectionPorts,
  objects: Objects,
  used: KeyFilter | undefined,
  events: CollectionEvents,
): Promise<void> {
  const isPinned = await readPins(ports, objects);
  for await (const keys of keysOf(objects, events)) {
    const unused = keys.filter((key) => !used?.mayHave(key) && !isPinned(key));
    await objects.bucket.delete(unused);
    events.deleted(unused.length);
  }
}

async function countOf(objects: Objects, events: CollectionEvents): Promise<number> {
  let count = 0;
  for await (const keys of keysOf(objects, events)) count += keys.length;
  return count;
}

async function* keysOf({ folder, bucket, generationEnd }: Objects, events: CollectionEvents): AsyncGenerator<string[]> {
  for await (const keys of bucket.keyPages(objectsPrefix(folder))) {
    events.check();
    yield keys.filter((key) => (generationOf(key) ?? Infinity) < generationEnd);
  }
}
