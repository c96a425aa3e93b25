import type { SessionInfo } from '@moldau/console';
import { Store, useStore } from './store.ts';

/** Who looks, and what this console offers. Undefined until the server has answered. */
export const session = new Store<SessionInfo | undefined>(undefined);

/** Returns the session. Pages are shown only when there is one. */
export function useSession(): SessionInfo {
  const current = useStore(session);
  if (current === undefined) throw new Error('a page was rendered before the session was loaded');
  return current;
}
