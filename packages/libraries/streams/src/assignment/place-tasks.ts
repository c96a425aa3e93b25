/**
 * Decides which instance runs each task, and which instances keep copies of its state.
 *
 * The target is balanced: the numbers of tasks of any two instances differ by at most one, in total and within each
 * subtopology. Within this limit a task goes where its state is. If its target would have to restore first while another
 * instance is caught up, that one runs it, and the target warms up a copy.
 */
import { present } from '@moldau/base';

/** The tasks of one subtopology. */
export interface TaskGroup {
  readonly tasks: readonly string[];
  readonly isStateful: boolean;
}

/** What an instance reports about itself. */
export interface Candidate {
  /** Unique, and the same in each rebalance. */
  readonly id: string;
  /** Tasks that it has as active tasks. */
  readonly owned: ReadonlySet<string>;
  /** Tasks that it runs, or whose copy is near the end of the changelogs. */
  readonly caughtUp: ReadonlySet<string>;
  /** Sum of the checkpoint of each task that has local state. */
  readonly offsets: ReadonlyMap<string, number>;
}

export interface Placement {
  readonly active: string[];
  readonly standbys: string[];
  /** Those of the standbys that become active when they have caught up. */
  readonly warmUps: string[];
}

/** Returns the placement of each candidate. The result does not depend on their order. */
export function placeTasks(
  groups: readonly TaskGroup[],
  candidates: readonly Candidate[],
  standbyCount: number,
): ReadonlyMap<Candidate, Placement> {
  const sorted = candidates.toSorted((left, right) => (left.id < right.id ? -1 : 1));
  const placed = new Map(
    sorted.map((each): [Candidate, Placement] => [each, { active: [], standbys: [], warmUps: [] }]),
  );
  if (sorted.length === 0) return placed;
  const of = (candidate: Candidate): Placement => present(placed.get(candidate), 'a placement');
  const extras = new Map<Candidate, number>();
  const holders = new Map<string, Candidate[]>();
  for (const group of groups) {
    const targets = targetsOf(group.tasks, quotasOf(group.tasks, sorted, extras));
    for (const task of group.tasks) {
      const target = present(targets.get(task), 'a target');
      const [best = target] = byState(task, sorted);
      const mustWarmUp = group.isStateful && best.caughtUp.has(task) && !target.caughtUp.has(task);
      of(mustWarmUp ? best : target).active.push(task);
      if (mustWarmUp) {
        of(target).standbys.push(task);
        of(target).warmUps.push(task);
      }
      if (group.isStateful) holders.set(task, mustWarmUp ? [best, target] : [target]);
    }
  }
  const share = Math.ceil((holders.size * standbyCount) / sorted.length);
  for (const [task, taken] of holders) {
    const load = (candidate: Candidate): number => of(candidate).standbys.length;
    const free = sorted.filter((each) => !taken.includes(each)).sort((left, right) => load(left) - load(right));
    const ranked = byState(task, free).sort(
      (left, right) => Number(load(left) >= share) - Number(load(right) >= share),
    );
    for (const each of ranked.slice(0, Math.max(standbyCount + 1 - taken.length, 0))) of(each).standbys.push(task);
  }
  return placed;
}

/** Shares the tasks equally. The rest goes to those who got the fewest `extras` of other subtopologies. */
function quotasOf(
  tasks: readonly string[],
  candidates: readonly Candidate[],
  extras: Map<Candidate, number>,
): Map<Candidate, number> {
  const base = Math.floor(tasks.length / candidates.length);
  // Those who have an extra task are equal. If their copies counted, each warm-up could change who has to give one up.
  const claimOf = ({ owned, offsets }: Candidate): number =>
    countIn(owned, tasks) > base ? tasks.length + 1 : countIn(offsets, tasks);
  const ranked = candidates
    .map((candidate) => ({ candidate, extra: extras.get(candidate) ?? 0, claim: claimOf(candidate) }))
    .sort((left, right) => left.extra - right.extra || right.claim - left.claim);
  const quotas = new Map(candidates.map((candidate) => [candidate, base]));
  for (const { candidate, extra } of ranked.slice(0, tasks.length % candidates.length)) {
    quotas.set(candidate, base + 1);
    extras.set(candidate, extra + 1);
  }
  return quotas;
}

/** Fills the quotas, with the best pairs of task and candidate first. */
function targetsOf(tasks: readonly string[], quotas: Map<Candidate, number>): ReadonlyMap<string, Candidate> {
  const candidates = [...quotas.keys()];
  const takers = candidates.filter((each) => countIn(each.owned, tasks) < (quotas.get(each) ?? 0));
  const pairs = tasks.flatMap((task) => {
    // An owner with too many tasks gives up those of which a taker has the most.
    const moveCost = -Math.max(0, ...takers.map((each) => rankOf(task, each)));
    const newest = Math.max(...candidates.map(({ offsets }) => offsets.get(task) ?? 0));
    return candidates.map((candidate) => {
      const deficit = candidate.caughtUp.has(task) ? 0 : newest - (candidate.offsets.get(task) ?? 0);
      return { task, candidate, rank: rankOf(task, candidate), deficit, moveCost };
    });
  });
  const targets = new Map<string, Candidate>();
  for (const { task, candidate } of pairs.sort(
    (left, right) => right.rank - left.rank || left.deficit - right.deficit || right.moveCost - left.moveCost,
  )) {
    const quota = quotas.get(candidate) ?? 0;
    if (quota === 0 || targets.has(task)) continue;
    targets.set(task, candidate);
    quotas.set(candidate, quota - 1);
  }
  return targets;
}

/** Sorts candidates by how soon they can run the task. */
function byState(task: string, candidates: readonly Candidate[]): Candidate[] {
  const offset = ({ offsets }: Candidate): number => offsets.get(task) ?? 0;
  return candidates.toSorted((left, right) => rankOf(task, right) - rankOf(task, left) || offset(right) - offset(left));
}

function rankOf(task: string, { owned, caughtUp, offsets }: Candidate): number {
  return (caughtUp.has(task) ? 4 : offsets.has(task) ? 2 : 0) + (owned.has(task) ? 1 : 0);
}

function countIn(set: { has(task: string): boolean }, tasks: readonly string[]): number {
  return tasks.filter((task) => set.has(task)).length;
}
