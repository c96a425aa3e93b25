// Generated from proto/ by `npm run gen`. Not edited by hand.
import type { StreamMethod, UnaryMethod } from '@moldau/base';
import { type MessageCodec, messageCodec, readNested, writeNested } from '../codec.ts';
import { int64Read, int64Write } from '../int64.ts';
import { type EnumCodec, enumCodec } from '../enum-codec.ts';

const NO_BYTES = new Uint8Array(0);

export type StreamKind = 'unspecified' | 'live' | 'catch-up';
export const streamKindCodec: EnumCodec<StreamKind> = enumCodec([[0, 'unspecified'], [1, 'live'], [2, 'catch-up']]);

export interface PingMessage {
  /** The sender. */
  readonly brokerId: number;
  /** Makes the message larger than a packet, because some faults lose only large packets. */
  readonly padding: Uint8Array;
  /** In a response: no active controller has answered the sender for half of its lease. */
  readonly lacksController: boolean;
}
export const PingMessage: MessageCodec<PingMessage> = messageCodec<PingMessage>({
  empty: () => ({ brokerId: 0, padding: NO_BYTES, lacksController: false }),
  write(w, m) {
    if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
    if (m.padding.length > 0) w.uint32(18).bytes(m.padding);
    if (m.lacksController !== false) w.uint32(24).bool(m.lacksController);
  },
  read(r, end) {
    let brokerId: number = 0;
    let padding: Uint8Array = NO_BYTES;
    let lacksController: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          brokerId = r.int32();
          break;
        case 18:
          padding = r.ownBytes();
          break;
        case 24:
          lacksController = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { brokerId, padding, lacksController };
  },
});

