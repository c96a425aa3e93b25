// Generated from proto/ by `npm run gen`. Not edited by hand.
import type { StreamMethod, UnaryMethod } from '@moldau/base';
import { lengthDelimitedEnd, readMapEntry, type MessageCodec, messageCodec, readNested, writeNested } from '../codec.ts';
import { int64Read, int64Write } from '../int64.ts';
import { type EnumCodec, enumCodec } from '../enum-codec.ts';
import { Acl, BrokerList, DeclaredListRecord, DelegationTokenRecord, FeatureLevelRecord, FeatureRange, Membership, MetadataRecord, MirrorFence, MirrorItemEpoch, MirrorMove, MirrorRecord, MirrorScope, PointMark, PointPosition, QueueRecord, QueueRules, QueueStart, QuotaEntityPart, RegisterBrokerRecord, RemoveScramCredentialRecord, ScramCredentialRecord, aclOperationCodec, aclPatternTypeCodec, aclPermissionCodec, aclResourceTypeCodec, configResourceTypeCodec, mirrorPhaseCodec, scramMechanismCodec, type AclOperation, type AclPatternType, type AclPermission, type AclResourceType, type ConfigResourceType, type MirrorPhase, type ScramMechanism } from './metadata-v1.ts';

const NO_BYTES = new Uint8Array(0);

export type ReplicaFault = 'unspecified' | 'damaged' | 'offline';
export const replicaFaultCodec: EnumCodec<ReplicaFault> = enumCodec([[0, 'unspecified'], [1, 'damaged'], [2, 'offline']]);

export type ListChange = 'unspecified' | 'append' | 'subtract';
export const listChangeCodec: EnumCodec<ListChange> = enumCodec([[0, 'unspecified'], [1, 'append'], [2, 'subtract']]);

/** packages/cluster/metadata/src/mirrors/transitions.ts has their table. */
export type MirrorEvent = 'unspecified' | 'adopt' | 'begin' | 'close-groups' | 'commit' | 'abort' | 'force' | 'opened' | 'fail-back' | 'failed-back' | 'delete' | 'claim' | 'renew' | 'release' | 'followed' | 'leave-source' | 'raise-epoch' | 'compare' | 'await-records';
export const mirrorEventCodec: EnumCodec<MirrorEvent> = enumCodec([[0, 'unspecified'], [1, 'adopt'], [2, 'begin'], [3, 'close-groups'], [4, 'commit'], [5, 'abort'], [6, 'force'], [7, 'opened'], [8, 'fail-back'], [9, 'failed-back'], [10, 'delete'], [11, 'claim'], [12, 'renew'], [13, 'release'], [14, 'followed'], [15, 'leave-source'], [16, 'raise-epoch'], [17, 'compare'], [18, 'await-records']]);

/** What a declaration does to a queue that has a stored one. */
export type DeclareMode = 'unspecified' | 'create' | 'update' | 'replace' | 'advance';
export const declareModeCodec: EnumCodec<DeclareMode> = enumCodec([[0, 'unspecified'], [1, 'create'], [2, 'update'], [3, 'replace'], [4, 'advance']]);

export type QuorumEntryKind = 'unspecified' | 'data' | 'noop' | 'voters';
export const quorumEntryKindCodec: EnumCodec<QuorumEntryKind> = enumCodec([[0, 'unspecified'], [1, 'data'], [2, 'noop'], [3, 'voters']]);

export type LogDoubt = 'unspecified' | 'incomplete' | 'damaged' | 'stray' | 'moved';
export const logDoubtCodec: EnumCodec<LogDoubt> = enumCodec([[0, 'unspecified'], [1, 'incomplete'], [2, 'damaged'], [3, 'stray'], [4, 'moved']]);

/** Result of one item of a request. error_code is 0 for success, otherwise Kafka's number. */
export interface Outcome {
  readonly errorCode: number;
  /** The problem and its remedy; empty on success. */
  readonly message: string;
}
export const Outcome: MessageCodec<Outcome> = messageCodec<Outcome>({
  empty: () => ({ errorCode: 0, message: '' }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message };
  },
});

export interface RegisterBrokerRequest {
  readonly clusterId: string;
  readonly registration: RegisterBrokerRecord | undefined;
  /** Damaged replicas that recovery found. They leave ISR and ELR in the same batch that registers the broker. */
  readonly damaged: readonly ReplicaReport[];
  /** Absent from versions that do not tell it. */
  readonly history: MetadataHistory | undefined;
}
export const RegisterBrokerRequest: MessageCodec<RegisterBrokerRequest> = messageCodec<RegisterBrokerRequest>({
  empty: () => ({ clusterId: '', registration: undefined, damaged: [], history: undefined }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
    if (m.registration !== undefined) writeNested(w, 18, RegisterBrokerRecord, m.registration);
    for (const item of m.damaged) writeNested(w, 26, ReplicaReport, item);
    if (m.history !== undefined) writeNested(w, 114, MetadataHistory, m.history);
  },
  read(r, end) {
    let clusterId: string = '';
    let registration: RegisterBrokerRecord | undefined = undefined;
    const damaged: ReplicaReport[] = [];
    let history: MetadataHistory | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        case 18:
          registration = readNested(r, RegisterBrokerRecord);
          break;
        case 26:
          damaged.push(readNested(r, ReplicaReport));
          break;
        case 114:
          history = readNested(r, MetadataHistory);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId, registration, damaged, history };
  },
});

export interface RegisterBrokerResponse {
  readonly brokerEpoch: number;
  readonly clusterId: string;
}
export const RegisterBrokerResponse: MessageCodec<RegisterBrokerResponse> = messageCodec<RegisterBrokerResponse>({
  empty: () => ({ brokerEpoch: 0, clusterId: '' }),
  write(w, m) {
    if (m.brokerEpoch !== 0) int64Write(w.uint32(8), m.brokerEpoch);
    if (m.clusterId !== '') w.uint32(18).string(m.clusterId);
  },
  read(r, end) {
    let brokerEpoch: number = 0;
    let clusterId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerEpoch = int64Read(r);
          break;
        case 18:
          clusterId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerEpoch, clusterId };
  },
});

export interface HeartbeatRequest {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  /**
   * Counts up within a stream, and wraps. The response repeats it, so that the broker's lease starts when the heartbeat
   * was sent.
   */
  readonly sequence: number;
  /** Metadata offset that the broker has applied. */
  readonly appliedOffset: number;
  /** The broker has recovered its logs and applied current metadata, so it may be unfenced. */
  readonly ready: boolean;
  /** Requests a controlled shutdown: the controller first moves the broker's leadership elsewhere. */
  readonly wantsShutdown: boolean;
  /** How much longer than usual the broker waits for others, because it is overloaded; 0 if it is not. */
  readonly patienceMs: number;
  /** Absent if nothing has kept the broker waiting. */
  readonly stalls: Stalls | undefined;
  /** The last heartbeats of this stream got no response, so the broker searches for the active controller. */
  readonly unanswered: boolean;
  /** Absent from versions that do not tell it. */
  readonly history: MetadataHistory | undefined;
  /** How full the fullest disk of the data directories is, rounded up. */
  readonly diskUsedPercent: number;
  /** Present once after a response with `reports_space`. */
  readonly space: SpaceReport | undefined;
  /** The replication factors that the settings of the broker give to the topics of its coordinators. */
  readonly internalFactors: readonly TopicFactor[];
  /** The heap that the broker divides into budgets; 0 if unknown. */
  readonly heapBytes: number;
  /** The ids of the data directories that reject records for lack of space. */
  readonly fullDirectoryIds: readonly string[];
}
export const HeartbeatRequest: MessageCodec<HeartbeatRequest> = messageCodec<HeartbeatRequest>({
  empty: () => ({ brokerId: 0, brokerEpoch: 0, sequence: 0, appliedOffset: 0, ready: false, wantsShutdown: false, patienceMs: 0, stalls: undefined, unanswered: false, history: undefined, diskUsedPercent: 0, space: undefined, internalFactors: [], heapBytes: 0, fullDirectoryIds: [] }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
    if (m.sequence !== 0) w.uint32(24).uint32(m.sequence);
    if (m.appliedOffset !== 0) int64Write(w.uint32(32), m.appliedOffset);
    if (m.ready !== false) w.uint32(40).bool(m.ready);
    if (m.wantsShutdown !== false) w.uint32(48).bool(m.wantsShutdown);
    if (m.patienceMs !== 0) w.uint32(56).uint32(m.patienceMs);
    if (m.stalls !== undefined) writeNested(w, 66, Stalls, m.stalls);
    if (m.unanswered !== false) w.uint32(72).bool(m.unanswered);
    if (m.history !== undefined) writeNested(w, 106, MetadataHistory, m.history);
    if (m.diskUsedPercent !== 0) w.uint32(112).uint32(m.diskUsedPercent);
    if (m.space !== undefined) writeNested(w, 122, SpaceReport, m.space);
    for (const item of m.internalFactors) writeNested(w, 162, TopicFactor, item);
    if (m.heapBytes !== 0) int64Write(w.uint32(168), m.heapBytes);
    for (const item of m.fullDirectoryIds) w.uint32(242).string(item);
  },
  read(r, end) {
    let brokerId: number = 0;
    let brokerEpoch: number = 0;
    let sequence: number = 0;
    let appliedOffset: number = 0;
    let ready: boolean = false;
    let wantsShutdown: boolean = false;
    let patienceMs: number = 0;
    let stalls: Stalls | undefined = undefined;
    let unanswered: boolean = false;
    let history: MetadataHistory | undefined = undefined;
    let diskUsedPercent: number = 0;
    let space: SpaceReport | undefined = undefined;
    const internalFactors: TopicFactor[] = [];
    let heapBytes: number = 0;
    const fullDirectoryIds: string[] = [];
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
          sequence = r.uint32();
          break;
        case 32:
          appliedOffset = int64Read(r);
          break;
        case 40:
          ready = r.bool();
          break;
        case 48:
          wantsShutdown = r.bool();
          break;
        case 56:
          patienceMs = r.uint32();
          break;
        case 66:
          stalls = readNested(r, Stalls);
          break;
        case 72:
          unanswered = r.bool();
          break;
        case 106:
          history = readNested(r, MetadataHistory);
          break;
        case 112:
          diskUsedPercent = r.uint32();
          break;
        case 122:
          space = readNested(r, SpaceReport);
          break;
        case 162:
          internalFactors.push(readNested(r, TopicFactor));
          break;
        case 168:
          heapBytes = int64Read(r);
          break;
        case 242:
          fullDirectoryIds.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, brokerEpoch, sequence, appliedOffset, ready, wantsShutdown, patienceMs, stalls, unanswered, history, diskUsedPercent, space, internalFactors, heapBytes, fullDirectoryIds };
  },
});

export interface TopicFactor {
  readonly topic: string;
  readonly replicationFactor: number;
}
export const TopicFactor: MessageCodec<TopicFactor> = messageCodec<TopicFactor>({
  empty: () => ({ topic: '', replicationFactor: 0 }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.replicationFactor !== 0) w.uint32(16).uint32(m.replicationFactor);
  },
  read(r, end) {
    let topic: string = '';
    let replicationFactor: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          replicationFactor = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, replicationFactor };
  },
});

/** What the controller needs to know before it moves replicas. */
export interface SpaceReport {
  /** Those that are online. */
  readonly directories: readonly DirectorySpace[];
  /** Another one is offline. */
  readonly impaired: boolean;
}
export const SpaceReport: MessageCodec<SpaceReport> = messageCodec<SpaceReport>({
  empty: () => ({ directories: [], impaired: false }),
  write(w, m) {
    for (const item of m.directories) writeNested(w, 10, DirectorySpace, item);
    if (m.impaired !== false) w.uint32(16).bool(m.impaired);
  },
  read(r, end) {
    const directories: DirectorySpace[] = [];
    let impaired: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          directories.push(readNested(r, DirectorySpace));
          break;
        case 16:
          impaired = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { directories, impaired };
  },
});

export interface DirectorySpace {
  /** Equal for the directories of a host that share their space. Empty if unknown. */
  readonly fileSystem: string;
  /** 0 if unknown. */
  readonly totalBytes: number;
  readonly freeBytes: number;
  /** What can be appended before appends are rejected. */
  readonly roomBytes: number;
  readonly cordoned: boolean;
  readonly topics: readonly TopicSizes[];
}
export const DirectorySpace: MessageCodec<DirectorySpace> = messageCodec<DirectorySpace>({
  empty: () => ({ fileSystem: '', totalBytes: 0, freeBytes: 0, roomBytes: 0, cordoned: false, topics: [] }),
  write(w, m) {
    if (m.fileSystem !== '') w.uint32(10).string(m.fileSystem);
    if (m.totalBytes !== 0) int64Write(w.uint32(16), m.totalBytes);
    if (m.freeBytes !== 0) int64Write(w.uint32(24), m.freeBytes);
    if (m.roomBytes !== 0) int64Write(w.uint32(32), m.roomBytes);
    if (m.cordoned !== false) w.uint32(40).bool(m.cordoned);
    for (const item of m.topics) writeNested(w, 50, TopicSizes, item);
  },
  read(r, end) {
    let fileSystem: string = '';
    let totalBytes: number = 0;
    let freeBytes: number = 0;
    let roomBytes: number = 0;
    let cordoned: boolean = false;
    const topics: TopicSizes[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          fileSystem = r.string();
          break;
        case 16:
          totalBytes = int64Read(r);
          break;
        case 24:
          freeBytes = int64Read(r);
          break;
        case 32:
          roomBytes = int64Read(r);
          break;
        case 40:
          cordoned = r.bool();
          break;
        case 50:
          topics.push(readNested(r, TopicSizes));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { fileSystem, totalBytes, freeBytes, roomBytes, cordoned, topics };
  },
});

export interface TopicSizes {
  readonly topicId: string;
  readonly partitions: readonly number[];
  /** The size on disk of each of these partitions. */
  readonly bytes: readonly number[];
}
export const TopicSizes: MessageCodec<TopicSizes> = messageCodec<TopicSizes>({
  empty: () => ({ topicId: '', partitions: [], bytes: [] }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partitions.length > 0) {
      w.uint32(18).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
    if (m.bytes.length > 0) {
      w.uint32(26).fork();
      for (const item of m.bytes) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    let topicId: string = '';
    const partitions: number[] = [];
    const bytes: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          partitions.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        case 24:
          bytes.push(int64Read(r));
          break;
        case 26:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) bytes.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partitions, bytes };
  },
});

/**
 * What has kept a broker waiting recently. A time is the sum of the long waits, and a burden weighs all waits over a
 * longer window (docs/design/sick-parts.md).
 */
export interface Stalls {
  /** Of the data directory that has stalled most. */
  readonly diskMs: number;
  readonly diskPath: string;
  readonly metadataMs: number;
  /** Brokers that have kept pings waiting, or whose replication streams have broken. */
  readonly peers: readonly PeerStall[];
  /** Followers for which this leader waits or has just waited. */
  readonly awaitedIds: readonly number[];
  /** Whether the last long wait for that directory, or for metadata, ended at least half of the limit ago. */
  readonly isDiskStallOver: boolean;
  readonly isMetadataStallOver: boolean;
  /** The highest of all data directories. Brokers of 0.3.0 send the mean time of a flush, or a longer current wait. */
  readonly diskBurdenMs: number;
  readonly metadataBurdenMs: number;
}
export const Stalls: MessageCodec<Stalls> = messageCodec<Stalls>({
  empty: () => ({ diskMs: 0, diskPath: '', metadataMs: 0, peers: [], awaitedIds: [], isDiskStallOver: false, isMetadataStallOver: false, diskBurdenMs: 0, metadataBurdenMs: 0 }),
  write(w, m) {
    if (m.diskMs !== 0) w.uint32(8).uint32(m.diskMs);
    if (m.diskPath !== '') w.uint32(18).string(m.diskPath);
    if (m.metadataMs !== 0) w.uint32(24).uint32(m.metadataMs);
    for (const item of m.peers) writeNested(w, 34, PeerStall, item);
    if (m.awaitedIds.length > 0) {
      w.uint32(42).fork();
      for (const item of m.awaitedIds) w.int32(item);
      w.ldelim();
    }
    if (m.isDiskStallOver !== false) w.uint32(48).bool(m.isDiskStallOver);
    if (m.isMetadataStallOver !== false) w.uint32(56).bool(m.isMetadataStallOver);
    if (m.diskBurdenMs !== 0) w.uint32(64).uint32(m.diskBurdenMs);
    if (m.metadataBurdenMs !== 0) w.uint32(80).uint32(m.metadataBurdenMs);
  },
  read(r, end) {
    let diskMs: number = 0;
    let diskPath: string = '';
    let metadataMs: number = 0;
    const peers: PeerStall[] = [];
    const awaitedIds: number[] = [];
    let isDiskStallOver: boolean = false;
    let isMetadataStallOver: boolean = false;
    let diskBurdenMs: number = 0;
    let metadataBurdenMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          diskMs = r.uint32();
          break;
        case 18:
          diskPath = r.string();
          break;
        case 24:
          metadataMs = r.uint32();
          break;
        case 34:
          peers.push(readNested(r, PeerStall));
          break;
        case 40:
          awaitedIds.push(r.int32());
          break;
        case 42:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) awaitedIds.push(r.int32());
          break;
        case 48:
          isDiskStallOver = r.bool();
          break;
        case 56:
          isMetadataStallOver = r.bool();
          break;
        case 64:
          diskBurdenMs = r.uint32();
          break;
        case 80:
          metadataBurdenMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { diskMs, diskPath, metadataMs, peers, awaitedIds, isDiskStallOver, isMetadataStallOver, diskBurdenMs, metadataBurdenMs };
  },
});

export interface PeerStall {
  readonly brokerId: number;
  readonly stalledMs: number;
  /** Whether the last long wait ended at least half of the limit ago. */
  readonly isOver: boolean;
  readonly burdenMs: number;
}
export const PeerStall: MessageCodec<PeerStall> = messageCodec<PeerStall>({
  empty: () => ({ brokerId: 0, stalledMs: 0, isOver: false, burdenMs: 0 }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.stalledMs !== 0) w.uint32(16).uint32(m.stalledMs);
    if (m.isOver !== false) w.uint32(24).bool(m.isOver);
    if (m.burdenMs !== 0) w.uint32(40).uint32(m.burdenMs);
  },
  read(r, end) {
    let brokerId: number = 0;
    let stalledMs: number = 0;
    let isOver: boolean = false;
    let burdenMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          stalledMs = r.uint32();
          break;
        case 24:
          isOver = r.bool();
          break;
        case 40:
          burdenMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, stalledMs, isOver, burdenMs };
  },
});

export interface HeartbeatResponse {
  readonly sequence: number;
  /** Duration of the lease in ms, from the time when the repeated heartbeat was sent. */
  readonly sessionTimeoutMs: number;
  readonly fenced: boolean;
  /** The broker's leadership has moved and this change is committed, so the process may stop. */
  readonly mayShutDown: boolean;
  /**
   * Not 0 if the registration is void (STALE_BROKER_EPOCH, BROKER_ID_NOT_REGISTERED) or this node is not the active
   * controller (NOT_CONTROLLER).
   */
  readonly errorCode: number;
  readonly controllerId: number;
  readonly controllerEpoch: number;
  /**
   * Highest committed metadata offset at the active controller. If the broker's metadata stays behind it, the broker
   * follows a node that is cut off from the quorum.
   */
  readonly committedOffset: number;
  /** `broker.stall.time.max.ms`, plus what overload and the size of the cluster add. 0: the broker reports no stalls. */
  readonly stallLimitMs: number;
  /** The brokers to ping. A broker that finds itself here pings all others. */
  readonly suspectIds: readonly number[];
  /** The broker tests its data directories, to show that they are faster than those of a suspect, or healthy again. */
  readonly testsDisks: boolean;
  /** The broker is demoted at `committed_offset`. */
  readonly demoted: boolean;
  /** The broker asks the other quorum nodes for the active controller, which shows them that it reaches them. */
  readonly visitsVoters: boolean;
  /** The broker sends a `SpaceReport` with its next heartbeat. */
  readonly reportsSpace: boolean;
}
export const HeartbeatResponse: MessageCodec<HeartbeatResponse> = messageCodec<HeartbeatResponse>({
  empty: () => ({ sequence: 0, sessionTimeoutMs: 0, fenced: false, mayShutDown: false, errorCode: 0, controllerId: 0, controllerEpoch: 0, committedOffset: 0, stallLimitMs: 0, suspectIds: [], testsDisks: false, demoted: false, visitsVoters: false, reportsSpace: false }),
  write(w, m) {
    if (m.sequence !== 0) w.uint32(8).uint32(m.sequence);
    if (m.sessionTimeoutMs !== 0) w.uint32(16).uint32(m.sessionTimeoutMs);
    if (m.fenced !== false) w.uint32(24).bool(m.fenced);
    if (m.mayShutDown !== false) w.uint32(32).bool(m.mayShutDown);
    if (m.errorCode !== 0) w.uint32(40).int32(m.errorCode);
    if (m.controllerId !== 0) w.uint32(48).int32(m.controllerId);
    if (m.controllerEpoch !== 0) int64Write(w.uint32(56), m.controllerEpoch);
    if (m.committedOffset !== 0) int64Write(w.uint32(64), m.committedOffset);
    if (m.stallLimitMs !== 0) w.uint32(72).uint32(m.stallLimitMs);
    if (m.suspectIds.length > 0) {
      w.uint32(82).fork();
      for (const item of m.suspectIds) w.int32(item);
      w.ldelim();
    }
    if (m.testsDisks !== false) w.uint32(88).bool(m.testsDisks);
    if (m.demoted !== false) w.uint32(96).bool(m.demoted);
    if (m.visitsVoters !== false) w.uint32(104).bool(m.visitsVoters);
    if (m.reportsSpace !== false) w.uint32(120).bool(m.reportsSpace);
  },
  read(r, end) {
    let sequence: number = 0;
    let sessionTimeoutMs: number = 0;
    let fenced: boolean = false;
    let mayShutDown: boolean = false;
    let errorCode: number = 0;
    let controllerId: number = 0;
    let controllerEpoch: number = 0;
    let committedOffset: number = 0;
    let stallLimitMs: number = 0;
    const suspectIds: number[] = [];
    let testsDisks: boolean = false;
    let demoted: boolean = false;
    let visitsVoters: boolean = false;
    let reportsSpace: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          sequence = r.uint32();
          break;
        case 16:
          sessionTimeoutMs = r.uint32();
          break;
        case 24:
          fenced = r.bool();
          break;
        case 32:
          mayShutDown = r.bool();
          break;
        case 40:
          errorCode = r.int32();
          break;
        case 48:
          controllerId = r.int32();
          break;
        case 56:
          controllerEpoch = int64Read(r);
          break;
        case 64:
          committedOffset = int64Read(r);
          break;
        case 72:
          stallLimitMs = r.uint32();
          break;
        case 80:
          suspectIds.push(r.int32());
          break;
        case 82:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) suspectIds.push(r.int32());
          break;
        case 88:
          testsDisks = r.bool();
          break;
        case 96:
          demoted = r.bool();
          break;
        case 104:
          visitsVoters = r.bool();
          break;
        case 120:
          reportsSpace = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { sequence, sessionTimeoutMs, fenced, mayShutDown, errorCode, controllerId, controllerEpoch, committedOffset, stallLimitMs, suspectIds, testsDisks, demoted, visitsVoters, reportsSpace };
  },
});

