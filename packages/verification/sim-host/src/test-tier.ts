/**
 * Declares what is too long for CI: a test, the rest of a matrix, or a larger size. Tests do not ask for the tier
 * themselves, because nothing would count what they leave out.
 */
// biome-ignore lint/style/noRestrictedImports: scripts/run-tests/test.ts passes the tier in the environment
import { env } from 'node:process';
import { present } from '@moldau/base';
import { type TestOptions, TestRunner } from 'vitest';
import { chosen, parseSlice, sliced } from './test-choice.ts';

/** What these functions note in Vitest's metadata of a test or a file, for the end of the run. */
export interface TierNotes {
  /** Of a test: it is skipped because only the nightly tier runs it. */
  isLeftOut?: boolean;
  /** Of a file: the number of cases of its matrices that do not run. */
  casesLeftOut?: number;
  /** Of a file: the nightly tier runs it at a larger size. */
  isReduced?: boolean;
  /** Of a file: it has a matrix from which a commit can choose. */
  hasChoice?: boolean;
  /** Of a file: the further cases that the commit has chosen. */
  chosenCases?: string[];
}

const IS_NIGHTLY = env['TEST_TIER'] === 'nightly';
const LEFT_OUT: object = { isLeftOut: true } satisfies TierNotes;
const CASE_NAME_LENGTH_MAX = 60;

type TierOptions = Pick<TestOptions, 'skip' | 'meta'>;

/**
 * The options of a test or a suite that only the nightly tier runs.
 *
 * @example test('upgrade: ...', NIGHTLY, async () => { ... });
 */
export const NIGHTLY: TierOptions = IS_NIGHTLY ? {} : { skip: true, meta: LEFT_OUT };

/** Returns {@link NIGHTLY}, or no options for the variant of a test that every tier runs. */
export function nightlyUnless(runsAlways: boolean): TierOptions {
  return runsAlways ? {} : NIGHTLY;
}

/**
 * Returns the cases of a matrix that run: the first `count`, and in the second tier further ones that the commit
 * chooses. The nightly tier runs all, or the slice of its part. A seed that once failed belongs first.
 *
 * @param isCostly a case takes more than about half a minute, or needs its own download, so the commit chooses none
 */
export function sampled<Case>(
  cases: readonly Case[],
  count: number,
  { isCostly = false }: { readonly isCostly?: boolean } = {},
): readonly Case[] {
  if (IS_NIGHTLY) return sliced(cases, present(parseSlice(env['TEST_SLICE'] ?? '1/1'), 'a slice in TEST_SLICE'));
  const { name, meta } = currentFile();
  const rest = cases.slice(count);
  const further = chosen(rest, isCostly ? 0 : furtherCount(name), `${env['TEST_CHOICE']} ${name}`);
  meta.hasChoice ||= !isCostly && rest.length > 0;
  meta.casesLeftOut = (meta.casesLeftOut ?? 0) + rest.length - further.length;
  meta.chosenCases = [...(meta.chosenCases ?? []), ...further.map(nameOf)];
  return [...cases.slice(0, count), ...further];
}

/** Returns the size of a test, such as its number of rounds. */
export function sized<Size>({ usual, nightly }: { readonly usual: Size; readonly nightly: Size }): Size {
  if (IS_NIGHTLY) return nightly;
  currentFile().meta.isReduced = true;
  return usual;
}

/** Returns the seed of a property test: `fixed`, unless this run tries another one. */
export function propertySeed(fixed: number): number {
  return Number(env['TEST_PROPERTY_SEED'] || fixed);
}

/** Returns how many further cases each matrix of a file gets. scripts/run-tests/choice.ts decides that. */
function furtherCount(file: string): number {
  const counts: Record<string, number> = JSON.parse(env['TEST_FURTHER_CASES'] || '{}');
  return counts[file] ?? 0;
}

function currentFile(): { readonly name: string; readonly meta: TierNotes } {
  return (TestRunner.getCurrentTest() ?? TestRunner.getCurrentSuite()).file as ReturnType<typeof currentFile>;
}

function nameOf(value: unknown): string {
  const text = JSON.stringify(value, (_, each) => (typeof each === 'bigint' ? String(each) : each));
  return String(text).slice(0, CASE_NAME_LENGTH_MAX);
}
