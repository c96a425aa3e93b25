import type { Client } from '@moldau/client';
import { MIRROR_GUARD } from '@moldau/client/parts';
import type { Call } from '../cluster/call.ts';
import { MirrorControl } from '../link/mirror-control.ts';
import type { SyncRound } from './state-sync.ts';

/**
 * Returns the call for a change of rights, which the controller refuses after the mirror's next transition. A process that
 * was suspended would otherwise grant what has been revoked since, and after a failover no round would undo that.
 *
 * @throws MoldauError
 */
export async function guardedCall(target: Client, { link, mayChange }: SyncRound, call: Call): Promise<Call> {
  if (call[MIRROR_GUARD] !== undefined) return call;
  // The turn first: a failover changes the link before its last transition.
  const control = await MirrorControl.open(target, link, call);
  if (!(await mayChange())) throw control.overtaken();
  return control.guarded(call);
}
