import { EMPTY_IMAGE } from '@moldau/metadata';
import { Ghost } from '../../src/ghost/ghost.ts';
import type { Observation } from '../../src/observation.ts';
import { broker, node, observation, type Story } from './states.ts';

const term2 = { term: 2, role: 'leader' as const };
const log = [{ term: 1 }, { term: 2, kind: 'voters' }];
const voters = (...ids: number[]) => ids.map((nodeId) => ({ nodeId, directoryId: `d${nodeId}` }));

/** Returns an observation of one node for each state. */
function alone(id: number, ...states: readonly Parameters<typeof node>[1][]): () => readonly Observation[] {
  return () => states.map((state) => observation({ quorum: [node(id, state)] }));
}

/** Returns a ghost for each note. */
function noted(...notes: readonly ((ghost: Ghost) => void)[]): Ghost[] {
  return notes.map((note) => {
    const ghost = new Ghost();
    note(ghost);
    return ghost;
  });
}

/** Violations that controllers alone can cause. */
export const QUORUM_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'quorum/election-safety': [
    {
      complaint: /nodes 1 and 2 lead term 2/,
      steps: () => [
        observation({ quorum: [node(1, term2), node(2, { term: 2 })] }),
        observation({ quorum: [node(1, term2), node(2, term2)] }),
      ],
    },
  ],
  'quorum/one-vote-per-term': [
    {
      complaint: /1.d1 voted in term 4/,
      steps: () =>
        noted(
          (ghost) => {
            ghost.voteSeen(4, '1/d1', '2/d2');
            ghost.voteSeen(4, '1/d1', '2/d2');
          },
          (ghost) => {
            ghost.voteSeen(4, '1/d1', '2/d2');
            ghost.voteSeen(4, '1/d1', '3/d3');
          },
        ).map((ghost) => observation({ ghost })),
    },
    { complaint: /moved from term 4 back to 3/, steps: alone(1, { term: 3 }, { term: 4 }, { term: 3 }) },
    {
      complaint: /sent messages in term 4 and is back in term 3/,
      steps: () => {
        const ghost = new Ghost();
        const silent = { ghost: new Ghost(), quorum: [node(1, { life: 2, term: 3 })] };
        ghost.termSeen('1/d1', 4);
        ghost.termSeen('1/d1', 3);
        return [observation(silent), observation({ ghost, quorum: [node(1, { life: 2, term: 3 })] })];
      },
    },
  ],
  'quorum/log-matching': [
    {
      complaint: /entry 2@1 differs on node 2/,
      steps: () => [
        observation({ quorum: [node(1, { log: [{ term: 1 }, { term: 1 }] }), node(2, { log: [{ term: 1 }] })] }),
        observation({ quorum: [node(2, { log: [{ term: 1 }, { term: 1, text: 'another' }] })] }),
      ],
    },
    {
      complaint: /the entry before 2@3 has term 2 on node 2, and 1 elsewhere/,
      steps: () => [
        observation({ quorum: [node(1, { log: [{ term: 1 }, { term: 3 }] }), node(2, { log: [{ term: 2 }] })] }),
        observation({ quorum: [node(2, { log: [{ term: 2 }, { term: 3 }] })] }),
      ],
    },
  ],
  'quorum/leader-completeness': [
    {
      complaint: /leader 2 of term 3 has term 2 at 1, the committed entry has term 1/,
      steps: () => {
        const ghost = new Ghost();
        ghost.committed.set(1, { term: 1, hash: 0 });
        ghost.committedEnd = 1;
        return [
          observation({ ghost, quorum: [node(1, { ...term2, log: [{ term: 1 }] })] }),
          observation({ ghost, quorum: [node(2, { term: 3, role: 'leader', log: [{ term: 2 }] })] }),
        ];
      },
    },
  ],
  'quorum/state-machine-safety': [
    {
      complaint: /node 2 commits term 1 at 1/,
      steps: () => {
        const ghost = new Ghost();
        return [
          observation({ ghost, quorum: [node(1, { log: [{ term: 1 }], commitIndex: 1 })] }),
          observation({ ghost, quorum: [node(2, { log: [{ term: 1, text: 'x' }], commitIndex: 1 })] }),
        ];
      },
    },
    {
      complaint: /broker 1 applied term 2 at 1, the committed entry has term 1/,
      steps: () => {
        const ghost = new Ghost();
        const quorum = [node(1, { log: [{ term: 1 }], commitIndex: 1 })];
        return [1, 2].map((epoch) => {
          const applied = { ...EMPTY_IMAGE, offset: 1, epoch };
          return observation({ ghost, quorum, brokers: [broker(1, [], { image: applied })] });
        });
      },
    },
  ],
  'quorum/commit-on-majority': [
    {
      complaint: /leader 1 commits 1, which is not on the disks of 2,3/,
      steps: () =>
        [0, 1].map((commitIndex) => {
          const leader = node(1, { ...term2, log: [{ term: 2 }], commitIndex });
          return observation({ quorum: [leader, node(2, { persistedIndex: 0 }), node(3, { persistedIndex: 0 })] });
        }),
    },
    { complaint: /moved its commit index from 2 back to 1/, steps: alone(1, { commitIndex: 2 }, { commitIndex: 1 }) },
  ],
  'quorum/commit-own-term': [
    {
      complaint: /leader 1 of term 2 committed 1 of term 1/,
      steps: alone(1, { ...term2, log, commitIndex: 0 }, { ...term2, log, commitIndex: 1 }),
    },
  ],
  'quorum/one-voter-change': [
    {
      complaint: /changes voters in term 2 before an entry of that term is committed/,
      steps: alone(
        1,
        { ...term2, log, commitIndex: 1 },
        { ...term2, log, commitIndex: 1, voters: voters(1, 2, 3, 4), votersIndex: 2 },
      ),
    },
    {
      complaint: /changes 2 voters at once at 2/,
      steps: alone(
        1,
        { ...term2, log, commitIndex: 2 },
        { ...term2, log, commitIndex: 2, voters: voters(1, 2, 4), votersIndex: 2 },
      ),
    },
    {
      complaint: /starts a change at 3 while the change at 2 is pending/,
      steps: () => {
        const three = [{ term: 2 }, { term: 2, kind: 'voters' }, { term: 2, kind: 'voters' }];
        const leader = { ...term2, log: three, commitIndex: 1 };
        return [
          observation({ quorum: [node(1, { ...leader, voters: voters(1, 2, 3, 4), votersIndex: 2 })] }),
          observation({ quorum: [node(1, { ...leader, voters: voters(1, 2, 3, 4, 5), votersIndex: 3 })] }),
        ];
      },
    },
  ],
  'quorum/snapshot-at-log-start': [
    {
      complaint: /starts after 8, but its snapshot ends at 7/,
      steps: alone(
        1,
        { baseIndex: 5, snapshotIndex: 7, commitIndex: 8, log: [1, 1, 1].map((term) => ({ term })) },
        { baseIndex: 8, snapshotIndex: 7, commitIndex: 8 },
      ),
    },
    {
      complaint: /has a snapshot of uncommitted entries/,
      steps: alone(1, { log, commitIndex: 1, snapshotIndex: 1 }, { log, commitIndex: 1, snapshotIndex: 2 }),
    },
    {
      complaint: /leader 1 installed a snapshot up to 50, its commit index was 3/,
      steps: alone(
        1,
        { ...term2, log: [{ term: 2 }, { term: 2 }, { term: 2 }], commitIndex: 3 },
        { ...term2, baseIndex: 50, snapshotIndex: 50, commitIndex: 50 },
      ),
    },
    {
      complaint: /leader 1 lost its log to a snapshot/,
      steps: alone(
        1,
        { ...term2, log: [{ term: 2 }, { term: 2 }, { term: 2 }], commitIndex: 3 },
        { ...term2, baseIndex: 2, snapshotIndex: 2, commitIndex: 3 },
      ),
    },
  ],
  'quorum/no-twin-votes': [
    {
      complaint: /the twin of controller 2 is a voter/,
      steps: () =>
        noted(
          (ghost) => ghost.twins.add('other'),
          (ghost) => ghost.twins.add('d2'),
        ).map((ghost) => observation({ ghost, quorum: [node(1)] })),
    },
  ],
  'quorum/roles': [
    {
      complaint: /node 4 is candidate, but not a voter/,
      steps: alone(4, { role: 'observer' }, { role: 'candidate' }),
    },
    {
      complaint: /node 4 is a follower, but its directory is not a voter/,
      steps: alone(4, { role: 'observer' }, { role: 'follower' }),
    },
    { complaint: /node 1 is an observer, but a voter/, steps: alone(1, { role: 'follower' }, { role: 'observer' }) },
    {
      complaint: /node 1 committed up to 3, but holds entries only up to 2/,
      steps: alone(1, { log, commitIndex: 2 }, { log, commitIndex: 3 }),
    },
  ],
};
