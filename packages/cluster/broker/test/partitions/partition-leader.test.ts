import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FollowerPaces } from '../../src/partitions/follower-paces.ts';
import { type BrokerView, type LeaderStart, PartitionLeader } from '../../src/partitions/partition-leader.ts';

const LAG_MS = 1000;
const up = (epoch: number): BrokerView => ({ epoch, fenced: false, shuttingDown: false });
const BROKERS = new Map<number, BrokerView>([
  [1, up(11)],
  [2, up(12)],
  [3, up(13)],
]);
const registered = (id: number): BrokerView | undefined => BROKERS.get(id);

function leaderOf(start: Partial<LeaderStart> = {}): PartitionLeader {
  return new PartitionLeader({
    nodeId: 1,
    leaderEpoch: 5,
    partitionEpoch: 7,
    isr: [1, 2, 3],
    replicas: [1, 2, 3],
    epochStart: 100,
    highWatermark: 90,
    countedEnd: 100,
    isEnough: (isr) => isr.length >= 2,
    domainOf: (brokerId) => brokerId,
    demotionOf: () => 'none',
    paces: new FollowerPaces(() => 300),
    nowMs: 0,
    ...start,
  });
}

function report(leader: PartitionLeader, brokerId: number, countedEnd: number, nowMs = 0, source = {}): object {
  leader.attach(brokerId, { source, brokerEpoch: 10 + brokerId });
  leader.progress(brokerId, source, { countedEnd, nowMs });
  return source;
}

test('partition leader: the low watermark is the lowest start of all live replicas, once all have reported', () => {
  const leader = leaderOf();
  const [second, third] = [{}, {}];
  leader.attach(2, { source: second, brokerEpoch: 1 });
  leader.attach(3, { source: third, brokerEpoch: 1 });
  const all = () => true;
  leader.followerStarts(2, second, 7);
  expect(leader.lowWatermark(9, all)).toBeUndefined();
  expect(leader.lowWatermark(9, (id) => id !== 3)).toBe(7);
  leader.followerStarts(3, {}, 1);
  expect(leader.lowWatermark(9, all)).toBeUndefined();
  leader.followerStarts(3, third, 8);
  expect(leader.lowWatermark(9, all)).toBe(7);
  leader.attach(2, { source: {}, brokerEpoch: 2 });
  expect(leader.lowWatermark(9, all)).toBeUndefined();
  expect(leader.lowWatermark(9, () => false)).toBe(9);
});

test('partition leader: the high watermark waits for a report of every in-sync follower in this epoch', () => {
  const leader = leaderOf();
  expect(leader.advance()).toBe(false);
  report(leader, 2, 100);
  expect(leader.advance()).toBe(false);
  report(leader, 3, 95);
  expect(leader.advance()).toBe(true);
  expect(leader.highWatermark).toBe(95);
});

test('partition leader: the high watermark stands still while the ISR is below the minimum', () => {
  const leader = leaderOf({ isr: [1] });
  report(leader, 2, 100);
  expect(leader.advance()).toBe(false);
  leader.commit([1, 2], 8);
  expect(leader.advance()).toBe(true);
  expect(leader.highWatermark).toBe(100);
});

test('partition leader: a proposed member counts before the proposal is committed', () => {
  const leader = leaderOf({ isr: [1, 2] });
  const source = report(leader, 2, 100);
  leader.advance();
  report(leader, 3, 100);
  expect(leader.decide(registered, 0, LAG_MS)?.isr.map((member) => member.brokerId)).toEqual([1, 2, 3]);
  leader.setCountedEnd(120);
  leader.progress(2, source, { countedEnd: 120, nowMs: 0 });
  expect(leader.maximalIsr()).toEqual([1, 2, 3]);
  expect(leader.advance()).toBe(false);
});

