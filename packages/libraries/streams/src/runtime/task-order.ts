import type { Consumer } from '@moldau/client';
import type { Output, Task } from '../task/task.ts';
import { tagOf } from '../task/time-report.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { BEFORE_ALL, comparePlaces, laneOf, later, type Place, stampHeader } from '../time/place.ts';
import type { Subtopology } from '../topology/topology.ts';
import type { Context } from './context.ts';
import { decodeMetadata, type OffsetMetadata } from './offset-metadata.ts';
import { SortedQueue } from './sorted-queue.ts';
import { type QueueStart, SourceQueue } from './source-queue.ts';
import type { TimeWatch } from './time-watch.ts';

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
    return this.#queues.length > 1 || this.#sorted.length > 0;
  }

  /** Shows the sorted queues their marks. */
  follow(): void {
    for (const queue of this.#sorted)
      queue.follow(this.#watch.order.markAt(queue.source.name, queue.partition, queue.cursor));
  }

  /**
   * Returns the source whose record is next, unless an empty one is awaited.
   *
   * @param isAwaited whether an empty source is awaited for another reason than its feeders
   */
  next(isAwaited: (empty: SourceQueue, first: SourceQueue) => boolean): SourceQueue | undefined {
    const queues = this.#queues;
    if (!this.isMerging && this.#sent.size === 0) return queues[0];
    let first: SourceQueue | undefined;
    let least = BEFORE_ALL;
    for (const queue of queues) {
      const place = queue.placeHead(this.#task);
      if (place !== undefined && queue.isLoading) {
        this.#place = place;
        return queue;
      }
      if (place === undefined || (first !== undefined && comparePlaces(place, least) >= 0)) continue;
      first = queue;
      least = place;
    }
    let mustWait = false;
    for (const queue of queues) {
      if (queue.head !== undefined) continue;
      const awaitsFeeders = first === undefined ? queue.isHolding : this.#mayPrecede(queue, least, first.headKnownMs);
      if (awaitsFeeders) this.#watch.hurry();
      if ((first !== undefined && isAwaited(queue, first)) || awaitsFeeders) mustWait = true;
    }
    if (mustWait || first === undefined) return undefined;
    this.#place = least;
    return first;
  }

  /** Adds its place to a record for a sorted topic. */
  stamp({ name }: TopicRef, output: Output): Output {
    const last = this.#sent.get(name);
    if (last === undefined) return output;
    const place = later(last, this.#place);
    this.#sent.set(name, place);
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

  #mayPrecede(queue: SourceQueue, place: Place, knownMs: number): boolean {
    const { sorted } = this.#context.plan.topology.time;
    return (
      queue instanceof SortedQueue &&
      sorted.get(queue.source.name)?.isAwaited === true &&
      queue.mayPrecede(place, knownMs)
    );
  }
}