export interface ListVisitorsRequest {
}
export const ListVisitorsRequest: MessageCodec<ListVisitorsRequest> = messageCodec<ListVisitorsRequest>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface ListVisitorsResponse {
  readonly brokerIds: readonly number[];
}
export const ListVisitorsResponse: MessageCodec<ListVisitorsResponse> = messageCodec<ListVisitorsResponse>({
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

export interface FollowMetadataRequest {
  readonly clusterId: string;
  readonly nodeId: number;
  /** Last offset that the sender has applied, and its epoch (`applied_epoch`); 0 if none. */
  readonly appliedOffset: number;
  readonly appliedEpoch: number;
  /**
   * Allows the receiver to send this many more bytes of batches; the first message grants the initial window. Every
   * batch costs its length plus 64 bytes, so that empty batches are limited too. While credit is left, one more message
   * may be sent, whatever its size.
   */
  readonly creditBytes: number;
  /** Absent from versions that do not tell it. */
  readonly history: MetadataHistory | undefined;
}
export const FollowMetadataRequest: MessageCodec<FollowMetadataRequest> = messageCodec<FollowMetadataRequest>({
  empty: () => ({ clusterId: '', nodeId: 0, appliedOffset: 0, appliedEpoch: 0, creditBytes: 0, history: undefined }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
    if (m.nodeId !== 0) w.uint32(16).int32(m.nodeId);
    if (m.appliedOffset !== 0) int64Write(w.uint32(24), m.appliedOffset);
    if (m.appliedEpoch !== 0) int64Write(w.uint32(32), m.appliedEpoch);
    if (m.creditBytes !== 0) w.uint32(40).uint32(m.creditBytes);
    if (m.history !== undefined) writeNested(w, 114, MetadataHistory, m.history);
  },
  read(r, end) {
    let clusterId: string = '';
    let nodeId: number = 0;
    let appliedOffset: number = 0;
    let appliedEpoch: number = 0;
    let creditBytes: number = 0;
    let history: MetadataHistory | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        case 16:
          nodeId = r.int32();
          break;
        case 24:
          appliedOffset = int64Read(r);
          break;
        case 32:
          appliedEpoch = int64Read(r);
          break;
        case 40:
          creditBytes = r.uint32();
          break;
        case 114:
          history = readNested(r, MetadataHistory);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId, nodeId, appliedOffset, appliedEpoch, creditBytes, history };
  },
});

export interface FollowMetadataResponse {
  readonly part:
    | { readonly kind: 'snapshot'; readonly value: SnapshotChunk }
    | { readonly kind: 'batches'; readonly value: CommittedBatches }
    | undefined;
}
export const FollowMetadataResponse: MessageCodec<FollowMetadataResponse> = messageCodec<FollowMetadataResponse>({
  empty: () => ({ part: undefined }),
  write(w, m) {
    switch (m.part?.kind) {
      case 'snapshot':
        writeNested(w, 10, SnapshotChunk, m.part.value);
        break;
      case 'batches':
        writeNested(w, 18, CommittedBatches, m.part.value);
        break;
    }
  },
  read(r, end) {
    let part: FollowMetadataResponse['part'];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          part = { kind: 'snapshot', value: readNested(r, SnapshotChunk) };
          break;
        case 18:
          part = { kind: 'batches', value: readNested(r, CommittedBatches) };
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { part };
  },
});

/** Part of a snapshot. Later changes do not affect a snapshot that is being sent. */
export interface SnapshotChunk {
  readonly offset: number;
  readonly epoch: number;
  /** An encoded MetadataBatch whose records rebuild a part of the metadata image. */
  readonly batch: Uint8Array;
  readonly last: boolean;
}
export const SnapshotChunk: MessageCodec<SnapshotChunk> = messageCodec<SnapshotChunk>({
  empty: () => ({ offset: 0, epoch: 0, batch: NO_BYTES, last: false }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
    if (m.epoch !== 0) int64Write(w.uint32(16), m.epoch);
    if (m.batch.length > 0) w.uint32(26).bytes(m.batch);
    if (m.last !== false) w.uint32(32).bool(m.last);
  },
  read(r, end) {
    let offset: number = 0;
    let epoch: number = 0;
    let batch: Uint8Array = NO_BYTES;
    let last: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offset = int64Read(r);
          break;
        case 16:
          epoch = int64Read(r);
          break;
        case 26:
          batch = r.ownBytes();
          break;
        case 32:
          last = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset, epoch, batch, last };
  },
});

export interface CommittedBatches {
  readonly batches: readonly CommittedBatch[];
  /** Highest offset that the sender knows to be committed. Sent without batches while there is nothing new. */
  readonly committedOffset: number;
}
export const CommittedBatches: MessageCodec<CommittedBatches> = messageCodec<CommittedBatches>({
  empty: () => ({ batches: [], committedOffset: 0 }),
  write(w, m) {
    for (const item of m.batches) writeNested(w, 10, CommittedBatch, item);
    if (m.committedOffset !== 0) int64Write(w.uint32(16), m.committedOffset);
  },
  read(r, end) {
    const batches: CommittedBatch[] = [];
    let committedOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          batches.push(readNested(r, CommittedBatch));
          break;
        case 16:
          committedOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { batches, committedOffset };
  },
});

export interface CommittedBatch {
  readonly offset: number;
  readonly epoch: number;
  /** An encoded MetadataBatch; empty for entries of the quorum itself. */
  readonly batch: Uint8Array;
}
export const CommittedBatch: MessageCodec<CommittedBatch> = messageCodec<CommittedBatch>({
  empty: () => ({ offset: 0, epoch: 0, batch: NO_BYTES }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
    if (m.epoch !== 0) int64Write(w.uint32(16), m.epoch);
    if (m.batch.length > 0) w.uint32(26).bytes(m.batch);
  },
  read(r, end) {
    let offset: number = 0;
    let epoch: number = 0;
    let batch: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offset = int64Read(r);
          break;
        case 16:
          epoch = int64Read(r);
          break;
        case 26:
          batch = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset, epoch, batch };
  },
});

export interface AlterPartitionRequest {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly partitions: readonly AlterPartitionItem[];
}
export const AlterPartitionRequest: MessageCodec<AlterPartitionRequest> = messageCodec<AlterPartitionRequest>({
  empty: () => ({ brokerId: 0, brokerEpoch: 0, partitions: [] }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
    for (const item of m.partitions) writeNested(w, 26, AlterPartitionItem, item);
  },
  read(r, end) {
    let brokerId: number = 0;
    let brokerEpoch: number = 0;
    const partitions: AlterPartitionItem[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          brokerEpoch = int64Read(r);
          break;
        case 26:
          partitions.push(readNested(r, AlterPartitionItem));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, brokerEpoch, partitions };
  },
});

export interface AlterPartitionItem {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly isr: readonly IsrMember[];
}
export const AlterPartitionItem: MessageCodec<AlterPartitionItem> = messageCodec<AlterPartitionItem>({
  empty: () => ({ topicId: '', partition: 0, leaderEpoch: 0, partitionEpoch: 0, isr: [] }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.partitionEpoch !== 0) w.uint32(32).int32(m.partitionEpoch);
    for (const item of m.isr) writeNested(w, 42, IsrMember, item);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let partitionEpoch: number = 0;
    const isr: IsrMember[] = [];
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
          leaderEpoch = r.int32();
          break;
        case 32:
          partitionEpoch = r.int32();
          break;
        case 42:
          isr.push(readNested(r, IsrMember));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leaderEpoch, partitionEpoch, isr };
  },
});

export interface IsrMember {
  readonly brokerId: number;
  /** Broker epoch from the follower's replication stream. It is always checked; no value skips the check. */
  readonly brokerEpoch: number;
}
export const IsrMember: MessageCodec<IsrMember> = messageCodec<IsrMember>({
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

export interface AlterPartitionResponse {
  readonly metadataOffset: number;
  /** In the order of the request. */
  readonly partitions: readonly AlterPartitionResult[];
}
export const AlterPartitionResponse: MessageCodec<AlterPartitionResponse> = messageCodec<AlterPartitionResponse>({
  empty: () => ({ metadataOffset: 0, partitions: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.partitions) writeNested(w, 18, AlterPartitionResult, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const partitions: AlterPartitionResult[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          partitions.push(readNested(r, AlterPartitionResult));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, partitions };
  },
});

export interface AlterPartitionResult {
  readonly errorCode: number;
  readonly partitionEpoch: number;
  readonly isr: readonly number[];
}
export const AlterPartitionResult: MessageCodec<AlterPartitionResult> = messageCodec<AlterPartitionResult>({
  empty: () => ({ errorCode: 0, partitionEpoch: 0, isr: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.partitionEpoch !== 0) w.uint32(16).int32(m.partitionEpoch);
    if (m.isr.length > 0) {
      w.uint32(26).fork();
      for (const item of m.isr) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let errorCode: number = 0;
    let partitionEpoch: number = 0;
    const isr: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 16:
          partitionEpoch = r.int32();
          break;
        case 24:
          isr.push(r.int32());
          break;
        case 26:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) isr.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, partitionEpoch, isr };
  },
});

export interface ReplicaReport {
  readonly topicId: string;
  readonly partition: number;
  readonly fault: ReplicaFault;
}
export const ReplicaReport: MessageCodec<ReplicaReport> = messageCodec<ReplicaReport>({
  empty: () => ({ topicId: '', partition: 0, fault: replicaFaultCodec.empty }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.fault !== replicaFaultCodec.empty) w.uint32(24).int32(replicaFaultCodec.number(m.fault));
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let fault: ReplicaFault = replicaFaultCodec.empty;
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
          fault = replicaFaultCodec.name(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, fault };
  },
});

export interface ReportReplicasRequest {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly replicas: readonly ReplicaReport[];
}
export const ReportReplicasRequest: MessageCodec<ReportReplicasRequest> = messageCodec<ReportReplicasRequest>({
  empty: () => ({ brokerId: 0, brokerEpoch: 0, replicas: [] }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
    for (const item of m.replicas) writeNested(w, 26, ReplicaReport, item);
  },
  read(r, end) {
    let brokerId: number = 0;
    let brokerEpoch: number = 0;
    const replicas: ReplicaReport[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          brokerEpoch = int64Read(r);
          break;
        case 26:
          replicas.push(readNested(r, ReplicaReport));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, brokerEpoch, replicas };
  },
});

export interface ReportReplicasResponse {
  readonly metadataOffset: number;
}
export const ReportReplicasResponse: MessageCodec<ReportReplicasResponse> = messageCodec<ReportReplicasResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

export interface AllocateProducerIdsRequest {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}
export const AllocateProducerIdsRequest: MessageCodec<AllocateProducerIdsRequest> = messageCodec<AllocateProducerIdsRequest>({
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

/** The allocated ids are [first_producer_id, first_producer_id + count). */
export interface AllocateProducerIdsResponse {
  readonly firstProducerId: number;
  readonly count: number;
}
export const AllocateProducerIdsResponse: MessageCodec<AllocateProducerIdsResponse> = messageCodec<AllocateProducerIdsResponse>({
  empty: () => ({ firstProducerId: 0, count: 0 }),
  write(w, m) {
    if (m.firstProducerId !== 0) int64Write(w.uint32(8), m.firstProducerId);
    if (m.count !== 0) w.uint32(16).uint32(m.count);
  },
  read(r, end) {
    let firstProducerId: number = 0;
    let count: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          firstProducerId = int64Read(r);
          break;
        case 16:
          count = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { firstProducerId, count };
  },
});

export interface NewTopic {
  readonly name: string;
  /** -1 for the cluster's default (num.partitions). */
  readonly partitions: number;
  /** -1 for the cluster's default (default.replication.factor). */
  readonly replicationFactor: number;
  /** If given, `partitions` and `replication_factor` must not be. */
  readonly assignments: readonly ReplicaAssignment[];
  readonly configs: ReadonlyMap<string, string>;
}
export const NewTopic: MessageCodec<NewTopic> = messageCodec<NewTopic>({
  empty: () => ({ name: '', partitions: 0, replicationFactor: 0, assignments: [], configs: new Map() }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.partitions !== 0) w.uint32(16).int32(m.partitions);
    if (m.replicationFactor !== 0) w.uint32(24).int32(m.replicationFactor);
    for (const item of m.assignments) writeNested(w, 34, ReplicaAssignment, item);
    for (const [key, value] of m.configs) w.uint32(42).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
  },
  read(r, end) {
    let name: string = '';
    let partitions: number = 0;
    let replicationFactor: number = 0;
    const assignments: ReplicaAssignment[] = [];
    const configs: Map<string, string> = new Map();
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 16:
          partitions = r.int32();
          break;
        case 24:
          replicationFactor = r.int32();
          break;
        case 34:
          assignments.push(readNested(r, ReplicaAssignment));
          break;
        case 42:
          readMapEntry(r, configs);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, partitions, replicationFactor, assignments, configs };
  },
});

export interface ReplicaAssignment {
  readonly partition: number;
  readonly brokerIds: readonly number[];
}
export const ReplicaAssignment: MessageCodec<ReplicaAssignment> = messageCodec<ReplicaAssignment>({
  empty: () => ({ partition: 0, brokerIds: [] }),
  write(w, m) {
    if (m.partition !== 0) w.uint32(8).int32(m.partition);
    if (m.brokerIds.length > 0) {
      w.uint32(18).fork();
      for (const item of m.brokerIds) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let partition: number = 0;
    const brokerIds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          partition = r.int32();
          break;
        case 16:
          brokerIds.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) brokerIds.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partition, brokerIds };
  },
});

export interface CreateTopicsRequest {
  readonly topics: readonly NewTopic[];
  readonly validateOnly: boolean;
  readonly guard?: MirrorGuard | undefined;
}
export const CreateTopicsRequest: MessageCodec<CreateTopicsRequest> = messageCodec<CreateTopicsRequest>({
  empty: () => ({ topics: [], validateOnly: false, guard: undefined }),
  write(w, m) {
    for (const item of m.topics) writeNested(w, 10, NewTopic, item);
    if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
    if (m.guard !== undefined) writeNested(w, 26, MirrorGuard, m.guard);
  },
  read(r, end) {
    const topics: NewTopic[] = [];
    let validateOnly: boolean = false;
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(readNested(r, NewTopic));
          break;
        case 16:
          validateOnly = r.bool();
          break;
        case 26:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, validateOnly, guard };
  },
});

export interface CreateTopicsResponse {
  readonly metadataOffset: number;
  readonly topics: readonly CreatedTopic[];
}
export const CreateTopicsResponse: MessageCodec<CreateTopicsResponse> = messageCodec<CreateTopicsResponse>({
  empty: () => ({ metadataOffset: 0, topics: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.topics) writeNested(w, 18, CreatedTopic, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const topics: CreatedTopic[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          topics.push(readNested(r, CreatedTopic));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, topics };
  },
});

export interface CreatedTopic {
  readonly outcome: Outcome | undefined;
  readonly topicId: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}
export const CreatedTopic: MessageCodec<CreatedTopic> = messageCodec<CreatedTopic>({
  empty: () => ({ outcome: undefined, topicId: '', partitions: 0, replicationFactor: 0 }),
  write(w, m) {
    if (m.outcome !== undefined) writeNested(w, 10, Outcome, m.outcome);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partitions !== 0) w.uint32(24).int32(m.partitions);
    if (m.replicationFactor !== 0) w.uint32(32).int32(m.replicationFactor);
  },
  read(r, end) {
    let outcome: Outcome | undefined = undefined;
    let topicId: string = '';
    let partitions: number = 0;
    let replicationFactor: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          outcome = readNested(r, Outcome);
          break;
        case 18:
          topicId = r.string();
          break;
        case 24:
          partitions = r.int32();
          break;
        case 32:
          replicationFactor = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { outcome, topicId, partitions, replicationFactor };
  },
});

export interface DeleteTopicsRequest {
  readonly names: readonly string[];
  /** Selects topics by id. This prevents deleting a new topic that has the name of a deleted one. */
  readonly topicIds: readonly string[];
}
export const DeleteTopicsRequest: MessageCodec<DeleteTopicsRequest> = messageCodec<DeleteTopicsRequest>({
  empty: () => ({ names: [], topicIds: [] }),
  write(w, m) {
    for (const item of m.names) w.uint32(10).string(item);
    for (const item of m.topicIds) w.uint32(18).string(item);
  },
  read(r, end) {
    const names: string[] = [];
    const topicIds: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          names.push(r.string());
          break;
        case 18:
          topicIds.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { names, topicIds };
  },
});

export interface DeleteKeptTopicsRequest {
  readonly names: readonly string[];
  readonly topicIds: readonly string[];
  readonly kept: readonly KeptTopic[];
}
export const DeleteKeptTopicsRequest: MessageCodec<DeleteKeptTopicsRequest> = messageCodec<DeleteKeptTopicsRequest>({
  empty: () => ({ names: [], topicIds: [], kept: [] }),
  write(w, m) {
    for (const item of m.names) w.uint32(10).string(item);
    for (const item of m.topicIds) w.uint32(18).string(item);
    for (const item of m.kept) writeNested(w, 26, KeptTopic, item);
  },
  read(r, end) {
    const names: string[] = [];
    const topicIds: string[] = [];
    const kept: KeptTopic[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          names.push(r.string());
          break;
        case 18:
          topicIds.push(r.string());
          break;
        case 26:
          kept.push(readNested(r, KeptTopic));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { names, topicIds, kept };
  },
});

/** The leaders of these epochs reject batches, and a saved cluster manifest has all their records. */
export interface KeptTopic {
  readonly tierId: string;
  readonly leaderEpochs: readonly number[];
}
export const KeptTopic: MessageCodec<KeptTopic> = messageCodec<KeptTopic>({
  empty: () => ({ tierId: '', leaderEpochs: [] }),
  write(w, m) {
    if (m.tierId !== '') w.uint32(10).string(m.tierId);
    if (m.leaderEpochs.length > 0) {
      w.uint32(18).fork();
      for (const item of m.leaderEpochs) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let tierId: string = '';
    const leaderEpochs: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierId = r.string();
          break;
        case 16:
          leaderEpochs.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) leaderEpochs.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierId, leaderEpochs };
  },
});

/** Outcomes for the names of the request, then for its ids. */
export interface DeleteTopicsResponse {
  readonly metadataOffset: number;
  readonly outcomes: readonly Outcome[];
  readonly topics: readonly DeletedTopic[];
}
export const DeleteTopicsResponse: MessageCodec<DeleteTopicsResponse> = messageCodec<DeleteTopicsResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [], topics: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
    for (const item of m.topics) writeNested(w, 26, DeletedTopic, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: Outcome[] = [];
    const topics: DeletedTopic[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, Outcome));
          break;
        case 26:
          topics.push(readNested(r, DeletedTopic));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes, topics };
  },
});

/** Fields that the controller does not know are empty. */
export interface DeletedTopic {
  readonly name: string;
  readonly topicId: string;
}
export const DeletedTopic: MessageCodec<DeletedTopic> = messageCodec<DeletedTopic>({
  empty: () => ({ name: '', topicId: '' }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
  },
  read(r, end) {
    let name: string = '';
    let topicId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topicId };
  },
});

export interface CreatePartitionsRequest {
  readonly topics: readonly GrowTopic[];
  readonly validateOnly: boolean;
  readonly guard?: MirrorGuard | undefined;
}
export const CreatePartitionsRequest: MessageCodec<CreatePartitionsRequest> = messageCodec<CreatePartitionsRequest>({
  empty: () => ({ topics: [], validateOnly: false, guard: undefined }),
  write(w, m) {
    for (const item of m.topics) writeNested(w, 10, GrowTopic, item);
    if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
    if (m.guard !== undefined) writeNested(w, 26, MirrorGuard, m.guard);
  },
  read(r, end) {
    const topics: GrowTopic[] = [];
    let validateOnly: boolean = false;
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(readNested(r, GrowTopic));
          break;
        case 16:
          validateOnly = r.bool();
          break;
        case 26:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, validateOnly, guard };
  },
});

