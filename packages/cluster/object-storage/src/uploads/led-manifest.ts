import type { LeaderEpoch, Offset } from '@moldau/base';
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
 * What a broker knows of a partition's head during one leadership, or one adoption.
 *
 *     unknown ──opened──> open ──committed──> open
 *                           └──a commit's outcome is unknown or bad, or the keeper changes──> stale ──opened──> open
 *
 * A stale head still serves readers.
 */
export class LedManifest {
  readonly partition: Partition;
  readonly key: ManifestKey;
  readonly leaderEpoch: LeaderEpoch;
  readonly kept: KeptRecords;
  /** Whether the partition had never had a record when this leadership began. */
  readonly beganEmpty: boolean;
  manifest: PartitionManifest = NEW_MANIFEST;
  isOpen = false;
  /** The log does not continue the head. Nothing is committed or evicted then. */
  isMismatched = false;
  saved: SavedEnds = NOTHING_SAVED;
  /** The head is saved once a catalog covers this offset of the keeper's log. Undefined if it is known to be saved. */
  unsavedAt: Offset | undefined;
  /** The next commit raises the start to this. It also restores a start that the keeper has lost. */
  wantedStart: Offset = 0;
  /** The start for which retention has found the size, and the time of the first evicted segment. */
  measured: { readonly start: Offset; readonly firstMs: number | undefined } | undefined;
  /** When, and at which size, a compaction was last considered. */
  considered: { readonly wallMs: number; readonly bytes: number } | undefined;
  compaction: RemoteCompaction | undefined;
  /** A fork or a deletion waits for the upload. */
  isHurried = false;
  /** Whether an adoption downloads all batches of this resident partition; undefined until that is decided. */
  isSmall: boolean | undefined;
  /** An adoption has emptied the log for the batches of this head, and may have appended some. */
  download: { readonly manifest: PartitionManifest; readonly from: Offset } | undefined;
  /** The records below this offset have waited for their upload since this monotonic time. */
  waiting: { readonly end: Offset; readonly sinceMs: number };
  /** Why the last upload or adoption has failed. */
  failure: Error | undefined;
  /** The latest damage that was found in the bucket. */
  damage: DamagedRange | undefined;
  /** Where the next repair looks. */
  suspects: readonly OffsetRange[] = [];
  /** The damage that the last repair has left. */
  unrepaired: readonly DamagedRange[] = [];
  /** A keeper that recovers from its catalog could bring the damage back, so nothing is evicted. */
  hasUnsavedRepair = false;
  readonly #leader: PartitionLeader | undefined;
  #beginsAgain = false;

  constructor(partition: Partition, nowMs: number) {
    this.partition = partition;
    this.key = { tierId: partition.tierId, partition: partition.partition };
    this.leaderEpoch = partition.state.leaderEpoch;
    this.kept = new KeptRecords(partition);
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

  /** Whether a round may change the head. */
  get isReady(): boolean {
    return this.#mayCommit && !this.#beginsAgain;
  }

  get needsTruncation(): boolean {
    return this.isCurrent && this.isOpen && this.isRecoveringFromBucket && this.manifest.truncation !== undefined;
  }

  get config(): RemoteConfig {
    const { config, log } = this.partition;
    return {
      retentionMs: config.retentionMs,
      retentionBytes: config.retentionBytes,
      compaction: log.config.compaction,
    };
  }

  /** The batches below this offset are to be uploaded. */
  get uploadEnd(): Offset {
    return this.partition.config.isCopyDisabled ? this.manifest.end : this.partition.highWatermark;
  }

  /** Size of the batches that wait for their upload, estimated from the log's mean size of a record. */
  get waitingBytes(): number {
    const { log } = this.partition;
    const records = this.uploadEnd - Math.max(this.manifest.end, log.startOffset);
    return records <= 0 ? 0 : Math.ceil((records * log.sizeBytes) / (log.endOffset - log.startOffset));
  }

  /** What the disks may give up. */
  get bounds(): { readonly safeEnd: Offset; readonly cleanableEnd: Offset } {
    const { manifest, saved } = this;
    const { isResident, isCopyDisabled, isCompacted } = this.partition.config;
    // A first copy may begin again, from the disks.
    if (this.isMismatched || saved.stableEnd < manifest.firstCopyEnd) return { safeEnd: 0, cleanableEnd: 0 };
    const isUncompacted = isCompacted && Math.max(saved.compactedEnd, manifest.start) < manifest.firstCopyEnd;
    // The start may lie within a batch, where no replica can begin.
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

  suspect(ranges: readonly OffsetRange[]): void {
    this.suspects = united([...this.suspects, ...ranges]);
  }

  /** The head to commit without a round, if there is one. */
  get wanted(): PartitionManifest | undefined {
    if (!this.#mayCommit) return undefined;
    const { manifest, wantedStart } = this;
    const { startOffset, endOffset } = this.partition.log;
    if (this.#beginsAgain) return { ...emptyAt(manifest, Math.max(startOffset, wantedStart)), firstCopyEnd: endOffset };
    // The records that the first leader had beyond this log were never replicated.
    if (manifest.firstCopyEnd > endOffset) return { ...startingAt(manifest, wantedStart), firstCopyEnd: endOffset };
    return wantedStart > manifest.start ? startingAt(manifest, wantedStart) : undefined;
  }

  opened(manifest: PartitionManifest, saved: SavedEnds | undefined): void {
    const { log, config } = this.partition;
    // Replicas may have compacted differently before tiering began. So a first copy must come from one of them.
    const mayBeForeign = this.manifest.end < 0 || this.#beginsAgain || manifest.end < this.manifest.end;
    const mayDiffer = mayBeForeign && manifest.root !== undefined && (config.isCompacted || log.compactedEnd > 0);
    if (!hasSameRecords(manifest, this.manifest)) this.compaction = undefined;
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

/** Whether the heads differ at most in their start. Work that began on one is then valid for the other. */
export function hasSameRecords(left: PartitionManifest, right: PartitionManifest): boolean {
  return left.end === right.end && left.root?.id === right.root?.id && left.root?.position === right.root?.position;
}
