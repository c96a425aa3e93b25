import type { AffectedTopic, SubjectFilter } from './timeline-types.ts';

/** What can be wrong. docs/reference/monitoring.md lists them. A newer cluster may have further kinds. */
export type ClusterProblemKind =
  | 'no-active-controller'
  | 'recovery-waiting'
  | 'metadata-lost'
  | 'voter-silent'
  | 'voter-stalled'
  | 'voter-unreachable'
  | 'voter-emptied'
  | 'voter-duplicated'
  | 'broker-fenced'
  | 'broker-demoted'
  | 'broker-flapping'
  | 'broker-replaced'
  | 'repair-held'
  | 'repair-paused'
  | 'repair-running'
  | 'repair-planned'
  | 'repair-off'
  | 'too-few-replicas'
  | 'min-zones-unchosen'
  | 'stray-replicas'
  | 'broker-out-of-touch'
  | 'disk-offline'
  | 'disk-stalled'
  | 'disk-filling'
  | 'overloaded'
  | 'clock-wrong'
  | 'memory-full'
  | 'coordinator-out-of-service'
  | 'catalog-unreadable'
  | 'restore-stopped'
  | 'catalog-not-saved'
  | 'sweep-stopped'
  | 'scrub-stopped'
  | 'backup-behind'
  | 'backup-partial'
  | 'backup-damaged'
  | 'storage-settings-differ'
  | 'offline'
  | 'below-min-isr'
  | 'under-min-zones'
  | 'in-too-few-zones'
  | 'leader-zone-unmet'
  | 'zone-still-leads'
  | 'zone-drained'
  | 'replicas-share-host'
  | 'internal-topic-unsafe'
  | 'compaction-held'
  | 'name-unmatched'
  | 'unit-in-several-racks'
  | 'under-replicated'
  | 'storage-unavailable'
  | 'storage-behind'
  | 'storage-short'
  | 'storage-damaged'
  | 'storage-mismatch'
  | 'storage-adopting'
  | 'group-lost-records'
  | 'group-at-risk'
  | 'group-stalled'
  | 'group-behind'
  | 'group-unused'
  | 'queue-aging'
  | 'queue-full'
  | 'queue-paused'
  | 'queue-rate-limited'
  | 'queue-refusing'
  | 'schedule-overdue'
  | 'queue-holding'
  | 'jobs-failed'
  | 'dead-letters-waiting'
  | 'dead-letters-growing'
  | 'transaction-hanging'
  | 'failover-unfinished'
  | 'source-closed'
  | 'task-failed'
  | 'task-waiting'
  | 'worker-silent'
  | 'late-records-dropped'
  | 'mirror-behind';

/** What a problem is about. */
export interface ProblemSubject {
  readonly kind: 'group' | 'queue' | 'transaction' | 'connector' | 'application' | 'mirror' | 'topic' | 'broker';
  /** Of a broker its id. Of a transaction its transactional id, or `producer ID` if that is unknown. */
  readonly name: string;
}

/** Something that is wrong now. One problem stands for all partitions with the same state, start and cause. */
export interface ClusterProblem {
  readonly kind: ClusterProblemKind;
  /** What is wrong, without the names of the partitions: `broker 2 is down`. */
  readonly summary: string;
  /** Empty if it is unknown. */
  readonly cause: string;
  /** Unix ms; undefined if it is unknown. */
  readonly sinceMs: number | undefined;
  /** False if the problem may have begun before `sinceMs`. */
  readonly isSinceExact: boolean;
  /** The brokers that are down, whose replicas are missing, or that report the problem. */
  readonly nodeIds: readonly number[];
  /** The first 100 partitions among those that the filter selects and the caller may describe. */
  readonly topics: readonly AffectedTopic[];
  readonly partitionCount: number;
  /** With a warning, data still flows. */
  readonly severity: 'error' | 'warning';
  /** What to do. */
  readonly nextStep: string;
  /** Undefined if it is about the controllers, or about several topics. */
  readonly subject: ProblemSubject | undefined;
  /** What suffers from it and has no problem of its own for that, such as the group of a failed sink. The first 100. */
  readonly affected: readonly ProblemSubject[];
  /** The record at which the flow stops; undefined unless that is known. */
  readonly record: { readonly topic: string; readonly partition: number; readonly offset: bigint } | undefined;
}

export interface ProblemFilter extends SubjectFilter {
  /** Selects the problems that have it as their subject or among the affected. */
  readonly about?: ProblemSubject | undefined;
}

/** All is well only if both `problems` and `unchecked` are empty. */
export interface Diagnosis {
  /** The most severe first. */
  readonly problems: readonly ClusterProblem[];
  /** What looks like a problem and is probably none, such as a group that was tried out once. The first 100. */
  readonly notes: readonly ClusterProblem[];
  /** What may have problems that are not listed. */
  readonly unchecked: readonly { readonly part: string; readonly reason: string }[];
  /** How many groups, queues, connectors, applications and mirrors were checked. */
  readonly checked: readonly { readonly kind: ProblemSubject['kind']; readonly count: number }[];
}