export interface GrowTopic {
  readonly name: string;
  /** The new total. It must not be lower than the current number. */
  readonly partitions: number;
  /** Assignments for the new partitions only. Optional. */
  readonly assignments: readonly ReplicaAssignment[];
  readonly expectedTopic?: ExpectedTopic | undefined;
}
export const GrowTopic: MessageCodec<GrowTopic> = messageCodec<GrowTopic>({
  empty: () => ({ name: '', partitions: 0, assignments: [], expectedTopic: undefined }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.partitions !== 0) w.uint32(16).int32(m.partitions);
    for (const item of m.assignments) writeNested(w, 26, ReplicaAssignment, item);
    if (m.expectedTopic !== undefined) writeNested(w, 34, ExpectedTopic, m.expectedTopic);
  },
  read(r, end) {
    let name: string = '';
    let partitions: number = 0;
    const assignments: ReplicaAssignment[] = [];
    let expectedTopic: ExpectedTopic | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 16:
          partitions = r.int32();
          break;
        case 26:
          assignments.push(readNested(r, ReplicaAssignment));
          break;
        case 34:
          expectedTopic = readNested(r, ExpectedTopic);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, partitions, assignments, expectedTopic };
  },
});

/** The topic on which a change was planned. If another has its name now, the change is rejected with CONFLICT. */
export interface ExpectedTopic {
  readonly topicId: string;
}
export const ExpectedTopic: MessageCodec<ExpectedTopic> = messageCodec<ExpectedTopic>({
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

/** The value that a resource itself had when a change was planned. If it has another, the change is rejected with CONFLICT. */
export interface ExpectedValue {
  /** Absent: the resource did not set the config. */
  readonly value: string | undefined;
}
export const ExpectedValue: MessageCodec<ExpectedValue> = messageCodec<ExpectedValue>({
  empty: () => ({ value: undefined }),
  write(w, m) {
    if (m.value !== undefined) w.uint32(10).string(m.value);
  },
  read(r, end) {
    let value: string | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          value = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { value };
  },
});

export interface CreatePartitionsResponse {
  readonly metadataOffset: number;
  readonly outcomes: readonly Outcome[];
}
export const CreatePartitionsResponse: MessageCodec<CreatePartitionsResponse> = messageCodec<CreatePartitionsResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: Outcome[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, Outcome));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes };
  },
});

export interface AlterConfigsRequest {
  readonly changes: readonly ConfigChange[];
  readonly validateOnly: boolean;
  /** Resources that get an outcome of their own in the response. */
  readonly resources: readonly AlteredResource[];
  /** Turns tiering off even if older records that only some replicas have may be lost. The forwarding broker checks that. */
  readonly force: boolean;
  readonly guard?: MirrorGuard | undefined;
}
export const AlterConfigsRequest: MessageCodec<AlterConfigsRequest> = messageCodec<AlterConfigsRequest>({
  empty: () => ({ changes: [], validateOnly: false, resources: [], force: false, guard: undefined }),
  write(w, m) {
    for (const item of m.changes) writeNested(w, 10, ConfigChange, item);
    if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
    for (const item of m.resources) writeNested(w, 26, AlteredResource, item);
    if (m.force !== false) w.uint32(32).bool(m.force);
    if (m.guard !== undefined) writeNested(w, 42, MirrorGuard, m.guard);
  },
  read(r, end) {
    const changes: ConfigChange[] = [];
    let validateOnly: boolean = false;
    const resources: AlteredResource[] = [];
    let force: boolean = false;
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          changes.push(readNested(r, ConfigChange));
          break;
        case 16:
          validateOnly = r.bool();
          break;
        case 26:
          resources.push(readNested(r, AlteredResource));
          break;
        case 32:
          force = r.bool();
          break;
        case 42:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { changes, validateOnly, resources, force, guard };
  },
});

export interface AlteredResource {
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
  /** Resets all configs of the resource that `changes` does not name. */
  readonly replace: boolean;
}
export const AlteredResource: MessageCodec<AlteredResource> = messageCodec<AlteredResource>({
  empty: () => ({ resourceType: configResourceTypeCodec.empty, resourceName: '', replace: false }),
  write(w, m) {
    if (m.resourceType !== configResourceTypeCodec.empty) w.uint32(8).int32(configResourceTypeCodec.number(m.resourceType));
    if (m.resourceName !== '') w.uint32(18).string(m.resourceName);
    if (m.replace !== false) w.uint32(24).bool(m.replace);
  },
  read(r, end) {
    let resourceType: ConfigResourceType = configResourceTypeCodec.empty;
    let resourceName: string = '';
    let replace: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          resourceType = configResourceTypeCodec.name(r.int32());
          break;
        case 18:
          resourceName = r.string();
          break;
        case 24:
          replace = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { resourceType, resourceName, replace };
  },
});

export interface ConfigChange {
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
  readonly name: string;
  /** Absent: resets the config to its default. */
  readonly value: string | undefined;
  /** For configs that are lists: adds the value's items to the current list or removes them. */
  readonly listChange: ListChange;
  readonly expectedTopic?: ExpectedTopic | undefined;
  readonly expectedValue?: ExpectedValue | undefined;
}
export const ConfigChange: MessageCodec<ConfigChange> = messageCodec<ConfigChange>({
  empty: () => ({ resourceType: configResourceTypeCodec.empty, resourceName: '', name: '', value: undefined, listChange: listChangeCodec.empty, expectedTopic: undefined, expectedValue: undefined }),
  write(w, m) {
    if (m.resourceType !== configResourceTypeCodec.empty) w.uint32(8).int32(configResourceTypeCodec.number(m.resourceType));
    if (m.resourceName !== '') w.uint32(18).string(m.resourceName);
    if (m.name !== '') w.uint32(26).string(m.name);
    if (m.value !== undefined) w.uint32(34).string(m.value);
    if (m.listChange !== listChangeCodec.empty) w.uint32(40).int32(listChangeCodec.number(m.listChange));
    if (m.expectedTopic !== undefined) writeNested(w, 50, ExpectedTopic, m.expectedTopic);
    if (m.expectedValue !== undefined) writeNested(w, 58, ExpectedValue, m.expectedValue);
  },
  read(r, end) {
    let resourceType: ConfigResourceType = configResourceTypeCodec.empty;
    let resourceName: string = '';
    let name: string = '';
    let value: string | undefined = undefined;
    let listChange: ListChange = listChangeCodec.empty;
    let expectedTopic: ExpectedTopic | undefined = undefined;
    let expectedValue: ExpectedValue | undefined = undefined;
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
        case 40:
          listChange = listChangeCodec.name(r.int32());
          break;
        case 50:
          expectedTopic = readNested(r, ExpectedTopic);
          break;
        case 58:
          expectedValue = readNested(r, ExpectedValue);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { resourceType, resourceName, name, value, listChange, expectedTopic, expectedValue };
  },
});

/** All changes of one resource succeed or fail together. */
export interface AlterConfigsResponse {
  readonly metadataOffset: number;
  /** For each change, in the order of the request. */
  readonly outcomes: readonly Outcome[];
  /** For each of the request's `resources`. */
  readonly resourceOutcomes: readonly Outcome[];
}
export const AlterConfigsResponse: MessageCodec<AlterConfigsResponse> = messageCodec<AlterConfigsResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [], resourceOutcomes: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
    for (const item of m.resourceOutcomes) writeNested(w, 26, Outcome, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: Outcome[] = [];
    const resourceOutcomes: Outcome[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, Outcome));
          break;
        case 26:
          resourceOutcomes.push(readNested(r, Outcome));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes, resourceOutcomes };
  },
});

export interface AlterPartitionReassignmentsRequest {
  readonly reassignments: readonly PartitionReassignment[];
  /** Without this, reassignments that change the number of replicas are rejected. */
  readonly allowReplicationFactorChange: boolean;
}
export const AlterPartitionReassignmentsRequest: MessageCodec<AlterPartitionReassignmentsRequest> = messageCodec<AlterPartitionReassignmentsRequest>({
  empty: () => ({ reassignments: [], allowReplicationFactorChange: false }),
  write(w, m) {
    for (const item of m.reassignments) writeNested(w, 10, PartitionReassignment, item);
    if (m.allowReplicationFactorChange !== false) w.uint32(16).bool(m.allowReplicationFactorChange);
  },
  read(r, end) {
    const reassignments: PartitionReassignment[] = [];
    let allowReplicationFactorChange: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          reassignments.push(readNested(r, PartitionReassignment));
          break;
        case 16:
          allowReplicationFactorChange = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { reassignments, allowReplicationFactorChange };
  },
});

export interface PartitionReassignment {
  readonly topic: string;
  readonly partition: number;
  /** The brokers that will have the partition, preferred leader first. Absent: cancels the current move. */
  readonly replicas: BrokerList | undefined;
  readonly expectedTopic?: ExpectedTopic | undefined;
  /** The replicas on which the change was planned; during a move, its target. With others it is rejected with CONFLICT. */
  readonly expectedReplicas?: BrokerList | undefined;
}
export const PartitionReassignment: MessageCodec<PartitionReassignment> = messageCodec<PartitionReassignment>({
  empty: () => ({ topic: '', partition: 0, replicas: undefined, expectedTopic: undefined, expectedReplicas: undefined }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.replicas !== undefined) writeNested(w, 26, BrokerList, m.replicas);
    if (m.expectedTopic !== undefined) writeNested(w, 34, ExpectedTopic, m.expectedTopic);
    if (m.expectedReplicas !== undefined) writeNested(w, 42, BrokerList, m.expectedReplicas);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let replicas: BrokerList | undefined = undefined;
    let expectedTopic: ExpectedTopic | undefined = undefined;
    let expectedReplicas: BrokerList | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 26:
          replicas = readNested(r, BrokerList);
          break;
        case 34:
          expectedTopic = readNested(r, ExpectedTopic);
          break;
        case 42:
          expectedReplicas = readNested(r, BrokerList);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, replicas, expectedTopic, expectedReplicas };
  },
});

export interface AlterPartitionReassignmentsResponse {
  readonly metadataOffset: number;
  /** In the order of the request. */
  readonly outcomes: readonly Outcome[];
}
export const AlterPartitionReassignmentsResponse: MessageCodec<AlterPartitionReassignmentsResponse> = messageCodec<AlterPartitionReassignmentsResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: Outcome[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, Outcome));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes };
  },
});

export interface ElectLeadersRequest {
  /** Empty: moves all partitions to their preferred leaders, and the response has no outcomes. */
  readonly partitions: readonly PartitionName[];
  /**
   * Elects a replica outside ISR and ELR if there is no other. This can lose records, and is only allowed for named
   * partitions.
   */
  readonly unclean: boolean;
}
export const ElectLeadersRequest: MessageCodec<ElectLeadersRequest> = messageCodec<ElectLeadersRequest>({
  empty: () => ({ partitions: [], unclean: false }),
  write(w, m) {
    for (const item of m.partitions) writeNested(w, 10, PartitionName, item);
    if (m.unclean !== false) w.uint32(16).bool(m.unclean);
  },
  read(r, end) {
    const partitions: PartitionName[] = [];
    let unclean: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          partitions.push(readNested(r, PartitionName));
          break;
        case 16:
          unclean = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitions, unclean };
  },
});

export interface RepairReplicaRequest {
  readonly topicId: string;
  readonly partition: number;
  /** The broker whose replica is replaced. */
  readonly brokerId: number;
  /** The broker whose replica is copied. It must be in the ISR. */
  readonly sourceId: number;
  /** Otherwise the request gets POLICY_VIOLATION if the ISR is too small without the replaced replica. */
  readonly allowWritePause: boolean;
  readonly validateOnly: boolean;
}
export const RepairReplicaRequest: MessageCodec<RepairReplicaRequest> = messageCodec<RepairReplicaRequest>({
  empty: () => ({ topicId: '', partition: 0, brokerId: 0, sourceId: 0, allowWritePause: false, validateOnly: false }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.brokerId !== 0) w.uint32(24).int32(m.brokerId);
    if (m.sourceId !== 0) w.uint32(32).int32(m.sourceId);
    if (m.allowWritePause !== false) w.uint32(40).bool(m.allowWritePause);
    if (m.validateOnly !== false) w.uint32(48).bool(m.validateOnly);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let brokerId: number = 0;
    let sourceId: number = 0;
    let allowWritePause: boolean = false;
    let validateOnly: boolean = false;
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
          brokerId = r.int32();
          break;
        case 32:
          sourceId = r.int32();
          break;
        case 40:
          allowWritePause = r.bool();
          break;
        case 48:
          validateOnly = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, brokerId, sourceId, allowWritePause, validateOnly };
  },
});

export interface RepairReplicaResponse {
  readonly metadataOffset: number;
}
export const RepairReplicaResponse: MessageCodec<RepairReplicaResponse> = messageCodec<RepairReplicaResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

export interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}
export const PartitionName: MessageCodec<PartitionName> = messageCodec<PartitionName>({
  empty: () => ({ topic: '', partition: 0 }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition };
  },
});

export interface ElectLeadersResponse {
  readonly metadataOffset: number;
  readonly outcomes: readonly Outcome[];
}
export const ElectLeadersResponse: MessageCodec<ElectLeadersResponse> = messageCodec<ElectLeadersResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: Outcome[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, Outcome));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes };
  },
});

export interface BeginAdoptionRequest {
  readonly partitions: readonly PartitionName[];
}
export const BeginAdoptionRequest: MessageCodec<BeginAdoptionRequest> = messageCodec<BeginAdoptionRequest>({
  empty: () => ({ partitions: [] }),
  write(w, m) {
    for (const item of m.partitions) writeNested(w, 10, PartitionName, item);
  },
  read(r, end) {
    const partitions: PartitionName[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          partitions.push(readNested(r, PartitionName));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitions };
  },
});

export interface FinishAdoptionRequest {
  readonly partitions: readonly AdoptedPartition[];
}
export const FinishAdoptionRequest: MessageCodec<FinishAdoptionRequest> = messageCodec<FinishAdoptionRequest>({
  empty: () => ({ partitions: [] }),
  write(w, m) {
    for (const item of m.partitions) writeNested(w, 10, AdoptedPartition, item);
  },
  read(r, end) {
    const partitions: AdoptedPartition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          partitions.push(readNested(r, AdoptedPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitions };
  },
});

export interface RenewLeadersRequest {
  readonly partitions: readonly AdoptedPartition[];
}
export const RenewLeadersRequest: MessageCodec<RenewLeadersRequest> = messageCodec<RenewLeadersRequest>({
  empty: () => ({ partitions: [] }),
  write(w, m) {
    for (const item of m.partitions) writeNested(w, 10, AdoptedPartition, item);
  },
  read(r, end) {
    const partitions: AdoptedPartition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          partitions.push(readNested(r, AdoptedPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitions };
  },
});

export interface RemoveTailRequest {
  readonly topicId: string;
  readonly partition: number;
  /** The removal ends this epoch, so a repeated or late request fails. */
  readonly leaderEpoch: number;
  /** The first offset to remove. */
  readonly offset: number;
  /** The topic must have mirror.state=mirroring, and not stopped. */
  readonly isMirroring: boolean;
  readonly guard?: MirrorGuard | undefined;
}
export const RemoveTailRequest: MessageCodec<RemoveTailRequest> = messageCodec<RemoveTailRequest>({
  empty: () => ({ topicId: '', partition: 0, leaderEpoch: 0, offset: 0, isMirroring: false, guard: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.offset !== 0) int64Write(w.uint32(32), m.offset);
    if (m.isMirroring !== false) w.uint32(40).bool(m.isMirroring);
    if (m.guard !== undefined) writeNested(w, 50, MirrorGuard, m.guard);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let offset: number = 0;
    let isMirroring: boolean = false;
    let guard: MirrorGuard | undefined = undefined;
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
          leaderEpoch = r.int32();
          break;
        case 32:
          offset = int64Read(r);
          break;
        case 40:
          isMirroring = r.bool();
          break;
        case 50:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leaderEpoch, offset, isMirroring, guard };
  },
});

export interface RemoveTailResponse {
  readonly metadataOffset: number;
}
export const RemoveTailResponse: MessageCodec<RemoveTailResponse> = messageCodec<RemoveTailResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

export interface AdoptedPartition {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
}
export const AdoptedPartition: MessageCodec<AdoptedPartition> = messageCodec<AdoptedPartition>({
  empty: () => ({ topicId: '', partition: 0, leaderEpoch: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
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
          leaderEpoch = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leaderEpoch };
  },
});

export interface AdoptionResponse {
  readonly metadataOffset: number;
  readonly outcomes: readonly Outcome[];
}
export const AdoptionResponse: MessageCodec<AdoptionResponse> = messageCodec<AdoptionResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: Outcome[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, Outcome));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes };
  },
});

export interface ResetStoreRequest {
  /** The cluster folder to give up. So a repeated request cannot give up the new folder too. */
  readonly storeId: string;
  /** Also if older records that only some replicas have may be lost. The forwarding broker checks that. */
  readonly force: boolean;
}
export const ResetStoreRequest: MessageCodec<ResetStoreRequest> = messageCodec<ResetStoreRequest>({
  empty: () => ({ storeId: '', force: false }),
  write(w, m) {
    if (m.storeId !== '') w.uint32(10).string(m.storeId);
    if (m.force !== false) w.uint32(16).bool(m.force);
  },
  read(r, end) {
    let storeId: string = '';
    let force: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          storeId = r.string();
          break;
        case 16:
          force = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { storeId, force };
  },
});

export interface ResetStoreResponse {
  readonly metadataOffset: number;
  /** The id of the new cluster folder. */
  readonly storeId: string;
}
export const ResetStoreResponse: MessageCodec<ResetStoreResponse> = messageCodec<ResetStoreResponse>({
  empty: () => ({ metadataOffset: 0, storeId: '' }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.storeId !== '') w.uint32(18).string(m.storeId);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let storeId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          storeId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, storeId };
  },
});

export interface ConfirmKeeperRequest {
  readonly storeId: string;
  /** Of `__tier_state`. */
  readonly leaderEpoch: number;
  /** Becomes the saved cluster manifest if that is still `previous`. If it is empty, nothing changes. */
  readonly clusterManifest: string;
  readonly previous: string;
}
export const ConfirmKeeperRequest: MessageCodec<ConfirmKeeperRequest> = messageCodec<ConfirmKeeperRequest>({
  empty: () => ({ storeId: '', leaderEpoch: 0, clusterManifest: '', previous: '' }),
  write(w, m) {
    if (m.storeId !== '') w.uint32(10).string(m.storeId);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
    if (m.clusterManifest !== '') w.uint32(26).string(m.clusterManifest);
    if (m.previous !== '') w.uint32(34).string(m.previous);
  },
  read(r, end) {
    let storeId: string = '';
    let leaderEpoch: number = 0;
    let clusterManifest: string = '';
    let previous: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          storeId = r.string();
          break;
        case 16:
          leaderEpoch = r.int32();
          break;
        case 26:
          clusterManifest = r.string();
          break;
        case 34:
          previous = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { storeId, leaderEpoch, clusterManifest, previous };
  },
});

export interface ConfirmKeeperResponse {
  readonly metadataOffset: number;
  /** The name of the saved cluster manifest after this request. */
  readonly clusterManifest: string;
}
export const ConfirmKeeperResponse: MessageCodec<ConfirmKeeperResponse> = messageCodec<ConfirmKeeperResponse>({
  empty: () => ({ metadataOffset: 0, clusterManifest: '' }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.clusterManifest !== '') w.uint32(18).string(m.clusterManifest);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let clusterManifest: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          clusterManifest = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, clusterManifest };
  },
});

export interface OpenStoreRequest {
}
export const OpenStoreRequest: MessageCodec<OpenStoreRequest> = messageCodec<OpenStoreRequest>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface StorageChangeResponse {
  readonly metadataOffset: number;
}
export const StorageChangeResponse: MessageCodec<StorageChangeResponse> = messageCodec<StorageChangeResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

/** What must still be current when the controller decides. */
export interface StorageCoordinatorFence {
  readonly storeId: string;
  /** Of `__tier_state`. */
  readonly leaderEpoch: number;
  readonly clusterManifest: string;
}
export const StorageCoordinatorFence: MessageCodec<StorageCoordinatorFence> = messageCodec<StorageCoordinatorFence>({
  empty: () => ({ storeId: '', leaderEpoch: 0, clusterManifest: '' }),
  write(w, m) {
    if (m.storeId !== '') w.uint32(10).string(m.storeId);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
    if (m.clusterManifest !== '') w.uint32(26).string(m.clusterManifest);
  },
  read(r, end) {
    let storeId: string = '';
    let leaderEpoch: number = 0;
    let clusterManifest: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          storeId = r.string();
          break;
        case 16:
          leaderEpoch = r.int32();
          break;
        case 26:
          clusterManifest = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { storeId, leaderEpoch, clusterManifest };
  },
});

export interface CreateFromHeadsRequest {
  readonly fence: StorageCoordinatorFence | undefined;
  readonly topics: readonly TopicFromManifests[];
  readonly isOfRestore: boolean;
}
export const CreateFromHeadsRequest: MessageCodec<CreateFromHeadsRequest> = messageCodec<CreateFromHeadsRequest>({
  empty: () => ({ fence: undefined, topics: [], isOfRestore: false }),
  write(w, m) {
    if (m.fence !== undefined) writeNested(w, 10, StorageCoordinatorFence, m.fence);
    for (const item of m.topics) writeNested(w, 18, TopicFromManifests, item);
    if (m.isOfRestore !== false) w.uint32(24).bool(m.isOfRestore);
  },
  read(r, end) {
    let fence: StorageCoordinatorFence | undefined = undefined;
    const topics: TopicFromManifests[] = [];
    let isOfRestore: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          fence = readNested(r, StorageCoordinatorFence);
          break;
        case 18:
          topics.push(readNested(r, TopicFromManifests));
          break;
        case 24:
          isOfRestore = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { fence, topics, isOfRestore };
  },
});

