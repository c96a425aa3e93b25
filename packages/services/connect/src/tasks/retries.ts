import { exponentialBackoffMs } from '@moldau/base';
import { type ClientErrorCode, MoldauError } from '@moldau/client';
import { type DependencyError, RetriableError } from '../sdk/errors.ts';

const FIRST_WAIT_MS = 300;
/** The same call cannot be repeated after these, but a task that starts at its committed offsets can continue. */
const RESTART_CODES: ReadonlySet<ClientErrorCode> = new Set([
  'OUTCOME_UNKNOWN',
  'PRODUCER_FENCED',
  'INVALID_PRODUCER_ID_MAPPING',
  'INVALID_TXN_STATE',
  'TRANSACTION_ABORTABLE',
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
  'REBALANCE_IN_PROGRESS',
  // A declared queue takes records again when its workers have caught up.
  'QUEUE_FULL',
]);

/** Whether a failure may pass. A plugin may have its own copy of this package, so the name of the class counts too. */
export function isTransient(error: unknown): boolean {
  if (error instanceof MoldauError) return error.retriable || RESTART_CODES.has(error.code);
  if (isDependencyError(error)) return error.retriable;
  return error instanceof RetriableError || (error instanceof Error && error.name === 'RetriableError');
}

/** Whether a failure concerns a system that a converter depends on, and not the record. */
export function isDependencyError(error: unknown): error is DependencyError {
  return error instanceof Error && error.name === 'DependencyError';
}

/** Returns the wait after some failures in a row, from 0. */
export function retryBackoffMs(failures: number, waitMsMax: number): number {
  return exponentialBackoffMs({ msMin: FIRST_WAIT_MS, msMax: waitMsMax }, failures + 1);
}
