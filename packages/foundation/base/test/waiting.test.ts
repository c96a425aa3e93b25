import { describe, expect, test } from 'vitest';
import { abortable, deferred, PureAbortController, sleep, type Timers, withTimeout } from '../src/index.ts';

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
    const waiting = abortable(deferred().promise, controller, ({ reason }) => new Error(String(reason)));
    controller.abort('closed');
    await expect(waiting).rejects.toThrow('closed');
  });

  test('a timeout rejects late work, and is cancelled by work in time', async () => {
    const timers = manualTimers();
    const limit = { timeoutMs: 5, late: () => new Error('late') };
    expect(await withTimeout(timers, Promise.resolve(1), limit)).toBe(1);
    expect(timers.pending.size).toBe(0);
    const waiting = withTimeout(timers, deferred().promise, limit);
    for (const run of timers.pending) run();
    await expect(waiting).rejects.toThrow('late');
  });
});
