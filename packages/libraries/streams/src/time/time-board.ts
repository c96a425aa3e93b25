/**
 * Derives event time from what all tasks have committed. Its result is marks: "from this offset on, the time is T".
 *
 * A feeder commits its progress after its records are in the log. So if the commits are read first, and the ends of the
 * partitions afterwards, all records before the least progress lie below these ends.
 */
import { getOrCreate } from '@moldau/base';
import type { Place } from '../task/place.ts';
import { FUTURE_MS_MAX } from '../task/progress.ts';
import { type TimeReport, tagOf } from '../task/time-report.ts';
import type { CarriedTopic, TimePlan } from '../topology/time-plan.ts';
import { type Mark, Marks } from './marks.ts';

/** Recent times that a pool remembers. With more, its quiet partitions advance in larger steps. */
const HISTORY_COUNT_MAX = 1_024;

/** A partition of a source, as one look at the cluster has found it. */
export interface Sighting {
  readonly source: string;
  readonly partition: number;
  readonly committed: bigint | undefined;
  readonly report: TimeReport & { readonly next?: Place | undefined; readonly compactedMs?: number | undefined };
  /** The high watermark, read after the commits. Open transactions lie below it. */
  readonly end: bigint;
  /** Whether it may be unable to take records, or its producers may still retry. It is not quiet then. */
  readonly isObstructed?: boolean;
}

export interface TimeOptions {
  /** Time without a new record and without an obstacle after which a partition that is read to its end is quiet. */
  readonly quietAfterMs: number;
  /** If set, the time of a quiet partition is at least the wall clock minus this. */
  readonly wallClockDelayMs?: number | undefined;
}

/** The clocks at the start of a look. */
export interface Moment {
  readonly nowMs: number;
  readonly wallMs: number;
  /** Timestamps after it are not trusted. */
  readonly horizonMs: number;
}

interface Seen {
  sighting: Sighting;
  /** Time since which the end is the same, although the partition could take records. */
  sameSinceMs: number;
  isQuiet: boolean;
  /** An earlier end. A task has a backlog while it is below it; the present end is always a little ahead. */
  goal: bigint;
  next: { readonly goal: bigint; readonly atMs: number };
  readonly marks: Marks;
}

export class TimeBoard {
  readonly #plan: TimePlan;
  readonly #options: TimeOptions & { readonly backlogAfterMs: number };
  readonly #seen = new Map<string, Map<number, Seen>>();
  /** For each pool: when its largest time has changed, oldest first. */
  readonly #histories = new Map<readonly string[], { atMs: number; timeMs: number }[]>();
  /** For each source: its partitions with a backlog, the slowest first. */
  readonly #behind = new Map<string, readonly Sighting[]>();

  /** @param options `backlogAfterMs`: a task has a backlog if it has not committed a record of this age */
  constructor(plan: TimePlan, options: TimeOptions & { readonly backlogAfterMs: number }) {
    this.#plan = plan;
    this.#options = options;
  }

