import { concatBytes, type Offset, type Ports, yieldToIo } from '@moldau/base';
import {
  AbortedBatches,
  agesFromMs,
  type CompactionConfig,
  type CompactionScope,
  cleanedBatch,
  EmptiedTransactions,
  enterKeys,
  KeyDigest,
  OffsetMap,
  removesNothing,
  TombstoneGuard,
} from '@moldau/log';
import {
  type BatchHeader,
  batchEndOffset,
  isControl,
  isProducerReset,
  parseBatchHeader,
  splitBatches,
} from '@moldau/records';
import type { BlobWriter } from '../../formats/blob-writer.ts';
import { indexOf } from '../../formats/extent-index.ts';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import {
  bytesOf,
  isFromFuture,
  joined,
  looseIndex,
  mayJoin,
  type RemoteConfig,
  type TreeEntry,
  untimedAgeMs,
  withoutFutureAppend,
} from '../../formats/tree-entry.ts';
import type { RemoteLog } from '../../reads/remote-log.ts';
import type { LocalLog } from './local-batches.ts';
import { grouped, type Piece, writeExtent, writeRoot } from './tree-writing.ts';
import { retriableEnds } from './uploaded-producers.ts';

/** A compaction lets the event loop do other work after this many bytes. */
const SLICE_BYTES = 64 * 1024;

type CompactionPorts = Pick<Ports, 'checksum' | 'compression' | 'random' | 'timers'>;

export interface CompactionStep {
  readonly out: BlobWriter;
  readonly log: Pick<LocalLog, 'startOffset' | 'compactedEnd'>;
  /** The offset from which running copies of the partition need its tombstones and markers. Default: none does. */
  readonly neededFrom?: Offset;
  /** The offset below which tombstones have had their time, whatever their delete horizons say. Default 0. */
  readonly servedEnd?: Offset;
  /** Whether `metadata.version` allows a loss offset in the manifest. */
  readonly storesLossOffset: boolean;
  readonly config: RemoteConfig & { readonly compaction: CompactionConfig };
  /** The current time by the log's retention clock, which follows the wall clock but never jumps ahead. */
  readonly nowMs: number;
  /**
   * The bytes that this step of the compaction may still read. The step subtracts what it reads, and starts no further
   * extent when no bytes are left.
   */
  readonly budget: { bytes: number };
}

/**
 * Returns the offset below which the bucket's copy is due for compaction, by the same rules as a local log; undefined
 * if nothing is due.
 */
export async function compactionEnd(
  remote: RemoteLog,
  { dirtyRatioMin, lagMsMin, lagMsMax }: CompactionConfig,
  { nowMs, ledMs, endMax }: { readonly nowMs: number; readonly ledMs: number; readonly endMax: Offset },
): Promise<Offset | undefined> {
  const { start, stableEnd, compactedEnd, firstCopyEnd } = remote.manifest;
  const from = Math.max(start, compactedEnd);
  if (from >= stableEnd) return undefined;
  const ageMs = (entry: TreeEntry): number =>
    Math.min(
      nowMs - agesFromMs(withoutFutureAppend(entry, nowMs), { nowMs, wallMs: nowMs }),
      untimedAgeMs(entry, { ledMs, compactedEnd }),
    );
  const young = await remote.firstExtent(from, (entry) => lagMsMin > 0 && ageMs(entry) < lagMsMin);
  const end = Math.min(stableEnd, young?.base ?? stableEnd, endMax);
  if (from >= end) return undefined;
  const all = (await remote.entriesSplitAt([start, from, end])).filter(({ base }) => base < end);
  const dirty = all.filter((entry) => entry.end > from);
  // Compact without delay once the records that the log had when tiering began are uploaded, because no local record is
  // deleted before that compaction. Timestamps do not count, or each extent of an import would cause a compaction.
  const waitedMs = (entry: TreeEntry): number =>
    isFromFuture(entry.uploadedMs, nowMs) ? ageMs(entry) : nowMs - entry.uploadedMs;
  const isOverdue = (from < firstCopyEnd && firstCopyEnd <= end) || dirty.some((each) => waitedMs(each) > lagMsMax);
  return isOverdue || bytesOf(dirty) > dirtyRatioMin * bytesOf(all) ? end : undefined;
}

/**
 * One compaction of a partition's copy in the bucket. It maps the keys of the new records, and then replaces the
 * extents from the oldest on. So the earlier values of a key are gone before its tombstone is.
 *
 * It works in steps. Each step has its own writer and commit, so no object stays uncommitted long enough for garbage
 * collection to delete it. Uploads and retention may change the manifest between steps. If a step was not committed,
 * the compaction must not continue.
 */
export class RemoteCompaction {
  readonly #ports: CompactionPorts;
  readonly #scope: CompactionScope;
  readonly #map: OffsetMap;
  readonly #guard: TombstoneGuard;
  #transactions = new EmptiedTransactions();
  readonly #dirtyStart: Offset;
  readonly #dueEnd: Offset;
  /** The offset below which records are compacted. It is lowered if the map of keys becomes full. */
  #end: Offset;
  #mappedEnd: Offset;
  #cleanedEnd: Offset = 0;
  #purgeOffset: Offset = 0;
  #lossOffset: Offset = 0;
  #isTombstoneLeft = false;
  /** The lowest offset from which a step has held tombstones. */
  #heldFrom: Offset = Infinity;

