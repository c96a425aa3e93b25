import type { LogDirectory } from '@moldau/proto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  changePartition,
  type DirectoryClaims,
  type ElectionKind,
  EMPTY_IMAGE,
  effectiveMinIsr,
  inactiveIsrMembers,
  judgeAlterPartition,
  OFFLINE_DIRECTORY,
  type PartitionChangeRequest,
  type PartitionState,
  partitionViolation,
  survivesRestart,
  transitionViolation,
  verdictForReplica,
} from '../src/index.ts';
import { apply, minimumOf, partitionState, record } from './fixtures.ts';

interface Row {
  readonly story: string;
  readonly isr: readonly number[];
  readonly elr?: readonly number[];
  readonly leader: number;
  readonly active: readonly number[];
  readonly min?: number;
  readonly request: PartitionChangeRequest;
  /** ISR, ELR and leader after the change; undefined when no record is written. */
  readonly after: readonly [readonly number[], readonly number[], number] | undefined;
}

const fenceOne = { election: 'when-needed', isr: [2, 3] } as const;

const ROWS: readonly Row[] = [
  {
    story: 'a fenced leader is replaced by the next ISR member',
    isr: [1, 2, 3],
    leader: 1,
    active: [2, 3],
    request: fenceOne,
    after: [[2, 3], [], 2],
  },
  {
    story: 'the next leader follows the order of the replicas, not of the ISR',
    isr: [3, 2, 1],
    leader: 1,
    active: [2, 3],
    request: { election: 'when-needed', isr: [3, 2] },
    after: [[3, 2], [], 2],
  },
  {
    story: 'a fenced follower leaves the ISR, and the leader stays',
    isr: [1, 2, 3],
    leader: 1,
    active: [1, 3],
    request: { election: 'when-needed', isr: [1, 3] },
    after: [[1, 3], [], 1],
  },
  {
    story: 'below min.insync.replicas, a replica that leaves the ISR joins the ELR',
    isr: [1, 2],
    leader: 1,
    active: [2, 3],
    request: { election: 'when-needed', isr: [2] },
    after: [[2], [1], 2],
  },
  {
    story:
      'the last ISR member leaves: there is no leader, the ISR is empty, and all are in the ELR, the last leader first',
    isr: [2],
    elr: [1],
    leader: 2,
    active: [],
    request: { election: 'when-needed', isr: [] },
    after: [[], [2, 1], -1],
  },
  {
    story: 'a replica outside ISR and ELR is not elected',
    isr: [2],
    leader: 2,
    active: [1, 3],
    min: 1,
    request: { election: 'when-needed', isr: [] },
    after: [[], [2], -1],
  },
  {
    story: 'an active ELR member is elected when the ISR is empty, and becomes its only member',
    isr: [],
    elr: [1, 2],
    leader: -1,
    active: [2],
    request: { election: 'when-needed' },
    after: [[2], [1], 2],
  },
  {
    story: 'ISR members are elected before ELR members, whatever the order of the replicas',
    isr: [1, 3],
    elr: [2],
    leader: 1,
    active: [2, 3],
    min: 3,
    request: { election: 'when-needed', isr: [3] },
    after: [[3], [1, 2], 3],
  },
  {
    story: 'the ELR is cleared when the ISR reaches min.insync.replicas',
    isr: [1],
    elr: [2],
    leader: 1,
    active: [1, 3],
    request: { election: 'when-needed', isr: [1, 3] },
    after: [[1, 3], [], 1],
  },
  {
    story: 'a damaged follower leaves ISR and ELR',
    isr: [1, 2],
    leader: 1,
    active: [1, 2],
    request: { election: 'when-needed', ineligible: [2] },
    after: [[1], [], 1],
  },
  {
    story: 'a damaged leader is replaced',
    isr: [1, 2],
    leader: 1,
    active: [1, 2],
    request: { election: 'when-needed', ineligible: [1] },
    after: [[2], [], 2],
  },
  {
    story: 'a damaged sole ISR member leaves the partition without a leader',
    isr: [1],
    leader: 1,
    active: [1, 2, 3],
    min: 1,
    request: { election: 'when-needed', ineligible: [1] },
    after: [[], [], -1],
  },
  {
    story: 'a damaged member of the ELR leaves it',
    isr: [1],
    elr: [2, 3],
    leader: 1,
    active: [1],
    request: { election: 'when-needed', ineligible: [3] },
    after: [[1], [2], 1],
  },
  {
    story: 'the preferred leader is elected when it is in the ISR',
    isr: [2, 1],
    leader: 2,
    active: [1, 2],
    request: { election: 'preferred' },
    after: [[2, 1], [], 1],
  },
  {
    story: 'the preferred leader is not elected outside the ISR',
    isr: [2, 3],
    leader: 2,
    active: [1, 2, 3],
    request: { election: 'preferred' },
    after: undefined,
  },
  {
    story: 'an unclean election takes the first active replica, and clears the ELR',
    isr: [],
    elr: [1],
    leader: -1,
    active: [2, 3],
    request: { election: 'unclean' },
    after: [[2], [], 2],
  },
  {
    story: 'an unclean election prefers an eligible replica',
    isr: [],
    elr: [3],
    leader: -1,
    active: [2, 3],
    request: { election: 'unclean' },
    after: [[3], [], 3],
  },
  {
    story: 'a change without effect writes no record',
    isr: [1, 2, 3],
    leader: 1,
    active: [1, 2, 3],
    request: { election: 'when-needed' },
    after: undefined,
  },
  {
    story: 'an unclean election of a partition with a leader does nothing',
    isr: [1],
    elr: [2],
    leader: 1,
    active: [1, 2, 3],
    request: { election: 'unclean' },
    after: undefined,
  },
];

