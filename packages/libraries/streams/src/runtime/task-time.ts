import type { Message } from '@moldau/client';
import { STEP_MS_MAX } from '../task/partition-time.ts';
import { FUTURE_MS_MAX } from '../task/progress.ts';
import type { Task, TimeHost } from '../task/task.ts';
import { Lead } from '../time/lead.ts';
import { Silence } from '../time/silence.ts';
import type { Subtopology } from '../topology/topology.ts';
import type { Context } from './context.ts';
import { mergesByTime } from './outage-watch.ts';
import { SortedQueue } from './sorted-queue.ts';
import { FETCH_WAIT_MS_MAX, type SourceQueue } from './source-queue.ts';
import type { TimeWatch } from './time-watch.ts';

/** Returns the clocks of a task on a cluster. */
export function timeHostOf({ settings, clock }: Context, reports: TimeHost['reports']): TimeHost {
  return {
    reports,
    quietAfterMs: settings.quietAfterMs,
    nowMs: () => clock.nowMs(),
    horizonMs: () => clock.wallMs() + FUTURE_MS_MAX,
  };
}

/**
 * Gives a running task the time of its sources, and tells when it waits for other tasks.
 *
 * No tasks wait for one another in a circle. A task waits for tasks of its own subtopology only if their time is less,
 * and for other subtopologies only if they are upstream of it and not also downstream, or for a foreign-key join
 * to answer input with an earlier place.
 */
export class TaskTime {
  readonly #context: Context;
  readonly #watch: TimeWatch;
  readonly #task: Task;
  readonly #partition: number;
  /** The sources that are no repartition topics. */
  readonly #inputs: readonly SourceQueue[];
  readonly #followed: readonly SourceQueue[];
  /** Missing if no step downstream follows its time. */
  readonly #lead: Lead | undefined;
  readonly #slowestMs: () => number;
  /** For the user's sources, if the records of one close the windows of another. */
  readonly #silences: ReadonlyMap<SourceQueue, Silence>;
  #hasWarned = false;

  constructor(
    context: Context,
    watch: TimeWatch,
    of: { subtopology: Subtopology; partition: number; task: Task; queues: readonly SourceQueue[] },
  ) {
    const { subtopology, partition, task, queues } = of;
    const plan = context.plan.topology.time;
    const sources = subtopology.sources.map(({ name }) => name);
    this.#context = context;
    this.#watch = watch;
    this.#task = task;
    this.#partition = partition;
    const merged = mergesByTime(subtopology) ? queues.filter(({ source }) => !source.isInternal) : [];
    this.#silences = new Map(merged.map((queue) => [queue, new Silence(FETCH_WAIT_MS_MAX)]));
    this.#inputs = queues.filter(({ source }) => !source.isInternal);
    this.#followed = queues.filter(({ source }) => plan.followed.has(source.name));
    const isFeeder = subtopology.sinks.some(
      ({ name, isInternal }) => isInternal && (plan.carried.has(name) || plan.sorted.has(name)),
    );
    // The slowest task may be waiting for what this one has yet to send to a foreign-key join.
    const isInCycle = sources.some((name) => plan.sorted.get(name)?.causes !== undefined);
    this.#lead = isFeeder && !isInCycle ? new Lead() : undefined;
    this.#slowestMs = () => (watch.isFresh ? watch.board.slowestMs(sources, partition) : Number.POSITIVE_INFINITY);
  }

  /** The least time of its followed sources; undefined if it has none, or while that is unknown. */
  get timeMs(): number | undefined {
    const timeMs = Math.min(...this.#followed.map(({ source }) => this.#task.report(source).timeMs ?? -1));
    return timeMs >= 0 && this.#followed.length > 0 ? timeMs : undefined;
  }

  /** Whether the task is so far ahead of the slowest one that it must wait. */
  get isAhead(): boolean {
    return this.#lead?.isTooLarge(this.#slowestMs) ?? false;
  }

  /** Raises the times of the sources. Returns true if the task must pass on more closed windows before any record. */
  advance(): boolean {
    for (const { source, isAtEnd } of this.#inputs) if (isAtEnd) this.#task.noteEnd(source);
    this.#warnOfFuture();
    if (this.#followed.length === 0) return false;
    for (const queue of this.#followed) {
      const { source, cursor } = queue;
      const mark = this.#watch.board.markAt(source.name, this.#partition, cursor);
      const heldMs = queue instanceof SortedQueue ? queue.earliestMs() : Number.POSITIVE_INFINITY;
      if (mark !== undefined) this.#task.raiseTime(source, Math.min(mark.timeMs, heldMs));
    }
    return this.#task.advance();
  }

  /** Whether an empty source may still get records that are older than the first one of `next`. */
  isAwaited(queue: SourceQueue, next: SourceQueue): boolean {
    const { outageWatch } = this.#watch;
    const silence = this.#silences.get(queue);
    if (silence === undefined) return false;
    if (outageWatch.outages.isConfirmed(queue)) return true;
    if (silence.isConfirmed(next.headKnownMs, queue.position, outageWatch.lastPassed(queue))) return false;
    outageWatch.hurry();
    return true;
  }

  /** Must be called before each record. */
  choose(next: SourceQueue): void {
    for (const queue of this.#inputs)
      if (queue !== next && queue.headTimeMs !== undefined) this.#task.noteWaiting(queue.source, queue.headTimeMs);
  }

  /** Must be called after each record. */
  processed({ source }: SourceQueue, message: Message): void {
    if (!this.#lead?.count()) return;
    // A skipped record is not in the stream time, and one in the future has no place. Others could never reach them.
    const timeMs = Math.min(this.#task.timeOf(source, message), this.#task.streamTimeMs);
    if (timeMs <= this.#context.clock.wallMs()) this.#lead.sample(timeMs);
  }

  #warnOfFuture(): void {
    const { clock, logger } = this.#context;
    const timestampMs = this.#task.largestMs;
    if (this.#hasWarned || this.#inputs.length === 0 || timestampMs <= clock.wallMs() + STEP_MS_MAX) return;
    this.#hasWarned = true;
    const topics = this.#inputs.map(({ topic }) => topic);
    logger.warn('streams.time_in_future', { topics, partition: this.#partition, timestampMs });
  }
}
