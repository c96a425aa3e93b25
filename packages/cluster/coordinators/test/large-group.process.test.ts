import process from 'node:process';
import { expect, test } from 'vitest';
import { type Assignment, assignmentSize, NO_PARTITIONS } from '../src/groups/modern/assignment.ts';
import { rangeAssignor, uniformAssignor } from '../src/groups/modern/assignors.ts';
import { ModernDriver } from './support/modern-driver.ts';

// What a large group costs. The times are printed and not checked, because they depend on the machine.

const MEMBERS = 1000;
const PARTITIONS = 10_000;

function median(times: readonly number[]): string {
  const sorted = [...times].sort((left, right) => left - right);
  return `${((sorted[Math.floor(sorted.length / 2)] ?? 0) * 1000).toFixed(0)} µs`;
}

function timed<T>(times: number[], run: () => T): T {
  const startedMs = performance.now();
  const result = run();
  times.push(performance.now() - startedMs);
  return result;
}

test.each([
  ['uniform', uniformAssignor],
  ['range', rangeAssignor],
])('large group: the assignor %s when a member joins 1,000 others', (name, assignor) => {
  const partitions = new Map(Array.from({ length: 100 }, (_, index) => [`t${index}`, PARTITIONS / 100] as const));
  const topics = [...partitions.keys()];
  let members = Array.from({ length: MEMBERS }, (_, index) => {
    return { memberId: `m${10_000 + index}`, topics, previous: NO_PARTITIONS };
  });
  const times: number[] = [];
  for (let round = 0; round < 50; round++) {
    const assignments = timed(times, () => assignor(members, partitions));
    expect(assignments.reduce((sum, each) => sum + assignmentSize(each), 0)).toBe(PARTITIONS);
    members = members.map((each, index) => ({ ...each, previous: assignments[index] ?? NO_PARTITIONS }));
    members.push({ memberId: `n${10_000 + round}`, topics, previous: NO_PARTITIONS });
  }
  process.stdout.write(`${name}: ${median(times)} for ${PARTITIONS} partitions\n`);
});

test('large group: members that join, leave and die do not stop the others', () => {
  const group = new ModernDriver({ t: PARTITIONS });
  const members = new Map<string, { epoch: number; owned: Assignment; hasChanged: boolean }>();
  const times = { join: [] as number[], heartbeat: [] as number[] };
  let revoked = 0;
  const beat = (memberId: string): void => {
    const member = members.get(memberId);
    if (member === undefined) return;
    const { epoch, owned, hasChanged } = member;
    const response = timed(times.heartbeat, () => group.beat({ memberId, epoch, owned: hasChanged ? owned : null }));
    if (response.error !== undefined) throw new Error(response.message);
    const now = response.assignment ?? owned;
    revoked += Math.max(0, assignmentSize(owned) - assignmentSize(now));
    members.set(memberId, { epoch: response.epoch, owned: now, hasChanged: response.assignment !== null });
  };
  const join = (memberId: string): void => {
    const request = { memberId, epoch: 0, topics: ['t'], rebalanceTimeoutMs: 60_000, owned: NO_PARTITIONS };
    const response = timed(times.join, () => group.beat(request));
    if (response.error !== undefined) throw new Error(response.message);
    members.set(memberId, { epoch: response.epoch, owned: response.assignment ?? NO_PARTITIONS, hasChanged: true });
  };
  const settle = (): void => {
    for (let round = 0; round < 12; round++) {
      for (const memberId of members.keys()) beat(memberId);
      group.pass(5000);
    }
    expect(group.group.state).toBe('Stable');
    expect([...members.values()].reduce((sum, { owned }) => sum + assignmentSize(owned), 0)).toBe(PARTITIONS);
  };
  for (let index = 0; index < MEMBERS; index++) join(`m${index}`);
  settle();

  revoked = 0;
  const before = new Map(members);
  join('new');
  settle();
  // The new member takes its share, each of the others gives up at most one partition and keeps consuming the rest.
  expect(revoked).toBe(assignmentSize(members.get('new')?.owned ?? NO_PARTITIONS));
  expect(revoked).toBeLessThanOrEqual(Math.ceil(PARTITIONS / (MEMBERS + 1)));
  for (const [memberId, { owned }] of before) {
    const now = members.get(memberId)?.owned ?? NO_PARTITIONS;
    expect(assignmentSize(owned) - assignmentSize(now)).toBeLessThanOrEqual(1);
  }

  for (let index = 0; index < 100; index++) {
    const memberId = `m${index}`;
    members.delete(memberId);
    // Half of them die without a word.
    if (index % 2 === 0) group.beat({ memberId, epoch: -1 });
  }
  revoked = 0;
  settle();
  expect(revoked).toBe(0);
  process.stdout.write(`${MEMBERS} members: join ${median(times.join)}, heartbeat ${median(times.heartbeat)}\n`);
});
