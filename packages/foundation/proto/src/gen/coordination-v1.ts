// Generated from proto/ by `npm run gen`. Not edited by hand.
import type { UnaryMethod } from '@moldau/base';
import { lengthDelimitedEnd, type MessageCodec, messageCodec, readNested, writeNested } from '../codec.ts';
import { int64Read, int64Write } from '../int64.ts';
import { type EnumCodec, enumCodec } from '../enum-codec.ts';
import { AffectedTopic, ClusterEvent, ClusterProblem, CountBacklogsRequest, CountBacklogsResponse, DescribeReportsRequest, EndTransactionRequest, EndTransactionResponse, InitProducerIdRequest, InitProducerIdResponse, LastShareLeader, MirrorQueueRequest, MirrorQueueResponse, MissingBroker, ProduceItem, QueueCounts, SendReportsRequest, SendReportsResponse, ShareEpochStart, UncheckedPart } from './api-v1.ts';
import { PointPosition, QueueStart } from './metadata-v1.ts';

const NO_BYTES = new Uint8Array(0);

export type CutStep = 'unspecified' | 'prepare' | 'hold' | 'mark' | 'release' | 'check';
export const cutStepCodec: EnumCodec<CutStep> = enumCodec([[0, 'unspecified'], [1, 'prepare'], [2, 'hold'], [3, 'mark'], [4, 'release'], [5, 'check']]);

export type DeliveryState = 'unspecified' | 'available' | 'acknowledged' | 'archiving' | 'archived' | 'delayed';
export const deliveryStateCodec: EnumCodec<DeliveryState> = enumCodec([[0, 'unspecified'], [1, 'available'], [2, 'acknowledged'], [3, 'archiving'], [4, 'archived'], [5, 'delayed']]);

export interface IdentifyRequest {
  /** Asks for the places of the disks. The sender's id and epoch show whether both are in the same copy of the cluster. */
  readonly asker: Registration | undefined;
}
export const IdentifyRequest: MessageCodec<IdentifyRequest> = messageCodec<IdentifyRequest>({
  empty: () => ({ asker: undefined }),
  write(w, m) {
    if (m.asker !== undefined) writeNested(w, 10, Registration, m.asker);
  },
  read(r, end) {
    let asker: Registration | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          asker = readNested(r, Registration);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { asker };
  },
});

export interface Registration {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly grpcAddress: string;
}
export const Registration: MessageCodec<Registration> = messageCodec<Registration>({
  empty: () => ({ brokerId: 0, brokerEpoch: 0, grpcAddress: '' }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
    if (m.grpcAddress !== '') w.uint32(26).string(m.grpcAddress);
  },
  read(r, end) {
    let brokerId: number = 0;
    let brokerEpoch: number = 0;
    let grpcAddress: string = '';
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
          grpcAddress = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, brokerEpoch, grpcAddress };
  },
});

export interface IdentifyResponse {
  readonly brokerId: number;
  /** Empty unless the broker's metadata has the asker. */
  readonly places: readonly DiskPlace[];
}
export const IdentifyResponse: MessageCodec<IdentifyResponse> = messageCodec<IdentifyResponse>({
  empty: () => ({ brokerId: 0, places: [] }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    for (const item of m.places) writeNested(w, 18, DiskPlace, item);
  },
  read(r, end) {
    let brokerId: number = 0;
    const places: DiskPlace[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 18:
          places.push(readNested(r, DiskPlace));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, places };
  },
});

/** Where a data directory is. A copy has the same id, but is another directory or is reached at another host. */
export interface DiskPlace {
  readonly directoryId: string;
  readonly host: string;
  /** See FileIdentity. */
  readonly created: string;
  readonly inode: string;
}
export const DiskPlace: MessageCodec<DiskPlace> = messageCodec<DiskPlace>({
  empty: () => ({ directoryId: '', host: '', created: '', inode: '' }),
  write(w, m) {
    if (m.directoryId !== '') w.uint32(10).string(m.directoryId);
    if (m.host !== '') w.uint32(18).string(m.host);
    if (m.created !== '') w.uint32(26).string(m.created);
    if (m.inode !== '') w.uint32(34).string(m.inode);
  },
  read(r, end) {
    let directoryId: string = '';
    let host: string = '';
    let created: string = '';
    let inode: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          directoryId = r.string();
          break;
        case 18:
          host = r.string();
          break;
        case 26:
          created = r.string();
          break;
        case 34:
          inode = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { directoryId, host, created, inode };
  },
});

/** The entry of the cluster manifest that says where the data directories were. From level 17 of metadata.version on. */
export interface PlacesEntry {
  readonly places: readonly DiskPlace[];
  /** If the bucket is a directory, the time of its creation; or empty. */
  readonly bucketCreated: string;
}
export const PlacesEntry: MessageCodec<PlacesEntry> = messageCodec<PlacesEntry>({
  empty: () => ({ places: [], bucketCreated: '' }),
  write(w, m) {
    for (const item of m.places) writeNested(w, 10, DiskPlace, item);
    if (m.bucketCreated !== '') w.uint32(18).string(m.bucketCreated);
  },
  read(r, end) {
    const places: DiskPlace[] = [];
    let bucketCreated: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          places.push(readNested(r, DiskPlace));
          break;
        case 18:
          bucketCreated = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { places, bucketCreated };
  },
});

export interface AddPartitionsToTransactionRequest {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly partitions: readonly PartitionById[];
  /** Only checks that the transaction is open and has these partitions, for producers that add them on their own. */
  readonly verifyOnly: boolean;
}
export const AddPartitionsToTransactionRequest: MessageCodec<AddPartitionsToTransactionRequest> = messageCodec<AddPartitionsToTransactionRequest>({
  empty: () => ({ transactionalId: '', producerId: 0, producerEpoch: 0, partitions: [], verifyOnly: false }),
  write(w, m) {
    if (m.transactionalId !== '') w.uint32(10).string(m.transactionalId);
    if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(24).int32(m.producerEpoch);
    for (const item of m.partitions) writeNested(w, 34, PartitionById, item);
    if (m.verifyOnly !== false) w.uint32(40).bool(m.verifyOnly);
  },
  read(r, end) {
    let transactionalId: string = '';
    let producerId: number = 0;
    let producerEpoch: number = 0;
    const partitions: PartitionById[] = [];
    let verifyOnly: boolean = false;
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
          partitions.push(readNested(r, PartitionById));
          break;
        case 40:
          verifyOnly = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactionalId, producerId, producerEpoch, partitions, verifyOnly };
  },
});

