import type { BrokerView } from '@moldau/queues';
import { type ControllerAccess, changeMetadata } from '../../controller-link/controller-requests.ts';
import { HistoryUnavailable } from '../../partitions/history.ts';
import type { Partition } from '../../partitions/partition.ts';
import { ledPartition, notLedHere } from '../leadership.ts';
import { withBucketDeadline } from '../limits/bucket-deadline.ts';
import { isReadAtOnce } from '../produce/batch-preparation.ts';
import { readableEnd, readFault } from '../reading/fetch.ts';
import { recordByTime } from '../reading/record-by-time.ts';
import { nextRecordTime } from '../reading/record-times.ts';
import type { RequestContext } from '../request-context.ts';
import { tryAgain } from '../transactions/transaction-starts.ts';

/** Returns this broker as the package `queues` sees it. */
export function queuesView(
  context: RequestContext,
  controllers: ControllerAccess,
  rest: Pick<
    BrokerView,
    'compression' | 'random' | 'states' | 'channels' | 'newProducerId' | 'groupCoordinator' | 'transactionCoordinator'
  >,
): BrokerView {
  const { nodeId, checksum, clock, logger, timers, turn, image, partition, stopProcess, preparation } = context;
  return {
    ...rest,
    nodeId,
    checksum,
    clock,
    logger,
    timers,
    turn,
    image,
    partition,
    stopProcess,
    ledPartition: (key) => ledPartition(context, key),
    notLedHere: (key) => notLedHere(context, key),
    changeMetadata: (method, request) => changeMetadata(controllers, method, request),
    reads: logReads(context),
    batches: {
      read: (batch, header, steps) => preparation.read(batch, header, steps),
      without: (records, dropped, config) => preparation.without(records, dropped, config),
      isReadAtOnce,
      tryAgain,
    },
  };
}

function logReads(context: RequestContext): BrokerView['reads'] {
  return {
    readableEnd,
    readWithin: ({ history }: Partition, from, limits) => history.readWithin(context, from, limits),
    readRemaining: ({ history }: Partition, from, limits) => history.readRemaining(context, from, limits),
    offsetForTimestamp: ({ history }: Partition, timeMs, from) => history.offsetForTimestamp(context, timeMs, from),
    recordByTime: (partition: Partition, timeMs) => recordByTime(context, partition, timeMs),
    nextRecordTime: (position) => nextRecordTime(context, position),
    withBucketDeadline: (partition: Partition, endMs, work) => withBucketDeadline(context, partition, endMs, work),
    isBucketUnavailable: (error) => error instanceof HistoryUnavailable,
    fault: (partition: Partition, error) => readFault(context, partition, error),
  };
}
