// Moldau's brokers say how far they have dropped tombstones. For other brokers, two things together make a loss possible:
// the log lacks an offset that the reader has not read, and the reader was last up to date more than
// `delete.retention.ms` ago. A copy is up to date when it begins, because an empty copy needs no tombstone.
import type { Offset } from '@moldau/base';
import { cleanOffsetAfterRead, continuesHistory } from '@moldau/records';
import { LogTruncatedError, MissedDeletionsError, type MoldauError } from '../../core/base/errors.ts';
import type { PartitionName } from '../../core/base/partition-name.ts';
import type { FetchedRange, HistoryCheck } from '../../core/consumer/fetch/history-check.ts';
import type { BaseClient } from '../base-client.ts';
import { CaughtUp } from './caught-up.ts';
import { TombstoneRetention } from './tombstone-retention.ts';

/** A shorter pause never makes a first read start over. With a tiny `delete.retention.ms` it would never end. */
const PAUSE_MS_MIN = 60_000;

/** What to store with the offset of a copy, so that it can resume. */
export interface HistoryMark {
  /** The copy needs no tombstone below it. Missing if it is not above the offset. */
  readonly cleanOffset?: number | undefined;
  /** Unix time at which the copy was last up to date. Missing if the brokers say how far they have dropped tombstones. */
  readonly currentAtMs?: number | undefined;
}

/** Options of a {@link CopyHistory}. */
export interface CopyHistoryOptions extends PartitionName {
  /** Where the copy resumes, with the mark that was stored there. Missing for an empty copy. */
  readonly resume?: (HistoryMark & { readonly offset: bigint }) | undefined;
  /** With it the consumer does not fail, but calls it and reads on. */
  readonly onBroken?: ((error: MoldauError) => void) | undefined;
}

/**
 * Guards state that is built from one partition, for the option `history` of a consumer. The consumer fails with a
 * `MissedDeletionsError` if compaction may have dropped tombstones that it has not read, and with a `LogTruncatedError`
 * if the topic was created again.
 */
export class CopyHistory implements HistoryCheck {
  readonly #client: BaseClient;
  readonly #options: CopyHistoryOptions;
  readonly #retention: TombstoneRetention;
  #topicId: string | undefined;
  /** The offset after the admitted records; undefined while the copy is empty. */
  #position: Offset | undefined;
  #cleanOffset: Offset | undefined;
  /** The end that a copy which began empty has not reached yet. */
  #firstEnd: Offset | undefined;
  #fetched: CaughtUp;
  /** The same for the offsets that the owner has stored, which lag behind the fetched ones. */
  #stored: CaughtUp;
  #heardMs: number;
  #isJudgedByTime: boolean;
  #hasWarned = false;

  constructor(client: BaseClient, options: CopyHistoryOptions) {
    const { resume } = options;
    this.#client = client;
    this.#options = options;
    this.#retention = new TombstoneRetention(client, options.topic);
    this.#position = resume && Number(resume.offset);
    this.#cleanOffset = resume && (resume.cleanOffset ?? 0);
    this.#heardMs = client.ports.clock.wallMs();
    this.#fetched = new CaughtUp(resume?.currentAtMs ?? this.#heardMs);
    this.#stored = new CaughtUp(resume?.currentAtMs ?? this.#heardMs);
    this.#isJudgedByTime = resume?.currentAtMs !== undefined;
  }