describe('change partition', () => {
  test.each(ROWS)('$story', ({ isr, elr = [], leader, active, min = 2, request, after }) => {
    const before = partitionState('T', 0, [1, 2, 3], { isr, elr, leader, leaderEpoch: 5, partitionEpoch: 7 });
    const now = changed(before, request, active, min);
    if (after === undefined) return expect(now).toBe(before);
    expect([now.isr, now.elr, now.leader]).toEqual(after);
    expect(now.partitionEpoch).toBe(8);
    expect(now.leaderEpoch).toBe(after[2] === leader ? 5 : 6);
  });

  test('the effective minimum does not exceed the number of replicas', () => {
    const alone = partitionState('T', 0, [1]);
    const gone = changed(alone, { election: 'when-needed', isr: [] }, [], 2);
    expect([gone.isr, gone.elr, gone.leader]).toEqual([[], [1], -1]);
    const back = changed(gone, { election: 'when-needed' }, [1], 2);
    expect([back.isr, back.elr, back.leader, back.leaderEpoch]).toEqual([[1], [], 1, 2]);
  });
});

function changed(
  before: PartitionState,
  request: PartitionChangeRequest,
  active: readonly number[],
  min: number,
): PartitionState {
  const change = changePartition(before, request, {
    ...minimumOf(min),
    isActive: (id) => active.includes(id),
    isExpected: () => false,
    lostPeersOf: () => [],
    rankOf: () => 0,
    isDemoted: () => false,
  });
  if (change === undefined) return before;
  const image = apply(EMPTY_IMAGE, record.topic('T', 'topic'), record.partition({ ...before, partition: 0 }));
  return apply(image, { record: { kind: 'partitionChange', value: change } }).topics.get('T')?.partitions[0] ?? before;
}

