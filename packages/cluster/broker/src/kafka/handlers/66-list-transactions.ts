import { outcomeNumber } from '@moldau/base';
import { PatternError, TRANSACTION_STATES } from '@moldau/coordinators';
import { listTransactions } from '@moldau/kafka-protocol';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** The states that a filter may name. They include Kafka's states that no transaction has here. */
const KNOWN_STATES: ReadonlySet<string> = new Set([...TRANSACTION_STATES, 'Dead', 'PrepareEpochFence']);

export function listTransactionsHandler({ transactions }: KafkaContext): KafkaHandler {
  return kafkaHandler(listTransactions, (request, call) => {
    const { stateFilters: states, producerIdFilters: producerIds, durationFilter, transactionalIdPattern } = request;
    const unknownStateFilters = states.filter((state) => !KNOWN_STATES.has(state));
    const openLongerThanMs = durationFilter < 0 ? undefined : durationFilter;
    try {
      const filter = { states, producerIds, openLongerThanMs, pattern: transactionalIdPattern ?? '' };
      const { transactions: found, isLoading } = transactions(call).list(filter);
      return {
        errorCode: outcomeNumber(isLoading ? 'COORDINATOR_LOAD_IN_PROGRESS' : undefined),
        unknownStateFilters,
        transactionStates: found.map(({ state, ...each }) => ({ ...each, transactionState: state })),
      };
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      return { errorCode: outcomeNumber('INVALID_REGULAR_EXPRESSION'), unknownStateFilters, transactionStates: [] };
    }
  });
}
