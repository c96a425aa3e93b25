import type { Clock, Random } from '@moldau/base';
import type { FilePorts } from '../checked-file.ts';
import type { Frame, FrameSequence } from '../journal/frame.ts';
import { FrameLog } from '../journal/frame-log.ts';
import type { FrameLogCorruption } from '../journal/frame-recovery.ts';
import { decodeJournalFrame } from '../journal/partition-frames.ts';
import { MOVING_NAME } from '../move/file-copy.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import { type RedundantFile, readRedundantFile, replaceRedundantFile } from '../redundant-file.ts';
import { CHECKPOINT_FILE_NAME, type Checkpoint, decodeCheckpoint } from './checkpoint-file.ts';
import { confirmWritten } from './confirm-written.ts';
import { type RecoveryPorts, recoverLog } from './log-recovery.ts';
import { DirectoryRejectedError, JOURNAL_NAME } from './meta.ts';
import { finishReplacements } from './new-copies.ts';
import { Redo } from './redo.ts';
import { parseReplicaDirectoryName, replicaDirectoryName } from './replica-directory.ts';
import { isSharedFileName, readSharedFile, SharedFile, sharedFilePath } from './shared-file.ts';
import { Strays } from './strays.ts';

export const CLEAN_FILE_NAME = 'clean';
export const DAMAGED_FILE_NAME = 'damaged';

/** Number of logs that are recovered at the same time: enough to keep a disk busy without filling its queues. */
const CONCURRENCY = 8;

export interface RecoveredDirectory {
  /** The open journal; undefined when it is corrupt. It is then replaced after the next checkpoint. */
  readonly journal: FrameLog | undefined;
  readonly corruption: FrameLogCorruption | undefined;
  /** Whether the journal is corrupt and may have held changes that the segments lack. Any log may be affected. */
  readonly isJournalLost: boolean;
  /** Whether the checkpoint file was invalid and its copy was read instead. The file must then be written again. */
  readonly isCheckpointDamaged: boolean;
  /** The sequence number of the next journal frame. If the journal was corrupt, the new one starts with it. */
  readonly nextSequence: FrameSequence;
  readonly nextLogNumber: number;
  readonly logs: readonly HostedLog[];
  readonly sharedFile: SharedFile;
  /** Whether a log is damaged that was not damaged at the last checkpoint. */
  readonly damagedNow: boolean;
}

/**
 * Durably removes the marker file of a clean stop. Call this before the data directory serves, or the marker would make
 * a later crash look like a clean stop. Call it after the recovery, so that a failed start changes nothing.
 */
export async function removeCleanMarker(ports: FilePorts, path: string): Promise<void> {
  await ports.disk.removeFile(`${path}/${CLEAN_FILE_NAME}`);
  await ports.disk.syncDirectory(path);
}

interface StartPorts {
  readonly clock: Clock;
  readonly random: Random;
}

/** Applies the journal to the checkpoint, and then recovers each log from its files. */
export async function recoverDirectory(
  ports: RecoveryPorts & StartPorts,
  journalFileBytesMax: number,
): Promise<RecoveredDirectory> {
  const { checkpoint, damaged } = await readCheckpoint(ports, ports.directory);
  ports.host.ageClock.continueFrom(checkpoint.writtenMs);
  const extents = await readSharedFile(ports, ports.directory, checkpoint);
  const sharedFile = new SharedFile(ports, ports.directory, checkpoint.sharedFile);
  if ([...extents.values()].some(({ rest }) => rest.length > 0)) sharedFile.askForRenewal();
  const redo = new Redo(checkpoint, extents, ports.host.ageClock.nowMs());
  const options = {
    directory: `${ports.directory}/${JOURNAL_NAME}`,
    // Start a journal above sequence 0. Every checkpoint except the first, empty one then has a sequence above 0, so a
    // missing journal is noticed.
    firstSequence: Math.max(checkpoint.sequence, 1),
    neededSequence: checkpoint.sequence,
    fileBytesMax: journalFileBytesMax,
    confirm: (frame: Frame) => {
      const written = decodeJournalFrame(frame);
      return written.kind === 'written' ? confirmWritten(ports, redo, written) : undefined;
    },
  };
  const opening = await FrameLog.open(ports, options, (frame) => {
    if (frame.sequence >= checkpoint.sequence) redo.apply(decodeJournalFrame(frame));
  });
  // After a clean stop the segments hold everything, so a corrupt journal loses nothing.
  const isJournalLost = opening.kind === 'corrupt' && !(ports.isClean && opening.durableEnd <= checkpoint.sequence);
  const damagedBefore = new Set(checkpoint.logs.filter((log) => log.damagedAt !== undefined).map((log) => log.number));
  // Check whether the copy of the checkpoint file is outdated. An older version of Moldau, which does not write the
  // copy, may have run since the copy was written.
  const isGapped = [...redo.logs.values()].some((log) => log.damagedAt !== undefined && !damagedBefore.has(log.number));
  const isOutdated = damaged === 'file' && (isGapped || (opening.kind === 'corrupt' && opening.isTrimmed));
  if (isOutdated) throw checkpointRejected(ports.directory, 'it is damaged, and its copy is older than the journal');
  // Record all journal frames as durable before any segment is changed. Otherwise, if this start failed halfway, the
  // next one would compare the frames with segments that no longer have the bytes that they describe.
  if (opening.kind === 'open') await opening.log.settle();
  await finishReplacements(ports.disk, ports.directory, redo.logs);
  const directories = await settleDirectories(ports, redo);
  await removeUnlistedSharedFiles(ports, checkpoint);
  const logs: HostedLog[] = [];
  let damagedNow = false;
  const waiting = redo.logs.values();
  const recoverNext = async (): Promise<void> => {
    for (const next of waiting) {
      const hasDirectory = directories.has(replicaDirectoryName(next.name));
      const log = await recoverLog(ports, next, { isJournalIntact: !isJournalLost, hasDirectory });
      if (log.damagedAt !== undefined && !damagedBefore.has(next.number)) damagedNow = true;
      if (log.isSharing && next.shared !== undefined)
        sharedFile.restore(next.number, next.shared, extents.get(next.number)?.intact ?? []);
      logs.push(log);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, recoverNext));
  const isCheckpointDamaged = damaged === 'file';
  const found = { isJournalLost, isCheckpointDamaged, nextLogNumber: redo.nextLogNumber, logs, damagedNow, sharedFile };
  if (opening.kind === 'open') {
    return { ...found, journal: opening.log, corruption: undefined, nextSequence: opening.log.nextSequence };
  }
  const nextSequence = Math.max(opening.durableEnd, opening.sequence, checkpoint.sequence) + 1;
  return { ...found, journal: undefined, corruption: opening, nextSequence };
}