export interface TopicFromManifests {
  readonly name: string;
  readonly topicId: string;
  /**
   * The tier id under which the saved cluster manifest has the partition manifests. Empty for a topic that starts
   * without records.
   */
  readonly tierId: string;
  readonly partitions: number;
  /** -1 for the cluster's default. */
  readonly replicationFactor: number;
  readonly configs: ReadonlyMap<string, string>;
  /** The first leader epoch of each partition that has a manifest. */
  readonly leaderEpochs: readonly number[];
  /** The declarations of its queues. They get its topic id. */
  readonly queues: readonly QueueRecord[];
}
export const TopicFromManifests: MessageCodec<TopicFromManifests> = messageCodec<TopicFromManifests>({
  empty: () => ({ name: '', topicId: '', tierId: '', partitions: 0, replicationFactor: 0, configs: new Map(), leaderEpochs: [], queues: [] }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.tierId !== '') w.uint32(26).string(m.tierId);
    if (m.partitions !== 0) w.uint32(32).int32(m.partitions);
    if (m.replicationFactor !== 0) w.uint32(40).int32(m.replicationFactor);
    for (const [key, value] of m.configs) w.uint32(50).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
    if (m.leaderEpochs.length > 0) {
      w.uint32(58).fork();
      for (const item of m.leaderEpochs) w.int32(item);
      w.ldelim();
    }
    for (const item of m.queues) writeNested(w, 66, QueueRecord, item);
  },
  read(r, end) {
    let name: string = '';
    let topicId: string = '';
    let tierId: string = '';
    let partitions: number = 0;
    let replicationFactor: number = 0;
    const configs: Map<string, string> = new Map();
    const leaderEpochs: number[] = [];
    const queues: QueueRecord[] = [];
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
          tierId = r.string();
          break;
        case 32:
          partitions = r.int32();
          break;
        case 40:
          replicationFactor = r.int32();
          break;
        case 50:
          readMapEntry(r, configs);
          break;
        case 56:
          leaderEpochs.push(r.int32());
          break;
        case 58:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) leaderEpochs.push(r.int32());
          break;
        case 66:
          queues.push(readNested(r, QueueRecord));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topicId, tierId, partitions, replicationFactor, configs, leaderEpochs, queues };
  },
});

export interface BeginRestoreRequest {
  readonly fence: StorageCoordinatorFence | undefined;
  /** Empty: the request is only checked. */
  readonly restoreId: string;
  /** Of the cluster. */
  readonly configs: ReadonlyMap<string, string>;
  readonly nextProducerId: number;
}
export const BeginRestoreRequest: MessageCodec<BeginRestoreRequest> = messageCodec<BeginRestoreRequest>({
  empty: () => ({ fence: undefined, restoreId: '', configs: new Map(), nextProducerId: 0 }),
  write(w, m) {
    if (m.fence !== undefined) writeNested(w, 10, StorageCoordinatorFence, m.fence);
    if (m.restoreId !== '') w.uint32(18).string(m.restoreId);
    for (const [key, value] of m.configs) w.uint32(26).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
    if (m.nextProducerId !== 0) int64Write(w.uint32(32), m.nextProducerId);
  },
  read(r, end) {
    let fence: StorageCoordinatorFence | undefined = undefined;
    let restoreId: string = '';
    const configs: Map<string, string> = new Map();
    let nextProducerId: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          fence = readNested(r, StorageCoordinatorFence);
          break;
        case 18:
          restoreId = r.string();
          break;
        case 26:
          readMapEntry(r, configs);
          break;
        case 32:
          nextProducerId = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { fence, restoreId, configs, nextProducerId };
  },
});

export interface ContinueRestoreRequest {
  /** Its `cluster_manifest` is ignored. */
  readonly fence: StorageCoordinatorFence | undefined;
  /** ACLs, credentials, quotas and configs of groups. */
  readonly records: readonly MetadataRecord[];
  readonly isLast: boolean;
  /** The level of a restore point from before level 18. The last step converts its topics and queues. */
  readonly pointLevel: number | undefined;
}
export const ContinueRestoreRequest: MessageCodec<ContinueRestoreRequest> = messageCodec<ContinueRestoreRequest>({
  empty: () => ({ fence: undefined, records: [], isLast: false, pointLevel: undefined }),
  write(w, m) {
    if (m.fence !== undefined) writeNested(w, 10, StorageCoordinatorFence, m.fence);
    for (const item of m.records) writeNested(w, 18, MetadataRecord, item);
    if (m.isLast !== false) w.uint32(24).bool(m.isLast);
    if (m.pointLevel !== undefined) w.uint32(32).int32(m.pointLevel);
  },
  read(r, end) {
    let fence: StorageCoordinatorFence | undefined = undefined;
    const records: MetadataRecord[] = [];
    let isLast: boolean = false;
    let pointLevel: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          fence = readNested(r, StorageCoordinatorFence);
          break;
        case 18:
          records.push(readNested(r, MetadataRecord));
          break;
        case 24:
          isLast = r.bool();
          break;
        case 32:
          pointLevel = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { fence, records, isLast, pointLevel };
  },
});

export interface ConfirmMetadataRequest {
}
export const ConfirmMetadataRequest: MessageCodec<ConfirmMetadataRequest> = messageCodec<ConfirmMetadataRequest>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface ConfirmMetadataResponse {
  readonly metadataOffset: number;
}
export const ConfirmMetadataResponse: MessageCodec<ConfirmMetadataResponse> = messageCodec<ConfirmMetadataResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

export interface DescribeFeaturesRequest {
}
export const DescribeFeaturesRequest: MessageCodec<DescribeFeaturesRequest> = messageCodec<DescribeFeaturesRequest>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface DescribeFeaturesResponse {
  /** The levels in force. */
  readonly levels: readonly FeatureLevelRecord[];
  /** The voters, then the registered brokers. A node with both roles is listed twice. */
  readonly nodes: readonly NodeFeatures[];
}
export const DescribeFeaturesResponse: MessageCodec<DescribeFeaturesResponse> = messageCodec<DescribeFeaturesResponse>({
  empty: () => ({ levels: [], nodes: [] }),
  write(w, m) {
    for (const item of m.levels) writeNested(w, 10, FeatureLevelRecord, item);
    for (const item of m.nodes) writeNested(w, 18, NodeFeatures, item);
  },
  read(r, end) {
    const levels: FeatureLevelRecord[] = [];
    const nodes: NodeFeatures[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          levels.push(readNested(r, FeatureLevelRecord));
          break;
        case 18:
          nodes.push(readNested(r, NodeFeatures));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { levels, nodes };
  },
});

export interface NodeFeatures {
  readonly nodeId: number;
  readonly isController: boolean;
  /** Of a broker: what it supported when it last registered. Empty for a controller that does not answer. */
  readonly supported: readonly FeatureRange[];
}
export const NodeFeatures: MessageCodec<NodeFeatures> = messageCodec<NodeFeatures>({
  empty: () => ({ nodeId: 0, isController: false, supported: [] }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.isController !== false) w.uint32(16).bool(m.isController);
    for (const item of m.supported) writeNested(w, 26, FeatureRange, item);
  },
  read(r, end) {
    let nodeId: number = 0;
    let isController: boolean = false;
    const supported: FeatureRange[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 16:
          isController = r.bool();
          break;
        case 26:
          supported.push(readNested(r, FeatureRange));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, isController, supported };
  },
});

export interface UpdateFeaturesRequest {
  readonly name: string;
  readonly level: number;
  readonly validateOnly: boolean;
}
export const UpdateFeaturesRequest: MessageCodec<UpdateFeaturesRequest> = messageCodec<UpdateFeaturesRequest>({
  empty: () => ({ name: '', level: 0, validateOnly: false }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.level !== 0) w.uint32(16).uint32(m.level);
    if (m.validateOnly !== false) w.uint32(24).bool(m.validateOnly);
  },
  read(r, end) {
    let name: string = '';
    let level: number = 0;
    let validateOnly: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 16:
          level = r.uint32();
          break;
        case 24:
          validateOnly = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, level, validateOnly };
  },
});

export interface UpdateFeaturesResponse {
  readonly metadataOffset: number;
}
export const UpdateFeaturesResponse: MessageCodec<UpdateFeaturesResponse> = messageCodec<UpdateFeaturesResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

export interface UnregisterBrokerRequest {
  readonly brokerId: number;
  /** Rejects while a partition has a replica on the broker. */
  readonly onlyIfEmpty: boolean;
}
export const UnregisterBrokerRequest: MessageCodec<UnregisterBrokerRequest> = messageCodec<UnregisterBrokerRequest>({
  empty: () => ({ brokerId: 0, onlyIfEmpty: false }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.onlyIfEmpty !== false) w.uint32(16).bool(m.onlyIfEmpty);
  },
  read(r, end) {
    let brokerId: number = 0;
    let onlyIfEmpty: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          onlyIfEmpty = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, onlyIfEmpty };
  },
});

export interface UnregisterBrokerResponse {
  readonly metadataOffset: number;
}
export const UnregisterBrokerResponse: MessageCodec<UnregisterBrokerResponse> = messageCodec<UnregisterBrokerResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

export interface MayStopRequest {
  readonly nodeId: number;
  /** Reserves nothing. */
  readonly validateOnly: boolean;
}
export const MayStopRequest: MessageCodec<MayStopRequest> = messageCodec<MayStopRequest>({
  empty: () => ({ nodeId: 0, validateOnly: false }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
  },
  read(r, end) {
    let nodeId: number = 0;
    let validateOnly: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 16:
          validateOnly = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, validateOnly };
  },
});

export interface MayStopResponse {
  readonly allowed: boolean;
  /** Why the node must not stop now; empty if it may. */
  readonly reasons: readonly string[];
  /** Harm that the stop does, and that no waiting prevents. */
  readonly warnings: readonly string[];
  /** The node must stop within this time, or ask again; 0 if nothing is reserved. */
  readonly reservedMs: number;
}
export const MayStopResponse: MessageCodec<MayStopResponse> = messageCodec<MayStopResponse>({
  empty: () => ({ allowed: false, reasons: [], warnings: [], reservedMs: 0 }),
  write(w, m) {
    if (m.allowed !== false) w.uint32(8).bool(m.allowed);
    for (const item of m.reasons) w.uint32(18).string(item);
    for (const item of m.warnings) w.uint32(26).string(item);
    if (m.reservedMs !== 0) w.uint32(32).uint32(m.reservedMs);
  },
  read(r, end) {
    let allowed: boolean = false;
    const reasons: string[] = [];
    const warnings: string[] = [];
    let reservedMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          allowed = r.bool();
          break;
        case 18:
          reasons.push(r.string());
          break;
        case 26:
          warnings.push(r.string());
          break;
        case 32:
          reservedMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { allowed, reasons, warnings, reservedMs };
  },
});

export interface CreateAclsRequest {
  readonly acls: readonly Acl[];
  readonly guard?: MirrorGuard | undefined;
}
export const CreateAclsRequest: MessageCodec<CreateAclsRequest> = messageCodec<CreateAclsRequest>({
  empty: () => ({ acls: [], guard: undefined }),
  write(w, m) {
    for (const item of m.acls) writeNested(w, 10, Acl, item);
    if (m.guard !== undefined) writeNested(w, 18, MirrorGuard, m.guard);
  },
  read(r, end) {
    const acls: Acl[] = [];
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          acls.push(readNested(r, Acl));
          break;
        case 18:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { acls, guard };
  },
});

export interface CreateAclsResponse {
  readonly metadataOffset: number;
  /** In the order of the request. Creating an ACL that exists succeeds. */
  readonly outcomes: readonly Outcome[];
}
export const CreateAclsResponse: MessageCodec<CreateAclsResponse> = messageCodec<CreateAclsResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: Outcome[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, Outcome));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes };
  },
});

/** Selects ACLs. An absent text and the value ANY select all. UNSPECIFIED is rejected. */
export interface AclFilter {
  readonly resourceType: AclResourceType;
  readonly resourceName: string | undefined;
  /** MATCH selects the ACLs that apply to the name: literal ones, "*" and prefixes. */
  readonly patternType: AclPatternType;
  readonly principal: string | undefined;
  readonly host: string | undefined;
  readonly operation: AclOperation;
  readonly permission: AclPermission;
}
export const AclFilter: MessageCodec<AclFilter> = messageCodec<AclFilter>({
  empty: () => ({ resourceType: aclResourceTypeCodec.empty, resourceName: undefined, patternType: aclPatternTypeCodec.empty, principal: undefined, host: undefined, operation: aclOperationCodec.empty, permission: aclPermissionCodec.empty }),
  write(w, m) {
    if (m.resourceType !== aclResourceTypeCodec.empty) w.uint32(8).int32(aclResourceTypeCodec.number(m.resourceType));
    if (m.resourceName !== undefined) w.uint32(18).string(m.resourceName);
    if (m.patternType !== aclPatternTypeCodec.empty) w.uint32(24).int32(aclPatternTypeCodec.number(m.patternType));
    if (m.principal !== undefined) w.uint32(34).string(m.principal);
    if (m.host !== undefined) w.uint32(42).string(m.host);
    if (m.operation !== aclOperationCodec.empty) w.uint32(48).int32(aclOperationCodec.number(m.operation));
    if (m.permission !== aclPermissionCodec.empty) w.uint32(56).int32(aclPermissionCodec.number(m.permission));
  },
  read(r, end) {
    let resourceType: AclResourceType = aclResourceTypeCodec.empty;
    let resourceName: string | undefined = undefined;
    let patternType: AclPatternType = aclPatternTypeCodec.empty;
    let principal: string | undefined = undefined;
    let host: string | undefined = undefined;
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

export interface DeleteAclsRequest {
  readonly filters: readonly AclFilter[];
  readonly guard?: MirrorGuard | undefined;
}
export const DeleteAclsRequest: MessageCodec<DeleteAclsRequest> = messageCodec<DeleteAclsRequest>({
  empty: () => ({ filters: [], guard: undefined }),
  write(w, m) {
    for (const item of m.filters) writeNested(w, 10, AclFilter, item);
    if (m.guard !== undefined) writeNested(w, 18, MirrorGuard, m.guard);
  },
  read(r, end) {
    const filters: AclFilter[] = [];
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          filters.push(readNested(r, AclFilter));
          break;
        case 18:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { filters, guard };
  },
});

export interface DeleteAclsResponse {
  readonly metadataOffset: number;
  /** For each filter, in the order of the request. */
  readonly results: readonly DeletedAcls[];
}
export const DeleteAclsResponse: MessageCodec<DeleteAclsResponse> = messageCodec<DeleteAclsResponse>({
  empty: () => ({ metadataOffset: 0, results: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.results) writeNested(w, 18, DeletedAcls, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const results: DeletedAcls[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          results.push(readNested(r, DeletedAcls));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, results };
  },
});

export interface DeletedAcls {
  readonly outcome: Outcome | undefined;
  readonly acls: readonly Acl[];
}
export const DeletedAcls: MessageCodec<DeletedAcls> = messageCodec<DeletedAcls>({
  empty: () => ({ outcome: undefined, acls: [] }),
  write(w, m) {
    if (m.outcome !== undefined) writeNested(w, 10, Outcome, m.outcome);
    for (const item of m.acls) writeNested(w, 18, Acl, item);
  },
  read(r, end) {
    let outcome: Outcome | undefined = undefined;
    const acls: Acl[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          outcome = readNested(r, Outcome);
          break;
        case 18:
          acls.push(readNested(r, Acl));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { outcome, acls };
  },
});

export interface DescribeQuorumRequest {
}
export const DescribeQuorumRequest: MessageCodec<DescribeQuorumRequest> = messageCodec<DescribeQuorumRequest>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface DescribeQuorumResponse {
  readonly clusterId: string;
  /** -1 if no leader is known. */
  readonly leaderId: number;
  readonly epoch: number;
  readonly commitOffset: number;
  readonly voters: readonly QuorumReplica[];
  readonly observers: readonly QuorumReplica[];
  /** Id of the responding node. */
  readonly nodeId: number;
  /** Only the leader tells it, and only to nodes. */
  readonly history: MetadataHistory | undefined;
  /** Whether the responding node is the active controller, at level 18 or more. Version 0.3.0 does not tell it. */
  readonly isConverted: boolean;
}
export const DescribeQuorumResponse: MessageCodec<DescribeQuorumResponse> = messageCodec<DescribeQuorumResponse>({
  empty: () => ({ clusterId: '', leaderId: 0, epoch: 0, commitOffset: 0, voters: [], observers: [], nodeId: 0, history: undefined, isConverted: false }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
    if (m.leaderId !== 0) w.uint32(16).int32(m.leaderId);
    if (m.epoch !== 0) int64Write(w.uint32(24), m.epoch);
    if (m.commitOffset !== 0) int64Write(w.uint32(32), m.commitOffset);
    for (const item of m.voters) writeNested(w, 42, QuorumReplica, item);
    for (const item of m.observers) writeNested(w, 50, QuorumReplica, item);
    if (m.nodeId !== 0) w.uint32(56).int32(m.nodeId);
    if (m.history !== undefined) writeNested(w, 114, MetadataHistory, m.history);
    if (m.isConverted !== false) w.uint32(120).bool(m.isConverted);
  },
  read(r, end) {
    let clusterId: string = '';
    let leaderId: number = 0;
    let epoch: number = 0;
    let commitOffset: number = 0;
    const voters: QuorumReplica[] = [];
    const observers: QuorumReplica[] = [];
    let nodeId: number = 0;
    let history: MetadataHistory | undefined = undefined;
    let isConverted: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        case 16:
          leaderId = r.int32();
          break;
        case 24:
          epoch = int64Read(r);
          break;
        case 32:
          commitOffset = int64Read(r);
          break;
        case 42:
          voters.push(readNested(r, QuorumReplica));
          break;
        case 50:
          observers.push(readNested(r, QuorumReplica));
          break;
        case 56:
          nodeId = r.int32();
          break;
        case 114:
          history = readNested(r, MetadataHistory);
          break;
        case 120:
          isConverted = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId, leaderId, epoch, commitOffset, voters, observers, nodeId, history, isConverted };
  },
});

/** Identifies a node's metadata. Two quorums can reach the same cluster id, offset and epoch with different records. */
export interface MetadataHistory {
  readonly clusterId: string;
  readonly offset: number;
  readonly epoch: number;
  /** The last recovery of the quorum; empty for none. */
  readonly recoveryId: string;
  /** In ascending order. The requests of brokers have only the first and the last. */
  readonly marks: readonly TermMark[];
}
export const MetadataHistory: MessageCodec<MetadataHistory> = messageCodec<MetadataHistory>({
  empty: () => ({ clusterId: '', offset: 0, epoch: 0, recoveryId: '', marks: [] }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
    if (m.offset !== 0) int64Write(w.uint32(16), m.offset);
    if (m.epoch !== 0) int64Write(w.uint32(24), m.epoch);
    if (m.recoveryId !== '') w.uint32(34).string(m.recoveryId);
    for (const item of m.marks) writeNested(w, 42, TermMark, item);
  },
  read(r, end) {
    let clusterId: string = '';
    let offset: number = 0;
    let epoch: number = 0;
    let recoveryId: string = '';
    const marks: TermMark[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        case 16:
          offset = int64Read(r);
          break;
        case 24:
          epoch = int64Read(r);
          break;
        case 34:
          recoveryId = r.string();
          break;
        case 42:
          marks.push(readNested(r, TermMark));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId, offset, epoch, recoveryId, marks };
  },
});

/** The first batch of a term. */
export interface TermMark {
  readonly epoch: number;
  readonly offset: number;
  readonly id: string;
}
export const TermMark: MessageCodec<TermMark> = messageCodec<TermMark>({
  empty: () => ({ epoch: 0, offset: 0, id: '' }),
  write(w, m) {
    if (m.epoch !== 0) int64Write(w.uint32(8), m.epoch);
    if (m.offset !== 0) int64Write(w.uint32(16), m.offset);
    if (m.id !== '') w.uint32(26).string(m.id);
  },
  read(r, end) {
    let epoch: number = 0;
    let offset: number = 0;
    let id: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          epoch = int64Read(r);
          break;
        case 16:
          offset = int64Read(r);
          break;
        case 26:
          id = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { epoch, offset, id };
  },
});

export interface QuorumReplica {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly address: string;
  /** -1 if the responding node does not know it; only the leader knows it for other nodes. */
  readonly logEndOffset: number;
  /** Time since the last message from this node, in ms; -1 if unknown. */
  readonly lastContactMs: number;
  /** How long the node has been behind the leader's log, in ms; -1 if unknown. */
  readonly behindMs: number;
}
export const QuorumReplica: MessageCodec<QuorumReplica> = messageCodec<QuorumReplica>({
  empty: () => ({ nodeId: 0, directoryId: '', address: '', logEndOffset: 0, lastContactMs: 0, behindMs: 0 }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.directoryId !== '') w.uint32(18).string(m.directoryId);
    if (m.address !== '') w.uint32(26).string(m.address);
    if (m.logEndOffset !== 0) int64Write(w.uint32(32), m.logEndOffset);
    if (m.lastContactMs !== 0) int64Write(w.uint32(40), m.lastContactMs);
    if (m.behindMs !== 0) int64Write(w.uint32(48), m.behindMs);
  },
  read(r, end) {
    let nodeId: number = 0;
    let directoryId: string = '';
    let address: string = '';
    let logEndOffset: number = 0;
    let lastContactMs: number = 0;
    let behindMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 18:
          directoryId = r.string();
          break;
        case 26:
          address = r.string();
          break;
        case 32:
          logEndOffset = int64Read(r);
          break;
        case 40:
          lastContactMs = int64Read(r);
          break;
        case 48:
          behindMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, directoryId, address, logEndOffset, lastContactMs, behindMs };
  },
});

export interface AddVoterRequest {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly address: string;
}
export const AddVoterRequest: MessageCodec<AddVoterRequest> = messageCodec<AddVoterRequest>({
  empty: () => ({ nodeId: 0, directoryId: '', address: '' }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.directoryId !== '') w.uint32(18).string(m.directoryId);
    if (m.address !== '') w.uint32(26).string(m.address);
  },
  read(r, end) {
    let nodeId: number = 0;
    let directoryId: string = '';
    let address: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 18:
          directoryId = r.string();
          break;
        case 26:
          address = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, directoryId, address };
  },
});

