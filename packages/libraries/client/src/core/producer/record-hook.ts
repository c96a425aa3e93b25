import type { DelayOptions } from '../records/delay-options.ts';
import type { EncodedRecord, ProducerRecord } from '../records/record.ts';

/** The one way in which a higher layer takes part in sending. Through it, records get the delays and ids of jobs. */
export interface RecordHook {
  /**
   * Returns an encoded record as it is sent. The producer calls it before the record takes room in the buffer.
   *
   * @param given the record as the caller has passed it
   * @throws MoldauError to refuse the record
   */
  prepare(
    topic: string,
    encoded: EncodedRecord,
    given: ProducerRecord<unknown, unknown>,
    options: DelayOptions | undefined,
  ): EncodedRecord;
  /** Returns the bytes that choose the partition in place of the key. The record is no longer `pending` then. */
  partitionKeyOf(record: EncodedRecord): Uint8Array | undefined;
  /** Called for a stored batch that has records with a checked id, if no broker has told which are duplicates. */
  onUnconfirmedIds(topic: string): void;
}
