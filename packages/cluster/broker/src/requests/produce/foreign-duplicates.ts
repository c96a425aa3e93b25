import { bytesEqual, concatBytes, MalformedBytesError, type Offset, RequestError } from '@moldau/base';
import { type BatchHeader, isAppendTime, parseBatchHeader, RecordCursor } from '@moldau/records';
import type { Partition } from '../../partitions/partition.ts';
import { withBucketDeadline } from '../limits/bucket-deadline.ts';
import type { RequestContext } from '../request-context.ts';
import { tryAgain } from '../transactions/transaction-starts.ts';
import { type ProduceRejection, produceError } from './record-rules.ts';

/** Time limit for reading a batch that is only in the bucket. */
const READ_MS = 8_000;
/** Records that are compared before the event loop gets a turn. */
const RECORDS_PER_STEP = 5_000;

/** The offsets of a batch in the log. `baseOffset` is -1 if the log has forgotten it. */
interface Stored {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
}

interface OpenBatch {
  readonly header: BatchHeader;
  /** Its records, decompressed. */
  readonly plain: Uint8Array;
}

/**
 * Checks a batch that has the producer id and sequences of a stored one. Before a failover, both clusters may have
 * assigned that id. So the batch counts as a duplicate only if it has the same records too.
 *
 * @returns undefined for a duplicate
 */
export async function duplicateRejection(
  context: RequestContext,
  partition: Partition,
  batch: Uint8Array,
  stored: Stored,
): Promise<ProduceRejection | undefined> {
  const header = parseBatchHeader(batch);
  const { producerId, baseSequence } = header;
  try {
    const compare = (): Promise<boolean> => isStored(context, partition, batch, stored);
    if (await withBucketDeadline(context, partition, context.clock.nowMs() + READ_MS, compare)) return undefined;
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return produceError('REQUEST_TIMED_OUT', `the batch may be stored already (${error.message}); send it again`);
  }
  const { log, foreignIdEnd } = partition;
  log.forgetMirrored(header);
  if (log.isNextOfProducer(header, foreignIdEnd))
    return tryAgain('a copied batch of another producer had its sequence');
  return produceError(
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
    `producer ${producerId} has used sequence ${baseSequence} before, but the log does not show these records there. Its id is from before a failover, and another producer may have it too; start a new producer`,
  );
}

/** @throws RequestError */
async function isStored(
  context: RequestContext,
  { history }: Partition,
  batch: Uint8Array,
  { baseOffset, endOffset }: Stored,
): Promise<boolean> {
  if (baseOffset < (history.startOffset ?? 0)) return false;
  const read = await history.readWithin(context, baseOffset, { maxBytes: 1, end: endOffset, minOneBatch: true });
  const stored = concatBytes(read.parts);
  read.release();
  if (stored.length === 0) return false;
  const [header, storedHeader] = [parseBatchHeader(batch), parseBatchHeader(stored)];
  if (storedHeader.baseOffset !== baseOffset || storedHeader.recordCount === 0) return false;
  const { preparation } = context;
  const sent = { header, plain: await preparation.read(batch, header, copyOf) };
  try {
    return await preparation.read(stored, storedHeader, (plain) => isPartOf({ header: storedHeader, plain }, sent));
  } catch (error) {
    // A mirror does not open the records that it copies. The sent ones are checked, so they differ from malformed ones.
    if (error instanceof MalformedBytesError) return false;
    throw error;
  }
}

function* copyOf(plain: Uint8Array): Generator<void, Uint8Array> {
  yield;
  return new Uint8Array(plain);
}

/** A stored batch may lack records: a queue drops repeated jobs, and compaction drops old values. Runs in steps. */
function* isPartOf(stored: OpenBatch, sent: OpenBatch): Generator<void, boolean> {
  // Apache Kafka overwrites the time of each record if it compresses a batch anew for LogAppendTime.
  const hasTimes = !isAppendTime(stored.header) || stored.header.baseTimestamp !== stored.header.maxTimestamp;
  const [kept, given] = [new RecordCursor(stored.plain), new RecordCursor(sent.plain)];
  let left = stored.header.recordCount;
  kept.nextRecord();
  for (let count = 1; count <= sent.header.recordCount; count++) {
    if (count % RECORDS_PER_STEP === 0) yield;
    given.nextRecord();
    if (given.offsetDelta !== kept.offsetDelta) continue;
    const isSame =
      (!hasTimes ||
        stored.header.baseTimestamp + kept.timestampDelta === sent.header.baseTimestamp + given.timestampDelta) &&
      kept.keyBytes === given.keyBytes &&
      bytesEqual(stored.plain.subarray(kept.keyStart, kept.end), sent.plain.subarray(given.keyStart, given.end));
    if (!isSame || --left === 0) return isSame;
    kept.nextRecord();
  }
  return false;
}