export interface AddVoterResponse {
}
export const AddVoterResponse: MessageCodec<AddVoterResponse> = messageCodec<AddVoterResponse>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface RemoveVoterRequest {
  readonly nodeId: number;
  readonly directoryId: string;
  /** Another directory of this node gets the vote next. Until then, no voter may stop whom the majority needs. */
  readonly isReplaced: boolean;
}
export const RemoveVoterRequest: MessageCodec<RemoveVoterRequest> = messageCodec<RemoveVoterRequest>({
  empty: () => ({ nodeId: 0, directoryId: '', isReplaced: false }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.directoryId !== '') w.uint32(18).string(m.directoryId);
    if (m.isReplaced !== false) w.uint32(24).bool(m.isReplaced);
  },
  read(r, end) {
    let nodeId: number = 0;
    let directoryId: string = '';
    let isReplaced: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 18:
          directoryId = r.string();
          break;
        case 24:
          isReplaced = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, directoryId, isReplaced };
  },
});

export interface RemoveVoterResponse {
}
export const RemoveVoterResponse: MessageCodec<RemoveVoterResponse> = messageCodec<RemoveVoterResponse>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface AlterClientQuotasRequest {
  readonly alterations: readonly QuotaAlteration[];
  readonly validateOnly: boolean;
  readonly guard?: MirrorGuard | undefined;
}
export const AlterClientQuotasRequest: MessageCodec<AlterClientQuotasRequest> = messageCodec<AlterClientQuotasRequest>({
  empty: () => ({ alterations: [], validateOnly: false, guard: undefined }),
  write(w, m) {
    for (const item of m.alterations) writeNested(w, 10, QuotaAlteration, item);
    if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
    if (m.guard !== undefined) writeNested(w, 26, MirrorGuard, m.guard);
  },
  read(r, end) {
    const alterations: QuotaAlteration[] = [];
    let validateOnly: boolean = false;
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          alterations.push(readNested(r, QuotaAlteration));
          break;
        case 16:
          validateOnly = r.bool();
          break;
        case 26:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { alterations, validateOnly, guard };
  },
});

/** All changes of one entity succeed or fail together. */
export interface QuotaAlteration {
  readonly entity: readonly QuotaEntityPart[];
  readonly changes: readonly QuotaChange[];
}
export const QuotaAlteration: MessageCodec<QuotaAlteration> = messageCodec<QuotaAlteration>({
  empty: () => ({ entity: [], changes: [] }),
  write(w, m) {
    for (const item of m.entity) writeNested(w, 10, QuotaEntityPart, item);
    for (const item of m.changes) writeNested(w, 18, QuotaChange, item);
  },
  read(r, end) {
    const entity: QuotaEntityPart[] = [];
    const changes: QuotaChange[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          entity.push(readNested(r, QuotaEntityPart));
          break;
        case 18:
          changes.push(readNested(r, QuotaChange));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { entity, changes };
  },
});

export interface QuotaChange {
  readonly key: string;
  /** Absent: removes the quota. */
  readonly value: number | undefined;
  /** The value on which the change was planned; 0 for none. With another it is rejected with CONFLICT. Absent: any. */
  readonly expectedValue: number | undefined;
}
export const QuotaChange: MessageCodec<QuotaChange> = messageCodec<QuotaChange>({
  empty: () => ({ key: '', value: undefined, expectedValue: undefined }),
  write(w, m) {
    if (m.key !== '') w.uint32(10).string(m.key);
    if (m.value !== undefined) w.uint32(17).double(m.value);
    if (m.expectedValue !== undefined) w.uint32(25).double(m.expectedValue);
  },
  read(r, end) {
    let key: string = '';
    let value: number | undefined = undefined;
    let expectedValue: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          key = r.string();
          break;
        case 17:
          value = r.double();
          break;
        case 25:
          expectedValue = r.double();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { key, value, expectedValue };
  },
});

export interface AlterClientQuotasResponse {
  readonly metadataOffset: number;
  /** For each alteration, in the order of the request. */
  readonly outcomes: readonly Outcome[];
  /** States that the settings are stored but have no effect in this version; empty if they have an effect. */
  readonly notice: string;
}
export const AlterClientQuotasResponse: MessageCodec<AlterClientQuotasResponse> = messageCodec<AlterClientQuotasResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [], notice: '' }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
    if (m.notice !== '') w.uint32(26).string(m.notice);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: Outcome[] = [];
    let notice: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, Outcome));
          break;
        case 26:
          notice = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes, notice };
  },
});

/** The broker has authorised the requester, and has applied its limits to the times. */
export interface CreateDelegationTokenRequest {
  readonly owner: string;
  readonly requester: string;
  readonly renewers: readonly string[];
  /** The token expires after this time unless it is renewed. */
  readonly periodMs: number;
  readonly maxLifetimeMs: number;
}
export const CreateDelegationTokenRequest: MessageCodec<CreateDelegationTokenRequest> = messageCodec<CreateDelegationTokenRequest>({
  empty: () => ({ owner: '', requester: '', renewers: [], periodMs: 0, maxLifetimeMs: 0 }),
  write(w, m) {
    if (m.owner !== '') w.uint32(10).string(m.owner);
    if (m.requester !== '') w.uint32(18).string(m.requester);
    for (const item of m.renewers) w.uint32(26).string(item);
    if (m.periodMs !== 0) int64Write(w.uint32(32), m.periodMs);
    if (m.maxLifetimeMs !== 0) int64Write(w.uint32(40), m.maxLifetimeMs);
  },
  read(r, end) {
    let owner: string = '';
    let requester: string = '';
    const renewers: string[] = [];
    let periodMs: number = 0;
    let maxLifetimeMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          owner = r.string();
          break;
        case 18:
          requester = r.string();
          break;
        case 26:
          renewers.push(r.string());
          break;
        case 32:
          periodMs = int64Read(r);
          break;
        case 40:
          maxLifetimeMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { owner, requester, renewers, periodMs, maxLifetimeMs };
  },
});

export interface SetDelegationTokenExpiryRequest {
  readonly tokenId: string;
  /** The requester of the change. */
  readonly principal: string;
  /** The token expires after this time; negative: it is removed. */
  readonly periodMs: number;
}
export const SetDelegationTokenExpiryRequest: MessageCodec<SetDelegationTokenExpiryRequest> = messageCodec<SetDelegationTokenExpiryRequest>({
  empty: () => ({ tokenId: '', principal: '', periodMs: 0 }),
  write(w, m) {
    if (m.tokenId !== '') w.uint32(10).string(m.tokenId);
    if (m.principal !== '') w.uint32(18).string(m.principal);
    if (m.periodMs !== 0) int64Write(w.uint32(24), m.periodMs);
  },
  read(r, end) {
    let tokenId: string = '';
    let principal: string = '';
    let periodMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tokenId = r.string();
          break;
        case 18:
          principal = r.string();
          break;
        case 24:
          periodMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tokenId, principal, periodMs };
  },
});

export interface DelegationTokenResponse {
  readonly metadataOffset: number;
  readonly token: DelegationTokenRecord | undefined;
}
export const DelegationTokenResponse: MessageCodec<DelegationTokenResponse> = messageCodec<DelegationTokenResponse>({
  empty: () => ({ metadataOffset: 0, token: undefined }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.token !== undefined) writeNested(w, 18, DelegationTokenRecord, m.token);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let token: DelegationTokenRecord | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          token = readNested(r, DelegationTokenRecord);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, token };
  },
});

/** Naming a user twice with the same mechanism, in deletions and upsertions together, rejects all changes of that user. */
export interface AlterScramCredentialsRequest {
  readonly deletions: readonly RemoveScramCredentialRecord[];
  readonly upsertions: readonly ScramUpsertion[];
  /** Set by a broker with allow.everyone.if.no.acl.found: a resource whose last ACL goes with its user gets a placeholder. */
  readonly needsPlaceholders: boolean | undefined;
  /** Whether the users of the upsertions exist. One of whom that is not true is rejected with CONFLICT. Absent: either. */
  readonly expectedExists: boolean | undefined;
  /** The deletions of a user that has another version are rejected with CONFLICT. */
  readonly expectedVersions: readonly UserVersion[];
}
export const AlterScramCredentialsRequest: MessageCodec<AlterScramCredentialsRequest> = messageCodec<AlterScramCredentialsRequest>({
  empty: () => ({ deletions: [], upsertions: [], needsPlaceholders: undefined, expectedExists: undefined, expectedVersions: [] }),
  write(w, m) {
    for (const item of m.deletions) writeNested(w, 10, RemoveScramCredentialRecord, item);
    for (const item of m.upsertions) writeNested(w, 18, ScramUpsertion, item);
    if (m.needsPlaceholders !== undefined) w.uint32(24).bool(m.needsPlaceholders);
    if (m.expectedExists !== undefined) w.uint32(32).bool(m.expectedExists);
    for (const item of m.expectedVersions) writeNested(w, 42, UserVersion, item);
  },
  read(r, end) {
    const deletions: RemoveScramCredentialRecord[] = [];
    const upsertions: ScramUpsertion[] = [];
    let needsPlaceholders: boolean | undefined = undefined;
    let expectedExists: boolean | undefined = undefined;
    const expectedVersions: UserVersion[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          deletions.push(readNested(r, RemoveScramCredentialRecord));
          break;
        case 18:
          upsertions.push(readNested(r, ScramUpsertion));
          break;
        case 24:
          needsPlaceholders = r.bool();
          break;
        case 32:
          expectedExists = r.bool();
          break;
        case 42:
          expectedVersions.push(readNested(r, UserVersion));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { deletions, upsertions, needsPlaceholders, expectedExists, expectedVersions };
  },
});

export interface UserVersion {
  readonly user: string;
  /** From `userVersion` of the package base. */
  readonly version: string;
}
export const UserVersion: MessageCodec<UserVersion> = messageCodec<UserVersion>({
  empty: () => ({ user: '', version: '' }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    if (m.version !== '') w.uint32(18).string(m.version);
  },
  read(r, end) {
    let user: string = '';
    let version: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          user = r.string();
          break;
        case 18:
          version = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, version };
  },
});

export interface ScramUpsertion {
  readonly user: string;
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
  readonly salt: Uint8Array;
  /**
   * The password, salted and hashed by the client (RFC 5802). The controller stores keys derived from it, not the hash
   * itself.
   */
  readonly saltedPassword: Uint8Array;
  /**
   * The password, hashed with the salt and the iterations of the stored credential. If it is the stored password, the keys
   * stay, and with them the user's logins and tokens.
   */
  readonly saltedAsStored: Uint8Array | undefined;
  /** The new ScramCredentialRecord.declared_by; empty for none. Absent: it stays. Below level 19 it is not stored. */
  readonly declaredBy: string | undefined;
}
export const ScramUpsertion: MessageCodec<ScramUpsertion> = messageCodec<ScramUpsertion>({
  empty: () => ({ user: '', mechanism: scramMechanismCodec.empty, iterations: 0, salt: NO_BYTES, saltedPassword: NO_BYTES, saltedAsStored: undefined, declaredBy: undefined }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    if (m.mechanism !== scramMechanismCodec.empty) w.uint32(16).int32(scramMechanismCodec.number(m.mechanism));
    if (m.iterations !== 0) w.uint32(24).int32(m.iterations);
    if (m.salt.length > 0) w.uint32(34).bytes(m.salt);
    if (m.saltedPassword.length > 0) w.uint32(42).bytes(m.saltedPassword);
    if (m.saltedAsStored !== undefined) w.uint32(50).bytes(m.saltedAsStored);
    if (m.declaredBy !== undefined) w.uint32(58).string(m.declaredBy);
  },
  read(r, end) {
    let user: string = '';
    let mechanism: ScramMechanism = scramMechanismCodec.empty;
    let iterations: number = 0;
    let salt: Uint8Array = NO_BYTES;
    let saltedPassword: Uint8Array = NO_BYTES;
    let saltedAsStored: Uint8Array | undefined = undefined;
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
          saltedPassword = r.ownBytes();
          break;
        case 50:
          saltedAsStored = r.ownBytes();
          break;
        case 58:
          declaredBy = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, mechanism, iterations, salt, saltedPassword, saltedAsStored, declaredBy };
  },
});

export interface AlterScramCredentialsResponse {
  readonly metadataOffset: number;
  /** One outcome per user of the request. */
  readonly outcomes: readonly ScramOutcome[];
  /** States that the settings are stored but have no effect in this version; empty if they have an effect. */
  readonly notice: string;
}
export const AlterScramCredentialsResponse: MessageCodec<AlterScramCredentialsResponse> = messageCodec<AlterScramCredentialsResponse>({
  empty: () => ({ metadataOffset: 0, outcomes: [], notice: '' }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.outcomes) writeNested(w, 18, ScramOutcome, item);
    if (m.notice !== '') w.uint32(26).string(m.notice);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const outcomes: ScramOutcome[] = [];
    let notice: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          outcomes.push(readNested(r, ScramOutcome));
          break;
        case 26:
          notice = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, outcomes, notice };
  },
});

/** Gives users the keys that they have in another cluster. It can be repeated. */
export interface ImportUsersRequest {
  /** At most 100, each once. */
  readonly users: readonly UserImport[];
  readonly validateOnly: boolean;
  readonly guard?: MirrorGuard | undefined;
  /** As in AlterScramCredentialsRequest. */
  readonly needsPlaceholders: boolean | undefined;
}
export const ImportUsersRequest: MessageCodec<ImportUsersRequest> = messageCodec<ImportUsersRequest>({
  empty: () => ({ users: [], validateOnly: false, guard: undefined, needsPlaceholders: undefined }),
  write(w, m) {
    for (const item of m.users) writeNested(w, 10, UserImport, item);
    if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
    if (m.guard !== undefined) writeNested(w, 26, MirrorGuard, m.guard);
    if (m.needsPlaceholders !== undefined) w.uint32(32).bool(m.needsPlaceholders);
  },
  read(r, end) {
    const users: UserImport[] = [];
    let validateOnly: boolean = false;
    let guard: MirrorGuard | undefined = undefined;
    let needsPlaceholders: boolean | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          users.push(readNested(r, UserImport));
          break;
        case 16:
          validateOnly = r.bool();
          break;
        case 26:
          guard = readNested(r, MirrorGuard);
          break;
        case 32:
          needsPlaceholders = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { users, validateOnly, guard, needsPlaceholders };
  },
});

export interface UserImport {
  readonly user: string;
  /** All credentials of the user. None deletes it. */
  readonly credentials: readonly ScramCredentialRecord[];
  /** A user that exists is changed only if it has one of these fingerprints. */
  readonly fingerprints: readonly string[];
}
export const UserImport: MessageCodec<UserImport> = messageCodec<UserImport>({
  empty: () => ({ user: '', credentials: [], fingerprints: [] }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    for (const item of m.credentials) writeNested(w, 18, ScramCredentialRecord, item);
    for (const item of m.fingerprints) w.uint32(26).string(item);
  },
  read(r, end) {
    let user: string = '';
    const credentials: ScramCredentialRecord[] = [];
    const fingerprints: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          user = r.string();
          break;
        case 18:
          credentials.push(readNested(r, ScramCredentialRecord));
          break;
        case 26:
          fingerprints.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, credentials, fingerprints };
  },
});

export interface ImportUsersResponse {
  readonly metadataOffset: number;
  /** One per user of the request. */
  readonly users: readonly ImportedUser[];
}
export const ImportUsersResponse: MessageCodec<ImportUsersResponse> = messageCodec<ImportUsersResponse>({
  empty: () => ({ metadataOffset: 0, users: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.users) writeNested(w, 18, ImportedUser, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const users: ImportedUser[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          users.push(readNested(r, ImportedUser));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, users };
  },
});

export interface ImportedUser {
  readonly user: string;
  /** DUPLICATE_RESOURCE: the user has another fingerprint. POLICY_VIOLATION: the broker's settings give rights to its name. */
  readonly outcome: Outcome | undefined;
  readonly isChanged: boolean;
  /**
   * Those before and after the import; none for a user that may not be changed. A fingerprint is a hash of the salts,
   * which every client is told before its login. So it is no secret.
   */
  readonly fingerprints: readonly string[];
}
export const ImportedUser: MessageCodec<ImportedUser> = messageCodec<ImportedUser>({
  empty: () => ({ user: '', outcome: undefined, isChanged: false, fingerprints: [] }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    if (m.outcome !== undefined) writeNested(w, 18, Outcome, m.outcome);
    if (m.isChanged !== false) w.uint32(24).bool(m.isChanged);
    for (const item of m.fingerprints) w.uint32(34).string(item);
  },
  read(r, end) {
    let user: string = '';
    let outcome: Outcome | undefined = undefined;
    let isChanged: boolean = false;
    const fingerprints: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          user = r.string();
          break;
        case 18:
          outcome = readNested(r, Outcome);
          break;
        case 24:
          isChanged = r.bool();
          break;
        case 34:
          fingerprints.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, outcome, isChanged, fingerprints };
  },
});

/** Makes all changes or none. It can be repeated. */
export interface AlterTeamsRequest {
  readonly additions: readonly Membership[];
  readonly removals: readonly Membership[];
  readonly validateOnly: boolean;
  readonly guard?: MirrorGuard | undefined;
}
export const AlterTeamsRequest: MessageCodec<AlterTeamsRequest> = messageCodec<AlterTeamsRequest>({
  empty: () => ({ additions: [], removals: [], validateOnly: false, guard: undefined }),
  write(w, m) {
    for (const item of m.additions) writeNested(w, 10, Membership, item);
    for (const item of m.removals) writeNested(w, 18, Membership, item);
    if (m.validateOnly !== false) w.uint32(24).bool(m.validateOnly);
    if (m.guard !== undefined) writeNested(w, 34, MirrorGuard, m.guard);
  },
  read(r, end) {
    const additions: Membership[] = [];
    const removals: Membership[] = [];
    let validateOnly: boolean = false;
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          additions.push(readNested(r, Membership));
          break;
        case 18:
          removals.push(readNested(r, Membership));
          break;
        case 24:
          validateOnly = r.bool();
          break;
        case 34:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { additions, removals, validateOnly, guard };
  },
});

export interface AlterTeamsResponse {
  readonly metadataOffset: number;
}
export const AlterTeamsResponse: MessageCodec<AlterTeamsResponse> = messageCodec<AlterTeamsResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

/** Makes all changes or none, and can be repeated. */
export interface DeclareListsRequest {
  /** Lists that get this file, or none. */
  readonly declared: readonly DeclaredListRecord[];
  /** Lists that lose their Allow ACLs or members, and their file. One that belongs to another file stays. */
  readonly revoked: readonly DeclaredListRecord[];
  /** As in AlterScramCredentialsRequest. */
  readonly needsPlaceholders: boolean | undefined;
}
export const DeclareListsRequest: MessageCodec<DeclareListsRequest> = messageCodec<DeclareListsRequest>({
  empty: () => ({ declared: [], revoked: [], needsPlaceholders: undefined }),
  write(w, m) {
    for (const item of m.declared) writeNested(w, 10, DeclaredListRecord, item);
    for (const item of m.revoked) writeNested(w, 18, DeclaredListRecord, item);
    if (m.needsPlaceholders !== undefined) w.uint32(24).bool(m.needsPlaceholders);
  },
  read(r, end) {
    const declared: DeclaredListRecord[] = [];
    const revoked: DeclaredListRecord[] = [];
    let needsPlaceholders: boolean | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          declared.push(readNested(r, DeclaredListRecord));
          break;
        case 18:
          revoked.push(readNested(r, DeclaredListRecord));
          break;
        case 24:
          needsPlaceholders = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { declared, revoked, needsPlaceholders };
  },
});

export interface DeclareListsResponse {
  readonly metadataOffset: number;
}
export const DeclareListsResponse: MessageCodec<DeclareListsResponse> = messageCodec<DeclareListsResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

export interface ScramOutcome {
  readonly user: string;
  readonly outcome: Outcome | undefined;
}
export const ScramOutcome: MessageCodec<ScramOutcome> = messageCodec<ScramOutcome>({
  empty: () => ({ user: '', outcome: undefined }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    if (m.outcome !== undefined) writeNested(w, 18, Outcome, m.outcome);
  },
  read(r, end) {
    let user: string = '';
    let outcome: Outcome | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          user = r.string();
          break;
        case 18:
          outcome = readNested(r, Outcome);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, outcome };
  },
});