export interface PartitionById {
  readonly topicId: string;
  readonly partition: number;
}
export const PartitionById: MessageCodec<PartitionById> = messageCodec<PartitionById>({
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

export interface AddPartitionsToTransactionResponse {
  readonly errorCode: number;
  readonly message: string;
  /** In the order of the partitions. Empty with an error. */
  readonly partitionErrorCodes: readonly number[];
}
export const AddPartitionsToTransactionResponse: MessageCodec<AddPartitionsToTransactionResponse> = messageCodec<AddPartitionsToTransactionResponse>({
  empty: () => ({ errorCode: 0, message: '', partitionErrorCodes: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.partitionErrorCodes.length > 0) {
      w.uint32(26).fork();
      for (const item of m.partitionErrorCodes) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    const partitionErrorCodes: number[] = [];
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
          partitionErrorCodes.push(r.int32());
          break;
        case 26:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitionErrorCodes.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, partitionErrorCodes };
  },
});

export interface WriteTransactionMarkersRequest {
  readonly markers: readonly TransactionMarkers[];
}
export const WriteTransactionMarkersRequest: MessageCodec<WriteTransactionMarkersRequest> = messageCodec<WriteTransactionMarkersRequest>({
  empty: () => ({ markers: [] }),
  write(w, m) {
    for (const item of m.markers) writeNested(w, 10, TransactionMarkers, item);
  },
  read(r, end) {
    const markers: TransactionMarkers[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          markers.push(readNested(r, TransactionMarkers));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { markers };
  },
});

export interface TransactionMarkers {
  readonly producerId: number;
  /** Higher than the epoch of the transaction's records, unless `keeps_epoch` is set. */
  readonly producerEpoch: number;
  readonly coordinatorEpoch: number;
  /** False: abort. */
  readonly committed: boolean;
  readonly partitions: readonly PartitionById[];
  /** The producer ended the transaction with EndTxn below version 5, which does not raise its epoch. */
  readonly keepsEpoch: boolean;
}
export const TransactionMarkers: MessageCodec<TransactionMarkers> = messageCodec<TransactionMarkers>({
  empty: () => ({ producerId: 0, producerEpoch: 0, coordinatorEpoch: 0, committed: false, partitions: [], keepsEpoch: false }),
  write(w, m) {
    if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
    if (m.producerEpoch !== 0) w.uint32(16).int32(m.producerEpoch);
    if (m.coordinatorEpoch !== 0) w.uint32(24).int32(m.coordinatorEpoch);
    if (m.committed !== false) w.uint32(32).bool(m.committed);
    for (const item of m.partitions) writeNested(w, 42, PartitionById, item);
    if (m.keepsEpoch !== false) w.uint32(48).bool(m.keepsEpoch);
  },
  read(r, end) {
    let producerId: number = 0;
    let producerEpoch: number = 0;
    let coordinatorEpoch: number = 0;
    let committed: boolean = false;
    const partitions: PartitionById[] = [];
    let keepsEpoch: boolean = false;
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
          coordinatorEpoch = r.int32();
          break;
        case 32:
          committed = r.bool();
          break;
        case 42:
          partitions.push(readNested(r, PartitionById));
          break;
        case 48:
          keepsEpoch = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { producerId, producerEpoch, coordinatorEpoch, committed, partitions, keepsEpoch };
  },
});

export interface WriteTransactionMarkersResponse {
  /** In the order of the markers. */
  readonly results: readonly TransactionMarkersResult[];
}
export const WriteTransactionMarkersResponse: MessageCodec<WriteTransactionMarkersResponse> = messageCodec<WriteTransactionMarkersResponse>({
  empty: () => ({ results: [] }),
  write(w, m) {
    for (const item of m.results) writeNested(w, 10, TransactionMarkersResult, item);
  },
  read(r, end) {
    const results: TransactionMarkersResult[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          results.push(readNested(r, TransactionMarkersResult));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { results };
  },
});

export interface TransactionMarkersResult {
  /** In the order of the partitions. */
  readonly errorCodes: readonly number[];
}
export const TransactionMarkersResult: MessageCodec<TransactionMarkersResult> = messageCodec<TransactionMarkersResult>({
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

export interface CutStepRequest {
  readonly attempt: string;
  readonly step: CutStep;
  /** Both only for a preparation and a check. */
  readonly metadataOffset: number;
  readonly topicIds: readonly string[];
  /** Only for a hold: the time after which it ends by itself, and the cut fails. */
  readonly holdMs: number;
}
export const CutStepRequest: MessageCodec<CutStepRequest> = messageCodec<CutStepRequest>({
  empty: () => ({ attempt: '', step: cutStepCodec.empty, metadataOffset: 0, topicIds: [], holdMs: 0 }),
  write(w, m) {
    if (m.attempt !== '') w.uint32(10).string(m.attempt);
    if (m.step !== cutStepCodec.empty) w.uint32(16).int32(cutStepCodec.number(m.step));
    if (m.metadataOffset !== 0) int64Write(w.uint32(24), m.metadataOffset);
    for (const item of m.topicIds) w.uint32(34).string(item);
    if (m.holdMs !== 0) w.uint32(40).int32(m.holdMs);
  },
  read(r, end) {
    let attempt: string = '';
    let step: CutStep = cutStepCodec.empty;
    let metadataOffset: number = 0;
    const topicIds: string[] = [];
    let holdMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          attempt = r.string();
          break;
        case 16:
          step = cutStepCodec.name(r.int32());
          break;
        case 24:
          metadataOffset = int64Read(r);
          break;
        case 34:
          topicIds.push(r.string());
          break;
        case 40:
          holdMs = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { attempt, step, metadataOffset, topicIds, holdMs };
  },
});

export interface CutStepResponse {
  /** For so long this broker begins no hold. A preparation with such an answer has had no effect. */
  readonly restMs: number;
  /** The step has failed, because this topic lacks the marker of a commit. */
  readonly unmarkedTopic: string;
  /** A release has none unless the hold has lasted from its step until now. */
  readonly notes?: CutNotes | undefined;
}
export const CutStepResponse: MessageCodec<CutStepResponse> = messageCodec<CutStepResponse>({
  empty: () => ({ restMs: 0, unmarkedTopic: '', notes: undefined }),
  write(w, m) {
    if (m.restMs !== 0) w.uint32(8).int32(m.restMs);
    if (m.unmarkedTopic !== '') w.uint32(18).string(m.unmarkedTopic);
    if (m.notes !== undefined) writeNested(w, 26, CutNotes, m.notes);
  },
  read(r, end) {
    let restMs: number = 0;
    let unmarkedTopic: string = '';
    let notes: CutNotes | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          restMs = r.int32();
          break;
        case 18:
          unmarkedTopic = r.string();
          break;
        case 26:
          notes = readNested(r, CutNotes);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { restMs, unmarkedTopic, notes };
  },
});

/** What a broker leads. It leaves out what it cannot answer for. */
export interface CutNotes {
  readonly marks: readonly CutMark[];
  readonly transactionCoordinators: readonly CutCoordinator[];
  readonly groupCoordinators: readonly CutCoordinator[];
  readonly positions: readonly PointPosition[];
}
export const CutNotes: MessageCodec<CutNotes> = messageCodec<CutNotes>({
  empty: () => ({ marks: [], transactionCoordinators: [], groupCoordinators: [], positions: [] }),
  write(w, m) {
    for (const item of m.marks) writeNested(w, 10, CutMark, item);
    for (const item of m.transactionCoordinators) writeNested(w, 18, CutCoordinator, item);
    for (const item of m.groupCoordinators) writeNested(w, 26, CutCoordinator, item);
    for (const item of m.positions) writeNested(w, 34, PointPosition, item);
  },
  read(r, end) {
    const marks: CutMark[] = [];
    const transactionCoordinators: CutCoordinator[] = [];
    const groupCoordinators: CutCoordinator[] = [];
    const positions: PointPosition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          marks.push(readNested(r, CutMark));
          break;
        case 18:
          transactionCoordinators.push(readNested(r, CutCoordinator));
          break;
        case 26:
          groupCoordinators.push(readNested(r, CutCoordinator));
          break;
        case 34:
          positions.push(readNested(r, PointPosition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { marks, transactionCoordinators, groupCoordinators, positions };
  },
});

export interface CutMark {
  /** In the `topic_ids` of the request. */
  readonly topicIndex: number;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly hasTransactions: boolean;
  /** Why the offsets cannot be used, as a clause about the partition; empty if they can. */
  readonly doubt: string;
  /** As in moldau.api.v1.CutPartition. */
  readonly startOffset: number;
  readonly stableOffset: number;
  readonly endOffset: number;
  readonly compactedOffset: number;
}
export const CutMark: MessageCodec<CutMark> = messageCodec<CutMark>({
  empty: () => ({ topicIndex: 0, partition: 0, leaderEpoch: 0, hasTransactions: false, doubt: '', startOffset: 0, stableOffset: 0, endOffset: 0, compactedOffset: 0 }),
  write(w, m) {
    if (m.topicIndex !== 0) w.uint32(8).int32(m.topicIndex);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.hasTransactions !== false) w.uint32(32).bool(m.hasTransactions);
    if (m.doubt !== '') w.uint32(42).string(m.doubt);
    if (m.startOffset !== 0) int64Write(w.uint32(48), m.startOffset);
    if (m.stableOffset !== 0) int64Write(w.uint32(56), m.stableOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(64), m.endOffset);
    if (m.compactedOffset !== 0) int64Write(w.uint32(72), m.compactedOffset);
  },
  read(r, end) {
    let topicIndex: number = 0;
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let hasTransactions: boolean = false;
    let doubt: string = '';
    let startOffset: number = 0;
    let stableOffset: number = 0;
    let endOffset: number = 0;
    let compactedOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          topicIndex = r.int32();
          break;
        case 16:
          partition = r.int32();
          break;
        case 24:
          leaderEpoch = r.int32();
          break;
        case 32:
          hasTransactions = r.bool();
          break;
        case 42:
          doubt = r.string();
          break;
        case 48:
          startOffset = int64Read(r);
          break;
        case 56:
          stableOffset = int64Read(r);
          break;
        case 64:
          endOffset = int64Read(r);
          break;
        case 72:
          compactedOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicIndex, partition, leaderEpoch, hasTransactions, doubt, startOffset, stableOffset, endOffset, compactedOffset };
  },
});

export interface CutCoordinator {
  readonly partition: number;
  readonly leaderEpoch: number;
}
export const CutCoordinator: MessageCodec<CutCoordinator> = messageCodec<CutCoordinator>({
  empty: () => ({ partition: 0, leaderEpoch: 0 }),
  write(w, m) {
    if (m.partition !== 0) w.uint32(8).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
  },
  read(r, end) {
    let partition: number = 0;
    let leaderEpoch: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          partition = r.int32();
          break;
        case 16:
          leaderEpoch = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partition, leaderEpoch };
  },
});

export interface ListHighWatermarksRequest {
  readonly partitions: readonly LagPartition[];
}
export const ListHighWatermarksRequest: MessageCodec<ListHighWatermarksRequest> = messageCodec<ListHighWatermarksRequest>({
  empty: () => ({ partitions: [] }),
  write(w, m) {
    for (const item of m.partitions) writeNested(w, 10, LagPartition, item);
  },
  read(r, end) {
    const partitions: LagPartition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          partitions.push(readNested(r, LagPartition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partitions };
  },
});

export interface LagPartition {
  readonly topicId: string;
  readonly partition: number;
}
export const LagPartition: MessageCodec<LagPartition> = messageCodec<LagPartition>({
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

export interface ListHighWatermarksResponse {
  /** In the order of the partitions. -1: this broker does not lead it, or does not know its high watermark yet. */
  readonly offsets: readonly number[];
  /** The log start offsets, in the same order. -1: unknown. A broker of 0.3.0 leaves out this list and the next. */
  readonly starts: readonly number[];
  /** Retention will soon delete the records below these offsets. -1: the leader's segments show no such records. */
  readonly expiringEnds: readonly number[];
  /** Below these offsets retention has deleted the finished jobs of queues, between those that wait. 0: nowhere. */
  readonly thinnedEnds: readonly number[];
}
export const ListHighWatermarksResponse: MessageCodec<ListHighWatermarksResponse> = messageCodec<ListHighWatermarksResponse>({
  empty: () => ({ offsets: [], starts: [], expiringEnds: [], thinnedEnds: [] }),
  write(w, m) {
    if (m.offsets.length > 0) {
      w.uint32(10).fork();
      for (const item of m.offsets) int64Write(w, item);
      w.ldelim();
    }
    if (m.starts.length > 0) {
      w.uint32(18).fork();
      for (const item of m.starts) int64Write(w, item);
      w.ldelim();
    }
    if (m.expiringEnds.length > 0) {
      w.uint32(26).fork();
      for (const item of m.expiringEnds) int64Write(w, item);
      w.ldelim();
    }
    if (m.thinnedEnds.length > 0) {
      w.uint32(34).fork();
      for (const item of m.thinnedEnds) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    const offsets: number[] = [];
    const starts: number[] = [];
    const expiringEnds: number[] = [];
    const thinnedEnds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offsets.push(int64Read(r));
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) offsets.push(int64Read(r));
          break;
        case 16:
          starts.push(int64Read(r));
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) starts.push(int64Read(r));
          break;
        case 24:
          expiringEnds.push(int64Read(r));
          break;
        case 26:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) expiringEnds.push(int64Read(r));
          break;
        case 32:
          thinnedEnds.push(int64Read(r));
          break;
        case 34:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) thinnedEnds.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offsets, starts, expiringEnds, thinnedEnds };
  },
});

export interface FindRecordTimesRequest {
  readonly positions: readonly LagPosition[];
}
export const FindRecordTimesRequest: MessageCodec<FindRecordTimesRequest> = messageCodec<FindRecordTimesRequest>({
  empty: () => ({ positions: [] }),
  write(w, m) {
    for (const item of m.positions) writeNested(w, 10, LagPosition, item);
  },
  read(r, end) {
    const positions: LagPosition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          positions.push(readNested(r, LagPosition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { positions };
  },
});

export interface LagPosition {
  readonly topicId: string;
  readonly partition: number;
  readonly offset: number;
}
export const LagPosition: MessageCodec<LagPosition> = messageCodec<LagPosition>({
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

export interface FindRecordTimesResponse {
  /**
   * For each position, the timestamp in Unix ms of the next record that a consumer would get. -1: it is unknown. -2:
   * there is no such record. A leader that runs out of time answers only for the first positions, at least for one.
   */
  readonly timestamps: readonly number[];
}
export const FindRecordTimesResponse: MessageCodec<FindRecordTimesResponse> = messageCodec<FindRecordTimesResponse>({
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

export interface BrokerProduceResponse {
  readonly errorCode: number;
  readonly message: string;
  readonly baseOffset: number;
}
export const BrokerProduceResponse: MessageCodec<BrokerProduceResponse> = messageCodec<BrokerProduceResponse>({
  empty: () => ({ errorCode: 0, message: '', baseOffset: 0 }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.baseOffset !== 0) int64Write(w.uint32(24), m.baseOffset);
  },
  read(r, end) {
    let errorCode: number = 0;
    let message: string = '';
    let baseOffset: number = 0;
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
          baseOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, message, baseOffset };
  },
});

export interface ReportCopy {
  readonly principal: string;
  readonly sent: SendReportsRequest | undefined;
  /** Time since a broker got it from the client. The clocks of brokers may differ. */
  readonly ageMs: number;
}
export const ReportCopy: MessageCodec<ReportCopy> = messageCodec<ReportCopy>({
  empty: () => ({ principal: '', sent: undefined, ageMs: 0 }),
  write(w, m) {
    if (m.principal !== '') w.uint32(10).string(m.principal);
    if (m.sent !== undefined) writeNested(w, 18, SendReportsRequest, m.sent);
    if (m.ageMs !== 0) w.uint32(24).uint32(m.ageMs);
  },
  read(r, end) {
    let principal: string = '';
    let sent: SendReportsRequest | undefined = undefined;
    let ageMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          principal = r.string();
          break;
        case 18:
          sent = readNested(r, SendReportsRequest);
          break;
        case 24:
          ageMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { principal, sent, ageMs };
  },
});

export interface ReadReportsResponse {
  readonly copies: readonly ReportCopy[];
  /** The broker has heard of all instances that run. */
  readonly isComplete: boolean;
}
export const ReadReportsResponse: MessageCodec<ReadReportsResponse> = messageCodec<ReadReportsResponse>({
  empty: () => ({ copies: [], isComplete: false }),
  write(w, m) {
    for (const item of m.copies) writeNested(w, 10, ReportCopy, item);
    if (m.isComplete !== false) w.uint32(16).bool(m.isComplete);
  },
  read(r, end) {
    const copies: ReportCopy[] = [];
    let isComplete: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          copies.push(readNested(r, ReportCopy));
          break;
        case 16:
          isComplete = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { copies, isComplete };
  },
});

export interface ReadSampleRequest {
  /** The sequence of the sample that the caller has. */
  readonly after: number;
}
export const ReadSampleRequest: MessageCodec<ReadSampleRequest> = messageCodec<ReadSampleRequest>({
  empty: () => ({ after: 0 }),
  write(w, m) {
    if (m.after !== 0) int64Write(w.uint32(8), m.after);
  },
  read(r, end) {
    let after: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          after = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { after };
  },
});

export interface SeriesSample {
  /** 1 for the first sample since the start of the broker. */
  readonly sequence: number;
  readonly rows: readonly SampledRow[];
  /** Scopes of which rows are left out. */
  readonly dropped: readonly string[];
  /** The partitions of the topic with the states of queues that the broker has loaded. */
  readonly queueShards: number;
}
export const SeriesSample: MessageCodec<SeriesSample> = messageCodec<SeriesSample>({
  empty: () => ({ sequence: 0, rows: [], dropped: [], queueShards: 0 }),
  write(w, m) {
    if (m.sequence !== 0) int64Write(w.uint32(8), m.sequence);
    for (const item of m.rows) writeNested(w, 18, SampledRow, item);
    for (const item of m.dropped) w.uint32(26).string(item);
    if (m.queueShards !== 0) w.uint32(32).uint32(m.queueShards);
  },
  read(r, end) {
    let sequence: number = 0;
    const rows: SampledRow[] = [];
    const dropped: string[] = [];
    let queueShards: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          sequence = int64Read(r);
          break;
        case 18:
          rows.push(readNested(r, SampledRow));
          break;
        case 26:
          dropped.push(r.string());
          break;
        case 32:
          queueShards = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { sequence, rows, dropped, queueShards };
  },
});

export interface SampledRow {
  readonly scope: string;
  readonly name: string;
  /** The id of the topic, the path of a disk, or empty. */
  readonly part: string;
  /** One for each measure of the scope. NaN is unknown. A negative number is the known part of a value. */
  readonly cells: readonly number[];
  /** For a queue: the partitions that were counted. */
  readonly partitions: number;
  /** Nobody reads for this group or queue, so its row gives way to others. */
  readonly isIdle: boolean;
}
export const SampledRow: MessageCodec<SampledRow> = messageCodec<SampledRow>({
  empty: () => ({ scope: '', name: '', part: '', cells: [], partitions: 0, isIdle: false }),
  write(w, m) {
    if (m.scope !== '') w.uint32(10).string(m.scope);
    if (m.name !== '') w.uint32(18).string(m.name);
    if (m.part !== '') w.uint32(26).string(m.part);
    if (m.cells.length > 0) {
      w.uint32(34).fork();
      for (const item of m.cells) w.double(item);
      w.ldelim();
    }
    if (m.partitions !== 0) w.uint32(40).uint32(m.partitions);
    if (m.isIdle !== false) w.uint32(48).bool(m.isIdle);
  },
  read(r, end) {
    let scope: string = '';
    let name: string = '';
    let part: string = '';
    const cells: number[] = [];
    let partitions: number = 0;
    let isIdle: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          scope = r.string();
          break;
        case 18:
          name = r.string();
          break;
        case 26:
          part = r.string();
          break;
        case 33:
          cells.push(r.double());
          break;
        case 34:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) cells.push(r.double());
          break;
        case 40:
          partitions = r.uint32();
          break;
        case 48:
          isIdle = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { scope, name, part, cells, partitions, isIdle };
  },
});

export interface ListStepsRequest {
}
export const ListStepsRequest: MessageCodec<ListStepsRequest> = messageCodec<ListStepsRequest>({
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

export interface ListStepsResponse {
  readonly stepMs: number;
  /** The number of the newest step, and the time since its end. */
  readonly newest: number;
  readonly ageMs: number;
  readonly steps: readonly SeriesStep[];
}
export const ListStepsResponse: MessageCodec<ListStepsResponse> = messageCodec<ListStepsResponse>({
  empty: () => ({ stepMs: 0, newest: 0, ageMs: 0, steps: [] }),
  write(w, m) {
    if (m.stepMs !== 0) w.uint32(8).uint32(m.stepMs);
    if (m.newest !== 0) int64Write(w.uint32(16), m.newest);
    if (m.ageMs !== 0) w.uint32(25).double(m.ageMs);
    for (const item of m.steps) writeNested(w, 34, SeriesStep, item);
  },
  read(r, end) {
    let stepMs: number = 0;
    let newest: number = 0;
    let ageMs: number = 0;
    const steps: SeriesStep[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          stepMs = r.uint32();
          break;
        case 16:
          newest = int64Read(r);
          break;
        case 25:
          ageMs = r.double();
          break;
        case 34:
          steps.push(readNested(r, SeriesStep));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { stepMs, newest, ageMs, steps };
  },
});

export interface SeriesStep {
  readonly number: number;
  /** Those whose sample it has. */
  readonly brokers: readonly number[];
  readonly missing: readonly MissingBroker[];
  readonly dropped: readonly string[];
}
export const SeriesStep: MessageCodec<SeriesStep> = messageCodec<SeriesStep>({
  empty: () => ({ number: 0, brokers: [], missing: [], dropped: [] }),
  write(w, m) {
    if (m.number !== 0) int64Write(w.uint32(8), m.number);
    if (m.brokers.length > 0) {
      w.uint32(18).fork();
      for (const item of m.brokers) w.int32(item);
      w.ldelim();
    }
    for (const item of m.missing) writeNested(w, 26, MissingBroker, item);
    for (const item of m.dropped) w.uint32(34).string(item);
  },
  read(r, end) {
    let number: number = 0;
    const brokers: number[] = [];
    const missing: MissingBroker[] = [];
    const dropped: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          number = int64Read(r);
          break;
        case 16:
          brokers.push(r.int32());
          break;
        case 18:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) brokers.push(r.int32());
          break;
        case 26:
          missing.push(readNested(r, MissingBroker));
          break;
        case 34:
          dropped.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { number, brokers, missing, dropped };
  },
});

export interface ReadStepsRequest {
  readonly numbers: readonly number[];
  /** The serial of the last row of the response before. */
  readonly after: number;
}
export const ReadStepsRequest: MessageCodec<ReadStepsRequest> = messageCodec<ReadStepsRequest>({
  empty: () => ({ numbers: [], after: 0 }),
  write(w, m) {
    if (m.numbers.length > 0) {
      w.uint32(10).fork();
      for (const item of m.numbers) int64Write(w, item);
      w.ldelim();
    }
    if (m.after !== 0) int64Write(w.uint32(16), m.after);
  },
  read(r, end) {
    const numbers: number[] = [];
    let after: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          numbers.push(int64Read(r));
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) numbers.push(int64Read(r));
          break;
        case 16:
          after = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { numbers, after };
  },
});

export interface ReadStepsResponse {
  /** Empty after the last row. */
  readonly rows: readonly StoredRow[];
}
export const ReadStepsResponse: MessageCodec<ReadStepsResponse> = messageCodec<ReadStepsResponse>({
  empty: () => ({ rows: [] }),
  write(w, m) {
    for (const item of m.rows) writeNested(w, 10, StoredRow, item);
  },
  read(r, end) {
    const rows: StoredRow[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          rows.push(readNested(r, StoredRow));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { rows };
  },
});

export interface StoredRow {
  readonly serial: number;
  readonly scope: string;
  readonly name: string;
  readonly part: string;
  /** For each measure, the steps of the request, encoded as in DescribeSeriesResponse. */
  readonly cells: Uint8Array;
}
export const StoredRow: MessageCodec<StoredRow> = messageCodec<StoredRow>({
  empty: () => ({ serial: 0, scope: '', name: '', part: '', cells: NO_BYTES }),
  write(w, m) {
    if (m.serial !== 0) int64Write(w.uint32(8), m.serial);
    if (m.scope !== '') w.uint32(18).string(m.scope);
    if (m.name !== '') w.uint32(26).string(m.name);
    if (m.part !== '') w.uint32(34).string(m.part);
    if (m.cells.length > 0) w.uint32(42).bytes(m.cells);
  },
  read(r, end) {
    let serial: number = 0;
    let scope: string = '';
    let name: string = '';
    let part: string = '';
    let cells: Uint8Array = NO_BYTES;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          serial = int64Read(r);
          break;
        case 18:
          scope = r.string();
          break;
        case 26:
          name = r.string();
          break;
        case 34:
          part = r.string();
          break;
        case 42:
          cells = r.ownBytes();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { serial, scope, name, part, cells };
  },
});

export interface OpenShareStateRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  /** The latest epochs of the leader's log in order, with its own. The state is cut where its last leader's log diverges. */
  readonly epochs: readonly ShareEpochStart[];
}
export const OpenShareStateRequest: MessageCodec<OpenShareStateRequest> = messageCodec<OpenShareStateRequest>({
  empty: () => ({ groupId: '', topicId: '', partition: 0, leaderEpoch: 0, epochs: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(32).int32(m.leaderEpoch);
    for (const item of m.epochs) writeNested(w, 42, ShareEpochStart, item);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    const epochs: ShareEpochStart[] = [];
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
          leaderEpoch = r.int32();
          break;
        case 42:
          epochs.push(readNested(r, ShareEpochStart));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partition, leaderEpoch, epochs };
  },
});

export interface OpenShareStateResponse {
  readonly errorCode: number;
  /** Changes when the state is replaced. A write must contain the current one. */
  readonly stateEpoch: number;
  /** Sequence of the last write in this leader epoch. */
  readonly sequence: number;
  /** -1: this leader must choose it, and write it before the first delivery. */
  readonly startOffset: number;
  readonly batches: readonly ShareStateBatch[];
  readonly totals: ShareTotals | undefined;
  /** Whether a tool, a mirror or a restore has written the state, and no leader has opened it before. */
  readonly isUnused: boolean;
  readonly fates: ShareFates | undefined;
  /** Of partition 0: the partitions that the topic had when the state was created; 0 if that is not known. */
  readonly firstPartitionCount: number;
  /** Only in the response to a read. Absent if no leader has used the state. */
  readonly lastLeader: LastShareLeader | undefined;
  /** See `WriteShareStateRequest`. */
  readonly retryClockMs: number | undefined;
}
export const OpenShareStateResponse: MessageCodec<OpenShareStateResponse> = messageCodec<OpenShareStateResponse>({
  empty: () => ({ errorCode: 0, stateEpoch: 0, sequence: 0, startOffset: 0, batches: [], totals: undefined, isUnused: false, fates: undefined, firstPartitionCount: 0, lastLeader: undefined, retryClockMs: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.stateEpoch !== 0) w.uint32(16).int32(m.stateEpoch);
    if (m.sequence !== 0) int64Write(w.uint32(24), m.sequence);
    if (m.startOffset !== 0) int64Write(w.uint32(32), m.startOffset);
    for (const item of m.batches) writeNested(w, 42, ShareStateBatch, item);
    if (m.totals !== undefined) writeNested(w, 50, ShareTotals, m.totals);
    if (m.isUnused !== false) w.uint32(56).bool(m.isUnused);
    if (m.fates !== undefined) writeNested(w, 98, ShareFates, m.fates);
    if (m.firstPartitionCount !== 0) w.uint32(72).int32(m.firstPartitionCount);
    if (m.lastLeader !== undefined) writeNested(w, 106, LastShareLeader, m.lastLeader);
    if (m.retryClockMs !== undefined) int64Write(w.uint32(112), m.retryClockMs);
  },
  read(r, end) {
    let errorCode: number = 0;
    let stateEpoch: number = 0;
    let sequence: number = 0;
    let startOffset: number = 0;
    const batches: ShareStateBatch[] = [];
    let totals: ShareTotals | undefined = undefined;
    let isUnused: boolean = false;
    let fates: ShareFates | undefined = undefined;
    let firstPartitionCount: number = 0;
    let lastLeader: LastShareLeader | undefined = undefined;
    let retryClockMs: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 16:
          stateEpoch = r.int32();
          break;
        case 24:
          sequence = int64Read(r);
          break;
        case 32:
          startOffset = int64Read(r);
          break;
        case 42:
          batches.push(readNested(r, ShareStateBatch));
          break;
        case 50:
          totals = readNested(r, ShareTotals);
          break;
        case 56:
          isUnused = r.bool();
          break;
        case 98:
          fates = readNested(r, ShareFates);
          break;
        case 72:
          firstPartitionCount = r.int32();
          break;
        case 106:
          lastLeader = readNested(r, LastShareLeader);
          break;
        case 112:
          retryClockMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, stateEpoch, sequence, startOffset, batches, totals, isUnused, fates, firstPartitionCount, lastLeader, retryClockMs };
  },
});

/** How the jobs of a declared queue have ended. Stored from level 18 of `metadata.version` on. */
export interface ShareFates {
  /** From this offset on, a finished job that is in no list is done. */
  readonly knownFrom: number;
  /** The jobs below this offset had ended before the queue's fate window began. */
  readonly windowStart: number;
  /** The start offset at the Unix time `noted_ms`. It becomes `window_start` one window later. */
  readonly notedStart: number;
  readonly notedMs: number;
  /** Ranges of offsets in order, each as its first offset and its end. */
  readonly failed: readonly number[];
  readonly cancelled: readonly number[];
  /** From level 19 on. */
  readonly expired: readonly number[];
}
export const ShareFates: MessageCodec<ShareFates> = messageCodec<ShareFates>({
  empty: () => ({ knownFrom: 0, windowStart: 0, notedStart: 0, notedMs: 0, failed: [], cancelled: [], expired: [] }),
  write(w, m) {
    if (m.knownFrom !== 0) int64Write(w.uint32(8), m.knownFrom);
    if (m.windowStart !== 0) int64Write(w.uint32(16), m.windowStart);
    if (m.notedStart !== 0) int64Write(w.uint32(24), m.notedStart);
    if (m.notedMs !== 0) int64Write(w.uint32(32), m.notedMs);
    if (m.failed.length > 0) {
      w.uint32(42).fork();
      for (const item of m.failed) int64Write(w, item);
      w.ldelim();
    }
    if (m.cancelled.length > 0) {
      w.uint32(50).fork();
      for (const item of m.cancelled) int64Write(w, item);
      w.ldelim();
    }
    if (m.expired.length > 0) {
      w.uint32(58).fork();
      for (const item of m.expired) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    let knownFrom: number = 0;
    let windowStart: number = 0;
    let notedStart: number = 0;
    let notedMs: number = 0;
    const failed: number[] = [];
    const cancelled: number[] = [];
    const expired: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          knownFrom = int64Read(r);
          break;
        case 16:
          windowStart = int64Read(r);
          break;
        case 24:
          notedStart = int64Read(r);
          break;
        case 32:
          notedMs = int64Read(r);
          break;
        case 40:
          failed.push(int64Read(r));
          break;
        case 42:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) failed.push(int64Read(r));
          break;
        case 48:
          cancelled.push(int64Read(r));
          break;
        case 50:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) cancelled.push(int64Read(r));
          break;
        case 56:
          expired.push(int64Read(r));
          break;
        case 58:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) expired.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { knownFrom, windowStart, notedStart, notedMs, failed, cancelled, expired };
  },
});

/** Records that have ended badly since the state was created or replaced. Stored from level 12 of `metadata.version` on. */
export interface ShareTotals {
  readonly givenUp: number;
  /** They were deleted from the log before they were done. */
  readonly deleted: number;
  /** From level 19 on. Absent if there are none. */
  readonly expired: number | undefined;
}
export const ShareTotals: MessageCodec<ShareTotals> = messageCodec<ShareTotals>({
  empty: () => ({ givenUp: 0, deleted: 0, expired: undefined }),
  write(w, m) {
    if (m.givenUp !== 0) int64Write(w.uint32(8), m.givenUp);
    if (m.deleted !== 0) int64Write(w.uint32(16), m.deleted);
    if (m.expired !== undefined) int64Write(w.uint32(24), m.expired);
  },
  read(r, end) {
    let givenUp: number = 0;
    let deleted: number = 0;
    let expired: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          givenUp = int64Read(r);
          break;
        case 16:
          deleted = int64Read(r);
          break;
        case 24:
          expired = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { givenUp, deleted, expired };
  },
});

/** State of the records [first_offset, end_offset). Records without a state are available and were never delivered. */
export interface ShareStateBatch {
  readonly firstOffset: number;
  readonly endOffset: number;
  readonly state: DeliveryState;
  readonly deliveryCount: number;
  /** Unix time in ms before which the records are not delivered; 0: none. */
  readonly dueMs: number;
  /** The latest time that a header gives to one of the records, without those that wait in a DELAYED batch. */
  readonly passedMs: number | undefined;
  /** Number of records that wait in a DELAYED batch. */
  readonly waitingCount: number | undefined;
  /** The records that wait in a DELAYED batch, if their times do not tell them from the others. From level 17 on. */
  readonly waitingList: Uint8Array | undefined;
  /** Unix time in ms until which a worker may claim these AVAILABLE records. From level 18 on. */
  readonly lockEndMs: number | undefined;
  /** The delivery count and the due time of each record of that list, if some wait for a retry. From level 18 on. */
  readonly retryList: Uint8Array | undefined;
  /** Time that was left of the lock when it was stored. It bounds the lock if clocks differ. From level 18 on. */
  readonly lockLeftMs: number | undefined;
}
export const ShareStateBatch: MessageCodec<ShareStateBatch> = messageCodec<ShareStateBatch>({
  empty: () => ({ firstOffset: 0, endOffset: 0, state: deliveryStateCodec.empty, deliveryCount: 0, dueMs: 0, passedMs: undefined, waitingCount: undefined, waitingList: undefined, lockEndMs: undefined, retryList: undefined, lockLeftMs: undefined }),
  write(w, m) {
    if (m.firstOffset !== 0) int64Write(w.uint32(8), m.firstOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(16), m.endOffset);
    if (m.state !== deliveryStateCodec.empty) w.uint32(24).int32(deliveryStateCodec.number(m.state));
    if (m.deliveryCount !== 0) w.uint32(32).int32(m.deliveryCount);
    if (m.dueMs !== 0) int64Write(w.uint32(40), m.dueMs);
    if (m.passedMs !== undefined) int64Write(w.uint32(48), m.passedMs);
    if (m.waitingCount !== undefined) int64Write(w.uint32(56), m.waitingCount);
    if (m.waitingList !== undefined) w.uint32(66).bytes(m.waitingList);
    if (m.lockEndMs !== undefined) int64Write(w.uint32(72), m.lockEndMs);
    if (m.retryList !== undefined) w.uint32(82).bytes(m.retryList);
    if (m.lockLeftMs !== undefined) int64Write(w.uint32(88), m.lockLeftMs);
  },
  read(r, end) {
    let firstOffset: number = 0;
    let endOffset: number = 0;
    let state: DeliveryState = deliveryStateCodec.empty;
    let deliveryCount: number = 0;
    let dueMs: number = 0;
    let passedMs: number | undefined = undefined;
    let waitingCount: number | undefined = undefined;
    let waitingList: Uint8Array | undefined = undefined;
    let lockEndMs: number | undefined = undefined;
    let retryList: Uint8Array | undefined = undefined;
    let lockLeftMs: number | undefined = undefined;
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
          state = deliveryStateCodec.name(r.int32());
          break;
        case 32:
          deliveryCount = r.int32();
          break;
        case 40:
          dueMs = int64Read(r);
          break;
        case 48:
          passedMs = int64Read(r);
          break;
        case 56:
          waitingCount = int64Read(r);
          break;
        case 66:
          waitingList = r.ownBytes();
          break;
        case 72:
          lockEndMs = int64Read(r);
          break;
        case 82:
          retryList = r.ownBytes();
          break;
        case 88:
          lockLeftMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { firstOffset, endOffset, state, deliveryCount, dueMs, passedMs, waitingCount, waitingList, lockEndMs, retryList, lockLeftMs };
  },
});

export interface WriteShareStateRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  readonly stateEpoch: number;
  readonly leaderEpoch: number;
  /** Rises with each attempt, so that a late request cannot undo a newer one. */
  readonly sequence: number;
  /** All records below it are acknowledged or archived. */
  readonly startOffset: number;
  /** States that have changed. */
  readonly batches: readonly ShareStateBatch[];
  readonly totals: ShareTotals | undefined;
  /** Its lists have only the new ranges. */
  readonly fates: ShareFates | undefined;
  /** The leader's Unix time, if a batch has a retry. Otherwise the stored one stays. */
  readonly retryClockMs: number | undefined;
}
export const WriteShareStateRequest: MessageCodec<WriteShareStateRequest> = messageCodec<WriteShareStateRequest>({
  empty: () => ({ groupId: '', topicId: '', partition: 0, stateEpoch: 0, leaderEpoch: 0, sequence: 0, startOffset: 0, batches: [], totals: undefined, fates: undefined, retryClockMs: undefined }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.stateEpoch !== 0) w.uint32(32).int32(m.stateEpoch);
    if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
    if (m.sequence !== 0) int64Write(w.uint32(48), m.sequence);
    if (m.startOffset !== 0) int64Write(w.uint32(56), m.startOffset);
    for (const item of m.batches) writeNested(w, 66, ShareStateBatch, item);
    if (m.totals !== undefined) writeNested(w, 74, ShareTotals, m.totals);
    if (m.fates !== undefined) writeNested(w, 98, ShareFates, m.fates);
    if (m.retryClockMs !== undefined) int64Write(w.uint32(112), m.retryClockMs);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let stateEpoch: number = 0;
    let leaderEpoch: number = 0;
    let sequence: number = 0;
    let startOffset: number = 0;
    const batches: ShareStateBatch[] = [];
    let totals: ShareTotals | undefined = undefined;
    let fates: ShareFates | undefined = undefined;
    let retryClockMs: number | undefined = undefined;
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
          stateEpoch = r.int32();
          break;
        case 40:
          leaderEpoch = r.int32();
          break;
        case 48:
          sequence = int64Read(r);
          break;
        case 56:
          startOffset = int64Read(r);
          break;
        case 66:
          batches.push(readNested(r, ShareStateBatch));
          break;
        case 74:
          totals = readNested(r, ShareTotals);
          break;
        case 98:
          fates = readNested(r, ShareFates);
          break;
        case 112:
          retryClockMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partition, stateEpoch, leaderEpoch, sequence, startOffset, batches, totals, fates, retryClockMs };
  },
});

export interface WriteShareStateResponse {
  readonly errorCode: number;
}
export const WriteShareStateResponse: MessageCodec<WriteShareStateResponse> = messageCodec<WriteShareStateResponse>({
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

export interface ResetShareStatesRequest {
  readonly groupId: string;
  readonly states: readonly ResetShareState[];
}
export const ResetShareStatesRequest: MessageCodec<ResetShareStatesRequest> = messageCodec<ResetShareStatesRequest>({
  empty: () => ({ groupId: '', states: [] }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    for (const item of m.states) writeNested(w, 18, ResetShareState, item);
  },
  read(r, end) {
    let groupId: string = '';
    const states: ResetShareState[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          states.push(readNested(r, ResetShareState));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, states };
  },
});

export interface ResetShareState {
  readonly topicId: string;
  readonly partition: number;
  /** All records from it on are available. -1: the state is deleted. */
  readonly startOffset: number;
}
export const ResetShareState: MessageCodec<ResetShareState> = messageCodec<ResetShareState>({
  empty: () => ({ topicId: '', partition: 0, startOffset: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.startOffset !== 0) int64Write(w.uint32(24), m.startOffset);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let startOffset: number = 0;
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
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, startOffset };
  },
});

export interface ResetShareStatesResponse {
  /** In the order of the states. */
  readonly errorCodes: readonly number[];
}
export const ResetShareStatesResponse: MessageCodec<ResetShareStatesResponse> = messageCodec<ResetShareStatesResponse>({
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

export interface ListShareStatesRequest {
  readonly groupId: string;
}
export const ListShareStatesRequest: MessageCodec<ListShareStatesRequest> = messageCodec<ListShareStatesRequest>({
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

export interface ListShareStatesResponse {
  /** Not 0 while some states are still being loaded. */
  readonly errorCode: number;
  readonly states: readonly ShareStateSummary[];
}
export const ListShareStatesResponse: MessageCodec<ListShareStatesResponse> = messageCodec<ListShareStatesResponse>({
  empty: () => ({ errorCode: 0, states: [] }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    for (const item of m.states) writeNested(w, 18, ShareStateSummary, item);
  },
  read(r, end) {
    let errorCode: number = 0;
    const states: ShareStateSummary[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          states.push(readNested(r, ShareStateSummary));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, states };
  },
});

export interface ShareStateSummary {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  /** -1: not chosen yet. */
  readonly startOffset: number;
  /** Number of records from the start offset on that are acknowledged or archived. */
  readonly completedCount: number;
}
export const ShareStateSummary: MessageCodec<ShareStateSummary> = messageCodec<ShareStateSummary>({
  empty: () => ({ topicId: '', partition: 0, leaderEpoch: 0, startOffset: 0, completedCount: 0 }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.startOffset !== 0) int64Write(w.uint32(32), m.startOffset);
    if (m.completedCount !== 0) int64Write(w.uint32(40), m.completedCount);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let leaderEpoch: number = 0;
    let startOffset: number = 0;
    let completedCount: number = 0;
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
          startOffset = int64Read(r);
          break;
        case 40:
          completedCount = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, leaderEpoch, startOffset, completedCount };
  },
});

/** Ends the holder's last grant, and asks for the next one. A permit allows one delivery. */
export interface TakePermitsRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  /** A random id, and a number that rises with each of its requests. */
  readonly holder: string;
  readonly sequence: number;
  /** The last request whose permits have arrived, how many of them were used, and the time since the last use. */
  readonly usedSequence: number;
  readonly used: number;
  readonly usedAgoMs: number;
  readonly wanted: number;
  /** Whether the response may take two seconds if no permit is free. */
  readonly waits: boolean;
}
export const TakePermitsRequest: MessageCodec<TakePermitsRequest> = messageCodec<TakePermitsRequest>({
  empty: () => ({ groupId: '', topicId: '', partition: 0, holder: '', sequence: 0, usedSequence: 0, used: 0, usedAgoMs: 0, wanted: 0, waits: false }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.holder !== '') w.uint32(34).string(m.holder);
    if (m.sequence !== 0) int64Write(w.uint32(40), m.sequence);
    if (m.usedSequence !== 0) int64Write(w.uint32(48), m.usedSequence);
    if (m.used !== 0) w.uint32(56).uint32(m.used);
    if (m.usedAgoMs !== 0) int64Write(w.uint32(64), m.usedAgoMs);
    if (m.wanted !== 0) w.uint32(72).uint32(m.wanted);
    if (m.waits !== false) w.uint32(80).bool(m.waits);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let holder: string = '';
    let sequence: number = 0;
    let usedSequence: number = 0;
    let used: number = 0;
    let usedAgoMs: number = 0;
    let wanted: number = 0;
    let waits: boolean = false;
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
        case 34:
          holder = r.string();
          break;
        case 40:
          sequence = int64Read(r);
          break;
        case 48:
          usedSequence = int64Read(r);
          break;
        case 56:
          used = r.uint32();
          break;
        case 64:
          usedAgoMs = int64Read(r);
          break;
        case 72:
          wanted = r.uint32();
          break;
        case 80:
          waits = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partition, holder, sequence, usedSequence, used, usedAgoMs, wanted, waits };
  },
});

export interface TakePermitsResponse {
  readonly permits: number;
  /** Counted from the sending of the request. */
  readonly validMs: number;
}
export const TakePermitsResponse: MessageCodec<TakePermitsResponse> = messageCodec<TakePermitsResponse>({
  empty: () => ({ permits: 0, validMs: 0 }),
  write(w, m) {
    if (m.permits !== 0) w.uint32(8).uint32(m.permits);
    if (m.validMs !== 0) int64Write(w.uint32(16), m.validMs);
  },
  read(r, end) {
    let permits: number = 0;
    let validMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          permits = r.uint32();
          break;
        case 16:
          validMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { permits, validMs };
  },
});

export interface CountShareRecordsRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  /** The stored state. A leader that delivers records of the group uses its own. */
  readonly startOffset: number;
  readonly batches: readonly ShareStateBatch[];
  readonly totals: ShareTotals | undefined;
  /** Time for which the leader may read records to find their delays. */
  readonly readMs: number;
  /** Replaces `read_ms` for the series: the leader remembers what it reads. */
  readonly sampleMs: number | undefined;
}
export const CountShareRecordsRequest: MessageCodec<CountShareRecordsRequest> = messageCodec<CountShareRecordsRequest>({
  empty: () => ({ groupId: '', topicId: '', partition: 0, startOffset: 0, batches: [], totals: undefined, readMs: 0, sampleMs: undefined }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.startOffset !== 0) int64Write(w.uint32(32), m.startOffset);
    for (const item of m.batches) writeNested(w, 42, ShareStateBatch, item);
    if (m.totals !== undefined) writeNested(w, 50, ShareTotals, m.totals);
    if (m.readMs !== 0) w.uint32(56).uint32(m.readMs);
    if (m.sampleMs !== undefined) w.uint32(64).uint32(m.sampleMs);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let partition: number = 0;
    let startOffset: number = 0;
    const batches: ShareStateBatch[] = [];
    let totals: ShareTotals | undefined = undefined;
    let readMs: number = 0;
    let sampleMs: number | undefined = undefined;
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
          startOffset = int64Read(r);
          break;
        case 42:
          batches.push(readNested(r, ShareStateBatch));
          break;
        case 50:
          totals = readNested(r, ShareTotals);
          break;
        case 56:
          readMs = r.uint32();
          break;
        case 64:
          sampleMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, partition, startOffset, batches, totals, readMs, sampleMs };
  },
});

