/** What a tiered seed draws and counts in addition. */
import type { StorageTuning } from '@moldau/base';
import { SimRandom } from '@moldau/sim-host';
import type { SimOptions } from './options.ts';
import { pick } from './pick.ts';
import { AGED_TOPIC, RISKED_TOPIC } from './world/topics.ts';

/** Share of topics that are created without tiering. The archivist switches it on under load. */
const LATE_SHARE = 0.25;
/** Share of `replicated` topics that a small seed makes `flushed`. Two crashes would leave it without leader and points. */
const FLUSHED_SHARE = 0.75;
/** Disks keep nothing, their last segment, a second, or everything. */
const LOCAL_RETENTIONS: readonly Readonly<Record<string, string>>[] = [
  { 'local.retention.bytes': '0' },
  { 'local.retention.bytes': '1' },
  { 'local.retention.ms': '1000' },
  {},
];

/** Of this many seeds in a row, one has each of the endings that wait for garbage collections. */
const SEEDS_PER_ENDING = 17;
const SEEDS_PER_PAUSE = 11;
const ENDINGS = [undefined, 'drill', 'retirement'] as const;

/** Minimum sums for each `SEEDS_JUDGED` tiered seeds: about a quarter of the usual sums. A fraction counts only in long runs. */
export const TIER_SUMS_MIN = {
  /** Committed manifests with a higher end. */
  uploads: 200,
  sealedExtents: 80,
  pages: 30,
  /** Uploads after which one extent covers the end of an earlier one. */
  merges: 10,
  /** Committed manifests that lack records of the manifest before, above their start. */
  bucketCompactions: 20,
  /** Committed manifests with a higher start. */
  raisedStarts: 3,
  /** Manifests that began for a log with records. */
  firstCopies: 7,
  savedClusterManifests: 90,
  /** Times at which a disk was the first to give up uploaded records. */
  evictions: 20,
  /** Records that a consumer got after their eviction. */
  remoteReads: 30,
  bucketRecoveries: 0.1,
  /** Recoveries from the bucket that replaced the log. */
  recoveredHistories: 0.1,
  switchesOff: 5,
  garbageCollections: 30,
  sweptObjects: 60,
  points: 20,
  /** Points that began between the first fault and the healing. */
  pointsUnderFaults: 4,
  partialPoints: 2,
  /** Transactions that a point has left open, once for each partition. */
  cutTransactions: 6,
  forksByTime: 0.9,
  forksAtPoints: 0.4,
  foreignForks: 0.7,
  undeletes: 0.3,
  /** Seeds whose first cluster was healed and read back. */
  healings: 1,
  restores: 24,
  restoredPointsUnderFaults: 2,
  /** Restores during which a fault struck the new cluster. */
  restoresUnderFaults: 2,
  restoredAborts: 3,
  restoredOffsets: 10,
  pointsAfterRestores: 2,
  drills: 0.4,
  retirements: 0.3,
  /** Records of restored, forked and undeleted partitions that were compared with their source, and that a client read. */
  inheritedRecords: 400,
  inheritedReads: 200,
};

export type TierCoverage = typeof TIER_SUMS_MIN;

export function emptyTierCoverage(): TierCoverage {
  return Object.fromEntries(Object.keys(TIER_SUMS_MIN).map((name) => [name, 0])) as TierCoverage;
}

/** Sizes and intervals with which a few seconds and kilobytes seal, page, merge and collect garbage. */
export function drawTuning(seed: number): StorageTuning {
  const random = new SimRandom(seed).fork('tiering');
  const between = (min: number, max: number): number => Math.round(random.between(min, max));
  const extentBytes = between(300, 2_000);
  return {
    roundMs: between(200, 900),
    roundBytes: extentBytes * between(1, 8),
    extentBytes,
    packBytes: between(1_000, 8_000),
    blockBytes: between(300, 4_000),
    pageEntries: between(2, 4),
    looseMax: between(2, 8),
    mergeMs: between(1_000, 3_000),
    repackMs: between(4_000, 12_000),
    inFlightBytes: between(2_000, 20_000),
    cacheBytes: random.chance(0.5) ? between(16_000, 64_000) : 1_000_000,
    holdMs: between(100, 1_000),
    readAhead: between(1, 4),
    mapBytes: between(200, 2_000),
    saveMs: between(200, 900),
    garbageCollectionMs: between(1_000, 3_000),
    scrubMs: between(3_000, 20_000),
    scrubBytesPerSecond: 8 * 1024 * 1024,
  };
}

export interface BackupPlan {
  readonly retentionMs: number;
  /** Number of attempts to fork or undelete a topic. */
  readonly forks: number;
  /** Longest delay of a request that makes a point. */
  readonly stepDelayMsMax: number;
  /** Whether a client deletes records while points are cut. */
  readonly purges: boolean;
  /**
   * Whether points pause until the cluster has healed. They keep garbage collections and cleaners from overtaking slow
   * uploads.
   */
  readonly pauses: boolean;
  /** See `backup-run.ts`. */
  readonly ending: 'disaster' | 'retirement' | 'drill';
  /** Time of the disaster, in lengths of the phase with faults. */
  readonly disasterAt: number;
  /** Whether the first cluster heals and is read back before the restore. Otherwise it ends with the disaster. */
  readonly heals: boolean;
  /** Whether the second cluster also forks a topic of the first. */
  readonly forksForeign: boolean;
}

export function drawBackups(seed: number): BackupPlan {
  const random = new SimRandom(seed).fork('backups');
  return {
    retentionMs: random.chance(0.5) ? 0 : Math.round(random.between(1_000, 6_000)),
    forks: Math.floor(random.between(0, 3)),
    ending: ENDINGS[seed % SEEDS_PER_ENDING] ?? 'disaster',
    disasterAt: random.between(0.8, 1.1),
    stepDelayMsMax: random.chance(0.8) ? random.between(5, 40) : 0,
    purges: random.chance(0.3),
    pauses: seed % SEEDS_PER_PAUSE === 0,
    heals: true,
    forksForeign: random.chance(0.2),
  };
}

/** Returns the further configs of a new topic; none unless the seed is tiered. */
export function tierConfigs({ seed, tiering, pace }: SimOptions, topic: string): Readonly<Record<string, string>> {
  if (tiering === undefined) return {};
  const random = new SimRandom(seed).fork(`tiering of ${topic}`);
  return {
    // The past of the aged topic is written once, without the retries of a mirror.
    'remote.storage.enable': String(!random.chance(LATE_SHARE / pace) && topic !== AGED_TOPIC),
    'remote.log.delete.on.disable': 'true',
    'segment.bytes': '4096',
    ...(random.chance(0.5) && { 'segment.ms': '1000' }),
    ...pick(random, LOCAL_RETENTIONS),
    ...(pace > 1 && topic !== RISKED_TOPIC && random.chance(FLUSHED_SHARE) && { durability: 'flushed' }),
  };
}
