import { bytesEqual, utf8Encode } from '@moldau/base';
import type { Partition } from '../broker-view.ts';
import type { JobRecord } from './job-records.ts';

type Queued = Pick<Partition, 'config' | 'topic'>;

/** Returns the queues that a job which names none was sent to: the one with the name of the topic, or else all. */
export function unnamedQueues({ config: { queueGroups }, topic }: Queued): readonly string[] {
  return queueGroups.includes(topic) ? [topic] : queueGroups;
}

/**
 * When two jobs of a topic have the same id. An ordered queue places its jobs by their keys, and a partition knows only its
 * own ids. So each key has its own ids there, also if two keys happen to share a partition.
 */
export class IdRules {
  readonly windowMs: number;
  /** The groups that the jobs of ordered queues name. An empty one stands for no group. */
  readonly #ordered: readonly Uint8Array[];
  #config: Queued['config'];

  constructor(partition: Queued) {
    this.#config = partition.config;
    this.windowMs = partition.config.jobIdWindowMs;
    const ordered = partition.config.queues.flatMap(({ name, isOrderedByKey }) => (isOrderedByKey ? name : []));
    if (unnamedQueues(partition).some((name) => ordered.includes(name))) ordered.push('');
    this.#ordered = ordered.map((name) => utf8Encode(name));
  }

  /** Returns the job's key if that is part of its id. */
  keyOf({ key, group }: Pick<JobRecord, 'key' | 'group'>): Uint8Array | undefined {
    return key !== undefined && this.#ordered.some((name) => (group ? bytesEqual(name, group) : name.length === 0))
      ? key
      : undefined;
  }

  /** Whether the topic still has these rules. */
  holdIn(partition: Queued): boolean {
    if (partition.config === this.#config) return true;
    const now = new IdRules(partition);
    if (now.windowMs !== this.windowMs || now.#ordered.join(' ') !== this.#ordered.join(' ')) return false;
    this.#config = partition.config;
    return true;
  }
}
