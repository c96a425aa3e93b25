/**
 * Creates the parts of a broker and connects them. Each function names the parts that it gets and those that it makes.
 *
 * Some parts call one another in circles. A function reaches a part that is made after it through `later()`, and only
 * in callbacks: `later()` throws until all parts exist.
 */

import type { BrokerEpoch, Logger, NodeId, Ports } from '@moldau/base';
import { Coordinators, outageProblem, type StorageMetadata } from '@moldau/coordinators';
import { Keys } from '@moldau/keys';
import { brokerDynamicConfig, demotionScope, domainsIn, zonesIn } from '@moldau/metadata';
import {
  BrokerProblems,
  BrokerReports,
  BrokerSeries,
  BrokerTimeline,
  CountsByName,
  GroupLag,
  ReportRates,
} from '@moldau/monitoring';
import { StorageCoordination, Tiering } from '@moldau/object-storage';
import { ControllerService } from '@moldau/proto';
import { Queues } from '@moldau/queues';
import { AuditLog } from './access/audit/audit-log.ts';
import { createAuthentication } from './access/authentication/authentication.ts';
import { Authorizer } from './access/authorization/authorizer.ts';
import { UserCopyRights } from './access/authorization/user-copy-rights.ts';
import { ClientQuotaManager } from './access/quotas/client-quota-manager.ts';
import type { BrokerConfig } from './config.ts';
import { askController, changeMetadata } from './controller-link/controller-requests.ts';
import { IsrProposer } from './controller-link/isr-proposer.ts';
import { MetadataObserver } from './controller-link/metadata-observer.ts';
import { Registration } from './controller-link/registration.ts';
import { ReplicaReports } from './controller-link/replica-reports.ts';
import { SpaceReporter } from './controller-link/space-reporter.ts';
import { Activation } from './lifecycle/activation.ts';
import { applyMetadata } from './lifecycle/apply-metadata.ts';
import type { BrokerParts, OpenedBroker } from './lifecycle/broker-parts.ts';
import { DirectoryUpkeep } from './lifecycle/directory-upkeep.ts';
import { fullBudgetProblems } from './lifecycle/full-budgets.ts';
import { fullStoreProblems } from './lifecycle/full-store.ts';
import { Listeners } from './lifecycle/listeners.ts';
import { outOfTouchProblems, unservedProblems } from './lifecycle/out-of-touch.ts';
import { QuorumRecovery } from './lifecycle/quorum-recovery.ts';
import { Recurring } from './lifecycle/recurring.ts';
import { registrationFacts } from './lifecycle/registration-facts.ts';
import { Shutdown } from './lifecycle/shutdown.ts';
import { StorageEvents } from './lifecycle/storage-events.ts';
import { BrokerCounters } from './partitions/counters.ts';
import { Cordons } from './partitions/disk-moves/cordons.ts';
import { DiskMoves } from './partitions/disk-moves/disk-moves.ts';
import { BUCKET_READS_MAX, DirectoryReads, DiskReads } from './partitions/disk-reads.ts';
import { DoubtedPositions } from './partitions/doubted-positions.ts';
import { FollowerPaces } from './partitions/follower-paces.ts';
import { Lease } from './partitions/lease.ts';
import type { Partition } from './partitions/partition.ts';
import type { PartitionContext } from './partitions/partition-context.ts';
import { PeerSilence } from './partitions/peer-silence.ts';
import { ReplicaManager } from './partitions/replica-manager.ts';
import { ReplicationClient } from './partitions/replication/replication-client.ts';
import { ReplicationQuotas } from './partitions/replication/replication-quotas.ts';
import { ReplicationServer } from './partitions/replication/replication-server.ts';
import { StrayReplicas } from './partitions/strays/stray-replicas.ts';
import { CutDriver } from './requests/cuts/cut-driver.ts';
import { Departures } from './requests/departures.ts';
import { Durations } from './requests/durations.ts';
import { ClientGroups } from './requests/groups/client-groups.ts';
import { queuesView } from './requests/groups/queues-view.ts';
import { keysView } from './requests/keys-view.ts';
import { checkCurrent } from './requests/leadership.ts';
import { InFlightBytes } from './requests/limits/in-flight-bytes.ts';
import { BatchPreparation } from './requests/produce/batch-preparation.ts';
import { SchemaValidation } from './requests/produce/schema-validation.ts';
import type { RequestContext } from './requests/request-context.ts';
import type { Services } from './requests/services.ts';
import { ClientTransactions } from './requests/transactions/client-transactions.ts';
import { ProducerIds } from './requests/transactions/producer-ids.ts';
import { TransactionStarts } from './requests/transactions/transaction-starts.ts';
import { Witness } from './sick-parts/witness.ts';
import { Turn } from './turn.ts';

