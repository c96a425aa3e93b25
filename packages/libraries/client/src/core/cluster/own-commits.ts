// A coordinator confirms a commit when it is decided, and writes its markers afterwards. Until then the partitions and
// groups answer as if the transaction were open. The reads of the same client wait for that, and not the commit: so
// commits stay as quick, and a partition that is unavailable delays only its own readers.

import { type AbortSignalLike, type Offset, RecentlyUsed } from '@moldau/base';
import { type PartitionName, partitionKey } from '../base/partition-name.ts';
import { backoffMs, delay } from '../base/waiting.ts';
import type { ClientPorts } from '../ports/ports.ts';

/** Longest wait of a read. A marker takes some ms, but an earlier open transaction hides the commit until it ends. */
const WAIT_MS_MAX = 5_000;
/** Number of partitions, and of groups, that are remembered. The least recently used one is removed first. */
const KEPT_MAX = 10_000;

export interface OwnOffset extends PartitionName {
  readonly offset: Offset;
}

/** The offset after the last record of a transaction. */
export interface OwnEnd extends OwnOffset {
  readonly topicId: string;
}

/** What the latest transactions of a client have committed, until one of its reads has waited for it. */
export class OwnCommits {
  readonly #ports: ClientPorts;
  readonly #ends = new RecentlyUsed<string, OwnEnd>({ entriesMax: KEPT_MAX });
  readonly #groups = new RecentlyUsed<string, readonly OwnOffset[]>({ entriesMax: KEPT_MAX });

  constructor(ports: ClientPorts) {
    this.#ports = ports;
  }

  addEnd(end: OwnEnd): void {
    const known = this.endOf(end);
    if (known?.topicId !== end.topicId || known.offset < end.offset) this.#ends.set(partitionKey(end), end);
  }

  endOf(partition: PartitionName): OwnEnd | undefined {
    return this.#ends.get(partitionKey(partition));
  }

  /** Keeps the end of a later commit. */
  forgetEnd(end: OwnEnd): void {
    if (this.endOf(end) === end) this.#ends.delete(partitionKey(end));
  }

  /** One marker ends the transaction for all offsets of a group, so any of them show whether it is written. */
  addOffsets(groupId: string, offsets: readonly OwnOffset[]): void {
    if (offsets.length > 0) this.#groups.set(groupId, offsets);
  }

  offsetsOf(groupId: string): readonly OwnOffset[] | undefined {
    return this.#groups.get(groupId);
  }

  /** Keeps the offsets of a later commit. */
  forgetOffsets(groupId: string, offsets: readonly OwnOffset[]): void {
    if (this.#groups.get(groupId) === offsets) this.#groups.delete(groupId);
  }

  /**
   * Repeats a read until it shows the commits. After a part of the time it warns, and returns the last result.
   *
   * @param read returns as `hidden` the fields that name a commit which its result lacks
   * @throws MoldauError of the read or the signal
   */
  async readUntilVisible<T>(
    read: (timeoutMs: number) => Promise<{ readonly result: T; readonly hidden: object | undefined }>,
    { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignalLike | undefined },
  ): Promise<T> {
    const { clock, timers, random, logger } = this.#ports;
    const deadlineMs = clock.nowMs() + timeoutMs;
    let giveUpMs: number | undefined;
    for (let attempts = 1; ; attempts++) {
      const { result, hidden } = await read(Math.max(Math.ceil(deadlineMs - clock.nowMs()), 1));
      if (hidden === undefined) return result;
      // The first read may have waited for a new leader, which gets its marker only then.
      giveUpMs ??= clock.nowMs() + Math.min(WAIT_MS_MAX, (deadlineMs - clock.nowMs()) / 2);
      const waitMs = backoffMs(random, attempts);
      if (clock.nowMs() + waitMs >= giveUpMs) {
        const reason =
          'the result may lack a transaction that this client has committed: another transaction is still open there, or the commit is not replicated yet';
        logger.warn('client.commit_not_visible', { ...hidden, reason });
        return result;
      }
      await delay(timers, waitMs, signal);
    }
  }
}
