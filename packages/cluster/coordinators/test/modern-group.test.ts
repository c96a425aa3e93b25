import { expect, test } from 'vitest';
import type { ModernHeartbeat } from '../src/groups/modern/modern-group.ts';
import { toAssignment } from '../src/groups/modern/modern-records.ts';
import { ModernDriver } from './support/modern-driver.ts';

const NONE = toAssignment([]);

function join(memberId: string, more: Partial<ModernHeartbeat> = {}): Partial<ModernHeartbeat> {
  return { memberId, epoch: 0, rebalanceTimeoutMs: 60_000, topics: ['t'], owned: NONE, ...more };
}

function of(...partitions: number[]): ReadonlyMap<string, readonly number[]> {
  return toAssignment([{ topicId: 't', partitions }]);
}

test('heartbeats: a partition moves to a new member only after its owner has released it', () => {
  const group = new ModernDriver({ t: 4 });
  expect(group.beat(join('a'))).toEqual({ error: undefined, memberId: 'a', epoch: 1, assignment: of(0, 1, 2, 3) });
  // The new member is in the new epoch at once and waits for its partitions.
  expect(group.beat(join('b'))).toEqual({ error: undefined, memberId: 'b', epoch: 2, assignment: NONE });
  expect(group.beat({ memberId: 'b', epoch: 2 })).toMatchObject({ epoch: 2, assignment: null });
  // The owner is told to release two partitions, and keeps its epoch until it has.
  expect(group.beat({ memberId: 'a', epoch: 1 })).toMatchObject({ epoch: 1, assignment: of(0, 1) });
  expect(group.beat({ memberId: 'a', epoch: 1 })).toMatchObject({ epoch: 1, assignment: null });
  expect(group.beat({ memberId: 'b', epoch: 2 })).toMatchObject({ epoch: 2, assignment: null });
  expect(group.beat({ memberId: 'a', epoch: 1, owned: of(0, 1) })).toMatchObject({ epoch: 2 });
  expect(group.beat({ memberId: 'b', epoch: 2 })).toMatchObject({ epoch: 2, assignment: of(2, 3) });
  expect(group.group.state).toBe('Stable');
});

test('heartbeats: one that changes nothing writes nothing', () => {
  const group = new ModernDriver({ t: 4 });
  group.beat(join('a'));
  const written = group.log.length;
  for (let round = 0; round < 10; round++) {
    expect(group.beat({ memberId: 'a', epoch: 1 })).toMatchObject({ epoch: 1, assignment: null });
  }
  expect(group.log.length).toBe(written);
});

test('heartbeats: rejections', () => {
  const group = new ModernDriver({ t: 4 }, { settings: { consumerGroupSizeMax: 3 } });
  group.beat(join('a'));
  group.beat(join('s', { instanceId: 'i' }));
  group.beat(join('b'));
  const { epoch } = group.group.stored;
  const error = (request: Partial<ModernHeartbeat>): string | undefined => group.beat(request).error;
  expect(error({ memberId: 'x', epoch: 1 })).toBe('UNKNOWN_MEMBER_ID');
  expect(error({ memberId: 'x', epoch: -1 })).toBe('UNKNOWN_MEMBER_ID');
  expect(error({ memberId: 'b', epoch: epoch + 1 })).toBe('FENCED_MEMBER_EPOCH');
  expect(error({ memberId: 'b', epoch: epoch - 1 })).toBe('FENCED_MEMBER_EPOCH');
  expect(error(join('c'))).toBe('GROUP_MAX_SIZE_REACHED');
  expect(error(join('s2', { instanceId: 'i' }))).toBe('UNRELEASED_INSTANCE_ID');
  expect(error({ memberId: 's2', instanceId: 'i', epoch: 2 })).toBe('FENCED_INSTANCE_ID');
  expect(error({ memberId: 's2', instanceId: 'i', epoch: -2 })).toBe('FENCED_INSTANCE_ID');
  expect(error({ memberId: 's', instanceId: 'other', epoch: 2 })).toBe('UNKNOWN_MEMBER_ID');
});

