import {
  type BrokerEpoch,
  type Clock,
  type Logger,
  type NodeId,
  type Rpc,
  type RpcCloseReason,
  type RpcHandler,
  streamHandler,
  type Timers,
} from '@moldau/base';
import { ReplicationService } from '@moldau/proto';
import type { DirectoryReads } from '../disk-reads.ts';
import type { Partition } from '../partition.ts';
import type { PartitionContext } from '../partition-context.ts';
import { isProvedGone } from './follower-probe.ts';
import { LeaderStream, type LeaderStreamContext } from './leader-stream.ts';
import type { ReplicationQuotas } from './replication-quotas.ts';

export interface ReplicationServerContext {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly rpc: Rpc;
  readonly partitions: PartitionContext;
  readonly diskReads: DirectoryReads;
  readonly quotas: ReplicationQuotas;
  readonly partition: (topicId: string, partition: number) => Partition | undefined;
  /** The last live stream of a broker has ended; a live stream of it has begun. */
  readonly peerLost: (brokerId: NodeId) => void;
  /** The live stream of this follower has broken. Catch-up streams do not count: followers close them all the time. */
  readonly streamBroke: (brokerId: NodeId) => void;
  readonly peerConnected: (brokerId: NodeId) => void;
  readonly ledPartitions: () => Iterable<Partition>;
  readonly brokerAddress: (brokerId: NodeId) => string | undefined;
  readonly brokerEpoch: (brokerId: NodeId) => BrokerEpoch | undefined;
}

/**
 * Serves followers. If the stream of a follower breaks and its address refuses connections, the leader proposes an ISR
 * without it at once.
 */
export class ReplicationServer {
  readonly #context: ReplicationServerContext;
  readonly #streams = new Set<LeaderStream>();
  #closed = false;

  constructor(context: ReplicationServerContext) {
    this.#context = context;
  }

  handler(): RpcHandler {
    return streamHandler(ReplicationService.replicate, (stream) => new LeaderStream(this.#streamContext(), stream));
  }

  close(): void {
    this.#closed = true;
    for (const stream of this.#streams) stream.close();
  }

  #streamContext(): LeaderStreamContext {
    const { clusterId, clock, timers, logger, partition, brokerEpoch, partitions, diskReads, quotas } = this.#context;
    return {
      clusterId,
      nodeId: this.#context.nodeId,
      clock,
      timers,
      turn: partitions.turn,
      logger,
      diskReads,
      quotas,
      partition,
      brokerEpoch,
      countBytesOut: (bytes) => {
        partitions.counters.replicationBytesOut += bytes;
      },
      opened: (stream) => {
        this.#streams.add(stream);
        if (stream.kind === 'live') this.#context.peerConnected(stream.brokerId);
      },
      closed: (stream, reason) => this.#streamClosed(stream, reason),
    };
  }

  #streamClosed(stream: LeaderStream, reason: RpcCloseReason): void {
    if (!this.#streams.delete(stream) || this.#closed) return;
    const { brokerId, kind } = stream;
    this.#context.logger.info('stream of a follower ended', { followerId: brokerId, kind, reason: reason.code });
    if (kind === 'live' && reason.code === 'broken') this.#context.streamBroke(brokerId);
    // The catch-up stream of a dead process may end last, so every end leads to a check.
    if (this.#isLive(brokerId)) return;
    this.#context.peerLost(brokerId);
    this.#probe(brokerId).catch((error: unknown) => {
      this.#context.logger.error('probing a follower failed', { followerId: brokerId, err: error });
    });
  }

  /**
   * Only the live stream counts. A catch-up stream may end a little later, or may still be open although its process
   * has ended.
   */
  #isLive(brokerId: NodeId): boolean {
    for (const each of this.#streams) if (each.brokerId === brokerId && each.kind === 'live') return true;
    return false;
  }

  async #probe(brokerId: NodeId): Promise<void> {
    const address = this.#context.brokerAddress(brokerId);
    const isBack = (): boolean => this.#closed || this.#isLive(brokerId);
    if (address === undefined || !(await isProvedGone(this.#context, address, isBack))) return;
    for (const partition of this.#context.ledPartitions()) {
      if (!partition.leader?.isr.includes(brokerId)) continue;
      partition.leader.followerGone(brokerId, 'dead');
      // An idle partition can wait for the next check of the lag. The controller has usually fenced the broker by then.
      if (partition.highWatermark < partition.log.endOffset) partition.progressed();
    }
  }
}