/** All that a follower broker reports in one turn of its event loop. */
export interface FollowerMessage {
  /** In the first message of the stream only. */
  readonly hello: Hello | undefined;
  readonly subscribe: readonly Subscribe[];
  readonly unsubscribe: readonly Unsubscribe[];
  readonly progress: readonly Progress[];
}
export const FollowerMessage: MessageCodec<FollowerMessage> = messageCodec<FollowerMessage>({
  empty: () => ({ hello: undefined, subscribe: [], unsubscribe: [], progress: [] }),
  write(w, m) {
    if (m.hello !== undefined) writeNested(w, 10, Hello, m.hello);
    for (const item of m.subscribe) writeNested(w, 18, Subscribe, item);
    for (const item of m.unsubscribe) writeNested(w, 26, Unsubscribe, item);
    for (const item of m.progress) writeNested(w, 34, Progress, item);
  },
  read(r, end) {
    let hello: Hello | undefined = undefined;
    const subscribe: Subscribe[] = [];
    const unsubscribe: Unsubscribe[] = [];
    const progress: Progress[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          hello = readNested(r, Hello);
          break;
        case 18:
          subscribe.push(readNested(r, Subscribe));
          break;
        case 26:
          unsubscribe.push(readNested(r, Unsubscribe));
          break;
        case 34:
          progress.push(readNested(r, Progress));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { hello, subscribe, unsubscribe, progress };
  },
});

export interface Hello {
  readonly clusterId: string;
  readonly brokerId: number;
  /** Broker epoch from the registration. The leader compares it with the metadata for every change of an ISR. */
  readonly brokerEpoch: number;
  readonly kind: StreamKind;
  /**
   * The broker that the follower means. Another one closes the stream: an outdated DNS response has led the follower to
   * it.
   */
  readonly leaderId: number | undefined;
}
export const Hello: MessageCodec<Hello> = messageCodec<Hello>({
  empty: () => ({ clusterId: '', brokerId: 0, brokerEpoch: 0, kind: streamKindCodec.empty, leaderId: undefined }),
  write(w, m) {
    if (m.clusterId !== '') w.uint32(10).string(m.clusterId);
    if (m.brokerId !== 0) w.uint32(16).int32(m.brokerId);
    if (m.brokerEpoch !== 0) int64Write(w.uint32(24), m.brokerEpoch);
    if (m.kind !== streamKindCodec.empty) w.uint32(32).int32(streamKindCodec.number(m.kind));
    if (m.leaderId !== undefined) w.uint32(40).int32(m.leaderId);
  },
  read(r, end) {
    let clusterId: string = '';
    let brokerId: number = 0;
    let brokerEpoch: number = 0;
    let kind: StreamKind = streamKindCodec.empty;
    let leaderId: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          clusterId = r.string();
          break;
        case 16:
          brokerId = r.int32();
          break;
        case 24:
          brokerEpoch = int64Read(r);
          break;
        case 32:
          kind = streamKindCodec.name(r.int32());
          break;
        case 40:
          leaderId = r.int32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { clusterId, brokerId, brokerEpoch, kind, leaderId };
  },
});

/**
 * Starts replication of one partition, or restarts it after a divergence. The leader relies on the stated log end only
 * after comparing the logs.
 */
export interface Subscribe {
  /** Chosen by the follower. It counts up, and goes on at 1 after 2^32 - 1. */
  readonly subscription: number;
  readonly topicId: string;
  readonly partition: number;
  readonly replicaIncarnation: string;
  readonly leaderEpoch: number;
  readonly logStart: number;
  readonly logEnd: number;
  /** Leader epoch of the last record below log_end; -1 if the log is empty. */
  readonly lastEpoch: number;
  /** Bytes that the leader may push before the follower grants more. */
  readonly creditBytes: number;
  /**
   * The follower's log is damaged. It counts as empty, and the follower deletes it once the leader accepts the
   * subscription. The leader rejects as long as the replica could be elected according to the metadata: it would then
   * lead with an empty log.
   */
  readonly damaged: boolean;
  readonly lineage: FollowerLineage | undefined;
}
export const Subscribe: MessageCodec<Subscribe> = messageCodec<Subscribe>({
  empty: () => ({ subscription: 0, topicId: '', partition: 0, replicaIncarnation: '', leaderEpoch: 0, logStart: 0, logEnd: 0, lastEpoch: 0, creditBytes: 0, damaged: false, lineage: undefined }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.partition !== 0) w.uint32(24).int32(m.partition);
    if (m.replicaIncarnation !== '') w.uint32(34).string(m.replicaIncarnation);
    if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
    if (m.logStart !== 0) int64Write(w.uint32(48), m.logStart);
    if (m.logEnd !== 0) int64Write(w.uint32(56), m.logEnd);
    if (m.lastEpoch !== 0) w.uint32(64).int32(m.lastEpoch);
    if (m.creditBytes !== 0) w.uint32(72).uint32(m.creditBytes);
    if (m.damaged !== false) w.uint32(80).bool(m.damaged);
    if (m.lineage !== undefined) writeNested(w, 90, FollowerLineage, m.lineage);
  },
  read(r, end) {
    let subscription: number = 0;
    let topicId: string = '';
    let partition: number = 0;
    let replicaIncarnation: string = '';
    let leaderEpoch: number = 0;
    let logStart: number = 0;
    let logEnd: number = 0;
    let lastEpoch: number = 0;
    let creditBytes: number = 0;
    let damaged: boolean = false;
    let lineage: FollowerLineage | undefined = undefined;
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
        case 34:
          replicaIncarnation = r.string();
          break;
        case 40:
          leaderEpoch = r.int32();
          break;
        case 48:
          logStart = int64Read(r);
          break;
        case 56:
          logEnd = int64Read(r);
          break;
        case 64:
          lastEpoch = r.int32();
          break;
        case 72:
          creditBytes = r.uint32();
          break;
        case 80:
          damaged = r.bool();
          break;
        case 90:
          lineage = readNested(r, FollowerLineage);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, topicId, partition, replicaIncarnation, leaderEpoch, logStart, logEnd, lastEpoch, creditBytes, damaged, lineage };
  },
});

