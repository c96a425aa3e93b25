/** `npm run sim`: runs simulation seeds on all cores, and prints how to reproduce a failure. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { type Command, parseCommand, UsageError } from './command/arguments.ts';
import { fixedShortfalls, furtherSeeds, SPECIAL_SEEDS_CI } from './command/ci-seeds.ts';
import { type Job, type JobResult, optionsOf } from './command/job.ts';
import { catchAllPlanted, catchPlanted, writeTable } from './command/planted.ts';
import { runJobs } from './command/pool.ts';
import {
  addPartitions,
  describeCoverage,
  describeFailure,
  describePartitions,
  describeResult,
} from './command/report.ts';
import { sendRequests } from './command/requests.ts';
import { runJob } from './command/run-job.ts';
import { serveJobs } from './command/worker.ts';
import { addCoverage, type Coverage, emptyCoverage, shortfalls, sumsBelow } from './coverage.ts';
import { emptyJobCoverage, JOB_SUMS_MIN } from './jobs/job-coverage.ts';
import { emptyKeyCoverage, KEY_SUMS_MIN } from './mixed/keys/key-coverage.ts';
import { emptyLossCoverage, LOSS_SUMS_MIN } from './mixed/losses/loss-coverage.ts';
import { type Mix, mixWithAbsence, mixWithKeys, mixWithLoss, mixWithQueues } from './mixed/mix.ts';
import { Pairs } from './mixed/pairs.ts';
import { emptyQueueCoverage, QUEUE_SUMS_MIN } from './mixed/queues/queue-coverage.ts';
import { FAULT_KINDS, mayDraw, TIERED_FAULT_KINDS } from './options.ts';
import { Places } from './places.ts';
import type { PartitionCounts, SeedResult } from './run-seed.ts';
import { gridCells, runGrid } from './sick-grid/grid.ts';
import { emptyTierCoverage, TIER_SUMS_MIN } from './tiering.ts';

const FRESH_SEED_END = 2 ** 31;
/** A nightly run must cut the power of all nodes in at least one of this many seeds. */
const SEEDS_PER_POWER_LOSS_MAX = 10;
/** A nightly run prints its progress after each such number of seeds, and details of failed seeds only. */
const SEEDS_PER_REPORT = 100;
/** Part of the time of a nightly run that generated requests may take. */
const REQUESTS_SHARE = 0.2;
/** One of this many nightly seeds is tiered, and one is mixed. It shares no factor with the twelve seeds that take turns at the loops. */
const SEEDS_PER_TIERED = 5;
/** One of this many nightly seeds has units, unless it is mixed. It shares no factor with the other turns. */
const SEEDS_PER_UNITS = 7;
/** After one of this many nightly seeds, a seed with jobs and the same number runs in addition. */
const SEEDS_PER_JOBS = 23;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

function jobOf(command: Command, seed: number): Job {
  const { only, planted, isTiered, isMixed, hasUnits, hasJobs, isLasting } = command;
  return { seed, only, planted, isTiered, isMixed, hasUnits, hasJobs, isLasting, mix: mixOf(command, seed) };
}

function mixOf({ hasAbsences, hasLosses, hasQueues, hasKeys, mix }: Command, seed: number): Mix | undefined {
  if (hasKeys) return mixWithKeys(seed);
  if (hasAbsences) return mixWithAbsence(seed);
  if (hasLosses) return mixWithLoss(seed);
  return hasQueues ? mixWithQueues(seed) : mix;
}

function isOfOneKind({ isTiered, isMixed, hasUnits, hasJobs, isLasting }: Command): boolean {
  return isTiered || isMixed || hasUnits || hasJobs || isLasting;
}

function* seedsOf(command: Command): Generator<Job> {
  const { seedStart, seedEnd, minutes, only, planted, kind, isTiered, isMixed, hasUnits, choice } = command;
  if (choice !== undefined) {
    for (const each of furtherSeeds(choice)) yield { ...each, only, planted };
    return;
  }
  const endMs = performance.now() + minutes * 60_000;
  if (kind === 'minutes') {
    let seed = seedStart;
    do yield jobOf(command, seed++);
    while (performance.now() < endMs);
    return;
  }
  const isTimed = kind === 'nightly';
  for (let seed = seedStart; seed < seedEnd && !(isTimed && performance.now() >= endMs); seed++) {
    const turn = isTimed && !isOfOneKind(command) ? seed % SEEDS_PER_TIERED : undefined;
    const drawsUnits = turn !== undefined && turn !== 1 && seed % SEEDS_PER_UNITS === 0;
    yield {
      ...jobOf(command, seed),
      isTiered: isTiered || turn === 0,
      isMixed: isMixed || turn === 1,
      hasUnits: hasUnits || drawsUnits,
    };
    if (turn !== undefined && seed % SEEDS_PER_JOBS === 0) yield { seed, only, planted, hasJobs: true };
  }
  if (kind !== 'ci' || isOfOneKind(command)) return;
  for (const each of SPECIAL_SEEDS_CI) yield { ...each, only, planted };
}

