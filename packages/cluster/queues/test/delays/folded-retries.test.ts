import { present } from '@moldau/base';
import { decodeRecords, encodeRecords, SHARE_RECORDS, ShareState, type StateBatch } from '@moldau/coordinators';
import { sized } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SharePartition } from '../../src/state/share-partition.ts';
import { KEY, Queue } from '../support/model-queue.ts';

const HOUR_MS = 3_600_000;
const JUMP_MS = 8_000;
const retryMs = (offset: number): number => HOUR_MS + ((offset * 7919) % HOUR_MS);

/** Appends jobs and runs them. Every second one fails, and waits for one to two hours. */
function failHalf(queue: Queue, count: number): Queue {
  for (let index = 0; index < count; index++) queue.log.push(0);
  for (let taken = queue.take(100); taken !== undefined; taken = queue.take(100))
    for (const offset of taken.reverse())
      queue.finish(offset, offset % 2 === 0 ? 'release' : 'accept', retryMs(offset));
  queue.store();
  return queue;
}

function waitingOf(leader: SharePartition): number[][] {
  return Array.from(leader.unfinished(0), ({ first, deliveryCount, dueMs }) => [first, deliveryCount, dueMs]);
}

test('retries: many in backoff stop neither new jobs nor cancellations, and the next leader knows each', () => {
  const retries = sized({ usual: 12_000, nightly: 200_000 });
  const queue = failHalf(new Queue(100), 2 * retries);
  expect(queue.leader.runs).toBeLessThan(200 + retries / 64);
  expect(queue.leader.delayBytes / retries).toBeLessThan(40);
  expect(queue.bytesWritten / retries).toBeLessThan(8);
  queue.failOver();
  expect(waitingOf(queue.leader)).toEqual(Array.from({ length: retries }, (_, at) => [2 * at, 1, retryMs(2 * at)]));
  expect([queue.alter(5000, 'cancel'), queue.alter(6000, 'run')]).toEqual(['changed', 'changed']);
  queue.log.push(0);
  expect(queue.drain()).toEqual([6000, 2 * retries]);
  expect(queue.open()).toBe(retries - 2);
});

test('retries: the end of one among many is a small write, and a compacted log has the whole state', () => {
  const { retries, bytesMax } = sized({
    usual: { retries: 12_000, bytesMax: 2_500 },
    nightly: { retries: 200_000, bytesMax: 6_000 },
  });
  const queue = failHalf(new Queue(100), 2 * retries);
  let bytes = 0;
  for (let step = 1; step <= 1000; step++) {
    queue.alter(2 * ((step * 7919) % retries), 'cancel');
    queue.store();
    bytes += queue.bytesWritten;
    if (step % 250 > 0) continue;
    let replayed: ShareState | undefined;
    for (const { key, value } of queue.compacted.values()) {
      const record = present(SHARE_RECORDS.decode(key, value), 'a record');
      const change = { ...record, value: present(record.value ?? undefined, 'a value') };
      if (record.kind === 'snapshot') replayed = new ShareState(change.value);
      else replayed?.apply(change);
    }
    const next = new SharePartition(queue.leader.rules, present(replayed, 'a state').value);
    expect(waitingOf(next).join()).toBe(waitingOf(queue.leader).join());
  }
  expect(bytes / 1000).toBeLessThan(bytesMax);
});

test('retries: a state that was stored below level 18, with a batch for each retry, is folded when it is opened', () => {
  const batches = Array.from({ length: 10_000 }, (_, index): StateBatch[] => [
    { first: 2 * index, end: 2 * index + 1, state: 'available', deliveryCount: 1, dueMs: 5000 + index },
    { first: 2 * index + 1, end: 2 * index + 2, state: 'acknowledged', deliveryCount: 1, dueMs: 0 },
  ]).flat();
  const opened = new SharePartition(new Queue(1).leader.rules, { startOffset: 0, batches });
  expect(opened.isFull).toBe(false);
  expect(waitingOf(opened)).toHaveLength(10_000);
});

