// Generated from proto/ by `npm run gen`. Not edited by hand.
import { lengthDelimitedEnd, type MessageCodec, messageCodec, readNested, writeNested } from '../codec.ts';
import { int64Read, int64Write } from '../int64.ts';
import { type EnumCodec, enumCodec } from '../enum-codec.ts';

const NO_BYTES = new Uint8Array(0);

/** Result of recovery for a data directory. */
export type DirectoryVerdict = 'unspecified' | 'clean' | 'crashed-intact' | 'damaged' | 'new' | 'drained';
export const directoryVerdictCodec: EnumCodec<DirectoryVerdict> = enumCodec([[0, 'unspecified'], [1, 'clean'], [2, 'crashed-intact'], [3, 'damaged'], [4, 'new'], [5, 'drained']]);

export type SickPart = 'unspecified' | 'disk' | 'contact' | 'metadata' | 'link';
export const sickPartCodec: EnumCodec<SickPart> = enumCodec([[0, 'unspecified'], [1, 'disk'], [2, 'contact'], [3, 'metadata'], [4, 'link']]);

export type ConfigResourceType = 'unspecified' | 'topic' | 'broker' | 'cluster' | 'founding' | 'group';
export const configResourceTypeCodec: EnumCodec<ConfigResourceType> = enumCodec([[0, 'unspecified'], [1, 'topic'], [2, 'broker'], [3, 'cluster'], [4, 'founding'], [5, 'group']]);

export type AclResourceType = 'unspecified' | 'any' | 'topic' | 'group' | 'cluster' | 'transactional-id' | 'delegation-token' | 'user';
export const aclResourceTypeCodec: EnumCodec<AclResourceType> = enumCodec([[0, 'unspecified'], [1, 'any'], [2, 'topic'], [3, 'group'], [4, 'cluster'], [5, 'transactional-id'], [6, 'delegation-token'], [7, 'user']]);

export type AclPatternType = 'unspecified' | 'any' | 'match' | 'literal' | 'prefixed';
export const aclPatternTypeCodec: EnumCodec<AclPatternType> = enumCodec([[0, 'unspecified'], [1, 'any'], [2, 'match'], [3, 'literal'], [4, 'prefixed']]);

export type AclOperation = 'unspecified' | 'any' | 'all' | 'read' | 'write' | 'create' | 'delete' | 'alter' | 'describe' | 'cluster-action' | 'describe-configs' | 'alter-configs' | 'idempotent-write' | 'create-tokens' | 'describe-tokens' | 'two-phase-commit';
export const aclOperationCodec: EnumCodec<AclOperation> = enumCodec([[0, 'unspecified'], [1, 'any'], [2, 'all'], [3, 'read'], [4, 'write'], [5, 'create'], [6, 'delete'], [7, 'alter'], [8, 'describe'], [9, 'cluster-action'], [10, 'describe-configs'], [11, 'alter-configs'], [12, 'idempotent-write'], [13, 'create-tokens'], [14, 'describe-tokens'], [15, 'two-phase-commit']]);

export type AclPermission = 'unspecified' | 'any' | 'deny' | 'allow';
export const aclPermissionCodec: EnumCodec<AclPermission> = enumCodec([[0, 'unspecified'], [1, 'any'], [2, 'deny'], [3, 'allow']]);

export type ScramMechanism = 'unspecified' | 'sha-256' | 'sha-512';
export const scramMechanismCodec: EnumCodec<ScramMechanism> = enumCodec([[0, 'unspecified'], [1, 'sha-256'], [2, 'sha-512']]);

export type MirrorItemKind = 'unspecified' | 'acls' | 'users' | 'teams' | 'quotas' | 'group-configs';
export const mirrorItemKindCodec: EnumCodec<MirrorItemKind> = enumCodec([[0, 'unspecified'], [1, 'acls'], [2, 'users'], [3, 'teams'], [4, 'quotas'], [5, 'group-configs']]);

export type MirrorPhase = 'unspecified' | 'copying' | 'handing-over' | 'opening' | 'taken-over' | 'failing-back';
export const mirrorPhaseCodec: EnumCodec<MirrorPhase> = enumCodec([[0, 'unspecified'], [1, 'copying'], [2, 'handing-over'], [3, 'opening'], [4, 'taken-over'], [5, 'failing-back']]);

export type MirrorFenceState = 'unspecified' | 'open' | 'closing' | 'closed' | 'final';
export const mirrorFenceStateCodec: EnumCodec<MirrorFenceState> = enumCodec([[0, 'unspecified'], [1, 'open'], [2, 'closing'], [3, 'closed'], [4, 'final']]);

/** One entry of the metadata log. Its records take effect together or not at all. */
export interface MetadataBatch {
  /** Format version of the batch: 1. */
  readonly version: number;
  readonly records: readonly MetadataRecord[];
  /** Wall-clock time of the controller that wrote the batch, in ms. For people only. */
  readonly timestampMs: number;
}
export const MetadataBatch: MessageCodec<MetadataBatch> = messageCodec<MetadataBatch>({
  listsPartitions: true,
  empty: () => ({ version: 0, records: [], timestampMs: 0 }),
  write(w, m) {
    if (m.version !== 0) w.uint32(8).uint32(m.version);
    for (const item of m.records) writeNested(w, 18, MetadataRecord, item);
    if (m.timestampMs !== 0) int64Write(w.uint32(24), m.timestampMs);
  },
  read(r, end) {
    let version: number = 0;
    const records: MetadataRecord[] = [];
    let timestampMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          version = r.uint32();
          break;
        case 18:
          records.push(readNested(r, MetadataRecord));
          break;
        case 24:
          timestampMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { version, records, timestampMs };
  },
});

export interface MetadataRecord {
  readonly record:
    | { readonly kind: 'cluster'; readonly value: ClusterRecord }
    | { readonly kind: 'featureLevel'; readonly value: FeatureLevelRecord }
    | { readonly kind: 'registerBroker'; readonly value: RegisterBrokerRecord }
    | { readonly kind: 'unregisterBroker'; readonly value: UnregisterBrokerRecord }
    | { readonly kind: 'brokerState'; readonly value: BrokerStateRecord }
    | { readonly kind: 'topic'; readonly value: TopicRecord }
    | { readonly kind: 'removeTopic'; readonly value: RemoveTopicRecord }
    | { readonly kind: 'partition'; readonly value: PartitionRecord }
    | { readonly kind: 'partitionChange'; readonly value: PartitionChangeRecord }
    | { readonly kind: 'config'; readonly value: ConfigRecord }
    | { readonly kind: 'producerIds'; readonly value: ProducerIdsRecord }
    | { readonly kind: 'clientQuota'; readonly value: ClientQuotaRecord }
    | { readonly kind: 'scramCredential'; readonly value: ScramCredentialRecord }
    | { readonly kind: 'removeScramCredential'; readonly value: RemoveScramCredentialRecord }
    | { readonly kind: 'acl'; readonly value: Acl }
    | { readonly kind: 'removeAcl'; readonly value: Acl }
    | { readonly kind: 'delegationToken'; readonly value: DelegationTokenRecord }
    | { readonly kind: 'removeDelegationToken'; readonly value: RemoveDelegationTokenRecord }
    | { readonly kind: 'stopReservation'; readonly value: StopReservationRecord }
    | { readonly kind: 'removeStopReservation'; readonly value: RemoveStopReservationRecord }
    | { readonly kind: 'store'; readonly value: StoreRecord }
    | { readonly kind: 'tier'; readonly value: TierRecord }
    | { readonly kind: 'membership'; readonly value: Membership }
    | { readonly kind: 'removeMembership'; readonly value: Membership }
    | { readonly kind: 'voterSeat'; readonly value: VoterSeatRecord }
    | { readonly kind: 'mirror'; readonly value: MirrorRecord }
    | { readonly kind: 'queue'; readonly value: QueueRecord }
    | { readonly kind: 'declaredList'; readonly value: DeclaredListRecord }
    | { readonly kind: 'mirrorPoint'; readonly value: MirrorPointRecord }
    | undefined;
}
export const MetadataRecord: MessageCodec<MetadataRecord> = messageCodec<MetadataRecord>({
  empty: () => ({ record: undefined }),
  write(w, m) {
    switch (m.record?.kind) {
      case 'cluster':
        writeNested(w, 10, ClusterRecord, m.record.value);
        break;
      case 'featureLevel':
        writeNested(w, 18, FeatureLevelRecord, m.record.value);
        break;
      case 'registerBroker':
        writeNested(w, 26, RegisterBrokerRecord, m.record.value);
        break;
      case 'unregisterBroker':
        writeNested(w, 34, UnregisterBrokerRecord, m.record.value);
        break;
      case 'brokerState':
        writeNested(w, 42, BrokerStateRecord, m.record.value);
        break;
      case 'topic':
        writeNested(w, 50, TopicRecord, m.record.value);
        break;
      case 'removeTopic':
        writeNested(w, 58, RemoveTopicRecord, m.record.value);
        break;
      case 'partition':
        writeNested(w, 66, PartitionRecord, m.record.value);
        break;
      case 'partitionChange':
        writeNested(w, 74, PartitionChangeRecord, m.record.value);
        break;
      case 'config':
        writeNested(w, 82, ConfigRecord, m.record.value);
        break;
      case 'producerIds':
        writeNested(w, 90, ProducerIdsRecord, m.record.value);
        break;
      case 'clientQuota':
        writeNested(w, 98, ClientQuotaRecord, m.record.value);
        break;
      case 'scramCredential':
        writeNested(w, 106, ScramCredentialRecord, m.record.value);
        break;
      case 'removeScramCredential':
        writeNested(w, 114, RemoveScramCredentialRecord, m.record.value);
        break;
      case 'acl':
        writeNested(w, 122, Acl, m.record.value);
        break;
      case 'removeAcl':
        writeNested(w, 130, Acl, m.record.value);
        break;
      case 'delegationToken':
        writeNested(w, 138, DelegationTokenRecord, m.record.value);
        break;
      case 'removeDelegationToken':
        writeNested(w, 146, RemoveDelegationTokenRecord, m.record.value);
        break;
      case 'stopReservation':
        writeNested(w, 154, StopReservationRecord, m.record.value);
        break;
      case 'removeStopReservation':
        writeNested(w, 162, RemoveStopReservationRecord, m.record.value);
        break;
      case 'store':
        writeNested(w, 170, StoreRecord, m.record.value);
        break;
      case 'tier':
        writeNested(w, 178, TierRecord, m.record.value);
        break;
      case 'membership':
        writeNested(w, 186, Membership, m.record.value);
        break;
      case 'removeMembership':
        writeNested(w, 194, Membership, m.record.value);
        break;
      case 'voterSeat':
        writeNested(w, 202, VoterSeatRecord, m.record.value);
        break;
      case 'mirror':
        writeNested(w, 210, MirrorRecord, m.record.value);
        break;
      case 'queue':
        writeNested(w, 218, QueueRecord, m.record.value);
        break;
      case 'declaredList':
        writeNested(w, 226, DeclaredListRecord, m.record.value);
        break;
      case 'mirrorPoint':
        writeNested(w, 234, MirrorPointRecord, m.record.value);
        break;
    }
  },
  read(r, end) {
    let record: MetadataRecord['record'];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          record = { kind: 'cluster', value: readNested(r, ClusterRecord) };
          break;
        case 18:
          record = { kind: 'featureLevel', value: readNested(r, FeatureLevelRecord) };
          break;
        case 26:
          record = { kind: 'registerBroker', value: readNested(r, RegisterBrokerRecord) };
          break;
        case 34:
          record = { kind: 'unregisterBroker', value: readNested(r, UnregisterBrokerRecord) };
          break;
        case 42:
          record = { kind: 'brokerState', value: readNested(r, BrokerStateRecord) };
          break;
        case 50:
          record = { kind: 'topic', value: readNested(r, TopicRecord) };
          break;
        case 58:
          record = { kind: 'removeTopic', value: readNested(r, RemoveTopicRecord) };
          break;
        case 66:
          record = { kind: 'partition', value: readNested(r, PartitionRecord) };
          break;
        case 74:
          record = { kind: 'partitionChange', value: readNested(r, PartitionChangeRecord) };
          break;
        case 82:
          record = { kind: 'config', value: readNested(r, ConfigRecord) };
          break;
        case 90:
          record = { kind: 'producerIds', value: readNested(r, ProducerIdsRecord) };
          break;
        case 98:
          record = { kind: 'clientQuota', value: readNested(r, ClientQuotaRecord) };
          break;
        case 106:
          record = { kind: 'scramCredential', value: readNested(r, ScramCredentialRecord) };
          break;
        case 114:
          record = { kind: 'removeScramCredential', value: readNested(r, RemoveScramCredentialRecord) };
          break;
        case 122:
          record = { kind: 'acl', value: readNested(r, Acl) };
          break;
        case 130:
          record = { kind: 'removeAcl', value: readNested(r, Acl) };
          break;
        case 138:
          record = { kind: 'delegationToken', value: readNested(r, DelegationTokenRecord) };
          break;
        case 146:
          record = { kind: 'removeDelegationToken', value: readNested(r, RemoveDelegationTokenRecord) };
          break;
        case 154:
          record = { kind: 'stopReservation', value: readNested(r, StopReservationRecord) };
          break;
        case 162:
          record = { kind: 'removeStopReservation', value: readNested(r, RemoveStopReservationRecord) };
          break;
        case 170:
          record = { kind: 'store', value: readNested(r, StoreRecord) };
          break;
        case 178:
          record = { kind: 'tier', value: readNested(r, TierRecord) };
          break;
        case 186:
          record = { kind: 'membership', value: readNested(r, Membership) };
          break;
        case 194:
          record = { kind: 'removeMembership', value: readNested(r, Membership) };
          break;
        case 202:
          record = { kind: 'voterSeat', value: readNested(r, VoterSeatRecord) };
          break;
        case 210:
          record = { kind: 'mirror', value: readNested(r, MirrorRecord) };
          break;
        case 218:
          record = { kind: 'queue', value: readNested(r, QueueRecord) };
          break;
        case 226:
          record = { kind: 'declaredList', value: readNested(r, DeclaredListRecord) };
          break;
        case 234:
          record = { kind: 'mirrorPoint', value: readNested(r, MirrorPointRecord) };
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { record };
  },
});