/** With this, the leader checks that compaction has removed nothing which the follower needs (docs/design/log.md#lineage). */
export interface FollowerLineage {
  /** The lowest clean offset of the leaders from which the log has copied; absent if it is empty. */
  readonly cleanOffset: number | undefined;
  readonly hasOpenTransaction: boolean;
  /** As in LeaderLineage. */
  readonly supersedingEnd: number;
  readonly supersedingEpoch: number;
  /** The subscription describes and fills a new copy, which has not replaced the replica's log yet. */
  readonly isNewCopy: boolean;
  /** An operator has asked for a new copy. */
  readonly wantsNewCopy: boolean;
}
export const FollowerLineage: MessageCodec<FollowerLineage> = messageCodec<FollowerLineage>({
  empty: () => ({ cleanOffset: undefined, hasOpenTransaction: false, supersedingEnd: 0, supersedingEpoch: 0, isNewCopy: false, wantsNewCopy: false }),
  write(w, m) {
    if (m.cleanOffset !== undefined) int64Write(w.uint32(8), m.cleanOffset);
    if (m.hasOpenTransaction !== false) w.uint32(16).bool(m.hasOpenTransaction);
    if (m.supersedingEnd !== 0) int64Write(w.uint32(24), m.supersedingEnd);
    if (m.supersedingEpoch !== 0) w.uint32(32).int32(m.supersedingEpoch);
    if (m.isNewCopy !== false) w.uint32(40).bool(m.isNewCopy);
    if (m.wantsNewCopy !== false) w.uint32(48).bool(m.wantsNewCopy);
  },
  read(r, end) {
    let cleanOffset: number | undefined = undefined;
    let hasOpenTransaction: boolean = false;
    let supersedingEnd: number = 0;
    let supersedingEpoch: number = 0;
    let isNewCopy: boolean = false;
    let wantsNewCopy: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          cleanOffset = int64Read(r);
          break;
        case 16:
          hasOpenTransaction = r.bool();
          break;
        case 24:
          supersedingEnd = int64Read(r);
          break;
        case 32:
          supersedingEpoch = r.int32();
          break;
        case 40:
          isNewCopy = r.bool();
          break;
        case 48:
          wantsNewCopy = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { cleanOffset, hasOpenTransaction, supersedingEnd, supersedingEpoch, isNewCopy, wantsNewCopy };
  },
});

export interface LeaderLineage {
  /** One above the highest offset at which a tombstone or transaction marker was dropped. */
  readonly purgeOffset: number;
  /** The log has no value that a tombstone below this offset deletes. */
  readonly cleanOffset: number;
  /** Values were removed in favour of records below this offset, the last of which has this leader epoch. */
  readonly supersedingEnd: number;
  readonly supersedingEpoch: number;
  /** One above the highest offset at which a tombstone or a finished job was dropped. 0 below level 19. */
  readonly lossOffset: number;
}
export const LeaderLineage: MessageCodec<LeaderLineage> = messageCodec<LeaderLineage>({
  empty: () => ({ purgeOffset: 0, cleanOffset: 0, supersedingEnd: 0, supersedingEpoch: 0, lossOffset: 0 }),
  write(w, m) {
    if (m.purgeOffset !== 0) int64Write(w.uint32(8), m.purgeOffset);
    if (m.cleanOffset !== 0) int64Write(w.uint32(16), m.cleanOffset);
    if (m.supersedingEnd !== 0) int64Write(w.uint32(24), m.supersedingEnd);
    if (m.supersedingEpoch !== 0) w.uint32(32).int32(m.supersedingEpoch);
    if (m.lossOffset !== 0) int64Write(w.uint32(40), m.lossOffset);
  },
  read(r, end) {
    let purgeOffset: number = 0;
    let cleanOffset: number = 0;
    let supersedingEnd: number = 0;
    let supersedingEpoch: number = 0;
    let lossOffset: number = 0;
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
          supersedingEnd = int64Read(r);
          break;
        case 32:
          supersedingEpoch = r.int32();
          break;
        case 40:
          lossOffset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { purgeOffset, cleanOffset, supersedingEnd, supersedingEpoch, lossOffset };
  },
});

export interface Unsubscribe {
  readonly subscription: number;
}
export const Unsubscribe: MessageCodec<Unsubscribe> = messageCodec<Unsubscribe>({
  empty: () => ({ subscription: 0 }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
  },
  read(r, end) {
    let subscription: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription };
  },
});

export interface Progress {
  readonly subscription: number;
  readonly leaderEpoch: number;
  /** Flushed end of the log in a `flushed` topic, log end in a `replicated` one. */
  readonly countedEnd: number;
  /** Bytes that the follower has processed since the last report, granted to the leader again. */
  readonly creditBytes: number;
  /**
   * Flushed start of the follower's log: records below it are deleted there permanently. It can be higher than the
   * leader's start, and the leader may redirect consumers to this follower (KIP-392).
   */
  readonly logStart: number;
  /** The last `round` that the follower has got in this subscription. */
  readonly round: number;
}
export const Progress: MessageCodec<Progress> = messageCodec<Progress>({
  empty: () => ({ subscription: 0, leaderEpoch: 0, countedEnd: 0, creditBytes: 0, logStart: 0, round: 0 }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
    if (m.countedEnd !== 0) int64Write(w.uint32(24), m.countedEnd);
    if (m.creditBytes !== 0) w.uint32(32).uint32(m.creditBytes);
    if (m.logStart !== 0) int64Write(w.uint32(40), m.logStart);
    if (m.round !== 0) int64Write(w.uint32(48), m.round);
  },
  read(r, end) {
    let subscription: number = 0;
    let leaderEpoch: number = 0;
    let countedEnd: number = 0;
    let creditBytes: number = 0;
    let logStart: number = 0;
    let round: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          leaderEpoch = r.int32();
          break;
        case 24:
          countedEnd = int64Read(r);
          break;
        case 32:
          creditBytes = r.uint32();
          break;
        case 40:
          logStart = int64Read(r);
          break;
        case 48:
          round = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, leaderEpoch, countedEnd, creditBytes, logStart, round };
  },
});