async function readCheckpoint(
  ports: FilePorts,
  directory: string,
): Promise<Pick<RedundantFile, 'damaged'> & { readonly checkpoint: Checkpoint }> {
  const target = { directory, name: CHECKPOINT_FILE_NAME };
  const { file, damaged } = await readRedundantFile(ports, target, 'checkpoint');
  if (file.kind === 'valid') {
    const checkpoint = decodeCheckpoint(file.payload);
    // Update the copy of the checkpoint now. An outdated copy may list segments or a shared file that have been
    // replaced, and recovery is about to remove those files.
    if (damaged === 'copy') await replaceRedundantFile(ports, target, 'checkpoint', file.payload);
    return { checkpoint, damaged };
  }
  throw checkpointRejected(directory, file.kind === 'missing' ? 'it is missing' : file.fault);
}

/**
 * Removes the shared files of small logs that the checkpoint does not list. A crash during a checkpoint leaves the next
 * or the previous generation of that file behind. The name of the checkpoint file must be durable before this runs.
 */
async function removeUnlistedSharedFiles(
  { disk, directory }: RecoveryPorts,
  { sharedFile }: Checkpoint,
): Promise<void> {
  const named = sharedFile.sizeBytes > 0 ? sharedFilePath(directory, sharedFile) : undefined;
  for (const { name } of await disk.list(directory))
    if (isSharedFileName(name) && `${directory}/${name}` !== named) await disk.removeFile(`${directory}/${name}`);
}

function checkpointRejected(directory: string, fault: string): DirectoryRejectedError {
  const message = `${directory}/${CHECKPOINT_FILE_NAME} cannot be used: ${fault}. Restore the file`;
  return new DirectoryRejectedError('damaged', message);
}

/**
 * Removes the directories of replicas that the journal records as deleted, and the unfinished copy of a move between
 * data directories. Moves replicas that neither the journal nor the checkpoint knows to `stray/`. Returns the names of
 * the replica directories that stay.
 */
async function settleDirectories(ports: RecoveryPorts & StartPorts, redo: Redo): Promise<Set<string>> {
  const known = new Set([...redo.logs.values()].map((log) => replicaDirectoryName(log.name)));
  const deleted = new Set(redo.deleted.map(replicaDirectoryName));
  const strays = new Strays(ports.disk, ports.directory);
  const entries = await ports.disk.list(ports.directory);
  for (const { name, kind } of entries) {
    if (kind === 'directory' && name === MOVING_NAME) await ports.disk.removeDirectory(`${ports.directory}/${name}`);
    if (kind !== 'directory' || parseReplicaDirectoryName(name) === undefined || known.has(name)) continue;
    const path = `${ports.directory}/${name}`;
    // Remove an empty directory too: it belongs to a replica whose creation never became durable.
    const isEmpty = (await ports.disk.list(path)).length === 0;
    if (deleted.has(name) || isEmpty) await ports.disk.removeDirectory(path);
    else await strays.moveAside(name, ports.clock.wallMs());
  }
  await ports.disk.syncDirectory(ports.directory);
  return new Set(entries.map(({ name }) => name).filter((name) => known.has(name)));
}
