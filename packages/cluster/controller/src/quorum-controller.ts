/**
 * Connects the parts of one controller: decisions of the managers go to the writer, and committed batches to the feeds
 * and the broker watch. It takes no decisions itself.
 */

import {
  assert,
  type ClusterId,
  type ControllerEpoch,
  NO_LEADER,
  type NodeId,
  type Ports,
  present,
  RequestError,
  type RpcStream,
  type RpcStreamEvents,
  type Timer,
} from '@moldau/base';
import {
  type ClusterDelta,
  type ClusterImage,
  compareHistories,
  conversionAdvice,
  historyOf,
  historyRefusal,
  isHistoryNote,
  isUncleanElection,
  oldLevelOf,
} from '@moldau/metadata';
import type {
  ClusterProblem,
  Demotion,
  FollowMetadataRequest,
  FollowMetadataResponse,
  HeartbeatRequest,
  HeartbeatResponse,
  MetadataHistory,
  MetadataRecord,
} from '@moldau/proto';
import { Balancer } from './balance/balancer.ts';
import { zoneFindings } from './balance/zone-findings.ts';
import { BrokerWatch, rejection, type WatchedCluster } from './brokers/broker-watch.ts';
import { StartingBrokers } from './brokers/starting-brokers.ts';
import type { ControllerConfig, ControllerTimes } from './config.ts';
import { beginShutdown, endLeaderWait, fenceBroker, setDemotion, unfenceBroker } from './managers/brokers.ts';
import type { Decision, DecisionContext } from './managers/decision.ts';
import { foundCluster } from './managers/features.ts';
import { CommittedLog } from './metadata-feed/committed-log.ts';
import { MetadataFeed } from './metadata-feed/metadata-feed.ts';
import { type MetadataReactions, MetadataWriter } from './metadata-writer.ts';
import { Conversion } from './old-formats/index.ts';
import type { ElectionCause } from './quorum-node.ts';
import { LogElections } from './recovery/log-elections.ts';
import { Absences } from './repair/absences.ts';
import type { BalanceStep } from './repair/balance-step.ts';
import { FactorReports } from './repair/factor-reports.ts';
import type { Copies } from './repair/own-moves.ts';
import { RepairLoop } from './repair/repair-loop.ts';
import { ReplicaRepair } from './repair/replica-repair.ts';
import { SpaceReports } from './repair/space-reports.ts';
import { targetFindings } from './repair/target-findings.ts';
import { VoterRepair } from './repair/voter-repair.ts';
import { ZoneDrain } from './repair/zone-drain.ts';
import { Handover } from './sick-parts/handover.ts';
import { Visitors } from './sick-parts/visitors.ts';
import { StopReservations } from './stops/stop-reservations.ts';
import type { BatchCause } from './timeline/batch-events.ts';
import { type BatchOrigin, ControllerTimeline } from './timeline/controller-timeline.ts';

/** Followers of one node. Each costs a stream and its position. */
const FEEDS_MAX = 1_000;
/** Interval at which an idle follower receives the committed offset. */
const FEED_IDLE_MS = 500;

/** Counts since this process started. */
export interface ControllerCounts {
  /** Open metadata streams. */
  readonly feeds: number;
  readonly elections: number;
  /** Unclean elections that were committed while this controller was active. */
  readonly uncleanElections: number;
  readonly fencings: number;
  readonly batchesApplied: number;
  readonly imageCopies: number;
}

export class QuorumController implements MetadataReactions, WatchedCluster {
  readonly log: CommittedLog = new CommittedLog();
  readonly writer: MetadataWriter;
  readonly timeline: ControllerTimeline;
  readonly context: DecisionContext;
  readonly controllerId: NodeId;
  readonly visitors: Visitors = new Visitors();
  readonly starting: StartingBrokers = new StartingBrokers();
  readonly handover: Handover;
  readonly space: SpaceReports;
  readonly factors: FactorReports = new FactorReports();
  readonly #absences: Absences;
  readonly #drain: ZoneDrain;
  readonly #ports: Ports;
  readonly #config: ControllerConfig;
  readonly #times: ControllerTimes;
  readonly #feeds = new Set<MetadataFeed>();
  #idleTimer: Timer | undefined;
  #conversion: Conversion | undefined;
  #isOldLevelLogged = false;
  #watch: BrokerWatch | undefined;
  #stops: StopReservations | undefined;
  #balancer: Balancer | undefined;
  #repair: RepairLoop | undefined;
  #voters: VoterRepair | undefined;
  #elections: LogElections | undefined;
  #replicaRepair: ReplicaRepair | undefined;
  #term: ControllerEpoch = 0;
  #pumping = false;
  readonly #counts = { elections: 0, uncleanElections: 0, fencings: 0, batchesApplied: 0, imageCopies: 0 };

