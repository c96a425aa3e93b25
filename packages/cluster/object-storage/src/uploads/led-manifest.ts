import type { LeaderEpoch, Offset } from '@moldau/base';
import { hasNoCompactedTombstone, TombstoneExpiry } from '@moldau/log';
import type { Partition, PartitionLeader } from '../broker-view.ts';
import type { ManifestKey } from '../coordinator/coordinator-records.ts';
import { continues, emptyAt, NEW_MANIFEST, type PartitionManifest, startingAt } from '../formats/partition-manifest.ts';
import type { RemoteConfig } from '../formats/tree-entry.ts';
import { type OffsetRange, united } from '../reads/ranges.ts';
import type { DamagedRange } from '../reads/remote-log.ts';
import { KeptRecords } from './kept-records.ts';
import type { RemoteCompaction } from './tree/remote-compaction.ts';

type SavedEnds = Pick<PartitionManifest, 'stableEnd' | 'compactedEnd'>;

const NOTHING_SAVED: SavedEnds = { stableEnd: 0, compactedEnd: 0 };

/**
 * A partition's manifest as its leader knows it, during one leader epoch or one recovery from the bucket.
 *
 *     unknown ──opened──> open ──committed──> open
 *                           └──a commit fails or times out, or the coordinator changes──> stale ──opened──> open
 *
 * Readers can still use a stale manifest.
 */
export class LedManifest {
  readonly partition: Partition;
  readonly key: ManifestKey;
  readonly leaderEpoch: LeaderEpoch;
  readonly kept: KeptRecords;
  /** When this leadership began, by the monotonic clock. */
  readonly beganMs: number;
  /** Whether the partition had never had a record when this leadership began. */
  readonly beganEmpty: boolean;
  manifest: PartitionManifest = NEW_MANIFEST;
  isOpen = false;
  /** Whether the local log disagrees with the copy in the bucket. Nothing is committed or evicted then. */
  isMismatched = false;
  saved: SavedEnds = NOTHING_SAVED;
  /**
   * The offset at which the storage coordinator wrote this partition manifest to `__tier_state`. The manifest counts as
   * saved in the bucket once a cluster manifest includes that offset. Undefined from then on.
   */
  unsavedAt: Offset | undefined;
  /**
   * The log start offset that the next commit of the manifest sets. It never decreases, so the commit also restores a
   * start offset that the storage coordinator has lost.
   */
  wantedStart: Offset = 0;
  /** The highest log start offset that a saved cluster manifest is known to have. */
  savedStart: Offset = 0;
  /**
   * The result of the last retention check: the log start offset for which it computed the manifest's size, and the
   * time from which the oldest records that are only in the bucket age. `isHeld`: they have expired, and a declared
   * queue keeps them.
   */
  measured: { readonly start: Offset; readonly firstMs: number | undefined; readonly isHeld: boolean } | undefined;
  /** When the leader last checked whether the copy in the bucket needs compaction, and the size of the copy then. */
  considered: { readonly wallMs: number; readonly bytes: number } | undefined;
  compaction: RemoteCompaction | undefined;
  tombstones: TombstoneExpiry;
  /** Whether a fork, a deletion of the topic or a reset of the cluster folder is waiting for this partition's upload. */
  isHurried = false;
  /**
   * Whether this partition is small enough for a recovery from the bucket to download all its batches. It applies only
   * to compacted topics that are never evicted, and is undefined until decided.
   */
  isSmall: boolean | undefined;
  /**
   * Set when a recovery from the bucket has emptied the log, to download the batches of `manifest` from the offset
   * `from` on. The log may have some of them already.
   */
  download: { readonly manifest: PartitionManifest; readonly from: Offset } | undefined;
  /** The records below `end` have been waiting for their upload since `sinceMs`, by the monotonic clock. */
  waiting: { readonly end: Offset; readonly sinceMs: number };
  /** Why the last upload or recovery from the bucket failed. */
  failure: Error | undefined;
  /** The latest damage that was found in the bucket. */
  damage: DamagedRange | undefined;
  /** The ranges with possible damage that the next repair checks. */
  suspects: readonly OffsetRange[] = [];
  /** The damage that the last repair could not fix. */
  unrepaired: readonly DamagedRange[] = [];
  /**
   * Whether the leader has repaired damage in the bucket, and no saved cluster manifest has that repair yet. No local
   * record is deleted meanwhile, because a storage coordinator that reloads its state would bring the damage back.
   */
  hasUnsavedRepair = false;
  readonly #leader: PartitionLeader | undefined;
  #beginsAgain = false;
  /** The manifest's `ledMs` when this leader first opened it. */
  #earlierLedMs: number | undefined;

