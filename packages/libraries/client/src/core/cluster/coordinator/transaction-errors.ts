import type { ErrorCode } from '@moldau/base';
import { type ClientErrorCode, MoldauError, type MoldauErrorDetails } from '../../base/errors.ts';

const FENCED =
  'another producer with this id was started, or the transaction was open for longer than transactionTimeoutMs and was aborted: give each producer its own id, and create a new producer to continue';

/** Explanations of error codes for users. */
const EXPLANATIONS: Partial<Record<ErrorCode, string>> = {
  PRODUCER_FENCED: FENCED,
  INVALID_PRODUCER_EPOCH: FENCED,
  INVALID_PRODUCER_ID_MAPPING: FENCED,
  INVALID_TRANSACTION_TIMEOUT:
    'the broker does not allow this transactionTimeoutMs: see its setting transaction.max.timeout.ms',
  INVALID_TXN_STATE: 'the transaction is not open, or its outcome was decided already',
  TRANSACTION_ABORTABLE: 'the transaction can only be aborted: run it again',
  TRANSACTIONAL_ID_NOT_FOUND: 'there is no such transactional id',
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'the cluster does not allow this client to use the id',
  CONCURRENT_TRANSACTIONS: 'the previous transaction with this id is still being ended',
  COORDINATOR_LOAD_IN_PROGRESS: 'its coordinator is loading the transactions',
  COORDINATOR_NOT_AVAILABLE: 'it has no coordinator at the moment',
  NOT_COORDINATOR: 'its coordinator is another broker now',
};

/** Whether the error means that another producer with the same id was started, or that the transaction timed out. */
export function isFencing(code: ClientErrorCode): boolean {
  return code === 'PRODUCER_FENCED' || code === 'INVALID_PRODUCER_EPOCH' || code === 'INVALID_PRODUCER_ID_MAPPING';
}

/** Returns the error for an error code about a transactional id, with advice. */
export function transactionError(
  code: ErrorCode,
  transactionalId: string,
  details: MoldauErrorDetails = {},
): MoldauError {
  const reason = EXPLANATIONS[code] ?? `the coordinator answered ${code}`;
  // A fenced producer gets one of several codes, depending on the request that finds it out.
  return new MoldauError(
    isFencing(code) ? 'PRODUCER_FENCED' : code,
    `transactional id ${transactionalId}: ${reason}`,
    details,
  );
}

/** Whether the producer can start no further transaction after this error. */
export function isFatal({ code }: MoldauError): boolean {
  return isFencing(code) || code === 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED';
}
