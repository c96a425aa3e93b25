/**
 * State of an instance. `restoring`: a global table or an active task is being loaded; the other tasks may run.
 * `outdated`: another instance has a newer topology, and has all tasks.
 */
export type ApplicationState = 'rebalancing' | 'restoring' | 'running' | 'outdated' | 'closing' | 'closed' | 'failed';

/** A task on this instance. */
export interface TaskStatus {
  /** `<subtopology>-<partition>`, or `<subtopology>-global` for a global table. */
  readonly id: string;
  readonly state: 'restoring' | 'running' | 'standby';
  /**
   * Offsets that it has not read yet: of its sources while it runs, otherwise of its changelogs. undefined while this is
   * unknown.
   */
  readonly lag: number | undefined;
  /** Records that it has copied into its state since it came to this instance. */
  readonly restoredCount: number;
  /** Unix time in ms that its sources have reached. Only while it runs, and if a step follows that time. */
  readonly timeMs?: number;
}
