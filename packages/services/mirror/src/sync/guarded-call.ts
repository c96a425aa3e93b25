import type { Client } from '@moldau/client';
import { MIRROR_GUARD } from '@moldau/client/parts';
import type { Call } from '../cluster/call.ts';
import { MirrorControl } from '../link/mirror-control.ts';
import type { SyncRound } from './state-sync.ts';

/**
 * Returns the call for a change of topics, rights or settings, which the controller refuses after the mirror's next transition. A process that
 * was suspended would otherwise create a copy that no failover opens, or grant what has been revoked since.
 *
 * @throws MoldauError
 */
export async function guardedCall(
  target: Client,
  { link, mayChange }: Pick<SyncRound, 'link' | 'mayChange'>,
  call: Call,
): Promise<Call> {
  if (call[MIRROR_GUARD] !== undefined) return call;
  // The turn first: a failover changes the link before its last transition.
  const control = await MirrorControl.open(target, link, call);
  if (!(await mayChange())) throw control.overtaken();
  return control.guarded(call);
}
