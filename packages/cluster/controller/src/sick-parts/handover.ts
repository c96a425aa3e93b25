/**
 * Makes an active controller hand over to a voter that more brokers reach, instead of fencing those that it misses.
 *
 * A broker without an answer from the active controller keeps asking all voters. While this node misses a broker, it
 * asks the voters for these visitors. If one has a missing broker, the other brokers are told to visit the voters too,
 * so that the numbers can be compared. Each handover raises the number, so a lasting fault causes no circle.
 */
import {
  DoublingDelay,
  getOrCreate,
  type NodeId,
  type Ports,
  RequestError,
  type RpcChannel,
  RpcError,
} from '@moldau/base';
import { type ClusterImage, stallTimeMsMax } from '@moldau/metadata';
import { ControllerService, type HeartbeatRequest } from '@moldau/proto';
import type { QuorumNode } from '../quorum-node.ts';

/** A broker begins to search after this time without an answer. */
const MISSING_MS = 1_500;
const ASK_INTERVAL_MS = 200;
/** While only fenced brokers are missing, which may last for days. */
const IDLE_ASK_INTERVAL_MS = 2_000;
const ASK_TIMEOUT_MS = 2_000;
/**
 * Attempts in a row while the connection breaks. The links that lose the brokers lose most questions too, and a broker
 * that gets through now and then is missing only for a moment.
 */
const ASK_ATTEMPTS_MAX = 10;
/** Time for which the visitors of a voter count. */
const ANSWER_MS_MAX = 1_000;
/** Time for which a broken connection to a voter counts. It spans several rounds, since bad links pass some questions. */
const BROKEN_MS_MAX = 3_000;
/** Time after a comparison in which its visits may still be listed. */
const INVITED_MS_MAX = 3_000;
/** Time between two handovers of this node. It doubles, so that a flapping broker cannot keep the quorum busy. */
const REST = { msMin: 2_000, msMax: 60_000 } as const;

type HandoverPorts = Pick<Ports, 'clock' | 'rpc' | 'logger' | 'stopProcess'>;

interface HandingNode {
  readonly nodeId: NodeId;
  readonly quorum: () => Pick<QuorumNode, 'state' | 'transferLeadership'>;
  /** The brokers that keep asking this node. */
  readonly visitorIds: () => readonly NodeId[];
}

/** Another voter. */
interface Voter {
  readonly channel: RpcChannel;
  /** Infinite while a question is open. */
  dueMs: number;
  answeredMs: number;
  /** When the connection last broke during a question. */
  brokenMs: number;
  /** Whether the first attempt of its last question failed. */
  hasFailed: boolean;
  visitorIds: readonly NodeId[];
}

export class Handover {
  readonly #ports: HandoverPorts;
  readonly #node: HandingNode;
  readonly #voters = new Map<NodeId, Voter>();
  /** For each broker, the time of ticks since its last heartbeat. */
  #silences = new Map<NodeId, number>();
  #isComparing = false;
  #comparedMs = Number.NEGATIVE_INFINITY;
  /** The visitors of this node that no comparison has invited. */
  #searcherIds: readonly NodeId[] = [];
  readonly #rest = new DoublingDelay(REST);
  #lastMs = Number.NEGATIVE_INFINITY;

  constructor(ports: HandoverPorts, node: HandingNode) {
    this.#ports = ports;
    this.#node = node;
  }

  /** Whether another voter is reached by a broker that this node misses, and may soon take over. */
  get isComparing(): boolean {
    return this.#isComparing;
  }

  /** A broker whose heartbeats arrive, but which gets no response, is missing too. */
  heard({ brokerId, unanswered }: HeartbeatRequest): void {
    if (!unanswered) this.#silences.delete(brokerId);
    else this.#silences.set(brokerId, Math.max(MISSING_MS, this.#silences.get(brokerId) ?? 0));
  }

