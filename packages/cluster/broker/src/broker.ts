import type { BrokerEpoch, Logger, MetricsSource, NodeId, PartitionId, Ports, ProducerId, TopicId } from '@moldau/base';
import {
  Coordinators,
  type GroupCoordinator,
  outageProblem,
  type ShareStateCoordinator,
  type StorageMetadata,
  type TransactionCoordinator,
} from '@moldau/coordinators';
import { brokerDynamicConfig, type ClusterImage, zonesIn } from '@moldau/metadata';
import type { BrokerView } from '@moldau/monitoring';
import {
  BrokerProblems,
  BrokerReports,
  BrokerSeries,
  BrokerTimeline,
  CountsByName,
  GroupLag,
  ReportRates,
} from '@moldau/monitoring';
import { StorageCoordination, type StorageCoordinator, Tiering } from '@moldau/object-storage';
import { ControllerService, type MayStopResponse } from '@moldau/proto';
import { AuditLog } from './access/audit/audit-log.ts';
import { createAuthentication } from './access/authentication/authentication.ts';
import type { MetadataState } from './access/authorization/access.ts';
import { Authorizer } from './access/authorization/authorizer.ts';
import { ClientQuotaManager } from './access/quotas/client-quota-manager.ts';
import type { BrokerConfig } from './config.ts';
import { askController, changeMetadata } from './controller-link/controller-requests.ts';
import { IsrProposer } from './controller-link/isr-proposer.ts';
import { MetadataObserver } from './controller-link/metadata-observer.ts';
import { Registration } from './controller-link/registration.ts';
import { ReplicaReports } from './controller-link/replica-reports.ts';
import { Activation } from './lifecycle/activation.ts';
import { applyMetadata } from './lifecycle/apply-metadata.ts';
import { type BrokerHealthFact, brokerHealth } from './lifecycle/broker-health.ts';
import type { BrokerParts, OpenedBroker } from './lifecycle/broker-parts.ts';
import { DirectoryUpkeep } from './lifecycle/directory-upkeep.ts';
import { Listeners } from './lifecycle/listeners.ts';
import { startPeriodicTasks } from './lifecycle/periodic-tasks.ts';
import { Recurring } from './lifecycle/recurring.ts';
import { registrationFacts } from './lifecycle/registration-facts.ts';
import { replicasInSync } from './lifecycle/replicas-in-sync.ts';
import { Shutdown } from './lifecycle/shutdown.ts';
import { StorageEvents } from './lifecycle/storage-events.ts';
import { brokerDetails, brokerSamples } from './metrics/broker-metrics.ts';
import { BrokerCounters } from './metrics/counters/counters.ts';
import { type BrokerInspection, inspectPartition } from './metrics/inspection.ts';
import { Cordons } from './partitions/disk-moves/cordons.ts';
import { DiskMoves } from './partitions/disk-moves/disk-moves.ts';
import { BUCKET_READS_MAX, DiskReads } from './partitions/disk-reads.ts';
import { FollowerPaces } from './partitions/follower-paces.ts';
import { Lease } from './partitions/lease.ts';
import type { Partition } from './partitions/partition.ts';
import type { PartitionContext } from './partitions/partition-context.ts';
import { ReplicaManager } from './partitions/replica-manager.ts';
import { ReplicationClient } from './partitions/replication/replication-client.ts';
import { ReplicationQuotas } from './partitions/replication/replication-quotas.ts';
import { ReplicationServer } from './partitions/replication/replication-server.ts';
import { coordinatedQueues, withCounts } from './queues/coordinated-queues.ts';
import { ShareDelivery } from './queues/share-delivery.ts';
import { BatchPreparation } from './requests/batch-preparation.ts';
import { ClientGroups } from './requests/client-groups.ts';
import { ClientTransactions } from './requests/client-transactions.ts';
import { Departures } from './requests/departures.ts';
import { InFlightBytes } from './requests/in-flight-bytes.ts';
import { checkCurrent } from './requests/leadership.ts';
import { ProducerIds } from './requests/producer-ids.ts';
import type { RequestContext } from './requests/request-context.ts';
import { SchemaValidation } from './requests/schema-validation.ts';
import type { Services } from './requests/services.ts';
import { TransactionStarts } from './requests/transaction-starts.ts';
import { Turn } from './turn.ts';

