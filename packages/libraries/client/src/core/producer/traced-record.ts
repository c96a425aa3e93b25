import type { Tracing } from '../ports/tracing.ts';
import { type EncodedRecord, type RecordMetadata, withHeaders } from '../records/record.ts';
import type { RecordSettlement } from './producer-batch.ts';

/**
 * Reports a record to the channel, and passes it to `accept` with the headers that subscribers have added. The trace has
 * its own promise, so it does not delay that of the caller: a transaction must see a failed record before it commits.
 *
 * @throws MoldauError BAD_RECORD; the error of `accept`
 */
export function acceptTraced(
  channel: Tracing['send'],
  { topic, record, settlement }: { topic: string; record: EncodedRecord; settlement: RecordSettlement },
  accept: (record: EncodedRecord, settlement: RecordSettlement) => void,
): void {
  const trace = Promise.withResolvers<RecordMetadata>();
  const context = { topic, headers: [...record.data.headers], isTombstone: record.data.value === null };
  // The caller learns of a failure by its own promise, or by `flush` and `onDelivery`.
  channel.tracePromise(() => trace.promise, context).catch(() => undefined);
  try {
    accept(withHeaders(topic, record, context.headers), {
      isEnqueued: settlement === undefined,
      resolve: (metadata) => {
        trace.resolve(metadata);
        settlement?.resolve(metadata);
      },
      reject: (error) => {
        trace.reject(error);
        settlement?.reject(error);
      },
    });
  } catch (error) {
    trace.reject(error);
    throw error;
  }
}