  constructor(partition: Partition, nowMs: number) {
    this.partition = partition;
    this.key = { tierId: partition.tierId, partition: partition.partition };
    this.leaderEpoch = partition.state.leaderEpoch;
    this.kept = new KeptRecords(partition);
    this.tombstones = new TombstoneExpiry(partition.log.ageNowMs);
    this.beganMs = nowMs;
    this.waiting = { end: partition.highWatermark, sinceMs: nowMs };
    this.#leader = partition.leader;
    this.beganEmpty = !this.isRecoveringFromBucket && partition.log.endOffset === 0;
  }

  get isRecoveringFromBucket(): boolean {
    return this.#leader === undefined;
  }

  get isCurrent(): boolean {
    const { tierId, leader, state, isRecoveringFromBucket } = this.partition;
    const isSame = tierId === this.key.tierId && state.leaderEpoch === this.leaderEpoch;
    return isSame && leader === this.#leader && isRecoveringFromBucket === this.isRecoveringFromBucket;
  }

  /** Whether a round of uploads may change the manifest. */
  get isReady(): boolean {
    return this.#mayCommit && !this.#beginsAgain;
  }

  get needsTruncation(): boolean {
    const isTooLong = this.manifest.truncation !== undefined || this.hasRemovedTail;
    return this.isCurrent && this.isOpen && this.isRecoveringFromBucket && isTooLong;
  }

  /** The offset from which a failback removes the records, until the recovery from the bucket has ended. */
  get removedFrom(): Offset | undefined {
    const { tailRemoval } = this.partition.state;
    return tailRemoval?.isInBucket ? tailRemoval.offset : undefined;
  }

  /** Whether the manifest still reaches into the records that a failback removes. */
  get hasRemovedTail(): boolean {
    return this.manifest.end > (this.removedFrom ?? Infinity);
  }

  get config(): RemoteConfig {
    const { config, log } = this.partition;
    return {
      retentionMs: config.followsSource ? -1 : config.retentionMs,
      retentionBytes: config.retentionBytes,
      compaction: log.config.compaction,
    };
  }

  /** Whether the compacted part of the copy is to be compacted again, to drop its tombstones. */
  get areTombstonesDue(): boolean {
    const { start, compactedEnd, newestMs } = this.manifest;
    const { config, ageNowMs } = this.partition.log;
    if (config.compaction === undefined || compactedEnd <= start) return false;
    // The bucket keeps its tombstones anyway until the log has compacted them.
    if (hasNoCompactedTombstone(config.compaction, this.partition.log.lineage)) return false;
    return this.tombstones.dueMs(config.compaction, newestMs) <= ageNowMs;
  }

  /** The batches below this offset are to be uploaded. */
  get uploadEnd(): Offset {
    return this.partition.config.isCopyDisabled ? this.manifest.end : this.partition.highWatermark;
  }

  /** The size of the batches that wait for their upload, estimated from the log's mean record size. */
  get waitingBytes(): number {
    const { log } = this.partition;
    const records = this.uploadEnd - Math.max(this.manifest.end, log.startOffset);
    return records <= 0 ? 0 : Math.ceil((records * log.sizeBytes) / (log.endOffset - log.startOffset));
  }

  /**
   * How far the disks may evict records (`safeEnd`), and how far their compaction may remove tombstones
   * (`cleanableEnd`).
   */
  get bounds(): { readonly safeEnd: Offset; readonly cleanableEnd: Offset } {
    const { manifest, saved } = this;
    const { isResident, isCopyDisabled, isCompacted } = this.partition.config;
    // Let the disks remove nothing until the first upload of the whole log is in a saved cluster manifest. That upload
    // may have to start again from the disks.
    if (this.isMismatched || saved.stableEnd < manifest.firstCopyEnd) return { safeEnd: 0, cleanableEnd: 0 };
    const isUncompacted = isCompacted && Math.max(saved.compactedEnd, manifest.start) < manifest.firstCopyEnd;
    // Also evict nothing while the saved stable offset is the log start offset. That offset may lie within a batch,
    // where no replica's log can begin.
    const isHeld = isResident || isCopyDisabled || isUncompacted || saved.stableEnd <= manifest.start;
    return { safeEnd: isHeld || !this.kept.isWhole ? 0 : saved.stableEnd, cleanableEnd: saved.compactedEnd };
  }

