import type { LeaderEpoch, MetricSample } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { ClusterProblem, ManifestEntry } from '@moldau/proto';
import type { CoordinatorContext } from './coordinator-context.ts';
import type { StateChange } from './coordinator-records.ts';
import type { CoordinatorState } from './coordinator-state.ts';

/** The keeper during one leader epoch, as its tasks see it. */
export interface ActiveCoordinator {
  readonly context: CoordinatorContext;
  /** The age clock of its log, which no wrong wall clock moves ahead. */
  readonly ageMs: number;
  readonly leaderEpoch: LeaderEpoch;
  /** Time between two sweeps. */
  readonly garbageCollectionMs: number;
  /** Why the last sweep has failed; undefined after a success. */
  readonly garbageCollectionError: Error | undefined;
  /** Has all appended changes, also those that are not replicated yet. */
  readonly state: CoordinatorState;
  /** Those of this keeper's last catalog; undefined before its first. */
  readonly savedEntries: readonly ManifestEntry[] | undefined;
  /**
   * Stores changes with different keys, in order and under new versions. Resolves when they are replicated. The first 500,
   * up to 512 KiB, change the state at once and together. A note must come before the heads that it keeps.
   *
   * @throws RequestError; the changes, or the first of them, may still be stored
   */
  store(changes: readonly StateChange[]): Promise<void>;
  /** Saves the state as it is now or later. @throws RequestError, and errors of the storage */
  save(): Promise<void>;
  /** Returns metadata with all changes before this call, in which this is still the keeper. @throws RequestError */
  confirmedImage(): Promise<ClusterImage>;
  /** No sweep takes its catalog during the work. So it may store any head that was current meanwhile, and new objects. */
  betweenGarbageCollections<T>(work: () => Promise<T>): Promise<T>;
  /** @throws RequestError once the leadership has ended, and during a recovery */
  checkReady(): void;
  /** Makes the next sweep due. @throws RequestError */
  collectGarbageSoon(): Promise<void>;
}

/** Further work of the keeper. Its methods are called only while the keeper is ready. */
export interface CoordinatorTask {
  /** Called about ten times a second. */
  runDue(): void;
  problems?(): ClusterProblem[];
  samples?(): Iterable<MetricSample>;
}

export type CoordinatorTaskMaker<Task extends CoordinatorTask = CoordinatorTask> = (
  coordinator: ActiveCoordinator,
) => Task;