test('partition leader: a member that should leave counts until the proposal is committed', () => {
  const leader = leaderOf();
  report(leader, 2, 100);
  leader.followerGone(3, 'dead');
  const proposal = leader.decide(registered, 0, LAG_MS);
  expect(proposal).toEqual({
    leaderEpoch: 5,
    partitionEpoch: 7,
    isr: [
      { brokerId: 1, brokerEpoch: 11 },
      { brokerId: 2, brokerEpoch: 12 },
    ],
  });
  expect(leader.advance()).toBe(false);
  leader.commit([1, 2], 8);
  expect(leader.proposal).toBeUndefined();
  expect(leader.advance()).toBe(true);
});

test('partition leader: only one proposal is open, and an unknown outcome keeps it open', () => {
  const leader = leaderOf();
  leader.followerGone(3, 'dead');
  expect(leader.decide(registered, 0, LAG_MS)).toBeDefined();
  leader.followerGone(2, 'dead');
  expect(leader.decide(registered, 0, LAG_MS)).toBeUndefined();
  for (const code of ['NOT_CONTROLLER', 'INVALID_UPDATE_VERSION', 'REQUEST_TIMED_OUT'] as const) {
    expect(leader.reject(code, 0)).toBe('again');
  }
  expect(leader.proposal).toBeDefined();
});

test('partition leader: a full leader proposes the ISR without itself, and counts all members until the commit', () => {
  const leader = leaderOf();
  report(leader, 2, 100);
  expect(leader.resign(registered, 0)).toBeUndefined();
  report(leader, 3, 100);
  expect(leader.resign(registered, 0)?.isr.map(({ brokerId }) => brokerId)).toEqual([2, 3]);
  expect(leader.maximalIsr()).toEqual([1, 2, 3]);
  expect(leader.resign(registered, 0)).toBeUndefined();
  expect(leader.reject('INVALID_REQUEST', 0)).toBe('withdrawn');
  expect(leader.resign(registered, 1)).toBeUndefined();
  expect(leader.resign(registered, 600)).toBeDefined();
});

test('partition leader: a full leader stays when the other members are too few', () => {
  const leader = leaderOf({ isr: [1, 2] });
  report(leader, 2, 100);
  expect(leader.resign(registered, 0)).toBeUndefined();
});

test('partition leader: an ineligible member closes the proposal, and the next one waits', () => {
  const leader = leaderOf({ isr: [1, 2] });
  report(leader, 3, 100);
  expect(leader.decide(registered, 0, LAG_MS)).toBeDefined();
  expect(leader.reject('INELIGIBLE_REPLICA', 0)).toBe('withdrawn');
  expect(leader.maximalIsr()).toEqual([1, 2]);
  expect(leader.decide(registered, 1, LAG_MS)).toBeUndefined();
  expect(leader.decide(registered, 600, LAG_MS)).toBeDefined();
});

test.each<[string, number, BrokerView | undefined, boolean]>([
  ['with the epoch start and the high watermark', 100, up(13), true],
  ['below the epoch start', 99, up(13), false],
  ['fenced', 100, { ...up(13), fenced: true }, false],
  ['shutting down', 100, { ...up(13), shuttingDown: true }, false],
  ['restarted since it reported', 100, up(14), false],
  ['unregistered', 100, undefined, false],
])('partition leader: a follower may join the ISR, %s', (_name, countedEnd, view, joins) => {
  const leader = leaderOf({ isr: [1, 2] });
  report(leader, 3, countedEnd);
  const proposal = leader.decide((id) => (id === 3 ? view : registered(id)), 0, LAG_MS);
  expect(proposal !== undefined).toBe(joins);
});

test('partition leader: a follower below the high watermark does not join the ISR', () => {
  const leader = leaderOf({ isr: [1, 2], epochStart: 100, countedEnd: 150 });
  report(leader, 2, 150);
  leader.advance();
  report(leader, 3, 149);
  expect(leader.decide(registered, 0, LAG_MS)).toBeUndefined();
});

