/**
 * Tells the readers of sorted topics which records they may pass on. Like the time board, it relies on the order of a
 * look: the commits first, and then the ends of the partitions, below which lies all that those commits have sent.
 */
import { getOrCreate } from '@moldau/base';
import { BEFORE_ALL, earlier, later, type Outlook, type Place } from '../task/place.ts';
import type { SortedTopic } from '../topology/time-plan.ts';
import type { Sighting } from './time-board.ts';

/** A reader that lags needs few marks, because its records have floors. */
const MARKS_MAX = 32;

/** What holds for the records of a partition from an offset on. */
export interface OrderMark {
  readonly offset: bigint;
  /** None is before this place, unless its source partition was at its end. */
  readonly bound: Place;
  /** None follows from input that was there at this time of the instance's clock. */
  readonly clearedAtMs: number;
  readonly compactedMs: number;
}

interface Followed {
  bound: Place;
  /** Whether no record is on its way. */
  isDrained: boolean;
  clearedAtMs: number;
  /** Its readers have processed all that was in it at this time. */
  consumedAtMs: number;
  compactedMs: number;
  /** The ends of the feeders' sources at a time. It stays until they are reached, because present ends run away. */
  goal: { readonly ends: ReadonlyMap<string, bigint>; readonly atMs: number } | undefined;
  readonly marks: Map<number, OrderMark[]>;
}

export class OrderBoard {
  readonly #sorted: ReadonlyMap<string, SortedTopic>;
  readonly #topics = new Map<string, Followed>();

  constructor(sorted: ReadonlyMap<string, SortedTopic>) {
    this.#sorted = sorted;
  }

  /** The time up to which all input has reached all sorted topics. */
  get clearedAtMs(): number {
    return Math.min(...[...this.#sorted.keys()].map((name) => this.#topicOf(name).clearedAtMs));
  }

  /** Takes all partitions of the sorted topics and of their feeders. @param nowMs the start of the look */
  observe(sightings: readonly Sighting[], nowMs: number): void {
    const bySource = Map.groupBy(sightings, ({ source }) => source);
    for (const [name, { feeders }] of this.#sorted) {
      const topic = this.#topicOf(name);
      const partitions = feeders.flatMap((source) => bySource.get(source) ?? []);
      const upstream = feeders.flatMap((source) => (this.#sorted.has(source) ? this.#topicOf(source) : []));
      const bounds = [
        ...partitions.filter(({ committed = 0n, end }) => committed < end).map(nextPlaceOf),
        ...upstream.flatMap(({ isDrained, bound }) => (isDrained ? [] : bound)),
      ];
      topic.isDrained = bounds.length === 0;
      topic.bound = topic.isDrained ? partitions.map(nextPlaceOf).reduce(later, BEFORE_ALL) : bounds.reduce(earlier);
      for (const { compactedMs = -1 } of [...partitions.map(({ report }) => report), ...upstream])
        topic.compactedMs = Math.max(topic.compactedMs, compactedMs);
      clear(topic, partitions, Math.min(nowMs, ...upstream.map(({ clearedAtMs }) => clearedAtMs)));
      const own = bySource.get(name) ?? [];
      if (own.every(({ committed = 0n, end }) => committed >= end)) topic.consumedAtMs = nowMs;
      for (const { partition, end: offset } of own) {
        const marks = getOrCreate(topic.marks, partition, () => []);
        while (marks.length >= MARKS_MAX || (marks.at(-1)?.offset ?? -1n) >= offset) marks.pop();
        marks.push({ offset, bound: topic.bound, clearedAtMs: topic.clearedAtMs, compactedMs: topic.compactedMs });
      }
    }
  }

  /** Returns the last mark that a reader has reached, and forgets those before it. */
  markAt(source: string, partition: number, position: bigint): OrderMark | undefined {
    const marks = this.#topicOf(source).marks.get(partition) ?? [];
    const index = marks.findLastIndex(({ offset }) => offset <= position);
    if (index > 0) marks.splice(0, index);
    return index < 0 ? undefined : marks[0];
  }

  /** Whether the readers of a topic have processed all that was in it at a time of the instance's clock. */
  isConsumed(name: string, atMs: number): boolean {
    return atMs < this.#topicOf(name).consumedAtMs;
  }

  /** Returns what to tell with a record that is sent now. */
  outlookOf(name: string): Outlook {
    const { bound, compactedMs } = this.#topicOf(name);
    return { floorMs: bound.timeMs, compactedMs };
  }

  #topicOf(name: string): Followed {
    return getOrCreate(this.#topics, name, () => {
      return {
        bound: BEFORE_ALL,
        isDrained: false,
        clearedAtMs: -Infinity,
        consumedAtMs: -Infinity,
        compactedMs: -1,
        goal: undefined,
        marks: new Map(),
      };
    });
  }
}

/** Version 0.3.0 commits only a time. */
function nextPlaceOf({ report }: Sighting): Place {
  return report.next ?? { ...BEFORE_ALL, timeMs: report.timeMs ?? -1 };
}

/** Checks the pending goal, and then that of this look. */
function clear(topic: Followed, partitions: readonly Sighting[], atMs: number): void {
  const keyOf = ({ source, partition }: Sighting): string => `${source}/${partition}`;
  const present = { ends: new Map(partitions.map((each) => [keyOf(each), each.end])), atMs };
  for (const goal of [topic.goal ?? present, present]) {
    // A truncated partition may never reach an earlier end.
    const isReached = partitions.every(
      (each) => (each.committed ?? 0n) >= each.end || (each.committed ?? 0n) >= (goal.ends.get(keyOf(each)) ?? 0n),
    );
    topic.goal = isReached ? undefined : goal;
    if (!isReached) return;
    topic.clearedAtMs = goal.atMs;
  }
}
