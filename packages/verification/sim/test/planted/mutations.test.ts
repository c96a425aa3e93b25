import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import path from 'node:path';
import { expect, test } from 'vitest';
import { recordedSeeds } from '../../src/command/planted.ts';
import { runJob } from '../../src/command/run-job.ts';
import { mutate } from '../../src/planted/mutate.ts';
import { MUTATIONS } from '../../src/planted/mutations.ts';
import { PLANTED_CASES } from '../../src/planted/table.ts';
import { CATCHING_TESTS } from './catching-tests.ts';

const read = (file: string): string => readFileSync(path.join(import.meta.dirname, '../../../..', file), 'utf8');

test.each(Object.entries(MUTATIONS))(
  'mutations: each text of %s occurs once, and the result parses',
  (_, mutations) => {
    for (const file of new Set(mutations.map((each) => each.file))) {
      const mutated = mutations.filter((each) => each.file === file).reduce(mutate, read(file));
      expect(mutated).not.toBe(read(file));
      expect(() => stripTypeScriptTypes(mutated)).not.toThrow();
    }
  },
);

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
