import { SHARE_RECORDS } from '@moldau/coordinators';
import { sized } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY, KEY, Queue } from '../support/model-queue.ts';

const ORDERED = { isOrderedByKey: true };
const FAR_MS = 1e12;

function send(queue: Queue, due: number | 'absent', key?: number): void {
  queue.log.push(due);
  queue.keys.push(key);
}

/** Accepts and stores records until none is left to deliver. */
function work(queue: Queue, onTaken: (offset: number) => void = () => undefined): number[] {
  const done: number[] = [];
  queue.store();
  for (let taken = queue.take(100); taken !== undefined; taken = queue.take(100)) {
    for (const offset of taken) onTaken(offset);
    for (const offset of taken) queue.finish(offset);
    if (taken.length > 0) queue.store();
    done.push(...taken);
  }
  return done;
}

/** Gives the queue so many runs that it begins to list waiting records. */
function fragment(queue: Queue): void {
  for (let count = 0; count < 110; count++) send(queue, 0);
  for (let taken = queue.take(500); taken !== undefined; taken = queue.take(500))
    for (const offset of taken) queue.finish(offset, 'release', FAR_MS + offset);
  queue.store();
}

const step = fc.record({
  kind: fc.constantFrom(
    ...(['send', 'send', 'take', 'take', 'take', 'take', 'take', 'accept', 'accept', 'accept', 'accept'] as const),
    ...(['retry', 'reject', 'pass', 'store', 'store', 'store', 'fail over', 'cancel', 'run', 'delete'] as const),
  ),
  number: fc.nat(1000),
  jobs: fc.array(
    fc.record({
      delay: fc.oneof(fc.constantFrom(0, 0, 0, 'absent' as const), fc.nat(300)),
      key: fc.option(fc.nat(4), { nil: undefined }),
    }),
    { maxLength: 8 },
  ),
});

test.each([true, false])(
  'jobs: exactly those run that are due, not cancelled, and first of their key (order: %s)',
  async (isOrderedByKey) => {
    let restoredLists = 0;
    const steps = fc.array(step, { maxLength: 200, size: 'max' });
    const property = fc.property(fc.integer({ min: 1, max: 6 }), fc.boolean(), steps, (batchSize, hasLists, drawn) => {
      const queue = new Queue(batchSize, { ...ORDERED, isOrderedByKey });
      if (hasLists) fragment(queue);
      const first = queue.log.length;
      let logStart = 0;
      /** The due times of the unfinished jobs, on the leader and in the stored state. */
      let [open, stored] = [new Map<number, number>(), new Map<number, number>()];
      let running: number[] = [];
      /** The times in the headers of all jobs. */
      const sent = new Map<number, number>();
      const isBehind = (offset: number, unfinished: number[]): boolean => {
        const key = isOrderedByKey ? queue.keys[offset] : undefined;
        return key !== undefined && unfinished.some((each) => each < offset && queue.keys[each] === key);
      };
      const mayStart = (offset: number): boolean => {
        const unfinished = [...stored.keys(), ...running].filter((each) => each >= logStart || running.includes(each));
        return (
          offset >= logStart &&
          !isBehind(offset, unfinished) &&
          !running.includes(offset) &&
          Number(open.get(offset)) <= queue.wallMs
        );
      };
      const take = (count: number): boolean => {
        const taken = queue.take(count);
        for (const offset of taken ?? []) {
          expect(mayStart(offset), `offset ${offset}`).toBe(true);
          running.push(offset);
        }
        return taken !== undefined;
      };
      const store = (): void => {
        queue.store();
        stored = new Map(open);
      };
      const finish = (index: number, type: 'accept' | 'reject' | 'release', dueMs = 0): void => {
        for (const offset of running.splice(index, 1)) {
          queue.finish(offset, type, dueMs);
          if (type === 'release') open.set(offset, dueMs);
          else open.delete(offset);
        }
      };
      const alter = (offset: number, action: 'cancel' | 'run'): void => {
        const outcome = queue.alter(offset, action);
        if (running.includes(offset)) expect(outcome).toBe('running');
        else if (!open.has(offset) || offset < logStart) expect(outcome).toBe('finished');
        else if (outcome === 'held') expect([action, isBehind(offset, [...stored.keys()])]).toEqual(['run', true]);
        else if (action === 'run') open.set(offset, 0);
        else open.delete(offset);
      };
      const takeAll = (): void => {
        store();
        while (take(100));
        expect([...open.keys()].filter(mayStart)).toEqual([]);
      };
      for (const { kind, number, jobs } of drawn) {
        const [index, offset] = [number % (running.length || 1), first + (number % (queue.log.length - first))];
        const actions = {
          send: () => {
            for (const { delay, key } of jobs) {
              const due = delay === 'absent' || delay === 0 ? delay : queue.wallMs + delay;
              if (due !== 'absent') for (const each of [open, stored, sent]) each.set(queue.log.length, due);
              send(queue, due, key);
            }
          },
          take: () => (number % 10 === 0 ? takeAll() : take(1 + (number % 4))),
          accept: () => finish(index, 'accept'),
          reject: () => finish(index, 'reject'),
          retry: () => finish(index, 'release', queue.wallMs + (number % 100)),
          pass: () => {
            queue.wallMs += number % 100;
          },
          store,
          'fail over': () => {
            restoredLists += Number(queue.stored.value.batches.some(({ waitingList }) => waitingList !== undefined));
            // Each replica has compacted the finished jobs up to an offset of its own.
            for (const [each, due] of sent) queue.log[each] = each < offset && !stored.has(each) ? 'absent' : due;
            queue.failOver();
            queue.leader.logStartsAt(logStart);
            [open, running] = [new Map(stored), []];
          },
          cancel: () => offset >= 0 && alter(offset, 'cancel'),
          run: () => offset >= 0 && alter(offset, 'run'),
          delete: () => {
            if (!hasLists) logStart = Math.min(logStart + (number % 5), queue.log.length);
            queue.leader.logStartsAt(logStart);
          },
        };
        actions[kind]();
      }
      queue.wallMs += 1000;
      for (takeAll(); running.length > 0; takeAll()) while (running.length > 0) finish(0, 'accept');
      expect([...open.keys()].filter((offset) => offset >= logStart)).toEqual([]);
    });
    await fc.assert(property, { numRuns: sized({ usual: 150, nightly: 1000 }) });
    expect(restoredLists).toBeGreaterThan(10);
  },
);

