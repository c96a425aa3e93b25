import { type ErrorCode, RequestError } from '@moldau/base';
import type { ProducerIdentity } from '@moldau/coordinators';
import { initProducerId, type ResponseInput } from '@moldau/kafka-protocol';
import type { Access } from '../../access/authorization/access.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { transactionError } from '../transaction-errors.ts';

const KNOWN_ERRORS = { producerFenced: 4, transactionAbortable: 5 };
const NONE = -1;

export function initProducerIdHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(initProducerId, async (request, call) => {
    const { apiVersion } = call;
    const { transactionalId, transactionTimeoutMs: timeoutMs, producerId, producerEpoch } = request;
    if (transactionalId === null) return await withoutTransactions(context, context.authorizer.admit(call));
    if ((producerId === NONE) !== (producerEpoch === NONE)) return errorResponse('INVALID_REQUEST', apiVersion);
    const current = producerId === NONE ? undefined : { producerId, producerEpoch };
    const response = await context.transactions(call).initialize(transactionalId, { timeoutMs, current });
    return response.error === undefined ? successResponse(response) : errorResponse(response.error, apiVersion);
  });
}

/**
 * Serves a producer without a transactional id. One that has a producer id gets a new one, without the state of the
 * old.
 */
async function withoutTransactions(
  { producerIds }: KafkaContext,
  access: Access,
): Promise<ResponseInput<typeof initProducerId>> {
  try {
    return successResponse({ producerId: await producerIds.takeFor(access), producerEpoch: 0 });
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    // Happens while a broker starts. Every client retries on this code; on REQUEST_TIMED_OUT older Java clients and
    // kafkajs give up.
    return errorResponse(error.code === 'REQUEST_TIMED_OUT' ? 'COORDINATOR_LOAD_IN_PROGRESS' : error.code, 0);
  }
}

function successResponse({ producerId, producerEpoch }: ProducerIdentity): ResponseInput<typeof initProducerId> {
  return { errorCode: 0, producerId, producerEpoch };
}

function errorResponse(code: ErrorCode, apiVersion: number): ResponseInput<typeof initProducerId> {
  const errorCode = transactionError(code, apiVersion, KNOWN_ERRORS);
  return { errorCode, producerId: NONE, producerEpoch: NONE };
}
