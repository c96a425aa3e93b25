/**
 * What a commit adds to the second tier. Each commit tries something new, and the same commit always the same. The
 * numbers of files and cases are fixed, so that the time of a run depends little on the choice.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { chosen, chosenSeed } from '../../packages/verification/sim-host/src/test-choice.ts';
import { commitOf, hashSources } from '../start/builds.mjs';
import type { FileResult } from './tally.ts';
import { isQuick } from './test-files.ts';
import { isNightlyFile } from './tiers.ts';

/** The test files among which a commit chooses. */
export interface Candidates {
  readonly properties: readonly string[];
  readonly matrices: readonly string[];
}

export interface Choice {
  /** The text from which all else follows. */
  readonly text: string;
  readonly propertySeed: number;
  /** Files that run once more, in the project `chosen`, with that seed and their further cases. */
  readonly repeatedFiles: readonly string[];
  /** For each chosen file, how many further cases each of its matrices gets. */
  readonly furtherCases: Readonly<Record<string, number>>;
}

const PROPERTY_FILES = 12;
const QUICK_MATRIX_FILES = 3;
const SLOW_MATRIX_FILES = 2;
/** Every commit chooses planted bugs: some that a test must catch, and one that a seed must catch. */
const PLANTED_BUGS = {
  'packages/verification/sim/test/planted/catching-tests.slow.test.ts': 3,
  'packages/verification/sim/test/planted/seeds.slow.test.ts': 1,
};
const HASH_DIGITS = 12;

/** Returns the commit, or the hash of the sources where it is unknown. Edits keep the choice of their commit. */
export function choiceOfCheckout(root: string): string {
  return commitOf(root)?.replace('-dirty', '') ?? hashSources(root).slice(0, HASH_DIGITS);
}

export function choose({ properties, matrices }: Candidates, text: string): Choice {
  const quick = chosen(matrices.filter(isQuick), QUICK_MATRIX_FILES, `${text} quick`);
  const others = matrices.filter((file) => !isQuick(file) && !(file in PLANTED_BUGS));
  const slow = chosen(others, SLOW_MATRIX_FILES, `${text} slow`);
  return {
    text,
    propertySeed: chosenSeed(text),
    repeatedFiles: [...new Set([...chosen(properties, PROPERTY_FILES, `${text} properties`), ...quick])],
    furtherCases: { ...Object.fromEntries([...quick, ...slow].map((file) => [file, 1])), ...PLANTED_BUGS },
  };
}

/** Finds the files that use fast-check or `sampled`, themselves or in a module beside them that they import. */
export function findCandidates(root: string, files: readonly string[]): Candidates {
  const properties: string[] = [];
  const matrices: string[] = [];
  for (const file of files.filter((each) => !isNightlyFile(each))) {
    const text = withNeighbours(path.join(root, file));
    if (/\bfc\.assert\(/.test(text) && !file.endsWith('.process.test.ts')) properties.push(file);
    if (/^import .*\bsampled\b/m.test(text) && /\bsampled\((?!.*isCostly)/.test(text)) matrices.push(file);
  }
  return { properties, matrices };
}

/** Returns the files of a whole run whose text has misled {@link findCandidates}, each with what to do. */
export function misjudgedFiles({ matrices }: Candidates, results: readonly FileResult[]): string[] {
  return results.flatMap(({ name, status, notes }) => {
    const isCandidate = matrices.some((file) => name.endsWith(`/${file}`));
    if (status !== 'passed' || isCandidate === (notes?.hasChoice ?? false)) return [];
    return isCandidate
      ? `${name}: a commit can choose it, but it has no further case: remove sampled, or put isCostly on the same line`
      : `${name}: no commit can choose its further cases: call sampled in this file, or in a module beside it`;
  });
}

function withNeighbours(file: string): string {
  const text = readFileSync(file, 'utf8');
  const neighbours = [...text.matchAll(/ from '(\.\/[^/']+)';$/gm)].map(([, name = '']) => path.join(file, '..', name));
  return [text, ...neighbours.filter(existsSync).map((each) => readFileSync(each, 'utf8'))].join('\n');
}

/** Returns the variables that pass a choice to vitest.config.ts and to `sampled`. */
export function choiceVariables({ text, propertySeed, repeatedFiles, furtherCases }: Choice): Record<string, string> {
  return {
    TEST_CHOICE: text,
    TEST_REPEATED: JSON.stringify({ files: repeatedFiles, propertySeed }),
    TEST_FURTHER_CASES: JSON.stringify(furtherCases),
  };
}

export function choiceLines({ text, propertySeed, repeatedFiles, furtherCases }: Choice): string[] {
  return [
    `The choice ${text} runs these files with the seed ${propertySeed} for property tests:`,
    ...repeatedFiles.map((file) => `  ${file}`),
    'It adds further seeds of the simulator, and further cases to the matrices of:',
    ...Object.keys(furtherCases).map((file) => `  ${file}`),
    `To repeat it: TEST_CHOICE=${text} npm run test:e2e [-- FILE]`,
  ];
}
