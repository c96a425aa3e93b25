import { expect, test } from 'vitest';
import { Lease } from '../../src/partitions/lease.ts';

test('lease: it counts from the sending of the heartbeat, and late responses do not shorten it', () => {
  const lease = new Lease();
  expect(lease.over(0)).toBe(true);
  lease.renewed({ sentMs: 1000, sessionTimeoutMs: 4000, stallLimitMs: 2000, fenced: false });
  lease.renewed({ sentMs: 500, sessionTimeoutMs: 4000, stallLimitMs: 2000, fenced: false });
  expect(lease.over(4999)).toBe(false);
  expect(lease.over(5000)).toBe(true);
});

test('lease: the response to a heartbeat from before the unfencing does not fence the broker again', () => {
  const lease = new Lease();
  expect(lease.fenced).toBe(true);
  lease.setFenced(false, 100);
  lease.renewed({ sentMs: 90, sessionTimeoutMs: 4000, stallLimitMs: 2000, fenced: true });
  expect(lease.fenced).toBe(false);
  lease.renewed({ sentMs: 200, sessionTimeoutMs: 4000, stallLimitMs: 2000, fenced: true });
  expect(lease.fenced).toBe(true);
});

test.each([
  { sessionTimeoutMs: 4000, stallLimitMs: 2000, sureMs: 750 },
  { sessionTimeoutMs: 4000, stallLimitMs: 8000, sureMs: 2000 },
  { sessionTimeoutMs: 500, stallLimitMs: 2000, sureMs: 500 },
])(
  'lease: with $sessionTimeoutMs ms and a stall limit of $stallLimitMs ms, no change is missed for $sureMs ms',
  (of) => {
    const lease = new Lease();
    lease.renewed({ ...of, sentMs: 1000, fenced: false });
    expect(lease.mayMissChange(999 + of.sureMs)).toBe(false);
    expect(lease.mayMissChange(1000 + of.sureMs)).toBe(true);
  },
);

test('lease: a new registration starts fenced and without a lease', () => {
  const lease = new Lease();
  lease.setFenced(false, 0);
  lease.renewed({ sentMs: 0, sessionTimeoutMs: 4000, stallLimitMs: 2000, fenced: false });
  lease.reset();
  expect(lease.fenced).toBe(true);
  expect(lease.over(0)).toBe(true);
});