/** Without a change it only reads the record. */
export interface AlterMirrorRequest {
  readonly name: string;
  /** May be empty for `opening`, if only one peer has closed topics under this name. */
  readonly peerClusterId: string;
  readonly validateOnly: boolean;
  readonly change:
    | { readonly kind: 'transition'; readonly value: MirrorTransition }
    | { readonly kind: 'fence'; readonly value: MirrorFence }
    | { readonly kind: 'opening'; readonly value: MirrorOpening }
    | undefined;
}
export const AlterMirrorRequest: MessageCodec<AlterMirrorRequest> = messageCodec<AlterMirrorRequest>({
  empty: () => ({ name: '', peerClusterId: '', validateOnly: false, change: undefined }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.peerClusterId !== '') w.uint32(18).string(m.peerClusterId);
    if (m.validateOnly !== false) w.uint32(48).bool(m.validateOnly);
    switch (m.change?.kind) {
      case 'transition':
        writeNested(w, 26, MirrorTransition, m.change.value);
        break;
      case 'fence':
        writeNested(w, 34, MirrorFence, m.change.value);
        break;
      case 'opening':
        writeNested(w, 42, MirrorOpening, m.change.value);
        break;
    }
  },
  read(r, end) {
    let name: string = '';
    let peerClusterId: string = '';
    let validateOnly: boolean = false;
    let change: AlterMirrorRequest['change'];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          peerClusterId = r.string();
          break;
        case 48:
          validateOnly = r.bool();
          break;
        case 26:
          change = { kind: 'transition', value: readNested(r, MirrorTransition) };
          break;
        case 34:
          change = { kind: 'fence', value: readNested(r, MirrorFence) };
          break;
        case 42:
          change = { kind: 'opening', value: readNested(r, MirrorOpening) };
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, peerClusterId, validateOnly, change };
  },
});

export interface MirrorTransition {
  readonly event: MirrorEvent;
  readonly turn: number;
  readonly runner: string;
  /** ADOPT and FAIL_BACK: that of the last takeover. BEGIN: one to exceed. FOLLOWED: that of the fence. */
  readonly generation: number;
  readonly scope?: MirrorScope | undefined;
  readonly move?: MirrorMove | undefined;
  readonly failure: string;
  /** ADOPT only. */
  readonly phase: MirrorPhase;
  readonly movedTopics: readonly string[];
  readonly movedGroups: readonly string[];
  /** RAISE_EPOCH only. It has no effect unless this is the next epoch. */
  readonly itemEpoch?: MirrorItemEpoch | undefined;
}
export const MirrorTransition: MessageCodec<MirrorTransition> = messageCodec<MirrorTransition>({
  empty: () => ({ event: mirrorEventCodec.empty, turn: 0, runner: '', generation: 0, scope: undefined, move: undefined, failure: '', phase: mirrorPhaseCodec.empty, movedTopics: [], movedGroups: [], itemEpoch: undefined }),
  write(w, m) {
    if (m.event !== mirrorEventCodec.empty) w.uint32(8).int32(mirrorEventCodec.number(m.event));
    if (m.turn !== 0) int64Write(w.uint32(16), m.turn);
    if (m.runner !== '') w.uint32(26).string(m.runner);
    if (m.generation !== 0) int64Write(w.uint32(32), m.generation);
    if (m.scope !== undefined) writeNested(w, 42, MirrorScope, m.scope);
    if (m.move !== undefined) writeNested(w, 50, MirrorMove, m.move);
    if (m.failure !== '') w.uint32(58).string(m.failure);
    if (m.phase !== mirrorPhaseCodec.empty) w.uint32(64).int32(mirrorPhaseCodec.number(m.phase));
    for (const item of m.movedTopics) w.uint32(74).string(item);
    for (const item of m.movedGroups) w.uint32(82).string(item);
    if (m.itemEpoch !== undefined) writeNested(w, 90, MirrorItemEpoch, m.itemEpoch);
  },
  read(r, end) {
    let event: MirrorEvent = mirrorEventCodec.empty;
    let turn: number = 0;
    let runner: string = '';
    let generation: number = 0;
    let scope: MirrorScope | undefined = undefined;
    let move: MirrorMove | undefined = undefined;
    let failure: string = '';
    let phase: MirrorPhase = mirrorPhaseCodec.empty;
    const movedTopics: string[] = [];
    const movedGroups: string[] = [];
    let itemEpoch: MirrorItemEpoch | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          event = mirrorEventCodec.name(r.int32());
          break;
        case 16:
          turn = int64Read(r);
          break;
        case 26:
          runner = r.string();
          break;
        case 32:
          generation = int64Read(r);
          break;
        case 42:
          scope = readNested(r, MirrorScope);
          break;
        case 50:
          move = readNested(r, MirrorMove);
          break;
        case 58:
          failure = r.string();
          break;
        case 64:
          phase = mirrorPhaseCodec.name(r.int32());
          break;
        case 74:
          movedTopics.push(r.string());
          break;
        case 82:
          movedGroups.push(r.string());
          break;
        case 90:
          itemEpoch = readNested(r, MirrorItemEpoch);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { event, turn, runner, generation, scope, move, failure, phase, movedTopics, movedGroups, itemEpoch };
  },
});

export interface MirrorOpening {
  /** Patterns. Empty: lifts the whole fence. */
  readonly topics: readonly string[];
}
export const MirrorOpening: MessageCodec<MirrorOpening> = messageCodec<MirrorOpening>({
  empty: () => ({ topics: [] }),
  write(w, m) {
    for (const item of m.topics) w.uint32(10).string(item);
  },
  read(r, end) {
    const topics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics };
  },
});

export interface AlterMirrorResponse {
  readonly metadataOffset: number;
  /** After the change. */
  readonly record?: MirrorRecord | undefined;
  /** Unix ms, by the clock of the node that has read the record. */
  readonly nowMs: number;
  /** For `opening`. */
  readonly openedTopics: readonly string[];
}
export const AlterMirrorResponse: MessageCodec<AlterMirrorResponse> = messageCodec<AlterMirrorResponse>({
  empty: () => ({ metadataOffset: 0, record: undefined, nowMs: 0, openedTopics: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.record !== undefined) writeNested(w, 18, MirrorRecord, m.record);
    if (m.nowMs !== 0) int64Write(w.uint32(24), m.nowMs);
    for (const item of m.openedTopics) w.uint32(34).string(item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let record: MirrorRecord | undefined = undefined;
    let nowMs: number = 0;
    const openedTopics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          record = readNested(r, MirrorRecord);
          break;
        case 24:
          nowMs = int64Read(r);
          break;
        case 34:
          openedTopics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, record, nowMs, openedTopics };
  },
});

/** Changes the consistent point of a mirror in its target. Without a change it only reads the point. */
export interface AlterMirrorPointRequest {
  readonly name: string;
  readonly peerClusterId: string;
  /** Marks for partitions that get their first transaction. Those that have a mark keep it. */
  readonly firstMarks: readonly PointMark[];
  readonly next?: NextPoint | undefined;
  /** A failback needs it to store the first point. */
  readonly guard?: MirrorGuard | undefined;
}
export const AlterMirrorPointRequest: MessageCodec<AlterMirrorPointRequest> = messageCodec<AlterMirrorPointRequest>({
  empty: () => ({ name: '', peerClusterId: '', firstMarks: [], next: undefined, guard: undefined }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.peerClusterId !== '') w.uint32(18).string(m.peerClusterId);
    for (const item of m.firstMarks) writeNested(w, 26, PointMark, item);
    if (m.next !== undefined) writeNested(w, 34, NextPoint, m.next);
    if (m.guard !== undefined) writeNested(w, 42, MirrorGuard, m.guard);
  },
  read(r, end) {
    let name: string = '';
    let peerClusterId: string = '';
    const firstMarks: PointMark[] = [];
    let next: NextPoint | undefined = undefined;
    let guard: MirrorGuard | undefined = undefined;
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
          firstMarks.push(readNested(r, PointMark));
          break;
        case 34:
          next = readNested(r, NextPoint);
          break;
        case 42:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, peerClusterId, firstMarks, next, guard };
  },
});

/** It has no effect unless `number` follows that of the stored point, nor while a forced failover opens copies. */
export interface NextPoint {
  readonly number: number;
  readonly timeMs: number;
  /** Other partitions keep their marks, unless their topic is released. */
  readonly marks: readonly PointMark[];
  readonly releasedTopicIds: readonly string[];
  /** These two replace all stored ones. */
  readonly positions: readonly PointPosition[];
  readonly leftOutTopics: readonly string[];
}
export const NextPoint: MessageCodec<NextPoint> = messageCodec<NextPoint>({
  empty: () => ({ number: 0, timeMs: 0, marks: [], releasedTopicIds: [], positions: [], leftOutTopics: [] }),
  write(w, m) {
    if (m.number !== 0) int64Write(w.uint32(8), m.number);
    if (m.timeMs !== 0) int64Write(w.uint32(16), m.timeMs);
    for (const item of m.marks) writeNested(w, 26, PointMark, item);
    for (const item of m.releasedTopicIds) w.uint32(34).string(item);
    for (const item of m.positions) writeNested(w, 42, PointPosition, item);
    for (const item of m.leftOutTopics) w.uint32(50).string(item);
  },
  read(r, end) {
    let number: number = 0;
    let timeMs: number = 0;
    const marks: PointMark[] = [];
    const releasedTopicIds: string[] = [];
    const positions: PointPosition[] = [];
    const leftOutTopics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          number = int64Read(r);
          break;
        case 16:
          timeMs = int64Read(r);
          break;
        case 26:
          marks.push(readNested(r, PointMark));
          break;
        case 34:
          releasedTopicIds.push(r.string());
          break;
        case 42:
          positions.push(readNested(r, PointPosition));
          break;
        case 50:
          leftOutTopics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { number, timeMs, marks, releasedTopicIds, positions, leftOutTopics };
  },
});

export interface AlterMirrorPointResponse {
  readonly metadataOffset: number;
  /** Whether the request's `next` is the stored point because of this request. */
  readonly isStored: boolean;
  /** Both are 0 before the first point. The time is in Unix ms, by the clock of a copier. */
  readonly number: number;
  readonly timeMs: number;
  /** Only for a request without a change. */
  readonly marks: readonly PointMark[];
  readonly positions: readonly PointPosition[];
  readonly leftOutTopics: readonly string[];
}
export const AlterMirrorPointResponse: MessageCodec<AlterMirrorPointResponse> = messageCodec<AlterMirrorPointResponse>({
  empty: () => ({ metadataOffset: 0, isStored: false, number: 0, timeMs: 0, marks: [], positions: [], leftOutTopics: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.isStored !== false) w.uint32(16).bool(m.isStored);
    if (m.number !== 0) int64Write(w.uint32(24), m.number);
    if (m.timeMs !== 0) int64Write(w.uint32(32), m.timeMs);
    for (const item of m.marks) writeNested(w, 42, PointMark, item);
    for (const item of m.positions) writeNested(w, 50, PointPosition, item);
    for (const item of m.leftOutTopics) w.uint32(58).string(item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let isStored: boolean = false;
    let number: number = 0;
    let timeMs: number = 0;
    const marks: PointMark[] = [];
    const positions: PointPosition[] = [];
    const leftOutTopics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 16:
          isStored = r.bool();
          break;
        case 24:
          number = int64Read(r);
          break;
        case 32:
          timeMs = int64Read(r);
          break;
        case 42:
          marks.push(readNested(r, PointMark));
          break;
        case 50:
          positions.push(readNested(r, PointPosition));
          break;
        case 58:
          leftOutTopics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, isStored, number, timeMs, marks, positions, leftOutTopics };
  },
});

/** Makes a request fail if the mirror has had a transition since this turn. */
export interface MirrorGuard {
  readonly name: string;
  readonly peerClusterId: string;
  readonly turn: number;
  /** If set, the request also fails once this epoch has been raised: with INVALID_UPDATE_VERSION. */
  readonly itemEpoch?: MirrorItemEpoch | undefined;
}
export const MirrorGuard: MessageCodec<MirrorGuard> = messageCodec<MirrorGuard>({
  empty: () => ({ name: '', peerClusterId: '', turn: 0, itemEpoch: undefined }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.peerClusterId !== '') w.uint32(18).string(m.peerClusterId);
    if (m.turn !== 0) int64Write(w.uint32(24), m.turn);
    if (m.itemEpoch !== undefined) writeNested(w, 34, MirrorItemEpoch, m.itemEpoch);
  },
  read(r, end) {
    let name: string = '';
    let peerClusterId: string = '';
    let turn: number = 0;
    let itemEpoch: MirrorItemEpoch | undefined = undefined;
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
          turn = int64Read(r);
          break;
        case 34:
          itemEpoch = readNested(r, MirrorItemEpoch);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, peerClusterId, turn, itemEpoch };
  },
});

export interface DeclareQueueRequest {
  readonly name: string;
  readonly topic: string;
  readonly rules: QueueRules | undefined;
  readonly mode: DeclareMode;
  /** Whether a new queue skips the records that its topic has. */
  readonly startsAtEnd: boolean;
  /** Whether the caller has just created the topic, with the queue in its queue.groups. */
  readonly isTopicNew: boolean;
  readonly validateOnly: boolean;
  /** For the copy of a mirror: the record of the source. It is stored as it is, whatever the rules and the mode are. */
  readonly copy?: QueueRecord | undefined;
  readonly guard?: MirrorGuard | undefined;
}
export const DeclareQueueRequest: MessageCodec<DeclareQueueRequest> = messageCodec<DeclareQueueRequest>({
  empty: () => ({ name: '', topic: '', rules: undefined, mode: declareModeCodec.empty, startsAtEnd: false, isTopicNew: false, validateOnly: false, copy: undefined, guard: undefined }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topic !== '') w.uint32(18).string(m.topic);
    if (m.rules !== undefined) writeNested(w, 26, QueueRules, m.rules);
    if (m.mode !== declareModeCodec.empty) w.uint32(32).int32(declareModeCodec.number(m.mode));
    if (m.startsAtEnd !== false) w.uint32(40).bool(m.startsAtEnd);
    if (m.isTopicNew !== false) w.uint32(48).bool(m.isTopicNew);
    if (m.validateOnly !== false) w.uint32(56).bool(m.validateOnly);
    if (m.copy !== undefined) writeNested(w, 66, QueueRecord, m.copy);
    if (m.guard !== undefined) writeNested(w, 74, MirrorGuard, m.guard);
  },
  read(r, end) {
    let name: string = '';
    let topic: string = '';
    let rules: QueueRules | undefined = undefined;
    let mode: DeclareMode = declareModeCodec.empty;
    let startsAtEnd: boolean = false;
    let isTopicNew: boolean = false;
    let validateOnly: boolean = false;
    let copy: QueueRecord | undefined = undefined;
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          topic = r.string();
          break;
        case 26:
          rules = readNested(r, QueueRules);
          break;
        case 32:
          mode = declareModeCodec.name(r.int32());
          break;
        case 40:
          startsAtEnd = r.bool();
          break;
        case 48:
          isTopicNew = r.bool();
          break;
        case 56:
          validateOnly = r.bool();
          break;
        case 66:
          copy = readNested(r, QueueRecord);
          break;
        case 74:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topic, rules, mode, startsAtEnd, isTopicNew, validateOnly, copy, guard };
  },
});

export interface DeclareQueueResponse {
  readonly metadataOffset: number;
  /** The declaration in force. */
  readonly record: QueueRecord | undefined;
  readonly created: boolean;
}
export const DeclareQueueResponse: MessageCodec<DeclareQueueResponse> = messageCodec<DeclareQueueResponse>({
  empty: () => ({ metadataOffset: 0, record: undefined, created: false }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.record !== undefined) writeNested(w, 18, QueueRecord, m.record);
    if (m.created !== false) w.uint32(24).bool(m.created);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let record: QueueRecord | undefined = undefined;
    let created: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          record = readNested(r, QueueRecord);
          break;
        case 24:
          created = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, record, created };
  },
});

export interface StoreQueueRequest {
  readonly declaration: DeclareQueueRequest | undefined;
  readonly topicId: string;
  /** The end of each partition. Needed unless the topic lists the queue. */
  readonly ends: readonly QueueStart[];
  /** Those of the queue's topics whose configs the client may change. */
  readonly alterableTopics: readonly string[];
}
export const StoreQueueRequest: MessageCodec<StoreQueueRequest> = messageCodec<StoreQueueRequest>({
  empty: () => ({ declaration: undefined, topicId: '', ends: [], alterableTopics: [] }),
  write(w, m) {
    if (m.declaration !== undefined) writeNested(w, 10, DeclareQueueRequest, m.declaration);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    for (const item of m.ends) writeNested(w, 26, QueueStart, item);
    for (const item of m.alterableTopics) w.uint32(34).string(item);
  },
  read(r, end) {
    let declaration: DeclareQueueRequest | undefined = undefined;
    let topicId: string = '';
    const ends: QueueStart[] = [];
    const alterableTopics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          declaration = readNested(r, DeclareQueueRequest);
          break;
        case 18:
          topicId = r.string();
          break;
        case 26:
          ends.push(readNested(r, QueueStart));
          break;
        case 34:
          alterableTopics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { declaration, topicId, ends, alterableTopics };
  },
});

export interface DeleteQueueRequest {
  readonly name: string;
  readonly topicId: string;
  /** The end of each partition. */
  readonly ends: readonly QueueStart[];
}
export const DeleteQueueRequest: MessageCodec<DeleteQueueRequest> = messageCodec<DeleteQueueRequest>({
  empty: () => ({ name: '', topicId: '', ends: [] }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    for (const item of m.ends) writeNested(w, 26, QueueStart, item);
  },
  read(r, end) {
    let name: string = '';
    let topicId: string = '';
    const ends: QueueStart[] = [];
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
          ends.push(readNested(r, QueueStart));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topicId, ends };
  },
});

export interface DeleteQueueResponse {
  readonly metadataOffset: number;
}
export const DeleteQueueResponse: MessageCodec<DeleteQueueResponse> = messageCodec<DeleteQueueResponse>({
  empty: () => ({ metadataOffset: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset };
  },
});

/** Confirms that the connection works and that earlier messages arrived at the node that they are for. */
export interface QuorumDelivered {
}
export const QuorumDelivered: MessageCodec<QuorumDelivered> = messageCodec<QuorumDelivered>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface QuorumIntroduceRequest {
  readonly nodeId: number;
}
export const QuorumIntroduceRequest: MessageCodec<QuorumIntroduceRequest> = messageCodec<QuorumIntroduceRequest>({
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

export interface QuorumIntroduceResponse {
  readonly nodeId: number;
  readonly directoryId: string;
  /** Empty if this node belongs to no cluster yet and its log is empty. */
  readonly clusterId: string;
  /** controller.quorum.voters as configured on this node, sorted by id. The nodes that form a cluster must agree on it. */
  readonly configuredVoters: string;
  /**
   * Features that this node's program supports. A level is finalized only after every voter has confirmed that it
   * supports it.
   */
  readonly features: readonly FeatureRange[];
  /** Wall-clock time at which this run of the node began, in ms; 0 from versions that do not tell it. */
  readonly startedMs: number;
  /** Its `broker.rack`. */
  readonly rack: string | undefined;
  /** The recovery to whose quorum this node belongs. */
  readonly recoveryId: string | undefined;
}
export const QuorumIntroduceResponse: MessageCodec<QuorumIntroduceResponse> = messageCodec<QuorumIntroduceResponse>({
  empty: () => ({ nodeId: 0, directoryId: '', clusterId: '', configuredVoters: '', features: [], startedMs: 0, rack: undefined, recoveryId: undefined }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.directoryId !== '') w.uint32(18).string(m.directoryId);
    if (m.clusterId !== '') w.uint32(26).string(m.clusterId);
    if (m.configuredVoters !== '') w.uint32(34).string(m.configuredVoters);
    for (const item of m.features) writeNested(w, 42, FeatureRange, item);
    if (m.startedMs !== 0) int64Write(w.uint32(48), m.startedMs);
    if (m.rack !== undefined) w.uint32(58).string(m.rack);
    if (m.recoveryId !== undefined) w.uint32(114).string(m.recoveryId);
  },
  read(r, end) {
    let nodeId: number = 0;
    let directoryId: string = '';
    let clusterId: string = '';
    let configuredVoters: string = '';
    const features: FeatureRange[] = [];
    let startedMs: number = 0;
    let rack: string | undefined = undefined;
    let recoveryId: string | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 18:
          directoryId = r.string();
          break;
        case 26:
          clusterId = r.string();
          break;
        case 34:
          configuredVoters = r.string();
          break;
        case 42:
          features.push(readNested(r, FeatureRange));
          break;
        case 48:
          startedMs = int64Read(r);
          break;
        case 58:
          rack = r.string();
          break;
        case 114:
          recoveryId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, directoryId, clusterId, configuredVoters, features, startedMs, rack, recoveryId };
  },
});

/** One replica of the metadata log: a node and the directory with its log. */
export interface QuorumPeer {
  readonly nodeId: number;
  readonly directoryId: string;
  /** host:port */
  readonly address: string;
}
export const QuorumPeer: MessageCodec<QuorumPeer> = messageCodec<QuorumPeer>({
  empty: () => ({ nodeId: 0, directoryId: '', address: '' }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.directoryId !== '') w.uint32(18).string(m.directoryId);
    if (m.address !== '') w.uint32(26).string(m.address);
  },
  read(r, end) {
    let nodeId: number = 0;
    let directoryId: string = '';
    let address: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 18:
          directoryId = r.string();
          break;
        case 26:
          address = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, directoryId, address };
  },
});

