import type { ErrorCode, Offset } from '@moldau/base';
import { fatesBelow, mergedFates, RESTORE_EPOCH_GAP } from '@moldau/metadata';
import type { LastShareLeader, ShareEpochStart } from '@moldau/proto';
import { sharedEnd } from './diverging-offset.ts';
import type { StateBatch, StoredRecords } from './state-batch.ts';

// The stored state of one share partition, as its coordinator sees it. Pure. The log contains a snapshot of the whole
// state and one update with all changes since that snapshot. Each record replaces the previous one with its key, so the
// topic can be compacted, and a small change of a large state needs only a small record.
//
// The update of a large state has several parts, each with its own key. Only the last one is written again.

/**
 * An update is written as long as it is smaller than this many batches, or than the geometric mean of the snapshot and the
 * change. Both kinds of record together then have the fewest bytes.
 */
const UPDATE_BATCHES_MIN = 16;
/** Size in batches from which a state has an update in parts, and their maximum number. */
const PARTED_BATCHES_MIN = 1000;
const PARTS_MAX = 64;
/** Most batches of finished jobs that a quiet state keeps. */
const OUTLIVED_BATCHES_MAX = 64;
/** About the size of a stored batch without lists. */
const BATCH_BYTES = 40;
/** Heap of a batch, of one of its lists beside the bytes, and of a number of the fates. */
const HEAP_BYTES = { batch: 150, list: 200, fate: 8 };
const SNAPSHOT_EPOCH_END = 2 ** 16;

/** The position of the last writer. A write must be newer. */
export interface Writer {
  readonly stateEpoch: number;
  readonly leaderEpoch: number;
  /** Number of the write within the leader epoch. */
  readonly sequence: number;
}

/** The value of both kinds of records. */
export interface ShareStateValue extends Writer, StoredRecords {
  /** Connects an update with its snapshot. */
  readonly snapshotEpoch: number;
  /** -1: the first leader has not chosen it yet. */
  readonly startOffset: Offset;
  /** Set on a snapshot that a mirror may replace. The next record of a leader or a tool lacks it. */
  readonly isMirrored?: true;
  /** Of a snapshot: the latest epochs in the log of the leader that opened the state, with its own. */
  readonly epochs?: readonly ShareEpochStart[] | undefined;
  /** Of a snapshot of partition 0: the partitions that the topic had when the state was created. */
  readonly firstPartitionCount?: number | undefined;
}

/** A record to append. */
export interface ShareStateChange {
  readonly kind: 'snapshot' | 'update';
  /** The number of an update's part. Default 0. */
  readonly part?: number;
  readonly value: ShareStateValue;
}

export class ShareState {
  /** The snapshot, with all parts of the update but the last. */
  #snapshot: ShareStateValue;
  #snapshotSize: number;
  /** The heap of its jobs, once that was asked for. */
  #snapshotBytes: number | undefined;
  /** All changes since then. */
  #update: ShareStateValue;
  /** The number of the parts before {@link #update}, and their size in batches. */
  #closed = { parts: 0, size: 0 };
  #hasUpdate = false;

  constructor(snapshot: ShareStateValue) {
    this.#snapshot = snapshot;
    this.#snapshotSize = sizeInBatches(snapshot.batches);
    this.#update = { ...snapshot, batches: [], fates: undefined };
  }

