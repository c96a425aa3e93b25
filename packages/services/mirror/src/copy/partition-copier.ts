import {
  type AbortSignalLike,
  exponentialBackoffMs,
  MalformedBytesError,
  type Offset,
  type Timer,
  withJitter,
} from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { delay, partsOf } from '@moldau/client/parts';
import type { AppendMirroredRequest, MirroredResult } from '@moldau/proto';
import { type BatchHeader, batchEndOffset, batchPlaceAt, splitBatches } from '@moldau/records';
import { type BatchReader, type Subscription, unreadableText } from '../cluster/batch-reader.ts';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { Failures } from '../cluster/failures.ts';
import { appendMirrored, type CopyPartition, type Purges } from '../cluster/mirror-calls.ts';
import { checkPassed, describeSides, resume } from '../history/comparison.ts';
import { followedStart, keepsRecords } from '../history/kept-records.ts';
import type { RepairContext } from '../history/repair.ts';
import { epochBefore } from '../history/source-epochs.ts';
import type { PointKeeper } from '../point/point-keeper.ts';
import { isOfTransaction } from '../point/point-plan.ts';
import { type CopiedTopic, CopyHistory } from './copy-history.ts';
import type { Throttle } from './throttle.ts';

const CALL_MS = 10_000;
const BACKOFF_MS_MIN = 50;
const BACKOFF_MS_MAX = 2_000;
/** Time after which failures count as a problem. Shorter ones are a change of leaders. */
const PROBLEM_AFTER_MS = 5_000;
/** Time after which a deletion that the consistent point has held back is looked at again. */
const HELD_START_MS = 500;
const NO_BYTES = new Uint8Array(0);

/** What the copiers of all partitions of a link share. */
export interface CopyContext extends Clusters, RepairContext {
  readonly reader: BatchReader;
  readonly throttle: Throttle;
  readonly point: Pick<PointKeeper, 'mark' | 'limits' | 'pointMs'>;
  readonly creditBytes: () => number;
  readonly copied: (counts: { readonly bytes: number; readonly records: number }) => void;
  /** The source has deleted these offsets before they were copied. */
  readonly skipped: (at: CopyPartition, range: { readonly start: Offset; readonly end: Offset }) => void;
}

/** The source has something that the copy must not follow. */
class Divergence extends Error {}

/**
 * Copies one partition. After a failure it asks the target where the copy ends, has the source confirm that it continues
 * the copy, and goes on there.
 */
export class PartitionCopier {
  readonly #context: CopyContext;
  readonly #at: CopyPartition;
  readonly #of: CopiedTopic;
  readonly #history: CopyHistory;
  readonly #call: Call & { readonly signal: AbortSignalLike };
  readonly #failures: Failures;
  #endOffset: Offset = 0;
  #lastEpoch = -1;
  #heldStart: Timer | undefined;
  /** The oldest deletion of the source that the copy has not followed, and the Unix ms at which it was seen. */
  #deletion: { readonly start: Offset; readonly seenMs: number } | undefined;

  constructor(context: CopyContext, at: CopyPartition, of: CopiedTopic, signal: AbortSignalLike) {
    this.#context = context;
    this.#at = at;
    this.#of = of;
    this.#history = new CopyHistory(context, of, at);
    this.#call = { timeoutMs: CALL_MS, signal };
    this.#failures = new Failures(this.#ports.clock, PROBLEM_AFTER_MS);
  }

  /** The end of the copy as this copier knows it; 0 after a failure. */
  get endOffset(): Offset {
    return this.#endOffset;
  }

  /** The source's epoch of the last batch of the copy, when this copier last resumed. */
  get lastEpoch(): number {
    return this.#lastEpoch;
  }

  /** Whether it has failed, and the source has not confirmed the copy since. */
  get isInterrupted(): boolean {
    return this.#failures.isFailing;
  }

