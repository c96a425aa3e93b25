// biome-ignore lint/style/noRestrictedImports: the table is a file of the repository
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { sliced } from '@moldau/sim-host/test-choice';
import { catches, PLANTED_CASES, type PlantedCase } from '../planted/table.ts';
import type { Command } from './arguments.ts';
import type { Job } from './job.ts';
import { runJobs } from './pool.ts';
import { describeFailure } from './report.ts';
import { runJob } from './run-job.ts';

const TABLE_PATH = path.join(import.meta.dirname, '../planted/caught.md');
const SEED_COLUMN = 6;

type Range = Pick<
  Command,
  'seedStart' | 'seedEnd' | 'only' | 'isTiered' | 'hasUnits' | 'hasJobs' | 'isLasting' | 'workers' | 'slice'
> & {
  /** A seed to try before the others. */
  readonly firstSeed?: number;
};

interface PlantedVerdict {
  readonly planted: PlantedCase;
  /** The lowest seed that caught the bug with an expected check and passes without the bug. */
  readonly seed: number | undefined;
  readonly invariant: string;
  /** Lower seeds that failed with a different check. */
  readonly others: readonly string[];
}

/** Returns whether every case of the table for this bug is caught. */
export async function catchPlanted(
  entry: string,
  bug: string,
  range: Range,
  say: (line: string) => void,
): Promise<boolean> {
  let isCaught = true;
  for (const planted of PLANTED_CASES.filter((each) => each.bug === bug))
    isCaught = (await search(entry, planted, range, say)).seed !== undefined && isCaught;
  return isCaught;
}

/** Returns whether all bugs that a seed has caught before are still caught, by that seed or another one. */
export async function catchAllPlanted(entry: string, range: Range, say: (line: string) => void): Promise<boolean> {
  const seeds = sliced([...recordedSeeds()], range.slice ?? { number: 1, count: 1 });
  let caughtCount = 0;
  for (const [planted, firstSeed] of seeds)
    if ((await search(entry, planted, { ...range, firstSeed }, say)).seed !== undefined) caughtCount++;
  say(`${caughtCount} passed, ${seeds.length - caughtCount} failed`);
  return caughtCount === seeds.length;
}

/** Returns the cases for which the table names a seed. */
export function recordedSeeds(page: string = readFileSync(TABLE_PATH, 'utf8')): Map<PlantedCase, number> {
  const lines = page.split('\n');
  const seeds = new Map<PlantedCase, number>();
  for (const planted of PLANTED_CASES) {
    const row = lines.find((line) => line.startsWith(rowStart(planted)));
    const seed = Number.parseInt(row?.split('|')[SEED_COLUMN] ?? '', 10);
    if (!Number.isNaN(seed)) seeds.set(planted, seed);
  }
  return seeds;
}

/** Searches seeds for every planted bug, for those of one kind of seed, or for the given one, in turn. Writes each row as soon as it is known. */
export async function writeTable(entry: string, command: Command, say: (line: string) => void): Promise<boolean> {
  const cases = PLANTED_CASES.filter(
    ({ bug, isTiered, hasJobs, isLasting }) =>
      (command.planted ?? bug) === bug &&
      (hasJobs || !command.hasJobs) &&
      (isLasting || !command.isLasting) &&
      (isTiered || !command.isTiered),
  );
  let caughtCount = 0;
  for (const planted of cases) {
    const verdict = await search(entry, planted, command, say);
    if (verdict.seed !== undefined) caughtCount++;
    writeFileSync(TABLE_PATH, tablePage(readFileSync(TABLE_PATH, 'utf8'), verdict));
  }
  say(`${caughtCount} of ${cases.length} caught; see ${path.relative('.', TABLE_PATH)}`);
  return caughtCount === cases.length;
}