/** A running broker. `start` creates it. This class only wires the parts; `lifecycle/` has the logic that spans them. */
export class Broker {
  readonly metrics: MetricsSource;
  /** Group coordinator for gRPC and Kafka clients. */
  readonly groups: GroupCoordinator;
  /** Transaction coordinator for gRPC and Kafka clients. */
  readonly transactions: TransactionCoordinator;
  /** Coordinator of the delivery state of share groups. */
  readonly shareStates: ShareStateCoordinator;
  /** Stores the manifests of all tiered partitions while this broker leads `__tier_state`. */
  readonly storageCoordinator: StorageCoordinator;
  /** Delivers records to share groups. */
  readonly share: ShareDelivery;
  /** Receives the events of the data directories. */
  readonly storage: StorageEvents;
  readonly #parts: BrokerParts;
  readonly #services: Services;
  readonly #recurring: Recurring;
  readonly #activation: Activation;
  readonly #upkeep: DirectoryUpkeep;
  readonly #listeners: Listeners;
  readonly #shutdown: Shutdown;

  // Parts call one another in circles, so callbacks name parts that are created further down. No constructor calls them.
  constructor(ports: Ports, logger: Logger, config: BrokerConfig, opened: OpenedBroker) {
    const { nodeId } = config;
    const { link, clusterId, directories } = opened;
    const { clock, timers, rpc, checksum, stopProcess } = ports;
    const image = (): ClusterImage => observer.image;
    const brokerEpoch = (): BrokerEpoch | undefined => registration.brokerEpoch;
    const brokerAddress = (id: NodeId): string | undefined => image().brokers.get(id)?.grpcAddress;
    const replica = (topicId: TopicId, partition: PartitionId): Partition | undefined =>
      replicas.get(topicId, partition);
    const newProducerId = (): Promise<ProducerId> => producerIds.take();
    const patienceMs = (): number => timeline.load.patienceMs;
    const lease = new Lease();
    const counters = new BrokerCounters();
    const diskReads = new DiskReads();
    const turn = new Turn(timers, stopProcess);
    const departures = new Departures(ports);
    const recurring = new Recurring(ports);

    // Security.
    const audit = new AuditLog(clock, ports.auditLogger ?? logger);
    const metadataState = (): MetadataState => activation.metadataState();
    const authentication = createAuthentication(ports, config.authentication, {
      audit,
      image,
      isCurrent: () => metadataState() !== 'behind',
    });
    const authorizer = new Authorizer(config.authorizer, { audit, image, metadataState });

    // The controller and its metadata.
    const observer: MetadataObserver = new MetadataObserver(ports, logger, link, opened.store, {
      nodeId,
      clusterId,
      image: opened.image,
      patienceMs,
      applied: (next, delta) => applyMetadata(parts, { activation, upkeep, shutdown }, next, delta),
    });
    const early = {
      nodeId,
      link,
      image,
      isInTouch: () => !lease.fenced && !lease.over(ports.clock.nowMs()),
      ownProblems: () => [
        ...coordinators.outages().map((outage) => outageProblem(nodeId, outage)),
        ...share.problems(),
        ...timeline.load.problems,
      ],
    };
    const workReports = new BrokerReports(ports, { ...early, catchesUp: config.keepsTimeline === true });
    const timeline: BrokerTimeline = new BrokerTimeline(ports, logger, {
      ...early,
      store: config.keepsTimeline === true ? opened.keyValues : undefined,
    });
    const { events } = timeline;
    const registration: Registration = new Registration(ports, logger, link, lease, {
      clusterId,
      brokerId: nodeId,
      facts: () => registrationFacts(parts, listeners),
      // Not ready before all offline replicas are reported: the controller could elect them otherwise.
      status: () => ({
        appliedOffset: image().offset,
        ready: activation.isActive && reports.isIdle,
        patienceMs: patienceMs(),
      }),
      events: {
        registered: () => activation.registered(),
        voided: () => activation.voided(),
        committed: (offset) => observer.compare(offset),
      },
    });
    const reports: ReplicaReports = new ReplicaReports(ports, logger, link, nodeId, brokerEpoch, (reported) =>
      activation.faultsReported(reported),
    );
    const proposer = new IsrProposer({ nodeId, clock, timers, logger, link, turn, brokerEpoch, counters, patienceMs });
    const producerIds = new ProducerIds(link, nodeId, brokerEpoch, () => image().restoreId);
    const controllers = { observer, link };
    const metadata: StorageMetadata = {
      image,
      createTopics: (request, timeoutMs) =>
        changeMetadata(controllers, ControllerService.createTopics, request, timeoutMs),
      askController: (method, request) => askController(controllers, method, request),
      awaitOffset: (offset, timeoutMs) => observer.awaitOffset(offset, timeoutMs),
    };
    const hasAuthorizer = authorizer.isEnabled;
    const coordinators: Coordinators = new Coordinators(ports, logger, config, {
      metadata,
      events,
      hasAuthorizer,
      newProducerId,
    });
    const storageCoordination = new StorageCoordination({ ...ports, logger }, coordinators, {
      nodeId,
      metadata,
      hasAuthorizer,
      storage: config.objectStorage,
      directories: () => directories.online,
    });

    // Replicas and replication.
    const quotas = new ReplicationQuotas(ports, () => brokerDynamicConfig(image(), nodeId));
    const partitions: PartitionContext = {
      nodeId,
      clock,
      turn,
      lease,
      counters,
      events,
      broker: (id) => {
        const broker = image().brokers.get(id);
        return broker && { epoch: broker.brokerEpoch, fenced: broker.fenced, shuttingDown: broker.shuttingDown };
      },
      zoneOf: (id) => zonesIn(image())(id),
      lagMsMax: () => brokerDynamicConfig(image(), nodeId).replicaLagTimeMsMax,
      paces: new FollowerPaces(() => {
        const { replicaSlowTimeMsMax } = brokerDynamicConfig(image(), nodeId);
        return replicaSlowTimeMsMax === 0 ? 0 : replicaSlowTimeMsMax + patienceMs();
      }),
      restless: new Set(),
      foundSlow: ({ brokerId, cause }) => {
        logger.warn('follower is slow and leaves the ISR', { followerId: brokerId, cause });
        // The process that has stopped answering may also be the one that sends this broker its metadata.
        observer.followActive();
      },
      isFed: (partition) => client.isFed(partition),
      propose: (partition) => proposer.propose(partition),
      changed: (partition) => replicas.changed(partition),
    };
    const isServing = (): boolean => activation.isActive && !shutdown.hasBegun;
    const moves: DiskMoves = new DiskMoves(opened.ledger.unfinished, () => parts, isServing);
    const cordons: Cordons = new Cordons(() => parts);
    const { transactions } = coordinators;
    const storageClient = storageCoordination.coordinator.client;
    const tiering: Tiering<Partition> = new Tiering(ports, logger, {
      nodeId,
      storage: config.objectStorage,
      coordinator: storageClient,
      transactions,
      image,
      controllers: {
        changeMetadata: (method, request) => changeMetadata(controllers, method, request),
        awaitOffset: (offset, timeoutMs) => observer.awaitOffset(offset, timeoutMs),
      },
      replica,
      directoryOf: (partition) => directories.online.find((each) => each === replicas.directoryOf(partition)),
      channelTo: (id) => coordinators.channels.to(id),
      bytesPerSecondMax: () => brokerDynamicConfig(image(), nodeId).refillBytesPerSecondMax,
      refilled: (partition) => client.refilled(partition),
    });
    const replicas: ReplicaManager = new ReplicaManager(ports, logger, nodeId, partitions, directories, {
      placesFor: (replica) => cordons.placesFor(replica),
      follows: (partition) => client.follow(partition),
      unfollows: (partition) => client.unfollow(partition),
      leads: (partition) => {
        client.connect(partition);
        coordinators.leads(partition);
      },
      tiers: (partition) => tiering.update(partition),
      fault: (topicId, partition, fault) => reports.add(topicId, partition, fault),
    });
    const client: ReplicationClient = new ReplicationClient(ports, logger, {
      clusterId,
      nodeId,
      turn,
      quotas,
      brokerEpoch,
      brokerAddress,
      damageCounts: ({ topicId, partition }) => reports.add(topicId, partition, 'damaged'),
    });
    const server = new ReplicationServer({
      clusterId,
      nodeId,
      clock,
      timers,
      logger,
      rpc,
      partitions,
      diskReads,
      quotas,
      partition: replica,
      peerLost: (id) => departures.doubt(id),
      peerConnected: (id) => departures.endDoubt(id),
      ledPartitions: () => replicas.led(),
      brokerAddress,
      brokerEpoch: (id) => image().brokers.get(id)?.brokerEpoch,
    });

    // The requests of clients.
    const clientQuotas = new ClientQuotaManager(
      ports,
      () => image().quotas,
      (limit) => events.clientThrottled(limit),
    );
    const requests: RequestContext = {
      nodeId,
      givenConfigs: config.givenConfigs ?? new Map<string, string>(),
      clock,
      checksum,
      logger,
      turn,
      timers,
      diskReads,
      bucketReads: new DiskReads(BUCKET_READS_MAX),
      cacheReads: new DiskReads(),
      produced: new CountsByName(),
      preparation: new BatchPreparation(ports),
      validation: new SchemaValidation(ports, config.recordValidator),
      starts: new TransactionStarts(),
      image,
      isCurrent: () => activation.isActive,
      partition: replica,
      transactionPartitions: coordinators.transactionPartitions,
      stopProcess,
    };
    const share: ShareDelivery = new ShareDelivery(ports, {
      requests,
      channels: coordinators.channels,
      controllers,
      states: coordinators.shareStateClient,
      newProducerId,
      settings: coordinators.shareSettings,
    });
    const view: BrokerView = {
      ...early,
      isCurrent: requests.isCurrent,
      checkCurrent: () => checkCurrent(requests.isCurrent),
      replicas,
      directories,
      groups: coordinators.groups,
      transactions,
      queues: () => withCounts(requests, share, coordinatedQueues(coordinators.shareStates, image()), 'sample'),
      queueShards: () => [...coordinators.shareStates.shards].filter(({ fault }) => fault === undefined).length,
      storageCoordinator: storageCoordination.coordinator,
      tiering,
    };
    const lag = new GroupLag(ports, nodeId, image);
    const series = new BrokerSeries(ports, logger, {
      ...view,
      stepMs: config.seriesStepMs,
      produced: requests.produced,
      done: share.done,
      lag: () => lag.measure(view.groups.progress()),
    });
    const reportRates = new ReportRates();
    series.addSource(() => reportRates.step(workReports.running));
    this.#services = {
      requests,
      authentication,
      authorizer,
      audit,
      inFlight: new InFlightBytes(),
      produceDurations: counters.grpcProduceDurations,
      quotas: clientQuotas,
      observer,
      link,
      storageClient,
      departures,
      producerIds,
      groups: (caller) => new ClientGroups(coordinators.groups, authorizer.admit(caller)),
      transactions: (caller) => new ClientTransactions(coordinators.transactions, authorizer.admit(caller), image()),
    };

