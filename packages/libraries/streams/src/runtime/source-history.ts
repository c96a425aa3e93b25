import { CopyHistory, type FetchedRange, type HistoryCheck, type HistoryMark } from '@moldau/client';
import { TopologyError } from '../topology-error.ts';
import type { Context } from './context.ts';
import { decodeMetadata, type OffsetMetadata } from './offset-metadata.ts';
import { remedyText } from './positions.ts';
import type { SourceQueue } from './source-queue.ts';

/** The time of a mark moves even while no records come. That alone causes a commit only so often. */
const IDLE_COMMIT_MS = 60_000;

/**
 * Stops the instance if a source has dropped tombstones which its task has not read. The task cannot repair that: results
 * and other stores were computed from the deleted rows. A loss that an operator has accepted stays in its commits.
 */
export class SourceHistory implements HistoryCheck {
  readonly #copy: CopyHistory;
  readonly #queue: SourceQueue;
  #mark: HistoryMark;
  #missedDeletionsAtMs: number | undefined;
  /** An acceptance holds for what the first fetch shows. */
  #isAccepted: boolean;
  #isBroken = false;

  /** @throws TopologyError if the topic was created again */
  constructor({ settings, logger, counters, clock, plan, fail }: Context, queue: SourceQueue) {
    const { topic, partition, offset, metadata } = queue;
    this.#queue = queue;
    const { applicationId, client } = settings;
    const { streamTimeMs, cleanOffset, currentAtMs, missedDeletionsAtMs, accepted } = decodeMetadata(metadata);
    this.#mark = { cleanOffset, currentAtMs };
    this.#missedDeletionsAtMs = missedDeletionsAtMs;
    this.#isAccepted = accepted !== undefined;
    /** Returns the error, unless the loss is accepted. */
    const noteLoss = (atMs: number, reason: string, preparation: string): TopologyError | undefined => {
      counters.missedDeletions++;
      if (!this.#isAccepted) {
        const remedy = remedyText(applicationId, preparation);
        return new TopologyError(`application ${applicationId} has missed deletions: ${reason}. ${remedy}`);
      }
      this.#missedDeletionsAtMs = atMs;
      logger.warn('streams.deletions_missed', { topic, partition, reason });
      return undefined;
    };
    const recreatedAtMs = plan.recreatedAtMs(topic) ?? -1;
    if (recreatedAtMs > (missedDeletionsAtMs ?? -1)) {
      const reason = `topic ${topic} was deleted and created again, and the table keeps the rows of the old topic`;
      const error = noteLoss(
        recreatedAtMs,
        reason,
        `set the offsets of ${topic} with "moldau group seek ${applicationId} --allow-internal"`,
      );
      if (error !== undefined) throw error;
    }
    const hasRows = streamTimeMs >= 0 && offset > 0n;
    this.#copy = new CopyHistory(client, {
      topic,
      partition,
      resume: hasRows ? { offset, ...this.#mark } : undefined,
      onBroken: ({ message }) => {
        const error = noteLoss(Math.floor(clock.wallMs()), message, 'write the tombstones again');
        this.#isBroken = error !== undefined;
        if (error !== undefined) fail(error);
      },
    });
  }

  admit(range: FetchedRange): ReturnType<HistoryCheck['admit']> {
    const verdict = this.#isBroken ? 'later' : this.#copy.admit(range);
    if (verdict === 'take') this.#isAccepted = false;
    this.#queue.cleanOffset = BigInt(range.purge?.cleanOffset ?? 0);
    return this.#isBroken ? 'later' : verdict;
  }

  failedOver(): void {
    this.#copy.failedOver();
  }

  /** Returns what to commit with this offset. */
  report(
    offset: bigint,
    { isIdle }: { readonly isIdle: boolean },
  ): Pick<OffsetMetadata, keyof HistoryMark | 'missedDeletionsAtMs' | 'accepted'> {
    // The copy begins a new history at a break. The next start must find the break again.
    const mark = this.#isBroken ? this.#mark : this.#copy.markAt(offset);
    const isDue = !isIdle || (mark.currentAtMs ?? 0) - (this.#mark.currentAtMs ?? 0) >= IDLE_COMMIT_MS;
    this.#mark = isDue ? mark : { ...mark, currentAtMs: this.#mark.currentAtMs };
    return {
      ...this.#mark,
      missedDeletionsAtMs: this.#missedDeletionsAtMs,
      accepted: this.#isAccepted ? 1 : undefined,
    };
  }
}
