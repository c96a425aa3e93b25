import {
  isUnsent,
  type NodeId,
  type Ports,
  RequestError,
  type RpcChannel,
  RpcError,
  type RpcHandler,
  unaryHandler,
} from '@moldau/base';
import {
  type ClusterImage,
  isActive,
  longWaitMs,
  REPORTED_STALL_MS,
  reportedReading,
  StallMeter,
} from '@moldau/metadata';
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
  /** Whether a ping has got through the handshake of this channel. */
  isConnected: boolean;
  /** Whether the last ping found that no process listens. */
  isGone: boolean;
  /** Whether it has answered the last ping, and did not say that it lacks a controller. */
  hasController: boolean;
  isOpen: boolean;
  /** Whether a ping was sent since the last answer. */
  isAwaited: boolean;
  /** Time since the last ping was sent. A pause after a late answer would hide a part of the next stall. */
  sinceSentMs: number;
}

/** What the active controller has asked for, and the state of this broker. */
export interface PingTests {
  /** 0 if the controller wants no pings. */
  readonly stallLimitMs: number;
  readonly suspectIds: readonly NodeId[];
  /** Whether the lease is about to end, or has ended. The broker must then know which peers it reaches. */
  readonly isRenewalLate: boolean;
  /** Time that this broker adds to its waits, because it is overloaded. */
  readonly patienceMs: number;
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
    this.#message = { brokerId: nodeId, padding: PADDING, lacksController: false };
    this.#routineId = nodeId;
  }

  handler(lacksController: () => boolean): RpcHandler {
    return unaryHandler(ReplicationService.ping, async () => ({
      ...this.#message,
      lacksController: lacksController(),
    }));
  }

  /** Called periodically. Returns the peers that have kept this broker waiting, worst first. */
  tick(brokers: ClusterImage['brokers'], tests: PingTests, elapsedMs: number): PeerStall[] {
    this.#follow(brokers);
    const stalls: PeerStall[] = [];
    // Half of a long wait is left to the distance of a peer.
    const tick = { elapsedMs, limitMs: limitMs(tests), freeMs: longWaitMs(limitMs(tests)) / 2 };
    for (const [brokerId, peer] of this.#peers) {
      peer.meter.tick(peer.isAwaited, tick);
      peer.sinceSentMs += elapsedMs;
      const reading = reportedReading(peer.meter, tick.limitMs);
      if (reading.stalledMs + reading.burdenMs > 0) stalls.push({ brokerId, ...reading });
    }
    this.#routineMs += elapsedMs;
    this.#begin(tests);
    return stalls.sort((left, right) => right.stalledMs - left.stalledMs || right.burdenMs - left.burdenMs);
  }

  streamBroke(brokerId: NodeId): void {
    this.#peers.get(brokerId)?.meter.broke();
  }

  /** Returns the peers that have not answered for the limit. */
  unreachableIds(tests: PingTests): NodeId[] {
    return [...this.#peers].filter(([, { meter }]) => meter.waitedMs >= answerMsMax(tests)).map(([id]) => id);
  }

  /** Returns the unreachable peers that do not refuse connections. */
  silentIds(tests: PingTests): NodeId[] {
    return this.unreachableIds(tests).filter((id) => this.#peers.get(id)?.isGone === false);
  }

  /** Whether a peer that answers may be in touch with the active controller. */
  hasPeerWithController(tests: PingTests): boolean {
    return [...this.#peers.values()].some(
      ({ hasController, meter }) => hasController && meter.waitedMs < answerMsMax(tests),
    );
  }

  /** Sends the pings that are due. Only a tick does so, because a meter counts each tick of a wait in full. */
  #begin(tests: PingTests): void {
    const { stallLimitMs, suspectIds, isRenewalLate } = tests;
    const intervalMs = Math.max(
      isRenewalLate ? ROUTINE_MS : INTERVAL_MS_MIN,
      INTERVAL_MS_PER_BROKER * this.#peers.size,
    );
    const pingsAll = isRenewalLate || suspectIds.includes(this.#message.brokerId);
    const routineId = stallLimitMs > 0 && this.#routineMs >= ROUTINE_MS ? this.#nextRoutineId() : undefined;
    for (const [brokerId, peer] of this.#peers) {
      if (peer.isOpen || peer.sinceSentMs < intervalMs) continue;
      // A ping that has failed at once becomes a long wait too, so connections that keep breaking add up.
      const isDue = peer.isAwaited
        ? peer.meter.waitedMs >= longWaitMs(limitMs(tests))
        : pingsAll || suspectIds.includes(brokerId) || brokerId === routineId;
      if (isDue) this.#ping(brokerId, peer, answerMsMax(tests)).catch(this.#ports.stopProcess);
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
      const idle = {
        isConnected: false,
        isGone: false,
        hasController: false,
        isOpen: false,
        isAwaited: false,
        sinceSentMs: Number.POSITIVE_INFINITY,
      };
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
    let response: PingMessage | undefined;
    let failure: RpcError | undefined;
    try {
      response = await peer.channel.call(ReplicationService.ping, this.#message, { timeoutMs });
    } catch (error) {
      // The meter counts the wait until a ping is answered.
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
      if (error instanceof RpcError) failure = error;
    }
    if (this.#peers.get(brokerId) !== peer) return;
    const isAnswered = response?.brokerId === brokerId;
    Object.assign(peer, { isOpen: false, isAwaited: !isAnswered, isGone: failure?.code === 'refused' });
    peer.hasController = isAnswered && response?.lacksController !== true;
    if (isAnswered) {
      peer.isConnected = true;
      peer.meter.progressed();
      return;
    }
    // The handshake may have used up the time, and a new one would do so again. The channel has its own limit for it.
    if (failure?.code === 'deadline' && !peer.isConnected) {
      peer.isConnected = !isUnsent(failure);
      return;
    }
    // TCP notices late that a link is back, and the name may lead to another address by now.
    peer.channel.close();
    peer.channel = this.#connect(peer.channel.address);
    peer.isConnected = false;
  }
}

function limitMs({ stallLimitMs }: PingTests): number {
  return stallLimitMs || REPORTED_STALL_MS;
}

/** The controller's limit includes the overload that it knew of. An overload that ends the lease may be newer. */
function answerMsMax(tests: PingTests): number {
  return limitMs(tests) + (tests.isRenewalLate ? tests.patienceMs : 0);
}
