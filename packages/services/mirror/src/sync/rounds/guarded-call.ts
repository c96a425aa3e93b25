import { type Client, MoldauError } from '@moldau/client';
import { MIRROR_GUARD } from '@moldau/client/parts';
import { movesAll } from '@moldau/metadata';
import type { MirrorGuard, MirrorLink, MirrorTarget } from '@moldau/proto';
import type { Call } from '../../cluster/call.ts';
import { movedTopics } from '../../cluster/link-scope.ts';
import { controlOf } from '../../link/adoption.ts';
import { MirrorControl } from '../../link/mirror-control.ts';
import type { SyncRound } from '../state-sync.ts';

type Round = Pick<SyncRound, 'link' | 'store' | 'mayChange'>;

/**
 * Returns the call for a change of topics, rights or settings, which the controller refuses after the mirror's next transition. A process that
 * was suspended would otherwise create a copy that no failover opens, or grant what has been revoked since.
 *
 * @throws MoldauError
 */
export async function guardedCall(target: Client, round: Round, call: Call): Promise<Call> {
  return call[MIRROR_GUARD] === undefined ? (await controlForRound(target, round, call)).guarded(call) : call;
}

/** Returns the guard for a write of positions. A copier names no turn, so it copies positions without the controller. */
export function positionGuard({ name, sourceClusterId }: MirrorLink, call: Call): MirrorGuard {
  return call[MIRROR_GUARD] ?? { name, peerClusterId: sourceClusterId, turn: 0 };
}

/** Returns the mirror's record. A link that has none gets it now, because no guard holds without one. @throws MoldauError */
export async function openControl(target: Client, { link, store }: Round, call: Call): Promise<MirrorControl> {
  const control = await MirrorControl.open(target, link, call);
  return control.state.turn > 0 ? control : await controlOf({ target, store, name: link.name }, call);
}

/** Returns the mirror's turn and epochs from a time when the round was still current. @throws MoldauError */
export async function controlForRound(target: Client, round: Round, call: Call): Promise<MirrorControl> {
  // In this order: others write the link or a list before they raise the turn or its epoch.
  const control = await openControl(target, round, call);
  if (!(await round.mayChange())) throw control.overtaken();
  // A copier may have read the source long ago. It must not undo what the failover has compared.
  if (call[MIRROR_GUARD] === undefined && mayBeCompared(round.link, control.state))
    throw new MoldauError('POLICY_VIOLATION', 'changes wait for the running failover');
  return control;
}

/** Whether a running failover may have compared the clusters for the last time. */
function mayBeCompared(link: MirrorLink, { phase, move, isComparing }: MirrorTarget): boolean {
  if (phase === 'handing-over') return isComparing;
  if (phase !== 'opening') return false;
  if (move === undefined || movesAll(move)) return true;
  // Once the link shows a step, the round leaves out what the step has moved.
  const moved = movedTopics(link);
  return move.topics.some((topic) => !moved.has(topic)) || move.groups.some((id) => !link.movedGroups.includes(id));
}
