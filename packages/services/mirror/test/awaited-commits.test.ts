import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { AwaitedCommits } from '../src/sync/groups/awaited-commits.ts';

const commitAt = (offset: number, metadata = `at ${offset}`) => ({
  topic: 't',
  partition: 0,
  leaderEpoch: -1,
  offset: BigInt(offset),
  metadata,
});

/** Each round has the offset in the source and the end of the copy. Returns the metadata in the target after each. */
function copied(rounds: readonly (readonly [number, number])[], copierCount = 1): string[] {
  const copiers = Array.from({ length: copierCount }, () => new AwaitedCommits());
  let before: ReturnType<typeof commitAt> | undefined;
  return rounds.map(([offset, copiedEnd], round) => {
    const awaited = present(copiers[round % copierCount], 'a copier');
    awaited.beginRound();
    const metadata = awaited.metadataFor({ key: 'g', wanted: commitAt(offset), before, copiedEnd });
    before = commitAt(Math.min(offset, copiedEnd), metadata);
    return metadata;
  });
}

test('awaited commits: the metadata follows a group that is always ahead of the copy', () => {
  const rounds = [10, 20, 30, 40].map((offset) => [offset, offset - 1] as const);
  expect(copied(rounds)).toEqual(['', 'at 10', 'at 20', 'at 30']);
});

test('awaited commits: it also follows if two copiers take turns', () => {
  const rounds = [10, 20, 30, 40, 50].map((offset) => [offset, offset - 1] as const);
  expect(copied(rounds, 2)).toEqual(['', '', 'at 10', 'at 20', 'at 30']);
});

test('awaited commits: it also follows if the copy lags by several rounds', () => {
  const rounds = [30, 40, 50, 60, 70, 80, 90].map((offset) => [offset, offset - 25] as const);
  expect(copied(rounds)).toEqual(['', '', '', 'at 30', 'at 30', 'at 30', 'at 60']);
});

test('awaited commits: a commit that the copy has reached is copied as it is', () => {
  expect(
    copied([
      [10, 5],
      [12, 12],
      [20, 15],
      [3, 15],
    ]),
  ).toEqual(['', 'at 12', 'at 12', 'at 3']);
});