test('order by key: other keys go on between 30,000 jobs of a stuck key, also after a failover', () => {
  const queue = new Queue(500, ORDERED);
  send(queue, 5000, 0);
  for (let count = 1; count <= 30_000; count++) for (const key of [0, count]) send(queue, 0, key);
  expect(work(queue).length).toBe(30_000);
  expect(queue.leader.runs).toBeLessThan(1000);
  queue.failOver();
  expect(queue.open()).toBe(30_001);
  send(queue, 0, 7);
  expect(work(queue)).toEqual([60_001]);
  queue.wallMs = 5000;
  expect(queue.drain()).toEqual([0]);
  queue.store();
  expect(queue.drain()).toEqual([1]);
});

test('order by key: a partition looks 250,000 jobs ahead, and goes on when the order is turned off', () => {
  const queue = new Queue(1000, ORDERED);
  for (let count = 0; count < 252_000; count++) send(queue, count === 0 ? FAR_MS : 0, 0);
  expect(work(queue)).toEqual([]);
  expect([queue.leader.isFull, queue.leader.endOffset]).toEqual([true, 251_000]);
  queue.leader.rules = { ...queue.leader.rules, isOrderedByKey: false };
  expect([queue.leader.isFull, queue.take(3)]).toEqual([false, [1, 2, 3]]);
});

test('order by key: turning it on also orders the jobs that were read or have failed before', () => {
  const queue = new Queue(10);
  for (let count = 0; count < 4; count++) send(queue, 0, 0);
  expect(queue.take(2)).toEqual([0, 1]);
  queue.finish(1, 'release');
  queue.leader.rules = { ...queue.leader.rules, ...ORDERED };
  expect(work(queue)).toEqual([]);
  queue.finish(0);
  expect(work(queue, () => expect(queue.leader.locks).toBe(1))).toEqual([1, 2, 3]);
});

