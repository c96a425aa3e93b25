import { type AbortSignalLike, exponentialBackoffMs, MalformedBytesError, type Offset, withJitter } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { delay, partsOf } from '@moldau/client/parts';
import type { BatchIdentity } from '@moldau/proto';
import { batchEndOffset, batchPlaceAt, parseBatchHeader, splitBatches } from '@moldau/records';
import { type BatchReader, EpochMismatch, type Subscription } from '../cluster/batch-reader.ts';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { appendMirrored, type CopyPartition, describeMirrored } from '../cluster/mirror-calls.ts';
import { rangeOf } from '../cluster/offset-range.ts';
import { continuesCopy } from './same-batch.ts';
import type { Throttle } from './throttle.ts';

const CALL_MS = 10_000;
const BACKOFF_MS_MIN = 50;
const BACKOFF_MS_MAX = 2_000;
/** Time after which failures count as a problem. Shorter ones are a change of leaders. */
const PROBLEM_AFTER_MS = 5_000;
/**
 * Delay before a source that seems too short is asked again, with new metadata. A deposed leader may name an old end.
 */
const SHORT_CONFIRMED_MS = 1_000;
const NO_BYTES = new Uint8Array(0);

/** What the copiers of all partitions of a link share. */
export interface CopyContext extends Clusters {
  readonly reader: BatchReader;
  readonly throttle: Throttle;
  readonly creditBytes: () => number;
  readonly isCompacted: (topic: string) => boolean;
  readonly copied: (counts: { readonly bytes: number; readonly records: number }) => void;
  /** The source has deleted these offsets before they were copied. */
  readonly skipped: (at: CopyPartition, range: { readonly start: Offset; readonly end: Offset }) => void;
}

/** The source has something that the copy must not follow. */
class Divergence extends Error {}

/** The offsets of the copy, as of the last response of its leader. */
interface Position {
  readonly logStartOffset: Offset;
  readonly endOffset: Offset;
}

/**
 * Copies one partition. After a failure it asks the target where the copy ends, finds the last batch of the copy in the
 * source, and continues after it. Compaction can remove that batch, and a producer's retry can write it again after a
 * loss. In both cases the copier has the source confirm the batch's epoch.
 */
export class PartitionCopier {
  readonly #context: CopyContext;
  readonly #at: CopyPartition;
  readonly #sourceTopicId: string;
  readonly #call: Call & { readonly signal: AbortSignalLike };
  #failing: { readonly sinceMs: number; count: number; message: string } | undefined;
  #shortSinceMs: number | undefined;
  /** The last batch that this copier has appended, with its epoch in the source. The copy has only its own epochs. */
  #appended: { readonly endOffset: Offset; readonly epoch: number } | undefined;

  constructor(context: CopyContext, at: CopyPartition, sourceTopicId: string, signal: AbortSignalLike) {
    this.#context = context;
    this.#at = at;
    this.#sourceTopicId = sourceTopicId;
    this.#call = { timeoutMs: CALL_MS, signal };
  }

  /** Why the copy has not advanced for some time. */
  get problem(): string | undefined {
    const failing = this.#failing;
    const isLasting = failing !== undefined && this.#ports.clock.nowMs() - failing.sinceMs >= PROBLEM_AFTER_MS;
    return isLasting ? `partition ${this.#at.partition}: ${failing.message}` : undefined;
  }

