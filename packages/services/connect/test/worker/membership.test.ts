import { type Logger, present } from '@moldau/base';
import { type Client, type CustomAssignor, json, MoldauError } from '@moldau/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Membership } from '../../src/cluster/membership.ts';

const SESSION_MS = 2000;

/** Starts a member with one task. A real cluster does not run on fake timers, so the client is a stand-in. */
function watched(latencyMs: () => number, memberId = 'me') {
  vi.useFakeTimers();
  const ending = new AbortController();
  onTestFinished(() => {
    ending.abort();
    vi.useRealTimers();
  });
  const rejoin = vi.fn();
  const consumer = vi.fn((_: { assignors: CustomAssignor[] }) => ({ rejoin }));
  const describeGroup = async (_: string, { timeoutMs }: { timeoutMs: number }) => {
    const tookMs = latencyMs();
    await new Promise((resolve) => setTimeout(resolve, Math.min(tookMs, timeoutMs)));
    if (tookMs > timeoutMs) throw new MoldauError('TIMED_OUT', 'no answer');
    return { members: [{ memberId }] };
  };
  const membership = new Membership({
    client: { consumer, admin: () => ({ describeGroup }) } as unknown as Client,
    logger: { info: vi.fn(), warn: vi.fn() } as unknown as Logger,
    groupId: 'workers',
    topic: 'configs',
    sessionTimeoutMs: SESSION_MS,
    worker: 'worker',
    address: 'worker',
    tasks: () => ['task'],
    started: () => ['task'],
    onChange: vi.fn(),
  });
  const userData = json().encode({ tasks: ['task'], moving: [], workers: ['worker'], leader: 'worker' });
  const assignor = present(consumer.mock.lastCall?.[0].assignors[0], 'the assignor');
  assignor.onAssignment?.({ userData, partitions: [], memberId: 'me', isLeader: true, generation: 1 });
  const tasksAfter = async (delayMs: number): Promise<number> => {
    await vi.advanceTimersByTimeAsync(delayMs);
    return membership.assigned.size;
  };
  return { tasksAfter, rejoin, watching: membership.watch(ending.signal) };
}

test.each([10, 450, 1500])('membership: a worker keeps its tasks while each answer takes %i ms', async (latencyMs) => {
  expect(await watched(() => latencyMs).tasksAfter(10 * SESSION_MS)).toBe(1);
});

test('membership: a worker keeps its tasks if one request is never answered', async () => {
  const latencies = [Infinity];
  expect(await watched(() => latencies.pop() ?? 10).tasksAfter(10 * SESSION_MS)).toBe(1);
});

test('membership: a worker that is cut off stops one session after it sent the last answered request', async () => {
  const latencies = [300];
  const { tasksAfter, rejoin } = watched(() => latencies.pop() ?? Infinity);
  expect([await tasksAfter(SESSION_MS / 5 + SESSION_MS - 1), await tasksAfter(1)]).toEqual([1, 0]);
  expect(rejoin).not.toHaveBeenCalled();
  latencies.push(10);
  await tasksAfter(SESSION_MS);
  expect(rejoin).toHaveBeenCalledOnce();
});

test('membership: answers that do not list the worker confirm nothing', async () => {
  expect(await watched(() => 10, 'other').tasksAfter(SESSION_MS)).toBe(0);
});

test('membership: an unexpected error ends the watch', async () => {
  const { tasksAfter, watching } = watched(() => {
    throw new TypeError('a bug');
  });
  await Promise.all([expect(watching).rejects.toThrow('a bug'), tasksAfter(SESSION_MS)]);
});
