import { expect, test } from 'vitest';
import { benchOptions } from '../src/bench-options.ts';

test('bench options: defaults and all options', () => {
  expect(benchOptions([])).toEqual({ seconds: 10, data: '.', output: 'table', json: undefined });
  expect(benchOptions(['--seconds', '0.5', '--data', 'd', '-o', 'json', '--json', 'f'])).toEqual({
    seconds: 0.5,
    data: 'd',
    output: 'json',
    json: 'f',
  });
});

test.each([
  [['--seconds', 'x'], '--seconds must be a number greater than 0, not "x"'],
  [['-o', 'yaml'], '--output must be table or json, not "yaml"'],
  [['--data', ''], '--data must not be empty'],
  [['--bogus'], "Unknown option '--bogus'"],
])('bench options: %j is rejected', (argv, message) => {
  expect(() => benchOptions(argv)).toThrow(message);
});
