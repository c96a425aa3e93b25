import { describe, expect, test } from 'vitest';
import { json, type Stream, string, topic } from '../../src/index.ts';
import { driverOf, LEFT, OUT, output, play, RIGHT } from './scenario.ts';

type Input = Stream<string | null, string>;

describe('stateless steps', () => {
  test.each<[string, (input: Input) => Stream<string | null, string | null>, string]>([
    ['filter', (it) => it.filter((value, key) => value !== 'z' && key !== null), 'a=xy@1'],
    [
      'mapValues',
      (it) => it.mapValues((value, key) => (key === 'b' ? null : value.toUpperCase())),
      'a=XY@1 b=-@2 -=W@3',
    ],
    ['map', (it) => it.map((value, key) => [value, key]), 'xy=a@1 z=b@2 w=-@3'],
    ['selectKey', (it) => it.selectKey((value) => value), 'xy=xy@1 z=z@2 w=w@3'],
    ['flatMapValues', (it) => it.flatMapValues((value) => new Set(value.replace('w', ''))), 'a=x@1 a=y@1 b=z@2'],
    [
      'flatMap',
      (it) => it.flatMap((value, key) => value.split('').map((part) => [part, key])),
      'x=a@1 y=a@1 z=b@2 w=-@3',
    ],
    ['repartition', (it) => it.repartition(), 'a=xy@1 b=z@2 -=w@3'],
    ['merge', (it) => it.filter((value) => value > 'y').merge(it), 'a=xy@1 b=z@2 b=z@2 -=w@3'],
  ])('%s keeps order and timestamps', (_name, step, expected) => {
    const driver = driverOf((builder) => step(builder.stream(LEFT)).to(OUT));
    play(driver, 'a=xy@1 b=z@2 -=w@3');
    expect(output(driver)).toBe(expected);
  });

  test('a record takes the first branch that matches', () => {
    const seen: string[] = [];
    const driver = driverOf((builder) => {
      const branches = builder
        .stream(LEFT)
        .peek((value) => seen.push(value))
        .branch(
          (value) => value < 'b',
          (value) => value < 'c',
        );
      for (const [index, branch] of branches.entries()) branch.foreach((value) => seen.push(`${value}${index}`));
    });
    play(driver, 'k=a k=b k=c');
    expect(seen).toEqual(['a', 'a0', 'b', 'b1', 'c', 'c2']);
  });

  test('tombstones pass only on request, and records without a time never', () => {
    const driver = driverOf((builder) => {
      builder.stream(LEFT).to(OUT);
      builder.stream(RIGHT, { tombstones: true }).to(OUT);
    });
    play(driver, 'a=-@1 >b=-@2 c=x@-1');
    expect(output(driver)).toBe('b=-@2');
    expect(driver.dropped).toMatchObject({ 'no-value': 1, 'no-timestamp': 1 });
  });

  test('the extracted time and the headers pass through a repartition', () => {
    const input = topic('in', string(), json<{ at: number }>());
    const driver = driverOf((builder) =>
      builder
        .stream(input, { timestamp: ({ at }) => at })
        .repartition()
        .mapValues(() => 'x')
        .to(OUT),
    );
    const headers = [{ name: 'trace', value: Uint8Array.of(1) }];
    driver.pipe(input, [{ value: { at: 7 }, headers }, { value: { at: 1.5 } }]);
    expect(driver.read(OUT)).toMatchObject([{ timestamp: 7, headers }]);
    expect(driver.dropped['no-timestamp']).toBe(1);
  });

  test('the driver reports a loop that never ends', () => {
    const driver = driverOf((builder) => builder.stream(LEFT).to(LEFT));
    expect(() => play(driver, 'a=x')).toThrow('records still circle through topic left');
  });
});