    const problems = new BrokerProblems({ ports, broker: view, series, timeline, workReports });

    // The lifecycle.
    const parts: BrokerParts = {
      ...opened,
      ports,
      logger,
      config,
      lease,
      counters,
      observer,
      registration,
      reports,
      proposer,
      departures,
      partitions,
      replicas,
      moves,
      cordons,
      storageCoordination,
      tiering,
      client,
      server,
      quotas,
      clientQuotas,
      coordinators,
      share,
      workReports,
      audit,
      lag,
      series,
      problems,
      timeline,
    };
    const activation: Activation = new Activation(parts);
    const upkeep: DirectoryUpkeep = new DirectoryUpkeep(parts, isServing);
    const listeners: Listeners = new Listeners(parts);
    const shutdown: Shutdown = new Shutdown(parts, { activation, upkeep, listeners, recurring });
    this.#parts = parts;
    this.#recurring = recurring;
    this.#activation = activation;
    this.#upkeep = upkeep;
    this.#listeners = listeners;
    this.#shutdown = shutdown;
    this.storage = new StorageEvents(parts);
    this.groups = coordinators.groups;
    this.transactions = coordinators.transactions;
    this.shareStates = coordinators.shareStates;
    this.storageCoordinator = storageCoordination.coordinator;
    this.share = share;
    this.metrics = {
      samples: () => this.#samples(),
      details: async () => {
        const [found, measured] = await Promise.all([problems.samples(), lag.measure(this.groups.progress())]);
        return brokerDetails(found, measured, [...replicas.led()]);
      },
    };
  }

  /** The `host:port` that other nodes and gRPC clients connect to. */
  get address(): string {
    return this.#listeners.address;
  }

  /** `host:port` of the first listener that Kafka clients dial; empty when the broker does not listen for them. */
  get kafkaAddress(): string {
    return this.#listeners.kafkaAddress;
  }

  /**
   * Listens, then starts the registration. Registration and catching up continue in the background: see {@link health}.
   */
  async open(): Promise<void> {
    const { observer, ports, registration, timeline } = this.#parts;
    if (timeline.keeper !== undefined) await timeline.keeper.load();
    this.storage.reportStart();
    await this.#listeners.open(this.#services, this.#upkeep);
    this.#upkeep.followFeatures(observer.image);
    observer.start();
    timeline.keeper?.start();
    this.#parts.series.start();
    registration.run().catch(ports.stopProcess);
    startPeriodicTasks(this.#recurring, this.#parts, this.#upkeep);
  }

  /** The conditions that must hold before clients are sent to this broker. */
  health(): readonly BrokerHealthFact[] {
    const { directories, lease, observer, registration } = this.#parts;
    return brokerHealth({
      brokerEpoch: registration.brokerEpoch,
      fenced: lease.fenced,
      isActive: this.#activation.isActive,
      observer: observer,
      offlineDirectories: directories.offline,
    });
  }

  /** Whether this broker is in the ISR of its replicas. The metadata tells that only while {@link health} is good. */
  inSync(): BrokerHealthFact {
    return replicasInSync(this.#parts.observer.image, this.#parts.config.nodeId);
  }

  /** Asks the active controller whether this node may stop. @throws RequestError */
  mayStop({ validateOnly }: { readonly validateOnly: boolean }): Promise<MayStopResponse> {
    return askController(this.#parts, ControllerService.mayStop, { nodeId: this.#parts.config.nodeId, validateOnly });
  }

  /** Returns the current state for the checkers of the simulation. */
  inspect(): BrokerInspection {
    const { client, config, coordinators, lease, observer, ports, registration, replicas } = this.#parts;
    const subscriptions = client.subscriptionCounts();
    return {
      nodeId: config.nodeId,
      brokerEpoch: registration.brokerEpoch,
      fenced: lease.fenced,
      leaseOver: lease.over(ports.clock.nowMs()),
      image: observer.image,
      outages: coordinators.outages(),
      partitions: [...replicas.partitions()].map((partition) =>
        inspectPartition(partition, subscriptions.get(partition) ?? 0),
      ),
    };
  }

  /** For the simulation and for tests: this broker's replica of a partition. */
  replica(topicId: TopicId, partition: PartitionId): Partition | undefined {
    return this.#parts.replicas.get(topicId, partition);
  }

  /**
   * Gives up an offline data directory, named by its path or id, because an operator knows that it will not come back.
   * Its replicas are then created again. Durable when resolved.
   *
   * @throws RequestError when no offline directory has this name
   */
  replaceDirectory(name: string): Promise<void> {
    return this.#upkeep.replace(name);
  }

  /**
   * With `clean`, moves leadership to other brokers first and closes the logs so that the next start needs no recovery.
   */
  close(options: { readonly clean: boolean } = { clean: true }): Promise<void> {
    return this.#shutdown.run(options);
  }

  #samples(): ReturnType<MetricsSource['samples']> {
    const { client, coordinators, observer, ports } = this.#parts;
    const { authentication, inFlight, requests } = this.#services;
    return brokerSamples({
      ...this.#parts,
      kafka: this.#listeners.kafkaCounters,
      groups: this.groups,
      transactions: this.transactions,
      storageCoordinator: this.storageCoordinator,
      outages: coordinators.outages().length,
      validation: requests.validation,
      logins: authentication.gate,
      inFlightBytes: inFlight.bytes,
      diskReads: requests.diskReads.count,
      waitingReplicas: client.waitingReplicas,
      followerLagMax: client.lagMax,
      overloaded: this.#parts.timeline.load.sample,
      metadataLag: observer.lag,
      nowMs: ports.clock.nowMs(),
    });
  }
}
