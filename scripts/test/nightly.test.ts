import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { root } from '../check/check.ts';
import { parseNightly, runNightly } from '../run-tests/nightly.ts';
import { filesOfPart, HOSTED_PART_NAMES, NIGHTLY_PARTS } from '../run-tests/nightly-parts.ts';
import { RunRecord } from '../run-tests/run-record.ts';
import { verdict } from '../run-tests/tally.ts';
import { findTestFiles } from '../run-tests/test-files.ts';
import { isNightlyFile, NIGHTLY_FILES } from '../run-tests/tiers.ts';
import { MadeUpTree } from './made-up-tree.ts';

const FILES = findTestFiles(root);

test('nightly parts: each test file is in one part, or in all slices of one', () => {
  const slices = new Map(FILES.map((file): [string, string[]] => [file, []]));
  for (const part of NIGHTLY_PARTS) {
    const own = filesOfPart(part, FILES);
    expect(own.length > 0 || part.simulation !== undefined, part.name).toBe(true);
    for (const file of own) slices.get(file)?.push(part.slice ?? '1/1');
  }
  const isCovered = (found: readonly string[]): boolean =>
    found.length > 0 && found.every((slice, index) => slice === `${index + 1}/${found.length}`);
  expect([...slices].filter(([, found]) => !isCovered(found))).toEqual([]);
  expect(FILES).toContain('scripts/test/nightly.test.ts');
});

test('nightly parts: they have different names, and run the checks and each kind of simulation', () => {
  expect(new Set(NIGHTLY_PARTS.map(({ name }) => name)).size).toBe(NIGHTLY_PARTS.length);
  expect(NIGHTLY_PARTS.filter(({ hasChecks }) => hasChecks)).toHaveLength(1);
  const options = NIGHTLY_PARTS.map(({ simulation }) => simulation?.[0]);
  expect(options).toEqual(expect.arrayContaining(['--ci', '--all-planted', '--nightly', '--mixed']));
});

test('nightly parts: hosted runners get none that would fail there because all its tests are skipped', () => {
  const needsOldCgroups = (file: string): boolean => /\.kubernetes\.test|\/overload\.process/.test(file);
  const runnable = NIGHTLY_PARTS.filter((part) => part.simulation || !filesOfPart(part, FILES).every(needsOldCgroups));
  expect(HOSTED_PART_NAMES).toEqual(runnable.map(({ name }) => name));
});

test('nightly files: each pattern names a file, and nearly every folder keeps a test in CI', () => {
  const leftOut = FILES.filter(isNightlyFile);
  expect(NIGHTLY_FILES.filter((pattern) => !leftOut.some((file) => path.posix.matchesGlob(file, pattern)))).toEqual([]);
  const kept = FILES.filter((file) => file.includes('.process.') && !leftOut.includes(file)).map(path.posix.dirname);
  const without = new Set(leftOut.map(path.posix.dirname).filter((folder) => !kept.includes(folder)));
  // These need the whole machine for minutes, and root or emulators.
  expect([...without]).toEqual(['test-e2e/cluster/overload', 'test-e2e/kubernetes', 'test-e2e/platforms']);
});

test('nightly arguments: they select parts, or are left to Vitest', () => {
  expect(parseNightly([])).toEqual({ parts: NIGHTLY_PARTS, minutes: Infinity, onlyLists: false });
  expect(parseNightly(['--part', 'unit', '--minutes=40'])).toMatchObject({ parts: [{ name: 'unit' }], minutes: 40 });
  expect(parseNightly(['platforms.process', '-t', 'arm64'])).toBeUndefined();
  expect(() => parseNightly(['--part', 'spoon'])).toThrow('there is no part spoon');
  expect(() => parseNightly(['--part', 'unit', 'raft'])).toThrow('raft');
  for (const minutes of ['29', 'many']) expect(() => parseNightly(['--minutes', minutes])).toThrow('at least 30');
});

/** A machine with an empty record, and the parts a, b and c. */
function machine() {
  const tree = new MadeUpTree({});
  onTestFinished(() => tree[Symbol.dispose]());
  const record = new RunRecord(path.join(tree.root, 'runs'));
  const parts = [{ name: 'a' }, { name: 'b' }, { name: 'c' }];
  let nowMs = 0;
  const night = async (minutes: number, { failing = '', stopping = '', partMinutes = 20 } = {}) => {
    const ran: string[] = [];
    const tallies = await runNightly(
      { parts, minutes, onlyLists: false },
      {
        record,
        commit: 'abc',
        run: ({ name }) => {
          ran.push(name);
          nowMs += partMinutes * 60_000;
          return Promise.resolve([{ passed: 1, failed: name === failing ? 1 : 0, failures: [] }]);
        },
        hasPassed: (each) => verdict(each).hasPassed,
        isStopped: () => ran.includes(stopping),
        nowMs: () => nowMs,
        say: () => undefined,
      },
    );
    return { ran: ran.join(''), ...verdict(tallies) };
  };
  return { record, night };
}

test('nightly run: the stalest parts that fit come first, and a failed one waits for its turn', async () => {
  const { record, night } = machine();
  expect(await night(50)).toMatchObject({ ran: 'ab', hasPassed: true });
  expect(await night(50, { failing: 'a' })).toMatchObject({ ran: 'ca', hasPassed: false });
  expect(record.describe('a')).toBe(
    'passed at 1970-01-01T00:20Z on abc in 20.0 minutes; failed at 1970-01-01T01:20Z on abc in 20.0 minutes',
  );
  expect(await night(Infinity)).toMatchObject({ ran: 'bca' });
});

test('nightly run: a part that takes too long fails, and a stopped one is not recorded', async () => {
  const { record, night } = machine();
  expect((await night(30, { partMinutes: 31 })).lines[0]).toContain('FAILED the part a took 31 minutes');
  expect(await night(Infinity, { stopping: 'b' })).toMatchObject({ ran: 'b' });
  expect(record.describe('b')).toBe('never passed');
});
