import { type ErrorCode, errorNumber, NO_ERROR } from '@moldau/base';

/** First versions of an API whose clients know these error codes. */
export interface KnownErrors {
  readonly producerFenced: number;
  readonly transactionAbortable: number;
}

/** Returns the number of an error code, 0 for success. Older clients get the codes that they know, as in Kafka. */
export function transactionError(error: ErrorCode | undefined, apiVersion: number, since: KnownErrors): number {
  if (error === undefined) return NO_ERROR;
  if (error === 'PRODUCER_FENCED' && apiVersion < since.producerFenced) return errorNumber('INVALID_PRODUCER_EPOCH');
  if (error === 'TRANSACTION_ABORTABLE' && apiVersion < since.transactionAbortable)
    return errorNumber('INVALID_TXN_STATE');
  return errorNumber(error);
}
