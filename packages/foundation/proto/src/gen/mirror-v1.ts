// Generated from proto/ by `npm run gen`. Not edited by hand.
import { lengthDelimitedEnd, type MessageCodec, messageCodec, readNested, writeNested } from '../codec.ts';
import { int64Read, int64Write } from '../int64.ts';
import { type EnumCodec, enumCodec } from '../enum-codec.ts';
import { Acl, Membership, PointPosition, QuotaEntityPart } from './metadata-v1.ts';

export type MirrorLinkState = 'unspecified' | 'active' | 'paused' | 'failing-over' | 'failed-over';
export const mirrorLinkStateCodec: EnumCodec<MirrorLinkState> = enumCodec([[0, 'unspecified'], [1, 'active'], [2, 'paused'], [3, 'failing-over'], [4, 'failed-over']]);

/** Key link/NAME. Only the commands of operators write it. */
export interface MirrorLink {
  readonly name: string;
  readonly state: MirrorLinkState;
  /** kafka://HOST:PORT */
  readonly sourceAddresses: readonly string[];
  /** Name of the profile that has the login at the source; empty for none. */
  readonly sourceProfile: string;
  readonly sourceClusterId: string;
  /** Names, or prefixes that end with "*". */
  readonly topics: readonly string[];
  readonly groups: readonly string[];
  readonly copiesAcls: boolean;
  /** 0 for no limit. */
  readonly bytesPerSecondMax: number;
  /** Set by a failover. */
  readonly failoverPoints: readonly FailoverPoint[];
  /**
   * The fields from here on are set from level 17 of metadata.version.
   * Names, or prefixes that end with "*".
   */
  readonly excludedTopics: readonly string[];
  readonly excludedGroups: readonly string[];
  /** Orders the takeovers between two clusters. Each whole failover raises it, and a failback keeps it. */
  readonly generation: number;
  /** Topics whose own failover has begun and not ended. After it they have a failover point. */
  readonly movingTopics: readonly string[];
  /** Groups that have been failed over on their own: names, or prefixes that end with "*". */
  readonly movedGroups: readonly string[];
  /** Topics for which a failover has created an ACL in the source that denies Write to all. It is not copied. */
  readonly fencedTopics: readonly string[];
  readonly copiesQuotas: boolean;
  /** The states of queues, and the configs of groups. */
  readonly copiesQueues: boolean;
  /** The link began at level 17, so all offsets that it has committed have the mark of a mirror. */
  readonly marksOffsets: boolean;
  readonly copiesUsers: boolean;
  /** URLs of the schema registries, without logins. Both are empty unless the link imports schemas. */
  readonly sourceRegistry: string;
  readonly targetRegistry: string;
  /** From level 18. Set by a forced failover. */
  readonly divergences: readonly MirrorDivergence[];
  /** From level 18. The moved topics of which their failover has found nothing missing; "*" for the whole source. */
  readonly wholeTopics: readonly string[];
}
export const MirrorLink: MessageCodec<MirrorLink> = messageCodec<MirrorLink>({
  empty: () => ({ name: '', state: mirrorLinkStateCodec.empty, sourceAddresses: [], sourceProfile: '', sourceClusterId: '', topics: [], groups: [], copiesAcls: false, bytesPerSecondMax: 0, failoverPoints: [], excludedTopics: [], excludedGroups: [], generation: 0, movingTopics: [], movedGroups: [], fencedTopics: [], copiesQuotas: false, copiesQueues: false, marksOffsets: false, copiesUsers: false, sourceRegistry: '', targetRegistry: '', divergences: [], wholeTopics: [] }),
  write(w, m) {
    if (m.name !== '') w.uint32(10).string(m.name);
    if (m.state !== mirrorLinkStateCodec.empty) w.uint32(16).int32(mirrorLinkStateCodec.number(m.state));
    for (const item of m.sourceAddresses) w.uint32(26).string(item);
    if (m.sourceProfile !== '') w.uint32(34).string(m.sourceProfile);
    if (m.sourceClusterId !== '') w.uint32(42).string(m.sourceClusterId);
    for (const item of m.topics) w.uint32(50).string(item);
    for (const item of m.groups) w.uint32(58).string(item);
    if (m.copiesAcls !== false) w.uint32(64).bool(m.copiesAcls);
    if (m.bytesPerSecondMax !== 0) int64Write(w.uint32(72), m.bytesPerSecondMax);
    for (const item of m.failoverPoints) writeNested(w, 82, FailoverPoint, item);
    for (const item of m.excludedTopics) w.uint32(90).string(item);
    for (const item of m.excludedGroups) w.uint32(98).string(item);
    if (m.generation !== 0) int64Write(w.uint32(280), m.generation);
    for (const item of m.movingTopics) w.uint32(106).string(item);
    for (const item of m.movedGroups) w.uint32(114).string(item);
    for (const item of m.fencedTopics) w.uint32(122).string(item);
    if (m.copiesQuotas !== false) w.uint32(128).bool(m.copiesQuotas);
    if (m.copiesQueues !== false) w.uint32(160).bool(m.copiesQueues);
    if (m.marksOffsets !== false) w.uint32(168).bool(m.marksOffsets);
    if (m.copiesUsers !== false) w.uint32(200).bool(m.copiesUsers);
    if (m.sourceRegistry !== '') w.uint32(210).string(m.sourceRegistry);
    if (m.targetRegistry !== '') w.uint32(218).string(m.targetRegistry);
    for (const item of m.divergences) writeNested(w, 290, MirrorDivergence, item);
    for (const item of m.wholeTopics) w.uint32(362).string(item);
  },
  read(r, end) {
    let name: string = '';
    let state: MirrorLinkState = mirrorLinkStateCodec.empty;
    const sourceAddresses: string[] = [];
    let sourceProfile: string = '';
    let sourceClusterId: string = '';
    const topics: string[] = [];
    const groups: string[] = [];
    let copiesAcls: boolean = false;
    let bytesPerSecondMax: number = 0;
    const failoverPoints: FailoverPoint[] = [];
    const excludedTopics: string[] = [];
    const excludedGroups: string[] = [];
    let generation: number = 0;
    const movingTopics: string[] = [];
    const movedGroups: string[] = [];
    const fencedTopics: string[] = [];
    let copiesQuotas: boolean = false;
    let copiesQueues: boolean = false;
    let marksOffsets: boolean = false;
    let copiesUsers: boolean = false;
    let sourceRegistry: string = '';
    let targetRegistry: string = '';
    const divergences: MirrorDivergence[] = [];
    const wholeTopics: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          name = r.string();
          break;
        case 16:
          state = mirrorLinkStateCodec.name(r.int32());
          break;
        case 26:
          sourceAddresses.push(r.string());
          break;
        case 34:
          sourceProfile = r.string();
          break;
        case 42:
          sourceClusterId = r.string();
          break;
        case 50:
          topics.push(r.string());
          break;
        case 58:
          groups.push(r.string());
          break;
        case 64:
          copiesAcls = r.bool();
          break;
        case 72:
          bytesPerSecondMax = int64Read(r);
          break;
        case 82:
          failoverPoints.push(readNested(r, FailoverPoint));
          break;
        case 90:
          excludedTopics.push(r.string());
          break;
        case 98:
          excludedGroups.push(r.string());
          break;
        case 280:
          generation = int64Read(r);
          break;
        case 106:
          movingTopics.push(r.string());
          break;
        case 114:
          movedGroups.push(r.string());
          break;
        case 122:
          fencedTopics.push(r.string());
          break;
        case 128:
          copiesQuotas = r.bool();
          break;
        case 160:
          copiesQueues = r.bool();
          break;
        case 168:
          marksOffsets = r.bool();
          break;
        case 200:
          copiesUsers = r.bool();
          break;
        case 210:
          sourceRegistry = r.string();
          break;
        case 218:
          targetRegistry = r.string();
          break;
        case 290:
          divergences.push(readNested(r, MirrorDivergence));
          break;
        case 362:
          wholeTopics.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { name, state, sourceAddresses, sourceProfile, sourceClusterId, topics, groups, copiesAcls, bytesPerSecondMax, failoverPoints, excludedTopics, excludedGroups, generation, movingTopics, movedGroups, fencedTopics, copiesQuotas, copiesQueues, marksOffsets, copiesUsers, sourceRegistry, targetRegistry, divergences, wholeTopics };
  },
});