test('partition leader: a follower below the epoch start does not join, even above the known high watermark', () => {
  const leader = leaderOf({ isr: [1, 2] });
  report(leader, 3, 95);
  expect(leader.decide(registered, 0, LAG_MS)?.isr.map((member) => member.brokerId)).toBeUndefined();
});

test('partition leader: reports of earlier subscriptions do not count', () => {
  const leader = leaderOf({ isr: [1, 2] });
  const early = report(leader, 3, 100);
  const next = {};
  leader.attach(3, { source: next, brokerEpoch: 13 });
  expect(leader.countedEndOf(3)).toBeUndefined();
  leader.progress(3, early, { countedEnd: 100, nowMs: 0 });
  expect(leader.countedEndOf(3)).toBeUndefined();
  expect(leader.decide(registered, 0, LAG_MS)).toBeUndefined();
});

test('partition leader: a lagging follower leaves the ISR; one with all records stays', () => {
  const leader = leaderOf();
  report(leader, 2, 100);
  report(leader, 3, 98);
  leader.tick(5000, 0);
  const proposal = leader.decide(registered, 5000, LAG_MS);
  expect(proposal?.isr.map((member) => member.brokerId)).toEqual([1, 2]);
});

test('partition leader: a follower without a subscription leaves after the lag time, even with all records', () => {
  const leader = leaderOf();
  report(leader, 2, 100);
  const source = report(leader, 3, 100);
  leader.tick(5000, 0);
  leader.detach(3, source);
  expect(leader.decide(registered, 5000, LAG_MS)).toBeUndefined();
  leader.tick(5900, 0);
  expect(leader.decide(registered, 5900, LAG_MS)).toBeUndefined();
  leader.tick(6100, 0);
  expect(leader.decide(registered, 6100, LAG_MS)?.isr.map((member) => member.brokerId)).toEqual([1, 2]);
});

test('partition leader: a follower that is always one report behind counts as caught up', () => {
  const leader = leaderOf();
  const second = report(leader, 2, 100);
  const third = report(leader, 3, 100);
  for (let round = 1; round <= 20; round++) {
    leader.setCountedEnd(100 + round * 10);
    leader.progress(2, second, { countedEnd: 100 + round * 10 - 10, nowMs: round * 200 });
    leader.progress(3, third, { countedEnd: 100 + round * 10, nowMs: round * 200 });
    expect(leader.decide(registered, round * 200, LAG_MS)).toBeUndefined();
  }
});

test('partition leader: a lagging follower does not join again before it has caught up', () => {
  const leader = leaderOf({ isr: [1, 2], replicas: [1, 2], epochStart: 90, countedEnd: 90 });
  const source = report(leader, 2, 90);
  leader.advance();
  leader.setCountedEnd(100);
  expect(leader.decide(registered, 0, LAG_MS)).toBeUndefined();
  leader.tick(1500, 0);
  expect(leader.decide(registered, 1500, LAG_MS)?.isr.map((member) => member.brokerId)).toEqual([1]);
  leader.commit([1], 8);
  // Only the leader is in the ISR, which is below the minimum. So the follower is at the high watermark although it
  // lags.
  expect([leader.hasMinIsr, leader.highWatermark]).toEqual([false, 90]);
  expect(leader.decide(registered, 1510, LAG_MS)).toBeUndefined();
  leader.progress(2, source, { countedEnd: 95, nowMs: 1600 });
  expect(leader.decide(registered, 1600, LAG_MS)).toBeUndefined();
  leader.setCountedEnd(110);
  leader.progress(2, source, { countedEnd: 100, nowMs: 1700 });
  expect(leader.decide(registered, 1700, LAG_MS)?.isr.map((member) => member.brokerId)).toEqual([1, 2]);
});

