import type { TierNotes } from '../../packages/verification/sim-host/src/test-tier.ts';
import type { AllowedSkip } from './allowed-skips.ts';
import type { FileTime, PartTime } from './times.ts';

/** Result of one part of the run. */
export interface Tally {
  readonly passed: number;
  readonly failed: number;
  /** Failed tests with their reasons, for the end of the output. Of a long run often only that is kept. */
  readonly failures: readonly string[];
  readonly skips?: readonly Skip[];
  readonly fileTimes?: readonly FileTime[] | undefined;
  readonly files?: readonly FileResult[];
  readonly time?: PartTime;
}

interface Skip {
  readonly file: string;
  readonly test: string;
  /** The reason that the test gave; empty if it gave none. */
  readonly note: string;
}

/** Number of lines of a failure's message that are reported. */
const FAILURE_LINES_MAX = 12;

/** Runs one part. An error that it throws counts as one failure, so that the other parts still run and count. */
export async function countPart(what: string, run: () => Promise<Tally>): Promise<Tally> {
  try {
    return await run();
  } catch (error) {
    const why = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { passed: 0, failed: 1, failures: [`${what}: ${why}`] };
  }
}

/** What test-reporter.ts writes. */
export interface Report {
  readonly testResults: readonly FileResult[];
  readonly unhandledErrors?: readonly string[];
  readonly fileTimes?: readonly FileTime[];
}

export interface FileResult {
  readonly name: string;
  readonly status: string;
  readonly message?: string;
  readonly project?: string;
  readonly notes?: TierNotes;
  readonly assertionResults: readonly TestResult[];
}

interface TestResult {
  /** Vitest's state, or `left out` for a test of the nightly tier. */
  readonly status: string;
  readonly fullName: string;
  readonly note?: string | undefined;
  readonly failureMessages?: readonly string[];
}

/**
 * Counts tests. Each of these counts as one failure: a file that failed outside its tests, an unhandled error, a run
 * without a report, a run that executed no test, and a non-zero exit code without a failure in the report.
 *
 * @param report the parsed JSON report; undefined if there is none
 */
export function countTests(report: unknown, exitCode: number): Tally {
  const files = isReport(report) ? report.testResults : [];
  const statuses = files.flatMap((file) => file.assertionResults.map(({ status }) => status));
  const passed = statuses.filter((status) => status === 'passed').length;
  const unhandled = (isReport(report) && report.unhandledErrors) || [];
  const failures = [...files.flatMap(failuresOf), ...unhandled.map((error) => `unhandled: ${firstLines(error)}`)];
  if (!isReport(report)) failures.push('the test run wrote no report');
  else if (passed + failures.length === 0) failures.push('no test was executed');
  if (exitCode !== 0 && failures.length === 0) failures.push(`the test run ended with code ${exitCode}`);
  const skips = files.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'skipped')
      .map(({ fullName, note = '' }) => ({ file: name, test: fullName, note })),
  );
  return {
    passed,
    failed: failures.length,
    failures,
    skips,
    files,
    fileTimes: isReport(report) ? report.fileTimes : [],
  };
}

/**
 * Returns the last lines of a run: skips, failures and counts.
 *
 * @param allowed if given, every other skip counts as a failure
 */
export function verdict(
  parts: readonly Tally[],
  allowed?: readonly AllowedSkip[],
): { readonly lines: string[]; readonly hasPassed: boolean } {
  const isAllowed = ({ file, note }: Skip): boolean =>
    allowed?.some((each) => file.endsWith(each.file) && each.note.test(note)) ?? true;
  const describe = ({ file, test, note }: Skip): string => `${file}: ${test}${note && ` (${note})`}`;
  const skips = parts.flatMap((part) => part.skips ?? []);
  const skipped = skips.filter(isAllowed);
  const forbidden = skips.filter((skip) => !isAllowed(skip));
  const passed = parts.reduce((sum, part) => sum + part.passed, 0);
  const failed = parts.reduce((sum, part) => sum + part.failed, forbidden.length);
  const lines = [
    ...skipped.map((skip) => `SKIPPED ${describe(skip)}`),
    ...forbidden.map(
      (skip) => `FAILED ${describe(skip)}: skipped without a reason in scripts/run-tests/allowed-skips.ts`,
    ),
    ...parts.flatMap((part) => part.failures).map((failure) => `FAILED ${failure}`),
    `${passed} passed, ${failed} failed, ${skipped.length} skipped`,
  ];
  return { lines, hasPassed: failed === 0 };
}

/** Returns the failed tests of a file, or the file itself if it failed outside its tests. */
function failuresOf(file: FileResult): string[] {
  const failed = file.assertionResults.filter(({ status }) => status === 'failed');
  if (file.status === 'failed' && failed.length === 0)
    return [`${file.name}: ${firstLines(file.message || 'the file failed')}`];
  return failed.map(
    ({ fullName, failureMessages = [] }) => `${file.name}: ${fullName}\n${firstLines(failureMessages.join('\n'))}`,
  );
}

function firstLines(text: string): string {
  return text.split('\n').slice(0, FAILURE_LINES_MAX).join('\n');
}

function isReport(value: unknown): value is Report {
  return typeof value === 'object' && value !== null && 'testResults' in value && Array.isArray(value.testResults);
}

/**
 * Reads the last line `N passed, N failed` of a program that counts by itself, and its lines that start with `FAILED`.
 * A missing last line counts as one failure, and so does an exit code that contradicts it.
 */
export function countClosingLine(output: string, exitCode: number, what: string): Tally {
  const lines = output.trimEnd().split('\n');
  const [, passed, failed] = /^(\d+) passed, (\d+) failed$/.exec(lines.at(-1) ?? '') ?? [];
  if (passed === undefined || failed === undefined) {
    return { passed: 0, failed: 1, failures: [`${what} ended with code ${exitCode} and without a result line`] };
  }
  const failures = lines.flatMap((line) => /^FAILED (.*)$/.exec(line)?.[1] ?? []);
  if (exitCode === 0 || Number(failed) > 0) return { passed: Number(passed), failed: Number(failed), failures };
  return { passed: Number(passed), failed: 1, failures: [`${what} ended with code ${exitCode}`] };
}
