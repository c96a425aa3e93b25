import { assert, type MetadataOffset } from '@moldau/base';
import type { Replica } from '../membership/replica.ts';
import type { SnapshotMeta } from '../snapshot/snapshot-meta.ts';

interface Inflight {
  readonly lastIndex: MetadataOffset;
  readonly bytes: number;
}

/** A snapshot transfer to one follower. At most one read or chunk is in progress. */
export interface SnapshotTransfer {
  readonly snapshot: SnapshotMeta;
  readonly positionBytes: number;
  readonly reading: boolean;
}

/**
 * A leader's knowledge of one follower. `match` is proven; `next` is a guess that rejections correct.
 *
 *   probe      one append at a time until one is accepted        -> replicate (accepted), snapshot (next entry compacted)
 *   replicate  appends are pipelined within the window           -> probe (rejected), snapshot
 *   snapshot   one chunk at a time                               -> replicate (installed)
 */
export class Progress {
  replica: Replica;
  mode: 'probe' | 'replicate' | 'snapshot' = 'probe';
  match: MetadataOffset = 0;
  next: MetadataOffset;
  /** Time of the last message from it, of any kind. */
  contactMs: number;
  /** The last time at which it is known to have had the leader's whole log; undefined if never. */
  caughtUpMs: number | undefined;
  /** The leader's last index at an earlier time. When the follower matches it, it was caught up at that time. */
  #mark: { readonly index: MetadataOffset; readonly nowMs: number } | undefined;
  /** The newest leadership confirmation round that it has answered. */
  confirmedRound = 0;
  /** The last commit index sent to it. */
  toldCommitIndex: MetadataOffset = 0;
  /** Whether an append is unanswered in probe mode. The next one is sent after the response or with the heartbeat. */
  probing = false;
  transfer: SnapshotTransfer | undefined;
  #inflights: Inflight[] = [];
  #inflightBytes = 0;

  constructor(replica: Replica, next: MetadataOffset, nowMs: number) {
    this.replica = replica;
    this.next = next;
    this.contactMs = nowMs;
  }

  hasRoom(limits: { readonly inflightMessagesMax: number; readonly inflightBytesMax: number }): boolean {
    return this.#inflights.length < limits.inflightMessagesMax && this.#inflightBytes < limits.inflightBytesMax;
  }

  /** Records an append sent ahead in replicate mode. `next` assumes that it arrives. */
  sent(lastIndex: MetadataOffset, bytes: number): void {
    assert(this.mode === 'replicate' && lastIndex >= this.next, 'appends are sent in order', {
      lastIndex,
      next: this.next,
    });
    this.next = lastIndex + 1;
    this.#inflights.push({ lastIndex, bytes });
    this.#inflightBytes += bytes;
  }

  /** Returns whether `match` advanced. */
  accepted(matchIndex: MetadataOffset): boolean {
    const moved = matchIndex > this.match;
    this.match = Math.max(this.match, matchIndex);
    this.#forgetInflights(this.match);
    if (this.mode === 'snapshot' && this.transfer !== undefined && this.match < this.transfer.snapshot.index)
      return moved;
    if (this.mode !== 'replicate') {
      this.mode = 'replicate';
      this.probing = false;
      this.transfer = undefined;
      this.next = this.match + 1;
    }
    this.next = Math.max(this.next, this.match + 1);
    return moved;
  }

  /** Updates `caughtUpMs` after a response, when the leader's log ends with `lastIndex`. */
  compare(lastIndex: MetadataOffset, nowMs: number): void {
    if (this.match >= lastIndex) this.caughtUpMs = nowMs;
    else if (this.#mark !== undefined && this.match < this.#mark.index) return;
    else this.caughtUpMs = this.#mark?.nowMs;
    this.#mark = { index: lastIndex, nowMs };
  }

  /** The follower lacks the entry before `next`: probe again from a position that may agree. */
  rejected(next: MetadataOffset): void {
    this.mode = 'probe';
    this.probing = false;
    this.next = Math.max(next, this.match + 1);
    this.#forgetInflights(Number.MAX_SAFE_INTEGER);
  }

  beginSnapshot(snapshot: SnapshotMeta): void {
    this.mode = 'snapshot';
    this.transfer = { snapshot, positionBytes: 0, reading: false };
    this.#forgetInflights(Number.MAX_SAFE_INTEGER);
  }

  #forgetInflights(through: MetadataOffset): void {
    let count = 0;
    for (const inflight of this.#inflights) {
      if (inflight.lastIndex > through) break;
      this.#inflightBytes -= inflight.bytes;
      count += 1;
    }
    this.#inflights.splice(0, count);
  }
}
