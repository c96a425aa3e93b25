/**
 * Writes the report that `countTests` reads. Vitest's own JSON report leaves out the errors of hooks within `describe`,
 * and unhandled errors.
 */
import { writeFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import type { Reporter, SerializedError, TestModule, Vitest } from 'vitest/node';
import type { TierNotes } from '../../packages/verification/sim-host/src/test-tier.ts';
import type { FileResult, Report } from './tally.ts';
import type { FileTime } from './times.ts';

/** Leaves room for the top of the stack in the lines that the tally prints of a failure. */
const DIFFERING_LINES_MAX = 8;

// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter as the default export
export default class TestReporter implements Reporter {
  #file = '';

  onInit({ config: { outputFile } }: Vitest): void {
    if (typeof outputFile !== 'string') throw new Error('--outputFile must name the file of the report');
    this.#file = outputFile;
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const report: Report = {
      testResults: modules.map(resultOf),
      unhandledErrors: unhandled.map(textOf),
      fileTimes: modules.map(timeOf),
    };
    writeFileSync(this.#file, JSON.stringify(report));
  }
}

function resultOf(module: TestModule): FileResult {
  const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
  return {
    name: module.moduleId,
    status: module.state(),
    project: module.project.name,
    notes: module.meta() as TierNotes,
    message: errors.map(textOf).join('\n'),
    assertionResults: [...module.children.allTests()].map((test) => {
      const result = test.result();
      const note = result.state === 'skipped' ? result.note : undefined;
      const status = result.state === 'skipped' && (test.meta() as TierNotes).isLeftOut ? 'left out' : result.state;
      return { status, fullName: test.fullName, note, failureMessages: result.errors?.map(textOf) ?? [] };
    }),
  };
}

function timeOf(module: TestModule): FileTime {
  const { setupDuration, collectDuration, duration } = module.diagnostic();
  return {
    file: module.relativeModuleId,
    project: module.project.name,
    ms: setupDuration + collectDuration + duration,
  };
}

/** Vitest shortens the values in its message to `[ Array(1) ]`, so the lines that differ follow the first line. */
function textOf({ stack, message, diff }: SerializedError): string {
  const [first, ...rest] = (stack ?? message).split('\n');
  const compared = typeof diff === 'string' ? stripVTControlCharacters(diff).split('\n') : [];
  const differing = compared.filter((line) => /^[-+] /.test(line)).slice(0, DIFFERING_LINES_MAX);
  return [first, ...differing, ...rest].join('\n');
}
