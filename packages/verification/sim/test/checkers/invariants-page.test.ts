import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { INVARIANTS } from '../../src/checkers/index.ts';
import { PLANTED_CASES } from '../../src/planted/table.ts';

const PAGE = path.join(import.meta.dirname, '../../../../../docs/design/simulation.md');

test('simulation.md: the table lists exactly the invariants, with their sentences', () => {
  const rows = [...readFileSync(PAGE, 'utf8').matchAll(/^\| `(\w+\/.+)\.ts` \| (.+?) \|/gm)];
  const listed = rows.map(([, name, sentence]) => `${name}: ${sentence}`);
  expect(listed).toEqual(INVARIANTS.map(({ name, sentence }) => `${name}: ${sentence}`));
});

test('planted bugs: the expected check is an invariant or NodeFailure', () => {
  const names = [...INVARIANTS.map(({ name }) => name), 'error NodeFailure'];
  for (const { primary, alternative } of PLANTED_CASES) {
    expect(names).toContain(primary);
    if (alternative !== undefined) expect(names).toContain(alternative.invariant);
  }
});
