import { expect, test } from 'vitest';
import { root } from '../check/check.ts';
import { choiceOfCheckout, choose, findCandidates, misjudgedFiles } from '../run-tests/choice.ts';
import { findTestFiles } from '../run-tests/test-files.ts';
import { MadeUpTree } from './made-up-tree.ts';

const candidates = findCandidates(root, findTestFiles(root));

test('choice: a commit repeats its choice, and commits together reach every matrix and property test', () => {
  const choices = Array.from({ length: 300 }, (_, commit) => choose(candidates, String(commit)));
  expect(choose(candidates, '0')).toEqual(choices[0]);
  expect(new Set(choices.map(({ propertySeed }) => propertySeed)).size).toBe(choices.length);
  expect(new Set(choices.flatMap(({ furtherCases }) => Object.keys(furtherCases)))).toEqual(
    new Set(candidates.matrices),
  );
  const repeated = new Set(choices.flatMap(({ repeatedFiles }) => repeatedFiles));
  expect(candidates.properties.filter((file) => !repeated.has(file))).toEqual([]);
});

test('choice: candidates are also found by the modules that hold their cases', () => {
  expect(candidates.matrices).toContain('test-e2e/connectors/databases.process.test.ts');
  expect(candidates.properties).toContain('packages/cluster/log/test/compaction/model.test.ts');
});

test('choice: a run reports candidates without further cases, and further cases that no commit can choose', () => {
  const results = Object.entries({ a: true, b: false, c: true, d: false }).map(([name, hasChoice]) => ({
    name: `/root/${name}`,
    status: 'passed',
    notes: { hasChoice },
    assertionResults: [],
  }));
  expect(misjudgedFiles({ properties: [], matrices: ['a', 'b'] }, results)).toEqual([
    expect.stringContaining('/b: a commit can choose it'),
    expect.stringContaining('/c: no commit can choose'),
  ]);
});

test('choice: without git, it is the commit of the archive, or else follows from the sources', () => {
  const choiceOf = (files: Record<string, string>): string => {
    using tree = new MadeUpTree(files);
    return choiceOfCheckout(tree.root);
  };
  expect(choiceOf({ 'scripts/build/archived-commit.txt': 'ab'.repeat(20) })).toBe('abababababab');
  const [first, same, other] = ['1', '1', '2'].map((text) => choiceOf({ 'packages/a/b/src/c.ts': text }));
  expect(same).toBe(first);
  expect(other).not.toBe(first);
});
