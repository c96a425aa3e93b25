/** What a worker tells the leader. */
export interface Claim {
  readonly worker: string;
  /** Generation of its last assignment; -1 if the group has removed it since. */
  readonly generation: number;
  /** Tasks that it runs, may start, or is still stopping. */
  readonly owned: readonly string[];
}

export interface TaskShare {
  readonly tasks: string[];
  /** Tasks that the worker must stop. It then joins again, and the next generation gives them to others. */
  readonly moving: string[];
}

/**
 * Returns the share of each worker. In the end their sizes differ by at most one, and as few tasks as possible have
 * moved. No worker gets a task that another one owns. Neighbours in `tasks` go to different workers.
 */
export function assignTasks(tasks: readonly string[], claims: readonly Claim[]): Map<string, TaskShare> {
  const free = new Set(tasks);
  // Of two claims to a task, the one from the later generation holds.
  const shares = claims
    .toSorted((left, right) => right.generation - left.generation || (left.worker < right.worker ? -1 : 1))
    .map(({ worker, owned }) => ({ worker, tasks: owned.filter((task) => free.delete(task)) }))
    .sort((left, right) => right.tasks.length - left.tasks.length)
    .map((share, rank) => {
      const quota = Math.floor(tasks.length / claims.length) + (rank < tasks.length % claims.length ? 1 : 0);
      return { worker: share.worker, quota, ...releaseSurplus(share.tasks, quota) };
    });
  for (const task of free) {
    const [least] = shares
      .filter((share) => share.tasks.length < share.quota)
      .sort((left, right) => left.tasks.length - right.tasks.length);
    least?.tasks.push(task);
  }
  return new Map(shares.map(({ worker, tasks, moving }) => [worker, { tasks, moving }]));
}

/** Gives up tasks at even distances, so that those of one connector spread. */
function releaseSurplus(owned: readonly string[], quota: number): TaskShare {
  const kept = (count: number): number => Math.ceil((count * quota) / owned.length);
  const share: TaskShare = { tasks: [], moving: [] };
  for (const [index, task] of owned.toSorted().entries())
    (kept(index + 1) > kept(index) ? share.tasks : share.moving).push(task);
  return share;
}
