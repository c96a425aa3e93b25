// Generated from proto/ by `npm run gen`. Not edited by hand.
import type { UnaryMethod } from '@moldau/base';
import { lengthDelimitedEnd, readMapEntry, type MessageCodec, messageCodec, readNested, writeNested } from '../codec.ts';
import { int64Read, int64Write } from '../int64.ts';
import { type EnumCodec, enumCodec } from '../enum-codec.ts';
import { CreateBackupRequest, CreateBackupResponse, DeleteBackupsRequest, DeleteBackupsResponse, DeletedTopicInfo, DescribeRestoreRequest, ForkTopicRequest, LastShareLeader, ListBackupsRequest, ListBackupsResponse, ListDeletedTopicsRequest, MadeTopicResponse, PurgeDeletedTopicRequest, PurgeDeletedTopicResponse, RestoreBackupRequest, RestoreResponse, RetireStoreRequest, RetireStoreResponse, UndeleteTopicRequest, VerifyBackupRequest, VerifyBackupResponse } from './api-v1.ts';
import { DeleteTopicsResponse } from './controller-v1.ts';
import { ShareFates, ShareStateBatch, ShareTotals, StoredRateWindow } from './coordination-v1.ts';
import { Acl, QueueRecord } from './metadata-v1.ts';

const NO_BYTES = new Uint8Array(0);

export type ManifestError = 'unspecified' | 'unknown-tier' | 'fenced' | 'stale-version' | 'old-generation';
export const manifestErrorCodec: EnumCodec<ManifestError> = enumCodec([[0, 'unspecified'], [1, 'unknown-tier'], [2, 'fenced'], [3, 'stale-version'], [4, 'old-generation']]);

export type PointStep = 'unspecified' | 'prepare' | 'hold' | 'mark' | 'release' | 'collect' | 'end';
export const pointStepCodec: EnumCodec<PointStep> = enumCodec([[0, 'unspecified'], [1, 'prepare'], [2, 'hold'], [3, 'mark'], [4, 'release'], [5, 'collect'], [6, 'end']]);

export interface DeletedTopicList {
  /** The oldest first. */
  readonly topics: readonly DeletedTopicInfo[];
  readonly acls: readonly DeletedTopicAcls[];
}
export const DeletedTopicList: MessageCodec<DeletedTopicList> = messageCodec<DeletedTopicList>({
  empty: () => ({ topics: [], acls: [] }),
  write(w, m) {
    for (const item of m.topics) writeNested(w, 10, DeletedTopicInfo, item);
    for (const item of m.acls) writeNested(w, 18, DeletedTopicAcls, item);
  },
  read(r, end) {
    const topics: DeletedTopicInfo[] = [];
    const acls: DeletedTopicAcls[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topics.push(readNested(r, DeletedTopicInfo));
          break;
        case 18:
          acls.push(readNested(r, DeletedTopicAcls));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topics, acls };
  },
});

export interface DeletedTopicAcls {
  readonly topicId: string;
  /** Absent if they are unknown. */
  readonly acls: TopicAcls | undefined;
}
export const DeletedTopicAcls: MessageCodec<DeletedTopicAcls> = messageCodec<DeletedTopicAcls>({
  empty: () => ({ topicId: '', acls: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.acls !== undefined) writeNested(w, 18, TopicAcls, m.acls);
  },
  read(r, end) {
    let topicId: string = '';
    let acls: TopicAcls | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicId = r.string();
          break;
        case 18:
          acls = readNested(r, TopicAcls);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, acls };
  },
});

export interface PointSource {
  /** The ACLs that matched the name in the restore point, even if the point has no such topic. */
  readonly acls: TopicAcls | undefined;
  /** The existing topic still has all records that it had in the point. */
  readonly isCurrent: boolean;
  /** Another topic of that name was deleted after the point, and is kept. */
  readonly isSuperseded: boolean;
}
export const PointSource: MessageCodec<PointSource> = messageCodec<PointSource>({
  empty: () => ({ acls: undefined, isCurrent: false, isSuperseded: false }),
  write(w, m) {
    if (m.acls !== undefined) writeNested(w, 10, TopicAcls, m.acls);
    if (m.isCurrent !== false) w.uint32(16).bool(m.isCurrent);
    if (m.isSuperseded !== false) w.uint32(24).bool(m.isSuperseded);
  },
  read(r, end) {
    let acls: TopicAcls | undefined = undefined;
    let isCurrent: boolean = false;
    let isSuperseded: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          acls = readNested(r, TopicAcls);
          break;
        case 16:
          isCurrent = r.bool();
          break;
        case 24:
          isSuperseded = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { acls, isCurrent, isSuperseded };
  },
});

export interface TierDeleteRequest {
  readonly metadataOffset: number;
  readonly names: readonly string[];
  readonly topicIds: readonly string[];
}
export const TierDeleteRequest: MessageCodec<TierDeleteRequest> = messageCodec<TierDeleteRequest>({
  empty: () => ({ metadataOffset: 0, names: [], topicIds: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.names) w.uint32(18).string(item);
    for (const item of m.topicIds) w.uint32(26).string(item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const names: string[] = [];
    const topicIds: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          names.push(r.string());
          break;
        case 26:
          topicIds.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, names, topicIds };
  },
});

export interface DescribeStartsRequest {
  readonly tierIds: readonly string[];
}
export const DescribeStartsRequest: MessageCodec<DescribeStartsRequest> = messageCodec<DescribeStartsRequest>({
  empty: () => ({ tierIds: [] }),
  write(w, m) {
    for (const item of m.tierIds) w.uint32(10).string(item);
  },
  read(r, end) {
    const tierIds: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierIds.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierIds };
  },
});

export interface DescribeStartsResponse {
  readonly starts: readonly LeaderStart[];
}
export const DescribeStartsResponse: MessageCodec<DescribeStartsResponse> = messageCodec<DescribeStartsResponse>({
  empty: () => ({ starts: [] }),
  write(w, m) {
    for (const item of m.starts) writeNested(w, 10, LeaderStart, item);
  },
  read(r, end) {
    const starts: LeaderStart[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          starts.push(readNested(r, LeaderStart));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { starts };
  },
});

export interface LeaderStart {
  readonly tierId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  /** The local start offset. */
  readonly startOffset: number;
  /** The follower with the oldest records that the disks should keep, if the leader lacks them. */
  readonly fuller: FollowerStart | undefined;
  /** False while a follower that has not reported may be fuller or shorter. */
  readonly isKnown: boolean;
  /** A follower that lacks older records which the leader has, and which the disks should keep. */
  readonly shorter: FollowerStart | undefined;
}
export const LeaderStart: MessageCodec<LeaderStart> = messageCodec<LeaderStart>({
  empty: () => ({ tierId: '', partition: 0, leaderEpoch: 0, startOffset: 0, fuller: undefined, isKnown: false, shorter: undefined }),
  write(w, m) {
    if (m.tierId !== '') w.uint32(10).string(m.tierId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.startOffset !== 0) int64Write(w.uint32(32), m.startOffset);
    if (m.fuller !== undefined) writeNested(w, 42, FollowerStart, m.fuller);
    if (m.isKnown !== false) w.uint32(48).bool(m.isKnown);
    if (m.shorter !== undefined) writeNested(w, 58, FollowerStart, m.shorter);
  },
  read(r, end) {
    let tierId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let startOffset: number = 0;
    let fuller: FollowerStart | undefined = undefined;
    let isKnown: boolean = false;
    let shorter: FollowerStart | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierId = r.string();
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
        case 42:
          fuller = readNested(r, FollowerStart);
          break;
        case 48:
          isKnown = r.bool();
          break;
        case 58:
          shorter = readNested(r, FollowerStart);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierId, partition, leaderEpoch, startOffset, fuller, isKnown, shorter };
  },
});

export interface FollowerStart {
  readonly brokerId: number;
  readonly startOffset: number;
}
export const FollowerStart: MessageCodec<FollowerStart> = messageCodec<FollowerStart>({
  empty: () => ({ brokerId: 0, startOffset: 0 }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.startOffset !== 0) int64Write(w.uint32(16), m.startOffset);
  },
  read(r, end) {
    let brokerId: number = 0;
    let startOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 16:
          startOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, startOffset };
  },
});

export interface UploadNowRequest {
  readonly tierIds: readonly string[];
  /** Gives the open transactions a moment to end. A producer learns of its commit before the markers are written. */
  readonly awaitsMarkers: boolean;
  /** Unless it is 0, the partitions first close: they reject batches for this time, and then until their next leader epoch. */
  readonly closureMs: number;
  readonly closureId: number;
}
export const UploadNowRequest: MessageCodec<UploadNowRequest> = messageCodec<UploadNowRequest>({
  empty: () => ({ tierIds: [], awaitsMarkers: false, closureMs: 0, closureId: 0 }),
  write(w, m) {
    for (const item of m.tierIds) w.uint32(10).string(item);
    if (m.awaitsMarkers !== false) w.uint32(16).bool(m.awaitsMarkers);
    if (m.closureMs !== 0) w.uint32(24).uint32(m.closureMs);
    if (m.closureId !== 0) w.uint32(32).uint32(m.closureId);
  },
  read(r, end) {
    const tierIds: string[] = [];
    let awaitsMarkers: boolean = false;
    let closureMs: number = 0;
    let closureId: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierIds.push(r.string());
          break;
        case 16:
          awaitsMarkers = r.bool();
          break;
        case 24:
          closureMs = r.uint32();
          break;
        case 32:
          closureId = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierIds, awaitsMarkers, closureMs, closureId };
  },
});

export interface UploadNowResponse {
  readonly ends: readonly LeaderEnd[];
}
export const UploadNowResponse: MessageCodec<UploadNowResponse> = messageCodec<UploadNowResponse>({
  empty: () => ({ ends: [] }),
  write(w, m) {
    for (const item of m.ends) writeNested(w, 10, LeaderEnd, item);
  },
  read(r, end) {
    const ends: LeaderEnd[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          ends.push(readNested(r, LeaderEnd));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { ends };
  },
});

export interface LeaderEnd {
  readonly tierId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  /** Absent until the leader knows that its log continues the copy in the bucket. */
  readonly end: number | undefined;
  /** Why the bucket may not get the records; a clause for users. */
  readonly obstacle: string;
  /** The producers whose transactions are open at `end`. */
  readonly openProducerIds: readonly number[];
}
export const LeaderEnd: MessageCodec<LeaderEnd> = messageCodec<LeaderEnd>({
  empty: () => ({ tierId: '', partition: 0, leaderEpoch: 0, end: undefined, obstacle: '', openProducerIds: [] }),
  write(w, m) {
    if (m.tierId !== '') w.uint32(10).string(m.tierId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.end !== undefined) int64Write(w.uint32(32), m.end);
    if (m.obstacle !== '') w.uint32(42).string(m.obstacle);
    if (m.openProducerIds.length > 0) {
      w.uint32(50).fork();
      for (const item of m.openProducerIds) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, messageEnd) {
    let tierId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let end: number | undefined = undefined;
    let obstacle: string = '';
    const openProducerIds: number[] = [];
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          leaderEpoch = r.int32();
          break;
        case 32:
          end = int64Read(r);
          break;
        case 42:
          obstacle = r.string();
          break;
        case 48:
          openProducerIds.push(int64Read(r));
          break;
        case 50:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) openProducerIds.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierId, partition, leaderEpoch, end, obstacle, openProducerIds };
  },
});

