import { type Clock, getOrCreate, type NodeId, type PartitionId } from '@moldau/base';
import { AffectedTopics, type ClusterDelta, type Happening, type Timeline } from '@moldau/metadata';
import type { ReplicaLogDirMove } from '@moldau/proto';
import type { IsrChange, ReachedLimit, WaitingReplicas } from '../broker-view.ts';

/** Throttling is counted for this time before it becomes an event, which then reaches the other nodes. */
const THROTTLES_COLLECTED_MS = 5_000;
/**
 * Maximum number of quotas that each get their own throttling event within `THROTTLES_COLLECTED_MS`. All further quotas
 * share one event.
 */
const THROTTLES_MAX = 100;

interface Collected {
  readonly happening: Happening;
  readonly topics: AffectedTopics;
}

interface Throttle extends Collected {
  readonly timeMs: number;
  lastTimeMs: number;
  count: number;
}

/**
 * Records the events that a broker causes or notices itself. It does no I/O, so it may be called while a request is
 * handled.
 */
export class BrokerEvents {
  readonly #clock: Clock;
  readonly #nodeId: NodeId;
  readonly #timeline: Timeline;
  readonly #isrChanges = new Map<string, Collected>();
  readonly #throttles = new Map<string, Throttle>();
  #flushedMs: number;

  constructor(clock: Clock, nodeId: NodeId, timeline: Timeline) {
    this.#clock = clock;
    this.#nodeId = nodeId;
    this.#timeline = timeline;
    this.#flushedMs = clock.nowMs();
  }

  /**
   * Notes that the metadata shows an ISR change that this broker proposed as leader. {@link applied} records the event.
   */
  isrChanged(topic: string, partition: PartitionId, { brokerId, hasJoined, cause }: IsrChange): void {
    const collected = getOrCreate(this.#isrChanges, `${brokerId} ${cause}`, (): Collected => {
      const summary = `broker ${brokerId} ${hasJoined ? 'joined' : 'left'} the ISR`;
      const nodeIds = [brokerId, this.#nodeId];
      return {
        happening: { kind: hasJoined ? 'isr-expanded' : 'isr-shrunk', summary, cause, nodeIds },
        topics: new AffectedTopics(),
      };
    });
    collected.topics.add(topic, partition);
  }

  /**
   * Records the ISR changes from {@link isrChanged} as events. Called when all partitions have applied a batch of
   * metadata.
   */
  applied({ brokers }: Pick<ClusterDelta, 'brokers'>): void {
    for (const { happening, topics } of this.#isrChanges.values()) {
      // Record no event if the controller fenced the follower before this leader's proposal arrived. The controller
      // records that ISR change itself.
      const isOvertaken =
        happening.kind === 'isr-shrunk' && brokers.some(({ brokerId }) => brokerId === happening.nodeIds[0]);
      if (!isOvertaken) this.#timeline.extend({ ...happening, topics: topics.sorted() });
    }
    this.#isrChanges.clear();
  }

  rebalanced(groupId: string, { summary, cause }: Pick<Happening, 'summary' | 'cause'>): void {
    this.#timeline.record({ kind: 'group-rebalanced', summary, cause, nodeIds: [this.#nodeId], groupId });
  }

  evicted(groupId: string, { summary, cause }: Pick<Happening, 'summary' | 'cause'>): void {
    this.#timeline.record({ kind: 'group-evicted', summary, cause, nodeIds: [this.#nodeId], groupId });
  }

  diskFailed({ path, reason }: { readonly path: string; readonly reason: string }): void {
    const summary = `the data directory ${path} of broker ${this.#nodeId} is offline`;
    this.#timeline.record({ kind: 'disk-failed', summary, cause: reason, nodeIds: [this.#nodeId] });
  }

  diskMoveFailed({ topic, partition, path }: ReplicaLogDirMove, cause: string): void {
    const summary = `the replica on broker ${this.#nodeId} has not moved to ${path}`;
    const topics = [{ topic, partitions: [partition] }];
    this.#timeline.extend({ kind: 'disk-move-failed', summary, cause, nodeIds: [this.#nodeId], topics });
  }

  replicaCopyNeeded(topic: string, partition: PartitionId, cause: string): void {
    const summary = `the replica on broker ${this.#nodeId} must be copied anew`;
    const topics = [{ topic, partitions: [partition] }];
    this.#timeline.extend({ kind: 'replica-copy-needed', summary, cause, nodeIds: [this.#nodeId], topics });
  }

  replicaDamaged(topic: string, partition: PartitionId, cause: string): void {
    const summary = `the replica on broker ${this.#nodeId} is damaged`;
    const topics = [{ topic, partitions: [partition] }];
    this.#timeline.extend({ kind: 'replica-damaged', summary, cause, nodeIds: [this.#nodeId], topics });
  }

  clientThrottled({ key, perSecond, user = '', clientId = '', host = '' }: ReachedLimit): void {
    this.#count(`${key} ${perSecond} ${host} ${user.length} ${user} ${clientId}`, () => {
      const parts = Object.entries({ user, 'client id': clientId, address: host }).filter(([, name]) => name !== '');
      const whose = parts.map(([part, name]) => `${part} ${name}`).join(' and ');
      return {
        kind: 'client-throttled',
        summary: `broker ${this.#nodeId} slowed down ${whose === '' ? 'clients' : `the clients with ${whose}`}`,
        cause: `they exceeded ${key}=${perSecond}`,
        nodeIds: [this.#nodeId],
      };
    });
  }

  /** Counts the replicas that wait because of a replication throttle. Called each second. */
  tick(waiting: Iterable<WaitingReplicas>): void {
    for (const { config, bytesPerSecond, isLeader, partitions } of waiting) {
      const { topics } = this.#count(`${config} ${bytesPerSecond} ${isLeader}`, () => ({
        kind: 'replication-throttled',
        summary: `broker ${this.#nodeId} ${isLeader ? 'sent' : 'fetched'} more slowly for replicas that catch up`,
        cause: `they reached ${config}=${bytesPerSecond}`,
        nodeIds: [this.#nodeId],
      }));
      for (const { topic, partition } of partitions) topics.add(topic, partition);
    }
    if (this.#clock.nowMs() - this.#flushedMs >= THROTTLES_COLLECTED_MS) this.flush();
  }

  /** Records the collected ISR changes and throttles as events. */
  flush(): void {
    // Record ISR changes that came late: a partition that was truncating its log applies metadata after the others.
    this.applied({ brokers: [] });
    this.#flushedMs = this.#clock.nowMs();
    for (const { happening, topics, ...repetitions } of this.#throttles.values())
      this.#timeline.repeat({ ...happening, topics: topics.sorted() }, repetitions);
    this.#throttles.clear();
  }

  #count(key: string, describe: () => Happening): Throttle {
    const timeMs = Math.floor(this.#clock.wallMs());
    let throttle = this.#throttles.get(key);
    if (throttle === undefined) {
      const own = describe();
      const isShared = own.kind === 'client-throttled' && this.#throttles.size >= THROTTLES_MAX;
      const summary = `broker ${this.#nodeId} slowed down further clients`;
      const happening = isShared ? { ...own, summary, cause: 'they exceeded their quotas' } : own;
      throttle = getOrCreate(this.#throttles, isShared ? '' : key, () => {
        return { happening, topics: new AffectedTopics(), timeMs, lastTimeMs: timeMs, count: 0 };
      });
    }
    throttle.count++;
    throttle.lastTimeMs = Math.max(throttle.lastTimeMs, timeMs);
    return throttle;
  }
}
