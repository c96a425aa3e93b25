import {
  type NodeId,
  type Ports,
  RequestError,
  type RpcChannel,
  RpcError,
  type RpcHandler,
  unaryHandler,
} from '@moldau/base';
import { type ClusterImage, isActive, longWaitMs, StallMeter } from '@moldau/metadata';
import { type PeerStall, type PingMessage, ReplicationService } from '@moldau/proto';

/** Larger than a jumbo frame, and small enough for the first window of a TCP connection. */
const PADDING = new Uint8Array(10_000);
const INTERVAL_MS_MIN = 200;
/** The interval grows with the cluster, so that a suspect gets at most 50 pings a second. */
const INTERVAL_MS_PER_BROKER = 20;
/** Time between two routine pings, which go to one broker after the other. */
const ROUTINE_MS = 1_000;

/** Another broker. */
interface Peer {
  readonly meter: StallMeter;
  channel: RpcChannel;
  isOpen: boolean;
  /** Whether a ping was sent since the last answer. */
  isAwaited: boolean;
  /** Time since the last ping was sent. A pause after a late answer would hide a part of the next stall. */
  sinceSentMs: number;
}

/** What the active controller asks for. */
interface Tests {
  readonly stallLimitMs: number;
  readonly suspectIds: readonly NodeId[];
}

/**
 * Pings the other brokers, and measures how long their answers stall. Suspects are pinged often. A routine ping finds
 * what no replication shows, such as a leader that the large requests of its clients do not reach.
 */
export class PeerPings {
  readonly #ports: Pick<Ports, 'rpc' | 'stopProcess'>;
  readonly #message: PingMessage;
  readonly #peers = new Map<NodeId, Peer>();
  #routineMs = 0;
  /** The broker that got the last routine ping. */
  #routineId: NodeId;

  constructor(ports: Pick<Ports, 'rpc' | 'stopProcess'>, nodeId: NodeId) {
    this.#ports = ports;
    this.#message = { brokerId: nodeId, padding: PADDING };
    this.#routineId = nodeId;
  }

  handler(): RpcHandler {
    return unaryHandler(ReplicationService.ping, async () => this.#message);
  }

  /** Called periodically. Returns the peers that have stalled. */
  tick(brokers: ClusterImage['brokers'], tests: Tests, elapsedMs: number): PeerStall[] {
    this.#follow(brokers);
    const stalls: PeerStall[] = [];
    for (const [brokerId, peer] of this.#peers) {
      peer.meter.tick(peer.isAwaited, { elapsedMs, limitMs: tests.stallLimitMs });
      peer.sinceSentMs += elapsedMs;
      const { stalledMs } = peer.meter;
      if (stalledMs > 0) stalls.push({ brokerId, stalledMs });
    }
    this.#routineMs += elapsedMs;
    this.begin(tests);
    return stalls;
  }

  /** Sends the pings that are due. */
  begin({ stallLimitMs, suspectIds }: Tests): void {
    const intervalMs = Math.max(INTERVAL_MS_MIN, INTERVAL_MS_PER_BROKER * this.#peers.size);
    const isSuspect = suspectIds.includes(this.#message.brokerId);
    const routineId = this.#routineMs >= ROUTINE_MS ? this.#nextRoutineId() : undefined;
    for (const [brokerId, peer] of this.#peers) {
      if (peer.isOpen || peer.sinceSentMs < intervalMs) continue;
      // A ping that has failed at once becomes a long wait too, so connections that keep breaking add up.
      const isDue = peer.isAwaited
        ? peer.meter.waitedMs >= longWaitMs(stallLimitMs)
        : isSuspect || suspectIds.includes(brokerId) || brokerId === routineId;
      if (isDue) this.#ping(brokerId, peer, stallLimitMs).catch(this.#ports.stopProcess);
    }
  }

  close(): void {
    for (const { channel } of this.#peers.values()) channel.close();
    this.#peers.clear();
  }

  /** Keeps a peer for each other active broker. */
  #follow(brokers: ClusterImage['brokers']): void {
    for (const [brokerId, { channel }] of this.#peers) {
      const broker = brokers.get(brokerId);
      if (broker !== undefined && isActive(broker) && broker.grpcAddress === channel.address) continue;
      this.#peers.delete(brokerId);
      channel.close();
    }
    for (const [brokerId, broker] of brokers) {
      if (brokerId === this.#message.brokerId || !isActive(broker) || this.#peers.has(brokerId)) continue;
      const idle = { isOpen: false, isAwaited: false, sinceSentMs: Number.POSITIVE_INFINITY };
      this.#peers.set(brokerId, { meter: new StallMeter(), channel: this.#connect(broker.grpcAddress), ...idle });
    }
  }

  #nextRoutineId(): NodeId {
    const ids = [...this.#peers.keys()].sort((left, right) => left - right);
    this.#routineMs = 0;
    this.#routineId = ids.find((id) => id > this.#routineId) ?? ids[0] ?? this.#routineId;
    return this.#routineId;
  }

  #connect(address: string): RpcChannel {
    return this.#ports.rpc.connect(address, { purpose: 'ping', clientId: `broker-${this.#message.brokerId}` });
  }

  async #ping(brokerId: NodeId, peer: Peer, timeoutMs: number): Promise<void> {
    Object.assign(peer, { isOpen: true, isAwaited: true, sinceSentMs: 0 });
    let answeredBy: NodeId | undefined;
    try {
      answeredBy = (await peer.channel.call(ReplicationService.ping, this.#message, { timeoutMs })).brokerId;
    } catch (error) {
      // The meter counts the wait until a ping is answered.
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
    }
    if (this.#peers.get(brokerId) !== peer) return;
    Object.assign(peer, { isOpen: false, isAwaited: answeredBy !== brokerId });
    if (answeredBy === brokerId) {
      peer.meter.progressed();
      return;
    }
    // TCP notices late that a link is back, and the name may lead to another address by now.
    peer.channel.close();
    peer.channel = this.#connect(peer.channel.address);
  }
}
