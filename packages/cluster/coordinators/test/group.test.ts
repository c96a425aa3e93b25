import { utf8Decode } from '@moldau/base';
import { decodeConsumerAssignment, encodeConsumerAssignment, encodeConsumerSubscription } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { GroupDriver } from './support/group-driver.ts';

function two(): { driver: GroupDriver; leader: string; follower: string } {
  const driver = new GroupDriver();
  const [first, second] = driver.stable({}, {});
  return { driver, leader: first?.memberId ?? '', follower: second?.memberId ?? '' };
}

test('group: the first member waits for others and becomes the leader', () => {
  const driver = new GroupDriver();
  const first = driver.join({ tells: 'a' });
  driver.pass(2000);
  const second = driver.join({ tells: 'b' });
  driver.pass(1500);
  expect(driver.joins.size).toBe(0);
  driver.pass(3000);
  const response = driver.joined(first);
  expect(response).toMatchObject({ error: undefined, generation: 1, protocol: 'range', protocolType: 'consumer' });
  expect(response.leader).toBe(response.memberId);
  expect(response.members.map(({ metadata }) => utf8Decode(metadata))).toEqual(['a', 'b']);
  expect(driver.joined(second)).toMatchObject({ generation: 1, leader: response.memberId, members: [] });
});

test('group: new members delay the first rebalance by at most the rebalance timeout', () => {
  const driver = new GroupDriver();
  const first = driver.join({ rebalanceTimeoutMs: 10_000 });
  let waitedMs = 0;
  while (!driver.joins.has(first)) {
    driver.pass(1000);
    waitedMs += 1000;
    if (!driver.joins.has(first)) driver.join({ rebalanceTimeoutMs: 10_000 });
  }
  expect(waitedMs).toBe(10_000);
});

test('group: an assignment is sent only after it is replicated', () => {
  const driver = new GroupDriver();
  const tickets = [driver.join(), driver.join()];
  driver.pass(3000);
  driver.pass(3000);
  const [first, second] = tickets.map((ticket) => driver.joined(ticket).memberId);
  const follower = driver.sync(second ?? '', 1);
  const leader = driver.sync(first ?? '', 1, { [first ?? '']: 'A', [second ?? '']: 'B' });
  expect(driver.syncs.size).toBe(0);
  expect(driver.writing[0]?.snapshot.members.map(({ assignment }) => utf8Decode(assignment))).toEqual(['A', 'B']);
  driver.replicate();
  expect(utf8Decode(driver.synced(leader).assignment)).toBe('A');
  expect(utf8Decode(driver.synced(follower).assignment)).toBe('B');
  expect(driver.group.state).toBe('Stable');
});

test('group: an assignment that cannot be written starts another rebalance', () => {
  const driver = new GroupDriver();
  const ticket = driver.join();
  driver.pass(3000);
  const { memberId } = driver.joined(ticket);
  const sync = driver.sync(memberId, 1, { [memberId]: 'A' });
  driver.replicate('COORDINATOR_NOT_AVAILABLE');
  expect(driver.synced(sync).error).toBe('COORDINATOR_NOT_AVAILABLE');
  expect(driver.heartbeat(memberId, 1)).toBe('REBALANCE_IN_PROGRESS');
});

test('group: an assignment is written once per generation, even if the leader sends it again', () => {
  const driver = new GroupDriver();
  const ticket = driver.join();
  driver.pass(3000);
  const { memberId } = driver.joined(ticket);
  const first = driver.sync(memberId, 1, { [memberId]: 'A' });
  const second = driver.sync(memberId, 1, { [memberId]: 'other' });
  expect(driver.writing).toHaveLength(1);
  driver.replicate();
  expect(driver.synced(first).error).toBe('REBALANCE_IN_PROGRESS');
  expect(utf8Decode(driver.synced(second).assignment)).toBe('A');
});

