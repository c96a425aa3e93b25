import type { Client } from '@moldau/client';
import { MIRROR_GUARD } from '@moldau/client/parts';
import type { Call } from '../cluster/call.ts';
import { MirrorControl } from '../link/mirror-control.ts';
import type { SyncRound } from './state-sync.ts';

type Round = Pick<SyncRound, 'link' | 'mayChange'>;

/**
 * Returns the call for a change of topics, rights or settings, which the controller refuses after the mirror's next transition. A process that
 * was suspended would otherwise create a copy that no failover opens, or grant what has been revoked since.
 *
 * @throws MoldauError
 */
export async function guardedCall(target: Client, round: Round, call: Call): Promise<Call> {
  return call[MIRROR_GUARD] === undefined ? (await controlOf(target, round, call)).guarded(call) : call;
}

/** Returns the mirror's turn and epochs from a time when the round was still current. @throws MoldauError */
export async function controlOf(target: Client, { link, mayChange }: Round, call: Call): Promise<MirrorControl> {
  // In this order: others write the link or a list before they raise the turn or its epoch.
  const control = await MirrorControl.open(target, link, call);
  if (!(await mayChange())) throw control.overtaken();
  return control;
}
