import type {
  BrokerEpoch,
  ControllerEpoch,
  DirectoryId,
  MetadataOffset,
  NodeId,
  Offset,
  PartitionId,
  TopicId,
} from '@moldau/base';
import { emptyTierCoverage, type TierCoverage } from '../tiering.ts';
import type { Audit } from './audits.ts';
import { BackupGhost } from './backup-ghost.ts';
import { BucketGhost } from './bucket-ghost.ts';
import { type GroupEvent, GroupHistory } from './group-history.ts';
import { JobHistory } from './job-history.ts';
import type { LoopEvent } from './loop-history.ts';
import type { PartitionGhost, Witnessed, WitnessKind } from './partition-ghost.ts';
import { partitionKey } from './partition-key.ts';
import { ReplicaCopies } from './replica-copies.ts';
import type { ReplicaLog } from './replica-log.ts';
import { type TransactionEvent, TransactionHistory } from './transaction-history.ts';

/**
 * The true state of the cluster, as far as it is visible from outside the nodes. Its sources are clients (acknowledged
 * and consumed records), the network (votes), and the data that logs were given. It survives every crash.
 */
export class Ghost {
  /** Maps each broker that is a shard to its unit, as the world has set them up. */
  readonly units: Map<NodeId, NodeId> = new Map();
  /** While only lasting faults are active: the brokers of the healthy core that the controllers can tell from the rest. */
  readonly blameless: Set<NodeId> = new Set();
  /** The brokers of the healthy core whose link to one sick part is bad. */
  readonly linkEnds: Set<NodeId> = new Set();
  /** The sick brokers whose flaps are so short that they may be blamed on the healthy end of a link. */
  readonly brieflyFlapping: Set<NodeId> = new Set();
  /** Maps `term voter-replica` to the candidate, from votes that left a node. */
  readonly votes: Map<string, string> = new Map();
  /** Directories of second processes with the id of a controller. */
  readonly twins: Set<DirectoryId> = new Set();
  /** Maps `topicId:partition` to what is known of the partition. */
  readonly partitions: Map<string, PartitionGhost> = new Map();
  /** The same, also while a partition is recovering from the bucket, and after the request to delete it. */
  readonly everKnown: Map<string, PartitionGhost> = new Map();
  /**
   * Data directories whose last use did not end with a clean stop. A directory leaves the set when a broker that has
   * reported this stops cleanly.
   */
  readonly afterCrash: Set<DirectoryId> = new Set();
  /** Maps `broker path` of a data directory to the id of the directory that was last there. */
  readonly #directories = new Map<string, DirectoryId>();
  /** Maps topic names to the ids of their newest topics. */
  readonly topicIds: Map<string, TopicId> = new Map();
  /** Names of topics that a client has asked to delete. */
  readonly condemned: Set<string> = new Set();
  /** Ids of deleted topics whose names are free again. */
  readonly #deletedIds = new Set<TopicId | undefined>();
  /** Maps `topicId:partition` to each broker's copies of it. */
  readonly #copies = new Map<string, Map<NodeId, ReplicaCopies>>();
  /** Partitions that have changed here since the last check. */
  readonly touched: Set<string> = new Set();
  /** Committed metadata: maps an index to its term and payload hash, as the first node to commit it reported them. */
  readonly committed: Map<MetadataOffset, { readonly term: ControllerEpoch; readonly hash: number }> = new Map();
  committedEnd: MetadataOffset = 0;
  /** Maps `node/directory` to the highest term in a message that left it. */
  readonly terms: Map<string, ControllerEpoch> = new Map();
  /** Something below must be checked now, although the nodes themselves may look unchanged. */
  isAlarmed = false;
  /** Partitions for which an operator has requested an unclean election. */
  readonly uncleanAsked: Set<string> = new Set();
  /**
   * Partitions whose uncleanly elected leader has not started its epoch yet. Until then it is unknown which records are
   * left.
   */
  readonly unsettled: Map<string, PartitionGhost> = new Map();
  /** Violations recorded where they happened. The checker that owns them reports them. */
  readonly doubleVotes: string[] = [];
  readonly truncationsBelowHighWatermark: string[] = [];
  readonly unfoundedDeletions: string[] = [];
  readonly shortEnds: string[] = [];
  readonly unfoundedHighWatermarks: string[] = [];
  readonly staleResponses: string[] = [];
  /** What members of consumer groups did and saw. */
  readonly groups: GroupHistory = new GroupHistory();
  readonly transactions: TransactionHistory = new TransactionHistory();
  readonly loops: LoopEvent[] = [];
  /** What the clients of a mixed seed have found. */
  readonly audits: Audit[] = [];
  readonly jobs: JobHistory = new JobHistory(() => {
    this.isAlarmed = true;
  });
  readonly bucket: BucketGhost = new BucketGhost();
  readonly backup: BackupGhost = new BackupGhost();
  readonly tierCoverage: TierCoverage = emptyTierCoverage();
  /** Maps broker and epoch of a registration to the latest possible end of its lease, in true time. */
  readonly #leaseEnds = new Map<NodeId, Map<BrokerEpoch, number>>();

  /** Returns the log that the broker serves. */
  log(brokerId: NodeId, key: string): ReplicaLog {
    return this.copies(brokerId, key).served;
  }

  copies(brokerId: NodeId, key: string): ReplicaCopies {
    let brokers = this.#copies.get(key);
    if (brokers === undefined) {
      brokers = new Map();
      this.#copies.set(key, brokers);
    }
    let copies = brokers.get(brokerId);
    if (copies === undefined) {
      copies = new ReplicaCopies();
      brokers.set(brokerId, copies);
    }
    return copies;
  }

