/**
 * Runs one tier of tests: `node scripts/run-tests/test.ts TIER [ARGUMENTS]`. Arguments go to Vitest and select among the tests of
 * all tiers (`npm test -- --project unit packages/cluster/raft`), except those that nightly.ts reads. The last line is
 * `N passed, N failed, N skipped`: the tests by Vitest's results, plus one for each check and each seed. The lines
 * before it list the times, the choice, what was left out, the skips and the failures.
 */
import process from 'node:process';
import { chosenSeed } from '../../packages/verification/sim-host/src/test-choice.ts';
import { root } from '../check/check.ts';
import { commitOf } from '../start/builds.mjs';
import { allowedSkips } from './allowed-skips.ts';
import { choiceLines, choiceOfCheckout, choiceVariables, choose, findCandidates, misjudgedFiles } from './choice.ts';
import { chosenLines, leftOutLine } from './left-out.ts';
import { type NightlyCommand, parseNightly, runNightly } from './nightly.ts';
import { filesOfPart, type NightlyPart } from './nightly-parts.ts';
import { RunRecord } from './run-record.ts';
import { type Tally, verdict } from './tally.ts';
import { findTestFiles } from './test-files.ts';
import { isStopped, runSteps } from './test-steps.ts';
import { installNotice, isNightlyFile, SYSTEM_PACKAGES_FLAG, selectsWholeFiles, TIERS, type Tier } from './tiers.ts';
import { timeLines } from './times.ts';

const [name = '', ...given] = process.argv.slice(2);
const tier = TIERS[name] ?? refuse(`The first argument must be one of ${Object.keys(TIERS).join(', ')}.`);
const args = given.filter((argument) => argument !== SYSTEM_PACKAGES_FLAG);
const nightly = name === 'nightly' ? readNightly() : undefined;
const selection = nightly === undefined ? args : [];
const isWhole = selection.length === 0;
const isCi = process.env['CI'] === 'true';
const allowed = isCi && selectsWholeFiles(selection) ? allowedSkips(process.platform) : undefined;
const testFiles = findTestFiles(root);
const record = new RunRecord();
const commit = commitOf(root) ?? 'an unknown commit';

if (nightly?.onlyLists)
  say(...record.stalestFirst(nightly.parts).map((part) => `${part.name}: ${record.describe(part.name)}`));
else await main();

async function main(): Promise<void> {
  if (name !== 'quick' && isWhole && process.platform !== 'linux')
    refuse(`The tier ${name} runs programs of Debian, so it needs Linux. Run npm test, or name test files.`);
  const mayInstall = isCi || given.includes(SYSTEM_PACKAGES_FLAG);
  if (name !== 'quick') process.stdout.write(installNotice(mayInstall));
  const choice = makeChoice();
  Object.assign(process.env, { TEST_TIER: name, TEST_SYSTEM_PACKAGES: String(mayInstall) }, choice.variables);
  // See test-e2e/support/programs.ts.
  if (isWhole && tier.stages.flat(2).includes('process')) process.env['TEST_BUILT'] ??= 'true';
  say(...choice.lines);

  const tallies = nightly === undefined ? await runTier(tier, choice.simulations) : await runParts(nightly);
  if (isStopped()) tallies.push({ passed: 0, failed: 1, failures: ['the run was stopped'] });
  const files = tallies.flatMap((tally) => tally.files ?? []);
  const failures = isWhole && name !== 'nightly' ? misjudgedFiles(findCandidates(root, testFiles), files) : [];
  tallies.push({ passed: 0, failed: failures.length, failures });
  const { lines, hasPassed } = verdict(tallies, allowed);
  const fileTimes = tallies.flatMap((tally) => tally.fileTimes ?? []);
  const times = tallies.flatMap((tally) => tally.time ?? []);
  const isSecondTier = isWhole && name === 'e2e';
  if (isSecondTier && !isStopped())
    record.add(name, { commit, endedAtMs: Date.now(), durationMs: performance.now(), hasPassed, fileTimes });
  // Of a long run often only the end is kept, so it has the choice again.
  say(...timeLines(times, fileTimes), ...choice.lines, ...chosenLines(files));
  if (name !== 'nightly') say(leftOutLine(files, isSecondTier ? testFiles.filter(isNightlyFile).length : 0));
  say(...lines);
  process.exitCode = hasPassed ? 0 : 1;
}

/** Decides what differs from run to run. In the second tier that follows from the commit, and at night from the time. */
function makeChoice(): { variables: Record<string, string>; lines: string[]; simulations: string[][] } {
  const wanted = process.env['TEST_CHOICE'];
  if (name === 'e2e') {
    const choice = choose(findCandidates(root, testFiles), wanted || choiceOfCheckout(root));
    return {
      variables: choiceVariables(choice),
      lines: choiceLines(choice),
      simulations: [[`--further=${choice.text}`]],
    };
  }
  if (name !== 'nightly') return { variables: {}, lines: [], simulations: [] };
  const text = wanted || String(Date.now());
  const seed = String(chosenSeed(text));
  const line = `Property tests have the seed ${seed}. To repeat it: TEST_CHOICE=${text} npm run test:nightly -- FILE`;
  return { variables: { TEST_PROPERTY_SEED: seed }, lines: [line], simulations: [] };
}

function runTier({ hasChecks, stages, simulations = [] }: Tier, chosen: string[][]): Promise<Tally[]> {
  if (!isWhole) return runSteps({ hasChecks, stages: [[selection]], simulations: [] });
  return runSteps({
    hasChecks,
    stages: stages.map((runs) => runs.map((projects) => projects.map((each) => `--project=${each}`))),
    preparesPrograms: stages.flat(2).includes('process'),
    simulations: [...simulations, ...chosen],
  });
}

function runParts(command: NightlyCommand): Promise<Tally[]> {
  const hasPassed = (tallies: readonly Tally[]): boolean => verdict(tallies, allowed).hasPassed;
  return runNightly(command, { record, commit, run: runPart, hasPassed, isStopped, nowMs: Date.now, say });
}

function runPart(part: NightlyPart): Promise<Tally[]> {
  const { hasChecks = false, simulation, slice = '1/1' } = part;
  const files = filesOfPart(part, testFiles);
  process.env['TEST_SLICE'] = slice;
  return runSteps({
    hasChecks,
    stages: files.length > 0 ? [[files]] : [],
    simulations: simulation ? [simulation] : [],
  });
}

function readNightly(): NightlyCommand | undefined {
  try {
    return parseNightly(args);
  } catch (error) {
    return refuse(error instanceof Error ? error.message : String(error));
  }
}

function say(...lines: readonly string[]): void {
  for (const line of lines) process.stdout.write(`${line}\n`);
}

function refuse(why: string): never {
  process.stderr.write(`${why}\n`);
  process.exit(1);
}
