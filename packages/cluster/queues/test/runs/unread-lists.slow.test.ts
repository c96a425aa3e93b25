import { sized } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Queue } from '../support/model-queue.ts';

const LATER_MS = 5000;

function work(queue: Queue): number[] {
  const done: number[] = [];
  for (let before = -1; before < done.length; ) {
    before = done.length;
    queue.store();
    for (const offset of queue.drain()) done.push(offset);
  }
  return done;
}

test('cancel: reminders between jobs that no worker has read take few runs, and the jobs keep their order', () => {
  const length = sized({ usual: 3000, nightly: 100_000 });
  const queue = new Queue(1);
  for (let offset = 0; offset < length; offset++) queue.log.push(offset % 2 === 0 ? 0 : LATER_MS + offset);
  const offsets = [...queue.log.keys()];
  for (const offset of offsets.filter((each) => each % 2 === 1 && each % 20 !== 1)) queue.alter(offset, 'cancel');
  expect(queue.leader.runs).toBeLessThan(300);
  expect(queue.recordsRead).toBe((length / 20) * 9);
  queue.store();
  queue.failOver();
  expect(queue.open()).toBe((length / 20) * 11);
  expect(queue.leader.nextRestored(queue.now)).toBeUndefined();
  expect(work(queue)).toEqual(offsets.filter((each) => each % 2 === 0));
  queue.wallMs = LATER_MS + length;
  expect(work(queue)).toEqual(offsets.filter((each) => each % 20 === 1));
});

test('cancel: in a backlog, exactly the other jobs run, at their times and in the order of their keys', async () => {
  const length = 2200;
  const dues = fc.array(fc.constantFrom(0, 0, LATER_MS, 'absent' as const), { minLength: 7, maxLength: 13 });
  const steps = fc.array(fc.noBias(fc.tuple(fc.nat(39), fc.nat(length - 1))), { minLength: 600, maxLength: 600 });
  const sizes = fc.integer({ min: 1, max: 5 });
  const property = fc.property(sizes, fc.boolean(), dues, steps, (batchSize, isOrderedByKey, pattern, drawn) => {
    const queue = new Queue(batchSize, { isOrderedByKey });
    const open = new Map<number, number>();
    for (let offset = 0; offset < length; offset++) {
      const due = pattern[offset % pattern.length] ?? 0;
      queue.log.push(due);
      queue.keys.push(offset % (length / 2));
      if (due !== 'absent') open.set(offset, due);
    }
    const mayStart = (offset: number): boolean =>
      Number(open.get(offset)) <= queue.wallMs && !(isOrderedByKey && open.has(offset - length / 2));
    const ran = (offsets: readonly number[]): void =>
      expect(offsets.filter((offset) => !(mayStart(offset) && open.delete(offset)))).toEqual([]);
    for (const [kind, offset] of drawn) {
      if (kind === 0) {
        queue.store();
        queue.failOver();
      } else if (kind === 1) {
        if (queue.alter(offset, 'run') === 'changed') open.set(offset, 0);
      } else if (kind < 10) {
        queue.store();
        const taken = queue.take(2) ?? [];
        for (const each of taken) queue.finish(each);
        ran(taken);
      } else expect(queue.alter(offset, 'cancel')).toBe(open.delete(offset) ? 'changed' : 'finished');
    }
    ran(work(queue));
    expect([...open.keys()].filter(mayStart)).toEqual([]);
    queue.wallMs = LATER_MS;
    ran(work(queue));
    expect(open.size).toBe(0);
  });
  await fc.assert(property, { numRuns: sized({ usual: 4, nightly: 60 }), endOnFailure: true });
});
