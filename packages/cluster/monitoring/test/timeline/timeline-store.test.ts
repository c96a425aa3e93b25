import { DiskError, type KeyValueStore } from '@moldau/base';
import { Timeline } from '@moldau/metadata';
import { LogRing, Scheduler, SimLogger, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { TimelineStore } from '../../src/timeline/timeline-store.ts';

const CLOCK = { nowMs: () => 1, wallMs: () => 1 };

test('timeline store: a damaged entry and a failed read lose only those events', async () => {
  const saved = new Map<string, Uint8Array | undefined>([['~timeline/event/damaged', Uint8Array.of(10, 99)]]);
  const store: KeyValueStore = {
    get: async (key) => saved.get(key),
    async write(changes) {
      for (const { key, value } of changes) saved.set(key, value);
    },
    async *entries() {
      for (const [key, value] of saved) if (value !== undefined) yield [key, value];
      throw new DiskError('EIO', '/metadata', 'a block is corrupt');
    },
    close: async () => undefined,
  };
  const logger = new SimLogger(new LogRing(new Scheduler(new SimRandom(1))), 'broker');
  const [before, after] = [new Timeline(CLOCK, 'before', () => 0), new Timeline(CLOCK, 'after', () => 0)];
  before.record({ kind: 'disk-failed', summary: 'failed', cause: 'EIO', nodeIds: [1] });
  await new TimelineStore(store, logger, before).save();
  const reopened = new TimelineStore(store, logger, after);
  await reopened.load();
  expect([...after.events([])]).toEqual([...before.events([])]);
  await reopened.save();
  expect(saved.get('~timeline/event/damaged')).toBeUndefined();
});