/** All that the leader sends in one turn of its event loop. */
export interface LeaderMessage {
  readonly accepted: readonly Accepted[];
  readonly diverging: readonly Diverging[];
  readonly startAt: readonly StartAt[];
  readonly rejected: readonly Rejected[];
  readonly push: readonly Push[];
}
export const LeaderMessage: MessageCodec<LeaderMessage> = messageCodec<LeaderMessage>({
  empty: () => ({ accepted: [], diverging: [], startAt: [], rejected: [], push: [] }),
  write(w, m) {
    for (const item of m.accepted) writeNested(w, 10, Accepted, item);
    for (const item of m.diverging) writeNested(w, 18, Diverging, item);
    for (const item of m.startAt) writeNested(w, 26, StartAt, item);
    for (const item of m.rejected) writeNested(w, 34, Rejected, item);
    for (const item of m.push) writeNested(w, 42, Push, item);
  },
  read(r, end) {
    const accepted: Accepted[] = [];
    const diverging: Diverging[] = [];
    const startAt: StartAt[] = [];
    const rejected: Rejected[] = [];
    const push: Push[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          accepted.push(readNested(r, Accepted));
          break;
        case 18:
          diverging.push(readNested(r, Diverging));
          break;
        case 26:
          startAt.push(readNested(r, StartAt));
          break;
        case 34:
          rejected.push(readNested(r, Rejected));
          break;
        case 42:
          push.push(readNested(r, Push));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { accepted, diverging, startAt, rejected, push };
  },
});

/** The follower's log is a prefix of the leader's log. Pushes continue at its end. */
export interface Accepted {
  readonly subscription: number;
  readonly highWatermark: number;
  readonly logStart: number;
  /**
   * On the live stream, possibly long after the subscription: the records that the follower needs are no longer in
   * memory. The subscription has ended, and the follower subscribes on the catch-up stream instead.
   */
  readonly catchUp: boolean;
  /** As in Push. */
  readonly cleanableEnd: number | undefined;
  readonly keepFrom: number | undefined;
  /** A new copy is whole at this offset. */
  readonly logEnd: number | undefined;
}
export const Accepted: MessageCodec<Accepted> = messageCodec<Accepted>({
  empty: () => ({ subscription: 0, highWatermark: 0, logStart: 0, catchUp: false, cleanableEnd: undefined, keepFrom: undefined, logEnd: undefined }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.highWatermark !== 0) int64Write(w.uint32(16), m.highWatermark);
    if (m.logStart !== 0) int64Write(w.uint32(24), m.logStart);
    if (m.catchUp !== false) w.uint32(32).bool(m.catchUp);
    if (m.cleanableEnd !== undefined) int64Write(w.uint32(40), m.cleanableEnd);
    if (m.keepFrom !== undefined) int64Write(w.uint32(48), m.keepFrom);
    if (m.logEnd !== undefined) int64Write(w.uint32(56), m.logEnd);
  },
  read(r, end) {
    let subscription: number = 0;
    let highWatermark: number = 0;
    let logStart: number = 0;
    let catchUp: boolean = false;
    let cleanableEnd: number | undefined = undefined;
    let keepFrom: number | undefined = undefined;
    let logEnd: number | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          highWatermark = int64Read(r);
          break;
        case 24:
          logStart = int64Read(r);
          break;
        case 32:
          catchUp = r.bool();
          break;
        case 40:
          cleanableEnd = int64Read(r);
          break;
        case 48:
          keepFrom = int64Read(r);
          break;
        case 56:
          logEnd = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, highWatermark, logStart, catchUp, cleanableEnd, keepFrom, logEnd };
  },
});

/**
 * The logs diverge. The follower truncates its log to `end_offset` or to its own end of that epoch, whichever is lower,
 * and subscribes again with a new number.
 */
