import { expect, test } from 'vitest';
import { ConsumerMember, type HeartbeatResponse } from '../../../../src/core/consumer/group/consumer-member.ts';
import { groupSettings } from '../../../../src/core/consumer/group/group-settings.ts';

const [A, B, C] = [0, 1, 2].map((partition) => ({ topic: 't', partition }));

function respond(fields: Partial<HeartbeatResponse> = {}): HeartbeatResponse {
  return { error: undefined, epoch: 1, intervalMs: 5_000, assigned: undefined, isPartial: false, ...fields };
}

/** A member with the partitions A and B, whose last heartbeat is answered at 0 ms. */
function memberWithTwo(): ConsumerMember {
  const member = new ConsumerMember('m');
  expect(member.start(0)).toEqual([{ kind: 'beat', attempt: 1, isFull: true }]);
  const assign = [A, B].flatMap((each) => each ?? []);
  expect(member.answered(1, respond({ assigned: assign }), 0)).toEqual([
    { kind: 'change', losesAll: false, revoke: [], assign },
  ]);
  expect(member.changed(0)).toEqual([{ kind: 'beat', attempt: 2, isFull: true }]);
  expect(member.answered(2, respond({ assigned: assign }), 0)).toEqual([]);
  expect(member).toMatchObject({ state: 'stable', generation: 1, dueMs: 5_000, isSettled: true });
  return member;
}

test('consumer member: reports a changed assignment when it has given up its partitions', () => {
  const member = memberWithTwo();
  expect(member.tick(4_999)).toEqual([]);
  expect(member.tick(5_000)).toEqual([{ kind: 'beat', attempt: 3, isFull: false }]);
  const assigned = [B, C].flatMap((each) => each ?? []);
  expect(member.answered(3, respond({ epoch: 2, assigned }), 5_000)).toEqual([
    { kind: 'change', losesAll: false, revoke: [A], assign: [C] },
  ]);
  // The session goes on while the application finishes its records.
  expect(member.tick(10_000)).toEqual([{ kind: 'beat', attempt: 4, isFull: false }]);
  expect(member.answered(4, respond({ epoch: 2 }), 10_000)).toEqual([]);
  expect(member.changed(10_001)).toEqual([{ kind: 'beat', attempt: 5, isFull: true }]);
  expect(member.owned).toEqual([B, C]);
});

test.each(['UNKNOWN_MEMBER_ID', 'FENCED_MEMBER_EPOCH'] as const)(
  'consumer member: after %s it loses its partitions and joins again',
  (error) => {
    const member = memberWithTwo();
    member.tick(5_000);
    expect(member.answered(3, respond({ error }), 5_000)).toEqual([
      { kind: 'change', losesAll: true, revoke: [], assign: [] },
    ]);
    expect(member.generation).toBe(-1);
    expect(member.changed(5_000)).toMatchObject([{ kind: 'beat', isFull: true }]);
    expect(member).toMatchObject({ state: 'joining', owned: [] });
  },
);

test('consumer member: sends everything again when a response is missing', () => {
  const member = memberWithTwo();
  member.tick(5_000);
  expect(member.unanswered(3, 6_000)).toEqual([]);
  expect(member.dueMs).toBe(6_050);
  expect(member.tick(6_050)).toEqual([{ kind: 'beat', attempt: 4, isFull: true }]);
  expect(member.answered(3, respond({ error: 'UNKNOWN_MEMBER_ID' }), 6_051)).toEqual([]);
});

test('consumer member: reports once that it has no partitions after a join', () => {
  const member = new ConsumerMember('m');
  member.start(0);
  member.unanswered(1, 0);
  member.tick(50);
  member.answered(2, respond({ assigned: [] }), 50);
  expect(member.tick(50)).toEqual([{ kind: 'beat', attempt: 3, isFull: true }]);
  member.answered(3, respond({ assigned: [] }), 50);
  expect(member.dueMs).toBe(5_050);
});

test('consumer member: gives up its partitions before it leaves', () => {
  const member = memberWithTwo();
  expect(member.close()).toEqual([{ kind: 'change', losesAll: false, revoke: [A, B], assign: [] }]);
  expect(member.changed(1)).toEqual([{ kind: 'leave', memberId: 'm' }]);
  expect(member).toMatchObject({ state: 'left', dueMs: Infinity });
});

test('group settings: times and assignors belong to the brokers with the protocol consumer', () => {
  const options = { group: 'g', topics: ['t'], groupProtocol: 'consumer' } as const;
  expect(groupSettings(options).groupProtocol).toBe('consumer');
  expect(() => groupSettings({ ...options, sessionTimeoutMs: 6_000 })).toThrow('sessionTimeoutMs is a setting');
  expect(() => groupSettings({ ...options, groupProtocol: 'new' as 'classic' })).toThrow('classic or consumer');
});