/** Runs seeds with the bug enabled until an expected check catches it. */
async function search(
  entry: string,
  planted: PlantedCase,
  { seedStart, seedEnd, firstSeed, only = planted.only, isTiered, hasUnits, hasJobs, isLasting, workers }: Range,
  say: (line: string) => void,
): Promise<PlantedVerdict> {
  const { bug, mix } = planted;
  const each = {
    only,
    planted: bug,
    isTiered: isTiered || planted.isTiered === true,
    hasUnits: hasUnits || planted.hasUnits === true,
    hasJobs: hasJobs || planted.hasJobs === true,
    isLasting: isLasting || planted.isLasting === true,
    isMixed: mix !== undefined,
    mix,
  };
  const failures = new Map<number, string>();
  const isCaught = (): boolean => [...failures.values()].some((check) => catches(planted, check));
  await runJobs(entry, jobsOf(each, seedStart, seedEnd, firstSeed), {
    onResult: ({ job, result }) => {
      if (result.failure !== undefined) failures.set(job.seed, result.failure.check);
    },
    isDone: isCaught,
    planted: bug,
    workers,
  });
  const found = [...failures].sort(([left], [right]) => left - right);
  const [seed, invariant] = found.find(([, check]) => catches(planted, check)) ?? [undefined, ''];
  const others = found
    .filter(([other]) => seed === undefined || other < seed)
    .map(([other, check]) => `${other}: ${check}`);
  const without = seed === undefined ? undefined : await runJob({ ...each, seed, planted: undefined });
  // A seed that also fails without the bug proves nothing.
  const isProof = without?.result.failure === undefined;
  if (without !== undefined && !isProof) say(describeFailure(without));
  const verdict = { planted, seed: isProof ? seed : undefined, invariant, others };
  say(describe(verdict));
  return verdict;
}

function* jobsOf(each: Omit<Job, 'seed'>, seedStart: number, seedEnd: number, firstSeed?: number): Generator<Job> {
  if (firstSeed !== undefined) yield { ...each, seed: firstSeed };
  for (let seed = seedStart; seed < seedEnd; seed++) if (seed !== firstSeed) yield { ...each, seed };
}

function describe({ planted: { bug }, seed, invariant, others }: PlantedVerdict): string {
  const also = others.length > 0 ? ` (lower seeds: ${others.join(', ')})` : '';
  return seed === undefined ? `${bug}: NOT caught${also}` : `${bug}: caught by ${invariant} at seed ${seed}${also}`;
}

/** Returns the page with this verdict's row in place of its old one. */
export function tablePage(before: string, verdict: PlantedVerdict): string {
  const known = before.split('\n');
  const rows = PLANTED_CASES.flatMap((planted) =>
    planted === verdict.planted ? [rowOf(verdict)] : known.filter((line) => line.startsWith(rowStart(planted))),
  );
  return `# Planted bugs and the invariants that catch them

Written by \`npm run sim -- --table\`, each row as soon as it is known. The search runs seeds from 1 to at most 1,000, or chosen ones, with one bug
enabled at a time. The workload is that of every other seed, and so are the faults unless the row names some. If a bug can violate
another invariant first, that one counts too. The seed that catches a bug passes without it. A change of the code can
move the seeds. A bug without a row was not searched so. For those, \`test/planted/catching-tests.ts\` names a test that catches it.

| bug | what it does | expected invariant | or | caught by | seed | lower seeds that failed otherwise |
|---|---|---|---|---|---|---|
${rows.join('\n')}
`;
}

function rowStart({ bug, inverts }: PlantedCase): string {
  return `| \`${bug}\` | ${inverts} |`;
}

function rowOf({ planted, seed, invariant, others }: PlantedVerdict): string {
  const { primary, alternative, only, isTiered, hasUnits, hasJobs, isLasting, mix } = planted;
  const other = alternative === undefined ? '' : `${alternative.invariant}: ${alternative.because}`;
  const seen = seed === undefined ? '**not caught**' : invariant;
  const world = [isTiered && '--tiered', hasUnits && '--units', hasJobs && '--jobs', isLasting && '--lasting']
    .filter(Boolean)
    .join(' ');
  const kind = mix === undefined ? world : `--mixed --with ${mix.join(',')}`;
  const flags = `${kind} ${only === undefined ? '' : `--only ${only.join(',')}`}`.trim();
  const needed = flags === '' || seed === undefined ? (seed ?? '') : `${seed}, \`${flags}\``;
  return `${rowStart(planted)} ${primary} | ${other} | ${seen} | ${needed} | ${others.join(', ')} |`;
}
