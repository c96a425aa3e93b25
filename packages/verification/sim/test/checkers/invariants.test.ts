import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { INVARIANTS } from '../../src/checkers/index.ts';
import { PLANTED_CASES } from '../../src/planted/table.ts';

test('invariants: each is stated in a sentence of its own', () => {
  for (const { name, sentence } of INVARIANTS) expect(sentence, name).toMatch(/^[A-Z].* .*\.$/);
  expect(new Set(INVARIANTS.map(({ sentence }) => sentence)).size).toBe(INVARIANTS.length);
});

test('invariants: each one that a file states is in the list that seeds check', () => {
  const folder = path.join(import.meta.dirname, '../../src/checkers');
  const stated = globSync('*/*.ts', { cwd: folder }).filter((file) =>
    readFileSync(path.join(folder, file), 'utf8').includes('sentence:'),
  );
  expect(INVARIANTS.map(({ name }) => path.normalize(`${name}.ts`)).sort()).toEqual(stated.sort());
});

test('planted bugs: the expected check is an invariant or NodeFailure', () => {
  const names = [...INVARIANTS.map(({ name }) => name), 'error NodeFailure'];
  for (const { primary, alternative } of PLANTED_CASES) {
    expect(names).toContain(primary);
    if (alternative !== undefined) expect(names).toContain(alternative.invariant);
  }
});
