/**
 * Writes the report that `countTests` reads. Vitest's own JSON report leaves out the errors of hooks within `describe`,
 * and unhandled errors.
 */
import { writeFileSync } from 'node:fs';
import type { Reporter, SerializedError, TestModule, Vitest } from 'vitest/node';
import type { FileResult, Report } from './tally.ts';
import type { FileTime } from './times.ts';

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
    message: errors.map(textOf).join('\n'),
    assertionResults: [...module.children.allTests()].map((test) => {
      const result = test.result();
      const note = result.state === 'skipped' ? result.note : undefined;
      return { status: result.state, fullName: test.fullName, note, failureMessages: result.errors?.map(textOf) ?? [] };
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

function textOf({ stack, message }: SerializedError): string {
  return stack ?? message;
}
