import { checkCount, outcomeNumber, type RpcHandler, unaryHandler } from '@moldau/base';
import type { TransactionEnd } from '@moldau/log';
import { CoordinationService, type TransactionMarkers } from '@moldau/proto';
import type { RequestContext } from '../requests/request-context.ts';
import { MARKERS_MAX, writeMarker } from '../requests/transactions/transaction-markers.ts';

/** Takes the ends of transactions from their coordinators. */
export function markerHandler(context: RequestContext): RpcHandler {
  return unaryHandler(CoordinationService.writeTransactionMarkers, async ({ markers }) => {
    const count = markers.reduce((sum, { partitions }) => sum + partitions.length, 0);
    checkCount(count, MARKERS_MAX, 'markers');
    const results = markers.map(async (each) => {
      const codes = await Promise.all(each.partitions.map((at) => writeMarker(context, at, endOf(each))));
      return { errorCodes: codes.map(outcomeNumber) };
    });
    return { results: await Promise.all(results) };
  });
}

function endOf({
  producerId,
  producerEpoch,
  coordinatorEpoch,
  committed,
  keepsEpoch,
}: TransactionMarkers): TransactionEnd {
  const producer = { producerId, producerEpoch };
  return { producer, coordinatorEpoch, outcome: committed ? 'commit' : 'abort', raisesEpoch: !keepsEpoch };
}
