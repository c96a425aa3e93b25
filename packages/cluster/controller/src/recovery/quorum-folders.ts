/**
 * How a controller's files are replaced. After a crash at any point it has either the old quorum or the new one.
 *
 *     quorum-next.tmp/    is being written
 *     quorum-next/        is complete, and takes the place of quorum/ before that is opened again
 *     quorum-before/N/    the replaced directories, which nothing deletes
 */
import { type Disk, isMissing, type NodeId, type Ports, RequestError } from '@moldau/base';
import { decodeSnapshot, recoveryEpochOf, recoveryIdOf } from '@moldau/metadata';
import type { InstallQuorumRequest } from '@moldau/proto';
import { writeDirectoryMeta } from '../quorum/directory-meta.ts';
import { QuorumStorage } from '../quorum/quorum-storage.ts';

export type FolderPorts = Pick<Ports, 'disk' | 'checksum' | 'random'>;

/** A controller, and the parent of its quorum directory. */
export interface ControllerFolder {
  readonly nodeId: NodeId;
  readonly directory: string;
}

/**
 * Writes `quorum-next`. Returns false if the node already belongs to this recovery. The caller holds the lock of `quorum`.
 *
 * @throws RequestError if the directory has changed since the survey; DiskError
 */
export async function stageQuorum(
  ports: FolderPorts,
  { nodeId, directory }: ControllerFolder,
  now: { readonly directoryId: string; readonly recoveryId: string },
  request: InstallQuorumRequest,
): Promise<boolean> {
  const { clusterId, recoveryId, directoryId, snapshot, voters } = request;
  if (clusterId === '' || directoryId === '' || !(recoveryEpochOf(recoveryId) > 0))
    throw new RequestError('INVALID_REQUEST', 'a quorum needs the ids of its cluster, its recovery and its directory');
  if (now.recoveryId === recoveryId) return false;
  const names = await namesIn(ports.disk, directory);
  const isSame = now.recoveryId === request.surveyedRecoveryId && now.directoryId === request.surveyedDirectoryId;
  if (!isSame || names.includes('quorum-next'))
    throw new RequestError('INVALID_REQUEST', `controller ${nodeId} has changed meanwhile, maybe by another recovery`);
  const image = snapshot.length === 0 ? undefined : decodeSnapshot(snapshot);
  if (
    image !== undefined &&
    (recoveryIdOf(image) !== recoveryId || image.clusterId !== clusterId || voters.length === 0)
  )
    throw new RequestError('INVALID_REQUEST', 'the snapshot is not of this recovery, or has no voters');
  const temporary = `${directory}/quorum-next.tmp`;
  if (names.includes('quorum-next.tmp')) await ports.disk.removeDirectory(temporary);
  const { storage } = await QuorumStorage.open(ports, {
    directory: temporary,
    nodeId,
    clusterId,
    logFileBytes: undefined,
  });
  try {
    if (image !== undefined) {
      storage.persist({ truncateFrom: undefined, append: [], hardState: { term: image.epoch, votedFor: undefined } });
      await storage.flush();
      await storage.snapshots.save({ index: image.offset, term: image.epoch, voters }, snapshot);
    }
    await writeDirectoryMeta(ports.disk, temporary, { nodeId, directoryId, clusterId, recoveryId });
  } finally {
    await storage.close();
  }
  await ports.disk.rename(temporary, `${directory}/quorum-next`);
  await ports.disk.syncDirectory(directory);
  return true;
}

/** Puts `quorum-next` in place, if it exists. @throws DiskError, with the code ELOCKED while `quorum` is in use */
export async function adoptStagedQuorum(disk: Disk, directory: string): Promise<void> {
  if (!(await namesIn(disk, directory)).includes('quorum-next')) return;
  const [current, before] = [`${directory}/quorum`, `${directory}/quorum-before`];
  await disk.makeDirectory(before);
  const lock = await disk.lock(before);
  try {
    const names = await namesIn(disk, directory);
    if (!names.includes('quorum-next')) return;
    if (names.includes('quorum')) {
      // Windows does not rename a directory whose lock is held.
      await (await disk.lock(current)).release();
      const last = Math.max(0, ...(await namesIn(disk, before)).map(Number).filter(Number.isInteger));
      await disk.rename(current, `${before}/${last + 1}`);
      await disk.syncDirectory(before);
      await disk.syncDirectory(directory);
    }
    await disk.rename(`${directory}/quorum-next`, current);
    await disk.syncDirectory(directory);
  } finally {
    await lock.release();
  }
}

/** A missing directory has no names. */
export async function namesIn(disk: Disk, directory: string): Promise<string[]> {
  try {
    return (await disk.list(directory)).map(({ name }) => name);
  } catch (error) {
    if (isMissing(error)) return [];
    throw error;
  }
}
