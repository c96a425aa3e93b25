import { assert, type Offset, type ProducerId } from '@moldau/base';
import { abortedBy, EpochHistory } from '@moldau/log';
import type { TierRoot, TierTransaction } from '@moldau/proto';
import {
  batchEndOffset,
  isAppendTime,
  isControl,
  isProducerReset,
  isTransactional,
  isUnknownControl,
  splitBatches,
} from '@moldau/records';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import { isUntimed, type TreeEntry } from '../../formats/tree-entry.ts';
import type { LocalLog } from './local-batches.ts';
import type { Piece } from './tree-writing.ts';

/** The most leader epochs that a partition manifest keeps, so that its size is bounded. */
const EPOCHS_MAX = 64;

/**
 * Scans the batches that follow a manifest's end offset as they are uploaded. It derives their tree entries, and the
 * offsets, epochs and open transactions of the next manifest.
 */
export class UploadScan {
  /** Whether compaction has removed records from the added batches, or between them. */
  hasGaps = false;
  /** Whether a batch with its leader's time lacks records. They may have been duplicate jobs, so `hasGaps` leaves them out. */
  hasAppendTimeGaps = false;
  readonly #start: Offset;
  readonly #nowMs: number;
  /** The first offset of each open transaction, by producer, in ascending order. */
  readonly #open: Map<ProducerId, Offset>;
  readonly #epochs = new EpochHistory();
  #end: Offset;
  #newestMs: number;
  #producerIdMax: ProducerId;

  constructor(manifest: PartitionManifest, { entries, open }: Pick<TierRoot, 'entries' | 'open'>, wallMs: number) {
    this.#start = manifest.start;
    // Use no earlier time than that of the last tree entry. Otherwise a leader whose clock is behind would make new
    // records look old to the next leader.
    this.#nowMs = Math.max(wallMs, entries.at(-1)?.newestMs ?? 0);
    this.#open = new Map(open.map(({ producerId, firstOffset }) => [producerId, firstOffset]));
    this.#epochs.replaceWith(manifest.epochs);
    this.#end = manifest.end;
    this.#newestMs = manifest.newestMs;
    this.#producerIdMax = manifest.producerIdMax;
  }

  get end(): Offset {
    return this.#end;
  }

  get open(): TierTransaction[] {
    return Array.from(this.#open, ([producerId, firstOffset]) => ({ producerId, firstOffset }));
  }

  get facts(): Pick<PartitionManifest, 'end' | 'stableEnd' | 'newestMs' | 'epochs' | 'producerIdMax'> {
    return {
      end: this.#end,
      stableEnd: Math.max(this.#start, this.#openFrom),
      newestMs: this.#newestMs,
      epochs: this.#epochs.entries.slice(-EPOCHS_MAX),
      producerIdMax: this.#producerIdMax,
    };
  }

  /**
   * @param appended how long ago the last of the batches was appended, and the partition's current `ledMs`. Without it,
   *   the entry has only the times of the timestamps.
   */
  add(batches: Uint8Array, appended?: { readonly ageMs: number; readonly ledMs: number }): Piece {
    const { ageMs = this.#nowMs, ledMs } = appended ?? {};
    const appendMs = this.#nowMs - ageMs;
    const piece = { ...this.#nextEntry(), batches, bytes: batches.length, newestMs: Math.max(appendMs, 0) };
    for (const { header, position } of splitBatches(batches)) {
      const { producerId, baseOffset, maxTimestamp } = header;
      assert(batchEndOffset(header) > this.#end, 'a batch is uploaded once', { baseOffset, end: this.#end });
      this.#epochs.observe(header.leaderEpoch, baseOffset, this.#end);
      if (batchEndOffset(header) - this.#end > header.recordCount) {
        if (isAppendTime(header) && baseOffset <= this.#end) this.hasAppendTimeGaps = true;
        else this.hasGaps = true;
      }
      this.#end = batchEndOffset(header);
      const timeMs = maxTimestamp < 0 ? this.#nowMs : Math.min(maxTimestamp, this.#nowMs);
      piece.oldestMs = Math.min(piece.oldestMs, timeMs);
      piece.newestMs = Math.max(piece.newestMs, timeMs);
      if (header.recordCount > 0) piece.maxTimestamp = Math.max(piece.maxTimestamp, maxTimestamp);
      if (ledMs !== undefined && header.recordCount > 0 && isUntimed(maxTimestamp, appendMs))
        piece.untimedLedMs = ledMs - ageMs;
      const aborted = abortedBy(batches, header, position);
      if (aborted !== undefined) piece.abortedFrom = Math.min(piece.abortedFrom ?? Infinity, aborted.firstOffset);
      this.#producerIdMax = isProducerReset(header) ? -1 : Math.max(this.#producerIdMax, producerId);
      if (producerId < 0 || isUnknownControl(batches, header, position)) continue;
      if (isProducerReset(header)) this.#open.clear();
      else if (isControl(header)) this.#open.delete(producerId);
      else if (isTransactional(header) && !this.#open.has(producerId)) this.#open.set(producerId, baseOffset);
    }
    this.#newestMs = Math.max(this.#newestMs, piece.newestMs, piece.maxTimestamp);
    return { ...piece, end: this.#end };
  }

  /**
   * Returns a tree entry that marks records as lost: those between the manifest's end and the log's start, which no
   * disk has any more.
   */
  lose({ startOffset, epochs }: LocalLog): TreeEntry {
    // Mark the open transactions as aborted. Their markers may be among the lost records, and their records must not be
    // read as committed.
    const abortedFrom = this.#open.size > 0 ? this.#openFrom : undefined;
    const entry = { ...this.#nextEntry(), end: startOffset, abortedFrom };
    this.#open.clear();
    this.#end = startOffset;
    this.#newestMs = Math.max(this.#newestMs, this.#nowMs);
    // Begin the log's latest leader epoch after the lost records, so that the epoch of the lost records counts as
    // unknown.
    if (epochs.latest > this.#epochs.latest) this.#epochs.begin(epochs.latest, startOffset);
    return entry;
  }

  /**
   * Forgets the transactions that are open in the bucket's copy, but not in the local log. A transaction whose records
   * were deleted and whose marker was lost would otherwise hold back the manifest's stable offset forever.
   */
  agreeWith({ startOffset, highWatermark, lastStableOffset }: LocalLog): void {
    if (highWatermark !== this.#end || lastStableOffset <= startOffset) return;
    if (lastStableOffset === this.#end) this.#open.clear();
    // Raise each transaction's first offset instead of forgetting the transaction, because its producer may have begun
    // another one.
    for (const [producerId, first] of this.#open) this.#open.set(producerId, Math.max(first, lastStableOffset));
  }

  get #openFrom(): Offset {
    return this.#open.values().next().value ?? this.#end;
  }

  #nextEntry(): TreeEntry {
    const [base, nowMs] = [this.#end, this.#nowMs];
    const times = { maxTimestamp: -1, oldestMs: nowMs, newestMs: nowMs, uploadedMs: nowMs, untimedLedMs: undefined };
    const transactions = { abortedFrom: undefined, openFrom: this.#openFrom };
    return { at: undefined, height: 0, base, end: base, bytes: 0, ...times, ...transactions };
  }
}
