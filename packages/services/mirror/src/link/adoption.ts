/**
 * Keeps a mirror's link and its record in agreement. The link is ahead if it is new, edited, or from below level 18: the
 * record then adopts it. It is behind if a late write has undone a decision: the decided link is then stored again.
 */

import { bytesEqual } from '@moldau/base';
import type { Client } from '@moldau/client';
import { isUnderWay } from '@moldau/metadata';
import { MirrorLink, MirrorMove, MirrorScope, type MirrorTarget, type MirrorTransition } from '@moldau/proto';
import type { Call } from '../cluster/call.ts';
import { isWorking, movedTopics } from '../cluster/link-scope.ts';
import type { Entry, LinkStore } from './link-store.ts';
import { MirrorControl } from './mirror-control.ts';

/** Each further attempt means that another process has made a transition. */
const ATTEMPTS_MAX = 5;

/** Returns the record of a stored link. The two agree, unless a transition is under way. @throws MoldauError */
export async function controlOf(
  { target, store, name }: { readonly target: Client; readonly store: LinkStore; readonly name: string },
  call: Call,
): Promise<MirrorControl> {
  const control = await MirrorControl.open(target, store.link(name), call);
  // A new record ends the takeovers that have none, and no copier may run for a mirror that failed over before level 18.
  if (control.state.phase === 'unspecified' && isWorking(store.link(name)))
    for (const other of store.linksFrom(store.link(name).sourceClusterId))
      if (other.state === 'failed-over') await controlOf({ target, store, name: other.name }, call);
  for (let attempts = 0; attempts < ATTEMPTS_MAX; attempts++) {
    // After the record, since a runner writes the link before it ends a transition.
    await store.refresh(call);
    const [link, { state }] = [store.link(name), control];
    const decided = store.get(decidedLink(state), name);
    const isLeft = state.phase === 'failing-back' && (!state.isRunning || control.hasLapsed);
    if (isLeft && isWorking(link) && link.generation === state.takeoverGeneration)
      await control.tryTo('failed-back', {}, call);
    else if (isUnderWay(state) || agrees(link, state)) return control;
    else if (decided && isBehind(link, state) && !isBehind(decided, state)) await store.putLink(decided, call);
    else await control.tryTo('adopt', adoptionOf(link), call);
  }
  throw control.overtaken();
}

/** The link as the last failover or failback of this term has left it, or had it before it opened topics. */
export function decidedLink({ term }: MirrorTarget): Entry<MirrorLink> {
  return { kind: `decided.${term}`, codec: MirrorLink };
}

export function scopeOf({ topics, excludedTopics, groups, excludedGroups, copiesQueues }: MirrorLink): MirrorScope {
  return { topics, excludedTopics, groups, excludedGroups, copiesQueues };
}

export function adoptionOf(link: MirrorLink): Omit<MirrorTransition, 'event' | 'turn' | 'runner' | 'failure'> {
  const { state, generation, movingTopics, movedGroups } = link;
  const isOpening = state === 'failing-over' || movingTopics.length > 0;
  return {
    phase: state === 'failed-over' ? 'taken-over' : isOpening ? 'opening' : 'copying',
    generation,
    scope: scopeOf(link),
    // An operator may have opened the source of an earlier failover on purpose.
    move: MirrorMove.create({ topics: isWorking(link) ? movingTopics : [], fences: false, isForced: true }),
    movedTopics: isWorking(link) ? [...movedTopics(link)] : [],
    movedGroups,
  };
}

export function agrees(link: MirrorLink, state: MirrorTarget): boolean {
  const { phase, movedTopics: topics, movedGroups: groups } = adoptionOf(link);
  if (phase !== state.phase || link.generation !== state.takeoverGeneration) return false;
  return (
    phase === 'taken-over' ||
    (topics.length === state.movedTopics.length &&
      groups.length === state.movedGroups.length &&
      state.scope !== undefined &&
      bytesEqual(MirrorScope.encode(scopeOf(link)), MirrorScope.encode(state.scope)))
  );
}

function isBehind(link: MirrorLink, state: MirrorTarget): boolean {
  if (link.generation !== state.takeoverGeneration) return link.generation < state.takeoverGeneration;
  if (state.phase === 'taken-over') return link.state !== 'failed-over';
  return link.failoverPoints.length < state.movedTopics.length || link.movedGroups.length < state.movedGroups.length;
}
