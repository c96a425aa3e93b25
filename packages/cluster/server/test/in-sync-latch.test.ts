import { LogRing, Scheduler, SimLogger, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { InSyncLatch } from '../src/admin/in-sync-latch.ts';

function latched(): { latch: InSyncLatch; node: { isReady: boolean; ok: boolean; nowMs: number }; ring: LogRing } {
  const state = { isReady: false, ok: false, nowMs: 0 };
  const node = Object.assign(state, { inSync: () => [{ name: 'replicas', ok: state.ok, detail: 't/0 is behind' }] });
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

test('in-sync latch: it gives up with a warning, and the time of recovery does not count', () => {
  const { latch, node, ring } = latched();
  latch.check();
  Object.assign(node, { isReady: true, nowMs: 5000 });
  expect(latch.check().ok).toBe(false);
  node.nowMs = 5999;
  expect(latch.check().ok).toBe(false);
  node.nowMs = 6000;
  expect(latch.check()).toMatchObject({ ok: true, detail: expect.stringContaining('given up') });
  expect(ring.lines().join()).toContain('without being in sync');
});
