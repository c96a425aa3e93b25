import type { TierEntry, TierHead } from '@moldau/proto';
import type { ReplicaLog } from './replica-log.ts';

/** A head, with what the simulator has found by following it through the bucket. */
export interface BucketCopy {
  readonly tierId: string;
  readonly head: TierHead;
  /** The records from the head's start on. */
  readonly log: ReplicaLog;
  readonly extents: readonly TierEntry[];
  /** Keys of all objects that the head reaches. */
  readonly objects: ReadonlySet<string>;
  /** Where the tree contradicts itself or its batches. */
  readonly faults: readonly string[];
}

/** What is known of the bucket as a whole. The ghost of a partition has its copies. */
export class BucketGhost {
  readonly keys: Set<string> = new Set();
  /** Keys that got other bytes than before. */
  readonly overwritten: string[] = [];
  deletions = 0;
  /** Key of the catalog that the controllers name. */
  catalog: string | undefined;
  /** Its heads that wait for their cut, or that a note keeps. */
  kept: readonly BucketCopy[] = [];
  /** What the healed cluster has not done in its time. */
  readonly overdue: Record<'uploads' | 'garbage', string[]> = { uploads: [], garbage: [] };
}