  constructor(ports: CompactionPorts, { manifest, blobs }: RemoteLog, end: Offset, scope: CompactionScope) {
    this.#ports = ports;
    this.#scope = scope;
    this.#dirtyStart = Math.max(manifest.start, manifest.compactedEnd);
    this.#mappedEnd = this.#dirtyStart;
    this.#dueEnd = end;
    this.#end = end;
    const newMap = (keysMax: number): OffsetMap =>
      new OffsetMap(KeyDigest.random(ports.random), { bytesMax: blobs.limits.mapBytes, keysMax });
    this.#map = newMap(end - this.#dirtyStart);
    this.#guard = new TombstoneGuard(this.#dirtyStart, newMap);
  }

  /** The base offset of the first batch that could not be compacted. The tombstones after it are kept. */
  get uncompactable(): Offset | undefined {
    return this.#guard.uncompactable;
  }

  /** Undefined if the compaction has not looked at the old records. */
  get isTombstoneLeft(): boolean | undefined {
    return this.#removesNothing ? undefined : this.#isTombstoneLeft;
  }

  /** The offset below which the time of all tombstones has begun, once the compaction is done. */
  get datedEnd(): Offset {
    return Math.min(this.#end, this.#heldFrom, this.uncompactable ?? Infinity);
  }

  get #removesNothing(): boolean {
    return this.#mappedEnd >= this.#end && removesNothing(this.#map, this.#scope);
  }

  get isDone(): boolean {
    return this.#cleanedEnd >= this.#end;
  }

  /** Whether the map of keys became full, so that some of the due records are left to another compaction. */
  get isPartial(): boolean {
    return this.#end < this.#dueEnd;
  }

