import { LogRing, Scheduler, SimLogger, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { InSyncLatch } from '../src/admin/in-sync-latch.ts';

function latched(): {
  latch: InSyncLatch;
  node: { isReady: boolean; ok: boolean; isLastResort: boolean; nowMs: number };
  ring: LogRing;
} {
  const state = { isReady: false, ok: false, isLastResort: false, nowMs: 0 };
  const node = Object.assign(state, {
    inSync: () => [{ name: 'replicas', ok: state.ok, isLastResort: state.isLastResort, detail: 't/0 is behind' }],
  });
  const ring = new LogRing(new Scheduler(new SimRandom(1)));
  const ports = { clock: { nowMs: () => node.nowMs, wallMs: () => 0 }, logger: new SimLogger(ring, 'node') };
  return { latch: new InSyncLatch(ports, node, 1000), node, ring };
}

test('in-sync latch: it opens when the ready node is in sync, and stays open', () => {
  const { latch, node } = latched();
  node.ok = true;
  expect(latch.check().ok, 'the metadata of the last run does not count').toBe(false);
  Object.assign(node, { isReady: true, ok: false });
  expect(latch.check()).toMatchObject({ ok: false, detail: 't/0 is behind' });
  node.ok = true;
  expect(latch.check().ok).toBe(true);
  node.ok = false;
  expect(latch.check().ok).toBe(true);
});

test('in-sync latch: the time-out logs one error and opens nothing, and the time of recovery does not count', () => {
  const { latch, node, ring } = latched();
  latch.check();
  Object.assign(node, { isReady: true, nowMs: 5000 });
  expect(latch.check().ok).toBe(false);
  node.nowMs = 5999;
  expect(latch.check().ok).toBe(false);
  expect(ring.lines()).toEqual([]);
  for (node.nowMs of [6000, 1e9])
    expect(latch.check()).toMatchObject({ ok: false, detail: expect.stringContaining('health.in.sync.timeout.ms') });
  expect(ring.lines()).toEqual([expect.stringContaining('still not in sync')]);
  node.ok = true;
  expect(latch.check().ok).toBe(true);
});

test('in-sync latch: the last resort is ready only while no other broker can be', () => {
  const { latch, node } = latched();
  Object.assign(node, { isReady: true, isLastResort: true });
  expect(latch.check().ok).toBe(true);
  node.isLastResort = false;
  expect(latch.check().ok).toBe(false);
});
