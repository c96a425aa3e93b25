import fc from 'fast-check';
import { expect, test } from 'vitest';
import { indentedJson } from '../src/output/indented-json.ts';
import { diffText, lineDiff } from '../src/output/line-diff.ts';

function commonLength(from: readonly string[], to: readonly string[]): number {
  let row = Array.from({ length: to.length + 1 }, () => 0);
  for (const line of from) {
    const next = [0];
    for (const [at, other] of to.entries())
      next.push(line === other ? (row[at] ?? 0) + 1 : Math.max(row[at + 1] ?? 0, next[at] ?? 0));
    row = next;
  }
  return row.at(-1) ?? 0;
}

test('line diff: it contains both texts, and keeps as many lines as possible', () => {
  const lines = fc.array(fc.constantFrom('a', 'b', 'c'), { maxLength: 12 });
  const property = fc.property(lines, lines, (from, to) => {
    const diff = lineDiff({ from, to });
    const without = (unwanted: string) => diff.filter(({ change }) => change !== unwanted).map(({ text }) => text);
    expect([without('add'), without('remove')]).toEqual([from, to]);
    expect(diff.filter(({ change }) => change === 'keep')).toHaveLength(commonLength(from, to));
  });
  fc.assert(property, { seed: 1, numRuns: 1_000 });
});

test('line diff: its text has three lines around a change', () => {
  const [from, to] = ['abcdefghijk', 'abcdeXghijk'].map((text) => [...text]);
  expect(diffText(lineDiff({ from: from ?? [], to: to ?? [] })).join('|')).toBe('...| c| d| e|-f|+X| g| h| i|...');
});

test('indented JSON: it is the usual layout, and numbers stay exact', () => {
  const property = fc.property(fc.jsonValue(), (value) => {
    expect(indentedJson(JSON.stringify(value))).toBe(JSON.stringify(value, null, 2));
  });
  fc.assert(property, { seed: 1 });
  expect(indentedJson('[9223372036854775807]')).toBe('[\n  9223372036854775807\n]');
});
