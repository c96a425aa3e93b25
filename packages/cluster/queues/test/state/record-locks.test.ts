import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { SharePartition, type ShareRules } from '../../src/state/share-partition.ts';

const RULES: ShareRules = { lockMs: 30_000, deliveriesMax: 5, locksMax: 1, hasDeadLetters: false };
const ANN = { id: 'ann', blockedMsMax: 60_000 };
const BOB = { id: 'bob', blockedMsMax: 0 };
const at = (ms: number) => ({ ms, wallMs: 1_000_000 + ms });

/** Returns a partition with three records, of which Ann has the first. */
function running(): SharePartition {
  const state = new SharePartition(RULES, { startOffset: 0, batches: [] });
  state.read(0, [{ end: 3, due: 0 }]);
  state.acquire('old', { first: 0, end: 3, recordsMax: 1, claimant: ANN }, at(0));
  return state;
}

function successorOf(state: SharePartition, now = at(1_000), ledSinceMs = 600): SharePartition {
  const stored = present(state.changes(), 'the lock');
  const next = new SharePartition(RULES, stored);
  next.recordLocks.inherit(stored, now, ledSinceMs);
  return next;
}

function claim(state: SharePartition, claimant = ANN, offset = 0) {
  return state.recordLocks.claim({ memberId: 'new', claimant, offset, deliveryCount: 1 }, at(1_000));
}

test('claim: only the claimant takes over a lock, and its old stream has no say afterwards', () => {
  const state = running();
  expect([claim(state, BOB), claim(state)]).toEqual(['refused', 'granted']);
  state.releaseAll('old');
  expect(state.locks).toBe(1);
});

test.each(['accept', 'release', 'reject'] as const)('claim: it does not undo the outcome %s', (type) => {
  const state = running();
  state.acknowledge('old', [{ first: 0, end: 1, type }], at(0));
  expect([claim(state), state.locks]).toEqual(['ended', 0]);
});

test('claim: it gets an expired lock back, but not the next attempt', () => {
  const [free, taken] = [running(), running()];
  for (const state of [free, taken]) state.tick(at(90_000));
  taken.acquire('old', { first: 0, end: 3, recordsMax: 1, claimant: ANN }, at(90_000));
  expect([free.locks, claim(free), claim(taken)]).toEqual([0, 'granted', 'refused']);
});

test('claim: there are at most twice as many locks as the group allows', () => {
  const state = running();
  expect([claim(state, BOB, 1), claim(state, BOB, 2)]).toEqual(['granted', 'refused']);
});

test('stored lock: it costs a long job one write, and the next leader keeps the job until the lock ends', () => {
  const state = running();
  expect([100, 600, 5_000].map((ms) => state.recordLocks.store(at(ms), 500))).toEqual([false, true, false]);
  const [claimed, left] = [successorOf(state), successorOf(state)];
  expect([claim(claimed), claimed.locks]).toEqual(['granted', 1]);
  left.tick(at(89_999));
  expect([...left.unfinished(0)]).toMatchObject([{ kind: 'running', deliveryCount: 1 }]);
  left.tick(at(90_000));
  expect([...left.unfinished(0)]).toMatchObject([{ kind: 'waiting', deliveryCount: 0, dueMs: 0 }]);
});

test('stored lock: a leader whose clock is days behind keeps it only for the time that was left', () => {
  const state = running();
  state.recordLocks.store({ ms: 600, wallMs: 1_000_000_000 }, 500);
  const next = successorOf(state);
  next.tick(at(90_399));
  expect(next.locks).toBe(1);
  next.tick(at(90_400));
  expect(next.locks).toBe(0);
});

test('stored lock: a leader whose clock is days ahead keeps it for the time that was left', () => {
  const state = running();
  state.recordLocks.store(at(600), 500);
  const next = successorOf(state, { ms: 1_000, wallMs: 1_000_000_000 });
  next.tick(at(89_999));
  expect(next.locks).toBe(1);
  next.tick(at(90_000));
  expect(next.locks).toBe(0);
});

test.each([0, 1e9, -1e4])('stored lock: it ends under a new leader every 2 s, with clocks %d ms apart', (apartMs) => {
  let state = running();
  state.recordLocks.store(at(600), 500);
  state.recordLocks.store(at(30_000), 500);
  let leaders = 0;
  while (state.locks > 0 && leaders < 100) {
    leaders++;
    const wallMs = at(28_000).wallMs + leaders * (2_000 + apartMs);
    state = successorOf(state, { ms: 0, wallMs }, 0);
    const end = { ms: 2_000, wallMs: wallMs + 2_000 };
    state.recordLocks.store(end, 500);
    state.tick(end);
  }
  expect(leaders).toBe(30);
});

test('stored lock: it ends while nobody reads the queue, and does not return with the next leader', () => {
  const state = running();
  state.recordLocks.store(at(600), 500);
  const late = successorOf(state, at(90_000));
  expect([late.locks, successorOf(late, at(91_000), 91_000).locks]).toEqual([0, 0]);
});

test('broken stream: a silent member keeps its locks, until it returns without claiming them', () => {
  const state = running();
  state.recordLocks.disconnected('old', at(20_000));
  state.tick(at(50_000));
  expect(state.locks).toBe(1);
  state.recordLocks.reconnected('new', ANN, at(50_000));
  state.tick(at(52_000));
  expect(state.locks).toBe(0);
});

test('late outcome: a range does not end the next attempt of its second record', () => {
  const state = new SharePartition({ ...RULES, locksMax: 2 }, { startOffset: 0, batches: [] });
  const acquire = () => state.acquire('m', { first: 0, end: 2, recordsMax: 2, claimant: ANN }, at(0));
  state.read(0, [{ end: 2, due: 0 }]);
  acquire();
  state.acknowledge('m', [{ first: 1, end: 2, type: 'release' }], at(0));
  acquire();
  const { error } = state.acknowledge('m', [{ first: 0, end: 2, type: 'accept', deliveryCount: 1 }], at(0));
  expect([error, state.locks]).toEqual(['INVALID_RECORD_STATE', 2]);
});