export interface ReopenRequest {
  readonly tierIds: readonly string[];
  readonly closureId: number;
}
export const ReopenRequest: MessageCodec<ReopenRequest> = messageCodec<ReopenRequest>({
  empty: () => ({ tierIds: [], closureId: 0 }),
  write(w, m) {
    for (const item of m.tierIds) w.uint32(10).string(item);
    if (m.closureId !== 0) w.uint32(16).uint32(m.closureId);
  },
  read(r, end) {
    const tierIds: string[] = [];
    let closureId: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierIds.push(r.string());
          break;
        case 16:
          closureId = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierIds, closureId };
  },
});

export interface ReopenResponse {
}
export const ReopenResponse: MessageCodec<ReopenResponse> = messageCodec<ReopenResponse>({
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

/** Concerns the transactions of these producers that have a partition of one of these topics. */
export interface AbortTransactionsRequest {
  readonly metadataOffset: number;
  /** Of `__transaction_state`. */
  readonly partitions: readonly number[];
  readonly producerIds: readonly number[];
  readonly topics: readonly string[];
}
export const AbortTransactionsRequest: MessageCodec<AbortTransactionsRequest> = messageCodec<AbortTransactionsRequest>({
  empty: () => ({ metadataOffset: 0, partitions: [], producerIds: [], topics: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.partitions.length > 0) {
      w.uint32(18).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
    if (m.producerIds.length > 0) {
      w.uint32(26).fork();
      for (const item of m.producerIds) int64Write(w, item);
      w.ldelim();
    }
    for (const item of m.topics) w.uint32(34).string(item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const partitions: number[] = [];
    const producerIds: number[] = [];
    const topics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 16:
          partitions.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        case 24:
          producerIds.push(int64Read(r));
          break;
        case 26:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) producerIds.push(int64Read(r));
          break;
        case 34:
          topics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, partitions, producerIds, topics };
  },
});

export interface AbortTransactionsResponse {
  /** None of them was open, or lacked a marker. */
  readonly isFinished: boolean;
}
export const AbortTransactionsResponse: MessageCodec<AbortTransactionsResponse> = messageCodec<AbortTransactionsResponse>({
  empty: () => ({ isFinished: false }),
  write(w, m) {
    if (m.isFinished !== false) w.uint32(8).bool(m.isFinished);
  },
  read(r, end) {
    let isFinished: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          isFinished = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { isFinished };
  },
});

export interface ClosePositionsRequest {
  readonly metadataOffset: number;
  /** Of `__consumer_offsets`. */
  readonly offsetsPartitions: readonly number[];
  /** Of `__share_group_state`. */
  readonly sharePartitions: readonly number[];
  readonly topicIds: readonly string[];
  readonly closureId: number;
  readonly closureMs: number;
}
export const ClosePositionsRequest: MessageCodec<ClosePositionsRequest> = messageCodec<ClosePositionsRequest>({
  empty: () => ({ metadataOffset: 0, offsetsPartitions: [], sharePartitions: [], topicIds: [], closureId: 0, closureMs: 0 }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.offsetsPartitions.length > 0) {
      w.uint32(18).fork();
      for (const item of m.offsetsPartitions) w.int32(item);
      w.ldelim();
    }
    if (m.sharePartitions.length > 0) {
      w.uint32(26).fork();
      for (const item of m.sharePartitions) w.int32(item);
      w.ldelim();
    }
    for (const item of m.topicIds) w.uint32(34).string(item);
    if (m.closureId !== 0) w.uint32(40).uint32(m.closureId);
    if (m.closureMs !== 0) w.uint32(48).uint32(m.closureMs);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const offsetsPartitions: number[] = [];
    const sharePartitions: number[] = [];
    const topicIds: string[] = [];
    let closureId: number = 0;
    let closureMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 16:
          offsetsPartitions.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) offsetsPartitions.push(r.int32());
          break;
        case 24:
          sharePartitions.push(r.int32());
          break;
        case 26:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) sharePartitions.push(r.int32());
          break;
        case 34:
          topicIds.push(r.string());
          break;
        case 40:
          closureId = r.uint32();
          break;
        case 48:
          closureMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, offsetsPartitions, sharePartitions, topicIds, closureId, closureMs };
  },
});

export interface ClosePositionsResponse {
  /** In the order of the topics. */
  readonly positions: readonly GroupPositions[];
  /** The producers whose open transactions have offsets in the topics. */
  readonly openProducerIds: readonly number[];
}
export const ClosePositionsResponse: MessageCodec<ClosePositionsResponse> = messageCodec<ClosePositionsResponse>({
  empty: () => ({ positions: [], openProducerIds: [] }),
  write(w, m) {
    for (const item of m.positions) writeNested(w, 10, GroupPositions, item);
    if (m.openProducerIds.length > 0) {
      w.uint32(18).fork();
      for (const item of m.openProducerIds) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    const positions: GroupPositions[] = [];
    const openProducerIds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          positions.push(readNested(r, GroupPositions));
          break;
        case 16:
          openProducerIds.push(int64Read(r));
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) openProducerIds.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { positions, openProducerIds };
  },
});

export interface ReopenPositionsRequest {
  readonly topicIds: readonly string[];
  readonly closureId: number;
}
export const ReopenPositionsRequest: MessageCodec<ReopenPositionsRequest> = messageCodec<ReopenPositionsRequest>({
  empty: () => ({ topicIds: [], closureId: 0 }),
  write(w, m) {
    for (const item of m.topicIds) w.uint32(10).string(item);
    if (m.closureId !== 0) w.uint32(16).uint32(m.closureId);
  },
  read(r, end) {
    const topicIds: string[] = [];
    let closureId: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topicIds.push(r.string());
          break;
        case 16:
          closureId = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicIds, closureId };
  },
});

export interface RestorePositionsRequest {
  readonly metadataOffset: number;
  readonly name: string;
  readonly topicId: string;
  readonly positions: GroupPositions | undefined;
}
export const RestorePositionsRequest: MessageCodec<RestorePositionsRequest> = messageCodec<RestorePositionsRequest>({
  empty: () => ({ metadataOffset: 0, name: '', topicId: '', positions: undefined }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    if (m.name !== '') w.uint32(18).string(m.name);
    if (m.topicId !== '') w.uint32(26).string(m.topicId);
    if (m.positions !== undefined) writeNested(w, 34, GroupPositions, m.positions);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    let name: string = '';
    let topicId: string = '';
    let positions: GroupPositions | undefined = undefined;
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
          positions = readNested(r, GroupPositions);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, name, topicId, positions };
  },
});

export interface RestorePositionsResponse {
  /** A limit of the coordinator has left some out, or their group has become a share group. */
  readonly isPartial: boolean;
}
export const RestorePositionsResponse: MessageCodec<RestorePositionsResponse> = messageCodec<RestorePositionsResponse>({
  empty: () => ({ isPartial: false }),
  write(w, m) {
    if (m.isPartial !== false) w.uint32(8).bool(m.isPartial);
  },
  read(r, end) {
    let isPartial: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          isPartial = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { isPartial };
  },
});

/** Where the groups are in one topic. */
export interface GroupPositions {
  readonly offsets: readonly KeptOffset[];
  readonly shareStates: readonly KeptShareState[];
}
export const GroupPositions: MessageCodec<GroupPositions> = messageCodec<GroupPositions>({
  empty: () => ({ offsets: [], shareStates: [] }),
  write(w, m) {
    for (const item of m.offsets) writeNested(w, 10, KeptOffset, item);
    for (const item of m.shareStates) writeNested(w, 18, KeptShareState, item);
  },
  read(r, end) {
    const offsets: KeptOffset[] = [];
    const shareStates: KeptShareState[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          offsets.push(readNested(r, KeptOffset));
          break;
        case 18:
          shareStates.push(readNested(r, KeptShareState));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offsets, shareStates };
  },
});

export interface KeptOffset {
  readonly groupId: string;
  readonly partition: number;
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly metadata: string;
}
export const KeptOffset: MessageCodec<KeptOffset> = messageCodec<KeptOffset>({
  empty: () => ({ groupId: '', partition: 0, offset: 0, leaderEpoch: 0, metadata: '' }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
    if (m.leaderEpoch !== 0) w.uint32(32).int32(m.leaderEpoch);
    if (m.metadata !== '') w.uint32(42).string(m.metadata);
  },
  read(r, end) {
    let groupId: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let leaderEpoch: number = 0;
    let metadata: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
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
    return { groupId, partition, offset, leaderEpoch, metadata };
  },
});

export interface KeptShareState {
  readonly groupId: string;
  readonly partition: number;
  readonly startOffset: number;
  readonly batches: readonly ShareStateBatch[];
  readonly totals: ShareTotals | undefined;
  readonly fates: ShareFates | undefined;
  /** From level 18, and only in partition 0. */
  readonly rateWindow: StoredRateWindow | undefined;
  /** Only from the state's coordinator, and never stored. Absent if no leader has used the state. */
  readonly lastLeader: LastShareLeader | undefined;
}
export const KeptShareState: MessageCodec<KeptShareState> = messageCodec<KeptShareState>({
  empty: () => ({ groupId: '', partition: 0, startOffset: 0, batches: [], totals: undefined, fates: undefined, rateWindow: undefined, lastLeader: undefined }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.startOffset !== 0) int64Write(w.uint32(24), m.startOffset);
    for (const item of m.batches) writeNested(w, 34, ShareStateBatch, item);
    if (m.totals !== undefined) writeNested(w, 42, ShareTotals, m.totals);
    if (m.fates !== undefined) writeNested(w, 98, ShareFates, m.fates);
    if (m.rateWindow !== undefined) writeNested(w, 106, StoredRateWindow, m.rateWindow);
    if (m.lastLeader !== undefined) writeNested(w, 114, LastShareLeader, m.lastLeader);
  },
  read(r, end) {
    let groupId: string = '';
    let partition: number = 0;
    let startOffset: number = 0;
    const batches: ShareStateBatch[] = [];
    let totals: ShareTotals | undefined = undefined;
    let fates: ShareFates | undefined = undefined;
    let rateWindow: StoredRateWindow | undefined = undefined;
    let lastLeader: LastShareLeader | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          startOffset = int64Read(r);
          break;
        case 34:
          batches.push(readNested(r, ShareStateBatch));
          break;
        case 42:
          totals = readNested(r, ShareTotals);
          break;
        case 98:
          fates = readNested(r, ShareFates);
          break;
        case 106:
          rateWindow = readNested(r, StoredRateWindow);
          break;
        case 114:
          lastLeader = readNested(r, LastShareLeader);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, partition, startOffset, batches, totals, fates, rateWindow, lastLeader };
  },
});

