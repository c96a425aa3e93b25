/**
 * What happened. A newer cluster may have further kinds.
 *
 * - Of partitions: `leader-elected`, `leader-lost` (no replica could be elected), `isr-shrunk`, `isr-expanded`,
 *   `reassignment-started`, `reassignment-ended`, `repair-held`, `replica-damaged`, `replica-copy-needed`.
 * - Of nodes: `controller-elected`, `voter-replaced`, `broker-registered`, `broker-unfenced`, `broker-fenced`, `broker-demoted`,
 *   `broker-reinstated`, `broker-stopping`, `broker-stopped`, `broker-unregistered`, `disk-failed`,
 *   `disk-move-failed`, `node-overloaded`.
 * - Of topics: `topic-deleted`; `topic-restored`, by an undelete, a fork or a restore.
 * - Of groups: `group-rebalanced`, at the start of a rebalance; `group-evicted`, when an idle group is deleted to make room.
 * - Of quotas: `client-throttled`, `replication-throttled`.
 */
export type ClusterEventKind = (typeof CLUSTER_EVENT_KINDS)[number];

/** All kinds of events that this version knows. */
export const CLUSTER_EVENT_KINDS = [
  'leader-elected',
  'leader-lost',
  'isr-shrunk',
  'isr-expanded',
  'reassignment-started',
  'reassignment-ended',
  'repair-held',
  'replica-damaged',
  'replica-copy-needed',
  'controller-elected',
  'voter-replaced',
  'broker-registered',
  'broker-unfenced',
  'broker-fenced',
  'broker-demoted',
  'broker-reinstated',
  'broker-stopping',
  'broker-stopped',
  'broker-unregistered',
  'disk-failed',
  'disk-move-failed',
  'node-overloaded',
  'topic-deleted',
  'topic-restored',
  'group-rebalanced',
  'group-evicted',
  'client-throttled',
  'replication-throttled',
] as const;

/** Partitions of one topic, sorted. */
export interface AffectedTopic {
  readonly topic: string;
  readonly partitions: readonly number[];
}

/** Something that happened in the cluster. One event stands for all partitions that one decision changed alike. */
export interface ClusterEvent {
  /** Unique. It stays the same when repetitions are added to the event. */
  readonly id: string;
  readonly kind: ClusterEventKind;
  /** Unix ms, by the clock of the node that recorded it. */
  readonly timeMs: number;
  /** Unix ms of the last repetition; `timeMs` if there is none. */
  readonly lastTimeMs: number;
  /** How often it happened between the two times. */
  readonly count: number;
  /** What happened, without the names of the partitions: `broker 3 became the leader`. */
  readonly summary: string;
  /** Why: `broker 2 was fenced: no heartbeat for 4 s`. Empty if the node that decided ended before it could tell. */
  readonly cause: string;
  /** The brokers or controllers that it is about, also through its cause. */
  readonly nodeIds: readonly number[];
  /** Empty if it is not about a group. */
  readonly groupId: string;
  /** The first 100 partitions among those that the filter selects and the caller may describe. */
  readonly topics: readonly AffectedTopic[];
  /** Number of all those partitions. */
  readonly partitionCount: number;
}

/** Selects what is about a topic, a partition of it, a group or a node. All given fields must match. */
export interface SubjectFilter {
  readonly topic?: string | undefined;
  /** Needs `topic`. */
  readonly partition?: number | undefined;
  readonly groupId?: string | undefined;
  /** Id of a broker or a controller. */
  readonly nodeId?: number | undefined;
}

export interface EventFilter extends SubjectFilter {
  /** Default: all. */
  readonly kinds?: readonly ClusterEventKind[] | undefined;
  /** Unix ms. Selects events whose last repetition was at this time or later. */
  readonly sinceMs?: number | undefined;
  /** Unix ms. Selects events that began before this time. */
  readonly untilMs?: number | undefined;
  /** The `next` of the page before. */
  readonly after?: string | undefined;
  /** Number of events in a page, 1 to 1,000; default 200. */
  readonly limit?: number | undefined;
}

/** A node that did not answer. */
export interface SilentNode {
  /** -1 for the active controller, if none is known. */
  readonly nodeId: number;
  readonly role: 'broker' | 'controller';
  readonly reason: string;
}

/** One page of the cluster's timeline of events. */
export interface EventPage {
  /** The newest first. */
  readonly events: readonly ClusterEvent[];
  /** Pass it as `after` to get older events; undefined if there are none. */
  readonly next: string | undefined;
  /** Unix ms. Earlier events of the selected kinds were dropped or never recorded. */
  readonly completeSinceMs: number;
  /** Their latest events may be missing. */
  readonly unanswered: readonly SilentNode[];
}
