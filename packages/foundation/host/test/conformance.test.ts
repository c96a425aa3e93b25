import {
  checksumSuite,
  clockSuite,
  compressionSuite,
  cryptoSuite,
  loggerSuite,
  randomSuite,
  type TimersWorld,
  timersSuite,
} from '@moldau/sim-host/suites';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  NodeRandom,
  NodeTimers,
  nativeChecksum,
  nodeCompression,
  nodeCrypto,
  pinoLogger,
  systemClock,
} from '../src/index.ts';

test('timers: a timer set late in a long turn does not fire early', async () => {
  const timers = new NodeTimers(systemClock);
  const turnMs = systemClock.nowMs();
  while (systemClock.nowMs() < turnMs + 10);
  const startMs = systemClock.nowMs();
  await new Promise<void>((resolve) => timers.after(12, resolve));
  expect(systemClock.nowMs() - startMs).toBeGreaterThanOrEqual(12);
});

test('timers: a timer of 100 days fires after 100 days', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const delayMs = 100 * 86_400_000;
  const run = vi.fn();
  new NodeTimers({ nowMs: () => Date.now(), wallMs: () => Date.now() }).after(delayMs, run);
  vi.advanceTimersByTime(delayMs - 1);
  expect(run).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(run).toHaveBeenCalledOnce();
});

checksumSuite('native checksum', nativeChecksum);
compressionSuite('Node compression', () => ({ compression: nodeCompression, run: (work) => work }));
cryptoSuite('Node crypto', () => ({ crypto: nodeCrypto, run: (work) => work }));
randomSuite('system random', () => new NodeRandom());

const timersWorld = (): Promise<TimersWorld> =>
  Promise.resolve({
    clock: systemClock,
    timers: new NodeTimers(systemClock),
    run: (body) => body(),
    end: () => Promise.resolve(),
  });
timersSuite('Node timers', timersWorld);
clockSuite('system clock', timersWorld);

loggerSuite('pino logger', () => {
  const lines: string[] = [];
  return {
    logger: pinoLogger({ level: 'debug', write: (line) => lines.push(line) }),
    events: () =>
      lines.map((line) => {
        const { level, event, time: _, ...fields } = JSON.parse(line);
        return { level, event, fields };
      }),
  };
});
