/** Tells a login that is wrong from one that a server refuses for a while. */

import { hash } from 'node:crypto';
import { RecentlyUsed } from '@moldau/base';
import { RetriableError } from '@moldau/connect';
import { negotiateTls, type Server } from './server.ts';

const LOGINS_MAX = 1000;
/** SQLSTATE: invalid authorization. */
const REFUSED = /^28/;

/** Digests of the logins that have worked in this thread. They outlast the restarts of a task. */
const accepted = new RecentlyUsed<string, true>({ entriesMax: LOGINS_MAX });

/**
 * Opens a connection. The refusal of a login that has worked before may pass, as when a password is rotated and set back, or
 * the server's directory of users is away. Any other refusal is final, so that a mistyped password locks no account.
 */
export async function logIn<T>(server: Server, open: (server: Server) => Promise<T>): Promise<T> {
  const { host, port, database, user, password, sslMode } = server;
  const digest = hash('sha256', JSON.stringify([host, port, database, user, password, sslMode]));
  try {
    const connection = await negotiateTls(server, open);
    accepted.set(digest, true);
    return connection;
  } catch (error) {
    if (!(error instanceof Error && isRefusal(error) && accepted.get(digest))) throw error;
    throw new RetriableError(`${error.message}. This login has worked before, so the task tries it again.`, {
      cause: error,
    });
  }
}

/** mysql2 has the SQLSTATE in `sqlState`, and pg in `code`. */
function isRefusal({ sqlState, code, cause }: Error & { sqlState?: unknown; code?: unknown }): boolean {
  return REFUSED.test(String(sqlState ?? code)) || (cause instanceof Error && isRefusal(cause));
}