/** The source has lost records below the failover point, so both clusters have the same ones only below this offset. */
export interface MirrorDivergence {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}
export const MirrorDivergence: MessageCodec<MirrorDivergence> = messageCodec<MirrorDivergence>({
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

/** Where the copy of a topic ended. Below these offsets both clusters have the same records. */
export interface FailoverPoint {
  readonly topic: string;
  readonly topicId: string;
  readonly sourceTopicId: string;
  /** By partition. */
  readonly endOffsets: readonly number[];
  /** From level 19. Unix ms of the consistent point at which a forced failover has cut the topic; 0 if it has not. */
  readonly cutMs: number;
  /** From level 19. Has the records that were copied beyond that point; empty if there were none. */
  readonly savedTopic: string;
  /** From level 19. Why the topic, or an offset in it, is not as that point has it; empty if all is. */
  readonly offPoint: string;
  /** From level 19. Unix ms of a planned failover, or else `cut_ms`, if the topic had marks. A failback marks `end_offsets`. */
  readonly markedMs: number;
}
export const FailoverPoint: MessageCodec<FailoverPoint> = messageCodec<FailoverPoint>({
  empty: () => ({ topic: '', topicId: '', sourceTopicId: '', endOffsets: [], cutMs: 0, savedTopic: '', offPoint: '', markedMs: 0 }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    if (m.sourceTopicId !== '') w.uint32(26).string(m.sourceTopicId);
    if (m.endOffsets.length > 0) {
      w.uint32(34).fork();
      for (const item of m.endOffsets) int64Write(w, item);
      w.ldelim();
    }
    if (m.cutMs !== 0) int64Write(w.uint32(40), m.cutMs);
    if (m.savedTopic !== '') w.uint32(50).string(m.savedTopic);
    if (m.offPoint !== '') w.uint32(58).string(m.offPoint);
    if (m.markedMs !== 0) int64Write(w.uint32(64), m.markedMs);
  },
  read(r, end) {
    let topic: string = '';
    let topicId: string = '';
    let sourceTopicId: string = '';
    const endOffsets: number[] = [];
    let cutMs: number = 0;
    let savedTopic: string = '';
    let offPoint: string = '';
    let markedMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 26:
          sourceTopicId = r.string();
          break;
        case 32:
          endOffsets.push(int64Read(r));
          break;
        case 34:
          for (const until = lengthDelimitedEnd(r); r.pos < until; ) endOffsets.push(int64Read(r));
          break;
        case 40:
          cutMs = int64Read(r);
          break;
        case 50:
          savedTopic = r.string();
          break;
        case 58:
          offPoint = r.string();
          break;
        case 64:
          markedMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, topicId, sourceTopicId, endOffsets, cutMs, savedTopic, offPoint, markedMs };
  },
});

/**
 * Key positions/TOPIC-ID/PART/NAME, from level 19: offsets with which groups went on after a forced failover to a point.
 * Key queue-starts/TOPIC-ID/PART/NAME has the start offsets of the queues.
 */
export interface FailoverPositions {
  readonly part: number;
  readonly positions: readonly PointPosition[];
}
export const FailoverPositions: MessageCodec<FailoverPositions> = messageCodec<FailoverPositions>({
  empty: () => ({ part: 0, positions: [] }),
  write(w, m) {
    if (m.part !== 0) w.uint32(8).int32(m.part);
    for (const item of m.positions) writeNested(w, 18, PointPosition, item);
  },
  read(r, end) {
    let part: number = 0;
    const positions: PointPosition[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          part = r.int32();
          break;
        case 18:
          positions.push(readNested(r, PointPosition));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { part, positions };
  },
});

/** Key progress/NAME. Copiers write it every second. */
export interface MirrorProgress {
  readonly reportedMs: number;
  readonly topics: readonly TopicProgress[];
  readonly problems: readonly MirrorProblem[];
  /** From level 17 of metadata.version. A forced failover shows them when the source is gone. */
  readonly differences: readonly MirrorDifference[];
  /** From level 17. The source has records beyond the failover points. Copiers update this after a failover too. */
  readonly lateWrites: readonly MirrorProblem[];
  /** From level 18. The partitions of the source that had no copy at the last comparison. */
  readonly uncopied: readonly UncopiedPartition[];
  /** From level 18. Names and patterns under which the source may have further topics. */
  readonly unlistedTopics: readonly string[];
  /** From level 19. Unix ms at which the source was at the consistent point; 0 without one. */
  readonly pointMs: number;
}
export const MirrorProgress: MessageCodec<MirrorProgress> = messageCodec<MirrorProgress>({
  empty: () => ({ reportedMs: 0, topics: [], problems: [], differences: [], lateWrites: [], uncopied: [], unlistedTopics: [], pointMs: 0 }),
  write(w, m) {
    if (m.reportedMs !== 0) int64Write(w.uint32(8), m.reportedMs);
    for (const item of m.topics) writeNested(w, 18, TopicProgress, item);
    for (const item of m.problems) writeNested(w, 26, MirrorProblem, item);
    for (const item of m.differences) writeNested(w, 34, MirrorDifference, item);
    for (const item of m.lateWrites) writeNested(w, 42, MirrorProblem, item);
    for (const item of m.uncopied) writeNested(w, 162, UncopiedPartition, item);
    for (const item of m.unlistedTopics) w.uint32(170).string(item);
    if (m.pointMs !== 0) int64Write(w.uint32(176), m.pointMs);
  },
  read(r, end) {
    let reportedMs: number = 0;
    const topics: TopicProgress[] = [];
    const problems: MirrorProblem[] = [];
    const differences: MirrorDifference[] = [];
    const lateWrites: MirrorProblem[] = [];
    const uncopied: UncopiedPartition[] = [];
    const unlistedTopics: string[] = [];
    let pointMs: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          reportedMs = int64Read(r);
          break;
        case 18:
          topics.push(readNested(r, TopicProgress));
          break;
        case 26:
          problems.push(readNested(r, MirrorProblem));
          break;
        case 34:
          differences.push(readNested(r, MirrorDifference));
          break;
        case 42:
          lateWrites.push(readNested(r, MirrorProblem));
          break;
        case 162:
          uncopied.push(readNested(r, UncopiedPartition));
          break;
        case 170:
          unlistedTopics.push(r.string());
          break;
        case 176:
          pointMs = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { reportedMs, topics, problems, differences, lateWrites, uncopied, unlistedTopics, pointMs };
  },
});

export interface UncopiedPartition {
  readonly topic: string;
  readonly partition: number;
  /** Both are -1 if they are unknown. */
  readonly sourceStart: number;
  readonly sourceEnd: number;
  /** When a copier first saw it. */
  readonly sinceMs: number;
  /** The id of the topic that has its name here, and is no copy of it; empty if there is none. */
  readonly otherTopicId: string;
}
export const UncopiedPartition: MessageCodec<UncopiedPartition> = messageCodec<UncopiedPartition>({
  empty: () => ({ topic: '', partition: 0, sourceStart: 0, sourceEnd: 0, sinceMs: 0, otherTopicId: '' }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.partition !== 0) w.uint32(16).int32(m.partition);
    if (m.sourceStart !== 0) int64Write(w.uint32(24), m.sourceStart);
    if (m.sourceEnd !== 0) int64Write(w.uint32(32), m.sourceEnd);
    if (m.sinceMs !== 0) int64Write(w.uint32(40), m.sinceMs);
    if (m.otherTopicId !== '') w.uint32(50).string(m.otherTopicId);
  },
  read(r, end) {
    let topic: string = '';
    let partition: number = 0;
    let sourceStart: number = 0;
    let sourceEnd: number = 0;
    let sinceMs: number = 0;
    let otherTopicId: string = '';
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
          sourceStart = int64Read(r);
          break;
        case 32:
          sourceEnd = int64Read(r);
          break;
        case 40:
          sinceMs = int64Read(r);
          break;
        case 50:
          otherTopicId = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, partition, sourceStart, sourceEnd, sinceMs, otherTopicId };
  },
});