test('order by key: the late outcome of an attempt does not end the next attempt of the same member', () => {
  const queue = new Queue(10, ORDERED);
  for (let count = 0; count < 2; count++) send(queue, 0, 0);
  expect(queue.take(2)).toEqual([0]);
  queue.leader.tick({ ...queue.now, ms: FAR_MS });
  expect(queue.take(2)).toEqual([0]);
  const accept = (deliveryCount: number) =>
    queue.leader.acknowledge('m', [{ first: 0, end: 1, type: 'accept', deliveryCount }], queue.now).error;
  expect([accept(1), work(queue)]).toEqual(['INVALID_RECORD_STATE', []]);
  expect([accept(2), work(queue)]).toEqual([undefined, [1]]);
});

test('cancel: every second of 30,000 delayed jobs is cancelled in few runs, and stays so after a failover', () => {
  const queue = new Queue(500);
  for (let count = 0; count < 30_000; count++) send(queue, 5000 + count);
  work(queue);
  for (let offset = 0; offset < 30_000; offset += 2) queue.alter(offset, 'cancel');
  expect(queue.leader.runs).toBeLessThan(200);
  queue.store();
  queue.failOver();
  queue.wallMs = FAR_MS;
  expect(queue.open()).toBe(15_000);
  const done = queue.drain();
  expect([done.length, done.filter((offset) => offset % 2 === 0)]).toEqual([15_000, []]);
});

test('stored state: the sample of level 17 lists the records that wait', () => {
  const head = '0000 0000 00000007 00000001 0000000000000002 02';
  // Offsets 2 to 7, the state 6, no delivery, and a list of four bytes: two records from offset 2, and one from 6.
  const batch = '0000000000000002 0000000000000007 06 0000 04 04040402 00';
  const bytes = new Uint8Array(Buffer.from(`${head}${batch}00`.replaceAll(' ', ''), 'hex'));
  const { key } = SHARE_RECORDS.encode({ kind: 'snapshot', key: KEY, value: EMPTY });
  const value = SHARE_RECORDS.decode(key, bytes)?.value ?? EMPTY;
  expect(SHARE_RECORDS.encode({ kind: 'snapshot', key: KEY, value }).value).toEqual(bytes);
  const queue = new Queue(4);
  for (let count = 0; count < 8; count++) send(queue, 0);
  queue.stored.apply({ kind: 'snapshot', value });
  queue.failOver();
  expect(queue.drain()).toEqual([2, 3, 6]);
});

test('order by key: a deleted job does not run at a next leader whose log begins earlier', () => {
  const queue = new Queue(10, ORDERED);
  queue.log.push(0, 6000, 0, 5000);
  queue.keys.push(1, 2, 2, 3);
  expect(queue.take(10)).toEqual([0]);
  queue.leader.logStartsAt(2);
  expect([queue.drain(), queue.leader.totals.deleted]).toEqual([[2], 1]);
  queue.store();
  queue.failOver();
  queue.wallMs = 6000;
  expect(queue.drain()).toEqual([0, 3]);
});

test.each([
  ['a delayed record', [5000, 6000, 0, 5000, 0], true],
  ['a delayed record that the first leader lacks', [5000, 6000, 0, 5000, 0], false],
  ['a record without a delay', [0, 0, 0, 0, 0], false],
])('order by key: %s does not run after the record that has replaced it on one replica', (_, dues, wasRead) => {
  const queue = new Queue(10, { ...ORDERED, isCompacted: true });
  queue.log.push(...dues);
  queue.keys.push(1, 2, 2, 3, 2);
  if (wasRead) {
    expect(queue.drain()).toEqual([]);
    queue.store();
  }
  queue.log.splice(1, 2, 'absent', 'absent');
  queue.failOver();
  expect(queue.take(10)).toContain(4);
  queue.finish(4);
  queue.store();
  queue.log.splice(0, dues.length, ...dues);
  queue.failOver();
  queue.wallMs = 6000;
  expect(work(queue)).toEqual([0, 3]);
});

test('order by key: the gaps of a compacted topic do not use up the runs', () => {
  const queue = new Queue(30_000, { ...ORDERED, isCompacted: true });
  for (let key = 0; key < 30_000; key++) {
    send(queue, FAR_MS + key, key);
    send(queue, 'absent');
  }
  send(queue, 0, -1);
  expect(work(queue)).toEqual([60_000]);
  expect(queue.leader.runs).toBeLessThan(500);
});