  /** Returns the mark of a copy that has the records below this offset. */
  markAt(offset: bigint): HistoryMark {
    const cleanOffset = this.#cleanOffset ?? 0;
    return {
      ...(cleanOffset > offset && { cleanOffset }),
      ...(this.#isJudgedByTime && { currentAtMs: Math.floor(this.#stored.atMs(Number(offset))) }),
    };
  }

  admit(range: FetchedRange): 'take' | 'later' | MoldauError {
    const { onBroken } = this.#options;
    const nowMs = this.#client.ports.clock.wallMs();
    const verdict = this.#position === undefined ? 'take' : this.#judge(range, this.#position, nowMs);
    if (verdict !== 'take') {
      if (verdict === 'later' || onBroken === undefined) return verdict;
      onBroken(verdict);
    }
    if (verdict !== 'take' || (this.#position === undefined && range.batches.length > 0)) this.#begin(range, nowMs);
    this.#take(range, nowMs);
    return 'take';
  }

  failedOver(): void {
    this.#topicId = undefined;
  }

  #judge(range: FetchedRange, position: Offset, nowMs: number): 'take' | 'later' | MoldauError {
    const { topic, partition } = this.#options;
    const { topicId, start, purge } = range;
    const missed = (why: string): MoldauError =>
      new MissedDeletionsError(
        `partition ${partition} of ${topic} was read up to offset ${position}, and ${why}: state that is built from it may have deleted keys`,
        { topic, partition },
      );
    // In a cluster without topic ids, the id is the name.
    if (topicId !== topic && topicId !== (this.#topicId ?? topicId)) {
      const message = `the topic ${topic} was deleted and created again, so it lacks the records that were read`;
      return new LogTruncatedError(message, { topic, partition, divergentOffset: 0n });
    }
    if (start > position) return missed(`its records up to ${start} were skipped or have expired`);
    if (!continuesHistory({ position: start, cleanOffset: this.#cleanOffset }, purge))
      return missed(`compaction has dropped tombstones or markers up to ${purge?.purgeOffset}`);
    if (purge !== undefined || !hasGap(range)) return 'take';

    const behindMs = nowMs - this.#fetched.atMs(start);
    const isFirstRead = this.#firstEnd !== undefined;
    if (isFirstRead && behindMs < PAUSE_MS_MIN) return 'take';
    const retentionMs = this.#retention.ms();
    if (retentionMs === undefined) return 'later';
    if (behindMs < retentionMs) return 'take';
    const error = missed(
      `was compacted while its reader was behind for more than delete.retention.ms (${retentionMs})`,
    );
    if (!isFirstRead || nowMs - this.#heardMs >= Math.max(retentionMs, PAUSE_MS_MIN)) return error;
    // Another read from the start would be as slow.
    if (!this.#hasWarned)
      this.#client.ports.logger.warn('consumer.read_outlasts_tombstones', { topic, partition, reason: error.message });
    this.#hasWarned = true;
    return 'take';
  }

  /** Starts a history. After a reported break, only a further one counts. */
  #begin({ start, end }: FetchedRange, nowMs: number): void {
    this.#position = start;
    this.#cleanOffset = undefined;
    this.#firstEnd = end;
    this.#fetched = new CaughtUp(nowMs);
    this.#stored = new CaughtUp(nowMs);
  }

  #take({ topicId, start, batches, end, purge }: FetchedRange, nowMs: number): void {
    const last = batches.at(-1);
    if (topicId !== this.#options.topic) this.#topicId = topicId;
    if (last !== undefined) {
      this.#position = Math.max(start, last.baseOffset + last.lastOffsetDelta + 1);
      this.#cleanOffset = cleanOffsetAfterRead({ cleanOffset: this.#cleanOffset }, purge);
      this.#isJudgedByTime = purge === undefined;
      if (this.#position >= (this.#firstEnd ?? 0)) this.#firstEnd = undefined;
    }
    // An answer may have waited for days in the socket of a frozen process. It is only known to follow the previous one.
    for (const each of [this.#fetched, this.#stored]) each.note({ offset: end, atMs: this.#heardMs });
    this.#fetched.atMs(this.#position ?? start);
    this.#heardMs = nowMs;
  }
}

/** Whether compaction has removed a record of these batches, or one before them that was asked for. */
function hasGap({ start, batches }: FetchedRange): boolean {
  let next = start;
  for (const { baseOffset, lastOffsetDelta, recordCount } of batches) {
    if (baseOffset > next || recordCount <= lastOffsetDelta) return true;
    next = baseOffset + lastOffsetDelta + 1;
  }
  return false;
}
