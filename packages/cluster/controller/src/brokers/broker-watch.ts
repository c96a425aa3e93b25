/**
 * The active controller's watch over the brokers: it receives heartbeats, decides when to fence, and passes the
 * stalls that brokers report on to `sick-parts/`. One object exists for each period in which this node is the active controller.
 *
 * A broken stream is only a hint that a broker died. Two refused connection attempts are proof: no process listens at
 * the broker's address, so the broker is fenced at once. Accepted or unanswered attempts prove nothing, because the
 * listener of a dying process may outlive its streams briefly, or a new process may listen there. They are repeated
 * until the broker is back or its session expires.
 */
import {
  type BrokerEpoch,
  type ControllerEpoch,
  type ErrorCode,
  errorNumber,
  exponentialBackoffMs,
  NO_ERROR,
  type NodeId,
  type Ports,
  RequestError,
  type RpcStream,
  sleep,
  type Timer,
} from '@moldau/base';
import {
  type ClusterDelta,
  type ClusterImage,
  domainsIn,
  PATIENCE_MS_MAX,
  secondsText,
  stallTimeMsMax,
} from '@moldau/metadata';
import { type Demotion, type HeartbeatRequest, HeartbeatResponse } from '@moldau/proto';
import type { ControllerTimes } from '../config.ts';
import type { FactorReports } from '../repair/factor-reports.ts';
import type { SpaceReports } from '../repair/space-reports.ts';
import { Demotions } from '../sick-parts/demotions.ts';
import type { Handover } from '../sick-parts/handover.ts';
import { BrokerLiveness } from './broker-liveness.ts';
import { FencingBackoff } from './fencing-backoff.ts';
import { LeaderWaits } from './leader-waits.ts';

/** The parts of the controller that the watch needs. */
export interface WatchedCluster {
  /** Id of the active controller as far as this node knows; -1 if unknown. */
  readonly leaderId: NodeId;
  readonly term: ControllerEpoch;
  /** The committed image. */
  readonly committed: ClusterImage;
  /** The committed image plus batches in flight. Decisions are taken on it. */
  readonly projected: ClusterImage;
  /** How much longer than its session a broker may be silent, because it has many partitions. */
  readonly stallMsMax: number;
  /** How much longer than usual this node waits for others, because it is overloaded. */
  readonly patienceMs: number;
  /** Whether this node would have resigned without that patience. */
  readonly isOverdue: boolean;
  readonly handover: Handover;
  readonly space: SpaceReports;
  readonly factors: FactorReports;
  /** Rejects with a RequestError when this node no longer leads. */
  confirmLeadership(): Promise<void>;
  fence(brokerId: NodeId, cause: string): void;
  unfence(brokerId: NodeId): void;
  setDemotion(brokerId: NodeId, demotion: Demotion | undefined, cause: string): void;
  beginShutdown(brokerId: NodeId): void;
  endLeaderWait(brokerId: NodeId): void;
}

interface Connection {
  readonly stream: RpcStream<HeartbeatResponse>;
  readonly brokerEpoch: BrokerEpoch;
  readonly lastSequence: number;
  readonly patienceMs: number;
}

/** Interval between checks of the sessions, short compared with a session. */
const TICK_MS = 100;
/** Longest delay of a tick that is timer noise. A longer one counts as a stall. */
const TICK_LATE_MS_MAX = 25;
/** Time for the brokers to visit the voters, and for the voters to tell of it. */
const HANDOVER_WAIT_MS = 2_000;
const PROBES_REFUSED = 2;
/** Time between two probes of one broker. It doubles up to PROBE_GAP_MS_MAX while probes prove nothing. */
const PROBE_GAP_MS = 20;
const PROBE_GAP_MS_MAX = 500;

export class BrokerWatch {
  readonly #ports: Ports;
  readonly #times: ControllerTimes;
  readonly #cluster: WatchedCluster;
  readonly #liveness: BrokerLiveness;
  readonly #demotions: Demotions;
  readonly #backoff = new FencingBackoff();
  readonly #leaderWaits = new LeaderWaits();
  readonly #connections = new Map<NodeId, Connection>();
  /** Broker epochs being probed: the next run of a broker may die while the previous one is still being probed. */
  readonly #probing = new Set<string>();
  #timers: Timer[] = [];
  /** What the brokers were last told to test. */
  #tests: string;
  #ended = false;