test('change partition: any history keeps the invariants, and clean elections choose replicas with all committed records', async () => {
  const event = fc.record({
    kind: fc.constantFrom('fence', 'unfence', 'alter', 'damage', 'preferred', 'unclean'),
    broker: fc.integer({ min: 1, max: 4 }),
    subset: fc.nat(15),
  });
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 4 }),
      fc.integer({ min: 1, max: 4 }),
      fc.array(event, { maxLength: 60 }),
      (replicaCount, min, events) => {
        const brokers = [1, 2, 3, 4].slice(0, replicaCount);
        const minIsr = effectiveMinIsr(min, partitionState('T', 0, brokers));
        const active = new Set(brokers);
        let state = partitionState('T', 0, brokers);
        // Reference model: the number of committed records, and the highest record that each replica certainly has.
        let committed = 0;
        const held = new Map(brokers.map((id) => [id, 0]));
        for (const { kind, broker, subset } of events) {
          if (!brokers.includes(broker)) continue;
          let request: PartitionChangeRequest = { election: 'when-needed' };
          if (kind === 'fence') {
            active.delete(broker);
            request = { election: 'when-needed', isr: state.isr.filter((id) => id !== broker) };
          } else if (kind === 'unfence') active.add(broker);
          else if (kind === 'damage') {
            held.set(broker, 0);
            request = { election: 'when-needed', ineligible: [broker] };
          } else if (kind === 'alter' && state.leader !== -1) {
            // A leader proposes any active replicas, and drops any others. New members have caught up.
            const isr = brokers.filter(
              (id) => id === state.leader || (((subset >> (id - 1)) & 1) === 1 && active.has(id)),
            );
            for (const id of isr) held.set(id, committed);
            request = { election: 'when-needed', isr };
          } else if (kind === 'preferred' || kind === 'unclean') request = { election: kind as ElectionKind };
          const before = state;
          state = changed(state, request, [...active], min);

          expect(partitionViolation(state, minimumOf(min))).toBeUndefined();
          expect(inactiveIsrMembers(state, (id) => active.has(id))).toEqual([]);
          if (state !== before) expect(transitionViolation(before, state)).toBeUndefined();
          if (state.leader !== before.leader && state.leader !== -1) {
            expect(active.has(state.leader)).toBe(true);
            const clean = [...before.isr, ...before.elr].includes(state.leader);
            if (clean) expect(held.get(state.leader)).toBe(committed);
            else {
              expect(kind).toBe('unclean');
              // The loss was accepted, so records that only the others had no longer count.
              committed = held.get(state.leader) ?? 0;
              for (const id of brokers) held.set(id, Math.min(held.get(id) ?? 0, committed));
            }
          }
          // The leader commits only with enough members in the ISR, and then on all of them.
          if (state.leader !== -1 && state.isr.length >= minIsr) {
            committed++;
            for (const id of state.isr) held.set(id, committed);
          }
        }
      },
    ),
    { numRuns: 1000 },
  );
});