test('retries: a copy that drops the list of retries loses no job, and repeats no finished one', () => {
  const queue = failHalf(new Queue(100), 1000);
  const batches = queue.stored.value.batches.map((batch) => ({ ...batch, retryList: undefined }));
  queue.leader = new SharePartition(queue.leader.rules, { startOffset: 0, batches });
  queue.wallMs = 2 * HOUR_MS;
  expect(queue.drain().sort((a, b) => a - b)).toEqual(Array.from({ length: 500 }, (_, at) => 2 * at));
});

test('retries: a state of level 18 stays readable, also when it is cut, and a damaged list is refused', () => {
  const head = '0000 0000 00000007 00000001 000000000000000a 02';
  const batch = '000000000000000a 000000000000000e 06 0000 04 14040402 01 08 07 02d00f 0013 0628';
  const bytes = new Uint8Array(Buffer.from(`${head}${batch}00`.replaceAll(' ', ''), 'hex'));
  const { key } = SHARE_RECORDS.encode({ kind: 'snapshot', key: KEY, value: null });
  const value = present(SHARE_RECORDS.decode(key, bytes)?.value ?? undefined, 'a state');
  expect(SHARE_RECORDS.encode({ kind: 'snapshot', key: KEY, value }).value).toEqual(bytes);
  const sent = (change: object) => {
    const batches = value.batches.map((each) => ({ ...each, ...change }));
    const stored = decodeRecords(encodeRecords({ startOffset: batches[0]?.first ?? 0, batches }));
    return stored && waitingOf(new SharePartition(new Queue(1).leader.rules, stored)).join(' ');
  };
  expect([{}, { first: 11 }, { end: 14 }, { first: 12, end: 14 }].map(sent)).toEqual([
    '10,1,1000 11,0,990 14,3,1010',
    '11,0,990 14,3,1010',
    '10,1,1000 11,0,990',
    '',
  ]);
  for (const list of [[2, 2], [1, 2, 2, 2, 2, 2], [2, 1, 2, 2, 2, 2], Array(8).fill(2)])
    expect(sent({ retryList: Uint8Array.from(list) })).toBeUndefined();
});

test('retries: among delays, keys, cancellations, failovers and jumps of the clock each runs at its time, with its attempt', async () => {
  const length = 1500;
  const dues = fc.array(fc.constantFrom(0, 0, 0, 1500, 9000, 'absent' as const), { minLength: 7, maxLength: 13 });
  const steps = fc.array(fc.noBias(fc.tuple(fc.nat(19), fc.nat(length - 1))), { minLength: 300, maxLength: 300 });
  let restoredLists = 0;
  const property = fc.property(fc.boolean(), dues, steps, (isOrderedByKey, pattern, drawn) => {
    const queue = new Queue(20, { isOrderedByKey });
    const open = new Map<number, { dueMs: number; attempts: number }>();
    for (let offset = 0; offset < length; offset++) {
      const due = pattern[offset % (pattern.length + 2)] ?? 0;
      queue.log.push(due);
      queue.keys.push(offset % 10 === 9 ? offset - 9 : offset);
      if (due !== 'absent') open.set(offset, { dueMs: due, attempts: 0 });
    }
    const mayStart = (offset: number): boolean =>
      Number(open.get(offset)?.dueMs) <= queue.wallMs && !(isOrderedByKey && offset % 10 === 9 && open.has(offset - 9));
    const work = (backoffMs: (offset: number) => number): boolean => {
      queue.store();
      const taken = queue.take(15);
      for (const offset of taken ?? []) {
        const [attempts, [job]] = [Number(open.get(offset)?.attempts) + 1, queue.leader.unfinished(offset)];
        expect([offset, mayStart(offset), job?.deliveryCount]).toEqual([offset, true, attempts]);
        const dueMs = queue.wallMs + backoffMs(offset);
        queue.finish(offset, dueMs > queue.wallMs ? 'release' : 'accept', dueMs);
        if (dueMs > queue.wallMs) open.set(offset, { dueMs, attempts });
        else open.delete(offset);
      }
      return taken !== undefined;
    };
    const jump = (byMs: number): void => {
      queue.leader.tick(queue.now);
      queue.wallMs += byMs;
      queue.leader.tick(queue.now);
      for (const job of open.values())
        if (byMs < 0 && job.attempts > 0 && job.dueMs > queue.wallMs)
          job.dueMs = Math.max(job.dueMs + byMs, queue.wallMs);
    };
    for (const [kind, offset] of drawn) {
      if (kind === 0) {
        queue.store();
        queue.failOver();
        restoredLists += Number(queue.stored.value.batches.some(({ retryList }) => retryList !== undefined));
      } else if (kind === 1 && offset % 2 === 0) jump(queue.wallMs > JUMP_MS ? -JUMP_MS : JUMP_MS);
      else if (kind === 1) queue.wallMs += offset % 300;
      else if (kind === 2) {
        if (queue.alter(offset, 'run') === 'changed') present(open.get(offset), 'the job').dueMs = 0;
      } else if (kind < 6) expect(queue.alter(offset, 'cancel')).toBe(open.delete(offset) ? 'changed' : 'finished');
      else work((each) => ((each + kind) % 3 === 0 ? 0 : 500 + ((each * offset) % 5000)));
    }
    for (const passMs of [0, 2000, HOUR_MS]) {
      queue.wallMs += passMs;
      while (work(() => 0));
      expect([...open.keys()].filter(mayStart)).toEqual([]);
    }
    expect([open.size, queue.leader.runs]).toEqual([0, 0]);
  });
  await fc.assert(property, { numRuns: sized({ usual: 4, nightly: 100 }), endOnFailure: true });
  expect(restoredLists).toBeGreaterThan(0);
});

