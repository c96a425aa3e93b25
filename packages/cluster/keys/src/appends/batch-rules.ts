// What a topic with an index of keys refuses, apart from conflicts.
import { bytesEqual, type ErrorCode, NO_PRODUCER_ID, type RecordError } from '@moldau/base';
import {
  type BatchHeader,
  IF_VERSION,
  isTransactional,
  NO_VERSION,
  partitionOfKey,
  type RecordBatches,
  VERSION_OF_PREVIOUS,
  walkRecords,
} from '@moldau/records';
import type { ProduceRejection } from '../broker-view.ts';
import type { SentRecord } from './conditions.ts';

/** The records of a batch enter the index in one step, which takes about 20 ms for so many. */
const RECORDS_MAX = 50_000;
/** The producer sees further errors after it has corrected these. */
const ERRORS_MAX = 100;

export function rejection(code: ErrorCode, message: string): ProduceRejection {
  return { kind: 'rejected', code, message };
}

export function batchRejection({ batches }: RecordBatches): ProduceRejection | undefined {
  const [first] = batches;
  if (first === undefined || batches.length > 1)
    return rejection('INVALID_RECORD', 'a topic with key.index takes one batch per partition at a time');
  if (isTransactional(first.header))
    return rejection(
      'INVALID_RECORD',
      "a topic with key.index takes no transactions, so write at least once: a producer without transactionalId, a stream application with guarantee: 'at-least-once', a source connector with exactly.once.support=disabled",
    );
  if (first.header.recordCount <= RECORDS_MAX) return undefined;
  return rejection('MESSAGE_TOO_LARGE', `a topic with key.index takes at most ${RECORDS_MAX} records in a batch`);
}

/** Rejects keys in another partition than readers ask. Runs in steps, between which the event loop can do other work. */
export function* placementRejection(
  plain: Uint8Array,
  header: BatchHeader,
  { partition, partitionCount }: Readonly<Record<'partition' | 'partitionCount', number>>,
): Generator<void, ProduceRejection | undefined> {
  const errors: RecordError[] = [];
  yield* walkRecords(plain, header, ({ index, key = [0, 0] }) => {
    const own = partitionOfKey(plain.subarray(key[0], key[1]), partitionCount);
    if (own === partition) return true;
    const advice = 'name no partition, and use the partitioner murmur2 (librdkafka: partitioner=murmur2_random)';
    return errors.push({ index, message: `its key belongs in partition ${own}: ${advice}` }) < ERRORS_MAX;
  });
  return recordsRejection(errors);
}

/** Rejects conditions that cannot be judged. */
export function conditionsRejection(
  records: readonly SentRecord[],
  { header, awaitsReplicas }: { readonly header: BatchHeader; readonly awaitsReplicas: boolean },
): ProduceRejection | undefined {
  // Otherwise a retry would conflict with its own first attempt, and a success could be lost.
  if (header.producerId === NO_PRODUCER_ID || header.baseSequence < 0 || !awaitsReplicas)
    return rejection('INVALID_RECORD', `the header ${IF_VERSION} needs enable.idempotence=true and acks=all`);
  const errors: RecordError[] = [];
  for (const [index, record] of records.entries()) {
    const message = record.condition === undefined ? undefined : conditionFault(record, records[index - 1]);
    if (message !== undefined && errors.push({ index, message }) === ERRORS_MAX) break;
  }
  return recordsRejection(errors);
}

function conditionFault({ condition, key }: SentRecord, previous: SentRecord | undefined): string | undefined {
  if (condition === 'invalid')
    return `it needs one header ${IF_VERSION}, with the offset or version of the key's last record, or "${NO_VERSION}"`;
  if (condition !== VERSION_OF_PREVIOUS || (previous !== undefined && bytesEqual(previous.key, key))) return undefined;
  return `with ${IF_VERSION}: ${VERSION_OF_PREVIOUS}, it must follow a record of its key in the same batch`;
}

function recordsRejection(recordErrors: readonly RecordError[]): ProduceRejection | undefined {
  const [first] = recordErrors;
  return first && { ...rejection('INVALID_RECORD', `record ${first.index}: ${first.message}`), recordErrors };
}
