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
