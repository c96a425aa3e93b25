import { errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import { ApiService, ListTransactionsRequest } from '@moldau/proto';
import type { ClientParts } from '../cluster/client-parts.ts';
import { Coordinator, type CoordinatorOptions } from '../coordinator/coordinator.ts';
import { transactionError } from '../coordinator/transaction-errors.ts';
import { MoldauError } from '../errors.ts';
import { LIST_ATTEMPT_TIMEOUT_MS, listEverywhere } from './group-admin.ts';
import type { TransactionDescription, TransactionListing, TransactionState } from './transaction-types.ts';

const STATES: ReadonlySet<string> = new Set([
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
]);

/** Returns all transactional ids, sorted. Each broker returns those that it coordinates. @throws MoldauError */
export async function listTransactions(
  source: ClientParts,
  addresses: () => Promise<readonly string[]>,
  options: CoordinatorOptions,
): Promise<readonly TransactionListing[]> {
  const found = await listEverywhere(source, addresses, (address) => transactionsAt(source, address, options), options);
  return [...found].sort((left, right) => (left.transactionalId < right.transactionalId ? -1 : 1));
}

async function transactionsAt(
  { connections }: ClientParts,
  address: string,
  { signal, timeoutMs }: CoordinatorOptions,
): Promise<readonly TransactionListing[]> {
  const limits = { timeoutMs: Math.min(timeoutMs, LIST_ATTEMPT_TIMEOUT_MS), ...(signal && { signal }) };
  const request = ListTransactionsRequest.create({});
  const response = await connections.channel(address).call(ApiService.listTransactions, request, limits);
  if (response.errorCode !== NO_ERROR) {
    const code = errorCodeFromNumber(response.errorCode);
    throw new MoldauError(code, `broker ${address} has not loaded all its transactions yet (${code})`);
  }
  return response.transactions.map(({ transactionalId, state, producerId }) => {
    return { transactionalId, state: stateOf(state), producerId };
  });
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