  constructor(ports: Ports, times: ControllerTimes, cluster: WatchedCluster) {
    this.#ports = ports;
    this.#times = times;
    this.#cluster = cluster;
    this.#liveness = new BrokerLiveness(times.sessionTimeoutMs);
    this.#liveness.follow(cluster.committed, ports.clock.nowMs());
    this.#leaderWaits.follow(cluster.committed);
    this.#demotions = new Demotions(times.connectGraceMs);
    this.#demotions.tick(cluster.committed, { elapsedMs: 0, limitMs: this.#stallLimitMs(), patienceMs: 0 });
    this.#tests = this.#testsText();
    this.#tickAfter(TICK_MS);
    this.#timers.push(ports.timers.after(times.connectGraceMs, () => this.#probeAbsent()));
  }

  /** Ends all streams, so that brokers look for the new active controller. */
  end(): void {
    this.#ended = true;
    for (const timer of this.#timers) timer.cancel();
    this.#timers = [];
    this.#cluster.handover.end();
    for (const { stream, lastSequence } of this.#connections.values()) {
      stream.send(rejection('NOT_CONTROLLER', lastSequence, this.#cluster));
      stream.close();
    }
    this.#connections.clear();
  }

  heartbeat(stream: RpcStream<HeartbeatResponse>, request: HeartbeatRequest): void {
    const broker = this.#cluster.projected.brokers.get(request.brokerId);
    if (broker === undefined || broker.brokerEpoch !== request.brokerEpoch) {
      this.#rejectRun(
        stream,
        request.sequence,
        broker === undefined ? 'BROKER_ID_NOT_REGISTERED' : 'STALE_BROKER_EPOCH',
      );
      return;
    }
    const { brokerId, brokerEpoch } = broker;
    const nowMs = this.#ports.clock.nowMs();
    this.#liveness.heard(brokerId, brokerEpoch, nowMs);
    if (!broker.fenced) this.#backoff.heard(broker, nowMs);
    this.#demotions.heard(request);
    this.#cluster.handover.heard(request);
    this.#cluster.space.heard(request);
    this.#cluster.factors.heard(request);
    const patienceMs = Math.min(request.patienceMs, PATIENCE_MS_MAX);
    this.#connections.set(brokerId, { stream, brokerEpoch, lastSequence: request.sequence, patienceMs });

    if (request.wantsShutdown) {
      if (!broker.shuttingDown) this.#cluster.beginShutdown(brokerId);
    } else if (broker.fenced && !broker.shuttingDown && request.ready && request.appliedOffset >= brokerEpoch) {
      if (this.#backoff.admits(this.#cluster.projected, broker, nowMs)) this.#cluster.unfence(brokerId);
    }
    // If a change of this broker is in flight, the response follows when it is committed, so the broker learns of it at
    // once and not one heartbeat later.
    if (this.#cluster.projected.brokers.get(brokerId) === this.#cluster.committed.brokers.get(brokerId))
      this.#respond(brokerId);
  }

  /**
   * A broker that receives this refusal gives up its run and everything it leads. This node must therefore confirm that
   * it was not deposed: the next controller may have registered that run. All other heartbeats are answered at once,
   * because a lease ends by itself before the next controller could fence a broker.
   */
  #rejectRun(stream: RpcStream<HeartbeatResponse>, sequence: number, code: ErrorCode): void {
    this.#cluster.confirmLeadership().then(
      () => stream.send(rejection(code, sequence, this.#cluster)),
      (error: unknown) => {
        if (error instanceof RequestError) stream.send(rejection('NOT_CONTROLLER', sequence, this.#cluster));
        else this.#ports.stopProcess(error);
      },
    );
  }

  clears(brokerId: NodeId): boolean {
    return this.#demotions.clears(brokerId);
  }

  /** Returns the brokers that are likely to be fenced again, and might not learn that they have become leaders. */
  unsteadyIds(): NodeId[] {
    const nowMs = this.#ports.clock.nowMs();
    const brokers = [...this.#cluster.projected.brokers.values()];
    return brokers.filter((broker) => this.#backoff.isUnsteady(broker, nowMs)).map(({ brokerId }) => brokerId);
  }

  disconnected(stream: RpcStream<HeartbeatResponse>): void {
    for (const [brokerId, connection] of this.#connections) {
      if (connection.stream !== stream) continue;
      this.#connections.delete(brokerId);
      this.#probe(brokerId, connection.brokerEpoch);
    }
  }

  /** Follows a committed batch: updates the sessions, and informs the brokers that changed. */
  applied(delta: ClusterDelta): void {
    this.#leaderWaits.applied(this.#cluster.committed, delta);
    if (delta.brokers.length === 0) return;
    this.#liveness.follow(this.#cluster.committed, this.#ports.clock.nowMs());
    for (const { brokerId } of delta.brokers) this.#respond(brokerId);
  }

  #respond(brokerId: NodeId): void {
    const connection = this.#connections.get(brokerId);
    const broker = this.#cluster.committed.brokers.get(brokerId);
    if (connection === undefined || broker === undefined) return;
    if (broker.brokerEpoch !== connection.brokerEpoch) {
      // The broker's next run has registered while this one still sends heartbeats.
      if (broker.brokerEpoch > connection.brokerEpoch)
        connection.stream.send(rejection('STALE_BROKER_EPOCH', connection.lastSequence, this.#cluster));
      return;
    }
    // The lease could outlast the session at the next controller.
    if (this.#cluster.isOverdue) return;
    connection.stream.send({
      sequence: connection.lastSequence,
      sessionTimeoutMs: this.#times.sessionTimeoutMs,
      fenced: broker.fenced,
      mayShutDown: broker.shuttingDown,
      errorCode: NO_ERROR,
      controllerId: this.#cluster.leaderId,
      controllerEpoch: this.#cluster.term,
      committedOffset: this.#cluster.committed.offset,
      stallLimitMs: this.#demotions.limitMs,
      suspectIds: this.#demotions.suspectIds,
      testsDisks: this.#demotions.hasSlowDisk || broker.demotion?.part === 'disk',
      demoted: broker.demotion !== undefined,
      visitsVoters: this.#cluster.handover.isComparing,
      reportsSpace: !broker.fenced && this.#cluster.space.asks(brokerId),
    });
  }

  #tickAfter(delayMs: number): void {
    const dueMs = this.#ports.clock.nowMs() + delayMs;
    this.#timers[0] = this.#ports.timers.after(delayMs, () => {
      const nowMs = this.#ports.clock.nowMs();
      const lateMs = nowMs - dueMs;
      // The patience covers shorter stalls.
      if (lateMs > TICK_LATE_MS_MAX + this.#cluster.patienceMs) this.#liveness.delay(lateMs, nowMs);
      this.#tickAfter(TICK_MS);
      this.#judgeStalls();
      this.#endLeaderWaits();
      // Read everything that has arrived before fencing a broker.
      const extraMs = this.#cluster.stallMsMax + this.#patienceMs() + this.#handoverMs();
      const byMs = nowMs - extraMs;
      if (this.#liveness.expired(byMs).length > 0) this.#ports.timers.afterPoll(() => this.#expire({ byMs, extraMs }));
    });
  }

  #endLeaderWaits(): void {
    for (const brokerId of this.#leaderWaits.tick(this.#cluster.committed, TICK_MS))
      this.#cluster.endLeaderWait(brokerId);
  }

  #judgeStalls(): void {
    const { logger, clock } = this.#ports;
    const cluster = this.#cluster;
    const demotions = this.#demotions;
    const changes = demotions.tick(cluster.projected, {
      elapsedMs: TICK_MS,
      limitMs: this.#stallLimitMs(),
      patienceMs: cluster.patienceMs,
      handoverMs: this.#handoverMs(),
    });
    for (const { brokerId, demotion, cause } of changes) {
      if (demotion === undefined) logger.info('broker reinstated', { brokerId, cause });
      else logger.warn('broker demoted', { brokerId, ...demotion });
      cluster.setDemotion(brokerId, demotion && { ...demotion, sinceMs: Math.floor(clock.wallMs()) }, cause);
    }
    cluster.handover.tick(cluster.projected, {
      elapsedMs: TICK_MS,
      patienceMs: cluster.stallMsMax + this.#patienceMs(),
    });
    const tests = this.#testsText();
    if (tests === this.#tests) return;
    this.#tests = tests;
    for (const brokerId of this.#connections.keys()) this.#respond(brokerId);
  }

  #testsText(): string {
    const { suspectIds, hasSlowDisk } = this.#demotions;
    return `${suspectIds.join()} ${hasSlowDisk} ${this.#cluster.handover.isComparing}`;
  }

  /** Returns how long a part of a broker may stall now; 0 if no broker is demoted. */
  #stallLimitMs(): number {
    const { committed, stallMsMax } = this.#cluster;
    const limitMs = stallTimeMsMax(committed);
    return limitMs === 0 ? 0 : Math.round(limitMs + stallMsMax + this.#brokersPatienceMs());
  }

  /** Returns how long to wait for a handover, which may make a fencing or a demotion needless. */
  #handoverMs(): number {
    return this.#cluster.handover.isComparing ? HANDOVER_WAIT_MS : 0;
  }

  #patienceMs(): number {
    return Math.max(this.#cluster.patienceMs, this.#brokersPatienceMs());
  }

  /** A fencing helps only if other brokers can do the work. So sessions grow when most brokers are overloaded, not one. */
  #brokersPatienceMs(): number {
    const domainOf = domainsIn(this.#cluster.committed);
    // The shards of one overloaded machine must not be a majority.
    const byDomain = new Map<NodeId, number>();
    for (const [brokerId, { patienceMs }] of this.#connections)
      byDomain.set(domainOf(brokerId), Math.max(patienceMs, byDomain.get(domainOf(brokerId)) ?? 0));
    const reported = [...byDomain.values()].sort((left, right) => right - left);
    return reported[Math.floor(reported.length / 2)] ?? 0;
  }

  #expire({ byMs, extraMs }: { readonly byMs: number; readonly extraMs: number }): void {
    if (this.#ended) return;
    const silence = `no heartbeat for ${secondsText(this.#times.sessionTimeoutMs + extraMs)}`;
    for (const brokerId of this.#liveness.expired(byMs)) {
      const broker = this.#cluster.projected.brokers.get(brokerId);
      if (broker?.fenced !== false) continue;
      const steadyMs = this.#backoff.expired(broker, this.#ports.clock.nowMs());
      const again = `, again: check its processor and its network. It returns after ${secondsText(steadyMs)} of steady heartbeats, or when a partition needs it`;
      this.#fence(brokerId, { reason: 'session expired', cause: steadyMs === 0 ? silence : silence + again });
    }
  }

  #fence(brokerId: NodeId, { reason, cause }: { readonly reason: string; readonly cause: string }): void {
    const broker = this.#cluster.projected.brokers.get(brokerId);
    if (broker === undefined || broker.fenced) return;
    const fields = { brokerId, brokerEpoch: broker.brokerEpoch, reason };
    if (broker.shuttingDown) this.#ports.logger.info('broker stopped', fields);
    else this.#ports.logger.warn('broker fenced', fields);
    this.#cluster.fence(brokerId, cause);
  }

  #probeAbsent(): void {
    for (const { brokerId, brokerEpoch, fenced } of this.#cluster.projected.brokers.values()) {
      if (!fenced && !this.#connections.has(brokerId)) this.#probe(brokerId, brokerEpoch);
    }
  }

  #probe(brokerId: NodeId, brokerEpoch: BrokerEpoch): void {
    const run = `${brokerId} in ${brokerEpoch}`;
    if (this.#probing.has(run)) return;
    this.#probing.add(run);
    this.#probeUntilKnown(brokerId, brokerEpoch)
      .catch((error: unknown) => this.#ports.stopProcess(error))
      .finally(() => this.#probing.delete(run));
  }

  async #probeUntilKnown(brokerId: NodeId, brokerEpoch: BrokerEpoch): Promise<void> {
    let refused = 0;
    let inconclusive = 0;
    for (;;) {
      const broker = this.#absentBroker(brokerId, brokerEpoch);
      if (broker === undefined) return;
      const result = await this.#ports.rpc.probe(broker.grpcAddress, { timeoutMs: this.#times.probeTimeoutMs });
      refused = result === 'refused' ? refused + 1 : 0;
      if (refused >= PROBES_REFUSED) break;
      if (result !== 'refused') inconclusive++;
      const gapMs = exponentialBackoffMs({ msMin: PROBE_GAP_MS, msMax: PROBE_GAP_MS_MAX }, inconclusive + 1);
      await sleep(this.#ports.timers, gapMs);
    }
    if (this.#absentBroker(brokerId, brokerEpoch) === undefined) return;
    this.#fence(brokerId, { reason: 'address refuses connections', cause: 'its address refuses connections' });
  }

  /**
   * Returns the broker if probes must continue: same run, unfenced, not connected. The end of its session also ends the
   * probes.
   */
  #absentBroker(brokerId: NodeId, brokerEpoch: BrokerEpoch): { readonly grpcAddress: string } | undefined {
    const broker = this.#cluster.projected.brokers.get(brokerId);
    if (this.#ended || broker === undefined || broker.fenced || broker.brokerEpoch !== brokerEpoch) return undefined;
    return this.#connections.has(brokerId) ? undefined : broker;
  }
}

/** Response to a heartbeat that does not count. */
export function rejection(
  code: ErrorCode,
  sequence: number,
  cluster: Pick<WatchedCluster, 'leaderId' | 'term' | 'committed'>,
): HeartbeatResponse {
  return HeartbeatResponse.create({
    sequence,
    fenced: true,
    errorCode: errorNumber(code),
    controllerId: cluster.leaderId,
    controllerEpoch: cluster.term,
    committedOffset: cluster.committed.offset,
  });
}
