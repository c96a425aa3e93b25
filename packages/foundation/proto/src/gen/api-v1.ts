// Generated from proto/ by `npm run gen`. Not edited by hand.
import type { StreamMethod, UnaryMethod } from '@moldau/base';
import { lengthDelimitedEnd, readMapEntry, type MessageCodec, messageCodec, readNested, writeNested } from '../codec.ts';
import { int64Read, int64Write } from '../int64.ts';
import { type EnumCodec, enumCodec } from '../enum-codec.ts';
import { AclFilter, AddVoterRequest, AddVoterResponse, AdoptionResponse, AlterClientQuotasRequest, AlterClientQuotasResponse, AlterConfigsRequest, AlterConfigsResponse, AlterMirrorPointRequest, AlterMirrorPointResponse, AlterMirrorRequest, AlterMirrorResponse, AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse, AlterScramCredentialsRequest, AlterScramCredentialsResponse, AlterTeamsRequest, AlterTeamsResponse, BeginAdoptionRequest, CreateAclsRequest, CreateAclsResponse, CreatePartitionsRequest, CreatePartitionsResponse, CreateTopicsRequest, CreateTopicsResponse, DeclareListsRequest, DeclareListsResponse, DeclareQueueRequest, DeclareQueueResponse, DeleteAclsRequest, DeleteAclsResponse, DeleteTopicsRequest, DeleteTopicsResponse, DescribeFeaturesRequest, DescribeFeaturesResponse, DescribeQuorumRequest, DescribeQuorumResponse, ElectLeadersRequest, ElectLeadersResponse, ImportUsersRequest, ImportUsersResponse, MayStopRequest, MayStopResponse, MirrorGuard, Outcome, RemoveVoterRequest, RemoveVoterResponse, RepairReplicaRequest, RepairReplicaResponse, ResetStoreRequest, ResetStoreResponse, UnregisterBrokerRequest, UnregisterBrokerResponse, UpdateFeaturesRequest, UpdateFeaturesResponse } from './controller-v1.ts';
import { Acl, DeclaredListRecord, Membership, MirrorScope, PointPosition, QueueRecord, QuotaEntityPart, ScramCredentialRecord, aclOperationCodec, aclResourceTypeCodec, configResourceTypeCodec, scramMechanismCodec, type AclOperation, type AclResourceType, type ConfigResourceType, type ScramMechanism } from './metadata-v1.ts';

const NO_BYTES = new Uint8Array(0);

export type Acknowledged = 'unspecified' | 'appended' | 'flushed' | 'replicated';
export const acknowledgedCodec: EnumCodec<Acknowledged> = enumCodec([[0, 'unspecified'], [1, 'appended'], [2, 'flushed'], [3, 'replicated']]);

export type QuotaMatch = 'unspecified' | 'name' | 'default' | 'any';
export const quotaMatchCodec: EnumCodec<QuotaMatch> = enumCodec([[0, 'unspecified'], [1, 'name'], [2, 'default'], [3, 'any']]);

export type AccessReason = 'unspecified' | 'no-authorizer' | 'super-user' | 'acl' | 'no-matching-acl' | 'no-acl-found';
export const accessReasonCodec: EnumCodec<AccessReason> = enumCodec([[0, 'unspecified'], [1, 'no-authorizer'], [2, 'super-user'], [3, 'acl'], [4, 'no-matching-acl'], [5, 'no-acl-found']]);

export type Fate = 'unspecified' | 'waiting' | 'delayed' | 'running' | 'done' | 'failed' | 'cancelled' | 'finished' | 'expired';
export const fateCodec: EnumCodec<Fate> = enumCodec([[0, 'unspecified'], [1, 'waiting'], [2, 'delayed'], [3, 'running'], [4, 'done'], [5, 'failed'], [6, 'cancelled'], [7, 'finished'], [8, 'expired']]);

export type ShareStart = 'unspecified' | 'earliest' | 'latest';
export const shareStartCodec: EnumCodec<ShareStart> = enumCodec([[0, 'unspecified'], [1, 'earliest'], [2, 'latest']]);

export type ShareOutcome = 'unspecified' | 'accept' | 'release' | 'reject' | 'renew';
export const shareOutcomeCodec: EnumCodec<ShareOutcome> = enumCodec([[0, 'unspecified'], [1, 'accept'], [2, 'release'], [3, 'reject'], [4, 'renew']]);

/** As in QueueCounts. */
export type JobState = 'unspecified' | 'waiting' | 'delayed' | 'running';
export const jobStateCodec: EnumCodec<JobState> = enumCodec([[0, 'unspecified'], [1, 'waiting'], [2, 'delayed'], [3, 'running']]);

export type JobChange = 'unspecified' | 'cancel' | 'run' | 'expire';
export const jobChangeCodec: EnumCodec<JobChange> = enumCodec([[0, 'unspecified'], [1, 'cancel'], [2, 'run'], [3, 'expire']]);

export type JobOutcome = 'unspecified' | 'changed' | 'running' | 'finished' | 'held' | 'unknown';
export const jobOutcomeCodec: EnumCodec<JobOutcome> = enumCodec([[0, 'unspecified'], [1, 'changed'], [2, 'running'], [3, 'finished'], [4, 'held'], [5, 'unknown']]);

export interface ProduceRequest {
  readonly items: readonly ProduceItem[];
}
export const ProduceRequest: MessageCodec<ProduceRequest> = messageCodec<ProduceRequest>({
  empty: () => ({ items: [] }),
  write(w, m) {
    for (const item of m.items) writeNested(w, 10, ProduceItem, item);
  },
  read(r, end) {
    const items: ProduceItem[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          items.push(readNested(r, ProduceItem));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { items };
  },
});

export interface ProduceItem {
  /** Unique among the items of the stream that are not answered yet. */
  readonly correlation: number;
  readonly topicId: string;
  readonly partition: number;
  /** -1 if the client does not know it. */
  readonly leaderEpoch: number;
  /** 0: no response; 1: appended by the leader; -1: counted on every in-sync replica. */
  readonly acks: number;
  /** When replication takes longer, the result is REQUEST_TIMED_OUT. The records stay appended. */
  readonly timeoutMs: number;
  /** One v2 batch, or several of the same producer. */
  readonly records: Uint8Array;
  /** Of transactional batches. The first one adds the partition to the transaction. */
  readonly transactionalId: string;
}
export const ProduceItem: MessageCodec<ProduceItem> = messageCodec<ProduceItem>({
  empty: () => ({ correlation: 0, topicId: '', partition: 0, leaderEpoch: 0, acks: 0, timeoutMs: 0, records: NO_BYTES, transactionalId: '' }),
  write(w, m) {
    if (m.correlation !== 0) w.uint32(8).uint32(m.correlation);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(32).int32(m.leaderEpoch);
    if (m.acks !== 0) w.uint32(40).int32(m.acks);
    if (m.timeoutMs !== 0) w.uint32(48).uint32(m.timeoutMs);
    if (m.records.length > 0) w.uint32(58).bytes(m.records);
    if (m.transactionalId !== '') w.uint32(66).string(m.transactionalId);
  },
  read(r, end) {
    let correlation: number = 0;
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let acks: number = 0;
    let timeoutMs: number = 0;
    let records: Uint8Array = NO_BYTES;
    let transactionalId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          correlation = r.uint32();
          break;
        case 18:
          topicId = r.string();
          break;
        case 24:
          partition = r.int32();
          break;
        case 32:
          leaderEpoch = r.int32();
          break;
        case 40:
          acks = r.int32();
          break;
        case 48:
          timeoutMs = r.uint32();
          break;
        case 58:
          records = r.bytes();
          break;
        case 66:
          transactionalId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { correlation, topicId, partition, leaderEpoch, acks, timeoutMs, records, transactionalId };
  },
});

export interface ProduceResponse {
  readonly results: readonly ProduceResult[];
  /**
   * Time for which the broker reads nothing from this stream because of a quota, in ms. A response without results
   * announces such a pause.
   */
  readonly throttleTimeMs: number;
}
export const ProduceResponse: MessageCodec<ProduceResponse> = messageCodec<ProduceResponse>({
  empty: () => ({ results: [], throttleTimeMs: 0 }),
  write(w, m) {
    for (const item of m.results) writeNested(w, 10, ProduceResult, item);
    if (m.throttleTimeMs !== 0) w.uint32(16).uint32(m.throttleTimeMs);
  },
  read(r, end) {
    const results: ProduceResult[] = [];
    let throttleTimeMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          results.push(readNested(r, ProduceResult));
          break;
        case 16:
          throttleTimeMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { results, throttleTimeMs };
  },
});

export interface ProduceResult {
  readonly correlation: number;
  readonly errorCode: number;
  readonly message: string;
  /**
   * With an error: -1 if nothing was appended; otherwise the records were appended at this offset, and it is open
   * whether they stay. Without an error: -1 if the records were sent before and their offset is forgotten.
   */
  readonly baseOffset: number;
  readonly logStartOffset: number;
  /** The condition that the broker waited for before it acknowledged the records. */
  readonly acknowledged: Acknowledged;
  /** With NOT_LEADER_OR_FOLLOWER and FENCED_LEADER_EPOCH: the leader that this broker knows (KIP-951). */
  readonly currentLeader: CurrentLeader | undefined;
  /** The records for which the batch is rejected, in order (KIP-467). Nothing was appended. */
  readonly recordErrors: readonly RecordError[];
  /** Present if the broker has checked the ids of jobs in the batch (header `__job.id`), and knows the result. */
  readonly jobIds: JobIdCheck | undefined;
  /** With POLICY_VIOLATION: a declared queue is full, and takes the records once its workers have caught up. */
  readonly queueFull: boolean;
  /** Present if the batch has records with the header `__if.version`, and the broker has judged them. */
  readonly verdicts: Verdicts | undefined;
}
export const ProduceResult: MessageCodec<ProduceResult> = messageCodec<ProduceResult>({
  empty: () => ({ correlation: 0, errorCode: 0, message: '', baseOffset: 0, logStartOffset: 0, acknowledged: acknowledgedCodec.empty, currentLeader: undefined, recordErrors: [], jobIds: undefined, queueFull: false, verdicts: undefined }),
  write(w, m) {
    if (m.correlation !== 0) w.uint32(8).uint32(m.correlation);
    if (m.errorCode !== 0) w.uint32(16).int32(m.errorCode);
    if (m.message !== '') w.uint32(26).string(m.message);
    if (m.baseOffset !== 0) int64Write(w.uint32(32), m.baseOffset);
    if (m.logStartOffset !== 0) int64Write(w.uint32(40), m.logStartOffset);
    if (m.acknowledged !== acknowledgedCodec.empty) w.uint32(48).int32(acknowledgedCodec.number(m.acknowledged));
    if (m.currentLeader !== undefined) writeNested(w, 58, CurrentLeader, m.currentLeader);
    for (const item of m.recordErrors) writeNested(w, 66, RecordError, item);
    if (m.jobIds !== undefined) writeNested(w, 74, JobIdCheck, m.jobIds);
    if (m.queueFull !== false) w.uint32(80).bool(m.queueFull);
    if (m.verdicts !== undefined) writeNested(w, 90, Verdicts, m.verdicts);
  },
  read(r, end) {
    let correlation: number = 0;
    let errorCode: number = 0;
    let message: string = '';
    let baseOffset: number = 0;
    let logStartOffset: number = 0;
    let acknowledged: Acknowledged = acknowledgedCodec.empty;
    let currentLeader: CurrentLeader | undefined = undefined;
    const recordErrors: RecordError[] = [];
    let jobIds: JobIdCheck | undefined = undefined;
    let queueFull: boolean = false;
    let verdicts: Verdicts | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          correlation = r.uint32();
          break;
        case 16:
          errorCode = r.int32();
          break;
        case 26:
          message = r.string();
          break;
        case 32:
          baseOffset = int64Read(r);
          break;
        case 40:
          logStartOffset = int64Read(r);
          break;
        case 48:
          acknowledged = acknowledgedCodec.name(r.int32());
          break;
        case 58:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 66:
          recordErrors.push(readNested(r, RecordError));
          break;
        case 74:
          jobIds = readNested(r, JobIdCheck);
          break;
        case 80:
          queueFull = r.bool();
          break;
        case 90:
          verdicts = readNested(r, Verdicts);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { correlation, errorCode, message, baseOffset, logStartOffset, acknowledged, currentLeader, recordErrors, jobIds, queueFull, verdicts };
  },
});

/** What has become of the conditional records of a batch. Those that are not listed were appended, as were all others. */
export interface Verdicts {
  /** Indexes of the records that were dropped because their key had another version. Their offsets stay without a record. */
  readonly conflicts: readonly number[];
  /** Indexes of the records of a repeated batch whose first verdict the log no longer shows. */
  readonly unknown: readonly number[];
  /**
   * The log may have forgotten the producer. If an earlier attempt of the batch may have been appended, the conflicts
   * may be with that attempt, and their outcome is unknown.
   */
  readonly mayBeRepeated: boolean;
  /** Of the stored batch. With the offset of a record, it makes its version. */
  readonly leaderEpoch: number;
}
export const Verdicts: MessageCodec<Verdicts> = messageCodec<Verdicts>({
  empty: () => ({ conflicts: [], unknown: [], mayBeRepeated: false, leaderEpoch: 0 }),
  write(w, m) {
    if (m.conflicts.length > 0) {
      w.uint32(10).fork();
      for (const item of m.conflicts) w.int32(item);
      w.ldelim();
    }
    if (m.unknown.length > 0) {
      w.uint32(18).fork();
      for (const item of m.unknown) w.int32(item);
      w.ldelim();
    }
    if (m.mayBeRepeated !== false) w.uint32(24).bool(m.mayBeRepeated);
    if (m.leaderEpoch !== 0) w.uint32(32).int32(m.leaderEpoch);
  },
  read(r, end) {
    const conflicts: number[] = [];
    const unknown: number[] = [];
    let mayBeRepeated: boolean = false;
    let leaderEpoch: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          conflicts.push(r.int32());
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) conflicts.push(r.int32());
          break;
        case 16:
          unknown.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) unknown.push(r.int32());
          break;
        case 24:
          mayBeRepeated = r.bool();
          break;
        case 32:
          leaderEpoch = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { conflicts, unknown, mayBeRepeated, leaderEpoch };
  },
});

export interface JobIdCheck {
  /** The records that were dropped, in order. Their offsets stay without a record. */
  readonly duplicates: readonly DuplicateJob[];
  /** Indexes of the records of a repeated batch whose first jobs the broker has forgotten. */
  readonly unknown: readonly number[];
}
export const JobIdCheck: MessageCodec<JobIdCheck> = messageCodec<JobIdCheck>({
  empty: () => ({ duplicates: [], unknown: [] }),
  write(w, m) {
    for (const item of m.duplicates) writeNested(w, 10, DuplicateJob, item);
    if (m.unknown.length > 0) {
      w.uint32(18).fork();
      for (const item of m.unknown) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    const duplicates: DuplicateJob[] = [];
    const unknown: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          duplicates.push(readNested(r, DuplicateJob));
          break;
        case 16:
          unknown.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) unknown.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { duplicates, unknown };
  },
});

export interface DuplicateJob {
  /** Index of the record in its batch, from 0. */
  readonly index: number;
  /** Offset of the job that was accepted with this id. */
  readonly firstOffset: number;
}
export const DuplicateJob: MessageCodec<DuplicateJob> = messageCodec<DuplicateJob>({
  empty: () => ({ index: 0, firstOffset: 0 }),
  write(w, m) {
    if (m.index !== 0) w.uint32(8).int32(m.index);
    if (m.firstOffset !== 0) int64Write(w.uint32(16), m.firstOffset);
  },
  read(r, end) {
    let index: number = 0;
    let firstOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          index = r.int32();
          break;
        case 16:
          firstOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { index, firstOffset };
  },
});

export interface RecordError {
  /** Index of the record in its batch, from 0. Of several batches, only the first rejected one is reported. */
  readonly index: number;
  readonly message: string;
}
export const RecordError: MessageCodec<RecordError> = messageCodec<RecordError>({
  empty: () => ({ index: 0, message: '' }),
  write(w, m) {
    if (m.index !== 0) w.uint32(8).int32(m.index);
    if (m.message !== '') w.uint32(18).string(m.message);
  },
  read(r, end) {
    let index: number = 0;
    let message: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          index = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { index, message };
  },
});

export interface CurrentLeader {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly grpcAddress: string;
}
export const CurrentLeader: MessageCodec<CurrentLeader> = messageCodec<CurrentLeader>({
  empty: () => ({ leaderId: 0, leaderEpoch: 0, grpcAddress: '' }),
  write(w, m) {
    if (m.leaderId !== 0) w.uint32(8).int32(m.leaderId);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
    if (m.grpcAddress !== '') w.uint32(26).string(m.grpcAddress);
  },
  read(r, end) {
    let leaderId: number = 0;
    let leaderEpoch: number = 0;
    let grpcAddress: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          leaderId = r.int32();
          break;
        case 16:
          leaderEpoch = r.int32();
          break;
        case 26:
          grpcAddress = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { leaderId, leaderEpoch, grpcAddress };
  },
});

export interface FetchRequest {
  readonly subscribe: readonly FetchSubscribe[];
  readonly unsubscribe: readonly number[];
  readonly credit: readonly FetchCredit[];
}
export const FetchRequest: MessageCodec<FetchRequest> = messageCodec<FetchRequest>({
  empty: () => ({ subscribe: [], unsubscribe: [], credit: [] }),
  write(w, m) {
    for (const item of m.subscribe) writeNested(w, 10, FetchSubscribe, item);
    if (m.unsubscribe.length > 0) {
      w.uint32(18).fork();
      for (const item of m.unsubscribe) w.uint32(item);
      w.ldelim();
    }
    for (const item of m.credit) writeNested(w, 26, FetchCredit, item);
  },
  read(r, end) {
    const subscribe: FetchSubscribe[] = [];
    const unsubscribe: number[] = [];
    const credit: FetchCredit[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          subscribe.push(readNested(r, FetchSubscribe));
          break;
        case 16:
          unsubscribe.push(r.uint32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) unsubscribe.push(r.uint32());
          break;
        case 26:
          credit.push(readNested(r, FetchCredit));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscribe, unsubscribe, credit };
  },
});

export interface FetchSubscribe {
  /** Chosen by the client. A number may be used again only when no push of its earlier subscription can still arrive. */
  readonly subscription: number;
  readonly topicId: string;
  readonly partition: number;
  readonly offset: number;
  /** -1 if unknown. */
  readonly leaderEpoch: number;
  /** Epoch of the record before `offset`, used to detect truncation (KIP-320); -1 if unknown. */
  readonly lastFetchedEpoch: number;
  readonly creditBytes: number;
  /** Only records of ended transactions are sent, with the aborted ones among them. */
  readonly readCommitted: boolean;
  /**
   * Rack of the consumer (KIP-392). With it a follower serves the subscription too, and a leader may end it with
   * `read_replica`. At most 255 characters.
   */
  readonly rack: string;
  /** The broker answers at once, also without records, so that the client knows that its log does not diverge. */
  readonly confirm: boolean;
  /**
   * While the subscription lasts, the replica begins no compaction that drops tombstones or transaction markers which it
   * has not pushed yet, unless the client has read nothing for ten minutes. For clients that copy the partition.
   */
  readonly keepsTombstones: boolean;
}
export const FetchSubscribe: MessageCodec<FetchSubscribe> = messageCodec<FetchSubscribe>({
  empty: () => ({ subscription: 0, topicId: '', partition: 0, offset: 0, leaderEpoch: 0, lastFetchedEpoch: 0, creditBytes: 0, readCommitted: false, rack: '', confirm: false, keepsTombstones: false }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(32), m.offset);
    if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
    if (m.lastFetchedEpoch !== 0) w.uint32(48).int32(m.lastFetchedEpoch);
    if (m.creditBytes !== 0) w.uint32(56).uint32(m.creditBytes);
    if (m.readCommitted !== false) w.uint32(64).bool(m.readCommitted);
    if (m.rack !== '') w.uint32(74).string(m.rack);
    if (m.confirm !== false) w.uint32(80).bool(m.confirm);
    if (m.keepsTombstones !== false) w.uint32(88).bool(m.keepsTombstones);
  },
  read(r, end) {
    let subscription: number = 0;
    let topicId: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let leaderEpoch: number = 0;
    let lastFetchedEpoch: number = 0;
    let creditBytes: number = 0;
    let readCommitted: boolean = false;
    let rack: string = '';
    let confirm: boolean = false;
    let keepsTombstones: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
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
        case 40:
          leaderEpoch = r.int32();
          break;
        case 48:
          lastFetchedEpoch = r.int32();
          break;
        case 56:
          creditBytes = r.uint32();
          break;
        case 64:
          readCommitted = r.bool();
          break;
        case 74:
          rack = r.string();
          break;
        case 80:
          confirm = r.bool();
          break;
        case 88:
          keepsTombstones = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, topicId, partition, offset, leaderEpoch, lastFetchedEpoch, creditBytes, readCommitted, rack, confirm, keepsTombstones };
  },
});

export interface FetchCredit {
  readonly subscription: number;
  readonly creditBytes: number;
}
export const FetchCredit: MessageCodec<FetchCredit> = messageCodec<FetchCredit>({
  empty: () => ({ subscription: 0, creditBytes: 0 }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.creditBytes !== 0) w.uint32(16).uint32(m.creditBytes);
  },
  read(r, end) {
    let subscription: number = 0;
    let creditBytes: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          creditBytes = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, creditBytes };
  },
});

export interface FetchResponse {
  readonly pushes: readonly FetchPush[];
}
export const FetchResponse: MessageCodec<FetchResponse> = messageCodec<FetchResponse>({
  empty: () => ({ pushes: [] }),
  write(w, m) {
    for (const item of m.pushes) writeNested(w, 10, FetchPush, item);
  },
  read(r, end) {
    const pushes: FetchPush[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          pushes.push(readNested(r, FetchPush));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { pushes };
  },
});

export interface FetchPush {
  readonly subscription: number;
  /** If not 0, the subscription has ended for this reason. */
  readonly errorCode: number;
  readonly message: string;
  readonly highWatermark: number;
  readonly logStartOffset: number;
  /** Whole batches. The first one may begin below the requested offset; the client skips these records. */
  readonly records: Uint8Array;
  readonly currentLeader: CurrentLeader | undefined;
  /** The log diverges from what the client has read: only records up to here are valid (KIP-320). */
  readonly diverging: DivergingEpoch | undefined;
  /** No transaction is open below this offset. Only with `read_committed`. */
  readonly lastStableOffset: number;
  /**
   * The aborted transactions with records in `records`, by first offset. The client skips these records. Only with
   * `read_committed`.
   */
  readonly abortedTransactions: readonly AbortedTransaction[];
  /** The subscription has ended without an error: the client should subscribe at this follower in its rack. */
  readonly readReplica: ReadReplica | undefined;
  /** With records, and in the answer to `confirm`. */
  readonly purge: Purge | undefined;
}
export const FetchPush: MessageCodec<FetchPush> = messageCodec<FetchPush>({
  empty: () => ({ subscription: 0, errorCode: 0, message: '', highWatermark: 0, logStartOffset: 0, records: NO_BYTES, currentLeader: undefined, diverging: undefined, lastStableOffset: 0, abortedTransactions: [], readReplica: undefined, purge: undefined }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.errorCode !== 0) w.uint32(16).int32(m.errorCode);
    if (m.message !== '') w.uint32(26).string(m.message);
    if (m.highWatermark !== 0) int64Write(w.uint32(32), m.highWatermark);
    if (m.logStartOffset !== 0) int64Write(w.uint32(40), m.logStartOffset);
    if (m.records.length > 0) w.uint32(50).bytes(m.records);
    if (m.currentLeader !== undefined) writeNested(w, 58, CurrentLeader, m.currentLeader);
    if (m.diverging !== undefined) writeNested(w, 66, DivergingEpoch, m.diverging);
    if (m.lastStableOffset !== 0) int64Write(w.uint32(72), m.lastStableOffset);
    for (const item of m.abortedTransactions) writeNested(w, 82, AbortedTransaction, item);
    if (m.readReplica !== undefined) writeNested(w, 90, ReadReplica, m.readReplica);
    if (m.purge !== undefined) writeNested(w, 98, Purge, m.purge);
  },
  read(r, end) {
    let subscription: number = 0;
    let errorCode: number = 0;
    let message: string = '';
    let highWatermark: number = 0;
    let logStartOffset: number = 0;
    let records: Uint8Array = NO_BYTES;
    let currentLeader: CurrentLeader | undefined = undefined;
    let diverging: DivergingEpoch | undefined = undefined;
    let lastStableOffset: number = 0;
    const abortedTransactions: AbortedTransaction[] = [];
    let readReplica: ReadReplica | undefined = undefined;
    let purge: Purge | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          errorCode = r.int32();
          break;
        case 26:
          message = r.string();
          break;
        case 32:
          highWatermark = int64Read(r);
          break;
        case 40:
          logStartOffset = int64Read(r);
          break;
        case 50:
          records = r.bytes();
          break;
        case 58:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 66:
          diverging = readNested(r, DivergingEpoch);
          break;
        case 72:
          lastStableOffset = int64Read(r);
          break;
        case 82:
          abortedTransactions.push(readNested(r, AbortedTransaction));
          break;
        case 90:
          readReplica = readNested(r, ReadReplica);
          break;
        case 98:
          purge = readNested(r, Purge);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, errorCode, message, highWatermark, logStartOffset, records, currentLeader, diverging, lastStableOffset, abortedTransactions, readReplica, purge };
  },
});

/**
 * How far a replica has dropped tombstones and transaction markers. A copy of the partition may have missed some if
 * `purge_offset` is above its position, and above the lowest `clean_offset` that it has seen since it was empty.
 */
export interface Purge {
  /** One above the highest offset at which one was dropped; 0 if none is known. */
  readonly purgeOffset: number;
  /** The replica has no value that a tombstone below this offset deletes. */
  readonly cleanOffset: number;
  /**
   * Takes the place of `purge_offset` for a consumer, which needs no marker: one above the highest offset at which a
   * tombstone or a finished job was dropped. 0 if none is known.
   */
  readonly lossOffset: number;
  /** The loss is of finished jobs, which retention has removed from the middle of the log. */
  readonly isThinned: boolean;
}
export const Purge: MessageCodec<Purge> = messageCodec<Purge>({
  empty: () => ({ purgeOffset: 0, cleanOffset: 0, lossOffset: 0, isThinned: false }),
  write(w, m) {
    if (m.purgeOffset !== 0) int64Write(w.uint32(8), m.purgeOffset);
    if (m.cleanOffset !== 0) int64Write(w.uint32(16), m.cleanOffset);
    if (m.lossOffset !== 0) int64Write(w.uint32(24), m.lossOffset);
    if (m.isThinned !== false) w.uint32(32).bool(m.isThinned);
  },
  read(r, end) {
    let purgeOffset: number = 0;
    let cleanOffset: number = 0;
    let lossOffset: number = 0;
    let isThinned: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          purgeOffset = int64Read(r);
          break;
        case 16:
          cleanOffset = int64Read(r);
          break;
        case 24:
          lossOffset = int64Read(r);
          break;
        case 32:
          isThinned = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { purgeOffset, cleanOffset, lossOffset, isThinned };
  },
});

export interface ReadReplica {
  readonly brokerId: number;
  /** Empty if unknown. */
  readonly grpcAddress: string;
}
export const ReadReplica: MessageCodec<ReadReplica> = messageCodec<ReadReplica>({
  empty: () => ({ brokerId: 0, grpcAddress: '' }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.grpcAddress !== '') w.uint32(18).string(m.grpcAddress);
  },
  read(r, end) {
    let brokerId: number = 0;
    let grpcAddress: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 18:
          grpcAddress = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, grpcAddress };
  },
});

/** Ends with the next abort marker of the producer. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}
export const AbortedTransaction: MessageCodec<AbortedTransaction> = messageCodec<AbortedTransaction>({
  empty: () => ({ producerId: 0, firstOffset: 0 }),
  write(w, m) {
    if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
    if (m.firstOffset !== 0) int64Write(w.uint32(16), m.firstOffset);
  },
  read(r, end) {
    let producerId: number = 0;
    let firstOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          producerId = int64Read(r);
          break;
        case 16:
          firstOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { producerId, firstOffset };
  },
});

export interface DivergingEpoch {
  readonly epoch: number;
  readonly endOffset: number;
}
export const DivergingEpoch: MessageCodec<DivergingEpoch> = messageCodec<DivergingEpoch>({
  empty: () => ({ epoch: 0, endOffset: 0 }),
  write(w, m) {
    if (m.epoch !== 0) w.uint32(8).int32(m.epoch);
    if (m.endOffset !== 0) int64Write(w.uint32(16), m.endOffset);
  },
  read(r, end) {
    let epoch: number = 0;
    let endOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          epoch = r.int32();
          break;
        case 16:
          endOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { epoch, endOffset };
  },
});

export interface ListOffsetsRequest {
  readonly items: readonly ListOffsetsItem[];
  /** The latest offset is then the last stable offset. */
  readonly readCommitted: boolean;
}
export const ListOffsetsRequest: MessageCodec<ListOffsetsRequest> = messageCodec<ListOffsetsRequest>({
  empty: () => ({ items: [], readCommitted: false }),
  write(w, m) {
    for (const item of m.items) writeNested(w, 10, ListOffsetsItem, item);
    if (m.readCommitted !== false) w.uint32(16).bool(m.readCommitted);
  },
  read(r, end) {
    const items: ListOffsetsItem[] = [];
    let readCommitted: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          items.push(readNested(r, ListOffsetsItem));
          break;
        case 16:
          readCommitted = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { items, readCommitted };
  },
});

export interface ListOffsetsItem {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  /**
   * Time in ms since 1970, or one of Kafka's special values: -1 latest (high watermark), -2 earliest, -3 maximum
   * timestamp.
   */
  readonly timestamp: number;
}
export const ListOffsetsItem: MessageCodec<ListOffsetsItem> = messageCodec<ListOffsetsItem>({
  empty: () => ({ topicId: '', partition: 0, leaderEpoch: 0, timestamp: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.timestamp !== 0) int64Write(w.uint32(32), m.timestamp);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let timestamp: number = 0;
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
          timestamp = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leaderEpoch, timestamp };
  },
});

export interface ListOffsetsResponse {
  readonly results: readonly ListOffsetsResult[];
}
export const ListOffsetsResponse: MessageCodec<ListOffsetsResponse> = messageCodec<ListOffsetsResponse>({
  empty: () => ({ results: [] }),
  write(w, m) {
    for (const item of m.results) writeNested(w, 10, ListOffsetsResult, item);
  },
  read(r, end) {
    const results: ListOffsetsResult[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          results.push(readNested(r, ListOffsetsResult));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { results };
  },
});

export interface ListOffsetsResult {
  readonly errorCode: number;
  readonly message: string;
  /** -1 if there is no such record. */
  readonly offset: number;
  readonly timestamp: number;
  readonly leaderEpoch: number;
  readonly currentLeader: CurrentLeader | undefined;
  /** With the latest offset: why the records of producers do not reach consumers now, or empty if they do. */
  readonly obstacle: string | undefined;
  readonly purge: Purge | undefined;
}
export const ListOffsetsResult: MessageCodec<ListOffsetsResult> = messageCodec<ListOffsetsResult>({
  empty: () => ({ errorCode: 0, message: '', offset: 0, timestamp: 0, leaderEpoch: 0, currentLeader: undefined, obstacle: undefined, purge: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
    if (m.timestamp !== 0) int64Write(w.uint32(32), m.timestamp);
    if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
    if (m.currentLeader !== undefined) writeNested(w, 50, CurrentLeader, m.currentLeader);
    if (m.obstacle !== undefined) w.uint32(58).string(m.obstacle);
    if (m.purge !== undefined) writeNested(w, 66, Purge, m.purge);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let offset: number = 0;
    let timestamp: number = 0;
    let leaderEpoch: number = 0;
    let currentLeader: CurrentLeader | undefined = undefined;
    let obstacle: string | undefined = undefined;
    let purge: Purge | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 24:
          offset = int64Read(r);
          break;
        case 32:
          timestamp = int64Read(r);
          break;
        case 40:
          leaderEpoch = r.int32();
          break;
        case 50:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 58:
          obstacle = r.string();
          break;
        case 66:
          purge = readNested(r, Purge);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, offset, timestamp, leaderEpoch, currentLeader, obstacle, purge };
  },
});

export interface DeleteRecordsRequest {
  readonly items: readonly DeleteRecordsItem[];
  /** After this time the result is REQUEST_TIMED_OUT, but the deletion continues. */
  readonly timeoutMs: number;
  /** A tiered partition answers before the bucket has its new start. A loss of `__tier_state` may then undo the deletion. */
  readonly skipsBucket: boolean;
}
export const DeleteRecordsRequest: MessageCodec<DeleteRecordsRequest> = messageCodec<DeleteRecordsRequest>({
  empty: () => ({ items: [], timeoutMs: 0, skipsBucket: false }),
  write(w, m) {
    for (const item of m.items) writeNested(w, 10, DeleteRecordsItem, item);
    if (m.timeoutMs !== 0) w.uint32(16).uint32(m.timeoutMs);
    if (m.skipsBucket !== false) w.uint32(24).bool(m.skipsBucket);
  },
  read(r, end) {
    const items: DeleteRecordsItem[] = [];
    let timeoutMs: number = 0;
    let skipsBucket: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          items.push(readNested(r, DeleteRecordsItem));
          break;
        case 16:
          timeoutMs = r.uint32();
          break;
        case 24:
          skipsBucket = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { items, timeoutMs, skipsBucket };
  },
});

export interface DeleteRecordsItem {
  readonly topicId: string;
  readonly partition: number;
  /**
   * Deletes the records below this offset, which must not exceed the high watermark. -1 deletes all records below the
   * high watermark.
   */
  readonly beforeOffset: number;
}
export const DeleteRecordsItem: MessageCodec<DeleteRecordsItem> = messageCodec<DeleteRecordsItem>({
  empty: () => ({ topicId: '', partition: 0, beforeOffset: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.beforeOffset !== 0) int64Write(w.uint32(24), m.beforeOffset);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let beforeOffset: number = 0;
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
          beforeOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, beforeOffset };
  },
});

export interface DeleteRecordsResponse {
  /** In the order of the request. */
  readonly results: readonly DeleteRecordsResult[];
}
export const DeleteRecordsResponse: MessageCodec<DeleteRecordsResponse> = messageCodec<DeleteRecordsResponse>({
  empty: () => ({ results: [] }),
  write(w, m) {
    for (const item of m.results) writeNested(w, 10, DeleteRecordsResult, item);
  },
  read(r, end) {
    const results: DeleteRecordsResult[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          results.push(readNested(r, DeleteRecordsResult));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { results };
  },
});

export interface DeleteRecordsResult {
  readonly errorCode: number;
  readonly message: string;
  /** First offset of the log after the deletion; -1 with an error. */
  readonly logStartOffset: number;
  readonly currentLeader: CurrentLeader | undefined;
}
export const DeleteRecordsResult: MessageCodec<DeleteRecordsResult> = messageCodec<DeleteRecordsResult>({
  empty: () => ({ errorCode: 0, message: '', logStartOffset: 0, currentLeader: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.logStartOffset !== 0) int64Write(w.uint32(24), m.logStartOffset);
    if (m.currentLeader !== undefined) writeNested(w, 34, CurrentLeader, m.currentLeader);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let logStartOffset: number = 0;
    let currentLeader: CurrentLeader | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 24:
          logStartOffset = int64Read(r);
          break;
        case 34:
          currentLeader = readNested(r, CurrentLeader);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, logStartOffset, currentLeader };
  },
});

/**
 * Without a transactional id any broker answers, otherwise its coordinator: it ends the open transaction of an earlier
 * producer with this id, and fences that producer.
 */
export interface InitProducerIdRequest {
  readonly transactionalId: string;
  /** After this time the coordinator aborts an open transaction. */
  readonly transactionTimeoutMs: number;
  /** Id and epoch of a producer that recovers from an error; they must be its newest ones. Absent in a new producer. */
  readonly current: ProducerIdentity | undefined;
}
export const InitProducerIdRequest: MessageCodec<InitProducerIdRequest> = messageCodec<InitProducerIdRequest>({
  empty: () => ({ transactionalId: '', transactionTimeoutMs: 0, current: undefined }),
  write(w, m) {
    if (m.transactionalId !== '') w.uint32(10).string(m.transactionalId);
    if (m.transactionTimeoutMs !== 0) w.uint32(16).uint32(m.transactionTimeoutMs);
    if (m.current !== undefined) writeNested(w, 26, ProducerIdentity, m.current);
  },
  read(r, end) {
    let transactionalId: string = '';
    let transactionTimeoutMs: number = 0;
    let current: ProducerIdentity | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          transactionalId = r.string();
          break;
        case 16:
          transactionTimeoutMs = r.uint32();
          break;
        case 26:
          current = readNested(r, ProducerIdentity);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactionalId, transactionTimeoutMs, current };
  },
});

export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}
export const ProducerIdentity: MessageCodec<ProducerIdentity> = messageCodec<ProducerIdentity>({
  empty: () => ({ producerId: 0, producerEpoch: 0 }),
  write(w, m) {
    if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(16).int32(m.producerEpoch);
  },
  read(r, end) {
    let producerId: number = 0;
    let producerEpoch: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          producerId = int64Read(r);
          break;
        case 16:
          producerEpoch = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { producerId, producerEpoch };
  },
});

export interface InitProducerIdResponse {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Only with a transactional id. */
  readonly errorCode: number;
  readonly message: string;
}
export const InitProducerIdResponse: MessageCodec<InitProducerIdResponse> = messageCodec<InitProducerIdResponse>({
  empty: () => ({ producerId: 0, producerEpoch: 0, errorCode: 0, message: '' }),
  write(w, m) {
    if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(16).int32(m.producerEpoch);
    if (m.errorCode !== 0) w.uint32(24).int32(m.errorCode);
    if (m.message !== '') w.uint32(34).string(m.message);
  },
  read(r, end) {
    let producerId: number = 0;
    let producerEpoch: number = 0;
    let errorCode: number = 0;
    let message: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          producerId = int64Read(r);
          break;
        case 16:
          producerEpoch = r.int32();
          break;
        case 24:
          errorCode = r.int32();
          break;
        case 34:
          message = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { producerId, producerEpoch, errorCode, message };
  },
});

export interface MetadataRequest {
  /** Empty for all topics. */
  readonly topics: readonly string[];
  /** The broker responds once it has applied this metadata offset. It waits for one second at most. */
  readonly minMetadataOffset: number;
  /** Omits all topics. */
  readonly brokersOnly: boolean;
}
export const MetadataRequest: MessageCodec<MetadataRequest> = messageCodec<MetadataRequest>({
  empty: () => ({ topics: [], minMetadataOffset: 0, brokersOnly: false }),
  write(w, m) {
    for (const item of m.topics) w.uint32(10).string(item);
    if (m.minMetadataOffset !== 0) int64Write(w.uint32(16), m.minMetadataOffset);
    if (m.brokersOnly !== false) w.uint32(24).bool(m.brokersOnly);
  },
  read(r, end) {
    const topics: string[] = [];
    let minMetadataOffset: number = 0;
    let brokersOnly: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(r.string());
          break;
        case 16:
          minMetadataOffset = int64Read(r);
          break;
        case 24:
          brokersOnly = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, minMetadataOffset, brokersOnly };
  },
});

export interface MetadataResponse {
  readonly metadataOffset: number;
  readonly clusterId: string;
  readonly controllerId: number;
  readonly brokers: readonly BrokerInfo[];
  readonly topics: readonly TopicInfo[];
  /** Empty unless the cluster was restored from a backup. */
  readonly restoreId: string;
  /** Whether the brokers make the jobs of schedules. Otherwise the workers of each queue do. */
  readonly makesTicks: boolean;
  /** Unix time of the broker in ms, by which jobs expire. Absent below level 19 of `metadata.version`. */
  readonly wallMs: number | undefined;
  /** The broker has not heard from the controllers since its start, so it lists the brokers that it has stored. */
  readonly isUnconfirmed: boolean;
}
export const MetadataResponse: MessageCodec<MetadataResponse> = messageCodec<MetadataResponse>({
  listsPartitions: true,
  empty: () => ({ metadataOffset: 0, clusterId: '', controllerId: 0, brokers: [], topics: [], restoreId: '', makesTicks: false, wallMs: undefined, isUnconfirmed: false }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.clusterId !== '') w.uint32(18).string(m.clusterId);
    if (m.controllerId !== 0) w.uint32(24).int32(m.controllerId);
    for (const item of m.brokers) writeNested(w, 34, BrokerInfo, item);
    for (const item of m.topics) writeNested(w, 42, TopicInfo, item);
    if (m.restoreId !== '') w.uint32(50).string(m.restoreId);
    if (m.makesTicks !== false) w.uint32(56).bool(m.makesTicks);
    if (m.wallMs !== undefined) int64Write(w.uint32(64), m.wallMs);
    if (m.isUnconfirmed !== false) w.uint32(72).bool(m.isUnconfirmed);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let clusterId: string = '';
    let controllerId: number = 0;
    const brokers: BrokerInfo[] = [];
    const topics: TopicInfo[] = [];
    let restoreId: string = '';
    let makesTicks: boolean = false;
    let wallMs: number | undefined = undefined;
    let isUnconfirmed: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          clusterId = r.string();
          break;
        case 24:
          controllerId = r.int32();
          break;
        case 34:
          brokers.push(readNested(r, BrokerInfo));
          break;
        case 42:
          topics.push(readNested(r, TopicInfo));
          break;
        case 50:
          restoreId = r.string();
          break;
        case 56:
          makesTicks = r.bool();
          break;
        case 64:
          wallMs = int64Read(r);
          break;
        case 72:
          isUnconfirmed = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, clusterId, controllerId, brokers, topics, restoreId, makesTicks, wallMs, isUnconfirmed };
  },
});

export interface BrokerInfo {
  readonly brokerId: number;
  readonly grpcAddress: string;
  readonly kafkaAddress: string;
  readonly rack: string;
  readonly host: string;
  readonly brokerEpoch: number;
  readonly fenced: boolean;
  readonly shuttingDown: boolean;
  /** The broker gets no new replicas: see the config cordoned.log.dirs. */
  readonly cordoned: boolean;
  /** The unit of which the broker is a shard: the id of the unit's first shard. Absent for a broker that runs alone. */
  readonly unit: number | undefined;
  /** The evidence for which the controller has demoted the broker. Absent if it has not. */
  readonly demotedFor: string | undefined;
}
export const BrokerInfo: MessageCodec<BrokerInfo> = messageCodec<BrokerInfo>({
  empty: () => ({ brokerId: 0, grpcAddress: '', kafkaAddress: '', rack: '', host: '', brokerEpoch: 0, fenced: false, shuttingDown: false, cordoned: false, unit: undefined, demotedFor: undefined }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.grpcAddress !== '') w.uint32(18).string(m.grpcAddress);
    if (m.kafkaAddress !== '') w.uint32(26).string(m.kafkaAddress);
    if (m.rack !== '') w.uint32(34).string(m.rack);
    if (m.host !== '') w.uint32(42).string(m.host);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(48), m.brokerEpoch);
    if (m.fenced !== false) w.uint32(56).bool(m.fenced);
    if (m.shuttingDown !== false) w.uint32(64).bool(m.shuttingDown);
    if (m.cordoned !== false) w.uint32(72).bool(m.cordoned);
    if (m.unit !== undefined) w.uint32(80).int32(m.unit);
    if (m.demotedFor !== undefined) w.uint32(90).string(m.demotedFor);
  },
  read(r, end) {
    let brokerId: number = 0;
    let grpcAddress: string = '';
    let kafkaAddress: string = '';
    let rack: string = '';
    let host: string = '';
    let brokerEpoch: number = 0;
    let fenced: boolean = false;
    let shuttingDown: boolean = false;
    let cordoned: boolean = false;
    let unit: number | undefined = undefined;
    let demotedFor: string | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 18:
          grpcAddress = r.string();
          break;
        case 26:
          kafkaAddress = r.string();
          break;
        case 34:
          rack = r.string();
          break;
        case 42:
          host = r.string();
          break;
        case 48:
          brokerEpoch = int64Read(r);
          break;
        case 56:
          fenced = r.bool();
          break;
        case 64:
          shuttingDown = r.bool();
          break;
        case 72:
          cordoned = r.bool();
          break;
        case 80:
          unit = r.int32();
          break;
        case 90:
          demotedFor = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, grpcAddress, kafkaAddress, rack, host, brokerEpoch, fenced, shuttingDown, cordoned, unit, demotedFor };
  },
});

export interface TopicInfo {
  readonly errorCode: number;
  readonly message: string;
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly PartitionInfo[];
  /** The config `min.insync.zones` if it is above 1, otherwise 0. */
  readonly minInsyncZones: number;
  /** Absent if both of its lists are empty. */
  readonly leaderZones: LeaderZones | undefined;
}
export const TopicInfo: MessageCodec<TopicInfo> = messageCodec<TopicInfo>({
  empty: () => ({ errorCode: 0, message: '', name: '', topicId: '', partitions: [], minInsyncZones: 0, leaderZones: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.name !== '') w.uint32(26).string(m.name);
    if (m.topicId !== '') w.uint32(34).string(m.topicId);
    for (const item of m.partitions) writeNested(w, 42, PartitionInfo, item);
    if (m.minInsyncZones !== 0) w.uint32(48).int32(m.minInsyncZones);
    if (m.leaderZones !== undefined) writeNested(w, 98, LeaderZones, m.leaderZones);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let name: string = '';
    let topicId: string = '';
    const partitions: PartitionInfo[] = [];
    let minInsyncZones: number = 0;
    let leaderZones: LeaderZones | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          name = r.string();
          break;
        case 34:
          topicId = r.string();
          break;
        case 42:
          partitions.push(readNested(r, PartitionInfo));
          break;
        case 48:
          minInsyncZones = r.int32();
          break;
        case 98:
          leaderZones = readNested(r, LeaderZones);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, name, topicId, partitions, minInsyncZones, leaderZones };
  },
});

/** The configs `leader.preferred.zones` and `leader.drained.zones` in force. */
export interface LeaderZones {
  readonly preferred: readonly string[];
  readonly drained: readonly string[];
}
export const LeaderZones: MessageCodec<LeaderZones> = messageCodec<LeaderZones>({
  empty: () => ({ preferred: [], drained: [] }),
  write(w, m) {
    for (const item of m.preferred) w.uint32(10).string(item);
    for (const item of m.drained) w.uint32(18).string(item);
  },
  read(r, end) {
    const preferred: string[] = [];
    const drained: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          preferred.push(r.string());
          break;
        case 18:
          drained.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { preferred, drained };
  },
});

export interface PartitionInfo {
  readonly partition: number;
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  /** Brokers whose replicas a reassignment adds or removes (KIP-455). Until it ends, both are part of `replicas`. */
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
  /** Brokers whose replica is in an offline data directory. */
  readonly offlineReplicas: readonly number[];
}
export const PartitionInfo: MessageCodec<PartitionInfo> = messageCodec<PartitionInfo>({
  empty: () => ({ partition: 0, leaderId: 0, leaderEpoch: 0, partitionEpoch: 0, replicas: [], isr: [], elr: [], addingReplicas: [], removingReplicas: [], offlineReplicas: [] }),
  write(w, m) {
    if (m.partition !== 0) w.uint32(8).int32(m.partition);
    if (m.leaderId !== 0) w.uint32(16).int32(m.leaderId);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.partitionEpoch !== 0) w.uint32(32).int32(m.partitionEpoch);
    if (m.replicas.length > 0) {
      w.uint32(42).fork();
      for (const item of m.replicas) w.int32(item);
      w.ldelim();
    }
    if (m.isr.length > 0) {
      w.uint32(50).fork();
      for (const item of m.isr) w.int32(item);
      w.ldelim();
    }
    if (m.elr.length > 0) {
      w.uint32(58).fork();
      for (const item of m.elr) w.int32(item);
      w.ldelim();
    }
    if (m.addingReplicas.length > 0) {
      w.uint32(66).fork();
      for (const item of m.addingReplicas) w.int32(item);
      w.ldelim();
    }
    if (m.removingReplicas.length > 0) {
      w.uint32(74).fork();
      for (const item of m.removingReplicas) w.int32(item);
      w.ldelim();
    }
    if (m.offlineReplicas.length > 0) {
      w.uint32(82).fork();
      for (const item of m.offlineReplicas) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let partition: number = 0;
    let leaderId: number = 0;
    let leaderEpoch: number = 0;
    let partitionEpoch: number = 0;
    const replicas: number[] = [];
    const isr: number[] = [];
    const elr: number[] = [];
    const addingReplicas: number[] = [];
    const removingReplicas: number[] = [];
    const offlineReplicas: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          partition = r.int32();
          break;
        case 16:
          leaderId = r.int32();
          break;
        case 24:
          leaderEpoch = r.int32();
          break;
        case 32:
          partitionEpoch = r.int32();
          break;
        case 40:
          replicas.push(r.int32());
          break;
        case 42:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) replicas.push(r.int32());
          break;
        case 48:
          isr.push(r.int32());
          break;
        case 50:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) isr.push(r.int32());
          break;
        case 56:
          elr.push(r.int32());
          break;
        case 58:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) elr.push(r.int32());
          break;
        case 64:
          addingReplicas.push(r.int32());
          break;
        case 66:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) addingReplicas.push(r.int32());
          break;
        case 72:
          removingReplicas.push(r.int32());
          break;
        case 74:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) removingReplicas.push(r.int32());
          break;
        case 80:
          offlineReplicas.push(r.int32());
          break;
        case 82:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) offlineReplicas.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partition, leaderId, leaderEpoch, partitionEpoch, replicas, isr, elr, addingReplicas, removingReplicas, offlineReplicas };
  },
});

export interface DescribeLogDirsRequest {
  /** Topics whose replicas the response lists. */
  readonly topics: readonly string[];
  /** Also returns the sizes of the directories. The response then waits for their file systems. */
  readonly withSpace: boolean | undefined;
}
export const DescribeLogDirsRequest: MessageCodec<DescribeLogDirsRequest> = messageCodec<DescribeLogDirsRequest>({
  empty: () => ({ topics: [], withSpace: undefined }),
  write(w, m) {
    for (const item of m.topics) w.uint32(10).string(item);
    if (m.withSpace !== undefined) w.uint32(16).bool(m.withSpace);
  },
  read(r, end) {
    const topics: string[] = [];
    let withSpace: boolean | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(r.string());
          break;
        case 16:
          withSpace = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, withSpace };
  },
});

export interface DescribeLogDirsResponse {
  readonly logDirs: readonly LogDirInfo[];
  /** Those of the requested topics in the directories that are online. */
  readonly replicas: readonly ReplicaSize[];
}
export const DescribeLogDirsResponse: MessageCodec<DescribeLogDirsResponse> = messageCodec<DescribeLogDirsResponse>({
  listsPartitions: true,
  empty: () => ({ logDirs: [], replicas: [] }),
  write(w, m) {
    for (const item of m.logDirs) writeNested(w, 10, LogDirInfo, item);
    for (const item of m.replicas) writeNested(w, 18, ReplicaSize, item);
  },
  read(r, end) {
    const logDirs: LogDirInfo[] = [];
    const replicas: ReplicaSize[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          logDirs.push(readNested(r, LogDirInfo));
          break;
        case 18:
          replicas.push(readNested(r, ReplicaSize));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { logDirs, replicas };
  },
});

export interface ReplicaSize {
  readonly topic: string;
  readonly partition: number;
  readonly sizeBytes: number;
}
export const ReplicaSize: MessageCodec<ReplicaSize> = messageCodec<ReplicaSize>({
  empty: () => ({ topic: '', partition: 0, sizeBytes: 0 }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.sizeBytes !== 0) int64Write(w.uint32(24), m.sizeBytes);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let sizeBytes: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          sizeBytes = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, sizeBytes };
  },
});

export interface LogDirInfo {
  /** Empty if the broker does not know which directory belongs to this path. */
  readonly directoryId: string;
  /** Empty if the broker does not know where the directory was. */
  readonly path: string;
  /** Reason why the directory is offline; empty if it is online. */
  readonly problem: string;
  /** Size of the replicas in the directory, and size and free space of its file system. Absent if unknown. */
  readonly sizeBytes: number | undefined;
  readonly totalBytes: number | undefined;
  readonly usableBytes: number | undefined;
  /** Present if the directory gets no new replicas: see the config cordoned.log.dirs. */
  readonly cordoned: boolean | undefined;
  /** The directory is cordoned and empty, and the broker starts without it. */
  readonly drained: boolean | undefined;
  /** Equal for the directories of a broker that share their free space. Absent if unknown. */
  readonly fileSystem: string | undefined;
  /** Present while its disk does not answer: the length of that wait so far. */
  readonly stalledMs: number | undefined;
}
export const LogDirInfo: MessageCodec<LogDirInfo> = messageCodec<LogDirInfo>({
  empty: () => ({ directoryId: '', path: '', problem: '', sizeBytes: undefined, totalBytes: undefined, usableBytes: undefined, cordoned: undefined, drained: undefined, fileSystem: undefined, stalledMs: undefined }),
  write(w, m) {
    if (m.directoryId !== '') w.uint32(10).string(m.directoryId);
    if (m.path !== '') w.uint32(18).string(m.path);
    if (m.problem !== '') w.uint32(26).string(m.problem);
    if (m.sizeBytes !== undefined) int64Write(w.uint32(32), m.sizeBytes);
    if (m.totalBytes !== undefined) int64Write(w.uint32(40), m.totalBytes);
    if (m.usableBytes !== undefined) int64Write(w.uint32(48), m.usableBytes);
    if (m.cordoned !== undefined) w.uint32(56).bool(m.cordoned);
    if (m.drained !== undefined) w.uint32(64).bool(m.drained);
    if (m.fileSystem !== undefined) w.uint32(74).string(m.fileSystem);
    if (m.stalledMs !== undefined) int64Write(w.uint32(80), m.stalledMs);
  },
  read(r, end) {
    let directoryId: string = '';
    let path: string = '';
    let problem: string = '';
    let sizeBytes: number | undefined = undefined;
    let totalBytes: number | undefined = undefined;
    let usableBytes: number | undefined = undefined;
    let cordoned: boolean | undefined = undefined;
    let drained: boolean | undefined = undefined;
    let fileSystem: string | undefined = undefined;
    let stalledMs: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          directoryId = r.string();
          break;
        case 18:
          path = r.string();
          break;
        case 26:
          problem = r.string();
          break;
        case 32:
          sizeBytes = int64Read(r);
          break;
        case 40:
          totalBytes = int64Read(r);
          break;
        case 48:
          usableBytes = int64Read(r);
          break;
        case 56:
          cordoned = r.bool();
          break;
        case 64:
          drained = r.bool();
          break;
        case 74:
          fileSystem = r.string();
          break;
        case 80:
          stalledMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { directoryId, path, problem, sizeBytes, totalBytes, usableBytes, cordoned, drained, fileSystem, stalledMs };
  },
});

export interface DescribeReplicaLogDirsRequest {
}
export const DescribeReplicaLogDirsRequest: MessageCodec<DescribeReplicaLogDirsRequest> = messageCodec<DescribeReplicaLogDirsRequest>({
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

export interface DescribeReplicaLogDirsResponse {
  /** Those in the directories that are online. */
  readonly replicas: readonly ReplicaLogDir[];
}
export const DescribeReplicaLogDirsResponse: MessageCodec<DescribeReplicaLogDirsResponse> = messageCodec<DescribeReplicaLogDirsResponse>({
  listsPartitions: true,
  empty: () => ({ replicas: [] }),
  write(w, m) {
    for (const item of m.replicas) writeNested(w, 10, ReplicaLogDir, item);
  },
  read(r, end) {
    const replicas: ReplicaLogDir[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          replicas.push(readNested(r, ReplicaLogDir));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { replicas };
  },
});

export interface ReplicaLogDir {
  readonly topic: string;
  readonly partition: number;
  readonly path: string;
  readonly sizeBytes: number;
  /** Present while a move runs or waits. */
  readonly future: FutureReplica | undefined;
  /** Why its last move in this run of the broker has failed; otherwise empty. */
  readonly moveFailure: string;
}
export const ReplicaLogDir: MessageCodec<ReplicaLogDir> = messageCodec<ReplicaLogDir>({
  empty: () => ({ topic: '', partition: 0, path: '', sizeBytes: 0, future: undefined, moveFailure: '' }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.path !== '') w.uint32(26).string(m.path);
    if (m.sizeBytes !== 0) int64Write(w.uint32(32), m.sizeBytes);
    if (m.future !== undefined) writeNested(w, 42, FutureReplica, m.future);
    if (m.moveFailure !== '') w.uint32(50).string(m.moveFailure);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let path: string = '';
    let sizeBytes: number = 0;
    let future: FutureReplica | undefined = undefined;
    let moveFailure: string = '';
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
          path = r.string();
          break;
        case 32:
          sizeBytes = int64Read(r);
          break;
        case 42:
          future = readNested(r, FutureReplica);
          break;
        case 50:
          moveFailure = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, path, sizeBytes, future, moveFailure };
  },
});

export interface FutureReplica {
  readonly path: string;
  readonly copiedBytes: number;
  readonly offsetLag: number;
}
export const FutureReplica: MessageCodec<FutureReplica> = messageCodec<FutureReplica>({
  empty: () => ({ path: '', copiedBytes: 0, offsetLag: 0 }),
  write(w, m) {
    if (m.path !== '') w.uint32(10).string(m.path);
    if (m.copiedBytes !== 0) int64Write(w.uint32(16), m.copiedBytes);
    if (m.offsetLag !== 0) int64Write(w.uint32(24), m.offsetLag);
  },
  read(r, end) {
    let path: string = '';
    let copiedBytes: number = 0;
    let offsetLag: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          path = r.string();
          break;
        case 16:
          copiedBytes = int64Read(r);
          break;
        case 24:
          offsetLag = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { path, copiedBytes, offsetLag };
  },
});

export interface AlterReplicaLogDirsRequest {
  readonly moves: readonly ReplicaLogDirMove[];
}
export const AlterReplicaLogDirsRequest: MessageCodec<AlterReplicaLogDirsRequest> = messageCodec<AlterReplicaLogDirsRequest>({
  empty: () => ({ moves: [] }),
  write(w, m) {
    for (const item of m.moves) writeNested(w, 10, ReplicaLogDirMove, item);
  },
  read(r, end) {
    const moves: ReplicaLogDirMove[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          moves.push(readNested(r, ReplicaLogDirMove));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { moves };
  },
});

export interface ReplicaLogDirMove {
  readonly topic: string;
  readonly partition: number;
  /** The target. The directory that the replica is in cancels its move. */
  readonly path: string;
}
export const ReplicaLogDirMove: MessageCodec<ReplicaLogDirMove> = messageCodec<ReplicaLogDirMove>({
  empty: () => ({ topic: '', partition: 0, path: '' }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.path !== '') w.uint32(26).string(m.path);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let path: string = '';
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
          path = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, path };
  },
});

export interface AlterReplicaLogDirsResponse {
  /** In the order of the moves. */
  readonly outcomes: readonly Outcome[];
}
export const AlterReplicaLogDirsResponse: MessageCodec<AlterReplicaLogDirsResponse> = messageCodec<AlterReplicaLogDirsResponse>({
  empty: () => ({ outcomes: [] }),
  write(w, m) {
    for (const item of m.outcomes) writeNested(w, 10, Outcome, item);
  },
  read(r, end) {
    const outcomes: Outcome[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          outcomes.push(readNested(r, Outcome));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { outcomes };
  },
});

export interface ReplaceLogDirRequest {
  /** Path or id of the directory. */
  readonly logDir: string;
}
export const ReplaceLogDirRequest: MessageCodec<ReplaceLogDirRequest> = messageCodec<ReplaceLogDirRequest>({
  empty: () => ({ logDir: '' }),
  write(w, m) {
    if (m.logDir !== '') w.uint32(10).string(m.logDir);
  },
  read(r, end) {
    let logDir: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          logDir = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { logDir };
  },
});

export interface ReplaceLogDirResponse {
}
export const ReplaceLogDirResponse: MessageCodec<ReplaceLogDirResponse> = messageCodec<ReplaceLogDirResponse>({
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

export interface DescribeStraysRequest {
}
export const DescribeStraysRequest: MessageCodec<DescribeStraysRequest> = messageCodec<DescribeStraysRequest>({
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

export interface DescribeStraysResponse {
  /** At most 10,000. */
  readonly strays: readonly StrayReplica[];
  /** Including those that are left out. */
  readonly count: number;
}
export const DescribeStraysResponse: MessageCodec<DescribeStraysResponse> = messageCodec<DescribeStraysResponse>({
  empty: () => ({ strays: [], count: 0 }),
  write(w, m) {
    for (const item of m.strays) writeNested(w, 10, StrayReplica, item);
    if (m.count !== 0) w.uint32(16).int32(m.count);
  },
  read(r, end) {
    const strays: StrayReplica[] = [];
    let count: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          strays.push(readNested(r, StrayReplica));
          break;
        case 16:
          count = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { strays, count };
  },
});

export interface StrayReplica {
  /** Its folder on the broker. */
  readonly path: string;
  readonly topicId: string;
  /** Empty if the metadata does not know the topic. */
  readonly topic: string;
  readonly partition: number;
  readonly sizeBytes: number;
}
export const StrayReplica: MessageCodec<StrayReplica> = messageCodec<StrayReplica>({
  empty: () => ({ path: '', topicId: '', topic: '', partition: 0, sizeBytes: 0 }),
  write(w, m) {
    if (m.path !== '') w.uint32(10).string(m.path);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.topic !== '') w.uint32(26).string(m.topic);
    if (m.partition !== 0) w.uint32(32).int32(m.partition);
    if (m.sizeBytes !== 0) int64Write(w.uint32(40), m.sizeBytes);
  },
  read(r, end) {
    let path: string = '';
    let topicId: string = '';
    let topic: string = '';
    let partition: number = 0;
    let sizeBytes: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          path = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 26:
          topic = r.string();
          break;
        case 32:
          partition = r.int32();
          break;
        case 40:
          sizeBytes = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { path, topicId, topic, partition, sizeBytes };
  },
});

export interface DiscardStraysRequest {
  readonly paths: readonly string[];
}
export const DiscardStraysRequest: MessageCodec<DiscardStraysRequest> = messageCodec<DiscardStraysRequest>({
  empty: () => ({ paths: [] }),
  write(w, m) {
    for (const item of m.paths) w.uint32(10).string(item);
  },
  read(r, end) {
    const paths: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          paths.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { paths };
  },
});

export interface DiscardStraysResponse {
}
export const DiscardStraysResponse: MessageCodec<DiscardStraysResponse> = messageCodec<DiscardStraysResponse>({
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

export interface DescribeConfigsRequest {
  readonly resources: readonly ConfigResource[];
}
export const DescribeConfigsRequest: MessageCodec<DescribeConfigsRequest> = messageCodec<DescribeConfigsRequest>({
  empty: () => ({ resources: [] }),
  write(w, m) {
    for (const item of m.resources) writeNested(w, 10, ConfigResource, item);
  },
  read(r, end) {
    const resources: ConfigResource[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          resources.push(readNested(r, ConfigResource));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { resources };
  },
});

export interface ConfigResource {
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
}
export const ConfigResource: MessageCodec<ConfigResource> = messageCodec<ConfigResource>({
  empty: () => ({ resourceType: configResourceTypeCodec.empty, resourceName: '' }),
  write(w, m) {
    if (m.resourceType !== configResourceTypeCodec.empty) w.uint32(8).int32(configResourceTypeCodec.number(m.resourceType));
    if (m.resourceName !== '') w.uint32(18).string(m.resourceName);
  },
  read(r, end) {
    let resourceType: ConfigResourceType = configResourceTypeCodec.empty;
    let resourceName: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          resourceType = configResourceTypeCodec.name(r.int32());
          break;
        case 18:
          resourceName = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { resourceType, resourceName };
  },
});

export interface DescribeConfigsResponse {
  readonly resources: readonly DescribedResource[];
}
export const DescribeConfigsResponse: MessageCodec<DescribeConfigsResponse> = messageCodec<DescribeConfigsResponse>({
  empty: () => ({ resources: [] }),
  write(w, m) {
    for (const item of m.resources) writeNested(w, 10, DescribedResource, item);
  },
  read(r, end) {
    const resources: DescribedResource[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          resources.push(readNested(r, DescribedResource));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { resources };
  },
});

export interface DescribedResource {
  readonly outcome: Outcome | undefined;
  readonly entries: readonly ConfigEntry[];
}
export const DescribedResource: MessageCodec<DescribedResource> = messageCodec<DescribedResource>({
  empty: () => ({ outcome: undefined, entries: [] }),
  write(w, m) {
    if (m.outcome !== undefined) writeNested(w, 10, Outcome, m.outcome);
    for (const item of m.entries) writeNested(w, 18, ConfigEntry, item);
  },
  read(r, end) {
    let outcome: Outcome | undefined = undefined;
    const entries: ConfigEntry[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          outcome = readNested(r, Outcome);
          break;
        case 18:
          entries.push(readNested(r, ConfigEntry));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { outcome, entries };
  },
});

export interface ConfigEntry {
  readonly name: string;
  readonly value: string;
  /** "default", "cluster", "broker", "topic", or "static" for the configuration that the node was started with. */
  readonly source: string;
  readonly type: string;
  readonly documentation: string;
  readonly readOnly: boolean;
}
export const ConfigEntry: MessageCodec<ConfigEntry> = messageCodec<ConfigEntry>({
  empty: () => ({ name: '', value: '', source: '', type: '', documentation: '', readOnly: false }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.value !== '') w.uint32(18).string(m.value);
    if (m.source !== '') w.uint32(26).string(m.source);
    if (m.type !== '') w.uint32(34).string(m.type);
    if (m.documentation !== '') w.uint32(42).string(m.documentation);
    if (m.readOnly !== false) w.uint32(48).bool(m.readOnly);
  },
  read(r, end) {
    let name: string = '';
    let value: string = '';
    let source: string = '';
    let type: string = '';
    let documentation: string = '';
    let readOnly: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          value = r.string();
          break;
        case 26:
          source = r.string();
          break;
        case 34:
          type = r.string();
          break;
        case 42:
          documentation = r.string();
          break;
        case 48:
          readOnly = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, value, source, type, documentation, readOnly };
  },
});

export interface DescribeClientQuotasRequest {
  /** An entity must match all filters. */
  readonly filters: readonly QuotaFilter[];
  /** Whether the entity must not have other parts. */
  readonly strict: boolean;
}
export const DescribeClientQuotasRequest: MessageCodec<DescribeClientQuotasRequest> = messageCodec<DescribeClientQuotasRequest>({
  empty: () => ({ filters: [], strict: false }),
  write(w, m) {
    for (const item of m.filters) writeNested(w, 10, QuotaFilter, item);
    if (m.strict !== false) w.uint32(16).bool(m.strict);
  },
  read(r, end) {
    const filters: QuotaFilter[] = [];
    let strict: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          filters.push(readNested(r, QuotaFilter));
          break;
        case 16:
          strict = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { filters, strict };
  },
});

export interface QuotaFilter {
  /** "user", "client-id" or "ip". */
  readonly type: string;
  readonly match: QuotaMatch;
  /** Used with QUOTA_MATCH_NAME. */
  readonly name: string;
}
export const QuotaFilter: MessageCodec<QuotaFilter> = messageCodec<QuotaFilter>({
  empty: () => ({ type: '', match: quotaMatchCodec.empty, name: '' }),
  write(w, m) {
    if (m.type !== '') w.uint32(10).string(m.type);
    if (m.match !== quotaMatchCodec.empty) w.uint32(16).int32(quotaMatchCodec.number(m.match));
    if (m.name !== '') w.uint32(26).string(m.name);
  },
  read(r, end) {
    let type: string = '';
    let match: QuotaMatch = quotaMatchCodec.empty;
    let name: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          type = r.string();
          break;
        case 16:
          match = quotaMatchCodec.name(r.int32());
          break;
        case 26:
          name = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { type, match, name };
  },
});

export interface DescribeClientQuotasResponse {
  readonly entries: readonly DescribedQuotas[];
}
export const DescribeClientQuotasResponse: MessageCodec<DescribeClientQuotasResponse> = messageCodec<DescribeClientQuotasResponse>({
  empty: () => ({ entries: [] }),
  write(w, m) {
    for (const item of m.entries) writeNested(w, 10, DescribedQuotas, item);
  },
  read(r, end) {
    const entries: DescribedQuotas[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          entries.push(readNested(r, DescribedQuotas));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { entries };
  },
});

export interface DescribedQuotas {
  readonly entity: readonly QuotaEntityPart[];
  readonly values: readonly QuotaValue[];
}
export const DescribedQuotas: MessageCodec<DescribedQuotas> = messageCodec<DescribedQuotas>({
  empty: () => ({ entity: [], values: [] }),
  write(w, m) {
    for (const item of m.entity) writeNested(w, 10, QuotaEntityPart, item);
    for (const item of m.values) writeNested(w, 18, QuotaValue, item);
  },
  read(r, end) {
    const entity: QuotaEntityPart[] = [];
    const values: QuotaValue[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          entity.push(readNested(r, QuotaEntityPart));
          break;
        case 18:
          values.push(readNested(r, QuotaValue));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { entity, values };
  },
});

export interface QuotaValue {
  readonly key: string;
  readonly value: number;
}
export const QuotaValue: MessageCodec<QuotaValue> = messageCodec<QuotaValue>({
  empty: () => ({ key: '', value: 0 }),
  write(w, m) {
    if (m.key !== '') w.uint32(10).string(m.key);
    if (m.value !== 0) w.uint32(17).double(m.value);
  },
  read(r, end) {
    let key: string = '';
    let value: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          key = r.string();
          break;
        case 17:
          value = r.double();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { key, value };
  },
});

export interface DescribeScramCredentialsRequest {
  /** Empty for all users. */
  readonly users: readonly string[];
}
export const DescribeScramCredentialsRequest: MessageCodec<DescribeScramCredentialsRequest> = messageCodec<DescribeScramCredentialsRequest>({
  empty: () => ({ users: [] }),
  write(w, m) {
    for (const item of m.users) w.uint32(10).string(item);
  },
  read(r, end) {
    const users: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          users.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { users };
  },
});

export interface DescribeScramCredentialsResponse {
  readonly users: readonly DescribedScramUser[];
  /** Set for a request without names, if the cluster remembers what its cluster files declare: from level 19. */
  readonly declared?: DeclaredLists | undefined;
}
export const DescribeScramCredentialsResponse: MessageCodec<DescribeScramCredentialsResponse> = messageCodec<DescribeScramCredentialsResponse>({
  empty: () => ({ users: [], declared: undefined }),
  write(w, m) {
    for (const item of m.users) writeNested(w, 10, DescribedScramUser, item);
    if (m.declared !== undefined) writeNested(w, 18, DeclaredLists, m.declared);
  },
  read(r, end) {
    const users: DescribedScramUser[] = [];
    let declared: DeclaredLists | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          users.push(readNested(r, DescribedScramUser));
          break;
        case 18:
          declared = readNested(r, DeclaredLists);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { users, declared };
  },
});

export interface DeclaredLists {
  readonly lists: readonly DeclaredListRecord[];
}
export const DeclaredLists: MessageCodec<DeclaredLists> = messageCodec<DeclaredLists>({
  empty: () => ({ lists: [] }),
  write(w, m) {
    for (const item of m.lists) writeNested(w, 10, DeclaredListRecord, item);
  },
  read(r, end) {
    const lists: DeclaredListRecord[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          lists.push(readNested(r, DeclaredListRecord));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { lists };
  },
});

/** Never contains anything that allows a login. */
export interface DescribedScramUser {
  readonly user: string;
  readonly outcome: Outcome | undefined;
  readonly credentials: readonly ScramCredentialInfo[];
}
export const DescribedScramUser: MessageCodec<DescribedScramUser> = messageCodec<DescribedScramUser>({
  empty: () => ({ user: '', outcome: undefined, credentials: [] }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    if (m.outcome !== undefined) writeNested(w, 18, Outcome, m.outcome);
    for (const item of m.credentials) writeNested(w, 26, ScramCredentialInfo, item);
  },
  read(r, end) {
    let user: string = '';
    let outcome: Outcome | undefined = undefined;
    const credentials: ScramCredentialInfo[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          user = r.string();
          break;
        case 18:
          outcome = readNested(r, Outcome);
          break;
        case 26:
          credentials.push(readNested(r, ScramCredentialInfo));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, outcome, credentials };
  },
});

export interface ExportUsersRequest {
  /** The digest of the caller's last response, or empty. */
  readonly knownDigest: string;
}
export const ExportUsersRequest: MessageCodec<ExportUsersRequest> = messageCodec<ExportUsersRequest>({
  empty: () => ({ knownDigest: '' }),
  write(w, m) {
    if (m.knownDigest !== '') w.uint32(10).string(m.knownDigest);
  },
  read(r, end) {
    let knownDigest: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          knownDigest = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { knownDigest };
  },
});

/** Secret: it allows guessing passwords offline. */
export interface ExportUsersResponse {
  /** A hash of all credentials. */
  readonly digest: string;
  /** Empty if the caller knows the digest. */
  readonly credentials: readonly ScramCredentialRecord[];
}
export const ExportUsersResponse: MessageCodec<ExportUsersResponse> = messageCodec<ExportUsersResponse>({
  empty: () => ({ digest: '', credentials: [] }),
  write(w, m) {
    if (m.digest !== '') w.uint32(10).string(m.digest);
    for (const item of m.credentials) writeNested(w, 18, ScramCredentialRecord, item);
  },
  read(r, end) {
    let digest: string = '';
    const credentials: ScramCredentialRecord[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          digest = r.string();
          break;
        case 18:
          credentials.push(readNested(r, ScramCredentialRecord));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { digest, credentials };
  },
});

export interface ScramCredentialInfo {
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
  /** No secret: a SCRAM login shows it before any proof. */
  readonly salt: Uint8Array | undefined;
  readonly declaredBy: string | undefined;
}
export const ScramCredentialInfo: MessageCodec<ScramCredentialInfo> = messageCodec<ScramCredentialInfo>({
  empty: () => ({ mechanism: scramMechanismCodec.empty, iterations: 0, salt: undefined, declaredBy: undefined }),
  write(w, m) {
    if (m.mechanism !== scramMechanismCodec.empty) w.uint32(8).int32(scramMechanismCodec.number(m.mechanism));
    if (m.iterations !== 0) w.uint32(16).int32(m.iterations);
    if (m.salt !== undefined) w.uint32(26).bytes(m.salt);
    if (m.declaredBy !== undefined) w.uint32(34).string(m.declaredBy);
  },
  read(r, end) {
    let mechanism: ScramMechanism = scramMechanismCodec.empty;
    let iterations: number = 0;
    let salt: Uint8Array | undefined = undefined;
    let declaredBy: string | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          mechanism = scramMechanismCodec.name(r.int32());
          break;
        case 16:
          iterations = r.int32();
          break;
        case 26:
          salt = r.ownBytes();
          break;
        case 34:
          declaredBy = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { mechanism, iterations, salt, declaredBy };
  },
});

export interface DescribeTeamsRequest {
}
export const DescribeTeamsRequest: MessageCodec<DescribeTeamsRequest> = messageCodec<DescribeTeamsRequest>({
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

export interface DescribeTeamsResponse {
  /** The stored ones, sorted by team and user. */
  readonly memberships: readonly Membership[];
  /** The teams in super.users of this broker. */
  readonly superTeams: readonly string[];
  /** Whether a listener of this broker takes teams from OAuth tokens. */
  readonly hasTokenTeams: boolean;
}
export const DescribeTeamsResponse: MessageCodec<DescribeTeamsResponse> = messageCodec<DescribeTeamsResponse>({
  empty: () => ({ memberships: [], superTeams: [], hasTokenTeams: false }),
  write(w, m) {
    for (const item of m.memberships) writeNested(w, 10, Membership, item);
    for (const item of m.superTeams) w.uint32(18).string(item);
    if (m.hasTokenTeams !== false) w.uint32(24).bool(m.hasTokenTeams);
  },
  read(r, end) {
    const memberships: Membership[] = [];
    const superTeams: string[] = [];
    let hasTokenTeams: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          memberships.push(readNested(r, Membership));
          break;
        case 18:
          superTeams.push(r.string());
          break;
        case 24:
          hasTokenTeams = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { memberships, superTeams, hasTokenTeams };
  },
});

export interface DescribeAclsResponse {
  readonly acls: readonly Acl[];
}
export const DescribeAclsResponse: MessageCodec<DescribeAclsResponse> = messageCodec<DescribeAclsResponse>({
  empty: () => ({ acls: [] }),
  write(w, m) {
    for (const item of m.acls) writeNested(w, 10, Acl, item);
  },
  read(r, end) {
    const acls: Acl[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          acls.push(readNested(r, Acl));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { acls };
  },
});

export interface CheckAccessRequest {
  /**
   * "User:name" with its stored teams, or "Group:name" for a user who has only that team. Empty: the caller at its
   * own address, who needs no right to ask. An empty resource_name then stands for any resource.
   */
  readonly principal: string;
  /** IP address of the client. Empty: that of the caller. */
  readonly host: string;
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  readonly resourceName: string;
}
export const CheckAccessRequest: MessageCodec<CheckAccessRequest> = messageCodec<CheckAccessRequest>({
  empty: () => ({ principal: '', host: '', operation: aclOperationCodec.empty, resourceType: aclResourceTypeCodec.empty, resourceName: '' }),
  write(w, m) {
    if (m.principal !== '') w.uint32(10).string(m.principal);
    if (m.host !== '') w.uint32(18).string(m.host);
    if (m.operation !== aclOperationCodec.empty) w.uint32(24).int32(aclOperationCodec.number(m.operation));
    if (m.resourceType !== aclResourceTypeCodec.empty) w.uint32(32).int32(aclResourceTypeCodec.number(m.resourceType));
    if (m.resourceName !== '') w.uint32(42).string(m.resourceName);
  },
  read(r, end) {
    let principal: string = '';
    let host: string = '';
    let operation: AclOperation = aclOperationCodec.empty;
    let resourceType: AclResourceType = aclResourceTypeCodec.empty;
    let resourceName: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          principal = r.string();
          break;
        case 18:
          host = r.string();
          break;
        case 24:
          operation = aclOperationCodec.name(r.int32());
          break;
        case 32:
          resourceType = aclResourceTypeCodec.name(r.int32());
          break;
        case 42:
          resourceName = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { principal, host, operation, resourceType, resourceName };
  },
});

export interface CheckAccessResponse {
  readonly allowed: boolean;
  readonly reason: AccessReason;
  /** With the reason ACL: the one that decides. */
  readonly acl: Acl | undefined;
  /** The address for which the broker has decided. */
  readonly host: string;
}
export const CheckAccessResponse: MessageCodec<CheckAccessResponse> = messageCodec<CheckAccessResponse>({
  empty: () => ({ allowed: false, reason: accessReasonCodec.empty, acl: undefined, host: '' }),
  write(w, m) {
    if (m.allowed !== false) w.uint32(8).bool(m.allowed);
    if (m.reason !== accessReasonCodec.empty) w.uint32(16).int32(accessReasonCodec.number(m.reason));
    if (m.acl !== undefined) writeNested(w, 26, Acl, m.acl);
    if (m.host !== '') w.uint32(34).string(m.host);
  },
  read(r, end) {
    let allowed: boolean = false;
    let reason: AccessReason = accessReasonCodec.empty;
    let acl: Acl | undefined = undefined;
    let host: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          allowed = r.bool();
          break;
        case 16:
          reason = accessReasonCodec.name(r.int32());
          break;
        case 26:
          acl = readNested(r, Acl);
          break;
        case 34:
          host = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { allowed, reason, acl, host };
  },
});

export interface DescribeProxyTrustRequest {
}
export const DescribeProxyTrustRequest: MessageCodec<DescribeProxyTrustRequest> = messageCodec<DescribeProxyTrustRequest>({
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

export interface DescribeProxyTrustResponse {
  /** The address of the caller, as the broker sees it. */
  readonly host: string;
  /** The addresses and subnets of trusted.proxies. Empty unless they include the caller. */
  readonly trustedProxies: readonly string[];
  /** Whether the broker checks an ACL for a host or a subnet. */
  readonly hasHostAcls: boolean;
}
export const DescribeProxyTrustResponse: MessageCodec<DescribeProxyTrustResponse> = messageCodec<DescribeProxyTrustResponse>({
  empty: () => ({ host: '', trustedProxies: [], hasHostAcls: false }),
  write(w, m) {
    if (m.host !== '') w.uint32(10).string(m.host);
    for (const item of m.trustedProxies) w.uint32(18).string(item);
    if (m.hasHostAcls !== false) w.uint32(24).bool(m.hasHostAcls);
  },
  read(r, end) {
    let host: string = '';
    const trustedProxies: string[] = [];
    let hasHostAcls: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          host = r.string();
          break;
        case 18:
          trustedProxies.push(r.string());
          break;
        case 24:
          hasHostAcls = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { host, trustedProxies, hasHostAcls };
  },
});

export interface FindCoordinatorRequest {
  readonly groupId: string;
  /** Finds the coordinator of this transactional id instead; `group_id` is then empty. */
  readonly transactionalId: string;
}
export const FindCoordinatorRequest: MessageCodec<FindCoordinatorRequest> = messageCodec<FindCoordinatorRequest>({
  empty: () => ({ groupId: '', transactionalId: '' }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.transactionalId !== '') w.uint32(18).string(m.transactionalId);
  },
  read(r, end) {
    let groupId: string = '';
    let transactionalId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          transactionalId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, transactionalId };
  },
});

export interface FindCoordinatorResponse {
  readonly brokerId: number;
  readonly grpcAddress: string;
}
export const FindCoordinatorResponse: MessageCodec<FindCoordinatorResponse> = messageCodec<FindCoordinatorResponse>({
  empty: () => ({ brokerId: 0, grpcAddress: '' }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.grpcAddress !== '') w.uint32(18).string(m.grpcAddress);
  },
  read(r, end) {
    let brokerId: number = 0;
    let grpcAddress: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 18:
          grpcAddress = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, grpcAddress };
  },
});

/**
 * Answered when the new generation begins, which can take as long as the longest rebalance timeout of a member. A
 * member that stops waiting stays in the group until its session ends, and may send the request again.
 */
export interface JoinGroupRequest {
  readonly groupId: string;
  /** Empty in the first request. The response is then MEMBER_ID_REQUIRED with an id for the next request (KIP-394). */
  readonly memberId: string;
  /** Permanent name of a static member (KIP-345); empty for other members. */
  readonly instanceId: string;
  readonly sessionTimeoutMs: number;
  /** How long a rebalance waits for this member to join again. Larger values than 2^31-1 count as 2^31-1. */
  readonly rebalanceTimeoutMs: number;
  /** "consumer". */
  readonly protocolType: string;
  /** In order of preference. */
  readonly protocols: readonly GroupProtocol[];
}
export const JoinGroupRequest: MessageCodec<JoinGroupRequest> = messageCodec<JoinGroupRequest>({
  empty: () => ({ groupId: '', memberId: '', instanceId: '', sessionTimeoutMs: 0, rebalanceTimeoutMs: 0, protocolType: '', protocols: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.memberId !== '') w.uint32(18).string(m.memberId);
    if (m.instanceId !== '') w.uint32(26).string(m.instanceId);
    if (m.sessionTimeoutMs !== 0) w.uint32(32).uint32(m.sessionTimeoutMs);
    if (m.rebalanceTimeoutMs !== 0) w.uint32(40).uint32(m.rebalanceTimeoutMs);
    if (m.protocolType !== '') w.uint32(50).string(m.protocolType);
    for (const item of m.protocols) writeNested(w, 58, GroupProtocol, item);
  },
  read(r, end) {
    let groupId: string = '';
    let memberId: string = '';
    let instanceId: string = '';
    let sessionTimeoutMs: number = 0;
    let rebalanceTimeoutMs: number = 0;
    let protocolType: string = '';
    const protocols: GroupProtocol[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          memberId = r.string();
          break;
        case 26:
          instanceId = r.string();
          break;
        case 32:
          sessionTimeoutMs = r.uint32();
          break;
        case 40:
          rebalanceTimeoutMs = r.uint32();
          break;
        case 50:
          protocolType = r.string();
          break;
        case 58:
          protocols.push(readNested(r, GroupProtocol));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, memberId, instanceId, sessionTimeoutMs, rebalanceTimeoutMs, protocolType, protocols };
  },
});

export interface GroupProtocol {
  readonly name: string;
  readonly metadata: Uint8Array;
}
export const GroupProtocol: MessageCodec<GroupProtocol> = messageCodec<GroupProtocol>({
  empty: () => ({ name: '', metadata: NO_BYTES }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.metadata.length > 0) w.uint32(18).bytes(m.metadata);
  },
  read(r, end) {
    let name: string = '';
    let metadata: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          metadata = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, metadata };
  },
});

export interface JoinGroupResponse {
  readonly errorCode: number;
  readonly generation: number;
  readonly protocolType: string;
  readonly protocol: string;
  /** Member id of the group leader, which computes the assignment. */
  readonly leader: string;
  readonly memberId: string;
  /** The leader sends no assignments in its SyncGroupRequest; the existing ones stay in force (KIP-814). */
  readonly skipAssignment: boolean;
  /** Only in the response to the leader. */
  readonly members: readonly JoinedMember[];
}
export const JoinGroupResponse: MessageCodec<JoinGroupResponse> = messageCodec<JoinGroupResponse>({
  empty: () => ({ errorCode: 0, generation: 0, protocolType: '', protocol: '', leader: '', memberId: '', skipAssignment: false, members: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.generation !== 0) w.uint32(16).int32(m.generation);
    if (m.protocolType !== '') w.uint32(26).string(m.protocolType);
    if (m.protocol !== '') w.uint32(34).string(m.protocol);
    if (m.leader !== '') w.uint32(42).string(m.leader);
    if (m.memberId !== '') w.uint32(50).string(m.memberId);
    if (m.skipAssignment !== false) w.uint32(56).bool(m.skipAssignment);
    for (const item of m.members) writeNested(w, 66, JoinedMember, item);
  },
  read(r, end) {
    let errorCode: number = 0;
    let generation: number = 0;
    let protocolType: string = '';
    let protocol: string = '';
    let leader: string = '';
    let memberId: string = '';
    let skipAssignment: boolean = false;
    const members: JoinedMember[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 16:
          generation = r.int32();
          break;
        case 26:
          protocolType = r.string();
          break;
        case 34:
          protocol = r.string();
          break;
        case 42:
          leader = r.string();
          break;
        case 50:
          memberId = r.string();
          break;
        case 56:
          skipAssignment = r.bool();
          break;
        case 66:
          members.push(readNested(r, JoinedMember));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, generation, protocolType, protocol, leader, memberId, skipAssignment, members };
  },
});

export interface JoinedMember {
  readonly memberId: string;
  readonly instanceId: string;
  readonly metadata: Uint8Array;
}
export const JoinedMember: MessageCodec<JoinedMember> = messageCodec<JoinedMember>({
  empty: () => ({ memberId: '', instanceId: '', metadata: NO_BYTES }),
  write(w, m) {
    if (m.memberId !== '') w.uint32(10).string(m.memberId);
    if (m.instanceId !== '') w.uint32(18).string(m.instanceId);
    if (m.metadata.length > 0) w.uint32(26).bytes(m.metadata);
  },
  read(r, end) {
    let memberId: string = '';
    let instanceId: string = '';
    let metadata: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          memberId = r.string();
          break;
        case 18:
          instanceId = r.string();
          break;
        case 26:
          metadata = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { memberId, instanceId, metadata };
  },
});

export interface SyncGroupRequest {
  readonly groupId: string;
  readonly memberId: string;
  readonly instanceId: string;
  readonly generation: number;
  readonly protocolType: string;
  readonly protocol: string;
  /** Only in the request of the leader. */
  readonly assignments: readonly MemberAssignment[];
}
export const SyncGroupRequest: MessageCodec<SyncGroupRequest> = messageCodec<SyncGroupRequest>({
  empty: () => ({ groupId: '', memberId: '', instanceId: '', generation: 0, protocolType: '', protocol: '', assignments: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.memberId !== '') w.uint32(18).string(m.memberId);
    if (m.instanceId !== '') w.uint32(26).string(m.instanceId);
    if (m.generation !== 0) w.uint32(32).int32(m.generation);
    if (m.protocolType !== '') w.uint32(42).string(m.protocolType);
    if (m.protocol !== '') w.uint32(50).string(m.protocol);
    for (const item of m.assignments) writeNested(w, 58, MemberAssignment, item);
  },
  read(r, end) {
    let groupId: string = '';
    let memberId: string = '';
    let instanceId: string = '';
    let generation: number = 0;
    let protocolType: string = '';
    let protocol: string = '';
    const assignments: MemberAssignment[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          memberId = r.string();
          break;
        case 26:
          instanceId = r.string();
          break;
        case 32:
          generation = r.int32();
          break;
        case 42:
          protocolType = r.string();
          break;
        case 50:
          protocol = r.string();
          break;
        case 58:
          assignments.push(readNested(r, MemberAssignment));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, memberId, instanceId, generation, protocolType, protocol, assignments };
  },
});

export interface MemberAssignment {
  readonly memberId: string;
  readonly assignment: Uint8Array;
}
export const MemberAssignment: MessageCodec<MemberAssignment> = messageCodec<MemberAssignment>({
  empty: () => ({ memberId: '', assignment: NO_BYTES }),
  write(w, m) {
    if (m.memberId !== '') w.uint32(10).string(m.memberId);
    if (m.assignment.length > 0) w.uint32(18).bytes(m.assignment);
  },
  read(r, end) {
    let memberId: string = '';
    let assignment: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          memberId = r.string();
          break;
        case 18:
          assignment = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { memberId, assignment };
  },
});

export interface SyncGroupResponse {
  readonly errorCode: number;
  readonly assignment: Uint8Array;
}
export const SyncGroupResponse: MessageCodec<SyncGroupResponse> = messageCodec<SyncGroupResponse>({
  empty: () => ({ errorCode: 0, assignment: NO_BYTES }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.assignment.length > 0) w.uint32(18).bytes(m.assignment);
  },
  read(r, end) {
    let errorCode: number = 0;
    let assignment: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          assignment = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, assignment };
  },
});

export interface GroupHeartbeatRequest {
  readonly groupId: string;
  readonly memberId: string;
  readonly instanceId: string;
  readonly generation: number;
  readonly stuckAt: StuckRecord | undefined;
  readonly timeSpent: TimeSpent | undefined;
}
export const GroupHeartbeatRequest: MessageCodec<GroupHeartbeatRequest> = messageCodec<GroupHeartbeatRequest>({
  empty: () => ({ groupId: '', memberId: '', instanceId: '', generation: 0, stuckAt: undefined, timeSpent: undefined }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.memberId !== '') w.uint32(18).string(m.memberId);
    if (m.instanceId !== '') w.uint32(26).string(m.instanceId);
    if (m.generation !== 0) w.uint32(32).int32(m.generation);
    if (m.stuckAt !== undefined) writeNested(w, 42, StuckRecord, m.stuckAt);
    if (m.timeSpent !== undefined) writeNested(w, 50, TimeSpent, m.timeSpent);
  },
  read(r, end) {
    let groupId: string = '';
    let memberId: string = '';
    let instanceId: string = '';
    let generation: number = 0;
    let stuckAt: StuckRecord | undefined = undefined;
    let timeSpent: TimeSpent | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          memberId = r.string();
          break;
        case 26:
          instanceId = r.string();
          break;
        case 32:
          generation = r.int32();
          break;
        case 42:
          stuckAt = readNested(r, StuckRecord);
          break;
        case 50:
          timeSpent = readNested(r, TimeSpent);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, memberId, instanceId, generation, stuckAt, timeSpent };
  },
});

/** The record that a member has been handling since an earlier heartbeat, with its retries. The diagnosis names it. */
export interface StuckRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly forMs: number;
}
export const StuckRecord: MessageCodec<StuckRecord> = messageCodec<StuckRecord>({
  empty: () => ({ topic: '', partition: 0, offset: 0, forMs: 0 }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
    if (m.forMs !== 0) int64Write(w.uint32(32), m.forMs);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let forMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          offset = int64Read(r);
          break;
        case 32:
          forMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, offset, forMs };
  },
});

/** Where the last 15 to 30 s of a member have gone. Each moment counts once. The diagnosis of a slow group shows it. */
export interface TimeSpent {
  /** The application had records, or waited to retry one. */
  readonly handlerMs: number;
  /** It waited for a commit of offsets, or for the end of their transaction. */
  readonly commitMs: number;
  /** It waited for records that the brokers have. */
  readonly fetchMs: number;
  /** Its partitions were paused, taken away, or read to their ends. */
  readonly otherMs: number;
}
export const TimeSpent: MessageCodec<TimeSpent> = messageCodec<TimeSpent>({
  empty: () => ({ handlerMs: 0, commitMs: 0, fetchMs: 0, otherMs: 0 }),
  write(w, m) {
    if (m.handlerMs !== 0) w.uint32(8).uint32(m.handlerMs);
    if (m.commitMs !== 0) w.uint32(16).uint32(m.commitMs);
    if (m.fetchMs !== 0) w.uint32(24).uint32(m.fetchMs);
    if (m.otherMs !== 0) w.uint32(32).uint32(m.otherMs);
  },
  read(r, end) {
    let handlerMs: number = 0;
    let commitMs: number = 0;
    let fetchMs: number = 0;
    let otherMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          handlerMs = r.uint32();
          break;
        case 16:
          commitMs = r.uint32();
          break;
        case 24:
          fetchMs = r.uint32();
          break;
        case 32:
          otherMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { handlerMs, commitMs, fetchMs, otherMs };
  },
});

export interface GroupHeartbeatResponse {
  readonly errorCode: number;
}
export const GroupHeartbeatResponse: MessageCodec<GroupHeartbeatResponse> = messageCodec<GroupHeartbeatResponse>({
  empty: () => ({ errorCode: 0 }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
  },
  read(r, end) {
    let errorCode: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode };
  },
});

export interface LeaveGroupRequest {
  readonly groupId: string;
  readonly members: readonly LeavingMember[];
}
export const LeaveGroupRequest: MessageCodec<LeaveGroupRequest> = messageCodec<LeaveGroupRequest>({
  empty: () => ({ groupId: '', members: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    for (const item of m.members) writeNested(w, 18, LeavingMember, item);
  },
  read(r, end) {
    let groupId: string = '';
    const members: LeavingMember[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          members.push(readNested(r, LeavingMember));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, members };
  },
});

export interface LeavingMember {
  /** Empty: selects the static member with this instance id. */
  readonly memberId: string;
  readonly instanceId: string;
  /** The sender knows that the process of this member has ended. The member may then have either group protocol. */
  readonly hasEnded: boolean;
}
export const LeavingMember: MessageCodec<LeavingMember> = messageCodec<LeavingMember>({
  empty: () => ({ memberId: '', instanceId: '', hasEnded: false }),
  write(w, m) {
    if (m.memberId !== '') w.uint32(10).string(m.memberId);
    if (m.instanceId !== '') w.uint32(18).string(m.instanceId);
    if (m.hasEnded !== false) w.uint32(24).bool(m.hasEnded);
  },
  read(r, end) {
    let memberId: string = '';
    let instanceId: string = '';
    let hasEnded: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          memberId = r.string();
          break;
        case 18:
          instanceId = r.string();
          break;
        case 24:
          hasEnded = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { memberId, instanceId, hasEnded };
  },
});

export interface LeaveGroupResponse {
  readonly errorCode: number;
  /** In the order of the members. */
  readonly memberErrorCodes: readonly number[];
}
export const LeaveGroupResponse: MessageCodec<LeaveGroupResponse> = messageCodec<LeaveGroupResponse>({
  empty: () => ({ errorCode: 0, memberErrorCodes: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.memberErrorCodes.length > 0) {
      w.uint32(18).fork();
      for (const item of m.memberErrorCodes) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let errorCode: number = 0;
    const memberErrorCodes: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 16:
          memberErrorCodes.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) memberErrorCodes.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, memberErrorCodes };
  },
});

export interface CommitOffsetsRequest {
  readonly groupId: string;
  /** Empty, with generation -1, for a commit from outside the group. It is rejected while the group has members. */
  readonly memberId: string;
  readonly instanceId: string;
  readonly generation: number;
  readonly offsets: readonly OffsetToCommit[];
}
export const CommitOffsetsRequest: MessageCodec<CommitOffsetsRequest> = messageCodec<CommitOffsetsRequest>({
  empty: () => ({ groupId: '', memberId: '', instanceId: '', generation: 0, offsets: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.memberId !== '') w.uint32(18).string(m.memberId);
    if (m.instanceId !== '') w.uint32(26).string(m.instanceId);
    if (m.generation !== 0) w.uint32(32).int32(m.generation);
    for (const item of m.offsets) writeNested(w, 42, OffsetToCommit, item);
  },
  read(r, end) {
    let groupId: string = '';
    let memberId: string = '';
    let instanceId: string = '';
    let generation: number = 0;
    const offsets: OffsetToCommit[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          memberId = r.string();
          break;
        case 26:
          instanceId = r.string();
          break;
        case 32:
          generation = r.int32();
          break;
        case 42:
          offsets.push(readNested(r, OffsetToCommit));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, memberId, instanceId, generation, offsets };
  },
});

export interface OffsetToCommit {
  readonly topic: string;
  /**
   * May be given instead of the name. This prevents committing an offset of a deleted topic for a new topic with the
   * same name.
   */
  readonly topicId: string;
  readonly partition: number;
  /** Offset of the next record to read. */
  readonly offset: number;
  /** Leader epoch of the last record that was read (KIP-320); -1 if unknown. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly expected?: ExpectedOffset | undefined;
}
export const OffsetToCommit: MessageCodec<OffsetToCommit> = messageCodec<OffsetToCommit>({
  empty: () => ({ topic: '', topicId: '', partition: 0, offset: 0, leaderEpoch: 0, metadata: '', expected: undefined }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(32), m.offset);
    if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
    if (m.metadata !== '') w.uint32(50).string(m.metadata);
    if (m.expected !== undefined) writeNested(w, 58, ExpectedOffset, m.expected);
  },
  read(r, end) {
    let topic: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let leaderEpoch: number = 0;
    let metadata: string = '';
    let expected: ExpectedOffset | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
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
        case 40:
          leaderEpoch = r.int32();
          break;
        case 50:
          metadata = r.string();
          break;
        case 58:
          expected = readNested(r, ExpectedOffset);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, topicId, partition, offset, leaderEpoch, metadata, expected };
  },
});

/** The state on which a change of a committed offset was planned. If that has changed, the result is CONFLICT. */
export interface ExpectedOffset {
  /** Empty: any topic of that name. */
  readonly topicId: string;
  /** The committed offset; -1 for none. Absent: any. */
  readonly offset: number | undefined;
}
export const ExpectedOffset: MessageCodec<ExpectedOffset> = messageCodec<ExpectedOffset>({
  empty: () => ({ topicId: '', offset: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.offset !== undefined) int64Write(w.uint32(16), m.offset);
  },
  read(r, end) {
    let topicId: string = '';
    let offset: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          offset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, offset };
  },
});

export interface CommitOffsetsResponse {
  /** In the order of the offsets. */
  readonly errorCodes: readonly number[];
}
export const CommitOffsetsResponse: MessageCodec<CommitOffsetsResponse> = messageCodec<CommitOffsetsResponse>({
  empty: () => ({ errorCodes: [] }),
  write(w, m) {
    if (m.errorCodes.length > 0) {
      w.uint32(10).fork();
      for (const item of m.errorCodes) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    const errorCodes: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCodes.push(r.int32());
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) errorCodes.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCodes };
  },
});

export interface FetchOffsetsRequest {
  readonly groupId: string;
  /** Returns all committed offsets and ignores `topics`. */
  readonly all: boolean;
  /** The response is UNSTABLE_OFFSET_COMMIT while an open transaction may change one of these offsets. */
  readonly topics: readonly OffsetsWanted[];
}
export const FetchOffsetsRequest: MessageCodec<FetchOffsetsRequest> = messageCodec<FetchOffsetsRequest>({
  empty: () => ({ groupId: '', all: false, topics: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.all !== false) w.uint32(16).bool(m.all);
    for (const item of m.topics) writeNested(w, 26, OffsetsWanted, item);
  },
  read(r, end) {
    let groupId: string = '';
    let all: boolean = false;
    const topics: OffsetsWanted[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 16:
          all = r.bool();
          break;
        case 26:
          topics.push(readNested(r, OffsetsWanted));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, all, topics };
  },
});

export interface OffsetsWanted {
  readonly topic: string;
  readonly partitions: readonly number[];
}
export const OffsetsWanted: MessageCodec<OffsetsWanted> = messageCodec<OffsetsWanted>({
  empty: () => ({ topic: '', partitions: [] }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partitions.length > 0) {
      w.uint32(18).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let topic: string = '';
    const partitions: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partitions.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partitions };
  },
});

export interface FetchOffsetsResponse {
  readonly errorCode: number;
  readonly offsets: readonly CommittedOffset[];
}
export const FetchOffsetsResponse: MessageCodec<FetchOffsetsResponse> = messageCodec<FetchOffsetsResponse>({
  empty: () => ({ errorCode: 0, offsets: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    for (const item of m.offsets) writeNested(w, 18, CommittedOffset, item);
  },
  read(r, end) {
    let errorCode: number = 0;
    const offsets: CommittedOffset[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          offsets.push(readNested(r, CommittedOffset));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, offsets };
  },
});

export interface CommittedOffset {
  readonly topic: string;
  readonly partition: number;
  /** -1 if nothing is committed. */
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly metadata: string;
}
export const CommittedOffset: MessageCodec<CommittedOffset> = messageCodec<CommittedOffset>({
  empty: () => ({ topic: '', partition: 0, offset: 0, leaderEpoch: 0, metadata: '' }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
    if (m.leaderEpoch !== 0) w.uint32(32).int32(m.leaderEpoch);
    if (m.metadata !== '') w.uint32(42).string(m.metadata);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let leaderEpoch: number = 0;
    let metadata: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          offset = int64Read(r);
          break;
        case 32:
          leaderEpoch = r.int32();
          break;
        case 42:
          metadata = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, offset, leaderEpoch, metadata };
  },
});

export interface DeleteOffsetsRequest {
  readonly groupId: string;
  readonly offsets: readonly OffsetToDelete[];
}
export const DeleteOffsetsRequest: MessageCodec<DeleteOffsetsRequest> = messageCodec<DeleteOffsetsRequest>({
  empty: () => ({ groupId: '', offsets: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    for (const item of m.offsets) writeNested(w, 18, OffsetToDelete, item);
  },
  read(r, end) {
    let groupId: string = '';
    const offsets: OffsetToDelete[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          offsets.push(readNested(r, OffsetToDelete));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, offsets };
  },
});

export interface OffsetToDelete {
  readonly topic: string;
  readonly partition: number;
  readonly expected?: ExpectedOffset | undefined;
}
export const OffsetToDelete: MessageCodec<OffsetToDelete> = messageCodec<OffsetToDelete>({
  empty: () => ({ topic: '', partition: 0, expected: undefined }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.expected !== undefined) writeNested(w, 26, ExpectedOffset, m.expected);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let expected: ExpectedOffset | undefined = undefined;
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
          expected = readNested(r, ExpectedOffset);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, expected };
  },
});

export interface DeleteOffsetsResponse {
  readonly errorCode: number;
  /** In the order of the offsets. */
  readonly errorCodes: readonly number[];
}
export const DeleteOffsetsResponse: MessageCodec<DeleteOffsetsResponse> = messageCodec<DeleteOffsetsResponse>({
  empty: () => ({ errorCode: 0, errorCodes: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.errorCodes.length > 0) {
      w.uint32(18).fork();
      for (const item of m.errorCodes) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let errorCode: number = 0;
    const errorCodes: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 16:
          errorCodes.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) errorCodes.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, errorCodes };
  },
});

export interface DescribeGroupRequest {
  readonly groupId: string;
}
export const DescribeGroupRequest: MessageCodec<DescribeGroupRequest> = messageCodec<DescribeGroupRequest>({
  empty: () => ({ groupId: '' }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
  },
  read(r, end) {
    let groupId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId };
  },
});

export interface DescribeGroupResponse {
  readonly errorCode: number;
  /**
   * "Empty", "PreparingRebalance", "CompletingRebalance" or "Stable". A group whose coordinator assigns the partitions is
   * "Empty", "Reconciling" or "Stable", and its generation is the group epoch.
   */
  readonly state: string;
  readonly protocolType: string;
  readonly protocol: string;
  readonly generation: number;
  readonly members: readonly GroupMember[];
}
export const DescribeGroupResponse: MessageCodec<DescribeGroupResponse> = messageCodec<DescribeGroupResponse>({
  empty: () => ({ errorCode: 0, state: '', protocolType: '', protocol: '', generation: 0, members: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.state !== '') w.uint32(18).string(m.state);
    if (m.protocolType !== '') w.uint32(26).string(m.protocolType);
    if (m.protocol !== '') w.uint32(34).string(m.protocol);
    if (m.generation !== 0) w.uint32(40).int32(m.generation);
    for (const item of m.members) writeNested(w, 50, GroupMember, item);
  },
  read(r, end) {
    let errorCode: number = 0;
    let state: string = '';
    let protocolType: string = '';
    let protocol: string = '';
    let generation: number = 0;
    const members: GroupMember[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          state = r.string();
          break;
        case 26:
          protocolType = r.string();
          break;
        case 34:
          protocol = r.string();
          break;
        case 40:
          generation = r.int32();
          break;
        case 50:
          members.push(readNested(r, GroupMember));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, state, protocolType, protocol, generation, members };
  },
});

export interface GroupMember {
  readonly memberId: string;
  readonly instanceId: string;
  readonly clientId: string;
  readonly clientHost: string;
  /** Subscription and assignment are empty while a group with the classic protocol is not stable. */
  readonly subscription: Uint8Array;
  readonly assignment: Uint8Array;
}
export const GroupMember: MessageCodec<GroupMember> = messageCodec<GroupMember>({
  empty: () => ({ memberId: '', instanceId: '', clientId: '', clientHost: '', subscription: NO_BYTES, assignment: NO_BYTES }),
  write(w, m) {
    if (m.memberId !== '') w.uint32(10).string(m.memberId);
    if (m.instanceId !== '') w.uint32(18).string(m.instanceId);
    if (m.clientId !== '') w.uint32(26).string(m.clientId);
    if (m.clientHost !== '') w.uint32(34).string(m.clientHost);
    if (m.subscription.length > 0) w.uint32(42).bytes(m.subscription);
    if (m.assignment.length > 0) w.uint32(50).bytes(m.assignment);
  },
  read(r, end) {
    let memberId: string = '';
    let instanceId: string = '';
    let clientId: string = '';
    let clientHost: string = '';
    let subscription: Uint8Array = NO_BYTES;
    let assignment: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          memberId = r.string();
          break;
        case 18:
          instanceId = r.string();
          break;
        case 26:
          clientId = r.string();
          break;
        case 34:
          clientHost = r.string();
          break;
        case 42:
          subscription = r.ownBytes();
          break;
        case 50:
          assignment = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { memberId, instanceId, clientId, clientHost, subscription, assignment };
  },
});

export interface DescribeGroupsRequest {
  readonly groupIds: readonly string[];
}
export const DescribeGroupsRequest: MessageCodec<DescribeGroupsRequest> = messageCodec<DescribeGroupsRequest>({
  empty: () => ({ groupIds: [] }),
  write(w, m) {
    for (const item of m.groupIds) w.uint32(10).string(item);
  },
  read(r, end) {
    const groupIds: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupIds.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupIds };
  },
});

export interface DescribeGroupsResponse {
  /**
   * In the order of the request. A broker whose response has become large responses only for the first groups, at least
   * for one.
   */
  readonly groups: readonly DescribedGroup[];
}
export const DescribeGroupsResponse: MessageCodec<DescribeGroupsResponse> = messageCodec<DescribeGroupsResponse>({
  empty: () => ({ groups: [] }),
  write(w, m) {
    for (const item of m.groups) writeNested(w, 10, DescribedGroup, item);
  },
  read(r, end) {
    const groups: DescribedGroup[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groups.push(readNested(r, DescribedGroup));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groups };
  },
});

export interface DescribedGroup {
  readonly group: DescribeGroupResponse | undefined;
  readonly committed: FetchOffsetsResponse | undefined;
}
export const DescribedGroup: MessageCodec<DescribedGroup> = messageCodec<DescribedGroup>({
  empty: () => ({ group: undefined, committed: undefined }),
  write(w, m) {
    if (m.group !== undefined) writeNested(w, 10, DescribeGroupResponse, m.group);
    if (m.committed !== undefined) writeNested(w, 18, FetchOffsetsResponse, m.committed);
  },
  read(r, end) {
    let group: DescribeGroupResponse | undefined = undefined;
    let committed: FetchOffsetsResponse | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          group = readNested(r, DescribeGroupResponse);
          break;
        case 18:
          committed = readNested(r, FetchOffsetsResponse);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { group, committed };
  },
});

export interface ListGroupsRequest {
}
export const ListGroupsRequest: MessageCodec<ListGroupsRequest> = messageCodec<ListGroupsRequest>({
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

/** The groups that the responding broker coordinates. */
export interface ListGroupsResponse {
  /** COORDINATOR_LOAD_IN_PROGRESS: the list is incomplete. */
  readonly errorCode: number;
  readonly groups: readonly ListedGroup[];
  readonly coverage: Coverage | undefined;
}
export const ListGroupsResponse: MessageCodec<ListGroupsResponse> = messageCodec<ListGroupsResponse>({
  empty: () => ({ errorCode: 0, groups: [], coverage: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    for (const item of m.groups) writeNested(w, 18, ListedGroup, item);
    if (m.coverage !== undefined) writeNested(w, 26, Coverage, m.coverage);
  },
  read(r, end) {
    let errorCode: number = 0;
    const groups: ListedGroup[] = [];
    let coverage: Coverage | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          groups.push(readNested(r, ListedGroup));
          break;
        case 26:
          coverage = readNested(r, Coverage);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, groups, coverage };
  },
});

/**
 * The part of a list for which one broker answers. The list is whole if the brokers together cover all partitions of the
 * coordinators' topic.
 */
export interface Coverage {
  /** 0 if the topic does not exist yet. */
  readonly partitionCount: number;
  readonly partitions: readonly number[];
}
export const Coverage: MessageCodec<Coverage> = messageCodec<Coverage>({
  empty: () => ({ partitionCount: 0, partitions: [] }),
  write(w, m) {
    if (m.partitionCount !== 0) w.uint32(8).int32(m.partitionCount);
    if (m.partitions.length > 0) {
      w.uint32(18).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let partitionCount: number = 0;
    const partitions: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          partitionCount = r.int32();
          break;
        case 16:
          partitions.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitionCount, partitions };
  },
});

export interface ListedGroup {
  readonly groupId: string;
  readonly protocolType: string;
  readonly state: string;
}
export const ListedGroup: MessageCodec<ListedGroup> = messageCodec<ListedGroup>({
  empty: () => ({ groupId: '', protocolType: '', state: '' }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.protocolType !== '') w.uint32(18).string(m.protocolType);
    if (m.state !== '') w.uint32(26).string(m.state);
  },
  read(r, end) {
    let groupId: string = '';
    let protocolType: string = '';
    let state: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          protocolType = r.string();
          break;
        case 26:
          state = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, protocolType, state };
  },
});

export interface DeleteGroupRequest {
  readonly groupId: string;
}
export const DeleteGroupRequest: MessageCodec<DeleteGroupRequest> = messageCodec<DeleteGroupRequest>({
  empty: () => ({ groupId: '' }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
  },
  read(r, end) {
    let groupId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId };
  },
});

export interface DeleteGroupResponse {
  readonly errorCode: number;
}
export const DeleteGroupResponse: MessageCodec<DeleteGroupResponse> = messageCodec<DeleteGroupResponse>({
  empty: () => ({ errorCode: 0 }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
  },
  read(r, end) {
    let errorCode: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode };
  },
});

/**
 * Joins a group whose coordinator assigns the partitions (KIP-848), keeps a member in it, or leaves it. After an error or
 * a lost response, the member sends all fields.
 */
export interface ConsumerGroupHeartbeatRequest {
  readonly groupId: string;
  /** Generated by the member when it starts. */
  readonly memberId: string;
  /** 0 to join, -1 to leave, -2 for a static member that will come back before its session ends. */
  readonly memberEpoch: number;
  /** Permanent name of a static member; empty for other members. */
  readonly instanceId: string;
  readonly rackId: string;
  /** How long the member may take to give up partitions. 0: unchanged. Larger values than 2^31-1 count as 2^31-1. */
  readonly rebalanceTimeoutMs: number;
  /** Absent if it is unchanged. */
  readonly subscription: GroupSubscription | undefined;
  /** "uniform" or "range"; empty if the member has no preference or keeps it. */
  readonly assignor: string;
  /** The partitions that the member has. Absent if they are unchanged. */
  readonly owned: GroupAssignment | undefined;
  readonly stuckAt: StuckRecord | undefined;
  readonly timeSpent: TimeSpent | undefined;
}
export const ConsumerGroupHeartbeatRequest: MessageCodec<ConsumerGroupHeartbeatRequest> = messageCodec<ConsumerGroupHeartbeatRequest>({
  empty: () => ({ groupId: '', memberId: '', memberEpoch: 0, instanceId: '', rackId: '', rebalanceTimeoutMs: 0, subscription: undefined, assignor: '', owned: undefined, stuckAt: undefined, timeSpent: undefined }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.memberId !== '') w.uint32(18).string(m.memberId);
    if (m.memberEpoch !== 0) w.uint32(24).int32(m.memberEpoch);
    if (m.instanceId !== '') w.uint32(34).string(m.instanceId);
    if (m.rackId !== '') w.uint32(42).string(m.rackId);
    if (m.rebalanceTimeoutMs !== 0) w.uint32(48).uint32(m.rebalanceTimeoutMs);
    if (m.subscription !== undefined) writeNested(w, 58, GroupSubscription, m.subscription);
    if (m.assignor !== '') w.uint32(66).string(m.assignor);
    if (m.owned !== undefined) writeNested(w, 74, GroupAssignment, m.owned);
    if (m.stuckAt !== undefined) writeNested(w, 82, StuckRecord, m.stuckAt);
    if (m.timeSpent !== undefined) writeNested(w, 90, TimeSpent, m.timeSpent);
  },
  read(r, end) {
    let groupId: string = '';
    let memberId: string = '';
    let memberEpoch: number = 0;
    let instanceId: string = '';
    let rackId: string = '';
    let rebalanceTimeoutMs: number = 0;
    let subscription: GroupSubscription | undefined = undefined;
    let assignor: string = '';
    let owned: GroupAssignment | undefined = undefined;
    let stuckAt: StuckRecord | undefined = undefined;
    let timeSpent: TimeSpent | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          memberId = r.string();
          break;
        case 24:
          memberEpoch = r.int32();
          break;
        case 34:
          instanceId = r.string();
          break;
        case 42:
          rackId = r.string();
          break;
        case 48:
          rebalanceTimeoutMs = r.uint32();
          break;
        case 58:
          subscription = readNested(r, GroupSubscription);
          break;
        case 66:
          assignor = r.string();
          break;
        case 74:
          owned = readNested(r, GroupAssignment);
          break;
        case 82:
          stuckAt = readNested(r, StuckRecord);
          break;
        case 90:
          timeSpent = readNested(r, TimeSpent);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, memberId, memberEpoch, instanceId, rackId, rebalanceTimeoutMs, subscription, assignor, owned, stuckAt, timeSpent };
  },
});

export interface GroupSubscription {
  readonly topics: readonly string[];
  /** Regular expression of RE2 for the names of further topics; empty for none. */
  readonly pattern: string;
}
export const GroupSubscription: MessageCodec<GroupSubscription> = messageCodec<GroupSubscription>({
  empty: () => ({ topics: [], pattern: '' }),
  write(w, m) {
    for (const item of m.topics) w.uint32(10).string(item);
    if (m.pattern !== '') w.uint32(18).string(m.pattern);
  },
  read(r, end) {
    const topics: string[] = [];
    let pattern: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(r.string());
          break;
        case 18:
          pattern = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, pattern };
  },
});

export interface GroupAssignment {
  readonly topics: readonly AssignedPartitions[];
}
export const GroupAssignment: MessageCodec<GroupAssignment> = messageCodec<GroupAssignment>({
  empty: () => ({ topics: [] }),
  write(w, m) {
    for (const item of m.topics) writeNested(w, 10, AssignedPartitions, item);
  },
  read(r, end) {
    const topics: AssignedPartitions[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(readNested(r, AssignedPartitions));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics };
  },
});

export interface AssignedPartitions {
  readonly topicId: string;
  readonly partitions: readonly number[];
}
export const AssignedPartitions: MessageCodec<AssignedPartitions> = messageCodec<AssignedPartitions>({
  empty: () => ({ topicId: '', partitions: [] }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partitions.length > 0) {
      w.uint32(18).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let topicId: string = '';
    const partitions: number[] = [];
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
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partitions };
  },
});

export interface ConsumerGroupHeartbeatResponse {
  readonly errorCode: number;
  readonly errorMessage: string;
  readonly memberEpoch: number;
  readonly heartbeatIntervalMs: number;
  /** The member gives up its other partitions and reports that in the next request. Absent if it is unchanged. */
  readonly assignment: GroupAssignment | undefined;
}
export const ConsumerGroupHeartbeatResponse: MessageCodec<ConsumerGroupHeartbeatResponse> = messageCodec<ConsumerGroupHeartbeatResponse>({
  empty: () => ({ errorCode: 0, errorMessage: '', memberEpoch: 0, heartbeatIntervalMs: 0, assignment: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.errorMessage !== '') w.uint32(18).string(m.errorMessage);
    if (m.memberEpoch !== 0) w.uint32(24).int32(m.memberEpoch);
    if (m.heartbeatIntervalMs !== 0) w.uint32(32).uint32(m.heartbeatIntervalMs);
    if (m.assignment !== undefined) writeNested(w, 42, GroupAssignment, m.assignment);
  },
  read(r, end) {
    let errorCode: number = 0;
    let errorMessage: string = '';
    let memberEpoch: number = 0;
    let heartbeatIntervalMs: number = 0;
    let assignment: GroupAssignment | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          errorMessage = r.string();
          break;
        case 24:
          memberEpoch = r.int32();
          break;
        case 32:
          heartbeatIntervalMs = r.uint32();
          break;
        case 42:
          assignment = readNested(r, GroupAssignment);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, errorMessage, memberEpoch, heartbeatIntervalMs, assignment };
  },
});

/** All given fields must match. */
export interface SubjectFilter {
  readonly topic: string | undefined;
  /** Needs a topic. */
  readonly partition: number | undefined;
  readonly groupId: string | undefined;
  /** A broker or a controller. */
  readonly nodeId: number | undefined;
}
export const SubjectFilter: MessageCodec<SubjectFilter> = messageCodec<SubjectFilter>({
  empty: () => ({ topic: undefined, partition: undefined, groupId: undefined, nodeId: undefined }),
  write(w, m) {
    if (m.topic !== undefined) w.uint32(10).string(m.topic);
    if (m.partition !== undefined) w.uint32(16).int32(m.partition);
    if (m.groupId !== undefined) w.uint32(26).string(m.groupId);
    if (m.nodeId !== undefined) w.uint32(32).int32(m.nodeId);
  },
  read(r, end) {
    let topic: string | undefined = undefined;
    let partition: number | undefined = undefined;
    let groupId: string | undefined = undefined;
    let nodeId: number | undefined = undefined;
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
          groupId = r.string();
          break;
        case 32:
          nodeId = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, groupId, nodeId };
  },
});

export interface DescribeEventsRequest {
  readonly subject: SubjectFilter | undefined;
  /** Empty for all kinds. */
  readonly kinds: readonly string[];
  /** Selects events whose last repetition was at this time or later. */
  readonly sinceMs: number;
  /** Selects events that began before this time. */
  readonly untilMs: number | undefined;
  /** The `next` of the response before; empty for the newest events. */
  readonly after: string;
  /** At most 1000; 0 for 200. */
  readonly limit: number;
}
export const DescribeEventsRequest: MessageCodec<DescribeEventsRequest> = messageCodec<DescribeEventsRequest>({
  empty: () => ({ subject: undefined, kinds: [], sinceMs: 0, untilMs: undefined, after: '', limit: 0 }),
  write(w, m) {
    if (m.subject !== undefined) writeNested(w, 10, SubjectFilter, m.subject);
    for (const item of m.kinds) w.uint32(18).string(item);
    if (m.sinceMs !== 0) int64Write(w.uint32(24), m.sinceMs);
    if (m.untilMs !== undefined) int64Write(w.uint32(32), m.untilMs);
    if (m.after !== '') w.uint32(42).string(m.after);
    if (m.limit !== 0) w.uint32(48).uint32(m.limit);
  },
  read(r, end) {
    let subject: SubjectFilter | undefined = undefined;
    const kinds: string[] = [];
    let sinceMs: number = 0;
    let untilMs: number | undefined = undefined;
    let after: string = '';
    let limit: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          subject = readNested(r, SubjectFilter);
          break;
        case 18:
          kinds.push(r.string());
          break;
        case 24:
          sinceMs = int64Read(r);
          break;
        case 32:
          untilMs = int64Read(r);
          break;
        case 42:
          after = r.string();
          break;
        case 48:
          limit = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subject, kinds, sinceMs, untilMs, after, limit };
  },
});

export interface DescribeEventsResponse {
  /** The newest first. */
  readonly events: readonly ClusterEvent[];
  /** Empty if there are no older events. */
  readonly next: string;
  /** Earlier events of the selected kinds were dropped or never recorded. */
  readonly completeSinceMs: number;
  /** Their latest events may be missing. */
  readonly unanswered: readonly SilentNode[];
}
export const DescribeEventsResponse: MessageCodec<DescribeEventsResponse> = messageCodec<DescribeEventsResponse>({
  empty: () => ({ events: [], next: '', completeSinceMs: 0, unanswered: [] }),
  write(w, m) {
    for (const item of m.events) writeNested(w, 10, ClusterEvent, item);
    if (m.next !== '') w.uint32(18).string(m.next);
    if (m.completeSinceMs !== 0) int64Write(w.uint32(24), m.completeSinceMs);
    for (const item of m.unanswered) writeNested(w, 34, SilentNode, item);
  },
  read(r, end) {
    const events: ClusterEvent[] = [];
    let next: string = '';
    let completeSinceMs: number = 0;
    const unanswered: SilentNode[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          events.push(readNested(r, ClusterEvent));
          break;
        case 18:
          next = r.string();
          break;
        case 24:
          completeSinceMs = int64Read(r);
          break;
        case 34:
          unanswered.push(readNested(r, SilentNode));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { events, next, completeSinceMs, unanswered };
  },
});

export interface ClusterEvent {
  readonly id: string;
  /** docs/reference/monitoring.md lists the kinds. */
  readonly kind: string;
  readonly timeMs: number;
  /** Time of the last repetition. */
  readonly lastTimeMs: number;
  readonly count: number;
  readonly summary: string;
  /** Empty if it is unknown. */
  readonly cause: string;
  readonly nodeIds: readonly number[];
  readonly groupId: string;
  /** In responses to clients only the first 100 partitions. */
  readonly topics: readonly AffectedTopic[];
  readonly partitionCount: number;
}
export const ClusterEvent: MessageCodec<ClusterEvent> = messageCodec<ClusterEvent>({
  empty: () => ({ id: '', kind: '', timeMs: 0, lastTimeMs: 0, count: 0, summary: '', cause: '', nodeIds: [], groupId: '', topics: [], partitionCount: 0 }),
  write(w, m) {
    if (m.id !== '') w.uint32(10).string(m.id);
    if (m.kind !== '') w.uint32(18).string(m.kind);
    if (m.timeMs !== 0) int64Write(w.uint32(24), m.timeMs);
    if (m.lastTimeMs !== 0) int64Write(w.uint32(32), m.lastTimeMs);
    if (m.count !== 0) w.uint32(40).uint32(m.count);
    if (m.summary !== '') w.uint32(50).string(m.summary);
    if (m.cause !== '') w.uint32(58).string(m.cause);
    if (m.nodeIds.length > 0) {
      w.uint32(66).fork();
      for (const item of m.nodeIds) w.int32(item);
      w.ldelim();
    }
    if (m.groupId !== '') w.uint32(74).string(m.groupId);
    for (const item of m.topics) writeNested(w, 82, AffectedTopic, item);
    if (m.partitionCount !== 0) w.uint32(88).uint32(m.partitionCount);
  },
  read(r, end) {
    let id: string = '';
    let kind: string = '';
    let timeMs: number = 0;
    let lastTimeMs: number = 0;
    let count: number = 0;
    let summary: string = '';
    let cause: string = '';
    const nodeIds: number[] = [];
    let groupId: string = '';
    const topics: AffectedTopic[] = [];
    let partitionCount: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          id = r.string();
          break;
        case 18:
          kind = r.string();
          break;
        case 24:
          timeMs = int64Read(r);
          break;
        case 32:
          lastTimeMs = int64Read(r);
          break;
        case 40:
          count = r.uint32();
          break;
        case 50:
          summary = r.string();
          break;
        case 58:
          cause = r.string();
          break;
        case 64:
          nodeIds.push(r.int32());
          break;
        case 66:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) nodeIds.push(r.int32());
          break;
        case 74:
          groupId = r.string();
          break;
        case 82:
          topics.push(readNested(r, AffectedTopic));
          break;
        case 88:
          partitionCount = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { id, kind, timeMs, lastTimeMs, count, summary, cause, nodeIds, groupId, topics, partitionCount };
  },
});

export interface AffectedTopic {
  readonly topic: string;
  readonly partitions: readonly number[];
}
export const AffectedTopic: MessageCodec<AffectedTopic> = messageCodec<AffectedTopic>({
  empty: () => ({ topic: '', partitions: [] }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partitions.length > 0) {
      w.uint32(18).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let topic: string = '';
    const partitions: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partitions.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partitions };
  },
});

export interface SilentNode {
  /** -1 for the active controller, if none is known. */
  readonly nodeId: number;
  readonly isController: boolean;
  readonly reason: string;
}
export const SilentNode: MessageCodec<SilentNode> = messageCodec<SilentNode>({
  empty: () => ({ nodeId: 0, isController: false, reason: '' }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.isController !== false) w.uint32(16).bool(m.isController);
    if (m.reason !== '') w.uint32(26).string(m.reason);
  },
  read(r, end) {
    let nodeId: number = 0;
    let isController: boolean = false;
    let reason: string = '';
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
          reason = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, isController, reason };
  },
});

export interface DescribeProblemsRequest {
  readonly subject: SubjectFilter | undefined;
  /** Selects the problems that have it as their subject or among the affected. */
  readonly about: ProblemSubject | undefined;
}
export const DescribeProblemsRequest: MessageCodec<DescribeProblemsRequest> = messageCodec<DescribeProblemsRequest>({
  empty: () => ({ subject: undefined, about: undefined }),
  write(w, m) {
    if (m.subject !== undefined) writeNested(w, 10, SubjectFilter, m.subject);
    if (m.about !== undefined) writeNested(w, 18, ProblemSubject, m.about);
  },
  read(r, end) {
    let subject: SubjectFilter | undefined = undefined;
    let about: ProblemSubject | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          subject = readNested(r, SubjectFilter);
          break;
        case 18:
          about = readNested(r, ProblemSubject);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subject, about };
  },
});

export interface DescribeProblemsResponse {
  /** The most severe first. */
  readonly problems: readonly ClusterProblem[];
  readonly unchecked: readonly UncheckedPart[];
  /** One entry for each kind of reader. */
  readonly checked: readonly CheckedCount[];
  /** What looks like a problem and is probably none. The first 100. */
  readonly notes: readonly ClusterProblem[];
}
export const DescribeProblemsResponse: MessageCodec<DescribeProblemsResponse> = messageCodec<DescribeProblemsResponse>({
  empty: () => ({ problems: [], unchecked: [], checked: [], notes: [] }),
  write(w, m) {
    for (const item of m.problems) writeNested(w, 10, ClusterProblem, item);
    for (const item of m.unchecked) writeNested(w, 18, UncheckedPart, item);
    for (const item of m.checked) writeNested(w, 26, CheckedCount, item);
    for (const item of m.notes) writeNested(w, 34, ClusterProblem, item);
  },
  read(r, end) {
    const problems: ClusterProblem[] = [];
    const unchecked: UncheckedPart[] = [];
    const checked: CheckedCount[] = [];
    const notes: ClusterProblem[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          problems.push(readNested(r, ClusterProblem));
          break;
        case 18:
          unchecked.push(readNested(r, UncheckedPart));
          break;
        case 26:
          checked.push(readNested(r, CheckedCount));
          break;
        case 34:
          notes.push(readNested(r, ClusterProblem));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { problems, unchecked, checked, notes };
  },
});

export interface UncheckedPart {
  readonly part: string;
  readonly reason: string;
}
export const UncheckedPart: MessageCodec<UncheckedPart> = messageCodec<UncheckedPart>({
  empty: () => ({ part: '', reason: '' }),
  write(w, m) {
    if (m.part !== '') w.uint32(10).string(m.part);
    if (m.reason !== '') w.uint32(18).string(m.reason);
  },
  read(r, end) {
    let part: string = '';
    let reason: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          part = r.string();
          break;
        case 18:
          reason = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { part, reason };
  },
});

export interface CheckedCount {
  /** A kind of subject. */
  readonly kind: string;
  readonly count: number;
}
export const CheckedCount: MessageCodec<CheckedCount> = messageCodec<CheckedCount>({
  empty: () => ({ kind: '', count: 0 }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.count !== 0) w.uint32(16).uint32(m.count);
  },
  read(r, end) {
    let kind: string = '';
    let count: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 16:
          count = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, count };
  },
});

export interface ProblemSubject {
  /** "group", "queue", "transaction", "connector", "application", "mirror", "topic" or "broker". */
  readonly kind: string;
  readonly name: string;
}
export const ProblemSubject: MessageCodec<ProblemSubject> = messageCodec<ProblemSubject>({
  empty: () => ({ kind: '', name: '' }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.name !== '') w.uint32(18).string(m.name);
  },
  read(r, end) {
    let kind: string = '';
    let name: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 18:
          name = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, name };
  },
});

export interface ProblemRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}
export const ProblemRecord: MessageCodec<ProblemRecord> = messageCodec<ProblemRecord>({
  empty: () => ({ topic: '', partition: 0, offset: 0 }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let offset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          offset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, offset };
  },
});

export interface ClusterProblem {
  /** docs/reference/monitoring.md lists the kinds. */
  readonly kind: string;
  readonly summary: string;
  /** Empty if it is unknown. */
  readonly cause: string;
  readonly sinceMs: number | undefined;
  /** Otherwise the problem may have begun earlier. */
  readonly isSinceExact: boolean;
  readonly nodeIds: readonly number[];
  /** The first 100 partitions. */
  readonly topics: readonly AffectedTopic[];
  readonly partitionCount: number;
  /** Data still flows. */
  readonly isWarning: boolean;
  readonly nextStep: string;
  /** Absent if it is about the controllers, or about several topics. */
  readonly subject: ProblemSubject | undefined;
  /** What suffers from it and has no problem of its own for that, such as the group of a failed sink. The first 100. */
  readonly affected: readonly ProblemSubject[];
  /** The record at which the flow stops; absent unless that is known. */
  readonly record: ProblemRecord | undefined;
}
export const ClusterProblem: MessageCodec<ClusterProblem> = messageCodec<ClusterProblem>({
  empty: () => ({ kind: '', summary: '', cause: '', sinceMs: undefined, isSinceExact: false, nodeIds: [], topics: [], partitionCount: 0, isWarning: false, nextStep: '', subject: undefined, affected: [], record: undefined }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.summary !== '') w.uint32(18).string(m.summary);
    if (m.cause !== '') w.uint32(26).string(m.cause);
    if (m.sinceMs !== undefined) int64Write(w.uint32(32), m.sinceMs);
    if (m.isSinceExact !== false) w.uint32(40).bool(m.isSinceExact);
    if (m.nodeIds.length > 0) {
      w.uint32(50).fork();
      for (const item of m.nodeIds) w.int32(item);
      w.ldelim();
    }
    for (const item of m.topics) writeNested(w, 58, AffectedTopic, item);
    if (m.partitionCount !== 0) w.uint32(64).uint32(m.partitionCount);
    if (m.isWarning !== false) w.uint32(72).bool(m.isWarning);
    if (m.nextStep !== '') w.uint32(82).string(m.nextStep);
    if (m.subject !== undefined) writeNested(w, 90, ProblemSubject, m.subject);
    for (const item of m.affected) writeNested(w, 98, ProblemSubject, item);
    if (m.record !== undefined) writeNested(w, 106, ProblemRecord, m.record);
  },
  read(r, end) {
    let kind: string = '';
    let summary: string = '';
    let cause: string = '';
    let sinceMs: number | undefined = undefined;
    let isSinceExact: boolean = false;
    const nodeIds: number[] = [];
    const topics: AffectedTopic[] = [];
    let partitionCount: number = 0;
    let isWarning: boolean = false;
    let nextStep: string = '';
    let subject: ProblemSubject | undefined = undefined;
    const affected: ProblemSubject[] = [];
    let record: ProblemRecord | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 18:
          summary = r.string();
          break;
        case 26:
          cause = r.string();
          break;
        case 32:
          sinceMs = int64Read(r);
          break;
        case 40:
          isSinceExact = r.bool();
          break;
        case 48:
          nodeIds.push(r.int32());
          break;
        case 50:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) nodeIds.push(r.int32());
          break;
        case 58:
          topics.push(readNested(r, AffectedTopic));
          break;
        case 64:
          partitionCount = r.uint32();
          break;
        case 72:
          isWarning = r.bool();
          break;
        case 82:
          nextStep = r.string();
          break;
        case 90:
          subject = readNested(r, ProblemSubject);
          break;
        case 98:
          affected.push(readNested(r, ProblemSubject));
          break;
        case 106:
          record = readNested(r, ProblemRecord);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, summary, cause, sinceMs, isSinceExact, nodeIds, topics, partitionCount, isWarning, nextStep, subject, affected, record };
  },
});

export interface DescribeTrafficRequest {
}
export const DescribeTrafficRequest: MessageCodec<DescribeTrafficRequest> = messageCodec<DescribeTrafficRequest>({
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

/** Counts since `started_ms`. */
export interface DescribeTrafficResponse {
  readonly startedMs: number;
  readonly timeMs: number;
  readonly replicationBytesIn: number;
  readonly replicationBytesOut: number;
  readonly topics: readonly TopicTraffic[];
}
export const DescribeTrafficResponse: MessageCodec<DescribeTrafficResponse> = messageCodec<DescribeTrafficResponse>({
  empty: () => ({ startedMs: 0, timeMs: 0, replicationBytesIn: 0, replicationBytesOut: 0, topics: [] }),
  write(w, m) {
    if (m.startedMs !== 0) int64Write(w.uint32(8), m.startedMs);
    if (m.timeMs !== 0) int64Write(w.uint32(16), m.timeMs);
    if (m.replicationBytesIn !== 0) int64Write(w.uint32(24), m.replicationBytesIn);
    if (m.replicationBytesOut !== 0) int64Write(w.uint32(32), m.replicationBytesOut);
    for (const item of m.topics) writeNested(w, 42, TopicTraffic, item);
  },
  read(r, end) {
    let startedMs: number = 0;
    let timeMs: number = 0;
    let replicationBytesIn: number = 0;
    let replicationBytesOut: number = 0;
    const topics: TopicTraffic[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          startedMs = int64Read(r);
          break;
        case 16:
          timeMs = int64Read(r);
          break;
        case 24:
          replicationBytesIn = int64Read(r);
          break;
        case 32:
          replicationBytesOut = int64Read(r);
          break;
        case 42:
          topics.push(readNested(r, TopicTraffic));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { startedMs, timeMs, replicationBytesIn, replicationBytesOut, topics };
  },
});

export interface TopicTraffic {
  readonly topic: string;
  readonly bytesIn: number;
  readonly bytesOut: number;
  readonly recordsIn: number;
  /** Offsets that the batches to consumers span. */
  readonly recordsOut: number;
}
export const TopicTraffic: MessageCodec<TopicTraffic> = messageCodec<TopicTraffic>({
  empty: () => ({ topic: '', bytesIn: 0, bytesOut: 0, recordsIn: 0, recordsOut: 0 }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.bytesIn !== 0) int64Write(w.uint32(16), m.bytesIn);
    if (m.bytesOut !== 0) int64Write(w.uint32(24), m.bytesOut);
    if (m.recordsIn !== 0) int64Write(w.uint32(32), m.recordsIn);
    if (m.recordsOut !== 0) int64Write(w.uint32(40), m.recordsOut);
  },
  read(r, end) {
    let topic: string = '';
    let bytesIn: number = 0;
    let bytesOut: number = 0;
    let recordsIn: number = 0;
    let recordsOut: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          bytesIn = int64Read(r);
          break;
        case 24:
          bytesOut = int64Read(r);
          break;
        case 32:
          recordsIn = int64Read(r);
          break;
        case 40:
          recordsOut = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, bytesIn, bytesOut, recordsIn, recordsOut };
  },
});

export interface CountRecordsRequest {
  /** At most 10000. */
  readonly partitions: readonly CountedPartition[];
}
export const CountRecordsRequest: MessageCodec<CountRecordsRequest> = messageCodec<CountRecordsRequest>({
  empty: () => ({ partitions: [] }),
  write(w, m) {
    for (const item of m.partitions) writeNested(w, 10, CountedPartition, item);
  },
  read(r, end) {
    const partitions: CountedPartition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          partitions.push(readNested(r, CountedPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitions };
  },
});

export interface CountedPartition {
  readonly topicId: string;
  readonly partition: number;
}
export const CountedPartition: MessageCodec<CountedPartition> = messageCodec<CountedPartition>({
  empty: () => ({ topicId: '', partition: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition };
  },
});

export interface CountRecordsResponse {
  /** In the order of the request. */
  readonly counts: readonly RecordCount[];
}
export const CountRecordsResponse: MessageCodec<CountRecordsResponse> = messageCodec<CountRecordsResponse>({
  empty: () => ({ counts: [] }),
  write(w, m) {
    for (const item of m.counts) writeNested(w, 10, RecordCount, item);
  },
  read(r, end) {
    const counts: RecordCount[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          counts.push(readNested(r, RecordCount));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { counts };
  },
});

export interface RecordCount {
  readonly errorCode: number;
  /** Records in the leader's log, without markers of transactions. */
  readonly records: number;
  /** False: an upper bound. The leader has not read all of the log yet, or some of its records were aborted. */
  readonly isExact: boolean;
}
export const RecordCount: MessageCodec<RecordCount> = messageCodec<RecordCount>({
  empty: () => ({ errorCode: 0, records: 0, isExact: false }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.records !== 0) int64Write(w.uint32(16), m.records);
    if (m.isExact !== false) w.uint32(24).bool(m.isExact);
  },
  read(r, end) {
    let errorCode: number = 0;
    let records: number = 0;
    let isExact: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 16:
          records = int64Read(r);
          break;
        case 24:
          isExact = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, records, isExact };
  },
});

export interface CountBacklogsRequest {
  /** At most 1000. */
  readonly positions: readonly RecordPosition[];
}
export const CountBacklogsRequest: MessageCodec<CountBacklogsRequest> = messageCodec<CountBacklogsRequest>({
  empty: () => ({ positions: [] }),
  write(w, m) {
    for (const item of m.positions) writeNested(w, 10, RecordPosition, item);
  },
  read(r, end) {
    const positions: RecordPosition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          positions.push(readNested(r, RecordPosition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { positions };
  },
});

export interface CountBacklogsResponse {
  /** In the order of the positions. A leader that runs out of time answers only for the first ones, at least for one. */
  readonly backlogs: readonly Backlog[];
}
export const CountBacklogsResponse: MessageCodec<CountBacklogsResponse> = messageCodec<CountBacklogsResponse>({
  empty: () => ({ backlogs: [] }),
  write(w, m) {
    for (const item of m.backlogs) writeNested(w, 10, Backlog, item);
  },
  read(r, end) {
    const backlogs: Backlog[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          backlogs.push(readNested(r, Backlog));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { backlogs };
  },
});

/** What follows a position. All offsets are -1 if the broker does not lead the partition, or the client may not know. */
export interface Backlog {
  /** Records below `counted_end`, without markers of transactions and aborted records. */
  readonly records: number;
  /** Of the first of them; -1 if there is none. */
  readonly firstOffset: number;
  /** The count ends before an open transaction, or where it would need too long a read. */
  readonly countedEnd: number;
  /** The last stable offset and the high watermark. */
  readonly stableEnd: number;
  readonly end: number;
}
export const Backlog: MessageCodec<Backlog> = messageCodec<Backlog>({
  empty: () => ({ records: 0, firstOffset: 0, countedEnd: 0, stableEnd: 0, end: 0 }),
  write(w, m) {
    if (m.records !== 0) int64Write(w.uint32(8), m.records);
    if (m.firstOffset !== 0) int64Write(w.uint32(16), m.firstOffset);
    if (m.countedEnd !== 0) int64Write(w.uint32(24), m.countedEnd);
    if (m.stableEnd !== 0) int64Write(w.uint32(32), m.stableEnd);
    if (m.end !== 0) int64Write(w.uint32(40), m.end);
  },
  read(r, messageEnd) {
    let records: number = 0;
    let firstOffset: number = 0;
    let countedEnd: number = 0;
    let stableEnd: number = 0;
    let end: number = 0;
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          records = int64Read(r);
          break;
        case 16:
          firstOffset = int64Read(r);
          break;
        case 24:
          countedEnd = int64Read(r);
          break;
        case 32:
          stableEnd = int64Read(r);
          break;
        case 40:
          end = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { records, firstOffset, countedEnd, stableEnd, end };
  },
});

export interface ListRecordTimesRequest {
  /** At most 1000. */
  readonly positions: readonly RecordPosition[];
}
export const ListRecordTimesRequest: MessageCodec<ListRecordTimesRequest> = messageCodec<ListRecordTimesRequest>({
  empty: () => ({ positions: [] }),
  write(w, m) {
    for (const item of m.positions) writeNested(w, 10, RecordPosition, item);
  },
  read(r, end) {
    const positions: RecordPosition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          positions.push(readNested(r, RecordPosition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { positions };
  },
});

export interface RecordPosition {
  readonly topicId: string;
  readonly partition: number;
  readonly offset: number;
}
export const RecordPosition: MessageCodec<RecordPosition> = messageCodec<RecordPosition>({
  empty: () => ({ topicId: '', partition: 0, offset: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let offset: number = 0;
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
          offset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, offset };
  },
});

export interface ListRecordTimesResponse {
  /**
   * For each position, the timestamp of the next record that a consumer would get. -1: it is unknown. -2: there is no
   * such record. A leader that runs out of time answers only for the first positions, at least for one.
   */
  readonly timestamps: readonly number[];
}
export const ListRecordTimesResponse: MessageCodec<ListRecordTimesResponse> = messageCodec<ListRecordTimesResponse>({
  empty: () => ({ timestamps: [] }),
  write(w, m) {
    if (m.timestamps.length > 0) {
      w.uint32(10).fork();
      for (const item of m.timestamps) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    const timestamps: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          timestamps.push(int64Read(r));
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) timestamps.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { timestamps };
  },
});

export interface DescribeSeriesRequest {
  readonly scope: string;
  /** Empty for all that the caller may describe. At most 10000. */
  readonly names: readonly string[];
  /** Empty for all. */
  readonly measures: readonly string[];
  /** Only the steps that ended at this Unix time or later. */
  readonly sinceMs: number;
  /** Only so many of the newest steps; 0 for all. */
  readonly steps: number;
  /** Joins the topics of each name. */
  readonly total: boolean;
}
export const DescribeSeriesRequest: MessageCodec<DescribeSeriesRequest> = messageCodec<DescribeSeriesRequest>({
  empty: () => ({ scope: '', names: [], measures: [], sinceMs: 0, steps: 0, total: false }),
  write(w, m) {
    if (m.scope !== '') w.uint32(10).string(m.scope);
    for (const item of m.names) w.uint32(18).string(item);
    for (const item of m.measures) w.uint32(26).string(item);
    if (m.sinceMs !== 0) int64Write(w.uint32(32), m.sinceMs);
    if (m.steps !== 0) w.uint32(40).uint32(m.steps);
    if (m.total !== false) w.uint32(48).bool(m.total);
  },
  read(r, end) {
    let scope: string = '';
    const names: string[] = [];
    const measures: string[] = [];
    let sinceMs: number = 0;
    let steps: number = 0;
    let total: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          scope = r.string();
          break;
        case 18:
          names.push(r.string());
          break;
        case 26:
          measures.push(r.string());
          break;
        case 32:
          sinceMs = int64Read(r);
          break;
        case 40:
          steps = r.uint32();
          break;
        case 48:
          total = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { scope, names, measures, sinceMs, steps, total };
  },
});

export interface DescribeSeriesResponse {
  readonly stepMs: number;
  readonly steps: number;
  /** Unix time at which the newest step ended. */
  readonly endMs: number;
  readonly measures: readonly string[];
  readonly names: readonly SeriesName[];
  /**
   * Little-endian floats of 32 bits: for each name, for each measure, the steps from the oldest. NaN is unknown. A
   * negative number is the known part of a value.
   */
  readonly cells: Uint8Array;
  /** Brokers whose part the newest step lacks. */
  readonly missing: readonly MissingBroker[];
  /** The newest step left out names, because the scope has too many. */
  readonly hasDropped: boolean;
}
export const DescribeSeriesResponse: MessageCodec<DescribeSeriesResponse> = messageCodec<DescribeSeriesResponse>({
  empty: () => ({ stepMs: 0, steps: 0, endMs: 0, measures: [], names: [], cells: NO_BYTES, missing: [], hasDropped: false }),
  write(w, m) {
    if (m.stepMs !== 0) w.uint32(8).uint32(m.stepMs);
    if (m.steps !== 0) w.uint32(16).uint32(m.steps);
    if (m.endMs !== 0) int64Write(w.uint32(24), m.endMs);
    for (const item of m.measures) w.uint32(34).string(item);
    for (const item of m.names) writeNested(w, 42, SeriesName, item);
    if (m.cells.length > 0) w.uint32(50).bytes(m.cells);
    for (const item of m.missing) writeNested(w, 58, MissingBroker, item);
    if (m.hasDropped !== false) w.uint32(64).bool(m.hasDropped);
  },
  read(r, end) {
    let stepMs: number = 0;
    let steps: number = 0;
    let endMs: number = 0;
    const measures: string[] = [];
    const names: SeriesName[] = [];
    let cells: Uint8Array = NO_BYTES;
    const missing: MissingBroker[] = [];
    let hasDropped: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          stepMs = r.uint32();
          break;
        case 16:
          steps = r.uint32();
          break;
        case 24:
          endMs = int64Read(r);
          break;
        case 34:
          measures.push(r.string());
          break;
        case 42:
          names.push(readNested(r, SeriesName));
          break;
        case 50:
          cells = r.ownBytes();
          break;
        case 58:
          missing.push(readNested(r, MissingBroker));
          break;
        case 64:
          hasDropped = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { stepMs, steps, endMs, measures, names, cells, missing, hasDropped };
  },
});

export interface SeriesName {
  readonly name: string;
  /** The topic of a producer, group or queue, or the path of a disk. */
  readonly topic: string;
}
export const SeriesName: MessageCodec<SeriesName> = messageCodec<SeriesName>({
  empty: () => ({ name: '', topic: '' }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topic !== '') w.uint32(18).string(m.topic);
  },
  read(r, end) {
    let name: string = '';
    let topic: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          topic = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topic };
  },
});

export interface MissingBroker {
  readonly nodeId: number;
  readonly reason: string;
}
export const MissingBroker: MessageCodec<MissingBroker> = messageCodec<MissingBroker>({
  empty: () => ({ nodeId: 0, reason: '' }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.reason !== '') w.uint32(18).string(m.reason);
  },
  read(r, end) {
    let nodeId: number = 0;
    let reason: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 18:
          reason = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, reason };
  },
});

/** Replaces all that the instance has reported before. At most 1 MiB as JSON. */
export interface SendReportsRequest {
  /** "connector", "application" or "mirror". */
  readonly kind: string;
  /**
   * What the instances that share the work have in common: the group of the workers, the application id, or the name of
   * the mirror.
   */
  readonly owner: string;
  /** Differs for each start of a sender. */
  readonly instance: string;
  /** Rises with each request of the instance. */
  readonly sequence: number;
  /** The instance ends. Its reports, if any, say why. */
  readonly isLast: boolean;
  readonly clientId: string;
  readonly reports: readonly WorkReport[];
}
export const SendReportsRequest: MessageCodec<SendReportsRequest> = messageCodec<SendReportsRequest>({
  empty: () => ({ kind: '', owner: '', instance: '', sequence: 0, isLast: false, clientId: '', reports: [] }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.owner !== '') w.uint32(18).string(m.owner);
    if (m.instance !== '') w.uint32(26).string(m.instance);
    if (m.sequence !== 0) w.uint32(32).uint32(m.sequence);
    if (m.isLast !== false) w.uint32(40).bool(m.isLast);
    if (m.clientId !== '') w.uint32(50).string(m.clientId);
    for (const item of m.reports) writeNested(w, 58, WorkReport, item);
  },
  read(r, end) {
    let kind: string = '';
    let owner: string = '';
    let instance: string = '';
    let sequence: number = 0;
    let isLast: boolean = false;
    let clientId: string = '';
    const reports: WorkReport[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 18:
          owner = r.string();
          break;
        case 26:
          instance = r.string();
          break;
        case 32:
          sequence = r.uint32();
          break;
        case 40:
          isLast = r.bool();
          break;
        case 50:
          clientId = r.string();
          break;
        case 58:
          reports.push(readNested(r, WorkReport));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, owner, instance, sequence, isLast, clientId, reports };
  },
});

export interface SendReportsResponse {
}
export const SendReportsResponse: MessageCodec<SendReportsResponse> = messageCodec<SendReportsResponse>({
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

/** The work on one connector, application or mirror. */
export interface WorkReport {
  readonly name: string;
  /** The consumer group with which it reads; empty for none. */
  readonly groupId: string;
  /** Topics. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  readonly deadLetterTopics: readonly string[];
  /** Topics that an application keeps for itself. They are not in the other lists. */
  readonly internalTopics: readonly string[];
  readonly tasks: readonly ReportedTask[];
  /** Counts since the start of the instance or its tasks. */
  readonly recordsIn: number;
  readonly recordsOut: number;
  readonly lateRecords: number;
  readonly deadLetters: number;
  /** Only of a mirror. The others have the lag of their group. */
  readonly lag: number | undefined;
  readonly lagSeconds: number | undefined;
  /** The topology of an application. */
  readonly steps: readonly ReportedStep[];
  /** A sink holds records back on purpose, such as for its next file. Its group commits them later. */
  readonly isCollecting: boolean;
}
export const WorkReport: MessageCodec<WorkReport> = messageCodec<WorkReport>({
  empty: () => ({ name: '', groupId: '', reads: [], writes: [], deadLetterTopics: [], internalTopics: [], tasks: [], recordsIn: 0, recordsOut: 0, lateRecords: 0, deadLetters: 0, lag: undefined, lagSeconds: undefined, steps: [], isCollecting: false }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.groupId !== '') w.uint32(18).string(m.groupId);
    for (const item of m.reads) w.uint32(26).string(item);
    for (const item of m.writes) w.uint32(34).string(item);
    for (const item of m.deadLetterTopics) w.uint32(42).string(item);
    for (const item of m.internalTopics) w.uint32(50).string(item);
    for (const item of m.tasks) writeNested(w, 58, ReportedTask, item);
    if (m.recordsIn !== 0) int64Write(w.uint32(64), m.recordsIn);
    if (m.recordsOut !== 0) int64Write(w.uint32(72), m.recordsOut);
    if (m.lateRecords !== 0) int64Write(w.uint32(80), m.lateRecords);
    if (m.deadLetters !== 0) int64Write(w.uint32(88), m.deadLetters);
    if (m.lag !== undefined) int64Write(w.uint32(96), m.lag);
    if (m.lagSeconds !== undefined) int64Write(w.uint32(104), m.lagSeconds);
    for (const item of m.steps) writeNested(w, 114, ReportedStep, item);
    if (m.isCollecting !== false) w.uint32(120).bool(m.isCollecting);
  },
  read(r, end) {
    let name: string = '';
    let groupId: string = '';
    const reads: string[] = [];
    const writes: string[] = [];
    const deadLetterTopics: string[] = [];
    const internalTopics: string[] = [];
    const tasks: ReportedTask[] = [];
    let recordsIn: number = 0;
    let recordsOut: number = 0;
    let lateRecords: number = 0;
    let deadLetters: number = 0;
    let lag: number | undefined = undefined;
    let lagSeconds: number | undefined = undefined;
    const steps: ReportedStep[] = [];
    let isCollecting: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          groupId = r.string();
          break;
        case 26:
          reads.push(r.string());
          break;
        case 34:
          writes.push(r.string());
          break;
        case 42:
          deadLetterTopics.push(r.string());
          break;
        case 50:
          internalTopics.push(r.string());
          break;
        case 58:
          tasks.push(readNested(r, ReportedTask));
          break;
        case 64:
          recordsIn = int64Read(r);
          break;
        case 72:
          recordsOut = int64Read(r);
          break;
        case 80:
          lateRecords = int64Read(r);
          break;
        case 88:
          deadLetters = int64Read(r);
          break;
        case 96:
          lag = int64Read(r);
          break;
        case 104:
          lagSeconds = int64Read(r);
          break;
        case 114:
          steps.push(readNested(r, ReportedStep));
          break;
        case 120:
          isCollecting = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, groupId, reads, writes, deadLetterTopics, internalTopics, tasks, recordsIn, recordsOut, lateRecords, deadLetters, lag, lagSeconds, steps, isCollecting };
  },
});

export interface ReportedTask {
  readonly id: string;
  /** "running", "waiting", "failed" or "paused". */
  readonly state: string;
  readonly sinceMs: number;
  /** Has no secrets of the configuration. That of a connector may quote a record. */
  readonly reason: string;
}
export const ReportedTask: MessageCodec<ReportedTask> = messageCodec<ReportedTask>({
  empty: () => ({ id: '', state: '', sinceMs: 0, reason: '' }),
  write(w, m) {
    if (m.id !== '') w.uint32(10).string(m.id);
    if (m.state !== '') w.uint32(18).string(m.state);
    if (m.sinceMs !== 0) int64Write(w.uint32(24), m.sinceMs);
    if (m.reason !== '') w.uint32(34).string(m.reason);
  },
  read(r, end) {
    let id: string = '';
    let state: string = '';
    let sinceMs: number = 0;
    let reason: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          id = r.string();
          break;
        case 18:
          state = r.string();
          break;
        case 24:
          sinceMs = int64Read(r);
          break;
        case 34:
          reason = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { id, state, sinceMs, reason };
  },
});

export interface ReportedStep {
  /** The method that has added it, such as "filter". */
  readonly kind: string;
  /** Indexes of the steps before it. */
  readonly inputs: readonly number[];
  /** The topics that it reads and writes; empty for none. */
  readonly source: string;
  readonly sink: string;
  readonly stores: readonly string[];
}
export const ReportedStep: MessageCodec<ReportedStep> = messageCodec<ReportedStep>({
  empty: () => ({ kind: '', inputs: [], source: '', sink: '', stores: [] }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.inputs.length > 0) {
      w.uint32(18).fork();
      for (const item of m.inputs) w.uint32(item);
      w.ldelim();
    }
    if (m.source !== '') w.uint32(26).string(m.source);
    if (m.sink !== '') w.uint32(34).string(m.sink);
    for (const item of m.stores) w.uint32(42).string(item);
  },
  read(r, end) {
    let kind: string = '';
    const inputs: number[] = [];
    let source: string = '';
    let sink: string = '';
    const stores: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 16:
          inputs.push(r.uint32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) inputs.push(r.uint32());
          break;
        case 26:
          source = r.string();
          break;
        case 34:
          sink = r.string();
          break;
        case 42:
          stores.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, inputs, source, sink, stores };
  },
});

export interface DescribeReportsRequest {
}
export const DescribeReportsRequest: MessageCodec<DescribeReportsRequest> = messageCodec<DescribeReportsRequest>({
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

export interface DescribeReportsResponse {
  readonly reports: readonly MergedReport[];
  /** Why reports may be missing; empty if none is. */
  readonly gap: string;
}
export const DescribeReportsResponse: MessageCodec<DescribeReportsResponse> = messageCodec<DescribeReportsResponse>({
  empty: () => ({ reports: [], gap: '' }),
  write(w, m) {
    for (const item of m.reports) writeNested(w, 10, MergedReport, item);
    if (m.gap !== '') w.uint32(18).string(m.gap);
  },
  read(r, end) {
    const reports: MergedReport[] = [];
    let gap: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          reports.push(readNested(r, MergedReport));
          break;
        case 18:
          gap = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { reports, gap };
  },
});

/** The reports of all instances about one connector, application or mirror. */
export interface MergedReport {
  readonly kind: string;
  readonly owner: string;
  readonly work: WorkReport | undefined;
  readonly clientIds: readonly string[];
  /** Time of the latest report. */
  readonly heardMs: number;
  /** All instances have stopped reporting, and none has said that it ends. `work` is what they said last. */
  readonly isSilent: boolean;
}
export const MergedReport: MessageCodec<MergedReport> = messageCodec<MergedReport>({
  empty: () => ({ kind: '', owner: '', work: undefined, clientIds: [], heardMs: 0, isSilent: false }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.owner !== '') w.uint32(18).string(m.owner);
    if (m.work !== undefined) writeNested(w, 26, WorkReport, m.work);
    for (const item of m.clientIds) w.uint32(34).string(item);
    if (m.heardMs !== 0) int64Write(w.uint32(40), m.heardMs);
    if (m.isSilent !== false) w.uint32(48).bool(m.isSilent);
  },
  read(r, end) {
    let kind: string = '';
    let owner: string = '';
    let work: WorkReport | undefined = undefined;
    const clientIds: string[] = [];
    let heardMs: number = 0;
    let isSilent: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 18:
          owner = r.string();
          break;
        case 26:
          work = readNested(r, WorkReport);
          break;
        case 34:
          clientIds.push(r.string());
          break;
        case 40:
          heardMs = int64Read(r);
          break;
        case 48:
          isSilent = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, owner, work, clientIds, heardMs, isSilent };
  },
});

export interface DescribeStorageRequest {
  /** Empty: all. Topics that are not tiered are left out. */
  readonly topics: readonly string[];
}
export const DescribeStorageRequest: MessageCodec<DescribeStorageRequest> = messageCodec<DescribeStorageRequest>({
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

export interface DescribeStorageResponse {
  /** The broker's bucket and prefix; empty if it has none. */
  readonly location: string;
  /** The id of the cluster's folder in the bucket. Empty until a topic is tiered. */
  readonly storeId: string;
  /** The offset of the metadata from which the broker has the cluster folder and the topics. */
  readonly metadataOffset: number;
  readonly topics: readonly StoredTopic[];
  /** The partitions that the broker leads, once it knows what the bucket has of them. */
  readonly partitions: readonly StoredPartition[];
  /** The other partitions that it leads. Their fields about the bucket, and their start offsets, are 0. */
  readonly diskOnlyPartitions: readonly StoredPartition[];
}
export const DescribeStorageResponse: MessageCodec<DescribeStorageResponse> = messageCodec<DescribeStorageResponse>({
  listsPartitions: true,
  empty: () => ({ location: '', storeId: '', metadataOffset: 0, topics: [], partitions: [], diskOnlyPartitions: [] }),
  write(w, m) {
    if (m.location !== '') w.uint32(10).string(m.location);
    if (m.storeId !== '') w.uint32(18).string(m.storeId);
    if (m.metadataOffset !== 0) int64Write(w.uint32(24), m.metadataOffset);
    for (const item of m.topics) writeNested(w, 34, StoredTopic, item);
    for (const item of m.partitions) writeNested(w, 42, StoredPartition, item);
    for (const item of m.diskOnlyPartitions) writeNested(w, 50, StoredPartition, item);
  },
  read(r, end) {
    let location: string = '';
    let storeId: string = '';
    let metadataOffset: number = 0;
    const topics: StoredTopic[] = [];
    const partitions: StoredPartition[] = [];
    const diskOnlyPartitions: StoredPartition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          location = r.string();
          break;
        case 18:
          storeId = r.string();
          break;
        case 24:
          metadataOffset = int64Read(r);
          break;
        case 34:
          topics.push(readNested(r, StoredTopic));
          break;
        case 42:
          partitions.push(readNested(r, StoredPartition));
          break;
        case 50:
          diskOnlyPartitions.push(readNested(r, StoredPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { location, storeId, metadataOffset, topics, partitions, diskOnlyPartitions };
  },
});

export interface StoredTopic {
  readonly name: string;
  /** The current one of each partition. */
  readonly leaderEpochs: readonly number[];
  /** How long the topic is kept after its deletion. */
  readonly undeleteMs: number;
}
export const StoredTopic: MessageCodec<StoredTopic> = messageCodec<StoredTopic>({
  empty: () => ({ name: '', leaderEpochs: [], undeleteMs: 0 }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.leaderEpochs.length > 0) {
      w.uint32(18).fork();
      for (const item of m.leaderEpochs) w.int32(item);
      w.ldelim();
    }
    if (m.undeleteMs !== 0) int64Write(w.uint32(24), m.undeleteMs);
  },
  read(r, end) {
    let name: string = '';
    const leaderEpochs: number[] = [];
    let undeleteMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 16:
          leaderEpochs.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) leaderEpochs.push(r.int32());
          break;
        case 24:
          undeleteMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, leaderEpochs, undeleteMs };
  },
});

export interface StoredPartition {
  readonly topic: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly startOffset: number;
  readonly localStartOffset: number;
  readonly uploadedEndOffset: number;
  /** The high watermark. */
  readonly endOffset: number;
  readonly bucketBytes: number;
  readonly localBytes: number;
  /** Number of offsets whose copy in the bucket is known to be missing or damaged. */
  readonly damagedOffsets: number;
  /** The leader, and the followers that have reported to it. */
  readonly replicas: readonly StoredReplica[];
}
export const StoredPartition: MessageCodec<StoredPartition> = messageCodec<StoredPartition>({
  empty: () => ({ topic: '', partition: 0, leaderEpoch: 0, startOffset: 0, localStartOffset: 0, uploadedEndOffset: 0, endOffset: 0, bucketBytes: 0, localBytes: 0, damagedOffsets: 0, replicas: [] }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.startOffset !== 0) int64Write(w.uint32(32), m.startOffset);
    if (m.localStartOffset !== 0) int64Write(w.uint32(40), m.localStartOffset);
    if (m.uploadedEndOffset !== 0) int64Write(w.uint32(48), m.uploadedEndOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(56), m.endOffset);
    if (m.bucketBytes !== 0) int64Write(w.uint32(64), m.bucketBytes);
    if (m.localBytes !== 0) int64Write(w.uint32(72), m.localBytes);
    if (m.damagedOffsets !== 0) int64Write(w.uint32(160), m.damagedOffsets);
    for (const item of m.replicas) writeNested(w, 82, StoredReplica, item);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let startOffset: number = 0;
    let localStartOffset: number = 0;
    let uploadedEndOffset: number = 0;
    let endOffset: number = 0;
    let bucketBytes: number = 0;
    let localBytes: number = 0;
    let damagedOffsets: number = 0;
    const replicas: StoredReplica[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          leaderEpoch = r.int32();
          break;
        case 32:
          startOffset = int64Read(r);
          break;
        case 40:
          localStartOffset = int64Read(r);
          break;
        case 48:
          uploadedEndOffset = int64Read(r);
          break;
        case 56:
          endOffset = int64Read(r);
          break;
        case 64:
          bucketBytes = int64Read(r);
          break;
        case 72:
          localBytes = int64Read(r);
          break;
        case 160:
          damagedOffsets = int64Read(r);
          break;
        case 82:
          replicas.push(readNested(r, StoredReplica));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, leaderEpoch, startOffset, localStartOffset, uploadedEndOffset, endOffset, bucketBytes, localBytes, damagedOffsets, replicas };
  },
});

export interface StoredReplica {
  readonly brokerId: number;
  readonly localStartOffset: number;
  /** It lacks older records that its disk should keep. */
  readonly isShort: boolean;
}
export const StoredReplica: MessageCodec<StoredReplica> = messageCodec<StoredReplica>({
  empty: () => ({ brokerId: 0, localStartOffset: 0, isShort: false }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.localStartOffset !== 0) int64Write(w.uint32(16), m.localStartOffset);
    if (m.isShort !== false) w.uint32(24).bool(m.isShort);
  },
  read(r, end) {
    let brokerId: number = 0;
    let localStartOffset: number = 0;
    let isShort: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          localStartOffset = int64Read(r);
          break;
        case 24:
          isShort = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, localStartOffset, isShort };
  },
});

/** Ends the transaction. The partitions belong to it since their first produce request or offset commit. */
export interface EndTransactionRequest {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** False: abort. */
  readonly committed: boolean;
}
export const EndTransactionRequest: MessageCodec<EndTransactionRequest> = messageCodec<EndTransactionRequest>({
  empty: () => ({ transactionalId: '', producerId: 0, producerEpoch: 0, committed: false }),
  write(w, m) {
    if (m.transactionalId !== '') w.uint32(10).string(m.transactionalId);
    if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(24).int32(m.producerEpoch);
    if (m.committed !== false) w.uint32(32).bool(m.committed);
  },
  read(r, end) {
    let transactionalId: string = '';
    let producerId: number = 0;
    let producerEpoch: number = 0;
    let committed: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          transactionalId = r.string();
          break;
        case 16:
          producerId = int64Read(r);
          break;
        case 24:
          producerEpoch = r.int32();
          break;
        case 32:
          committed = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactionalId, producerId, producerEpoch, committed };
  },
});

export interface EndTransactionResponse {
  readonly errorCode: number;
  readonly message: string;
  /** The id and epoch for the next transaction: the epoch is raised at every end. */
  readonly producerId: number;
  readonly producerEpoch: number;
}
export const EndTransactionResponse: MessageCodec<EndTransactionResponse> = messageCodec<EndTransactionResponse>({
  empty: () => ({ errorCode: 0, message: '', producerId: 0, producerEpoch: 0 }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.producerId !== 0) int64Write(w.uint32(24), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(32).int32(m.producerEpoch);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let producerId: number = 0;
    let producerEpoch: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 24:
          producerId = int64Read(r);
          break;
        case 32:
          producerEpoch = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, producerId, producerEpoch };
  },
});

/** Sent to the coordinator of the group. The offsets count when the transaction commits. */
export interface CommitTransactionOffsetsRequest {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly groupId: string;
  /** Empty, with generation -1, for a producer that knows no member of the group. */
  readonly memberId: string;
  readonly instanceId: string;
  readonly generation: number;
  readonly offsets: readonly OffsetToCommit[];
}
export const CommitTransactionOffsetsRequest: MessageCodec<CommitTransactionOffsetsRequest> = messageCodec<CommitTransactionOffsetsRequest>({
  empty: () => ({ transactionalId: '', producerId: 0, producerEpoch: 0, groupId: '', memberId: '', instanceId: '', generation: 0, offsets: [] }),
  write(w, m) {
    if (m.transactionalId !== '') w.uint32(10).string(m.transactionalId);
    if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(24).int32(m.producerEpoch);
    if (m.groupId !== '') w.uint32(34).string(m.groupId);
    if (m.memberId !== '') w.uint32(42).string(m.memberId);
    if (m.instanceId !== '') w.uint32(50).string(m.instanceId);
    if (m.generation !== 0) w.uint32(56).int32(m.generation);
    for (const item of m.offsets) writeNested(w, 66, OffsetToCommit, item);
  },
  read(r, end) {
    let transactionalId: string = '';
    let producerId: number = 0;
    let producerEpoch: number = 0;
    let groupId: string = '';
    let memberId: string = '';
    let instanceId: string = '';
    let generation: number = 0;
    const offsets: OffsetToCommit[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          transactionalId = r.string();
          break;
        case 16:
          producerId = int64Read(r);
          break;
        case 24:
          producerEpoch = r.int32();
          break;
        case 34:
          groupId = r.string();
          break;
        case 42:
          memberId = r.string();
          break;
        case 50:
          instanceId = r.string();
          break;
        case 56:
          generation = r.int32();
          break;
        case 66:
          offsets.push(readNested(r, OffsetToCommit));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactionalId, producerId, producerEpoch, groupId, memberId, instanceId, generation, offsets };
  },
});

export interface CommitTransactionOffsetsResponse {
  readonly errorCode: number;
  /** In the order of the offsets. */
  readonly offsetErrorCodes: readonly number[];
}
export const CommitTransactionOffsetsResponse: MessageCodec<CommitTransactionOffsetsResponse> = messageCodec<CommitTransactionOffsetsResponse>({
  empty: () => ({ errorCode: 0, offsetErrorCodes: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.offsetErrorCodes.length > 0) {
      w.uint32(18).fork();
      for (const item of m.offsetErrorCodes) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let errorCode: number = 0;
    const offsetErrorCodes: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 16:
          offsetErrorCodes.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) offsetErrorCodes.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, offsetErrorCodes };
  },
});

export interface ListTransactionsRequest {
  /** Names of states as Kafka writes them, such as "Ongoing"; empty for all. */
  readonly states: readonly string[];
  readonly producerIds: readonly number[];
  /** Only transactions that have been open for longer; 0 for all. */
  readonly runningLongerThanMs: number;
  /** Regular expression of RE2 for the whole transactional id; empty for all. */
  readonly transactionalIdPattern: string;
}
export const ListTransactionsRequest: MessageCodec<ListTransactionsRequest> = messageCodec<ListTransactionsRequest>({
  empty: () => ({ states: [], producerIds: [], runningLongerThanMs: 0, transactionalIdPattern: '' }),
  write(w, m) {
    for (const item of m.states) w.uint32(10).string(item);
    if (m.producerIds.length > 0) {
      w.uint32(18).fork();
      for (const item of m.producerIds) int64Write(w, item);
      w.ldelim();
    }
    if (m.runningLongerThanMs !== 0) int64Write(w.uint32(24), m.runningLongerThanMs);
    if (m.transactionalIdPattern !== '') w.uint32(34).string(m.transactionalIdPattern);
  },
  read(r, end) {
    const states: string[] = [];
    const producerIds: number[] = [];
    let runningLongerThanMs: number = 0;
    let transactionalIdPattern: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          states.push(r.string());
          break;
        case 16:
          producerIds.push(int64Read(r));
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) producerIds.push(int64Read(r));
          break;
        case 24:
          runningLongerThanMs = int64Read(r);
          break;
        case 34:
          transactionalIdPattern = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { states, producerIds, runningLongerThanMs, transactionalIdPattern };
  },
});

/** Every broker lists the transactional ids that it coordinates. */
export interface ListTransactionsResponse {
  readonly errorCode: number;
  readonly transactions: readonly TransactionListing[];
  readonly coverage: Coverage | undefined;
  /**
   * Whether transactions are left out because the client may not describe them. Only for a request without producer ids
   * and pattern.
   */
  readonly hidesSome: boolean | undefined;
}
export const ListTransactionsResponse: MessageCodec<ListTransactionsResponse> = messageCodec<ListTransactionsResponse>({
  empty: () => ({ errorCode: 0, transactions: [], coverage: undefined, hidesSome: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    for (const item of m.transactions) writeNested(w, 18, TransactionListing, item);
    if (m.coverage !== undefined) writeNested(w, 26, Coverage, m.coverage);
    if (m.hidesSome !== undefined) w.uint32(32).bool(m.hidesSome);
  },
  read(r, end) {
    let errorCode: number = 0;
    const transactions: TransactionListing[] = [];
    let coverage: Coverage | undefined = undefined;
    let hidesSome: boolean | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          transactions.push(readNested(r, TransactionListing));
          break;
        case 26:
          coverage = readNested(r, Coverage);
          break;
        case 32:
          hidesSome = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, transactions, coverage, hidesSome };
  },
});

export interface TransactionListing {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly state: string;
}
export const TransactionListing: MessageCodec<TransactionListing> = messageCodec<TransactionListing>({
  empty: () => ({ transactionalId: '', producerId: 0, state: '' }),
  write(w, m) {
    if (m.transactionalId !== '') w.uint32(10).string(m.transactionalId);
    if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
    if (m.state !== '') w.uint32(26).string(m.state);
  },
  read(r, end) {
    let transactionalId: string = '';
    let producerId: number = 0;
    let state: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          transactionalId = r.string();
          break;
        case 16:
          producerId = int64Read(r);
          break;
        case 26:
          state = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactionalId, producerId, state };
  },
});

export interface DescribeTransactionRequest {
  readonly transactionalId: string;
}
export const DescribeTransactionRequest: MessageCodec<DescribeTransactionRequest> = messageCodec<DescribeTransactionRequest>({
  empty: () => ({ transactionalId: '' }),
  write(w, m) {
    if (m.transactionalId !== '') w.uint32(10).string(m.transactionalId);
  },
  read(r, end) {
    let transactionalId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          transactionalId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactionalId };
  },
});

export interface DescribeTransactionResponse {
  readonly errorCode: number;
  readonly state: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly timeoutMs: number;
  /** Unix time of the first partition; -1 if no transaction is open. */
  readonly startedMs: number;
  readonly partitions: readonly TransactionPartition[];
}
export const DescribeTransactionResponse: MessageCodec<DescribeTransactionResponse> = messageCodec<DescribeTransactionResponse>({
  empty: () => ({ errorCode: 0, state: '', producerId: 0, producerEpoch: 0, timeoutMs: 0, startedMs: 0, partitions: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.state !== '') w.uint32(18).string(m.state);
    if (m.producerId !== 0) int64Write(w.uint32(24), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(32).int32(m.producerEpoch);
    if (m.timeoutMs !== 0) w.uint32(40).uint32(m.timeoutMs);
    if (m.startedMs !== 0) int64Write(w.uint32(48), m.startedMs);
    for (const item of m.partitions) writeNested(w, 58, TransactionPartition, item);
  },
  read(r, end) {
    let errorCode: number = 0;
    let state: string = '';
    let producerId: number = 0;
    let producerEpoch: number = 0;
    let timeoutMs: number = 0;
    let startedMs: number = 0;
    const partitions: TransactionPartition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          state = r.string();
          break;
        case 24:
          producerId = int64Read(r);
          break;
        case 32:
          producerEpoch = r.int32();
          break;
        case 40:
          timeoutMs = r.uint32();
          break;
        case 48:
          startedMs = int64Read(r);
          break;
        case 58:
          partitions.push(readNested(r, TransactionPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, state, producerId, producerEpoch, timeoutMs, startedMs, partitions };
  },
});

export interface TransactionPartition {
  readonly topic: string;
  readonly partition: number;
}
export const TransactionPartition: MessageCodec<TransactionPartition> = messageCodec<TransactionPartition>({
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

/** Ends an open transaction for an operator. Its producer is fenced. */
export interface AbortTransactionRequest {
  readonly transactionalId: string;
}
export const AbortTransactionRequest: MessageCodec<AbortTransactionRequest> = messageCodec<AbortTransactionRequest>({
  empty: () => ({ transactionalId: '' }),
  write(w, m) {
    if (m.transactionalId !== '') w.uint32(10).string(m.transactionalId);
  },
  read(r, end) {
    let transactionalId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          transactionalId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactionalId };
  },
});

export interface AbortTransactionResponse {
  readonly errorCode: number;
  readonly message: string;
}
export const AbortTransactionResponse: MessageCodec<AbortTransactionResponse> = messageCodec<AbortTransactionResponse>({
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

/** Sent to a replica of the partition. A follower may lag behind its leader. */
export interface DescribeProducersRequest {
  readonly topicId: string;
  readonly partition: number;
}
export const DescribeProducersRequest: MessageCodec<DescribeProducersRequest> = messageCodec<DescribeProducersRequest>({
  empty: () => ({ topicId: '', partition: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition };
  },
});

export interface DescribeProducersResponse {
  readonly errorCode: number;
  readonly producers: readonly ProducerInfo[];
}
export const DescribeProducersResponse: MessageCodec<DescribeProducersResponse> = messageCodec<DescribeProducersResponse>({
  empty: () => ({ errorCode: 0, producers: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    for (const item of m.producers) writeNested(w, 18, ProducerInfo, item);
  },
  read(r, end) {
    let errorCode: number = 0;
    const producers: ProducerInfo[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          producers.push(readNested(r, ProducerInfo));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, producers };
  },
});

export interface ProducerInfo {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  readonly coordinatorEpoch: number;
  /** First offset of the open transaction; -1 if there is none. */
  readonly transactionStartOffset: number;
}
export const ProducerInfo: MessageCodec<ProducerInfo> = messageCodec<ProducerInfo>({
  empty: () => ({ producerId: 0, producerEpoch: 0, lastSequence: 0, lastTimestamp: 0, coordinatorEpoch: 0, transactionStartOffset: 0 }),
  write(w, m) {
    if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(16).int32(m.producerEpoch);
    if (m.lastSequence !== 0) w.uint32(24).int32(m.lastSequence);
    if (m.lastTimestamp !== 0) int64Write(w.uint32(32), m.lastTimestamp);
    if (m.coordinatorEpoch !== 0) w.uint32(40).int32(m.coordinatorEpoch);
    if (m.transactionStartOffset !== 0) int64Write(w.uint32(48), m.transactionStartOffset);
  },
  read(r, end) {
    let producerId: number = 0;
    let producerEpoch: number = 0;
    let lastSequence: number = 0;
    let lastTimestamp: number = 0;
    let coordinatorEpoch: number = 0;
    let transactionStartOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          producerId = int64Read(r);
          break;
        case 16:
          producerEpoch = r.int32();
          break;
        case 24:
          lastSequence = r.int32();
          break;
        case 32:
          lastTimestamp = int64Read(r);
          break;
        case 40:
          coordinatorEpoch = r.int32();
          break;
        case 48:
          transactionStartOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { producerId, producerEpoch, lastSequence, lastTimestamp, coordinatorEpoch, transactionStartOffset };
  },
});

export interface AbortInPartitionRequest {
  readonly topicId: string;
  readonly partition: number;
  /** As DescribeProducers has returned it. INVALID_TXN_STATE if that transaction has ended. */
  readonly producer: ProducerInfo | undefined;
}
export const AbortInPartitionRequest: MessageCodec<AbortInPartitionRequest> = messageCodec<AbortInPartitionRequest>({
  empty: () => ({ topicId: '', partition: 0, producer: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.producer !== undefined) writeNested(w, 26, ProducerInfo, m.producer);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let producer: ProducerInfo | undefined = undefined;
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
          producer = readNested(r, ProducerInfo);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, producer };
  },
});

export interface AbortInPartitionResponse {
}
export const AbortInPartitionResponse: MessageCodec<AbortInPartitionResponse> = messageCodec<AbortInPartitionResponse>({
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

export interface ListBackupsRequest {
  readonly metadataOffset: number;
  /** Also list the folders of other clusters under the same prefix. Only this reads the bucket. */
  readonly allStores: boolean;
  /** With `all_stores`: only this one of them. */
  readonly storeId: string;
}
export const ListBackupsRequest: MessageCodec<ListBackupsRequest> = messageCodec<ListBackupsRequest>({
  empty: () => ({ metadataOffset: 0, allStores: false, storeId: '' }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.allStores !== false) w.uint32(16).bool(m.allStores);
    if (m.storeId !== '') w.uint32(26).string(m.storeId);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let allStores: boolean = false;
    let storeId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 16:
          allStores = r.bool();
          break;
        case 26:
          storeId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, allStores, storeId };
  },
});

export interface ListBackupsResponse {
  readonly stores: readonly BackupStore[];
}
export const ListBackupsResponse: MessageCodec<ListBackupsResponse> = messageCodec<ListBackupsResponse>({
  empty: () => ({ stores: [] }),
  write(w, m) {
    for (const item of m.stores) writeNested(w, 10, BackupStore, item);
  },
  read(r, end) {
    const stores: BackupStore[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          stores.push(readNested(r, BackupStore));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { stores };
  },
});

/** What one cluster has in the bucket. In this API, "store" means such a cluster folder. */
export interface BackupStore {
  readonly storeId: string;
  readonly isOwn: boolean;
  readonly isRetired: boolean;
  /** Why its cluster manifest cannot be read, as a clause; or empty. Any points then come from their fallback copies. */
  readonly problem: string;
  /** The oldest first. */
  readonly points: readonly BackupPoint[];
  /** The ids of the cluster folders whose clusters have pinned objects of this one. Only with `all_stores`. */
  readonly usedBy: readonly string[];
}
export const BackupStore: MessageCodec<BackupStore> = messageCodec<BackupStore>({
  empty: () => ({ storeId: '', isOwn: false, isRetired: false, problem: '', points: [], usedBy: [] }),
  write(w, m) {
    if (m.storeId !== '') w.uint32(10).string(m.storeId);
    if (m.isOwn !== false) w.uint32(16).bool(m.isOwn);
    if (m.isRetired !== false) w.uint32(24).bool(m.isRetired);
    if (m.problem !== '') w.uint32(34).string(m.problem);
    for (const item of m.points) writeNested(w, 42, BackupPoint, item);
    for (const item of m.usedBy) w.uint32(50).string(item);
  },
  read(r, end) {
    let storeId: string = '';
    let isOwn: boolean = false;
    let isRetired: boolean = false;
    let problem: string = '';
    const points: BackupPoint[] = [];
    const usedBy: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          storeId = r.string();
          break;
        case 16:
          isOwn = r.bool();
          break;
        case 24:
          isRetired = r.bool();
          break;
        case 34:
          problem = r.string();
          break;
        case 42:
          points.push(readNested(r, BackupPoint));
          break;
        case 50:
          usedBy.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { storeId, isOwn, isRetired, problem, points, usedBy };
  },
});

export interface BackupPoint {
  readonly id: string;
  /** The point has all that was acknowledged before this time. */
  readonly timeMs: number;
  readonly clusterId: string;
  readonly topicCount: number;
  readonly partitionCount: number;
  readonly bytes: number;
  readonly leftOutCount: number;
  /** The first few. */
  readonly leftOut: readonly LeftOutTopic[];
  /** It has left out topics, but only those whose own configs exclude them. */
  readonly isLeftOutByChoice: boolean;
  /** The first few included topics with records that are known to be unreadable. An empty name stands for the whole point. */
  readonly damaged: readonly LeftOutTopic[];
}
export const BackupPoint: MessageCodec<BackupPoint> = messageCodec<BackupPoint>({
  empty: () => ({ id: '', timeMs: 0, clusterId: '', topicCount: 0, partitionCount: 0, bytes: 0, leftOutCount: 0, leftOut: [], isLeftOutByChoice: false, damaged: [] }),
  write(w, m) {
    if (m.id !== '') w.uint32(10).string(m.id);
    if (m.timeMs !== 0) int64Write(w.uint32(16), m.timeMs);
    if (m.clusterId !== '') w.uint32(26).string(m.clusterId);
    if (m.topicCount !== 0) w.uint32(32).uint32(m.topicCount);
    if (m.partitionCount !== 0) w.uint32(40).uint32(m.partitionCount);
    if (m.bytes !== 0) int64Write(w.uint32(48), m.bytes);
    if (m.leftOutCount !== 0) w.uint32(56).uint32(m.leftOutCount);
    for (const item of m.leftOut) writeNested(w, 66, LeftOutTopic, item);
    if (m.isLeftOutByChoice !== false) w.uint32(72).bool(m.isLeftOutByChoice);
    for (const item of m.damaged) writeNested(w, 162, LeftOutTopic, item);
  },
  read(r, end) {
    let id: string = '';
    let timeMs: number = 0;
    let clusterId: string = '';
    let topicCount: number = 0;
    let partitionCount: number = 0;
    let bytes: number = 0;
    let leftOutCount: number = 0;
    const leftOut: LeftOutTopic[] = [];
    let isLeftOutByChoice: boolean = false;
    const damaged: LeftOutTopic[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          id = r.string();
          break;
        case 16:
          timeMs = int64Read(r);
          break;
        case 26:
          clusterId = r.string();
          break;
        case 32:
          topicCount = r.uint32();
          break;
        case 40:
          partitionCount = r.uint32();
          break;
        case 48:
          bytes = int64Read(r);
          break;
        case 56:
          leftOutCount = r.uint32();
          break;
        case 66:
          leftOut.push(readNested(r, LeftOutTopic));
          break;
        case 72:
          isLeftOutByChoice = r.bool();
          break;
        case 162:
          damaged.push(readNested(r, LeftOutTopic));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { id, timeMs, clusterId, topicCount, partitionCount, bytes, leftOutCount, leftOut, isLeftOutByChoice, damaged };
  },
});

export interface LeftOutTopic {
  readonly topic: string;
  readonly reason: string;
}
export const LeftOutTopic: MessageCodec<LeftOutTopic> = messageCodec<LeftOutTopic>({
  empty: () => ({ topic: '', reason: '' }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.reason !== '') w.uint32(18).string(m.reason);
  },
  read(r, end) {
    let topic: string = '';
    let reason: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 18:
          reason = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, reason };
  },
});

export interface CreateBackupRequest {
  readonly metadataOffset: number;
}
export const CreateBackupRequest: MessageCodec<CreateBackupRequest> = messageCodec<CreateBackupRequest>({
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

export interface CreateBackupResponse {
  readonly point: BackupPoint | undefined;
}
export const CreateBackupResponse: MessageCodec<CreateBackupResponse> = messageCodec<CreateBackupResponse>({
  empty: () => ({ point: undefined }),
  write(w, m) {
    if (m.point !== undefined) writeNested(w, 10, BackupPoint, m.point);
  },
  read(r, end) {
    let point: BackupPoint | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          point = readNested(r, BackupPoint);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { point };
  },
});

export interface DeleteBackupsRequest {
  readonly metadataOffset: number;
  /** If one of them is unknown, nothing is deleted. */
  readonly pointIds: readonly string[];
  /** Also all points from before this time. 0: none. */
  readonly beforeMs: number;
}
export const DeleteBackupsRequest: MessageCodec<DeleteBackupsRequest> = messageCodec<DeleteBackupsRequest>({
  empty: () => ({ metadataOffset: 0, pointIds: [], beforeMs: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.pointIds) w.uint32(18).string(item);
    if (m.beforeMs !== 0) int64Write(w.uint32(24), m.beforeMs);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const pointIds: string[] = [];
    let beforeMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          pointIds.push(r.string());
          break;
        case 24:
          beforeMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, pointIds, beforeMs };
  },
});

export interface DeleteBackupsResponse {
  /** The deleted points, the oldest first. */
  readonly points: readonly BackupPoint[];
}
export const DeleteBackupsResponse: MessageCodec<DeleteBackupsResponse> = messageCodec<DeleteBackupsResponse>({
  empty: () => ({ points: [] }),
  write(w, m) {
    for (const item of m.points) writeNested(w, 10, BackupPoint, item);
  },
  read(r, end) {
    const points: BackupPoint[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          points.push(readNested(r, BackupPoint));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { points };
  },
});

export interface VerifyBackupRequest {
  readonly metadataOffset: number;
  /** Empty: that of this cluster. */
  readonly storeId: string;
  /** Empty: the newest. */
  readonly pointId: string;
  /** That of the response before; empty at first. */
  readonly cursor: string;
}
export const VerifyBackupRequest: MessageCodec<VerifyBackupRequest> = messageCodec<VerifyBackupRequest>({
  empty: () => ({ metadataOffset: 0, storeId: '', pointId: '', cursor: '' }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.storeId !== '') w.uint32(18).string(m.storeId);
    if (m.pointId !== '') w.uint32(26).string(m.pointId);
    if (m.cursor !== '') w.uint32(34).string(m.cursor);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let storeId: string = '';
    let pointId: string = '';
    let cursor: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          storeId = r.string();
          break;
        case 26:
          pointId = r.string();
          break;
        case 34:
          cursor = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, storeId, pointId, cursor };
  },
});

export interface VerifyBackupResponse {
  readonly pointId: string;
  /** Empty at the end. */
  readonly cursor: string;
  /** What this call has read and found. */
  readonly bytes: number;
  readonly blobs: number;
  readonly damages: readonly BackupDamage[];
  readonly point: BackupPoint | undefined;
}
export const VerifyBackupResponse: MessageCodec<VerifyBackupResponse> = messageCodec<VerifyBackupResponse>({
  empty: () => ({ pointId: '', cursor: '', bytes: 0, blobs: 0, damages: [], point: undefined }),
  write(w, m) {
    if (m.pointId !== '') w.uint32(10).string(m.pointId);
    if (m.cursor !== '') w.uint32(18).string(m.cursor);
    if (m.bytes !== 0) int64Write(w.uint32(24), m.bytes);
    if (m.blobs !== 0) w.uint32(32).uint32(m.blobs);
    for (const item of m.damages) writeNested(w, 42, BackupDamage, item);
    if (m.point !== undefined) writeNested(w, 50, BackupPoint, m.point);
  },
  read(r, end) {
    let pointId: string = '';
    let cursor: string = '';
    let bytes: number = 0;
    let blobs: number = 0;
    const damages: BackupDamage[] = [];
    let point: BackupPoint | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          pointId = r.string();
          break;
        case 18:
          cursor = r.string();
          break;
        case 24:
          bytes = int64Read(r);
          break;
        case 32:
          blobs = r.uint32();
          break;
        case 42:
          damages.push(readNested(r, BackupDamage));
          break;
        case 50:
          point = readNested(r, BackupPoint);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { pointId, cursor, bytes, blobs, damages, point };
  },
});

export interface BackupDamage {
  readonly topic: string;
  readonly partition: number;
  readonly base: number;
  readonly end: number;
  readonly reason: string;
}
export const BackupDamage: MessageCodec<BackupDamage> = messageCodec<BackupDamage>({
  empty: () => ({ topic: '', partition: 0, base: 0, end: 0, reason: '' }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.base !== 0) int64Write(w.uint32(24), m.base);
    if (m.end !== 0) int64Write(w.uint32(32), m.end);
    if (m.reason !== '') w.uint32(42).string(m.reason);
  },
  read(r, messageEnd) {
    let topic: string = '';
    let partition: number = 0;
    let base: number = 0;
    let end: number = 0;
    let reason: string = '';
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          base = int64Read(r);
          break;
        case 32:
          end = int64Read(r);
          break;
        case 42:
          reason = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, base, end, reason };
  },
});

export interface RestoreBackupRequest {
  readonly metadataOffset: number;
  readonly storeId: string;
  /** Empty: the newest. */
  readonly pointId: string;
  /** Accepts a point that has left out topics. */
  readonly partial: boolean;
  /** Rejects a point with ACLs if this cluster has no authorizer. */
  readonly keepsProtection: boolean;
}
export const RestoreBackupRequest: MessageCodec<RestoreBackupRequest> = messageCodec<RestoreBackupRequest>({
  empty: () => ({ metadataOffset: 0, storeId: '', pointId: '', partial: false, keepsProtection: false }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.storeId !== '') w.uint32(18).string(m.storeId);
    if (m.pointId !== '') w.uint32(26).string(m.pointId);
    if (m.partial !== false) w.uint32(32).bool(m.partial);
    if (m.keepsProtection !== false) w.uint32(40).bool(m.keepsProtection);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let storeId: string = '';
    let pointId: string = '';
    let partial: boolean = false;
    let keepsProtection: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          storeId = r.string();
          break;
        case 26:
          pointId = r.string();
          break;
        case 32:
          partial = r.bool();
          break;
        case 40:
          keepsProtection = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, storeId, pointId, partial, keepsProtection };
  },
});

export interface DescribeRestoreRequest {
  readonly metadataOffset: number;
}
export const DescribeRestoreRequest: MessageCodec<DescribeRestoreRequest> = messageCodec<DescribeRestoreRequest>({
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

export interface RestoreResponse {
  readonly metadataOffset: number;
  /** Absent if this cluster was not restored. */
  readonly restore: RestoreProgress | undefined;
}
export const RestoreResponse: MessageCodec<RestoreResponse> = messageCodec<RestoreResponse>({
  empty: () => ({ metadataOffset: 0, restore: undefined }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.restore !== undefined) writeNested(w, 18, RestoreProgress, m.restore);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let restore: RestoreProgress | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          restore = readNested(r, RestoreProgress);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, restore };
  },
});

export interface RestoreProgress {
  readonly storeId: string;
  readonly point: BackupPoint | undefined;
  /** All topics exist, and all their partitions accept records. */
  readonly isDone: boolean;
  /** What it does now, such as "creating topics". */
  readonly step: string;
  /** Why the step has failed and is repeated; or empty. */
  readonly problem: string;
  /** Sentences on what differs from the old cluster. */
  readonly warnings: readonly string[];
  /** It has given up damaged records. A warning names them. */
  readonly hasLostRecords: boolean;
}
export const RestoreProgress: MessageCodec<RestoreProgress> = messageCodec<RestoreProgress>({
  empty: () => ({ storeId: '', point: undefined, isDone: false, step: '', problem: '', warnings: [], hasLostRecords: false }),
  write(w, m) {
    if (m.storeId !== '') w.uint32(10).string(m.storeId);
    if (m.point !== undefined) writeNested(w, 18, BackupPoint, m.point);
    if (m.isDone !== false) w.uint32(24).bool(m.isDone);
    if (m.step !== '') w.uint32(34).string(m.step);
    if (m.problem !== '') w.uint32(42).string(m.problem);
    for (const item of m.warnings) w.uint32(50).string(item);
    if (m.hasLostRecords !== false) w.uint32(56).bool(m.hasLostRecords);
  },
  read(r, end) {
    let storeId: string = '';
    let point: BackupPoint | undefined = undefined;
    let isDone: boolean = false;
    let step: string = '';
    let problem: string = '';
    const warnings: string[] = [];
    let hasLostRecords: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          storeId = r.string();
          break;
        case 18:
          point = readNested(r, BackupPoint);
          break;
        case 24:
          isDone = r.bool();
          break;
        case 34:
          step = r.string();
          break;
        case 42:
          problem = r.string();
          break;
        case 50:
          warnings.push(r.string());
          break;
        case 56:
          hasLostRecords = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { storeId, point, isDone, step, problem, warnings, hasLostRecords };
  },
});

export interface RetireStoreRequest {
  readonly metadataOffset: number;
  readonly storeId: string;
  /** Retire the folder even if its cluster has saved a cluster manifest recently. */
  readonly force: boolean;
}
export const RetireStoreRequest: MessageCodec<RetireStoreRequest> = messageCodec<RetireStoreRequest>({
  empty: () => ({ metadataOffset: 0, storeId: '', force: false }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.storeId !== '') w.uint32(18).string(m.storeId);
    if (m.force !== false) w.uint32(24).bool(m.force);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let storeId: string = '';
    let force: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          storeId = r.string();
          break;
        case 24:
          force = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, storeId, force };
  },
});

export interface RetireStoreResponse {
}
export const RetireStoreResponse: MessageCodec<RetireStoreResponse> = messageCodec<RetireStoreResponse>({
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

export interface ForkTopicRequest {
  readonly metadataOffset: number;
  readonly source: string;
  readonly name: string;
  /**
   * Without a time and a point, the fork has all records: those of now, or of the newest point in another cluster's
   * folder.
   */
  readonly timeMs: number | undefined;
  readonly pointId: string;
  /** Empty: that of this cluster. */
  readonly storeId: string;
  /** They replace those of the source. */
  readonly configs: ReadonlyMap<string, string>;
  /** Absent: that of the source. */
  readonly replicationFactor: number | undefined;
  /** If set, messages name no other point and no cluster folder. The broker sets it for a caller that may not list them. */
  readonly hidesBackups: boolean;
}
export const ForkTopicRequest: MessageCodec<ForkTopicRequest> = messageCodec<ForkTopicRequest>({
  empty: () => ({ metadataOffset: 0, source: '', name: '', timeMs: undefined, pointId: '', storeId: '', configs: new Map(), replicationFactor: undefined, hidesBackups: false }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.source !== '') w.uint32(18).string(m.source);
    if (m.name !== '') w.uint32(26).string(m.name);
    if (m.timeMs !== undefined) int64Write(w.uint32(32), m.timeMs);
    if (m.pointId !== '') w.uint32(42).string(m.pointId);
    if (m.storeId !== '') w.uint32(50).string(m.storeId);
    for (const [key, value] of m.configs) w.uint32(58).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
    if (m.replicationFactor !== undefined) w.uint32(64).int32(m.replicationFactor);
    if (m.hidesBackups !== false) w.uint32(72).bool(m.hidesBackups);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let source: string = '';
    let name: string = '';
    let timeMs: number | undefined = undefined;
    let pointId: string = '';
    let storeId: string = '';
    const configs: Map<string, string> = new Map();
    let replicationFactor: number | undefined = undefined;
    let hidesBackups: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          source = r.string();
          break;
        case 26:
          name = r.string();
          break;
        case 32:
          timeMs = int64Read(r);
          break;
        case 42:
          pointId = r.string();
          break;
        case 50:
          storeId = r.string();
          break;
        case 58:
          readMapEntry(r, configs);
          break;
        case 64:
          replicationFactor = r.int32();
          break;
        case 72:
          hidesBackups = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, source, name, timeMs, pointId, storeId, configs, replicationFactor, hidesBackups };
  },
});

export interface UndeleteTopicRequest {
  readonly metadataOffset: number;
  readonly name: string;
  /** Chooses among the deleted topics of that name. Empty: the last. */
  readonly topicId: string;
  /** Empty: the old name. */
  readonly newName: string;
  readonly configs: ReadonlyMap<string, string>;
}
export const UndeleteTopicRequest: MessageCodec<UndeleteTopicRequest> = messageCodec<UndeleteTopicRequest>({
  empty: () => ({ metadataOffset: 0, name: '', topicId: '', newName: '', configs: new Map() }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.name !== '') w.uint32(18).string(m.name);
    if (m.topicId !== '') w.uint32(26).string(m.topicId);
    if (m.newName !== '') w.uint32(34).string(m.newName);
    for (const [key, value] of m.configs) w.uint32(42).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let name: string = '';
    let topicId: string = '';
    let newName: string = '';
    const configs: Map<string, string> = new Map();
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          name = r.string();
          break;
        case 26:
          topicId = r.string();
          break;
        case 34:
          newName = r.string();
          break;
        case 42:
          readMapEntry(r, configs);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, name, topicId, newName, configs };
  },
});

export interface MadeTopicResponse {
  readonly metadataOffset: number;
  readonly topicId: string;
  readonly partitions: number;
  readonly warnings: readonly string[];
  /** Groups and share groups continue where they were in the deleted topic. */
  readonly hasGroupOffsets: boolean;
  /** It lacks records or offsets that were asked for. A warning says which. */
  readonly isPartial: boolean;
}
export const MadeTopicResponse: MessageCodec<MadeTopicResponse> = messageCodec<MadeTopicResponse>({
  empty: () => ({ metadataOffset: 0, topicId: '', partitions: 0, warnings: [], hasGroupOffsets: false, isPartial: false }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partitions !== 0) w.uint32(24).int32(m.partitions);
    for (const item of m.warnings) w.uint32(34).string(item);
    if (m.hasGroupOffsets !== false) w.uint32(40).bool(m.hasGroupOffsets);
    if (m.isPartial !== false) w.uint32(48).bool(m.isPartial);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let topicId: string = '';
    let partitions: number = 0;
    const warnings: string[] = [];
    let hasGroupOffsets: boolean = false;
    let isPartial: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          topicId = r.string();
          break;
        case 24:
          partitions = r.int32();
          break;
        case 34:
          warnings.push(r.string());
          break;
        case 40:
          hasGroupOffsets = r.bool();
          break;
        case 48:
          isPartial = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, topicId, partitions, warnings, hasGroupOffsets, isPartial };
  },
});

export interface ListDeletedTopicsRequest {
  readonly metadataOffset: number;
  /** Empty: all. */
  readonly name: string;
}
export const ListDeletedTopicsRequest: MessageCodec<ListDeletedTopicsRequest> = messageCodec<ListDeletedTopicsRequest>({
  empty: () => ({ metadataOffset: 0, name: '' }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.name !== '') w.uint32(18).string(m.name);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let name: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          name = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, name };
  },
});

export interface ListDeletedTopicsResponse {
  readonly topics: readonly DeletedTopicInfo[];
}
export const ListDeletedTopicsResponse: MessageCodec<ListDeletedTopicsResponse> = messageCodec<ListDeletedTopicsResponse>({
  empty: () => ({ topics: [] }),
  write(w, m) {
    for (const item of m.topics) writeNested(w, 10, DeletedTopicInfo, item);
  },
  read(r, end) {
    const topics: DeletedTopicInfo[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(readNested(r, DeletedTopicInfo));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics };
  },
});

export interface DeletedTopicInfo {
  readonly name: string;
  readonly topicId: string;
  readonly deletedMs: number;
  readonly expiresMs: number;
  readonly partitions: number;
  readonly bytes: number;
  /** The offsets of its groups are kept too. */
  readonly hasGroupOffsets: boolean;
  /** What an undelete is known not to bring back, as its response will say. */
  readonly omissions: readonly string[];
}
export const DeletedTopicInfo: MessageCodec<DeletedTopicInfo> = messageCodec<DeletedTopicInfo>({
  empty: () => ({ name: '', topicId: '', deletedMs: 0, expiresMs: 0, partitions: 0, bytes: 0, hasGroupOffsets: false, omissions: [] }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.deletedMs !== 0) int64Write(w.uint32(24), m.deletedMs);
    if (m.expiresMs !== 0) int64Write(w.uint32(32), m.expiresMs);
    if (m.partitions !== 0) w.uint32(40).int32(m.partitions);
    if (m.bytes !== 0) int64Write(w.uint32(48), m.bytes);
    if (m.hasGroupOffsets !== false) w.uint32(56).bool(m.hasGroupOffsets);
    for (const item of m.omissions) w.uint32(66).string(item);
  },
  read(r, end) {
    let name: string = '';
    let topicId: string = '';
    let deletedMs: number = 0;
    let expiresMs: number = 0;
    let partitions: number = 0;
    let bytes: number = 0;
    let hasGroupOffsets: boolean = false;
    const omissions: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 24:
          deletedMs = int64Read(r);
          break;
        case 32:
          expiresMs = int64Read(r);
          break;
        case 40:
          partitions = r.int32();
          break;
        case 48:
          bytes = int64Read(r);
          break;
        case 56:
          hasGroupOffsets = r.bool();
          break;
        case 66:
          omissions.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topicId, deletedMs, expiresMs, partitions, bytes, hasGroupOffsets, omissions };
  },
});

export interface PurgeDeletedTopicRequest {
  readonly metadataOffset: number;
  readonly name: string;
  readonly topicId: string;
}
export const PurgeDeletedTopicRequest: MessageCodec<PurgeDeletedTopicRequest> = messageCodec<PurgeDeletedTopicRequest>({
  empty: () => ({ metadataOffset: 0, name: '', topicId: '' }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.name !== '') w.uint32(18).string(m.name);
    if (m.topicId !== '') w.uint32(26).string(m.topicId);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let name: string = '';
    let topicId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          name = r.string();
          break;
        case 26:
          topicId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, name, topicId };
  },
});

export interface PurgeDeletedTopicResponse {
}
export const PurgeDeletedTopicResponse: MessageCodec<PurgeDeletedTopicResponse> = messageCodec<PurgeDeletedTopicResponse>({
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

export interface FindJobRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partitions: readonly number[];
  readonly id: string;
  /** Asks what has become of the newest ten. */
  readonly withFates: boolean;
}
export const FindJobRequest: MessageCodec<FindJobRequest> = messageCodec<FindJobRequest>({
  empty: () => ({ groupId: '', topicId: '', partitions: [], id: '', withFates: false }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partitions.length > 0) {
      w.uint32(26).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
    if (m.id !== '') w.uint32(34).string(m.id);
    if (m.withFates !== false) w.uint32(40).bool(m.withFates);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    const partitions: number[] = [];
    let id: string = '';
    let withFates: boolean = false;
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
          partitions.push(r.int32());
          break;
        case 26:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        case 34:
          id = r.string();
          break;
        case 40:
          withFates = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partitions, id, withFates };
  },
});

export interface FindJobResponse {
  /** In the order of the partitions. */
  readonly results: readonly FindJobResult[];
}
export const FindJobResponse: MessageCodec<FindJobResponse> = messageCodec<FindJobResponse>({
  empty: () => ({ results: [] }),
  write(w, m) {
    for (const item of m.results) writeNested(w, 10, FindJobResult, item);
  },
  read(r, end) {
    const results: FindJobResult[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          results.push(readNested(r, FindJobResult));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { results };
  },
});

export interface FindJobResult {
  /** After REQUEST_TIMED_OUT, the next call continues the search. */
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
  /** The newest 1,000, newest first. Finished jobs may be among them. */
  readonly jobs: readonly FoundJob[];
  /** False if they were not asked for. */
  readonly hasFates: boolean;
}
export const FindJobResult: MessageCodec<FindJobResult> = messageCodec<FindJobResult>({
  empty: () => ({ errorCode: 0, message: '', currentLeader: undefined, jobs: [], hasFates: false }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.currentLeader !== undefined) writeNested(w, 26, CurrentLeader, m.currentLeader);
    for (const item of m.jobs) writeNested(w, 34, FoundJob, item);
    if (m.hasFates !== false) w.uint32(40).bool(m.hasFates);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let currentLeader: CurrentLeader | undefined = undefined;
    const jobs: FoundJob[] = [];
    let hasFates: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 34:
          jobs.push(readNested(r, FoundJob));
          break;
        case 40:
          hasFates = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, currentLeader, jobs, hasFates };
  },
});

export interface FoundJob {
  readonly offset: number;
  /** The highest timestamp of its batch. */
  readonly timestampMs: number;
  readonly fate: Fate;
  /** Number of deliveries, of an unfinished job or one that has a dead letter. */
  readonly deliveryCount: number | undefined;
  /** Unix time from which an unfinished job may start. */
  readonly dueMs: number | undefined;
  /** Why it has failed. Absent if it has no dead letter any more. */
  readonly error: string | undefined;
}
export const FoundJob: MessageCodec<FoundJob> = messageCodec<FoundJob>({
  empty: () => ({ offset: 0, timestampMs: 0, fate: fateCodec.empty, deliveryCount: undefined, dueMs: undefined, error: undefined }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
    if (m.timestampMs !== 0) int64Write(w.uint32(16), m.timestampMs);
    if (m.fate !== fateCodec.empty) w.uint32(24).int32(fateCodec.number(m.fate));
    if (m.deliveryCount !== undefined) w.uint32(32).int32(m.deliveryCount);
    if (m.dueMs !== undefined) int64Write(w.uint32(40), m.dueMs);
    if (m.error !== undefined) w.uint32(50).string(m.error);
  },
  read(r, end) {
    let offset: number = 0;
    let timestampMs: number = 0;
    let fate: Fate = fateCodec.empty;
    let deliveryCount: number | undefined = undefined;
    let dueMs: number | undefined = undefined;
    let error: string | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offset = int64Read(r);
          break;
        case 16:
          timestampMs = int64Read(r);
          break;
        case 24:
          fate = fateCodec.name(r.int32());
          break;
        case 32:
          deliveryCount = r.int32();
          break;
        case 40:
          dueMs = int64Read(r);
          break;
        case 50:
          error = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset, timestampMs, fate, deliveryCount, dueMs, error };
  },
});

export interface ReadKeysRequest {
  /** At most 1,000. */
  readonly reads: readonly KeyRead[];
  /** Unique among the requests of the stream that have no response yet. */
  readonly correlation: number;
}
export const ReadKeysRequest: MessageCodec<ReadKeysRequest> = messageCodec<ReadKeysRequest>({
  empty: () => ({ reads: [], correlation: 0 }),
  write(w, m) {
    for (const item of m.reads) writeNested(w, 10, KeyRead, item);
    if (m.correlation !== 0) w.uint32(16).uint32(m.correlation);
  },
  read(r, end) {
    const reads: KeyRead[] = [];
    let correlation: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          reads.push(readNested(r, KeyRead));
          break;
        case 16:
          correlation = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { reads, correlation };
  },
});

export interface KeyRead {
  readonly topicId: string;
  readonly partition: number;
  /** -1 if the client does not know it. */
  readonly leaderEpoch: number;
  /** Without a key, the read asks only for `high_watermark` and `key_index`, and works in any topic. */
  readonly key: Uint8Array | undefined;
  /** Asks for the key's records since its last tombstone, and not only for the last one. Needs key.index=history. */
  readonly isHistory: boolean;
  /** With `is_history`: only the records after the one with this version. Empty: all. */
  readonly afterVersion: string;
}
export const KeyRead: MessageCodec<KeyRead> = messageCodec<KeyRead>({
  empty: () => ({ topicId: '', partition: 0, leaderEpoch: 0, key: undefined, isHistory: false, afterVersion: '' }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.key !== undefined) w.uint32(34).bytes(m.key);
    if (m.isHistory !== false) w.uint32(40).bool(m.isHistory);
    if (m.afterVersion !== '') w.uint32(50).string(m.afterVersion);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let key: Uint8Array | undefined = undefined;
    let isHistory: boolean = false;
    let afterVersion: string = '';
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
        case 34:
          key = r.ownBytes();
          break;
        case 40:
          isHistory = r.bool();
          break;
        case 50:
          afterVersion = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leaderEpoch, key, isHistory, afterVersion };
  },
});

export interface ReadKeysResponse {
  /** In the order of the reads. */
  readonly results: readonly KeyReadResult[];
  readonly correlation: number;
}
export const ReadKeysResponse: MessageCodec<ReadKeysResponse> = messageCodec<ReadKeysResponse>({
  empty: () => ({ results: [], correlation: 0 }),
  write(w, m) {
    for (const item of m.results) writeNested(w, 10, KeyReadResult, item);
    if (m.correlation !== 0) w.uint32(16).uint32(m.correlation);
  },
  read(r, end) {
    const results: KeyReadResult[] = [];
    let correlation: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          results.push(readNested(r, KeyReadResult));
          break;
        case 16:
          correlation = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { results, correlation };
  },
});

export interface KeyReadResult {
  /** After REQUEST_TIMED_OUT, OFFSET_NOT_AVAILABLE and NOT_ENOUGH_REPLICAS, the client asks again. */
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
  /** Oldest first, and never a tombstone. Empty if the key is new or deleted. */
  readonly records: readonly KeyRecord[];
  /**
   * The response had no room for all records. The client asks again, after the version of the last one that it has. Some
   * read of the request has got a record.
   */
  readonly hasMore: boolean;
  /** `after_version` is not in the key's history: a tombstone has erased it, or the log has lost it. */
  readonly isUnknownVersion: boolean;
  /** All writes that were acknowledged before the read lie below this offset. */
  readonly highWatermark: number;
  /** The topic's config: none, last or history. */
  readonly keyIndex: string;
}
export const KeyReadResult: MessageCodec<KeyReadResult> = messageCodec<KeyReadResult>({
  empty: () => ({ errorCode: 0, message: '', currentLeader: undefined, records: [], hasMore: false, isUnknownVersion: false, highWatermark: 0, keyIndex: '' }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.currentLeader !== undefined) writeNested(w, 26, CurrentLeader, m.currentLeader);
    for (const item of m.records) writeNested(w, 34, KeyRecord, item);
    if (m.hasMore !== false) w.uint32(40).bool(m.hasMore);
    if (m.isUnknownVersion !== false) w.uint32(48).bool(m.isUnknownVersion);
    if (m.highWatermark !== 0) int64Write(w.uint32(56), m.highWatermark);
    if (m.keyIndex !== '') w.uint32(66).string(m.keyIndex);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let currentLeader: CurrentLeader | undefined = undefined;
    const records: KeyRecord[] = [];
    let hasMore: boolean = false;
    let isUnknownVersion: boolean = false;
    let highWatermark: number = 0;
    let keyIndex: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 34:
          records.push(readNested(r, KeyRecord));
          break;
        case 40:
          hasMore = r.bool();
          break;
        case 48:
          isUnknownVersion = r.bool();
          break;
        case 56:
          highWatermark = int64Read(r);
          break;
        case 66:
          keyIndex = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, currentLeader, records, hasMore, isUnknownVersion, highWatermark, keyIndex };
  },
});

export interface KeyRecord {
  readonly offset: number;
  /** With the offset, it makes the record's version. */
  readonly leaderEpoch: number;
  readonly timestampMs: number;
  readonly value: Uint8Array;
  readonly headers: readonly KeyRecordHeader[];
}
export const KeyRecord: MessageCodec<KeyRecord> = messageCodec<KeyRecord>({
  empty: () => ({ offset: 0, leaderEpoch: 0, timestampMs: 0, value: NO_BYTES, headers: [] }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
    if (m.timestampMs !== 0) int64Write(w.uint32(24), m.timestampMs);
    if (m.value.length > 0) w.uint32(34).bytes(m.value);
    for (const item of m.headers) writeNested(w, 42, KeyRecordHeader, item);
  },
  read(r, end) {
    let offset: number = 0;
    let leaderEpoch: number = 0;
    let timestampMs: number = 0;
    let value: Uint8Array = NO_BYTES;
    const headers: KeyRecordHeader[] = [];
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
          timestampMs = int64Read(r);
          break;
        case 34:
          value = r.ownBytes();
          break;
        case 42:
          headers.push(readNested(r, KeyRecordHeader));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset, leaderEpoch, timestampMs, value, headers };
  },
});

export interface KeyRecordHeader {
  readonly name: string;
  readonly value: Uint8Array | undefined;
}
export const KeyRecordHeader: MessageCodec<KeyRecordHeader> = messageCodec<KeyRecordHeader>({
  empty: () => ({ name: '', value: undefined }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.value !== undefined) w.uint32(18).bytes(m.value);
  },
  read(r, end) {
    let name: string = '';
    let value: Uint8Array | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          value = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, value };
  },
});

export interface DescribeTakeoversRequest {
  /** Asks for the failover points of the topics that were taken over from this cluster; empty for none. */
  readonly pointsFromClusterId: string;
}
export const DescribeTakeoversRequest: MessageCodec<DescribeTakeoversRequest> = messageCodec<DescribeTakeoversRequest>({
  empty: () => ({ pointsFromClusterId: '' }),
  write(w, m) {
    if (m.pointsFromClusterId !== '') w.uint32(10).string(m.pointsFromClusterId);
  },
  read(r, end) {
    let pointsFromClusterId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          pointsFromClusterId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { pointsFromClusterId };
  },
});

export interface DescribeTakeoversResponse {
  readonly clusterId: string;
  /** Always true. Copiers of 0.3.0 ask whether a failover to this cluster is announced here. */
  readonly isSupported: boolean;
  /** The last one from each cluster. */
  readonly takeovers: readonly Takeover[];
  /** Whether it has copies, or topics that a failover has closed. Set only with takeovers. */
  readonly hasReadOnlyTopics: boolean;
  /** Of the topics that the caller may describe. */
  readonly points: readonly TakeoverPoint[];
}
export const DescribeTakeoversResponse: MessageCodec<DescribeTakeoversResponse> = messageCodec<DescribeTakeoversResponse>({
  empty: () => ({ clusterId: '', isSupported: false, takeovers: [], hasReadOnlyTopics: false, points: [] }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
    if (m.isSupported !== false) w.uint32(16).bool(m.isSupported);
    for (const item of m.takeovers) writeNested(w, 26, Takeover, item);
    if (m.hasReadOnlyTopics !== false) w.uint32(32).bool(m.hasReadOnlyTopics);
    for (const item of m.points) writeNested(w, 42, TakeoverPoint, item);
  },
  read(r, end) {
    let clusterId: string = '';
    let isSupported: boolean = false;
    const takeovers: Takeover[] = [];
    let hasReadOnlyTopics: boolean = false;
    const points: TakeoverPoint[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        case 16:
          isSupported = r.bool();
          break;
        case 26:
          takeovers.push(readNested(r, Takeover));
          break;
        case 32:
          hasReadOnlyTopics = r.bool();
          break;
        case 42:
          points.push(readNested(r, TakeoverPoint));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId, isSupported, takeovers, hasReadOnlyTopics, points };
  },
});

/** All mirrors from another cluster have failed over to this one. */
export interface Takeover {
  readonly fromClusterId: string;
  /** Of the takeovers between two clusters, the later one has the higher generation. */
  readonly generation: number;
  /** False if all its topics are deleted, or are copies again. */
  readonly isInForce: boolean;
}
export const Takeover: MessageCodec<Takeover> = messageCodec<Takeover>({
  empty: () => ({ fromClusterId: '', generation: 0, isInForce: false }),
  write(w, m) {
    if (m.fromClusterId !== '') w.uint32(10).string(m.fromClusterId);
    if (m.generation !== 0) int64Write(w.uint32(16), m.generation);
    if (m.isInForce !== false) w.uint32(24).bool(m.isInForce);
  },
  read(r, end) {
    let fromClusterId: string = '';
    let generation: number = 0;
    let isInForce: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          fromClusterId = r.string();
          break;
        case 16:
          generation = int64Read(r);
          break;
        case 24:
          isInForce = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { fromClusterId, generation, isInForce };
  },
});

export interface TakeoverPoint {
  readonly topic: string;
  /** By partition. Below these offsets both clusters have the same records. */
  readonly endOffsets: readonly number[];
}
export const TakeoverPoint: MessageCodec<TakeoverPoint> = messageCodec<TakeoverPoint>({
  empty: () => ({ topic: '', endOffsets: [] }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.endOffsets.length > 0) {
      w.uint32(18).fork();
      for (const item of m.endOffsets) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    let topic: string = '';
    const endOffsets: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 16:
          endOffsets.push(int64Read(r));
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) endOffsets.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, endOffsets };
  },
});

export interface MirroredPartition {
  readonly topicId: string;
  readonly partition: number;
  readonly guard?: MirrorGuard | undefined;
}
export const MirroredPartition: MessageCodec<MirroredPartition> = messageCodec<MirroredPartition>({
  empty: () => ({ topicId: '', partition: 0, guard: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.guard !== undefined) writeNested(w, 122, MirrorGuard, m.guard);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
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
        case 122:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, guard };
  },
});

export interface AppendMirroredRequest {
  readonly topicId: string;
  readonly partition: number;
  /** If the log ends elsewhere, nothing is changed, and the error is INVALID_RECORD_STATE. */
  readonly expectedEnd: number;
  /** Whole batches with their offsets, from `expected_end` on. Gaps are allowed. May be empty. */
  readonly records: Uint8Array;
  /** Records below this offset are deleted. It may exceed the end of the log only if `records` is empty. */
  readonly logStartOffset: number;
  /** Needs mirror.state=stopped instead, which keeps copiers out while a failover restores a saved copy. */
  readonly isStopped: boolean;
  /** Tombstones and markers below it were never copied. It becomes the log's purge offset once the log reaches it. */
  readonly purgeOffset: number;
  /** The same for tombstones and finished jobs, and the log's loss offset. It counts from level 19. */
  readonly lossOffset: number;
  readonly guard?: MirrorGuard | undefined;
}
export const AppendMirroredRequest: MessageCodec<AppendMirroredRequest> = messageCodec<AppendMirroredRequest>({
  empty: () => ({ topicId: '', partition: 0, expectedEnd: 0, records: NO_BYTES, logStartOffset: 0, isStopped: false, purgeOffset: 0, lossOffset: 0, guard: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.expectedEnd !== 0) int64Write(w.uint32(24), m.expectedEnd);
    if (m.records.length > 0) w.uint32(34).bytes(m.records);
    if (m.logStartOffset !== 0) int64Write(w.uint32(40), m.logStartOffset);
    if (m.isStopped !== false) w.uint32(48).bool(m.isStopped);
    if (m.purgeOffset !== 0) int64Write(w.uint32(56), m.purgeOffset);
    if (m.lossOffset !== 0) int64Write(w.uint32(64), m.lossOffset);
    if (m.guard !== undefined) writeNested(w, 122, MirrorGuard, m.guard);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let expectedEnd: number = 0;
    let records: Uint8Array = NO_BYTES;
    let logStartOffset: number = 0;
    let isStopped: boolean = false;
    let purgeOffset: number = 0;
    let lossOffset: number = 0;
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
          expectedEnd = int64Read(r);
          break;
        case 34:
          records = r.bytes();
          break;
        case 40:
          logStartOffset = int64Read(r);
          break;
        case 48:
          isStopped = r.bool();
          break;
        case 56:
          purgeOffset = int64Read(r);
          break;
        case 64:
          lossOffset = int64Read(r);
          break;
        case 122:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, expectedEnd, records, logStartOffset, isStopped, purgeOffset, lossOffset, guard };
  },
});

export interface TruncateMirroredRequest {
  readonly topicId: string;
  readonly partition: number;
  /** The first offset to remove. It must not lie within a batch. */
  readonly offset: number;
  /** If the log ends elsewhere beyond `offset`, nothing is changed, and the error is INVALID_RECORD_STATE. */
  readonly expectedEnd: number;
  /** Needs mirror.state=mirroring instead, so that a copier removes nothing after a failover has begun. */
  readonly isMirroring: boolean;
  readonly guard?: MirrorGuard | undefined;
}
export const TruncateMirroredRequest: MessageCodec<TruncateMirroredRequest> = messageCodec<TruncateMirroredRequest>({
  empty: () => ({ topicId: '', partition: 0, offset: 0, expectedEnd: 0, isMirroring: false, guard: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
    if (m.expectedEnd !== 0) int64Write(w.uint32(32), m.expectedEnd);
    if (m.isMirroring !== false) w.uint32(40).bool(m.isMirroring);
    if (m.guard !== undefined) writeNested(w, 122, MirrorGuard, m.guard);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let expectedEnd: number = 0;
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
          offset = int64Read(r);
          break;
        case 32:
          expectedEnd = int64Read(r);
          break;
        case 40:
          isMirroring = r.bool();
          break;
        case 122:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, offset, expectedEnd, isMirroring, guard };
  },
});

export interface MirroredResult {
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
  readonly logStartOffset: number;
  /** All records below it are replicated. */
  readonly endOffset: number;
  /** DescribeMirrored only: mirror.state as the leader knows it. */
  readonly state: string;
  /** DescribeMirrored only: the batch that ends at `end_offset`, if the log has one. */
  readonly lastBatch: BatchIdentity | undefined;
  /** DescribeMirrored and AppendMirrored only. */
  readonly openTransactions: number;
  /** DescribeMirrored only. */
  readonly purgeOffset: number;
  /** DescribeMirrored only. */
  readonly lossOffset: number;
  /** DescribeMirrored only: no record from this offset on has made the leader's compaction remove another one. */
  readonly supersedingEnd: number;
}
export const MirroredResult: MessageCodec<MirroredResult> = messageCodec<MirroredResult>({
  empty: () => ({ errorCode: 0, message: '', currentLeader: undefined, logStartOffset: 0, endOffset: 0, state: '', lastBatch: undefined, openTransactions: 0, purgeOffset: 0, lossOffset: 0, supersedingEnd: 0 }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.currentLeader !== undefined) writeNested(w, 26, CurrentLeader, m.currentLeader);
    if (m.logStartOffset !== 0) int64Write(w.uint32(32), m.logStartOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(40), m.endOffset);
    if (m.state !== '') w.uint32(50).string(m.state);
    if (m.lastBatch !== undefined) writeNested(w, 58, BatchIdentity, m.lastBatch);
    if (m.openTransactions !== 0) w.uint32(64).uint32(m.openTransactions);
    if (m.purgeOffset !== 0) int64Write(w.uint32(72), m.purgeOffset);
    if (m.lossOffset !== 0) int64Write(w.uint32(80), m.lossOffset);
    if (m.supersedingEnd !== 0) int64Write(w.uint32(88), m.supersedingEnd);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let currentLeader: CurrentLeader | undefined = undefined;
    let logStartOffset: number = 0;
    let endOffset: number = 0;
    let state: string = '';
    let lastBatch: BatchIdentity | undefined = undefined;
    let openTransactions: number = 0;
    let purgeOffset: number = 0;
    let lossOffset: number = 0;
    let supersedingEnd: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 32:
          logStartOffset = int64Read(r);
          break;
        case 40:
          endOffset = int64Read(r);
          break;
        case 50:
          state = r.string();
          break;
        case 58:
          lastBatch = readNested(r, BatchIdentity);
          break;
        case 64:
          openTransactions = r.uint32();
          break;
        case 72:
          purgeOffset = int64Read(r);
          break;
        case 80:
          lossOffset = int64Read(r);
          break;
        case 88:
          supersedingEnd = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, currentLeader, logStartOffset, endOffset, state, lastBatch, openTransactions, purgeOffset, lossOffset, supersedingEnd };
  },
});

/** The fields of a batch header by which a copier recognizes the batch in the source. */
export interface BatchIdentity {
  readonly baseOffset: number;
  readonly lastOffsetDelta: number;
  readonly crc: number;
  readonly attributes: number;
  readonly recordCount: number;
  readonly maxTimestamp: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
}
export const BatchIdentity: MessageCodec<BatchIdentity> = messageCodec<BatchIdentity>({
  empty: () => ({ baseOffset: 0, lastOffsetDelta: 0, crc: 0, attributes: 0, recordCount: 0, maxTimestamp: 0, producerId: 0, producerEpoch: 0, baseSequence: 0 }),
  write(w, m) {
    if (m.baseOffset !== 0) int64Write(w.uint32(8), m.baseOffset);
    if (m.lastOffsetDelta !== 0) w.uint32(16).int32(m.lastOffsetDelta);
    if (m.crc !== 0) w.uint32(24).uint32(m.crc);
    if (m.attributes !== 0) w.uint32(32).int32(m.attributes);
    if (m.recordCount !== 0) w.uint32(40).int32(m.recordCount);
    if (m.maxTimestamp !== 0) w.uint32(49).double(m.maxTimestamp);
    if (m.producerId !== 0) int64Write(w.uint32(56), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(64).int32(m.producerEpoch);
    if (m.baseSequence !== 0) w.uint32(72).int32(m.baseSequence);
  },
  read(r, end) {
    let baseOffset: number = 0;
    let lastOffsetDelta: number = 0;
    let crc: number = 0;
    let attributes: number = 0;
    let recordCount: number = 0;
    let maxTimestamp: number = 0;
    let producerId: number = 0;
    let producerEpoch: number = 0;
    let baseSequence: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          baseOffset = int64Read(r);
          break;
        case 16:
          lastOffsetDelta = r.int32();
          break;
        case 24:
          crc = r.uint32();
          break;
        case 32:
          attributes = r.int32();
          break;
        case 40:
          recordCount = r.int32();
          break;
        case 49:
          maxTimestamp = r.double();
          break;
        case 56:
          producerId = int64Read(r);
          break;
        case 64:
          producerEpoch = r.int32();
          break;
        case 72:
          baseSequence = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { baseOffset, lastOffsetDelta, crc, attributes, recordCount, maxTimestamp, producerId, producerEpoch, baseSequence };
  },
});

export interface DescribeMirrorRequest {
  readonly name: string;
  readonly peerClusterId: string;
}
export const DescribeMirrorRequest: MessageCodec<DescribeMirrorRequest> = messageCodec<DescribeMirrorRequest>({
  empty: () => ({ name: '', peerClusterId: '' }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.peerClusterId !== '') w.uint32(18).string(m.peerClusterId);
  },
  read(r, end) {
    let name: string = '';
    let peerClusterId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          peerClusterId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, peerClusterId };
  },
});

/** What a target asks its source, in a tagged field of Kafka's DescribeShareGroupOffsets. */
export interface MirrorSourceRequest {
  /** The request is refused by any other cluster. */
  readonly clusterId: string;
  readonly question:
    | { readonly kind: 'alter'; readonly value: AlterMirrorRequest }
    | { readonly kind: 'ends'; readonly value: FinalEndsRequest }
    | { readonly kind: 'cut'; readonly value: CutRequest }
    | undefined;
}
export const MirrorSourceRequest: MessageCodec<MirrorSourceRequest> = messageCodec<MirrorSourceRequest>({
  empty: () => ({ clusterId: '', question: undefined }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
    switch (m.question?.kind) {
      case 'alter':
        writeNested(w, 18, AlterMirrorRequest, m.question.value);
        break;
      case 'ends':
        writeNested(w, 26, FinalEndsRequest, m.question.value);
        break;
      case 'cut':
        writeNested(w, 34, CutRequest, m.question.value);
        break;
    }
  },
  read(r, end) {
    let clusterId: string = '';
    let question: MirrorSourceRequest['question'];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        case 18:
          question = { kind: 'alter', value: readNested(r, AlterMirrorRequest) };
          break;
        case 26:
          question = { kind: 'ends', value: readNested(r, FinalEndsRequest) };
          break;
        case 34:
          question = { kind: 'cut', value: readNested(r, CutRequest) };
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId, question };
  },
});

/** Asks a leader to confirm a fence. Without partitions, asks any broker that has the fence for its topics. */
export interface FinalEndsRequest {
  readonly name: string;
  readonly peerClusterId: string;
  readonly generation: number;
  readonly partitions: readonly MirroredPartition[];
}
export const FinalEndsRequest: MessageCodec<FinalEndsRequest> = messageCodec<FinalEndsRequest>({
  empty: () => ({ name: '', peerClusterId: '', generation: 0, partitions: [] }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.peerClusterId !== '') w.uint32(18).string(m.peerClusterId);
    if (m.generation !== 0) int64Write(w.uint32(24), m.generation);
    for (const item of m.partitions) writeNested(w, 34, MirroredPartition, item);
  },
  read(r, end) {
    let name: string = '';
    let peerClusterId: string = '';
    let generation: number = 0;
    const partitions: MirroredPartition[] = [];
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
          generation = int64Read(r);
          break;
        case 34:
          partitions.push(readNested(r, MirroredPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, peerClusterId, generation, partitions };
  },
});

export interface MirrorSourceResponse {
  readonly errorCode: number;
  readonly message: string;
  readonly altered?: AlterMirrorResponse | undefined;
  /** For each partition: `end_offset` and `open_transactions`, once the leader is closed and its log is replicated. */
  readonly ends: readonly MirroredResult[];
  /** Those in the scope of the fence. */
  readonly topics: readonly FencedTopic[];
  readonly cut?: Cut | undefined;
}
export const MirrorSourceResponse: MessageCodec<MirrorSourceResponse> = messageCodec<MirrorSourceResponse>({
  empty: () => ({ errorCode: 0, message: '', altered: undefined, ends: [], topics: [], cut: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.altered !== undefined) writeNested(w, 26, AlterMirrorResponse, m.altered);
    for (const item of m.ends) writeNested(w, 34, MirroredResult, item);
    for (const item of m.topics) writeNested(w, 42, FencedTopic, item);
    if (m.cut !== undefined) writeNested(w, 50, Cut, m.cut);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let altered: AlterMirrorResponse | undefined = undefined;
    const ends: MirroredResult[] = [];
    const topics: FencedTopic[] = [];
    let cut: Cut | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          altered = readNested(r, AlterMirrorResponse);
          break;
        case 34:
          ends.push(readNested(r, MirroredResult));
          break;
        case 42:
          topics.push(readNested(r, FencedTopic));
          break;
        case 50:
          cut = readNested(r, Cut);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, altered, ends, topics, cut };
  },
});

/**
 * Asks for a cut: a moment after this request at which each committed transaction has all its markers, and no other one
 * has a commit marker. It goes to the broker with the lowest id in the caller's metadata. Below level 19 of
 * metadata.version, the error is UNSUPPORTED_VERSION.
 */
export interface CutRequest {
  readonly scope?: MirrorScope | undefined;
  /** These are in the cut, even if they have no transactions any more. */
  readonly topicIds: readonly string[];
  /**
   * Only asks how far the partitions of `topic_ids` are compacted now, and which topics of `scope` have transactions in a
   * partition with a leader. It delays no commit, and the answer is no cut.
   */
  readonly isCheck: boolean;
}
export const CutRequest: MessageCodec<CutRequest> = messageCodec<CutRequest>({
  empty: () => ({ scope: undefined, topicIds: [], isCheck: false }),
  write(w, m) {
    if (m.scope !== undefined) writeNested(w, 10, MirrorScope, m.scope);
    for (const item of m.topicIds) w.uint32(18).string(item);
    if (m.isCheck !== false) w.uint32(24).bool(m.isCheck);
  },
  read(r, end) {
    let scope: MirrorScope | undefined = undefined;
    const topicIds: string[] = [];
    let isCheck: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          scope = readNested(r, MirrorScope);
          break;
        case 18:
          topicIds.push(r.string());
          break;
        case 24:
          isCheck = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { scope, topicIds, isCheck };
  },
});

export interface Cut {
  /** Those in the scope that have transactions in any partition, and that the caller may read. */
  readonly topics: readonly CutTopic[];
  /**
   * Of the groups in the scope that have committed in a transaction, and that the caller may describe. Only for topics in
   * the scope that it may describe.
   */
  readonly positions: readonly PointPosition[];
  /**
   * Of the consistent points that stand for the cluster's own copies among `topics`: the oldest time, and what they have
   * gone on without.
   */
  readonly pointMs: number | undefined;
  readonly leftOutTopics: readonly string[];
}
export const Cut: MessageCodec<Cut> = messageCodec<Cut>({
  empty: () => ({ topics: [], positions: [], pointMs: undefined, leftOutTopics: [] }),
  write(w, m) {
    for (const item of m.topics) writeNested(w, 10, CutTopic, item);
    for (const item of m.positions) writeNested(w, 18, PointPosition, item);
    if (m.pointMs !== undefined) int64Write(w.uint32(24), m.pointMs);
    for (const item of m.leftOutTopics) w.uint32(34).string(item);
  },
  read(r, end) {
    const topics: CutTopic[] = [];
    const positions: PointPosition[] = [];
    let pointMs: number | undefined = undefined;
    const leftOutTopics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(readNested(r, CutTopic));
          break;
        case 18:
          positions.push(readNested(r, PointPosition));
          break;
        case 24:
          pointMs = int64Read(r);
          break;
        case 34:
          leftOutTopics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, positions, pointMs, leftOutTopics };
  },
});

export interface CutTopic {
  readonly name: string;
  readonly topicId: string;
  /** By partition. */
  readonly partitions: readonly CutPartition[];
}
export const CutTopic: MessageCodec<CutTopic> = messageCodec<CutTopic>({
  empty: () => ({ name: '', topicId: '', partitions: [] }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    for (const item of m.partitions) writeNested(w, 26, CutPartition, item);
  },
  read(r, end) {
    let name: string = '';
    let topicId: string = '';
    const partitions: CutPartition[] = [];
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
          partitions.push(readNested(r, CutPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topicId, partitions };
  },
});

export interface CutPartition {
  readonly startOffset: number;
  readonly stableOffset: number;
  readonly endOffset: number;
  /** No record at or above this offset has made compaction remove another record. */
  readonly compactedOffset: number;
}
export const CutPartition: MessageCodec<CutPartition> = messageCodec<CutPartition>({
  empty: () => ({ startOffset: 0, stableOffset: 0, endOffset: 0, compactedOffset: 0 }),
  write(w, m) {
    if (m.startOffset !== 0) int64Write(w.uint32(8), m.startOffset);
    if (m.stableOffset !== 0) int64Write(w.uint32(16), m.stableOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(24), m.endOffset);
    if (m.compactedOffset !== 0) int64Write(w.uint32(32), m.compactedOffset);
  },
  read(r, end) {
    let startOffset: number = 0;
    let stableOffset: number = 0;
    let endOffset: number = 0;
    let compactedOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          startOffset = int64Read(r);
          break;
        case 16:
          stableOffset = int64Read(r);
          break;
        case 24:
          endOffset = int64Read(r);
          break;
        case 32:
          compactedOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { startOffset, stableOffset, endOffset, compactedOffset };
  },
});

export interface FencedTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitionCount: number;
}
export const FencedTopic: MessageCodec<FencedTopic> = messageCodec<FencedTopic>({
  empty: () => ({ name: '', topicId: '', partitionCount: 0 }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partitionCount !== 0) w.uint32(24).int32(m.partitionCount);
  },
  read(r, end) {
    let name: string = '';
    let topicId: string = '';
    let partitionCount: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 24:
          partitionCount = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, topicId, partitionCount };
  },
});

export interface DescribePositionsRequest {
  readonly topicIds: readonly string[];
  /** False: consumer groups. */
  readonly ofQueues: boolean;
  readonly withStates: boolean;
  /** `next_page` of the response before; empty for the first page. */
  readonly page: string;
  readonly withDeclarations: boolean;
  readonly comparedLeaders: readonly ComparedLeader[];
}
export const DescribePositionsRequest: MessageCodec<DescribePositionsRequest> = messageCodec<DescribePositionsRequest>({
  empty: () => ({ topicIds: [], ofQueues: false, withStates: false, page: '', withDeclarations: false, comparedLeaders: [] }),
  write(w, m) {
    for (const item of m.topicIds) w.uint32(10).string(item);
    if (m.ofQueues !== false) w.uint32(16).bool(m.ofQueues);
    if (m.withStates !== false) w.uint32(24).bool(m.withStates);
    if (m.page !== '') w.uint32(34).string(m.page);
    if (m.withDeclarations !== false) w.uint32(40).bool(m.withDeclarations);
    for (const item of m.comparedLeaders) writeNested(w, 50, ComparedLeader, item);
  },
  read(r, end) {
    const topicIds: string[] = [];
    let ofQueues: boolean = false;
    let withStates: boolean = false;
    let page: string = '';
    let withDeclarations: boolean = false;
    const comparedLeaders: ComparedLeader[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicIds.push(r.string());
          break;
        case 16:
          ofQueues = r.bool();
          break;
        case 24:
          withStates = r.bool();
          break;
        case 34:
          page = r.string();
          break;
        case 40:
          withDeclarations = r.bool();
          break;
        case 50:
          comparedLeaders.push(readNested(r, ComparedLeader));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicIds, ofQueues, withStates, page, withDeclarations, comparedLeaders };
  },
});

/** The last leader of a queue's state, in one of the request's topics. */
export interface ComparedLeader {
  readonly topicId: string;
  readonly partition: number;
  readonly leader: LastShareLeader | undefined;
}
export const ComparedLeader: MessageCodec<ComparedLeader> = messageCodec<ComparedLeader>({
  empty: () => ({ topicId: '', partition: 0, leader: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leader !== undefined) writeNested(w, 26, LastShareLeader, m.leader);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leader: LastShareLeader | undefined = undefined;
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
          leader = readNested(r, LastShareLeader);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leader };
  },
});

/** Without the groups and topics that the client may not describe. */
export interface DescribePositionsResponse {
  readonly errorCode: number;
  readonly coverage: Coverage | undefined;
  /** Stopped topics with mirror.closed.groups or mirror.closed.queues, as this broker knows them. */
  readonly closedTopicIds: readonly string[];
  readonly active: readonly ActiveGroup[];
  readonly states: readonly QueueState[];
  /** Empty after the last states. */
  readonly nextPage: string;
  /** Topics in which a group that the client may not describe has a position. */
  readonly hiddenTopicIds: readonly string[];
  readonly declarations: KnownDeclarations | undefined;
  /**
   * For each of `compared_leaders`: the offset up to which the log still has that leader's records. It is -1 if this
   * broker does not lead the partition, or cannot tell yet.
   */
  readonly sharedEnds: readonly number[];
}
export const DescribePositionsResponse: MessageCodec<DescribePositionsResponse> = messageCodec<DescribePositionsResponse>({
  empty: () => ({ errorCode: 0, coverage: undefined, closedTopicIds: [], active: [], states: [], nextPage: '', hiddenTopicIds: [], declarations: undefined, sharedEnds: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.coverage !== undefined) writeNested(w, 18, Coverage, m.coverage);
    for (const item of m.closedTopicIds) w.uint32(26).string(item);
    for (const item of m.active) writeNested(w, 34, ActiveGroup, item);
    for (const item of m.states) writeNested(w, 42, QueueState, item);
    if (m.nextPage !== '') w.uint32(50).string(m.nextPage);
    for (const item of m.hiddenTopicIds) w.uint32(58).string(item);
    if (m.declarations !== undefined) writeNested(w, 66, KnownDeclarations, m.declarations);
    if (m.sharedEnds.length > 0) {
      w.uint32(74).fork();
      for (const item of m.sharedEnds) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    let errorCode: number = 0;
    let coverage: Coverage | undefined = undefined;
    const closedTopicIds: string[] = [];
    const active: ActiveGroup[] = [];
    const states: QueueState[] = [];
    let nextPage: string = '';
    const hiddenTopicIds: string[] = [];
    let declarations: KnownDeclarations | undefined = undefined;
    const sharedEnds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          coverage = readNested(r, Coverage);
          break;
        case 26:
          closedTopicIds.push(r.string());
          break;
        case 34:
          active.push(readNested(r, ActiveGroup));
          break;
        case 42:
          states.push(readNested(r, QueueState));
          break;
        case 50:
          nextPage = r.string();
          break;
        case 58:
          hiddenTopicIds.push(r.string());
          break;
        case 66:
          declarations = readNested(r, KnownDeclarations);
          break;
        case 72:
          sharedEnds.push(int64Read(r));
          break;
        case 74:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) sharedEnds.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, coverage, closedTopicIds, active, states, nextPage, hiddenTopicIds, declarations, sharedEnds };
  },
});

/** The stored declarations of queues, as one broker knows them. */
export interface KnownDeclarations {
  readonly metadataOffset: number;
  /** Without the topics whose configs the client may not describe. */
  readonly topics: readonly TopicDeclarations[];
  /** For the partitions that this broker leads. */
  readonly shortEpochs: readonly ShortEpoch[];
}
export const KnownDeclarations: MessageCodec<KnownDeclarations> = messageCodec<KnownDeclarations>({
  empty: () => ({ metadataOffset: 0, topics: [], shortEpochs: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.topics) writeNested(w, 18, TopicDeclarations, item);
    for (const item of m.shortEpochs) writeNested(w, 26, ShortEpoch, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const topics: TopicDeclarations[] = [];
    const shortEpochs: ShortEpoch[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          topics.push(readNested(r, TopicDeclarations));
          break;
        case 26:
          shortEpochs.push(readNested(r, ShortEpoch));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, topics, shortEpochs };
  },
});

export interface TopicDeclarations {
  readonly topicId: string;
  /** Also those of deleted queues. */
  readonly records: readonly QueueRecord[];
  /** Its queue.groups. */
  readonly listed: readonly string[];
  /** The current one of each partition. */
  readonly leaderEpochs: readonly number[];
}
export const TopicDeclarations: MessageCodec<TopicDeclarations> = messageCodec<TopicDeclarations>({
  empty: () => ({ topicId: '', records: [], listed: [], leaderEpochs: [] }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    for (const item of m.records) writeNested(w, 18, QueueRecord, item);
    for (const item of m.listed) w.uint32(26).string(item);
    if (m.leaderEpochs.length > 0) {
      w.uint32(34).fork();
      for (const item of m.leaderEpochs) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let topicId: string = '';
    const records: QueueRecord[] = [];
    const listed: string[] = [];
    const leaderEpochs: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 18:
          records.push(readNested(r, QueueRecord));
          break;
        case 26:
          listed.push(r.string());
          break;
        case 32:
          leaderEpochs.push(r.int32());
          break;
        case 34:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) leaderEpochs.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, records, listed, leaderEpochs };
  },
});

/** A leader epoch that ends earlier than the start of a queue says, because the log has lost records since. */
export interface ShortEpoch {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly endOffset: number;
}
export const ShortEpoch: MessageCodec<ShortEpoch> = messageCodec<ShortEpoch>({
  empty: () => ({ topicId: '', partition: 0, leaderEpoch: 0, endOffset: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.endOffset !== 0) int64Write(w.uint32(32), m.endOffset);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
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
          leaderEpoch = r.int32();
          break;
        case 32:
          endOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leaderEpoch, endOffset };
  },
});

/** A queue with workers, or a group whose position is about to change. */
export interface ActiveGroup {
  readonly groupId: string;
  /** Jobs are running, or a commit or an acknowledgement is under way. */
  readonly isBusy: boolean;
}
export const ActiveGroup: MessageCodec<ActiveGroup> = messageCodec<ActiveGroup>({
  empty: () => ({ groupId: '', isBusy: false }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.isBusy !== false) w.uint32(16).bool(m.isBusy);
  },
  read(r, end) {
    let groupId: string = '';
    let isBusy: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 16:
          isBusy = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, isBusy };
  },
});

export interface QueueState {
  readonly topicId: string;
  /** An encoded moldau.tier.v1.KeptShareState, which names the group and the partition. */
  readonly state: Uint8Array;
  /** Changes when the state is replaced. */
  readonly stateEpoch: number;
  readonly isMirrored: boolean;
}
export const QueueState: MessageCodec<QueueState> = messageCodec<QueueState>({
  empty: () => ({ topicId: '', state: NO_BYTES, stateEpoch: 0, isMirrored: false }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.state.length > 0) w.uint32(18).bytes(m.state);
    if (m.stateEpoch !== 0) w.uint32(24).int32(m.stateEpoch);
    if (m.isMirrored !== false) w.uint32(32).bool(m.isMirrored);
  },
  read(r, end) {
    let topicId: string = '';
    let state: Uint8Array = NO_BYTES;
    let stateEpoch: number = 0;
    let isMirrored: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 18:
          state = r.ownBytes();
          break;
        case 24:
          stateEpoch = r.int32();
          break;
        case 32:
          isMirrored = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, state, stateEpoch, isMirrored };
  },
});

/** The last leader that has opened a share state. An unclean election may have replaced its records since. */
export interface LastShareLeader {
  readonly leaderEpoch: number;
  /** The latest epochs in its log; empty if they are unknown. */
  readonly epochs: readonly ShareEpochStart[];
}
export const LastShareLeader: MessageCodec<LastShareLeader> = messageCodec<LastShareLeader>({
  empty: () => ({ leaderEpoch: 0, epochs: [] }),
  write(w, m) {
    if (m.leaderEpoch !== 0) w.uint32(8).int32(m.leaderEpoch);
    for (const item of m.epochs) writeNested(w, 18, ShareEpochStart, item);
  },
  read(r, end) {
    let leaderEpoch: number = 0;
    const epochs: ShareEpochStart[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          leaderEpoch = r.int32();
          break;
        case 18:
          epochs.push(readNested(r, ShareEpochStart));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { leaderEpoch, epochs };
  },
});

export interface ShareEpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}
export const ShareEpochStart: MessageCodec<ShareEpochStart> = messageCodec<ShareEpochStart>({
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

export interface MirrorOffsetsRequest {
  readonly groupId: string;
  readonly offsets: readonly OffsetToMirror[];
  /** A copier sends turn 0. Once a failover moves the group, a request with an old turn gets INVALID_RECORD_STATE. */
  readonly guard?: MirrorGuard | undefined;
}
export const MirrorOffsetsRequest: MessageCodec<MirrorOffsetsRequest> = messageCodec<MirrorOffsetsRequest>({
  empty: () => ({ groupId: '', offsets: [], guard: undefined }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    for (const item of m.offsets) writeNested(w, 18, OffsetToMirror, item);
    if (m.guard !== undefined) writeNested(w, 122, MirrorGuard, m.guard);
  },
  read(r, end) {
    let groupId: string = '';
    const offsets: OffsetToMirror[] = [];
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          offsets.push(readNested(r, OffsetToMirror));
          break;
        case 122:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, offsets, guard };
  },
});

export interface OffsetToMirror {
  readonly topicId: string;
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string;
  /** -1: none is stored. */
  readonly expectedOffset: number;
  /** Deletes the stored offset. */
  readonly isDeleted: boolean;
}
export const OffsetToMirror: MessageCodec<OffsetToMirror> = messageCodec<OffsetToMirror>({
  empty: () => ({ topicId: '', partition: 0, offset: 0, metadata: '', expectedOffset: 0, isDeleted: false }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
    if (m.metadata !== '') w.uint32(34).string(m.metadata);
    if (m.expectedOffset !== 0) int64Write(w.uint32(40), m.expectedOffset);
    if (m.isDeleted !== false) w.uint32(48).bool(m.isDeleted);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let metadata: string = '';
    let expectedOffset: number = 0;
    let isDeleted: boolean = false;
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
          offset = int64Read(r);
          break;
        case 34:
          metadata = r.string();
          break;
        case 40:
          expectedOffset = int64Read(r);
          break;
        case 48:
          isDeleted = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, offset, metadata, expectedOffset, isDeleted };
  },
});

export interface MirrorQueueRequest {
  readonly topicId: string;
  /** As in QueueState. */
  readonly state: Uint8Array;
  /** -1: no state is stored. */
  readonly expectedStateEpoch: number;
  /** Deletes the stored state, which `state` repeats. */
  readonly isDeleted: boolean;
  /** As in MirrorOffsetsRequest. */
  readonly guard?: MirrorGuard | undefined;
}
export const MirrorQueueRequest: MessageCodec<MirrorQueueRequest> = messageCodec<MirrorQueueRequest>({
  empty: () => ({ topicId: '', state: NO_BYTES, expectedStateEpoch: 0, isDeleted: false, guard: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.state.length > 0) w.uint32(18).bytes(m.state);
    if (m.expectedStateEpoch !== 0) w.uint32(24).int32(m.expectedStateEpoch);
    if (m.isDeleted !== false) w.uint32(32).bool(m.isDeleted);
    if (m.guard !== undefined) writeNested(w, 122, MirrorGuard, m.guard);
  },
  read(r, end) {
    let topicId: string = '';
    let state: Uint8Array = NO_BYTES;
    let expectedStateEpoch: number = 0;
    let isDeleted: boolean = false;
    let guard: MirrorGuard | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 18:
          state = r.ownBytes();
          break;
        case 24:
          expectedStateEpoch = r.int32();
          break;
        case 32:
          isDeleted = r.bool();
          break;
        case 122:
          guard = readNested(r, MirrorGuard);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, state, expectedStateEpoch, isDeleted, guard };
  },
});

export interface MirrorQueueResponse {
  readonly errorCode: number;
}
export const MirrorQueueResponse: MessageCodec<MirrorQueueResponse> = messageCodec<MirrorQueueResponse>({
  empty: () => ({ errorCode: 0 }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
  },
  read(r, end) {
    let errorCode: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode };
  },
});

export interface ClaimPositionsRequest {
  readonly topics: readonly ClaimedTopic[];
  readonly ofQueues: boolean;
  /** Marks only offsets without a leader epoch, as mirrors commit them below level 17, and lowers none. */
  readonly isUpgrade: boolean;
  /** From level 19. Each replaces an offset that is not lower, with its metadata. The state of a queue is cut there. */
  readonly positions: readonly PointPosition[];
}
export const ClaimPositionsRequest: MessageCodec<ClaimPositionsRequest> = messageCodec<ClaimPositionsRequest>({
  empty: () => ({ topics: [], ofQueues: false, isUpgrade: false, positions: [] }),
  write(w, m) {
    for (const item of m.topics) writeNested(w, 10, ClaimedTopic, item);
    if (m.ofQueues !== false) w.uint32(16).bool(m.ofQueues);
    if (m.isUpgrade !== false) w.uint32(24).bool(m.isUpgrade);
    for (const item of m.positions) writeNested(w, 34, PointPosition, item);
  },
  read(r, end) {
    const topics: ClaimedTopic[] = [];
    let ofQueues: boolean = false;
    let isUpgrade: boolean = false;
    const positions: PointPosition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(readNested(r, ClaimedTopic));
          break;
        case 16:
          ofQueues = r.bool();
          break;
        case 24:
          isUpgrade = r.bool();
          break;
        case 34:
          positions.push(readNested(r, PointPosition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, ofQueues, isUpgrade, positions };
  },
});

export interface ClaimedTopic {
  readonly topicId: string;
  /** By partition; 0 for further partitions. Positions are lowered to them. */
  readonly endOffsets: readonly number[];
}
export const ClaimedTopic: MessageCodec<ClaimedTopic> = messageCodec<ClaimedTopic>({
  empty: () => ({ topicId: '', endOffsets: [] }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.endOffsets.length > 0) {
      w.uint32(18).fork();
      for (const item of m.endOffsets) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    let topicId: string = '';
    const endOffsets: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          endOffsets.push(int64Read(r));
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) endOffsets.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, endOffsets };
  },
});

export interface ClaimPositionsResponse {
  readonly errorCode: number;
  readonly coverage: Coverage | undefined;
}
export const ClaimPositionsResponse: MessageCodec<ClaimPositionsResponse> = messageCodec<ClaimPositionsResponse>({
  empty: () => ({ errorCode: 0, coverage: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.coverage !== undefined) writeNested(w, 18, Coverage, m.coverage);
  },
  read(r, end) {
    let errorCode: number = 0;
    let coverage: Coverage | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          coverage = readNested(r, Coverage);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, coverage };
  },
});

export interface DescribeDeclarationsRequest {
  readonly topics: readonly string[];
}
export const DescribeDeclarationsRequest: MessageCodec<DescribeDeclarationsRequest> = messageCodec<DescribeDeclarationsRequest>({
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

export interface DescribeDeclarationsResponse {
  readonly declarations: readonly DescribedDeclaration[];
}
export const DescribeDeclarationsResponse: MessageCodec<DescribeDeclarationsResponse> = messageCodec<DescribeDeclarationsResponse>({
  empty: () => ({ declarations: [] }),
  write(w, m) {
    for (const item of m.declarations) writeNested(w, 10, DescribedDeclaration, item);
  },
  read(r, end) {
    const declarations: DescribedDeclaration[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          declarations.push(readNested(r, DescribedDeclaration));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { declarations };
  },
});

export interface DescribedDeclaration {
  readonly topic: string;
  readonly record: QueueRecord | undefined;
}
export const DescribedDeclaration: MessageCodec<DescribedDeclaration> = messageCodec<DescribedDeclaration>({
  empty: () => ({ topic: '', record: undefined }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.record !== undefined) writeNested(w, 18, QueueRecord, m.record);
  },
  read(r, end) {
    let topic: string = '';
    let record: QueueRecord | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 18:
          record = readNested(r, QueueRecord);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, record };
  },
});

export interface SummarizeReplicaRequest {
  readonly topicId: string;
  readonly partition: number;
  /** The range may be empty. An end above the replica's high watermark gets OFFSET_NOT_AVAILABLE. */
  readonly fromOffset: number;
  readonly endOffset: number;
  /** The 16 bytes with which keys are hashed. Empty: no batch is decompressed, and the response has no records. */
  readonly keySecret: Uint8Array;
  readonly withKeys: boolean;
  /** Asks the leader for the bucket's copy. Its stable end is the summary's last stable offset and high watermark. */
  readonly fromBucket: boolean;
}
export const SummarizeReplicaRequest: MessageCodec<SummarizeReplicaRequest> = messageCodec<SummarizeReplicaRequest>({
  empty: () => ({ topicId: '', partition: 0, fromOffset: 0, endOffset: 0, keySecret: NO_BYTES, withKeys: false, fromBucket: false }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.fromOffset !== 0) int64Write(w.uint32(24), m.fromOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(32), m.endOffset);
    if (m.keySecret.length > 0) w.uint32(42).bytes(m.keySecret);
    if (m.withKeys !== false) w.uint32(48).bool(m.withKeys);
    if (m.fromBucket !== false) w.uint32(56).bool(m.fromBucket);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let fromOffset: number = 0;
    let endOffset: number = 0;
    let keySecret: Uint8Array = NO_BYTES;
    let withKeys: boolean = false;
    let fromBucket: boolean = false;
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
          fromOffset = int64Read(r);
          break;
        case 32:
          endOffset = int64Read(r);
          break;
        case 42:
          keySecret = r.ownBytes();
          break;
        case 48:
          withKeys = r.bool();
          break;
        case 56:
          fromBucket = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, fromOffset, endOffset, keySecret, withKeys, fromBucket };
  },
});

export interface ReplicaSummary {
  readonly logStart: number;
  readonly lastStableOffset: number;
  readonly highWatermark: number;
  /** Compaction may remove records below this offset. */
  readonly compactableEnd: number;
  /** The summary covers the range up to here. */
  readonly nextOffset: number;
  /** Of the offsets and checksums of the committed batches. */
  readonly batchesChecksum: number;
  /** Whether an offset has neither a record, committed or not, nor a marker. */
  readonly hasGaps: boolean;
  /** What a consumer with read_committed gets. Records of open transactions are left out. */
  readonly records: readonly RecordSummary[];
  readonly isTiered: boolean;
  /** Whether only a tombstone supersedes the earlier records of its key (key.index=history). */
  readonly keepsHistory: boolean;
}
export const ReplicaSummary: MessageCodec<ReplicaSummary> = messageCodec<ReplicaSummary>({
  empty: () => ({ logStart: 0, lastStableOffset: 0, highWatermark: 0, compactableEnd: 0, nextOffset: 0, batchesChecksum: 0, hasGaps: false, records: [], isTiered: false, keepsHistory: false }),
  write(w, m) {
    if (m.logStart !== 0) int64Write(w.uint32(8), m.logStart);
    if (m.lastStableOffset !== 0) int64Write(w.uint32(16), m.lastStableOffset);
    if (m.highWatermark !== 0) int64Write(w.uint32(24), m.highWatermark);
    if (m.compactableEnd !== 0) int64Write(w.uint32(32), m.compactableEnd);
    if (m.nextOffset !== 0) int64Write(w.uint32(40), m.nextOffset);
    if (m.batchesChecksum !== 0) w.uint32(48).uint32(m.batchesChecksum);
    if (m.hasGaps !== false) w.uint32(56).bool(m.hasGaps);
    for (const item of m.records) writeNested(w, 66, RecordSummary, item);
    if (m.isTiered !== false) w.uint32(72).bool(m.isTiered);
    if (m.keepsHistory !== false) w.uint32(80).bool(m.keepsHistory);
  },
  read(r, end) {
    let logStart: number = 0;
    let lastStableOffset: number = 0;
    let highWatermark: number = 0;
    let compactableEnd: number = 0;
    let nextOffset: number = 0;
    let batchesChecksum: number = 0;
    let hasGaps: boolean = false;
    const records: RecordSummary[] = [];
    let isTiered: boolean = false;
    let keepsHistory: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          logStart = int64Read(r);
          break;
        case 16:
          lastStableOffset = int64Read(r);
          break;
        case 24:
          highWatermark = int64Read(r);
          break;
        case 32:
          compactableEnd = int64Read(r);
          break;
        case 40:
          nextOffset = int64Read(r);
          break;
        case 48:
          batchesChecksum = r.uint32();
          break;
        case 56:
          hasGaps = r.bool();
          break;
        case 66:
          records.push(readNested(r, RecordSummary));
          break;
        case 72:
          isTiered = r.bool();
          break;
        case 80:
          keepsHistory = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { logStart, lastStableOffset, highWatermark, compactableEnd, nextOffset, batchesChecksum, hasGaps, records, isTiered, keepsHistory };
  },
});

export interface RecordSummary {
  readonly offset: number;
  /** In base64. Empty for a record without a key. */
  readonly keyHash: string;
  /** Of its timestamp, key, value and headers. */
  readonly checksum: number;
  readonly isTombstone: boolean;
  /** All declared queues of the topic have finished it, so other replicas may have removed it. */
  readonly isFinished: boolean;
  /** Its first 256 bytes, with `with_keys`. */
  readonly key: Uint8Array | undefined;
}
export const RecordSummary: MessageCodec<RecordSummary> = messageCodec<RecordSummary>({
  empty: () => ({ offset: 0, keyHash: '', checksum: 0, isTombstone: false, isFinished: false, key: undefined }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
    if (m.keyHash !== '') w.uint32(18).string(m.keyHash);
    if (m.checksum !== 0) w.uint32(24).uint32(m.checksum);
    if (m.isTombstone !== false) w.uint32(32).bool(m.isTombstone);
    if (m.isFinished !== false) w.uint32(40).bool(m.isFinished);
    if (m.key !== undefined) w.uint32(50).bytes(m.key);
  },
  read(r, end) {
    let offset: number = 0;
    let keyHash: string = '';
    let checksum: number = 0;
    let isTombstone: boolean = false;
    let isFinished: boolean = false;
    let key: Uint8Array | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offset = int64Read(r);
          break;
        case 18:
          keyHash = r.string();
          break;
        case 24:
          checksum = r.uint32();
          break;
        case 32:
          isTombstone = r.bool();
          break;
        case 40:
          isFinished = r.bool();
          break;
        case 50:
          key = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset, keyHash, checksum, isTombstone, isFinished, key };
  },
});

export interface DescribeReplicaCopyRequest {
  readonly topicId: string;
  readonly partition: number;
}
export const DescribeReplicaCopyRequest: MessageCodec<DescribeReplicaCopyRequest> = messageCodec<DescribeReplicaCopyRequest>({
  empty: () => ({ topicId: '', partition: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition };
  },
});

export interface DescribeReplicaCopyResponse {
  readonly metadataOffset: number;
  /** Whether a new copy is requested, and has not replaced the replica yet. */
  readonly isCopying: boolean;
  readonly copiedEnd: number;
  readonly isInSync: boolean;
  /** Whether a repair since the start of the broker has ended without replacing the replica. */
  readonly isGivenUp: boolean;
}
export const DescribeReplicaCopyResponse: MessageCodec<DescribeReplicaCopyResponse> = messageCodec<DescribeReplicaCopyResponse>({
  empty: () => ({ metadataOffset: 0, isCopying: false, copiedEnd: 0, isInSync: false, isGivenUp: false }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.isCopying !== false) w.uint32(16).bool(m.isCopying);
    if (m.copiedEnd !== 0) int64Write(w.uint32(24), m.copiedEnd);
    if (m.isInSync !== false) w.uint32(32).bool(m.isInSync);
    if (m.isGivenUp !== false) w.uint32(40).bool(m.isGivenUp);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let isCopying: boolean = false;
    let copiedEnd: number = 0;
    let isInSync: boolean = false;
    let isGivenUp: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 16:
          isCopying = r.bool();
          break;
        case 24:
          copiedEnd = int64Read(r);
          break;
        case 32:
          isInSync = r.bool();
          break;
        case 40:
          isGivenUp = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, isCopying, copiedEnd, isInSync, isGivenUp };
  },
});

export interface ListShareStartsRequest {
  readonly groupId: string;
  readonly topicId: string;
}
export const ListShareStartsRequest: MessageCodec<ListShareStartsRequest> = messageCodec<ListShareStartsRequest>({
  empty: () => ({ groupId: '', topicId: '' }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId };
  },
});

export interface ListShareStartsResponse {
  readonly partitions: readonly number[];
}
export const ListShareStartsResponse: MessageCodec<ListShareStartsResponse> = messageCodec<ListShareStartsResponse>({
  empty: () => ({ partitions: [] }),
  write(w, m) {
    if (m.partitions.length > 0) {
      w.uint32(10).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    const partitions: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          partitions.push(r.int32());
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitions };
  },
});

export interface StartShareRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partitions: readonly number[];
  readonly start: ShareStart;
}
export const StartShareRequest: MessageCodec<StartShareRequest> = messageCodec<StartShareRequest>({
  empty: () => ({ groupId: '', topicId: '', partitions: [], start: shareStartCodec.empty }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partitions.length > 0) {
      w.uint32(26).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
    if (m.start !== shareStartCodec.empty) w.uint32(32).int32(shareStartCodec.number(m.start));
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    const partitions: number[] = [];
    let start: ShareStart = shareStartCodec.empty;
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
          partitions.push(r.int32());
          break;
        case 26:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        case 32:
          start = shareStartCodec.name(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partitions, start };
  },
});

export interface StartShareResponse {
  /** In the order of the partitions. */
  readonly results: readonly StartShareResult[];
}
export const StartShareResponse: MessageCodec<StartShareResponse> = messageCodec<StartShareResponse>({
  empty: () => ({ results: [] }),
  write(w, m) {
    for (const item of m.results) writeNested(w, 10, StartShareResult, item);
  },
  read(r, end) {
    const results: StartShareResult[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          results.push(readNested(r, StartShareResult));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { results };
  },
});

export interface StartShareResult {
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
  /** Number of offsets in the log before the start, if this leader has fixed it. */
  readonly skippedOffsets: number;
}
export const StartShareResult: MessageCodec<StartShareResult> = messageCodec<StartShareResult>({
  empty: () => ({ errorCode: 0, message: '', currentLeader: undefined, skippedOffsets: 0 }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.currentLeader !== undefined) writeNested(w, 26, CurrentLeader, m.currentLeader);
    if (m.skippedOffsets !== 0) int64Write(w.uint32(32), m.skippedOffsets);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let currentLeader: CurrentLeader | undefined = undefined;
    let skippedOffsets: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 32:
          skippedOffsets = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, currentLeader, skippedOffsets };
  },
});

export interface ShareRequest {
  readonly subscribe: readonly ShareSubscribe[];
  /** Numbers of subscriptions to end. Records that were pushed can still be acknowledged. */
  readonly unsubscribe: readonly number[];
  readonly credit: readonly ShareCredit[];
  readonly acknowledgements: readonly ShareAcknowledgement[];
  /** Absent if it is unchanged. Without one, only the credit of the subscriptions limits the pushes. */
  readonly limit: ShareLimit | undefined;
  readonly take: ShareTake | undefined;
}
export const ShareRequest: MessageCodec<ShareRequest> = messageCodec<ShareRequest>({
  empty: () => ({ subscribe: [], unsubscribe: [], credit: [], acknowledgements: [], limit: undefined, take: undefined }),
  write(w, m) {
    for (const item of m.subscribe) writeNested(w, 10, ShareSubscribe, item);
    if (m.unsubscribe.length > 0) {
      w.uint32(18).fork();
      for (const item of m.unsubscribe) w.uint32(item);
      w.ldelim();
    }
    for (const item of m.credit) writeNested(w, 26, ShareCredit, item);
    for (const item of m.acknowledgements) writeNested(w, 34, ShareAcknowledgement, item);
    if (m.limit !== undefined) writeNested(w, 42, ShareLimit, m.limit);
    if (m.take !== undefined) writeNested(w, 50, ShareTake, m.take);
  },
  read(r, end) {
    const subscribe: ShareSubscribe[] = [];
    const unsubscribe: number[] = [];
    const credit: ShareCredit[] = [];
    const acknowledgements: ShareAcknowledgement[] = [];
    let limit: ShareLimit | undefined = undefined;
    let take: ShareTake | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          subscribe.push(readNested(r, ShareSubscribe));
          break;
        case 16:
          unsubscribe.push(r.uint32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) unsubscribe.push(r.uint32());
          break;
        case 26:
          credit.push(readNested(r, ShareCredit));
          break;
        case 34:
          acknowledgements.push(readNested(r, ShareAcknowledgement));
          break;
        case 42:
          limit = readNested(r, ShareLimit);
          break;
        case 50:
          take = readNested(r, ShareTake);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscribe, unsubscribe, credit, acknowledgements, limit, take };
  },
});

/** Answers an offer: the member holds no record of any broker, and starts none until the offer is withdrawn. */
export interface ShareTake {
  readonly subscription: number;
  readonly offer: number;
}
export const ShareTake: MessageCodec<ShareTake> = messageCodec<ShareTake>({
  empty: () => ({ subscription: 0, offer: 0 }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.offer !== 0) int64Write(w.uint32(16), m.offer);
  },
  read(r, end) {
    let subscription: number = 0;
    let offer: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          offer = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, offer };
  },
});

/** Limits all subscriptions of the stream together, so that a member with few workers can subscribe to many partitions. */
export interface ShareLimit {
  /**
   * Number of records that the broker may push from the beginning of the stream on. It may be lowered, for example to the
   * number of received records when all workers are busy.
   */
  readonly records: number;
}
export const ShareLimit: MessageCodec<ShareLimit> = messageCodec<ShareLimit>({
  empty: () => ({ records: 0 }),
  write(w, m) {
    if (m.records !== 0) int64Write(w.uint32(8), m.records);
  },
  read(r, end) {
    let records: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          records = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { records };
  },
});

export interface ShareSubscribe {
  /** Chosen by the client. A number may be used again only when no record of its earlier subscription is outstanding. */
  readonly subscription: number;
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  /**
   * Number of records that the broker may push. With one credit for each idle worker, no record waits for its handler
   * while its lock is running.
   */
  readonly creditRecords: number;
  /**
   * After a crash, a record's last attempt is alone: it goes to a member that holds nothing of this broker. With this field
   * the broker offers it first, so that the member can also finish the records of other brokers.
   */
  readonly wantsOffers: boolean;
  /** Ignored if the group allows no renewals. */
  readonly claimant: ShareClaimant | undefined;
}
export const ShareSubscribe: MessageCodec<ShareSubscribe> = messageCodec<ShareSubscribe>({
  empty: () => ({ subscription: 0, groupId: '', topicId: '', partition: 0, creditRecords: 0, wantsOffers: false, claimant: undefined }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.groupId !== '') w.uint32(18).string(m.groupId);
    if (m.topicId !== '') w.uint32(26).string(m.topicId);
    if (m.partition !== 0) w.uint32(32).int32(m.partition);
    if (m.creditRecords !== 0) w.uint32(40).uint32(m.creditRecords);
    if (m.wantsOffers !== false) w.uint32(48).bool(m.wantsOffers);
    if (m.claimant !== undefined) writeNested(w, 58, ShareClaimant, m.claimant);
  },
  read(r, end) {
    let subscription: number = 0;
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let creditRecords: number = 0;
    let wantsOffers: boolean = false;
    let claimant: ShareClaimant | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 18:
          groupId = r.string();
          break;
        case 26:
          topicId = r.string();
          break;
        case 32:
          partition = r.int32();
          break;
        case 40:
          creditRecords = r.uint32();
          break;
        case 48:
          wantsOffers = r.bool();
          break;
        case 58:
          claimant = readNested(r, ShareClaimant);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, groupId, topicId, partition, creditRecords, wantsOffers, claimant };
  },
});

/** A member that claims its records at the next leader, or over its next stream. It renews each lock within 12 s. */
export interface ShareClaimant {
  /** A secret of 16 to 64 characters, the same on all its streams. */
  readonly id: string;
  /** Time in ms for which its work may keep it from renewing; at most an hour. Its locks last this much longer than lock_ms. */
  readonly blockedMsMax: number;
  /** Time in ms since it has started. It tells a member that was blocked from a new one. */
  readonly ageMs: number;
}
export const ShareClaimant: MessageCodec<ShareClaimant> = messageCodec<ShareClaimant>({
  empty: () => ({ id: '', blockedMsMax: 0, ageMs: 0 }),
  write(w, m) {
    if (m.id !== '') w.uint32(10).string(m.id);
    if (m.blockedMsMax !== 0) w.uint32(16).uint32(m.blockedMsMax);
    if (m.ageMs !== 0) int64Write(w.uint32(24), m.ageMs);
  },
  read(r, end) {
    let id: string = '';
    let blockedMsMax: number = 0;
    let ageMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          id = r.string();
          break;
        case 16:
          blockedMsMax = r.uint32();
          break;
        case 24:
          ageMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { id, blockedMsMax, ageMs };
  },
});

/** Adds to the credit of a subscription, usually after an acknowledgement. */
export interface ShareCredit {
  readonly subscription: number;
  readonly records: number;
}
export const ShareCredit: MessageCodec<ShareCredit> = messageCodec<ShareCredit>({
  empty: () => ({ subscription: 0, records: 0 }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.records !== 0) w.uint32(16).uint32(m.records);
  },
  read(r, end) {
    let subscription: number = 0;
    let records: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          records = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, records };
  },
});

export interface ShareAcknowledgement {
  /** Returned in the result. Unique among the acknowledgements of the stream that are not answered yet. */
  readonly correlation: number;
  readonly subscription: number;
  /** The records [first_offset, end_offset), which the member must have. */
  readonly firstOffset: number;
  readonly endOffset: number;
  readonly outcome: ShareOutcome;
  /** With RELEASE: time in ms until the records are delivered again, for example after a backoff. It survives failovers. */
  readonly delayMs: number;
  /**
   * With RELEASE and REJECT: why the records have failed. If they are given up now, their dead letters get the first 1,000
   * characters. The leader keeps them in memory only.
   */
  readonly error: string;
  /**
   * The delivery that is acknowledged. With share.order=key, a late outcome of an earlier one gets INVALID_RECORD_STATE.
   * 0: any delivery.
   */
  readonly deliveryCount: number;
  /** With RELEASE: the member shuts down, and the records have not failed. This delivery is not counted, and delay_ms is ignored. */
  readonly isHandedBack: boolean;
  /**
   * The claim_epoch of the record's push. The broker first gives the lock of that delivery to this subscription, which needs a
   * claimant. A claim names one record and its delivery_count. DUPLICATE_SEQUENCE_NUMBER: the delivery has ended already.
   */
  readonly claimEpoch: number | undefined;
  /** With ACCEPT: the time of the records' header __job.expires has passed. Ignored below level 19 of `metadata.version`. */
  readonly isExpired: boolean | undefined;
}
export const ShareAcknowledgement: MessageCodec<ShareAcknowledgement> = messageCodec<ShareAcknowledgement>({
  empty: () => ({ correlation: 0, subscription: 0, firstOffset: 0, endOffset: 0, outcome: shareOutcomeCodec.empty, delayMs: 0, error: '', deliveryCount: 0, isHandedBack: false, claimEpoch: undefined, isExpired: undefined }),
  write(w, m) {
    if (m.correlation !== 0) w.uint32(8).uint32(m.correlation);
    if (m.subscription !== 0) w.uint32(16).uint32(m.subscription);
    if (m.firstOffset !== 0) int64Write(w.uint32(24), m.firstOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(32), m.endOffset);
    if (m.outcome !== shareOutcomeCodec.empty) w.uint32(40).int32(shareOutcomeCodec.number(m.outcome));
    if (m.delayMs !== 0) int64Write(w.uint32(48), m.delayMs);
    if (m.error !== '') w.uint32(58).string(m.error);
    if (m.deliveryCount !== 0) w.uint32(64).int32(m.deliveryCount);
    if (m.isHandedBack !== false) w.uint32(72).bool(m.isHandedBack);
    if (m.claimEpoch !== undefined) w.uint32(80).int32(m.claimEpoch);
    if (m.isExpired !== undefined) w.uint32(88).bool(m.isExpired);
  },
  read(r, end) {
    let correlation: number = 0;
    let subscription: number = 0;
    let firstOffset: number = 0;
    let endOffset: number = 0;
    let outcome: ShareOutcome = shareOutcomeCodec.empty;
    let delayMs: number = 0;
    let error: string = '';
    let deliveryCount: number = 0;
    let isHandedBack: boolean = false;
    let claimEpoch: number | undefined = undefined;
    let isExpired: boolean | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          correlation = r.uint32();
          break;
        case 16:
          subscription = r.uint32();
          break;
        case 24:
          firstOffset = int64Read(r);
          break;
        case 32:
          endOffset = int64Read(r);
          break;
        case 40:
          outcome = shareOutcomeCodec.name(r.int32());
          break;
        case 48:
          delayMs = int64Read(r);
          break;
        case 58:
          error = r.string();
          break;
        case 64:
          deliveryCount = r.int32();
          break;
        case 72:
          isHandedBack = r.bool();
          break;
        case 80:
          claimEpoch = r.int32();
          break;
        case 88:
          isExpired = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { correlation, subscription, firstOffset, endOffset, outcome, delayMs, error, deliveryCount, isHandedBack, claimEpoch, isExpired };
  },
});

export interface ShareResponse {
  readonly pushes: readonly SharePush[];
  readonly results: readonly ShareResult[];
}
export const ShareResponse: MessageCodec<ShareResponse> = messageCodec<ShareResponse>({
  empty: () => ({ pushes: [], results: [] }),
  write(w, m) {
    for (const item of m.pushes) writeNested(w, 10, SharePush, item);
    for (const item of m.results) writeNested(w, 18, ShareResult, item);
  },
  read(r, end) {
    const pushes: SharePush[] = [];
    const results: ShareResult[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          pushes.push(readNested(r, SharePush));
          break;
        case 18:
          results.push(readNested(r, ShareResult));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { pushes, results };
  },
});

export interface SharePush {
  readonly subscription: number;
  /** v2 batches. They can contain records that the member did not get, or lack those, as after compaction. */
  readonly records: Uint8Array;
  /** The records that the member got. Only these may be processed. */
  readonly acquired: readonly SharedRecords[];
  /** Time in ms until the records are delivered to any member again. */
  readonly lockMs: number;
  /**
   * Not 0: the subscription has ended, and the other fields are empty. After NOT_LEADER_OR_FOLLOWER the member subscribes
   * at the current leader.
   */
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
  /** With records: the delivery count from which they must run alone. */
  readonly deliveryLimit: number;
  /**
   * Only in a push without records. Above 0: the number of an offer. A last attempt waits for this member, which gets no
   * other records of this broker meanwhile. 0: the offer is withdrawn, after the push of the record or without one. An
   * offer needs credit and a limit for one record.
   */
  readonly offer: number | undefined;
  /** With records: true, which allows is_handed_back. */
  readonly mayHandBack: boolean;
  /** With records that can be claimed: the leader epoch in which the last of them was appended. */
  readonly claimEpoch: number | undefined;
  /** With records: each has used a permit of a rate limit, which is lost if it is handed back. */
  readonly isRateLimited: boolean;
}
export const SharePush: MessageCodec<SharePush> = messageCodec<SharePush>({
  empty: () => ({ subscription: 0, records: NO_BYTES, acquired: [], lockMs: 0, errorCode: 0, message: '', currentLeader: undefined, deliveryLimit: 0, offer: undefined, mayHandBack: false, claimEpoch: undefined, isRateLimited: false }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.records.length > 0) w.uint32(18).bytes(m.records);
    for (const item of m.acquired) writeNested(w, 26, SharedRecords, item);
    if (m.lockMs !== 0) w.uint32(32).int32(m.lockMs);
    if (m.errorCode !== 0) w.uint32(40).int32(m.errorCode);
    if (m.message !== '') w.uint32(50).string(m.message);
    if (m.currentLeader !== undefined) writeNested(w, 58, CurrentLeader, m.currentLeader);
    if (m.deliveryLimit !== 0) w.uint32(64).int32(m.deliveryLimit);
    if (m.offer !== undefined) int64Write(w.uint32(72), m.offer);
    if (m.mayHandBack !== false) w.uint32(80).bool(m.mayHandBack);
    if (m.claimEpoch !== undefined) w.uint32(88).int32(m.claimEpoch);
    if (m.isRateLimited !== false) w.uint32(96).bool(m.isRateLimited);
  },
  read(r, end) {
    let subscription: number = 0;
    let records: Uint8Array = NO_BYTES;
    const acquired: SharedRecords[] = [];
    let lockMs: number = 0;
    let errorCode: number = 0;
    let message: string = '';
    let currentLeader: CurrentLeader | undefined = undefined;
    let deliveryLimit: number = 0;
    let offer: number | undefined = undefined;
    let mayHandBack: boolean = false;
    let claimEpoch: number | undefined = undefined;
    let isRateLimited: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 18:
          records = r.bytes();
          break;
        case 26:
          acquired.push(readNested(r, SharedRecords));
          break;
        case 32:
          lockMs = r.int32();
          break;
        case 40:
          errorCode = r.int32();
          break;
        case 50:
          message = r.string();
          break;
        case 58:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 64:
          deliveryLimit = r.int32();
          break;
        case 72:
          offer = int64Read(r);
          break;
        case 80:
          mayHandBack = r.bool();
          break;
        case 88:
          claimEpoch = r.int32();
          break;
        case 96:
          isRateLimited = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, records, acquired, lockMs, errorCode, message, currentLeader, deliveryLimit, offer, mayHandBack, claimEpoch, isRateLimited };
  },
});

/** The records [first_offset, end_offset). Offsets without a record in the batches do not exist. */
export interface SharedRecords {
  readonly firstOffset: number;
  readonly endOffset: number;
  /** Number of deliveries, including this one. */
  readonly deliveryCount: number;
}
export const SharedRecords: MessageCodec<SharedRecords> = messageCodec<SharedRecords>({
  empty: () => ({ firstOffset: 0, endOffset: 0, deliveryCount: 0 }),
  write(w, m) {
    if (m.firstOffset !== 0) int64Write(w.uint32(8), m.firstOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(16), m.endOffset);
    if (m.deliveryCount !== 0) w.uint32(24).int32(m.deliveryCount);
  },
  read(r, end) {
    let firstOffset: number = 0;
    let endOffset: number = 0;
    let deliveryCount: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          firstOffset = int64Read(r);
          break;
        case 16:
          endOffset = int64Read(r);
          break;
        case 24:
          deliveryCount = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { firstOffset, endOffset, deliveryCount };
  },
});

/** Sent when the acknowledgement is stored, so that no failover undoes it. */
export interface ShareResult {
  readonly correlation: number;
  /**
   * INVALID_RECORD_STATE: the lock has ended, and another member may have the record. With a retriable code the outcome is
   * unknown: the record may be delivered again.
   */
  readonly errorCode: number;
}
export const ShareResult: MessageCodec<ShareResult> = messageCodec<ShareResult>({
  empty: () => ({ correlation: 0, errorCode: 0 }),
  write(w, m) {
    if (m.correlation !== 0) w.uint32(8).uint32(m.correlation);
    if (m.errorCode !== 0) w.uint32(16).int32(m.errorCode);
  },
  read(r, end) {
    let correlation: number = 0;
    let errorCode: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          correlation = r.uint32();
          break;
        case 16:
          errorCode = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { correlation, errorCode };
  },
});

export interface DescribeQueuesRequest {
  /** Empty: all share groups. */
  readonly groupIds: readonly string[];
}
export const DescribeQueuesRequest: MessageCodec<DescribeQueuesRequest> = messageCodec<DescribeQueuesRequest>({
  empty: () => ({ groupIds: [] }),
  write(w, m) {
    for (const item of m.groupIds) w.uint32(10).string(item);
  },
  read(r, end) {
    const groupIds: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupIds.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupIds };
  },
});

export interface DescribeQueuesResponse {
  /** Not 0 while some states are not loaded. */
  readonly errorCode: number;
  /** Without the groups and topics that the client may not describe. */
  readonly partitions: readonly QueuePartition[];
  readonly coverage: Coverage | undefined;
}
export const DescribeQueuesResponse: MessageCodec<DescribeQueuesResponse> = messageCodec<DescribeQueuesResponse>({
  empty: () => ({ errorCode: 0, partitions: [], coverage: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    for (const item of m.partitions) writeNested(w, 18, QueuePartition, item);
    if (m.coverage !== undefined) writeNested(w, 26, Coverage, m.coverage);
  },
  read(r, end) {
    let errorCode: number = 0;
    const partitions: QueuePartition[] = [];
    let coverage: Coverage | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          partitions.push(readNested(r, QueuePartition));
          break;
        case 26:
          coverage = readNested(r, Coverage);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, partitions, coverage };
  },
});

export interface QueuePartition {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  /** Absent if the leader of the partition did not answer in time. */
  readonly counts: QueueCounts | undefined;
  /** The configs share.paused, share.rate.limit and share.rate.window.ms of the group. */
  readonly isPaused: boolean;
  readonly rateLimit: number;
  readonly rateWindowMs: number;
  /** Whether share.order of the group is key. */
  readonly isOrderedByKey: boolean;
  /** Whether queue.groups of the topic lists the group. */
  readonly isDeclared: boolean;
}
export const QueuePartition: MessageCodec<QueuePartition> = messageCodec<QueuePartition>({
  empty: () => ({ groupId: '', topic: '', partition: 0, counts: undefined, isPaused: false, rateLimit: 0, rateWindowMs: 0, isOrderedByKey: false, isDeclared: false }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topic !== '') w.uint32(18).string(m.topic);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.counts !== undefined) writeNested(w, 34, QueueCounts, m.counts);
    if (m.isPaused !== false) w.uint32(40).bool(m.isPaused);
    if (m.rateLimit !== 0) w.uint32(48).int32(m.rateLimit);
    if (m.rateWindowMs !== 0) w.uint32(56).int32(m.rateWindowMs);
    if (m.isOrderedByKey !== false) w.uint32(64).bool(m.isOrderedByKey);
    if (m.isDeclared !== false) w.uint32(72).bool(m.isDeclared);
  },
  read(r, end) {
    let groupId: string = '';
    let topic: string = '';
    let partition: number = 0;
    let counts: QueueCounts | undefined = undefined;
    let isPaused: boolean = false;
    let rateLimit: number = 0;
    let rateWindowMs: number = 0;
    let isOrderedByKey: boolean = false;
    let isDeclared: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          topic = r.string();
          break;
        case 24:
          partition = r.int32();
          break;
        case 34:
          counts = readNested(r, QueueCounts);
          break;
        case 40:
          isPaused = r.bool();
          break;
        case 48:
          rateLimit = r.int32();
          break;
        case 56:
          rateWindowMs = r.int32();
          break;
        case 64:
          isOrderedByKey = r.bool();
          break;
        case 72:
          isDeclared = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topic, partition, counts, isPaused, rateLimit, rateWindowMs, isOrderedByKey, isDeclared };
  },
});

/** The records of a share group in one partition. */
export interface QueueCounts {
  /** They are due, and no member has them. */
  readonly waiting: number;
  /** They wait for the time in their header, or for a retry. */
  readonly delayed: number;
  /** Members have acquired them. */
  readonly running: number;
  /**
   * Records that were given up, and records that were deleted from the log before they were done. Both count from the
   * last reset of the offsets.
   */
  readonly failed: number | undefined;
  readonly deleted: number | undefined;
  /** Delayed records that are due later than `retention.ms` from now. */
  readonly expiring: number;
  /** Waiting and delayed records whose headers were not read in time. Each may belong to the other number. */
  readonly unread: number;
  /** Time for which the oldest waiting record has been due; 0 if there is none. */
  readonly oldestMs: number;
  /** Members that take records of the partition. */
  readonly members: number;
  /** Whether the rate limit has kept records from a member in the last 10 seconds. */
  readonly isRateLimited: boolean;
  /** The age of the oldest claimant that has subscribed since the partition had no members, up to an hour; 0 without one. */
  readonly claimantAgeMs: number;
  /** Records that have expired, counted as `failed` is. Absent if there are none. */
  readonly expired: number | undefined;
}
export const QueueCounts: MessageCodec<QueueCounts> = messageCodec<QueueCounts>({
  empty: () => ({ waiting: 0, delayed: 0, running: 0, failed: undefined, deleted: undefined, expiring: 0, unread: 0, oldestMs: 0, members: 0, isRateLimited: false, claimantAgeMs: 0, expired: undefined }),
  write(w, m) {
    if (m.waiting !== 0) int64Write(w.uint32(8), m.waiting);
    if (m.delayed !== 0) int64Write(w.uint32(16), m.delayed);
    if (m.running !== 0) int64Write(w.uint32(24), m.running);
    if (m.failed !== undefined) int64Write(w.uint32(32), m.failed);
    if (m.deleted !== undefined) int64Write(w.uint32(40), m.deleted);
    if (m.expiring !== 0) int64Write(w.uint32(48), m.expiring);
    if (m.unread !== 0) int64Write(w.uint32(56), m.unread);
    if (m.oldestMs !== 0) int64Write(w.uint32(64), m.oldestMs);
    if (m.members !== 0) w.uint32(72).int32(m.members);
    if (m.isRateLimited !== false) w.uint32(80).bool(m.isRateLimited);
    if (m.claimantAgeMs !== 0) int64Write(w.uint32(88), m.claimantAgeMs);
    if (m.expired !== undefined) int64Write(w.uint32(96), m.expired);
  },
  read(r, end) {
    let waiting: number = 0;
    let delayed: number = 0;
    let running: number = 0;
    let failed: number | undefined = undefined;
    let deleted: number | undefined = undefined;
    let expiring: number = 0;
    let unread: number = 0;
    let oldestMs: number = 0;
    let members: number = 0;
    let isRateLimited: boolean = false;
    let claimantAgeMs: number = 0;
    let expired: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          waiting = int64Read(r);
          break;
        case 16:
          delayed = int64Read(r);
          break;
        case 24:
          running = int64Read(r);
          break;
        case 32:
          failed = int64Read(r);
          break;
        case 40:
          deleted = int64Read(r);
          break;
        case 48:
          expiring = int64Read(r);
          break;
        case 56:
          unread = int64Read(r);
          break;
        case 64:
          oldestMs = int64Read(r);
          break;
        case 72:
          members = r.int32();
          break;
        case 80:
          isRateLimited = r.bool();
          break;
        case 88:
          claimantAgeMs = int64Read(r);
          break;
        case 96:
          expired = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { waiting, delayed, running, failed, deleted, expiring, unread, oldestMs, members, isRateLimited, claimantAgeMs, expired };
  },
});

export interface ListJobsRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  readonly fromOffset: number;
  /** Unspecified: all. */
  readonly state: JobState;
  /** 1 to 1,000. A response also ends after about 1 MiB, or half a second. */
  readonly limit: number;
}
export const ListJobsRequest: MessageCodec<ListJobsRequest> = messageCodec<ListJobsRequest>({
  empty: () => ({ groupId: '', topicId: '', partition: 0, fromOffset: 0, state: jobStateCodec.empty, limit: 0 }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.fromOffset !== 0) int64Write(w.uint32(32), m.fromOffset);
    if (m.state !== jobStateCodec.empty) w.uint32(40).int32(jobStateCodec.number(m.state));
    if (m.limit !== 0) w.uint32(48).uint32(m.limit);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let fromOffset: number = 0;
    let state: JobState = jobStateCodec.empty;
    let limit: number = 0;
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
          fromOffset = int64Read(r);
          break;
        case 40:
          state = jobStateCodec.name(r.int32());
          break;
        case 48:
          limit = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partition, fromOffset, state, limit };
  },
});

export interface ListJobsResponse {
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
  readonly jobs: readonly ListedJob[];
  /** Where the list goes on, also after a response without jobs. Absent at the end of the partition. */
  readonly nextOffset: number | undefined;
}
export const ListJobsResponse: MessageCodec<ListJobsResponse> = messageCodec<ListJobsResponse>({
  empty: () => ({ errorCode: 0, message: '', currentLeader: undefined, jobs: [], nextOffset: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.currentLeader !== undefined) writeNested(w, 26, CurrentLeader, m.currentLeader);
    for (const item of m.jobs) writeNested(w, 34, ListedJob, item);
    if (m.nextOffset !== undefined) int64Write(w.uint32(40), m.nextOffset);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let currentLeader: CurrentLeader | undefined = undefined;
    const jobs: ListedJob[] = [];
    let nextOffset: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 34:
          jobs.push(readNested(r, ListedJob));
          break;
        case 40:
          nextOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, currentLeader, jobs, nextOffset };
  },
});

export interface ListedJob {
  readonly offset: number;
  readonly state: JobState;
  readonly timestampMs: number;
  /** Unix time from which the record may be delivered. */
  readonly dueMs: number;
  /** Number of deliveries so far. */
  readonly deliveryCount: number;
  /** Whether it waits for an earlier record of its key. Absent if the leader has not read all earlier ones. */
  readonly isHeld: boolean | undefined;
  readonly key: Uint8Array | undefined;
  /** The first 64 KiB. */
  readonly value: Uint8Array | undefined;
  /** Size of the whole value. */
  readonly valueBytes: number;
  readonly headers: readonly JobHeader[];
}
export const ListedJob: MessageCodec<ListedJob> = messageCodec<ListedJob>({
  empty: () => ({ offset: 0, state: jobStateCodec.empty, timestampMs: 0, dueMs: 0, deliveryCount: 0, isHeld: undefined, key: undefined, value: undefined, valueBytes: 0, headers: [] }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
    if (m.state !== jobStateCodec.empty) w.uint32(16).int32(jobStateCodec.number(m.state));
    if (m.timestampMs !== 0) int64Write(w.uint32(24), m.timestampMs);
    if (m.dueMs !== 0) int64Write(w.uint32(32), m.dueMs);
    if (m.deliveryCount !== 0) w.uint32(40).int32(m.deliveryCount);
    if (m.isHeld !== undefined) w.uint32(48).bool(m.isHeld);
    if (m.key !== undefined) w.uint32(58).bytes(m.key);
    if (m.value !== undefined) w.uint32(66).bytes(m.value);
    if (m.valueBytes !== 0) w.uint32(72).int32(m.valueBytes);
    for (const item of m.headers) writeNested(w, 82, JobHeader, item);
  },
  read(r, end) {
    let offset: number = 0;
    let state: JobState = jobStateCodec.empty;
    let timestampMs: number = 0;
    let dueMs: number = 0;
    let deliveryCount: number = 0;
    let isHeld: boolean | undefined = undefined;
    let key: Uint8Array | undefined = undefined;
    let value: Uint8Array | undefined = undefined;
    let valueBytes: number = 0;
    const headers: JobHeader[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offset = int64Read(r);
          break;
        case 16:
          state = jobStateCodec.name(r.int32());
          break;
        case 24:
          timestampMs = int64Read(r);
          break;
        case 32:
          dueMs = int64Read(r);
          break;
        case 40:
          deliveryCount = r.int32();
          break;
        case 48:
          isHeld = r.bool();
          break;
        case 58:
          key = r.ownBytes();
          break;
        case 66:
          value = r.ownBytes();
          break;
        case 72:
          valueBytes = r.int32();
          break;
        case 82:
          headers.push(readNested(r, JobHeader));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset, state, timestampMs, dueMs, deliveryCount, isHeld, key, value, valueBytes, headers };
  },
});

export interface JobHeader {
  readonly name: string;
  readonly value: Uint8Array | undefined;
}
export const JobHeader: MessageCodec<JobHeader> = messageCodec<JobHeader>({
  empty: () => ({ name: '', value: undefined }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.value !== undefined) w.uint32(18).bytes(m.value);
  },
  read(r, end) {
    let name: string = '';
    let value: Uint8Array | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 18:
          value = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, value };
  },
});

export interface AlterJobRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  readonly offset: number;
  readonly change: JobChange;
  /** Up to 64 characters that a retry repeats. A broker that has made the change then repeats its answer. Empty: none. */
  readonly requestId: string;
  /** Up to 1,000 more records that get the same change. If one lies beyond the end of the log, all outcomes are UNKNOWN. */
  readonly furtherOffsets: readonly number[];
}
export const AlterJobRequest: MessageCodec<AlterJobRequest> = messageCodec<AlterJobRequest>({
  empty: () => ({ groupId: '', topicId: '', partition: 0, offset: 0, change: jobChangeCodec.empty, requestId: '', furtherOffsets: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(32), m.offset);
    if (m.change !== jobChangeCodec.empty) w.uint32(40).int32(jobChangeCodec.number(m.change));
    if (m.requestId !== '') w.uint32(50).string(m.requestId);
    if (m.furtherOffsets.length > 0) {
      w.uint32(58).fork();
      for (const item of m.furtherOffsets) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let change: JobChange = jobChangeCodec.empty;
    let requestId: string = '';
    const furtherOffsets: number[] = [];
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
        case 40:
          change = jobChangeCodec.name(r.int32());
          break;
        case 50:
          requestId = r.string();
          break;
        case 56:
          furtherOffsets.push(int64Read(r));
          break;
        case 58:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) furtherOffsets.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partition, offset, change, requestId, furtherOffsets };
  },
});

export interface PurgeJobsRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  readonly fromOffset: number;
  /** The client fixes it once, so that a retry cancels no later jobs. */
  readonly endOffset: number;
}
export const PurgeJobsRequest: MessageCodec<PurgeJobsRequest> = messageCodec<PurgeJobsRequest>({
  empty: () => ({ groupId: '', topicId: '', partition: 0, fromOffset: 0, endOffset: 0 }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.fromOffset !== 0) int64Write(w.uint32(32), m.fromOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(40), m.endOffset);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let fromOffset: number = 0;
    let endOffset: number = 0;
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
          fromOffset = int64Read(r);
          break;
        case 40:
          endOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partition, fromOffset, endOffset };
  },
});

export interface PurgeJobsResponse {
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
  /** Where the next request continues; end_offset when the range is done. */
  readonly nextOffset: number;
}
export const PurgeJobsResponse: MessageCodec<PurgeJobsResponse> = messageCodec<PurgeJobsResponse>({
  empty: () => ({ errorCode: 0, message: '', currentLeader: undefined, nextOffset: 0 }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.currentLeader !== undefined) writeNested(w, 26, CurrentLeader, m.currentLeader);
    if (m.nextOffset !== 0) int64Write(w.uint32(32), m.nextOffset);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let currentLeader: CurrentLeader | undefined = undefined;
    let nextOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 32:
          nextOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, currentLeader, nextOffset };
  },
});

export interface AlterJobResponse {
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
  readonly outcome: JobOutcome;
  /** The record was delivered before, or an earlier leader may have delivered it. */
  readonly mayHaveStarted: boolean;
  /**
   * Whether the cluster frees the ids of cancelled jobs.
   * False also if the partition has so many cancellations that it may forget some.
   */
  readonly freesIds: boolean;
  /** One for each of `further_offsets`. */
  readonly further: readonly FurtherJob[];
}
export const AlterJobResponse: MessageCodec<AlterJobResponse> = messageCodec<AlterJobResponse>({
  empty: () => ({ errorCode: 0, message: '', currentLeader: undefined, outcome: jobOutcomeCodec.empty, mayHaveStarted: false, freesIds: false, further: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.currentLeader !== undefined) writeNested(w, 26, CurrentLeader, m.currentLeader);
    if (m.outcome !== jobOutcomeCodec.empty) w.uint32(32).int32(jobOutcomeCodec.number(m.outcome));
    if (m.mayHaveStarted !== false) w.uint32(40).bool(m.mayHaveStarted);
    if (m.freesIds !== false) w.uint32(48).bool(m.freesIds);
    for (const item of m.further) writeNested(w, 58, FurtherJob, item);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let currentLeader: CurrentLeader | undefined = undefined;
    let outcome: JobOutcome = jobOutcomeCodec.empty;
    let mayHaveStarted: boolean = false;
    let freesIds: boolean = false;
    const further: FurtherJob[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          currentLeader = readNested(r, CurrentLeader);
          break;
        case 32:
          outcome = jobOutcomeCodec.name(r.int32());
          break;
        case 40:
          mayHaveStarted = r.bool();
          break;
        case 48:
          freesIds = r.bool();
          break;
        case 58:
          further.push(readNested(r, FurtherJob));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, currentLeader, outcome, mayHaveStarted, freesIds, further };
  },
});

/** The fields are those of AlterJobResponse. */
export interface FurtherJob {
  readonly outcome: JobOutcome;
  readonly mayHaveStarted: boolean;
}
export const FurtherJob: MessageCodec<FurtherJob> = messageCodec<FurtherJob>({
  empty: () => ({ outcome: jobOutcomeCodec.empty, mayHaveStarted: false }),
  write(w, m) {
    if (m.outcome !== jobOutcomeCodec.empty) w.uint32(8).int32(jobOutcomeCodec.number(m.outcome));
    if (m.mayHaveStarted !== false) w.uint32(16).bool(m.mayHaveStarted);
  },
  read(r, end) {
    let outcome: JobOutcome = jobOutcomeCodec.empty;
    let mayHaveStarted: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          outcome = jobOutcomeCodec.name(r.int32());
          break;
        case 16:
          mayHaveStarted = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { outcome, mayHaveStarted };
  },
});

export const ApiService: {
  /**
   * Clients send batches, and the broker acknowledges them in any order; `correlation` matches the two. The broker
   * combines the acknowledgements of one turn of its event loop in few messages.
   */
  readonly produce: StreamMethod<ProduceRequest, ProduceResponse>;
  /** Clients subscribe to partitions and grant credit in bytes. The broker pushes committed batches as they arrive. */
  readonly fetch: StreamMethod<FetchRequest, FetchResponse>;
  readonly listOffsets: UnaryMethod<ListOffsetsRequest, ListOffsetsResponse>;
  /**
   * Sent to the leaders of the partitions. The response follows once the records are deleted on all replicas whose
   * broker is alive.
   */
  readonly deleteRecords: UnaryMethod<DeleteRecordsRequest, DeleteRecordsResponse>;
  readonly initProducerId: UnaryMethod<InitProducerIdRequest, InitProducerIdResponse>;
  readonly metadata: UnaryMethod<MetadataRequest, MetadataResponse>;
  /**
   * Only the broker itself knows the configuration that it was started with ("static"); responses of other brokers lack
   * it.
   */
  readonly describeConfigs: UnaryMethod<DescribeConfigsRequest, DescribeConfigsResponse>;
  readonly describeClientQuotas: UnaryMethod<DescribeClientQuotasRequest, DescribeClientQuotasResponse>;
  readonly describeScramCredentials: UnaryMethod<DescribeScramCredentialsRequest, DescribeScramCredentialsResponse>;
  /** Describes the directories of the broker that receives the request. */
  readonly describeLogDirs: UnaryMethod<DescribeLogDirsRequest, DescribeLogDirsResponse>;
  /** Tells the directory of each replica of the broker that receives the request, and where it moves. */
  readonly describeReplicaLogDirs: UnaryMethod<DescribeReplicaLogDirsRequest, DescribeReplicaLogDirsResponse>;
  /** Starts moves between the directories of the broker that receives the request. */
  readonly alterReplicaLogDirs: UnaryMethod<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse>;
  /**
   * An operator confirms to a broker that a data directory that is offline or hangs will not come back. The broker
   * creates the replicas again; records without a copy on another broker are lost.
   */
  readonly replaceLogDir: UnaryMethod<ReplaceLogDirRequest, ReplaceLogDirResponse>;
  /** The replicas that this broker has set aside, and keeps because they may be the last copies of their records. */
  readonly describeStrays: UnaryMethod<DescribeStraysRequest, DescribeStraysResponse>;
  /** Deletes such replicas for good. */
  readonly discardStrays: UnaryMethod<DiscardStraysRequest, DiscardStraysResponse>;
  readonly describeQuorum: UnaryMethod<DescribeQuorumRequest, DescribeQuorumResponse>;
  readonly describeFeatures: UnaryMethod<DescribeFeaturesRequest, DescribeFeaturesResponse>;
  readonly describeAcls: UnaryMethod<AclFilter, DescribeAclsResponse>;
  readonly describeTeams: UnaryMethod<DescribeTeamsRequest, DescribeTeamsResponse>;
  /** Tells how this broker would decide an operation of any principal, and why. */
  readonly checkAccess: UnaryMethod<CheckAccessRequest, CheckAccessResponse>;
  /** Tells a proxy whether this broker takes the address of its callers from the header moldau-forwarded-for. */
  readonly describeProxyTrust: UnaryMethod<DescribeProxyTrustRequest, DescribeProxyTrustResponse>;
  /** The timeline of the cluster. The broker first fetches the latest events of the other nodes. */
  readonly describeEvents: UnaryMethod<DescribeEventsRequest, DescribeEventsResponse>;
  readonly describeProblems: UnaryMethod<DescribeProblemsRequest, DescribeProblemsResponse>;
  /** Describes the traffic of the broker that receives the request. */
  readonly describeTraffic: UnaryMethod<DescribeTrafficRequest, DescribeTrafficResponse>;
  /** Describes the tiered partitions that the broker leads. */
  readonly describeStorage: UnaryMethod<DescribeStorageRequest, DescribeStorageResponse>;
  /** Any broker has the series of the whole cluster. */
  readonly describeSeries: UnaryMethod<DescribeSeriesRequest, DescribeSeriesResponse>;
  /** Sent to the leaders of the partitions. */
  readonly listRecordTimes: UnaryMethod<ListRecordTimesRequest, ListRecordTimesResponse>;
  readonly countBacklogs: UnaryMethod<CountBacklogsRequest, CountBacklogsResponse>;
  readonly countRecords: UnaryMethod<CountRecordsRequest, CountRecordsResponse>;
  /** Any broker takes reports, and passes them on to the others. */
  readonly sendReports: UnaryMethod<SendReportsRequest, SendReportsResponse>;
  readonly describeReports: UnaryMethod<DescribeReportsRequest, DescribeReportsResponse>;
  /** The broker forwards these to the active controller and responds once it has applied the change itself. */
  readonly createTopics: UnaryMethod<CreateTopicsRequest, CreateTopicsResponse>;
  readonly deleteTopics: UnaryMethod<DeleteTopicsRequest, DeleteTopicsResponse>;
  readonly createPartitions: UnaryMethod<CreatePartitionsRequest, CreatePartitionsResponse>;
  readonly alterConfigs: UnaryMethod<AlterConfigsRequest, AlterConfigsResponse>;
  readonly alterPartitionReassignments: UnaryMethod<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse>;
  readonly alterClientQuotas: UnaryMethod<AlterClientQuotasRequest, AlterClientQuotasResponse>;
  readonly alterScramCredentials: UnaryMethod<AlterScramCredentialsRequest, AlterScramCredentialsResponse>;
  readonly alterTeams: UnaryMethod<AlterTeamsRequest, AlterTeamsResponse>;
  /** For `moldau cluster apply` alone. */
  readonly declareLists: UnaryMethod<DeclareListsRequest, DeclareListsResponse>;
  /** For `moldau mirror` alone. They need TLS, and a caller that users.export.principals or users.import.principals names. */
  readonly exportUsers: UnaryMethod<ExportUsersRequest, ExportUsersResponse>;
  readonly importUsers: UnaryMethod<ImportUsersRequest, ImportUsersResponse>;
  readonly electLeaders: UnaryMethod<ElectLeadersRequest, ElectLeadersResponse>;
  readonly adoptPartitions: UnaryMethod<BeginAdoptionRequest, AdoptionResponse>;
  readonly resetStorage: UnaryMethod<ResetStoreRequest, ResetStoreResponse>;
  readonly updateFeatures: UnaryMethod<UpdateFeaturesRequest, UpdateFeaturesResponse>;
  readonly unregisterBroker: UnaryMethod<UnregisterBrokerRequest, UnregisterBrokerResponse>;
  readonly mayStop: UnaryMethod<MayStopRequest, MayStopResponse>;
  readonly addVoter: UnaryMethod<AddVoterRequest, AddVoterResponse>;
  readonly removeVoter: UnaryMethod<RemoveVoterRequest, RemoveVoterResponse>;
  readonly createAcls: UnaryMethod<CreateAclsRequest, CreateAclsResponse>;
  readonly deleteAcls: UnaryMethod<DeleteAclsRequest, DeleteAclsResponse>;
  /** Answered by any broker. */
  readonly findCoordinator: UnaryMethod<FindCoordinatorRequest, FindCoordinatorResponse>;
  /** Answered by the coordinator of the group; other brokers respond with NOT_COORDINATOR. */
  readonly joinGroup: UnaryMethod<JoinGroupRequest, JoinGroupResponse>;
  readonly syncGroup: UnaryMethod<SyncGroupRequest, SyncGroupResponse>;
  readonly groupHeartbeat: UnaryMethod<GroupHeartbeatRequest, GroupHeartbeatResponse>;
  readonly leaveGroup: UnaryMethod<LeaveGroupRequest, LeaveGroupResponse>;
  readonly commitOffsets: UnaryMethod<CommitOffsetsRequest, CommitOffsetsResponse>;
  readonly fetchOffsets: UnaryMethod<FetchOffsetsRequest, FetchOffsetsResponse>;
  readonly deleteOffsets: UnaryMethod<DeleteOffsetsRequest, DeleteOffsetsResponse>;
  readonly describeGroup: UnaryMethod<DescribeGroupRequest, DescribeGroupResponse>;
  /** Up to 500 groups with all their committed offsets. */
  readonly describeGroups: UnaryMethod<DescribeGroupsRequest, DescribeGroupsResponse>;
  readonly deleteGroup: UnaryMethod<DeleteGroupRequest, DeleteGroupResponse>;
  readonly consumerGroupHeartbeat: UnaryMethod<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse>;
  /** Every broker lists the groups that it coordinates. */
  readonly listGroups: UnaryMethod<ListGroupsRequest, ListGroupsResponse>;
  /** Answered by the coordinator of the transactional id. */
  readonly endTransaction: UnaryMethod<EndTransactionRequest, EndTransactionResponse>;
  readonly describeTransaction: UnaryMethod<DescribeTransactionRequest, DescribeTransactionResponse>;
  readonly abortTransaction: UnaryMethod<AbortTransactionRequest, AbortTransactionResponse>;
  /** Answered by the coordinator of the group. */
  readonly commitTransactionOffsets: UnaryMethod<CommitTransactionOffsetsRequest, CommitTransactionOffsetsResponse>;
  readonly listTransactions: UnaryMethod<ListTransactionsRequest, ListTransactionsResponse>;
  readonly describeProducers: UnaryMethod<DescribeProducersRequest, DescribeProducersResponse>;
  /** Sent to the leader, for a transaction that no coordinator knows. */
  readonly abortInPartition: UnaryMethod<AbortInPartitionRequest, AbortInPartitionResponse>;
} = {
  produce: { kind: 'stream', path: '/moldau.api.v1.Api/Produce', request: ProduceRequest, response: ProduceResponse },
  fetch: { kind: 'stream', path: '/moldau.api.v1.Api/Fetch', request: FetchRequest, response: FetchResponse },
  listOffsets: { kind: 'unary', path: '/moldau.api.v1.Api/ListOffsets', request: ListOffsetsRequest, response: ListOffsetsResponse },
  deleteRecords: { kind: 'unary', path: '/moldau.api.v1.Api/DeleteRecords', request: DeleteRecordsRequest, response: DeleteRecordsResponse },
  initProducerId: { kind: 'unary', path: '/moldau.api.v1.Api/InitProducerId', request: InitProducerIdRequest, response: InitProducerIdResponse },
  metadata: { kind: 'unary', path: '/moldau.api.v1.Api/Metadata', request: MetadataRequest, response: MetadataResponse },
  describeConfigs: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeConfigs', request: DescribeConfigsRequest, response: DescribeConfigsResponse },
  describeClientQuotas: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeClientQuotas', request: DescribeClientQuotasRequest, response: DescribeClientQuotasResponse },
  describeScramCredentials: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeScramCredentials', request: DescribeScramCredentialsRequest, response: DescribeScramCredentialsResponse },
  describeLogDirs: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeLogDirs', request: DescribeLogDirsRequest, response: DescribeLogDirsResponse },
  describeReplicaLogDirs: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeReplicaLogDirs', request: DescribeReplicaLogDirsRequest, response: DescribeReplicaLogDirsResponse },
  alterReplicaLogDirs: { kind: 'unary', path: '/moldau.api.v1.Api/AlterReplicaLogDirs', request: AlterReplicaLogDirsRequest, response: AlterReplicaLogDirsResponse },
  replaceLogDir: { kind: 'unary', path: '/moldau.api.v1.Api/ReplaceLogDir', request: ReplaceLogDirRequest, response: ReplaceLogDirResponse },
  describeStrays: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeStrays', request: DescribeStraysRequest, response: DescribeStraysResponse },
  discardStrays: { kind: 'unary', path: '/moldau.api.v1.Api/DiscardStrays', request: DiscardStraysRequest, response: DiscardStraysResponse },
  describeQuorum: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeQuorum', request: DescribeQuorumRequest, response: DescribeQuorumResponse },
  describeFeatures: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeFeatures', request: DescribeFeaturesRequest, response: DescribeFeaturesResponse },
  describeAcls: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeAcls', request: AclFilter, response: DescribeAclsResponse },
  describeTeams: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeTeams', request: DescribeTeamsRequest, response: DescribeTeamsResponse },
  checkAccess: { kind: 'unary', path: '/moldau.api.v1.Api/CheckAccess', request: CheckAccessRequest, response: CheckAccessResponse },
  describeProxyTrust: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeProxyTrust', request: DescribeProxyTrustRequest, response: DescribeProxyTrustResponse },
  describeEvents: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeEvents', request: DescribeEventsRequest, response: DescribeEventsResponse },
  describeProblems: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeProblems', request: DescribeProblemsRequest, response: DescribeProblemsResponse },
  describeTraffic: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeTraffic', request: DescribeTrafficRequest, response: DescribeTrafficResponse },
  describeStorage: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeStorage', request: DescribeStorageRequest, response: DescribeStorageResponse },
  describeSeries: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeSeries', request: DescribeSeriesRequest, response: DescribeSeriesResponse },
  listRecordTimes: { kind: 'unary', path: '/moldau.api.v1.Api/ListRecordTimes', request: ListRecordTimesRequest, response: ListRecordTimesResponse },
  countBacklogs: { kind: 'unary', path: '/moldau.api.v1.Api/CountBacklogs', request: CountBacklogsRequest, response: CountBacklogsResponse },
  countRecords: { kind: 'unary', path: '/moldau.api.v1.Api/CountRecords', request: CountRecordsRequest, response: CountRecordsResponse },
  sendReports: { kind: 'unary', path: '/moldau.api.v1.Api/SendReports', request: SendReportsRequest, response: SendReportsResponse },
  describeReports: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeReports', request: DescribeReportsRequest, response: DescribeReportsResponse },
  createTopics: { kind: 'unary', path: '/moldau.api.v1.Api/CreateTopics', request: CreateTopicsRequest, response: CreateTopicsResponse },
  deleteTopics: { kind: 'unary', path: '/moldau.api.v1.Api/DeleteTopics', request: DeleteTopicsRequest, response: DeleteTopicsResponse },
  createPartitions: { kind: 'unary', path: '/moldau.api.v1.Api/CreatePartitions', request: CreatePartitionsRequest, response: CreatePartitionsResponse },
  alterConfigs: { kind: 'unary', path: '/moldau.api.v1.Api/AlterConfigs', request: AlterConfigsRequest, response: AlterConfigsResponse },
  alterPartitionReassignments: { kind: 'unary', path: '/moldau.api.v1.Api/AlterPartitionReassignments', request: AlterPartitionReassignmentsRequest, response: AlterPartitionReassignmentsResponse },
  alterClientQuotas: { kind: 'unary', path: '/moldau.api.v1.Api/AlterClientQuotas', request: AlterClientQuotasRequest, response: AlterClientQuotasResponse },
  alterScramCredentials: { kind: 'unary', path: '/moldau.api.v1.Api/AlterScramCredentials', request: AlterScramCredentialsRequest, response: AlterScramCredentialsResponse },
  alterTeams: { kind: 'unary', path: '/moldau.api.v1.Api/AlterTeams', request: AlterTeamsRequest, response: AlterTeamsResponse },
  declareLists: { kind: 'unary', path: '/moldau.api.v1.Api/DeclareLists', request: DeclareListsRequest, response: DeclareListsResponse },
  exportUsers: { kind: 'unary', path: '/moldau.api.v1.Api/ExportUsers', request: ExportUsersRequest, response: ExportUsersResponse },
  importUsers: { kind: 'unary', path: '/moldau.api.v1.Api/ImportUsers', request: ImportUsersRequest, response: ImportUsersResponse },
  electLeaders: { kind: 'unary', path: '/moldau.api.v1.Api/ElectLeaders', request: ElectLeadersRequest, response: ElectLeadersResponse },
  adoptPartitions: { kind: 'unary', path: '/moldau.api.v1.Api/AdoptPartitions', request: BeginAdoptionRequest, response: AdoptionResponse },
  resetStorage: { kind: 'unary', path: '/moldau.api.v1.Api/ResetStorage', request: ResetStoreRequest, response: ResetStoreResponse },
  updateFeatures: { kind: 'unary', path: '/moldau.api.v1.Api/UpdateFeatures', request: UpdateFeaturesRequest, response: UpdateFeaturesResponse },
  unregisterBroker: { kind: 'unary', path: '/moldau.api.v1.Api/UnregisterBroker', request: UnregisterBrokerRequest, response: UnregisterBrokerResponse },
  mayStop: { kind: 'unary', path: '/moldau.api.v1.Api/MayStop', request: MayStopRequest, response: MayStopResponse },
  addVoter: { kind: 'unary', path: '/moldau.api.v1.Api/AddVoter', request: AddVoterRequest, response: AddVoterResponse },
  removeVoter: { kind: 'unary', path: '/moldau.api.v1.Api/RemoveVoter', request: RemoveVoterRequest, response: RemoveVoterResponse },
  createAcls: { kind: 'unary', path: '/moldau.api.v1.Api/CreateAcls', request: CreateAclsRequest, response: CreateAclsResponse },
  deleteAcls: { kind: 'unary', path: '/moldau.api.v1.Api/DeleteAcls', request: DeleteAclsRequest, response: DeleteAclsResponse },
  findCoordinator: { kind: 'unary', path: '/moldau.api.v1.Api/FindCoordinator', request: FindCoordinatorRequest, response: FindCoordinatorResponse },
  joinGroup: { kind: 'unary', path: '/moldau.api.v1.Api/JoinGroup', request: JoinGroupRequest, response: JoinGroupResponse },
  syncGroup: { kind: 'unary', path: '/moldau.api.v1.Api/SyncGroup', request: SyncGroupRequest, response: SyncGroupResponse },
  groupHeartbeat: { kind: 'unary', path: '/moldau.api.v1.Api/GroupHeartbeat', request: GroupHeartbeatRequest, response: GroupHeartbeatResponse },
  leaveGroup: { kind: 'unary', path: '/moldau.api.v1.Api/LeaveGroup', request: LeaveGroupRequest, response: LeaveGroupResponse },
  commitOffsets: { kind: 'unary', path: '/moldau.api.v1.Api/CommitOffsets', request: CommitOffsetsRequest, response: CommitOffsetsResponse },
  fetchOffsets: { kind: 'unary', path: '/moldau.api.v1.Api/FetchOffsets', request: FetchOffsetsRequest, response: FetchOffsetsResponse },
  deleteOffsets: { kind: 'unary', path: '/moldau.api.v1.Api/DeleteOffsets', request: DeleteOffsetsRequest, response: DeleteOffsetsResponse },
  describeGroup: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeGroup', request: DescribeGroupRequest, response: DescribeGroupResponse },
  describeGroups: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeGroups', request: DescribeGroupsRequest, response: DescribeGroupsResponse },
  deleteGroup: { kind: 'unary', path: '/moldau.api.v1.Api/DeleteGroup', request: DeleteGroupRequest, response: DeleteGroupResponse },
  consumerGroupHeartbeat: { kind: 'unary', path: '/moldau.api.v1.Api/ConsumerGroupHeartbeat', request: ConsumerGroupHeartbeatRequest, response: ConsumerGroupHeartbeatResponse },
  listGroups: { kind: 'unary', path: '/moldau.api.v1.Api/ListGroups', request: ListGroupsRequest, response: ListGroupsResponse },
  endTransaction: { kind: 'unary', path: '/moldau.api.v1.Api/EndTransaction', request: EndTransactionRequest, response: EndTransactionResponse },
  describeTransaction: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeTransaction', request: DescribeTransactionRequest, response: DescribeTransactionResponse },
  abortTransaction: { kind: 'unary', path: '/moldau.api.v1.Api/AbortTransaction', request: AbortTransactionRequest, response: AbortTransactionResponse },
  commitTransactionOffsets: { kind: 'unary', path: '/moldau.api.v1.Api/CommitTransactionOffsets', request: CommitTransactionOffsetsRequest, response: CommitTransactionOffsetsResponse },
  listTransactions: { kind: 'unary', path: '/moldau.api.v1.Api/ListTransactions', request: ListTransactionsRequest, response: ListTransactionsResponse },
  describeProducers: { kind: 'unary', path: '/moldau.api.v1.Api/DescribeProducers', request: DescribeProducersRequest, response: DescribeProducersResponse },
  abortInPartition: { kind: 'unary', path: '/moldau.api.v1.Api/AbortInPartition', request: AbortInPartitionRequest, response: AbortInPartitionResponse },
};

export const BackupApiService: {
  readonly listBackups: UnaryMethod<ListBackupsRequest, ListBackupsResponse>;
  /** Answers when the bucket has a point that began after the request. */
  readonly createBackup: UnaryMethod<CreateBackupRequest, CreateBackupResponse>;
  /** Deletes points of this cluster. Answers when the bucket no longer lists them. */
  readonly deleteBackups: UnaryMethod<DeleteBackupsRequest, DeleteBackupsResponse>;
  /** Reads the next part of a point. */
  readonly verifyBackup: UnaryMethod<VerifyBackupRequest, VerifyBackupResponse>;
  /** Answers when the request is stored. A repetition gets the state of that restore. */
  readonly restoreBackup: UnaryMethod<RestoreBackupRequest, RestoreResponse>;
  readonly describeRestore: UnaryMethod<DescribeRestoreRequest, RestoreResponse>;
  /** Retires the folder (store) of a cluster that is gone. Only objects that other clusters use remain. */
  readonly retireStore: UnaryMethod<RetireStoreRequest, RetireStoreResponse>;
  /** These two answer when the topic exists. */
  readonly forkTopic: UnaryMethod<ForkTopicRequest, MadeTopicResponse>;
  readonly undeleteTopic: UnaryMethod<UndeleteTopicRequest, MadeTopicResponse>;
  readonly listDeletedTopics: UnaryMethod<ListDeletedTopicsRequest, ListDeletedTopicsResponse>;
  /** Ends the keeping of a deleted topic now. */
  readonly purgeDeletedTopic: UnaryMethod<PurgeDeletedTopicRequest, PurgeDeletedTopicResponse>;
} = {
  listBackups: { kind: 'unary', path: '/moldau.api.v1.BackupApi/ListBackups', request: ListBackupsRequest, response: ListBackupsResponse },
  createBackup: { kind: 'unary', path: '/moldau.api.v1.BackupApi/CreateBackup', request: CreateBackupRequest, response: CreateBackupResponse },
  deleteBackups: { kind: 'unary', path: '/moldau.api.v1.BackupApi/DeleteBackups', request: DeleteBackupsRequest, response: DeleteBackupsResponse },
  verifyBackup: { kind: 'unary', path: '/moldau.api.v1.BackupApi/VerifyBackup', request: VerifyBackupRequest, response: VerifyBackupResponse },
  restoreBackup: { kind: 'unary', path: '/moldau.api.v1.BackupApi/RestoreBackup', request: RestoreBackupRequest, response: RestoreResponse },
  describeRestore: { kind: 'unary', path: '/moldau.api.v1.BackupApi/DescribeRestore', request: DescribeRestoreRequest, response: RestoreResponse },
  retireStore: { kind: 'unary', path: '/moldau.api.v1.BackupApi/RetireStore', request: RetireStoreRequest, response: RetireStoreResponse },
  forkTopic: { kind: 'unary', path: '/moldau.api.v1.BackupApi/ForkTopic', request: ForkTopicRequest, response: MadeTopicResponse },
  undeleteTopic: { kind: 'unary', path: '/moldau.api.v1.BackupApi/UndeleteTopic', request: UndeleteTopicRequest, response: MadeTopicResponse },
  listDeletedTopics: { kind: 'unary', path: '/moldau.api.v1.BackupApi/ListDeletedTopics', request: ListDeletedTopicsRequest, response: ListDeletedTopicsResponse },
  purgeDeletedTopic: { kind: 'unary', path: '/moldau.api.v1.BackupApi/PurgeDeletedTopic', request: PurgeDeletedTopicRequest, response: PurgeDeletedTopicResponse },
};

export const KeyApiService: {
  /**
   * Sent to the leaders of the partitions. Each read sees all writes that were acknowledged before it was sent. The
   * broker responds to the requests in any order.
   */
  readonly readKeys: StreamMethod<ReadKeysRequest, ReadKeysResponse>;
} = {
  readKeys: { kind: 'stream', path: '/moldau.api.v1.KeyApi/ReadKeys', request: ReadKeysRequest, response: ReadKeysResponse },
};

export const MirrorApiService: {
  /** Goes to any broker. Clients with a standby ask both clusters, and use the one that has taken over last. */
  readonly describeTakeovers: UnaryMethod<DescribeTakeoversRequest, DescribeTakeoversResponse>;
  /** Both go to any broker. The first is answered without the controller. */
  readonly describeMirror: UnaryMethod<DescribeMirrorRequest, AlterMirrorResponse>;
  readonly alterMirror: UnaryMethod<AlterMirrorRequest, AlterMirrorResponse>;
  /** Goes to any broker. Below level 19 of metadata.version, the error is UNSUPPORTED_VERSION. */
  readonly alterMirrorPoint: UnaryMethod<AlterMirrorPointRequest, AlterMirrorPointResponse>;
  /** Answered when all records of the leader are replicated. */
  readonly describeMirrored: UnaryMethod<MirroredPartition, MirroredResult>;
  /**
   * Needs mirror.state=stopped and mirror.source.topic.id. Begins to remove the last
   * records on all replicas. Repeat it until `end_offset` of the result is at most `offset`.
   */
  readonly truncateMirrored: UnaryMethod<TruncateMirroredRequest, MirroredResult>;
  /** Needs mirror.state=mirroring. Answered when the batches are replicated. */
  readonly appendMirrored: UnaryMethod<AppendMirroredRequest, MirroredResult>;
  /** Needs mirror.state=stopped. Aborts the open transactions, and forgets the producers of the other cluster. */
  readonly promoteMirrored: UnaryMethod<MirroredPartition, MirroredResult>;
} = {
  describeTakeovers: { kind: 'unary', path: '/moldau.api.v1.MirrorApi/DescribeTakeovers', request: DescribeTakeoversRequest, response: DescribeTakeoversResponse },
  describeMirror: { kind: 'unary', path: '/moldau.api.v1.MirrorApi/DescribeMirror', request: DescribeMirrorRequest, response: AlterMirrorResponse },
  alterMirror: { kind: 'unary', path: '/moldau.api.v1.MirrorApi/AlterMirror', request: AlterMirrorRequest, response: AlterMirrorResponse },
  alterMirrorPoint: { kind: 'unary', path: '/moldau.api.v1.MirrorApi/AlterMirrorPoint', request: AlterMirrorPointRequest, response: AlterMirrorPointResponse },
  describeMirrored: { kind: 'unary', path: '/moldau.api.v1.MirrorApi/DescribeMirrored', request: MirroredPartition, response: MirroredResult },
  truncateMirrored: { kind: 'unary', path: '/moldau.api.v1.MirrorApi/TruncateMirrored', request: TruncateMirroredRequest, response: MirroredResult },
  appendMirrored: { kind: 'unary', path: '/moldau.api.v1.MirrorApi/AppendMirrored', request: AppendMirroredRequest, response: MirroredResult },
  promoteMirrored: { kind: 'unary', path: '/moldau.api.v1.MirrorApi/PromoteMirrored', request: MirroredPartition, response: MirroredResult },
};

export const MirrorGroupsApiService: {
  /**
   * Each broker answers for what it coordinates and leads. The Kafka protocol carries the same messages in a tagged field of
   * DescribeShareGroupOffsets.
   */
  readonly describePositions: UnaryMethod<DescribePositionsRequest, DescribePositionsResponse>;
  /**
   * Sent to the coordinator of the group. POLICY_VIOLATION: the stored offset has no mark. NON_EMPTY_GROUP: the group has
   * members. INVALID_RECORD_STATE: the stored offset is not the expected one, or an open transaction may change it.
   */
  readonly mirrorOffsets: UnaryMethod<MirrorOffsetsRequest, CommitOffsetsResponse>;
  /** Any broker answers. POLICY_VIOLATION: the stored state has no mark. INVALID_RECORD_STATE: it is not the expected one. */
  readonly mirrorQueue: UnaryMethod<MirrorQueueRequest, MirrorQueueResponse>;
  /** Marks the positions of all groups in the topics. Each broker does it for those that it coordinates. */
  readonly claimPositions: UnaryMethod<ClaimPositionsRequest, ClaimPositionsResponse>;
} = {
  describePositions: { kind: 'unary', path: '/moldau.api.v1.MirrorGroupsApi/DescribePositions', request: DescribePositionsRequest, response: DescribePositionsResponse },
  mirrorOffsets: { kind: 'unary', path: '/moldau.api.v1.MirrorGroupsApi/MirrorOffsets', request: MirrorOffsetsRequest, response: CommitOffsetsResponse },
  mirrorQueue: { kind: 'unary', path: '/moldau.api.v1.MirrorGroupsApi/MirrorQueue', request: MirrorQueueRequest, response: MirrorQueueResponse },
  claimPositions: { kind: 'unary', path: '/moldau.api.v1.MirrorGroupsApi/ClaimPositions', request: ClaimPositionsRequest, response: ClaimPositionsResponse },
};

/** Any broker answers. */
export const QueueApiService: {
  /** Creates a queue on a topic that exists, or changes its rules. */
  readonly declareQueue: UnaryMethod<DeclareQueueRequest, DeclareQueueResponse>;
  /** Returns the declarations of these topics, also those of deleted queues. An unknown topic has none. */
  readonly describeDeclarations: UnaryMethod<DescribeDeclarationsRequest, DescribeDeclarationsResponse>;
} = {
  declareQueue: { kind: 'unary', path: '/moldau.api.v1.QueueApi/DeclareQueue', request: DeclareQueueRequest, response: DeclareQueueResponse },
  describeDeclarations: { kind: 'unary', path: '/moldau.api.v1.QueueApi/DescribeDeclarations', request: DescribeDeclarationsRequest, response: DescribeDeclarationsResponse },
};

export const ReplicaApiService: {
  /** Summarizes a part of the replica on the broker that receives the request. The replica must be in sync. */
  readonly summarizeReplica: UnaryMethod<SummarizeReplicaRequest, ReplicaSummary>;
  /** Makes the broker that receives the request copy its replica anew. Answered when the copy is requested. */
  readonly repairReplica: UnaryMethod<RepairReplicaRequest, RepairReplicaResponse>;
  readonly describeReplicaCopy: UnaryMethod<DescribeReplicaCopyRequest, DescribeReplicaCopyResponse>;
} = {
  summarizeReplica: { kind: 'unary', path: '/moldau.api.v1.ReplicaApi/SummarizeReplica', request: SummarizeReplicaRequest, response: ReplicaSummary },
  repairReplica: { kind: 'unary', path: '/moldau.api.v1.ReplicaApi/RepairReplica', request: RepairReplicaRequest, response: RepairReplicaResponse },
  describeReplicaCopy: { kind: 'unary', path: '/moldau.api.v1.ReplicaApi/DescribeReplicaCopy', request: DescribeReplicaCopyRequest, response: DescribeReplicaCopyResponse },
};

export const ShareApiService: {
  /**
   * The broker pushes records as far as the credit allows. When the stream ends, it releases all records of the member
   * that are not acknowledged. If it breaks, a claimant gets time to claim them.
   */
  readonly share: StreamMethod<ShareRequest, ShareResponse>;
  /** Lists the partitions of a topic in which a group has a start offset. Any broker answers. */
  readonly listShareStarts: UnaryMethod<ListShareStartsRequest, ListShareStartsResponse>;
  /** Gives a group a start offset in those partitions where it has none, and answers when that is stored. Their leader answers. */
  readonly startShare: UnaryMethod<StartShareRequest, StartShareResponse>;
  /** Finds the jobs of a group that have an id. The leader of their partitions answers. */
  readonly findJob: UnaryMethod<FindJobRequest, FindJobResponse>;
  /** Counts the records in the partitions whose state this broker coordinates. All brokers together have all of them. */
  readonly describeQueues: UnaryMethod<DescribeQueuesRequest, DescribeQueuesResponse>;
  /** Lists the unfinished records of a group in one partition, in order. Its leader answers, and changes nothing. */
  readonly listJobs: UnaryMethod<ListJobsRequest, ListJobsResponse>;
  /** Cancels a record that no member has, or ends its delay. The leader of the partition answers when that is stored. */
  readonly alterJob: UnaryMethod<AlterJobRequest, AlterJobResponse>;
  /** Cancels the records of a range that no member has, or a first part of them. The leader answers when that is stored. */
  readonly purgeJobs: UnaryMethod<PurgeJobsRequest, PurgeJobsResponse>;
} = {
  share: { kind: 'stream', path: '/moldau.api.v1.ShareApi/Share', request: ShareRequest, response: ShareResponse },
  listShareStarts: { kind: 'unary', path: '/moldau.api.v1.ShareApi/ListShareStarts', request: ListShareStartsRequest, response: ListShareStartsResponse },
  startShare: { kind: 'unary', path: '/moldau.api.v1.ShareApi/StartShare', request: StartShareRequest, response: StartShareResponse },
  findJob: { kind: 'unary', path: '/moldau.api.v1.ShareApi/FindJob', request: FindJobRequest, response: FindJobResponse },
  describeQueues: { kind: 'unary', path: '/moldau.api.v1.ShareApi/DescribeQueues', request: DescribeQueuesRequest, response: DescribeQueuesResponse },
  listJobs: { kind: 'unary', path: '/moldau.api.v1.ShareApi/ListJobs', request: ListJobsRequest, response: ListJobsResponse },
  alterJob: { kind: 'unary', path: '/moldau.api.v1.ShareApi/AlterJob', request: AlterJobRequest, response: AlterJobResponse },
  purgeJobs: { kind: 'unary', path: '/moldau.api.v1.ShareApi/PurgeJobs', request: PurgeJobsRequest, response: PurgeJobsResponse },
};