  /** Resolves only when the copy must not go on, with the reason. @throws MoldauError when the signal aborts */
  async run(): Promise<string> {
    const { signal } = this.#call;
    const { clock, timers, random, logger } = this.#ports;
    for (;;) {
      try {
        await this.#copy();
      } catch (error) {
        if (error instanceof Divergence) return `partition ${this.#at.partition}: ${error.message}`;
        const { code, message } = failureOf(error, signal);
        logger.debug('copying is interrupted', { ...this.#at, code, reason: message });
        // Another copier is ahead. This one tries again later, and takes over if the other one has ended.
        const isOutrun = code === 'INVALID_RECORD_STATE';
        const failing = this.#failing ?? { sinceMs: clock.nowMs(), count: 0, message };
        this.#failing = isOutrun ? undefined : { ...failing, count: failing.count + 1, message };
        const bounds = { msMin: BACKOFF_MS_MIN, msMax: BACKOFF_MS_MAX };
        const waitMs = isOutrun ? BACKOFF_MS_MAX : exponentialBackoffMs(bounds, failing.count + 1);
        await delay(timers, withJitter(random, waitMs, { from: 0.5, to: 1 }), signal);
      }
    }
  }

  get #ports(): ReturnType<typeof partsOf>['ports'] {
    return partsOf(this.#context.target).ports;
  }

  async #copy(): Promise<never> {
    const { source, target, reader, creditBytes } = this.#context;
    const copy = await describeMirrored(target, this.#at, this.#call);
    if (copy.state !== 'mirroring')
      throw new MoldauError('POLICY_VIOLATION', `the topic has mirror.state=${copy.state}`);
    const { metadata } = partsOf(source);
    await metadata.ask([this.#at.topic]);
    const { start, end } = await rangeOf(source, this.#at, this.#call);
    if (metadata.topic(this.#at.topic)?.topicId !== this.#sourceTopicId)
      throw new MoldauError('UNKNOWN_TOPIC_ID', 'the source has another topic of this name');
    this.#checkLength({ sourceEnd: end, copyEnd: copy.endOffset });
    const position = start === end && start > copy.endOffset ? await this.#append(copy, NO_BYTES, start) : copy;
    const last = copy.endOffset > start ? copy.lastBatch : undefined;
    const offset = Math.max(start, last?.baseOffset ?? position.endOffset);
    const wanted = { ...this.#at, topicId: this.#sourceTopicId, offset, creditBytes: creditBytes() };
    const subscription = reader.subscribe(wanted);
    if (position.endOffset === end) this.#failing = undefined;
    try {
      return await this.#follow(subscription, position, last);
    } finally {
      subscription.close();
    }
  }

  #checkLength({ sourceEnd, copyEnd }: { readonly sourceEnd: Offset; readonly copyEnd: Offset }): void {
    if (sourceEnd >= copyEnd) {
      this.#shortSinceMs = undefined;
      return;
    }
    const nowMs = this.#ports.clock.nowMs();
    this.#shortSinceMs ??= nowMs;
    const message = `the source has lost records: it ends at offset ${sourceEnd}, the copy at ${copyEnd}`;
    if (nowMs - this.#shortSinceMs >= SHORT_CONFIRMED_MS) throw new Divergence(message);
    throw new MoldauError('LOG_TRUNCATED', message);
  }

  async #follow(subscription: Subscription, from: Position, last: BatchIdentity | undefined): Promise<never> {
    let position = from;
    let unconfirmed = last;
    for (;;) {
      const { records, logStartOffset } = await subscription.take(this.#call.signal);
      const fresh = this.#newBatches(records, position.endOffset, unconfirmed);
      if (unconfirmed !== undefined && records.length > 0 && this.#appended?.endOffset === position.endOffset) {
        const isLastGone = fresh.bytes.length === records.length;
        if (isLastGone || parseBatchHeader(records).leaderEpoch !== this.#appended.epoch) {
          subscription.close();
          return await this.#followEpoch(position, this.#appended.epoch);
        }
      }
      if (records.length > 0) unconfirmed = undefined;
      const start = Math.min(logStartOffset, fresh.endOffset);
      if (fresh.bytes.length > 0 || start > position.logStartOffset) {
        position = await this.#append(position, fresh.bytes, start);
        if (fresh.epoch !== undefined) this.#appended = { endOffset: fresh.endOffset, epoch: fresh.epoch };
        this.#failing = undefined;
      }
      subscription.done(records.length);
    }
  }

  /** Continues at the end of the copy, if this epoch of the source reaches that far. @throws Divergence */
  async #followEpoch(position: Position, lastFetchedEpoch: number): Promise<never> {
    const { reader, creditBytes } = this.#context;
    const from = { ...this.#at, topicId: this.#sourceTopicId, offset: position.endOffset, lastFetchedEpoch };
    const subscription = reader.subscribe({ ...from, creditBytes: creditBytes() });
    try {
      return await this.#follow(subscription, position, undefined);
    } catch (error) {
      if (!(error instanceof EpochMismatch)) throw error;
      if (error.provesLoss)
        throw new Divergence(
          `the source has lost records: it had other ones than the copy before offset ${from.offset}`,
        );
      this.#appended = undefined;
      throw error;
    } finally {
      subscription.close();
    }
  }

  /** Returns the batches that the copy lacks, and the epoch of the last one. @throws Divergence */
  #newBatches(
    records: Uint8Array,
    copyEnd: Offset,
    last: BatchIdentity | undefined,
  ): { readonly bytes: Uint8Array; readonly endOffset: Offset; readonly epoch?: number } {
    const batches = splitOrDiverge(records, copyEnd);
    const [first] = batches;
    if (
      first !== undefined &&
      last !== undefined &&
      !continuesCopy(last, first.header, this.#context.isCompacted(this.#at.topic))
    )
      throw new Divergence(`the source has lost records: it has other ones than the copy at offset ${last.baseOffset}`);
    const next = batches.find(({ header }) => batchEndOffset(header) > copyEnd);
    const final = batches.at(-1);
    if (next === undefined || final === undefined) return { bytes: NO_BYTES, endOffset: copyEnd };
    if (next.header.baseOffset < copyEnd)
      throw new Divergence(
        `the source has lost records: the copy ends at offset ${copyEnd}, within one of its batches`,
      );
    return {
      bytes: records.subarray(next.position),
      endOffset: batchEndOffset(final.header),
      epoch: final.header.leaderEpoch,
    };
  }

  async #append({ endOffset: expectedEnd }: Position, records: Uint8Array, logStartOffset: Offset): Promise<Position> {
    const { target, throttle, copied, skipped } = this.#context;
    const { clock, timers } = this.#ports;
    const waitMs = throttle.reserve(records.length, clock.nowMs());
    if (waitMs > 0) await delay(timers, waitMs, this.#call.signal);
    const resumesAt = Math.min(logStartOffset, batchPlaceAt(records)?.baseOffset ?? logStartOffset);
    const result = await appendMirrored(target, this.#at, { expectedEnd, records, logStartOffset }, this.#call);
    copied({ bytes: records.length, records: Math.max(result.endOffset - Math.max(expectedEnd, resumesAt), 0) });
    // A new copy begins where the source does.
    if (expectedEnd > 0 && resumesAt > expectedEnd) skipped(this.#at, { start: expectedEnd, end: resumesAt });
    return result;
  }
}

/** @throws Divergence */
function splitOrDiverge(records: Uint8Array, offset: Offset): ReturnType<typeof splitBatches> {
  try {
    return splitBatches(records);
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    throw new Divergence(`the batches of the source near offset ${offset} cannot be read: ${error.message}`);
  }
}