/** Written once, when the cluster forms. */
export interface ClusterRecord {
  readonly clusterId: string;
}
export const ClusterRecord: MessageCodec<ClusterRecord> = messageCodec<ClusterRecord>({
  empty: () => ({ clusterId: '' }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
  },
  read(r, end) {
    let clusterId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId };
  },
});

/**
 * The finalized level of a feature. The level of "metadata.version" decides which records may be written. Level 0
 * removes the feature.
 */
export interface FeatureLevelRecord {
  readonly name: string;
  readonly level: number;
}
export const FeatureLevelRecord: MessageCodec<FeatureLevelRecord> = messageCodec<FeatureLevelRecord>({
  empty: () => ({ name: '', level: 0 }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.level !== 0) w.uint32(16).uint32(m.level);
  },
  read(r, end) {
    let name: string = '';
    let level: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 16:
          level = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, level };
  },
});

/** Registers a broker, which is fenced at first. Its broker epoch is the offset of the batch with this record. */
export interface RegisterBrokerRecord {
  readonly brokerId: number;
  /** Identifies one run of the broker process. */
  readonly incarnationId: string;
  /** host:port of the gRPC listener, for clients, followers and the controller's probes. */
  readonly grpcAddress: string;
  /** host:port of the first Kafka listener; empty if there is none. */
  readonly kafkaAddress: string;
  /** Empty if unknown. */
  readonly rack: string;
  /** Replicas of a partition are placed on different hosts if possible. Empty if unknown. */
  readonly host: string;
  readonly directories: readonly LogDirectory[];
  readonly features: readonly FeatureRange[];
  /** 0 in the log, where the offset of the batch is the epoch. Set in snapshots, whose batches have no offset. */
  readonly brokerEpoch: number;
  /**
   * The directories that the broker cannot use at the moment; their replicas are neither available nor lost. The broker
   * reports these replicas before it becomes ready. A reader that does not know this field treats the directories as
   * damaged, as their verdict says.
   */
  readonly offlineDirectories: readonly OfflineDirectory[];
  /**
   * The Kafka listeners of a broker with several; kafka_address is the address of the first. Clients get the address of the
   * listener that they connected to. Empty while metadata.version is below 4.
   */
  readonly kafkaListeners: readonly KafkaListener[];
  /** Absent if the broker has no object store, and while metadata.version is below 15. */
  readonly objectStore: RegisteredStore | undefined;
  /**
   * The unit of which the broker is a shard: the id of the unit's first shard. Absent for a broker that runs alone.
   * Needs metadata.version 17.
   */
  readonly unit: number | undefined;
}
export const RegisterBrokerRecord: MessageCodec<RegisterBrokerRecord> = messageCodec<RegisterBrokerRecord>({
  empty: () => ({ brokerId: 0, incarnationId: '', grpcAddress: '', kafkaAddress: '', rack: '', host: '', directories: [], features: [], brokerEpoch: 0, offlineDirectories: [], kafkaListeners: [], objectStore: undefined, unit: undefined }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.incarnationId !== '') w.uint32(18).string(m.incarnationId);
    if (m.grpcAddress !== '') w.uint32(26).string(m.grpcAddress);
    if (m.kafkaAddress !== '') w.uint32(34).string(m.kafkaAddress);
    if (m.rack !== '') w.uint32(42).string(m.rack);
    if (m.host !== '') w.uint32(50).string(m.host);
    for (const item of m.directories) writeNested(w, 58, LogDirectory, item);
    for (const item of m.features) writeNested(w, 66, FeatureRange, item);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(72), m.brokerEpoch);
    for (const item of m.offlineDirectories) writeNested(w, 82, OfflineDirectory, item);
    for (const item of m.kafkaListeners) writeNested(w, 90, KafkaListener, item);
    if (m.objectStore !== undefined) writeNested(w, 98, RegisteredStore, m.objectStore);
    if (m.unit !== undefined) w.uint32(104).int32(m.unit);
  },
  read(r, end) {
    let brokerId: number = 0;
    let incarnationId: string = '';
    let grpcAddress: string = '';
    let kafkaAddress: string = '';
    let rack: string = '';
    let host: string = '';
    const directories: LogDirectory[] = [];
    const features: FeatureRange[] = [];
    let brokerEpoch: number = 0;
    const offlineDirectories: OfflineDirectory[] = [];
    const kafkaListeners: KafkaListener[] = [];
    let objectStore: RegisteredStore | undefined = undefined;
    let unit: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 18:
          incarnationId = r.string();
          break;
        case 26:
          grpcAddress = r.string();
          break;
        case 34:
          kafkaAddress = r.string();
          break;
        case 42:
          rack = r.string();
          break;
        case 50:
          host = r.string();
          break;
        case 58:
          directories.push(readNested(r, LogDirectory));
          break;
        case 66:
          features.push(readNested(r, FeatureRange));
          break;
        case 72:
          brokerEpoch = int64Read(r);
          break;
        case 82:
          offlineDirectories.push(readNested(r, OfflineDirectory));
          break;
        case 90:
          kafkaListeners.push(readNested(r, KafkaListener));
          break;
        case 98:
          objectStore = readNested(r, RegisteredStore);
          break;
        case 104:
          unit = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, incarnationId, grpcAddress, kafkaAddress, rack, host, directories, features, brokerEpoch, offlineDirectories, kafkaListeners, objectStore, unit };
  },
});

export interface RegisteredStore {
  /** Bucket and prefix, without credentials. */
  readonly location: string;
  /** The secrets with which the broker can encrypt and decrypt, the preferred one first. */
  readonly secretIds: readonly number[];
}
export const RegisteredStore: MessageCodec<RegisteredStore> = messageCodec<RegisteredStore>({
  empty: () => ({ location: '', secretIds: [] }),
  write(w, m) {
    if (m.location !== '') w.uint32(10).string(m.location);
    if (m.secretIds.length > 0) {
      w.uint32(18).fork();
      for (const item of m.secretIds) w.uint32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let location: string = '';
    const secretIds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          location = r.string();
          break;
        case 16:
          secretIds.push(r.uint32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) secretIds.push(r.uint32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { location, secretIds };
  },
});

export interface KafkaListener {
  readonly name: string;
  /** host:port that clients dial. */
  readonly address: string;
}
export const KafkaListener: MessageCodec<KafkaListener> = messageCodec<KafkaListener>({
  empty: () => ({ name: '', address: '' }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.address !== '') w.uint32(18).string(m.address);
  },
  read(r, end) {
    let name: string = '';
    let address: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          address = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, address };
  },
});