  /** Called periodically while this node is the active controller. */
  tick(
    image: ClusterImage,
    { elapsedMs, patienceMs }: { readonly elapsedMs: number; readonly patienceMs: number },
  ): void {
    const nowMs = this.#ports.clock.nowMs();
    const brokers = [...image.brokers.values()].filter(({ shuttingDown }) => !shuttingDown);
    const silences = this.#silences;
    this.#silences = new Map(brokers.map(({ brokerId }) => [brokerId, (silences.get(brokerId) ?? 0) + elapsedMs]));
    const isSilent = (brokerId: NodeId): boolean => (silences.get(brokerId) ?? 0) >= MISSING_MS + patienceMs;
    const ownVisitorIds = this.#node.visitorIds();
    if (this.#isComparing) this.#comparedMs = nowMs;
    if (nowMs - this.#comparedMs > INVITED_MS_MAX) this.#searcherIds = ownVisitorIds;
    const hasBadLinks = this.#hasBadLinks();
    // A visitor reaches this node. But over bad links it keeps searching because its heartbeat stream keeps breaking.
    const missing = brokers.filter(({ brokerId }) =>
      ownVisitorIds.includes(brokerId)
        ? hasBadLinks && (isSilent(brokerId) || this.#searcherIds.includes(brokerId))
        : isSilent(brokerId),
    );
    // A silent visitor is a reason to ask too: only the questions show whether the links are bad.
    const mayFence = brokers.some(({ brokerId, fenced }) => !fenced && isSilent(brokerId));
    const isResting = nowMs - this.#lastMs < this.#rest.ms;
    this.#isComparing = false;
    if ((missing.length === 0 && !mayFence) || isResting || stallTimeMsMax(image) === 0) return;
    const rivals = [...this.#voters].filter(
      ([, { answeredMs, visitorIds }]) =>
        nowMs - answeredMs <= ANSWER_MS_MAX && missing.some(({ brokerId }) => visitorIds.includes(brokerId)),
    );
    this.#isComparing = rivals.length > 0;
    const isUrgent = this.#isComparing || mayFence || missing.some(({ fenced }) => !fenced);
    this.#askVoters(isUrgent ? ASK_INTERVAL_MS : IDLE_ASK_INTERVAL_MS);
    const [best] = rivals.sort(([, left], [, right]) => right.visitorIds.length - left.visitorIds.length);
    const reachedBy = brokers.length - missing.length;
    if (best !== undefined && best[1].visitorIds.length > reachedBy)
      this.#handOver(
        best[0],
        missing.map(({ brokerId }) => brokerId),
      );
  }

  /** Called when this node is no longer the active controller. */
  end(): void {
    for (const { channel } of this.#voters.values()) channel.close();
    this.#voters.clear();
    this.#silences.clear();
    this.#isComparing = false;
  }

  /** Whether the connections to all other voters broke lately. With only one, either end may be at fault. */
  #hasBadLinks(): boolean {
    const sinceMs = this.#ports.clock.nowMs() - BROKEN_MS_MAX;
    return this.#voters.size > 1 && [...this.#voters.values()].every(({ brokenMs }) => brokenMs >= sinceMs);
  }

  #askVoters(intervalMs: number): void {
    const { clock, rpc, stopProcess } = this.#ports;
    const { voters } = this.#node.quorum().state;
    for (const [nodeId, { channel }] of this.#voters) {
      if (voters.some((voter) => voter.nodeId === nodeId && voter.address === channel.address)) continue;
      channel.close();
      this.#voters.delete(nodeId);
    }
    for (const { nodeId, address } of voters) {
      if (nodeId === this.#node.nodeId) continue;
      const voter = getOrCreate(this.#voters, nodeId, () => ({
        channel: rpc.connect(address, { purpose: 'visitors', clientId: `controller-${this.#node.nodeId}` }),
        dueMs: clock.nowMs(),
        answeredMs: Number.NEGATIVE_INFINITY,
        brokenMs: Number.NEGATIVE_INFINITY,
        hasFailed: false,
        visitorIds: [],
      }));
      // A question that was planned at the idle interval must not delay an urgent one.
      const isDue =
        voter.dueMs <= clock.nowMs() || (Number.isFinite(voter.dueMs) && voter.dueMs > clock.nowMs() + intervalMs);
      if (isDue) this.#ask(voter, intervalMs).catch(stopProcess);
    }
  }

  async #ask(voter: Voter, intervalMs: number): Promise<void> {
    const { clock, logger } = this.#ports;
    voter.dueMs = Number.POSITIVE_INFINITY;
    for (let attempt = 0; attempt < ASK_ATTEMPTS_MAX; attempt++) {
      try {
        const { brokerIds } = await voter.channel.call(
          ControllerService.listVisitors,
          {},
          { timeoutMs: ASK_TIMEOUT_MS },
        );
        voter.visitorIds = brokerIds;
        voter.answeredMs = clock.nowMs();
        voter.hasFailed = attempt > 0;
        break;
      } catch (error) {
        // The voter is down or cut off, and is no candidate.
        if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
        logger.debug('voter does not list its visitors', { address: voter.channel.address, err: error });
        voter.hasFailed = true;
        if (error.code === 'broken') voter.brokenMs = clock.nowMs();
        // If another voter answers, the bad links are this voter's, and more attempts would help it to take over.
        if (error.code !== 'broken' || [...this.#voters.values()].some(({ hasFailed }) => !hasFailed)) break;
      }
    }
    voter.dueMs = clock.nowMs() + intervalMs;
  }

  #handOver(voterId: NodeId, missingBrokerIds: readonly NodeId[]): void {
    const { clock, logger, stopProcess } = this.#ports;
    this.#rest.raise(clock.nowMs() - this.#lastMs);
    this.#lastMs = clock.nowMs();
    logger.warn('more brokers reach another controller, so this one hands over', { voterId, missingBrokerIds });
    // Bad links often lose the transfer too, and this node would then fence healthy brokers while it rests.
    this.#node
      .quorum()
      .transferLeadership(voterId, { orStepDown: this.#hasBadLinks() })
      .catch((error: unknown) => {
        if (error instanceof RequestError) logger.warn('the handover failed', { voterId, err: error });
        else stopProcess(error);
      });
  }
}
