import type { LeaderEpoch, MetricSample } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { ClusterProblem, ManifestEntry } from '@moldau/proto';
import type { CoordinatorContext } from './coordinator-context.ts';
import type { StateChange } from './coordinator-records.ts';
import type { CoordinatorState } from './coordinator-state.ts';

/** The storage coordinator during one leader epoch, as its tasks see it. */
export interface ActiveCoordinator {
  readonly context: CoordinatorContext;
  /** The current time by the age clock of `__tier_state`. Unlike the wall clock, it cannot jump ahead. */
  readonly ageMs: number;
  readonly leaderEpoch: LeaderEpoch;
  /** The time between two garbage collections. */
  readonly garbageCollectionMs: number;
  /** Why the last garbage collection failed; undefined if it succeeded. */
  readonly garbageCollectionError: Error | undefined;
  /** The coordinator's state. It includes changes that are appended but not replicated yet. */
  readonly state: CoordinatorState;
  /** The entries of the last cluster manifest that this coordinator has saved; undefined before its first save. */
  readonly savedEntries: readonly ManifestEntry[] | undefined;
  /**
   * Stores the changes in order, under new versions, and resolves when they are replicated. Their keys must differ. The
   * first 500 changes, up to 512 KiB, are applied to the state immediately and together. An entry must come before the
   * partition manifests that it keeps alive.
   *
   * @throws RequestError, in which case all changes or the first few may still have been stored
   */
  store(changes: readonly StateChange[]): Promise<void>;
  /**
   * Saves a cluster manifest with the current state, or a later one.
   *
   * @throws RequestError, and errors of object storage
   */
  save(): Promise<void>;
  /**
   * Returns metadata that includes all changes made before this call, and in which this broker is still the storage
   * coordinator.
   *
   * @throws RequestError
   */
  confirmedImage(): Promise<ClusterImage>;
  /**
   * Runs the work while no garbage collection can choose the cluster manifest that it marks from. The work may
   * therefore store new objects, and any partition manifest that was current while it ran.
   */
  betweenGarbageCollections<T>(work: () => Promise<T>): Promise<T>;
  /** @throws RequestError if this broker is no longer the storage coordinator, or is reloading its state */
  checkReady(): void;
  /** Schedules a garbage collection to run soon. @throws RequestError */
  collectGarbageSoon(): Promise<void>;
}

/**
 * Additional work of the storage coordinator, such as restore points. Its methods are called only while the coordinator
 * is ready.
 */
export interface CoordinatorTask {
  /** Starts any work that is due. It is called about ten times a second. */
  runDue(): void;
  problems?(): ClusterProblem[];
  samples?(): Iterable<MetricSample>;
}

export type CoordinatorTaskMaker<Task extends CoordinatorTask = CoordinatorTask> = (
  coordinator: ActiveCoordinator,
) => Task;
