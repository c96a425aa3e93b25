import type { Offset } from '@moldau/base';
import type { TopicConfig } from '@moldau/metadata';
import type { Partition } from '../broker-view.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import type { RemoteLog } from '../reads/remote-log.ts';
import { retainedExtents } from './tree/retention.ts';

const LIMITS = ['retentionMs', 'retentionBytes', 'localRetentionMs', 'localRetentionBytes'] as const;

type Kept = Awaited<ReturnType<typeof retainedExtents>>;

/**
 * Tracks which records every replica of a partition should have on its disk. Without `local.retention.*` these are all
 * records. Otherwise the leader computes the range from the tree in the bucket, but only while a replica may lack some.
 * A log that lacks some is *short*, and one that has all is *whole*.
 *
 *     unknown ──measured──> short ──refilled, or the records expire──> whole ──a limit changes──> unknown
 *
 * A whole log stays whole, since only retention raises its start offset. Extents and segments age a little differently,
 * so a leader that computed the range again would download what it has just evicted.
 */
export class KeptRecords {
  /** The monotonic time before which the leader does not compute again which records the disks should keep. */
  dueMs = 0;
  readonly #partition: Partition;
  #config: TopicConfig;
  #measured: Kept | undefined;
  #isWhole = false;
  /**
   * Set if the log became whole with a start offset inside the first extent that local retention keeps. `expiredEnd` is
   * the beginning of that extent.
   */
  #inexact: { readonly startOffset: Offset; readonly expiredEnd: Offset } | undefined;

  constructor(partition: Partition) {
    this.#partition = partition;
    this.#config = partition.config;
  }

  /**
   * Whether the leader has all records that local retention keeps, to within one extent. Only then does it evict, and
   * only then do followers give up the records below {@link expiredEnd}.
   */
  get isWhole(): boolean {
    return this.#isWhole && this.#hasLimitsOf(this.#config);
  }

  /**
   * The offset below which a whole leader knows that no disk needs records. That is its local start offset, unless the
   * log may lack a part of an extent that has not expired. The next rise of the start offset ends this doubt.
   */
  get expiredEnd(): Offset {
    const { startOffset } = this.#partition.log;
    return this.#inexact?.startOffset === startOffset ? this.#inexact.expiredEnd : startOffset;
  }

  /** Whether the disks may delete records before the bucket does: by local retention, or because a queue holds the bucket's. */
  get hasLocalRetention(): boolean {
    const { retentionMs, retentionBytes, localRetentionMs, localRetentionBytes, queueGroups } = this.#partition.config;
    return localRetentionMs !== retentionMs || localRetentionBytes !== retentionBytes || queueGroups.length > 0;
  }

  /** Returns the range that the disks should keep, or undefined while it is unknown. See {@link retainedExtents}. */
  of({ start }: PartitionManifest): Kept | undefined {
    const kept = this.hasLocalRetention ? this.#measured : { start, keepFrom: start };
    return kept && { start: Math.max(kept.start, start), keepFrom: Math.max(kept.keepFrom, start) };
  }

  /**
   * Checks again whether the log has all records that its disk should keep. Called after each change of the manifest,
   * the configs or the range of records to keep, and after older records were downloaded from the bucket.
   */
  update(manifest: PartitionManifest): void {
    const { config, log } = this.#partition;
    if (!this.#hasLimitsOf(this.#config)) [this.#measured, this.#isWhole, this.dueMs] = [undefined, false, 0];
    this.#config = config;
    if (this.#isWhole || manifest.end < 0) return;
    const { startOffset } = log;
    const { start = manifest.start, keepFrom = manifest.start } = this.of(manifest) ?? {};
    const hasEnough = config.localRetentionBytes >= 0 && log.bytesFrom(startOffset) >= config.localRetentionBytes;
    const hasAll = startOffset <= start || (this.hasLocalRetention && hasEnough);
    this.#isWhole = hasAll || startOffset <= keepFrom;
    this.#inexact = this.#isWhole && !hasAll ? { startOffset, expiredEnd: start } : undefined;
  }

  /**
   * Whether some replica may lack records that local retention should keep. That is so unless the leader is known to
   * have them all, and no follower's log starts above both the leader's log and `keepFrom`.
   */
  isInDoubt(manifest: PartitionManifest): boolean {
    const { log, leader } = this.#partition;
    if (!this.hasLocalRetention) return false;
    const enough: Offset = Math.max(log.startOffset, this.of(manifest)?.keepFrom ?? 0);
    return !this.isWhole || leader?.reportedStarts().some(({ startOffset }) => startOffset > enough) === true;
  }

  async measure(remote: RemoteLog, wallMs: number): Promise<void> {
    const { config, log } = this.#partition;
    if (!this.hasLocalRetention) return;
    // The id window of a queue does not keep records on the disks.
    const local = { ...log.config, queues: undefined };
    const task = { config: local, nowMs: log.ageNowMs, wallMs, laterBytes: log.bytesFrom(remote.manifest.end) };
    const measured = await retainedExtents(remote, task);
    if (this.#hasLimitsOf(config)) this.#measured = measured;
  }

  #hasLimitsOf(other: TopicConfig): boolean {
    const { config } = this.#partition;
    if ((config.queueGroups.length === 0) !== (other.queueGroups.length === 0)) return false;
    return config === other || LIMITS.every((name) => config[name] === other[name]);
  }
}