export interface OfflineDirectory {
  readonly directoryId: string;
  /** Path of the directory; empty if unknown. */
  readonly path: string;
}
export const OfflineDirectory: MessageCodec<OfflineDirectory> = messageCodec<OfflineDirectory>({
  empty: () => ({ directoryId: '', path: '' }),
  write(w, m) {
    if (m.directoryId !== '') w.uint32(10).string(m.directoryId);
    if (m.path !== '') w.uint32(18).string(m.path);
  },
  read(r, end) {
    let directoryId: string = '';
    let path: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          directoryId = r.string();
          break;
        case 18:
          path = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { directoryId, path };
  },
});

export interface LogDirectory {
  readonly directoryId: string;
  readonly verdict: DirectoryVerdict;
}
export const LogDirectory: MessageCodec<LogDirectory> = messageCodec<LogDirectory>({
  empty: () => ({ directoryId: '', verdict: directoryVerdictCodec.empty }),
  write(w, m) {
    if (m.directoryId !== '') w.uint32(10).string(m.directoryId);
    if (m.verdict !== directoryVerdictCodec.empty) w.uint32(16).int32(directoryVerdictCodec.number(m.verdict));
  },
  read(r, end) {
    let directoryId: string = '';
    let verdict: DirectoryVerdict = directoryVerdictCodec.empty;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          directoryId = r.string();
          break;
        case 16:
          verdict = directoryVerdictCodec.name(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { directoryId, verdict };
  },
});

export interface FeatureRange {
  readonly name: string;
  readonly minLevel: number;
  readonly maxLevel: number;
}
export const FeatureRange: MessageCodec<FeatureRange> = messageCodec<FeatureRange>({
  empty: () => ({ name: '', minLevel: 0, maxLevel: 0 }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.minLevel !== 0) w.uint32(16).uint32(m.minLevel);
    if (m.maxLevel !== 0) w.uint32(24).uint32(m.maxLevel);
  },
  read(r, end) {
    let name: string = '';
    let minLevel: number = 0;
    let maxLevel: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 16:
          minLevel = r.uint32();
          break;
        case 24:
          maxLevel = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, minLevel, maxLevel };
  },
});

export interface UnregisterBrokerRecord {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}
export const UnregisterBrokerRecord: MessageCodec<UnregisterBrokerRecord> = messageCodec<UnregisterBrokerRecord>({
  empty: () => ({ brokerId: 0, brokerEpoch: 0 }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
  },
  read(r, end) {
    let brokerId: number = 0;
    let brokerEpoch: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          brokerEpoch = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, brokerEpoch };
  },
});

/** Fences, unfences, demotes or reinstates a broker, or begins its controlled shutdown. */
export interface BrokerStateRecord {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly fenced: boolean;
  readonly shuttingDown: boolean;
  /** Absent unless the broker is demoted. From level 18 on. */
  readonly demotion: Demotion | undefined;
}
export const BrokerStateRecord: MessageCodec<BrokerStateRecord> = messageCodec<BrokerStateRecord>({
  empty: () => ({ brokerId: 0, brokerEpoch: 0, fenced: false, shuttingDown: false, demotion: undefined }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
    if (m.fenced !== false) w.uint32(24).bool(m.fenced);
    if (m.shuttingDown !== false) w.uint32(32).bool(m.shuttingDown);
    if (m.demotion !== undefined) writeNested(w, 42, Demotion, m.demotion);
  },
  read(r, end) {
    let brokerId: number = 0;
    let brokerEpoch: number = 0;
    let fenced: boolean = false;
    let shuttingDown: boolean = false;
    let demotion: Demotion | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          brokerEpoch = int64Read(r);
          break;
        case 24:
          fenced = r.bool();
          break;
        case 32:
          shuttingDown = r.bool();
          break;
        case 42:
          demotion = readNested(r, Demotion);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, brokerEpoch, fenced, shuttingDown, demotion };
  },
});

/** Why a broker leads only where no other replica can. */
export interface Demotion {
  readonly part: SickPart;
  /** What was observed, and by whom. */
  readonly evidence: string;
  /** Wall-clock time of the decision, in ms. */
  readonly sinceMs: number;
  /** The broker is reinstated after it has been healthy for this long. */
  readonly delayMs: number;
  /** For SICK_PART_LINK, the brokers at the other end. */
  readonly peerIds: readonly number[];
}
export const Demotion: MessageCodec<Demotion> = messageCodec<Demotion>({
  empty: () => ({ part: sickPartCodec.empty, evidence: '', sinceMs: 0, delayMs: 0, peerIds: [] }),
  write(w, m) {
    if (m.part !== sickPartCodec.empty) w.uint32(8).int32(sickPartCodec.number(m.part));
    if (m.evidence !== '') w.uint32(18).string(m.evidence);
    if (m.sinceMs !== 0) int64Write(w.uint32(24), m.sinceMs);
    if (m.delayMs !== 0) w.uint32(32).uint32(m.delayMs);
    if (m.peerIds.length > 0) {
      w.uint32(42).fork();
      for (const item of m.peerIds) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let part: SickPart = sickPartCodec.empty;
    let evidence: string = '';
    let sinceMs: number = 0;
    let delayMs: number = 0;
    const peerIds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          part = sickPartCodec.name(r.int32());
          break;
        case 18:
          evidence = r.string();
          break;
        case 24:
          sinceMs = int64Read(r);
          break;
        case 32:
          delayMs = r.uint32();
          break;
        case 40:
          peerIds.push(r.int32());
          break;
        case 42:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) peerIds.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { part, evidence, sinceMs, delayMs, peerIds };
  },
});

/** The controllers have told a node that it may stop. It counts as stopped until a later run of it has begun. */
export interface StopReservationRecord {
  readonly nodeId: number;
  /** The run of its broker; -1 if it is no broker. */
  readonly brokerEpoch: number;
  /** A controller that has started after this wall-clock time, in ms, is a later run; -1 if the node is no voter. */
  readonly controllerStartedMs: number;
}
export const StopReservationRecord: MessageCodec<StopReservationRecord> = messageCodec<StopReservationRecord>({
  empty: () => ({ nodeId: 0, brokerEpoch: 0, controllerStartedMs: 0 }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
    if (m.controllerStartedMs !== 0) int64Write(w.uint32(24), m.controllerStartedMs);
  },
  read(r, end) {
    let nodeId: number = 0;
    let brokerEpoch: number = 0;
    let controllerStartedMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 16:
          brokerEpoch = int64Read(r);
          break;
        case 24:
          controllerStartedMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, brokerEpoch, controllerStartedMs };
  },
});

export interface RemoveStopReservationRecord {
  readonly nodeId: number;
}
export const RemoveStopReservationRecord: MessageCodec<RemoveStopReservationRecord> = messageCodec<RemoveStopReservationRecord>({
  empty: () => ({ nodeId: 0 }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
  },
  read(r, end) {
    let nodeId: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId };
  },
});

/** What has become of the vote of one controller id. It replaces the earlier record of that id. */
export interface VoterSeatRecord {
  readonly nodeId: number;
  /** While the vote passes from the last retired directory to a new one: host:port of that voter. Otherwise empty. */
  readonly openAddress: string;
  /** The latest directories whose vote was taken, oldest first. Only an operator can make them voters again. */
  readonly retired: readonly RetiredDirectory[];
}
export const VoterSeatRecord: MessageCodec<VoterSeatRecord> = messageCodec<VoterSeatRecord>({
  empty: () => ({ nodeId: 0, openAddress: '', retired: [] }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.openAddress !== '') w.uint32(18).string(m.openAddress);
    for (const item of m.retired) writeNested(w, 26, RetiredDirectory, item);
  },
  read(r, end) {
    let nodeId: number = 0;
    let openAddress: string = '';
    const retired: RetiredDirectory[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 18:
          openAddress = r.string();
          break;
        case 26:
          retired.push(readNested(r, RetiredDirectory));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, openAddress, retired };
  },
});

export interface RetiredDirectory {
  readonly directoryId: string;
  /** Wall-clock time, in ms. */
  readonly timeMs: number;
}
export const RetiredDirectory: MessageCodec<RetiredDirectory> = messageCodec<RetiredDirectory>({
  empty: () => ({ directoryId: '', timeMs: 0 }),
  write(w, m) {
    if (m.directoryId !== '') w.uint32(10).string(m.directoryId);
    if (m.timeMs !== 0) int64Write(w.uint32(16), m.timeMs);
  },
  read(r, end) {
    let directoryId: string = '';
    let timeMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          directoryId = r.string();
          break;
        case 16:
          timeMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { directoryId, timeMs };
  },
});

export interface TopicRecord {
  readonly topicId: string;
  readonly name: string;
}
export const TopicRecord: MessageCodec<TopicRecord> = messageCodec<TopicRecord>({
  empty: () => ({ topicId: '', name: '' }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.name !== '') w.uint32(18).string(m.name);
  },
  read(r, end) {
    let topicId: string = '';
    let name: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 18:
          name = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, name };
  },
});

/** The part of the bucket that belongs to this cluster. */
export interface StoreRecord {
  readonly storeId: string;
  /** The name of the last saved cluster manifest; empty before the first. */
  readonly clusterManifest: string;
  /**
   * The id of the restore's entry in the cluster manifest; empty unless a restore has begun. From level 16 of
   * metadata.version on.
   */
  readonly restoreId: string;
  /** The restore has not created all topics yet. */
  readonly isRestoring: boolean;
}
export const StoreRecord: MessageCodec<StoreRecord> = messageCodec<StoreRecord>({
  empty: () => ({ storeId: '', clusterManifest: '', restoreId: '', isRestoring: false }),
  write(w, m) {
    if (m.storeId !== '') w.uint32(10).string(m.storeId);
    if (m.clusterManifest !== '') w.uint32(18).string(m.clusterManifest);
    if (m.restoreId !== '') w.uint32(26).string(m.restoreId);
    if (m.isRestoring !== false) w.uint32(32).bool(m.isRestoring);
  },
  read(r, end) {
    let storeId: string = '';
    let clusterManifest: string = '';
    let restoreId: string = '';
    let isRestoring: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          storeId = r.string();
          break;
        case 18:
          clusterManifest = r.string();
          break;
        case 26:
          restoreId = r.string();
          break;
        case 32:
          isRestoring = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { storeId, clusterManifest, restoreId, isRestoring };
  },
});

