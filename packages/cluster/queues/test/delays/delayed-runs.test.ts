import { SHARE_RECORDS, type ShareStateValue } from '@moldau/coordinators';
import { propertySeed } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SharePartition } from '../../src/state/share-partition.ts';
import { EMPTY, KEY, Queue } from '../support/model-queue.ts';

const step = fc.record({
  kind: fc.constantFrom(
    ...(['send', 'send', 'take', 'take', 'take', 'take', 'accept', 'accept', 'accept', 'accept'] as const),
    ...(['retry', 'reject', 'pass', 'pass', 'store', 'store', 'fail over', 'step back'] as const),
  ),
  number: fc.nat(1000),
  delays: fc.array(fc.oneof(fc.constantFrom(0, 'absent' as const), fc.nat(300), fc.nat(300)), { maxLength: 8 }),
});

test('delayed runs: no record is early, lost, or delivered after its end was stored', async () => {
  let restored = 0;
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 6 }), fc.array(step, { maxLength: 200, size: 'max' }), (batchSize, steps) => {
      const queue = new Queue(batchSize);
      let held: number[] = [];
      let [ended, endedInStore] = [new Set<number>(), new Set<number>()];
      let [rejected, rejectedInStore] = [0, 0];
      const check = (offsets: readonly number[]): void => {
        const isWrong = (offset: number): boolean =>
          ended.has(offset) || held.includes(offset) || !(Number(queue.log[offset]) <= latestMs);
        expect(offsets.filter(isWrong)).toEqual([]);
      };
      let latestMs = queue.wallMs;
      for (const { kind, number, delays } of steps) {
        if (kind === 'send')
          queue.log.push(...delays.map((each) => (each === 'absent' || each === 0 ? each : queue.wallMs + each)));
        else if (kind === 'pass') queue.wallMs += number % 60;
        else if (kind === 'step back') queue.wallMs = Math.max(1, queue.wallMs - (number % 40));
        else if (kind === 'take') {
          const taken = queue.take(1 + (number % 4), number % 3 === 0) ?? [];
          check(taken);
          held.push(...taken);
        } else if (kind === 'store') {
          queue.store();
          [endedInStore, rejectedInStore] = [new Set(ended), rejected];
        } else if (kind === 'fail over') {
          queue.failOver();
          [held, ended, rejected] = [[], new Set(endedInStore), rejectedInStore];
          restored += queue.stored.value.batches.filter(({ state }) => state === 'delayed').length;
        } else {
          const [offset] = held.splice(number % Math.max(1, held.length), 1);
          if (offset === undefined) continue;
          queue.finish(offset, kind === 'retry' ? 'release' : kind, queue.wallMs + (number % 50));
          if (kind !== 'retry') ended.add(offset);
          if (kind === 'reject') rejected++;
        }
        latestMs = Math.max(latestMs, queue.wallMs);
        const known = queue.log.slice(0, queue.leader.endOffset).filter((due) => due !== 'absent').length;
        if (queue.open() !== known - ended.size - held.length) expect.unreachable('the counts differ');
      }
      expect(queue.leader.totals.givenUp).toBe(rejected);
      for (const offset of held.splice(0)) queue.finish(offset, 'release');
      latestMs = queue.wallMs = 1e6;
      const rest = queue.drain();
      check(rest);
      expect(rest.length + ended.size).toBe(queue.log.filter((due) => due !== 'absent').length);
      expect(queue.leader.startOffset).toBe(queue.log.length);
    }),
    { numRuns: 300, seed: propertySeed(28) },
  );
  // Otherwise the steps would not test what they are for.
  expect(restored).toBeGreaterThan(1000);
});

/** Returns a time of its own for each index. The prime scatters them over the log. */
function scattered(index: number, count: number): number {
  return 1e6 + ((index * 7919) % count);
}

