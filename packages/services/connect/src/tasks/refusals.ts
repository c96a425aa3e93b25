/** Sends the records of a batch with `onRefused`, and finds out which of them the cluster refuses. */

import { type ClientErrorCode, MoldauError, type Producer, type ProducerRecord } from '@moldau/client';
import type { BatchTransactions } from './batch-transactions.ts';
import { isOutage, type PartitionOutages } from './partition-outages.ts';
import type { OutgoingRecord } from './pipeline.ts';

/** Rejections that concern one record. */
export const BAD_RECORD: ReadonlySet<ClientErrorCode> = new Set([
  'BAD_RECORD',
  'INVALID_ARGUMENT',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'MESSAGE_TOO_LARGE',
]);
/** Rejections that concern a topic or a queue, and not the producer. */
const BAD_DESTINATION: ReadonlySet<ClientErrorCode> = new Set([
  'GROUP_ID_NOT_FOUND',
  'INVALID_TOPIC_EXCEPTION',
  'POLICY_VIOLATION',
  'QUEUE_FULL',
  'RECORD_LIST_TOO_LARGE',
  'TOPIC_AUTHORIZATION_FAILED',
  'UNKNOWN_TOPIC_OR_PARTITION',
]);

export type RefusedRecords = Map<OutgoingRecord, MoldauError>;

export function isRefusal(error: unknown): error is MoldauError {
  return (
    error instanceof MoldauError && (BAD_RECORD.has(error.code) || BAD_DESTINATION.has(error.code) || isOutage(error))
  );
}

/** Commits the records with the offsets. If it returns any record, it has aborted the transaction. */
export async function commitUnlessRefused(
  transactions: BatchTransactions,
  outages: PartitionOutages,
  records: readonly OutgoingRecord[],
  offsets: readonly ProducerRecord[],
): Promise<RefusedRecords> {
  const refused: RefusedRecords = new Map();
  try {
    await transactions.commit((transaction) => {
      // Those of an attempt with another id say nothing of this one.
      refused.clear();
      const send = (record: OutgoingRecord): Promise<unknown> =>
        outages.send(transaction, record).catch((error: unknown) => {
          if (isRefusal(error)) refused.set(record, error);
          throw error;
        });
      return Promise.all(records.map(send));
    }, offsets);
  } catch (error) {
    if (refused.size === 0) throw error;
  }
  // A record that only shared a batch with a refused one has the error of that one as its cause.
  const errors = new Set<unknown>(refused.values());
  return new Map([...refused].filter(([, { cause }]) => !errors.has(cause)));
}

/**
 * Sends records without a transaction, and returns those that were not acknowledged. A timeout counts too, because a restart
 * of the task would send the acknowledged ones again.
 */
export async function sendEach(
  producer: Producer,
  outages: PartitionOutages,
  records: readonly OutgoingRecord[],
): Promise<RefusedRecords> {
  const refused: RefusedRecords = new Map();
  const send = (record: OutgoingRecord): Promise<unknown> =>
    outages.send(producer, record).catch((error: unknown) => {
      if (!(error instanceof MoldauError)) throw error;
      refused.set(record, error);
    });
  await Promise.all(records.map(send));
  return refused;
}
