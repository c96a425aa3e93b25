/**
 * A task takes the record with the earliest place among the heads of its sources, as Kafka Streams takes the one with the
 * earliest timestamp. That record waits while an empty source may still get an earlier one: until a fetch is answered,
 * for `idleWaitMs`, or until the feeders of a repartition topic are past it. What the task sends there has the same place.
 */
import type { Consumer, Message } from '@moldau/client';
import { BEFORE_ALL, comparePlaces, laneOf, type Place, RAISED_OFFSET, stampHeader } from '../task/place.ts';
import type { Output, Task } from '../task/task.ts';
import { tagOf } from '../task/time-report.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import type { TimePlan } from '../topology/time-plan.ts';
import type { Subtopology } from '../topology/topology.ts';
import type { Context } from './context.ts';
import { decodeMetadata, type OffsetMetadata } from './offset-metadata.ts';
import { SortedQueue } from './sorted-queue.ts';
import { type QueueStart, SourceQueue } from './source-queue.ts';
import type { TimeWatch } from './time-watch.ts';

/** Returns the queue for a source of a task. */
export function queueOf(
  { plan, clock }: Context,
  consumer: Consumer,
  start: Omit<QueueStart, 'lane' | 'order' | 'wallMs'>,
): SourceQueue {
  const { source, topic, partition } = start;
  const { sorted, ranks, orderOf } = plan.topology.time;
  const lane = laneOf({ rank: ranks.indexOf(source.name), partition });
  const whole = { ...start, lane, order: orderOf(source.name), wallMs: () => clock.wallMs() };
  if (!sorted.has(source.name)) return new SourceQueue(whole);
  return new SortedQueue(whole, { seek: (offset) => consumer.seek(topic, partition, offset) });
}

/** Whether an empty source is awaited for another reason than its feeders. */
type IsAwaited = (empty: SourceQueue, first: SourceQueue) => boolean;

export class TaskOrder {
  readonly #plan: TimePlan;
  readonly #watch: TimeWatch;
  readonly #task: Task;
  readonly #queues: readonly SourceQueue[];
  readonly #sorted: readonly SortedQueue[];
  /**
   * The last place that it has sent to each sorted topic. Places never go back there, also if records came too late to
   * be sorted, because the updates of a table must keep their order. That ends once the readers have processed all, or
   * one wrong clock would hold back every later record.
   */
  readonly #sent = new Map<string, Place>();
  #sentCount = 0;
  /** So many of these records were in their topics at that time. */
  #stored: { readonly count: number; readonly atMs: number };
  readonly #clock: Context['clock'];
  /** Of the last record that it has taken. */
  #place = BEFORE_ALL;
  #source = '';

  constructor(
    context: Context,
    watch: TimeWatch,
    { subtopology, task, queues }: { subtopology: Subtopology; task: Task; queues: readonly SourceQueue[] },
  ) {
    this.#plan = context.plan.topology.time;
    const { sorted } = this.#plan;
    const sinks = subtopology.sinks.filter(({ name, isInternal }) => isInternal && sorted.has(name));
    const { sent } = decodeMetadata(queues[0]?.metadata ?? '');
    this.#watch = watch;
    this.#clock = context.clock;
    this.#stored = { count: 0, atMs: context.clock.nowMs() };
    this.#task = task;
    this.#queues = queues.toSorted((left, right) => left.lane - right.lane);
    this.#sorted = queues.filter((queue) => queue instanceof SortedQueue);
    for (const { name } of sinks) this.#sent.set(name, sent?.get(tagOf(name)) ?? BEFORE_ALL);
  }

  /** Whether it must know how far its sources are fetched. */
  get isMerging(): boolean {
    return this.#queues.length > 1 || this.#sorted.length > 0 || this.#sent.size > 0;
  }

