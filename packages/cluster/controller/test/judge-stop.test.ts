import type { ClusterImage } from '@moldau/metadata';
import { type MetadataRecord, PartitionRecord } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import type { VoterState } from '../src/quorum-node.ts';
import { judgeStop, type StopVerdict } from '../src/stops/judge-stop.ts';
import { apply, cluster, demote, registration, state } from './images.ts';

interface Shape {
  readonly replicas: readonly number[];
  readonly isr?: readonly number[];
  readonly addingReplicas?: readonly number[];
  readonly removingReplicas?: readonly number[];
  readonly minIsr?: number;
  readonly minZones?: number;
  readonly partitions?: number;
}

/** The rack of broker 1, 2 and so on. */
const RACKS = ['a', 'a', 'b', 'c', 'c'];

function imageOf({
  replicas,
  isr = replicas,
  minIsr = 2,
  minZones = 1,
  partitions = 1,
  ...moves
}: Shape): ClusterImage {
  const config = (name: string, value: number): MetadataRecord => ({
    record: { kind: 'config', value: { resourceType: 'topic', resourceName: 't', name, value: String(value) } },
  });
  const placed = replicas.map((brokerId) => ({ brokerId, directoryId: '', incarnationId: '' }));
  const fields = { topicId: 'id', replicas: placed, isr, leader: isr[0] ?? -1, ...moves };
  const fenced = apply(cluster(0), [
    ...RACKS.map(
      (rack, index): MetadataRecord => ({
        record: { kind: 'registerBroker', value: registration(index + 1, { rack }) },
      }),
    ),
    { record: { kind: 'topic', value: { topicId: 'id', name: 't' } } },
    ...Array.from(
      { length: partitions },
      (_, partition): MetadataRecord => ({
        record: { kind: 'partition', value: PartitionRecord.create({ ...fields, partition }) },
      }),
    ),
    config('min.insync.replicas', minIsr),
    config('min.insync.zones', minZones),
  ]);
  return apply(
    fenced,
    RACKS.map((_, index) => state(fenced, index + 1, false)),
  );
}

function votersOf(states: Readonly<Record<number, 'ok' | 'behind' | 'down'>>): VoterState[] {
  return Object.entries(states).map(([id, state]) => ({
    nodeId: Number(id),
    startedMs: state === 'down' ? undefined : 1,
    isCaughtUp: state === 'ok',
  }));
}

const YES: StopVerdict = { reasons: [], warnings: [] };
const no = (...reasons: string[]): StopVerdict => ({ reasons, warnings: [] });
const warned = (warning: string): StopVerdict => ({ reasons: [], warnings: [warning] });
const UNDER = 'partition t/0 would fall under min.insync.replicas (2)';
const MOVING = { replicas: [1, 4, 5, 2, 3], addingReplicas: [4, 5], removingReplicas: [2, 3] };

