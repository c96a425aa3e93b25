/** The seeds of the second tier: the fixed ones with their minimum coverage, and further ones that a commit chooses. */
// biome-ignore lint/style/noRestrictedImports: scripts/run-tests/test.ts passes the tier in the environment
import { env } from 'node:process';
import { chosenSeed } from '@moldau/sim-host/test-choice';
import { type Coverage, namesOf, SEEDS_JUDGED, SUMS_MIN } from '../coverage.ts';
import { JOB_SUMS_MIN, type JobCoverage } from '../jobs/job-coverage.ts';
import { mixWithAbsence, mixWithLoss, mixWithQueues } from '../mixed/mix.ts';
import { TIER_SUMS_MIN, type TierCoverage } from '../tiering.ts';
import type { Job } from './job.ts';

type Seed = Omit<Job, 'only' | 'planted'>;

/** The numbers of fixed seeds. Twelve ordinary ones take all turns at the loops. */
const COUNTS =
  env['TEST_TIER'] === 'nightly'
    ? { ordinary: SEEDS_JUDGED, units: 12, tiered: 12, mixed: 16, absences: 16, losses: 8, jobs: 48 }
    : { ordinary: 12, units: 2, tiered: 4, mixed: 6, absences: 6, losses: 3, jobs: 4 };

export const ORDINARY_SEEDS_CI: number = COUNTS.ordinary;

const ONCE_FAILED: readonly Seed[] = [
  // It has found a fallback copy that was written again while its first upload was under way.
  { seed: 9_002_140, isTiered: true, hasUnits: true },
  // The last attempt of a deletion meets a broker with old metadata.
  { seed: 85_678_572, hasUnits: true },
  // They have found a false deletion by stale metadata, a lost answer about a duplicate, and a late acknowledgement.
  ...[154, 389, 480].map((seed) => ({ seed, hasJobs: true })),
  // A broker that asked another as an anonymous client, and a claim in the bucket. They end in a failover and a restore.
  ...[9, 86].map((seed) => ({ seed, isMixed: true, mix: mixWithQueues(seed) })),
  // A hanging controller disk beside a killed unit, lost large packets, lost responses to the heartbeats of all brokers
  // and of one, and markers that waited for a demoted leader. Then a single cut link, metadata from a controller with a slow
  // disk, a demoted follower whose slowness had become usual, a stutter that the pauses of pings hid, sparse stalls, and
  // a new controller that took a dead broker for a bad link.
  ...[3, 7, 13, 22, 33, 70, 159, 163, 324, 516, 687, 689].map((seed) => ({ seed, isLasting: true })),
];

/** The fixed seeds that follow the ordinary ones. */
export const SPECIAL_SEEDS_CI: readonly Seed[] = [
  ...firstSeeds(COUNTS.units, { hasUnits: true }),
  ...firstSeeds(COUNTS.tiered, { isTiered: true }),
  ...firstSeeds(COUNTS.mixed, { isMixed: true }),
  ...firstSeeds(COUNTS.absences, { isMixed: true }).map((each) => ({ ...each, mix: mixWithAbsence(each.seed) })),
  ...firstSeeds(COUNTS.losses, { isMixed: true }).map((each) => ({ ...each, mix: mixWithLoss(each.seed) })),
  ...firstSeeds(COUNTS.jobs, { hasJobs: true }),
  ...ONCE_FAILED,
];

/** Returns one new seed of each kind, and a second mixed one. */
export function furtherSeeds(choice: string): Seed[] {
  const kinds = [{}, { hasUnits: true }, { isTiered: true }, { isMixed: true }, { isMixed: true }, { hasJobs: true }];
  return kinds.map((kind, index) => ({ seed: chosenSeed(`${choice} ${index}`), ...kind }));
}

/** What the fixed seeds of each kind have met together. */
export interface FixedSums {
  readonly ordinary: Coverage;
  readonly tiered: TierCoverage;
  readonly jobs: JobCoverage;
  /** Pairs of features and actions that have met in a mixed seed. */
  readonly pairs: number;
}

/** Events that few fixed seeds meet, or none. Any change of the product can move them away, so longer runs judge them. */
export const RARE_EVENTS: readonly (keyof TierCoverage | keyof JobCoverage)[] = [
  'bucketRecoveries',
  'recoveredHistories',
  'partialPoints',
  'forksByTime',
  'forksAtPoints',
  'foreignForks',
  'undeletes',
  'attemptsLost',
  'kafkaDeliveries',
];
/** About a third of the usual number. */
const PAIRS_MIN = 20;
/** The sums of few seeds vary more, so each seed needs only this share of what it needs in a long run. */
const SHARE_OF_LONG_RUNS = 0.5;

/** Returns the sums of the fixed seeds that are too low. Every event but the rare ones must occur. */
export function fixedShortfalls({ ordinary, tiered, jobs, pairs }: FixedSums): string[] {
  return [
    ...below(SUMS_MIN, ordinary, { kind: 'ordinary', count: COUNTS.ordinary + COUNTS.units }),
    ...below(TIER_SUMS_MIN, tiered, { kind: 'tiered', count: COUNTS.tiered }),
    ...below(JOB_SUMS_MIN, jobs, { kind: 'job', count: COUNTS.jobs }),
    ...(pairs < PAIRS_MIN ? [`pairs ${pairs} in the fixed mixed seeds, at least ${PAIRS_MIN} expected`] : []),
  ];
}

function below<Name extends string>(
  sumsMin: Record<Name, number>,
  total: Record<Name, number>,
  { kind, count }: { readonly kind: string; readonly count: number },
): string[] {
  return namesOf(sumsMin)
    .filter((name) => !RARE_EVENTS.some((rare) => rare === name))
    .flatMap((name) => {
      const min = Math.max(1, Math.floor((sumsMin[name] * SHARE_OF_LONG_RUNS * count) / SEEDS_JUDGED));
      return total[name] < min ? `${name} ${total[name]} in the fixed ${kind} seeds, at least ${min} expected` : [];
    });
}

function firstSeeds(length: number, kind: Omit<Seed, 'seed'>): Seed[] {
  return Array.from({ length }, (_, index) => ({ seed: index + 1, ...kind }));
}
