import { errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import { ApiService, ListTransactionsRequest } from '@moldau/proto';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { Coordinator, type CoordinatorOptions } from '../../core/cluster/coordinator/coordinator.ts';
import { transactionError } from '../../core/cluster/coordinator/transaction-errors.ts';
import { type ListingOptions, listEverywhere, onceEach } from '../calls/list-everywhere.ts';
import type { TransactionDescription, TransactionListing, TransactionState } from './transaction-types.ts';

const STATES: ReadonlySet<string> = new Set([
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
]);

/**
 * Returns the transactional ids in these states, or in any, sorted. `hasAll` is undefined if the brokers do not tell whether
 * they hide some from the caller. It is false if a coordinator may be missing.
 *
 * @throws MoldauError
 */
export async function listTransactions(
  source: ClientParts,
  states: readonly string[],
  options: ListingOptions,
): Promise<{ readonly listings: readonly TransactionListing[]; readonly hasAll: boolean | undefined }> {
  const request = ListTransactionsRequest.create({ states });
  const { answers, extent } = await listEverywhere(
    source,
    'transactions',
    (channel, limits) => channel.call(ApiService.listTransactions, request, limits),
    options,
  );
  const found = answers
    .flatMap(({ response }) => response.transactions)
    .map(({ transactionalId, state, producerId }) => ({ transactionalId, state: stateOf(state), producerId }));
  const hiding = new Set(answers.map(({ response }) => response.hidesSome));
  return {
    listings: onceEach(found, ({ transactionalId }) => transactionalId),
    hasAll: extent === 'whole' && !hiding.has(true) && (hiding.has(undefined) ? undefined : true),
  };
}

/** @throws MoldauError TRANSACTIONAL_ID_NOT_FOUND */
export async function describeTransaction(
  source: ClientParts,
  transactionalId: string,
  options: CoordinatorOptions,
): Promise<TransactionDescription> {
  const coordinator = new Coordinator(source, '', transactionalId);
  const found = await coordinator.askUntil(ApiService.describeTransaction, { transactionalId }, codeOf, options);
  throwRejected(found.errorCode, transactionalId);
  const { state, producerId, producerEpoch, timeoutMs, startedMs, partitions } = found;
  const isOpen = state === 'Ongoing' || state.startsWith('Prepare');
  return {
    transactionalId,
    state: stateOf(state),
    producerId,
    producerEpoch,
    coordinatorId: await coordinator.brokerId(options),
    timeoutMs,
    startedMs: isOpen && startedMs >= 0 ? startedMs : undefined,
    partitions: partitions.map(({ topic, partition }) => ({ topic, partition })),
  };
}

/** @throws MoldauError TRANSACTIONAL_ID_NOT_FOUND, INVALID_TXN_STATE */
export async function abortTransaction(
  source: ClientParts,
  transactionalId: string,
  options: CoordinatorOptions,
): Promise<void> {
  const coordinator = new Coordinator(source, '', transactionalId);
  const response = await coordinator.askUntil(ApiService.abortTransaction, { transactionalId }, codeOf, options);
  throwRejected(response.errorCode, transactionalId);
}

function stateOf(state: string): TransactionState {
  return STATES.has(state) ? (state as TransactionState) : 'Unknown';
}

function throwRejected(errorCode: number, transactionalId: string): void {
  if (errorCode !== NO_ERROR) throw transactionError(errorCodeFromNumber(errorCode), transactionalId);
}

function codeOf({ errorCode }: { readonly errorCode: number }): number {
  return errorCode;
}