/** Begins a new history of the topic in the bucket. An empty tier id ends its tiering. */
export interface TierRecord {
  readonly topicId: string;
  readonly tierId: string;
}
export const TierRecord: MessageCodec<TierRecord> = messageCodec<TierRecord>({
  empty: () => ({ topicId: '', tierId: '' }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.tierId !== '') w.uint32(18).string(m.tierId);
  },
  read(r, end) {
    let topicId: string = '';
    let tierId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 18:
          tierId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, tierId };
  },
});

/** Removes the topic with its partitions and configs. */
export interface RemoveTopicRecord {
  readonly topicId: string;
}
export const RemoveTopicRecord: MessageCodec<RemoveTopicRecord> = messageCodec<RemoveTopicRecord>({
  empty: () => ({ topicId: '' }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
  },
  read(r, end) {
    let topicId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId };
  },
});

export interface PartitionRecord {
  readonly topicId: string;
  readonly partition: number;
  /** In order of preference; the first one is the preferred leader. */
  readonly replicas: readonly Replica[];
  readonly isr: readonly number[];
  /** Eligible leader replicas (KIP-966): not in the ISR, but known to have everything below the high watermark. */
  readonly elr: readonly number[];
  /** -1 if there is none. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  /**
   * Brokers whose replicas a reassignment adds (KIP-455). They are part of `replicas`; without them, `replicas` is the
   * set from before the reassignment.
   */
  readonly addingReplicas: readonly number[];
  /**
   * Brokers whose replicas the reassignment removes once all others are in sync. They are part of `replicas` until
   * then.
   */
  readonly removingReplicas: readonly number[];
  /** The leader must make its log agree with the bucket before it serves. From level 15 of metadata.version on. */
  readonly isRecoveringFromBucket: boolean;
  /** The latest one. From level 17 of metadata.version on. */
  readonly tailRemoval: TailRemoval | undefined;
  /** The leader epoch in which the partition last took over from the source of a mirror. From level 17 on. */
  readonly failoverEpoch: number | undefined;
  /** During a reassignment, the brokers from before it in their order. From level 19 on. */
  readonly originOrder: BrokerList | undefined;
}
export const PartitionRecord: MessageCodec<PartitionRecord> = messageCodec<PartitionRecord>({
  empty: () => ({ topicId: '', partition: 0, replicas: [], isr: [], elr: [], leader: 0, leaderEpoch: 0, partitionEpoch: 0, addingReplicas: [], removingReplicas: [], isRecoveringFromBucket: false, tailRemoval: undefined, failoverEpoch: undefined, originOrder: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    for (const item of m.replicas) writeNested(w, 26, Replica, item);
    if (m.isr.length > 0) {
      w.uint32(34).fork();
      for (const item of m.isr) w.int32(item);
      w.ldelim();
    }
    if (m.elr.length > 0) {
      w.uint32(42).fork();
      for (const item of m.elr) w.int32(item);
      w.ldelim();
    }
    if (m.leader !== 0) w.uint32(48).int32(m.leader);
    if (m.leaderEpoch !== 0) w.uint32(56).int32(m.leaderEpoch);
    if (m.partitionEpoch !== 0) w.uint32(64).int32(m.partitionEpoch);
    if (m.addingReplicas.length > 0) {
      w.uint32(74).fork();
      for (const item of m.addingReplicas) w.int32(item);
      w.ldelim();
    }
    if (m.removingReplicas.length > 0) {
      w.uint32(82).fork();
      for (const item of m.removingReplicas) w.int32(item);
      w.ldelim();
    }
    if (m.isRecoveringFromBucket !== false) w.uint32(88).bool(m.isRecoveringFromBucket);
    if (m.tailRemoval !== undefined) writeNested(w, 98, TailRemoval, m.tailRemoval);
    if (m.failoverEpoch !== undefined) w.uint32(120).int32(m.failoverEpoch);
    if (m.originOrder !== undefined) writeNested(w, 130, BrokerList, m.originOrder);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    const replicas: Replica[] = [];
    const isr: number[] = [];
    const elr: number[] = [];
    let leader: number = 0;
    let leaderEpoch: number = 0;
    let partitionEpoch: number = 0;
    const addingReplicas: number[] = [];
    const removingReplicas: number[] = [];
    let isRecoveringFromBucket: boolean = false;
    let tailRemoval: TailRemoval | undefined = undefined;
    let failoverEpoch: number | undefined = undefined;
    let originOrder: BrokerList | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 26:
          replicas.push(readNested(r, Replica));
          break;
        case 32:
          isr.push(r.int32());
          break;
        case 34:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) isr.push(r.int32());
          break;
        case 40:
          elr.push(r.int32());
          break;
        case 42:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) elr.push(r.int32());
          break;
        case 48:
          leader = r.int32();
          break;
        case 56:
          leaderEpoch = r.int32();
          break;
        case 64:
          partitionEpoch = r.int32();
          break;
        case 72:
          addingReplicas.push(r.int32());
          break;
        case 74:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) addingReplicas.push(r.int32());
          break;
        case 80:
          removingReplicas.push(r.int32());
          break;
        case 82:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) removingReplicas.push(r.int32());
          break;
        case 88:
          isRecoveringFromBucket = r.bool();
          break;
        case 98:
          tailRemoval = readNested(r, TailRemoval);
          break;
        case 120:
          failoverEpoch = r.int32();
          break;
        case 130:
          originOrder = readNested(r, BrokerList);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, replicas, isr, elr, leader, leaderEpoch, partitionEpoch, addingReplicas, removingReplicas, isRecoveringFromBucket, tailRemoval, failoverEpoch, originOrder };
  },
});

/** A failback has removed the last records of a partition. Each replica drops them before it leads or follows. */
export interface TailRemoval {
  /** The first removed offset. */
  readonly offset: number;
  /** The epoch that began with the removal. Only batches of earlier epochs are dropped. */
  readonly leaderEpoch: number;
  /** The bucket may still have the records. It becomes false when the recovery from the bucket ends. */
  readonly isInBucket: boolean;
}
export const TailRemoval: MessageCodec<TailRemoval> = messageCodec<TailRemoval>({
  empty: () => ({ offset: 0, leaderEpoch: 0, isInBucket: false }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
    if (m.isInBucket !== false) w.uint32(24).bool(m.isInBucket);
  },
  read(r, end) {
    let offset: number = 0;
    let leaderEpoch: number = 0;
    let isInBucket: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offset = int64Read(r);
          break;
        case 16:
          leaderEpoch = r.int32();
          break;
        case 24:
          isInBucket = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset, leaderEpoch, isInBucket };
  },
});

export interface Replica {
  readonly brokerId: number;
  /**
   * Directory that has the replica; empty if unknown. AAAAAAAAAAAAAAAAAAAAAQ means a directory that is offline (Kafka's
   * LOST).
   */
  readonly directoryId: string;
  /** Distinguishes a replica from an earlier one on the same broker that was removed. */
  readonly incarnationId: string;
}
export const Replica: MessageCodec<Replica> = messageCodec<Replica>({
  empty: () => ({ brokerId: 0, directoryId: '', incarnationId: '' }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.directoryId !== '') w.uint32(18).string(m.directoryId);
    if (m.incarnationId !== '') w.uint32(26).string(m.incarnationId);
  },
  read(r, end) {
    let brokerId: number = 0;
    let directoryId: string = '';
    let incarnationId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 18:
          directoryId = r.string();
          break;
        case 26:
          incarnationId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, directoryId, incarnationId };
  },
});

/** Absent fields keep their value. The partition epoch increases by one. */
export interface PartitionChangeRecord {
  readonly topicId: string;
  readonly partition: number;
  readonly isr: BrokerList | undefined;
  readonly elr: BrokerList | undefined;
  /** -1 for none. If present, the leader epoch increases by one, even if the leader stays the same. */
  readonly leader: number | undefined;
  readonly replicas: ReplicaList | undefined;
  /** Increases the leader epoch even if `leader` is absent. */
  readonly bumpLeaderEpoch: boolean;
  /**
   * One replica is in another directory now. The registration of a broker writes this for all of its partitions at
   * once; with complete replica lists, the batch would be too large for one entry of the log.
   */
  readonly moved: ReplicaDirectory | undefined;
  readonly addingReplicas: BrokerList | undefined;
  readonly removingReplicas: BrokerList | undefined;
  readonly isRecoveringFromBucket: boolean | undefined;
  readonly tailRemoval: TailRemoval | undefined;
  /** The partition takes over from the source of a mirror, and its leader epoch rises to this one. From level 17 on. */
  readonly failoverEpoch: number | undefined;
  /** A reassignment begins. The order is kept until it ends. From level 19 on. */
  readonly originOrder: BrokerList | undefined;
}
export const PartitionChangeRecord: MessageCodec<PartitionChangeRecord> = messageCodec<PartitionChangeRecord>({
  empty: () => ({ topicId: '', partition: 0, isr: undefined, elr: undefined, leader: undefined, replicas: undefined, bumpLeaderEpoch: false, moved: undefined, addingReplicas: undefined, removingReplicas: undefined, isRecoveringFromBucket: undefined, tailRemoval: undefined, failoverEpoch: undefined, originOrder: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.isr !== undefined) writeNested(w, 26, BrokerList, m.isr);
    if (m.elr !== undefined) writeNested(w, 34, BrokerList, m.elr);
    if (m.leader !== undefined) w.uint32(40).int32(m.leader);
    if (m.replicas !== undefined) writeNested(w, 50, ReplicaList, m.replicas);
    if (m.bumpLeaderEpoch !== false) w.uint32(56).bool(m.bumpLeaderEpoch);
    if (m.moved !== undefined) writeNested(w, 66, ReplicaDirectory, m.moved);
    if (m.addingReplicas !== undefined) writeNested(w, 74, BrokerList, m.addingReplicas);
    if (m.removingReplicas !== undefined) writeNested(w, 82, BrokerList, m.removingReplicas);
    if (m.isRecoveringFromBucket !== undefined) w.uint32(88).bool(m.isRecoveringFromBucket);
    if (m.tailRemoval !== undefined) writeNested(w, 98, TailRemoval, m.tailRemoval);
    if (m.failoverEpoch !== undefined) w.uint32(120).int32(m.failoverEpoch);
    if (m.originOrder !== undefined) writeNested(w, 130, BrokerList, m.originOrder);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let isr: BrokerList | undefined = undefined;
    let elr: BrokerList | undefined = undefined;
    let leader: number | undefined = undefined;
    let replicas: ReplicaList | undefined = undefined;
    let bumpLeaderEpoch: boolean = false;
    let moved: ReplicaDirectory | undefined = undefined;
    let addingReplicas: BrokerList | undefined = undefined;
    let removingReplicas: BrokerList | undefined = undefined;
    let isRecoveringFromBucket: boolean | undefined = undefined;
    let tailRemoval: TailRemoval | undefined = undefined;
    let failoverEpoch: number | undefined = undefined;
    let originOrder: BrokerList | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 26:
          isr = readNested(r, BrokerList);
          break;
        case 34:
          elr = readNested(r, BrokerList);
          break;
        case 40:
          leader = r.int32();
          break;
        case 50:
          replicas = readNested(r, ReplicaList);
          break;
        case 56:
          bumpLeaderEpoch = r.bool();
          break;
        case 66:
          moved = readNested(r, ReplicaDirectory);
          break;
        case 74:
          addingReplicas = readNested(r, BrokerList);
          break;
        case 82:
          removingReplicas = readNested(r, BrokerList);
          break;
        case 88:
          isRecoveringFromBucket = r.bool();
          break;
        case 98:
          tailRemoval = readNested(r, TailRemoval);
          break;
        case 120:
          failoverEpoch = r.int32();
          break;
        case 130:
          originOrder = readNested(r, BrokerList);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, isr, elr, leader, replicas, bumpLeaderEpoch, moved, addingReplicas, removingReplicas, isRecoveringFromBucket, tailRemoval, failoverEpoch, originOrder };
  },
});

