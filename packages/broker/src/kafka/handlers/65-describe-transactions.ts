import { NO_ERROR } from '@moldau/base';
import { describeTransactions, type ResponseInput } from '@moldau/protocol';
import type { KafkaContext } from '../kafka-context.ts';
import { outcomeNumber } from '../kafka-errors.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Described = ResponseInput<typeof describeTransactions>['transactionStates'][number];

export function describeTransactionsHandler({ transactions }: KafkaContext): KafkaHandler {
  return kafkaHandler(describeTransactions, ({ transactionalIds }, call) => ({
    transactionStates: transactionalIds.map((transactionalId): Described => {
      const found = transactions(call).describe(transactionalId);
      if (found.error !== undefined) return { ...UNKNOWN, transactionalId, errorCode: outcomeNumber(found.error) };
      const { state, timeoutMs, startedMs, producerId, producerEpoch, partitions } = found.transaction;
      return {
        errorCode: NO_ERROR,
        transactionalId,
        transactionState: state,
        transactionTimeoutMs: timeoutMs,
        transactionStartTimeMs: startedMs,
        producerId,
        producerEpoch,
        topics: Array.from(partitions, ([topic, numbers]) => ({ topic, partitions: [...numbers] })),
      };
    }),
  }));
}

const UNKNOWN = {
  transactionState: '',
  transactionTimeoutMs: 0,
  transactionStartTimeMs: -1,
  producerId: -1,
  producerEpoch: -1,
  topics: [],
} as const;
