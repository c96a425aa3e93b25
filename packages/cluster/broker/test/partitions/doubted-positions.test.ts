import type { Clock } from '@moldau/base';
import { expect, test } from 'vitest';
import { DoubtedPositions } from '../../src/partitions/doubted-positions.ts';
import { Lease } from '../../src/partitions/lease.ts';

const REPLICATED = { hasOtherReplicas: true };

/** A broker whose heartbeats are answered after a second. A client has claimed position `a` at 5,000 ms. */
function behindSlowLink() {
  const state = { nowMs: 5000, appliedOffset: 7 };
  const lease = new Lease();
  const positions = new DoubtedPositions({ nowMs: () => state.nowMs } as Clock, lease, () => state.appliedOffset);
  const answer = (sentMs: number, committedOffset = 7): void => {
    state.nowMs = sentMs + 1000;
    lease.renewed({ sentMs, committedOffset, sessionTimeoutMs: 4000, fenced: false, isSuspect: false });
  };
  answer(4000);
  expect(positions.mayBeOfSuccessor('a', REPLICATED)).toBe(true);
  return { state, positions, answer };
}

test('doubted positions: only the response to a later heartbeat rules a successor out, and only for this position', () => {
  const { positions, answer } = behindSlowLink();
  answer(4900);
  expect(positions.mayBeOfSuccessor('a', REPLICATED)).toBe(true);
  answer(5100);
  expect(positions.mayBeOfSuccessor('a', REPLICATED)).toBe(false);
  expect(positions.mayBeOfSuccessor('b', REPLICATED)).toBe(true);
});

test('doubted positions: the metadata must be as new as that response', () => {
  const { state, positions, answer } = behindSlowLink();
  answer(5100, 8);
  expect(positions.mayBeOfSuccessor('a', REPLICATED)).toBe(true);
  state.appliedOffset = 8;
  expect(positions.mayBeOfSuccessor('a', REPLICATED)).toBe(false);
});

test.each([
  { isSuspect: false, hasOtherReplicas: true, isDoubted: false },
  { isSuspect: true, hasOtherReplicas: false, isDoubted: false },
  { isSuspect: true, hasOtherReplicas: true, isDoubted: true },
])('doubted positions: just after a response, %j', ({ isSuspect, hasOtherReplicas, isDoubted }) => {
  const lease = new Lease();
  lease.renewed({ sentMs: 0, committedOffset: 0, sessionTimeoutMs: 4000, fenced: false, isSuspect });
  const positions = new DoubtedPositions({ nowMs: () => 10 } as Clock, lease, () => 0);
  expect(positions.mayBeOfSuccessor('a', { hasOtherReplicas })).toBe(isDoubted);
});

test('doubted positions: an old verdict does not hold', () => {
  const { positions, answer } = behindSlowLink();
  answer(34_000);
  expect(positions.mayBeOfSuccessor('a', REPLICATED)).toBe(true);
  answer(35_100);
  expect(positions.mayBeOfSuccessor('a', REPLICATED)).toBe(false);
});