test('partition leader: a follower joins the ISR of a new leader when it has reached the epoch start', () => {
  const leader = leaderOf({ isr: [1, 2] });
  leader.setCountedEnd(200);
  const source = report(leader, 3, 99, 10);
  expect(leader.decide(registered, 10, LAG_MS)).toBeUndefined();
  leader.progress(3, source, { countedEnd: 100, nowMs: 20 });
  expect(leader.decide(registered, 20, LAG_MS)?.isr.map((member) => member.brokerId)).toEqual([1, 2, 3]);
});

test('partition leader: a follower that was caught up while no records came stays when it is one report behind', () => {
  const leader = leaderOf();
  const second = report(leader, 2, 100);
  report(leader, 3, 100);
  expect(leader.isAtRest).toBe(true);
  leader.setCountedEnd(120);
  expect(leader.decide(registered, 10_000, LAG_MS)).toBeUndefined();
  expect(leader.isAtRest).toBe(false);
  leader.progress(2, second, { countedEnd: 110, nowMs: 10_100 });
  expect(leader.decide(registered, 10_100, LAG_MS)).toBeUndefined();
});

test('partition leader: a stall of the leader does not count as lag', () => {
  const leader = leaderOf();
  report(leader, 2, 99);
  report(leader, 3, 99);
  leader.tick(2500, 2000);
  expect(leader.decide(registered, 2500, LAG_MS)).toBeUndefined();
});

test('partition leader: it is at rest unless a member lacks something or a follower waits to join', () => {
  const leader = leaderOf({ isr: [1, 2] });
  const isAtRest = (): boolean => leader.decide(() => undefined, 0, LAG_MS) === undefined && leader.isAtRest;
  expect(isAtRest()).toBe(false);
  const second = report(leader, 2, 100);
  expect(isAtRest()).toBe(true);
  const third = report(leader, 3, 100);
  expect(isAtRest()).toBe(false);
  leader.detach(3, third);
  expect(isAtRest()).toBe(true);
  leader.detach(2, second);
  expect(isAtRest()).toBe(false);
});

test('partition leader: an older partition epoch changes nothing', () => {
  const leader = leaderOf();
  leader.commit([1, 2], 9);
  leader.commit([1, 2, 3], 8);
  expect(leader.isr).toEqual([1, 2]);
  expect(leader.partitionEpoch).toBe(9);
});

test('partition leader: `isrStreamDown` holds while an in-sync follower has no subscription', () => {
  const leader = leaderOf({ isr: [1, 2] });
  expect(leader.isrStreamDown()).toBe(true);
  const source = report(leader, 2, 100);
  expect(leader.isrStreamDown()).toBe(false);
  leader.detach(2, {});
  expect(leader.isrStreamDown()).toBe(false);
  leader.detach(2, source);
  expect(leader.isrStreamDown()).toBe(true);
});

/**
 * The model knows the complete state of one leader epoch, including the sets that the controller may have committed.
 * Every possible ISR must have everything below the high watermark on the disks of its members.
 */
type Step =
  | { readonly kind: 'append' | 'tick' | 'answer' | 'lose' | 'reject' }
  | { readonly kind: 'report' | 'restart' | 'gone'; readonly brokerId: number; readonly part: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constantFrom('append', 'tick', 'answer', 'lose', 'reject') }) },
  {
    weight: 8,
    arbitrary: fc.record({
      kind: fc.constantFrom('report', 'report', 'report', 'restart', 'gone'),
      brokerId: fc.constantFrom(2, 3),
      part: fc.constantFrom(0.5, 1, 1),
    }),
  },
);

