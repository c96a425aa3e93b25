import { checkCount, errorNumber, outcomeNumber } from '@moldau/base';
import { type RequestOf, writeTxnMarkers } from '@moldau/kafka-protocol';
import type { TransactionEnd } from '@moldau/log';
import { topicByName } from '@moldau/metadata';
import { unknownTopicHere } from '../../requests/leadership.ts';
import { MARKERS_MAX, writeMarker } from '../../requests/transactions/transaction-markers.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Marker = RequestOf<typeof writeTxnMarkers>['markers'][number];

/** First level of `transaction.version` at which markers raise the producer epoch. */
const EPOCH_RAISING_VERSION = 2;

/** Ends transactions for operators: `kafka-transactions abort`. The coordinators use the gRPC API. */
export function writeTxnMarkersHandler({ requests, authorizer }: KafkaContext): KafkaHandler {
  const write = async (name: string, partitionIndex: number, end: TransactionEnd) => {
    const topicId = topicByName(requests.image(), name)?.topicId;
    const code =
      topicId === undefined
        ? unknownTopicHere(requests, 'name').code
        : await writeMarker(requests, { topicId, partition: partitionIndex }, end);
    return { partitionIndex, errorCode: outcomeNumber(code) };
  };
  return kafkaHandler(writeTxnMarkers, async ({ markers }, call) => {
    const named = markers.flatMap(({ topics }) => topics.flatMap(({ partitionIndexes }) => partitionIndexes));
    checkCount(named.length, MARKERS_MAX, 'markers');
    const denial = authorizer.admit(call).clusterRejection('writeMarkers');
    const written = markers.map(async (marker) => {
      const end = endOf(marker);
      const topics = marker.topics.map(async ({ name, partitionIndexes }) => {
        if (denial !== undefined)
          return {
            name,
            partitions: partitionIndexes.map((partitionIndex) => ({
              partitionIndex,
              errorCode: errorNumber(denial.code),
            })),
          };
        return { name, partitions: await Promise.all(partitionIndexes.map((index) => write(name, index, end))) };
      });
      return { producerId: marker.producerId, topics: await Promise.all(topics) };
    });
    return { markers: await Promise.all(written) };
  });
}

function endOf({
  producerId,
  producerEpoch,
  transactionResult,
  coordinatorEpoch,
  transactionVersion,
}: Marker): TransactionEnd {
  return {
    producer: { producerId, producerEpoch },
    outcome: transactionResult ? 'commit' : 'abort',
    coordinatorEpoch,
    raisesEpoch: transactionVersion >= EPOCH_RAISING_VERSION,
  };
}