/** The permits that count against a rate limit. */
export interface StoredRateWindow {
  /** A random id, and a number that rises with each of its writes. */
  readonly writer: string;
  readonly sequence: number;
  /** The oldest first. */
  readonly uses: readonly RateUse[];
  /** Unix time at which all of them are free again. */
  readonly expiresMs: number;
}
export const StoredRateWindow: MessageCodec<StoredRateWindow> = messageCodec<StoredRateWindow>({
  empty: () => ({ writer: '', sequence: 0, uses: [], expiresMs: 0 }),
  write(w, m) {
    if (m.writer !== '') w.uint32(10).string(m.writer);
    if (m.sequence !== 0) int64Write(w.uint32(16), m.sequence);
    for (const item of m.uses) writeNested(w, 26, RateUse, item);
    if (m.expiresMs !== 0) int64Write(w.uint32(32), m.expiresMs);
  },
  read(r, end) {
    let writer: string = '';
    let sequence: number = 0;
    const uses: RateUse[] = [];
    let expiresMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          writer = r.string();
          break;
        case 16:
          sequence = int64Read(r);
          break;
        case 26:
          uses.push(readNested(r, RateUse));
          break;
        case 32:
          expiresMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { writer, sequence, uses, expiresMs };
  },
});

export interface RateUse {
  /** Unix time by which the permits were used, or will be. */
  readonly atMs: number;
  readonly count: number;
}
export const RateUse: MessageCodec<RateUse> = messageCodec<RateUse>({
  empty: () => ({ atMs: 0, count: 0 }),
  write(w, m) {
    if (m.atMs !== 0) int64Write(w.uint32(8), m.atMs);
    if (m.count !== 0) w.uint32(16).uint32(m.count);
  },
  read(r, end) {
    let atMs: number = 0;
    let count: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          atMs = int64Read(r);
          break;
        case 16:
          count = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { atMs, count };
  },
});

