import { expect, test } from 'vitest';
import { Lease } from '../../src/partitions/lease.ts';

const USUAL = { committedOffset: 0, isSuspect: false };

test('lease: it counts from the sending of the heartbeat, and late responses do not shorten it', () => {
  const lease = new Lease();
  expect(lease.over(0)).toBe(true);
  lease.renewed({ sentMs: 1000, sessionTimeoutMs: 4000, ...USUAL, fenced: false });
  lease.renewed({ sentMs: 500, sessionTimeoutMs: 4000, ...USUAL, fenced: false });
  expect(lease.over(4999)).toBe(false);
  expect(lease.over(5000)).toBe(true);
});

test('lease: the response to a heartbeat from before the unfencing does not fence the broker again', () => {
  const lease = new Lease();
  expect(lease.fenced).toBe(true);
  lease.setFenced(false, 100);
  lease.renewed({ sentMs: 90, sessionTimeoutMs: 4000, ...USUAL, fenced: true });
  expect(lease.fenced).toBe(false);
  lease.renewed({ sentMs: 200, sessionTimeoutMs: 4000, ...USUAL, fenced: true });
  expect(lease.fenced).toBe(true);
});

test.each([
  { sessionTimeoutMs: 4000, sureMs: 750 },
  { sessionTimeoutMs: 500, sureMs: 500 },
])(
  'lease: with a session of $sessionTimeoutMs ms, no change is missed for $sureMs ms',
  ({ sessionTimeoutMs, sureMs }) => {
    const lease = new Lease();
    lease.renewed({ sentMs: 1000, sessionTimeoutMs, ...USUAL, fenced: false });
    expect(lease.mayMissChange(999 + sureMs)).toBe(false);
    expect(lease.mayMissChange(1000 + sureMs)).toBe(true);
  },
);

test('lease: a new registration starts fenced and without a lease', () => {
  const lease = new Lease();
  lease.setFenced(false, 0);
  lease.renewed({ sentMs: 0, sessionTimeoutMs: 4000, ...USUAL, fenced: false });
  lease.reset();
  expect(lease.fenced).toBe(true);
  expect(lease.over(0)).toBe(true);
});