describe('ISR proposal', () => {
  const base = apply(
    EMPTY_IMAGE,
    record.register(1),
    record.register(2),
    record.register(3),
    record.topic('T', 'topic'),
    record.partition(partitionState('T', 0, [1, 2, 3], { isr: [1, 2], leaderEpoch: 5, partitionEpoch: 7 })),
  );
  const image = apply(base, record.state(base, 1, false), record.state(base, 2, false), record.state(base, 3, false));
  const item = {
    topicId: 'T',
    partition: 0,
    leaderEpoch: 5,
    partitionEpoch: 7,
    isr: [1, 2, 3].map((brokerId) => ({ brokerId, brokerEpoch: 1 })),
  };
  const members = (...isr: readonly (readonly [number, number])[]) =>
    isr.map(([brokerId, brokerEpoch]) => ({ brokerId, brokerEpoch }));

  test.each([
    ['an unknown topic', { topicId: 'X' }, 1, 'UNKNOWN_TOPIC_ID'],
    ['an unknown partition', { partition: 1 }, 1, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['epochs newer than the controller knows', { leaderEpoch: 6, partitionEpoch: 1 }, 2, 'NOT_CONTROLLER'],
    ['a partition epoch newer than the controller knows', { partitionEpoch: 8 }, 1, 'NOT_CONTROLLER'],
    ['an old leader epoch', { leaderEpoch: 4, partitionEpoch: 1 }, 2, 'FENCED_LEADER_EPOCH'],
    ['a sender that is not the leader', { partitionEpoch: 1 }, 2, 'INVALID_REQUEST'],
    ['an old partition epoch', { partitionEpoch: 6, isr: members([9, 9]) }, 1, 'INVALID_UPDATE_VERSION'],
    ['no ISR', { isr: [] }, 1, 'INVALID_REQUEST'],
    [
      'an ISR without the leader, and with replicas that are not in sync',
      { isr: members([2, 1], [3, 1]) },
      1,
      'INVALID_REQUEST',
    ],
    ['an ISR with a broker without a replica', { isr: members([1, 1], [4, 1]) }, 1, 'INVALID_REQUEST'],
    ['an ISR that names a broker twice', { isr: members([1, 1], [1, 1]) }, 1, 'INVALID_REQUEST'],
    ['a member with an earlier broker epoch', { isr: members([1, 1], [2, 0]) }, 1, 'INELIGIBLE_REPLICA'],
    ['a member without a broker epoch', { isr: members([1, 1], [2, -1]) }, 1, 'INELIGIBLE_REPLICA'],
  ] as const)('rejected: %s', (_story, fields, sender, error) => {
    expect(judgeAlterPartition(image, sender, { ...item, ...fields })).toEqual({ ok: false, error });
  });

  test('a valid proposal is accepted', () => {
    expect(judgeAlterPartition(image, 1, item)).toMatchObject({ ok: true, isr: [1, 2, 3] });
    // The leader leaves the ISR.
    expect(judgeAlterPartition(image, 1, { ...item, isr: members([2, 1]) })).toMatchObject({ ok: true, isr: [2] });
  });

  test.each([
    ['fenced', true, false],
    ['shutting down', false, true],
  ])('rejected: a member that is %s', (_story, fenced, shuttingDown) => {
    const changedImage = apply(image, record.state(image, 3, fenced, shuttingDown));
    expect(judgeAlterPartition(changedImage, 1, item)).toEqual({ ok: false, error: 'INELIGIBLE_REPLICA' });
  });
});

test.each([
  ['clean', 'flushed', true],
  ['clean', 'replicated', true],
  ['crashed-intact', 'flushed', true],
  ['crashed-intact', 'replicated', false],
  ['damaged', 'flushed', false],
  ['new', 'flushed', false],
  ['unspecified', 'flushed', false],
] as const)(
  'directory verdict: a replica in a %s directory, in a %s topic, has all committed records: %s',
  (verdict, durability, keeps) => {
    expect(survivesRestart(verdict, durability)).toBe(keeps);
  },
);

describe('directory verdict', () => {
  const A = { directoryId: 'A', verdict: 'clean' } as const;
  const B = { directoryId: 'B', verdict: 'damaged' } as const;
  const fresh = { directoryId: 'fresh', verdict: 'new' } as const;
  const crashed = { directoryId: 'C', verdict: 'crashed-intact' } as const;
  const claims = (directories: readonly LogDirectory[], offline: readonly string[] = []): DirectoryClaims => {
    return { directories, offlineDirectories: offline.map((directoryId) => ({ directoryId, path: '' })) };
  };
  const judged = (directoryId: string, now: DirectoryClaims, before?: DirectoryClaims) =>
    verdictForReplica({ brokerId: 1, directoryId, incarnationId: '' }, now, before);

  test('a missing directory counts as new, and for an unknown one the worst verdict counts', () => {
    expect(['A', 'B', 'gone', ''].map((id) => judged(id, claims([A, B])))).toEqual([
      'clean',
      'damaged',
      'new',
      'damaged',
    ]);
    expect(judged('', claims([fresh]))).toBe('new');
  });

  test('a new directory does not count, unless one from the previous run is missing', () => {
    const now = claims([crashed, fresh]);
    expect(judged('', now, claims([crashed]))).toBe('crashed-intact');
    expect(judged('', now, claims([crashed, A]))).toBe('new');
    // The missing directory was registered as damaged, so its replicas were judged at that registration.
    expect(judged('', now, claims([crashed, B]))).toBe('crashed-intact');
  });

  test('an offline directory counts as clean, until it is missing from a registration', () => {
    const now = claims([crashed, B], ['B']);
    expect([judged('B', now), judged('', now), judged(OFFLINE_DIRECTORY, now)]).toEqual([
      'clean',
      'crashed-intact',
      'crashed-intact',
    ]);
    expect(judged(OFFLINE_DIRECTORY, claims([crashed]), now)).toBe('new');
  });
});