/** All parts of a broker. */
export interface WiredBroker extends BrokerParts, Pick<Services, 'authorizer' | 'producerIds'> {
  readonly turn: Turn;
  readonly diskReads: DirectoryReads;
  readonly recurring: Recurring;
  readonly services: Services;
  readonly activation: Activation;
  readonly upkeep: DirectoryUpkeep;
  readonly listeners: Listeners;
  readonly shutdown: Shutdown;
  readonly storage: StorageEvents;
}

type Parts<Names extends keyof WiredBroker> = Pick<WiredBroker, Names>;
type Later<Names extends keyof WiredBroker> = () => Parts<Names>;

/** What nearly every part needs: the resources that `start` has opened, and the parts that depend on no other. */
type Basics = OpenedBroker &
  Parts<
    | 'ports'
    | 'logger'
    | 'config'
    | 'lease'
    | 'peerSilence'
    | 'counters'
    | 'diskReads'
    | 'turn'
    | 'departures'
    | 'recurring'
  >;

/** Creates all parts. None of them runs yet. */
export function wireBroker(ports: Ports, logger: Logger, config: BrokerConfig, opened: OpenedBroker): WiredBroker {
  const later = (): WiredBroker => wired;
  const basics = createBasics(ports, logger, config, opened);
  const security = wireSecurity(basics, later);
  const observer = wireObserver(basics, later);
  opened.link.requireHistoryOf(() => observer.image);
  const recovery = new QuorumRecovery(opened.recoveryNotes, later);
  const events = wireTimeline(basics, { observer }, later);
  const control = wireControllerLink(basics, { observer, ...events }, later);
  const core = { observer, recovery, ...security, ...events, ...control };
  const coordination = wireCoordinators(basics, core, later);
  const context = wirePartitionContext(basics, core, later);
  const diskMoves = wireDiskMoves(basics, later);
  const tiering = wireTiering(basics, { ...core, ...coordination }, later);
  const data = { ...coordination, ...context, ...diskMoves, tiering, strays: wireStrays(basics, later) };
  const replicas = wireReplicas(basics, { ...core, ...data }, later);
  const replication = wireReplication(basics, { ...core, ...data, replicas });
  const clients = wireRequests(basics, { ...core, ...data, replicas }, later);
  const monitoring = wireMonitoring(basics, { ...core, ...data, ...clients, replicas });
  const services = wireServices(basics, { ...core, ...data, ...clients });
  const parts = { ...basics, ...core, ...data, ...replication, ...clients, ...monitoring, replicas, services };
  const wired: WiredBroker = { ...parts, ...wireLifecycle(parts, basics.recurring) };
  return wired;
}

function createBasics(ports: Ports, logger: Logger, config: BrokerConfig, opened: OpenedBroker): Basics {
  return {
    ...opened,
    ports,
    logger,
    config,
    lease: new Lease(),
    peerSilence: new PeerSilence(),
    counters: new BrokerCounters(),
    diskReads: new DirectoryReads(),
    turn: new Turn(ports.timers, ports.stopProcess),
    departures: new Departures(ports),
    recurring: new Recurring(ports),
  };
}

function wireSecurity(
  { ports, logger, config }: Basics,
  later: Later<'observer' | 'activation'>,
): Parts<'audit' | 'authentication' | 'authorizer'> {
  const image = () => later().observer.image;
  const metadataState = () => later().activation.metadataState();
  const audit = new AuditLog(ports.clock, ports.auditLogger ?? logger);
  const isCurrent = () => metadataState() !== 'behind';
  return {
    audit,
    authentication: createAuthentication(ports, config.authentication, { audit, image, isCurrent }),
    authorizer: new Authorizer(config.authorizer, { audit, image, metadataState }),
  };
}

/** The observer follows the metadata log, and hands each change to all parts. */
function wireObserver(
  { ports, logger, config, link, store, storeWaits, clusterId, image }: Basics,
  later: () => WiredBroker,
): MetadataObserver {
  return new MetadataObserver(storeWaits.losingAtStop(ports), logger, link, store, {
    nodeId: config.nodeId,
    clusterId,
    image,
    patienceMs: () => later().timeline.load.patienceMs,
    applied: (next, delta) => applyMetadata(later(), later(), next, delta),
    beforeRecovered: (next) => {
      later().activation.voided();
      return later().recovery.prepare(next);
    },
  });
}

