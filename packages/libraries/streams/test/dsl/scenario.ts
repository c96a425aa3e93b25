import { propertySeed } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import {
  type Builder,
  streams,
  string,
  TestDriver,
  type TestDriverOptions,
  type Topic,
  topic,
  type Windowed,
} from '../../src/index.ts';

export const LEFT = topic('left', string(), string());
export const RIGHT = topic('right', string(), string());
export const OUT = topic('out', string(), string());

/** Returns a driver with one partition, unless the options have more. */
export function driverOf(define: (builder: Builder) => unknown, options?: TestDriverOptions): TestDriver {
  const builder = streams();
  define(builder);
  return new TestDriver(builder.build(), { partitions: 1, ...options });
}

/** Pipes records that are written `key=value@timestamp`; `-` is null, and a leading `>` chooses the right topic. */
export function play(driver: TestDriver, script: string): void {
  for (const record of script.split(' ')) {
    const [, side, key, value, timestamp = '0'] = /^(>?)(.*)=([^@]*)(?:@(-?\d+))?$/.exec(record) ?? [];
    driver.pipe(side ? RIGHT : LEFT, {
      key: key === '-' ? null : key,
      value: value === '-' ? null : (value ?? ''),
      timestamp: Number(timestamp),
    });
  }
}

/** Returns the new output in the notation of `play`. */
export function output(driver: TestDriver, from: Topic<string, unknown> = OUT): string {
  return driver
    .read(from)
    .map(({ key, value, timestamp }) => `${key ?? '-'}=${String(value ?? '-')}@${timestamp}`)
    .join(' ');
}

/** Returns the table that the output amounts to. */
export function finalRows(driver: TestDriver): Record<string, string> {
  const last = new Map(driver.read(OUT).map(({ key, value }) => [String(key), value]));
  return Object.fromEntries([...last].flatMap(([key, value]) => (value === null ? [] : [[key, value]])));
}

export function named<V>(value: V, { key, startMs, endMs }: Windowed<string>): [string, V] {
  return [`${key}[${startMs},${endMs}]`, value];
}

export const pair = (left: string | null, right: string | null): string => `${left ?? '_'}${right ?? '_'}`;

export interface Event {
  readonly isRight: boolean;
  readonly key: string;
  /** Unique in its run. */
  readonly value: string;
  readonly timestamp: number;
  readonly restartsAfter: boolean;
}

/** Records whose time mostly advances, and sometimes jumps back. */
export const events: fc.Arbitrary<Event[]> = fc
  .array(
    fc.tuple(fc.boolean(), fc.constantFrom('a', 'ab', 'c'), fc.nat(6), fc.oneof(fc.constant(0), fc.nat(25)), fc.nat(5)),
    { maxLength: 40, size: 'max' },
  )
  .map((drawn) => {
    let nowMs = 0;
    return drawn.map(([isRight, key, step, delay, restart], index) => {
      nowMs += step;
      return { isRight, key, value: `${index};`, timestamp: Math.max(0, nowMs - delay), restartsAfter: restart === 0 };
    });
  });

export function feed(driver: TestDriver, all: readonly Event[], { hasRight = false } = {}): void {
  for (const event of all) {
    driver.pipe(hasRight && event.isRight ? RIGHT : LEFT, event);
    if (event.restartsAfter) driver.restart();
  }
}

export async function holds<T>(arbitrary: fc.Arbitrary<T>, check: (value: T) => void): Promise<void> {
  await fc.assert(fc.property(arbitrary, check), { seed: propertySeed(14), numRuns: 60 });
}
