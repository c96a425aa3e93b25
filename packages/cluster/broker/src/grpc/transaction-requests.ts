import { type ErrorCode, outcomeNumber, RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import { PatternError, type TransactionCoordinator } from '@moldau/coordinators';
import {
  AddPartitionsToTransactionResponse,
  ApiService,
  CoordinationService,
  DescribeTransactionResponse,
  EndTransactionResponse,
  InitProducerIdResponse,
  ListTransactionsResponse,
} from '@moldau/proto';
import type { Services } from '../requests/services.ts';

/** Handlers for producers with transactions and for operators. */
export function transactionHandlers(services: Services): RpcHandler[] {
  return [...producerHandlers(ApiService, services), ...operatorHandlers(services.transactions)];
}

/** @param service that of clients, or that of brokers */
export function producerHandlers(
  service: Pick<typeof ApiService, 'initProducerId' | 'endTransaction'>,
  { transactions, producerIds, authorizer }: Services,
): RpcHandler[] {
  return [
    unaryHandler(
      service.initProducerId,
      async ({ transactionalId, transactionTimeoutMs: timeoutMs, current }, call) => {
        if (transactionalId === '')
          return InitProducerIdResponse.create({ producerId: await producerIds.takeFor(authorizer.admit(call)) });
        const { error, ...producer } = await transactions(call).initialize(transactionalId, { timeoutMs, current });
        return InitProducerIdResponse.create({ errorCode: outcomeNumber(error), message: reason(error), ...producer });
      },
    ),
    unaryHandler(service.endTransaction, async ({ transactionalId, ...request }, call) => {
      const { error, ...producer } = await transactions(call).end(transactionalId, { ...request, canRaiseEpoch: true });
      return EndTransactionResponse.create({ errorCode: outcomeNumber(error), message: reason(error), ...producer });
    }),
  ];
}

/** Serves the leaders of partitions, which are nodes. */
export function transactionJoinHandler(transactions: TransactionCoordinator): RpcHandler {
  return unaryHandler(CoordinationService.addPartitionsToTransaction, async ({ transactionalId, ...request }) => {
    const errors = await transactions.join(transactionalId, request);
    return AddPartitionsToTransactionResponse.create({ partitionErrorCodes: errors.map(outcomeNumber) });
  });
}

function operatorHandlers(transactions: Services['transactions']): RpcHandler[] {
  return [
    unaryHandler(ApiService.describeTransaction, ({ transactionalId }, call) => {
      const found = transactions(call).describe(transactionalId);
      if (found.error !== undefined)
        return Promise.resolve(DescribeTransactionResponse.create({ errorCode: outcomeNumber(found.error) }));
      const { state, producerId, producerEpoch, timeoutMs, startedMs } = found.transaction;
      const partitions = [...found.transaction.partitions].flatMap(([topic, numbers]) =>
        Array.from(numbers, (partition) => ({ topic, partition })),
      );
      const described = { state, producerId, producerEpoch, timeoutMs, startedMs, partitions };
      return Promise.resolve(DescribeTransactionResponse.create(described));
    }),
    unaryHandler(ApiService.abortTransaction, async ({ transactionalId }, call) => {
      const error = await transactions(call).abort(transactionalId);
      return { errorCode: outcomeNumber(error), message: reason(error) };
    }),
    unaryHandler(
      ApiService.listTransactions,
      ({ states, producerIds, runningLongerThanMs, transactionalIdPattern }, call) => {
        const openLongerThanMs = runningLongerThanMs === 0 ? undefined : runningLongerThanMs;
        try {
          const filter = { states, producerIds, openLongerThanMs, pattern: transactionalIdPattern };
          const { isLoading, ...found } = transactions(call).list(filter);
          const errorCode = outcomeNumber(isLoading ? 'COORDINATOR_LOAD_IN_PROGRESS' : undefined);
          return Promise.resolve(ListTransactionsResponse.create({ errorCode, ...found }));
        } catch (error) {
          if (!(error instanceof PatternError)) throw error;
          throw new RequestError('INVALID_REGULAR_EXPRESSION', error.message, { cause: error });
        }
      },
    ),
  ];
}

/** Returns a message for errors that only the application or an operator can resolve; otherwise an empty string. */
function reason(error: ErrorCode | undefined): string {
  return (error && REASONS[error]) ?? '';
}

const REASONS: Partial<Readonly<Record<ErrorCode, string>>> = {
  PRODUCER_FENCED: 'another producer uses this transactional id, or the transaction was aborted; start a new producer',
  INVALID_PRODUCER_ID_MAPPING: 'the transactional id does not belong to this producer; start a new producer',
  INVALID_TXN_STATE: 'the transaction is not open, or its outcome is decided already',
  INVALID_TRANSACTION_TIMEOUT: 'the timeout must be between 1 ms and transaction.max.timeout.ms of the broker',
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED:
    'the client lacks the permission write on this transactional id; ask an administrator for an ACL',
  TRANSACTIONAL_ID_NOT_FOUND: 'there is no such transactional id',
  INVALID_REQUEST: 'the transactional id is empty or too long',
};