/** The timeline is made before the rest of monitoring, because other parts record their events in it. */
function wireTimeline(
  { ports, logger, config, link, lease, keyValues, storeWaits }: Basics,
  { observer }: Parts<'observer'>,
  later: Later<'coordinators' | 'recovery' | 'replicas' | 'share'>,
): Parts<'workReports' | 'timeline'> {
  const { nodeId, keepsTimeline = false } = config;
  const image = () => observer.image;
  const isInTouch = () => lease.isInTouch(ports.clock.nowMs());
  const workReports = new BrokerReports(ports, { nodeId, image, isInTouch, catchesUp: keepsTimeline });
  const timeline: BrokerTimeline = new BrokerTimeline(ports, logger, {
    nodeId,
    link,
    image,
    ownProblems: () => {
      const { coordinators, share } = later();
      const outages = coordinators.outages().map((outage) => outageProblem(nodeId, outage));
      return [
        ...outOfTouchProblems({ config, observer }),
        ...(isInTouch() ? [] : unservedProblems(nodeId, later().replicas.partitions())),
        ...fullStoreProblems({ config, storeWaits }),
        ...outages,
        ...share.problems(),
        ...later().recovery.problems,
        ...timeline.load.problems,
      ];
    },
    store: keepsTimeline ? keyValues : undefined,
  });
  return { workReports, timeline };
}

/** The parts that send requests to the active controller. */
function wireControllerLink(
  basics: Basics,
  { observer, timeline }: Parts<'observer' | 'timeline'>,
  later: Later<'activation' | 'listeners' | 'cordons' | 'coordinators'>,
): Parts<'registration' | 'reports' | 'proposer' | 'producerIds' | 'witness'> {
  const { ports, logger, config, link, lease, clusterId, turn, counters } = basics;
  const { nodeId } = config;
  const { clock, timers } = ports;
  const patienceMs = () => timeline.load.patienceMs;
  const brokerEpoch = (): BrokerEpoch | undefined => registration.brokerEpoch;
  const witness = new Witness(ports, {
    nodeId,
    disks: basics.disks,
    onlineDirectories: () => basics.directories.online,
    metadata: observer,
    lacksController: () => lease.lacksController(clock.nowMs()),
    isRenewalLate: () => lease.isRenewalLate(clock.nowMs()),
    patienceMs,
    changed: () => registration.statusChanged(),
  });
  const space = new SpaceReporter(basics.directories, (directory) => later().cordons.isCordoned(directory));
  const registration: Registration = new Registration(ports, logger, link, lease, {
    clusterId,
    brokerId: nodeId,
    facts: () => registrationFacts(basics, later().listeners),
    // Not ready before all offline replicas are reported: the controller could elect them otherwise.
    status: () => ({
      appliedOffset: observer.image.offset,
      ready: later().activation.isActive && reports.isIdle,
      patienceMs: patienceMs(),
      stalls: witness.stalls,
      heapBytes: config.heapBytes ?? 0,
      internalFactors: later().coordinators.internalFactors,
      ...space.next(),
    }),
    events: {
      registered: () => later().activation.registered(),
      voided: () => later().activation.voided(),
      committed: (offset) => observer.compare(offset),
      told: (response) => {
        witness.told(response);
        space.told(response);
      },
    },
  });
  const reports: ReplicaReports = new ReplicaReports(ports, logger, link, nodeId, brokerEpoch, (reported) =>
    later().activation.faultsReported(reported),
  );
  const proposer = new IsrProposer({ nodeId, clock, timers, logger, link, turn, brokerEpoch, counters, patienceMs });
  const producerIds = new ProducerIds(link, nodeId, brokerEpoch, () => observer.image);
  return { registration, reports, proposer, producerIds, witness };
}

function wireCoordinators(
  { ports, logger, config, link, directories }: Basics,
  { observer, timeline, authorizer, producerIds }: Parts<'observer' | 'timeline' | 'authorizer' | 'producerIds'>,
  later: Later<'share'>,
): Parts<'coordinators' | 'storageCoordination'> {
  const controllers = { observer, link };
  const metadata: StorageMetadata = {
    image: () => observer.image,
    createTopics: (request, timeoutMs) =>
      changeMetadata(controllers, ControllerService.createTopics, request, timeoutMs),
    askController: (method, request) => askController(controllers, method, request),
    awaitOffset: (offset, timeoutMs) => observer.awaitOffset(offset, timeoutMs),
  };
  const hasAuthorizer = authorizer.isEnabled;
  const coordinators = new Coordinators(ports, logger, config, {
    metadata,
    events: timeline.events,
    hasAuthorizer,
    newProducerId: () => producerIds.take(),
    releaseQueue: (groupId) => later().share.release(groupId),
  });
  const storageCoordination = new StorageCoordination({ ...ports, logger }, coordinators, {
    nodeId: config.nodeId,
    metadata,
    hasAuthorizer,
    storage: config.objectStorage,
    directories: () => directories.online,
  });
  return { coordinators, storageCoordination };
}