function writeHistory({ histories }: Command, { seed, keys }: SeedResult): void {
  if (histories === undefined || keys === undefined) return;
  mkdirSync(histories, { recursive: true });
  writeFileSync(path.join(histories, `${seed}.json`), JSON.stringify(keys.operations));
}

async function runOne(command: Command): Promise<boolean> {
  const job = jobOf(command, command.seedStart);
  let hasPassed = false;
  const onResult = (done: JobResult): void => {
    writeHistory(command, done.result);
    if (command.trace) for (const line of done.result.events) say(line);
    say(describeFailure(done) + describeResult(done));
    hasPassed = done.result.failure === undefined;
  };
  // This process has loaded the product already, so a planted bug needs another one.
  if (job.planted === undefined) onResult(await runJob(job));
  else await runJobs(import.meta.filename, [job].values(), { onResult, planted: job.planted });
  return hasPassed;
}

async function runMany(command: Command): Promise<boolean> {
  const total = emptyCoverage();
  const tiered = { total: emptyTierCoverage(), count: 0 };
  const jobs = { total: emptyJobCoverage(), count: 0 };
  const losses = { total: emptyLossCoverage(), count: 0 };
  const queues = { total: emptyQueueCoverage(), count: 0 };
  const keys = { total: emptyKeyCoverage(), count: 0 };
  const pairs = new Pairs();
  const hasTiered = command.isTiered || command.kind === 'nightly';
  const kinds =
    command.only ?? (hasTiered ? TIERED_FAULT_KINDS : FAULT_KINDS).filter((kind) => mayDraw(command.seedStart, kind));
  const places = new Places(command.hasUnits || command.kind === 'nightly' ? [...kinds, 'unit-loss'] : kinds);
  const partitions: PartitionCounts = { all: 0, exempt: 0, exemptOnce: 0 };
  let passed = 0;
  let failed = 0;
  let thin = 0;
  let lastingCount = 0;
  /** Without the additional seeds with jobs. */
  let ended = 0;
  const isNightly = command.kind === 'nightly';
  const seedCount = command.seedEnd - command.seedStart;
  await runJobs(import.meta.filename, seedsOf(command), {
    planted: command.planted,
    workers: command.workers,
    onResult: (done) => {
      const { failure, coverage, tierCoverage, lossCoverage, queueCoverage, isThin } = done.result;
      writeHistory(command, done.result);
      if (done.result.keys !== undefined) {
        addCoverage(keys.total, done.result.keys.coverage);
        keys.count++;
      }
      if (queueCoverage !== undefined) {
        addCoverage(queues.total, queueCoverage);
        queues.count++;
      }
      if (lossCoverage !== undefined) {
        addCoverage(losses.total, lossCoverage);
        losses.count++;
      }
      if (tierCoverage !== undefined) {
        addCoverage(tiered.total, tierCoverage);
        tiered.count++;
      }
      if (done.job.hasJobs) {
        addCoverage(jobs.total, done.result.jobCoverage ?? emptyJobCoverage());
        jobs.count++;
      } else if (done.job.isLasting) lastingCount++;
      else if (done.job.isMixed) pairs.add(failure === undefined ? (done.result.mixed ?? []) : [], done.job.mix);
      else {
        addCoverage(total, coverage);
        places.add(optionsOf(done.job), done.result.struck, coverage);
      }
      addPartitions(partitions, done.result.partitions);
      if (failure !== undefined) failed++;
      else if (isThin) thin++;
      else passed++;
      if (!isNightly || failure !== undefined) say(describeFailure(done) + describeResult(done));
      if (done.job.hasJobs && !command.hasJobs) return;
      ended++;
      if (isNightly && ended % SEEDS_PER_REPORT === 0) say(`${ended} of ${seedCount} seeds, ${failed} failed`);
    },
  });
  const count = passed + failed + thin - jobs.count - lastingCount;
  if (isNightly) say(`${ended} of ${seedCount} seeds, starting at ${command.seedStart}`);
  if (count > pairs.seedCount) {
    say(`met: ${describeCoverage(total)}`);
    if (tiered.count > 0) say(`${tiered.count} tiered seeds met: ${describeCoverage(tiered.total)}`);
    say(`seeds that met what they drew: ${places.describe()}`);
    const unvisited = places.unvisited();
    if (unvisited.length > 0) say(`met by no seed: ${unvisited.join(', ')}`);
  }
  if (pairs.seedCount > 0) say(pairs.describe());
  if (losses.count > 0) say(`${losses.count} seeds with losses met: ${describeCoverage(losses.total)}`);
  if (queues.count > 0) say(`${queues.count} mixed seeds with queues met: ${describeCoverage(queues.total)}`);
  if (keys.count > 0) say(`${keys.count} mixed seeds with keys met: ${describeCoverage(keys.total)}`);
  if (jobs.count > 0) say(`${jobs.count} seeds with jobs met: ${describeCoverage(jobs.total)}`);
  say(describePartitions(partitions));
  if (thin > 0) say(`${thin} seeds met too little to count`);
  const hasAllFixed = command.kind === 'ci' && !isOfOneKind(command);
  const sums = { ordinary: total, tiered: tiered.total, jobs: jobs.total, pairs: pairs.metCount };
  // With chosen kinds of faults or a planted bug, the coverage is not representative. Tiered seeds draw fewer faults.
  const missing =
    command.only || command.planted || command.mix
      ? []
      : [
          ...missed(total, places, count - tiered.count - pairs.seedCount, isNightly),
          ...(hasAllFixed ? fixedShortfalls(sums) : []),
          ...pairs.shortfalls(),
          ...sumsBelow(TIER_SUMS_MIN, tiered.total, tiered.count),
          ...sumsBelow(LOSS_SUMS_MIN, losses.total, losses.count),
          ...sumsBelow(QUEUE_SUMS_MIN, queues.total, queues.count),
          ...sumsBelow(KEY_SUMS_MIN, keys.total, keys.count),
          ...sumsBelow(JOB_SUMS_MIN, jobs.total, jobs.count),
        ];
  for (const each of missing) say(`FAILED coverage: ${each}`);
  failed += missing.length;
  say(`${passed} passed, ${failed} failed`);
  return failed === 0 && passed > 0;
}