export interface ReplicaDirectory {
  readonly brokerId: number;
  readonly directoryId: string;
}
export const ReplicaDirectory: MessageCodec<ReplicaDirectory> = messageCodec<ReplicaDirectory>({
  empty: () => ({ brokerId: 0, directoryId: '' }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.directoryId !== '') w.uint32(18).string(m.directoryId);
  },
  read(r, end) {
    let brokerId: number = 0;
    let directoryId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 18:
          directoryId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, directoryId };
  },
});

export interface BrokerList {
  readonly brokerIds: readonly number[];
}
export const BrokerList: MessageCodec<BrokerList> = messageCodec<BrokerList>({
  empty: () => ({ brokerIds: [] }),
  write(w, m) {
    if (m.brokerIds.length > 0) {
      w.uint32(10).fork();
      for (const item of m.brokerIds) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    const brokerIds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerIds.push(r.int32());
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) brokerIds.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerIds };
  },
});

export interface ReplicaList {
  readonly replicas: readonly Replica[];
}
export const ReplicaList: MessageCodec<ReplicaList> = messageCodec<ReplicaList>({
  empty: () => ({ replicas: [] }),
  write(w, m) {
    for (const item of m.replicas) writeNested(w, 10, Replica, item);
  },
  read(r, end) {
    const replicas: Replica[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          replicas.push(readNested(r, Replica));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { replicas };
  },
});

export interface ConfigRecord {
  readonly resourceType: ConfigResourceType;
  /** Topic name, group id, broker id in decimal, or empty for the cluster. */
  readonly resourceName: string;
  /** Same name as in Kafka if the meaning is the same. */
  readonly name: string;
  /** Absent: resets the config to its default. */
  readonly value: string | undefined;
}
export const ConfigRecord: MessageCodec<ConfigRecord> = messageCodec<ConfigRecord>({
  empty: () => ({ resourceType: configResourceTypeCodec.empty, resourceName: '', name: '', value: undefined }),
  write(w, m) {
    if (m.resourceType !== configResourceTypeCodec.empty) w.uint32(8).int32(configResourceTypeCodec.number(m.resourceType));
    if (m.resourceName !== '') w.uint32(18).string(m.resourceName);
    if (m.name !== '') w.uint32(26).string(m.name);
    if (m.value !== undefined) w.uint32(34).string(m.value);
  },
  read(r, end) {
    let resourceType: ConfigResourceType = configResourceTypeCodec.empty;
    let resourceName: string = '';
    let name: string = '';
    let value: string | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          resourceType = configResourceTypeCodec.name(r.int32());
          break;
        case 18:
          resourceName = r.string();
          break;
        case 26:
          name = r.string();
          break;
        case 34:
          value = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { resourceType, resourceName, name, value };
  },
});

/** Producer ids are allocated in blocks; all ids below `next_producer_id` are allocated. */
export interface ProducerIdsRecord {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly nextProducerId: number;
}
export const ProducerIdsRecord: MessageCodec<ProducerIdsRecord> = messageCodec<ProducerIdsRecord>({
  empty: () => ({ brokerId: 0, brokerEpoch: 0, nextProducerId: 0 }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
    if (m.nextProducerId !== 0) int64Write(w.uint32(24), m.nextProducerId);
  },
  read(r, end) {
    let brokerId: number = 0;
    let brokerEpoch: number = 0;
    let nextProducerId: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          brokerEpoch = int64Read(r);
          break;
        case 24:
          nextProducerId = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, brokerEpoch, nextProducerId };
  },
});

/** One quota of one entity. */
export interface ClientQuotaRecord {
  /** At most one part per type, sorted by type. */
  readonly entity: readonly QuotaEntityPart[];
  /**
   * Name as in Kafka: producer_byte_rate, consumer_byte_rate, request_percentage, controller_mutation_rate,
   * connection_creation_rate.
   */
  readonly key: string;
  /** Absent: removes the quota. */
  readonly value: number | undefined;
}
export const ClientQuotaRecord: MessageCodec<ClientQuotaRecord> = messageCodec<ClientQuotaRecord>({
  empty: () => ({ entity: [], key: '', value: undefined }),
  write(w, m) {
    for (const item of m.entity) writeNested(w, 10, QuotaEntityPart, item);
    if (m.key !== '') w.uint32(18).string(m.key);
    if (m.value !== undefined) w.uint32(25).double(m.value);
  },
  read(r, end) {
    const entity: QuotaEntityPart[] = [];
    let key: string = '';
    let value: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          entity.push(readNested(r, QuotaEntityPart));
          break;
        case 18:
          key = r.string();
          break;
        case 25:
          value = r.double();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { entity, key, value };
  },
});

export interface QuotaEntityPart {
  /** "user", "client-id" or "ip". */
  readonly type: string;
  /** Absent: the default for entities without a quota of their own. */
  readonly name: string | undefined;
}
export const QuotaEntityPart: MessageCodec<QuotaEntityPart> = messageCodec<QuotaEntityPart>({
  empty: () => ({ type: '', name: undefined }),
  write(w, m) {
    if (m.type !== '') w.uint32(10).string(m.type);
    if (m.name !== undefined) w.uint32(18).string(m.name);
  },
  read(r, end) {
    let type: string = '';
    let name: string | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          type = r.string();
          break;
        case 18:
          name = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { type, name };
  },
});

/**
 * Allows or denies an operation. An ACL has no id: all fields together identify it. The enums have Kafka's numbers;
 * their values ANY and MATCH are for filters only.
 */
export interface Acl {
  readonly resourceType: AclResourceType;
  /** A name or a prefix. The literal name "*" stands for all names. */
  readonly resourceName: string;
  readonly patternType: AclPatternType;
  /** "User:name", or "User:*" for all. From level 17, "Group:name" matches the members of a team, "Group:*" those of any. */
  readonly principal: string;
  /** IP address of the client, a subnet (from level 17), or "*" for all. */
  readonly host: string;
  readonly operation: AclOperation;
  readonly permission: AclPermission;
}
export const Acl: MessageCodec<Acl> = messageCodec<Acl>({
  empty: () => ({ resourceType: aclResourceTypeCodec.empty, resourceName: '', patternType: aclPatternTypeCodec.empty, principal: '', host: '', operation: aclOperationCodec.empty, permission: aclPermissionCodec.empty }),
  write(w, m) {
    if (m.resourceType !== aclResourceTypeCodec.empty) w.uint32(8).int32(aclResourceTypeCodec.number(m.resourceType));
    if (m.resourceName !== '') w.uint32(18).string(m.resourceName);
    if (m.patternType !== aclPatternTypeCodec.empty) w.uint32(24).int32(aclPatternTypeCodec.number(m.patternType));
    if (m.principal !== '') w.uint32(34).string(m.principal);
    if (m.host !== '') w.uint32(42).string(m.host);
    if (m.operation !== aclOperationCodec.empty) w.uint32(48).int32(aclOperationCodec.number(m.operation));
    if (m.permission !== aclPermissionCodec.empty) w.uint32(56).int32(aclPermissionCodec.number(m.permission));
  },
  read(r, end) {
    let resourceType: AclResourceType = aclResourceTypeCodec.empty;
    let resourceName: string = '';
    let patternType: AclPatternType = aclPatternTypeCodec.empty;
    let principal: string = '';
    let host: string = '';
    let operation: AclOperation = aclOperationCodec.empty;
    let permission: AclPermission = aclPermissionCodec.empty;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          resourceType = aclResourceTypeCodec.name(r.int32());
          break;
        case 18:
          resourceName = r.string();
          break;
        case 24:
          patternType = aclPatternTypeCodec.name(r.int32());
          break;
        case 34:
          principal = r.string();
          break;
        case 42:
          host = r.string();
          break;
        case 48:
          operation = aclOperationCodec.name(r.int32());
          break;
        case 56:
          permission = aclPermissionCodec.name(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { resourceType, resourceName, patternType, principal, host, operation, permission };
  },
});

/** Makes the ACLs of "Group:TEAM" apply to "User:USER". Both names are written without their type. */
export interface Membership {
  readonly team: string;
  readonly user: string;
}
export const Membership: MessageCodec<Membership> = messageCodec<Membership>({
  empty: () => ({ team: '', user: '' }),
  write(w, m) {
    if (m.team !== '') w.uint32(10).string(m.team);
    if (m.user !== '') w.uint32(18).string(m.user);
  },
  read(r, end) {
    let team: string = '';
    let user: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          team = r.string();
          break;
        case 18:
          user = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { team, user };
  },
});

/**
 * The cluster file that has last stated all ACLs of a principal, or all members of a team. It revokes them when it drops the
 * principal.
 */
export interface DeclaredListRecord {
  readonly principal: string;
  /** Whether the list is that of the members. */
  readonly isMembers: boolean;
  /** The name of the file. Empty removes the record. */
  readonly file: string;
}
export const DeclaredListRecord: MessageCodec<DeclaredListRecord> = messageCodec<DeclaredListRecord>({
  empty: () => ({ principal: '', isMembers: false, file: '' }),
  write(w, m) {
    if (m.principal !== '') w.uint32(10).string(m.principal);
    if (m.isMembers !== false) w.uint32(16).bool(m.isMembers);
    if (m.file !== '') w.uint32(26).string(m.file);
  },
  read(r, end) {
    let principal: string = '';
    let isMembers: boolean = false;
    let file: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          principal = r.string();
          break;
        case 16:
          isMembers = r.bool();
          break;
        case 26:
          file = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { principal, isMembers, file };
  },
});

/** Creates a delegation token or changes its expiry. Needs level 7. Principals are written as "User:name". */
export interface DelegationTokenRecord {
  readonly tokenId: string;
  readonly owner: string;
  readonly requester: string;
  readonly renewers: readonly string[];
  readonly issueTimestampMs: number;
  readonly expiryTimestampMs: number;
  /** The token cannot be renewed beyond this time. */
  readonly maxTimestampMs: number;
}
export const DelegationTokenRecord: MessageCodec<DelegationTokenRecord> = messageCodec<DelegationTokenRecord>({
  empty: () => ({ tokenId: '', owner: '', requester: '', renewers: [], issueTimestampMs: 0, expiryTimestampMs: 0, maxTimestampMs: 0 }),
  write(w, m) {
    if (m.tokenId !== '') w.uint32(10).string(m.tokenId);
    if (m.owner !== '') w.uint32(18).string(m.owner);
    if (m.requester !== '') w.uint32(26).string(m.requester);
    for (const item of m.renewers) w.uint32(34).string(item);
    if (m.issueTimestampMs !== 0) int64Write(w.uint32(40), m.issueTimestampMs);
    if (m.expiryTimestampMs !== 0) int64Write(w.uint32(48), m.expiryTimestampMs);
    if (m.maxTimestampMs !== 0) int64Write(w.uint32(56), m.maxTimestampMs);
  },
  read(r, end) {
    let tokenId: string = '';
    let owner: string = '';
    let requester: string = '';
    const renewers: string[] = [];
    let issueTimestampMs: number = 0;
    let expiryTimestampMs: number = 0;
    let maxTimestampMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tokenId = r.string();
          break;
        case 18:
          owner = r.string();
          break;
        case 26:
          requester = r.string();
          break;
        case 34:
          renewers.push(r.string());
          break;
        case 40:
          issueTimestampMs = int64Read(r);
          break;
        case 48:
          expiryTimestampMs = int64Read(r);
          break;
        case 56:
          maxTimestampMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tokenId, owner, requester, renewers, issueTimestampMs, expiryTimestampMs, maxTimestampMs };
  },
});