/** What all partitions share. */
function wirePartitionContext(
  { ports, logger, config: { nodeId }, turn, lease, peerSilence, counters }: Basics,
  {
    observer,
    timeline,
    proposer,
    reports,
    witness,
  }: Parts<'observer' | 'timeline' | 'proposer' | 'reports' | 'witness'>,
  later: Later<'client' | 'replicas' | 'keys'>,
): Parts<'quotas' | 'partitions'> {
  const dynamicConfig = () => brokerDynamicConfig(observer.image, nodeId);
  const quotas = new ReplicationQuotas(ports, dynamicConfig);
  const partitions: PartitionContext = {
    nodeId,
    clock: ports.clock,
    turn,
    lease,
    doubtedPositions: new DoubtedPositions(ports.clock, lease, () => observer.image.offset),
    peerSilence,
    counters,
    events: timeline.events,
    broker: (id) => {
      const broker = observer.image.brokers.get(id);
      return broker && { epoch: broker.brokerEpoch, fenced: broker.fenced, shuttingDown: broker.shuttingDown };
    },
    zoneOf: (id) => zonesIn(observer.image)(id),
    domainOf: (id) => domainsIn(observer.image)(id),
    mirrorPoints: () => observer.image.mirrorPoints,
    demotionOf: (id) => {
      const scope = demotionScope(observer.image, id);
      // Without the removal of slow followers, nothing else would take the replicas on a sick disk out of their ISRs.
      return scope === 'leading' && dynamicConfig().replicaSlowTimeMsMax === 0 ? 'all' : scope;
    },
    missesDemotion: () => observer.image.offset < lease.demotedOffset,
    isDiskStuck: (folder) => witness.isDiskStuck(folder),
    isStalling: (id) => witness.isStalling(id),
    lagMsMax: () => dynamicConfig().replicaLagTimeMsMax,
    paces: new FollowerPaces(() => {
      const { replicaSlowTimeMsMax } = dynamicConfig();
      return replicaSlowTimeMsMax === 0 ? 0 : replicaSlowTimeMsMax + timeline.load.patienceMs;
    }),
    restless: new Set(),
    foundSlow: ({ brokerId, cause }) => {
      logger.warn('follower is slow and leaves the ISR', { followerId: brokerId, cause });
      witness.awaited(brokerId);
      // The process that has stopped answering may also be the one that sends this broker its metadata.
      observer.followActive();
    },
    isFed: (partition) => later().client.isFed(partition),
    propose: (partition) => proposer.propose(partition),
    reportDamage: ({ topicId, partition }) => reports.add(topicId, partition, 'damaged'),
    changed: (partition) => later().replicas.changed(partition),
    expectsPushes: (partition) => later().client.expectsPushes(partition),
    indexNeedsTombstonesFrom: (partition) => later().keys.needsTombstonesFrom(partition),
  };
  return { quotas, partitions };
}

/** Moves between disks act on many parts, so they get all. */
function wireDiskMoves({ ledger }: Basics, later: () => WiredBroker): Parts<'moves' | 'cordons'> {
  return { moves: new DiskMoves(ledger.unfinished, later, () => isServing(later())), cordons: new Cordons(later) };
}

function wireTiering(
  { ports, logger, config, link, directories, counters }: Basics,
  { observer, coordinators, storageCoordination }: Parts<'observer' | 'coordinators' | 'storageCoordination'>,
  later: Later<'replicas' | 'client'>,
): Tiering<Partition> {
  const { nodeId } = config;
  const controllers = { observer, link };
  return new Tiering<Partition>(ports, logger, {
    nodeId,
    counters,
    storage: config.objectStorage,
    coordinator: storageCoordination.coordinator.client,
    transactions: coordinators.transactions,
    image: () => observer.image,
    controllers: {
      changeMetadata: (method, request) => changeMetadata(controllers, method, request),
      awaitOffset: (offset, timeoutMs) => observer.awaitOffset(offset, timeoutMs),
    },
    replica: (topicId, partition) => later().replicas.get(topicId, partition),
    directoryOf: (partition) => directories.online.find((each) => each === later().replicas.directoryOf(partition)),
    channelTo: (id) => coordinators.channels.to(id),
    bytesPerSecondMax: () => brokerDynamicConfig(observer.image, nodeId).refillBytesPerSecondMax,
    refilled: (partition) => later().client.refilled(partition),
  });
}