test('group: a member without an assignment gets a valid empty one', () => {
  const driver = new GroupDriver();
  const tickets = [driver.join(), driver.join()];
  driver.pass(3000);
  driver.pass(3000);
  const [first, second] = tickets.map((ticket) => driver.joined(ticket).memberId);
  driver.sync(first ?? '', 1, { [first ?? '']: 'A' });
  const left = driver.sync(second ?? '', 1);
  driver.replicate();
  expect(decodeConsumerAssignment(driver.synced(left).assignment).assignedPartitions).toEqual([]);
});

test('group: a new member gets its id first, and the id expires if it is not used', () => {
  const driver = new GroupDriver({ initialRebalanceDelayMs: 0 });
  const asked = driver.joined(driver.join({ canRetryWithId: true }));
  expect(asked.error).toBe('MEMBER_ID_REQUIRED');
  const ticket = driver.join({ memberId: asked.memberId, canRetryWithId: true });
  driver.pass(1);
  expect(driver.joined(ticket)).toMatchObject({ error: undefined, memberId: asked.memberId });
  const other = driver.joined(driver.join({ canRetryWithId: true }));
  driver.pass(10_000);
  expect(driver.joined(driver.join({ memberId: other.memberId })).error).toBe('UNKNOWN_MEMBER_ID');
});

test('group: a rebalance waits for members that have got an id', () => {
  const { driver, leader, follower } = two();
  const { memberId } = driver.joined(driver.join({ canRetryWithId: true }));
  const tickets = [leader, follower].map((id) => driver.join({ memberId: id, tells: 'more' }));
  expect(tickets.some((ticket) => driver.joins.has(ticket))).toBe(false);
  const last = driver.join({ memberId, canRetryWithId: true });
  expect([...tickets, last].map((ticket) => driver.joined(ticket).generation)).toEqual([2, 2, 2]);
});

test.each([
  {
    votes: [
      ['a', 'b'],
      ['b', 'a'],
      ['b', 'a'],
    ],
    chosen: 'b',
  },
  { votes: [['a', 'b'], ['b']], chosen: 'b' },
  {
    votes: [
      ['x', 'a'],
      ['y', 'a'],
    ],
    chosen: 'a',
  },
])('group: members vote for a protocol that all support, $votes', ({ votes, chosen }) => {
  const driver = new GroupDriver();
  const tickets = votes.map((protocols) => driver.join({ protocols }));
  driver.pass(3000);
  driver.pass(3000);
  expect(tickets.map((ticket) => driver.joined(ticket).protocol)).toEqual(votes.map(() => chosen));
});

test.each([
  { name: 'another protocol type', member: { protocolType: 'connect' } },
  { name: 'no common protocol', member: { protocols: ['sticky'] } },
  { name: 'no protocol', member: { protocols: [] } },
])('group: a join is rejected, $name', ({ member }) => {
  const driver = new GroupDriver();
  driver.stable({});
  expect(driver.joined(driver.join(member)).error).toBe('INCONSISTENT_GROUP_PROTOCOL');
});

test('group: a sync with another protocol than the selected one is rejected', () => {
  const { driver, follower } = two();
  expect(driver.synced(driver.sync(follower, 1, {}, { protocol: 'sticky' })).error).toBe('INCONSISTENT_GROUP_PROTOCOL');
  expect(driver.synced(driver.sync(follower, 1, {}, { protocolType: 'x' })).error).toBe('INCONSISTENT_GROUP_PROTOCOL');
  const right = driver.sync(follower, 1, {}, { protocol: 'range', protocolType: 'consumer' });
  expect(driver.synced(right).error).toBeUndefined();
});

test('group: a member is removed when its session ends, and the others join again', () => {
  const { driver, leader, follower } = two();
  driver.pass(9000);
  expect(driver.heartbeat(follower, 1)).toBeUndefined();
  driver.pass(1000);
  expect(driver.heartbeat(follower, 1)).toBe('REBALANCE_IN_PROGRESS');
  const response = driver.joined(driver.join({ memberId: follower }));
  expect(response).toMatchObject({ generation: 2, leader: follower });
  expect(response.members).toHaveLength(1);
  expect(driver.heartbeat(leader, 1)).toBe('UNKNOWN_MEMBER_ID');
});

