import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { root } from '../check.ts';
import { countTests } from '../tally.ts';
import { MadeUpTree } from './made-up-tree.ts';

function tallyOf(files: Record<string, string>) {
  using tree = new MadeUpTree(files);
  const report = path.join(tree.root, 'report.json');
  const options = ['--globals', `--reporter=${path.join(root, 'scripts/test-reporter.ts')}`, `--outputFile=${report}`];
  const vitest = path.join(root, 'node_modules/vitest/vitest.mjs');
  const { status } = spawnSync(process.execPath, [vitest, 'run', ...options], { cwd: tree.root });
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