  directoryOpened(brokerId: NodeId, path: string, directoryId: DirectoryId): void {
    this.#directories.set(`${brokerId} ${path}`, directoryId);
  }

  /** Returns the data directory that holds the broker's replica; undefined if it has none. */
  directoryOf(brokerId: NodeId, key: string): DirectoryId | undefined {
    const place = this.copies(brokerId, key).place;
    return place && this.#directories.get(`${brokerId} ${place.slice(0, place.lastIndexOf('/'))}`);
  }

  /** Returns all logs of a partition, whether served or not. */
  logsOf(key: string): readonly (readonly [NodeId, ReplicaLog])[] {
    const logs: [NodeId, ReplicaLog][] = [];
    for (const [brokerId, copies] of this.#copies.get(key) ?? [])
      for (const { log } of copies.all()) logs.push([brokerId, log]);
    return logs;
  }

  /** Returns the broker's copies of all partitions. */
  *copiesOn(brokerId: NodeId): Iterable<ReplicaCopies> {
    for (const brokers of this.#copies.values()) {
      const copies = brokers.get(brokerId);
      if (copies !== undefined) yield copies;
    }
  }

  /** Records that a client was told that the record is safe, or was shown it. */
  witness(kind: WitnessKind, key: string, record: Witnessed): void {
    this.touched.add(key);
    const partition = this.partitions.get(key);
    partition?.witness(kind, record);
    if (kind === 'consumed' && record.offset < (partition?.evictedEnd ?? 0)) this.tierCoverage.remoteReads++;
  }

  /** Records that a client was told that all records below `beforeOffset` are deleted. */
  deletionAnswered(key: string, beforeOffset: Offset): void {
    const partition = this.partitions.get(key);
    if (partition === undefined) return;
    this.touched.add(key);
    partition.deletedStart = Math.max(partition.deletedStart, beforeOffset);
  }

  partition(key: string): PartitionGhost | undefined {
    return this.partitions.get(key);
  }

  /** Returns whether the broker may still have records that an unclean election has lost. */
  isOutdated(key: string, brokerId: NodeId): boolean {
    const partition = this.partitions.get(key) ?? this.everKnown.get(key);
    return this.unsettled.has(key) || partition?.outdated.has(brokerId) === true;
  }

  /** Returns the partition if it must be complete; undefined if it is unknown, being deleted, or exempt. */
  promised(key: string): PartitionGhost | undefined {
    const found = this.partitions.get(key);
    return found?.exempt === undefined ? found : undefined;
  }

  /**
   * Returns the end of the partition as far as it is visible from outside; undefined if the partition need not be
   * complete.
   */
  end({ topic, partition }: { readonly topic: string; readonly partition: PartitionId }): Offset | undefined {
    return this.promised(partitionKey(this.topicIds.get(topic) ?? '', partition))?.trueHighWatermark;
  }

  /** Records that a client asks to delete the topic. From now on it may be gone at any time. */
  markDeletionRequested(topic: string): void {
    this.condemned.add(topic);
    const topicId = this.topicIds.get(topic);
    if (topicId === undefined) return;
    for (const key of this.partitions.keys()) if (key.startsWith(`${topicId}:`)) this.partitions.delete(key);
  }

  /** Records that the topic is gone, and that a new one may get its name. */
  markDeleted(topic: string): void {
    this.#deletedIds.add(this.topicIds.get(topic));
    this.condemned.delete(topic);
  }

  isCondemned(key: string): boolean {
    const topicIds = [...this.#deletedIds, ...[...this.condemned].map((topic) => this.topicIds.get(topic))];
    return topicIds.some((topicId) => key.startsWith(`${topicId}:`));
  }

  voteSeen(term: ControllerEpoch, voter: string, candidate: string): void {
    const key = `${term} ${voter}`;
    const earlier = this.votes.get(key);
    if (earlier !== undefined && earlier !== candidate) {
      this.doubleVotes.push(`${voter} voted in term ${term} for ${earlier} and for ${candidate}`);
      this.isAlarmed = true;
    }
    this.votes.set(key, candidate);
  }

  staleResponseSeen(what: string): void {
    this.staleResponses.push(what);
    this.isAlarmed = true;
  }

  shortEndSeen(what: string): void {
    this.shortEnds.push(what);
    this.isAlarmed = true;
  }

  /** Records what a client of a group did or was told. */
  groupSeen(event: GroupEvent): void {
    this.groups.events.push(event);
    this.isAlarmed = true;
  }

  transactionSeen(event: TransactionEvent): void {
    this.transactions.events.push(event);
    this.isAlarmed = true;
  }

  loopSeen(event: LoopEvent): void {
    this.loops.push(event);
    this.isAlarmed = true;
  }

  audited(audit: Audit): void {
    this.audits.push(audit);
    this.isAlarmed = true;
  }

  /** Records that a controller has answered a heartbeat of this registration. */
  leaseRenewed(brokerId: NodeId, brokerEpoch: BrokerEpoch, endMs: number): void {
    const ends = this.#leaseEnds.get(brokerId) ?? new Map<BrokerEpoch, number>();
    this.#leaseEnds.set(brokerId, ends.set(brokerEpoch, Math.max(endMs, this.leaseEndMs(brokerId, brokerEpoch))));
  }

  /** Returns the end of the lease in true time; minus infinity if no heartbeat of this registration was answered. */
  leaseEndMs(brokerId: NodeId, brokerEpoch: BrokerEpoch): number {
    return this.#leaseEnds.get(brokerId)?.get(brokerEpoch) ?? Number.NEGATIVE_INFINITY;
  }

  /** Records a term that the replica has sent. */
  termSeen(replica: string, term: ControllerEpoch): void {
    if (term > (this.terms.get(replica) ?? 0)) this.terms.set(replica, term);
  }
}