/**
 * An entry of the cluster manifest, under `TOPIC_ID/INDEX`. The parts of a deleted topic add up to its
 * `GroupPositions`.
 */
export interface PositionsEntry {
  readonly part: Uint8Array;
}
export const PositionsEntry: MessageCodec<PositionsEntry> = messageCodec<PositionsEntry>({
  empty: () => ({ part: NO_BYTES }),
  write(w, m) {
    if (m.part.length > 0) w.uint32(10).bytes(m.part);
  },
  read(r, end) {
    let part: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          part = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { part };
  },
});

/** The ACLs that matched the name of a topic at some time. */
export interface TopicAcls {
  readonly acls: readonly Acl[];
}
export const TopicAcls: MessageCodec<TopicAcls> = messageCodec<TopicAcls>({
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

/** What a new topic takes over from the one whose records it gets. */
export interface TopicTemplate {
  readonly name: string;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  readonly configs: ReadonlyMap<string, string>;
  /** The values that were in force for the configs which delete records. Another default must not replace them. */
  readonly cleanup: ReadonlyMap<string, string>;
  /** A mirror had closed it to producers. */
  readonly isReadOnly: boolean;
  /** From level 18. Only a topic of the same name takes them over. */
  readonly queues: readonly QueueRecord[];
}
export const TopicTemplate: MessageCodec<TopicTemplate> = messageCodec<TopicTemplate>({
  empty: () => ({ name: '', partitionCount: 0, replicationFactor: 0, configs: new Map(), cleanup: new Map(), isReadOnly: false, queues: [] }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.partitionCount !== 0) w.uint32(16).int32(m.partitionCount);
    if (m.replicationFactor !== 0) w.uint32(24).int32(m.replicationFactor);
    for (const [key, value] of m.configs) w.uint32(34).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
    for (const [key, value] of m.cleanup) w.uint32(42).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
    if (m.isReadOnly !== false) w.uint32(48).bool(m.isReadOnly);
    for (const item of m.queues) writeNested(w, 58, QueueRecord, item);
  },
  read(r, end) {
    let name: string = '';
    let partitionCount: number = 0;
    let replicationFactor: number = 0;
    const configs: Map<string, string> = new Map();
    const cleanup: Map<string, string> = new Map();
    let isReadOnly: boolean = false;
    const queues: QueueRecord[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 16:
          partitionCount = r.int32();
          break;
        case 24:
          replicationFactor = r.int32();
          break;
        case 34:
          readMapEntry(r, configs);
          break;
        case 42:
          readMapEntry(r, cleanup);
          break;
        case 48:
          isReadOnly = r.bool();
          break;
        case 58:
          queues.push(readNested(r, QueueRecord));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, partitionCount, replicationFactor, configs, cleanup, isReadOnly, queues };
  },
});

/**
 * An entry of the cluster manifest, under the topic's id. It is written before the deletion, so the topic may still
 * exist.
 */
export interface DeletedTopicEntry {
  readonly tierId: string;
  readonly template: TopicTemplate | undefined;
  readonly deletedMs: number;
  readonly expiresMs: number;
  /** The same on the age clock of `__tier_state`. Both times must pass. */
  readonly expiresAgeMs: number;
  /** Absent if an older version has deleted the topic, or if they were too many. */
  readonly acls: TopicAcls | undefined;
  /** The number of its `PositionsEntry`s. Absent below level 17 of `metadata.version`. */
  readonly positionsParts: number | undefined;
}
export const DeletedTopicEntry: MessageCodec<DeletedTopicEntry> = messageCodec<DeletedTopicEntry>({
  empty: () => ({ tierId: '', template: undefined, deletedMs: 0, expiresMs: 0, expiresAgeMs: 0, acls: undefined, positionsParts: undefined }),
  write(w, m) {
    if (m.tierId !== '') w.uint32(10).string(m.tierId);
    if (m.template !== undefined) writeNested(w, 18, TopicTemplate, m.template);
    if (m.deletedMs !== 0) int64Write(w.uint32(24), m.deletedMs);
    if (m.expiresMs !== 0) int64Write(w.uint32(32), m.expiresMs);
    if (m.expiresAgeMs !== 0) int64Write(w.uint32(40), m.expiresAgeMs);
    if (m.acls !== undefined) writeNested(w, 50, TopicAcls, m.acls);
    if (m.positionsParts !== undefined) w.uint32(56).uint32(m.positionsParts);
  },
  read(r, end) {
    let tierId: string = '';
    let template: TopicTemplate | undefined = undefined;
    let deletedMs: number = 0;
    let expiresMs: number = 0;
    let expiresAgeMs: number = 0;
    let acls: TopicAcls | undefined = undefined;
    let positionsParts: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierId = r.string();
          break;
        case 18:
          template = readNested(r, TopicTemplate);
          break;
        case 24:
          deletedMs = int64Read(r);
          break;
        case 32:
          expiresMs = int64Read(r);
          break;
        case 40:
          expiresAgeMs = int64Read(r);
          break;
        case 50:
          acls = readNested(r, TopicAcls);
          break;
        case 56:
          positionsParts = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierId, template, deletedMs, expiresMs, expiresAgeMs, acls, positionsParts };
  },
});

export interface ManifestsRequest {
  /** The sender's metadata offset. The storage coordinator briefly waits for its own metadata to reach it. */
  readonly metadataOffset: number;
  readonly items: readonly ManifestItem[];
}
export const ManifestsRequest: MessageCodec<ManifestsRequest> = messageCodec<ManifestsRequest>({
  empty: () => ({ metadataOffset: 0, items: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.items) writeNested(w, 18, ManifestItem, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const items: ManifestItem[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          items.push(readNested(r, ManifestItem));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, items };
  },
});

export interface ManifestItem {
  readonly tierId: string;
  readonly partition: number;
  readonly manifest: TierManifest | undefined;
  /** The lowest generation of the objects that the previous manifest does not refer to. Absent if there are none. */
  readonly generation: number | undefined;
}
export const ManifestItem: MessageCodec<ManifestItem> = messageCodec<ManifestItem>({
  empty: () => ({ tierId: '', partition: 0, manifest: undefined, generation: undefined }),
  write(w, m) {
    if (m.tierId !== '') w.uint32(10).string(m.tierId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.manifest !== undefined) writeNested(w, 26, TierManifest, m.manifest);
    if (m.generation !== undefined) w.uint32(32).uint32(m.generation);
  },
  read(r, end) {
    let tierId: string = '';
    let partition: number = 0;
    let manifest: TierManifest | undefined = undefined;
    let generation: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 26:
          manifest = readNested(r, TierManifest);
          break;
        case 32:
          generation = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierId, partition, manifest, generation };
  },
});

