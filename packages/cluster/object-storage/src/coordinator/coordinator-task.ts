import type { LeaderEpoch, MetricSample } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { ClusterProblem, ManifestEntry } from '@moldau/proto';
import type { CoordinatorContext } from './coordinator-context.ts';
import type { StateChange } from './coordinator-records.ts';
import type { CoordinatorState } from './coordinator-state.ts';

/** The storage coordinator during one leader epoch, as its tasks see it. */
export interface ActiveCoordinator {
  readonly context: CoordinatorContext;
  /** The current time by the retention clock of `__tier_state`, which follows the wall clock but never jumps ahead. */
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
   * Writes the changes to `__tier_state` in order, each with a new version, and resolves when they are replicated. No
   * two changes may have the same key. The first 500 changes, up to 512 KiB, are applied to `state` together before
   * this method returns. If an entry keeps partition manifests from being dropped, it must come before those manifests.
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
   * Runs `work`, and meanwhile keeps garbage collection from taking the snapshot of the state that decides which
   * objects are in use. So `work` may store references to new objects, and to any partition manifest that was current
   * while it ran, and garbage collection will not delete their objects.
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
