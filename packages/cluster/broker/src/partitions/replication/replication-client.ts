import {
  Backoff,
  type BrokerEpoch,
  type ClusterId,
  DiskError,
  errorNumber,
  exponentialBackoffMs,
  type Logger,
  MalformedBytesError,
  type NodeId,
  type Ports,
  RequestError,
  type RpcCloseReason,
} from '@moldau/base';
import type { Accepted, CopyAnew, Diverging, Push, Rejected, StartAt } from '@moldau/proto';
import { type RecordBatches, validateBatches } from '@moldau/records';
import type { Turn } from '../../turn.ts';
import { checkStartOver, truncationOffset } from '../divergence.ts';
import type { Partition } from '../partition.ts';
import type { ReplicaManager } from '../replica-manager.ts';
import { FollowerReplica } from './follower-replica.ts';
import { FollowerStream, type FollowerStreamContext } from './follower-stream.ts';
import type { ReplicationQuotas } from './replication-quotas.ts';

/** Short enough for a leader that learns of its election late, or for a listener that restarts. */
const RETRY_MS_MIN = 10;
const RETRY_MS_MAX = 500;
/** Each attempt to reach a leader subscribes all its replicas. With many, the attempts must leave time for other work. */
const REPLICAS_PER_RETRY_MS = 50;

export interface ReplicationClientContext {
  readonly clusterId: ClusterId;
  readonly nodeId: NodeId;
  readonly turn: Turn;
  readonly quotas: ReplicationQuotas;
  readonly replicas: Pick<ReplicaManager, 'beginNewCopy' | 'discardNewCopy' | 'replaceWithNewCopy' | 'changed'>;
  /** Records events on the timeline. */
  readonly events: { replicaCopyNeeded(topic: string, partition: number, cause: string): void };
  readonly brokerEpoch: () => BrokerEpoch | undefined;
  readonly brokerAddress: (brokerId: NodeId) => string | undefined;
  /** The leader still finds this damaged replica in ISR or ELR, so it must be reported to the controller again. */
  readonly damageCounts: (partition: Partition) => void;
}

/**
 * Follows leaders. Each broker that shares an in-sync partition with this one has a live stream, whether it leads or not:
 * whoever is elected next, no failover waits for a new connection. Replicas that catch up have a second stream.
 */
export class ReplicationClient {
  readonly #ports: Pick<Ports, 'rpc' | 'timers' | 'random' | 'checksum' | 'stopProcess'>;
  readonly #logger: Logger;
  readonly #context: ReplicationClientContext;
  readonly #replicas = new Map<Partition, FollowerReplica>();
  readonly #streams = new Map<string, FollowerStream>();
  readonly #backoffs = new Map<NodeId, Backoff>();
  #closed = false;

  constructor(
    ports: Pick<Ports, 'rpc' | 'timers' | 'random' | 'checksum' | 'stopProcess'>,
    logger: Logger,
    context: ReplicationClientContext,
  ) {
    this.#ports = ports;
    this.#logger = logger;
    this.#context = context;
  }

  /** Starts to follow the leader of a new leader epoch. */
  follow(partition: Partition): void {
    const { role } = partition;
    if (role.kind !== 'follower') return;
    this.connect(partition);
    const current = this.#replicas.get(partition);
    if (current?.leaderEpoch === role.leaderEpoch && current.leader === role.leader) return;
    this.unfollow(partition);
    const replica = new FollowerReplica(partition, role.leader, role.leaderEpoch);
    this.#replicas.set(partition, replica);
    this.#subscribe(replica);
  }

  unfollow(partition: Partition): void {
    const replica = this.#replicas.get(partition);
    if (replica === undefined) return;
    this.#replicas.delete(partition);
    const stream = this.#streamOf(replica);
    stream?.release(replica);
    if (stream?.kind === 'catch-up' && stream.isIdle) stream.close();
  }

  /** Makes a follower leave the ISR and copy its leader's log anew, unless it does so already. */
  copyAnew(partition: Partition): void {
    if (partition.role.kind !== 'follower' || partition.isCopyingAnew) return;
    partition.wantsNewCopy = true;
    // A running truncation ends with a new subscription.
    if (partition.isChanging) return;
    this.unfollow(partition);
    this.follow(partition);
  }