test.for([
  { name: 'of one due time', dueMs: () => HOUR_MS, isRead: true },
  { name: 'of many due times', dueMs: retryMs, isRead: true },
  { name: 'that no worker has read', dueMs: retryMs, isRead: false },
])('cancel: scattered cancellations among jobs $name take few runs', ({ dueMs, isRead }) => {
  const length = sized({ usual: 20_000, nightly: 1_500_000 });
  const queue = new Queue(isRead ? 2000 : 1);
  for (let offset = 0; offset < length; offset++) queue.log.push(dueMs(offset));
  if (isRead) queue.drain();
  for (let offset = 49; offset < length; offset += 50) expect(queue.alter(offset, 'cancel')).toBe('changed');
  expect(queue.leader.runs).toBeLessThan(200 + length / 300);
  queue.store();
  queue.failOver();
  expect(queue.open()).toBe(length - length / 50);
});

test.each([2, 2_000])('retries: those of %i jobs move back with the clock, also for the next leader', (count) => {
  const queue = new Queue(100);
  queue.wallMs += 24 * HOUR_MS;
  queue.log.push(48 * HOUR_MS, ...Array.from({ length: count }, () => 0));
  for (let taken = queue.take(100); taken !== undefined; taken = queue.take(100))
    for (const offset of taken) queue.finish(offset, 'release', 24 * HOUR_MS + retryMs(offset));
  queue.leader.tick(queue.now);
  queue.store();
  queue.wallMs -= 24 * HOUR_MS;
  expect(queue.leader.tick(queue.now)).toBe(true);
  queue.store();
  queue.failOver();
  const retries = Array.from({ length: count }, (_, at) => [at + 1, 1, retryMs(at + 1)]);
  expect(waitingOf(queue.leader)).toEqual([[0, 0, 48 * HOUR_MS], ...retries]);
});

test.each([2, 2_000])(
  'retries: those of %i jobs keep their delays if only the next leader has the right time',
  (count) => {
    const queue = new Queue(100);
    queue.wallMs += 24 * HOUR_MS;
    queue.log.push(48 * HOUR_MS, ...Array.from({ length: count }, () => 0));
    for (let taken = queue.take(100); taken !== undefined; taken = queue.take(100))
      for (const offset of taken) queue.finish(offset, 'release', 24 * HOUR_MS + retryMs(offset));
    queue.store();
    queue.store();
    queue.wallMs -= 24 * HOUR_MS;
    const retries = Array.from({ length: count }, (_, at) => [at + 1, 1, retryMs(at + 1)]);
    for (const isMoved of [true, false]) {
      queue.failOver();
      expect(queue.leader.tick(queue.now)).toBe(isMoved);
      expect(waitingOf(queue.leader)).toEqual([[0, 0, 48 * HOUR_MS], ...retries]);
      queue.store();
    }
  },
);
