import {
  ByteReader,
  ByteWriter,
  type ClusterId,
  type DirectoryId,
  type Disk,
  isMissing,
  type NodeId,
  type Random,
  randomUuid,
  uuidFromBytes,
  uuidToBytes,
} from '@moldau/base';
import type { FilePorts } from '../checked-file.ts';
import { readRedundantFile, replaceRedundantFile } from '../redundant-file.ts';
import { parseReplicaDirectoryName } from './replica-directory.ts';
import { isSharedFileName } from './shared-file.ts';
import type { UnreportedVerdict } from './verdict.ts';

/**
 * The owner and the id of a data directory. They are stored in a checked file with 16 bytes cluster id, i32 node id, 16
 * bytes directory id.
 */
export interface DirectoryMeta {
  readonly clusterId: ClusterId;
  readonly nodeId: NodeId;
  readonly directoryId: DirectoryId;
}

const META_FILE_NAME = 'meta';
export const JOURNAL_NAME = 'journal';

/**
 * The reason why a data directory cannot be opened.
 *
 * - `foreign`: the directory belongs to another cluster or node, or its owner is unknown
 * - `damaged`: the meta or checkpoint file is damaged
 * - `empty`: the directory is empty, but held replicas before
 */
export type DirectoryRejection = 'foreign' | 'damaged' | 'empty';

/** The directory cannot be opened in its current state. The message says what to do. */
export class DirectoryRejectedError extends Error {
  override readonly name = 'DirectoryRejectedError';
  readonly rejection: DirectoryRejection;

  constructor(rejection: DirectoryRejection, message: string) {
    super(message);
    this.rejection = rejection;
  }
}

/** Whether any of these entries of a data directory may hold records. */
export function holdsLogs(entries: readonly { readonly name: string }[]): boolean {
  return entries.some(
    ({ name }) => name === JOURNAL_NAME || isSharedFileName(name) || parseReplicaDirectoryName(name) !== undefined,
  );
}

/**
 * Checks that a data directory was set up at the path. Runs before anything is written, because an empty path may be
 * the mount point of a disk that is not mounted.
 *
 * @throws DirectoryRejectedError when no data directory was ever set up there
 */
export async function checkSetUp(disk: Disk, path: string): Promise<void> {
  const entries = await disk.list(path).catch((error: unknown) => {
    if (isMissing(error)) return [];
    throw error;
  });
  const isSetUp = holdsLogs(entries) || entries.some(({ name }) => name === META_FILE_NAME);
  if (!isSetUp)
    throw new DirectoryRejectedError('empty', `${path} is empty, although it held replicas before. Mount its disk`);
}

/**
 * Reads the meta file of the directory, or writes one into an empty directory.
 *
 * @throws DirectoryRejectedError when the directory belongs to another cluster or node, when its meta file is damaged,
 *   and when it has logs but no meta file, so that its owner is unknown
 */
export async function openMeta(
  ports: FilePorts & { readonly random: Random },
  path: string,
  owner: Omit<DirectoryMeta, 'directoryId'>,
  isEmpty: boolean,
  unreported: UnreportedVerdict,
): Promise<DirectoryMeta & { readonly isNew: boolean }> {
  const target = { directory: path, name: META_FILE_NAME };
  const { file, damaged } = await readRedundantFile(ports, target, 'meta');
  if (file.kind === 'invalid') {
    throw new DirectoryRejectedError(
      'damaged',
      `${path}/${META_FILE_NAME} is damaged, and has no valid copy: ${file.fault}. Restore the file`,
    );
  }
  if (file.kind === 'missing') {
    if (!isEmpty) {
      const advice =
        'Restore the file, or point the node at an empty directory and keep this one, whose records may exist nowhere else';
      throw new DirectoryRejectedError('foreign', `${path} has logs but no ${META_FILE_NAME} file. ${advice}`);
    }
    const meta = { ...owner, directoryId: randomUuid(ports.random) };
    // Store the verdict `new` before the meta file, because a later start that finds the meta file no longer regards
    // the directory as new.
    await unreported.leave('new');
    await replaceRedundantFile(ports, target, 'meta', encodeMeta(meta));
    return { ...meta, isNew: true };
  }
  const meta = decodeMeta(file.payload);
  if (meta.clusterId !== owner.clusterId) {
    const advice = `this node belongs to cluster ${owner.clusterId}: set log.dirs to the node's own directory`;
    throw new DirectoryRejectedError('foreign', `${path} belongs to cluster ${meta.clusterId}, ${advice}`);
  }
  if (meta.nodeId !== owner.nodeId) {
    const advice = `this is node ${owner.nodeId}: give each node its own directory`;
    throw new DirectoryRejectedError('foreign', `${path} belongs to node ${meta.nodeId}, ${advice}`);
  }
  // Repair only the meta file itself, and leave its copy to the first scrub. Recovery writes as little as possible,
  // since the disk may be full.
  if (damaged === 'file') await replaceRedundantFile(ports, target, 'meta', file.payload);
  return { ...meta, isNew: false };
}

/** Writes the meta file and its copy again if one of them is damaged. Durable when resolved. */
export async function repairMeta(ports: FilePorts, path: string, meta: DirectoryMeta): Promise<void> {
  const target = { directory: path, name: META_FILE_NAME };
  const { damaged } = await readRedundantFile(ports, target, 'meta');
  if (damaged !== 'none') await replaceRedundantFile(ports, target, 'meta', encodeMeta(meta));
}

function encodeMeta(meta: DirectoryMeta): Uint8Array {
  const writer = new ByteWriter(36).bytes(uuidToBytes(meta.clusterId)).int32(meta.nodeId);
  return writer.bytes(uuidToBytes(meta.directoryId)).finish();
}

function decodeMeta(payload: Uint8Array): DirectoryMeta {
  const reader = new ByteReader(payload);
  return {
    clusterId: uuidFromBytes(reader.bytes(16)),
    nodeId: reader.int32(),
    directoryId: uuidFromBytes(reader.bytes(16)),
  };
}
