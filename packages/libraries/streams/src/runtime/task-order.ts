import type { Consumer, Message } from '@moldau/client';
import { BEFORE_ALL, comparePlaces, laneOf, type Place, stampHeader } from '../task/place.ts';
import type { Output, Task } from '../task/task.ts';
import { tagOf } from '../task/time-report.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { leadsToAny } from '../topology/time-plan.ts';
import type { Subtopology } from '../topology/topology.ts';
import type { Context } from './context.ts';
import { decodeMetadata, type OffsetMetadata } from './offset-metadata.ts';
import { SortedQueue } from './sorted-queue.ts';
import { type QueueStart, SourceQueue } from './source-queue.ts';
import type { TimeWatch } from './time-watch.ts';

/** The offset in a place that a feeder has raised, because the record came too late for its own. No log is that long. */
const RAISED_OFFSET = 2 ** 48 - 1;

/** Returns the queue for a source of a task. */
export function queueOf(
  { plan }: Context,
  consumer: Consumer,
  start: Omit<QueueStart, 'lane' | 'isAhead'>,
): SourceQueue {
  const { source, topic, partition } = start;
  const { sorted, ranks, ahead } = plan.topology.time;
  const lane = laneOf({ rank: ranks.indexOf(source.name), partition });
  if (!sorted.has(source.name)) return new SourceQueue({ ...start, lane, isAhead: ahead.has(source.name) });
  return new SortedQueue({ ...start, lane }, { seek: (offset) => consumer.seek(topic, partition, offset) });
}

/** Whether an empty source is awaited for another reason than its feeders. */
type IsAwaited = (empty: SourceQueue, first: SourceQueue) => boolean;

/** Lets a running task take its records by their places, and pass these places on to the sorted topics that it writes. */
export class TaskOrder {
  readonly #context: Context;
  readonly #watch: TimeWatch;
  readonly #task: Task;
  readonly #queues: readonly SourceQueue[];
  readonly #sorted: readonly SortedQueue[];
  /** The sources whose records go to a sorted topic. */
  readonly #feeding: ReadonlySet<string>;
  /**
   * The last place that it has sent to each sorted topic. Places never go back there, also if records came too late to
   * be sorted, because the updates of a table must keep their order.
   */
  readonly #sent = new Map<string, Place>();
  /** Of the last record that it has taken. */
  #place = BEFORE_ALL;
  #source = '';

  constructor(
    context: Context,
    watch: TimeWatch,
    { subtopology, task, queues }: { subtopology: Subtopology; task: Task; queues: readonly SourceQueue[] },
  ) {
    const { sorted } = context.plan.topology.time;
    const sinks = subtopology.sinks.filter(({ name, isInternal }) => isInternal && sorted.has(name));
    const { sent } = decodeMetadata(queues[0]?.metadata ?? '');
    this.#context = context;
    this.#watch = watch;
    this.#task = task;
    this.#queues = queues.toSorted((left, right) => left.lane - right.lane);
    this.#sorted = queues.filter((queue) => queue instanceof SortedQueue);
    this.#feeding = new Set(sinks.flatMap(({ name }) => sorted.get(name)?.feeders ?? []));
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
    if (first !== undefined) return this.#takeOrPass(first, this.#queues, first.nextPlace.timeMs, isAwaited);
    if (this.#queues.some(({ isHolding }) => isHolding)) this.#watch.hurry();
    return undefined;
  }

  /** Returns the place of the record that `next` has chosen. Of one that was raised, only its timestamp tells. */
  placeOf({ timestamp }: Message): Place | undefined {
    const place = this.#place;
    if (place === BEFORE_ALL) return undefined;
    return place.offset === RAISED_OFFSET && timestamp < place.timeMs ? { ...place, timeMs: timestamp } : place;
  }

  /** Adds its place to a record for a sorted topic. */
  stamp({ name }: TopicRef, output: Output): Output {
    const last = this.#sent.get(name);
    if (last === undefined) return output;
    const { sorted } = this.#context.plan.topology.time;
    const { feeders = [] } = sorted.get(name) ?? {};
    // A left table is ahead of its requests, and must not delay the responses to them.
    const isAhead = leadsToAny(sorted, this.#source, feeders);
    const place = isAhead || comparePlaces(this.#place, last) >= 0 ? this.#place : { ...last, offset: RAISED_OFFSET };
    if (!isAhead) this.#sent.set(name, place);
    return { ...output, headers: [...output.headers, stampHeader(place, this.#watch.order.floorMsOf(name))] };
  }

  /** Returns what to commit with the offset of a source. */
  report(queue: SourceQueue, { isFirst }: { isFirst: boolean }): Pick<OffsetMetadata, 'next' | 'sent' | 'done'> {
    const sent = isFirst ? [...this.#sent].filter(([, place]) => place.timeMs >= 0) : [];
    return {
      next: this.#feeding.has(queue.source.name) ? queue.nextPlace : undefined,
      sent: new Map(sent.map(([name, place]) => [tagOf(name), place])),
      done: queue instanceof SortedQueue ? queue.done : undefined,
    };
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

  /**
   * Takes a source, or else another one that feeds the topic for which it waits.
   *
   * @param fromMs the least time of all heads
   */
  #takeOrPass(
    queue: SourceQueue,
    among: readonly SourceQueue[],
    fromMs: number,
    isAwaited: IsAwaited,
  ): SourceQueue | undefined {
    let awaited: string[] | undefined;
    for (const other of queue.isLoading ? [] : this.#queues) {
      if (other.head !== undefined) continue;
      if (other instanceof SortedQueue && this.#mayPrecede(other, queue))
        awaited = [...(awaited ?? []), other.source.name];
      if (isAwaited(other, queue)) awaited ??= [];
    }
    if (awaited === undefined) {
      this.#place = queue.nextPlace;
      this.#source = queue.source.name;
      return queue;
    }
    if (awaited.length === 0) return undefined;
    this.#watch.hurry();
    const { sorted, passing } = this.#context.plan.topology.time;
    const causes = among.filter((other) => other !== queue && leadsToAny(sorted, other.source.name, awaited));
    const feeding = this.#firstOf(causes);
    if (feeding === undefined) return undefined;
    const mayPass = feeding.nextPlace.timeMs - fromMs <= (passing.get(feeding.source.name) ?? 0);
    return mayPass ? this.#takeOrPass(feeding, causes, fromMs, isAwaited) : undefined;
  }

  #mayPrecede(queue: SortedQueue, { source: { name }, nextPlace: place, headKnownMs }: SourceQueue): boolean {
    const { sorted, joined } = this.#context.plan.topology.time;
    const { isAwaited = false, causes } = sorted.get(queue.source.name) ?? {};
    if (!isAwaited || causes?.has(name)) return false;
    // Records of tables that stem from the same input must not wait for one another.
    const yieldsTies = causes !== undefined && joined.has(name);
    return queue.mayPrecede(yieldsTies ? { ...place, offset: place.offset - 1 } : place, headKnownMs);
  }
}
