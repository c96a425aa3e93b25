/**
 * The objects of a partition form a chain: the name of each has its first offset, and its metadata the offset after its
 * last record. A task that starts at the committed offset follows the chain and skips what the objects contain. So the
 * rotation need not be repeatable, and may depend on the clock or on memory.
 *
 * An upload never replaces an object, and a partition has one upload at a time. Two tasks that both believe to own a
 * partition therefore want the same name next. One gets it; the other starts again and follows the chain.
 */

import type { PartitionName } from '@moldau/client';
import type { SinkRecord } from '@moldau/connect';
import type { Bucket } from './bucket.ts';
import type { ObjectContent } from './object-format.ts';

const OFFSET_DIGITS = 10;
const END_OFFSET = 'x-amz-meta-end-offset';
/** Tells the records of a topic from those of an earlier topic with the same name. */
const LAST_TIMESTAMP = 'x-amz-meta-last-timestamp';
const FIRST_TIMESTAMP = 'x-amz-meta-first-timestamp';

/** The first and the last record of an object. */
export interface Span {
  readonly start: bigint;
  readonly end: bigint;
  readonly firstTimestamp: string;
  readonly lastTimestamp: string;
}

/** Returns the span of an object that gets one more record, or of a new one. */
export function extendSpan(span: Span | undefined, { origin, timestamp }: SinkRecord): Span {
  const time = String(timestamp ?? -1);
  const { start = origin.offset, firstTimestamp = time } = span ?? {};
  return { start, firstTimestamp, end: origin.offset + 1n, lastTimestamp: time };
}

/** The objects of one partition, for as long as it is assigned. */
export class PartitionObjects {
  readonly #bucket: Bucket;
  readonly #prefix: string;
  /** The object that contained the last record. */
  #found: Span | undefined;
  #isPastChain = false;

  constructor(bucket: Bucket, directory: string, { topic, partition }: PartitionName) {
    this.#bucket = bucket;
    this.#prefix = `${directory}/${topic}/partition=${partition}/${topic}+${partition}+`;
  }

  /** Whether an object of an earlier task has the record. Records must come in order. */
  async contains(record: SinkRecord): Promise<boolean> {
    if (this.#isPastChain) return false;
    const own = extendSpan(undefined, record);
    if (this.#found === undefined || own.start >= this.#found.end) this.#found = await this.#spanAround(own.start);
    const found = this.#found;
    if (found === undefined) {
      this.#isPastChain = true;
      return false;
    }
    if (
      (own.start === found.start && own.firstTimestamp !== found.firstTimestamp) ||
      (own.end === found.end && own.lastTimestamp !== found.lastTimestamp)
    )
      throw this.#taken(found.start);
    return true;
  }

  async add(span: Span, { bytes, extension, type }: ObjectContent): Promise<void> {
    await this.#bucket.create(`${this.#prefix}${digitsOf(span.start)}.${extension}`, bytes, {
      'content-type': type,
      [END_OFFSET]: String(span.end),
      [FIRST_TIMESTAMP]: span.firstTimestamp,
      [LAST_TIMESTAMP]: span.lastTimestamp,
    });
  }

  async #spanAround(offset: bigint): Promise<Span | undefined> {
    const last = await this.#lastUpTo(offset);
    if (last === undefined) return undefined;
    const metadata = await this.#bucket.metadata(last.name);
    const { [END_OFFSET]: end = '', [FIRST_TIMESTAMP]: first = '', [LAST_TIMESTAMP]: lastTimestamp = '' } = metadata;
    // An object of another program ends before the committed offset, unless it begins there.
    if (!/^\d+$/.test(end)) {
      if (last.start === offset) throw this.#taken(offset);
      return undefined;
    }
    return offset < BigInt(end)
      ? { start: last.start, end: BigInt(end), firstTimestamp: first, lastTimestamp }
      : undefined;
  }

  /**
   * Finds the last object that begins at or before an offset. Its name cannot be guessed, since compaction may have
   * removed its first record. S3 lists only forwards, so the prefix gets shorter until it matches.
   */
  async #lastUpTo(offset: bigint): Promise<{ readonly name: string; readonly start: bigint } | undefined> {
    const digits = digitsOf(offset);
    for (const prefix of [digits.slice(0, -4), digits.slice(0, -6), digits.slice(0, -8), '']) {
      let last: { readonly name: string; readonly start: bigint } | undefined;
      for await (const name of this.#bucket.names(this.#prefix + prefix)) {
        const own = /^\d+(?=\.)/.exec(name.slice(this.#prefix.length))?.[0];
        if (own === undefined || (prefix !== '' && own.length !== digits.length)) continue;
        const start = BigInt(own);
        if (start <= offset && start > (last?.start ?? -1n)) last = { name, start };
      }
      if (last !== undefined) return last;
    }
    return undefined;
  }

  #taken(start: bigint): Error {
    const why = 'has other records than the topic, which may have been created again';
    return new Error(`The object ${this.#prefix}${digitsOf(start)} ${why}. Move the objects, or change topics.dir.`);
  }
}

function digitsOf(offset: bigint): string {
  return String(offset).padStart(OFFSET_DIGITS, '0');
}