function wireStrays(
  { logger, config, directories, releases }: Basics,
  later: Later<'activation' | 'observer'>,
): StrayReplicas {
  const image = () => (later().activation.isActive ? later().observer.image : undefined);
  return new StrayReplicas({ nodeId: config.nodeId, logger, directories, releases, image });
}

function wireReplicas(
  { ports, logger, config, directories, releases }: Basics,
  parts: Parts<'partitions' | 'cordons' | 'coordinators' | 'tiering' | 'reports'>,
  later: Later<'client' | 'moves' | 'keys'>,
): ReplicaManager {
  const { partitions, cordons, coordinators, tiering, reports } = parts;
  return new ReplicaManager(ports, logger, config.nodeId, partitions, directories, {
    placesFor: (replica) => cordons.placesFor(replica),
    lost: (replica) => later().moves.replicaLost(replica),
    opened: (partition) => later().keys.open(partition),
    moved: (partition) => later().keys.follow(partition),
    closed: (partition) => later().keys.forget(partition),
    follows: (partition) => later().client.follow(partition),
    unfollows: (partition) => later().client.unfollow(partition),
    leads: (partition) => {
      later().client.connect(partition);
      coordinators.leads(partition);
    },
    isReleased: ({ name }) => releases.releasedMs(name) !== undefined,
    tiers: (partition) => tiering.update(partition),
    fault: (topicId, partition, fault) => reports.add(topicId, partition, fault),
  });
}

function wireReplication(
  { ports, logger, config: { nodeId }, clusterId, turn, diskReads, departures }: Basics,
  parts: Parts<'observer' | 'registration' | 'quotas' | 'partitions' | 'replicas' | 'timeline' | 'witness'>,
): Parts<'client' | 'server'> {
  const { observer, registration, quotas, partitions, replicas } = parts;
  const { clock, timers, rpc } = ports;
  const brokerAddress = (id: NodeId) => observer.image.brokers.get(id)?.grpcAddress;
  const client = new ReplicationClient(ports, logger, {
    clusterId,
    nodeId,
    turn,
    quotas,
    brokerEpoch: () => registration.brokerEpoch,
    brokerAddress,
    replicas,
    events: parts.timeline.events,
    damageCounts: partitions.reportDamage,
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
    partition: (topicId, partition) => replicas.get(topicId, partition),
    peerLost: (id) => departures.doubt(id),
    streamBroke: (id) => parts.witness.streamBroke(id),
    peerConnected: (id) => departures.endDoubt(id),
    ledPartitions: () => replicas.led(),
    brokerAddress,
    brokerEpoch: (id) => observer.image.brokers.get(id)?.brokerEpoch,
  });
  return { client, server };
}

/** The parts that serve the requests of clients. */
function wireRequests(
  { ports, logger, config, link, turn, diskReads, peerSilence, disks, directories }: Basics,
  parts: Parts<'observer' | 'timeline' | 'coordinators' | 'producerIds' | 'replicas'>,
  later: Later<'activation' | 'shutdown'>,
): Parts<'clientQuotas' | 'requests' | 'share' | 'keys'> {
  const { observer, timeline, coordinators, producerIds, replicas } = parts;
  const { clock, checksum, timers, stopProcess } = ports;
  const clientQuotas = new ClientQuotaManager(
    ports,
    () => observer.image.quotas,
    (limit) => timeline.events.clientThrottled(limit),
  );
  const requests: RequestContext = {
    nodeId: config.nodeId,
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
    queues: () => share,
    keys: () => keys,
    preparation: new BatchPreparation(ports),
    validation: new SchemaValidation(ports, config.recordValidator),
    starts: new TransactionStarts(),
    image: () => observer.image,
    isCurrent: () => later().activation.isActive,
    isStopping: () => later().shutdown.hasBegun,
    peerSilence,
    partition: (topicId, partition) => replicas.get(topicId, partition),
    transactionPartitions: coordinators.transactionPartitions,
    stopProcess,
  };
  const view = queuesView(
    requests,
    { observer, link },
    {
      compression: ports.compression,
      random: ports.random,
      channels: coordinators.channels,
      states: coordinators.shareStateClient,
      groupCoordinator: (id) => coordinators.groups.find(id),
      transactionCoordinator: (id) => coordinators.transactions.find(id),
      newProducerId: () => producerIds.take(),
    },
  );
  const share = new Queues(view, coordinators.shareStates, coordinators.shareSettings);
  const storage = { disk: disks.disk, random: ports.random, directories: () => directories.online };
  const keys = new Keys(keysView(requests, storage), config.keyRunRecordsMax);
  return { clientQuotas, requests, share, keys };
}