  /** Runs the next step. Returns the manifest to commit, or the same manifest if nothing has changed. */
  async step(remote: RemoteLog, step: CompactionStep): Promise<PartitionManifest> {
    for await (const piece of this.#pieces(remote, this.#mappedEnd, step)) await this.#enter(remote, piece);
    if (this.#removesNothing) this.#cleanedEnd = this.#end;
    const pieces: Piece[] = [];
    const retriable = retriableEnds(await remote.root());
    for await (const piece of this.#pieces(remote, this.#cleanedEnd, step))
      pieces.push(await this.#clean(remote, piece, step, retriable));
    this.#cleanedEnd = Math.max(this.#cleanedEnd, remote.manifest.start);
    if (this.isDone && this.#guard.isCollecting) {
      this.#guard.beginSecondPass();
      this.#transactions = new EmptiedTransactions();
      this.#cleanedEnd = 0;
    }
    const cleaned = await replaced(remote, pieces, step);
    const purgeOffset = Math.max(cleaned.purgeOffset, this.#purgeOffset);
    const lossOffset = Math.max(cleaned.lossOffset, step.storesLossOffset ? this.#lossOffset : 0);
    const manifest =
      cleaned === remote.manifest
        ? cleaned
        : { ...cleaned, purgeOffset, lossOffset, wholeFrom: Math.max(cleaned.wholeFrom, this.#end) };
    return this.isDone ? { ...manifest, compactedEnd: Math.max(manifest.compactedEnd, this.#end) } : manifest;
  }

  async *#pieces(remote: RemoteLog, from: Offset, { budget }: CompactionStep): AsyncGenerator<Piece> {
    for await (const entry of remote.extents(from, ({ base }) => Math.max(base, from) < this.#end)) {
      if (budget.bytes <= 0) return;
      budget.bytes -= entry.bytes;
      yield { ...entry, batches: await remote.batches(entry) };
    }
  }

  async #enter(remote: RemoteLog, piece: Piece): Promise<void> {
    const aborted = await this.#abortedIn(remote, piece);
    for await (const { batch, header } of this.#batches(piece, this.#mappedEnd)) {
      if (header.baseOffset >= this.#end) break;
      if (isControl(header) || aborted.has(header)) continue;
      const entered = { batch, header, from: this.#dirtyStart };
      this.#end = (await enterKeys(this.#ports, this.#map, this.#scope, entered)) ?? this.#end;
    }
    this.#mappedEnd = piece.end;
  }

  async #clean(
    remote: RemoteLog,
    piece: Piece,
    { log, config, nowMs, neededFrom = Infinity, servedEnd = 0 }: CompactionStep,
    retriable: ReadonlySet<Offset>,
  ): Promise<Piece> {
    const aborted = await this.#abortedIn(remote, piece);
    const rules = {
      map: this.#map,
      mapEnd: this.#end,
      guard: this.#guard,
      nowMs,
      servedEnd,
      // Keep tombstones longer if their timestamps are ahead of this broker's clock. The clock may be behind, and a
      // later leader with a correct clock would then remove them too early. If the uploader's was ahead instead,
      // `servedEnd` ends their time.
      tombstoneMs: config.compaction.tombstoneMs + Math.max(agesFromMs(piece, { nowMs, wallMs: nowMs }) - nowMs, 0),
      // Keep the tombstones of values that the disk may still have. A consumer may read such a value, and look for its
      // tombstone in the bucket after an eviction.
      cleanableEnd: Math.min(Math.max(log.startOffset, log.compactedEnd), neededFrom),
      onPurged: (offset: Offset) => {
        this.#purgeOffset = Math.max(this.#purgeOffset, offset + 1);
      },
      onLost: (offset: Offset) => {
        this.#lossOffset = Math.max(this.#lossOffset, offset + 1);
      },
      onTombstoneLeft: () => {
        this.#isTombstoneLeft = true;
      },
      // Keep four kinds of batches even if they become empty. The last batch of the compacted range stays, because the
      // copy must not end in a gap, and a recovering log continues at the last stable offset. A reset of the producers
      // stays. The first batch of a leader epoch stays, because followers of a log that was downloaded from the bucket
      // learn from it where the epoch begins. A batch that may be retried stays, so that such a log knows its sequence.
      isNeeded: (header: BatchHeader) =>
        batchEndOffset(header) >= this.#end ||
        retriable.has(batchEndOffset(header)) ||
        isProducerReset(header) ||
        remote.manifest.epochs.slice(1).some(({ startOffset }) => startOffset === header.baseOffset),
      isAborted: (header: BatchHeader) => aborted.has(header),
      isEmptied: (marker: BatchHeader) => this.#transactions.isEmptied(marker),
    };
    this.#heldFrom = Math.min(this.#heldFrom, rules.cleanableEnd);
    const parts: Uint8Array[] = [];
    let [isChanged, maxTimestamp] = [false, -1];
    for await (const { batch, header } of this.#batches(piece, remote.manifest.start)) {
      // Skip batches that an earlier step has cleaned. An upload may since have joined their extent with this one.
      const isDue = batchEndOffset(header) > this.#cleanedEnd && header.baseOffset < this.#end;
      const isFromLeader = header.baseOffset >= this.#dirtyStart;
      const kept = isDue ? await cleanedBatch(this.#ports, batch, header, { ...rules, isFromLeader }) : batch;
      isChanged ||= kept !== batch;
      if (kept === undefined) continue;
      if (isDue) this.#transactions.keep(header);
      const keptHeader = kept === batch ? header : parseBatchHeader(kept);
      if (keptHeader.recordCount > 0) maxTimestamp = Math.max(maxTimestamp, keptHeader.maxTimestamp);
      parts.push(kept);
    }
    this.#cleanedEnd = piece.end;
    if (!isChanged) return piece;
    const batches = concatBytes(parts);
    const first = indexOf(batches).aborted.reduce((min, { firstOffset }) => Math.min(min, firstOffset), Infinity);
    const abortedFrom = first === Infinity ? undefined : first;
    return { ...piece, at: undefined, batches, bytes: batches.length, maxTimestamp, abortedFrom };
  }

  async #abortedIn(remote: RemoteLog, { base, end }: TreeEntry): Promise<AbortedBatches> {
    return new AbortedBatches(await remote.aborted({ from: base, to: end }));
  }

  async *#batches({ batches }: Piece, from: Offset): AsyncGenerator<{ batch: Uint8Array; header: BatchHeader }> {
    let pauseAt = 0;
    for (const { header, position } of splitBatches(batches)) {
      if (batchEndOffset(header) <= from) continue;
      if (position >= pauseAt) {
        await yieldToIo(this.#ports.timers);
        pauseAt = position + SLICE_BYTES;
      }
      yield { batch: batches.subarray(position, position + header.sizeBytes), header };
    }
  }
}

/**
 * Uploads these adjacent extents after their compaction, and returns a manifest that has them in place of the old
 * extents. Small extents are joined.
 */
async function replaced(remote: RemoteLog, pieces: readonly Piece[], step: CompactionStep): Promise<PartitionManifest> {
  const { manifest, blobs } = remote;
  if (pieces.every(({ at }) => at !== undefined)) return manifest;
  const { base, end } = joined(pieces);
  const old = await remote.entriesSplitAt([manifest.start, base, end]);
  const looseFrom = old[looseIndex(old)]?.base ?? Infinity;
  const joins = (earlier: TreeEntry, later: TreeEntry): boolean =>
    earlier.bytes === 0 ||
    (earlier.bytes + later.bytes < blobs.limits.extentBytes && mayJoin({ earlier, later }, step.config, step.nowMs));
  const entries = old.filter((entry) => entry.end <= base);
  for (const group of grouped(pieces, joins)) {
    const place = joined(group).end > looseFrom ? 'packed' : 'alone';
    const isSame = group.length === 1 && group[0]?.at !== undefined;
    entries.push(...(isSame ? group : await writeExtent(step.out, group, place, step.log.startOffset)));
  }
  entries.push(...old.filter((entry) => entry.base >= end));
  const root = await writeRoot(step.out, blobs, { ...(await remote.root()), entries });
  return { ...manifest, root, bytes: bytesOf(entries) };
}
