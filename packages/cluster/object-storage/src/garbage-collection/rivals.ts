/**
 * If two clusters run on copies of the same disks, only the first to save its cluster manifest can go on saving.
 * Neither knows which is the original. So the other one, the rival, pins the whole cluster folder, and nothing is
 * deleted until the operator has chosen one of them.
 *
 * The rival's pin is an ordinary one whose owner is the folder itself, so brokers of earlier versions respect it too.
 *
 * A storage coordinator pins the folder only after three failed saves, and after the controller has confirmed it and
 * its cluster manifest. So a deposed one never takes its successor for another cluster.
 */
import type { Ports } from '@moldau/base';
import type { FolderAccess } from '../formats/cluster-manifests.ts';
import { StorageError } from '../formats/storage-error.ts';
import { listPins, putPin } from './pins.ts';

/**
 * The generation in the key of the pin with which a second cluster on copied disks stops garbage collection. No cluster
 * has generation 0, so no other pin has such a key.
 */
const RIVAL_GENERATION = 0;
const ALL_GENERATIONS = 2 ** 31 - 1;

/** The error for a cluster folder that a second cluster uses too. That cluster may need any of the objects. */
export class ContestedFolder extends StorageError {
  override readonly name = 'ContestedFolder';
  readonly folder: string;

  constructor(folder: string) {
    super(`a second cluster uses the cluster folder ${folder}: one of the two runs on a copy of the other's disks`);
    this.folder = folder;
  }
}

/**
 * Pins all objects of this cluster's folder, after another cluster on a copy of the same disks has taken the folder
 * over. The pin stops the other cluster's garbage collection.
 *
 * @throws ObjectStoreError
 */
export async function contestFolder(ports: Pick<Ports, 'checksum' | 'random'>, access: FolderAccess): Promise<void> {
  if (await hasRival(access)) return;
  await putPin(ports, access, { owner: access.folder, generation: RIVAL_GENERATION, generationEnd: ALL_GENERATIONS });
}

/** @throws ContestedFolder, ObjectStoreError */
export async function checkUncontested(access: FolderAccess): Promise<void> {
  if (await hasRival(access)) throw new ContestedFolder(access.folder);
}

/** Returns the prefix of the keys of the pin that {@link contestFolder} writes. */
export function rivalPrefix(folder: string): string {
  return `${folder}/pins/${folder}-${String(RIVAL_GENERATION).padStart(10, '0')}-`;
}

async function hasRival(access: FolderAccess): Promise<boolean> {
  return (await listPins(access)).some(({ key }) => key.startsWith(rivalPrefix(access.folder)));
}
