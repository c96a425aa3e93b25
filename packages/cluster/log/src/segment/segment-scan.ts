import { type Checksum, type DiskFile, MalformedBytesError, NO_LEADER_EPOCH, type Offset } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  BATCH_PLACE_BYTES,
  type BatchHeader,
  type BatchPlace,
  batchBytesAt,
  batchEndOffset,
  batchPlaceAt,
  isChecksumRight,
  parseBatchHeader,
} from '@moldau/records';
import { FRAME_PAYLOAD_BYTES_MAX } from '../journal/frame.ts';
import type { OffsetParities } from './offset-parities.ts';

/** Size of one read of a scan. A larger batch gets a read of its own. */
const WINDOW_BYTES = 1024 * 1024;

export interface SegmentScan {
  /** The position in the file after the last valid batch, or after the batch at which the visitor stopped. */
  readonly endBytes: number;
  /** Why the scan ended before the end of its range; undefined if it reached the end or the visitor stopped it. */
  readonly fault: string | undefined;
}

/**
 * Called for each batch of a segment scan. Returns false to stop the scan after this batch. The bytes are valid only
 * during the call, or until a returned promise settles.
 */
export type BatchVisitor = (batch: Uint8Array, header: BatchHeader, position: number) => boolean | Promise<boolean>;

export interface ScanRange {
  readonly startBytes: number;
  readonly endBytes: number;
  /** Bytes of one read. Default 1 MiB. */
  readonly windowBytes?: number;
  /** Expected base offset of the first batch, from the index or the name of the segment. Default: unknown. */
  readonly firstOffset?: Offset;
  /** Returns the memory for a read. Default: newly allocated. */
  readonly memory?: (bytes: number) => Uint8Array;
  /** Called after each read; true ends the scan. Default: the scan continues. */
  readonly isEnough?: () => boolean;
  /**
   * No batch may end after this offset: the base offset of the next segment, or the end of the log. Default: unknown.
   */
  readonly endOffset?: Offset;
  /** The log is truncated to this offset, so a torn write may follow the batch that ends there. Default: it is not. */
  readonly truncationPoint?: Offset;
  /** Checks the base offsets. Default: they are only compared with each other. */
  readonly parities?: OffsetParities | undefined;
  /** Whether the batches belong to several logs, so that their offsets and epochs have no order. Default: false. */
  readonly isMixed?: boolean;
}

/**
 * Reads the batches of a segment file in order, checks the header, checksum, offset and epoch of each, and passes it to
 * the visitor. The scan ends at the first invalid batch.
 *
 * The checksum of a batch does not cover its base offset and leader epoch, so they are compared with those of the
 * neighbouring batches. Both only increase. A gap before a batch, or a new epoch, is accepted only when the next batch
 * agrees with it.
 *
 * @throws DiskError
 */
export async function scanSegment(
  file: DiskFile,
  range: ScanRange,
  checksum: Checksum,
  visit: BatchVisitor,
): Promise<SegmentScan> {
  const { windowBytes = WINDOW_BYTES, memory = newMemory } = range;
  const place = new Place(range);
  let position = range.startBytes;
  let wanted = windowBytes;
  while (position < range.endBytes) {
    const window = memory(Math.min(wanted, range.endBytes - position));
    const bytes = window.subarray(0, await file.read(position, window));
    // Treat a short read as the last one too. The file is shorter than expected after a crash between its truncation
    // and the checkpoint that records it.
    const isLast = position + bytes.length >= range.endBytes || bytes.length < window.length;
    let at = 0;
    while (at < bytes.length) {
      const sizeBytes = bytesWanted(bytes, at);
      if (sizeBytes + (isLast ? 0 : BATCH_PLACE_BYTES) > bytes.length - at) break;
      const header = validHeader(bytes, at, checksum);
      if (typeof header === 'string') return { endBytes: position + at, fault: header };
      const fault =
        range.parities?.fits(header, position + at) === false
          ? `base offset ${header.baseOffset} has the wrong parity`
          : place.faultOf(header, batchPlaceAt(bytes, at + sizeBytes));
      if (fault !== undefined) return { endBytes: position + at, fault };
      const start = at;
      at += sizeBytes;
      const shouldContinue = visit(bytes.subarray(start, at), header, position + start);
      if (!(typeof shouldContinue === 'boolean' ? shouldContinue : await shouldContinue)) {
        return { endBytes: position + at, fault: undefined };
      }
    }
    position += at;
    if (range.isEnough?.() === true) break;
    if (at > 0) wanted = windowBytes;
    else {
      wanted = bytesWanted(bytes, 0) + BATCH_PLACE_BYTES;
      const cannotBeRead = isLast || wanted <= bytes.length;
      if (cannotBeRead || wanted > FRAME_PAYLOAD_BYTES_MAX) {
        return {
          endBytes: position,
          fault: `invalid batch size ${wanted - BATCH_PLACE_BYTES}; ${range.endBytes - position} bytes are left`,
        };
      }
    }
  }
  return { endBytes: position, fault: undefined };
}

