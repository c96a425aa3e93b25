/** A state of the whole cluster in the bucket, in which every transaction is whole or absent. */
export interface RestorePoint {
  readonly id: string;
  /** The point has all that was acknowledged before this Unix time. */
  readonly timeMs: number;
  readonly clusterId: string;
  readonly topicCount: number;
  readonly partitionCount: number;
  /** Size of its records. Points share them with each other and with the topics. */
  readonly bytes: number;
  /** Topics whose records it lacks. */
  readonly leftOutCount: number;
  /** The first few of them. */
  readonly leftOut: readonly { readonly topic: string; readonly reason: string }[];
  /** Whether it lacks topics, but only those whose own configs exclude them. */
  readonly isLeftOutByChoice: boolean;
  /** The first few included topics with records that are known to be unreadable. An empty name stands for the whole point. */
  readonly damaged: readonly { readonly topic: string; readonly reason: string }[];
}

/** What one cluster has in the bucket. */
export interface StoreDescription {
  readonly storeId: string;
  readonly isOwn: boolean;
  readonly isRetired: boolean;
  /** Why its cluster manifest cannot be read; or empty. Any points then come from their fallback copies. */
  readonly problem: string;
  /** The oldest first. */
  readonly points: readonly RestorePoint[];
  /** The ids of the cluster folders whose clusters use objects of this one. Only with `allStores`. */
  readonly usedBy: readonly string[];
}

/** Selects a restore point. */
export interface PointChoice {
  /** The id of a cluster folder in the bucket. Default: that of this cluster. */
  readonly storeId?: string | undefined;
  /** Default: the newest point. */
  readonly pointId?: string | undefined;
}

export interface BackupVerification {
  readonly pointId: string;
  /** It names the topics that it lacks. */
  readonly point?: RestorePoint;
  /** What has been read. */
  readonly bytes: number;
  readonly blobs: number;
  readonly damageCount: number;
  /** The first 1,000. */
  readonly damages: readonly DamagedRange[];
}

/** Records of a point that cannot be read. */
export interface DamagedRange {
  readonly topic: string;
  readonly partition: number;
  readonly startOffset: bigint;
  readonly endOffset: bigint;
  readonly reason: string;
}

/** Selects the restore point to restore a cluster from, and says what the restore accepts. */
export interface RestoreSpec extends PointChoice {
  readonly storeId: string;
  /** Accepts a point that has left out topics. They come back empty. Default false. */
  readonly partial?: boolean | undefined;
  /** Rejects a point with ACLs if this cluster has no authorizer. Default false: that is only a warning. */
  readonly keepsProtection?: boolean | undefined;
}

export interface RestoreDescription {
  readonly storeId: string;
  readonly point: RestorePoint;
  /** Whether all topics are back and serve. */
  readonly isDone: boolean;
  /** What the restore does now. */
  readonly step: string;
  /** Why that step has failed and is repeated; or empty. */
  readonly problem: string;
  /** Whether it has given up damaged records. A warning names them. */
  readonly hasLostRecords: boolean;
  /** What differs from the old cluster. */
  readonly warnings: readonly string[];
}

/** Without a time and a point, a fork has all records: those of now, or of another cluster's newest point. */
export interface ForkSpec {
  readonly source: string;
  /** Of the new topic. */
  readonly name: string;
  /** Each partition ends before its first batch that is later than this Unix time. */
  readonly timeMs?: number | undefined;
  /** Only a fork at a restore point keeps transactions whole. */
  readonly pointId?: string | undefined;
  /** The id of a cluster folder in the bucket. Default: that of this cluster. */
  readonly storeId?: string | undefined;
  /** They replace those of the source. */
  readonly configs?: Readonly<Record<string, string>> | undefined;
  /** Default: that of the source. */
  readonly replicationFactor?: number | undefined;
}

/** Selects a deleted topic to bring back, and says under which name and with which configs. */
export interface UndeleteSpec {
  readonly name: string;
  /** Chooses among the deleted topics of that name. Default: the last, with a warning if there are others. */
  readonly topicId?: string | undefined;
  /** Default: the old name. */
  readonly newName?: string | undefined;
  /** They replace those that the topic had. */
  readonly configs?: Readonly<Record<string, string>> | undefined;
}

/** A topic that was forked or undeleted. */
export interface MadeTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: number;
  /** What differs from its source. */
  readonly warnings: readonly string[];
  /** Whether groups and share groups continue where they were. Only after an undelete under the old name. */
  readonly hasGroupOffsets: boolean;
  /** Whether it lacks records or offsets that were asked for, or could not be checked in time. A warning says which. */
  readonly isPartial: boolean;
}

export interface DeletedTopic {
  readonly name: string;
  readonly topicId: string;
  readonly deletedMs: number;
  /** It can come back until this Unix time. */
  readonly expiresMs: number;
  readonly partitions: number;
  readonly bytes: number;
  /** Whether the offsets of its groups are kept too. Not for a topic that was deleted before version 0.2.0. */
  readonly hasGroupOffsets: boolean;
  /** Sentences on the records that an undelete is known not to bring back. */
  readonly omissions: readonly string[];
}

/** The restore points to delete. At least one field is needed. */
export interface PointDeletion {
  /** If one of them is unknown, nothing is deleted. */
  readonly pointIds?: readonly string[] | undefined;
  /** All points from before this Unix time in ms. */
  readonly beforeMs?: number | undefined;
}
