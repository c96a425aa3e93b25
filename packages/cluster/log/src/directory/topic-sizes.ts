import { getOrCreate, type PartitionId, type TopicId } from '@moldau/base';
import type { LogStatus } from '../partition/partition-log.ts';

type Log = Pick<LogStatus, 'name'>;

/** The logs of one topic in a data directory. */
export interface TopicSize {
  readonly sizeBytes: number;
  readonly partitions: readonly PartitionId[];
}

/** Keeps the size of each topic up to date, so that a reader need not visit the logs. */
export class TopicSizes {
  readonly #topics = new Map<TopicId, TopicLogs>();

  get topics(): ReadonlyMap<TopicId, TopicSize> {
    return this.#topics;
  }

  set(log: Log, sizeBytes: number): void {
    getOrCreate(this.#topics, log.name.topicId, () => new TopicLogs()).set(log, sizeBytes);
  }

  delete(log: Log): void {
    const topic = this.#topics.get(log.name.topicId);
    topic?.delete(log);
    if (topic?.isEmpty) this.#topics.delete(log.name.topicId);
  }
}

class TopicLogs implements TopicSize {
  sizeBytes = 0;
  readonly #sizes = new Map<Log, number>();
  /** Undefined after a log has come or gone. */
  #partitions: readonly PartitionId[] | undefined;

  get partitions(): readonly PartitionId[] {
    this.#partitions ??= Array.from(this.#sizes.keys(), ({ name }) => name.partition);
    return this.#partitions;
  }

  get isEmpty(): boolean {
    return this.#sizes.size === 0;
  }

  set(log: Log, sizeBytes: number): void {
    const before = this.#sizes.get(log);
    if (before === undefined) this.#partitions = undefined;
    this.sizeBytes += sizeBytes - (before ?? 0);
    this.#sizes.set(log, sizeBytes);
  }

  delete(log: Log): void {
    this.sizeBytes -= this.#sizes.get(log) ?? 0;
    if (this.#sizes.delete(log)) this.#partitions = undefined;
  }
}