export interface Diverging {
  readonly subscription: number;
  readonly epoch: number;
  readonly endOffset: number;
  /** No truncation helps, and the two fields above mean nothing. Only for a follower that has sent its lineage. */
  readonly copyAnew: CopyAnew | undefined;
}
export const Diverging: MessageCodec<Diverging> = messageCodec<Diverging>({
  empty: () => ({ subscription: 0, epoch: 0, endOffset: 0, copyAnew: undefined }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.epoch !== 0) w.uint32(16).int32(m.epoch);
    if (m.endOffset !== 0) int64Write(w.uint32(24), m.endOffset);
    if (m.copyAnew !== undefined) writeNested(w, 34, CopyAnew, m.copyAnew);
  },
  read(r, end) {
    let subscription: number = 0;
    let epoch: number = 0;
    let endOffset: number = 0;
    let copyAnew: CopyAnew | undefined = undefined;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          epoch = r.int32();
          break;
        case 24:
          endOffset = int64Read(r);
          break;
        case 34:
          copyAnew = readNested(r, CopyAnew);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, epoch, endOffset, copyAnew };
  },
});

/** The follower copies the whole log into a new one, and keeps its old log until then. */
export interface CopyAnew {
  readonly reason: string;
  /** The size of the leader's log. */
  readonly sizeBytes: number;
}
export const CopyAnew: MessageCodec<CopyAnew> = messageCodec<CopyAnew>({
  empty: () => ({ reason: '', sizeBytes: 0 }),
  write(w, m) {
    if (m.reason !== '') w.uint32(10).string(m.reason);
    if (m.sizeBytes !== 0) int64Write(w.uint32(16), m.sizeBytes);
  },
  read(r, end) {
    let reason: string = '';
    let sizeBytes: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          reason = r.string();
          break;
        case 16:
          sizeBytes = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { reason, sizeBytes };
  },
});

/**
 * The follower's log has nothing that the leader's log continues. The follower deletes its log and starts at this
 * offset, with this epoch history.
 */
export interface StartAt {
  readonly subscription: number;
  readonly offset: number;
  readonly epochs: readonly EpochStart[];
  /** Producer state at the offset, in the format of the log's snapshots. */
  readonly producerState: Uint8Array;
  readonly highWatermark: number;
}
export const StartAt: MessageCodec<StartAt> = messageCodec<StartAt>({
  empty: () => ({ subscription: 0, offset: 0, epochs: [], producerState: NO_BYTES, highWatermark: 0 }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.offset !== 0) int64Write(w.uint32(16), m.offset);
    for (const item of m.epochs) writeNested(w, 26, EpochStart, item);
    if (m.producerState.length > 0) w.uint32(34).bytes(m.producerState);
    if (m.highWatermark !== 0) int64Write(w.uint32(40), m.highWatermark);
  },
  read(r, end) {
    let subscription: number = 0;
    let offset: number = 0;
    const epochs: EpochStart[] = [];
    let producerState: Uint8Array = NO_BYTES;
    let highWatermark: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          offset = int64Read(r);
          break;
        case 26:
          epochs.push(readNested(r, EpochStart));
          break;
        case 34:
          producerState = r.ownBytes();
          break;
        case 40:
          highWatermark = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, offset, epochs, producerState, highWatermark };
  },
});

export interface EpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}
export const EpochStart: MessageCodec<EpochStart> = messageCodec<EpochStart>({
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

/**
 * Rejects a subscription or ends it. Kafka's error code gives the reason: this broker is not the leader or leads in
 * another epoch, the follower has no such replica, its broker epoch is stale, or the log cannot be read.
 */
export interface Rejected {
  readonly subscription: number;
  readonly errorCode: number;
  /** Leader epoch that the leader knows. The follower can wait until its own metadata has reached it. */
  readonly leaderEpoch: number;
  readonly message: string;
}
export const Rejected: MessageCodec<Rejected> = messageCodec<Rejected>({
  empty: () => ({ subscription: 0, errorCode: 0, leaderEpoch: 0, message: '' }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.errorCode !== 0) w.uint32(16).int32(m.errorCode);
    if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
    if (m.message !== '') w.uint32(34).string(m.message);
  },
  read(r, end) {
    let subscription: number = 0;
    let errorCode: number = 0;
    let leaderEpoch: number = 0;
    let message: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          errorCode = r.int32();
          break;
        case 24:
          leaderEpoch = r.int32();
          break;
        case 34:
          message = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, errorCode, leaderEpoch, message };
  },
});

