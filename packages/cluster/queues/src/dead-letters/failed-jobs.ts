import { counted, gauge, type MetricSample, shortened } from '@moldau/base';
import { declaredQueue, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { BrokerView, Partition } from '../broker-view.ts';
import type { Refusal } from '../retention/queue-refusals.ts';
import { declaredPartitions } from '../state/declared-queues.ts';
import { inspectLetters } from './letter-calls.ts';

const SWEEP_MS = 1000;
/** Time between two counts of a queue with failed jobs, and of one without. A new letter of this broker ends both. */
const RECOUNT_MS = { some: 2000, none: 30_000 };
/** Maximum number of counts that are under way. */
const COUNTS_MAX = 64;
/** Maximum number of problems of one broker. The gauge has all queues. */
const PROBLEMS_MAX = 100;

/** The failed jobs of a queue in one partition of a dead-letter topic. */
interface Letters {
  readonly letterTopic: string;
  readonly count: number;
  readonly oldestMs: number;
}

/** The last count of a queue's failed jobs, in all its partitions. */
interface Count {
  readonly groupId: string;
  /** The first partition of the queue that this broker leads. The leader of partition 0 reports the count. */
  partition: Partition;
  jobs: number;
  /** By the partitions that have any. */
  letters: ReadonlyMap<string, Letters>;
  oldestMs: number;
  dueMs: number;
}

/** Counts the dead letters of the queues that keep their failed jobs, and of which this broker leads a partition. */
export class FailedJobs {
  readonly #broker: BrokerView;
  readonly #counting = new Set<Count>();
  #counts = new Map<string, Count>();
  #sweptMs = Number.NEGATIVE_INFINITY;

  constructor(broker: BrokerView) {
    this.#broker = broker;
  }

  /** Returns why the queue takes no new jobs, if it has reached its limit. */
  refusal({ topic, config }: Partition, groupId: string): Refusal | undefined {
    const { jobs = 0, letters } = this.#counts.get(`${topic} ${groupId}`) ?? {};
    const queue = jobs === 0 ? undefined : config.queues.find(({ name }) => name === groupId);
    if (letters === undefined || queue?.keepsFailed !== true || jobs < queue.failedMax) return undefined;
    return {
      groupId,
      takesResent: true,
      summary: `queue ${shortened(groupId)} takes no new jobs`,
      cause: `it keeps ${counted(jobs, 'failed job')}, and its maxFailed is ${queue.failedMax}`,
      nextStep: advice(letters),
    };
  }

  /** Makes the next sweep count a queue that has new letters. */
  lettersWritten({ topic }: Partition, groupId: string): void {
    const count = this.#counts.get(`${topic} ${groupId}`);
    if (count !== undefined) count.dueMs = Math.min(count.dueMs, this.#broker.clock.nowMs());
  }

  /** Begins the counts that are due. Must be called periodically. */
  sweep(): void {
    const nowMs = this.#broker.clock.nowMs();
    if (nowMs < this.#sweptMs + SWEEP_MS) return;
    this.#sweptMs = nowMs;
    this.#counts = this.#ledQueues(nowMs);
    const due = [...this.#counts.values()].filter((count) => count.dueMs <= nowMs && !this.#counting.has(count));
    due.sort((left, right) => left.dueMs - right.dueMs);
    for (const count of due.slice(0, COUNTS_MAX - this.#counting.size))
      this.#recount(count).catch(this.#broker.stopProcess);
  }

  problems(): ClusterProblem[] {
    const failing = this.#reported().filter(({ jobs }) => jobs > 0);
    return failing.slice(0, PROBLEMS_MAX).map(({ groupId, partition, jobs, letters, oldestMs }) =>
      problemOf('jobs-failed', {
        subject: { kind: 'queue', name: groupId },
        topics: [{ topic: partition.topic, partitions: [] }],
        sinceMs: oldestMs,
        summary: `queue ${shortened(groupId)} keeps ${counted(jobs, 'failed job')}`,
        cause: 'a job without retries left stays until somebody resends or discards it',
        nextStep: advice(letters),
      }),
    );
  }

  *samples(): Iterable<MetricSample> {
    for (const { groupId: queue, partition, jobs } of this.#reported())
      yield gauge('moldau_queue_failed_jobs', 'Failed jobs that wait to be resent or discarded', jobs, {
        queue,
        topic: partition.topic,
      });
  }

  #reported(): Count[] {
    return [...this.#counts.values()].filter(({ partition }) => partition.partition === 0);
  }

  #ledQueues(nowMs: number): Map<string, Count> {
    const image = this.#broker.image();
    const counts = new Map<string, Count>();
    for (const { key, topic } of image.queues.size === 0 ? [] : declaredPartitions(image)) {
      const { groupId } = key;
      const [name, partition] = [`${topic} ${groupId}`, this.#broker.partition(key.topicId, key.partition)];
      // The failed jobs in a mirror's copy are the concern of its source.
      if (partition?.leader === undefined || partition.config.mirrorState !== 'none') continue;
      if (counts.has(name) || declaredQueue(image, topic, groupId)?.keepsFailed !== true) continue;
      const count = this.#counts.get(name) ?? {
        groupId,
        partition,
        jobs: 0,
        letters: new Map(),
        oldestMs: 0,
        dueMs: nowMs,
      };
      count.partition = partition;
      counts.set(name, count);
    }
    return counts;
  }

  /** If the letters of a partition cannot be counted, its last count stays in force. */
  async #recount(count: Count): Promise<void> {
    const { clock, logger } = this.#broker;
    const of = { groupId: count.groupId, jobTopic: count.partition.topic };
    this.#counting.add(count);
    count.dueMs = clock.nowMs() + RECOUNT_MS.none;
    const inspections = await inspectLetters(this.#broker, of);
    this.#counting.delete(count);
    const letters = new Map<string, Letters>();
    for (const { key, letterTopic, found = count.letters.get(key) } of inspections)
      if (found !== undefined && found.count > 0)
        letters.set(key, { letterTopic, count: found.count, oldestMs: found.oldestMs });
    const all = [...letters.values()];
    count.letters = letters;
    count.jobs = all.reduce((sum, each) => sum + each.count, 0);
    if (count.jobs > 0) count.oldestMs = Math.min(...all.map(({ oldestMs }) => oldestMs));
    const err = inspections.find(({ failure }) => failure !== undefined)?.failure;
    if (err !== undefined) logger.debug('the failed jobs of a queue cannot be counted now', { ...of, err });
    if (count.jobs > 0 || err !== undefined) count.dueMs = Math.min(count.dueMs, clock.nowMs() + RECOUNT_MS.some);
  }
}

function advice(letters: Count['letters']): string {
  const topics = new Set([...letters.values()].map(({ letterTopic }) => letterTopic));
  const commands = [...topics].map((topic) => `moldau dead-letter list ${topic}`);
  return `see why with ${commands.join(' and ')}, then use dead-letter resend or discard`;
}
