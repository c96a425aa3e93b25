import { type Checksum, type Disk, isMissing, type Offset, type Random } from '@moldau/base';
import {
  type BatchHeader,
  batchEndOffset,
  type CompressionPorts,
  isControl,
  isProducerReset,
  isTransactional,
} from '@moldau/records';
import type { Segment, SegmentFacts } from '../segment/segment.ts';
import { scanSegment } from '../segment/segment-scan.ts';
import { cleanedBatch, type KeepRules, thinnedBatch } from './cleaned-batch.ts';
import { CompactedSegment } from './compacted-segment.ts';
import type { CompactionTarget, Removals } from './compaction-target.ts';
import { AbortedBatches, EmptiedTransactions } from './emptied-transactions.ts';
import { enterKeys, removesNothing } from './enter-keys.ts';
import { KeyDigest } from './key-digest.ts';
import { OffsetMap } from './offset-map.ts';
import { type CompactionPlan, segmentGroups } from './plan.ts';
import { TombstoneGuard } from './tombstone-guard.ts';

export interface CompactionPorts extends CompressionPorts {
  readonly disk: Disk;
  readonly checksum: Checksum;
  readonly random: Random;
}

/** The services that the cleaner of the data directory gives to a compaction. */
export interface CompactionHost {
  /** Returns the current time of the age clock, which retention and compaction use. */
  readonly nowMs: () => number;
  readonly mapBytesMax: number;
  /**
   * Called with the size of each batch that the compaction has read or written. Limits the rate, and lets the event
   * loop do other work.
   */
  readonly throttle: (bytes: number) => Promise<void>;
  /** Whether the disk has room for compacted copies of segments of this size. */
  readonly hasSpace: (bytes: number) => Promise<boolean>;
  /**
   * Replaces old segments with their compacted copies. Returns false when the compaction was cancelled.
   *
   * @param compactedEnd the new end of the compacted part of the log; set only in the last swap of a compaction
   */
  readonly swap: (
    replacements: readonly FinishedReplacement[],
    compactedEnd: Offset | undefined,
    removals: Removals,
  ) => Promise<boolean>;
}

/** A group of neighbouring segments, and the compacted segment that replaces them. */
interface Replacement {
  readonly sources: readonly Segment[];
  readonly compacted: CompactedSegment;
}

/** A group of segments with its compacted copy, which is durable. `compacted` is undefined if no batch was kept. */
export interface FinishedReplacement {
  readonly sources: readonly Segment[];
  readonly compacted: SegmentFacts | undefined;
}

/**
 * A compaction swaps in its new segments each time it has copied old ones of this total size. Each swap needs a
 * checkpoint, and until then the copies take additional disk space.
 */
const SWAP_BYTES = 64 * 1024 * 1024;

/**
 * A compaction that removes nothing joins neighbouring segments only if there are this many. Otherwise a quiet history
 * would either be copied for each new segment, or gain a segment with every `max.compaction.lag.ms`.
 */
const JOINED_SEGMENTS_MIN = 64;

export interface CompactionSummary {
  /** All records below this offset are compacted now. */
  readonly endOffset: Offset;
  /** Total size of the segments before the compaction (`sourceBytes`) and after it (`keptBytes`). */
  readonly sourceBytes: number;
  readonly keptBytes: number;
  /** The used share of the map that holds the last offset of each key, from 0 to 1. */
  readonly mapUtilization: number;
  /** Base offset of the first batch that could not be compacted. The tombstones after it stay. */
  readonly uncompactable: Offset | undefined;
}

/**
 * One compaction of a log. It reads the part of the log that is new since the last compaction, and stores the last
 * offset of each key in a map. Then it copies the segments from the start of the log on, without the records that have
 * a later one of the same key. If the map cannot hold all keys, the compaction covers only the first part of the new
 * records, and the next compaction continues there.
 *
 * In a history only tombstones enter the map. If there are none, the compaction reads only the new part.
 *
 * The segments are replaced from the oldest on. So the earlier values of a key are gone before its tombstone is.
 */
