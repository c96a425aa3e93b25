import type { Checksum, DiskFile, Offset } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  BATCH_MAGIC,
  type BatchHeader,
  batchBytesAt,
  batchEndOffset,
  batchMagicAt,
} from '@moldau/records';
import { END_ZEROS_BYTES } from '../block-writer.ts';
import type { FilePorts } from '../checked-file.ts';
import { FRAME_PAYLOAD_BYTES_MAX } from '../journal/frame.ts';
import { segmentOfFile } from '../segment/segment.ts';
import { type ScanRange, scanSegment } from '../segment/segment-scan.ts';
import { durableSizeOf } from './durable-size.ts';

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
  /**
   * - `damage`: valid batches follow, or the data directory records these bytes as durable
   * - `zeros`: the rest of the file begins with zeros, and no data directory tells whether batches belong there
   * - `end`: any other rest of the file, which may be a torn write
   */
  readonly kind: 'damage' | 'zeros' | 'end';
}

/** Maximum number of invalid ranges that a dump reports. A file of random bytes could have any number of them. */
const FAULTS_MAX = 100;
const SEARCH_WINDOW_BYTES = 1024 * 1024;

/**
 * Reads the batches of a segment file in order, for `moldau debug dump-log`. It needs no server, lock or index, and
 * changes nothing. After a fault it continues with the next valid batch. A segment that is being written may end in an
 * incomplete batch. The old batches of a recycled file are left out: their offsets are below the one in its name.
 *
 * @param path absolute, so that the data directory around the file is found
 * @param options `isMixed`: the file is the shared file of small logs, which has the batches of several logs
 * @returns the size of the file and its faults; a valid file has none
 * @throws DiskError
 */
export async function dumpSegment(
  ports: FilePorts,
  path: string,
  visit: (batch: DumpedBatch) => Promise<void>,
  { isMixed = false }: { readonly isMixed?: boolean } = {},
): Promise<{ readonly sizeBytes: number; readonly faults: readonly SegmentFault[] }> {
  const { checksum } = ports;
  const file = await ports.disk.open(path, { lane: 'bulk', mode: 'existing' });
  const faults: SegmentFault[] = [];
  const baseOffset = segmentOfFile(path.replace(/^.*[\\/]|\.damaged$/g, ''))?.baseOffset ?? 0;
  try {
    const sizeBytes = await file.size();
    for (let startBytes = 0; startBytes < sizeBytes; ) {
      const range = { startBytes, endBytes: sizeBytes, isMixed };
      let oldAt: number | undefined;
      let lastAt = startBytes;
      const scan = await scanSegment(file, range, checksum, async (bytes, header, positionBytes) => {
        lastAt = positionBytes;
        if (batchEndOffset(header) <= baseOffset) oldAt = positionBytes;
        else await visit({ header, positionBytes, bytes });
        return oldAt === undefined;
      });
      const reason = oldAt === undefined ? scan.fault : 'a batch lies below the base offset of its segment';
      if (reason === undefined) break;
      const rest = { startBytes: oldAt ?? scan.endBytes, endBytes: sizeBytes };
      const isSearched = faults.length + 1 < FAULTS_MAX;
      startBytes = isSearched
        ? await nextBatchAt(file, { ...rest, startBytes: rest.startBytes + 1 }, baseOffset, checksum)
        : sizeBytes;
      const kind = isSearched && startBytes === sizeBytes ? await kindOfRest(ports, file, rest.startBytes) : 'damage';
      if (kind === 'spare') break;
      if (oldAt === undefined && (await wasEnd(file, { ...range, startBytes: lastAt }, rest.startBytes, checksum)))
        break;
      faults.push({ startBytes: rest.startBytes, endBytes: startBytes, reason, kind });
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

/** Judges the bytes after the last batch. The spare bytes of a segment in use begin with zeros, but so may damage. */
async function kindOfRest(
  ports: FilePorts,
  file: DiskFile,
  startBytes: number,
): Promise<SegmentFault['kind'] | 'spare'> {
  const bytes = new Uint8Array(END_ZEROS_BYTES);
  const isZeros = (await file.read(startBytes, bytes)) === bytes.length && bytes.every((byte) => byte === 0);
  const durableBytes = await durableSizeOf(ports, file.path);
  if (startBytes < (durableBytes ?? 0)) return 'damage';
  if (!isZeros) return 'end';
  return durableBytes === undefined ? 'zeros' : 'spare';
}

/**
 * Whether a scan failed only because it had reached the end of a segment in use. The broker has then written a batch
 * there since, or has truncated the spare bytes.
 *
 * @param range begins with the batch before the fault, if there is one
 */
async function wasEnd(file: DiskFile, range: ScanRange, faultAt: number, checksum: Checksum): Promise<boolean> {
  const grown = { ...range, endBytes: await file.size() };
  const { endBytes } = await scanSegment(file, grown, checksum, (_, __, position) => position < faultAt);
  return endBytes > faultAt || (await file.size()) === faultAt;
}

/** Returns the position of the first valid batch in the range, or the end of the range when there is none. */
async function nextBatchAt(
  file: DiskFile,
  { startBytes, endBytes }: Range,
  offsetMin: Offset,
  checksum: Checksum,
): Promise<number> {
  const window = new Uint8Array(SEARCH_WINDOW_BYTES);
  for (let position = startBytes; position + BATCH_HEADER_BYTES <= endBytes; ) {
    const bytes = window.subarray(0, await file.read(position, window));
    const candidates = bytes.length - BATCH_HEADER_BYTES + 1;
    if (candidates <= 0) break;
    let at = 0;
    for (; at < candidates; at++) {
      if (batchMagicAt(bytes, at) !== BATCH_MAGIC) continue;
      const sizeBytes = batchBytesAt(bytes, at);
      const isPlausible = sizeBytes >= BATCH_HEADER_BYTES && sizeBytes <= FRAME_PAYLOAD_BYTES_MAX;
      if (!isPlausible || position + at + sizeBytes > endBytes) continue;
      const offset = await endOffsetAt(
        file,
        { startBytes: position + at, endBytes: position + at + sizeBytes },
        checksum,
      );
      if (offset === undefined) continue;
      if (offset > offsetMin) return position + at;
      at += sizeBytes - 1;
    }
    position += at;
  }
  return endBytes;
}

/** Returns undefined if the range is not a valid batch. */
async function endOffsetAt(file: DiskFile, range: Range, checksum: Checksum): Promise<Offset | undefined> {
  let offset: Offset | undefined;
  await scanSegment(file, { ...range, windowBytes: range.endBytes - range.startBytes }, checksum, (_, header) => {
    offset = batchEndOffset(header);
    return false;
  });
  return offset;
}
