import type { LeaderEpoch, MetricSample } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { ClusterProblem, KeeperNote } from '@moldau/proto';
import type { KeeperContext } from './coordinator-context.ts';
import type { KeeperChange } from './coordinator-records.ts';
import type { KeeperState } from './coordinator-state.ts';

/** The keeper during one leader epoch, as its tasks see it. */
export interface ActiveKeeper {
  readonly context: KeeperContext;
  /** The age clock of its log, which no wrong wall clock moves ahead. */
  readonly ageMs: number;
  readonly leaderEpoch: LeaderEpoch;
  /** Time between two sweeps. */
  readonly sweepMs: number;
  /** Why the last sweep has failed; undefined after a success. */
  readonly sweepError: Error | undefined;
  /** Has all appended changes, also those that are not replicated yet. */
  readonly state: KeeperState;
  /** Those of this keeper's last catalog; undefined before its first. */
  readonly savedNotes: readonly KeeperNote[] | undefined;
  /**
   * Stores changes with different keys, in order and under new versions. Resolves when they are replicated. The first 500,
   * up to 512 KiB, change the state at once and together. A note must come before the heads that it keeps.
   *
   * @throws RequestError; the changes, or the first of them, may still be stored
   */
  store(changes: readonly KeeperChange[]): Promise<void>;
  /** Saves the state as it is now or later. @throws RequestError, and errors of the storage */
  save(): Promise<void>;
  /** Returns metadata with all changes before this call, in which this is still the keeper. @throws RequestError */
  confirmedImage(): Promise<ClusterImage>;
  /** No sweep takes its catalog during the work. So it may store any head that was current meanwhile, and new objects. */
  betweenSweeps<T>(work: () => Promise<T>): Promise<T>;
  /** @throws RequestError once the leadership has ended, and during a recovery */
  checkReady(): void;
  /** Makes the next sweep due. @throws RequestError */
  sweepSoon(): Promise<void>;
}

/** Further work of the keeper. Its methods are called only while the keeper is ready. */
export interface KeeperTask {
  /** Called about ten times a second. */
  runDue(): void;
  problems?(): ClusterProblem[];
  samples?(): Iterable<MetricSample>;
}

export type KeeperTaskMaker<Task extends KeeperTask = KeeperTask> = (keeper: ActiveKeeper) => Task;
