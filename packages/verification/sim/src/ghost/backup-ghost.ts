import type { Offset, PartitionId, ProducerId, TopicId } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { BucketCopy } from './bucket-ghost.ts';
import type { Ghost } from './ghost.ts';
import type { PartitionGhost } from './partition-ghost.ts';

/** A restore point, as the simulator has read it from the bucket. */
export interface PointGhost {
  readonly id: string;
  /** The point's time in true time; 0 if the storage coordinator's clock has jumped since. */
  readonly beganMs: number;
  readonly image: ClusterImage;
  /** By `topicId:partition`. */
  readonly cuts: ReadonlyMap<string, PointCut>;
  readonly leftOut: readonly string[];
  readonly positions: readonly GroupPosition[];
  /** Keys of all objects that the point reaches. */
  readonly objects: ReadonlySet<string>;
}

export interface PointCut {
  readonly topic: string;
  readonly copy: BucketCopy;
  readonly end: Offset;
}

/** The offset that a group has committed, or the end of what a share group has been given. */
export interface GroupPosition {
  readonly group: string;
  readonly isShared: boolean;
  readonly topic: string;
  /** As a group has stored it with its offset. */
  readonly topicId?: TopicId;
  readonly partition: PartitionId;
  readonly offset: Offset;
}

/** What a client has asked a restored, forked or undeleted topic to continue. */
export interface Origin {
  /** Of the cluster that has or had the source. */
  readonly ghost: Ghost;
  readonly topicId: TopicId;
  readonly cut:
    | { readonly kind: 'point'; readonly point: PointGhost }
    /** `timeMs` is a timestamp of records, and `askedMs` true time. */
    | { readonly kind: 'time'; readonly timeMs: number; readonly askedMs: number }
    | { readonly kind: 'deletion' };
}

/** A partition of such a topic, with the manifest from which it has begun to serve. */
export interface Heir {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly copy: BucketCopy;
}

/** What a restored cluster has before its first write. */
interface Restored {
  readonly point: PointGhost;
  readonly image: ClusterImage;
  /** As its coordinators answer. */
  readonly positions: readonly GroupPosition[];
  /** Topics that the original had at the time of the point, and deleted before the point got its metadata. */
  readonly deleted: readonly string[];
  /** Topics that the original was bringing back: the point has their offsets, under an id that no topic had when it began. */
  readonly returning: readonly string[];
}

/** What is known of restore points, and of the topics that are made from manifests. */
export class BackupGhost {
  /** All that the storage coordinator has ever committed. */
  readonly points: PointGhost[] = [];
  /** Those of the saved cluster manifest. */
  saved: readonly PointGhost[] = [];
  /** All committed metadata, with the true time of its commit. */
  readonly images: { readonly atMs: number; readonly image: ClusterImage }[] = [];
  /** True times at which coordinators have completed the transactions of each producer. */
  readonly completions: Map<ProducerId, number[]> = new Map();
  /** Maps a value to the true time at which its producer was told of its commit. */
  readonly commitsTold: Map<string, number> = new Map();
  /** By the name of the new topic. */
  readonly origins: Map<string, Origin> = new Map();
  /** New partitions that are recovering from the bucket. No checker of replicas knows them yet. */
  readonly unborn: Map<string, PartitionGhost> = new Map();
  /** Set while a topic or transaction is unhealthy, and nothing else is. `healthy` has keys of partitions. */
  outage: { readonly sinceMs: number; readonly what: string; readonly healthy: readonly string[] } | undefined;
  readonly heirs: Heir[] = [];
  readonly restores: Restored[] = [];
}
