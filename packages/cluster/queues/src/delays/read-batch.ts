import { MalformedBytesError } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  type BatchAt,
  batchEndOffset,
  type CompressionPorts,
  compressionCodec,
  decompressedRecords,
  inSteps,
  isControl,
} from '@moldau/records';
import type { ReadRecords } from './delayed-runs.ts';
import { deliveryTimes, type ReadOptions } from './delivery-times.ts';

/** Maximum size of an uncompressed batch that is read synchronously, which takes a few milliseconds. */
const AT_ONCE_BYTES_MAX = 256 * 1024;

/** Returns which records of a batch exist, and when they are due. A large or compressed batch needs a promise. */
export function readBatch(
  ports: CompressionPorts,
  bytes: Uint8Array,
  { header, position }: BatchAt,
  options?: ReadOptions,
): readonly ReadRecords[] | Promise<readonly ReadRecords[]> {
  const end = batchEndOffset(header);
  if (isControl(header) || header.recordCount === 0) return [{ end, due: 'absent' }];
  const batch = bytes.subarray(position, position + header.sizeBytes);
  if (compressionCodec(header) !== 0 || header.sizeBytes > AT_ONCE_BYTES_MAX) {
    return decompressedRecords(ports, batch, header)
      .then((records) => inSteps(deliveryTimes(records, header, options), ports.timers))
      .catch((error: unknown) => malformedAsDue(error, end));
  }
  try {
    const steps = deliveryTimes(batch.subarray(BATCH_HEADER_BYTES), header, options);
    for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
  } catch (error) {
    return malformedAsDue(error, end);
  }
}

/** Treats the records of a malformed batch as due. They are delivered as they are, and the member reports them. */
function malformedAsDue(error: unknown, end: number): readonly ReadRecords[] {
  if (!(error instanceof MalformedBytesError)) throw error;
  return [{ end, due: 0 }];
}