export interface QuorumMessage {
  /** Version of the message format. A node drops messages whose version it does not support. */
  readonly protocolVersion: number;
  /** CLUSTER_ID/RECOVERY_ID in a recovered quorum, so that it and the replaced one drop each other's messages. */
  readonly clusterId: string;
  readonly from: QuorumPeer | undefined;
  readonly toNodeId: number;
  /** Directory that the message is for; empty for any directory of the node. */
  readonly toDirectoryId: string;
  readonly term: number;
  readonly body:
    | { readonly kind: 'voteRequest'; readonly value: QuorumVoteRequest }
    | { readonly kind: 'voteResponse'; readonly value: QuorumVoteResponse }
    | { readonly kind: 'append'; readonly value: QuorumAppend }
    | { readonly kind: 'appendAccepted'; readonly value: QuorumAppendAccepted }
    | { readonly kind: 'appendRejected'; readonly value: QuorumAppendRejected }
    | { readonly kind: 'snapshotChunk'; readonly value: QuorumSnapshotChunk }
    | { readonly kind: 'snapshotProgress'; readonly value: QuorumSnapshotProgress }
    | { readonly kind: 'timeoutNow'; readonly value: QuorumTimeoutNow }
    | { readonly kind: 'observe'; readonly value: QuorumObserve }
    | { readonly kind: 'leaderHint'; readonly value: QuorumLeaderHint }
    | undefined;
}
export const QuorumMessage: MessageCodec<QuorumMessage> = messageCodec<QuorumMessage>({
  empty: () => ({ protocolVersion: 0, clusterId: '', from: undefined, toNodeId: 0, toDirectoryId: '', term: 0, body: undefined }),
  write(w, m) {
    if (m.protocolVersion !== 0) w.uint32(8).uint32(m.protocolVersion);
    if (m.clusterId !== '') w.uint32(18).string(m.clusterId);
    if (m.from !== undefined) writeNested(w, 26, QuorumPeer, m.from);
    if (m.toNodeId !== 0) w.uint32(32).int32(m.toNodeId);
    if (m.toDirectoryId !== '') w.uint32(42).string(m.toDirectoryId);
    if (m.term !== 0) int64Write(w.uint32(48), m.term);
    switch (m.body?.kind) {
      case 'voteRequest':
        writeNested(w, 82, QuorumVoteRequest, m.body.value);
        break;
      case 'voteResponse':
        writeNested(w, 90, QuorumVoteResponse, m.body.value);
        break;
      case 'append':
        writeNested(w, 98, QuorumAppend, m.body.value);
        break;
      case 'appendAccepted':
        writeNested(w, 106, QuorumAppendAccepted, m.body.value);
        break;
      case 'appendRejected':
        writeNested(w, 114, QuorumAppendRejected, m.body.value);
        break;
      case 'snapshotChunk':
        writeNested(w, 122, QuorumSnapshotChunk, m.body.value);
        break;
      case 'snapshotProgress':
        writeNested(w, 130, QuorumSnapshotProgress, m.body.value);
        break;
      case 'timeoutNow':
        writeNested(w, 138, QuorumTimeoutNow, m.body.value);
        break;
      case 'observe':
        writeNested(w, 146, QuorumObserve, m.body.value);
        break;
      case 'leaderHint':
        writeNested(w, 154, QuorumLeaderHint, m.body.value);
        break;
    }
  },
  read(r, end) {
    let protocolVersion: number = 0;
    let clusterId: string = '';
    let from: QuorumPeer | undefined = undefined;
    let toNodeId: number = 0;
    let toDirectoryId: string = '';
    let term: number = 0;
    let body: QuorumMessage['body'];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          protocolVersion = r.uint32();
          break;
        case 18:
          clusterId = r.string();
          break;
        case 26:
          from = readNested(r, QuorumPeer);
          break;
        case 32:
          toNodeId = r.int32();
          break;
        case 42:
          toDirectoryId = r.string();
          break;
        case 48:
          term = int64Read(r);
          break;
        case 82:
          body = { kind: 'voteRequest', value: readNested(r, QuorumVoteRequest) };
          break;
        case 90:
          body = { kind: 'voteResponse', value: readNested(r, QuorumVoteResponse) };
          break;
        case 98:
          body = { kind: 'append', value: readNested(r, QuorumAppend) };
          break;
        case 106:
          body = { kind: 'appendAccepted', value: readNested(r, QuorumAppendAccepted) };
          break;
        case 114:
          body = { kind: 'appendRejected', value: readNested(r, QuorumAppendRejected) };
          break;
        case 122:
          body = { kind: 'snapshotChunk', value: readNested(r, QuorumSnapshotChunk) };
          break;
        case 130:
          body = { kind: 'snapshotProgress', value: readNested(r, QuorumSnapshotProgress) };
          break;
        case 138:
          body = { kind: 'timeoutNow', value: readNested(r, QuorumTimeoutNow) };
          break;
        case 146:
          body = { kind: 'observe', value: readNested(r, QuorumObserve) };
          break;
        case 154:
          body = { kind: 'leaderHint', value: readNested(r, QuorumLeaderHint) };
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { protocolVersion, clusterId, from, toNodeId, toDirectoryId, term, body };
  },
});

export interface QuorumVoteRequest {
  readonly preVote: boolean;
  /** Whether the current leader asked for this election. */
  readonly transfer: boolean;
  readonly lastIndex: number;
  readonly lastTerm: number;
}
export const QuorumVoteRequest: MessageCodec<QuorumVoteRequest> = messageCodec<QuorumVoteRequest>({
  empty: () => ({ preVote: false, transfer: false, lastIndex: 0, lastTerm: 0 }),
  write(w, m) {
    if (m.preVote !== false) w.uint32(8).bool(m.preVote);
    if (m.transfer !== false) w.uint32(16).bool(m.transfer);
    if (m.lastIndex !== 0) int64Write(w.uint32(24), m.lastIndex);
    if (m.lastTerm !== 0) int64Write(w.uint32(32), m.lastTerm);
  },
  read(r, end) {
    let preVote: boolean = false;
    let transfer: boolean = false;
    let lastIndex: number = 0;
    let lastTerm: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          preVote = r.bool();
          break;
        case 16:
          transfer = r.bool();
          break;
        case 24:
          lastIndex = int64Read(r);
          break;
        case 32:
          lastTerm = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { preVote, transfer, lastIndex, lastTerm };
  },
});

export interface QuorumVoteResponse {
  readonly preVote: boolean;
  readonly granted: boolean;
}
export const QuorumVoteResponse: MessageCodec<QuorumVoteResponse> = messageCodec<QuorumVoteResponse>({
  empty: () => ({ preVote: false, granted: false }),
  write(w, m) {
    if (m.preVote !== false) w.uint32(8).bool(m.preVote);
    if (m.granted !== false) w.uint32(16).bool(m.granted);
  },
  read(r, end) {
    let preVote: boolean = false;
    let granted: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          preVote = r.bool();
          break;
        case 16:
          granted = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { preVote, granted };
  },
});

export interface QuorumEntry {
  readonly term: number;
  readonly kind: QuorumEntryKind;
  readonly payload: Uint8Array;
}
export const QuorumEntry: MessageCodec<QuorumEntry> = messageCodec<QuorumEntry>({
  empty: () => ({ term: 0, kind: quorumEntryKindCodec.empty, payload: NO_BYTES }),
  write(w, m) {
    if (m.term !== 0) int64Write(w.uint32(8), m.term);
    if (m.kind !== quorumEntryKindCodec.empty) w.uint32(16).int32(quorumEntryKindCodec.number(m.kind));
    if (m.payload.length > 0) w.uint32(26).bytes(m.payload);
  },
  read(r, end) {
    let term: number = 0;
    let kind: QuorumEntryKind = quorumEntryKindCodec.empty;
    let payload: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          term = int64Read(r);
          break;
        case 16:
          kind = quorumEntryKindCodec.name(r.int32());
          break;
        case 26:
          payload = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { term, kind, payload };
  },
});

export interface QuorumAppend {
  readonly prevIndex: number;
  readonly prevTerm: number;
  /** The entries have consecutive indexes from prev_index + 1 on. */
  readonly entries: readonly QuorumEntry[];
  readonly commitIndex: number;
  /** Number of the leader's latest check that it still leads. */
  readonly confirmRound: number;
}
export const QuorumAppend: MessageCodec<QuorumAppend> = messageCodec<QuorumAppend>({
  empty: () => ({ prevIndex: 0, prevTerm: 0, entries: [], commitIndex: 0, confirmRound: 0 }),
  write(w, m) {
    if (m.prevIndex !== 0) int64Write(w.uint32(8), m.prevIndex);
    if (m.prevTerm !== 0) int64Write(w.uint32(16), m.prevTerm);
    for (const item of m.entries) writeNested(w, 26, QuorumEntry, item);
    if (m.commitIndex !== 0) int64Write(w.uint32(32), m.commitIndex);
    if (m.confirmRound !== 0) int64Write(w.uint32(40), m.confirmRound);
  },
  read(r, end) {
    let prevIndex: number = 0;
    let prevTerm: number = 0;
    const entries: QuorumEntry[] = [];
    let commitIndex: number = 0;
    let confirmRound: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          prevIndex = int64Read(r);
          break;
        case 16:
          prevTerm = int64Read(r);
          break;
        case 26:
          entries.push(readNested(r, QuorumEntry));
          break;
        case 32:
          commitIndex = int64Read(r);
          break;
        case 40:
          confirmRound = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { prevIndex, prevTerm, entries, commitIndex, confirmRound };
  },
});

export interface QuorumAppendAccepted {
  readonly matchIndex: number;
  /** The latest of these checks that the follower had received when it sent this message. */
  readonly confirmRound: number;
}
export const QuorumAppendAccepted: MessageCodec<QuorumAppendAccepted> = messageCodec<QuorumAppendAccepted>({
  empty: () => ({ matchIndex: 0, confirmRound: 0 }),
  write(w, m) {
    if (m.matchIndex !== 0) int64Write(w.uint32(8), m.matchIndex);
    if (m.confirmRound !== 0) int64Write(w.uint32(16), m.confirmRound);
  },
  read(r, end) {
    let matchIndex: number = 0;
    let confirmRound: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          matchIndex = int64Read(r);
          break;
        case 16:
          confirmRound = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { matchIndex, confirmRound };
  },
});

export interface QuorumAppendRejected {
  readonly prevIndex: number;
  readonly hintIndex: number;
  readonly hintTerm: number;
}
export const QuorumAppendRejected: MessageCodec<QuorumAppendRejected> = messageCodec<QuorumAppendRejected>({
  empty: () => ({ prevIndex: 0, hintIndex: 0, hintTerm: 0 }),
  write(w, m) {
    if (m.prevIndex !== 0) int64Write(w.uint32(8), m.prevIndex);
    if (m.hintIndex !== 0) int64Write(w.uint32(16), m.hintIndex);
    if (m.hintTerm !== 0) int64Write(w.uint32(24), m.hintTerm);
  },
  read(r, end) {
    let prevIndex: number = 0;
    let hintIndex: number = 0;
    let hintTerm: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          prevIndex = int64Read(r);
          break;
        case 16:
          hintIndex = int64Read(r);
          break;
        case 24:
          hintTerm = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { prevIndex, hintIndex, hintTerm };
  },
});

export interface QuorumSnapshot {
  readonly index: number;
  readonly term: number;
  readonly voters: readonly QuorumPeer[];
  readonly sizeBytes: number;
  /** CRC-32C of the snapshot file, without the checksum at its end. */
  readonly checksum: number;
}
export const QuorumSnapshot: MessageCodec<QuorumSnapshot> = messageCodec<QuorumSnapshot>({
  empty: () => ({ index: 0, term: 0, voters: [], sizeBytes: 0, checksum: 0 }),
  write(w, m) {
    if (m.index !== 0) int64Write(w.uint32(8), m.index);
    if (m.term !== 0) int64Write(w.uint32(16), m.term);
    for (const item of m.voters) writeNested(w, 26, QuorumPeer, item);
    if (m.sizeBytes !== 0) int64Write(w.uint32(32), m.sizeBytes);
    if (m.checksum !== 0) w.uint32(40).uint32(m.checksum);
  },
  read(r, end) {
    let index: number = 0;
    let term: number = 0;
    const voters: QuorumPeer[] = [];
    let sizeBytes: number = 0;
    let checksum: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          index = int64Read(r);
          break;
        case 16:
          term = int64Read(r);
          break;
        case 26:
          voters.push(readNested(r, QuorumPeer));
          break;
        case 32:
          sizeBytes = int64Read(r);
          break;
        case 40:
          checksum = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { index, term, voters, sizeBytes, checksum };
  },
});

export interface QuorumSnapshotChunk {
  readonly snapshot: QuorumSnapshot | undefined;
  readonly positionBytes: number;
  readonly bytes: Uint8Array;
}
export const QuorumSnapshotChunk: MessageCodec<QuorumSnapshotChunk> = messageCodec<QuorumSnapshotChunk>({
  empty: () => ({ snapshot: undefined, positionBytes: 0, bytes: NO_BYTES }),
  write(w, m) {
    if (m.snapshot !== undefined) writeNested(w, 10, QuorumSnapshot, m.snapshot);
    if (m.positionBytes !== 0) int64Write(w.uint32(16), m.positionBytes);
    if (m.bytes.length > 0) w.uint32(26).bytes(m.bytes);
  },
  read(r, end) {
    let snapshot: QuorumSnapshot | undefined = undefined;
    let positionBytes: number = 0;
    let bytes: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          snapshot = readNested(r, QuorumSnapshot);
          break;
        case 16:
          positionBytes = int64Read(r);
          break;
        case 26:
          bytes = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { snapshot, positionBytes, bytes };
  },
});

export interface QuorumSnapshotProgress {
  readonly snapshot: QuorumSnapshot | undefined;
  readonly positionBytes: number;
  readonly busy: boolean;
}
export const QuorumSnapshotProgress: MessageCodec<QuorumSnapshotProgress> = messageCodec<QuorumSnapshotProgress>({
  empty: () => ({ snapshot: undefined, positionBytes: 0, busy: false }),
  write(w, m) {
    if (m.snapshot !== undefined) writeNested(w, 10, QuorumSnapshot, m.snapshot);
    if (m.positionBytes !== 0) int64Write(w.uint32(16), m.positionBytes);
    if (m.busy !== false) w.uint32(24).bool(m.busy);
  },
  read(r, end) {
    let snapshot: QuorumSnapshot | undefined = undefined;
    let positionBytes: number = 0;
    let busy: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          snapshot = readNested(r, QuorumSnapshot);
          break;
        case 16:
          positionBytes = int64Read(r);
          break;
        case 24:
          busy = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { snapshot, positionBytes, busy };
  },
});

export interface QuorumTimeoutNow {
}
export const QuorumTimeoutNow: MessageCodec<QuorumTimeoutNow> = messageCodec<QuorumTimeoutNow>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface QuorumObserve {
}
export const QuorumObserve: MessageCodec<QuorumObserve> = messageCodec<QuorumObserve>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface QuorumLeaderHint {
  readonly leader: QuorumPeer | undefined;
}
export const QuorumLeaderHint: MessageCodec<QuorumLeaderHint> = messageCodec<QuorumLeaderHint>({
  empty: () => ({ leader: undefined }),
  write(w, m) {
    if (m.leader !== undefined) writeNested(w, 10, QuorumPeer, m.leader);
  },
  read(r, end) {
    let leader: QuorumPeer | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          leader = readNested(r, QuorumPeer);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { leader };
  },
});

export interface SurveyNodeRequest {
  readonly withSnapshot: boolean;
}
export const SurveyNodeRequest: MessageCodec<SurveyNodeRequest> = messageCodec<SurveyNodeRequest>({
  empty: () => ({ withSnapshot: false }),
  write(w, m) {
    if (m.withSnapshot !== false) w.uint32(8).bool(m.withSnapshot);
  },
  read(r, end) {
    let withSnapshot: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          withSnapshot = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { withSnapshot };
  },
});

export interface NodeSurvey {
  readonly nodeId: number;
  readonly isController: boolean;
  /** That of a controller includes the entries of its log that it does not know as committed. */
  readonly history: MetadataHistory | undefined;
  /** Without internal topics. */
  readonly topicCount: number;
  /** The registered brokers; they have no directory id here. */
  readonly brokers: readonly QuorumPeer[];
  /** The controllers that the node would ask. */
  readonly controllerAddresses: readonly string[];
  /** Whether a controller is the active one, or a broker has a lease from one. */
  readonly hasQuorum: boolean;
  /** The metadata, if it was requested. */
  readonly snapshot: Uint8Array;
  /** The remaining fields are those of a controller. */
  readonly self: QuorumPeer | undefined;
  readonly voters: readonly QuorumPeer[];
  /** The recovery to whose quorum its directory belongs; empty for none. */
  readonly recoveryId: string;
  readonly term: number;
}
export const NodeSurvey: MessageCodec<NodeSurvey> = messageCodec<NodeSurvey>({
  empty: () => ({ nodeId: 0, isController: false, history: undefined, topicCount: 0, brokers: [], controllerAddresses: [], hasQuorum: false, snapshot: NO_BYTES, self: undefined, voters: [], recoveryId: '', term: 0 }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.isController !== false) w.uint32(16).bool(m.isController);
    if (m.history !== undefined) writeNested(w, 26, MetadataHistory, m.history);
    if (m.topicCount !== 0) w.uint32(32).uint32(m.topicCount);
    for (const item of m.brokers) writeNested(w, 42, QuorumPeer, item);
    for (const item of m.controllerAddresses) w.uint32(50).string(item);
    if (m.hasQuorum !== false) w.uint32(56).bool(m.hasQuorum);
    if (m.snapshot.length > 0) w.uint32(66).bytes(m.snapshot);
    if (m.self !== undefined) writeNested(w, 74, QuorumPeer, m.self);
    for (const item of m.voters) writeNested(w, 82, QuorumPeer, item);
    if (m.recoveryId !== '') w.uint32(90).string(m.recoveryId);
    if (m.term !== 0) int64Write(w.uint32(96), m.term);
  },
  read(r, end) {
    let nodeId: number = 0;
    let isController: boolean = false;
    let history: MetadataHistory | undefined = undefined;
    let topicCount: number = 0;
    const brokers: QuorumPeer[] = [];
    const controllerAddresses: string[] = [];
    let hasQuorum: boolean = false;
    let snapshot: Uint8Array = NO_BYTES;
    let self: QuorumPeer | undefined = undefined;
    const voters: QuorumPeer[] = [];
    let recoveryId: string = '';
    let term: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 16:
          isController = r.bool();
          break;
        case 26:
          history = readNested(r, MetadataHistory);
          break;
        case 32:
          topicCount = r.uint32();
          break;
        case 42:
          brokers.push(readNested(r, QuorumPeer));
          break;
        case 50:
          controllerAddresses.push(r.string());
          break;
        case 56:
          hasQuorum = r.bool();
          break;
        case 66:
          snapshot = r.ownBytes();
          break;
        case 74:
          self = readNested(r, QuorumPeer);
          break;
        case 82:
          voters.push(readNested(r, QuorumPeer));
          break;
        case 90:
          recoveryId = r.string();
          break;
        case 96:
          term = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, isController, history, topicCount, brokers, controllerAddresses, hasQuorum, snapshot, self, voters, recoveryId, term };
  },
});

export interface InstallQuorumRequest {
  readonly clusterId: string;
  readonly recoveryId: string;
  /** The request is rejected unless the directory still has these two ids of the survey. */
  readonly surveyedDirectoryId: string;
  readonly surveyedRecoveryId: string;
  /** The id of the new directory. */
  readonly directoryId: string;
  /** The first metadata and voters. Both are empty for a node that joins a quorum which has begun its work. */
  readonly snapshot: Uint8Array;
  readonly voters: readonly QuorumPeer[];
}
export const InstallQuorumRequest: MessageCodec<InstallQuorumRequest> = messageCodec<InstallQuorumRequest>({
  empty: () => ({ clusterId: '', recoveryId: '', surveyedDirectoryId: '', surveyedRecoveryId: '', directoryId: '', snapshot: NO_BYTES, voters: [] }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
    if (m.recoveryId !== '') w.uint32(18).string(m.recoveryId);
    if (m.surveyedDirectoryId !== '') w.uint32(26).string(m.surveyedDirectoryId);
    if (m.surveyedRecoveryId !== '') w.uint32(34).string(m.surveyedRecoveryId);
    if (m.directoryId !== '') w.uint32(42).string(m.directoryId);
    if (m.snapshot.length > 0) w.uint32(50).bytes(m.snapshot);
    for (const item of m.voters) writeNested(w, 58, QuorumPeer, item);
  },
  read(r, end) {
    let clusterId: string = '';
    let recoveryId: string = '';
    let surveyedDirectoryId: string = '';
    let surveyedRecoveryId: string = '';
    let directoryId: string = '';
    let snapshot: Uint8Array = NO_BYTES;
    const voters: QuorumPeer[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        case 18:
          recoveryId = r.string();
          break;
        case 26:
          surveyedDirectoryId = r.string();
          break;
        case 34:
          surveyedRecoveryId = r.string();
          break;
        case 42:
          directoryId = r.string();
          break;
        case 50:
          snapshot = r.ownBytes();
          break;
        case 58:
          voters.push(readNested(r, QuorumPeer));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId, recoveryId, surveyedDirectoryId, surveyedRecoveryId, directoryId, snapshot, voters };
  },
});

export interface InstallQuorumResponse {
}
export const InstallQuorumResponse: MessageCodec<InstallQuorumResponse> = messageCodec<InstallQuorumResponse>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface DescribeLogsRequest {
  readonly recoveryId: string;
}
export const DescribeLogsRequest: MessageCodec<DescribeLogsRequest> = messageCodec<DescribeLogsRequest>({
  empty: () => ({ recoveryId: '' }),
  write(w, m) {
    if (m.recoveryId !== '') w.uint32(10).string(m.recoveryId);
  },
  read(r, end) {
    let recoveryId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          recoveryId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { recoveryId };
  },
});

export interface DescribeLogsResponse {
  readonly brokerEpoch: number;
  readonly logs: readonly SurvivingLog[];
}
export const DescribeLogsResponse: MessageCodec<DescribeLogsResponse> = messageCodec<DescribeLogsResponse>({
  listsPartitions: true,
  empty: () => ({ brokerEpoch: 0, logs: [] }),
  write(w, m) {
    if (m.brokerEpoch !== 0) int64Write(w.uint32(8), m.brokerEpoch);
    for (const item of m.logs) writeNested(w, 18, SurvivingLog, item);
  },
  read(r, end) {
    let brokerEpoch: number = 0;
    const logs: SurvivingLog[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerEpoch = int64Read(r);
          break;
        case 18:
          logs.push(readNested(r, SurvivingLog));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerEpoch, logs };
  },
});

