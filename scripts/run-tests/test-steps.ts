/** Starts the programs of a run of tests: first the checks, then Vitest and the simulator. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { constants, setPriority, tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { type CheckResult, root, runChecks } from '../check/check.ts';
import { countClosingLine, countPart, countTests, type Tally } from './tally.ts';
import { setup } from './test-setup.mjs';
import { startTiming } from './times.ts';

export interface Steps {
  readonly hasChecks: boolean;
  /** The arguments of each run of Vitest, in stages. The runs of one stage go side by side. */
  readonly stages: readonly (readonly (readonly string[])[])[];
  /** Whether the programs are built before the first stage, and the downloads of the second tier start beside it. */
  readonly preparesPrograms?: boolean;
  /** The arguments of each run of the simulator. */
  readonly simulations: readonly (readonly string[])[];
}

/** After a stop signal the running parts are stopped and no other one starts. The result line is still printed. */
let stopped = false;
const running = new Set<ChildProcess>();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => {
    stopped = true;
    // On Windows the console has told the child too, and `kill` would end it before it has cleaned up.
    if (process.platform !== 'win32') for (const child of running) child.kill(signal);
  });
}

export function isStopped(): boolean {
  return stopped;
}

export async function runSteps({ hasChecks, stages, preparesPrograms, simulations }: Steps): Promise<Tally[]> {
  const tallies: Tally[] = [];
  const step = async (what: string, run: () => Promise<Tally>): Promise<void> => {
    if (stopped) return;
    const stopTiming = startTiming(what);
    tallies.push({ ...(await countPart(what, run)), time: stopTiming() });
  };
  if (hasChecks) await step('the checks', async () => countChecks(await runChecks()));
  const stopDownloads = !stopped && preparesPrograms ? startDownloads() : undefined;
  if (!stopped && preparesPrograms) await setup();
  const test = async (): Promise<void> => {
    for (const runs of stages) await Promise.all(runs.map((args) => step(testsName(args), () => runTests(args))));
    stopDownloads?.();
  };
  const simulate = async (): Promise<void> => {
    for (const args of simulations)
      await step(`the simulation ${args.join(' ')}`, () => runSeeds(args, stages.length > 0));
  };
  await Promise.all([test(), simulate()]);
  return tallies;
}

function testsName(args: readonly string[]): string {
  return ['the tests', ...args.filter((argument) => argument.startsWith('--project='))].join(' ');
}

function countChecks(results: readonly CheckResult[]): Tally {
  const bad = results.filter((check) => !check.passed);
  return {
    passed: results.length - bad.length,
    failed: bad.length,
    failures: bad.map(({ name, output }) => `check ${name}: ${output.trimEnd().split('\n').at(-1)}`),
  };
}

/** Starts the downloads in a process group of their own. Returns a function that ends those that still run. */
function startDownloads(): () => void {
  const program = path.join(root, 'test-e2e/support/downloads.ts');
  const child = spawn(process.execPath, [program], {
    cwd: root,
    stdio: ['ignore', 'inherit', 'inherit'],
    detached: true,
  });
  return () => {
    const { pid, exitCode, signalCode } = child;
    if (pid !== undefined && exitCode === null && signalCode === null) process.kill(-pid, 'SIGTERM');
  };
}

/** Seeds have no deadlines. So beside tests they get the lowest priority, and use the time in which those wait. */
function runSeeds(args: readonly string[], isBeside: boolean): Promise<Tally> {
  return new Promise((resolve, reject) => {
    const sim = path.join(root, 'packages/verification/sim/src/main.ts');
    const child = spawn(process.execPath, [sim, ...args], { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] });
    running.add(child);
    if (isBeside && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
    let output = '';
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      process.stdout.write(chunk);
    });
    child.on('error', reject);
    child.on('close', (code) => resolve(countClosingLine(output, code ?? 1, 'the simulation')));
  });
}

async function runTests(args: readonly string[]): Promise<Tally> {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-test-'));
  const report = path.join(folder, 'report.json');
  try {
    const reporter = path.join(root, 'scripts/run-tests/test-reporter.ts');
    const exitCode = await runVitest([
      '--reporter=default',
      `--reporter=${reporter}`,
      `--outputFile=${report}`,
      ...args,
    ]);
    return countTests(readReport(report), exitCode);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function runVitest(args: readonly string[]): Promise<number> {
  return new Promise((resolve, reject) => {
    const vitest = path.join(root, 'node_modules/vitest/vitest.mjs');
    const child = spawn(process.execPath, [vitest, 'run', ...args], {
      cwd: root,
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    running.add(child);
    child.on('error', reject);
    child.on('exit', (code, signal) => resolve(code ?? 128 + (signal ? constants.signals[signal] : 0)));
  });
}

function readReport(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    // There is no report or an incomplete one, because Vitest did not finish. The tally reports that.
    return undefined;
  }
}