export interface SaveHeadsRequest {
}
export const SaveHeadsRequest: MessageCodec<SaveHeadsRequest> = messageCodec<SaveHeadsRequest>({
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

export interface ManifestsResponse {
  /** The cluster folder, generation and secret for new objects. */
  readonly folder: string;
  readonly generation: number;
  readonly secretId: number;
  /** The name of the saved cluster manifest; empty before the first. */
  readonly clusterManifest: string;
  /** Changes when the storage coordinator reloads its state from the bucket. All manifests must then be opened again. */
  readonly recoveryId: number;
  /** Leader epoch and end of `__tier_state` after this request. */
  readonly epoch: number;
  readonly offset: number;
  /** The offset of `__tier_state` up to which this coordinator has saved. Absent before its first save. */
  readonly savedOffset: number | undefined;
  readonly results: readonly ManifestResult[];
}
export const ManifestsResponse: MessageCodec<ManifestsResponse> = messageCodec<ManifestsResponse>({
  empty: () => ({ folder: '', generation: 0, secretId: 0, clusterManifest: '', recoveryId: 0, epoch: 0, offset: 0, savedOffset: undefined, results: [] }),
  write(w, m) {
    if (m.folder !== '') w.uint32(10).string(m.folder);
    if (m.generation !== 0) w.uint32(16).uint32(m.generation);
    if (m.secretId !== 0) w.uint32(24).uint32(m.secretId);
    if (m.clusterManifest !== '') w.uint32(34).string(m.clusterManifest);
    if (m.recoveryId !== 0) w.uint32(40).uint32(m.recoveryId);
    if (m.epoch !== 0) w.uint32(48).int32(m.epoch);
    if (m.offset !== 0) int64Write(w.uint32(56), m.offset);
    if (m.savedOffset !== undefined) int64Write(w.uint32(64), m.savedOffset);
    for (const item of m.results) writeNested(w, 74, ManifestResult, item);
  },
  read(r, end) {
    let folder: string = '';
    let generation: number = 0;
    let secretId: number = 0;
    let clusterManifest: string = '';
    let recoveryId: number = 0;
    let epoch: number = 0;
    let offset: number = 0;
    let savedOffset: number | undefined = undefined;
    const results: ManifestResult[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          folder = r.string();
          break;
        case 16:
          generation = r.uint32();
          break;
        case 24:
          secretId = r.uint32();
          break;
        case 34:
          clusterManifest = r.string();
          break;
        case 40:
          recoveryId = r.uint32();
          break;
        case 48:
          epoch = r.int32();
          break;
        case 56:
          offset = int64Read(r);
          break;
        case 64:
          savedOffset = int64Read(r);
          break;
        case 74:
          results.push(readNested(r, ManifestResult));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { folder, generation, secretId, clusterManifest, recoveryId, epoch, offset, savedOffset, results };
  },
});

export interface ManifestResult {
  readonly error: ManifestError;
  readonly manifest: TierManifest | undefined;
  /** Absent unless this coordinator has saved a manifest of the partition. */
  readonly saved: SavedEnds | undefined;
}
export const ManifestResult: MessageCodec<ManifestResult> = messageCodec<ManifestResult>({
  empty: () => ({ error: manifestErrorCodec.empty, manifest: undefined, saved: undefined }),
  write(w, m) {
    if (m.error !== manifestErrorCodec.empty) w.uint32(8).int32(manifestErrorCodec.number(m.error));
    if (m.manifest !== undefined) writeNested(w, 18, TierManifest, m.manifest);
    if (m.saved !== undefined) writeNested(w, 26, SavedEnds, m.saved);
  },
  read(r, end) {
    let error: ManifestError = manifestErrorCodec.empty;
    let manifest: TierManifest | undefined = undefined;
    let saved: SavedEnds | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          error = manifestErrorCodec.name(r.int32());
          break;
        case 18:
          manifest = readNested(r, TierManifest);
          break;
        case 26:
          saved = readNested(r, SavedEnds);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { error, manifest, saved };
  },
});

/** The offsets of the saved partition manifest, but at most those of the current one. */
export interface SavedEnds {
  readonly stableEnd: number;
  readonly compactedEnd: number;
}
export const SavedEnds: MessageCodec<SavedEnds> = messageCodec<SavedEnds>({
  empty: () => ({ stableEnd: 0, compactedEnd: 0 }),
  write(w, m) {
    if (m.stableEnd !== 0) int64Write(w.uint32(8), m.stableEnd);
    if (m.compactedEnd !== 0) int64Write(w.uint32(16), m.compactedEnd);
  },
  read(r, end) {
    let stableEnd: number = 0;
    let compactedEnd: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          stableEnd = int64Read(r);
          break;
        case 16:
          compactedEnd = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { stableEnd, compactedEnd };
  },
});

/** The last record of each write to `__tier_state`. */
export interface StorageSummary {
  /** The id of the cluster folder. Empty while the state is being reloaded. */
  readonly folder: string;
  readonly generation: number;
  /** Unix time at which the generation began. */
  readonly generationMs: number;
  /** The garbage collection of this generation has not finished. */
  readonly isCollectingGarbage: boolean;
  readonly recoveryId: number;
  /** The state descends from each of these cluster manifests: the saved one, and the last attempts at the next. */
  readonly clusterManifests: readonly string[];
  /** The sum of the versions of all partition manifests and entries, modulo 2^32. */
  readonly digest: number;
}
export const StorageSummary: MessageCodec<StorageSummary> = messageCodec<StorageSummary>({
  empty: () => ({ folder: '', generation: 0, generationMs: 0, isCollectingGarbage: false, recoveryId: 0, clusterManifests: [], digest: 0 }),
  write(w, m) {
    if (m.folder !== '') w.uint32(10).string(m.folder);
    if (m.generation !== 0) w.uint32(16).uint32(m.generation);
    if (m.generationMs !== 0) int64Write(w.uint32(24), m.generationMs);
    if (m.isCollectingGarbage !== false) w.uint32(32).bool(m.isCollectingGarbage);
    if (m.recoveryId !== 0) w.uint32(40).uint32(m.recoveryId);
    for (const item of m.clusterManifests) w.uint32(50).string(item);
    if (m.digest !== 0) w.uint32(56).uint32(m.digest);
  },
  read(r, end) {
    let folder: string = '';
    let generation: number = 0;
    let generationMs: number = 0;
    let isCollectingGarbage: boolean = false;
    let recoveryId: number = 0;
    const clusterManifests: string[] = [];
    let digest: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          folder = r.string();
          break;
        case 16:
          generation = r.uint32();
          break;
        case 24:
          generationMs = int64Read(r);
          break;
        case 32:
          isCollectingGarbage = r.bool();
          break;
        case 40:
          recoveryId = r.uint32();
          break;
        case 50:
          clusterManifests.push(r.string());
          break;
        case 56:
          digest = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { folder, generation, generationMs, isCollectingGarbage, recoveryId, clusterManifests, digest };
  },
});

/**
 * An entry of the cluster manifest: something that the storage coordinator stores besides partition manifests, such as
 * a restore point. From level 16 of metadata.version on.
 */
export interface ManifestEntry {
  readonly kind: string;
  readonly id: string;
  /** Drawn at each change. */
  readonly version: number;
  readonly value: Uint8Array;
  /** The partition manifests of these tier ids are kept, even if no topic has them. */
  readonly tierIds: readonly string[];
}
export const ManifestEntry: MessageCodec<ManifestEntry> = messageCodec<ManifestEntry>({
  empty: () => ({ kind: '', id: '', version: 0, value: NO_BYTES, tierIds: [] }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.id !== '') w.uint32(18).string(m.id);
    if (m.version !== 0) w.uint32(24).uint32(m.version);
    if (m.value.length > 0) w.uint32(34).bytes(m.value);
    for (const item of m.tierIds) w.uint32(42).string(item);
  },
  read(r, end) {
    let kind: string = '';
    let id: string = '';
    let version: number = 0;
    let value: Uint8Array = NO_BYTES;
    const tierIds: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 18:
          id = r.string();
          break;
        case 24:
          version = r.uint32();
          break;
        case 34:
          value = r.ownBytes();
          break;
        case 42:
          tierIds.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, id, version, value, tierIds };
  },
});

/** One blob of a cluster manifest. The first is the object FOLDER/catalogs/NAME, further ones are NAME-1 and so on. */
export interface ClusterManifestPart {
  readonly partCount: number;
  readonly generation: number;
  readonly generationMs: number;
  readonly manifests: readonly ManifestItem[];
  readonly topics: readonly ClusterManifestTopic[];
  /** The entries of restore points, and of other folders that the cluster reads from, are all in the first part. */
  readonly entries: readonly ManifestEntry[];
  /** Unix time of the save. 0 in the cluster manifests of versions without backups. */
  readonly savedMs: number;
}
export const ClusterManifestPart: MessageCodec<ClusterManifestPart> = messageCodec<ClusterManifestPart>({
  empty: () => ({ partCount: 0, generation: 0, generationMs: 0, manifests: [], topics: [], entries: [], savedMs: 0 }),
  write(w, m) {
    if (m.partCount !== 0) w.uint32(8).uint32(m.partCount);
    if (m.generation !== 0) w.uint32(16).uint32(m.generation);
    if (m.generationMs !== 0) int64Write(w.uint32(24), m.generationMs);
    for (const item of m.manifests) writeNested(w, 34, ManifestItem, item);
    for (const item of m.topics) writeNested(w, 42, ClusterManifestTopic, item);
    for (const item of m.entries) writeNested(w, 50, ManifestEntry, item);
    if (m.savedMs !== 0) int64Write(w.uint32(56), m.savedMs);
  },
  read(r, end) {
    let partCount: number = 0;
    let generation: number = 0;
    let generationMs: number = 0;
    const manifests: ManifestItem[] = [];
    const topics: ClusterManifestTopic[] = [];
    const entries: ManifestEntry[] = [];
    let savedMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          partCount = r.uint32();
          break;
        case 16:
          generation = r.uint32();
          break;
        case 24:
          generationMs = int64Read(r);
          break;
        case 34:
          manifests.push(readNested(r, ManifestItem));
          break;
        case 42:
          topics.push(readNested(r, ClusterManifestTopic));
          break;
        case 50:
          entries.push(readNested(r, ManifestEntry));
          break;
        case 56:
          savedMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partCount, generation, generationMs, manifests, topics, entries, savedMs };
  },
});

/** A topic's name and configs, so that the bucket alone tells whose records it has. */
export interface ClusterManifestTopic {
  readonly tierId: string;
  readonly topicId: string;
  readonly name: string;
  /** Those that the topic sets itself. */
  readonly configs: ReadonlyMap<string, string>;
}
export const ClusterManifestTopic: MessageCodec<ClusterManifestTopic> = messageCodec<ClusterManifestTopic>({
  empty: () => ({ tierId: '', topicId: '', name: '', configs: new Map() }),
  write(w, m) {
    if (m.tierId !== '') w.uint32(10).string(m.tierId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.name !== '') w.uint32(26).string(m.name);
    for (const [key, value] of m.configs) w.uint32(34).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
  },
  read(r, end) {
    let tierId: string = '';
    let topicId: string = '';
    let name: string = '';
    const configs: Map<string, string> = new Map();
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierId = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 26:
          name = r.string();
          break;
        case 34:
          readMapEntry(r, configs);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierId, topicId, name, configs };
  },
});

/** The place of a blob, in the object FOLDER/objects/GENERATION-ID. */
export interface TierPointer {
  readonly folder: string;
  readonly generation: number;
  readonly id: string;
  readonly position: number;
  readonly bytes: number;
  /** The object has blobs of many partitions. */
  readonly isPack: boolean;
  /** A blob in another object that stands in for this root, page or part of a point. From level 17 of metadata.version on. */
  readonly copy: TierPointer | undefined;
  /** If present, the root is made from this, and `copy` is absent or an earlier root. */
  readonly delta: TierRootDelta | undefined;
}
export const TierPointer: MessageCodec<TierPointer> = messageCodec<TierPointer>({
  empty: () => ({ folder: '', generation: 0, id: '', position: 0, bytes: 0, isPack: false, copy: undefined, delta: undefined }),
  write(w, m) {
    if (m.folder !== '') w.uint32(10).string(m.folder);
    if (m.generation !== 0) w.uint32(16).uint32(m.generation);
    if (m.id !== '') w.uint32(26).string(m.id);
    if (m.position !== 0) w.uint32(32).uint32(m.position);
    if (m.bytes !== 0) w.uint32(40).uint32(m.bytes);
    if (m.isPack !== false) w.uint32(48).bool(m.isPack);
    if (m.copy !== undefined) writeNested(w, 58, TierPointer, m.copy);
    if (m.delta !== undefined) writeNested(w, 66, TierRootDelta, m.delta);
  },
  read(r, end) {
    let folder: string = '';
    let generation: number = 0;
    let id: string = '';
    let position: number = 0;
    let bytes: number = 0;
    let isPack: boolean = false;
    let copy: TierPointer | undefined = undefined;
    let delta: TierRootDelta | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          folder = r.string();
          break;
        case 16:
          generation = r.uint32();
          break;
        case 26:
          id = r.string();
          break;
        case 32:
          position = r.uint32();
          break;
        case 40:
          bytes = r.uint32();
          break;
        case 48:
          isPack = r.bool();
          break;
        case 58:
          copy = readNested(r, TierPointer);
          break;
        case 66:
          delta = readNested(r, TierRootDelta);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { folder, generation, id, position, bytes, isPack, copy, delta };
  },
});

/** A root that has some entries of an earlier one, and then a few others. */
export interface TierRootDelta {
  /** The indexes of the entries that the roots share, in the earlier one. */
  readonly sharedStart: number;
  readonly sharedEnd: number;
  readonly rest: TierRoot | undefined;
}
export const TierRootDelta: MessageCodec<TierRootDelta> = messageCodec<TierRootDelta>({
  empty: () => ({ sharedStart: 0, sharedEnd: 0, rest: undefined }),
  write(w, m) {
    if (m.sharedStart !== 0) w.uint32(8).uint32(m.sharedStart);
    if (m.sharedEnd !== 0) w.uint32(16).uint32(m.sharedEnd);
    if (m.rest !== undefined) writeNested(w, 26, TierRoot, m.rest);
  },
  read(r, end) {
    let sharedStart: number = 0;
    let sharedEnd: number = 0;
    let rest: TierRoot | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          sharedStart = r.uint32();
          break;
        case 16:
          sharedEnd = r.uint32();
          break;
        case 26:
          rest = readNested(r, TierRoot);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { sharedStart, sharedEnd, rest };
  },
});

