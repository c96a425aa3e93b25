import { describe, expect, test } from 'vitest';
import { keyValueStore, type Processor, string } from '../../src/index.ts';
import { driverOf, LEFT, OUT, output, pair, play, RIGHT } from './scenario.ts';

const PENDING = keyValueStore('pending', string(), string(), { isOrdered: true });

function batching(by: 'stream-time' | 'wall-clock') {
  const processor: Processor<string | null, string, string, string> = (context) => {
    const pending = context.store(PENDING);
    context.schedule(10, by, () => {
      for (const [key, value] of pending.entries()) {
        context.forward(key, value);
        pending.delete(key);
      }
    });
    return (value, key) => pending.put(key ?? '', (pending.get(key ?? '') ?? '') + value);
  };
  return driverOf(
    (builder) =>
      builder
        .stream(LEFT)
        .process(processor, { stores: [PENDING] })
        .to(OUT),
    { wallClockMs: 103 },
  );
}

describe('processors', () => {
  test('stream time punctuates at once, then at multiples, once for missed ones, and not again after a restart', () => {
    const driver = batching('stream-time');
    play(driver, 'k=a@3 k=b@9 j=c@10 k=d@45');
    driver.restart();
    play(driver, 'k=e@49 k=f@50');
    expect(output(driver)).toBe('k=a@3 j=c@10 k=b@10 k=d@45 k=ef@50');
  });

  test('the wall clock punctuates only when the test turns it', () => {
    const driver = batching('wall-clock');
    driver.pipe(
      LEFT,
      Array.from({ length: 700 }, (_, index) => ({ key: String(index), value: 'x' })),
    );
    driver.advanceWallClock(9);
    expect(driver.store('pending')).toHaveLength(700);
    driver.advanceWallClock(1);
    expect(driver.read(OUT).map(({ timestamp }) => timestamp)).toEqual(Array(700).fill(113));
    expect(driver.store('pending')).toEqual([]);
  });

  test('a cancelled schedule stops, and closing the task tells the processor', () => {
    const calls: unknown[] = [];
    {
      using driver = driverOf((builder) =>
        builder.stream(LEFT).process((context) => {
          const cancel = context.schedule(5, 'wall-clock', (nowMs) => calls.push(nowMs));
          context.onClose(() => calls.push('closed'));
          return cancel;
        }),
      );
      driver.advanceWallClock(7);
      play(driver, 'k=stop');
      driver.advanceWallClock(7);
    }
    expect(calls).toEqual([7, 'closed']);
  });

  test('two processors share a store, and forward with a time and headers of their own', () => {
    const headers = [{ name: 'h', value: null }];
    const driver = driverOf((builder) => {
      builder
        .stream(RIGHT)
        .process((context) => (value) => context.store(PENDING).put(value, value), { stores: [PENDING] });
      builder
        .stream(LEFT)
        .process(
          (context) => (value, key) => {
            for (const [found] of context.store(PENDING).entries({ start: 'b', end: 'c' })) {
              context.forward(key, pair(value, found), { timestamp: context.timestamp + 1, headers });
            }
          },
          { stores: [PENDING] },
        )
        .to(OUT);
    });
    play(driver, '>k=a >k=b >k=c k=x@4');
    expect(driver.read(OUT)).toMatchObject([{ value: 'xb', timestamp: 5, headers }]);
  });

  test.each<[string, Processor<string | null, string, string, string>]>([
    ["add it to the option 'stores'", (context) => () => context.store(PENDING)],
    ['is no timestamp', (context) => () => context.forward('k', 'v', { timestamp: -5 })],
    [
      'only for a record or in a punctuation',
      (context) => {
        context.forward('k', 'v');
        return () => undefined;
      },
    ],
  ])('misuse is rejected: %s', (advice, processor) => {
    expect(() =>
      play(
        driverOf((builder) => builder.stream(LEFT).process(processor)),
        'k=x',
      ),
    ).toThrow(advice);
  });
});