test('heartbeats: a lost response is repeated', () => {
  const group = new ModernDriver({ t: 4 });
  group.send(join('a'), () => undefined);
  expect(group.beat(join('a'))).toMatchObject({ epoch: 1, assignment: of(0, 1, 2, 3) });
  group.beat(join('b'));
  group.beat({ memberId: 'a', epoch: 1 });
  group.beat({ memberId: 'a', epoch: 1, owned: of(0, 1) });
  // The member has not seen its epoch 2.
  const repeated = { memberId: 'a', epoch: 1, topics: ['t'], rebalanceTimeoutMs: 60_000, owned: of(0, 1) };
  expect(group.beat(repeated)).toMatchObject({ error: undefined, epoch: 2, assignment: of(0, 1) });
  expect(group.beat({ ...repeated, owned: of(0, 1, 3) }).error).toBe('FENCED_MEMBER_EPOCH');
});

test('static members: a restart keeps the partitions and does not affect others', () => {
  const group = new ModernDriver({ t: 4 });
  group.beat(join('s1', { instanceId: 'i' }));
  group.beat(join('b'));
  group.beat({ memberId: 's1', instanceId: 'i', epoch: 1 });
  group.beat({ memberId: 's1', instanceId: 'i', epoch: 1, owned: of(0, 1) });
  group.beat({ memberId: 'b', epoch: 2 });
  expect(group.beat({ memberId: 's1', instanceId: 'i', epoch: -2 })).toMatchObject({ error: undefined, epoch: -2 });
  expect(group.beat({ memberId: 'b', epoch: 2 })).toMatchObject({ epoch: 2, assignment: null });
  expect(group.beat(join('s2', { instanceId: 'i' }))).toMatchObject({ epoch: 2, assignment: of(0, 1) });
  expect(group.group.stored.epoch).toBe(2);
  expect(group.group.size).toBe(2);
  expect(group.beat({ memberId: 's1', instanceId: 'i', epoch: 2 }).error).toBe('FENCED_INSTANCE_ID');
  group.beat({ memberId: 's2', instanceId: 'i', epoch: -2 });
  group.pass(40_000);
  group.beat({ memberId: 'b', epoch: 2 });
  group.pass(10_000);
  // It has not come back within its session.
  expect(group.beat({ memberId: 'b', epoch: 2 })).toMatchObject({ epoch: 3, assignment: of(0, 1, 2, 3) });
});

test('expiry: a member without heartbeats loses its partitions', () => {
  const group = new ModernDriver({ t: 4 });
  group.beat(join('a'));
  group.beat(join('b'));
  group.pass(30_000);
  group.beat({ memberId: 'b', epoch: 2 });
  group.pass(16_000);
  expect(group.beat({ memberId: 'b', epoch: 2 })).toMatchObject({ epoch: 3, assignment: of(0, 1, 2, 3) });
  expect(group.beat({ memberId: 'a', epoch: 1 }).error).toBe('UNKNOWN_MEMBER_ID');
});

test('expiry: a member that does not release partitions is removed after its rebalance timeout', () => {
  const group = new ModernDriver({ t: 4 });
  group.beat(join('a', { rebalanceTimeoutMs: 20_000 }));
  group.beat(join('b'));
  for (let ms = 0; ms < 20_000; ms += 5000) {
    expect(group.beat({ memberId: 'a', epoch: 1 }).error).toBeUndefined();
    group.beat({ memberId: 'b', epoch: 2 });
    group.pass(5000);
  }
  expect(group.beat({ memberId: 'a', epoch: 1 }).error).toBe('UNKNOWN_MEMBER_ID');
  expect(group.beat({ memberId: 'b', epoch: 2 })).toMatchObject({ epoch: 3, assignment: of(0, 1, 2, 3) });
});

test('topics: new partitions and matching topics are assigned without a request', () => {
  const group = new ModernDriver({ t: 1 });
  group.beat(join('a', { topics: [], pattern: 't.*' }));
  group.changeTopic('other', 3);
  group.pass(1000);
  expect(group.beat({ memberId: 'a', epoch: 1 })).toMatchObject({ epoch: 1, assignment: null });
  group.changeTopic('t', 2);
  group.changeTopic('t2', 1);
  group.pass(1000);
  const both = toAssignment([
    { topicId: 't', partitions: [0, 1] },
    { topicId: 't2', partitions: [0] },
  ]);
  expect(group.beat({ memberId: 'a', epoch: 1 })).toMatchObject({ epoch: 2, assignment: both });
  group.changeTopic('t2', undefined);
  group.pass(1000);
  expect(group.beat({ memberId: 'a', epoch: 2 })).toMatchObject({ epoch: 2, assignment: of(0, 1) });
});

