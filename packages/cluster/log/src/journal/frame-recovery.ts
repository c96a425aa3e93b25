import { assert, type Checksum, type Disk, type DiskFile, type Random } from '@moldau/base';
import { FILE_HEADER_BYTES, FRAME_HEADER_BYTES, type Frame, type FrameSequence } from './frame.ts';
import { type FileScan, scanFile } from './frame-scan.ts';

/** Digits of a file name. The largest safe integer has fewer, so names sort in numeric order. */
const NAME_DIGITS = 20;
const NAME_PATTERN = /^(\d{20})\.frames$/;

export interface FrameLogOptions {
  readonly directory: string;
  /** Size at which the next flush starts a new file. Default 16 MiB. */
  readonly fileBytesMax?: number;
  /** Sequence of the first frame of a log without files. Default 0. */
  readonly firstSequence?: FrameSequence;
  /**
   * The sequence of the first frame that the caller needs, which it knows from another file such as a checkpoint.
   * Earlier frames were durable, and may have been trimmed. Default: unknown.
   */
  readonly neededSequence?: FrameSequence;
  /**
   * Checks the write to another file that a frame describes. Returns whether that write is complete, and makes it
   * durable; returns undefined if the frame describes no write.
   *
   * Called in order, before `onFrame`, for the frames that nothing on the disk records as durable. The log ends before
   * the first frame with an incomplete write, since its flush was never reported. Default: no frame describes a write.
   */
  readonly confirm?: (frame: Frame) => Promise<boolean> | undefined;
}

export interface FrameLogPorts {
  readonly disk: Disk;
  readonly checksum: Checksum;
  readonly random: Random;
}

/**
 * The result of opening a log whose durable data is missing or changed. Nothing was truncated, and the intact frames
 * before the corruption were passed to `onFrame`.
 */
export interface FrameLogCorruption {
  readonly kind: 'corrupt';
  readonly path: string;
  readonly positionBytes: number;
  /** The sequence of the first lost frame. */
  readonly sequence: FrameSequence;
  /** The frames below this sequence had been durable, according to a later frame or file, or to `neededSequence`. */
  readonly durableEnd: FrameSequence;
  /**
   * Whether the files are intact but start after `neededSequence`: they were trimmed for a newer checkpoint or
   * snapshot.
   */
  readonly isTrimmed: boolean;
}

export interface FrameLogFile {
  readonly path: string;
  readonly firstSequence: FrameSequence;
  readonly sizeBytes: number;
}

export function fileName(firstSequence: FrameSequence): string {
  return `${String(firstSequence).padStart(NAME_DIGITS, '0')}.frames`;
}

/** Where a frame log writes its next frame. `file` is undefined in a new log: opening the log creates it. */
export interface FrameLogTail {
  /** All files, oldest first. The last one has a `sizeBytes` of 0, because the log itself counts its size. */
  readonly files: readonly FrameLogFile[];
  readonly file: DiskFile | undefined;
  readonly salt: number;
  readonly endBytes: number;
  readonly endCrc: number;
  readonly endSequence: FrameSequence;
  /** For all frames below this sequence, a later frame or file header records that they are durable. */
  readonly namedEnd: FrameSequence;
  /** The sequence after the last frame whose write to another file was checked and found complete. */
  readonly linkedEnd: FrameSequence;
}

export interface RecoveredFiles extends FrameLogTail {
  readonly kind: 'recovered';
  readonly truncatedBytes: number;
}

/**
 * Reads all files of a frame log in order, and calls `onFrame` for their frames. Only the last file may end in an
 * interrupted write, since a file is created after all frames before it were synced. Any other invalid bytes are
 * corruption, and are left as found.
 */
export async function recoverFiles(
  ports: FrameLogPorts,
  options: FrameLogOptions,
  onFrame: (frame: Frame) => void,
): Promise<RecoveredFiles | FrameLogCorruption> {
  const files = await listFiles(ports, options.directory);
  const first = files[0];
  if (first === undefined) {
    const needed = options.neededSequence ?? 0;
    return needed > 0 ? lostFrames(options.directory, 0, 0, needed) : emptyTail(options.firstSequence ?? 0);
  }
  const needed = options.neededSequence ?? first.firstSequence;
  if (first.firstSequence > needed)
    return { ...lostFrames(first.path, 0, needed, first.firstSequence), isTrimmed: true };

  let expected: { firstSequence: FrameSequence; previousCrc: number | undefined } = {
    firstSequence: first.firstSequence,
    previousCrc: undefined,
  };
  const intact: FrameLogFile[] = [];
  for (const [index, { path }] of files.entries()) {
    const isLast = index === files.length - 1;
    const file = await ports.disk.open(path, { lane: 'journal', mode: 'existing' });
    const bytes = await readWhole(file);
    const scan = scanFile(bytes, expected, ports.checksum);
    if (scan === undefined) {
      await file.close();
      // Drop a last file without a valid header: frames are written only after the header was synced, so its creation
      // was interrupted. But if `neededSequence` shows that the file had frames, it is corrupt.
      const isKnown = needed > expected.firstSequence;
      if (isLast && bytes.length <= FILE_HEADER_BYTES && !isKnown)
        return dropUncreatedFile(ports, options, path, intact, expected);
      return lostFrames(path, 0, expected.firstSequence, Math.max(needed, expected.firstSequence + 1));
    }
    const nextFile = files[index + 1];
    if (nextFile === undefined) return finishLast(ports, options, { file, bytes, scan, intact }, onFrame);
    for (const frame of scan.frames) onFrame(frame);
    await file.close();
    if (scan.endSequence !== nextFile.firstSequence || (scan.endBytes !== bytes.length && !scan.isPadded)) {
      return lostFrames(path, scan.endBytes, scan.endSequence, nextFile.firstSequence);
    }
    intact.push({ path, firstSequence: expected.firstSequence, sizeBytes: scan.endBytes });
    expected = { firstSequence: scan.endSequence, previousCrc: scan.endCrc };
  }
  assert(false, 'the loop returns at the last file');
}