function missed(total: Coverage, places: Places, seedCount: number, isNightly: boolean): string[] {
  const missing = shortfalls(total, seedCount);
  const [losses, lossesMin] = [places.met('power-loss-of-all'), Math.floor(seedCount / SEEDS_PER_POWER_LOSS_MAX)];
  if (isNightly && losses < lossesMin)
    missing.push(`power-loss-of-all in ${losses} of ${seedCount} seeds, at least ${lossesMin} expected`);
  return missing;
}

async function main(args: readonly string[]): Promise<boolean> {
  const command = parseCommand(args, Date.now() % FRESH_SEED_END);
  const { planted } = command;
  switch (command.kind) {
    case 'seed':
      return runOne(command);
    case 'planted':
      return planted !== undefined && (await catchPlanted(import.meta.filename, planted, command, say));
    case 'all-planted':
      return catchAllPlanted(import.meta.filename, command, say);
    case 'table':
      return writeTable(import.meta.filename, command, say);
    case 'requests':
      return sendRequests(import.meta.filename, command, say);
    case 'grid': {
      const cells = gridCells(command.cells ?? '');
      if (cells.length === 0) throw new UsageError(`no cell of the grid has "${command.cells}" in its name`);
      await runGrid(cells, command, say);
      return true;
    }
    case 'nightly': {
      const areServed = await sendRequests(
        import.meta.filename,
        { ...command, minutes: command.minutes * REQUESTS_SHARE },
        say,
      );
      return (await runMany({ ...command, minutes: command.minutes * (1 - REQUESTS_SHARE) })) && areServed;
    }
    case 'seeds':
    case 'ci':
    case 'further':
    case 'minutes':
      return runMany(command);
  }
}

if (process.argv[2] === '--worker') serveJobs();
else {
  try {
    process.exitCode = (await main(process.argv.slice(2))) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 2;
  }
}