/** Something that programs will find different in the target after a failover. */
export interface MirrorDifference {
  /** What differs, such as "quotas". */
  readonly kind: string;
  readonly message: string;
  readonly remedy: string;
}
export const MirrorDifference: MessageCodec<MirrorDifference> = messageCodec<MirrorDifference>({
  empty: () => ({ kind: '', message: '', remedy: '' }),
  write(w, m) {
    if (m.kind !== '') w.uint32(10).string(m.kind);
    if (m.message !== '') w.uint32(18).string(m.message);
    if (m.remedy !== '') w.uint32(26).string(m.remedy);
  },
  read(r, end) {
    let kind: string = '';
    let message: string = '';
    let remedy: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          kind = r.string();
          break;
        case 18:
          message = r.string();
          break;
        case 26:
          remedy = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { kind, message, remedy };
  },
});

export interface TopicProgress {
  readonly topic: string;
  readonly topicId: string;
  /** By partition. */
  readonly partitions: readonly PartitionProgress[];
}
export const TopicProgress: MessageCodec<TopicProgress> = messageCodec<TopicProgress>({
  empty: () => ({ topic: '', topicId: '', partitions: [] }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.topicId !== '') w.uint32(18).string(m.topicId);
    for (const item of m.partitions) writeNested(w, 26, PartitionProgress, item);
  },
  read(r, end) {
    let topic: string = '';
    let topicId: string = '';
    const partitions: PartitionProgress[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 18:
          topicId = r.string();
          break;
        case 26:
          partitions.push(readNested(r, PartitionProgress));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, topicId, partitions };
  },
});

