import {
  assert,
  type BrokerEpoch,
  DiskError,
  type KeyValueStore,
  type Logger,
  type MetricsSource,
  type NodeId,
  type PartitionId,
  type Ports,
  type RpcListener,
  type TopicId,
  topicPartitionKey,
} from '@moldau/base';
import {
  Coordinators,
  type GroupCoordinator,
  outageProblem,
  type ShareStateCoordinator,
  type TransactionCoordinator,
} from '@moldau/coordinators';
import type { CleanerLimits, LogDirectory, PartitionLog } from '@moldau/log';
import {
  allowsCompaction,
  allowsDirectWrites,
  brokerDynamicConfig,
  type ClusterDelta,
  type ClusterImage,
  type MetadataStore,
  SUPPORTED_FEATURES,
  topicById,
  zonesIn,
} from '@moldau/metadata';
import { ControllerService, type MayStopResponse, ReplicaReport } from '@moldau/proto';
import { AuditLog } from './audit/audit-log.ts';
import { type Authentication, createAuthentication } from './authentication/authentication.ts';
import type { MetadataState } from './authorization/access.ts';
import { Authorizer } from './authorization/authorizer.ts';
import { pause } from './backoff.ts';
import { type BrokerHealthFact, brokerHealth } from './broker-health.ts';
import { brokerDetails, brokerSamples } from './broker-metrics.ts';
import type { BrokerConfig, KafkaListenersConfig } from './config.ts';
import type { ControllerLink } from './controller-link/controller-link.ts';
import { askController, changeMetadata } from './controller-link/controller-requests.ts';
import { IsrProposer } from './controller-link/isr-proposer.ts';
import { MetadataObserver } from './controller-link/metadata-observer.ts';
import { Registration, type RegistrationFacts } from './controller-link/registration.ts';
import { ReplicaReports } from './controller-link/replica-reports.ts';
import { BrokerCounters } from './counters.ts';
import { type DataDirectories, reasonOf } from './directories/data-directories.ts';
import { CallLogins } from './grpc/call-logins.ts';
import { grpcHandlers } from './grpc/handlers.ts';
import { logDirHandlers } from './grpc/log-dir-requests.ts';
import { shareHandler } from './grpc/share-stream.ts';
import { trafficHandler } from './grpc/traffic-requests.ts';
import { transactionJoinHandler } from './grpc/transaction-requests.ts';
import { type BrokerInspection, inspectPartition } from './inspection.ts';
import { KafkaCounters } from './kafka/kafka-counters.ts';
import type { KafkaListeners } from './kafka/kafka-listeners.ts';
import { openKafkaListeners } from './kafka/open-kafka-listeners.ts';
import { GroupLag } from './lag/group-lag.ts';
import { lagHandlers } from './lag/lag-requests.ts';
import { DiskReads } from './partition/disk-reads.ts';
import { Lease } from './partition/lease.ts';
import type { Partition } from './partition/partition.ts';
import type { PartitionContext } from './partition/partition-context.ts';
import type { BrokerView } from './partition/partition-leader.ts';
import { ReplicaManager } from './partition/replica-manager.ts';
import { ClientQuotaManager } from './quotas/client-quota-manager.ts';
import { Recurring } from './recurring.ts';
import { replicasInSync } from './replicas-in-sync.ts';
import { ReplicationClient } from './replication/replication-client.ts';
import { ReplicationQuotas } from './replication/replication-quotas.ts';
import { ReplicationServer } from './replication/replication-server.ts';
import { BatchPreparation } from './service/batch-preparation.ts';
import { ClientGroups } from './service/client-groups.ts';
import { ClientTransactions } from './service/client-transactions.ts';
import { InFlightBytes } from './service/in-flight-bytes.ts';
import { ProducerIds } from './service/producer-ids.ts';
import type { RequestContext } from './service/request-context.ts';
import { SchemaValidation } from './service/schema-validation.ts';
import type { Services } from './service/services.ts';
import { TransactionStarts } from './service/transaction-starts.ts';
import { ShareDelivery } from './share-delivery/share-delivery.ts';
import { BrokerTimeline } from './timeline/broker-timeline.ts';
import { Turn } from './turn.ts';

