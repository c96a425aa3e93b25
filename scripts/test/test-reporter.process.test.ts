import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { root } from '../check/check.ts';
import { chosenLines, leftOutLine } from '../run-tests/left-out.ts';
import { countTests } from '../run-tests/tally.ts';
import { MadeUpTree } from './made-up-tree.ts';

function tallyOf(files: Record<string, string>, variables: Record<string, string> = {}) {
  using tree = new MadeUpTree(files);
  const report = path.join(tree.root, 'report.json');
  const options = [
    '--globals',
    `--reporter=${path.join(root, 'scripts/run-tests/test-reporter.ts')}`,
    `--outputFile=${report}`,
  ];
  const vitest = path.join(root, 'node_modules/vitest/vitest.mjs');
  const { status } = spawnSync(process.execPath, [vitest, 'run', ...options], {
    cwd: tree.root,
    env: { ...process.env, ...variables },
  });
  return countTests(JSON.parse(readFileSync(report, 'utf8')), status ?? 1);
}

test('test reporter: each failure has its reason, and each file its time', () => {
  const { passed, failures, skips, fileTimes } = tallyOf({
    'a.test.js':
      "test('good', () => {}); test('left', (t) => t.skip('why')); test('bad', () => { throw Error('in test'); });",
    'b.test.js': "describe('some', () => { beforeAll(() => { throw Error('in hook'); }); test('never', () => {}); });",
    'c.test.js': "throw Error('in file');",
    'd.test.js': "test('late', () => { Promise.reject(Error('in promise')); return new Promise(setImmediate); });",
  });
  expect(passed).toBe(2);
  // A file that cannot be loaded has no time.
  const timed = fileTimes?.filter(({ ms }) => ms > 0).map(({ file }) => file);
  expect(timed?.sort()).toEqual(['a.test.js', 'b.test.js', 'd.test.js']);
  expect(skips).toContainEqual(expect.objectContaining({ test: 'left', note: 'why' }));
  expect(failures.map((failure) => /Error: in (\w+)/.exec(failure)?.[1]).sort()).toEqual([
    'file',
    'hook',
    'promise',
    'test',
  ]);
});

test('test reporter: a failed comparison has the values that its message shortens', () => {
  const [got, wanted] = ['got', 'wanted'].map((word) => `${'long '.repeat(20)}${word}`);
  const { failures } = tallyOf({ 'a.test.js': `test('bad', () => expect(['${got}']).toEqual(['${wanted}']));` });
  expect(failures).toEqual([expect.stringContaining(`\n-   "${wanted}",\n+   "${got}",\n    at `)]);
});

const LONG_TESTS = {
  'a.test.js': `
    import { NIGHTLY, sampled, sized } from '${path.join(root, 'packages/verification/sim-host/src/test-tier.ts')}';
    test('long', NIGHTLY, () => {});
    describe('suite', NIGHTLY, () => describe('inner', () => test.each([1, 2])('long %i', () => {})));
    test.each(sampled([1, 2, 3, 4, 5, 6], 2))('seed %i', () => {});
    test.each(sampled([1, 2], 0, { isCostly: true }))('costly %i', () => {});
    test('large', () => void sized({ usual: 1, nightly: 2 }));
    test.skip('forgotten', () => {});`,
};

test('test reporter: what is left to the night is counted, and is no skip', () => {
  const variables = { TEST_TIER: 'e2e', TEST_CHOICE: 'abc', TEST_FURTHER_CASES: '{ "a.test.js": 1 }' };
  const { files = [], ...tally } = tallyOf(LONG_TESTS, variables);
  expect(tally).toMatchObject({ passed: 4, failures: [], skips: [{ test: 'forgotten' }] });
  expect(chosenLines(files)).toEqual([expect.stringMatching(/^CHOSEN .*a.test.js: [3-6]$/)]);
  expect(leftOutLine(files, 7)).toBe(
    'Left to the nightly tier: 3 tests, 5 cases of matrices, 7 whole files, and the full size of 1 files',
  );
});

test('test reporter: a nightly part runs the long tests, and its slice of each matrix', () => {
  expect(tallyOf(LONG_TESTS, { TEST_TIER: 'nightly', TEST_SLICE: '2/2' })).toMatchObject({ passed: 8, failures: [] });
});