export interface PartitionProgress {
  /** The last known ends; -1 if none is known. */
  readonly sourceEnd: number;
  readonly copyEnd: number;
  /** The copy has all records that the source had at this time. Before it has caught up once: when it was first seen. */
  readonly completeMs: number;
  /** Offsets that the source deleted before they were copied. */
  readonly skippedOffsets: number;
  /** From level 18. The source has not named its end for this report. */
  readonly isSourceUnknown: boolean;
}
export const PartitionProgress: MessageCodec<PartitionProgress> = messageCodec<PartitionProgress>({
  empty: () => ({ sourceEnd: 0, copyEnd: 0, completeMs: 0, skippedOffsets: 0, isSourceUnknown: false }),
  write(w, m) {
    if (m.sourceEnd !== 0) int64Write(w.uint32(8), m.sourceEnd);
    if (m.copyEnd !== 0) int64Write(w.uint32(16), m.copyEnd);
    if (m.completeMs !== 0) int64Write(w.uint32(24), m.completeMs);
    if (m.skippedOffsets !== 0) int64Write(w.uint32(32), m.skippedOffsets);
    if (m.isSourceUnknown !== false) w.uint32(40).bool(m.isSourceUnknown);
  },
  read(r, end) {
    let sourceEnd: number = 0;
    let copyEnd: number = 0;
    let completeMs: number = 0;
    let skippedOffsets: number = 0;
    let isSourceUnknown: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          sourceEnd = int64Read(r);
          break;
        case 16:
          copyEnd = int64Read(r);
          break;
        case 24:
          completeMs = int64Read(r);
          break;
        case 32:
          skippedOffsets = int64Read(r);
          break;
        case 40:
          isSourceUnknown = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { sourceEnd, copyEnd, completeMs, skippedOffsets, isSourceUnknown };
  },
});