export interface Push {
  readonly subscription: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  /**
   * The follower gives up the records below it. A tiered leader that lacks records which the disks should keep names a
   * lower offset than its own start.
   */
  readonly logStart: number;
  /** Whole record batches (v2); empty if only the high watermark or the log start has changed. */
  readonly records: Uint8Array;
  /** On the catch-up stream: the follower is near the end of the log and continues on the live stream. */
  readonly handOver: boolean;
  /**
   * Only in a tiered partition: compaction leaves tombstones and markers untouched from this offset on. With it the
   * follower acts as tiered, even if its metadata is behind.
   */
  readonly cleanableEnd: number | undefined;
  /** Only in a tiered partition, once the leader knows it: a follower that starts above this offset refills its log. */
  readonly keepFrom: number | undefined;
  /** Only with records from a part of the log that compaction has changed. */
  readonly lineage: LeaderLineage | undefined;
  /** Bounds of the time since the records were first appended, from which retention counts. Leaders of 0.3.0 leave them out. */
  readonly ageMsMin: number;
  readonly ageMsMax: number;
  /** Rises when reads wait to learn that this broker still leads. The follower reports it at once. 0 below level 19. */
  readonly round: number;
}
export const Push: MessageCodec<Push> = messageCodec<Push>({
  empty: () => ({ subscription: 0, leaderEpoch: 0, highWatermark: 0, logStart: 0, records: NO_BYTES, handOver: false, cleanableEnd: undefined, keepFrom: undefined, lineage: undefined, ageMsMin: 0, ageMsMax: 0, round: 0 }),
  write(w, m) {
    if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
    if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
    if (m.highWatermark !== 0) int64Write(w.uint32(24), m.highWatermark);
    if (m.logStart !== 0) int64Write(w.uint32(32), m.logStart);
    if (m.records.length > 0) w.uint32(42).bytes(m.records);
    if (m.handOver !== false) w.uint32(48).bool(m.handOver);
    if (m.cleanableEnd !== undefined) int64Write(w.uint32(56), m.cleanableEnd);
    if (m.keepFrom !== undefined) int64Write(w.uint32(64), m.keepFrom);
    if (m.lineage !== undefined) writeNested(w, 74, LeaderLineage, m.lineage);
    if (m.ageMsMin !== 0) int64Write(w.uint32(80), m.ageMsMin);
    if (m.ageMsMax !== 0) int64Write(w.uint32(88), m.ageMsMax);
    if (m.round !== 0) int64Write(w.uint32(96), m.round);
  },
  read(r, end) {
    let subscription: number = 0;
    let leaderEpoch: number = 0;
    let highWatermark: number = 0;
    let logStart: number = 0;
    let records: Uint8Array = NO_BYTES;
    let handOver: boolean = false;
    let cleanableEnd: number | undefined = undefined;
    let keepFrom: number | undefined = undefined;
    let lineage: LeaderLineage | undefined = undefined;
    let ageMsMin: number = 0;
    let ageMsMax: number = 0;
    let round: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          subscription = r.uint32();
          break;
        case 16:
          leaderEpoch = r.int32();
          break;
        case 24:
          highWatermark = int64Read(r);
          break;
        case 32:
          logStart = int64Read(r);
          break;
        case 42:
          records = r.bytes();
          break;
        case 48:
          handOver = r.bool();
          break;
        case 56:
          cleanableEnd = int64Read(r);
          break;
        case 64:
          keepFrom = int64Read(r);
          break;
        case 74:
          lineage = readNested(r, LeaderLineage);
          break;
        case 80:
          ageMsMin = int64Read(r);
          break;
        case 88:
          ageMsMax = int64Read(r);
          break;
        case 96:
          round = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { subscription, leaderEpoch, highWatermark, logStart, records, handOver, cleanableEnd, keepFrom, lineage, ageMsMin, ageMsMax, round };
  },
});

export const ReplicationService: {
  readonly replicate: StreamMethod<FollowerMessage, LeaderMessage>;
  /** Tests the way to a broker that the controller suspects, and back. */
  readonly ping: UnaryMethod<PingMessage, PingMessage>;
} = {
  replicate: { kind: 'stream', path: '/moldau.replication.v1.Replication/Replicate', request: FollowerMessage, response: LeaderMessage },
  ping: { kind: 'unary', path: '/moldau.replication.v1.Replication/Ping', request: PingMessage, response: PingMessage },
};
