/**
 * Deletes the objects that no head, point or pin reaches. A later head names only objects that those reach, and new ones of
 * a recent generation. So what is garbage by a saved catalog stays garbage, however late it is deleted.
 */
import { OBJECT_KEYS_MAX, type Ports } from '@moldau/base';
import { type Catalog, deleteRetiredCatalogs, isRetired, type StoreAccess } from '../formats/cluster-manifests.ts';
import { deleteSpares, listSpares } from '../formats/fallback-copies.ts';
import { LENDER_NOTES, notesOf } from '../formats/manifest-entries.ts';
import { generationOf, objectKey, objectsPrefix } from '../formats/object-key.ts';
import { KeyFilter } from './key-filter.ts';
import { mark } from './marking.ts';
import { listPins, putPin, readPins } from './pins.ts';

type SweepPorts = Pick<Ports, 'timers' | 'random' | 'checksum'>;

interface SweepEvents {
  /** Called between requests. May throw, which ends the sweep. */
  readonly check: () => void;
  readonly deleted: (count: number) => void;
}

/** The objects of a store below a generation. */
interface Objects extends StoreAccess {
  readonly generationEnd: number;
}

/** A store in which this one has old pins. A new pin takes their place, with only what is still used. */
interface Loan {
  readonly oldPins: readonly string[];
  readonly used: KeyFilter;
  isUsed: boolean;
}

/** Returns the lowest generation that a commit may add. A round that began before the last sweep can still finish. */
export function generationMin({ generation }: { readonly generation: number }): number {
  return generation - 1;
}

/**
 * Sweeps the store, renews its pins in other stores, and sweeps those of them that are retired. Deletes nothing unless all
 * trees could be read.
 *
 * @param catalog must be saved
 * @throws DamagedTree, DamagedPoint, UnreadablePin, MissingSecret, ObjectStoreError
 */
export async function sweep(
  ports: SweepPorts,
  { store: owner, bucket }: StoreAccess,
  catalog: Catalog,
  events: SweepEvents,
): Promise<void> {
  const generation = generationMin(catalog);
  const own = { store: owner, bucket, generationEnd: generation };
  const lenders = notesOf(LENDER_NOTES, catalog.notes);
  const loans = new Map<string, Loan>();
  for (const [store, { generationEnd }] of lenders) {
    const old = (await listPins({ store, bucket })).filter((pin) => pin.owner === owner && pin.generation < generation);
    if (old.length === 0) continue;
    const used = KeyFilter.empty(await countOf({ store, bucket, generationEnd }, events), ports.random);
    loans.set(store, { oldPins: old.slice(0, OBJECT_KEYS_MAX).map(({ key }) => key), used, isUsed: false });
  }
  const count = await countOf(own, events);
  if (count > 0 || loans.size > 0) {
    const used = KeyFilter.empty(count, ports.random);
    await mark(ports, bucket, catalog, (at) => {
      events.check();
      if (at.store === owner && at.generation < generation) used.add(objectKey(at));
      const loan = loans.get(at.store);
      if (loan === undefined) return;
      loan.used.add(objectKey(at));
      loan.isUsed = true;
    });
    await deleteUnused(ports, own, used, events);
  }
  for (const [store, { oldPins, used, isUsed }] of loans) {
    if (isUsed) await putPin(ports, { store, bucket }, { owner, generation, filter: used.bytes });
    await bucket.delete(oldPins);
  }
  for (const store of lenders.keys()) {
    if (!(await isRetired({ store, bucket }))) continue;
    // If the last catalog gets lost, nothing must list the points any more.
    await deleteSpares({ store, bucket }, await listSpares({ store, bucket }));
    await deleteRetiredCatalogs({ store, bucket });
    await deleteUnused(ports, { store, bucket, generationEnd: Infinity }, undefined, events);
  }
}

async function deleteUnused(
  ports: SweepPorts,
  objects: Objects,
  used: KeyFilter | undefined,
  events: SweepEvents,
): Promise<void> {
  const isPinned = await readPins(ports, objects);
  for await (const keys of keysOf(objects, events)) {
    const unused = keys.filter((key) => !used?.mayHave(key) && !isPinned(key));
    await objects.bucket.delete(unused);
    events.deleted(unused.length);
  }
}

async function countOf(objects: Objects, events: SweepEvents): Promise<number> {
  let count = 0;
  for await (const keys of keysOf(objects, events)) count += keys.length;
  return count;
}

async function* keysOf({ store, bucket, generationEnd }: Objects, events: SweepEvents): AsyncGenerator<string[]> {
  for await (const keys of bucket.keyPages(objectsPrefix(store))) {
    events.check();
    yield keys.filter((key) => (generationOf(key) ?? Infinity) < generationEnd);
  }
}
