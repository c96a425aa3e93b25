import type { AbortSignalLike } from '@moldau/base';
import type { KnownTopic } from '../../core/cluster/cluster-metadata.ts';
import type { WorkerOptions, WorkerSettings } from './worker-options.ts';

/** The share group of a worker, and the topic that it reads. */
export type GroupOfTopic = Readonly<Record<'group' | 'topic', string>>;

/** All that a worker does differently over gRPC and over the Kafka protocol: its membership, its start and its turns. */
export interface WorkerProtocol {
  /** The worker's id in its share group; empty if it needs none. */
  readonly memberId: string;
  /** Why the coordinator of the group cannot be reached. */
  readonly coordinatorFailure: string | undefined;
  /** Whether brokers offer their last attempts. Otherwise the worker asks them in turn. */
  readonly hasOffers: boolean;

  /** Returns the settings that apply with this protocol. @throws MoldauError UNSUPPORTED_VERSION for an option that it lacks */
  adapt(settings: WorkerSettings, given: Pick<WorkerOptions, 'backoff' | 'from'>): WorkerSettings;

  /** Joins the group, and stays in it until {@link leave}. @throws MoldauError if the group rejects this member */
  join(onAssigned: () => void): Promise<void>;
  isAssigned(partition: { readonly topicId: string; readonly partition: number }): boolean;
  /** Gives the partitions to the other members. Acquired records can still be acknowledged. */
  leave(): Promise<void>;

  /** Refuses a worker that may not read the topic, if its setup would bind that topic to a queue. @throws MoldauError */
  checkRights(topic: KnownTopic, signal: AbortSignalLike): Promise<void>;
  /**
   * Makes sure that the group has a start in each partition, and reports those that may be read as soon as they have one.
   * Returns whether it had to store any.
   *
   * @throws MoldauError
   */
  start(
    topic: KnownTopic,
    onStarted: (partitions: readonly number[]) => void,
    signal: AbortSignalLike,
  ): Promise<boolean>;
}
