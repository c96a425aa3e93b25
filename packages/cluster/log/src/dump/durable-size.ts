import { isMissing } from '@moldau/base';
import { type FilePorts, readIfThere } from '../checked-file.ts';
import { CHECKPOINT_FILE_NAME, decodeCheckpoint } from '../directory/checkpoint-file.ts';
import { JOURNAL_NAME } from '../directory/meta.ts';
import { Redo } from '../directory/redo.ts';
import { parseReplicaDirectoryName, replicaDirectoryName } from '../directory/replica-directory.ts';
import { readSharedFile } from '../directory/shared-file.ts';
import { FILE_HEADER_BYTES, type Frame, type FrameSequence } from '../journal/frame.ts';
import { fileName } from '../journal/frame-recovery.ts';
import { scanFile } from '../journal/frame-scan.ts';
import { decodeJournalFrame } from '../journal/partition-frames.ts';
import { readRedundantFile } from '../redundant-file.ts';
import { segmentName } from '../segment/segment.ts';

/** A running broker may extend or trim the journal while it is read, which looks like a gap. */
const ATTEMPTS_MAX = 3;

/**
 * Returns how many bytes of each segment file recovery would need, by the checkpoint and the journal of the data
 * directory. Takes no lock, and changes nothing. Returns undefined if they are missing or damaged, or do not know the
 * replica. Segments that a truncation may have shortened since the checkpoint are left out.
 *
 * @param folder the absolute path of a replica
 * @throws DiskError
 */
export async function durableSizesOf(
  ports: FilePorts,
  folder: string,
): Promise<ReadonlyMap<string, number> | undefined> {
  const [directory, replica] = splitPath(folder);
  if (parseReplicaDirectoryName(replica) === undefined) return undefined;
  let redo: Redo | undefined;
  for (let count = 0; redo === undefined && count < ATTEMPTS_MAX; count++) redo = await readRedo(ports, directory);
  const log = [...(redo?.logs.values() ?? [])].find((each) => replicaDirectoryName(each.name) === replica);
  if (log === undefined) return undefined;
  const segments = log.reset === undefined ? log.segments : [];
  const whole = segments.filter((_, index) => (segments[index + 1]?.baseOffset ?? log.segmentsEnd) <= log.base);
  return new Map(whole.map((segment) => [`${segmentName(segment)}.log`, segment.sizeBytes]));
}

/** The same for one file. @throws DiskError */
export async function durableSizeOf(ports: FilePorts, path: string): Promise<number | undefined> {
  const [folder, name] = splitPath(path);
  const sizes = name.endsWith('.log') ? await durableSizesOf(ports, folder) : undefined;
  return sizes && (sizes.get(name) ?? 0);
}

interface Shortfall {
  readonly sizeBytes: number;
  readonly durableBytes: number;
}

/**
 * Returns the files that are shorter than their data directory records, by path. A file that has lost whole batches at
 * its end has no invalid bytes, so only its size shows the loss. Skips missing files, which a running broker may
 * have deleted.
 *
 * @param paths the absolute paths of segments of one replica
 * @throws DiskError
 */
export async function shortSegments(ports: FilePorts, paths: readonly string[]): Promise<Map<string, Shortfall>> {
  const sizes = await durableSizesOf(ports, splitPath(paths[0] ?? '')[0]);
  const short = new Map<string, Shortfall>();
  for (const path of paths) {
    const durableBytes = sizes?.get(splitPath(path)[1]);
    if (durableBytes === undefined) continue;
    const sizeBytes = await sizeOf(ports, path);
    if (sizeBytes === undefined || sizeBytes >= durableBytes) continue;
    // A running broker may have truncated the log since the journal was read.
    if (sizeBytes < ((await durableSizeOf(ports, path)) ?? durableBytes)) short.set(path, { sizeBytes, durableBytes });
  }
  return short;
}

async function sizeOf({ disk }: FilePorts, path: string): Promise<number | undefined> {
  const file = await disk.open(path, { lane: 'bulk', mode: 'existing' }).catch((error: unknown) => {
    if (isMissing(error)) return undefined;
    throw error;
  });
  if (file === undefined) return undefined;
  try {
    return await file.size();
  } finally {
    await file.close();
  }
}

function splitPath(path: string): [folder: string, name: string] {
  const [, folder = '', name = ''] = /^(.*)[\\/](.*)$/.exec(path) ?? [];
  return [folder, name];
}

async function readRedo(ports: FilePorts, directory: string): Promise<Redo | undefined> {
  const { file } = await readRedundantFile(ports, { directory, name: CHECKPOINT_FILE_NAME }, 'checkpoint');
  if (file.kind !== 'valid') return undefined;
  const checkpoint = decodeCheckpoint(file.payload);
  const journal = await readJournal(ports, `${directory}/${JOURNAL_NAME}`, Math.max(checkpoint.sequence, 1));
  if (journal === undefined) return undefined;
  const redo = new Redo(checkpoint, await readSharedFile(ports, directory, checkpoint), checkpoint.writtenMs);
  for (const frame of journal.frames) {
    const change = decodeJournalFrame(frame);
    // The last flush may still be writing to the segments, or a crash may have interrupted it.
    if (change.kind !== 'written' || frame.sequence < journal.durableEnd) redo.apply(change);
  }
  return redo;
}

/** Returns the frames from `start` on; undefined if durable ones are missing. */
async function readJournal(
  { disk, checksum }: FilePorts,
  directory: string,
  start: FrameSequence,
): Promise<{ readonly frames: readonly Frame[]; readonly durableEnd: FrameSequence } | undefined> {
  const entries = await disk.list(directory).catch((error: unknown) => {
    if (isMissing(error)) return [];
    throw error;
  });
  const firsts = entries.flatMap(({ name }) => {
    const first = Number.parseInt(name, 10);
    return name === fileName(first) ? first : [];
  });
  const oldest = firsts.findLastIndex((first) => first <= start);
  if (oldest < 0) return undefined;
  const frames: Frame[] = [];
  let durableEnd = start;
  for (const firstSequence of firsts.slice(oldest)) {
    const bytes = await readIfThere(disk, `${directory}/${fileName(firstSequence)}`, 'bulk');
    const scan = scanFile(bytes, { firstSequence, previousCrc: undefined }, checksum);
    if (scan === undefined && bytes.length > FILE_HEADER_BYTES) return undefined;
    for (const frame of scan?.frames ?? []) if (frame.sequence === start + frames.length) frames.push(frame);
    durableEnd = scan?.durableEnd ?? firstSequence;
  }
  return durableEnd <= start + frames.length ? { frames, durableEnd } : undefined;
}