test('offsets: a commit needs the current epoch of a member', () => {
  const group = new ModernDriver({ t: 4 });
  group.beat(join('a'));
  expect(group.group.offsetFault('a', 1)).toBeUndefined();
  expect(group.group.offsetFault('a', 0)).toBe('STALE_MEMBER_EPOCH');
  expect(group.group.offsetFault('b', 1)).toBe('UNKNOWN_MEMBER_ID');
});

test('share groups: members share partitions and do not wait for each other', () => {
  const group = new ModernDriver({ t: 1 }, { type: 'share' });
  expect(group.beat(join('a'))).toMatchObject({ epoch: 1, assignment: of(0) });
  expect(group.beat(join('b'))).toMatchObject({ epoch: 2, assignment: of(0) });
  expect(group.beat({ memberId: 'a', epoch: 1 })).toMatchObject({ epoch: 2, assignment: null });
  expect(group.beat({ memberId: 'a', epoch: 1 })).toMatchObject({ epoch: 2 });
  expect(group.beat({ memberId: 'a', epoch: 7 }).error).toBe('FENCED_MEMBER_EPOCH');
});

/** Returns a group in which `size` members have just joined, for as many partitions. */
function formed(size: number, type: 'consumer' | 'share' = 'consumer'): ModernDriver {
  const driver = new ModernDriver({ t: size }, { type });
  for (let index = 0; index < size; index++) driver.beat(join(`m${index}`));
  return driver;
}

/** Lets all members follow their targets, and returns the partitions of each. */
function reconciled(driver: ModernDriver): (readonly number[])[] {
  const { stored } = driver.group;
  const members = [...stored.members.keys()];
  for (const memberId of [...members, ...members, ...members]) {
    const { epoch, assigned } = stored.current(memberId);
    driver.beat({ memberId, epoch, owned: assigned });
  }
  return members.map((memberId) => stored.current(memberId).assigned.get('t') ?? []);
}

test.each([
  ['consumer', 'the same'],
  ['consumer', 'a new'],
  ['share', 'the same'],
] as const)('large groups: joins of a %s group share one assignment by %s coordinator', (type, coordinator) => {
  const driver = formed(150, type);
  expect(reconciled(driver).filter((each) => each.length > 0)).toHaveLength(100);
  expect(driver.group.state).toBe('Reconciling');
  if (coordinator === 'a new') driver.failover(0);
  driver.pass(1000);
  expect(reconciled(driver).map((each) => each.length)).toEqual(new Array(150).fill(1));
  expect([driver.group.state, driver.group.stored.epoch]).toEqual(['Stable', 151]);
});

test('large groups: changes of subscriptions share one assignment, and a member gives up its old topic at once', () => {
  const driver = new ModernDriver({ t: 150, u: 150 });
  const members = Array.from({ length: 150 }, (_, index) => `m${index}`);
  for (const memberId of members) driver.beat(join(memberId));
  driver.pass(1000);
  reconciled(driver);
  const { stored } = driver.group;
  const written = driver.log.length;
  for (const memberId of members) {
    const response = driver.beat({ memberId, epoch: stored.current(memberId).epoch, topics: ['u'] });
    expect(response).toMatchObject({ assignment: NONE });
  }
  expect(driver.log.length - written).toBeLessThanOrEqual(5 * members.length);
  driver.pass(1000);
  expect(reconciled(driver).flat()).toEqual([]);
  expect(members.map((memberId) => stored.current(memberId).assigned.get('u')?.length)).toEqual(members.map(() => 1));
  expect(driver.group.state).toBe('Stable');
});

test('large groups: a later leave does not postpone the assignment', () => {
  const driver = formed(150);
  driver.pass(1000);
  driver.beat({ memberId: 'm0', epoch: -1 });
  driver.pass(900);
  driver.beat({ memberId: 'm1', epoch: -1 });
  expect(reconciled(driver).flat()).toHaveLength(148);
  driver.pass(100);
  expect(new Set(reconciled(driver).flat()).size).toBe(150);
});
