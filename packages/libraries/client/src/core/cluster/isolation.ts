import { MoldauError } from '../base/errors.ts';

/**
 * Handling of records that were sent in transactions. `read-committed`: only those of committed transactions, so a
 * partition is read up to the start of its first open transaction. `read-uncommitted`: all, also those that are aborted
 * later. Records without a transaction are read either way.
 */
export type Isolation = 'read-committed' | 'read-uncommitted';

export const ISOLATION: Isolation = 'read-committed';

/** @throws MoldauError INVALID_ARGUMENT */
export function checkIsolation(isolation: Isolation): void {
  if (isolation === 'read-committed' || isolation === 'read-uncommitted') return;
  const message = `isolation must be read-committed or read-uncommitted, not ${String(isolation)}`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}