test('group: a stall of the broker ends no session', () => {
  const { driver, follower } = two();
  driver.pass(15_000, 6000);
  expect(driver.heartbeat(follower, 1)).toBeUndefined();
});

test('group: a leader that does not join again in time is replaced', () => {
  const { driver, leader, follower } = two();
  const ticket = driver.join({ memberId: follower, tells: 'other' });
  for (let ms = 0; ms < 60_000; ms += 5000) {
    driver.heartbeat(leader, 1);
    driver.pass(5000);
  }
  expect(driver.joined(ticket)).toMatchObject({ error: undefined, generation: 2, leader: follower });
  expect(driver.heartbeat(leader, 1)).toBe('UNKNOWN_MEMBER_ID');
});

test('group: a member that does not fetch its assignment in time is removed', () => {
  const driver = new GroupDriver();
  const tickets = [driver.join({ rebalanceTimeoutMs: 5000 }), driver.join({ rebalanceTimeoutMs: 5000 })];
  driver.pass(3000);
  driver.pass(3000);
  const [leader, follower] = tickets.map((ticket) => driver.joined(ticket).memberId);
  driver.sync(leader ?? '', 1, {});
  driver.replicate();
  driver.pass(5000);
  expect(driver.heartbeat(follower ?? '', 1)).toBe('UNKNOWN_MEMBER_ID');
  expect(driver.heartbeat(leader ?? '', 1)).toBe('REBALANCE_IN_PROGRESS');
});

test('group: a follower that joins again unchanged gets the current generation; the leader starts a rebalance', () => {
  const { driver, leader, follower } = two();
  expect(driver.joined(driver.join({ memberId: follower }))).toMatchObject({ generation: 1, leader, members: [] });
  driver.join({ memberId: leader });
  expect(driver.heartbeat(follower, 1)).toBe('REBALANCE_IN_PROGRESS');
});

test('group: many simultaneous joins result in one generation', () => {
  const driver = new GroupDriver();
  const tickets = Array.from({ length: 100 }, () => driver.join());
  driver.pass(3000);
  driver.pass(3000);
  const responses = tickets.map((ticket) => driver.joined(ticket));
  expect(new Set(responses.map(({ generation }) => generation))).toEqual(new Set([1]));
  expect(responses[0]?.members).toHaveLength(100);
  expect(driver.joined(driver.join()).error).toBe('GROUP_MAX_SIZE_REACHED');
});

test('group: a join that is sent twice is answered twice and counts once', () => {
  const { driver, leader, follower } = two();
  const first = driver.join({ memberId: leader });
  const second = driver.join({ memberId: leader });
  expect(driver.joined(first).error).toBe('REBALANCE_IN_PROGRESS');
  driver.join({ memberId: follower });
  expect(driver.joined(second)).toMatchObject({ generation: 2 });
  expect(driver.joined(second).members).toHaveLength(2);
});

test.each([
  { name: 'an old generation', member: 'follower', generation: 0, error: 'ILLEGAL_GENERATION' },
  { name: 'a future generation', member: 'follower', generation: 2, error: 'ILLEGAL_GENERATION' },
  { name: 'an unknown member', member: 'x', generation: 1, error: 'UNKNOWN_MEMBER_ID' },
  { name: 'no generation and no member id', member: '', generation: -1, error: 'UNKNOWN_MEMBER_ID' },
])('offset commit: a commit with $name is rejected', ({ member, generation, error }) => {
  const { driver, follower } = two();
  expect(driver.commit(member === 'follower' ? follower : member, generation)).toBe(error);
});