export interface RemoveDelegationTokenRecord {
  readonly tokenId: string;
}
export const RemoveDelegationTokenRecord: MessageCodec<RemoveDelegationTokenRecord> = messageCodec<RemoveDelegationTokenRecord>({
  empty: () => ({ tokenId: '' }),
  write(w, m) {
    if (m.tokenId !== '') w.uint32(10).string(m.tokenId);
  },
  read(r, end) {
    let tokenId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tokenId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tokenId };
  },
});

/**
 * Verifies a user's password, for SCRAM (RFC 5802) and for logins that send the password itself. The keys do not
 * allow a login, but they allow guessing the password offline, so no log has them, and no response but ExportUsers.
 */
export interface ScramCredentialRecord {
  readonly user: string;
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
  readonly salt: Uint8Array;
  readonly storedKey: Uint8Array;
  readonly serverKey: Uint8Array;
  /** The name of the cluster file that has set the password, and deletes the user when it no longer names it. From level 19. */
  readonly declaredBy: string | undefined;
}
export const ScramCredentialRecord: MessageCodec<ScramCredentialRecord> = messageCodec<ScramCredentialRecord>({
  empty: () => ({ user: '', mechanism: scramMechanismCodec.empty, iterations: 0, salt: NO_BYTES, storedKey: NO_BYTES, serverKey: NO_BYTES, declaredBy: undefined }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    if (m.mechanism !== scramMechanismCodec.empty) w.uint32(16).int32(scramMechanismCodec.number(m.mechanism));
    if (m.iterations !== 0) w.uint32(24).int32(m.iterations);
    if (m.salt.length > 0) w.uint32(34).bytes(m.salt);
    if (m.storedKey.length > 0) w.uint32(42).bytes(m.storedKey);
    if (m.serverKey.length > 0) w.uint32(50).bytes(m.serverKey);
    if (m.declaredBy !== undefined) w.uint32(58).string(m.declaredBy);
  },
  read(r, end) {
    let user: string = '';
    let mechanism: ScramMechanism = scramMechanismCodec.empty;
    let iterations: number = 0;
    let salt: Uint8Array = NO_BYTES;
    let storedKey: Uint8Array = NO_BYTES;
    let serverKey: Uint8Array = NO_BYTES;
    let declaredBy: string | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          user = r.string();
          break;
        case 16:
          mechanism = scramMechanismCodec.name(r.int32());
          break;
        case 24:
          iterations = r.int32();
          break;
        case 34:
          salt = r.ownBytes();
          break;
        case 42:
          storedKey = r.ownBytes();
          break;
        case 50:
          serverKey = r.ownBytes();
          break;
        case 58:
          declaredBy = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, mechanism, iterations, salt, storedKey, serverKey, declaredBy };
  },
});

export interface RemoveScramCredentialRecord {
  readonly user: string;
  readonly mechanism: ScramMechanism;
}
export const RemoveScramCredentialRecord: MessageCodec<RemoveScramCredentialRecord> = messageCodec<RemoveScramCredentialRecord>({
  empty: () => ({ user: '', mechanism: scramMechanismCodec.empty }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    if (m.mechanism !== scramMechanismCodec.empty) w.uint32(16).int32(scramMechanismCodec.number(m.mechanism));
  },
  read(r, end) {
    let user: string = '';
    let mechanism: ScramMechanism = scramMechanismCodec.empty;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          user = r.string();
          break;
        case 16:
          mechanism = scramMechanismCodec.name(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, mechanism };
  },
});

/**
 * Who may write to the topics of a mirror between this cluster and another one (docs/design/mirror.md#state). It replaces
 * the record with the same name and peer. Without either part it removes that record.
 */
export interface MirrorRecord {
  readonly name: string;
  readonly peerClusterId: string;
  /** Set once this cluster has been the mirror's target. */
  readonly target?: MirrorTarget | undefined;
  /** Set once the peer has closed topics here. */
  readonly fence?: MirrorFence | undefined;
}
export const MirrorRecord: MessageCodec<MirrorRecord> = messageCodec<MirrorRecord>({
  empty: () => ({ name: '', peerClusterId: '', target: undefined, fence: undefined }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.peerClusterId !== '') w.uint32(18).string(m.peerClusterId);
    if (m.target !== undefined) writeNested(w, 26, MirrorTarget, m.target);
    if (m.fence !== undefined) writeNested(w, 34, MirrorFence, m.fence);
  },
  read(r, end) {
    let name: string = '';
    let peerClusterId: string = '';
    let target: MirrorTarget | undefined = undefined;
    let fence: MirrorFence | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          peerClusterId = r.string();
          break;
        case 26:
          target = readNested(r, MirrorTarget);
          break;
        case 34:
          fence = readNested(r, MirrorFence);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, peerClusterId, target, fence };
  },
});

/** Changes the consistent point of a mirror into this cluster. What it does not name stays. */
export interface MirrorPointRecord {
  readonly name: string;
  readonly peerClusterId: string;
  /** Removes the point with all its marks and positions. The other fields are then unset. */
  readonly isRemoved: boolean;
  readonly number: number | undefined;
  /** Unix ms, by the clock of a copier. */
  readonly timeMs: number | undefined;
  readonly marks: readonly PointMark[];
  readonly positions: readonly PointPosition[];
  /** Of these, only the group, the topic and the partition count. */
  readonly removedMarks: readonly PointMark[];
  readonly removedPositions: readonly PointPosition[];
  /** Counts only with `number`. The topics that transactions may have used, and without which the point has gone on. */
  readonly leftOutTopics: readonly string[];
}
export const MirrorPointRecord: MessageCodec<MirrorPointRecord> = messageCodec<MirrorPointRecord>({
  empty: () => ({ name: '', peerClusterId: '', isRemoved: false, number: undefined, timeMs: undefined, marks: [], positions: [], removedMarks: [], removedPositions: [], leftOutTopics: [] }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.peerClusterId !== '') w.uint32(18).string(m.peerClusterId);
    if (m.isRemoved !== false) w.uint32(24).bool(m.isRemoved);
    if (m.number !== undefined) int64Write(w.uint32(32), m.number);
    if (m.timeMs !== undefined) int64Write(w.uint32(40), m.timeMs);
    for (const item of m.marks) writeNested(w, 50, PointMark, item);
    for (const item of m.positions) writeNested(w, 58, PointPosition, item);
    for (const item of m.removedMarks) writeNested(w, 66, PointMark, item);
    for (const item of m.removedPositions) writeNested(w, 74, PointPosition, item);
    for (const item of m.leftOutTopics) w.uint32(82).string(item);
  },
  read(r, end) {
    let name: string = '';
    let peerClusterId: string = '';
    let isRemoved: boolean = false;
    let number: number | undefined = undefined;
    let timeMs: number | undefined = undefined;
    const marks: PointMark[] = [];
    const positions: PointPosition[] = [];
    const removedMarks: PointMark[] = [];
    const removedPositions: PointPosition[] = [];
    const leftOutTopics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          peerClusterId = r.string();
          break;
        case 24:
          isRemoved = r.bool();
          break;
        case 32:
          number = int64Read(r);
          break;
        case 40:
          timeMs = int64Read(r);
          break;
        case 50:
          marks.push(readNested(r, PointMark));
          break;
        case 58:
          positions.push(readNested(r, PointPosition));
          break;
        case 66:
          removedMarks.push(readNested(r, PointMark));
          break;
        case 74:
          removedPositions.push(readNested(r, PointPosition));
          break;
        case 82:
          leftOutTopics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, peerClusterId, isRemoved, number, timeMs, marks, positions, removedMarks, removedPositions, leftOutTopics };
  },
});