export class Compaction {
  readonly #ports: CompactionPorts;
  readonly #host: CompactionHost;
  readonly #log: CompactionTarget;
  readonly #plan: CompactionPlan;
  #purgeOffset: Offset = 0;
  #lossOffset: Offset = 0;
  #supersedingEnd: Offset = 0;
  #isTombstoneLeft = false;
  /** Whether offsets are missing between the new batches. */
  #hasNewGaps = false;
  #removesNothing = false;

  constructor(ports: CompactionPorts, host: CompactionHost, log: CompactionTarget, plan: CompactionPlan) {
    this.#ports = ports;
    this.#host = host;
    this.#log = log;
    this.#plan = plan;
  }

  /**
   * Runs the compaction. Returns undefined when it was cancelled, or when the disk has too little space.
   *
   * @throws DiskError
   */
  async run(): Promise<CompactionSummary | undefined> {
    const { dirtyStart, end } = this.#plan;
    const newMap = (keysMax: number): OffsetMap =>
      new OffsetMap(KeyDigest.random(this.#ports.random), { bytesMax: this.#host.mapBytesMax, keysMax });
    const map = newMap(end - dirtyStart);
    const known = { map, mapEnd: await this.#fill(map), guard: new TombstoneGuard(dirtyStart, newMap) };
    const isByKey = this.#plan.unfinished === undefined && this.#plan.trimsBelow === undefined;
    this.#removesNothing = removesNothing(map, this.#plan);
    if (isByKey && !this.#removesNothing) this.#supersedingEnd = Math.max(this.#supersedingEnd, known.mapEnd);
    const first = await this.#pass(known);
    if (first === undefined || !known.guard.isCollecting) return first;
    known.guard.beginSecondPass();
    const second = await this.#pass(known);
    return second && { ...second, sourceBytes: first.sourceBytes };
  }

  /**
   * Replaces the segments that begin below `mapEnd` with compacted copies. Returns undefined if it had to stop early.
   */
  async #pass({
    map,
    mapEnd,
    guard,
  }: Pick<KeepRules, 'map' | 'mapEnd' | 'guard'>): Promise<CompactionSummary | undefined> {
    const { end, tombstoneMs } = this.#plan;
    const { segments, segmentBytesMax, producerEnds, cleanableEnd } = this.#log;
    const isNeeded = (header: BatchHeader): boolean => {
      const batchEnd = batchEndOffset(header);
      // Keep the last batch of the compacted range, so that the end of the log stays known if everything after it is
      // truncated. Keep a batch that resets the producers, because a new replica would otherwise remember the earlier
      // ones.
      return batchEnd === end || producerEnds.has(batchEnd) || isProducerReset(header) || this.#log.beginsEpoch(header);
    };
    const groups = segmentGroups(segments.segments, mapEnd, segmentBytesMax).filter((each) => this.#isCopied(each));
    if (groups.length === 0 && this.#removesNothing) {
      const summary = { endOffset: mapEnd, sourceBytes: 0, keptBytes: 0, mapUtilization: 0, uncompactable: undefined };
      return (await this.#swap([], mapEnd)) ? summary : undefined;
    }
    let [sourceBytes, keptBytes, waitingBytes] = [0, 0, 0];
    let waiting: Replacement[] = [];
    const transactions = new EmptiedTransactions();
    const isEmptied = (marker: BatchHeader): boolean => transactions.isEmptied(marker);
    for (const [index, sources] of groups.entries()) {
      const bytes = sources.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
      if (!this.#log.isCurrent() || !(await this.#host.hasSpace(waitingBytes + bytes))) break;
      const rules = { map, mapEnd, guard, nowMs: this.#host.nowMs(), tombstoneMs, cleanableEnd, isNeeded, isEmptied };
      const { compacted, isChanged } = await this.#copy(sources, rules, transactions);
      if (isChanged) waiting.push({ sources, compacted });
      else await compacted.abandon();
      sourceBytes += bytes;
      keptBytes += compacted.sizeBytes;
      waitingBytes += bytes;
      const isLast = index === groups.length - 1;
      if (waitingBytes < SWAP_BYTES && !isLast) continue;
      if (!(await this.#swap(waiting, isLast && !guard.isCollecting ? mapEnd : undefined))) break;
      const { uncompactable } = guard;
      if (isLast) return { endOffset: mapEnd, sourceBytes, keptBytes, mapUtilization: map.utilization, uncompactable };
      [waiting, waitingBytes] = [[], 0];
    }
    for (const { compacted } of waiting) await compacted.abandon();
    return undefined;
  }

  /** Whether a group of segments is copied. Without records to remove, it is only joined, or gets parities for its gaps. */
  #isCopied(group: readonly Segment[]): boolean {
    if (!this.#removesNothing || group.length >= JOINED_SEGMENTS_MIN) return true;
    return this.#hasNewGaps && group.some(({ generation }) => generation === 0);
  }

  /**
   * Puts the keys of the records that have not been compacted yet into the map. Returns the offset up to which the map
   * has all keys.
   */
  async #fill(map: OffsetMap): Promise<Offset> {
    const { dirtyStart, end } = this.#plan;
    let [mapEnd, nextOffset] = [end, dirtyStart];
    // Iterate over a copy, since retention may remove segments in the meantime.
    for (const segment of [...this.#log.segments.segments]) {
      if (segment.baseOffset >= mapEnd || !this.#log.isCurrent()) break;
      if ((this.#log.segments.next(segment)?.baseOffset ?? end) <= dirtyStart) continue;
      const aborted = new AbortedBatches(await this.#log.abortedIn(segment));
      await this.#scan(segment, dirtyStart, async (batch, header) => {
        this.#hasNewGaps ||= header.baseOffset > nextOffset;
        nextOffset = batchEndOffset(header);
        this.#coverMarkerOf(header);
        // Skip markers and aborted records: they must not supersede earlier records.
        if (isControl(header) || aborted.has(header)) return true;
        const fullAt = await enterKeys(this.#ports, map, this.#plan, { batch, header, from: dirtyStart });
        mapEnd = fullAt ?? mapEnd;
        return fullAt === undefined;
      });
    }
    return mapEnd;
  }

  /** Copies the records that compaction keeps from the source segments to one new segment. */
  async #copy(
    sources: readonly Segment[],
    rules: Omit<KeepRules, 'isAborted'>,
    transactions: EmptiedTransactions,
  ): Promise<{ readonly compacted: CompactedSegment; readonly isChanged: boolean }> {
    const { directory, segments } = this.#log;
    const compacted = new CompactedSegment(this.#ports, directory, segments.nextGeneration);
    let isChanged = sources.length > 1;
    const onPurged = (offset: Offset): void => {
      this.#purgeOffset = Math.max(this.#purgeOffset, offset + 1);
    };
    const onLost = (offset: Offset): void => {
      this.#lossOffset = Math.max(this.#lossOffset, offset + 1);
    };
    const onTombstoneLeft = (): void => {
      this.#isTombstoneLeft = true;
    };
    for (const source of sources) {
      const aborted = new AbortedBatches(await this.#log.abortedIn(source));
      // A segment of generation 0 may hold a leader's batches. Higher generations were written by this replica.
      const isFromLeader = source.generation === 0;
      const isAborted = (header: BatchHeader): boolean => aborted.has(header);
      const sourceRules = { ...rules, isFromLeader, onPurged, onLost, onTombstoneLeft, isAborted };
      let offsetCount = 0;
      const isChecked = await this.#scan(source, 0, async (batch, header) => {
        offsetCount += header.lastOffsetDelta + 1;
        this.#coverMarkerOf(header);
        const isKept = this.#log.endsEvicted(batch, header);
        const kept = isKept ? batch : await this.#cleaned(batch, header, sourceRules);
        isChanged ||= kept !== batch;
        if (kept === undefined) return true;
        transactions.keep(header);
        await compacted.add(kept, source);
        await this.#host.throttle(kept.length);
        return true;
      });
      // A segment with gaps needs parities, also if it was copied from a leader or compacted by an earlier version.
      const hasGaps = source.baseOffset + offsetCount < (segments.next(source)?.baseOffset ?? this.#plan.end);
      isChanged ||= hasGaps && !isChecked;
    }
    return { compacted, isChanged };
  }

  /**
   * A marker decides whether the records of its transaction supersede others or are removed themselves. It may lie after
   * the compacted range, where an unclean election can lose it alone. Earlier compactions have covered earlier batches.
   */
  #coverMarkerOf(header: BatchHeader): void {
    const { unfinished, dirtyStart } = this.#plan;
    if (unfinished !== undefined || batchEndOffset(header) <= dirtyStart) return;
    if (isTransactional(header) && !isControl(header)) this.#supersedingEnd = this.#log.highWatermark;
  }

  #cleaned(batch: Uint8Array, header: BatchHeader, rules: KeepRules): Promise<Uint8Array | undefined> {
    const { unfinished, trimsBelow } = this.#plan;
    if (this.#removesNothing) return Promise.resolve(batch);
    if (trimsBelow !== undefined) return Promise.resolve(batchEndOffset(header) > trimsBelow ? batch : undefined);
    if (unfinished === undefined) return cleanedBatch(this.#ports, batch, header, rules);
    return thinnedBatch(this.#ports, { batch, header }, rules, unfinished);
  }

  /**
   * Makes the new segments durable, and swaps them in. Returns false when the compaction was cancelled; the new
   * segments are not used then.
   */
  async #swap(replacements: readonly Replacement[], compactedEnd: Offset | undefined): Promise<boolean> {
    const finished: FinishedReplacement[] = [];
    for (const { sources, compacted } of replacements) {
      if (!this.#log.isCurrent()) return false;
      finished.push({ sources, compacted: await compacted.finish() });
    }
    const { unfinished } = this.#plan;
    if (unfinished !== undefined && !(await unfinished.confirm())) return false;
    return this.#host.swap(finished, compactedEnd, {
      purgeOffset: this.#purgeOffset,
      lossOffset: this.#lossOffset,
      supersedingEnd: this.#supersedingEnd,
      isTombstoneLeft: this.#removesNothing ? undefined : this.#isTombstoneLeft,
    });
  }

  /**
   * Visits the batches that end after `from`, until `visit` returns false or the compaction is cancelled. Returns
   * whether their offsets were checked against parities.
   */
  async #scan(
    segment: Segment,
    from: Offset,
    visit: (batch: Uint8Array, header: BatchHeader) => Promise<boolean>,
  ): Promise<boolean> {
    const { segments } = this.#log;
    // The file of an expired segment may be about to be recycled, and would then get new batches during the scan.
    if (!this.#log.isCurrent() || !segments.segments.includes(segment)) return false;
    try {
      return await segments.use(segment, async ({ file, index, buffers }) => {
        const range = segments.rangeFrom(index.positionBelow(from), index, segment);
        let memory: Uint8Array | undefined;
        const releaseChunks = (): void => {
          if (memory !== undefined) buffers.give(memory);
        };
        const take = (bytes: number): Uint8Array => {
          releaseChunks();
          memory = buffers.take(bytes);
          return memory;
        };
        let offset = range.firstOffset;
        let isEpochRight = true;
        const scan = await scanSegment(
          file,
          { ...range, memory: take },
          this.#ports.checksum,
          async (batch, header) => {
            isEpochRight = this.#log.isEpochRight(header);
            if (!isEpochRight) return false;
            offset = batchEndOffset(header);
            const shouldContinue = offset <= from || (await visit(batch, header));
            await this.#host.throttle(batch.length);
            return shouldContinue && this.#log.isCurrent();
          },
        );
        releaseChunks();
        const isDamaged = !isEpochRight || scan.fault !== undefined;
        if (isDamaged && this.#log.isCurrent() && !segments.wasTruncated(segment, range)) this.#log.damaged(offset);
        return range.parities !== undefined;
      });
    } catch (error) {
      // Ignore a missing file if retention has removed the segment meanwhile.
      if (!isMissing(error) || segments.segments.includes(segment)) throw error;
      return false;
    }
  }
}
