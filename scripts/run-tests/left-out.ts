/** The lines that say what a run has added by its choice, and what it has left to the nightly tier. */
import type { FileResult } from './tally.ts';

export function chosenLines(files: readonly FileResult[]): string[] {
  const lines = files.flatMap(({ name, notes }) => notes?.chosenCases?.map((each) => `CHOSEN ${name}: ${each}`) ?? []);
  return [...new Set(lines)];
}

/** @param unloadedCount the number of test files that the run has not even loaded */
export function leftOutLine(files: readonly FileResult[], unloadedCount: number): string {
  // The project `chosen` repeats files that are counted in their own project.
  const own = files.filter(({ project }) => project !== 'chosen');
  const tests = own.flatMap((file) => file.assertionResults).filter(({ status }) => status === 'left out').length;
  const cases = own.reduce((sum, { notes }) => sum + (notes?.casesLeftOut ?? 0), 0);
  const reduced = own.filter(({ notes }) => notes?.isReduced).length;
  return `Left to the nightly tier: ${tests} tests, ${cases} cases of matrices, ${unloadedCount} whole files, and the full size of ${reduced} files`;
}
