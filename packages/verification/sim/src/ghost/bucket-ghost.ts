import type { Offset } from '@moldau/base';
import type { TierEntry, TierManifest } from '@moldau/proto';
import type { ReplicaLog } from './replica-log.ts';

/** A manifest, with what the simulator has found by following it through the bucket. */
export interface BucketCopy {
  readonly tierId: string;
  readonly manifest: TierManifest;
  /** The records from the manifest's start on. */
  readonly log: ReplicaLog;
  readonly extents: readonly TierEntry[];
  /** Keys of all objects that the manifest reaches. */
  readonly objects: ReadonlySet<string>;
  /** Where the tree contradicts itself or its batches. */
  readonly faults: readonly string[];
}

/** A replica of a tiered partition has raised the start of its log. */
export interface Eviction {
  readonly key: string;
  readonly directory: string;
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  /** The latest time that the clock of any broker has shown. */
  readonly wallMs: number;
}

/** What is known of the bucket as a whole. The ghost of a partition has its copies. */
export class BucketGhost {
  readonly keys: Set<string> = new Set();
  /** Keys that got other bytes than before. */
  readonly overwritten: string[] = [];
  deletions = 0;
  /** Whether all objects were lost, and the cluster folder is not reset yet. Leaders then repair what they can. */
  isLost = false;
  /** Key of the cluster manifest that the controllers name. */
  clusterManifest: string | undefined;
  /** Its manifests that wait for their truncation, or that an entry keeps. */
  kept: readonly BucketCopy[] = [];
  /** What the healed cluster has not done in its time. */
  readonly overdue: Record<'uploads' | 'garbage' | 'copies', string[]> = { uploads: [], garbage: [], copies: [] };
  readonly evictions: Eviction[] = [];
}
