import { expect, test } from 'vitest';
import { selectsWholeFiles } from '../run-tests/tiers.ts';

test.each([
  [[], true],
  [['--project=process', '--shard=1/2'], true],
  [['--project=unit', '-t', 'election'], false],
  [['--project=unit', '--testNamePattern=election'], false],
  [['raft.test.ts:12'], false],
])('tiers: with the arguments %j, whole files run: %s', (args, expected) => {
  expect(selectsWholeFiles(args)).toBe(expected);
});