export interface StoreRateWindowRequest {
  readonly groupId: string;
  readonly topicId: string;
  readonly window: StoredRateWindow | undefined;
  /** The last window of another writer whose permits this one includes. */
  readonly seenWriter: string;
  readonly seenSequence: number;
}
export const StoreRateWindowRequest: MessageCodec<StoreRateWindowRequest> = messageCodec<StoreRateWindowRequest>({
  empty: () => ({ groupId: '', topicId: '', window: undefined, seenWriter: '', seenSequence: 0 }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.window !== undefined) writeNested(w, 26, StoredRateWindow, m.window);
    if (m.seenWriter !== '') w.uint32(34).string(m.seenWriter);
    if (m.seenSequence !== 0) int64Write(w.uint32(40), m.seenSequence);
  },
  read(r, end) {
    let groupId: string = '';
    let topicId: string = '';
    let window: StoredRateWindow | undefined = undefined;
    let seenWriter: string = '';
    let seenSequence: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 26:
          window = readNested(r, StoredRateWindow);
          break;
        case 34:
          seenWriter = r.string();
          break;
        case 40:
          seenSequence = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, topicId, window, seenWriter, seenSequence };
  },
});

export interface StoreRateWindowResponse {
  readonly errorCode: number;
  /** The stored window, if the writer has not seen it. Nothing was written then. */
  readonly conflict: StoredRateWindow | undefined;
}
export const StoreRateWindowResponse: MessageCodec<StoreRateWindowResponse> = messageCodec<StoreRateWindowResponse>({
  empty: () => ({ errorCode: 0, conflict: undefined }),
  write(w, m) {
    if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
    if (m.conflict !== undefined) writeNested(w, 18, StoredRateWindow, m.conflict);
  },
  read(r, end) {
    let errorCode: number = 0;
    let conflict: StoredRateWindow | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          errorCode = r.int32();
          break;
        case 18:
          conflict = readNested(r, StoredRateWindow);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { errorCode, conflict };
  },
});

