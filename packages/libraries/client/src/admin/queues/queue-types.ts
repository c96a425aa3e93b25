import type { PartitionName } from '../../core/base/partition-name.ts';

/** The jobs of a share group, in one partition or in all. */
export interface QueueCounts {
  /** Jobs that are due, and that no worker has. */
  readonly waiting: number;
  /** Jobs that wait for their time or for a retry. */
  readonly delayed: number;
  /** Jobs that workers have. */
  readonly running: number;
  /** Jobs that were given up since the offsets of the group were last set. */
  readonly failed: number | undefined;
  /** Jobs that were deleted from their topic before they were done, usually by retention. Counted as `failed` is. */
  readonly deleted: number | undefined;
  /** Jobs of `queue.request` whose timeout passed before they were done. Counted as `failed` is. */
  readonly expired: number;
  /** Delayed jobs that are due later than `retention.ms` from now. Retention may delete them before they run. */
  readonly expiring: number;
  /** Waiting or delayed jobs whose delays were not read in time. Each may belong to the other number. */
  readonly unread: number;
  /** Time for which the oldest waiting job has been due; 0 if there is none. */
  readonly oldestSeconds: number;
  /** Number of workers; for several partitions, the highest. */
  readonly workers: number;
}

export interface QueuePartition extends PartitionName {
  /** Undefined if the leader of the partition did not answer in time. */
  readonly counts: QueueCounts | undefined;
}

/** A declared queue, or a share group that has read at least one partition. */
export interface QueueDescription {
  readonly groupId: string;
  /** The topics that list it in `queue.groups`: one for a declared queue, and none for a plain share group. */
  readonly declaredTopics: readonly string[];
  readonly isOrderedByKey: boolean;
  readonly isPaused: boolean;
  /** Undefined if it has none. `isReached`: the limit has kept jobs from a worker in the last 10 seconds. */
  readonly rateLimit: { readonly jobs: number; readonly windowMs: number; readonly isReached: boolean } | undefined;
  /** Those of all partitions; undefined if one has none, or if the list is partial. */
  readonly counts: QueueCounts | undefined;
  /** Sorted. */
  readonly partitions: readonly QueuePartition[];
}

/** The declaration of a queue as the cluster stores it. `defineQueue` has the meaning and the range of each rule. */
export interface QueueDeclaration {
  readonly name: string;
  readonly topic: string;
  /** Where a new queue starts. It is not stored. */
  readonly from?: 'earliest' | 'latest' | undefined;
  readonly orderBy?: 'key' | undefined;
  /** The attempts that the group must allow: `retries + 1`. */
  readonly deliveries?: number | undefined;
  readonly timeoutMs?: number | undefined;
  readonly rateLimit?: { readonly jobs: number; readonly perMs: number } | undefined;
  readonly idWindowMs?: number | undefined;
  readonly maxBytes?: number | undefined;
  readonly maxFailed?: number | undefined;
  readonly fateWindowMs?: number | undefined;
  readonly deadLetterTopic?: string | undefined;
  /** Whether only the mode `replace` changes it. The cluster file sets this. */
  readonly isFixed?: boolean | undefined;
}

/**
 * What a declaration does to a stored one. `create`: nothing. `update`: it changes the rules that it states.
 * `advance`: the same, unless the queue has had them before.
 * `replace`: it replaces all rules; only the dead-letter topic stays if it names none.
 */
export type DeclareMode = 'create' | 'advance' | 'update' | 'replace';