  constructor(ports: Ports, config: ControllerConfig, times: ControllerTimes) {
    this.#ports = ports;
    this.#absences = new Absences(ports.clock);
    this.#config = config;
    this.#times = times;
    this.controllerId = config.nodeId;
    this.context = {
      random: ports.random,
      partitionsMax: config.partitionsMax,
      heapBytes: config.heapBytes,
      heapBytesOf: (brokerId) => this.space.heapBytes.get(brokerId),
      bestLogOf: (partition) => this.#elections?.bestOf(partition),
      unsteadyIds: () => this.#watch?.unsteadyIds() ?? [],
    };
    this.space = new SpaceReports(ports.clock);
    this.writer = new MetadataWriter(ports, this.log, this);
    this.timeline = new ControllerTimeline(ports, config.nodeId, () => this.committed);
    this.handover = new Handover(ports, {
      nodeId: config.nodeId,
      quorum: () => this.writer.quorum,
      visitorIds: () => this.visitors.list(ports.clock.nowMs()),
    });
    this.#drain = new ZoneDrain(ports, {
      zone: config.rack ?? '',
      quorum: () => this.writer.quorum,
      unsteadyIds: () => this.#watch?.unsteadyIds() ?? [],
      write: (records, cause) => this.#write(records, cause),
    });
    this.#idleAfter();
  }

  get committed(): ClusterImage {
    return this.writer.committed;
  }

  get projected(): ClusterImage {
    return this.writer.projected;
  }

  get leaderId(): NodeId {
    return this.writer.leaderId;
  }

  get stallMsMax(): number {
    return this.writer.stallMsMax;
  }

  get patienceMs(): number {
    return this.timeline.load.patienceMs;
  }

  get isOverdue(): boolean {
    return this.writer.isOverdue;
  }

  get term(): ControllerEpoch {
    return this.#term;
  }

  get image(): ClusterImage {
    return this.committed;
  }

  /** The state of the automatic balancing of replicas; undefined unless this node is the active controller. */
  get balancing(): BalanceStep['state'] | undefined {
    return this.#replicaRepair?.balancing;
  }

  /** What the repair is copying; undefined unless it runs on this node. */
  get repairCopies(): Copies | undefined {
    return this.#replicaRepair?.copies;
  }

  get inContact(): boolean {
    return this.leaderId !== NO_LEADER;
  }

  /** Undefined unless this node is the active controller, and has old metadata to convert. */
  get conversion(): Conversion | undefined {
    return this.#conversion;
  }

  /** Whether this node is the active controller, and has no old metadata to convert. */
  get isConverted(): boolean {
    return this.writer.leading && this.#conversion === undefined;
  }

  get clusterId(): ClusterId {
    return this.writer.clusterId ?? '';
  }

  /** The reservations of nodes that may stop. Only the active controller may read them. */
  get stops(): StopReservations {
    return present(this.#stops, 'the stop reservations of the active controller');
  }

  /** Changes the voters. Only the active controller may use it. */
  get voters(): VoterRepair {
    return present(this.#voters, 'the voter repair of the active controller');
  }

  /** Empty unless this node is the active controller. */
  get repairProblems(): readonly ClusterProblem[] {
    return this.#repair?.problems ?? [];
  }

  /** Empty unless this node is the active controller. */
  get zoneProblems(): readonly ClusterProblem[] {
    if (!this.writer.leading) return [];
    const { nodeId, rack } = this.#config;
    return zoneFindings(this.committed, { nodeId, rack, unsteadyIds: this.#watch?.unsteadyIds() ?? [] });
  }

  /** Empty unless this node is the active controller. */
  get targetProblems(): readonly ClusterProblem[] {
    return this.writer.leading ? targetFindings(this.committed, this.factors.current(this.projected)) : [];
  }

  /** Undefined unless this node is the active controller. */
  get elections(): LogElections | undefined {
    return this.#elections;
  }

  /** Returns why the active controller must not serve a broker with this history, if so. */
  refusalOf(broker: MetadataHistory | undefined): string | undefined {
    if (broker === undefined) return undefined;
    const quorum = historyOf(this.projected);
    const relation = compareHistories(quorum, broker);
    // The broker may have an entry of the quorum itself from a voter that applies faster.
    const isOwn = relation === 'includes' || (relation === 'behind' && broker.epoch === this.#term);
    return isOwn ? undefined : historyRefusal({ quorum, broker });
  }

  get counts(): ControllerCounts {
    return { ...this.#counts, feeds: this.#feeds.size };
  }

  /** @throws RequestError unless this node is the active controller, and serves requests */
  requireActive(): void {
    if (!this.isConverted) throw this.#conversion?.refusal() ?? this.writer.notController();
  }

  /** @throws RequestError see {@link MetadataWriter.submit} */
  submit<Response>(
    decide: (image: ClusterImage, context: DecisionContext) => Decision<Response>,
    cause?: BatchCause,
  ): Promise<Response> {
    if (this.#conversion !== undefined) return Promise.reject(this.#conversion.refusal());
    return this.writer.submit((image) => decide(image, this.context), cause);
  }

  heartbeats(stream: RpcStream<HeartbeatResponse>): RpcStreamEvents<HeartbeatRequest> {
    return {
      onMessage: (request) => {
        const receiver = this.#watch ?? this.#conversion;
        if (receiver !== undefined && this.refusalOf(request.history) === undefined)
          receiver.heartbeat(stream, request);
        else {
          stream.send(rejection('NOT_CONTROLLER', request.sequence, this));
          stream.close();
        }
      },
      onReady: () => undefined,
      onClose: () => this.#watch?.disconnected(stream),
    };
  }

  follow(stream: RpcStream<FollowMetadataResponse>): RpcStreamEvents<FollowMetadataRequest> {
    const feed = new MetadataFeed(this, stream, (ended) => this.#feeds.delete(ended));
    if (this.#feeds.size < FEEDS_MAX) this.#feeds.add(feed);
    else
      stream.close({
        code: 'overloaded',
        message: `This controller already has ${FEEDS_MAX} followers. Use another one.`,
      });
    return feed;
  }

  onApplied(image: ClusterImage, delta: ClusterDelta, origin: BatchOrigin): void {
    this.timeline.applied(image, delta, origin);
    this.#absences.applied(image, delta, origin.timestampMs);
    this.#replicaRepair?.applied(delta);
    for (const { before, after } of delta.partitions) {
      if (before === undefined || before.leader === after.leader) continue;
      this.#counts.elections++;
      const isUnclean = isUncleanElection(image, before, after.leader);
      if (isUnclean && this.writer.leading) this.#counts.uncleanElections++;
    }
    for (const { before, after } of delta.brokers)
      if (before?.fenced === false && after?.fenced === true) this.#counts.fencings++;
    for (const { after } of delta.brokers) if (after?.fenced === false) this.starting.unfenced(after.brokerId);
    this.#counts.batchesApplied++;
    this.#counts.imageCopies += delta.copies.images;
    this.#watch?.applied(delta);
    if (!delta.configs.every(isHistoryNote)) this.#balancer?.configsChanged(delta.configs);
    this.#pumpAtEndOfTurn();
  }

  onSnapshot(image: ClusterImage): void {
    this.timeline.loaded(image);
    this.#absences.loaded();
    this.#pumpAtEndOfTurn();
  }

  onLeading(term: ControllerEpoch, cause: ElectionCause): void {
    this.timeline.elected(term, cause);
    this.#term = term;
    this.#ports.logger.info('active controller', { term, offset: this.committed.offset });
    if (this.committed.clusterId === '') {
      assert(this.writer.clusterId !== undefined, 'a leader belongs to a cluster');
      this.starting.founded(this.#ports.clock.nowMs());
      this.#write(foundCluster(this.writer.clusterId, this.#config.initialConfigs ?? new Map<string, string>()));
    }
    if (oldLevelOf(this.committed) === undefined) this.#serve();
    else this.#convertAndServe().catch(this.#ports.stopProcess);
  }

  async #convertAndServe(): Promise<void> {
    const conversion = new Conversion(this.#ports, this.#times, this);
    this.#conversion = conversion;
    await conversion.run();
    if (this.#conversion !== conversion) return;
    this.#conversion = undefined;
    this.#serve();
  }

  #serve(): void {
    this.#watch = new BrokerWatch(this.#ports, this.#times, this);
    this.#stops = new StopReservations(this.#ports, this.#times.stopReservationMs, {
      projected: () => this.projected,
      write: (records) => this.#write(records),
    });
    this.#elections = new LogElections(this.#ports, {
      image: () => this.projected,
      write: (records, cause) => this.#write(records, cause),
    });
    this.#balancer = new Balancer(this.#ports, this.#times, {
      image: () => this.projected,
      unsteadyIds: () => this.#watch?.unsteadyIds() ?? [],
      write: (records, cause) => this.#write(records, cause),
    });
    this.#voters = new VoterRepair(this.#ports, this.#config, this.writer, (voter) =>
      this.timeline.voterReplaced(voter),
    );
    this.#replicaRepair = new ReplicaRepair(this.#ports, {
      context: this.context,
      times: this.#absences,
      space: this.space,
      factors: this.factors,
      write: (records, cause) => this.#write(records, cause),
    });
    this.#repair = new RepairLoop(
      this.#ports,
      () => this.projected,
      [this.#voters, this.#replicaRepair, this.#drain],
      (held) => this.timeline.repairHeld(held),
    );
  }

  onFollowing(): void {
    this.#ports.logger.info('no longer the active controller', { term: this.#term });
    this.#endTerm();
  }

  close(): void {
    this.#idleTimer?.cancel();
    this.#endTerm();
  }

  #endTerm(): void {
    this.timeline.endWaits();
    this.#conversion?.end();
    this.#conversion = undefined;
    this.#stops?.end();
    this.#stops = undefined;
    this.#balancer?.end();
    this.#balancer = undefined;
    this.#repair?.end();
    this.#repair = undefined;
    this.#elections?.end();
    this.#elections = undefined;
    this.#replicaRepair = undefined;
    this.#watch?.end();
    this.#watch = undefined;
  }

  fence(brokerId: NodeId, cause: string): void {
    this.#write(fenceBroker(this.projected, brokerId), cause);
  }

  unfence(brokerId: NodeId): void {
    this.#write(unfenceBroker(this.projected, brokerId), 'it is ready and sends heartbeats');
  }

  setDemotion(brokerId: NodeId, demotion: Demotion | undefined, cause: string): void {
    this.#write(setDemotion(this.projected, brokerId, demotion), cause);
  }

  /** See `Demotions.clears`. */
  clears(brokerId: NodeId): boolean {
    return this.#watch?.clears(brokerId) ?? false;
  }

  beginShutdown(brokerId: NodeId): void {
    this.#write(beginShutdown(this.projected, brokerId), 'it was told to stop');
  }

  endLeaderWait(brokerId: NodeId): void {
    const records = endLeaderWait(this.projected, brokerId);
    if (records.length > 0) this.#write(records, `broker ${brokerId}, the last leader, has not returned`);
  }

  confirmLeadership(): Promise<void> {
    return this.writer.confirmLeadership();
  }

  /**
   * Writes a batch. One that is rejected because of overload is requested again by the next tick of the watch or the
   * broker's next heartbeat.
   */
  #write(records: readonly MetadataRecord[], cause = ''): void {
    try {
      this.writer.write(records, { text: cause });
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      this.#ports.logger.warn('metadata batch rejected', { err: error, records: records.length });
    }
  }

  /** Sends everything committed in one turn as one message per follower. */
  #pumpAtEndOfTurn(): void {
    if (this.#pumping || this.#feeds.size === 0) return;
    this.#pumping = true;
    this.#ports.timers.endOfTurn(() => {
      this.#pumping = false;
      for (const feed of this.#feeds) feed.pump(false);
    });
  }

  /** Tells an operator who upgrades node by node, while another controller is active. */
  #logOldLevel(): void {
    const level = oldLevelOf(this.committed);
    if (level === undefined || this.#isOldLevelLogged || !this.inContact || this.writer.leading) return;
    if (!this.writer.quorum.isCaughtUp) return;
    this.#isOldLevelLogged = true;
    this.#ports.logger.warn('the metadata is not converted yet', { advice: conversionAdvice(level) });
  }

  #idleAfter(): void {
    this.#idleTimer = this.#ports.timers.after(FEED_IDLE_MS, () => {
      for (const feed of this.#feeds) feed.pump(true);
      this.timeline.load.tick(FEED_IDLE_MS);
      this.#logOldLevel();
      this.#idleAfter();
    });
  }
}
