import { lineDiff } from '@moldau/schemas/line-diff';
import { expect, test } from 'vitest';
import { diffLines, diffText } from '../src/output/line-diff.ts';

test('line diff: its text has three lines around a change', () => {
  const [from, to] = ['abcdefghijk', 'abcdeXghijk'].map((text) => [...text]);
  expect(diffText(diffLines(lineDiff({ from: from ?? [], to: to ?? [] }))).join('|')).toBe(
    '...| c| d| e|-f|+X| g| h| i|...',
  );
});
