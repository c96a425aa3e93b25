import { counted, durationText, getOrCreate, shortened } from '@moldau/base';
import { ABANDONED_MS, dormantAfterMs, isThrowawayGroup, NORMAL_WAIT_MS, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { NO_RECORD, TIME_UNKNOWN } from '../lag/lag-protocol.ts';
import { whyBehind, whyStalled } from './group-causes.ts';
import type { GroupFacts, Late, WatchedPosition } from './group-facts.ts';
import { LossRules } from './loss-rules.ts';
import { type Observation, PartitionProgress } from './partition-progress.ts';

/** A lag of up to this many offsets may consist only of transaction markers. */
const MARKERS_MAX = 16;
/**
 * A group that had members for less than this time counts as a trial: somebody tried it out. Its lag is not a problem.
 */
const TRIAL_MS_MAX = NORMAL_WAIT_MS;

/**
 * Finds the problems of one consumer group. For each topic it finds at most one problem of the group's pace, one of an
 * open transaction, and one of lost records.
 */
export class GroupRules {
  problems: readonly ClusterProblem[] = [];
  /** Notes that are shown instead of problems if the group was used only briefly. */
  notes: readonly ClusterProblem[] = [];
  /** The losses in topics that the group has not used for long. They are shown only to those who ask about the group. */
  dormantNotes: readonly ClusterProblem[] = [];
  /**
   * Whether it is still unknown if the group has a problem. Either a lag could not be measured, or the waiting records
   * look old but the broker has not watched the group for long enough.
   */
  isUndecided = false;
  #progress = new Map<string, Map<number, PartitionProgress>>();
  #losses = new Map<string, LossRules>();
  /**
   * The topics that were assigned when the group was last stable. A group keeps the offsets of topics that it no longer
   * reads.
   */
  #read: ReadonlySet<string> | undefined;

  /**
   * The generation in which the group was found to have been used only briefly. It is stored because the rebalance
   * events that prove this may later be dropped from the timeline.
   */
  #trialGeneration: number | undefined;

  /** Whether the next check should ask the partition's leader to count the records that wait after this offset. */
  needsCount(topic: string, { partition, offset, lag = 0, timestampMs }: WatchedPosition, normalMs: number): boolean {
    const progress = this.#progress.get(topic)?.get(partition);
    if (progress === undefined || lag === 0 || timestampMs === NO_RECORD) return false;
    // Keep counting at an offset where the leader has found no waiting record. The lag in offsets alone would make the
    // group look late again.
    const wasCounted = progress.last.isCounted === true && progress.last.offset === offset;
    return wasCounted || progress.needsCount(normalMs);
  }

  step(facts: GroupFacts): void {
    const { members, isRebalancing, generation } = facts.activity;
    if (isTrial(facts)) this.#trialGeneration = generation;
    const wasTrial = members.length === 0 && this.#trialGeneration === generation;
    if (members.length > 0 && !isRebalancing) {
      const isKnown = members.every(({ topics }) => topics !== undefined);
      this.#read = isKnown
        ? new Set(members.flatMap(({ topics = [] }) => topics.map(({ topic }) => topic)))
        : undefined;
    }
    const before = this.#progress;
    this.#progress = new Map();
    this.isUndecided = false;
    const lossesBefore = this.#losses;
    this.#losses = new Map();
    const isWatched = isInUse(facts);
    const [found, dormant]: [ClusterProblem[], ClusterProblem[]] = [[], []];
    for (const [topic, positions] of isThrowawayGroup(facts.groupId) ? [] : facts.topics) {
      // Skip topics that the group no longer reads. Also skip mirrored topics if the group has no members: a mirror
      // copies the offsets of groups that run on its source cluster.
      if (this.#read?.has(topic) === false || (members.length === 0 && facts.isMirrored(topic))) continue;
      const isDormant = this.#isDormant(facts, topic, positions);
      const late = isWatched && !isDormant ? this.#lateIn(facts, topic, positions, before.get(topic)) : [];
      const own = late.filter(({ verdict }) => verdict.kind !== 'blocked');
      const blocked = late.filter(({ verdict }) => verdict.kind === 'blocked');
      found.push(
        ...(wasTrial ? trialNote(facts, own) : [...lateProblem(facts, own), ...blockedProblem(facts, blocked)]),
      );
      const losses = lossesBefore.get(topic) ?? new LossRules();
      this.#losses.set(topic, losses);
      (isDormant ? dormant : found).push(...losses.step(facts, topic, late));
    }
    [this.problems, this.notes] = wasTrial ? [[], found] : [found, []];
    this.dormantNotes = dormant;
    if (wasTrial) this.isUndecided = false;
  }

  /** Whether the group has not used the topic for so long that nobody is expected to miss its records. */
  #isDormant({ activity, normalMs }: GroupFacts, topic: string, positions: readonly WatchedPosition[]): boolean {
    const limitMs = dormantAfterMs(normalMs);
    const hasRun = activity.members.length > 0 || (activity.emptyMs ?? limitMs) < limitMs;
    if (hasRun && this.#read !== undefined) return false;
    return positions.every(({ partition }) => activity.commitAgeMs(topic, partition) >= limitMs);
  }

  #lateIn(
    facts: GroupFacts,
    topic: string,
    positions: readonly WatchedPosition[],
    before: ReadonlyMap<number, PartitionProgress> | undefined,
  ): Late[] {
    // A group that has committed nothing cannot be judged: it may have skipped the earlier records, or may hang at
    // the first of them.
    if (positions.every(({ isAssumed }) => isAssumed) && positions.some(({ offset }) => offset > 0))
      this.isUndecided = true;
    return positions.flatMap((each) => this.#follow(facts, topic, each, before?.get(each.partition)));
  }

  /**
   * Updates the group's progress in one partition. Returns one entry if the group is late there, and none otherwise.
   */
  #follow(facts: GroupFacts, topic: string, position: WatchedPosition, known: PartitionProgress | undefined): Late[] {
    const { partition, offset } = position;
    let seen = observationOf(facts, position);
    if (seen === undefined) {
      this.isUndecided = true;
      // The lag is unknown now, but records that waited at this offset before are still waiting.
      if (known?.last.offset === offset) seen = { ...known.last, nowMs: facts.nowMs };
      else return [];
    }
    known?.see(seen, facts.normalMs);
    const progress = known ?? new PartitionProgress(seen, facts.activity.commitAgeMs(topic, partition));
    getOrCreate(this.#progress, topic, () => new Map()).set(partition, progress);
    if (position.backlog?.isPending === true) return [];
    const verdict = progress.verdict(facts.normalMs);
    if (verdict.kind === 'undecided') this.isUndecided = true;
    return 'forMs' in verdict ? [{ topic, position, seen, verdict }] : [];
  }
}

/** Whether the pace of a group is checked. That of abandoned groups, and of groups with `normal.wait.ms=-1`, is not. */
function isInUse({ activity, topics, normalMs }: GroupFacts): boolean {
  if (!Number.isFinite(normalMs)) return false;
  const limitMs = normalMs + ABANDONED_MS;
  if (activity.members.length > 0 || (activity.emptyMs ?? limitMs) < limitMs) return true;
  return [...topics].some(([topic, all]) =>
    all.some(({ partition }) => activity.commitAgeMs(topic, partition) < limitMs),
  );
}

/**
 * Whether a group without members was used only briefly. That is so if the timeline still has all its rebalances, and
 * the first rebalance was shortly before the last member left.
 */
function isTrial({ activity: { emptyMs, generation }, rebalances, wallMs }: GroupFacts): boolean {
  const first = generation > 0 ? rebalances.at(-generation) : undefined;
  return first !== undefined && emptyMs !== undefined && wallMs - emptyMs - first.timeMs < TRIAL_MS_MAX;
}

/** Returns what waits for the group at this position; undefined if it is not known whether any record waits. */
function observationOf({ nowMs, wallMs }: GroupFacts, position: WatchedPosition): Observation | undefined {
  const { offset, lag, timestampMs, backlog } = position;
  if (lag === undefined) return undefined;
  const none = {
    nowMs,
    offset,
    lag: 0,
    recordAgeMs: 0,
    waiting: { count: 0, isExact: true },
    isCounted: backlog !== undefined,
  };
  if (timestampMs === NO_RECORD) return none;
  // Trust a count of zero only up to the last stable offset. A group beyond that offset reads uncommitted records,
  // which are not counted.
  if (backlog?.records === 0 && offset <= backlog.stableEnd) {
    const { countedEnd, stableEnd, end, isPending } = backlog;
    if (isPending || end < offset + lag) return undefined;
    if (countedEnd >= stableEnd) return stableEnd < end ? { ...none, blockedAt: stableEnd } : none;
  }
  if (timestampMs === TIME_UNKNOWN && lag <= MARKERS_MAX && !backlog?.records) return undefined;
  const recordAgeMs = timestampMs < 0 ? 0 : Math.max(0, wallMs - timestampMs);
  const uncounted = Math.max(0, offset + lag - (backlog?.countedEnd ?? offset));
  const waiting = { count: (backlog?.records ?? 0) + uncounted, isExact: uncounted === 0 };
  return { nowMs, offset, lag, recordAgeMs, waiting };
}

/**
 * Returns a problem if the group waits behind an open transaction. The group is not at fault, so `one-cause.ts` turns
 * this into a problem of the transaction or of the topic.
 */
function blockedProblem(facts: GroupFacts, blocked: readonly Late[]): ClusterProblem[] {
  const [first] = blocked;
  if (first === undefined || facts.activity.members.length === 0) return [];
  return [
    problemOf('transaction-hanging', {
      ...aboutGroup(facts, first, blocked),
      summary: 'a transaction stays open, and readers of committed records wait behind it',
      cause: 'its producer has neither committed nor aborted it',
      nextStep: `wait for its timeout, or have someone who may describe transactions run \`moldau why topic ${first.topic}\``,
    }),
  ];
}

function lateProblem(facts: GroupFacts, all: readonly Late[]): ClusterProblem[] {
  const stalled = all.filter(({ verdict }) => verdict.kind === 'stalled');
  const late = [...(stalled.length > 0 ? stalled : all)];
  const isAssumed = ({ position }: Late): number => Number(position.isAssumed === true);
  const [worst, ...others] = late.sort(
    (left, right) =>
      isAssumed(left) - isAssumed(right) ||
      right.verdict.forMs - left.verdict.forMs ||
      right.seen.recordAgeMs - left.seen.recordAgeMs,
  );
  if (worst === undefined) return [];
  const { verdict } = worst;
  const name = shortened(facts.groupId);
  const backlog = backlogText(worst.topic, late);
  const about = aboutGroup(facts, worst, late);
  if (verdict.kind !== 'behind') {
    const summary = `group ${name} stands still, with ${backlog}`;
    return [problemOf('group-stalled', { ...about, summary, ...whyStalled(facts, [worst, ...others]) })];
  }
  const { catchUpSeconds, direction } = verdict.trend;
  const summary = `group ${name} is at least ${durationText(verdict.waitMs)} behind, with ${backlog}`;
  const pace =
    catchUpSeconds === undefined
      ? `it reads ${direction === 'rising' ? 'more slowly' : 'no faster'} than records arrive`
      : `at its pace it needs ${durationText(catchUpSeconds * 1000)} to catch up`;
  return [problemOf('group-behind', { ...about, summary, ...whyBehind(facts, worst, pace) })];
}

function trialNote(facts: GroupFacts, late: readonly Late[]): ClusterProblem[] {
  const [first] = late;
  if (first === undefined) return [];
  return [
    problemOf('group-unused', {
      ...aboutGroup(facts, first, late),
      summary: `group ${shortened(facts.groupId)} was used only briefly and left, with ${backlogText(first.topic, late)}`,
      nextStep: 'start its consumers if it is needed, or else delete it with `moldau group delete`',
    }),
  ];
}

function aboutGroup({ groupId, wallMs }: GroupFacts, worst: Late, all: readonly Late[]): Partial<ClusterProblem> {
  const partitions = all.map(({ position }) => position.partition).sort((left, right) => left - right);
  return {
    subject: { kind: 'group', name: groupId },
    sinceMs: Math.round(wallMs - worst.verdict.forMs),
    topics: [{ topic: worst.topic, partitions }],
  };
}

function backlogText(topic: string, late: readonly Late[]): string {
  const count = late.reduce((sum, { seen }) => sum + seen.waiting.count, 0);
  // In a partition without a committed offset, only recent records were counted. Earlier ones may wait too.
  const isPart = late.some(({ position }) => position.isAssumed === true && position.offset > 0);
  const bound = late.every(({ seen }) => seen.waiting.isExact) ? '' : 'at most ';
  return `${bound}${counted(count, isPart ? 'recent record' : 'record')} of ${topic} waiting`;
}
