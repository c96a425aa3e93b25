import type { SessionInfo } from '@moldau/console';
import { Store, useStore } from './store.ts';

/** The signed-in user and the features of this console. Undefined until the server has responded. */
export const session = new Store<SessionInfo | undefined>(undefined);

/** Returns the session. Pages are shown only when there is one. */
export function useSession(): SessionInfo {
  const current = useStore(session);
  if (current === undefined) throw new Error('a page was rendered before the session was loaded');
  return current;
}

/**
 * Returns a key that changes with each sign-in, and whenever the console may show other data. Cached responses are
 * dropped when it changes.
 */
export function viewerOf(current: SessionInfo | undefined): string {
  return JSON.stringify([
    current?.is_signed_in,
    current?.user,
    current?.is_masking,
    current?.needs_sign_in && current.csrf_token,
  ]);
}