function violates(steps: readonly Step[]): string | undefined {
  const leader = leaderOf({ epochStart: 10, highWatermark: 5, countedEnd: 10 });
  const durable = new Map<number, number>([
    [2, 6],
    [3, 6],
  ]);
  const sources = new Map<number, object>();
  let committed: readonly number[] = [1, 2, 3];
  let partitionEpoch = 7;
  let end = 10;
  let now = 0;
  let proposed: readonly number[] | undefined;
  for (const each of steps) {
    now += 100;
    if (each.kind === 'append') {
      end += 10;
      leader.setCountedEnd(end);
    } else if (each.kind === 'tick') {
      leader.tick(now, 0);
      leader.removeSlow(registered, [], now);
    } else if (each.kind === 'reject') {
      if (proposed !== undefined) leader.reject('INELIGIBLE_REPLICA', now);
      proposed = undefined;
    } else if (each.kind === 'answer' || each.kind === 'lose') {
      // The controller commits the proposal. Its response may be lost; then only the metadata shows the commit later.
      if (proposed !== undefined) {
        committed = proposed;
        partitionEpoch++;
        proposed = undefined;
      }
      if (each.kind === 'answer') leader.commit(committed, partitionEpoch);
    } else if ('brokerId' in each) {
      const { brokerId } = each;
      const source = sources.get(brokerId);
      if (each.kind === 'report') {
        const counted = Math.floor((durable.get(brokerId) ?? 0) + each.part * (end - (durable.get(brokerId) ?? 0)));
        durable.set(brokerId, counted);
        if (source !== undefined) leader.progress(brokerId, source, { countedEnd: counted, nowMs: now });
      } else if (each.kind === 'restart') {
        // A new subscription. An in-sync member keeps its records; the disk of another one may be empty.
        if (!committed.includes(brokerId) && proposed?.includes(brokerId) !== true) durable.set(brokerId, 0);
        const fresh = {};
        sources.set(brokerId, fresh);
        leader.attach(brokerId, { source: fresh, brokerEpoch: 10 + brokerId });
      } else {
        if (source !== undefined) leader.detach(brokerId, source);
        sources.delete(brokerId);
        leader.followerGone(brokerId, 'dead');
      }
    }
    leader.advance();
    const fresh = leader.decide(registered, now, LAG_MS) ?? leader.proposal;
    if (fresh !== undefined && fresh.partitionEpoch === partitionEpoch) proposed = fresh.isr.map((m) => m.brokerId);
    for (const isr of proposed === undefined ? [committed] : [committed, proposed]) {
      for (const id of isr) {
        const has = id === 1 ? end : (durable.get(id) ?? 0);
        if (has < leader.highWatermark) return `broker ${id} of ISR ${isr} has ${has}, HW ${leader.highWatermark}`;
      }
    }
  }
  return undefined;
}

test('partition leader property: every possible ISR holds everything below the high watermark', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
      expect(violates(steps)).toBeUndefined();
    }),
    { numRuns: 2000 },
  );
});

test('partition leader: consumers may read from members of the committed ISR that have the offset', () => {
  const leader = leaderOf({ isr: [1, 2, 3], replicas: [1, 2, 3, 4] });
  const source = report(leader, 2, 100);
  const readable = (offset: number): number[] => leader.readableFollowers(offset).map(({ brokerId }) => brokerId);
  // The follower has not reported its log start offset yet.
  expect(readable(50)).toEqual([]);
  leader.followerStarts(2, source, 0);
  // The other followers have no subscription, or have not reported.
  expect(readable(50)).toEqual([2]);
  leader.attach(3, { source: {}, brokerEpoch: 13 });
  expect(readable(50)).toEqual([2]);
  const third = report(leader, 3, 80);
  leader.followerStarts(3, third, 0);
  expect([readable(80), readable(81), readable(100), readable(101)]).toEqual([[2, 3], [2], [2], []]);
  // Broker 4 is not in the ISR.
  leader.followerStarts(4, report(leader, 4, 100), 0);
  expect(readable(50)).toEqual([2, 3]);
  leader.followerStarts(2, source, 60);
  expect([readable(59), readable(60)]).toEqual([[3], [2, 3]]);
  leader.followerStarts(2, {}, 90);
  expect(readable(60)).toEqual([2, 3]);
  leader.detach(3, third);
  expect(readable(60)).toEqual([2]);
  leader.commit([1, 3], 8);
  expect(readable(60)).toEqual([]);
});