interface LastFile {
  readonly file: DiskFile;
  readonly bytes: Uint8Array;
  readonly scan: FileScan;
  readonly intact: readonly FrameLogFile[];
}

/**
 * Recovers the last file of a frame log. Truncates it after its last valid frame, even if it is a reused file: frames
 * of an interrupted write have the current salt, and could look like the continuation of new frames. Then writes again
 * and syncs the frames that nothing records as durable.
 */
async function finishLast(
  ports: FrameLogPorts,
  options: FrameLogOptions,
  last: LastFile,
  onFrame: (frame: Frame) => void,
): Promise<RecoveredFiles | FrameLogCorruption> {
  const { file, bytes, intact } = last;
  const durableEnd = Math.max(last.scan.durableEnd, options.neededSequence ?? 0);
  const { scan, linkedEnd } = await replayFrames(last.scan, durableEnd, options, onFrame);
  if (durableEnd > scan.endSequence) {
    await file.close();
    return lostFrames(file.path, scan.endBytes, scan.endSequence, durableEnd);
  }
  const truncatedBytes = bytes.length - scan.endBytes;
  if (truncatedBytes > 0) await file.truncate(scan.endBytes);
  await file.write(unnamedStartBytes(scan), [bytes.subarray(unnamedStartBytes(scan), scan.endBytes)]);
  await file.sync();
  await ports.disk.syncDirectory(options.directory);
  const firstSequence = scan.endSequence - scan.frames.length;
  return {
    kind: 'recovered',
    files: [...intact, { path: file.path, firstSequence, sizeBytes: 0 }],
    file,
    salt: scan.salt,
    endBytes: scan.endBytes,
    endCrc: scan.endCrc,
    endSequence: scan.endSequence,
    namedEnd: Math.min(durableEnd, scan.endSequence),
    linkedEnd,
    truncatedBytes,
  };
}

/**
 * Calls `onFrame` for the frames of the last file. Stops before a frame that is not known to be durable and whose write
 * to another file is incomplete.
 */
async function replayFrames(
  scan: FileScan,
  durableEnd: FrameSequence,
  { confirm }: FrameLogOptions,
  onFrame: (frame: Frame) => void,
): Promise<{ readonly scan: FileScan; readonly linkedEnd: FrameSequence }> {
  let endBytes = FILE_HEADER_BYTES;
  let linkedEnd = 0;
  for (const [index, frame] of scan.frames.entries()) {
    const isWhole = frame.sequence < durableEnd ? undefined : await confirm?.(frame);
    if (isWhole === false) {
      const frames = scan.frames.slice(0, index);
      const truncated = { ...scan, frames, endBytes, endCrc: frame.previousCrc, endSequence: frame.sequence };
      return { scan: truncated, linkedEnd };
    }
    if (isWhole) linkedEnd = frame.sequence + 1;
    onFrame(frame);
    endBytes += FRAME_HEADER_BYTES + frame.payload.length;
  }
  return { scan, linkedEnd };
}

/**
 * The position of the first frame that no frame or file records as durable. If this is the first frame of the file, the
 * position is 0: the sync of the header may have failed, and a later sync does not repair that.
 */
function unnamedStartBytes(scan: FileScan): number {
  let position = FILE_HEADER_BYTES;
  for (const frame of scan.frames) {
    if (frame.sequence >= scan.durableEnd) break;
    position += FRAME_HEADER_BYTES + frame.payload.length;
  }
  return position === FILE_HEADER_BYTES ? 0 : position;
}

/**
 * Removes the last file, whose creation did not become durable. The log ends with the file before it, and the next
 * flush creates a new file.
 */
async function dropUncreatedFile(
  ports: FrameLogPorts,
  options: FrameLogOptions,
  path: string,
  intact: readonly FrameLogFile[],
  expected: { readonly firstSequence: FrameSequence; readonly previousCrc: number | undefined },
): Promise<RecoveredFiles> {
  await ports.disk.removeFile(path);
  await ports.disk.syncDirectory(options.directory);
  const tail = emptyTail(expected.firstSequence);
  return { ...tail, files: intact, endCrc: expected.previousCrc ?? 0 };
}

function emptyTail(endSequence: FrameSequence): RecoveredFiles {
  const position = { salt: 0, endBytes: 0, endCrc: 0, endSequence, namedEnd: endSequence, linkedEnd: 0 };
  return { kind: 'recovered', files: [], file: undefined, ...position, truncatedBytes: 0 };
}

function lostFrames(
  path: string,
  positionBytes: number,
  sequence: FrameSequence,
  durableEnd: FrameSequence,
): FrameLogCorruption {
  return { kind: 'corrupt', path, positionBytes, sequence, durableEnd, isTrimmed: false };
}

async function listFiles(ports: FrameLogPorts, directory: string): Promise<{ path: string; firstSequence: number }[]> {
  const files: { path: string; firstSequence: number }[] = [];
  for (const entry of await ports.disk.list(directory)) {
    const digits = NAME_PATTERN.exec(entry.name)?.[1];
    if (entry.kind === 'file' && digits !== undefined) {
      files.push({ path: `${directory}/${entry.name}`, firstSequence: Number(digits) });
    }
  }
  return files;
}

async function readWhole(file: DiskFile): Promise<Uint8Array> {
  const bytes = new Uint8Array(await file.size());
  const count = await file.read(0, bytes);
  return bytes.subarray(0, count);
}