function wireMonitoring(
  { link, ports, logger, config, directories, disks }: Basics,
  parts: Parts<
    | 'timeline'
    | 'workReports'
    | 'coordinators'
    | 'storageCoordination'
    | 'tiering'
    | 'replicas'
    | 'requests'
    | 'share'
    | 'witness'
    | 'strays'
  >,
): Parts<'lag' | 'series' | 'problems'> {
  const { timeline, workReports, coordinators, storageCoordination, tiering, replicas, requests, share } = parts;
  const { groups, transactions, shareStates } = coordinators;
  const { nodeId, image, isCurrent } = requests;
  const view = { nodeId, image, replicas, directories, checkCurrent: () => checkCurrent(isCurrent) };
  const lag = new GroupLag(ports, nodeId, image, config.heapBytes);
  const series = new BrokerSeries(ports, logger, {
    ...view,
    isCurrent,
    stepMs: config.seriesStepMs,
    produced: requests.produced,
    done: share.done,
    lag: () => lag.measure(groups.progress()),
    queues: () => share.describe('sample'),
    queueShards: () => [...shareStates.shards].filter(({ fault }) => fault === undefined).length,
  });
  const reportRates = new ReportRates();
  series.addSource(() => reportRates.step(workReports.running));
  const broker = {
    ...view,
    isCurrent,
    link,
    groups,
    transactions,
    storageCoordinator: storageCoordination.coordinator,
    tiering,
    strays: parts.strays,
    budgets: { problems: () => fullBudgetProblems(view.nodeId, parts.coordinators.budgets) },
    disks,
    witness: parts.witness,
  };
  return { lag, series, problems: new BrokerProblems({ ports, broker, series, timeline, workReports }) };
}

/** What the handlers of both APIs use. */
function wireServices(
  { ports, config, link, departures }: Basics,
  parts: Parts<
    | 'requests'
    | 'authentication'
    | 'authorizer'
    | 'audit'
    | 'clientQuotas'
    | 'observer'
    | 'producerIds'
    | 'coordinators'
    | 'storageCoordination'
  >,
): Services {
  const { requests, authentication, authorizer, audit, clientQuotas, observer, producerIds, coordinators } = parts;
  return {
    requests,
    authentication,
    authorizer,
    hasTokenTeams: [config, ...(config.kafka?.listeners ?? [])].some(({ sasl }) => sasl?.hasTokenTeams),
    userCopyRights: new UserCopyRights(authorizer, config.userCopies, config.authorizer?.superUsers),
    crypto: ports.crypto,
    audit,
    inFlight: new InFlightBytes(),
    produceDurations: new Durations(),
    quotas: clientQuotas,
    observer,
    link,
    channels: coordinators.channels,
    storageClient: parts.storageCoordination.coordinator.client,
    cuts: new CutDriver({ requests, observer, link, random: ports.random, channels: coordinators.channels }),
    departures,
    producerIds,
    groups: (caller) => new ClientGroups(coordinators.groups, authorizer.admit(caller)),
    transactions: (caller) =>
      new ClientTransactions(coordinators.transactions, authorizer.admit(caller), observer.image),
  };
}

function wireLifecycle(
  parts: BrokerParts,
  recurring: Recurring,
): Parts<'activation' | 'upkeep' | 'listeners' | 'shutdown' | 'storage'> {
  const activation = new Activation(parts);
  const upkeep: DirectoryUpkeep = new DirectoryUpkeep(parts, () => isServing({ activation, shutdown }));
  const listeners = new Listeners(parts);
  const shutdown: Shutdown = new Shutdown(parts, { activation, upkeep, listeners, recurring });
  return { activation, upkeep, listeners, shutdown, storage: new StorageEvents(parts) };
}

function isServing({ activation, shutdown }: Parts<'activation' | 'shutdown'>): boolean {
  return activation.isActive && !shutdown.hasBegun;
}
