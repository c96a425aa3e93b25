import { NO_ERROR, outcomeNumber } from '@moldau/base';
import { describeTransactions, type ResponseInput } from '@moldau/kafka-protocol';
import { Repeats } from '../../requests/limits/repeats.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Described = ResponseInput<typeof describeTransactions>['transactionStates'][number];

export function describeTransactionsHandler({ transactions }: KafkaContext): KafkaHandler {
  return kafkaHandler(describeTransactions, ({ transactionalIds }, call) => {
    const describe = (transactionalId: string): Described => {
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
    };
    const repeats = new Repeats();
    return { transactionStates: transactionalIds.map((id) => repeats.answer(id, describe(id))) };
  });
}

const UNKNOWN = {
  transactionState: '',
  transactionTimeoutMs: 0,
  transactionStartTimeMs: -1,
  producerId: -1,
  producerEpoch: -1,
  topics: [],
} as const;
