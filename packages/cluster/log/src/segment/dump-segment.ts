import type { Checksum, Disk, DiskFile } from '@moldau/base';
import { BATCH_HEADER_BYTES, BATCH_MAGIC, type BatchHeader, batchBytesAt, batchMagicAt } from '@moldau/records';
import { FRAME_PAYLOAD_BYTES_MAX } from '../journal/frame.ts';
import { scanSegment } from './segment-scan.ts';

/** A batch in a segment file. */
export interface DumpedBatch {
  readonly header: BatchHeader;
  readonly positionBytes: number;
  /** The whole batch. The bytes are valid only during the call of `visit`. `readBatchRecords` reads its records. */
  readonly bytes: Uint8Array;
}

/** A range of bytes without a valid batch: `[startBytes, endBytes)`. */
export interface SegmentFault {
  readonly startBytes: number;
  readonly endBytes: number;
  readonly reason: string;
}

/** Maximum number of invalid ranges that a dump reports. A file of random bytes could have any number of them. */
const FAULTS_MAX = 100;
const BLOCK_BYTES = 4096;
const SEARCH_WINDOW_BYTES = 1024 * 1024;

/**
 * Reads the batches of a segment file in order, for `moldau debug dump-log`. It needs no server, lock or index, and
 * changes nothing. After a fault it continues with the next valid batch. A segment that is being written may end in an
 * incomplete batch.
 *
 * @param options `isMixed`: the file is the shared file of small logs, which has the batches of several logs
 * @returns the size of the file and its faults; a valid file has none
 * @throws DiskError
 */
export async function dumpSegment(
  ports: { readonly disk: Disk; readonly checksum: Checksum },
  path: string,
  visit: (batch: DumpedBatch) => Promise<void>,
  { isMixed = false }: { readonly isMixed?: boolean } = {},
): Promise<{ readonly sizeBytes: number; readonly faults: readonly SegmentFault[] }> {
  const { checksum } = ports;
  const file = await ports.disk.open(path, { lane: 'bulk', mode: 'existing' });
  const faults: SegmentFault[] = [];
  try {
    const sizeBytes = await file.size();
    for (let startBytes = 0; startBytes < sizeBytes; ) {
      const range = { startBytes, endBytes: sizeBytes, isMixed };
      const scan = await scanSegment(file, range, checksum, async (bytes, header, positionBytes) => {
        await visit({ header, positionBytes, bytes });
        return true;
      });
      if (scan.fault === undefined || (await isPadding(file, { ...range, startBytes: scan.endBytes }))) break;
      const search = { startBytes: scan.endBytes + 1, endBytes: sizeBytes };
      startBytes = faults.length + 1 < FAULTS_MAX ? await nextBatchAt(file, search, checksum) : sizeBytes;
      faults.push({ startBytes: scan.endBytes, endBytes: startBytes, reason: scan.fault });
    }
    return { sizeBytes, faults };
  } finally {
    await file.close();
  }
}

interface Range {
  readonly startBytes: number;
  readonly endBytes: number;
}

/** Whether the rest of a file is the zeros that direct I/O puts after the batches of a segment in use. */
async function isPadding(file: DiskFile, { startBytes, endBytes }: Range): Promise<boolean> {
  if (startBytes === 0 || endBytes % BLOCK_BYTES !== 0) return false;
  const window = new Uint8Array(SEARCH_WINDOW_BYTES);
  for (let position = startBytes; position < endBytes; position += window.length)
    if (window.subarray(0, await file.read(position, window)).some((byte) => byte !== 0)) return false;
  return true;
}

/** Returns the position of the first valid batch in the range, or the end of the range when there is none. */
async function nextBatchAt(file: DiskFile, { startBytes, endBytes }: Range, checksum: Checksum): Promise<number> {
  const window = new Uint8Array(SEARCH_WINDOW_BYTES);
  for (let position = startBytes; position + BATCH_HEADER_BYTES <= endBytes; ) {
    const bytes = window.subarray(0, await file.read(position, window));
    const candidates = bytes.length - BATCH_HEADER_BYTES + 1;
    if (candidates <= 0) break;
    for (let at = 0; at < candidates; at++) {
      if (batchMagicAt(bytes, at) !== BATCH_MAGIC) continue;
      const sizeBytes = batchBytesAt(bytes, at);
      const isPlausible = sizeBytes >= BATCH_HEADER_BYTES && sizeBytes <= FRAME_PAYLOAD_BYTES_MAX;
      if (!isPlausible || position + at + sizeBytes > endBytes) continue;
      if (await isBatch(file, { startBytes: position + at, endBytes: position + at + sizeBytes }, checksum)) {
        return position + at;
      }
    }
    position += candidates;
  }
  return endBytes;
}

async function isBatch(file: DiskFile, range: Range, checksum: Checksum): Promise<boolean> {
  const windowBytes = range.endBytes - range.startBytes;
  const { fault } = await scanSegment(file, { ...range, windowBytes }, checksum, () => true);
  return fault === undefined;
}