  /** The whole state. It is computed here, so that a small change does not copy a large state. */
  get value(): ShareStateValue {
    const fates = mergedFates(this.#snapshot.fates, this.#update.fates);
    const { firstPartitionCount } = this.#snapshot;
    return {
      ...this.#update,
      firstPartitionCount,
      fates,
      batches: this.#overSnapshot(this.#update.batches, this.#update.startOffset),
    };
  }

  /** The heap that the batches and the fates take. It counts for the budget, but no change of a state is refused. */
  get jobBytes(): number {
    this.#snapshotBytes ??= jobBytesOf(this.#snapshot);
    return this.#snapshotBytes + jobBytesOf(this.#update);
  }

  /** The whole state for a leader with this epoch. The workers of a restored cluster have none of its locks. */
  valueFor(leaderEpoch: number): ShareStateValue {
    return this.#isRestoredAt(leaderEpoch) ? withoutLocks(this.value) : this.value;
  }

  /** Whether no leader has written to the state since it was created or replaced. */
  get isUnused(): boolean {
    return this.#snapshot.snapshotEpoch === 0 && !this.#hasUpdate;
  }

  /** Undefined if a tool has set the offset, at an unknown epoch, and no leader has opened the state since. */
  get lastLeader(): LastShareLeader | undefined {
    const { leaderEpoch } = this.#update;
    return this.isUnused ? undefined : { leaderEpoch, epochs: this.#epochsOf(leaderEpoch) ?? [] };
  }

  /** Returns the error for a writer that another one has replaced. */
  fault({ stateEpoch, leaderEpoch, sequence }: Writer): ErrorCode | undefined {
    const last = this.#update;
    if (stateEpoch !== last.stateEpoch) return 'FENCED_STATE_EPOCH';
    if (leaderEpoch < last.leaderEpoch) return 'FENCED_LEADER_EPOCH';
    return leaderEpoch === last.leaderEpoch && sequence <= last.sequence ? 'FENCED_LEADER_EPOCH' : undefined;
  }

  /**
   * Returns the record for a change, without applying it.
   *
   * @param opened the epochs of a leader that opens the state. Only a snapshot stores them, so that updates stay
   * small
   */
  change(
    writer: Writer,
    {
      startOffset,
      batches,
      totals = this.#update.totals,
      retryClockMs = this.#update.retryClockMs,
      fates,
    }: StoredRecords,
    opened?: readonly ShareEpochStart[],
  ): ShareStateChange {
    const { snapshotEpoch, firstPartitionCount } = this.#snapshot;
    const { stateEpoch, leaderEpoch, sequence } = writer;
    const value = {
      stateEpoch,
      leaderEpoch,
      sequence,
      startOffset,
      totals,
      retryClockMs,
      fates: mergedFates(this.#update.fates, fates),
    };
    const update = mergedBatches(this.#update.batches, batches, startOffset);
    // A small write, such as the renewal of a lease, must not cause a snapshot between two usual ones.
    const changeSize = Math.max(sizeInBatches(batches), (2 * this.#snapshotSize) / (this.#snapshot.batches.length + 1));
    const stateSize = this.#snapshotSize + fateBatches(this.#snapshot);
    const partsMax = stateSize >= PARTED_BATCHES_MIN ? PARTS_MAX : 1;
    const updateBatchesMax = Math.max(UPDATE_BATCHES_MIN, Math.sqrt((stateSize * changeSize) / partsMax));
    const known = this.#epochsOf(leaderEpoch);
    const epochs = known ?? opened;
    if (epochs === known && stateEpoch === this.#snapshot.stateEpoch && !this.#isOutlived(startOffset)) {
      const { parts: part, size: closedSize } = this.#closed;
      const size = sizeInBatches(update) + fateBatches(value);
      if (size <= updateBatchesMax)
        return { kind: 'update', ...(part > 0 && { part }), value: { ...value, snapshotEpoch, batches: update } };
      if (part + 1 < partsMax && closedSize + size <= stateSize) {
        const own = mergedBatches([], batches, startOffset);
        return { kind: 'update', part: part + 1, value: { ...value, snapshotEpoch, batches: own, fates } };
      }
    }
    const all = this.#overSnapshot(update, startOffset);
    return {
      kind: 'snapshot',
      value: {
        ...value,
        snapshotEpoch: (snapshotEpoch + 1) % SNAPSHOT_EPOCH_END,
        batches: this.#isRestoredAt(leaderEpoch) ? withoutLocks({ batches: all }).batches : all,
        firstPartitionCount,
        epochs,
        fates: mergedFates(this.#snapshot.fates, value.fates),
      },
    };
  }

  /**
   * Returns the record that cuts the state where the log of a new leader diverges from that of its last one; undefined if
   * it has nothing there. After an unclean election other records get those offsets, and must not count as done.
   */
  truncation(writer: Writer, epochs: readonly ShareEpochStart[]): ShareStateChange | undefined {
    const { lastLeader } = this;
    if (lastLeader === undefined) return undefined;
    const value = this.valueFor(writer.leaderEpoch);
    const end = sharedEnd(lastLeader, epochs);
    if (end < 0 || (value.batches.at(-1)?.end ?? value.startOffset) <= end) return undefined;
    const batches = value.batches
      .filter(({ first }) => first < end)
      .map((batch) => ({ ...batch, end: Math.min(batch.end, end) }));
    const snapshotEpoch = (value.snapshotEpoch + 1) % SNAPSHOT_EPOCH_END;
    const startOffset = Math.min(value.startOffset, end);
    return {
      kind: 'snapshot',
      value: { ...value, ...writer, snapshotEpoch, startOffset, batches, fates: fatesBelow(value.fates, end) },
    };
  }

  /** Applies a record, from a change or from the log. An update of another snapshot is ignored. */
  apply({ kind, part = 0, value }: ShareStateChange): void {
    if (kind === 'snapshot') {
      this.#snapshot = value;
      this.#snapshotBytes = undefined;
      this.#snapshotSize = sizeInBatches(value.batches);
      this.#hasUpdate = false;
      this.#closed = { parts: 0, size: 0 };
      this.#update = { ...value, batches: [], fates: undefined };
    } else if (value.snapshotEpoch === this.#snapshot.snapshotEpoch) {
      if (part > this.#closed.parts) {
        const { batches, fates } = this.value;
        const size = this.#closed.size + sizeInBatches(this.#update.batches) + fateBatches(this.#update);
        this.#snapshot = { ...this.#snapshot, batches, fates };
        this.#snapshotBytes = undefined;
        this.#closed = { parts: part, size };
      }
      // The record of an update contains no state epoch, because a new one begins with a snapshot.
      this.#update = { ...value, stateEpoch: this.#snapshot.stateEpoch };
      this.#hasUpdate = true;
    }
  }

  /** Whether the start offset has passed nearly all of a large snapshot. Only the next one frees its memory. */
  #isOutlived(startOffset: Offset): boolean {
    const { batches } = this.#snapshot;
    return batches.length > OUTLIVED_BATCHES_MAX && (batches.at(-UPDATE_BATCHES_MIN)?.end ?? 0) <= startOffset;
  }

  /** A restore point may have the state of a slightly later epoch than the log. */
  #isRestoredAt(leaderEpoch: number): boolean {
    return leaderEpoch - this.#update.leaderEpoch > RESTORE_EPOCH_GAP / 2;
  }

  /** Returns the stored epochs if they are those of this leader. */
  #epochsOf(leaderEpoch: number): readonly ShareEpochStart[] | undefined {
    const { epochs } = this.#snapshot;
    return epochs?.at(-1)?.epoch === leaderEpoch ? epochs : undefined;
  }

  #overSnapshot(update: readonly StateBatch[], startOffset: Offset): readonly StateBatch[] {
    return mergedBatches(this.#snapshot.batches, update, startOffset).filter((batch) => !isUntouched(batch));
  }
}

/** Returns the state for a copy, in which no worker can claim a record. */
export function withoutLocks<State extends Pick<StoredRecords, 'batches'>>(state: State): State {
  const batches = state.batches.flatMap((batch) => {
    if (batch.lockEndMs === undefined) return batch;
    const unlocked = { ...batch, lockEndMs: undefined, lockLeftMs: undefined };
    return isUntouched(unlocked) ? [] : unlocked;
  });
  return { ...state, batches: mergedBatches(batches, [], 0) };
}

/** Number of records from the start offset on that are acknowledged or archived. */
export function completedCount({ batches }: Pick<ShareStateValue, 'batches'>): number {
  return batches.reduce((sum, { first, end, state, waitingCount = 0 }) => {
    if (state === 'delayed') return sum + Math.max(0, end - first - waitingCount);
    return state === 'acknowledged' || state === 'archived' ? sum + end - first : sum;
  }, 0);
}

/** Returns the batches with later ones laid over them, without records below the start offset. Both are in order. */
function mergedBatches(
  before: readonly StateBatch[],
  later: readonly StateBatch[],
  startOffset: Offset,
): readonly StateBatch[] {
  const merged: StateBatch[] = [];
  const add = (batch: StateBatch, first: Offset, end: Offset): void => {
    const from = Math.max(first, startOffset);
    if (from >= end) return;
    const last = merged.at(-1);
    if (last !== undefined && last.end === from && isSameState(last, batch)) {
      merged[merged.length - 1] = { ...last, end };
    } else merged.push(from === batch.first && end === batch.end ? batch : { ...batch, first: from, end });
  };
  let at = 0;
  /** The records of `before` below it are in the result or replaced. */
  let done: Offset = 0;
  const addBefore = (until: Offset): void => {
    for (let batch = before[at]; batch !== undefined && batch.first < until; batch = before[at]) {
      add(batch, Math.max(batch.first, done), Math.min(batch.end, until));
      if (batch.end > until) break;
      at++;
    }
    done = Math.max(done, until);
  };
  for (const batch of later) {
    addBefore(batch.first);
    add(batch, batch.first, batch.end);
    done = Math.max(done, batch.end);
  }
  addBefore(Number.MAX_SAFE_INTEGER);
  return merged;
}

function sizeInBatches(batches: readonly StateBatch[]): number {
  let listBytes = 0;
  for (const { waitingList, retryList } of batches) listBytes += (waitingList?.length ?? 0) + (retryList?.length ?? 0);
  return batches.length + listBytes / BATCH_BYTES;
}

function jobBytesOf({ batches, fates }: StoredRecords): number {
  const listBytes = (list: Uint8Array | undefined): number => (list === undefined ? 0 : HEAP_BYTES.list + list.length);
  let bytes = HEAP_BYTES.fate * fateCount({ fates });
  for (const { waitingList, retryList } of batches)
    bytes += HEAP_BYTES.batch + listBytes(waitingList) + listBytes(retryList);
  return bytes;
}

function fateCount({ fates }: Pick<StoredRecords, 'fates'>): number {
  return fates === undefined ? 0 : fates.failed.length + fates.cancelled.length + fates.expired.length;
}

/** Returns the number of batches that take about as many bytes as the fates. */
function fateBatches(records: Pick<StoredRecords, 'fates'>): number {
  return fateCount(records) / 8;
}

function isSameState(left: StateBatch, right: StateBatch): boolean {
  // Each delayed batch has its own count.
  if (left.state !== right.state || left.state === 'delayed') return false;
  if (left.lockEndMs !== right.lockEndMs || left.lockLeftMs !== right.lockLeftMs) return false;
  return left.deliveryCount === right.deliveryCount && left.dueMs === right.dueMs && left.passedMs === right.passedMs;
}

/** Records without a state need none in a snapshot. */
function isUntouched({ state, deliveryCount, dueMs, lockEndMs }: StateBatch): boolean {
  return state === 'available' && deliveryCount === 0 && dueMs === 0 && lockEndMs === undefined;
}
