import { NO_ERROR } from '@moldau/base';
import { endTxn } from '@moldau/kafka-protocol';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { transactionError } from '../transaction-errors.ts';

const KNOWN_ERRORS = { producerFenced: 2, transactionAbortable: 4 };
/** First version whose response has the new epoch of the producer. */
const RAISING_FROM = 5;

export function endTxnHandler({ transactions }: KafkaContext): KafkaHandler {
  return kafkaHandler(endTxn, async ({ transactionalId, ...request }, call) => {
    const { apiVersion } = call;
    const response = await transactions(call).end(transactionalId, {
      ...request,
      canRaiseEpoch: apiVersion >= RAISING_FROM,
    });
    if (response.error !== undefined) return { errorCode: transactionError(response.error, apiVersion, KNOWN_ERRORS) };
    return { errorCode: NO_ERROR, producerId: response.producerId, producerEpoch: response.producerEpoch };
  });
}