export interface MirrorProblem {
  /** Empty if the problem is not one of a topic. */
  readonly topic: string;
  readonly message: string;
}
export const MirrorProblem: MessageCodec<MirrorProblem> = messageCodec<MirrorProblem>({
  empty: () => ({ topic: '', message: '' }),
  write(w, m) {
    if (m.topic !== '') w.uint32(10).string(m.topic);
    if (m.message !== '') w.uint32(18).string(m.message);
  },
  read(r, end) {
    let topic: string = '';
    let message: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          topic = r.string();
          break;
        case 18:
          message = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { topic, message };
  },
});

/** Key offsets/NAME, from level 17: a link from before has marked the offsets that it had committed. */
export interface MarkedOffsets {
  readonly isDone: boolean;
}
export const MarkedOffsets: MessageCodec<MarkedOffsets> = messageCodec<MarkedOffsets>({
  empty: () => ({ isDone: false }),
  write(w, m) {
    if (m.isDone !== false) w.uint32(8).bool(m.isDone);
  },
  read(r, end) {
    let isDone: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          isDone = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { isDone };
  },
});

/** Key groups/NAME, from level 18: the groups that have had offsets in the source. The link deletes only their offsets. */
export interface MirroredGroups {
  readonly groupIds: readonly string[];
}
export const MirroredGroups: MessageCodec<MirroredGroups> = messageCodec<MirroredGroups>({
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

/** Key group-configs/NAME, from level 17: the values that the link has set or is about to set. */
export interface MirroredGroupConfigs {
  readonly configs: readonly MirroredGroupConfig[];
}
export const MirroredGroupConfigs: MessageCodec<MirroredGroupConfigs> = messageCodec<MirroredGroupConfigs>({
  empty: () => ({ configs: [] }),
  write(w, m) {
    for (const item of m.configs) writeNested(w, 10, MirroredGroupConfig, item);
  },
  read(r, end) {
    const configs: MirroredGroupConfig[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          configs.push(readNested(r, MirroredGroupConfig));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { configs };
  },
});

export interface MirroredGroupConfig {
  readonly groupId: string;
  readonly name: string;
  readonly value: string;
}
export const MirroredGroupConfig: MessageCodec<MirroredGroupConfig> = messageCodec<MirroredGroupConfig>({
  empty: () => ({ groupId: '', name: '', value: '' }),
  write(w, m) {
    if (m.groupId !== '') w.uint32(10).string(m.groupId);
    if (m.name !== '') w.uint32(18).string(m.name);
    if (m.value !== '') w.uint32(26).string(m.value);
  },
  read(r, end) {
    let groupId: string = '';
    let name: string = '';
    let value: string = '';
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          groupId = r.string();
          break;
        case 18:
          name = r.string();
          break;
        case 26:
          value = r.string();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { groupId, name, value };
  },
});

/** Key acls/NAME: the ACLs that follow the source. The link deletes them when the source does. */
export interface MirroredAcls {
  readonly acls: readonly Acl[];
}
export const MirroredAcls: MessageCodec<MirroredAcls> = messageCodec<MirroredAcls>({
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

/** Key users/NAME, from level 17: the users that the link has copied or is about to copy. It has no secret. */
export interface MirroredUsers {
  readonly users: readonly MirroredUser[];
}
export const MirroredUsers: MessageCodec<MirroredUsers> = messageCodec<MirroredUsers>({
  empty: () => ({ users: [] }),
  write(w, m) {
    for (const item of m.users) writeNested(w, 10, MirroredUser, item);
  },
  read(r, end) {
    const users: MirroredUser[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          users.push(readNested(r, MirroredUser));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { users };
  },
});

export interface MirroredUser {
  readonly user: string;
  /** See moldau.controller.v1.ImportedUser. */
  readonly fingerprints: readonly string[];
}
export const MirroredUser: MessageCodec<MirroredUser> = messageCodec<MirroredUser>({
  empty: () => ({ user: '', fingerprints: [] }),
  write(w, m) {
    if (m.user !== '') w.uint32(10).string(m.user);
    for (const item of m.fingerprints) w.uint32(18).string(item);
  },
  read(r, end) {
    let user: string = '';
    const fingerprints: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          user = r.string();
          break;
        case 18:
          fingerprints.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { user, fingerprints };
  },
});

/** Key teams/NAME, from level 17: the memberships that the link has copied or is about to copy. */
export interface MirroredTeams {
  readonly memberships: readonly Membership[];
}
export const MirroredTeams: MessageCodec<MirroredTeams> = messageCodec<MirroredTeams>({
  empty: () => ({ memberships: [] }),
  write(w, m) {
    for (const item of m.memberships) writeNested(w, 10, Membership, item);
  },
  read(r, end) {
    const memberships: Membership[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          memberships.push(readNested(r, Membership));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { memberships };
  },
});

/**
 * Keys withheld-acls/NAME, withheld-users/NAME and withheld-members/NAME, from level 18: what this cluster had revoked
 * before a failback, and the new source still has. Key delivered-acls/NAME: the wide grants that it has had.
 */
export interface WithheldRights {
  readonly keys: readonly string[];
}
export const WithheldRights: MessageCodec<WithheldRights> = messageCodec<WithheldRights>({
  empty: () => ({ keys: [] }),
  write(w, m) {
    for (const item of m.keys) w.uint32(10).string(item);
  },
  read(r, end) {
    const keys: string[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          keys.push(r.string());
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { keys };
  },
});

/** Key schema-ids.TOPIC/NAME, from level 18: the last jump of a registry's ids. TOPIC is empty for an import. */
export interface ReservedSchemaIds {
  readonly highestId: number;
  /** False if it is that of an earlier failover. */
  readonly isOwn: boolean;
}
export const ReservedSchemaIds: MessageCodec<ReservedSchemaIds> = messageCodec<ReservedSchemaIds>({
  empty: () => ({ highestId: 0, isOwn: false }),
  write(w, m) {
    if (m.highestId !== 0) w.uint32(8).int32(m.highestId);
    if (m.isOwn !== false) w.uint32(16).bool(m.isOwn);
  },
  read(r, end) {
    let highestId: number = 0;
    let isOwn: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          highestId = r.int32();
          break;
        case 16:
          isOwn = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { highestId, isOwn };
  },
});

/** Key quotas/NAME, from level 17: the values that the link has set or is about to set. */
export interface MirroredQuotas {
  readonly quotas: readonly MirroredQuota[];
}
export const MirroredQuotas: MessageCodec<MirroredQuotas> = messageCodec<MirroredQuotas>({
  empty: () => ({ quotas: [] }),
  write(w, m) {
    for (const item of m.quotas) writeNested(w, 10, MirroredQuota, item);
  },
  read(r, end) {
    const quotas: MirroredQuota[] = [];
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 10:
          quotas.push(readNested(r, MirroredQuota));
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { quotas };
  },
});

export interface MirroredQuota {
  readonly entity: readonly QuotaEntityPart[];
  readonly key: string;
  readonly value: number;
}
export const MirroredQuota: MessageCodec<MirroredQuota> = messageCodec<MirroredQuota>({
  empty: () => ({ entity: [], key: '', value: 0 }),
  write(w, m) {
    for (const item of m.entity) writeNested(w, 10, QuotaEntityPart, item);
    if (m.key !== '') w.uint32(18).string(m.key);
    if (m.value !== 0) w.uint32(25).double(m.value);
  },
  read(r, end) {
    const entity: QuotaEntityPart[] = [];
    let key: string = '';
    let value: number = 0;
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

/**
 * Key epochs/TOPIC_ID.PARTITION/EPOCH/NAME, from level 18: a leader epoch of the source. A copier writes it before it
 * appends the epoch's first batch. Under the key leader/TOPIC_ID.PARTITION/0/NAME, the leader of this epoch has
 * confirmed the copy up to this offset, and has sent its later batches.
 */
export interface SourceEpoch {
  readonly epoch: number;
  readonly startOffset: number;
}
export const SourceEpoch: MessageCodec<SourceEpoch> = messageCodec<SourceEpoch>({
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
 * Key clean/TOPIC_ID.PARTITION/OFFSET/NAME, from level 18: a clean offset of the source (see moldau.api.v1.Purge), written
 * before the batches that were read with it. The lowest one counts.
 */
export interface CleanOffset {
  readonly offset: number;
}
export const CleanOffset: MessageCodec<CleanOffset> = messageCodec<CleanOffset>({
  empty: () => ({ offset: 0 }),
  write(w, m) {
    if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
  },
  read(r, end) {
    let offset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          offset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { offset };
  },
});

/**
 * Key saved/TOPIC_ID/SAVED_TOPIC_ID.PARTITION/NAME, from level 18: a partition of a copy whose records are saved in
 * another topic, or are about to be.
 */
export interface SavedPartition {
  readonly partition: number;
  readonly savedTopic: string;
  readonly savedTopicId: string;
  readonly savedMs: number;
  /** The first offset that a repair removes from the copy. */
  readonly cutOffset: number;
  /** The end of the old copy, and the source's epoch of its last batch; -1 if that is unknown. */
  readonly endOffset: number;
  readonly lastEpoch: number;
  /** The source has lost the records from this offset on; -1 if it is not known to have lost any. */
  readonly lostOffset: number;
  /** The source has confirmed that it has lost nothing, so the saved records go when the new copy is whole. */
  readonly isTemporary: boolean;
  /** The copy is emptied, and is not whole below this end; 0 before and after that. */
  readonly wholeOffset: number;
  /** A failover has begun to put the old copy back. */
  readonly isRestoring: boolean;
  /** The new copy is whole, and nobody needs the saved records. */
  readonly isObsolete: boolean;
  /** Those of the old copy. The loss offset is 0 below level 19. */
  readonly purgeOffset: number;
  readonly lossOffset: number;
  /** From level 19. Compaction may have removed values of the old copy in favour of a tail that a failback has removed. */
  readonly lacksValues: boolean;
}
export const SavedPartition: MessageCodec<SavedPartition> = messageCodec<SavedPartition>({
  empty: () => ({ partition: 0, savedTopic: '', savedTopicId: '', savedMs: 0, cutOffset: 0, endOffset: 0, lastEpoch: 0, lostOffset: 0, isTemporary: false, wholeOffset: 0, isRestoring: false, isObsolete: false, purgeOffset: 0, lossOffset: 0, lacksValues: false }),
  write(w, m) {
    if (m.partition !== 0) w.uint32(8).int32(m.partition);
    if (m.savedTopic !== '') w.uint32(18).string(m.savedTopic);
    if (m.savedTopicId !== '') w.uint32(26).string(m.savedTopicId);
    if (m.savedMs !== 0) int64Write(w.uint32(32), m.savedMs);
    if (m.cutOffset !== 0) int64Write(w.uint32(40), m.cutOffset);
    if (m.endOffset !== 0) int64Write(w.uint32(48), m.endOffset);
    if (m.lastEpoch !== 0) w.uint32(56).int32(m.lastEpoch);
    if (m.lostOffset !== 0) int64Write(w.uint32(64), m.lostOffset);
    if (m.isTemporary !== false) w.uint32(72).bool(m.isTemporary);
    if (m.wholeOffset !== 0) int64Write(w.uint32(80), m.wholeOffset);
    if (m.isRestoring !== false) w.uint32(88).bool(m.isRestoring);
    if (m.isObsolete !== false) w.uint32(96).bool(m.isObsolete);
    if (m.purgeOffset !== 0) int64Write(w.uint32(104), m.purgeOffset);
    if (m.lossOffset !== 0) int64Write(w.uint32(112), m.lossOffset);
    if (m.lacksValues !== false) w.uint32(120).bool(m.lacksValues);
  },
  read(r, end) {
    let partition: number = 0;
    let savedTopic: string = '';
    let savedTopicId: string = '';
    let savedMs: number = 0;
    let cutOffset: number = 0;
    let endOffset: number = 0;
    let lastEpoch: number = 0;
    let lostOffset: number = 0;
    let isTemporary: boolean = false;
    let wholeOffset: number = 0;
    let isRestoring: boolean = false;
    let isObsolete: boolean = false;
    let purgeOffset: number = 0;
    let lossOffset: number = 0;
    let lacksValues: boolean = false;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          partition = r.int32();
          break;
        case 18:
          savedTopic = r.string();
          break;
        case 26:
          savedTopicId = r.string();
          break;
        case 32:
          savedMs = int64Read(r);
          break;
        case 40:
          cutOffset = int64Read(r);
          break;
        case 48:
          endOffset = int64Read(r);
          break;
        case 56:
          lastEpoch = r.int32();
          break;
        case 64:
          lostOffset = int64Read(r);
          break;
        case 72:
          isTemporary = r.bool();
          break;
        case 80:
          wholeOffset = int64Read(r);
          break;
        case 88:
          isRestoring = r.bool();
          break;
        case 96:
          isObsolete = r.bool();
          break;
        case 104:
          purgeOffset = int64Read(r);
          break;
        case 112:
          lossOffset = int64Read(r);
          break;
        case 120:
          lacksValues = r.bool();
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partition, savedTopic, savedTopicId, savedMs, cutOffset, endOffset, lastEpoch, lostOffset, isTemporary, wholeOffset, isRestoring, isObsolete, purgeOffset, lossOffset, lacksValues };
  },
});

/** Key gaps/TOPIC_ID/PARTITION/NAME, from level 18: the copy lacks offsets that may have had tombstones or markers. */
export interface DoubtfulGap {
  readonly partition: number;
  readonly offset: number;
}
export const DoubtfulGap: MessageCodec<DoubtfulGap> = messageCodec<DoubtfulGap>({
  empty: () => ({ partition: 0, offset: 0 }),
  write(w, m) {
    if (m.partition !== 0) w.uint32(8).int32(m.partition);
    if (m.offset !== 0) int64Write(w.uint32(16), m.offset);
  },
  read(r, end) {
    let partition: number = 0;
    let offset: number = 0;
    while (r.pos < end) {
      const tag = r.uint32();
      switch (tag) {
        case 8:
          partition = r.int32();
          break;
        case 16:
          offset = int64Read(r);
          break;
        default:
          r.skipType(tag & 7);
      }
    }
    return { partition, offset };
  },
});
