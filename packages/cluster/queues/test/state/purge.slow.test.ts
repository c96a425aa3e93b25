import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { Queue } from '../support/model-queue.ts';

test.each([false, true])(
  'purge: exactly the waiting jobs below its end are cancelled (ordered: %s)',
  (isOrderedByKey) => {
    for (let seed = 0; seed < 60; seed++) {
      const random = new SimRandom(seed);
      const below = (end: number): number => random.uint32() % end;
      const queue = new Queue(1 + below(20), { isOrderedByKey });
      queue.leader.fates.keep(queue.leader, { windowMs: 1e9, wallMs: 0 });
      for (let offset = 0; offset < 400; offset++) {
        queue.log.push(below(2) * (2000 + below(1000)));
        queue.keys.push(below(200));
      }
      const [done, running] = [new Set<number>(), new Set<number>()];
      for (let step = below(150); step > 0; step--)
        for (const offset of queue.take(10) ?? []) {
          const choice = below(10);
          if (choice < 9) queue.finish(offset, choice < 5 ? 'accept' : 'release', 5000 + below(99));
          else running.add(offset);
          if (choice < 5) done.add(offset);
        }
      queue.store();
      if (below(2) === 0) {
        queue.failOver();
        running.clear();
      }
      const end = below(401);
      queue.purge(end);
      for (const offset of running) queue.finish(offset, 'release');
      queue.store();
      if (below(2) === 0) queue.failOver();
      queue.wallMs = 10_000;
      const ran: number[] = [];
      for (let taken = queue.drain(); taken.length > 0; taken = queue.drain()) {
        ran.push(...taken);
        queue.store();
      }
      const open = [...queue.log.keys()].filter((offset) => !done.has(offset));
      const isKept = (offset: number): boolean => offset >= end || running.has(offset);
      expect(
        ran.sort((left, right) => left - right),
        `seed ${seed}`,
      ).toEqual(open.filter(isKept));
      const cancelled = [...queue.log.keys()].filter((offset) => queue.leader.fates.of(offset) === 'cancelled');
      expect(cancelled, `seed ${seed}`).toEqual(open.filter((offset) => !isKept(offset)));
    }
  },
);

test('purge: a backlog of a billion ordered jobs is not read', () => {
  const queue = new Queue(10, { isOrderedByKey: true });
  queue.purge(1e9);
  queue.store();
  expect([queue.stored.value.startOffset, queue.recordsRead]).toEqual([1e9, 0]);
});