function newMemory(bytes: number): Uint8Array {
  return new Uint8Array(bytes);
}

/** Checks the offsets and epochs of consecutive batches. */
class Place {
  readonly #range: ScanRange;
  #endOffset = -1;
  #epoch = NO_LEADER_EPOCH;

  constructor(range: ScanRange) {
    this.#range = range;
  }

  /**
   * Returns why the batch's offset or epoch does not fit its neighbours; undefined if both fit.
   *
   * @param next offset and epoch of the next batch; undefined at the end
   */
  faultOf(header: BatchHeader, next: BatchPlace | undefined): string | undefined {
    if (this.#range.isMixed === true) return undefined;
    const { baseOffset, leaderEpoch } = header;
    const endOffset = batchEndOffset(header);
    const isFirst = this.#endOffset < 0;
    if (isFirst && baseOffset !== (this.#range.firstOffset ?? baseOffset))
      return `unexpected base offset ${baseOffset}`;
    if (baseOffset < this.#endOffset) return `offset ${baseOffset} is below the end of the previous batch`;
    if (endOffset > (this.#range.endOffset ?? endOffset)) return `offset ${endOffset} is after the end of the segment`;
    // Zeros say nothing about this batch. If they lie where a batch must be, the scan fails there.
    const hasNext = next !== undefined && (next.baseOffset !== 0 || next.leaderEpoch !== 0);
    const isGap = !isFirst && baseOffset > this.#endOffset;
    if (isGap && hasNext && next.baseOffset < endOffset) return `offset ${baseOffset} does not fit the next batch`;
    if (leaderEpoch < this.#epoch) return `epoch ${leaderEpoch} is lower than that of the previous batch`;
    const isNewEpoch = leaderEpoch > this.#epoch;
    if (isNewEpoch && hasNext && next.leaderEpoch < leaderEpoch && endOffset !== this.#range.truncationPoint)
      return `epoch ${leaderEpoch} is higher than that of the next batch`;
    this.#endOffset = endOffset;
    this.#epoch = leaderEpoch;
    return undefined;
  }
}

/** Returns the size of the batch from its length field, or the size of a header when fewer bytes than that are left. */
function bytesWanted(bytes: Uint8Array, at: number): number {
  if (bytes.length - at < BATCH_HEADER_BYTES) return BATCH_HEADER_BYTES;
  return Math.max(batchBytesAt(bytes, at), BATCH_HEADER_BYTES);
}

function validHeader(bytes: Uint8Array, at: number, checksum: Checksum): BatchHeader | string {
  try {
    const header = parseBatchHeader(bytes, at);
    return isChecksumRight(bytes, header, checksum, at) ? header : 'the checksum of a batch is wrong';
  } catch (error) {
    if (error instanceof MalformedBytesError) return error.message;
    throw error;
  }
}