  /** Shows the sorted queues their marks. */
  follow(): void {
    for (const queue of this.#sorted)
      queue.follow(this.#watch.order.markAt(queue.source.name, queue.partition, queue.cursor));
  }

  /** Returns the source whose record is next, unless an empty one is awaited. */
  next(isAwaited: IsAwaited): SourceQueue | undefined {
    if (!this.isMerging) return this.#queues[0];
    const first = this.#firstOf(this.#queues);
    if (first === undefined && this.#sorted.some(({ isHolding }) => isHolding)) this.#watch.hurry();
    const next = first && this.#mustWait(first, isAwaited) ? this.#passing(first, isAwaited) : first;
    if (next === undefined) return undefined;
    this.#place = next.nextPlace;
    this.#source = next.source.name;
    return next;
  }

  /** Returns the place of the record that `next` has chosen. Of one that was raised, only its timestamp tells. */
  placeOf({ timestamp }: Message): Place | undefined {
    const place = this.#place;
    if (place === BEFORE_ALL) return undefined;
    return place.offset === RAISED_OFFSET && timestamp < place.timeMs ? { ...place, timeMs: timestamp } : place;
  }

  /** Adds its place to a record for a sorted topic. */
  stamp({ name }: TopicRef, output: Output): Output {
    this.#forgetConsumed();
    const last = this.#sent.get(name);
    if (last === undefined) return output;
    let place = this.#place;
    // A left table is ahead of its requests, and must not delay the responses to them.
    if (!this.#plan.sorted.get(name)?.forerunners.has(this.#source)) {
      if (comparePlaces(place, last) < 0) place = { ...last, offset: RAISED_OFFSET };
      this.#sent.set(name, place);
      this.#sentCount++;
    }
    return { ...output, headers: [...output.headers, stampHeader(place, this.#watch.order.outlookOf(name))] };
  }

  /** Returns what to commit with the offset of a source. */
  report(queue: SourceQueue, { isFirst }: { isFirst: boolean }): Partial<OffsetMetadata> {
    this.#forgetConsumed();
    const sent = isFirst ? [...this.#sent].filter(([, place]) => place.timeMs >= 0) : [];
    return {
      next: this.isMerging ? queue.nextPlace : undefined,
      settledMs: queue.settledMs,
      compactedMs: queue.compactedMs < 0 ? undefined : queue.compactedMs,
      sent: new Map(sent.map(([name, place]) => [tagOf(name), place])),
      done: queue instanceof SortedQueue ? queue.done : undefined,
    };
  }

  /** Returns what to call when all that it has sent so far is committed. */
  onCommit(): () => void {
    const count = this.#sentCount;
    return () => {
      if (count > this.#stored.count) this.#stored = { count, atMs: this.#clock.nowMs() };
    };
  }

  #forgetConsumed(): void {
    if (this.#stored.count < this.#sentCount) return;
    for (const name of this.#sent.keys())
      if (this.#watch.order.isConsumed(name, this.#stored.atMs)) this.#sent.set(name, BEFORE_ALL);
  }

  #firstOf(queues: readonly SourceQueue[]): SourceQueue | undefined {
    let first: SourceQueue | undefined;
    let least = BEFORE_ALL;
    for (const queue of queues) {
      const place = queue.placeHead(this.#task);
      if (queue.isLoading) return queue;
      if (place === undefined || (first !== undefined && comparePlaces(place, least) >= 0)) continue;
      first = queue;
      least = place;
    }
    return first;
  }

  /** Whether an empty source may still get a record that goes before the head of this one. */
  #mustWait(queue: SourceQueue, isAwaited: IsAwaited): boolean {
    if (queue.isLoading) return false;
    let mustWait = this.#sorted.some((topic) => this.#waitsFor(queue, topic));
    if (mustWait) this.#watch.hurry();
    for (const other of this.#queues) if (other.head === undefined && isAwaited(other, queue)) mustWait = true;
    return mustWait;
  }

  #waitsFor(queue: SourceQueue, topic: SortedQueue): boolean {
    const waiter = this.#plan.sorted.get(topic.source.name)?.waiters.get(queue.source.name);
    if (waiter === undefined || topic.head !== undefined) return false;
    const place = queue.nextPlace;
    return topic.mayPrecede(waiter.waitsForTies ? place : { ...place, offset: place.offset - 1 }, queue.headKnownMs);
  }

  /** Returns a source that may go while the first one waits, because it feeds the topic for which that waits. */
  #passing(first: SourceQueue, isAwaited: IsAwaited): SourceQueue | undefined {
    const { sorted, passing } = this.#plan;
    for (let [waiting, among] = [first, this.#queues]; ; ) {
      const topics = this.#sorted.filter((topic) => this.#waitsFor(waiting, topic));
      const feeds = (it: SourceQueue) =>
        topics.some(({ source }) => sorted.get(source.name)?.causes?.has(it.source.name));
      among = among.filter((other) => other !== waiting && feeds(other));
      const next = this.#firstOf(among);
      if (next === undefined) return undefined;
      if (next.nextPlace.timeMs - first.nextPlace.timeMs > (passing.get(next.source.name) ?? 0)) return undefined;
      if (!this.#mustWait(next, isAwaited)) return next;
      waiting = next;
    }
  }
}