  /** Opens live streams to all brokers that may lead the partition next. They stay open until their broker is fenced. */
  connect({ isr }: Partition): void {
    for (const brokerId of isr) {
      if (brokerId !== this.#context.nodeId && !this.#streams.has(streamKey(brokerId, 'live')))
        this.#open(brokerId, 'live');
    }
  }

  /** Called when the flushed end or the flushed start of the log has moved. */
  flushed(partition: Partition): void {
    const replica = this.#replicas.get(partition);
    if (replica === undefined) return;
    replica.flushed();
    this.#streamOf(replica)?.progressed(replica);
  }

  /** Called when a refill has lowered the start of the log. */
  refilled(partition: Partition): void {
    const replica = this.#replicas.get(partition);
    if (replica !== undefined) this.#streamOf(replica)?.progressed(replica);
  }

  /** Whether the replica receives the appends of its current leader. */
  isFed(partition: Partition): boolean {
    return this.#replicas.get(partition)?.stage === 'following';
  }

  /** Whether the replica is fed, or has asked a leader that has not rejected it, as between its two streams. */
  expectsPushes(partition: Partition): boolean {
    const replica = this.#replicas.get(partition);
    return replica?.stage === 'following' || (replica?.stage === 'asked' && replica.rejections === 0);
  }

  /** Reopens streams after a new registration of this broker, or after another broker has changed its address. */
  reconnect(leader?: NodeId): void {
    for (const stream of [...this.#streams.values()]) {
      if (leader !== undefined && (stream.leader !== leader || stream.address === this.#context.brokerAddress(leader)))
        continue;
      stream.close();
    }
  }

  /** Closes the unused streams to a broker that is fenced. Its connection may be dead without either side knowing it. */
  fenced(brokerId: NodeId): void {
    for (const stream of [...this.#streams.values()]) {
      if (stream.leader === brokerId && stream.isIdle) stream.close();
    }
  }

  /** Number of replicas without an active subscription, for metrics. */
  get waitingReplicas(): number {
    let count = 0;
    for (const replica of this.#replicas.values()) if (replica.stage !== 'following') count++;
    return count;
  }

  /** Most records by which a replica is behind the high watermark that its leader sent last. */
  get lagMax(): number {
    let lag = 0;
    for (const { leaderHighWatermark, partition } of this.#replicas.values()) {
      if (Number.isFinite(leaderHighWatermark)) lag = Math.max(lag, leaderHighWatermark - partition.fedLog.endOffset);
    }
    return lag;
  }

  /** Number of open subscriptions of each partition, over all streams. */
  subscriptionCounts(): ReadonlyMap<Partition, number> {
    const counts = new Map<Partition, number>();
    for (const stream of this.#streams.values())
      for (const { partition } of stream.subscribed()) counts.set(partition, (counts.get(partition) ?? 0) + 1);
    return counts;
  }

  close(): void {
    this.#closed = true;
    for (const stream of [...this.#streams.values()]) stream.close();
  }

  #isCurrent(replica: FollowerReplica): boolean {
    return !this.#closed && this.#replicas.get(replica.partition) === replica;
  }

  #subscribe(replica: FollowerReplica): void {
    if (!this.#isCurrent(replica) || replica.stage === 'truncating') return;
    const { log, isInSync } = replica.partition;
    // The other logs of a full disk need the space of a new copy.
    if (log.isFull && replica.partition.newCopy !== undefined) this.#context.replicas.discardNewCopy(replica.partition);
    if (log.isFull && !isInSync) {
      // A full disk takes no records. At an idle leader the replica would join the ISR and leave it with the next
      // record.
      this.#subscribeLater(replica);
      return;
    }
    const stream = this.#streamOf(replica) ?? this.#open(replica.leader, replica.kind);
    if (stream === undefined) this.#subscribeLater(replica);
    else stream.subscribe(replica);
  }

  #subscribeLater(replica: FollowerReplica): void {
    replica.stage = 'waiting';
    const ms = exponentialBackoffMs({ msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX }, ++replica.rejections);
    this.#ports.timers.after(ms, () => {
      if (replica.stage === 'waiting') this.#subscribe(replica);
    });
  }

  #streamOf(replica: FollowerReplica): FollowerStream | undefined {
    return this.#streams.get(streamKey(replica.leader, replica.kind));
  }

  #open(leader: NodeId, kind: FollowerReplica['kind']): FollowerStream | undefined {
    const address = this.#context.brokerAddress(leader);
    const brokerEpoch = this.#context.brokerEpoch();
    if (address === undefined || brokerEpoch === undefined) return undefined;
    const purpose = kind === 'live' ? 'replication' : 'catch-up';
    const channel = this.#ports.rpc.connect(address, {
      purpose,
      isLean: true,
      clientId: `broker-${this.#context.nodeId}`,
    });
    const stream = new FollowerStream(this.#streamContext(brokerEpoch), { leader, kind, address, channel });
    this.#streams.set(streamKey(leader, kind), stream);
    return stream;
  }

  #streamContext(brokerEpoch: BrokerEpoch): FollowerStreamContext {
    return {
      clusterId: this.#context.clusterId,
      nodeId: this.#context.nodeId,
      brokerEpoch,
      turn: this.#context.turn,
      logger: this.#logger,
      quotas: this.#context.quotas,
      countedEnd: ({ partition }) => partition.countedEnd,
      accepted: (replica, response) => this.#accepted(replica, response),
      diverging: (replica, response) => this.#diverging(replica, response),
      startAt: (replica, response) => this.#startOver(replica, response),
      rejected: (replica, response) => this.#rejected(replica, response),
      pushed: (replica, push) => this.#pushed(replica, push),
      closed: (stream, reason, replicas) => this.#streamClosed(stream, reason, replicas),
    };
  }

  #accepted(replica: FollowerReplica, response: Accepted): void {
    if (!this.#isCurrent(replica)) return;
    this.#backoffs.get(replica.leader)?.reset();
    if (replica.partition.fedLog.damagedAt !== undefined) {
      this.#streamOf(replica)?.release(replica);
      this.#change(replica, () => replica.partition.dropDamage());
      return;
    }
    if (response.catchUp) {
      this.#move(replica, 'catch-up');
      return;
    }
    replica.stage = 'following';
    replica.wholeEnd = response.logEnd ?? response.highWatermark;
    if (!replica.isRejecting) replica.rejections = 0;
    replica.leaderHighWatermark = response.highWatermark;
    replica.partition.applyLeaderOffsets(response);
    this.#streamOf(replica)?.progressed(replica);
    if (isWhole(replica)) this.#context.replicas.replaceWithNewCopy(replica.partition);
  }

  async #beginNewCopy(replica: FollowerReplica, { reason, sizeBytes }: CopyAnew): Promise<void> {
    const { partition, leader } = replica;
    const { events, replicas } = this.#context;
    if (partition.newCopy !== undefined) replicas.discardNewCopy(partition);
    const hasSpace = await replicas.beginNewCopy(partition, sizeBytes);
    const { topic, partition: number, nodeId, log } = partition;
    const fields = { topic, partition: number, leader, reason, endOffset: log.endOffset, sizeBytes };
    if (hasSpace) {
      this.#logger.warn('replica copies the log of its leader anew', fields);
      events.replicaCopyNeeded(topic, number, `broker ${nodeId} copies the log anew: ${reason}`);
    } else if (!replica.lacksSpace) {
      this.#logger.error('disk has too little space to copy a replica anew', fields);
      const remedy = 'Its disk has no space for a second copy: free some, or move the replica';
      events.replicaCopyNeeded(topic, number, `broker ${nodeId} must copy the log anew: ${reason}. ${remedy}`);
    }
    replica.lacksSpace = !hasSpace;
  }