/** Interval at which timeouts of acks=all and of groups are checked. A timeout is late by at most this. */
const ACK_SWEEP_MS = 100;
/** Interval at which the lag of followers is checked. The permitted lag is `replica.lag.time.max.ms`. */
const LAG_CHECK_MS = 1000;
const RETENTION_CHECK_MS = 30_000;
/** Interval at which offline data directories are opened again: a disk may have free space or be mounted by then. */
const REOPEN_MS = 10_000;
const CONTROLLED_SHUTDOWN_MS = 10_000;
/**
 * Time limit for the metadata of a controlled shutdown. It is usually a few milliseconds late, unless the broker is cut
 * off.
 */
const NEWS_MS_MAX = 500;
/** Time for answers that are already on their way when the broker stops. */
const LISTENER_GRACE_MS = 500;

/** The resources that `start` opens for the broker. */
export interface OpenedBroker {
  readonly clusterId: string;
  readonly image: ClusterImage;
  readonly store: MetadataStore;
  /** Holds the metadata, the roster of the directories and the time line. */
  readonly keyValues: KeyValueStore;
  readonly directories: DataDirectories;
  readonly link: ControllerLink;
}

/** A running broker. `start` creates it. */
export class Broker {
  readonly metrics: MetricsSource;
  /** Group coordinator for gRPC and Kafka clients. */
  readonly groups: GroupCoordinator;
  /** Transaction coordinator for gRPC and Kafka clients. */
  readonly transactions: TransactionCoordinator;
  /** Coordinator of the delivery state of share groups. */
  readonly shareStates: ShareStateCoordinator;
  /** Delivers records to share groups. */
  readonly share: ShareDelivery;
  readonly #ports: Ports;
  readonly #logger: Logger;
  readonly #config: BrokerConfig;
  readonly #opened: OpenedBroker;
  readonly #coordinators: Coordinators;
  readonly #lease = new Lease();
  readonly #counters = new BrokerCounters();
  readonly #kafkaCounters = new KafkaCounters();
  readonly #inFlight = new InFlightBytes();
  readonly #diskReads = new DiskReads();
  readonly #quotas: ReplicationQuotas;
  readonly #clientQuotas: ClientQuotaManager;
  readonly #preparation: BatchPreparation;
  readonly #validation: SchemaValidation;
  readonly #turn: Turn;
  readonly #audit: AuditLog;
  readonly #authentication: Authentication;
  readonly #authorizer: Authorizer;
  readonly #observer: MetadataObserver;
  readonly #registration: Registration;
  readonly #replicas: ReplicaManager;
  readonly #reports: ReplicaReports;
  readonly #proposer: IsrProposer;
  readonly #client: ReplicationClient;
  readonly #server: ReplicationServer;
  readonly #producerIds: ProducerIds;
  readonly #recurring: Recurring;
  readonly #lag: GroupLag;
  readonly #timeline: BrokerTimeline;
  #listener: RpcListener | undefined;
  #kafka: KafkaListeners | undefined;
  #address = '';
  #isActive = false;
  /** The registration whose directory verdicts are reported, as recorded in the directories. */
  #reportedEpoch: BrokerEpoch | undefined;
  #reporting: Promise<void> = Promise.resolve();
  /** Directories whose age clock has been set to the time of the cluster. */
  readonly #dated = new WeakSet<LogDirectory>();
  /** The running attempt to open offline directories. */
  #reopening: Promise<void> | undefined;
  #isStopped = false;
  #closing: Promise<void> | undefined;

