import type { KeyValueStore, Logger, Ports } from '@moldau/base';
import type { Coordinators } from '@moldau/coordinators';
import type { Keys } from '@moldau/keys';
import type { SpaceWaits } from '@moldau/log';
import type { ClusterImage, MetadataStore } from '@moldau/metadata';
import type { BrokerProblems, BrokerReports, BrokerSeries, BrokerTimeline, GroupLag } from '@moldau/monitoring';
import type { StorageCoordination, Tiering } from '@moldau/object-storage';
import type { RecoveryNotes } from '@moldau/proto';
import type { Queues } from '@moldau/queues';
import type { AuditLog } from '../access/audit/audit-log.ts';
import type { Authentication } from '../access/authentication/authentication.ts';
import type { ClientQuotaManager } from '../access/quotas/client-quota-manager.ts';
import type { BrokerConfig } from '../config.ts';
import type { ControllerLink } from '../controller-link/controller-link.ts';
import type { IsrProposer } from '../controller-link/isr-proposer.ts';
import type { MetadataObserver } from '../controller-link/metadata-observer.ts';
import type { Registration } from '../controller-link/registration.ts';
import type { ReplicaReports } from '../controller-link/replica-reports.ts';
import type { BrokerCounters } from '../partitions/counters.ts';
import type { DataDirectories } from '../partitions/directories/data-directories.ts';
import type { MoveLedger } from '../partitions/directories/move-ledger.ts';
import type { Cordons } from '../partitions/disk-moves/cordons.ts';
import type { DiskMoves } from '../partitions/disk-moves/disk-moves.ts';
import type { Lease } from '../partitions/lease.ts';
import type { Partition } from '../partitions/partition.ts';
import type { PartitionContext } from '../partitions/partition-context.ts';
import type { PeerSilence } from '../partitions/peer-silence.ts';
import type { ReplicaManager } from '../partitions/replica-manager.ts';
import type { ReplicationClient } from '../partitions/replication/replication-client.ts';
import type { ReplicationQuotas } from '../partitions/replication/replication-quotas.ts';
import type { ReplicationServer } from '../partitions/replication/replication-server.ts';
import type { ReleaseLedger } from '../partitions/strays/release-ledger.ts';
import type { StrayReplicas } from '../partitions/strays/stray-replicas.ts';
import type { Departures } from '../requests/departures.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { DiskWatch } from '../sick-parts/disk-watch.ts';
import type { Witness } from '../sick-parts/witness.ts';
import type { QuorumRecovery } from './quorum-recovery.ts';

/** The resources that `start` opens for the broker. */
export interface OpenedBroker {
  readonly clusterId: string;
  readonly image: ClusterImage;
  readonly store: MetadataStore;
  /** Holds the metadata, the roster of the directories and the timeline. */
  readonly keyValues: KeyValueStore;
  readonly storeWaits: SpaceWaits;
  readonly directories: DataDirectories;
  readonly disks: DiskWatch;
  readonly ledger: MoveLedger;
  readonly releases: ReleaseLedger;
  readonly recoveryNotes: RecoveryNotes;
  readonly link: ControllerLink;
}

/** The parts of a broker that its lifecycle acts on. `wiring.ts` makes them. */
export interface BrokerParts extends OpenedBroker {
  readonly ports: Ports;
  readonly logger: Logger;
  readonly config: BrokerConfig;
  readonly lease: Lease;
  readonly peerSilence: PeerSilence;
  readonly counters: BrokerCounters;
  readonly observer: MetadataObserver;
  readonly registration: Registration;
  readonly recovery: QuorumRecovery;
  readonly reports: ReplicaReports;
  readonly proposer: IsrProposer;
  readonly witness: Witness;
  readonly departures: Departures;
  readonly partitions: PartitionContext;
  readonly replicas: ReplicaManager;
  readonly strays: StrayReplicas;
  readonly moves: DiskMoves;
  readonly cordons: Cordons;
  readonly storageCoordination: StorageCoordination;
  readonly tiering: Tiering<Partition>;
  /** The follower's side of replication. */
  readonly client: ReplicationClient;
  /** The leader's side of replication. */
  readonly server: ReplicationServer;
  readonly quotas: ReplicationQuotas;
  readonly clientQuotas: ClientQuotaManager;
  readonly coordinators: Coordinators;
  readonly requests: RequestContext;
  readonly share: Queues;
  readonly keys: Keys;
  /** What connectors, applications and mirrors report. */
  readonly workReports: BrokerReports;
  readonly audit: AuditLog;
  readonly authentication: Authentication;
  readonly lag: GroupLag;
  readonly series: BrokerSeries;
  readonly problems: BrokerProblems;
  readonly timeline: BrokerTimeline;
}