  /** Why the copy has not advanced for some time. */
  get problem(): string | undefined {
    const { lasting } = this.#failures;
    return lasting && `partition ${this.#at.partition}: ${lasting.message}`;
  }

  /** Resolves only when the copy must not go on, with the reason. @throws MoldauError when the signal aborts */
  async run(): Promise<string> {
    const { signal } = this.#call;
    const { timers, random, logger } = this.#ports;
    for (;;) {
      try {
        await this.#copy();
      } catch (error) {
        if (error instanceof Divergence) return `partition ${this.#at.partition}: ${error.message}`;
        this.#endOffset = 0;
        const failure = failureOf(error, signal);
        const { code, message } = failure;
        logger.debug('copying is interrupted', { ...this.#at, code, reason: message });
        // Another copier is ahead. This one tries again later, and takes over if the other one has ended.
        const isOutrun = code === 'INVALID_RECORD_STATE';
        if (isOutrun) this.#failures.end();
        const bounds = { msMin: BACKOFF_MS_MIN, msMax: BACKOFF_MS_MAX };
        const waitMs = isOutrun ? BACKOFF_MS_MAX : exponentialBackoffMs(bounds, this.#failures.add(failure));
        await delay(timers, withJitter(random, waitMs, { from: 0.5, to: 1 }), signal);
      }
    }
  }

  get #ports(): ReturnType<typeof partsOf>['ports'] {
    return partsOf(this.#context.target).ports;
  }

  async #copy(): Promise<never> {
    const { reader, creditBytes } = this.#context;
    const subject = { topic: this.#of.topic, at: this.#at };
    const { copy: found, sourceRange } = await describeSides(this.#context, subject, this.#call);
    if (found.state !== 'mirroring')
      throw new MoldauError('POLICY_VIOLATION', `the topic has mirror.state=${found.state}`);
    const { start, end } = sourceRange;
    const epochs = this.#history.resume(found, followedStart({ ...subject, copy: found }, start));
    const lastEpoch = epochBefore(epochs, found.endOffset);
    const sides = { ...subject, copy: found, sourceRange, epochs, confirmedEpoch: this.#history.confirmedEpoch(found) };
    const { loss, isDoubtful } = await checkPassed(this.#context, sides, this.#call);
    this.#endOffset = found.endOffset;
    this.#lastEpoch = lastEpoch;
    if (loss !== undefined) throw new Divergence(loss.reason);
    if (isDoubtful) this.#history.release({ partition: this.#at.partition, endOffset: found.endOffset, lastEpoch });
    const isPassed = start === end && start > found.endOffset;
    const copy = isPassed ? await this.#append(found, { records: NO_BYTES, logStartOffset: start }) : found;
    this.#endOffset = copy.endOffset;
    const resumed = await resume(reader, { ...sides, copy, creditBytes: creditBytes() }, this.#call.signal);
    if ('reason' in resumed) throw new Divergence(resumed.reason);
    if (copy.endOffset === end) this.#failures.end();
    try {
      const { leaderEpoch } = resumed.of;
      if (start < end && leaderEpoch > Math.max(lastEpoch, 0))
        await this.#history.confirmedBy(leaderEpoch, copy, this.#call);
      return await this.#follow(resumed, copy, { isSaved: isDoubtful });
    } finally {
      this.#heldStart?.cancel();
      resumed.close();
    }
  }

  async #follow(subscription: Subscription, from: MirroredResult, { isSaved }: { isSaved: boolean }): Promise<never> {
    for (let copy = from; ; ) {
      this.#endOffset = copy.endOffset;
      const { records, logStartOffset } = await subscription.take(this.#call.signal);
      const { headers, fresh } = newBatches(records, copy.endOffset);
      const last = headers.at(-1);
      const purges = last && (await this.#history.admit(copy, headers, subscription, this.#call));
      const keepsStart = !isSaved && keepsRecords({ topic: this.#of.topic, at: this.#at, copy });
      const wanted = Math.min(
        keepsStart ? 0 : logStartOffset,
        last === undefined ? copy.endOffset : batchEndOffset(last),
      );
      // Records that were deleted before they were copied must not become a gap that readers pass unawares.
      const start = wanted > copy.endOffset || wanted <= copy.logStartOffset ? wanted : this.#deletableUpTo(wanted);
      this.#heldStart?.cancel();
      if (wanted > Math.max(start, copy.logStartOffset))
        this.#heldStart = this.#ports.timers.after(HELD_START_MS, () => subscription.repeatStart());
      await this.#markTransactions(copy, headers);
      if (fresh.length > 0 || start > copy.logStartOffset) {
        copy = await this.#append(copy, { records: fresh, logStartOffset: start, ...purges });
        this.#failures.end();
      }
      if (last !== undefined) this.#history.reached();
      subscription.done(records.length);
    }
  }

  /** The groups of a point that is older than a deletion may need the records, also in a topic without transactions. */
  #deletableUpTo(wanted: Offset): Offset {
    const { point } = this.#context;
    this.#deletion ??= { start: wanted, seenMs: this.#ports.clock.wallMs() };
    const { start, seenMs } = this.#deletion;
    if (point.pointMs > 0 && point.pointMs < seenMs) return 0;
    this.#deletion = undefined;
    return Math.min(start, wanted, point.limits(this.#at).startOffset);
  }

  async #markTransactions(
    { endOffset, logStartOffset }: MirroredResult,
    headers: readonly BatchHeader[],
  ): Promise<void> {
    const fresh = headers.filter(({ baseOffset }) => baseOffset >= endOffset);
    // A copy that ends before its mark has lost records, so the mark does not lie among these batches.
    const offset = fresh[0]?.baseOffset;
    if (offset === undefined || !fresh.some(isOfTransaction)) return;
    const { topicId, partition } = this.#at;
    const mark = { topicId, partition, startOffset: logStartOffset, stableOffset: offset, endOffset: offset };
    await this.#context.point.mark(mark);
  }

  async #append(
    { endOffset: expectedEnd }: MirroredResult,
    append: Pick<AppendMirroredRequest, 'records' | 'logStartOffset'> & Partial<Purges>,
  ): Promise<MirroredResult> {
    const { records, logStartOffset } = append;
    const { target, throttle, copied, skipped } = this.#context;
    const { clock, timers } = this.#ports;
    const waitMs = throttle.reserve(records.length, clock.nowMs());
    if (waitMs > 0) await delay(timers, waitMs, this.#call.signal);
    const resumesAt = Math.min(logStartOffset, batchPlaceAt(records)?.baseOffset ?? logStartOffset);
    const result = await appendMirrored(target, this.#at, { ...append, expectedEnd }, this.#call);
    copied({ bytes: records.length, records: Math.max(result.endOffset - Math.max(expectedEnd, resumesAt), 0) });
    // A new copy begins where the source does.
    if (expectedEnd > 0 && resumesAt > expectedEnd) skipped(this.#at, { start: expectedEnd, end: resumesAt });
    return result;
  }
}

/** Returns the headers of all batches, and the bytes of those that the copy lacks. @throws Divergence */
function newBatches(records: Uint8Array, copyEnd: Offset): { headers: BatchHeader[]; fresh: Uint8Array } {
  const batches = splitOrDiverge(records, copyEnd);
  const next = batches.find(({ header }) => batchEndOffset(header) > copyEnd);
  if (next !== undefined && next.header.baseOffset < copyEnd)
    throw new Divergence(`the source has lost records: the copy ends at offset ${copyEnd}, within one of its batches`);
  return { headers: batches.map(({ header }) => header), fresh: records.subarray(next?.position ?? records.length) };
}

/** @throws Divergence */
function splitOrDiverge(records: Uint8Array, offset: Offset): ReturnType<typeof splitBatches> {
  try {
    return splitBatches(records);
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    throw new Divergence(unreadableText(offset, error));
  }
}
