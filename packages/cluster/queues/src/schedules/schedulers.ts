import { counter, LogThrottle, type MetricSample, type TopicId } from '@moldau/base';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { SCHEDULES_MAX, scheduleTopicOf } from '@moldau/schedules';
import type { BrokerView } from '../broker-view.ts';
import { declaredPartitions } from '../state/declared-queues.ts';
import { QueueScheduler, type SchedulerContext } from './queue-scheduler.ts';
import { scheduleProblem, TOO_LARGE } from './schedule-problems.ts';

/** Memory for the schedules of all queues of a broker. One queue at the limits of `schedules.set` fits. */
const BYTES_MAX = 256 * 1024 * 1024;
/** Most schedules of one queue. Each client checks its lower limit alone, so several together can exceed that. */
const QUEUE_SCHEDULES_MAX = 2 * SCHEDULES_MAX;
/** Time after which schedules that were too large are read again. */
const SUSPENDED_MS = 60_000;
/** Maximum number of problems of one broker. */
const PROBLEMS_MAX = 100;

/** Runs a scheduler for each declared queue whose topic `QUEUE.schedules` this broker leads. */
export class Schedulers {
  readonly #context: SchedulerContext;
  readonly #running = new Map<string, QueueScheduler>();
  /** The queues whose schedules are too large, each with the monotonic time of its next attempt. */
  readonly #suspended = new Map<string, number>();
  #known: { readonly image: ClusterImage; readonly topics: ReadonlyMap<string, TopicId> } | undefined;
  #isClosed = false;

  constructor(broker: BrokerView) {
    this.#context = { broker, throttle: new LogThrottle(broker.timers), counters: { jobs: 0, skips: 0 } };
  }

  /** Starts, ends and polls the schedulers. Must be called about ten times a second. */
  sweep(): void {
    if (this.#isClosed) return;
    const { broker } = this.#context;
    const topics = this.#scheduleTopics();
    for (const [queue, untilMs] of this.#suspended) if (untilMs <= broker.clock.nowMs()) this.#suspended.delete(queue);
    for (const [queue, { isCurrent }] of this.#running) if (!isCurrent || !topics.has(queue)) this.#end(queue);
    for (const [queue, topicId] of topics) {
      if (this.#running.has(queue) || this.#suspended.has(queue)) continue;
      const partition = broker.partition(topicId, 0);
      if (partition?.leader !== undefined && partition.config.mirrorState === 'none')
        this.#running.set(queue, new QueueScheduler(this.#context, queue, partition, partition.leader));
    }
    const tooLarge = this.#tooLarge();
    if (tooLarge !== undefined) {
      this.#end(tooLarge);
      this.#suspended.set(tooLarge, broker.clock.nowMs() + SUSPENDED_MS);
    }
    for (const scheduler of this.#running.values()) scheduler.poll();
  }

  problems(): ClusterProblem[] {
    return [
      ...Array.from(this.#suspended.keys(), (queue) => scheduleProblem({ queue }, TOO_LARGE)),
      ...[...this.#running.values()].flatMap((scheduler) => scheduler.problem() ?? []),
    ].slice(0, PROBLEMS_MAX);
  }

  *samples(): Iterable<MetricSample> {
    const { jobs, skips } = this.#context.counters;
    yield counter('moldau_broker_schedule_jobs_total', 'Jobs made for the ticks of schedules', jobs);
    yield counter('moldau_broker_schedule_skips_total', 'Times that a schedule has skipped missed ticks', skips);
  }

  close(): void {
    this.#isClosed = true;
    for (const queue of this.#running.keys()) this.#end(queue);
    this.#context.throttle.close();
  }

  #end(queue: string): void {
    this.#running.get(queue)?.close();
    this.#running.delete(queue);
  }

  /** Returns a queue that must give way. Only the largest does, so that it cannot stop the others. */
  #tooLarge(): string | undefined {
    let [total, largest] = [0, { queue: '', bytes: 0 }];
    for (const [queue, { table }] of this.#running) {
      if (table.size > QUEUE_SCHEDULES_MAX) return queue;
      total += table.bytes;
      if (table.bytes > largest.bytes) largest = { queue, bytes: table.bytes };
    }
    return total > BYTES_MAX ? largest.queue : undefined;
  }

  /** Returns the topics of schedules by their queues. */
  #scheduleTopics(): ReadonlyMap<string, TopicId> {
    const image = this.#context.broker.image();
    const known = this.#known;
    if (known?.image.configs === image.configs && known.image.topics === image.topics) return known.topics;
    const topics = new Map<string, TopicId>();
    for (const { key } of declaredPartitions(image)) {
      const topic = key.partition === 0 ? topicByName(image, scheduleTopicOf(key.groupId)) : undefined;
      if (topic !== undefined) topics.set(key.groupId, topic.topicId);
    }
    this.#known = { image, topics };
    return topics;
  }
}
