import type { Offset } from '@moldau/base';
import type { CoordinatorLog } from '../runtime/coordinator-log.ts';
import type { GroupShard } from './group-shard.ts';
import { type GroupRecord, isOfGroup } from './records.ts';

/** Number of bytes that one step writes, which keeps turns short. */
const SLICE_BYTES = 128 * 1024;
const RECORDS_PER_BATCH = 1000;
/** Factor by which the log must grow after a trim before it is rewritten again. */
const GROWTH = 3;

interface Rewrite {
  /** Log end offset when the rewrite began. All records below it are replaced. */
  readonly from: Offset;
  readonly groups: string[];
  /** End offset of the last rewritten record; undefined until all are written. */
  end: Offset | undefined;
  startedBytes: number;
}

/**
 * Keeps the log of the groups short while it is not compacted. When the log has grown, the latest record of
 * every key is appended again, one group after the other, and the log start offset moves to where the rewrite began.
 * Other writes continue in the meantime. The log is correct at every moment: each key that existed at the beginning has
 * a later record, because it was rewritten, changed or deleted since. The log start offset moves only after all of
 * these records are replicated.
 *
 * Only clusters below level 6 need this, because older versions may still open their log. From that level on the topic
 * is compacted: a rewritten offset would replace that of an open transaction, which is before it in the log. A snapshot
 * beside the log would be a second kind of state to replicate.
 */
export class GroupTrim {
  readonly #shard: GroupShard;
  readonly #log: CoordinatorLog<GroupRecord>;
  readonly #bytesMin: number;
  readonly #isCompacted: () => boolean;
  #rewrite: Rewrite | undefined;
  #bytesAfter = 0;

  /** @param isCompacted whether the log's cleaner removes superseded records instead */
  constructor(shard: GroupShard, log: CoordinatorLog<GroupRecord>, bytesMin: number, isCompacted: () => boolean) {
    this.#shard = shard;
    this.#log = log;
    this.#bytesMin = bytesMin;
    this.#isCompacted = isCompacted;
  }

  step(): void {
    if (this.#isCompacted()) {
      // A rewrite that has begun does no harm: it has only repeated records.
      this.#rewrite = undefined;
      return;
    }
    if (this.#rewrite === undefined) {
      if (this.#log.bytes < Math.max(this.#bytesMin, GROWTH * this.#bytesAfter)) return;
      const { snapshots, offsets, modern } = this.#shard;
      const groups = [...new Set([...snapshots.keys(), ...offsets.keys(), ...modern.groups.keys()])];
      this.#rewrite = { from: this.#log.endOffset, groups, end: undefined, startedBytes: this.#log.bytes };
    }
    const rewrite = this.#rewrite;
    if (rewrite.end === undefined) this.#write(rewrite);
    if (rewrite.end === undefined || this.#log.highWatermark < rewrite.end) return;
    this.#rewrite = undefined;
    this.#bytesAfter = this.#log.bytes - rewrite.startedBytes;
    this.#log.restartBytes(this.#bytesAfter);
    this.#log.trimTo(rewrite.from);
  }

  #write(rewrite: Rewrite): void {
    const endBytes = this.#log.bytes + SLICE_BYTES;
    while (this.#log.bytes < endBytes) {
      const groupId = rewrite.groups.pop();
      if (groupId === undefined) {
        rewrite.end = this.#log.endOffset;
        return;
      }
      if (this.#log.step(isOfGroup(groupId), () => this.#writeGroup(groupId)) !== true) {
        // The log rejects writes now. The group is written again later; the records that were already written do no
        // harm.
        rewrite.groups.push(groupId);
        return;
      }
    }
  }

  /** Returns whether all records of the group are in the log. */
  #writeGroup(groupId: string): boolean {
    const value = this.#shard.snapshots.get(groupId);
    if (value !== undefined && !this.#append([{ kind: 'group', group: groupId, value }])) return false;
    const parts = [...(this.#shard.modern.groups.get(groupId)?.stored.records() ?? [])];
    if (parts.length > 0 && !this.#append(parts)) return false;
    let records: GroupRecord[] = [];
    for (const { topic, partition, entry } of [...(this.#shard.offsets.get(groupId)?.latest() ?? [])]) {
      records.push({ kind: 'offset', group: groupId, topic, partition, value: entry });
      if (records.length < RECORDS_PER_BATCH) continue;
      if (!this.#append(records)) return false;
      records = [];
    }
    return records.length === 0 || this.#append(records);
  }

  /** Appends records. The high watermark shows when they are replicated. */
  #append(records: readonly GroupRecord[]): boolean {
    return this.#shard.write(records, () => undefined);
  }
}