describe('may stop', () => {
  test.each<[string, Shape, number[], StopVerdict]>([
    ['all are in sync', { replicas: [1, 2, 3] }, [], YES],
    ['another is behind', { replicas: [1, 2, 3], isr: [1, 3] }, [], no(`${UNDER}: broker 2 is not in sync`)],
    ['another has reserved', { replicas: [1, 2, 3] }, [3], no(`${UNDER}: broker 3 has reserved a stop`)],
    ['it has reserved itself', { replicas: [1, 2, 3] }, [1], YES],
    ['a broker of other partitions has reserved', { replicas: [1, 2, 3] }, [4], YES],
    ['two may be missing', { replicas: [1, 2, 3, 4] }, [2], YES],
    ['it is out of the ISR already', { replicas: [1, 2, 3], isr: [2] }, [], YES],
    [
      'it is the last in sync',
      { replicas: [1, 2], isr: [1], minIsr: 1 },
      [],
      no('partition t/0 would have no leader: broker 2 is not in sync'),
    ],
    [
      'it has the only replica',
      { replicas: [1] },
      [],
      warned('partition t/0 will have no leader while broker 1 is down'),
    ],
    [
      'the minimum needs all replicas',
      { replicas: [1, 2] },
      [],
      warned('partition t/0 will fall under min.insync.replicas (2) while broker 1 is down'),
    ],
    [
      'the minimum needs all replicas, and another has reserved',
      { replicas: [1, 2] },
      [2],
      no('partition t/0 would have no leader: broker 2 has reserved a stop'),
    ],
    [
      'it is behind, and another has reserved',
      { replicas: [1, 2, 3], isr: [2, 3] },
      [2],
      no(`${UNDER}: broker 2 has reserved a stop`),
    ],
    ['it and another are behind', { replicas: [1, 2, 3], isr: [3] }, [], YES],
    ['its zone has another replica', { replicas: [1, 2, 3], minZones: 2 }, [], YES],
    [
      'the rest would be in one zone',
      { replicas: [1, 3, 4, 5], isr: [1, 4, 5], minZones: 2 },
      [],
      no('partition t/0 would fall under min.insync.zones (2): broker 3 is not in sync'),
    ],
    [
      'the minimum needs its zone',
      { replicas: [1, 4, 5], minZones: 2 },
      [],
      warned('partition t/0 will fall under min.insync.zones (2) while broker 1 is down'),
    ],
    ['added replicas are behind', { ...MOVING, isr: [1, 2, 3] }, [], YES],
    ['an added replica stands in', { ...MOVING, isr: [1, 2, 4] }, [], YES],
    [
      'a broker of the target has reserved',
      { ...MOVING, isr: [1, 2, 3] },
      [4],
      no('partition t/0 after its reassignment would fall under min.insync.replicas (2): broker 4 has reserved a stop'),
    ],
    [
      'the only replica is being moved',
      { replicas: [2, 1], isr: [1], addingReplicas: [2], removingReplicas: [1] },
      [],
      warned('partition t/0 will have no leader while broker 1 is down'),
    ],
  ])('broker 1, when %s', (_, shape, reserved, verdict) => {
    expect(judgeStop({ nodeId: 1, image: imageOf(shape), voters: [], reserved: new Set(reserved) })).toEqual(verdict);
  });

  const LOSE = 'the quorum would lose its majority (2 of 3 voters)';
  test.each<[string, Parameters<typeof votersOf>[0], number[], StopVerdict]>([
    ['all have caught up', { 11: 'ok', 12: 'ok', 13: 'ok' }, [], YES],
    ['another is behind', { 11: 'ok', 12: 'behind', 13: 'ok' }, [], no(`${LOSE}: controller 12 is not in sync`)],
    ['it is behind', { 11: 'behind', 12: 'ok', 13: 'ok' }, [13], no(`${LOSE}: controller 13 has reserved a stop`)],
    ['it is silent', { 11: 'down', 12: 'ok', 13: 'ok' }, [], YES],
    [
      'it is silent, and another has reserved',
      { 11: 'down', 12: 'ok', 13: 'ok' },
      [13],
      no(`${LOSE}: controller 13 has reserved a stop`),
    ],
    [
      'it and another are silent',
      { 11: 'down', 12: 'ok', 13: 'down' },
      [],
      no(`${LOSE}: controller 13 is not in sync`),
    ],
    ['it is no voter', { 12: 'ok', 13: 'down' }, [], YES],
    ['two of five may be missing', { 11: 'ok', 12: 'ok', 13: 'ok', 14: 'ok', 15: 'down' }, [], YES],
    [
      'it is alone',
      { 11: 'ok' },
      [],
      warned('the quorum will lose its majority (1 of 1 voters) while controller 11 is down'),
    ],
  ])('controller 11, when %s', (_, states, reserved, verdict) => {
    const question = { nodeId: 11, image: cluster(), voters: votersOf(states), reserved: new Set(reserved) };
    expect(judgeStop(question)).toEqual(verdict);
  });

  test('a node with both roles is judged in both', () => {
    const voters = votersOf({ 1: 'ok', 2: 'ok', 3: 'ok' });
    expect(judgeStop({ nodeId: 1, image: imageOf({ replicas: [1, 2, 3] }), voters, reserved: new Set([2]) })).toEqual(
      no(`${LOSE}: controller 2 has reserved a stop`, `${UNDER}: broker 2 has reserved a stop`),
    );
  });

  test('a response names 20 partitions and counts the rest', () => {
    const image = imageOf({ replicas: [1, 2, 3], isr: [1, 2], partitions: 500 });
    const { reasons } = judgeStop({ nodeId: 1, image, voters: [], reserved: new Set() });
    expect(reasons).toHaveLength(21);
    expect(reasons.at(-1)).toBe('and 480 more partitions');
  });
});

test.each([
  [[2], no(`${UNDER}: broker 2 is demoted`)],
  [[1], YES],
  [[1, 2], YES],
])('may stop: a healthy broker does not rely on the demoted members %j of an ISR', (demoted, verdict) => {
  const image = demoted.reduce(demote, imageOf({ replicas: [3, 1, 2] }));
  expect(judgeStop({ nodeId: 1, image, voters: [], reserved: new Set() })).toEqual(verdict);
});

test('may stop: a fenced broker does not wait for the reservation of another', () => {
  const running = imageOf({ replicas: [1, 2, 3], isr: [3] });
  const image = apply(running, [state(running, 1, true)]);
  expect(judgeStop({ nodeId: 1, image, voters: [], reserved: new Set([2]) })).toEqual(YES);
});
