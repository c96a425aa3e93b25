import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { lineDiff } from '../src/line-diff.ts';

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

test('line diff: it contains both texts, and keeps as many lines as possible', async () => {
  const lines = fc.array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 12 });
  const property = fc.property(lines, lines, (from, to) => {
    const diff = lineDiff({ from, to });
    const without = (unwanted: string) =>
      diff.filter(({ change }) => change !== unwanted).flatMap(({ lines }) => lines);
    expect([without('add'), without('remove')]).toEqual([from, to]);
    expect(diff.filter(({ change }) => change === 'keep').flatMap(({ lines }) => lines)).toHaveLength(
      commonLength(from, to),
    );
  });
  await fc.assert(property, { numRuns: 1_000 });
});

test('line diff: 100,000 different lines between equal ends count as replaced', () => {
  const text = (word: string): string[] => ['{', ...Array.from({ length: 100_000 }, (_, at) => word + at), '}'];
  const changes = lineDiff({ from: text('a'), to: text('b') }).map(({ change }) => change);
  expect(changes).toEqual(['keep', 'remove', 'add', 'keep']);
});