  get damagedOffsets(): number {
    const ranges = this.damage === undefined ? this.unrepaired : [...this.unrepaired, this.damage];
    let [count, counted] = [0, this.manifest.start];
    for (const { base, end } of ranges.toSorted((left, right) => left.base - right.base)) {
      count += Math.max(end - Math.max(base, counted), 0);
      counted = Math.max(counted, end);
    }
    return count;
  }

  /** Returns for how long the partition has had leaders at this time of the monotonic clock. It is never too high. */
  ledMs(nowMs: number): number {
    return (this.#earlierLedMs ?? 0) + Math.floor(nowMs - this.beganMs);
  }

  suspect(ranges: readonly OffsetRange[]): void {
    this.suspects = united([...this.suspects, ...ranges]);
  }

  /** The manifest to commit right away, without an upload; undefined if nothing needs to change. */
  get wanted(): PartitionManifest | undefined {
    if (!this.#mayCommit) return undefined;
    const { manifest, wantedStart } = this;
    const { startOffset, endOffset } = this.partition.log;
    if (this.#beginsAgain) return { ...emptyAt(manifest, Math.max(startOffset, wantedStart)), firstCopyEnd: endOffset };
    // Lower the offset at which the first upload of the log ends. The leader that began that upload had records beyond
    // the end of this log, but they were never replicated.
    if (manifest.firstCopyEnd > endOffset) return { ...startingAt(manifest, wantedStart), firstCopyEnd: endOffset };
    return wantedStart > manifest.start ? startingAt(manifest, wantedStart) : undefined;
  }

  opened(manifest: PartitionManifest, saved: SavedEnds | undefined): void {
    const { log, config } = this.partition;
    // Start an unfinished first upload of a compacted log again if another replica may have begun it. Replicas may have
    // compacted differently before tiering began, so the whole upload must come from one replica.
    const mayBeForeign = this.manifest.end < 0 || this.#beginsAgain || manifest.end < this.manifest.end;
    const mayHaveGaps = config.isCompacted || log.compactedEnd > 0 || config.queueGroups.length > 0;
    const mayDiffer = mayBeForeign && manifest.root !== undefined && mayHaveGaps;
    if (!hasSameRecords(manifest, this.manifest)) {
      this.compaction = undefined;
      this.tombstones = new TombstoneExpiry(log.ageNowMs);
    }
    this.#earlierLedMs ??= manifest.ledMs;
    this.committed(manifest, saved);
    this.#beginsAgain =
      manifest.end < 0 || (manifest.end < manifest.firstCopyEnd && (mayDiffer || log.startOffset > manifest.end));
    this.isMismatched = !this.isRecoveringFromBucket && !continues(log, manifest);
    this.measured = undefined;
    this.failure = undefined;
  }

  committed(manifest: PartitionManifest, saved: SavedEnds | undefined): void {
    this.manifest = manifest;
    this.saved = saved ?? NOTHING_SAVED;
    this.isOpen = true;
    this.#beginsAgain = false;
    this.wantedStart = Math.max(this.wantedStart, manifest.start);
    if (this.damage !== undefined && this.damage.end <= manifest.start)
      this.damage = this.unrepaired.find(({ end }) => end > manifest.start);
  }

  get #mayCommit(): boolean {
    return this.isCurrent && this.isOpen && !this.isRecoveringFromBucket && !this.isMismatched;
  }
}

/**
 * Whether two partition manifests have the same tree and end offset. Their log start offsets may differ. An upload or
 * compaction that began on one manifest is then valid for the other.
 */
export function hasSameRecords(left: PartitionManifest, right: PartitionManifest): boolean {
  return left.end === right.end && left.root?.id === right.root?.id && left.root?.position === right.root?.position;
}
