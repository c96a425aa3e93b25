import { expect, test } from 'vitest';
import { startTiming, timeLines } from '../run-tests/times.ts';

test('times: lists the parts in their order, and the projects and files with the slowest first', () => {
  const parts = [
    { name: 'the checks', ms: 1_240, busy: 0.996 },
    { name: 'the tests', ms: 61_000, busy: 0.5 },
  ];
  const files = [
    { file: 'a.test.ts', project: 'unit', ms: 300 },
    { file: 'b.test.ts', project: 'process', ms: 20_000 },
    { file: 'c.test.ts', project: 'process', ms: 60_000 },
  ];
  expect(timeLines(parts, files)).toEqual([
    'Time of each part:',
    '     1.2 s  the checks (processors 100 % busy)',
    '    61.0 s  the tests (processors 50 % busy)',
    'Time of each project, summed over files that may run side by side:',
    '    80.0 s  process (2 files)',
    '     0.3 s  unit (1 file)',
    'The slowest files:',
    '    60.0 s  c.test.ts (process)',
    '    20.0 s  b.test.ts (process)',
    '     0.3 s  a.test.ts (unit)',
  ]);
});

test('times: lists only the twenty slowest files, and sums all', () => {
  const files = Array.from({ length: 30 }, (_, index) => ({ file: `${index}`, project: 'unit', ms: index * 1000 }));
  const lines = timeLines([], files);
  expect(lines[1]).toBe('   435.0 s  unit (30 files)');
  expect(lines.slice(3)).toHaveLength(20);
  expect(lines.at(-1)).toBe('    10.0 s  10 (unit)');
});

test('times: a part that computes keeps the processors busy', () => {
  const stop = startTiming('the tests');
  // The system counts in steps of 10 ms.
  for (const start = process.cpuUsage(); process.cpuUsage(start).user < 50_000; );
  const { ms, busy } = stop();
  expect(ms).toBeGreaterThan(0);
  expect(busy).toBeGreaterThan(0);
  expect(busy).toBeLessThanOrEqual(1);
});