test('offset commit: members may commit until the next generation begins, and again after its assignment', () => {
  const { driver, leader, follower } = two();
  expect(driver.commit(follower, 1)).toBeUndefined();
  const tickets = [driver.join({ memberId: leader })];
  expect(driver.commit(follower, 1)).toBeUndefined();
  tickets.push(driver.join({ memberId: follower }));
  expect(driver.commit(follower, 1)).toBe('ILLEGAL_GENERATION');
  expect(driver.commit(follower, 2)).toBe('REBALANCE_IN_PROGRESS');
  driver.assign(tickets.map((ticket) => driver.joined(ticket)));
  expect(driver.commit(follower, 2)).toBeUndefined();
});

test('offset commit: a group without members accepts commits without a generation', () => {
  const driver = new GroupDriver();
  expect(driver.commit('', -1)).toBeUndefined();
  expect(driver.commit('', 0)).toBe('UNKNOWN_MEMBER_ID');
});

test('group: a leave request is answered for each member', () => {
  const { driver, leader, follower } = two();
  expect(driver.leave({ memberId: follower }, { memberId: 'x' }, { instanceId: 'y' })).toEqual([
    undefined,
    'UNKNOWN_MEMBER_ID',
    'UNKNOWN_MEMBER_ID',
  ]);
  expect(driver.heartbeat(leader, 1)).toBe('REBALANCE_IN_PROGRESS');
  expect(driver.leave({ memberId: leader })).toEqual([undefined]);
  expect(driver.group.state).toBe('Empty');
  driver.replicateAll();
  expect(driver.log.at(-1)).toMatchObject({ generation: 2, members: [], protocol: null, leader: null });
});

test('static member: a restart keeps its place without a rebalance', () => {
  const driver = new GroupDriver();
  const [first, second] = driver.stable({ instanceId: 'a' }, { instanceId: 'b' });
  const ticket = driver.join({ instanceId: 'b' });
  expect(driver.joins.has(ticket)).toBe(false);
  driver.replicate();
  const response = driver.joined(ticket);
  expect(response).toMatchObject({ error: undefined, generation: 1, leader: first?.memberId, skipAssignment: false });
  expect(response.memberId).not.toBe(second?.memberId);
  const sync = driver.synced(driver.sync(response.memberId, 1, {}, { instanceId: 'b' }));
  expect(utf8Decode(sync.assignment)).toBe(`work of ${second?.memberId}`);
  expect(driver.heartbeat(second?.memberId ?? '', 1, 'b')).toBe('FENCED_INSTANCE_ID');
  expect(driver.commit(second?.memberId ?? '', 1, 'b')).toBe('FENCED_INSTANCE_ID');
  expect(driver.leave({ memberId: second?.memberId ?? '', instanceId: 'b' })).toEqual(['FENCED_INSTANCE_ID']);
  expect(driver.heartbeat(first?.memberId ?? '', 1, 'a')).toBeUndefined();
});

test.each([
  { canSkipAssignment: true, leads: true },
  { canSkipAssignment: false, leads: false },
])(
  'static member: a restarted leader does not assign, skipAssignment $canSkipAssignment',
  ({ canSkipAssignment, leads }) => {
    const driver = new GroupDriver();
    const [first] = driver.stable({ instanceId: 'a' }, {});
    const ticket = driver.join({ instanceId: 'a', canSkipAssignment });
    driver.replicate();
    const response = driver.joined(ticket);
    expect(response.leader === response.memberId).toBe(leads);
    expect(response.skipAssignment).toBe(leads);
    expect(response.members).toHaveLength(leads ? 2 : 0);
    expect(response.memberId).not.toBe(first?.memberId);
  },
);

test('static member: a restart with another preferred protocol starts a rebalance', () => {
  const driver = new GroupDriver();
  driver.stable({ instanceId: 'a', protocols: ['x', 'y'] });
  const ticket = driver.join({ instanceId: 'a', protocols: ['y', 'x'] });
  expect(driver.joined(ticket)).toMatchObject({ generation: 2, protocol: 'y' });
});