/** An extent, or a page with all that lies below it. */
export interface TierEntry {
  /** Absent if the records were lost before their upload. */
  readonly at: TierPointer | undefined;
  /** 0 for an extent. */
  readonly height: number;
  /** The end of the entry before. */
  readonly base: number;
  readonly end: number;
  /** Size of the batches. From level 17 on, the blob of a repaired extent may have further ones after `end`, which do not count. */
  readonly bytes: number;
  readonly maxTimestamp: number;
  /** A batch's time is its highest timestamp, or the time of its upload if that is earlier or it has none. */
  readonly oldestMs: number;
  /** Also at least the time of the last append, unless version 0.3 or an earlier one has uploaded the batches. */
  readonly newestMs: number;
  /** Time at which the first batch was uploaded. */
  readonly uploadedMs: number;
  /** The lowest first offset that an abort marker names. */
  readonly abortedFrom: number | undefined;
  /** First offset of the oldest transaction that is open at the base, or else the base. */
  readonly openFrom: number;
  /** The manifest's `led_ms` at the append of the last batch whose timestamp does not show that time. From level 18 on. */
  readonly untimedLedMs: number | undefined;
}
export const TierEntry: MessageCodec<TierEntry> = messageCodec<TierEntry>({
  empty: () => ({ at: undefined, height: 0, base: 0, end: 0, bytes: 0, maxTimestamp: 0, oldestMs: 0, newestMs: 0, uploadedMs: 0, abortedFrom: undefined, openFrom: 0, untimedLedMs: undefined }),
  write(w, m) {
    if (m.at !== undefined) writeNested(w, 10, TierPointer, m.at);
    if (m.height !== 0) w.uint32(16).uint32(m.height);
    if (m.base !== 0) int64Write(w.uint32(24), m.base);
    if (m.end !== 0) int64Write(w.uint32(32), m.end);
    if (m.bytes !== 0) int64Write(w.uint32(40), m.bytes);
    if (m.maxTimestamp !== 0) int64Write(w.uint32(48), m.maxTimestamp);
    if (m.oldestMs !== 0) int64Write(w.uint32(56), m.oldestMs);
    if (m.newestMs !== 0) int64Write(w.uint32(64), m.newestMs);
    if (m.uploadedMs !== 0) int64Write(w.uint32(72), m.uploadedMs);
    if (m.abortedFrom !== undefined) int64Write(w.uint32(80), m.abortedFrom);
    if (m.openFrom !== 0) int64Write(w.uint32(88), m.openFrom);
    if (m.untimedLedMs !== undefined) int64Write(w.uint32(96), m.untimedLedMs);
  },
  read(r, messageEnd) {
    let at: TierPointer | undefined = undefined;
    let height: number = 0;
    let base: number = 0;
    let end: number = 0;
    let bytes: number = 0;
    let maxTimestamp: number = 0;
    let oldestMs: number = 0;
    let newestMs: number = 0;
    let uploadedMs: number = 0;
    let abortedFrom: number | undefined = undefined;
    let openFrom: number = 0;
    let untimedLedMs: number | undefined = undefined;
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          at = readNested(r, TierPointer);
          break;
        case 16:
          height = r.uint32();
          break;
        case 24:
          base = int64Read(r);
          break;
        case 32:
          end = int64Read(r);
          break;
        case 40:
          bytes = int64Read(r);
          break;
        case 48:
          maxTimestamp = int64Read(r);
          break;
        case 56:
          oldestMs = int64Read(r);
          break;
        case 64:
          newestMs = int64Read(r);
          break;
        case 72:
          uploadedMs = int64Read(r);
          break;
        case 80:
          abortedFrom = int64Read(r);
          break;
        case 88:
          openFrom = int64Read(r);
          break;
        case 96:
          untimedLedMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { at, height, base, end, bytes, maxTimestamp, oldestMs, newestMs, uploadedMs, abortedFrom, openFrom, untimedLedMs };
  },
});

