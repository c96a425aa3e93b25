import { expect, test } from 'vitest';
import { connectionsOptions } from '../src/connections/connections-options.ts';

test('connections options: defaults and all options', () => {
  expect(connectionsOptions([])).toEqual({ idle: 5000, active: 500, rate: 1000, seconds: 10, data: '.' });
  const said = ['--idle', '0', '--active', '7', '--rate', '9', '--seconds', '3', '--data', 'd'];
  expect(connectionsOptions(said)).toEqual({ idle: 0, active: 7, rate: 9, seconds: 3, data: 'd' });
});

test.each([
  [['--idle=-1'], '--idle is a whole number of at least 0, not "-1"'],
  [['--active', '0'], '--active is a whole number of at least 1, not "0"'],
  [['--idle', '30000'], '--idle and --active together must be at most 20000, not 30500'],
  [['--data', ''], '--data must not be empty'],
  [['--bogus'], "Unknown option '--bogus'"],
])('connections options: %j is rejected', (argv, message) => {
  expect(() => connectionsOptions(argv)).toThrow(message);
});
