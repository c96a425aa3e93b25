import { describe, expect, test } from 'vitest';
import { abortable, LogThrottle, PureAbortController, sleep, type Timers, withTimeout } from '../src/index.ts';

/** Timers that run when the test says so. */
function manualTimers(): Pick<Timers, 'after'> & { readonly pending: Set<() => void> } {
  const pending = new Set<() => void>();
  const after: Timers['after'] = (_, run) => {
    pending.add(run);
    return { cancel: () => pending.delete(run) };
  };
  return { pending, after };
}

describe('waiting', () => {
  test('an abort controller keeps its first reason, and calls each listener once', () => {
    const controller = new PureAbortController<string>();
    const seen: unknown[] = [];
    controller.addEventListener('abort', () => seen.push(controller.reason));
    controller.abort('first');
    controller.abort('second');
    expect({ seen, reason: controller.reason }).toEqual({ seen: ['first'], reason: 'first' });
  });

  test('a sleep ends when its signal aborts, and leaves no timer', async () => {
    const [timers, controller] = [manualTimers(), new PureAbortController()];
    const sleeping = sleep(timers, 1000, controller);
    controller.abort();
    await sleeping;
    await sleep(timers, 1000, controller);
    expect(timers.pending.size).toBe(0);
  });

  test('an abortable promise rejects when its signal aborts', async () => {
    const controller = new PureAbortController<string>();
    const waiting = abortable(Promise.withResolvers().promise, controller, ({ reason }) => new Error(String(reason)));
    controller.abort('closed');
    await expect(waiting).rejects.toThrow('closed');
  });

  test('a timeout rejects late work, and is cancelled by work in time', async () => {
    const timers = manualTimers();
    const limit = { timeoutMs: 5, late: () => new Error('late') };
    expect(await withTimeout(timers, Promise.resolve(1), limit)).toBe(1);
    expect(timers.pending.size).toBe(0);
    const waiting = withTimeout(timers, Promise.withResolvers().promise, limit);
    for (const run of timers.pending) run();
    await expect(waiting).rejects.toThrow('late');
  });
});

test('log throttle: each kind gets one line in an interval, no event is uncounted, and no timer stays', () => {
  const timers = manualTimers();
  const throttle = new LogThrottle(timers);
  const lines: string[] = [];
  const note = (...events: string[]) => {
    for (const event of events) throttle.note(event.charAt(0), (count) => lines.push(`${event} x${count}`));
  };
  note('a1', 'a2', 'b1', 'a3');
  expect(lines.splice(0)).toEqual(['a1 x1', 'b1 x1']);
  for (const run of [...timers.pending]) run();
  note('a4', 'b2');
  expect(lines.splice(0)).toEqual(['a3 x2', 'b2 x1']);
  throttle.close();
  note('a5');
  expect([lines, timers.pending.size]).toEqual([['a4 x1', 'a5 x1'], 0]);
});