test.each([
  { keeps: [0, 1], generation: 1 },
  { keeps: [0], generation: 2 },
])(
  'static member: a restart rebalances only if it had partitions to give up, keeps $keeps',
  ({ keeps, generation }) => {
    const owning = (partitions: number[]): Uint8Array =>
      encodeConsumerSubscription(1, { topics: ['t'], userData: null, ownedPartitions: [{ topic: 't', partitions }] });
    const driver = new GroupDriver();
    const first = driver.join({ instanceId: 'a', tells: owning([0, 1]) });
    driver.pass(3000);
    const { memberId } = driver.joined(first);
    const assignedPartitions = [{ topic: 't', partitions: keeps }];
    const assignment = encodeConsumerAssignment(1, { assignedPartitions, userData: null });
    driver.sync(memberId, 1, { [memberId]: assignment }, { instanceId: 'a' });
    driver.replicateAll();
    const again = driver.join({ instanceId: 'a', tells: owning([]) });
    driver.replicateAll();
    expect(driver.joined(again)).toMatchObject({ error: undefined, generation });
  },
);

test('static member: it keeps its place in a rebalance until its session ends', () => {
  const driver = new GroupDriver();
  const [first, second] = driver.stable(
    { instanceId: 'a', rebalanceTimeoutMs: 5000, sessionTimeoutMs: 20_000 },
    { rebalanceTimeoutMs: 5000, sessionTimeoutMs: 20_000 },
  );
  const ticket = driver.join({ memberId: second?.memberId ?? '', tells: 'x', rebalanceTimeoutMs: 5000 });
  driver.pass(5000);
  expect(driver.joined(ticket)).toMatchObject({ generation: 2, leader: second?.memberId });
  expect(driver.joined(ticket).members).toHaveLength(2);
  expect(driver.heartbeat(first?.memberId ?? '', 2, 'a')).toBeUndefined();
});

test('static member: of two members with the same instance id, the earlier one is fenced', () => {
  const driver = new GroupDriver();
  const first = driver.join({ instanceId: 'a' });
  const second = driver.join({ instanceId: 'a' });
  expect(driver.joined(first).error).toBe('FENCED_INSTANCE_ID');
  driver.pass(3000);
  driver.pass(3000);
  expect(driver.joined(second)).toMatchObject({ error: undefined, generation: 1 });
});

test('static member: it can be removed by its instance id alone', () => {
  const driver = new GroupDriver();
  driver.stable({ instanceId: 'a' });
  expect(driver.leave({ instanceId: 'a' })).toEqual([undefined]);
  expect(driver.group.state).toBe('Empty');
});

test('group: the metadata of a member and of a group is limited', () => {
  const driver = new GroupDriver({ memberMetadataBytesMax: 10, groupMetadataBytesMax: 15 });
  expect(driver.joined(driver.join({ tells: 'x'.repeat(11) })).error).toBe('GROUP_MAX_SIZE_REACHED');
  driver.join({ tells: 'x'.repeat(10) });
  expect(driver.joined(driver.join({ tells: 'x'.repeat(10) })).error).toBe('GROUP_MAX_SIZE_REACHED');
});

test('group: it is restored as it was replicated', () => {
  const driver = new GroupDriver();
  const responses = driver.stable({ tells: 'a' }, { instanceId: 's', tells: 'b' });
  const [snapshot] = driver.log;
  if (snapshot === undefined) throw new Error('an assignment was written');
  const after = new GroupDriver({}, snapshot);
  expect(after.group.snapshot()).toEqual(snapshot);
  expect(after.group.snapshot()).toEqual(driver.group.snapshot());
  for (const { memberId } of responses) {
    const instanceId = memberId.startsWith('s') ? 's' : null;
    expect(after.heartbeat(memberId, 1, instanceId)).toBeUndefined();
  }
  after.pass(10_000);
  expect(after.group.state).toBe('Empty');
});

test('group: waiting requests are answered when the coordinator stops', () => {
  const { driver, leader } = two();
  const ticket = driver.join({ memberId: leader });
  driver.end();
  expect(driver.joined(ticket).error).toBe('NOT_COORDINATOR');
  expect(driver.heartbeat(leader, 1)).toBe('COORDINATOR_NOT_AVAILABLE');
});