  constructor(ports: Ports, logger: Logger, config: BrokerConfig, opened: OpenedBroker) {
    const { nodeId } = config;
    const { link, clusterId, directories } = opened;
    this.#ports = ports;
    this.#logger = logger;
    this.#config = config;
    this.#opened = opened;
    this.#turn = new Turn(ports.timers, ports.stopProcess);
    this.#recurring = new Recurring(ports);
    this.#audit = new AuditLog(ports.clock, ports.auditLogger ?? logger);
    this.#authentication = createAuthentication(ports, config.authentication, {
      audit: this.#audit,
      image: () => this.#observer.image,
      isCurrent: () => this.#metadataState() !== 'behind',
    });
    this.#authorizer = new Authorizer(config.authorizer, {
      audit: this.#audit,
      image: () => this.#observer.image,
      metadataState: () => this.#metadataState(),
    });
    this.#preparation = new BatchPreparation(ports);
    this.#validation = new SchemaValidation(ports, config.recordValidator);
    const brokerEpoch = (): BrokerEpoch | undefined => this.#registration.brokerEpoch;
    this.#observer = new MetadataObserver(ports, logger, link, opened.store, {
      nodeId,
      clusterId,
      image: opened.image,
      applied: (image, delta) => this.#applied(image, delta),
    });
    this.#timeline = new BrokerTimeline(ports, logger, {
      nodeId,
      link,
      image: () => this.#observer.image,
      ownProblems: () => [
        ...this.#coordinators.outages().map((outage) => outageProblem(nodeId, outage)),
        ...this.share.problems(),
      ],
      store: config.keepsTimeline === true ? opened.keyValues : undefined,
    });
    const { events } = this.#timeline;
    this.#registration = new Registration(ports, logger, link, this.#lease, {
      clusterId,
      brokerId: nodeId,
      facts: () => this.#facts(),
      // Not ready before all offline replicas are reported: the controller could elect them otherwise.
      status: () => ({
        appliedOffset: this.#observer.image.offset,
        ready: this.#isActive && this.#reports.isIdle,
      }),
      events: {
        registered: () => this.#registered(),
        voided: () => this.#voided(),
        committed: (offset) => this.#observer.compare(offset),
      },
    });
    const controllers = { observer: this.#observer, link };
    const newProducerId = (): Promise<number> => this.#producerIds.take();
    const coordinators = new Coordinators(ports, logger, config, {
      metadata: {
        image: () => this.#observer.image,
        createTopics: (request, timeoutMs) =>
          changeMetadata(controllers, ControllerService.createTopics, request, timeoutMs),
      },
      events,
      hasAuthorizer: this.#authorizer.isEnabled,
      newProducerId,
    });
    this.#coordinators = coordinators;
    this.groups = coordinators.groups;
    this.transactions = coordinators.transactions;
    this.shareStates = coordinators.shareStates;
    this.share = new ShareDelivery(ports, {
      requests: this.#requestContext(),
      channels: coordinators.channels,
      controllers,
      states: coordinators.shareStateClient,
      newProducerId,
      settings: coordinators.shareSettings,
    });
    this.#quotas = new ReplicationQuotas(ports, () => brokerDynamicConfig(this.#observer.image, nodeId));
    this.#clientQuotas = new ClientQuotaManager(
      ports,
      () => this.#observer.image.quotas,
      (limit) => events.clientThrottled(limit),
    );
    const context = this.#partitionContext();
    this.#replicas = new ReplicaManager(ports, logger, nodeId, context, directories, {
      follows: (partition) => this.#client.follow(partition),
      unfollows: (partition) => this.#client.unfollow(partition),
      leads: (partition) => {
        this.#client.connect(partition);
        this.#coordinators.leads(partition);
      },
      fault: (topicId, partition, fault) => this.#reports.add(topicId, partition, fault),
    });
    this.#reports = new ReplicaReports(ports, logger, link, nodeId, brokerEpoch, (reports) =>
      this.#faultsReported(reports),
    );
    const { clock, timers, rpc } = ports;
    const counters = this.#counters;
    const turn = this.#turn;
    this.#proposer = new IsrProposer({ nodeId, clock, timers, logger, link, turn, brokerEpoch, counters });
    const brokerAddress = (id: NodeId): string | undefined => this.#observer.image.brokers.get(id)?.grpcAddress;
    this.#client = new ReplicationClient(ports, logger, {
      clusterId,
      nodeId,
      turn,
      quotas: this.#quotas,
      brokerEpoch,
      brokerAddress,
      damageCounts: ({ topicId, partition }) => this.#reports.add(topicId, partition, 'damaged'),
    });
    this.#server = new ReplicationServer({
      clusterId,
      nodeId,
      clock,
      timers,
      logger,
      rpc,
      partitions: context,
      diskReads: this.#diskReads,
      quotas: this.#quotas,
      partition: (topicId, partition) => this.#replicas.get(topicId, partition),
      ledPartitions: () => this.#replicas.led(),
      brokerAddress,
      brokerEpoch: (id) => this.#observer.image.brokers.get(id)?.brokerEpoch,
    });
    this.#producerIds = new ProducerIds(link, nodeId, brokerEpoch);
    this.#lag = new GroupLag(ports, nodeId, () => this.#observer.image);
    this.metrics = {
      samples: () => this.#samples(),
      details: async () => brokerDetails(await this.#lag.measure(this.groups.progress()), [...this.#replicas.led()]),
    };
  }

  /** The `host:port` that other nodes and gRPC clients connect to. */
  get address(): string {
    return this.#address;
  }

  /** `host:port` of the first listener that Kafka clients dial; empty when it does not listen for them. */
  get kafkaAddress(): string {
    return this.#kafka?.listeners[0]?.address ?? '';
  }

  /**
   * Listens, then starts the registration. Registration and catching up continue in the background: see {@link health}.
   */
  async open(): Promise<void> {
    const { keeper } = this.#timeline;
    if (keeper !== undefined) await keeper.load();
    this.#recordFaults();
    // These directories failed before the broker object existed.
    for (const directory of this.#opened.directories.opened) {
      if (directory.isOffline) this.directoryFailed(directory, directory.failure);
    }
    const { listenAddress, listenerName = 'grpc', advertisedAddress, sasl } = this.#config;
    const services = this.#services();
    this.#listener = await this.#ports.rpc.listen({
      address: listenAddress,
      listener: listenerName,
      authenticate: sasl && new CallLogins(this.#authentication, sasl).authenticate,
      onDenied: ({ path, ...caller }) =>
        this.#audit.record({ ...caller, action: path, outcome: 'denied', reason: 'is not a node' }),
      handlers: [
        this.#server.handler(),
        ...grpcHandlers(services, this.#ports.timers),
        ...this.#coordinators.handlers(),
        transactionJoinHandler(this.transactions),
        ...lagHandlers(services, this.#ports.timers),
        ...this.#timeline.handlers(this.#authorizer, () => this.#isActive),
        trafficHandler(services, this.#counters, () => this.#replicas.topicCounters()),
        shareHandler(services, this.share, this.#ports.random),
        ...logDirHandlers(
          this.#ports.disk,
          this.#authorizer,
          this.#opened.directories,
          services.requests.image,
          (name) => this.replaceDirectory(name),
        ),
      ],
    });
    this.#address = advertisedAddress ?? this.#listener.address;
    this.#logger.info('listening', { address: this.#listener.address, advertised: this.#address });
    if (this.#config.kafka !== undefined) this.#kafka = await this.#openKafka(this.#config.kafka, services);
    this.#followFeatures(this.#observer.image);
    this.#observer.start();
    keeper?.start();
    this.#registration.run().catch(this.#ports.stopProcess);
    this.#recurring.every(ACK_SWEEP_MS, (stalledMs) => this.#sweep(stalledMs));
    this.#recurring.every(LAG_CHECK_MS, (stalledMs) => this.#checkLag(stalledMs));
    this.#recurring.every(this.#config.retentionCheckMs ?? RETENTION_CHECK_MS, () => this.#applyRetention());
    this.#recurring.every(REOPEN_MS, () => {
      // A directory that returned while the broker had no session with the controller is not registered yet.
      const { offline, isClaimed } = this.#opened.directories;
      if (offline.length > 0 || !isClaimed) this.#reopen().catch(this.#ports.stopProcess);
    });
  }

  /** The conditions that must hold before clients are sent to this broker. */
  health(): readonly BrokerHealthFact[] {
    return brokerHealth({
      brokerEpoch: this.#registration.brokerEpoch,
      fenced: this.#lease.fenced,
      isActive: this.#isActive,
      observer: this.#observer,
      offlineDirectories: this.#opened.directories.offline,
    });
  }

  /** Whether this broker is in the ISR of its replicas. The metadata tells that only while {@link health} is good. */
  inSync(): BrokerHealthFact {
    return replicasInSync(this.#observer.image, this.#config.nodeId);
  }

  /** Asks the active controller whether this node may stop. @throws RequestError */
  mayStop({ validateOnly }: { readonly validateOnly: boolean }): Promise<MayStopResponse> {
    return askController(this.#opened, ControllerService.mayStop, { nodeId: this.#config.nodeId, validateOnly });
  }

  /** Returns the current state for the checkers of the simulation. */
  inspect(): BrokerInspection {
    const subscriptions = this.#client.subscriptionCounts();
    return {
      nodeId: this.#config.nodeId,
      brokerEpoch: this.#registration.brokerEpoch,
      fenced: this.#lease.fenced,
      leaseOver: this.#lease.over(this.#ports.clock.nowMs()),
      image: this.#observer.image,
      outages: this.#coordinators.outages(),
      partitions: [...this.#replicas.partitions()].map((partition) =>
        inspectPartition(partition, subscriptions.get(partition) ?? 0),
      ),
    };
  }

  /** For the simulation and for tests: this broker's replica of a partition. */
  replica(topicId: TopicId, partition: PartitionId): Partition | undefined {
    return this.#replicas.get(topicId, partition);
  }

  /**
   * Gives up an offline data directory, named by its path or id, because an operator knows that it will not come back.
   * Its replicas are then created again. Durable when resolved.
   *
   * @throws RequestError when no offline directory has this name
   */
  async replaceDirectory(name: string): Promise<void> {
    await this.#reopening;
    await this.#opened.directories.replace(name);
    await this.#reopen();
  }

  /**
   * With `clean`, moves leadership to other brokers first and closes the logs so that the next start needs no recovery.
   */
  close(options: { readonly clean: boolean } = { clean: true }): Promise<void> {
    this.#closing ??= this.#close(options.clean);
    return this.#closing;
  }

  /** Called when a flush of a data directory has ended. */
  flushed(logs: readonly PartitionLog[]): void {
    for (const log of logs) {
      const partition = this.#replicas.byLog(log);
      if (partition === undefined) continue;
      partition.flushed();
      this.#client.flushed(partition);
    }
  }

  /**
   * Called when a data directory has failed. Its replicas stay offline. Without any other directory the process stops,
   * after the note for the next start is written.
   */
  directoryFailed(directory: LogDirectory, reason: unknown, noted: Promise<void> = Promise.resolve()): void {
    const { path } = directory;
    const ifLost = this.#opened.directories.replaceCommand(path);
    this.#logger.error('data directory has failed; its replicas are offline', { path, err: reason, ifLost });
    const { events, keeper } = this.#timeline;
    events.diskFailed({ path, reason: reasonOf(reason) });
    this.#replicas.directoryOffline(directory);
    if (this.#opened.directories.online.length > 0) return;
    // The event is the only trace of the cause that outlives this process.
    const told = keeper === undefined ? noted : Promise.all([noted, keeper.close()]);
    told.then(() => this.#ports.stopProcess(reason)).catch(this.#ports.stopProcess);
  }

  /** Called when a read has found damaged records. */
  logDamaged(log: PartitionLog): void {
    const { topicId, partition: number } = log.name;
    this.#logger.error('a replica is damaged', { topicId, partition: number, damagedAt: log.damagedAt });
    this.#recordDamage(log, 'a read found invalid records');
    this.#reports.add(topicId, number, 'damaged');
    const partition = this.#replicas.byLog(log);
    // If a truncation found the damage, the follower subscribes again after it and reports the damage then.
    if (partition?.role.kind !== 'follower' || partition.isChanging) return;
    this.#client.unfollow(partition);
    this.#client.follow(partition);
  }

  /** Records what the start has found. {@link directoryFailed} records the directories that failed after they opened. */
  #recordFaults(): void {
    const { offline, opened, online } = this.#opened.directories;
    for (const each of offline) {
      if (!opened.some(({ directoryId }) => directoryId === each.directoryId)) this.#timeline.events.diskFailed(each);
    }
    for (const log of online.flatMap((directory) => [...directory.logs()]))
      if (log.damagedAt !== undefined) this.#recordDamage(log, 'the start of the broker found invalid records');
  }

  #recordDamage({ name }: PartitionLog, cause: string): void {
    const topic = topicById(this.#observer.image, name.topicId)?.name;
    if (topic !== undefined) this.#timeline.events.replicaDamaged(topic, name.partition, cause);
  }

  async #close(clean: boolean): Promise<void> {
    const { link, directories, keyValues } = this.#opened;
    if (clean && this.#registration.brokerEpoch !== undefined) {
      const waitMs = this.#config.controlledShutdownMs ?? CONTROLLED_SHUTDOWN_MS;
      await Promise.race([this.#handOver(), pause(this.#ports.timers, waitMs)]);
    }
    this.#isStopped = true;
    this.#recurring.stop();
    this.share.close();
    this.#replicas.close();
    this.#proposer.close();
    this.#reports.close();
    this.#client.close();
    this.#server.close();
    this.#coordinators.close();
    this.#lag.close();
    this.#timeline.close();
    const grace = { graceMs: LISTENER_GRACE_MS };
    await Promise.all([
      this.#listener?.close(grace),
      this.#kafka?.close(grace),
      this.#timeline.keeper?.close(),
      this.#config.recordValidator?.close(),
    ]);
    this.#registration.close();
    await this.#observer.close();
    link.close();
    await this.#reporting;
    await this.#reopening;
    await directories.close({ clean });
    await keyValues.close();
    this.#logger.info('closed', { clean });
  }

  /** Resolves when other brokers lead and this broker's metadata names them, so that it can redirect clients. */
  async #handOver(): Promise<void> {
    const offset = await this.#registration.requestShutdown();
    await this.#observer.awaitOffset(offset, NEWS_MS_MAX);
  }

  #applied(image: ClusterImage, delta: ClusterDelta): void {
    for (const { brokerId, before, after } of delta.brokers) {
      if (brokerId === this.#config.nodeId) continue;
      if (before?.grpcAddress !== after?.grpcAddress) this.#client.reconnect(brokerId);
      if (after?.fenced !== false) {
        this.#client.fenced(brokerId);
        this.#coordinators.fenced(brokerId);
      }
      // A follower that is unfenced now may join the ISR.
      for (const partition of this.#replicas.led()) {
        if (partition.leader?.replicas.includes(brokerId)) partition.progressed();
      }
    }
    if (delta.features.length > 0) this.#followFeatures(image);
    if (delta.quotas.length > 0) this.#clientQuotas.changed();
    for (const directory of this.#opened.directories.online) this.#isDated(directory);
    this.#judgeFencing(image);
    // Other brokers lead now. Following them for the last milliseconds would only delay the clients that still wait for
    // answers.
    if (this.#hasHandedOver(image)) this.#replicas.close();
    else if (this.#isActive) this.#replicas.apply(image, delta);
    else this.#activate();
    this.#timeline.events.applied(delta);
    this.#coordinators.applied(delta);
  }

  #hasHandedOver(image: ClusterImage): boolean {
    const own = image.brokers.get(this.#config.nodeId);
    if (this.#closing === undefined || own === undefined) return false;
    return own.shuttingDown && own.brokerEpoch === this.#registration.brokerEpoch;
  }

  #followFeatures({ features }: ClusterImage): void {
    for (const directory of this.#opened.directories.opened) {
      if (allowsDirectWrites(features)) directory.allowDirectWrites();
      if (allowsCompaction(features)) directory.allowCompaction(() => this.#cleanerLimits());
    }
  }

  #cleanerLimits(): CleanerLimits {
    const config = brokerDynamicConfig(this.#observer.image, this.#config.nodeId);
    return {
      bytesPerSecondMax: config.cleanerBytesPerSecondMax,
      mapBytesMax: config.cleanerDedupeBytesMax / this.#config.logDirectories.length,
      backoffMs: config.cleanerBackoffMs,
    };
  }

  #judgeFencing(image: ClusterImage): void {
    const { brokerEpoch } = this.#registration;
    const own = image.brokers.get(this.#config.nodeId);
    // Metadata from before the registration says nothing about its fencing.
    if (brokerEpoch === undefined || image.offset < brokerEpoch) return;
    this.#lease.setFenced(own?.brokerEpoch !== brokerEpoch || own.fenced, this.#ports.clock.nowMs());
  }

  #registered(): void {
    this.#client.reconnect();
    this.#reporting = this.#reporting.then(() => this.#verdictsReported()).catch(this.#ports.stopProcess);
  }

  /**
   * Records the reported verdicts before any replica is created: otherwise the next start could take a directory that
   * lost its replicas for an undamaged one.
   */
  async #verdictsReported(): Promise<void> {
    const { brokerEpoch } = this.#registration;
    for (const directory of this.#opened.directories.online) {
      try {
        await directory.reported();
      } catch (error) {
        // The directory is offline and has been reported as such.
        if (!(error instanceof DiskError)) throw error;
      }
    }
    this.#reportedEpoch = brokerEpoch;
    if (!this.#isStopped) this.#activate();
  }

  #faultsReported(reports: readonly ReplicaReport[]): void {
    for (const { topicId, partition, fault } of reports) {
      if (fault === 'damaged') this.#replicas.lossReported(topicId, partition);
    }
    if (!this.#isActive || !this.#reports.isIdle) return;
    this.#registration.statusChanged();
    this.#settle();
  }

  /** Forgets replaced directories after the loss of their replicas has been reported. */
  #settle(): void {
    this.#reporting = this.#reporting.then(() => this.#opened.directories.settled()).catch(this.#ports.stopProcess);
  }

  /**
   * Opens offline directories, one attempt at a time. A new registration then reports the directories that are back, as
   * after a start.
   */
  #reopen(): Promise<void> {
    this.#reopening ??= this.#opened.directories.reopen().finally(() => {
      this.#reopening = undefined;
      this.#followFeatures(this.#observer.image);
      if (this.#isActive && this.#closing === undefined && !this.#opened.directories.isClaimed)
        this.#registration.renew();
    });
    return this.#reopening;
  }

  #voided(): void {
    this.#isActive = false;
    this.#replicas.deactivate();
  }

  /**
   * Acts on metadata once the own registration has been applied: only records after it can make this broker a leader.
   */
  #activate(): void {
    const { brokerEpoch } = this.#registration;
    const { image } = this.#observer;
    if (this.#isActive || brokerEpoch === undefined || image.offset < brokerEpoch) return;
    if (this.#reportedEpoch !== brokerEpoch) return;
    this.#isActive = true;
    this.#judgeFencing(image);
    this.#replicas.activate(image);
    if (!this.#reports.isIdle) return;
    this.#registration.statusChanged();
    this.#settle();
  }

  #facts(): RegistrationFacts {
    const { nodeId, rack = '', host = '' } = this.#config;
    assert(this.#address !== '', 'a broker listens before it registers');
    const grpcAddress = this.#address;
    const { kafkaAddress } = this;
    const { directories } = this.#opened;
    const listeners = this.#kafka?.listeners ?? [];
    const kafkaListeners = listeners.length > 1 ? listeners : [];
    const record = { brokerId: nodeId, grpcAddress, kafkaAddress, kafkaListeners, rack, host, ...directories.claims() };
    return { record: { ...record, features: SUPPORTED_FEATURES }, damaged: damagedReplicas(directories.online) };
  }

  #partitionContext(): PartitionContext {
    return {
      nodeId: this.#config.nodeId,
      clock: this.#ports.clock,
      turn: this.#turn,
      lease: this.#lease,
      counters: this.#counters,
      events: this.#timeline.events,
      broker: (id) => this.#brokerView(id),
      zoneOf: (id) => zonesIn(this.#observer.image)(id),
      lagMsMax: () => brokerDynamicConfig(this.#observer.image, this.#config.nodeId).replicaLagTimeMsMax,
      isFed: (partition) => this.#client.isFed(partition),
      propose: (partition) => this.#proposer.propose(partition),
      changed: (partition) => this.#replicas.changed(partition),
    };
  }

  #services(): Services {
    return {
      requests: this.#requestContext(),
      authentication: this.#authentication,
      authorizer: this.#authorizer,
      audit: this.#audit,
      inFlight: this.#inFlight,
      produceDurations: this.#counters.grpcProduceDurations,
      quotas: this.#clientQuotas,
      observer: this.#observer,
      link: this.#opened.link,
      producerIds: this.#producerIds,
      groups: (caller) => new ClientGroups(this.groups, this.#authorizer.admit(caller)),
      transactions: (caller) =>
        new ClientTransactions(this.transactions, this.#authorizer.admit(caller), this.#observer.image),
    };
  }

  #requestContext(): RequestContext {
    const { clock, checksum, stopProcess } = this.#ports;
    return {
      nodeId: this.#config.nodeId,
      givenConfigs: this.#config.givenConfigs ?? new Map<string, string>(),
      clock,
      checksum,
      logger: this.#logger,
      turn: this.#turn,
      diskReads: this.#diskReads,
      preparation: this.#preparation,
      validation: this.#validation,
      starts: new TransactionStarts(),
      image: () => this.#observer.image,
      isCurrent: () => this.#isActive,
      partition: (topicId, partition) => this.#replicas.get(topicId, partition),
      transactionPartitions: this.#coordinators.transactionPartitions,
      stopProcess,
    };
  }

  /** @throws ListenError */
  async #openKafka(config: KafkaListenersConfig, services: Services): Promise<KafkaListeners> {
    const behind = { ...services, directories: this.#opened.directories, share: this.share };
    return await openKafkaListeners(this.#ports, this.#logger, config, this.#kafkaCounters, behind);
  }

  #metadataState(): MetadataState {
    if (!this.#isActive || (this.#lease.fenced && this.#observer.lag > 0)) return 'behind';
    return this.#lease.over(this.#ports.clock.nowMs()) ? 'unconfirmed' : 'current';
  }

  #brokerView(id: NodeId): BrokerView | undefined {
    const broker = this.#observer.image.brokers.get(id);
    return broker && { epoch: broker.brokerEpoch, fenced: broker.fenced, shuttingDown: broker.shuttingDown };
  }

  #sweep(stalledMs: number): void {
    const nowMs = this.#ports.clock.nowMs();
    for (const partition of this.#replicas.led()) partition.expireAcks(nowMs);
    // Deadlines that are moved by it must not drift with the usual delay of timers.
    const lostMs = stalledMs >= ACK_SWEEP_MS ? stalledMs : 0;
    this.#coordinators.sweep({ stalledMs, lostMs });
    this.share.sweep(lostMs);
    this.#audit.sweep();
  }

  #checkLag(stalledMs: number): void {
    this.#timeline.events.tick(this.#quotas.waiting());
    const nowMs = this.#ports.clock.nowMs();
    for (const partition of this.#replicas.led()) {
      partition.tick(nowMs, stalledMs);
      const { log, leader, topicId, partition: number } = partition;
      // An unclean election may have chosen a damaged replica, which accepts no appends. An in-sync follower can lead
      // instead.
      if (log.damagedAt !== undefined && leader !== undefined && leader.isr.length > 1)
        this.#reports.add(topicId, number, 'damaged');
    }
  }

  #applyRetention(): void {
    for (const directory of this.#opened.directories.online) if (this.#isDated(directory)) directory.applyRetention();
  }

  /**
   * Returns whether retention may run. The age clock of a new directory would trust a wall clock that is weeks ahead
   * and delete records, so it is first set back to the time of the active controller. That happens at every start: the
   * run that created the directory may have ended before its first metadata.
   */
  #isDated(directory: LogDirectory): boolean {
    if (this.#dated.has(directory)) return true;
    const { brokerEpoch } = this.#registration;
    const unixMs = brokerEpoch === undefined ? undefined : this.#observer.unixMsSince(brokerEpoch);
    if (unixMs === undefined) return false;
    directory.continueFrom(unixMs);
    this.#dated.add(directory);
    return true;
  }

  #samples(): ReturnType<MetricsSource['samples']> {
    return brokerSamples({
      replicas: this.#replicas,
      directories: this.#opened.directories,
      counters: this.#counters,
      kafka: this.#kafkaCounters,
      groups: this.groups,
      transactions: this.transactions,
      share: this.share,
      outages: this.#coordinators.outages().length,
      validation: this.#validation,
      audit: this.#audit,
      logins: this.#authentication.gate,
      inFlightBytes: this.#inFlight.bytes,
      diskReads: this.#diskReads.count,
      quotas: this.#quotas,
      clientQuotas: this.#clientQuotas,
      waitingReplicas: this.#client.waitingReplicas,
      followerLagMax: this.#client.lagMax,
      metadataLag: this.#observer.lag,
      nowMs: this.#ports.clock.nowMs(),
    });
  }
}

/**
 * Reports damaged replicas. Two copies of one replica count as damaged: one of them is outdated, and it is unknown
 * which.
 */
function damagedReplicas(directories: readonly LogDirectory[]): ReplicaReport[] {
  const seen = new Set<string>();
  const damaged: ReplicaReport[] = [];
  for (const directory of directories) {
    for (const { name, damagedAt } of directory.logs()) {
      const { topicId, partition, incarnation } = name;
      const key = `${topicPartitionKey(topicId, partition)}/${incarnation}`;
      if (damagedAt !== undefined || seen.has(key))
        damaged.push(ReplicaReport.create({ topicId, partition, fault: 'damaged' }));
      seen.add(key);
    }
  }
  return damaged;
}
