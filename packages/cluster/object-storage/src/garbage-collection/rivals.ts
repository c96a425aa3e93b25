/**
 * Of two clusters on copies of the same disks, only the first to save goes on saving. Neither knows which is the original.
 * So the other one, the rival, pins the whole store, and nothing is deleted until the operator has chosen one of them.
 *
 * It is an ordinary pin whose owner is the store itself, so brokers of earlier versions keep the objects too.
 */
import type { Ports } from '@moldau/base';
import type { StoreAccess } from '../formats/cluster-manifests.ts';
import { StorageError } from '../formats/storage-error.ts';
import { listPins, putPin } from './pins.ts';

/** No cluster has this generation, so no other pin has this name. */
const RIVAL_GENERATION = 0;
const ALL_GENERATIONS = 2 ** 31 - 1;

/** Another cluster has the id of this store, and may need any of its objects. */
export class ContestedStore extends StorageError {
  override readonly name = 'ContestedStore';
  readonly store: string;

  constructor(store: string) {
    super(`a second cluster uses the store ${store}: one of the two runs on a copy of the other's disks`);
    this.store = store;
  }
}

/** Stops the garbage collection of the cluster that has taken the store. @throws ObjectStoreError */
export async function contestStore(ports: Pick<Ports, 'checksum' | 'random'>, access: StoreAccess): Promise<void> {
  if (await hasRival(access)) return;
  await putPin(ports, access, { owner: access.store, generation: RIVAL_GENERATION, generationEnd: ALL_GENERATIONS });
}

/** @throws ContestedStore, ObjectStoreError */
export async function checkUncontested(access: StoreAccess): Promise<void> {
  if (await hasRival(access)) throw new ContestedStore(access.store);
}

/** Returns how the keys of a rival's pin begin. */
export function rivalPrefix(store: string): string {
  return `${store}/pins/${store}-${String(RIVAL_GENERATION).padStart(10, '0')}-`;
}

async function hasRival(access: StoreAccess): Promise<boolean> {
  return (await listPins(access)).some(({ key }) => key.startsWith(rivalPrefix(access.store)));
}
