import { expect, test } from 'vitest';
import { parseDurationMs } from '../src/duration.ts';

test.for([
  ['0s', 0],
  ['500ms', 500],
  ['1.5h', 5_400_000],
  ['1h30m', 5_400_000],
  ['1m1ms', 60_001],
  ['1d1h1m1.5s', 90_061_500],
] as const)('duration: %s is %d ms', ([text, ms]) => {
  expect(parseDurationMs(text)).toBe(ms);
});

test('duration: other text is none', () => {
  for (const text of [
    '',
    '30',
    's',
    '-1s',
    '1 s',
    '1h 30m',
    '1h30',
    'x1h',
    '1,5h',
    '1M',
    '1s\n',
    `${'9'.repeat(400)}s`,
  ])
    expect(parseDurationMs(text), text).toBeUndefined();
});