/** Where a partition with transactions stands in a consistent point of a mirror. */
export interface PointMark {
  readonly topicId: string;
  readonly partition: number;
  /** The source's log start offset, last stable offset and high watermark. */
  readonly startOffset: number;
  readonly stableOffset: number;
  readonly endOffset: number;
}
export const PointMark: MessageCodec<PointMark> = messageCodec<PointMark>({
  empty: () => ({ topicId: '', partition: 0, startOffset: 0, stableOffset: 0, endOffset: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.startOffset !== 0) int64Write(w.uint32(24), m.startOffset);
    if (m.stableOffset !== 0) int64Write(w.uint32(32), m.stableOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(40), m.endOffset);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let startOffset: number = 0;
    let stableOffset: number = 0;
    let endOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          startOffset = int64Read(r);
          break;
        case 32:
          stableOffset = int64Read(r);
          break;
        case 40:
          endOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, startOffset, stableOffset, endOffset };
  },
});

/** The committed offset of a group that commits in transactions. */
export interface PointPosition {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string;
}
export const PointPosition: MessageCodec<PointPosition> = messageCodec<PointPosition>({
  empty: () => ({ groupId: '', topicId: '', partition: 0, offset: 0, metadata: '' }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(32), m.offset);
    if (m.metadata !== '') w.uint32(42).string(m.metadata);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let metadata: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 24:
          partition = r.int32();
          break;
        case 32:
          offset = int64Read(r);
          break;
        case 42:
          metadata = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partition, offset, metadata };
  },
});

/** The part that decides about a failover. */
export interface MirrorTarget {
  readonly phase: MirrorPhase;
  /** Rises with each transition. A request names the turn that it expects. */
  readonly turn: number;
  /** Rises with each decision about who may write, and is at least its time in Unix ms. */
  readonly generation: number;
  /** The generation of the last whole failover in either direction; 0 before the first. */
  readonly takeoverGeneration: number;
  /** The generation in which this cluster began to copy. */
  readonly term: number;
  /** Takeovers from the peer up to this generation end, once their mirrors are deleted or reversed. */
  readonly endedTakeover: number;
  readonly scope?: MirrorScope | undefined;
  /** What has moved on its own: names of topics, and patterns of groups. */
  readonly movedTopics: readonly string[];
  readonly movedGroups: readonly string[];
  /** The current or last failover. */
  readonly move?: MirrorMove | undefined;
  /** Unix ms, by the controller's clock: when a handover gives up. */
  readonly deadlineMs: number;
  /** What the source must close, and whether that has still to reach it. Due without a fence: the source can have none. */
  readonly wantedFence?: MirrorFence | undefined;
  readonly isFenceDue: boolean;
  /** The random id of the process that made the last transition, and whether it still works on the phase. */
  readonly runner: string;
  readonly isRunning: boolean;
  /** Unix ms, by the controller's clock: the runner's last sign of life. */
  readonly renewedMs: number;
  /** Why the last runner gave up. */
  readonly failure: string;
  /** At most one of each kind. */
  readonly itemEpochs: readonly MirrorItemEpoch[];
  /** Whether the handover has all records, and compares the clusters. Its runner then copies all other state in place of the copiers. */
  readonly isComparing: boolean;
}
export const MirrorTarget: MessageCodec<MirrorTarget> = messageCodec<MirrorTarget>({
  empty: () => ({ phase: mirrorPhaseCodec.empty, turn: 0, generation: 0, takeoverGeneration: 0, term: 0, endedTakeover: 0, scope: undefined, movedTopics: [], movedGroups: [], move: undefined, deadlineMs: 0, wantedFence: undefined, isFenceDue: false, runner: '', isRunning: false, renewedMs: 0, failure: '', itemEpochs: [], isComparing: false }),
  write(w, m) {
    if (m.phase !== mirrorPhaseCodec.empty) w.uint32(8).int32(mirrorPhaseCodec.number(m.phase));
    if (m.turn !== 0) int64Write(w.uint32(16), m.turn);
    if (m.generation !== 0) int64Write(w.uint32(24), m.generation);
    if (m.takeoverGeneration !== 0) int64Write(w.uint32(32), m.takeoverGeneration);
    if (m.term !== 0) int64Write(w.uint32(40), m.term);
    if (m.endedTakeover !== 0) int64Write(w.uint32(48), m.endedTakeover);
    if (m.scope !== undefined) writeNested(w, 58, MirrorScope, m.scope);
    for (const item of m.movedTopics) w.uint32(66).string(item);
    for (const item of m.movedGroups) w.uint32(74).string(item);
    if (m.move !== undefined) writeNested(w, 82, MirrorMove, m.move);
    if (m.deadlineMs !== 0) int64Write(w.uint32(88), m.deadlineMs);
    if (m.wantedFence !== undefined) writeNested(w, 98, MirrorFence, m.wantedFence);
    if (m.isFenceDue !== false) w.uint32(104).bool(m.isFenceDue);
    if (m.runner !== '') w.uint32(114).string(m.runner);
    if (m.isRunning !== false) w.uint32(120).bool(m.isRunning);
    if (m.renewedMs !== 0) int64Write(w.uint32(128), m.renewedMs);
    if (m.failure !== '') w.uint32(138).string(m.failure);
    for (const item of m.itemEpochs) writeNested(w, 146, MirrorItemEpoch, item);
    if (m.isComparing !== false) w.uint32(152).bool(m.isComparing);
  },
  read(r, end) {
    let phase: MirrorPhase = mirrorPhaseCodec.empty;
    let turn: number = 0;
    let generation: number = 0;
    let takeoverGeneration: number = 0;
    let term: number = 0;
    let endedTakeover: number = 0;
    let scope: MirrorScope | undefined = undefined;
    const movedTopics: string[] = [];
    const movedGroups: string[] = [];
    let move: MirrorMove | undefined = undefined;
    let deadlineMs: number = 0;
    let wantedFence: MirrorFence | undefined = undefined;
    let isFenceDue: boolean = false;
    let runner: string = '';
    let isRunning: boolean = false;
    let renewedMs: number = 0;
    let failure: string = '';
    const itemEpochs: MirrorItemEpoch[] = [];
    let isComparing: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          phase = mirrorPhaseCodec.name(r.int32());
          break;
        case 16:
          turn = int64Read(r);
          break;
        case 24:
          generation = int64Read(r);
          break;
        case 32:
          takeoverGeneration = int64Read(r);
          break;
        case 40:
          term = int64Read(r);
          break;
        case 48:
          endedTakeover = int64Read(r);
          break;
        case 58:
          scope = readNested(r, MirrorScope);
          break;
        case 66:
          movedTopics.push(r.string());
          break;
        case 74:
          movedGroups.push(r.string());
          break;
        case 82:
          move = readNested(r, MirrorMove);
          break;
        case 88:
          deadlineMs = int64Read(r);
          break;
        case 98:
          wantedFence = readNested(r, MirrorFence);
          break;
        case 104:
          isFenceDue = r.bool();
          break;
        case 114:
          runner = r.string();
          break;
        case 120:
          isRunning = r.bool();
          break;
        case 128:
          renewedMs = int64Read(r);
          break;
        case 138:
          failure = r.string();
          break;
        case 146:
          itemEpochs.push(readNested(r, MirrorItemEpoch));
          break;
        case 152:
          isComparing = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { phase, turn, generation, takeoverGeneration, term, endedTakeover, scope, movedTopics, movedGroups, move, deadlineMs, wantedFence, isFenceDue, runner, isRunning, renewedMs, failure, itemEpochs, isComparing };
  },
});

/**
 * A mirror lists in `__mirrors` the items that it sets in its target. Before it drops one from a list, it raises the epoch
 * of that list, which makes the controller refuse the requests that are still on their way.
 */
export interface MirrorItemEpoch {
  readonly kind: MirrorItemKind;
  readonly epoch: number;
  /** The version of the list when the epoch was raised: an offset of `__mirrors`. */
  readonly listOffset: number;
}
export const MirrorItemEpoch: MessageCodec<MirrorItemEpoch> = messageCodec<MirrorItemEpoch>({
  empty: () => ({ kind: mirrorItemKindCodec.empty, epoch: 0, listOffset: 0 }),
  write(w, m) {
    if (m.kind !== mirrorItemKindCodec.empty) w.uint32(8).int32(mirrorItemKindCodec.number(m.kind));
    if (m.epoch !== 0) int64Write(w.uint32(16), m.epoch);
    if (m.listOffset !== 0) int64Write(w.uint32(24), m.listOffset);
  },
  read(r, end) {
    let kind: MirrorItemKind = mirrorItemKindCodec.empty;
    let epoch: number = 0;
    let listOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          kind = mirrorItemKindCodec.name(r.int32());
          break;
        case 16:
          epoch = int64Read(r);
          break;
        case 24:
          listOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, epoch, listOffset };
  },
});

/** Names, or prefixes that end with "*". */
export interface MirrorScope {
  readonly topics: readonly string[];
  readonly excludedTopics: readonly string[];
  readonly groups: readonly string[];
  readonly excludedGroups: readonly string[];
  readonly copiesQueues: boolean;
}
export const MirrorScope: MessageCodec<MirrorScope> = messageCodec<MirrorScope>({
  empty: () => ({ topics: [], excludedTopics: [], groups: [], excludedGroups: [], copiesQueues: false }),
  write(w, m) {
    for (const item of m.topics) w.uint32(10).string(item);
    for (const item of m.excludedTopics) w.uint32(18).string(item);
    for (const item of m.groups) w.uint32(26).string(item);
    for (const item of m.excludedGroups) w.uint32(34).string(item);
    if (m.copiesQueues !== false) w.uint32(40).bool(m.copiesQueues);
  },
  read(r, end) {
    const topics: string[] = [];
    const excludedTopics: string[] = [];
    const groups: string[] = [];
    const excludedGroups: string[] = [];
    let copiesQueues: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(r.string());
          break;
        case 18:
          excludedTopics.push(r.string());
          break;
        case 26:
          groups.push(r.string());
          break;
        case 34:
          excludedGroups.push(r.string());
          break;
        case 40:
          copiesQueues = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, excludedTopics, groups, excludedGroups, copiesQueues };
  },
});

