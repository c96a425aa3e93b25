import { type ObjectStore, ObjectStoreError } from '@moldau/base';
import { Scheduler, SimProcess, SimRandom, SimTimers, simCrypto } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { Bucket } from '../../src/formats/bucket.ts';

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];

/** Deletes KEYS in a store that deletes this many keys in each request, and then asks to slow down. */
async function deleteThrottled(keysPerRequest: number) {
  const random = new SimRandom(1);
  const scheduler = new Scheduler(random.fork('scheduler'));
  const timers = new SimTimers(new SimProcess(scheduler, { name: 'broker' }).start(), random.fork('timers'));
  const requests: { keys: string; atMs: number }[] = [];
  const store = {
    async delete(keys: readonly string[]) {
      requests.push({ keys: keys.join(''), atMs: scheduler.nowMs });
      const undeleted = keys.slice(keysPerRequest);
      if (undeleted.length > 0) throw new ObjectStoreError('throttled', 'SlowDown', { undeleted });
    },
  } as ObjectStore;
  const bucket = new Bucket({ timers, random, crypto: simCrypto(timers) }, { store, secrets: [] });
  const [outcome] = await scheduler.settle(Promise.allSettled([bucket.delete(KEYS)]), { eventsMax: 1000 });
  return { requests, status: outcome.status };
}

test('bucket: a throttled deletion waits, and goes on with the keys that are left', async () => {
  const { requests, status } = await deleteThrottled(1);
  expect(status).toBe('fulfilled');
  expect(requests.map(({ keys }) => keys)).toEqual(['abcdef', 'bcdef', 'cdef', 'def', 'ef', 'f']);
  expect(requests[1]?.atMs).toBeGreaterThanOrEqual(500);
});

test('bucket: a deletion without progress fails after three attempts', async () => {
  const { requests, status } = await deleteThrottled(0);
  expect([status, requests.length]).toEqual(['rejected', 3]);
});
