import { expect, test } from 'vitest';
import { allowedSkips } from '../run-tests/allowed-skips.ts';
import { countClosingLine, countPart, countTests, verdict } from '../run-tests/tally.ts';

const file = (status: string, ...statuses: string[]): object => ({
  name: 'a.test.ts',
  status,
  message: status === 'failed' ? 'cannot load' : '',
  assertionResults: statuses.map((one) => ({
    status: one,
    fullName: `it ${one}`,
    ...(one === 'failed' && { failureMessages: ['expected 1 to be 2\n    at a.test.ts:3'] }),
  })),
});

test('tally: counts tests by their status, and lists failures with their messages', () => {
  const report = { testResults: [file('failed', 'passed', 'failed'), file('passed', 'passed')] };
  const failures = ['a.test.ts: it failed\nexpected 1 to be 2\n    at a.test.ts:3'];
  expect(countTests(report, 1)).toEqual({ passed: 2, failed: 1, failures, skips: [], files: report.testResults });
});

test('tally: a file that fails before its first test is a failure', () => {
  const report = { testResults: [file('failed'), file('passed', 'passed')] };
  expect(countTests(report, 1)).toMatchObject({ passed: 1, failed: 1, failures: ['a.test.ts: cannot load'] });
});

test('tally: a run that executed no test is a failure', () => {
  expect(countTests({ testResults: [] }, 0)).toMatchObject({ passed: 0, failed: 1 });
  expect(countTests({ testResults: [file('passed', 'skipped')] }, 0)).toMatchObject({ passed: 0, failed: 1 });
});

test('tally: a run without a report is a failure', () => {
  expect(countTests(undefined, 0)).toMatchObject({ passed: 0, failed: 1 });
});

test('tally: a non-zero exit code without a failed test is a failure', () => {
  const report = { testResults: [file('passed', 'passed')] };
  expect(countTests(report, 1)).toMatchObject({ passed: 1, failed: 1 });
  expect(countTests(report, 0)).toMatchObject({ passed: 1, failed: 0 });
});

test('tally: reads the result line of a program that counts by itself', () => {
  expect(countClosingLine('seed 1: passed\nFAILED seed 2: why\n12 passed, 1 failed\n', 1, 'sim')).toEqual({
    passed: 12,
    failed: 1,
    failures: ['seed 2: why'],
  });
});

test('tally: a missing result line or a contradicting exit code is a failure', () => {
  expect(countClosingLine('12 passed, 0 failed\nthen it crashed', 0, 'sim')).toMatchObject({ passed: 0, failed: 1 });
  expect(countClosingLine('12 passed, 0 failed\n', 1, 'sim')).toMatchObject({
    passed: 12,
    failed: 1,
    failures: ['sim ended with code 1'],
  });
});

test('tally: a part that throws is one failure with its reason', async () => {
  expect(await countPart('the checks', () => Promise.reject(new Error('spawn ENOMEM')))).toEqual({
    passed: 0,
    failed: 1,
    failures: [expect.stringContaining('the checks: Error: spawn ENOMEM')],
  });
  const tally = { passed: 5, failed: 0, failures: [] };
  expect(await countPart('the checks', () => Promise.resolve(tally))).toBe(tally);
});

test('tally: the last line counts skips, and with a list every skip that it lacks is a failure', () => {
  const skips = [
    { file: '/a.test.ts', test: 'one', note: 'no engine' },
    { file: '/a.test.ts', test: 'two', note: 'the download failed' },
    { file: '/b.test.ts', test: 'three', note: 'no engine' },
  ];
  const parts = [{ passed: 2, failed: 0, failures: [], skips }];
  expect(verdict(parts).lines.at(-1)).toBe('2 passed, 0 failed, 3 skipped');
  expect(verdict(parts).hasPassed).toBe(true);
  expect(verdict(parts, [{ file: 'a.test.ts', note: /^no engine/, reason: 'forbidden' }])).toEqual({
    hasPassed: false,
    lines: [
      'SKIPPED /a.test.ts: one (no engine)',
      expect.stringContaining('FAILED /a.test.ts: two (the download failed)'),
      expect.stringContaining('FAILED /b.test.ts: three'),
      '2 passed, 2 failed, 1 skipped',
    ],
  });
});

test.each([
  ['linux', []],
  ['darwin', ['needs Linux: it reads /proc']],
  ['win32', ['needs Linux: it reads /proc', 'needs POSIX: it sends SIGSTOP']],
])('tally: CI on %s may skip only what needs another system, and says why', (platform, allowed) => {
  const notes = ['needs Linux: it reads /proc', 'needs POSIX: it sends SIGSTOP', 'needs POSIX: '];
  const skips = notes.map((note) => ({ file: 'a.test.ts', test: 'one', note }));
  const { lines } = verdict([{ passed: 1, failed: 0, failures: [], skips }], allowedSkips(platform));
  expect(lines.slice(0, allowed.length)).toEqual(allowed.map((note) => `SKIPPED a.test.ts: one (${note})`));
  expect(lines.at(-1)).toBe(`1 passed, ${notes.length - allowed.length} failed, ${allowed.length} skipped`);
});