  #diverging(replica: FollowerReplica, response: Diverging): void {
    const { partition } = replica;
    const { copyAnew } = response;
    if (copyAnew !== undefined) this.#change(replica, () => this.#beginNewCopy(replica, copyAnew));
    else this.#change(replica, () => partition.truncateTo(truncationOffset(partition.fedLog.epochs, response)));
  }

  #startOver(replica: FollowerReplica, at: Pick<StartAt, 'offset' | 'epochs' | 'producerState'>): void {
    this.#change(replica, async () => {
      checkStartOver(at, replica.leaderEpoch);
      await replica.partition.startOver(at);
    });
  }

  /** Changes the log durably before the next subscription. No progress is reported in between. */
  #change(replica: FollowerReplica, change: () => Promise<void>): void {
    if (!this.#isCurrent(replica)) return;
    replica.stage = 'truncating';
    change().then(
      () => {
        replica.stage = 'waiting';
        if (replica.lacksSpace) this.#subscribeLater(replica);
        else this.#subscribe(replica);
      },
      (error: unknown) => {
        // The response was rejected before the log was changed.
        if (error instanceof MalformedBytesError) return this.#refused(replica, error);
        // The directory is offline now, and so are its replicas.
        if (!(error instanceof DiskError || error instanceof RequestError)) this.#ports.stopProcess(error);
      },
    );
  }

  #rejected(replica: FollowerReplica, { errorCode }: Rejected): void {
    if (!this.#isCurrent(replica)) return;
    // The leader may have added this replica to the ISR again, because it learned of the smaller ISR before the end of
    // the last subscription.
    const isCounted = errorCode === errorNumber('INELIGIBLE_REPLICA') && replica.partition.log.damagedAt !== undefined;
    if (isCounted) this.#context.damageCounts(replica.partition);
    replica.kind = 'live';
    this.#subscribeLater(replica);
    this.#endHandover(replica);
  }

  /** A successor waits for the end of its subscription to the old leader. */
  #endHandover({ partition }: FollowerReplica): void {
    if (partition.isHandingOver) this.#context.replicas.changed(partition);
  }

  #pushed(replica: FollowerReplica, push: Push): void {
    if (!this.#isCurrent(replica) || replica.stage !== 'following' || push.leaderEpoch !== replica.leaderEpoch) return;
    const { partition } = replica;
    if (push.records.length > 0) {
      try {
        partition.appendAsFollower(this.#validatePush(push), push);
      } catch (error) {
        if (!(error instanceof RequestError || error instanceof MalformedBytesError)) throw error;
        this.#refused(replica, error);
        return;
      }
      replica.received(push.records.length);
      replica.isRejecting = false;
      replica.rejections = 0;
    }
    replica.leaderHighWatermark = push.highWatermark;
    partition.applyLeaderOffsets(push);
    const stream = this.#streamOf(replica);
    replica.round = push.round;
    if (partition.config.durability === 'replicated' || push.round > replica.reportedRound) stream?.progressed(replica);
    if (isWhole(replica)) this.#context.replicas.replaceWithNewCopy(partition);
    else if (push.handOver) this.#move(replica, 'live');
  }

  /** @throws RequestError when the leader cannot have written these batches */
  #validatePush(push: Push): RecordBatches {
    const batches = validateBatches(push.records, this.#ports.checksum);
    // The checksum of a batch does not cover its epoch. An epoch above the leader's would make this log diverge from
    // every leader.
    const foreign = batches.find(({ header }) => header.leaderEpoch > push.leaderEpoch);
    if (foreign === undefined) return { bytes: push.records, batches };
    const { leaderEpoch, baseOffset } = foreign.header;
    throw new RequestError('CORRUPT_MESSAGE', `a batch at offset ${baseOffset} has leader epoch ${leaderEpoch}`);
  }

  /** Subscribes again after a delay, because the records are invalid, or because the disk is full or too slow. */
  #refused(replica: FollowerReplica, error: unknown): void {
    const { topic, partition } = replica.partition;
    this.#logger.warn('records from the leader were rejected', {
      topic,
      partition,
      leader: replica.leader,
      err: error,
    });
    this.#streamOf(replica)?.release(replica);
    replica.isRejecting = true;
    this.#subscribeLater(replica);
  }

  /** Moves a replica to the other stream, from its log end, after the leader has ended its subscription on this one. */
  #move(replica: FollowerReplica, kind: 'live' | 'catch-up'): void {
    this.#streamOf(replica)?.ended(replica);
    replica.stage = 'waiting';
    replica.kind = kind;
    this.#subscribe(replica);
  }

  #streamClosed(stream: FollowerStream, reason: RpcCloseReason, replicas: readonly FollowerReplica[]): void {
    const key = streamKey(stream.leader, stream.kind);
    if (this.#streams.get(key) === stream) this.#streams.delete(key);
    if (this.#closed) return;
    this.#logger.debug('replication stream ended', {
      leader: stream.leader,
      kind: stream.kind,
      reason: reason.message,
    });
    let backoff = this.#backoffs.get(stream.leader);
    if (backoff === undefined) {
      backoff = new Backoff(this.#ports.random, { msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX });
      this.#backoffs.set(stream.leader, backoff);
    }
    for (const replica of replicas) {
      replica.stage = 'waiting';
      replica.kind = 'live';
      this.#endHandover(replica);
    }
    // One timer for all replicas, so that they share one new connection.
    this.#ports.timers.after(backoff.next() + Math.floor(replicas.length / REPLICAS_PER_RETRY_MS), () => {
      for (const replica of replicas) if (replica.stage === 'waiting') this.#subscribe(replica);
    });
  }
}

/** Whether a new copy has all records that the old log may have acknowledged. */
function isWhole({ partition: { newCopy }, wholeEnd }: FollowerReplica): boolean {
  return newCopy !== undefined && newCopy.endOffset >= wholeEnd;
}

function streamKey(leader: NodeId, kind: 'live' | 'catch-up'): string {
  return `${leader} ${kind}`;
}
