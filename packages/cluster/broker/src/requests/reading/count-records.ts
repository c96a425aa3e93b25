import { enforce, errorNumber, RequestError } from '@moldau/base';
import { type CountedPartition, RecordCount } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { ledPartition } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';
import { readFault } from './fetch.ts';

/** Time from the start of a request in which logs are read to count them. The next request goes on from there. */
const READ_MS_MAX = 100;
/** A log with more to read keeps its upper bound. An exact figure is not worth the page cache of the consumers. */
const UNCOUNTED_BYTES_MAX = 64 * 1024 * 1024;

/** Counts the records of a partition that this broker leads. @param startedMs the start of the request */
export async function countRecords(
  context: RequestContext,
  access: Access,
  at: CountedPartition,
  startedMs: number,
): Promise<RecordCount> {
  try {
    enforce(access.topicIdRejection('listOffsets', at.topicId));
    for (;;) {
      const partition = ledPartition(context, at);
      const { log, history } = partition;
      const { records, isExact, unreadShare } = log.recordCount;
      const evicted = log.startOffset - history.knownStart();
      // The bucket is not read for a count, so each of its offsets counts as a record.
      if (evicted > 0) return RecordCount.create({ records: records + evicted, isExact: false });
      const mayRead =
        unreadShare * log.sizeBytes <= UNCOUNTED_BYTES_MAX && context.clock.nowMs() - startedMs < READ_MS_MAX;
      if (unreadShare === 0 || !mayRead)
        return RecordCount.create({
          records,
          isExact: records === 0 || (isExact && log.abortedTransactionCount === 0),
        });
      await context.diskReads
        .forConsumers(log)
        .run(() => log.countMore())
        .catch((cause: unknown) => {
          const { code, message } = readFault(context, partition, cause);
          throw new RequestError(code, message, { cause });
        });
    }
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return RecordCount.create({ errorCode: errorNumber(error.code) });
  }
}