export interface InspectLettersRequest {
  /** The partition of the dead-letter topic. */
  readonly topicId: string;
  readonly partition: number;
  /** The queue whose letters are meant. */
  readonly groupId: string;
  readonly jobTopic: string;
  /** With an offset, the response also describes the newest letter of that job. */
  readonly jobPartition: number;
  readonly jobOffset: number | undefined;
}
export const InspectLettersRequest: MessageCodec<InspectLettersRequest> = messageCodec<InspectLettersRequest>({
  empty: () => ({ topicId: '', partition: 0, groupId: '', jobTopic: '', jobPartition: 0, jobOffset: undefined }),
  write(w, m) {
    if (m.topicId !== '') w.uint32(10).string(m.topicId);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.groupId !== '') w.uint32(26).string(m.groupId);
    if (m.jobTopic !== '') w.uint32(34).string(m.jobTopic);
    if (m.jobPartition !== 0) w.uint32(40).int32(m.jobPartition);
    if (m.jobOffset !== undefined) int64Write(w.uint32(48), m.jobOffset);
  },
  read(r, end) {
    let topicId: string = '';
    let partition: number = 0;
    let groupId: string = '';
    let jobTopic: string = '';
    let jobPartition: number = 0;
    let jobOffset: number | undefined = undefined;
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
          groupId = r.string();
          break;
        case 34:
          jobTopic = r.string();
          break;
        case 40:
          jobPartition = r.int32();
          break;
        case 48:
          jobOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topicId, partition, groupId, jobTopic, jobPartition, jobOffset };
  },
});

