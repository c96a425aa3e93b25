import type { Checksum } from '@moldau/base';
import { parseCheckedFile } from '../checked-file.ts';
import { copyOf } from '../redundant-file.ts';
import { CHECKPOINT_FILE_NAME, decodeCheckpoint } from './checkpoint-file.ts';
import { replicaDirectoryName } from './replica-directory.ts';
import { findExtents, sharedFilePath } from './shared-file.ts';

/**
 * Returns the batches that the shared file of small logs holds for a replica, without a running broker. Returns
 * undefined when they are damaged, or when neither the checkpoint nor its copy is valid.
 *
 * @param replicaPath the directory of the replica, which need not exist
 * @param contents returns the bytes of a file; undefined when it is missing
 */
export function sharedBatchesOf(
  replicaPath: string,
  contents: (path: string) => Uint8Array | undefined,
  checksum: Checksum,
): readonly Uint8Array[] | undefined {
  const directory = replicaPath.slice(0, replicaPath.lastIndexOf('/'));
  const bytesOf = (path: string): Uint8Array => contents(path) ?? new Uint8Array(0);
  const file = [CHECKPOINT_FILE_NAME, copyOf(CHECKPOINT_FILE_NAME)]
    .map((name) => parseCheckedFile(bytesOf(`${directory}/${name}`), 'checkpoint', checksum))
    .find((each) => each.kind === 'valid');
  if (file === undefined) return undefined;
  const { logs, sharedFile } = decodeCheckpoint(file.payload);
  const shared = logs.find(({ name }) => `${directory}/${replicaDirectoryName(name)}` === replicaPath)?.shared;
  if (shared === undefined) return [];
  const { intact, rest } = findExtents(bytesOf(sharedFilePath(directory, sharedFile)), shared.extents, checksum);
  return rest.length === 0 ? intact : undefined;
}
