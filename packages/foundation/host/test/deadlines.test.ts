import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { dialDeadline } from '../src/grpc/dial-deadline.ts';
import { runningDeadline } from '../src/running-deadline.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

test.each([
  [0, 10_000],
  [30_000, 10_000],
  [58_000, 2_000],
])('running deadline: after a stall of %i ms, a process has %i ms left of 10 s', (stallMs, leftMs) => {
  const expire = vi.fn();
  const startMs = Date.now();
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  runningDeadline(10_000, expire);
  now.mockImplementation(() => Date.now() - startMs + stallMs);
  vi.runAllTimers();
  expect([expire.mock.calls.length, Date.now() - startMs]).toEqual([1, leftMs]);
});

test.each([
  [false, 5],
  [true, 20],
])('dial deadline: in a handshake: %s, it ends after %i s', (isInHandshake, seconds) => {
  const expire = vi.fn();
  const startMs = Date.now();
  dialDeadline(5_000, { isInHandshake: () => isInHandshake, expire });
  vi.runAllTimers();
  expect([expire.mock.calls.length, Math.round((Date.now() - startMs) / 1000)]).toEqual([1, seconds]);
});