export interface InspectLettersResponse {
  /** Unless the request has an offset, the letters that were resent or discarded are left out. */
  readonly count: number;
  /** Unix time of the oldest letter. */
  readonly oldestMs: number;
  /** Absent if the job has no letter here. */
  readonly error: string | undefined;
  readonly deliveryCount: number;
}
export const InspectLettersResponse: MessageCodec<InspectLettersResponse> = messageCodec<InspectLettersResponse>({
  empty: () => ({ count: 0, oldestMs: 0, error: undefined, deliveryCount: 0 }),
  write(w, m) {
    if (m.count !== 0) int64Write(w.uint32(8), m.count);
    if (m.oldestMs !== 0) int64Write(w.uint32(16), m.oldestMs);
    if (m.error !== undefined) w.uint32(26).string(m.error);
    if (m.deliveryCount !== 0) w.uint32(32).int32(m.deliveryCount);
  },
  read(r, end) {
    let count: number = 0;
    let oldestMs: number = 0;
    let error: string | undefined = undefined;
    let deliveryCount: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          count = int64Read(r);
          break;
        case 16:
          oldestMs = int64Read(r);
          break;
        case 26:
          error = r.string();
          break;
        case 32:
          deliveryCount = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { count, oldestMs, error, deliveryCount };
  },
});