  /** Takes all partitions of the subtopologies that have a followed source. */
  observe(sightings: readonly Sighting[], moment: Moment): void {
    const filling = new Set(
      [...this.#plan.carried].flatMap(([name, topic]) =>
        this.#isBacklog(topic) && !topic.upstream.has(name) ? name : [],
      ),
    );
    for (const sighting of sightings) this.#see(sighting, moment.nowMs, filling.has(sighting.source));
    for (const source of this.#seen.keys()) {
      const behind = this.#partitionsOf([source]).flatMap(({ sighting, goal }) =>
        (sighting.committed ?? 0n) < goal ? sighting : [],
      );
      this.#behind.set(
        source,
        behind.sort((left, right) => reachedMs(left) - reachedMs(right)),
      );
    }
    for (const pool of this.#plan.pools) this.#lend(pool, moment);
    for (const [name, topic] of this.#plan.carried) this.#carry(name, topic);
  }

  /** Lets no partition count as quiet for a while. When the cluster did not answer, producers had to wait too. */
  interrupt(nowMs: number): void {
    for (const seen of this.#partitionsOf(this.#seen.keys())) seen.sameSinceMs = nowMs;
  }

  /** Returns the last mark that the reader of a partition has reached. */
  markAt(source: string, partition: number, position: bigint): Mark | undefined {
    return this.#seen.get(source)?.get(partition)?.marks.at(position);
  }

  /** Returns the least stream time of the other tasks with a backlog in these sources; Infinity without one. */
  slowestMs(sources: readonly string[], partition: number): number {
    const others = sources.map((source) => this.#behind.get(source)?.find((each) => each.partition !== partition));
    return least(others.flatMap((each) => (each === undefined ? [] : reachedMs(each))));
  }

  /** @param isFilling whether its feeders had a backlog, which is now that of its reader */
  #see(sighting: Sighting, nowMs: number, isFilling: boolean): void {
    const { source, partition, committed, end } = sighting;
    const next = { goal: end, atMs: nowMs + this.#options.backlogAfterMs };
    const partitions = getOrCreate(this.#seen, source, () => new Map<number, Seen>());
    const seen = getOrCreate(partitions, partition, () => {
      return { sighting, sameSinceMs: nowMs, isQuiet: false, goal: end, next, marks: new Marks() };
    });
    if (end !== seen.sighting.end || sighting.isObstructed) seen.sameSinceMs = nowMs;
    seen.sighting = sighting;
    seen.isQuiet = (committed ?? -1n) >= end && nowMs - seen.sameSinceMs >= this.#options.quietAfterMs;
    if (isFilling || nowMs >= seen.next.atMs) {
      seen.goal = isFilling ? end : seen.next.goal;
      seen.next = next;
    }
    seen.marks.trim(committed ?? 0n);
  }

  /**
   * Gives quiet partitions the least time of the others, but at most the time that the pool had `quietAfterMs` ago.
   * Without that limit, the first partition to wake up would close the windows of those that wake up a moment later.
   */
  #lend(pool: readonly string[], { nowMs, wallMs, horizonMs }: Moment): void {
    const { quietAfterMs, wallClockDelayMs } = this.#options;
    const members = this.#partitionsOf(pool);
    const timeOf = ({ sighting: { report } }: Seen): number =>
      report.timeMs ?? (report.streamTimeMs <= horizonMs ? report.streamTimeMs : -1);
    const history = getOrCreate(this.#histories, pool, () => []);
    // The last records of two partitions bear each other out.
    const jumps = members.flatMap(({ isQuiet, sighting }) => (isQuiet ? (sighting.report.jumpMs ?? []) : []));
    const sharedMs = Math.min(
      jumps.sort((left, right) => right - left)[1] ?? -1,
      Math.floor(horizonMs - FUTURE_MS_MAX),
    );
    const largestMs = members.reduce((most, each) => Math.max(most, timeOf(each)), sharedMs);
    if (largestMs > (history.at(-1)?.timeMs ?? -1)) {
      if (history.length === HISTORY_COUNT_MAX || history.at(-1)?.atMs === nowMs) history.pop();
      history.push({ atMs: nowMs, timeMs: largestMs });
    }
    const settledAt = history.findLastIndex(({ atMs }) => nowMs - atMs >= quietAfterMs);
    const settledMs = history[settledAt]?.timeMs ?? -1;
    history.splice(0, Math.max(0, settledAt));
    const activeMs = least(members.flatMap((each) => (each.isQuiet ? [] : timeOf(each))));
    const clockMs = wallClockDelayMs === undefined ? -1 : Math.floor(wallMs - wallClockDelayMs);
    const timeMs = Math.max(Math.min(settledMs, activeMs), clockMs);
    for (const { isQuiet, marks, sighting } of members) if (isQuiet) marks.add({ offset: sighting.end, timeMs });
  }

  /** Gives a repartition topic the least progress of its feeders. One that has committed none yet holds the time. */
  #carry(name: string, topic: CarriedTopic): void {
    const tag = tagOf(name);
    const timeMs = least(
      this.#partitionsOf(topic.feeders).map(({ sighting }) => sighting.report.progress.get(tag) ?? -1),
    );
    for (const { marks, sighting } of this.#partitionsOf([name])) marks.add({ offset: sighting.end, timeMs });
  }

  #isBacklog({ upstream }: CarriedTopic): boolean {
    return [...upstream].some((source) => (this.#behind.get(source)?.length ?? 0) > 0);
  }

  #partitionsOf(sources: Iterable<string>): Seen[] {
    return [...sources].flatMap((source) => [...(this.#seen.get(source)?.values() ?? [])]);
  }
}

/** A task that holds records back has reached the time that it waits for. */
function reachedMs({ report }: Sighting): number {
  return Math.max(report.streamTimeMs, report.next?.timeMs ?? -1);
}

function least(times: readonly number[]): number {
  return times.reduce((min, timeMs) => Math.min(min, timeMs), Number.POSITIVE_INFINITY);
}
