import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { expect, onTestFinished, test } from 'vitest';
import { recordedSeeds } from '../../src/command/planted.ts';
import { runJob } from '../../src/command/run-job.ts';
import { mutate } from '../../src/planted/mutate.ts';
import { MUTATIONS, type Mutation } from '../../src/planted/mutations.ts';
import { PLANTED_CASES } from '../../src/planted/table.ts';
import { CATCHING_TESTS } from './catching-tests.ts';

const PACKAGES = path.join(import.meta.dirname, '../../../..');
const BIOME = path.join(PACKAGES, '../node_modules/@biomejs/biome/bin/biome');

const read = (file: string): string => readFileSync(path.join(PACKAGES, file), 'utf8');

function mutatedFiles(mutations: readonly Mutation[]): { file: string; source: string }[] {
  return [...new Set(mutations.map((each) => each.file))].map((file) => ({
    file,
    source: mutations.filter((each) => each.file === file).reduce(mutate, read(file)),
  }));
}

test.each(Object.entries(MUTATIONS))(
  'mutations: each text of %s occurs once, and the result parses',
  (_, mutations) => {
    for (const { file, source } of mutatedFiles(mutations)) {
      expect(source).not.toBe(read(file));
      expect(() => stripTypeScriptTypes(source)).not.toThrow();
    }
  },
);

// Such a mutation ends the node with a ReferenceError, and so does not plant its bug.
test('mutations: none uses a variable that the source does not declare', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-mutations-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [bug, mutations] of Object.entries(MUTATIONS))
    for (const { file, source } of mutatedFiles(mutations))
      writeFileSync(path.join(folder, `${bug}.${path.basename(file)}`), source);
  const args = [BIOME, 'lint', '--only=correctness/noUndeclaredVariables', '--error-on-warnings', '.'];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
});

test('mutations: a space matches a line break, and the lines keep their numbers', () => {
  expect(mutate('f(a,\n  b);\ng();', { file: 'f.ts', find: 'f(a, b)', replace: '$&' })).toBe('$&\n;\ng();');
});

test.each(['', 'a.b a.b', 'a-b'])(
  'mutations: the source "%s" is rejected, because it lacks or repeats the text',
  (source) => {
    expect(() => mutate(source, { file: 'f.ts', find: 'a.b', replace: '' })).toThrow('exactly once');
  },
);

test('mutations: a seed or a test is named for each bug', () => {
  const named = new Set([...PLANTED_CASES, ...CATCHING_TESTS].map(({ bug }) => bug));
  expect(named).toEqual(new Set(Object.keys(MUTATIONS)));
  const plantedAtNight = [...recordedSeeds().keys(), ...CATCHING_TESTS].map(({ bug }) => bug);
  expect(new Set(plantedAtNight)).toEqual(named);
});

test.each(CATCHING_TESTS)('mutations: the test that catches $bug exists in $file', ({ file, name }) => {
  expect(read(file)).toContain(name);
});

test('mutations: a job with a bug does not run in a process without it', async () => {
  await expect(runJob({ seed: 1, only: undefined, planted: 'truncate-to-hw' })).rejects.toThrow('the bug of its job');
});