export interface SurvivingLog {
  readonly topicId: string;
  readonly partition: number;
  readonly endOffset: number;
  /** The last leader epochs, in ascending order. The very last may have no records. */
  readonly epochs: readonly SurvivingEpoch[];
  readonly doubt: LogDoubt;
}
export const SurvivingLog: MessageCodec<SurvivingLog> = messageCodec<SurvivingLog>({
  empty: () => ({ topicId: '', partition: 0, endOffset: 0, epochs: [], doubt: logDoubtCodec.empty }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.endOffset !== 0) int64Write(w.uint32(24), m.endOffset);
    for (const item of m.epochs) writeNested(w, 34, SurvivingEpoch, item);
    if (m.doubt !== logDoubtCodec.empty) w.uint32(40).int32(logDoubtCodec.number(m.doubt));
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let endOffset: number = 0;
    const epochs: SurvivingEpoch[] = [];
    let doubt: LogDoubt = logDoubtCodec.empty;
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
          endOffset = int64Read(r);
          break;
        case 34:
          epochs.push(readNested(r, SurvivingEpoch));
          break;
        case 40:
          doubt = logDoubtCodec.name(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, endOffset, epochs, doubt };
  },
});

export interface SurvivingEpoch {
  readonly epoch: number;
  readonly startOffset: number;
}
export const SurvivingEpoch: MessageCodec<SurvivingEpoch> = messageCodec<SurvivingEpoch>({
  empty: () => ({ epoch: 0, startOffset: 0 }),
  write(w, m) {
    if (m.epoch !== 0) w.uint32(8).int32(m.epoch);
    if (m.startOffset !== 0) int64Write(w.uint32(16), m.startOffset);
  },
  read(r, end) {
    let epoch: number = 0;
    let startOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          epoch = r.int32();
          break;
        case 16:
          startOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { epoch, startOffset };
  },
});

/** What a broker stores before it replaces its metadata with that of a recovered quorum. */
export interface RecoveryNotes {
  readonly recoveryId: string;
  /** The logs with a doubt that would not show afterwards. */
  readonly logs: readonly SurvivingLog[];
  /** What only the replaced metadata had; empty if it was not newer. */
  readonly lostChanges: string;
  readonly wallMs: number;
}
export const RecoveryNotes: MessageCodec<RecoveryNotes> = messageCodec<RecoveryNotes>({
  listsPartitions: true,
  empty: () => ({ recoveryId: '', logs: [], lostChanges: '', wallMs: 0 }),
  write(w, m) {
    if (m.recoveryId !== '') w.uint32(10).string(m.recoveryId);
    for (const item of m.logs) writeNested(w, 18, SurvivingLog, item);
    if (m.lostChanges !== '') w.uint32(26).string(m.lostChanges);
    if (m.wallMs !== 0) int64Write(w.uint32(32), m.wallMs);
  },
  read(r, end) {
    let recoveryId: string = '';
    const logs: SurvivingLog[] = [];
    let lostChanges: string = '';
    let wallMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          recoveryId = r.string();
          break;
        case 18:
          logs.push(readNested(r, SurvivingLog));
          break;
        case 26:
          lostChanges = r.string();
          break;
        case 32:
          wallMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { recoveryId, logs, lostChanges, wallMs };
  },
});

export interface ListUnelectedRequest {
}
export const ListUnelectedRequest: MessageCodec<ListUnelectedRequest> = messageCodec<ListUnelectedRequest>({
  empty: () => ({  }),
  write() {
  },
  read(r, end) {
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        default:
          r.skipType(tag & 7);
      }
    }
    return {  };
  },
});

export interface ListUnelectedResponse {
  readonly partitions: readonly UnelectedPartition[];
}
export const ListUnelectedResponse: MessageCodec<ListUnelectedResponse> = messageCodec<ListUnelectedResponse>({
  empty: () => ({ partitions: [] }),
  write(w, m) {
    for (const item of m.partitions) writeNested(w, 10, UnelectedPartition, item);
  },
  read(r, end) {
    const partitions: UnelectedPartition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          partitions.push(readNested(r, UnelectedPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitions };
  },
});

export interface UnelectedPartition {
  readonly topic: string;
  readonly partition: number;
  readonly reason: string;
  /** The brokers of its replicas that have not described their logs. */
  readonly silentIds: readonly number[];
}
export const UnelectedPartition: MessageCodec<UnelectedPartition> = messageCodec<UnelectedPartition>({
  empty: () => ({ topic: '', partition: 0, reason: '', silentIds: [] }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.reason !== '') w.uint32(26).string(m.reason);
    if (m.silentIds.length > 0) {
      w.uint32(34).fork();
      for (const item of m.silentIds) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let reason: string = '';
    const silentIds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 26:
          reason = r.string();
          break;
        case 32:
          silentIds.push(r.int32());
          break;
        case 34:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) silentIds.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, reason, silentIds };
  },
});

export const ControllerService: {
  /**
   * Registers a run of a broker. A new incarnation with the same node id and directory ids fences the previous run at
   * once.
   */
  readonly registerBroker: UnaryMethod<RegisterBrokerRequest, RegisterBrokerResponse>;
  /** One stream per broker, on its own connection. When it breaks, the controller probes the broker's address. */
  readonly heartbeat: StreamMethod<HeartbeatRequest, HeartbeatResponse>;
  /**
   * Committed metadata in order, served by any quorum node. Begins with a snapshot if the log no longer has the
   * broker's offset.
   */
  readonly followMetadata: StreamMethod<FollowMetadataRequest, FollowMetadataResponse>;
  /** A leader proposes new ISRs for its partitions. */
  readonly alterPartition: UnaryMethod<AlterPartitionRequest, AlterPartitionResponse>;
  /** A broker reports replicas that are damaged or whose directory went offline. */
  readonly reportReplicas: UnaryMethod<ReportReplicasRequest, ReportReplicasResponse>;
  /** Any quorum node tells which brokers keep asking it for the active controller. */
  readonly listVisitors: UnaryMethod<ListVisitorsRequest, ListVisitorsResponse>;
  readonly allocateProducerIds: UnaryMethod<AllocateProducerIdsRequest, AllocateProducerIdsResponse>;
  /** Names metadata that has every change from before the request. From level 19 of metadata.version. */
  readonly confirmMetadata: UnaryMethod<ConfirmMetadataRequest, ConfirmMetadataResponse>;
  readonly createTopics: UnaryMethod<CreateTopicsRequest, CreateTopicsResponse>;
  readonly deleteTopics: UnaryMethod<DeleteTopicsRequest, DeleteTopicsResponse>;
  /** Sent by the storage coordinator. DeleteTopics refuses the topics that can be undeleted. */
  readonly deleteKeptTopics: UnaryMethod<DeleteKeptTopicsRequest, DeleteTopicsResponse>;
  readonly createPartitions: UnaryMethod<CreatePartitionsRequest, CreatePartitionsResponse>;
  readonly alterConfigs: UnaryMethod<AlterConfigsRequest, AlterConfigsResponse>;
  /** Stores the declaration of a queue together with the configs that follow from it. */
  readonly storeQueue: UnaryMethod<StoreQueueRequest, DeclareQueueResponse>;
  /** Ends the declaration of a queue, and stores where the next queue of its name begins. */
  readonly deleteQueue: UnaryMethod<DeleteQueueRequest, DeleteQueueResponse>;
  /** Moves replicas to other brokers, or cancels a move (KIP-455). Answered when the move has begun. */
  readonly alterPartitionReassignments: UnaryMethod<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse>;
  readonly electLeaders: UnaryMethod<ElectLeadersRequest, ElectLeadersResponse>;
  /** Makes the source of a repair the leader. */
  readonly prepareRepair: UnaryMethod<RepairReplicaRequest, RepairReplicaResponse>;
  readonly createDelegationToken: UnaryMethod<CreateDelegationTokenRequest, DelegationTokenResponse>;
  readonly setDelegationTokenExpiry: UnaryMethod<SetDelegationTokenExpiryRequest, DelegationTokenResponse>;
  readonly alterClientQuotas: UnaryMethod<AlterClientQuotasRequest, AlterClientQuotasResponse>;
  readonly alterScramCredentials: UnaryMethod<AlterScramCredentialsRequest, AlterScramCredentialsResponse>;
  readonly importUsers: UnaryMethod<ImportUsersRequest, ImportUsersResponse>;
  readonly alterTeams: UnaryMethod<AlterTeamsRequest, AlterTeamsResponse>;
  /** From level 19 of metadata.version. */
  readonly declareLists: UnaryMethod<DeclareListsRequest, DeclareListsResponse>;
  readonly alterMirror: UnaryMethod<AlterMirrorRequest, AlterMirrorResponse>;
  /** From level 19 of metadata.version. */
  readonly alterMirrorPoint: UnaryMethod<AlterMirrorPointRequest, AlterMirrorPointResponse>;
  readonly describeFeatures: UnaryMethod<DescribeFeaturesRequest, DescribeFeaturesResponse>;
  readonly updateFeatures: UnaryMethod<UpdateFeaturesRequest, UpdateFeaturesResponse>;
  readonly unregisterBroker: UnaryMethod<UnregisterBrokerRequest, UnregisterBrokerResponse>;
  /** Tells whether a broker or a controller may stop now. A yes reserves the stop. */
  readonly mayStop: UnaryMethod<MayStopRequest, MayStopResponse>;
  readonly createAcls: UnaryMethod<CreateAclsRequest, CreateAclsResponse>;
  readonly deleteAcls: UnaryMethod<DeleteAclsRequest, DeleteAclsResponse>;
  /** Starts a recovery from the bucket (adoption): the leaders of tiered partitions make their logs agree with it. */
  readonly beginAdoption: UnaryMethod<BeginAdoptionRequest, AdoptionResponse>;
  /** A leader reports that its flushed logs agree with the bucket. */
  readonly finishAdoption: UnaryMethod<FinishAdoptionRequest, AdoptionResponse>;
  /** Gives the leaders a new epoch, in which no deletion that was prepared in the named one can succeed. */
  readonly renewLeaders: UnaryMethod<RenewLeadersRequest, AdoptionResponse>;
  /** A leader asks that all replicas drop the last records of a stopped copy. */
  readonly removeTail: UnaryMethod<RemoveTailRequest, RemoveTailResponse>;
  /**
   * Draws new ids for the cluster folder (store) and all tiered topics. Records that are only in the bucket are given
   * up.
   */
  readonly resetStore: UnaryMethod<ResetStoreRequest, ResetStoreResponse>;
  /** Confirms that the sender is still the storage coordinator (keeper), and may record its new cluster manifest. */
  readonly confirmKeeper: UnaryMethod<ConfirmKeeperRequest, ConfirmKeeperResponse>;
  /** Draws the id of a cluster folder (store), unless the cluster has one. */
  readonly openStore: UnaryMethod<OpenStoreRequest, StorageChangeResponse>;
  /**
   * The storage coordinator sends these three. Each takes effect whole or not at all, and may be repeated. The first
   * creates topics from partition manifests (heads).
   */
  readonly createFromHeads: UnaryMethod<CreateFromHeadsRequest, StorageChangeResponse>;
  readonly beginRestore: UnaryMethod<BeginRestoreRequest, StorageChangeResponse>;
  readonly continueRestore: UnaryMethod<ContinueRestoreRequest, StorageChangeResponse>;
  /** Answered by any quorum node. */
  readonly describeQuorum: UnaryMethod<DescribeQuorumRequest, DescribeQuorumResponse>;
  readonly addVoter: UnaryMethod<AddVoterRequest, AddVoterResponse>;
  readonly removeVoter: UnaryMethod<RemoveVoterRequest, RemoveVoterResponse>;
} = {
  registerBroker: { kind: 'unary', path: '/moldau.controller.v1.Controller/RegisterBroker', request: RegisterBrokerRequest, response: RegisterBrokerResponse },
  heartbeat: { kind: 'stream', path: '/moldau.controller.v1.Controller/Heartbeat', request: HeartbeatRequest, response: HeartbeatResponse },
  followMetadata: { kind: 'stream', path: '/moldau.controller.v1.Controller/FollowMetadata', request: FollowMetadataRequest, response: FollowMetadataResponse },
  alterPartition: { kind: 'unary', path: '/moldau.controller.v1.Controller/AlterPartition', request: AlterPartitionRequest, response: AlterPartitionResponse },
  reportReplicas: { kind: 'unary', path: '/moldau.controller.v1.Controller/ReportReplicas', request: ReportReplicasRequest, response: ReportReplicasResponse },
  listVisitors: { kind: 'unary', path: '/moldau.controller.v1.Controller/ListVisitors', request: ListVisitorsRequest, response: ListVisitorsResponse },
  allocateProducerIds: { kind: 'unary', path: '/moldau.controller.v1.Controller/AllocateProducerIds', request: AllocateProducerIdsRequest, response: AllocateProducerIdsResponse },
  confirmMetadata: { kind: 'unary', path: '/moldau.controller.v1.Controller/ConfirmMetadata', request: ConfirmMetadataRequest, response: ConfirmMetadataResponse },
  createTopics: { kind: 'unary', path: '/moldau.controller.v1.Controller/CreateTopics', request: CreateTopicsRequest, response: CreateTopicsResponse },
  deleteTopics: { kind: 'unary', path: '/moldau.controller.v1.Controller/DeleteTopics', request: DeleteTopicsRequest, response: DeleteTopicsResponse },
  deleteKeptTopics: { kind: 'unary', path: '/moldau.controller.v1.Controller/DeleteKeptTopics', request: DeleteKeptTopicsRequest, response: DeleteTopicsResponse },
  createPartitions: { kind: 'unary', path: '/moldau.controller.v1.Controller/CreatePartitions', request: CreatePartitionsRequest, response: CreatePartitionsResponse },
  alterConfigs: { kind: 'unary', path: '/moldau.controller.v1.Controller/AlterConfigs', request: AlterConfigsRequest, response: AlterConfigsResponse },
  storeQueue: { kind: 'unary', path: '/moldau.controller.v1.Controller/StoreQueue', request: StoreQueueRequest, response: DeclareQueueResponse },
  deleteQueue: { kind: 'unary', path: '/moldau.controller.v1.Controller/DeleteQueue', request: DeleteQueueRequest, response: DeleteQueueResponse },
  alterPartitionReassignments: { kind: 'unary', path: '/moldau.controller.v1.Controller/AlterPartitionReassignments', request: AlterPartitionReassignmentsRequest, response: AlterPartitionReassignmentsResponse },
  electLeaders: { kind: 'unary', path: '/moldau.controller.v1.Controller/ElectLeaders', request: ElectLeadersRequest, response: ElectLeadersResponse },
  prepareRepair: { kind: 'unary', path: '/moldau.controller.v1.Controller/PrepareRepair', request: RepairReplicaRequest, response: RepairReplicaResponse },
  createDelegationToken: { kind: 'unary', path: '/moldau.controller.v1.Controller/CreateDelegationToken', request: CreateDelegationTokenRequest, response: DelegationTokenResponse },
  setDelegationTokenExpiry: { kind: 'unary', path: '/moldau.controller.v1.Controller/SetDelegationTokenExpiry', request: SetDelegationTokenExpiryRequest, response: DelegationTokenResponse },
  alterClientQuotas: { kind: 'unary', path: '/moldau.controller.v1.Controller/AlterClientQuotas', request: AlterClientQuotasRequest, response: AlterClientQuotasResponse },
  alterScramCredentials: { kind: 'unary', path: '/moldau.controller.v1.Controller/AlterScramCredentials', request: AlterScramCredentialsRequest, response: AlterScramCredentialsResponse },
  importUsers: { kind: 'unary', path: '/moldau.controller.v1.Controller/ImportUsers', request: ImportUsersRequest, response: ImportUsersResponse },
  alterTeams: { kind: 'unary', path: '/moldau.controller.v1.Controller/AlterTeams', request: AlterTeamsRequest, response: AlterTeamsResponse },
  declareLists: { kind: 'unary', path: '/moldau.controller.v1.Controller/DeclareLists', request: DeclareListsRequest, response: DeclareListsResponse },
  alterMirror: { kind: 'unary', path: '/moldau.controller.v1.Controller/AlterMirror', request: AlterMirrorRequest, response: AlterMirrorResponse },
  alterMirrorPoint: { kind: 'unary', path: '/moldau.controller.v1.Controller/AlterMirrorPoint', request: AlterMirrorPointRequest, response: AlterMirrorPointResponse },
  describeFeatures: { kind: 'unary', path: '/moldau.controller.v1.Controller/DescribeFeatures', request: DescribeFeaturesRequest, response: DescribeFeaturesResponse },
  updateFeatures: { kind: 'unary', path: '/moldau.controller.v1.Controller/UpdateFeatures', request: UpdateFeaturesRequest, response: UpdateFeaturesResponse },
  unregisterBroker: { kind: 'unary', path: '/moldau.controller.v1.Controller/UnregisterBroker', request: UnregisterBrokerRequest, response: UnregisterBrokerResponse },
  mayStop: { kind: 'unary', path: '/moldau.controller.v1.Controller/MayStop', request: MayStopRequest, response: MayStopResponse },
  createAcls: { kind: 'unary', path: '/moldau.controller.v1.Controller/CreateAcls', request: CreateAclsRequest, response: CreateAclsResponse },
  deleteAcls: { kind: 'unary', path: '/moldau.controller.v1.Controller/DeleteAcls', request: DeleteAclsRequest, response: DeleteAclsResponse },
  beginAdoption: { kind: 'unary', path: '/moldau.controller.v1.Controller/BeginAdoption', request: BeginAdoptionRequest, response: AdoptionResponse },
  finishAdoption: { kind: 'unary', path: '/moldau.controller.v1.Controller/FinishAdoption', request: FinishAdoptionRequest, response: AdoptionResponse },
  renewLeaders: { kind: 'unary', path: '/moldau.controller.v1.Controller/RenewLeaders', request: RenewLeadersRequest, response: AdoptionResponse },
  removeTail: { kind: 'unary', path: '/moldau.controller.v1.Controller/RemoveTail', request: RemoveTailRequest, response: RemoveTailResponse },
  resetStore: { kind: 'unary', path: '/moldau.controller.v1.Controller/ResetStore', request: ResetStoreRequest, response: ResetStoreResponse },
  confirmKeeper: { kind: 'unary', path: '/moldau.controller.v1.Controller/ConfirmKeeper', request: ConfirmKeeperRequest, response: ConfirmKeeperResponse },
  openStore: { kind: 'unary', path: '/moldau.controller.v1.Controller/OpenStore', request: OpenStoreRequest, response: StorageChangeResponse },
  createFromHeads: { kind: 'unary', path: '/moldau.controller.v1.Controller/CreateFromHeads', request: CreateFromHeadsRequest, response: StorageChangeResponse },
  beginRestore: { kind: 'unary', path: '/moldau.controller.v1.Controller/BeginRestore', request: BeginRestoreRequest, response: StorageChangeResponse },
  continueRestore: { kind: 'unary', path: '/moldau.controller.v1.Controller/ContinueRestore', request: ContinueRestoreRequest, response: StorageChangeResponse },
  describeQuorum: { kind: 'unary', path: '/moldau.controller.v1.Controller/DescribeQuorum', request: DescribeQuorumRequest, response: DescribeQuorumResponse },
  addVoter: { kind: 'unary', path: '/moldau.controller.v1.Controller/AddVoter', request: AddVoterRequest, response: AddVoterResponse },
  removeVoter: { kind: 'unary', path: '/moldau.controller.v1.Controller/RemoveVoter', request: RemoveVoterRequest, response: RemoveVoterResponse },
};

export const QuorumService: {
  /**
   * Raft messages from one quorum node to another. Raft's responses use the stream in the other direction. The messages
   * of this stream's other side only confirm receipt, once per turn of the receiver's event loop.
   */
  readonly deliver: StreamMethod<QuorumMessage, QuorumDelivered>;
  /**
   * Identifies a node. Used by a node with an empty directory before it forms or joins a quorum, by a node without a
   * leader, and by the leader before it raises the level of a feature or lets a node stop.
   */
  readonly introduce: UnaryMethod<QuorumIntroduceRequest, QuorumIntroduceResponse>;
} = {
  deliver: { kind: 'stream', path: '/moldau.controller.v1.Quorum/Deliver', request: QuorumMessage, response: QuorumDelivered },
  introduce: { kind: 'unary', path: '/moldau.controller.v1.Quorum/Introduce', request: QuorumIntroduceRequest, response: QuorumIntroduceResponse },
};

export const RecoveryService: {
  /** Any broker or controller tells which metadata it has. */
  readonly surveyNode: UnaryMethod<SurveyNodeRequest, NodeSurvey>;
  /** A controller sets its files aside, and starts again as a member of the recovered quorum. */
  readonly installQuorum: UnaryMethod<InstallQuorumRequest, InstallQuorumResponse>;
  /** A broker describes its logs of the partitions that have had no leader since the recovery. */
  readonly describeLogs: UnaryMethod<DescribeLogsRequest, DescribeLogsResponse>;
  /** The active controller lists those partitions. */
  readonly listUnelected: UnaryMethod<ListUnelectedRequest, ListUnelectedResponse>;
} = {
  surveyNode: { kind: 'unary', path: '/moldau.controller.v1.Recovery/SurveyNode', request: SurveyNodeRequest, response: NodeSurvey },
  installQuorum: { kind: 'unary', path: '/moldau.controller.v1.Recovery/InstallQuorum', request: InstallQuorumRequest, response: InstallQuorumResponse },
  describeLogs: { kind: 'unary', path: '/moldau.controller.v1.Recovery/DescribeLogs', request: DescribeLogsRequest, response: DescribeLogsResponse },
  listUnelected: { kind: 'unary', path: '/moldau.controller.v1.Recovery/ListUnelected', request: ListUnelectedRequest, response: ListUnelectedResponse },
};
