import { MoldauError } from '@moldau/client';
import type { Call } from '../cluster/call.ts';
import type { Entry } from '../link/link-store.ts';
import type { SyncRound } from './state-sync.ts';

const ATTEMPTS_MAX = 10;

/**
 * Repeats a read of both clusters until no other round has written these entries meanwhile. Copiers and failovers run their rounds
 * side by side. With an old view, a slow one would undo the work of another, such as the revocation of a right.
 *
 * @throws MoldauError
 */
export async function readUndisturbed<T>(
  { link, store }: Pick<SyncRound, 'link' | 'store'>,
  entries: readonly Pick<Entry<unknown>, 'kind'>[],
  read: () => Promise<T>,
  call: Call,
): Promise<T> {
  await store.refresh(call);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const checks = entries.map((entry) => store.changeDetector(entry, link.name));
    const found = await read();
    await store.refresh(call);
    if (!checks.some((hasChanged) => hasChanged())) return found;
  }
  throw new MoldauError(
    'REQUEST_TIMED_OUT',
    'another copier or a failover is still making the same changes: try again',
  );
}
