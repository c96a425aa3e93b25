import { Ghost } from '../../src/ghost/ghost.ts';
import type { GroupEvent } from '../../src/ghost/group-history.ts';
import type { Observation } from '../../src/observation.ts';
import { observation, type Story } from './states.ts';

/** Returns an observation for each step, with the events of that step and all earlier ones. */
function seen(...steps: readonly (readonly GroupEvent[])[]): readonly Observation[] {
  return steps.map((_, last) => {
    const ghost = new Ghost();
    for (const event of steps.slice(0, last + 1).flat()) ghost.groupSeen(event);
    return observation({ ghost });
  });
}

/** The member was told its epoch at `atMs`, and may be removed 10 ms later. */
function owns(memberId: string, atMs: number, epoch = 1, ...partitions: readonly string[]): GroupEvent {
  return { kind: 'owns', group: 'g', memberId, epoch, partitions, atMs, untilMs: atMs + 10 };
}

function heartbeat(memberId: string, untilMs: number, ...partitions: readonly string[]): GroupEvent {
  return { kind: 'heartbeat', group: 'g', memberId, partitions, untilMs };
}

function letGo(memberId: string, ...partitions: readonly string[]): GroupEvent {
  return { kind: 'let-go', group: 'g', memberId, partitions };
}

function commit(commitId: string, memberId: string, generation: number, offset: number): GroupEvent {
  const of = { group: 'g', memberId, instanceId: null, generation, partition: 't/0' };
  return { kind: 'commit', ...of, commitId, offset };
}

function answered(commitId: string, outcome: 'kept' | 'refused' = 'kept'): GroupEvent {
  return { kind: 'committed', commitId, outcome };
}

function fetched(commitId: string): GroupEvent {
  return { kind: 'fetched', group: 'g', partition: 't/0', asked: 0, commitId };
}

function delivered(asked: number, offset: number, deliveryCount: number): GroupEvent {
  return { kind: 'delivered', group: 'g', partition: 't/0', asked, records: [{ offset, deliveryCount }] };
}

function confirmed(outcome: 'done' | 'released', offset: number, deliveryCount: number): GroupEvent {
  return { kind: 'confirmed', group: 'g', partition: 't/0', outcome, records: [{ offset, deliveryCount }] };
}

export const MODERN_GROUP_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'groups/one-owner': [
    {
      complaint: /g: t\/1 is assigned to b, a still owns it/,
      // `b` gets t/0 after `a` has released it, and `c` gets t/2 after `a` may have been removed.
      steps: () =>
        seen(
          [owns('a', 0, 1, 't/0', 't/1', 't/2'), letGo('a', 't/0'), owns('b', 5, 2, 't/0')],
          [owns('c', 11, 2, 't/2'), owns('a', 12, 2, 't/1')],
          [owns('b', 13, 2, 't/0', 't/1')],
        ),
    },
    {
      complaint: /g: t\/1 is assigned to b, c still owns it/,
      // Neither heartbeat is answered, but only the rebalance timeout of `a` has passed.
      steps: () =>
        seen(
          [owns('a', 0, 1, 't/0'), owns('c', 0, 1, 't/1'), heartbeat('a', 5, 't/0'), heartbeat('c', 8, 't/1')],
          [owns('b', 6, 2, 't/0')],
          [owns('b', 7, 2, 't/1')],
        ),
    },
    {
      complaint: /g: t\/0 is assigned to b, a still owns it/,
      // The heartbeat is answered.
      steps: () =>
        seen([owns('a', 0, 1, 't/0'), heartbeat('a', 5, 't/0'), owns('a', 2, 1, 't/0')], [owns('b', 6, 2, 't/0')]),
    },
  ],
  'groups/member-epochs-grow': [
    {
      complaint: /g: a goes from epoch 4 to 3/,
      steps: () => seen([owns('a', 0, 2), owns('b', 0, 1)], [owns('a', 1, 4)], [owns('a', 2, 3)]),
    },
  ],
  'groups/stale-epochs-are-refused': [
    {
      complaint: /g: a commit of a in epoch 1 is accepted, not 2/,
      // The first commit was sent before the member knew its new epoch. The second one is rejected.
      steps: () =>
        seen(
          [owns('a', 0, 1), commit('x', 'a', 1, 0), owns('a', 1, 2), answered('x')],
          [commit('y', 'a', 1, 0), answered('y', 'refused')],
          [commit('z', 'a', 1, 0), answered('z')],
        ),
    },
  ],
  'groups/offsets-move-forward': [
    {
      complaint: /g t\/0: b commits 4 after 5 of a/,
      // The member itself may go back.
      steps: () =>
        seen(
          [owns('a', 0), owns('b', 0), commit('x', 'a', 1, 7), answered('x', 'refused')],
          [commit('y', 'a', 1, 5), answered('y'), commit('z', 'a', 1, 3), answered('z')],
          [commit('w', 'b', 1, 4), answered('w')],
        ),
    },
    {
      complaint: /g t\/0: c commits 2 after 3 of b/,
      // `b` continues at the offset to which `a` went back.
      steps: () =>
        seen(
          [owns('a', 0), owns('b', 0), owns('c', 0), commit('x', 'a', 1, 16), answered('x'), commit('y', 'a', 1, 3)],
          [fetched('y'), commit('z', 'b', 1, 3), answered('z')],
          [fetched('z'), commit('w', 'c', 1, 2), answered('w')],
        ),
    },
  ],
  'groups/shared-until-acknowledged': [
    {
      complaint: /g t\/0 0 is delivered again, delivery 2, after it was acknowledged/,
      // The second delivery was requested before the acknowledgement was confirmed.
      steps: () => seen([delivered(0, 0, 1), confirmed('done', 0, 1)], [delivered(1, 0, 2)], [delivered(3, 0, 2)]),
    },
    {
      complaint: /g t\/0 0: delivery 2 follows delivery 2/,
      steps: () =>
        seen(
          [delivered(0, 0, 1), confirmed('released', 0, 1)],
          [delivered(2, 0, 2), confirmed('released', 0, 2)],
          [delivered(4, 0, 2)],
        ),
    },
  ],
};