export interface ReadSettledLettersRequest {
  /** The partition of the dead-letter topic. */
  readonly topic: string;
  readonly partition: number;
}
export const ReadSettledLettersRequest: MessageCodec<ReadSettledLettersRequest> = messageCodec<ReadSettledLettersRequest>({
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

export interface ReadSettledLettersResponse {
  /** The metadata of the group's offset; empty if there is none. */
  readonly metadata: string;
}
export const ReadSettledLettersResponse: MessageCodec<ReadSettledLettersResponse> = messageCodec<ReadSettledLettersResponse>({
  empty: () => ({ metadata: '' }),
  write(w, m) {
    if (m.metadata !== '') w.uint32(10).string(m.metadata);
  },
  read(r, end) {
    let metadata: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          metadata = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { metadata };
  },
});

export interface ListQueueEndsRequest {
  readonly topicId: string;
  readonly partitions: readonly number[];
}
export const ListQueueEndsRequest: MessageCodec<ListQueueEndsRequest> = messageCodec<ListQueueEndsRequest>({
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

export interface ListQueueEndsResponse {
  /** The high watermarks, in the order of the partitions. */
  readonly ends: readonly QueueStart[];
}
export const ListQueueEndsResponse: MessageCodec<ListQueueEndsResponse> = messageCodec<ListQueueEndsResponse>({
  empty: () => ({ ends: [] }),
  write(w, m) {
    for (const item of m.ends) writeNested(w, 10, QueueStart, item);
  },
  read(r, end) {
    const ends: QueueStart[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          ends.push(readNested(r, QueueStart));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { ends };
  },
});

export interface RecordedEvent {
  readonly event: ClusterEvent | undefined;
  /** Of two copies of an event, the one with the higher revision counts. */
  readonly revision: number;
  /** Offset of the metadata that the node had applied. It orders events of the same millisecond. */
  readonly metadataOffset: number;
}
export const RecordedEvent: MessageCodec<RecordedEvent> = messageCodec<RecordedEvent>({
  empty: () => ({ event: undefined, revision: 0, metadataOffset: 0 }),
  write(w, m) {
    if (m.event !== undefined) writeNested(w, 10, ClusterEvent, m.event);
    if (m.revision !== 0) w.uint32(16).uint32(m.revision);
    if (m.metadataOffset !== 0) int64Write(w.uint32(24), m.metadataOffset);
  },
  read(r, end) {
    let event: ClusterEvent | undefined = undefined;
    let revision: number = 0;
    let metadataOffset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          event = readNested(r, ClusterEvent);
          break;
        case 16:
          revision = r.uint32();
          break;
        case 24:
          metadataOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { event, revision, metadataOffset };
  },
});

/** Events of this kind up to this time have been dropped. */
export interface DroppedEvents {
  readonly kind: string;
  readonly untilMs: number;
}
export const DroppedEvents: MessageCodec<DroppedEvents> = messageCodec<DroppedEvents>({
  empty: () => ({ kind: '', untilMs: 0 }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.untilMs !== 0) int64Write(w.uint32(16), m.untilMs);
  },
  read(r, end) {
    let kind: string = '';
    let untilMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 16:
          untilMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, untilMs };
  },
});

export interface EventCopies {
  readonly events: readonly RecordedEvent[];
  readonly dropped: readonly DroppedEvents[];
}
export const EventCopies: MessageCodec<EventCopies> = messageCodec<EventCopies>({
  empty: () => ({ events: [], dropped: [] }),
  write(w, m) {
    for (const item of m.events) writeNested(w, 10, RecordedEvent, item);
    for (const item of m.dropped) writeNested(w, 18, DroppedEvents, item);
  },
  read(r, end) {
    const events: RecordedEvent[] = [];
    const dropped: DroppedEvents[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          events.push(readNested(r, RecordedEvent));
          break;
        case 18:
          dropped.push(readNested(r, DroppedEvents));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { events, dropped };
  },
});

/** A place in the order in which one run of a node has received its events. */
export interface EventCursor {
  readonly run: string;
  readonly sequence: number;
}
export const EventCursor: MessageCodec<EventCursor> = messageCodec<EventCursor>({
  empty: () => ({ run: '', sequence: 0 }),
  write(w, m) {
    if (m.run !== '') w.uint32(10).string(m.run);
    if (m.sequence !== 0) int64Write(w.uint32(16), m.sequence);
  },
  read(r, end) {
    let run: string = '';
    let sequence: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          run = r.string();
          break;
        case 16:
          sequence = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { run, sequence };
  },
});

export interface ReadEventsRequest {
  /** With the cursor of another run, the node begins with its first event. */
  readonly after: EventCursor | undefined;
  /** Leaves out the events that the node has received from others. */
  readonly ownOnly: boolean;
  /** The controller waits this long for an event. */
  readonly waitMs: number;
}
export const ReadEventsRequest: MessageCodec<ReadEventsRequest> = messageCodec<ReadEventsRequest>({
  empty: () => ({ after: undefined, ownOnly: false, waitMs: 0 }),
  write(w, m) {
    if (m.after !== undefined) writeNested(w, 10, EventCursor, m.after);
    if (m.ownOnly !== false) w.uint32(16).bool(m.ownOnly);
    if (m.waitMs !== 0) w.uint32(24).uint32(m.waitMs);
  },
  read(r, end) {
    let after: EventCursor | undefined = undefined;
    let ownOnly: boolean = false;
    let waitMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          after = readNested(r, EventCursor);
          break;
        case 16:
          ownOnly = r.bool();
          break;
        case 24:
          waitMs = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { after, ownOnly, waitMs };
  },
});

export interface ReadEventsResponse {
  readonly copies: EventCopies | undefined;
  readonly next: EventCursor | undefined;
  readonly hasMore: boolean;
  /** What is wrong on this node now and does not show in the metadata. */
  readonly problems: readonly ClusterProblem[];
}
export const ReadEventsResponse: MessageCodec<ReadEventsResponse> = messageCodec<ReadEventsResponse>({
  empty: () => ({ copies: undefined, next: undefined, hasMore: false, problems: [] }),
  write(w, m) {
    if (m.copies !== undefined) writeNested(w, 10, EventCopies, m.copies);
    if (m.next !== undefined) writeNested(w, 18, EventCursor, m.next);
    if (m.hasMore !== false) w.uint32(24).bool(m.hasMore);
    for (const item of m.problems) writeNested(w, 34, ClusterProblem, item);
  },
  read(r, end) {
    let copies: EventCopies | undefined = undefined;
    let next: EventCursor | undefined = undefined;
    let hasMore: boolean = false;
    const problems: ClusterProblem[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          copies = readNested(r, EventCopies);
          break;
        case 18:
          next = readNested(r, EventCursor);
          break;
        case 24:
          hasMore = r.bool();
          break;
        case 34:
          problems.push(readNested(r, ClusterProblem));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { copies, next, hasMore, problems };
  },
});

export interface WriteEventsRequest {
  readonly copies: EventCopies | undefined;
}
export const WriteEventsRequest: MessageCodec<WriteEventsRequest> = messageCodec<WriteEventsRequest>({
  empty: () => ({ copies: undefined }),
  write(w, m) {
    if (m.copies !== undefined) writeNested(w, 10, EventCopies, m.copies);
  },
  read(r, end) {
    let copies: EventCopies | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          copies = readNested(r, EventCopies);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { copies };
  },
});

export interface WriteEventsResponse {
  readonly run: string;
}
export const WriteEventsResponse: MessageCodec<WriteEventsResponse> = messageCodec<WriteEventsResponse>({
  empty: () => ({ run: '' }),
  write(w, m) {
    if (m.run !== '') w.uint32(10).string(m.run);
  },
  read(r, end) {
    let run: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          run = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { run };
  },
});

export interface ListProblemStartsRequest {
}
export const ListProblemStartsRequest: MessageCodec<ListProblemStartsRequest> = messageCodec<ListProblemStartsRequest>({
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

/** Problems that began before the controller's last snapshot, and before it started, are left out. */
export interface ListProblemStartsResponse {
  readonly starts: readonly ProblemStart[];
}
export const ListProblemStartsResponse: MessageCodec<ListProblemStartsResponse> = messageCodec<ListProblemStartsResponse>({
  empty: () => ({ starts: [] }),
  write(w, m) {
    for (const item of m.starts) writeNested(w, 10, ProblemStart, item);
  },
  read(r, end) {
    const starts: ProblemStart[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          starts.push(readNested(r, ProblemStart));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { starts };
  },
});

export interface ProblemStart {
  readonly kind: string;
  readonly sinceMs: number;
  /** For a problem of a broker. */
  readonly brokerId: number;
  /** For a problem of partitions. */
  readonly topicId: string;
  readonly partitions: readonly number[];
}
export const ProblemStart: MessageCodec<ProblemStart> = messageCodec<ProblemStart>({
  empty: () => ({ kind: '', sinceMs: 0, brokerId: 0, topicId: '', partitions: [] }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.sinceMs !== 0) int64Write(w.uint32(16), m.sinceMs);
    if (m.brokerId !== 0) w.uint32(24).int32(m.brokerId);
    if (m.topicId !== '') w.uint32(34).string(m.topicId);
    if (m.partitions.length > 0) {
      w.uint32(42).fork();
      for (const item of m.partitions) w.int32(item);
      w.ldelim();
    }
  },
  read(r, end) {
    let kind: string = '';
    let sinceMs: number = 0;
    let brokerId: number = 0;
    let topicId: string = '';
    const partitions: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 16:
          sinceMs = int64Read(r);
          break;
        case 24:
          brokerId = r.int32();
          break;
        case 34:
          topicId = r.string();
          break;
        case 40:
          partitions.push(r.int32());
          break;
        case 42:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) partitions.push(r.int32());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, sinceMs, brokerId, topicId, partitions };
  },
});

export interface ReadFindingsRequest {
  /** Leaves out the other groups; empty for all. */
  readonly groupId: string;
}
export const ReadFindingsRequest: MessageCodec<ReadFindingsRequest> = messageCodec<ReadFindingsRequest>({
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

/** What the rules have found in the groups, partitions and disks of one node. */
export interface Findings {
  readonly problems: readonly ClusterProblem[];
  readonly unchecked: readonly UncheckedPart[];
  readonly groupCount: number;
  readonly blocked: readonly BlockedPartition[];
  readonly notes: readonly ClusterProblem[];
  /** Absent from versions that do not tell it. */
  readonly clock: ClockReading | undefined;
}
export const Findings: MessageCodec<Findings> = messageCodec<Findings>({
  empty: () => ({ problems: [], unchecked: [], groupCount: 0, blocked: [], notes: [], clock: undefined }),
  write(w, m) {
    for (const item of m.problems) writeNested(w, 10, ClusterProblem, item);
    for (const item of m.unchecked) writeNested(w, 18, UncheckedPart, item);
    if (m.groupCount !== 0) w.uint32(24).uint32(m.groupCount);
    for (const item of m.blocked) writeNested(w, 34, BlockedPartition, item);
    for (const item of m.notes) writeNested(w, 42, ClusterProblem, item);
    if (m.clock !== undefined) writeNested(w, 50, ClockReading, m.clock);
  },
  read(r, end) {
    const problems: ClusterProblem[] = [];
    const unchecked: UncheckedPart[] = [];
    let groupCount: number = 0;
    const blocked: BlockedPartition[] = [];
    const notes: ClusterProblem[] = [];
    let clock: ClockReading | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          problems.push(readNested(r, ClusterProblem));
          break;
        case 18:
          unchecked.push(readNested(r, UncheckedPart));
          break;
        case 24:
          groupCount = r.uint32();
          break;
        case 34:
          blocked.push(readNested(r, BlockedPartition));
          break;
        case 42:
          notes.push(readNested(r, ClusterProblem));
          break;
        case 50:
          clock = readNested(r, ClockReading);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { problems, unchecked, groupCount, blocked, notes, clock };
  },
});

export interface ClockReading {
  readonly nodeId: number;
  readonly wallMs: number;
}
export const ClockReading: MessageCodec<ClockReading> = messageCodec<ClockReading>({
  empty: () => ({ nodeId: 0, wallMs: 0 }),
  write(w, m) {
    if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
    if (m.wallMs !== 0) int64Write(w.uint32(16), m.wallMs);
  },
  read(r, end) {
    let nodeId: number = 0;
    let wallMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          nodeId = r.int32();
          break;
        case 16:
          wallMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { nodeId, wallMs };
  },
});

/** A partition whose oldest open transaction has been open for too long. */
export interface BlockedPartition {
  readonly topic: string;
  readonly partition: number;
  /** The first offset of the transaction. */
  readonly offset: number;
  readonly producerId: number;
  /** For at least this time. */
  readonly openMs: number;
}
export const BlockedPartition: MessageCodec<BlockedPartition> = messageCodec<BlockedPartition>({
  empty: () => ({ topic: '', partition: 0, offset: 0, producerId: 0, openMs: 0 }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
    if (m.producerId !== 0) int64Write(w.uint32(32), m.producerId);
    if (m.openMs !== 0) int64Write(w.uint32(40), m.openMs);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let offset: number = 0;
    let producerId: number = 0;
    let openMs: number = 0;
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
          producerId = int64Read(r);
          break;
        case 40:
          openMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, offset, producerId, openMs };
  },
});

export interface FindTransactionsRequest {
  readonly producerIds: readonly number[];
}
export const FindTransactionsRequest: MessageCodec<FindTransactionsRequest> = messageCodec<FindTransactionsRequest>({
  empty: () => ({ producerIds: [] }),
  write(w, m) {
    if (m.producerIds.length > 0) {
      w.uint32(10).fork();
      for (const item of m.producerIds) int64Write(w, item);
      w.ldelim();
    }
  },
  read(r, end) {
    const producerIds: number[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          producerIds.push(int64Read(r));
          break;
        case 10:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) producerIds.push(int64Read(r));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { producerIds };
  },
});

export interface FindTransactionsResponse {
  readonly transactions: readonly OpenTransaction[];
  /** Whether all coordinators of the broker have answered. */
  readonly isComplete: boolean;
}
export const FindTransactionsResponse: MessageCodec<FindTransactionsResponse> = messageCodec<FindTransactionsResponse>({
  empty: () => ({ transactions: [], isComplete: false }),
  write(w, m) {
    for (const item of m.transactions) writeNested(w, 10, OpenTransaction, item);
    if (m.isComplete !== false) w.uint32(16).bool(m.isComplete);
  },
  read(r, end) {
    const transactions: OpenTransaction[] = [];
    let isComplete: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          transactions.push(readNested(r, OpenTransaction));
          break;
        case 16:
          isComplete = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactions, isComplete };
  },
});

export interface OpenTransaction {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly timeoutMs: number;
  /** Its outcome is decided, and some partitions lack the marker. */
  readonly isEnding: boolean;
  readonly topics: readonly AffectedTopic[];
}
export const OpenTransaction: MessageCodec<OpenTransaction> = messageCodec<OpenTransaction>({
  empty: () => ({ transactionalId: '', producerId: 0, timeoutMs: 0, isEnding: false, topics: [] }),
  write(w, m) {
    if (m.transactionalId !== '') w.uint32(10).string(m.transactionalId);
    if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
    if (m.timeoutMs !== 0) int64Write(w.uint32(24), m.timeoutMs);
    if (m.isEnding !== false) w.uint32(32).bool(m.isEnding);
    for (const item of m.topics) writeNested(w, 42, AffectedTopic, item);
  },
  read(r, end) {
    let transactionalId: string = '';
    let producerId: number = 0;
    let timeoutMs: number = 0;
    let isEnding: boolean = false;
    const topics: AffectedTopic[] = [];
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
          timeoutMs = int64Read(r);
          break;
        case 32:
          isEnding = r.bool();
          break;
        case 42:
          topics.push(readNested(r, AffectedTopic));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { transactionalId, producerId, timeoutMs, isEnding, topics };
  },
});

export const CoordinationService: {
  /** Sent by the leader of a partition to the coordinator, before the first batch of a transaction is appended there. */
  readonly addPartitionsToTransaction: UnaryMethod<AddPartitionsToTransactionRequest, AddPartitionsToTransactionResponse>;
  /**
   * Sent by the coordinator to the leaders, to end transactions in their partitions. Answered once the markers are
   * replicated.
   */
  readonly writeTransactionMarkers: UnaryMethod<WriteTransactionMarkersRequest, WriteTransactionMarkersResponse>;
  /** Tells which broker a connection has reached. */
  readonly identify: UnaryMethod<IdentifyRequest, IdentifyResponse>;
} = {
  addPartitionsToTransaction: { kind: 'unary', path: '/moldau.coordination.v1.Coordination/AddPartitionsToTransaction', request: AddPartitionsToTransactionRequest, response: AddPartitionsToTransactionResponse },
  writeTransactionMarkers: { kind: 'unary', path: '/moldau.coordination.v1.Coordination/WriteTransactionMarkers', request: WriteTransactionMarkersRequest, response: WriteTransactionMarkersResponse },
  identify: { kind: 'unary', path: '/moldau.coordination.v1.Coordination/Identify', request: IdentifyRequest, response: IdentifyResponse },
};

export const CutBrokerService: {
  /** Each step is sent when all brokers have answered the one before. Only the release may follow any step. */
  readonly stepCut: UnaryMethod<CutStepRequest, CutStepResponse>;
} = {
  stepCut: { kind: 'unary', path: '/moldau.coordination.v1.CutBroker/StepCut', request: CutStepRequest, response: CutStepResponse },
};

export const LagService: {
  readonly listHighWatermarks: UnaryMethod<ListHighWatermarksRequest, ListHighWatermarksResponse>;
  readonly findRecordTimes: UnaryMethod<FindRecordTimesRequest, FindRecordTimesResponse>;
  readonly countBacklogs: UnaryMethod<CountBacklogsRequest, CountBacklogsResponse>;
} = {
  listHighWatermarks: { kind: 'unary', path: '/moldau.coordination.v1.Lag/ListHighWatermarks', request: ListHighWatermarksRequest, response: ListHighWatermarksResponse },
  findRecordTimes: { kind: 'unary', path: '/moldau.coordination.v1.Lag/FindRecordTimes', request: FindRecordTimesRequest, response: FindRecordTimesResponse },
  countBacklogs: { kind: 'unary', path: '/moldau.coordination.v1.Lag/CountBacklogs', request: CountBacklogsRequest, response: CountBacklogsResponse },
};

export const BrokerProducerService: {
  readonly produce: UnaryMethod<ProduceItem, BrokerProduceResponse>;
  readonly initProducerId: UnaryMethod<InitProducerIdRequest, InitProducerIdResponse>;
  readonly endTransaction: UnaryMethod<EndTransactionRequest, EndTransactionResponse>;
} = {
  produce: { kind: 'unary', path: '/moldau.coordination.v1.BrokerProducer/Produce', request: ProduceItem, response: BrokerProduceResponse },
  initProducerId: { kind: 'unary', path: '/moldau.coordination.v1.BrokerProducer/InitProducerId', request: InitProducerIdRequest, response: InitProducerIdResponse },
  endTransaction: { kind: 'unary', path: '/moldau.coordination.v1.BrokerProducer/EndTransaction', request: EndTransactionRequest, response: EndTransactionResponse },
};

export const ReportsService: {
  readonly copyReports: UnaryMethod<ReportCopy, SendReportsResponse>;
  readonly readReports: UnaryMethod<DescribeReportsRequest, ReadReportsResponse>;
} = {
  copyReports: { kind: 'unary', path: '/moldau.coordination.v1.Reports/CopyReports', request: ReportCopy, response: SendReportsResponse },
  readReports: { kind: 'unary', path: '/moldau.coordination.v1.Reports/ReadReports', request: DescribeReportsRequest, response: ReadReportsResponse },
};

export const SeriesService: {
  /** Returns the latest sample of the broker, or waits for one that is due soon. */
  readonly readSample: UnaryMethod<ReadSampleRequest, SeriesSample>;
  readonly listSteps: UnaryMethod<ListStepsRequest, ListStepsResponse>;
  readonly readSteps: UnaryMethod<ReadStepsRequest, ReadStepsResponse>;
} = {
  readSample: { kind: 'unary', path: '/moldau.coordination.v1.Series/ReadSample', request: ReadSampleRequest, response: SeriesSample },
  listSteps: { kind: 'unary', path: '/moldau.coordination.v1.Series/ListSteps', request: ListStepsRequest, response: ListStepsResponse },
  readSteps: { kind: 'unary', path: '/moldau.coordination.v1.Series/ReadSteps', request: ReadStepsRequest, response: ReadStepsResponse },
};

export const ShareCoordinationService: {
  /**
   * Sent by a new leader. Returns the state and rejects all writes of earlier leaders from then on. The state is created
   * if there is none.
   */
  readonly openShareState: UnaryMethod<OpenShareStateRequest, OpenShareStateResponse>;
  /**
   * Sent by any replica of the partition. Returns the replicated state as an opening would, but changes
   * nothing. Without a state, the start offset is -1.
   */
  readonly readShareState: UnaryMethod<OpenShareStateRequest, OpenShareStateResponse>;
  /** Answered when the changes are replicated. */
  readonly writeShareState: UnaryMethod<WriteShareStateRequest, WriteShareStateResponse>;
  /** Replaces or deletes the states of a group, whose leaders must then open them again. */
  readonly resetShareStates: UnaryMethod<ResetShareStatesRequest, ResetShareStatesResponse>;
  /** Returns the states that this broker coordinates. All brokers together have all states of a group. */
  readonly listShareStates: UnaryMethod<ListShareStatesRequest, ListShareStatesResponse>;
  /** Sent by a coordinator to the leader of the partition. Changes nothing. */
  readonly countShareRecords: UnaryMethod<CountShareRecordsRequest, QueueCounts>;
  /** Sent by the leader of a queue's partition to a leader of its dead-letter topic. Changes nothing. */
  readonly inspectLetters: UnaryMethod<InspectLettersRequest, InspectLettersResponse>;
  /** Sent by that leader to the coordinator of the group `moldau-resent-TOPIC`. Changes nothing. */
  readonly readSettledLetters: UnaryMethod<ReadSettledLettersRequest, ReadSettledLettersResponse>;
  /** Sent to the leader of the partitions when a queue is declared or deleted. Changes nothing. */
  readonly listQueueEnds: UnaryMethod<ListQueueEndsRequest, ListQueueEndsResponse>;
  /** Passes MirrorQueue on to the coordinator. The broker that calls has authorized the client. */
  readonly mirrorShareState: UnaryMethod<MirrorQueueRequest, MirrorQueueResponse>;
  /** Sent by the leader of a partition to the leader of partition 0, which keeps the `share.rate.limit` of the topic. */
  readonly takePermits: UnaryMethod<TakePermitsRequest, TakePermitsResponse>;
  /** Sent by the leader of partition 0 to the coordinator of that partition. */
  readonly storeRateWindow: UnaryMethod<StoreRateWindowRequest, StoreRateWindowResponse>;
} = {
  openShareState: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/OpenShareState', request: OpenShareStateRequest, response: OpenShareStateResponse },
  readShareState: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/ReadShareState', request: OpenShareStateRequest, response: OpenShareStateResponse },
  writeShareState: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/WriteShareState', request: WriteShareStateRequest, response: WriteShareStateResponse },
  resetShareStates: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/ResetShareStates', request: ResetShareStatesRequest, response: ResetShareStatesResponse },
  listShareStates: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/ListShareStates', request: ListShareStatesRequest, response: ListShareStatesResponse },
  countShareRecords: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/CountShareRecords', request: CountShareRecordsRequest, response: QueueCounts },
  inspectLetters: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/InspectLetters', request: InspectLettersRequest, response: InspectLettersResponse },
  readSettledLetters: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/ReadSettledLetters', request: ReadSettledLettersRequest, response: ReadSettledLettersResponse },
  listQueueEnds: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/ListQueueEnds', request: ListQueueEndsRequest, response: ListQueueEndsResponse },
  mirrorShareState: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/MirrorShareState', request: MirrorQueueRequest, response: MirrorQueueResponse },
  takePermits: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/TakePermits', request: TakePermitsRequest, response: TakePermitsResponse },
  storeRateWindow: { kind: 'unary', path: '/moldau.coordination.v1.ShareCoordination/StoreRateWindow', request: StoreRateWindowRequest, response: StoreRateWindowResponse },
};

export const TimelineService: {
  /** Answered by brokers and by the active controller. */
  readonly readEvents: UnaryMethod<ReadEventsRequest, ReadEventsResponse>;
  /** Answered by the active controller. */
  readonly writeEvents: UnaryMethod<WriteEventsRequest, WriteEventsResponse>;
  readonly listProblemStarts: UnaryMethod<ListProblemStartsRequest, ListProblemStartsResponse>;
  /** Answered by brokers and by all controllers. */
  readonly readFindings: UnaryMethod<ReadFindingsRequest, Findings>;
  /** Answered by brokers. */
  readonly findTransactions: UnaryMethod<FindTransactionsRequest, FindTransactionsResponse>;
} = {
  readEvents: { kind: 'unary', path: '/moldau.coordination.v1.Timeline/ReadEvents', request: ReadEventsRequest, response: ReadEventsResponse },
  writeEvents: { kind: 'unary', path: '/moldau.coordination.v1.Timeline/WriteEvents', request: WriteEventsRequest, response: WriteEventsResponse },
  listProblemStarts: { kind: 'unary', path: '/moldau.coordination.v1.Timeline/ListProblemStarts', request: ListProblemStartsRequest, response: ListProblemStartsResponse },
  readFindings: { kind: 'unary', path: '/moldau.coordination.v1.Timeline/ReadFindings', request: ReadFindingsRequest, response: Findings },
  findTransactions: { kind: 'unary', path: '/moldau.coordination.v1.Timeline/FindTransactions', request: FindTransactionsRequest, response: FindTransactionsResponse },
};
