import type { LeaderEpoch, Offset } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import type { CleanOffset, MirroredResult, SourceEpoch } from '@moldau/proto';
import { type BatchHeader, batchEndOffset, continuesHistory } from '@moldau/records';
import type { Subscription } from '../cluster/batch-reader.ts';
import type { Call } from '../cluster/call.ts';
import type { CopyPartition, Purges } from '../cluster/mirror-calls.ts';
import { type ConfiguredTopic, configOf, isCleaned } from '../cluster/topics.ts';
import { isReplaced } from '../history/comparison.ts';
import { cleanOffsetOf, cleanSet, confirmedEpochOf, epochSet, gapSet, leaderSet } from '../history/history-entries.ts';
import type { RepairContext } from '../history/repair.ts';
import { epochChanges } from '../history/source-epochs.ts';

/** What the copier of a partition knows of its topic, and tells it. */
export interface CopiedTopic {
  readonly topic: ConfiguredTopic;
  /** Returns the Unix time in ms up to which the partition has all records of the source. */
  completeMs(partition: number): number;
  /** A partition cannot go on until it is repaired. */
  needsRepair(): void;
  /** Whether this copy is saved. If it is not, the next repair saves it. */
  isSaved(copy: DoubtfulCopy): boolean;
}

/** A partition that the source's start has passed, and whose records the source may have lost. */
export interface DoubtfulCopy {
  readonly partition: number;
  readonly endOffset: Offset;
  readonly lastEpoch: LeaderEpoch;
}

/** Checks that batches continue the history of a partition's copy, and stores that history before they are appended. */
export class CopyHistory {
  readonly #context: RepairContext;
  readonly #of: CopiedTopic;
  readonly #at: CopyPartition;
  #cleanOffsets: readonly CleanOffset[] = [];
  /** Unix time in ms at which this copier began to fill the empty copy. */
  #begunMs = 0;
  /** Unix time in ms of the last batches. The source holds its markers only while the copier keeps reading. */
  #readMs = 0;
  #next: 'begins' | 'resumes' | 'follows' = 'resumes';

  constructor(context: RepairContext, of: CopiedTopic, at: CopyPartition) {
    this.#context = context;
    this.#of = of;
    this.#at = at;
  }

  /** Prepares for a new subscription, and returns the source's epochs. The store must be newer than `copy`. */
  resume(copy: MirroredResult, sourceStart: Offset): readonly SourceEpoch[] {
    const { store, name } = this.#context;
    this.#cleanOffsets = store.members(cleanSet(name, this.#at));
    this.#next = isReplaced(copy, sourceStart) ? 'begins' : 'resumes';
    return store.members(epochSet(name, this.#at));
  }

  /** Lets a doubtful copy follow the source's start. @throws MoldauError until it is saved */
  release(copy: DoubtfulCopy): void {
    if (this.#of.isSaved(copy)) return;
    const message = 'the source has deleted all offsets of the copy and may have lost some, so the copy is being saved';
    throw new MoldauError('OFFSET_OUT_OF_RANGE', message);
  }

  /**
   * Stores that a later leader than that of the last batch has the whole copy, and sends the next batches. No batch would
   * show that in an idle or lagging copy, which would be doubtful once the source's start has passed it.
   *
   * @throws MoldauError
   */
  async confirmedBy(epoch: LeaderEpoch, { endOffset }: MirroredResult, call: Call): Promise<void> {
    const { store, name } = this.#context;
    if (confirmedEpochOf(this.#context, this.#at, endOffset) >= epoch) return;
    await store.changeMembers(leaderSet(name, this.#at), { added: [{ epoch, startOffset: endOffset }] }, call);
  }

  /** Returns the epoch of the last leader that had the whole copy; -1 if none is known. */
  confirmedEpoch({ endOffset }: MirroredResult): LeaderEpoch {
    return confirmedEpochOf(this.#context, this.#at, endOffset);
  }

  /** The copy has the batches that were admitted last. */
  reached(): void {
    this.#next = 'follows';
  }

  /**
   * Returns the purges that the copy inherits with these batches. The first one may be in the copy already.
   *
   * @throws MoldauError also if the copy must be made anew
   */
  async admit(copy: MirroredResult, batches: readonly BatchHeader[], from: Subscription, call: Call): Promise<Purges> {
    const { store, name, target } = this.#context;
    const { purge, cleanOffset } = from;
    const isFirst = this.#next === 'begins';
    const nowMs = partsOf(target).ports.clock.wallMs();
    if (isFirst) this.#begunMs = nowMs;
    else if (purge !== undefined) this.#checkPurge(copy, from);
    else await this.#checkByTime(copy, batches, call);
    this.#readMs = nowMs;
    const set = epochSet(name, this.#at);
    const epochs = store.members(set);
    await store.changeMembers(set, epochChanges(epochs, batches, copy.endOffset), call);
    const before = cleanOffsetOf(this.#cleanOffsets);
    if (isFirst ? cleanOffset !== before : cleanOffset < before) {
      const added = [{ offset: cleanOffset }];
      const removed = this.#cleanOffsets.filter(({ offset }) => offset !== cleanOffset);
      await store.changeMembers(cleanSet(name, this.#at), { added, removed }, call);
      this.#cleanOffsets = added;
    }
    const inherited = (offset = 0): Offset => Math.min(offset, cleanOffsetOf(this.#cleanOffsets));
    return { purgeOffset: inherited(purge?.purgeOffset), lossOffset: inherited(purge?.lossOffset) };
  }

  #checkPurge({ endOffset: position, openTransactions }: MirroredResult, { purge }: Subscription): void {
    const resumesInTransaction = openTransactions > 0 && (this.#next === 'resumes' || this.#isExpired(this.#readMs));
    if (continuesHistory({ position, cleanOffset: cleanOffsetOf(this.#cleanOffsets), resumesInTransaction }, purge))
      return;
    this.#of.needsRepair();
    const message =
      'the source has dropped tombstones or transaction markers that the copy lacks, so the copy is being saved, and will be made anew';
    throw new MoldauError('OFFSET_OUT_OF_RANGE', message);
  }

  async #checkByTime({ endOffset }: MirroredResult, batches: readonly BatchHeader[], call: Call): Promise<void> {
    const { store, name } = this.#context;
    const completeMs = Math.max(this.#begunMs, this.#of.completeMs(this.#at.partition));
    const offset = this.#isExpired(completeMs) && isCleaned(this.#of.topic) ? firstGap(batches, endOffset) : undefined;
    if (offset === undefined) return;
    const gap = { partition: this.#at.partition, offset };
    const set = gapSet(name, this.#at);
    if (store.members(set).every(({ partition }) => partition !== gap.partition))
      await store.changeMembers(set, { added: [gap] }, call);
  }

  /** Whether the source may have dropped a tombstone or marker that it got after this time. */
  #isExpired(sinceMs: number): boolean {
    const retentionMs = Number(configOf(this.#of.topic, 'delete.retention.ms'));
    return partsOf(this.#context.target).ports.clock.wallMs() - sinceMs > retentionMs;
  }
}

/** Returns the offset from which the batches after `from` lack records; undefined if they have all. */
function firstGap(batches: readonly BatchHeader[], from: Offset): Offset | undefined {
  let next = from;
  for (const batch of batches.filter((each) => batchEndOffset(each) > from)) {
    if (next + batch.recordCount < batchEndOffset(batch)) return next;
    next = batchEndOffset(batch);
  }
  return undefined;
}
