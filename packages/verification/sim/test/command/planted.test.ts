import { expect, test } from 'vitest';
import { recordedSeeds, tablePage } from '../../src/command/planted.ts';
import { PLANTED_CASES } from '../../src/planted/table.ts';

const [first] = PLANTED_CASES;
const second = PLANTED_CASES.find(({ only }) => only !== undefined);

test('planted bugs: a new row replaces the old one and keeps the others', () => {
  if (first === undefined || second === undefined) throw new Error('expected at least two planted bugs');
  const found = { invariant: first.primary, others: [] };
  const one = tablePage('', { ...found, planted: first, seed: 11 });
  const both = tablePage(one, { ...found, planted: second, seed: 22 });
  const newer = tablePage(both, { ...found, planted: first, seed: undefined });
  const rows = (page: string): string[] => page.split('\n').filter((line) => line.startsWith('| `'));
  expect(rows(one)).toEqual([expect.stringMatching(/\| 11 \|/)]);
  expect(rows(both)).toEqual([rows(one)[0], expect.stringMatching(/\| 22, /)]);
  expect(rows(newer)).toEqual([expect.stringContaining('**not caught**'), rows(both)[1]]);
  expect([...recordedSeeds(both).values()]).toEqual([11, 22]);
  expect(recordedSeeds(newer)).toEqual(new Map([[second, 22]]));
});