/** What an operator has asked for, so that another process can go on with it. */
export interface MirrorMove {
  /** Names of topics, and patterns of groups. Both are empty if the whole mirror moves. */
  readonly topics: readonly string[];
  readonly groups: readonly string[];
  readonly acceptsLoss: boolean;
  /** True: also close Apache Kafka. False: leave the source alone. */
  readonly fences: boolean | undefined;
  readonly timeoutMs: number;
  readonly isForced: boolean;
}
export const MirrorMove: MessageCodec<MirrorMove> = messageCodec<MirrorMove>({
  empty: () => ({ topics: [], groups: [], acceptsLoss: false, fences: undefined, timeoutMs: 0, isForced: false }),
  write(w, m) {
    for (const item of m.topics) w.uint32(10).string(item);
    for (const item of m.groups) w.uint32(18).string(item);
    if (m.acceptsLoss !== false) w.uint32(24).bool(m.acceptsLoss);
    if (m.fences !== undefined) w.uint32(32).bool(m.fences);
    if (m.timeoutMs !== 0) int64Write(w.uint32(40), m.timeoutMs);
    if (m.isForced !== false) w.uint32(48).bool(m.isForced);
  },
  read(r, end) {
    const topics: string[] = [];
    const groups: string[] = [];
    let acceptsLoss: boolean = false;
    let fences: boolean | undefined = undefined;
    let timeoutMs: number = 0;
    let isForced: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(r.string());
          break;
        case 18:
          groups.push(r.string());
          break;
        case 24:
          acceptsLoss = r.bool();
          break;
        case 32:
          fences = r.bool();
          break;
        case 40:
          timeoutMs = int64Read(r);
          break;
        case 48:
          isForced = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, groups, acceptsLoss, fences, timeoutMs, isForced };
  },
});

/** The part that follows the peer's decisions. Only a higher generation replaces it. */
export interface MirrorFence {
  readonly generation: number;
  /** See MirrorTarget. */
  readonly term: number;
  /** What the current or last failover moves, and how far that is closed. */
  readonly scope?: MirrorScope | undefined;
  readonly state: MirrorFenceState;
  /** Topics that have moved on their own. They are closed in every state. */
  readonly movedTopics: readonly string[];
  /** Set by the source: topics that something else has closed too, so that an abort must not open them. */
  readonly keptTopics: readonly string[];
  /** Set by the source: moved topics that an operator has opened. Later fences of the term leave them out. */
  readonly openedTopics: readonly string[];
  /** Set by the source: when the fence arrived, by its own clock. */
  readonly storedMs: number;
}
export const MirrorFence: MessageCodec<MirrorFence> = messageCodec<MirrorFence>({
  empty: () => ({ generation: 0, term: 0, scope: undefined, state: mirrorFenceStateCodec.empty, movedTopics: [], keptTopics: [], openedTopics: [], storedMs: 0 }),
  write(w, m) {
    if (m.generation !== 0) int64Write(w.uint32(8), m.generation);
    if (m.term !== 0) int64Write(w.uint32(16), m.term);
    if (m.scope !== undefined) writeNested(w, 26, MirrorScope, m.scope);
    if (m.state !== mirrorFenceStateCodec.empty) w.uint32(32).int32(mirrorFenceStateCodec.number(m.state));
    for (const item of m.movedTopics) w.uint32(42).string(item);
    for (const item of m.keptTopics) w.uint32(50).string(item);
    for (const item of m.openedTopics) w.uint32(58).string(item);
    if (m.storedMs !== 0) int64Write(w.uint32(64), m.storedMs);
  },
  read(r, end) {
    let generation: number = 0;
    let term: number = 0;
    let scope: MirrorScope | undefined = undefined;
    let state: MirrorFenceState = mirrorFenceStateCodec.empty;
    const movedTopics: string[] = [];
    const keptTopics: string[] = [];
    const openedTopics: string[] = [];
    let storedMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          generation = int64Read(r);
          break;
        case 16:
          term = int64Read(r);
          break;
        case 26:
          scope = readNested(r, MirrorScope);
          break;
        case 32:
          state = mirrorFenceStateCodec.name(r.int32());
          break;
        case 42:
          movedTopics.push(r.string());
          break;
        case 50:
          keptTopics.push(r.string());
          break;
        case 58:
          openedTopics.push(r.string());
          break;
        case 64:
          storedMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { generation, term, scope, state, movedTopics, keptTopics, openedTopics, storedMs };
  },
});

/** The declaration of a queue. It replaces the earlier record of its topic and name, and is removed with its topic. */
export interface QueueRecord {
  /** Also the id of its share group. */
  readonly name: string;
  readonly topicId: string;
  readonly rules: QueueRules | undefined;
  /** The rules that it had before, the latest first. They identify the old versions of a program. */
  readonly formerRules: readonly QueueRules[];
  /** By partition. A partition without an entry starts at its first record, and has no history. */
  readonly starts: readonly QueueStart[];
  /** Whether failed jobs stay until they are resent or discarded. */
  readonly keepsFailed: boolean;
  /** A deleted queue keeps only its starts, at which the next queue of its name begins. Without starts it is forgotten. */
  readonly isDeleted: boolean;
}
export const QueueRecord: MessageCodec<QueueRecord> = messageCodec<QueueRecord>({
  empty: () => ({ name: '', topicId: '', rules: undefined, formerRules: [], starts: [], keepsFailed: false, isDeleted: false }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.rules !== undefined) writeNested(w, 26, QueueRules, m.rules);
    for (const item of m.formerRules) writeNested(w, 34, QueueRules, item);
    for (const item of m.starts) writeNested(w, 42, QueueStart, item);
    if (m.keepsFailed !== false) w.uint32(48).bool(m.keepsFailed);
    if (m.isDeleted !== false) w.uint32(56).bool(m.isDeleted);
  },
  read(r, end) {
    let name: string = '';
    let topicId: string = '';
    let rules: QueueRules | undefined = undefined;
    const formerRules: QueueRules[] = [];
    const starts: QueueStart[] = [];
    let keepsFailed: boolean = false;
    let isDeleted: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 26:
          rules = readNested(r, QueueRules);
          break;
        case 34:
          formerRules.push(readNested(r, QueueRules));
          break;
        case 42:
          starts.push(readNested(r, QueueStart));
          break;
        case 48:
          keepsFailed = r.bool();
          break;
        case 56:
          isDeleted = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topicId, rules, formerRules, starts, keepsFailed, isDeleted };
  },
});

/** What a declaration states. For an absent rule, the config of the group or the topic applies, or else the default. */
export interface QueueRules {
  readonly isOrderedByKey: boolean | undefined;
  /** The attempts that the group must allow. */
  readonly deliveries: number | undefined;
  /** The longest attempt. */
  readonly timeoutMs: number | undefined;
  /** The attempts that may start within rate_window_ms. */
  readonly rateLimit: number | undefined;
  readonly rateWindowMs: number | undefined;
  readonly idWindowMs: number | undefined;
  /** The limit of the unfinished jobs in one partition. */
  readonly maxBytes: number | undefined;
  /** The number of failed jobs at which new jobs are refused. */
  readonly maxFailed: number | undefined;
  /** For how long the fate of a finished job is known. */
  readonly fateWindowMs: number | undefined;
  readonly deadLetterTopic: string | undefined;
  /** Whether only a replacement changes these rules, as those of the cluster file. */
  readonly isFixed: boolean | undefined;
}
export const QueueRules: MessageCodec<QueueRules> = messageCodec<QueueRules>({
  empty: () => ({ isOrderedByKey: undefined, deliveries: undefined, timeoutMs: undefined, rateLimit: undefined, rateWindowMs: undefined, idWindowMs: undefined, maxBytes: undefined, maxFailed: undefined, fateWindowMs: undefined, deadLetterTopic: undefined, isFixed: undefined }),
  write(w, m) {
    if (m.isOrderedByKey !== undefined) w.uint32(8).bool(m.isOrderedByKey);
    if (m.deliveries !== undefined) w.uint32(16).int32(m.deliveries);
    if (m.timeoutMs !== undefined) int64Write(w.uint32(24), m.timeoutMs);
    if (m.rateLimit !== undefined) w.uint32(32).int32(m.rateLimit);
    if (m.rateWindowMs !== undefined) w.uint32(40).int32(m.rateWindowMs);
    if (m.idWindowMs !== undefined) int64Write(w.uint32(48), m.idWindowMs);
    if (m.maxBytes !== undefined) int64Write(w.uint32(56), m.maxBytes);
    if (m.maxFailed !== undefined) w.uint32(64).int32(m.maxFailed);
    if (m.fateWindowMs !== undefined) int64Write(w.uint32(72), m.fateWindowMs);
    if (m.deadLetterTopic !== undefined) w.uint32(82).string(m.deadLetterTopic);
    if (m.isFixed !== undefined) w.uint32(88).bool(m.isFixed);
  },
  read(r, end) {
    let isOrderedByKey: boolean | undefined = undefined;
    let deliveries: number | undefined = undefined;
    let timeoutMs: number | undefined = undefined;
    let rateLimit: number | undefined = undefined;
    let rateWindowMs: number | undefined = undefined;
    let idWindowMs: number | undefined = undefined;
    let maxBytes: number | undefined = undefined;
    let maxFailed: number | undefined = undefined;
    let fateWindowMs: number | undefined = undefined;
    let deadLetterTopic: string | undefined = undefined;
    let isFixed: boolean | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          isOrderedByKey = r.bool();
          break;
        case 16:
          deliveries = r.int32();
          break;
        case 24:
          timeoutMs = int64Read(r);
          break;
        case 32:
          rateLimit = r.int32();
          break;
        case 40:
          rateWindowMs = r.int32();
          break;
        case 48:
          idWindowMs = int64Read(r);
          break;
        case 56:
          maxBytes = int64Read(r);
          break;
        case 64:
          maxFailed = r.int32();
          break;
        case 72:
          fateWindowMs = int64Read(r);
          break;
        case 82:
          deadLetterTopic = r.string();
          break;
        case 88:
          isFixed = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { isOrderedByKey, deliveries, timeoutMs, rateLimit, rateWindowMs, idWindowMs, maxBytes, maxFailed, fateWindowMs, deadLetterTopic, isFixed };
  },
});

/** Where a queue begins in a partition. */
export interface QueueStart {
  /** Earlier records are not its jobs. */
  readonly offset: number;
  /** The end of the partition when the queue was declared. Earlier records do not count towards its limits. */
  readonly historyEnd: number;
  /** The leader epoch at that time. A log that has lost records ends this epoch earlier. */
  readonly leaderEpoch: number;
}
export const QueueStart: MessageCodec<QueueStart> = messageCodec<QueueStart>({
  empty: () => ({ offset: 0, historyEnd: 0, leaderEpoch: 0 }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
    if (m.historyEnd !== 0) int64Write(w.uint32(16), m.historyEnd);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
  },
  read(r, end) {
    let offset: number = 0;
    let historyEnd: number = 0;
    let leaderEpoch: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offset = int64Read(r);
          break;
        case 16:
          historyEnd = int64Read(r);
          break;
        case 24:
          leaderEpoch = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset, historyEnd, leaderEpoch };
  },
});
