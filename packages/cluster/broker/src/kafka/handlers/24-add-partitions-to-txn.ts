import { addPartitionsToTxn, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import type { ClientTransactions } from '../../requests/transactions/client-transactions.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { transactionError } from '../transaction-errors.ts';

type Transaction = RequestOf<typeof addPartitionsToTxn>['transactions'][number];
type Result = NonNullable<ResponseInput<typeof addPartitionsToTxn>['resultsByTransaction']>[number];

const KNOWN_ERRORS = { producerFenced: 2, transactionAbortable: 5 };
/** First version with several transactions. Only brokers send it. */
const BATCHED_FROM = 4;

export function addPartitionsToTxnHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(addPartitionsToTxn, async (request, call) => {
    const { apiVersion } = call;
    const transactions = context.transactions(call);
    if (apiVersion >= BATCHED_FROM) {
      const resultsByTransaction = await Promise.all(
        request.transactions.map((each) => add(transactions, each, apiVersion)),
      );
      return { resultsByTransaction };
    }
    const only = {
      transactionalId: request.v3AndBelowTransactionalId,
      producerId: request.v3AndBelowProducerId,
      producerEpoch: request.v3AndBelowProducerEpoch,
      verifyOnly: false,
      topics: request.v3AndBelowTopics,
    };
    return { resultsByTopicV3AndBelow: (await add(transactions, only, apiVersion)).topicResults };
  });
}

async function add(transactions: ClientTransactions, transaction: Transaction, apiVersion: number): Promise<Result> {
  const { transactionalId, topics, producerId, producerEpoch } = transaction;
  const partitions = topics.flatMap(({ name, partitions: numbers }) =>
    numbers.map((partition) => ({ topic: name, partition })),
  );
  const addition = { transactionalId, producerId, producerEpoch, partitions };
  const added =
    apiVersion >= BATCHED_FROM ? transactions.addAsBroker(addition, transaction) : transactions.add(addition);
  const errors = (await added).values();
  const topicResults = topics.map(({ name, partitions: numbers }) => ({
    name,
    resultsByPartition: numbers.map((partitionIndex) => {
      return { partitionIndex, errorCode: transactionError(errors.next().value, apiVersion, KNOWN_ERRORS) };
    }),
  }));
  return { transactionalId, topicResults };
}