test('delayed runs: 30,000 delayed records between due ones take few runs, also while they become due', () => {
  const count = 30_000;
  const queue = new Queue(100);
  for (let index = 0; index < count; index++) queue.log.push(scattered(index, count), 0);
  expect(queue.drain()).toHaveLength(count);
  expect(queue.leader.runs).toBeLessThan(100);
  queue.store();
  expect(queue.bytesWritten).toBeLessThan(5000);

  // The next leader delivers a new record without reading the delayed ones.
  queue.failOver();
  queue.log.push(0);
  expect([queue.drain(), queue.recordsRead]).toEqual([[2 * count], 1]);

  for (let part = 1; part <= 10; part++) {
    queue.wallMs = 1e6 + (part * count) / 10 - 1;
    const times = queue.drain().map((offset) => Number(queue.log[offset]));
    expect(new Set(times).size).toBe(count / 10);
    expect([Math.min(...times), Math.max(...times)]).toEqual([queue.wallMs - count / 10 + 1, queue.wallMs]);
    expect(queue.leader.runs).toBeLessThan(100);
    queue.store();
    if (part % 3 === 0) queue.failOver();
  }
  expect(queue.stored.value).toMatchObject({ startOffset: 2 * count + 1, batches: [] });
});

test('delayed runs: the next leader does not read what was done between a few delayed records', () => {
  const queue = new Queue(100);
  for (let offset = 0; offset < 20_000; offset++) queue.log.push(offset % 5000 === 0 ? 1e6 : 0);
  queue.drain();
  queue.store();
  queue.failOver();
  queue.wallMs = 1e6;
  expect(queue.drain()).toEqual([0, 5000, 10_000, 15_000]);
  expect(queue.recordsRead).toBeLessThan(1000);
});

test('delayed runs: sparse records are folded before they use up the runs', () => {
  const { leader, now } = new Queue(1);
  for (let first = 0; first < 15_000 * 500; first += 500) {
    leader.read(first, [{ end: first + 1, due: 1e6 + first }]);
    leader.read(first + 1, [{ end: first + 500, due: 'absent' }]);
  }
  expect(leader.runs).toBeLessThan(3000);
  expect(leader.next(now)).toBe(leader.endOffset);
});

test('delayed runs: deleted records are counted, and the others of their run stay', () => {
  const queue = new Queue(10);
  queue.log.push(5000, 0, 3000, 0, 4000, 0, 2000);
  queue.drain();
  queue.leader.logStartsAt(3);
  queue.store();
  queue.failOver();
  expect([queue.leader.totals.deleted, queue.leader.startOffset]).toEqual([2, 4]);
  queue.wallMs = 5000;
  expect(queue.drain()).toEqual([4, 6]);
});

test.each([1, 2, 3, 5])(
  'delayed runs: a leader whose replica has compacted done records does not revive them at the next, in batches of %i',
  (batchSize) => {
    const queue = new Queue(batchSize, { isOrderedByKey: true });
    // Record 1 is due, but waits behind record 0.
    queue.log.push(1e6, 0, 0, 0, 0, 1e6);
    queue.keys.push(1, 1, 2, 3, 4, 5);
    expect(queue.drain()).toEqual([2, 3, 4]);
    queue.store();

    for (const due of ['absent', 0] as const) {
      queue.log.fill(due, 2, 5);
      queue.failOver();
      expect(queue.drain()).toEqual([]);
      queue.store();
    }
    queue.wallMs = 1e6;
    expect(queue.drain()).toEqual([0, 5]);
    queue.store();
    expect(queue.drain()).toEqual([1]);
  },
);

test('delayed runs: a record is counted once when a read removes what lay between two restored runs', () => {
  const queue = new Queue(2);
  queue.log.push(0, 2000, 0, 2000, 0);
  const run = { state: 'delayed', deliveryCount: 0, dueMs: 2000, passedMs: 0, waitingCount: 1 } as const;
  const batches = [
    { ...run, first: 0, end: 2 },
    { ...run, first: 2, end: 3, dueMs: 1000, passedMs: undefined, waitingCount: 0 },
    { ...run, first: 3, end: 5 },
  ];
  queue.leader = new SharePartition(queue.leader.rules, { ...EMPTY, batches });
  expect([queue.drain(), queue.open()]).toEqual([[], 2]);
});

