import type { Logger, MetricSample, MetricsSource, PartitionId, Ports, TopicId } from '@moldau/base';
import type { GroupCoordinator, ShareStateCoordinator, TransactionCoordinator } from '@moldau/coordinators';
import type { StorageCoordinator } from '@moldau/object-storage';
import { ControllerService, type MayStopResponse } from '@moldau/proto';
import type { Queues } from '@moldau/queues';
import type { BrokerConfig } from './config.ts';
import { askController } from './controller-link/controller-requests.ts';
import { type BrokerHealthFact, brokerHealth } from './lifecycle/broker-health.ts';
import type { OpenedBroker } from './lifecycle/broker-parts.ts';
import { startPeriodicTasks } from './lifecycle/periodic-tasks.ts';
import { replicasInSync } from './lifecycle/replicas-in-sync.ts';
import type { StorageEvents } from './lifecycle/storage-events.ts';
import { brokerDetails, brokerSamples } from './metrics/broker-metrics.ts';
import { type BrokerInspection, inspectPartition } from './metrics/inspection.ts';
import type { Partition } from './partitions/partition.ts';
import { type WiredBroker, wireBroker } from './wiring.ts';

/**
 * A running broker. `start` creates it. `wiring.ts` makes its parts, and `lifecycle/` has the logic that spans them.
 */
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
  readonly share: Queues;
  /** Receives the events of the data directories. */
  readonly storage: StorageEvents;
  readonly #parts: WiredBroker;

  constructor(ports: Ports, logger: Logger, config: BrokerConfig, opened: OpenedBroker) {
    const parts = wireBroker(ports, logger, config, opened);
    this.#parts = parts;
    this.storage = parts.storage;
    this.groups = parts.coordinators.groups;
    this.transactions = parts.coordinators.transactions;
    this.shareStates = parts.coordinators.shareStates;
    this.storageCoordinator = parts.storageCoordination.coordinator;
    this.share = parts.share;
    this.metrics = { samples: () => this.#samples(), details: () => this.#details() };
  }

  /** The `host:port` that other nodes and gRPC clients connect to. */
  get address(): string {
    return this.#parts.listeners.address;
  }

  /** `host:port` of the first listener that Kafka clients dial; empty when the broker does not listen for them. */
  get kafkaAddress(): string {
    return this.#parts.listeners.kafkaAddress;
  }

  /**
   * Listens, then starts the registration. Registration and catching up continue in the background: see {@link health}.
   */
  async open(): Promise<void> {
    const { listeners, observer, ports, recurring, registration, series, services, timeline, upkeep } = this.#parts;
    if (timeline.sync !== undefined) await timeline.sync.load();
    this.storage.reportStart();
    await listeners.open(services, upkeep);
    upkeep.followFeatures(observer.image);
    observer.start();
    timeline.sync?.start();
    series.start();
    registration.run().catch(ports.stopProcess);
    startPeriodicTasks(recurring, this.#parts, upkeep);
  }

  /** The conditions that must hold before clients are sent to this broker. */
  health(): readonly BrokerHealthFact[] {
    const { directories, disks, lease, observer, registration } = this.#parts;
    return brokerHealth({
      brokerEpoch: registration.brokerEpoch,
      fenced: lease.fenced,
      isActive: this.#parts.activation.isActive,
      observer: observer,
      link: this.#parts.link,
      offlineDirectories: directories.offline,
      onlineDirectories: directories.online.map(({ path }) => ({ path, stalledMs: disks.unansweredMs(path) })),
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
   * Gives up a data directory that is offline or hangs, named by its path or id, because an operator knows that it will
   * not come back. Its replicas are then created again. Durable when resolved.
   *
   * @throws RequestError when no such directory has this name
   */
  replaceDirectory(name: string): Promise<void> {
    return this.#parts.upkeep.replace(name);
  }

  /**
   * With `clean`, moves leadership to other brokers first and closes the logs so that the next start needs no recovery.
   */
  close(options: { readonly clean: boolean } = { clean: true }): Promise<void> {
    return this.#parts.shutdown.run(options);
  }

  /** Whether a clean {@link close} has ended with acknowledged records that the next leader of their partition lacks. */
  get hasLostRecords(): boolean {
    return this.#parts.shutdown.hasLostRecords;
  }

  #samples(): ReturnType<MetricsSource['samples']> {
    const { client, coordinators, observer, ports } = this.#parts;
    const { authentication, inFlight, produceDurations, requests } = this.#parts.services;
    return brokerSamples({
      ...this.#parts,
      kafka: this.#parts.listeners.kafkaCounters,
      groups: this.groups,
      transactions: this.transactions,
      storageCoordinator: this.storageCoordinator,
      outages: coordinators.outages().length,
      validation: requests.validation,
      logins: authentication.gate,
      produceDurations,
      inFlightBytes: inFlight.bytes,
      diskReads: requests.diskReads.count,
      waitingReplicas: client.waitingReplicas,
      followerLagMax: client.lagMax,
      overloaded: this.#parts.timeline.load.sample,
      metadataLag: observer.lag,
      nowMs: ports.clock.nowMs(),
    });
  }

  async #details(): Promise<Iterable<MetricSample>> {
    const { lag, problems, replicas, share, series } = this.#parts;
    const [found, measured] = await Promise.all([problems.samples(), lag.measure(this.groups.progress())]);
    const queues = share.gauges(series.queues);
    return brokerDetails(found, queues, measured, [...replicas.led()]);
  }
}