export interface TierPage {
  readonly entries: readonly TierEntry[];
}
export const TierPage: MessageCodec<TierPage> = messageCodec<TierPage>({
  empty: () => ({ entries: [] }),
  write(w, m) {
    for (const item of m.entries) writeNested(w, 10, TierEntry, item);
  },
  read(r, end) {
    const entries: TierEntry[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          entries.push(readNested(r, TierEntry));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { entries };
  },
});

export interface TierRoot {
  readonly entries: readonly TierEntry[];
  /** The transactions that are open at the end, oldest first. */
  readonly open: readonly TierTransaction[];
  /** From level 18 of metadata.version on. A `TierRootDelta` leaves it out. */
  readonly producers: TierProducers | undefined;
}
export const TierRoot: MessageCodec<TierRoot> = messageCodec<TierRoot>({
  empty: () => ({ entries: [], open: [], producers: undefined }),
  write(w, m) {
    for (const item of m.entries) writeNested(w, 10, TierEntry, item);
    for (const item of m.open) writeNested(w, 18, TierTransaction, item);
    if (m.producers !== undefined) writeNested(w, 26, TierProducers, m.producers);
  },
  read(r, end) {
    const entries: TierEntry[] = [];
    const open: TierTransaction[] = [];
    let producers: TierProducers | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          entries.push(readNested(r, TierEntry));
          break;
        case 18:
          open.push(readNested(r, TierTransaction));
          break;
        case 26:
          producers = readNested(r, TierProducers);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { entries, open, producers };
  },
});

/** The producers that may still retry a batch below `end`. */
export interface TierProducers {
  readonly end: number;
  /** In the encoding of a log's producer state. */
  readonly state: Uint8Array;
}
export const TierProducers: MessageCodec<TierProducers> = messageCodec<TierProducers>({
  empty: () => ({ end: 0, state: NO_BYTES }),
  write(w, m) {
    if (m.end !== 0) int64Write(w.uint32(8), m.end);
    if (m.state.length > 0) w.uint32(18).bytes(m.state);
  },
  read(r, messageEnd) {
    let end: number = 0;
    let state: Uint8Array = NO_BYTES;
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          end = int64Read(r);
          break;
        case 18:
          state = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { end, state };
  },
});

export interface TierTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}
export const TierTransaction: MessageCodec<TierTransaction> = messageCodec<TierTransaction>({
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

export interface TierEpoch {
  readonly epoch: number;
  readonly startOffset: number;
}
export const TierEpoch: MessageCodec<TierEpoch> = messageCodec<TierEpoch>({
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

/** The partition manifest: the only part of a partition's copy that changes. */
export interface TierManifest {
  /** Drawn at random by the storage coordinator at each change. */
  readonly version: number;
  readonly leaderEpoch: number;
  /** Absent if there are no records. */
  readonly root: TierPointer | undefined;
  /** The log start offset. */
  readonly start: number;
  /** -1 before the first commit. */
  readonly end: number;
  /** First offset of the oldest transaction that is open at the end, or else the end. At least the start. */
  readonly stableEnd: number;
  readonly compactedEnd: number;
  /**
   * A truncation whose stable end is lower may lack keys: below this offset, compaction may have removed values in
   * favour of later ones.
   */
  readonly wholeFrom: number;
  /** The log end offset when tiering began. */
  readonly firstCopyEnd: number;
  /** Size of the extents from the start on. Too high between a DeleteRecords and the next round. */
  readonly bytes: number;
  readonly newestMs: number;
  /** The root and the loose extents were written at or after this time. */
  readonly packedMs: number;
  /** The last 64 leader epochs that have records. */
  readonly epochs: readonly TierEpoch[];
  /** -1 if no batch had a producer id. */
  readonly producerIdMax: number;
  /** Present until the first leader of a restored or forked partition has performed the truncation. */
  readonly truncation: TierTruncation | undefined;
  /** The offsets that the truncation of this partition has given up because of damage. */
  readonly lostAtTruncation: TierRange | undefined;
  /** Lets a lookup by time skip the evicted records without the bucket. If it is absent, the next round adds it. */
  readonly evictedTimes: TierTimes | undefined;
  /** For how long the partition had had leaders at its last upload, by their monotonic clocks. From level 18 on. */
  readonly ledMs: number;
  /**
   * One above the highest offset at which a tombstone or marker was dropped, in the bucket or before its upload. From
   * level 18 on.
   */
  readonly purgeOffset: number;
  /** The same for tombstones and finished jobs, which consumers need. From level 19 on. */
  readonly lossOffset: number;
}
export const TierManifest: MessageCodec<TierManifest> = messageCodec<TierManifest>({
  empty: () => ({ version: 0, leaderEpoch: 0, root: undefined, start: 0, end: 0, stableEnd: 0, compactedEnd: 0, wholeFrom: 0, firstCopyEnd: 0, bytes: 0, newestMs: 0, packedMs: 0, epochs: [], producerIdMax: 0, truncation: undefined, lostAtTruncation: undefined, evictedTimes: undefined, ledMs: 0, purgeOffset: 0, lossOffset: 0 }),
  write(w, m) {
    if (m.version !== 0) int64Write(w.uint32(8), m.version);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
    if (m.root !== undefined) writeNested(w, 26, TierPointer, m.root);
    if (m.start !== 0) int64Write(w.uint32(32), m.start);
    if (m.end !== 0) int64Write(w.uint32(40), m.end);
    if (m.stableEnd !== 0) int64Write(w.uint32(48), m.stableEnd);
    if (m.compactedEnd !== 0) int64Write(w.uint32(56), m.compactedEnd);
    if (m.wholeFrom !== 0) int64Write(w.uint32(128), m.wholeFrom);
    if (m.firstCopyEnd !== 0) int64Write(w.uint32(64), m.firstCopyEnd);
    if (m.bytes !== 0) int64Write(w.uint32(72), m.bytes);
    if (m.newestMs !== 0) int64Write(w.uint32(80), m.newestMs);
    if (m.packedMs !== 0) int64Write(w.uint32(88), m.packedMs);
    for (const item of m.epochs) writeNested(w, 98, TierEpoch, item);
    if (m.producerIdMax !== 0) int64Write(w.uint32(104), m.producerIdMax);
    if (m.truncation !== undefined) writeNested(w, 122, TierTruncation, m.truncation);
    if (m.lostAtTruncation !== undefined) writeNested(w, 138, TierRange, m.lostAtTruncation);
    if (m.evictedTimes !== undefined) writeNested(w, 146, TierTimes, m.evictedTimes);
    if (m.ledMs !== 0) int64Write(w.uint32(152), m.ledMs);
    if (m.purgeOffset !== 0) int64Write(w.uint32(160), m.purgeOffset);
    if (m.lossOffset !== 0) int64Write(w.uint32(168), m.lossOffset);
  },
  read(r, messageEnd) {
    let version: number = 0;
    let leaderEpoch: number = 0;
    let root: TierPointer | undefined = undefined;
    let start: number = 0;
    let end: number = 0;
    let stableEnd: number = 0;
    let compactedEnd: number = 0;
    let wholeFrom: number = 0;
    let firstCopyEnd: number = 0;
    let bytes: number = 0;
    let newestMs: number = 0;
    let packedMs: number = 0;
    const epochs: TierEpoch[] = [];
    let producerIdMax: number = 0;
    let truncation: TierTruncation | undefined = undefined;
    let lostAtTruncation: TierRange | undefined = undefined;
    let evictedTimes: TierTimes | undefined = undefined;
    let ledMs: number = 0;
    let purgeOffset: number = 0;
    let lossOffset: number = 0;
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          version = int64Read(r);
          break;
        case 16:
          leaderEpoch = r.int32();
          break;
        case 26:
          root = readNested(r, TierPointer);
          break;
        case 32:
          start = int64Read(r);
          break;
        case 40:
          end = int64Read(r);
          break;
        case 48:
          stableEnd = int64Read(r);
          break;
        case 56:
          compactedEnd = int64Read(r);
          break;
        case 128:
          wholeFrom = int64Read(r);
          break;
        case 64:
          firstCopyEnd = int64Read(r);
          break;
        case 72:
          bytes = int64Read(r);
          break;
        case 80:
          newestMs = int64Read(r);
          break;
        case 88:
          packedMs = int64Read(r);
          break;
        case 98:
          epochs.push(readNested(r, TierEpoch));
          break;
        case 104:
          producerIdMax = int64Read(r);
          break;
        case 122:
          truncation = readNested(r, TierTruncation);
          break;
        case 138:
          lostAtTruncation = readNested(r, TierRange);
          break;
        case 146:
          evictedTimes = readNested(r, TierTimes);
          break;
        case 152:
          ledMs = int64Read(r);
          break;
        case 160:
          purgeOffset = int64Read(r);
          break;
        case 168:
          lossOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { version, leaderEpoch, root, start, end, stableEnd, compactedEnd, wholeFrom, firstCopyEnd, bytes, newestMs, packedMs, epochs, producerIdMax, truncation, lostAtTruncation, evictedTimes, ledMs, purgeOffset, lossOffset };
  },
});

/** No record below `end` has a higher timestamp. */
export interface TierTimes {
  readonly end: number;
  readonly maxTimestamp: number;
}
export const TierTimes: MessageCodec<TierTimes> = messageCodec<TierTimes>({
  empty: () => ({ end: 0, maxTimestamp: 0 }),
  write(w, m) {
    if (m.end !== 0) int64Write(w.uint32(8), m.end);
    if (m.maxTimestamp !== 0) int64Write(w.uint32(16), m.maxTimestamp);
  },
  read(r, messageEnd) {
    let end: number = 0;
    let maxTimestamp: number = 0;
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          end = int64Read(r);
          break;
        case 16:
          maxTimestamp = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { end, maxTimestamp };
  },
});

export interface TierRange {
  readonly base: number;
  readonly end: number;
}
export const TierRange: MessageCodec<TierRange> = messageCodec<TierRange>({
  empty: () => ({ base: 0, end: 0 }),
  write(w, m) {
    if (m.base !== 0) int64Write(w.uint32(8), m.base);
    if (m.end !== 0) int64Write(w.uint32(16), m.end);
  },
  read(r, messageEnd) {
    let base: number = 0;
    let end: number = 0;
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          base = int64Read(r);
          break;
        case 16:
          end = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { base, end };
  },
});

/**
 * The truncation point, at which the records that a new partition takes over from another end. Without a field, it is
 * the end of the manifest.
 */
export interface TierTruncation {
  /** The end of a batch. */
  readonly end: number | undefined;
  /** The records end before the first batch with a later timestamp. */
  readonly timeMs: number | undefined;
}
export const TierTruncation: MessageCodec<TierTruncation> = messageCodec<TierTruncation>({
  empty: () => ({ end: undefined, timeMs: undefined }),
  write(w, m) {
    if (m.end !== undefined) int64Write(w.uint32(8), m.end);
    if (m.timeMs !== undefined) int64Write(w.uint32(16), m.timeMs);
  },
  read(r, messageEnd) {
    let end: number | undefined = undefined;
    let timeMs: number | undefined = undefined;
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          end = int64Read(r);
          break;
        case 16:
          timeMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { end, timeMs };
  },
});

export interface PointStepRequest {
  readonly attempt: string;
  readonly step: PointStep;
  readonly metadataOffset: number;
  readonly index: number;
  /** The hold breaks when a commit has waited this long. */
  readonly holdMs: number;
  /** The broker leaves out the topics that would otherwise fail the attempt, or keep it waiting. */
  readonly isLenient: boolean;
  /** To collect, if a coordinator of transactions has not taken part: the producers of the other coordinators. */
  readonly heldProducers: PointProducers | undefined;
}
export const PointStepRequest: MessageCodec<PointStepRequest> = messageCodec<PointStepRequest>({
  empty: () => ({ attempt: '', step: pointStepCodec.empty, metadataOffset: 0, index: 0, holdMs: 0, isLenient: false, heldProducers: undefined }),
  write(w, m) {
    if (m.attempt !== '') w.uint32(10).string(m.attempt);
    if (m.step !== pointStepCodec.empty) w.uint32(16).int32(pointStepCodec.number(m.step));
    if (m.metadataOffset !== 0) int64Write(w.uint32(24), m.metadataOffset);
    if (m.index !== 0) w.uint32(32).uint32(m.index);
    if (m.holdMs !== 0) w.uint32(40).uint32(m.holdMs);
    if (m.isLenient !== false) w.uint32(48).bool(m.isLenient);
    if (m.heldProducers !== undefined) writeNested(w, 58, PointProducers, m.heldProducers);
  },
  read(r, end) {
    let attempt: string = '';
    let step: PointStep = pointStepCodec.empty;
    let metadataOffset: number = 0;
    let index: number = 0;
    let holdMs: number = 0;
    let isLenient: boolean = false;
    let heldProducers: PointProducers | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          attempt = r.string();
          break;
        case 16:
          step = pointStepCodec.name(r.int32());
          break;
        case 24:
          metadataOffset = int64Read(r);
          break;
        case 32:
          index = r.uint32();
          break;
        case 40:
          holdMs = r.uint32();
          break;
        case 48:
          isLenient = r.bool();
          break;
        case 58:
          heldProducers = readNested(r, PointProducers);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { attempt, step, metadataOffset, index, holdMs, isLenient, heldProducers };
  },
});

export interface PointProducers {
  readonly ids: readonly number[];
}
export const PointProducers: MessageCodec<PointProducers> = messageCodec<PointProducers>({
  empty: () => ({ ids: [] }),
  write(w, m) {
    if (m.ids.length > 0) {
      w.uint32(10).fork();
      for (const item of m.ids) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    const ids: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          ids.push(int64Read(r));
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) ids.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { ids };
  },
});

export interface PointStepResponse {
  /** If this is not empty, the storage coordinator repeats the request. */
  readonly waitsFor: string;
  /** After a hold: the partitions of `__transaction_state`, without tier id and manifest. */
  readonly partitions: readonly PointPartition[];
  readonly hasMore: boolean;
  /** After a lenient hold: the topics that may lack the marker of a commit. */
  readonly unmarkedTopics: readonly string[];
  /** After a lenient release: the producers whose commits this broker has held. */
  readonly heldProducerIds: readonly number[];
  /** Confirms `held_producers`. A storage coordinator of 0.3.0 needs that. */
  readonly hasCheckedProducers: boolean;
}
export const PointStepResponse: MessageCodec<PointStepResponse> = messageCodec<PointStepResponse>({
  empty: () => ({ waitsFor: '', partitions: [], hasMore: false, unmarkedTopics: [], heldProducerIds: [], hasCheckedProducers: false }),
  write(w, m) {
    if (m.waitsFor !== '') w.uint32(10).string(m.waitsFor);
    for (const item of m.partitions) writeNested(w, 18, PointPartition, item);
    if (m.hasMore !== false) w.uint32(24).bool(m.hasMore);
    for (const item of m.unmarkedTopics) w.uint32(34).string(item);
    if (m.heldProducerIds.length > 0) {
      w.uint32(42).fork();
      for (const item of m.heldProducerIds) int64Write(w, item);
      w.ldelim();
    }
    if (m.hasCheckedProducers !== false) w.uint32(48).bool(m.hasCheckedProducers);
  },
  read(r, end) {
    let waitsFor: string = '';
    const partitions: PointPartition[] = [];
    let hasMore: boolean = false;
    const unmarkedTopics: string[] = [];
    const heldProducerIds: number[] = [];
    let hasCheckedProducers: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          waitsFor = r.string();
          break;
        case 18:
          partitions.push(readNested(r, PointPartition));
          break;
        case 24:
          hasMore = r.bool();
          break;
        case 34:
          unmarkedTopics.push(r.string());
          break;
        case 40:
          heldProducerIds.push(int64Read(r));
          break;
        case 42:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) heldProducerIds.push(int64Read(r));
          break;
        case 48:
          hasCheckedProducers = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { waitsFor, partitions, hasMore, unmarkedTopics, heldProducerIds, hasCheckedProducers };
  },
});

export interface PointPartition {
  readonly tierId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  /** Includes the truncation point. */
  readonly manifest: TierManifest | undefined;
  /** Why there is no manifest. */
  readonly omission: string;
}
export const PointPartition: MessageCodec<PointPartition> = messageCodec<PointPartition>({
  empty: () => ({ tierId: '', partition: 0, leaderEpoch: 0, manifest: undefined, omission: '' }),
  write(w, m) {
    if (m.tierId !== '') w.uint32(10).string(m.tierId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.manifest !== undefined) writeNested(w, 34, TierManifest, m.manifest);
    if (m.omission !== '') w.uint32(42).string(m.omission);
  },
  read(r, end) {
    let tierId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let manifest: TierManifest | undefined = undefined;
    let omission: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierId = r.string();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          leaderEpoch = r.int32();
          break;
        case 34:
          manifest = readNested(r, TierManifest);
          break;
        case 42:
          omission = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierId, partition, leaderEpoch, manifest, omission };
  },
});

/** The entry of a restore point in the cluster manifest. */
export interface PointEntry {
  /** Twelve random hexadecimal digits. */
  readonly id: string;
  /**
   * The ms for which storage coordinators have run since the first point. Order and age go by it, because a clock may
   * be wrong.
   */
  readonly sequence: number;
  /** The point has all that was acknowledged before this time. */
  readonly timeMs: number;
  readonly clusterId: string;
  /** Each is a PointPart. Points of a cluster that has not changed share them. */
  readonly parts: readonly TierPointer[];
  /** The number of included topics, without the internal ones. */
  readonly topicCount: number;
  readonly partitionCount: number;
  readonly bytes: number;
  readonly leftOutCount: number;
  /** The first few topics that the point lacks. */
  readonly leftOut: readonly PointOmission[];
  /** A user has asked for it, so it is not thinned out. */
  readonly isRequested: boolean;
  /** The first few included topics with records that cannot be read. The scrub keeps it current, from level 17 on. */
  readonly damaged: readonly PointOmission[];
}
export const PointEntry: MessageCodec<PointEntry> = messageCodec<PointEntry>({
  empty: () => ({ id: '', sequence: 0, timeMs: 0, clusterId: '', parts: [], topicCount: 0, partitionCount: 0, bytes: 0, leftOutCount: 0, leftOut: [], isRequested: false, damaged: [] }),
  write(w, m) {
    if (m.id !== '') w.uint32(10).string(m.id);
    if (m.sequence !== 0) int64Write(w.uint32(16), m.sequence);
    if (m.timeMs !== 0) int64Write(w.uint32(24), m.timeMs);
    if (m.clusterId !== '') w.uint32(34).string(m.clusterId);
    for (const item of m.parts) writeNested(w, 42, TierPointer, item);
    if (m.topicCount !== 0) w.uint32(48).uint32(m.topicCount);
    if (m.partitionCount !== 0) w.uint32(56).uint32(m.partitionCount);
    if (m.bytes !== 0) int64Write(w.uint32(64), m.bytes);
    if (m.leftOutCount !== 0) w.uint32(72).uint32(m.leftOutCount);
    for (const item of m.leftOut) writeNested(w, 82, PointOmission, item);
    if (m.isRequested !== false) w.uint32(88).bool(m.isRequested);
    for (const item of m.damaged) writeNested(w, 162, PointOmission, item);
  },
  read(r, end) {
    let id: string = '';
    let sequence: number = 0;
    let timeMs: number = 0;
    let clusterId: string = '';
    const parts: TierPointer[] = [];
    let topicCount: number = 0;
    let partitionCount: number = 0;
    let bytes: number = 0;
    let leftOutCount: number = 0;
    const leftOut: PointOmission[] = [];
    let isRequested: boolean = false;
    const damaged: PointOmission[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          id = r.string();
          break;
        case 16:
          sequence = int64Read(r);
          break;
        case 24:
          timeMs = int64Read(r);
          break;
        case 34:
          clusterId = r.string();
          break;
        case 42:
          parts.push(readNested(r, TierPointer));
          break;
        case 48:
          topicCount = r.uint32();
          break;
        case 56:
          partitionCount = r.uint32();
          break;
        case 64:
          bytes = int64Read(r);
          break;
        case 72:
          leftOutCount = r.uint32();
          break;
        case 82:
          leftOut.push(readNested(r, PointOmission));
          break;
        case 88:
          isRequested = r.bool();
          break;
        case 162:
          damaged.push(readNested(r, PointOmission));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { id, sequence, timeMs, clusterId, parts, topicCount, partitionCount, bytes, leftOutCount, leftOut, isRequested, damaged };
  },
});

/** The content of a point is the concatenation of its parts. */
export interface PointPart {
  /** One for each partition of each included topic, under the tier id that the metadata names. */
  readonly manifests: readonly ManifestItem[];
  /** A snapshot of the cluster's metadata. */
  readonly metadata: Uint8Array;
  readonly leftOut: readonly PointOmission[];
}
export const PointPart: MessageCodec<PointPart> = messageCodec<PointPart>({
  empty: () => ({ manifests: [], metadata: NO_BYTES, leftOut: [] }),
  write(w, m) {
    for (const item of m.manifests) writeNested(w, 10, ManifestItem, item);
    if (m.metadata.length > 0) w.uint32(18).bytes(m.metadata);
    for (const item of m.leftOut) writeNested(w, 26, PointOmission, item);
  },
  read(r, end) {
    const manifests: ManifestItem[] = [];
    let metadata: Uint8Array = NO_BYTES;
    const leftOut: PointOmission[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          manifests.push(readNested(r, ManifestItem));
          break;
        case 18:
          metadata = r.ownBytes();
          break;
        case 26:
          leftOut.push(readNested(r, PointOmission));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { manifests, metadata, leftOut };
  },
});

/** A topic whose records a point lacks. `__transaction_state` and `__tier_state` are neither included nor named. */
export interface PointOmission {
  readonly topic: string;
  /** A clause for users, such as "it is not tiered". */
  readonly reason: string;
}
export const PointOmission: MessageCodec<PointOmission> = messageCodec<PointOmission>({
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

export interface PlanRefillRequest {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly tierId: string;
}
export const PlanRefillRequest: MessageCodec<PlanRefillRequest> = messageCodec<PlanRefillRequest>({
  empty: () => ({ topicId: '', partition: 0, leaderEpoch: 0, tierId: '' }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.tierId !== '') w.uint32(34).string(m.tierId);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let tierId: string = '';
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
          tierId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leaderEpoch, tierId };
  },
});

export interface RefillPlan {
  readonly manifest: TierManifest | undefined;
  /** The replica copies the records from this offset on, unless it starts at `keep_from` or below. */
  readonly start: number;
  readonly keepFrom: number;
}
export const RefillPlan: MessageCodec<RefillPlan> = messageCodec<RefillPlan>({
  empty: () => ({ manifest: undefined, start: 0, keepFrom: 0 }),
  write(w, m) {
    if (m.manifest !== undefined) writeNested(w, 10, TierManifest, m.manifest);
    if (m.start !== 0) int64Write(w.uint32(16), m.start);
    if (m.keepFrom !== 0) int64Write(w.uint32(24), m.keepFrom);
  },
  read(r, end) {
    let manifest: TierManifest | undefined = undefined;
    let start: number = 0;
    let keepFrom: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          manifest = readNested(r, TierManifest);
          break;
        case 16:
          start = int64Read(r);
          break;
        case 24:
          keepFrom = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { manifest, start, keepFrom };
  },
});

/**
 * The object FOLDER/pins/OWNER-GENERATION-RANDOM, after a CRC-32C. It keeps objects of FOLDER for the cluster whose
 * folder is OWNER.
 */
export interface TierPin {
  /** It holds the objects of all lower generations, */
  readonly generationEnd: number;
  /** and those whose keys are in this Bloom filter. */
  readonly filter: Uint8Array;
}
export const TierPin: MessageCodec<TierPin> = messageCodec<TierPin>({
  empty: () => ({ generationEnd: 0, filter: NO_BYTES }),
  write(w, m) {
    if (m.generationEnd !== 0) w.uint32(8).uint32(m.generationEnd);
    if (m.filter.length > 0) w.uint32(18).bytes(m.filter);
  },
  read(r, end) {
    let generationEnd: number = 0;
    let filter: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          generationEnd = r.uint32();
          break;
        case 18:
          filter = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { generationEnd, filter };
  },
});

/**
 * An entry of the cluster manifest. Its id is another cluster's folder, in which this cluster may have pins, or which
 * it has retired.
 */
export interface LenderEntry {
  /** All borrowed objects are of lower generations. */
  readonly generationEnd: number;
}
export const LenderEntry: MessageCodec<LenderEntry> = messageCodec<LenderEntry>({
  empty: () => ({ generationEnd: 0 }),
  write(w, m) {
    if (m.generationEnd !== 0) w.uint32(8).uint32(m.generationEnd);
  },
  read(r, end) {
    let generationEnd: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          generationEnd = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { generationEnd };
  },
});

/** An entry of the cluster manifest that keeps partition manifests for which the controller may still create topics. */
export interface NewTopicsEntry {
  readonly tierIds: readonly string[];
}
export const NewTopicsEntry: MessageCodec<NewTopicsEntry> = messageCodec<NewTopicsEntry>({
  empty: () => ({ tierIds: [] }),
  write(w, m) {
    for (const item of m.tierIds) w.uint32(10).string(item);
  },
  read(r, end) {
    const tierIds: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierIds.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierIds };
  },
});

/** The entry of a restore in the cluster manifest. Its id is the restore id of the metadata. */
export interface RestoreEntry {
  readonly folder: string;
  /** Without parts once the restore is done. */
  readonly point: PointEntry | undefined;
  /** The age of the point when the restore began. */
  readonly ageMs: number;
  readonly warnings: readonly string[];
}
export const RestoreEntry: MessageCodec<RestoreEntry> = messageCodec<RestoreEntry>({
  empty: () => ({ folder: '', point: undefined, ageMs: 0, warnings: [] }),
  write(w, m) {
    if (m.folder !== '') w.uint32(10).string(m.folder);
    if (m.point !== undefined) writeNested(w, 18, PointEntry, m.point);
    if (m.ageMs !== 0) int64Write(w.uint32(24), m.ageMs);
    for (const item of m.warnings) w.uint32(34).string(item);
  },
  read(r, end) {
    let folder: string = '';
    let point: PointEntry | undefined = undefined;
    let ageMs: number = 0;
    const warnings: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          folder = r.string();
          break;
        case 18:
          point = readNested(r, PointEntry);
          break;
        case 24:
          ageMs = int64Read(r);
          break;
        case 34:
          warnings.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { folder, point, ageMs, warnings };
  },
});

/** Offsets of a partition at which a blob could not be read. It may be sound again, or no longer in use. */
export interface TierSuspect {
  readonly tierId: string;
  readonly partition: number;
  readonly base: number;
  readonly end: number;
}
export const TierSuspect: MessageCodec<TierSuspect> = messageCodec<TierSuspect>({
  empty: () => ({ tierId: '', partition: 0, base: 0, end: 0 }),
  write(w, m) {
    if (m.tierId !== '') w.uint32(10).string(m.tierId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.base !== 0) int64Write(w.uint32(24), m.base);
    if (m.end !== 0) int64Write(w.uint32(32), m.end);
  },
  read(r, messageEnd) {
    let tierId: string = '';
    let partition: number = 0;
    let base: number = 0;
    let end: number = 0;
    while (r.pos < messageEnd) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          tierId = r.string();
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
        default:
          r.skipType(tag & 7);
      }
    }
    return { tierId, partition, base, end };
  },
});

export interface SuspectsRequest {
  readonly metadataOffset: number;
  readonly found: readonly TierSuspect[];
}
export const SuspectsRequest: MessageCodec<SuspectsRequest> = messageCodec<SuspectsRequest>({
  empty: () => ({ metadataOffset: 0, found: [] }),
  write(w, m) {
    if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
    for (const item of m.found) writeNested(w, 18, TierSuspect, item);
  },
  read(r, end) {
    let metadataOffset: number = 0;
    const found: TierSuspect[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          metadataOffset = int64Read(r);
          break;
        case 18:
          found.push(readNested(r, TierSuspect));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadataOffset, found };
  },
});

export interface SuspectsResponse {
  /** Changes whenever the storage coordinator has checked the suspects again. */
  readonly reviewId: number;
  /** The suspects that affect current partition manifests. */
  readonly suspects: readonly TierSuspect[];
}
export const SuspectsResponse: MessageCodec<SuspectsResponse> = messageCodec<SuspectsResponse>({
  empty: () => ({ reviewId: 0, suspects: [] }),
  write(w, m) {
    if (m.reviewId !== 0) w.uint32(8).uint32(m.reviewId);
    for (const item of m.suspects) writeNested(w, 18, TierSuspect, item);
  },
  read(r, end) {
    let reviewId: number = 0;
    const suspects: TierSuspect[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          reviewId = r.uint32();
          break;
        case 18:
          suspects.push(readNested(r, TierSuspect));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { reviewId, suspects };
  },
});

/** The entry of the cluster manifest with the scrub's progress. From level 17 of metadata.version on. */
export interface ScrubEntry {
  /** When the last pass began. */
  readonly beganMs: number;
  /** Absent between two passes. */
  readonly cursor: ScrubCursor | undefined;
  /** When the last finished pass began. */
  readonly coveredMs: number;
  readonly suspects: readonly TierSuspect[];
}
export const ScrubEntry: MessageCodec<ScrubEntry> = messageCodec<ScrubEntry>({
  empty: () => ({ beganMs: 0, cursor: undefined, coveredMs: 0, suspects: [] }),
  write(w, m) {
    if (m.beganMs !== 0) int64Write(w.uint32(8), m.beganMs);
    if (m.cursor !== undefined) writeNested(w, 18, ScrubCursor, m.cursor);
    if (m.coveredMs !== 0) int64Write(w.uint32(24), m.coveredMs);
    for (const item of m.suspects) writeNested(w, 34, TierSuspect, item);
  },
  read(r, end) {
    let beganMs: number = 0;
    let cursor: ScrubCursor | undefined = undefined;
    let coveredMs: number = 0;
    const suspects: TierSuspect[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          beganMs = int64Read(r);
          break;
        case 18:
          cursor = readNested(r, ScrubCursor);
          break;
        case 24:
          coveredMs = int64Read(r);
          break;
        case 34:
          suspects.push(readNested(r, TierSuspect));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { beganMs, cursor, coveredMs, suspects };
  },
});

/** A pass reads the current partition manifests, and then the restore points from the newest to the oldest. */
export interface ScrubCursor {
  /** The sequence of a restore point; absent for the current partition manifests. */
  readonly sequence: number | undefined;
  readonly tierId: string;
  readonly partition: number;
  readonly offset: number;
}
export const ScrubCursor: MessageCodec<ScrubCursor> = messageCodec<ScrubCursor>({
  empty: () => ({ sequence: undefined, tierId: '', partition: 0, offset: 0 }),
  write(w, m) {
    if (m.sequence !== undefined) int64Write(w.uint32(8), m.sequence);
    if (m.tierId !== '') w.uint32(18).string(m.tierId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(32), m.offset);
  },
  read(r, end) {
    let sequence: number | undefined = undefined;
    let tierId: string = '';
    let partition: number = 0;
    let offset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          sequence = int64Read(r);
          break;
        case 18:
          tierId = r.string();
          break;
        case 24:
          partition = r.int32();
          break;
        case 32:
          offset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { sequence, tierId, partition, offset };
  },
});

export const BackupKeeperService: {
  readonly listBackups: UnaryMethod<ListBackupsRequest, ListBackupsResponse>;
  readonly createBackup: UnaryMethod<CreateBackupRequest, CreateBackupResponse>;
  readonly deleteBackups: UnaryMethod<DeleteBackupsRequest, DeleteBackupsResponse>;
  readonly verifyBackup: UnaryMethod<VerifyBackupRequest, VerifyBackupResponse>;
  readonly restoreBackup: UnaryMethod<RestoreBackupRequest, RestoreResponse>;
  readonly describeRestore: UnaryMethod<DescribeRestoreRequest, RestoreResponse>;
  readonly retireStore: UnaryMethod<RetireStoreRequest, RetireStoreResponse>;
  readonly forkTopic: UnaryMethod<ForkTopicRequest, MadeTopicResponse>;
  readonly undeleteTopic: UnaryMethod<UndeleteTopicRequest, MadeTopicResponse>;
  readonly listDeletedTopics: UnaryMethod<ListDeletedTopicsRequest, DeletedTopicList>;
  readonly purgeDeletedTopic: UnaryMethod<PurgeDeletedTopicRequest, PurgeDeletedTopicResponse>;
  /** Returns what the broker needs to authorize this fork of a restore point. */
  readonly describePointSource: UnaryMethod<ForkTopicRequest, PointSource>;
} = {
  listBackups: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/ListBackups', request: ListBackupsRequest, response: ListBackupsResponse },
  createBackup: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/CreateBackup', request: CreateBackupRequest, response: CreateBackupResponse },
  deleteBackups: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/DeleteBackups', request: DeleteBackupsRequest, response: DeleteBackupsResponse },
  verifyBackup: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/VerifyBackup', request: VerifyBackupRequest, response: VerifyBackupResponse },
  restoreBackup: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/RestoreBackup', request: RestoreBackupRequest, response: RestoreResponse },
  describeRestore: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/DescribeRestore', request: DescribeRestoreRequest, response: RestoreResponse },
  retireStore: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/RetireStore', request: RetireStoreRequest, response: RetireStoreResponse },
  forkTopic: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/ForkTopic', request: ForkTopicRequest, response: MadeTopicResponse },
  undeleteTopic: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/UndeleteTopic', request: UndeleteTopicRequest, response: MadeTopicResponse },
  listDeletedTopics: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/ListDeletedTopics', request: ListDeletedTopicsRequest, response: DeletedTopicList },
  purgeDeletedTopic: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/PurgeDeletedTopic', request: PurgeDeletedTopicRequest, response: PurgeDeletedTopicResponse },
  describePointSource: { kind: 'unary', path: '/moldau.tier.v1.BackupKeeper/DescribePointSource', request: ForkTopicRequest, response: PointSource },
};

/** Served by the storage coordinator. The broker that calls has authorized the client. */
export const TierForksService: {
  /**
   * Has the last records of the topics uploaded, keeps their partition manifests, and asks the controller to delete
   * them.
   */
  readonly deleteTopics: UnaryMethod<TierDeleteRequest, DeleteTopicsResponse>;
} = {
  deleteTopics: { kind: 'unary', path: '/moldau.tier.v1.TierForks/DeleteTopics', request: TierDeleteRequest, response: DeleteTopicsResponse },
};

/** Served by every broker. */
export const TierUploadsService: {
  /** Returns the log ends of the partitions that the broker leads, and begins a round if the bucket lacks some records. */
  readonly uploadNow: UnaryMethod<UploadNowRequest, UploadNowResponse>;
  /** Reopens partitions that were closed for a deletion. */
  readonly reopen: UnaryMethod<ReopenRequest, ReopenResponse>;
  /** Returns where the logs of the partitions that the broker leads start, and which followers start elsewhere. */
  readonly describeStarts: UnaryMethod<DescribeStartsRequest, DescribeStartsResponse>;
} = {
  uploadNow: { kind: 'unary', path: '/moldau.tier.v1.TierUploads/UploadNow', request: UploadNowRequest, response: UploadNowResponse },
  reopen: { kind: 'unary', path: '/moldau.tier.v1.TierUploads/Reopen', request: ReopenRequest, response: ReopenResponse },
  describeStarts: { kind: 'unary', path: '/moldau.tier.v1.TierUploads/DescribeStarts', request: DescribeStartsRequest, response: DescribeStartsResponse },
};

/** Served by the coordinators of every broker. A call fails if the broker cannot answer for one of its partitions or groups. */
export const TierCoordinationService: {
  readonly abortTransactions: UnaryMethod<AbortTransactionsRequest, AbortTransactionsResponse>;
  /** Rejects the commits of groups and share groups for the topics, and returns their positions. */
  readonly closePositions: UnaryMethod<ClosePositionsRequest, ClosePositionsResponse>;
  readonly reopenPositions: UnaryMethod<ReopenPositionsRequest, ReopenResponse>;
  /** Stores positions for a topic that may not exist yet. Those that groups already have in it stay. */
  readonly restorePositions: UnaryMethod<RestorePositionsRequest, RestorePositionsResponse>;
} = {
  abortTransactions: { kind: 'unary', path: '/moldau.tier.v1.TierCoordination/AbortTransactions', request: AbortTransactionsRequest, response: AbortTransactionsResponse },
  closePositions: { kind: 'unary', path: '/moldau.tier.v1.TierCoordination/ClosePositions', request: ClosePositionsRequest, response: ClosePositionsResponse },
  reopenPositions: { kind: 'unary', path: '/moldau.tier.v1.TierCoordination/ReopenPositions', request: ReopenPositionsRequest, response: ReopenResponse },
  restorePositions: { kind: 'unary', path: '/moldau.tier.v1.TierCoordination/RestorePositions', request: RestorePositionsRequest, response: RestorePositionsResponse },
};

export const TierKeeperService: {
  /**
   * Returns the manifests with new versions, so that commits in flight fail. Only the leader epoch of an item's
   * manifest is used.
   */
  readonly openHeads: UnaryMethod<ManifestsRequest, ManifestsResponse>;
  /** Replaces the manifests. An item's manifest has the version that it replaces. */
  readonly commitHeads: UnaryMethod<ManifestsRequest, ManifestsResponse>;
  /** Answers when a saved cluster manifest has everything that was answered before. */
  readonly saveHeads: UnaryMethod<SaveHeadsRequest, ManifestsResponse>;
} = {
  openHeads: { kind: 'unary', path: '/moldau.tier.v1.TierKeeper/OpenHeads', request: ManifestsRequest, response: ManifestsResponse },
  commitHeads: { kind: 'unary', path: '/moldau.tier.v1.TierKeeper/CommitHeads', request: ManifestsRequest, response: ManifestsResponse },
  saveHeads: { kind: 'unary', path: '/moldau.tier.v1.TierKeeper/SaveHeads', request: SaveHeadsRequest, response: ManifestsResponse },
};

/**
 * The storage coordinator takes all brokers through the steps of an attempt at a restore point. An error ends the
 * attempt.
 */
export const PointBrokerService: {
  readonly stepPoint: UnaryMethod<PointStepRequest, PointStepResponse>;
} = {
  stepPoint: { kind: 'unary', path: '/moldau.tier.v1.PointBroker/StepPoint', request: PointStepRequest, response: PointStepResponse },
};

/** Served by every broker. */
export const TierRefillsService: {
  readonly planRefill: UnaryMethod<PlanRefillRequest, RefillPlan>;
} = {
  planRefill: { kind: 'unary', path: '/moldau.tier.v1.TierRefills/PlanRefill', request: PlanRefillRequest, response: RefillPlan },
};

/** The storage coordinator scrubs the bucket, and leaders repair it. Only brokers call this service. */
export const TierScrubService: {
  /** Tells the storage coordinator what damage a leader has found, and returns the ranges that leaders should check. */
  readonly exchangeSuspects: UnaryMethod<SuspectsRequest, SuspectsResponse>;
} = {
  exchangeSuspects: { kind: 'unary', path: '/moldau.tier.v1.TierScrub/ExchangeSuspects', request: SuspectsRequest, response: SuspectsResponse },
};
