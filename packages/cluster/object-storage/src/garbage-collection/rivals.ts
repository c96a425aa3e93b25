/**
 * Of two clusters on copies of the same disks, only the first to save goes on saving. Neither knows which is the original.
 * So the other one, the rival, pins the whole store, and nothing is deleted until the operator has chosen one of them.
 *
 * It is an ordinary pin whose owner is the store itself, so brokers of earlier versions keep the objects too.
 */
import type { Ports } from '@moldau/base';
import type { FolderAccess } from '../formats/cluster-manifests.ts';
import { StorageError } from '../formats/storage-error.ts';
import { listPins, putPin } from './pins.ts';

/** No cluster has this generation, so no other pin has this name. */
const RIVAL_GENERATION = 0;
const ALL_GENERATIONS = 2 ** 31 - 1;

/** Another cluster has the id of this store, and may need any of its objects. */
export class ContestedFolder extends StorageError {
  override readonly name = 'ContestedFolder';
  readonly folder: string;

  constructor(folder: string) {
    super(`a second cluster uses the store ${folder}: one of the two runs on a copy of the other's disks`);
    this.folder = folder;
  }
}

/** Stops the garbage collection of the cluster that has taken the store. @throws ObjectStoreError */
export async function contestFolder(ports: Pick<Ports, 'checksum' | 'random'>, access: FolderAccess): Promise<void> {
  if (await hasRival(access)) return;
  await putPin(ports, access, { owner: access.folder, generation: RIVAL_GENERATION, generationEnd: ALL_GENERATIONS });
}

/** @throws ContestedFolder, ObjectStoreError */
export async function checkUncontested(access: FolderAccess): Promise<void> {
  if (await hasRival(access)) throw new ContestedFolder(access.folder);
}

/** Returns how the keys of a rival's pin begin. */
export function rivalPrefix(folder: string): string {
  return `${folder}/pins/${folder}-${String(RIVAL_GENERATION).padStart(10, '0')}-`;
}

async function hasRival(access: FolderAccess): Promise<boolean> {
  return (await listPins(access)).some(({ key }) => key.startsWith(rivalPrefix(access.folder)));
}