test('delayed runs: a record is counted once when a restored run joins the done run that is being read', () => {
  const queue = new Queue(4);
  for (const records of [
    [9000, 0, 0, 0],
    [2000, 0, 0, 0, 0, 3000, 0, 0, 0, 0],
  ]) {
    queue.log.push(...records);
    queue.drain();
    if (records.includes(3000)) expect(queue.alter(9, 'cancel')).toBe('changed');
    queue.store();
    queue.failOver();
  }
  queue.wallMs = 2000;
  expect([queue.drain(), queue.open()]).toEqual([[4], 1]);
  queue.store();
  queue.failOver();
  expect(queue.open()).toBe(1);
  queue.wallMs = 9000;
  expect(queue.drain()).toEqual([0]);
});

test('delayed runs: neither memory nor the stored state grows with the number of leaders', () => {
  const queue = new Queue(1);
  for (let round = 0; round < 300; round++) {
    queue.log.push(1e9 + round, 0);
    queue.drain();
    queue.store();
    queue.failOver();
  }
  expect(queue.leader.runs).toBeLessThan(5);
  expect(queue.stored.value.batches.length).toBeLessThan(5);
  expect(queue.open()).toBe(300);
  queue.wallMs = 2e9;
  expect(queue.drain()).toEqual(Array.from({ length: 300 }, (_, round) => 2 * round));
});

test('delayed runs: restored runs join when the retries between them are done', () => {
  const queue = new Queue(1);
  // With more runs, the retries would be folded too.
  for (let round = 0; round < 40; round++) queue.log.push(1e9 + round, 0);
  for (let taken = queue.take(1); taken !== undefined; taken = queue.take(1))
    for (const offset of taken) queue.finish(offset, 'release', 2000);
  queue.store();
  queue.failOver();
  expect(queue.leader.runs).toBe(80);
  queue.wallMs = 2000;
  expect(queue.drain()).toHaveLength(40);
  expect([queue.leader.runs, queue.open()]).toEqual([1, 40]);
});

test('delayed runs: the records that are deleted from a restored run with a list are counted exactly', () => {
  const queue = new Queue(1000);
  for (let offset = 0; offset < 1000; offset++) queue.log.push(5000 + offset);
  queue.drain();
  for (let offset = 1; offset < 800; offset += 2) queue.alter(offset, 'cancel');
  queue.store();
  queue.failOver();
  queue.leader.logStartsAt(700);
  expect([queue.leader.totals.deleted, queue.open()]).toEqual([350, 250]);
  queue.store();
  queue.failOver();
  queue.leader.logStartsAt(750);
  expect([queue.leader.totals.deleted, queue.open()]).toEqual([375, 225]);
});

test('delayed runs: the stored format of level 12 stays readable', () => {
  const sample =
    'AAAAAAAAAAcAAAABAAAAAAAAAAIDAAAAAAAAAAIAAAAAAAAACAUAAAMACAAAAAAAABOIAQj//////////wIIAAAAAAAAAAMAAAAAAAAACgAAAAAAAAAKAgABAQEIAAAAAAAAA4QDAAgAAAAAAAAAAwEIAAAAAAAAAAQCCAAAAAAAAAAB';
  const value: ShareStateValue = {
    ...EMPTY,
    sequence: 3,
    startOffset: 2,
    totals: { givenUp: 4, deleted: 1, expired: undefined },
    batches: [
      { first: 2, end: 9, state: 'delayed', deliveryCount: 0, dueMs: 5000, passedMs: -1, waitingCount: 3 },
      { first: 10, end: 11, state: 'acknowledged', deliveryCount: 1, dueMs: 0, passedMs: 900 },
    ],
  };
  const encoded = SHARE_RECORDS.encode({ kind: 'snapshot', key: KEY, value });
  expect(Buffer.from(encoded.value ?? []).toString('base64')).toBe(sample);
  expect(SHARE_RECORDS.decode(encoded.key, Buffer.from(sample, 'base64'))?.value).toEqual(value);
});
