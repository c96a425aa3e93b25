/**
 * The objects of a partition form a chain: the name of each has its first offset, and its metadata the offset after its
 * last record. A task that starts at the committed offset follows the chain and skips what the objects contain. So the
 * rotation need not be repeatable, and may depend on the clock or on memory.
 *
 * An upload never replaces an object, and a partition has one upload at a time. Two tasks that both believe to own a
 * partition therefore want the same name next. One gets it; the other starts again and follows the chain.
 *
 * A chain has holes where objects have expired. A new object ends before the next one that exists. If records choose
 * their folders, each folder has its own chain.
 */

import type { RecordEpoch, SinkRecord } from '@moldau/connect';
import type { ObjectContent } from './object-format.ts';
import { type Store, shownName } from './store.ts';

const OFFSET_DIGITS = 10;
const END_OFFSET = 'end-offset';
/** Tells the records of a topic from those of an earlier topic with the same name. */
const LAST_TIMESTAMP = 'last-timestamp';
const FIRST_TIMESTAMP = 'first-timestamp';
const MAX_TIMESTAMP = 'max-timestamp';
/** `EPOCH TOPIC_ID` of the last record. One that has replaced a lost record has a later epoch, whatever its timestamp. */
const LAST_EPOCH = 'last-epoch';
/** Under another partitioner an object does not have all records of its folder that it spans. */
const PARTITIONER = 'partitioner';

/** The first and the last record of an object. */
export interface Span {
  readonly start: bigint;
  readonly end: bigint;
  readonly firstTimestamp: string;
  readonly lastTimestamp: string;
  /** In a folder of its own choice, a record of a later topic is seldom the first or the last. */
  readonly maxTimestamp: number;
  readonly lastEpoch: RecordEpoch | undefined;
}

/** Returns the span of an object that gets one more record, or of a new one. */
export function extendSpan(span: Span | undefined, { origin, timestamp, epoch }: SinkRecord): Span {
  const time = String(timestamp ?? -1);
  const { start = origin.offset, firstTimestamp = time } = span ?? {};
  return {
    start,
    firstTimestamp,
    end: origin.offset + 1n,
    lastTimestamp: time,
    maxTimestamp: Math.max(span?.maxTimestamp ?? -1, timestamp ?? -1),
    lastEpoch: epoch,
  };
}

/** Whether this sink has written an object, but with other settings for its folder. */
export function hasOtherPartitioner(
  metadata: Readonly<Record<string, string>>,
  partitioner: string | undefined,
): boolean {
  return END_OFFSET in metadata && metadata[PARTITIONER] !== partitioner;
}

/** The objects of one partition in one folder, for as long as it is assigned. */
export class PartitionObjects {
  readonly #store: Store;
  readonly #prefix: string;
  readonly #partitioner: string | undefined;
  /** The object that contained the last record. */
  #found: Span | undefined;
  /** No object of an earlier task lies between the last record and this offset. */
  #holeEnd: bigint | undefined;

  /** `prefix` is the part of the names before the offset. */
  constructor(store: Store, prefix: string, { partitioner }: { readonly partitioner?: string | undefined }) {
    this.#store = store;
    this.#prefix = prefix;
    this.#partitioner = partitioner;
  }

  /**
   * Returns whether an object of an earlier task has the record, or whether the record begins an object, or may follow
   * the last one in its object. Records must come in order.
   */
  async find(record: SinkRecord): Promise<'stored' | 'begins' | 'follows'> {
    // A new folder takes one request.
    this.#holeEnd ??= (await this.#store.hasNames(this.#prefix)) ? 0n : 2n ** 63n;
    if (record.origin.offset < this.#holeEnd) return 'follows';
    const own = extendSpan(undefined, record);
    if (this.#found === undefined || own.start >= this.#found.end) this.#found = await this.#spanAround(own.start);
    const found = this.#found;
    if (found === undefined) {
      this.#holeEnd = await this.#startAfter(own.start);
      return 'begins';
    }
    if (
      isOfLaterEpoch(own, found) ||
      own.maxTimestamp > found.maxTimestamp ||
      (own.start === found.start && own.firstTimestamp !== found.firstTimestamp) ||
      (own.end === found.end && own.lastTimestamp !== found.lastTimestamp)
    )
      throw this.#taken(found.start);
    return 'stored';
  }

  async add(span: Span, { bytes, extension, type }: ObjectContent, tags?: Record<string, string>): Promise<void> {
    const metadata = {
      [END_OFFSET]: String(span.end),
      [FIRST_TIMESTAMP]: span.firstTimestamp,
      [LAST_TIMESTAMP]: span.lastTimestamp,
      [MAX_TIMESTAMP]: String(span.maxTimestamp),
      ...(span.lastEpoch && { [LAST_EPOCH]: `${span.lastEpoch.leaderEpoch} ${span.lastEpoch.topicId}` }),
      ...(this.#partitioner !== undefined && { [PARTITIONER]: this.#partitioner }),
    };
    await this.#store.create({ name: this.#prefix + digitsOf(span.start) + extension, bytes, type, metadata, tags });
  }

  /** Returns where the next object begins. Only names of one length are in order, so it looks no further than those. */
  async #startAfter(offset: bigint): Promise<bigint> {
    const digits = digitsOf(offset);
    for await (const name of this.#store.names({ prefix: this.#prefix, after: this.#prefix + digits })) {
      const own = this.#digitsIn(name);
      if (own?.length === digits.length && own > digits) return BigInt(own);
    }
    return 10n ** BigInt(digits.length);
  }

  #digitsIn(name: string): string | undefined {
    return /^\d+(?=\.)/.exec(name.slice(this.#prefix.length))?.[0];
  }

  async #spanAround(offset: bigint): Promise<Span | undefined> {
    const last = await this.#lastUpTo(offset);
    if (last === undefined) return undefined;
    const metadata = await this.#store.metadata(last.name);
    const { [END_OFFSET]: end = '', [FIRST_TIMESTAMP]: first = '', [LAST_TIMESTAMP]: lastTimestamp = '' } = metadata;
    // An object of another program ends before the committed offset, unless it begins there.
    if (!/^\d+$/.test(end)) {
      if (last.start === offset) throw this.#taken(offset);
      return undefined;
    }
    if (offset >= BigInt(end)) return undefined;
    if (hasOtherPartitioner(metadata, this.#partitioner)) {
      throw new Error(
        `The object ${shownName(last.name)} is of another partitioner or time zone, and may lack the record at offset ${offset}. Restore those settings, or change topics.dir.`,
      );
    }
    const maxTimestamp = Number(metadata[MAX_TIMESTAMP] ?? Number.POSITIVE_INFINITY);
    const [, leaderEpoch, topicId] = /^(\d+) (\S+)$/.exec(metadata[LAST_EPOCH] ?? '') ?? [];
    const lastEpoch = topicId === undefined ? undefined : { topicId, leaderEpoch: Number(leaderEpoch) };
    return { start: last.start, end: BigInt(end), firstTimestamp: first, lastTimestamp, maxTimestamp, lastEpoch };
  }

  /**
   * Finds the last object that begins at or before an offset. Its name cannot be guessed, since compaction may have
   * removed its first record. S3 lists only forwards, so the prefix gets shorter until it matches.
   */
  async #lastUpTo(offset: bigint): Promise<{ readonly name: string; readonly start: bigint } | undefined> {
    const digits = digitsOf(offset);
    for (const prefix of [digits.slice(0, -4), digits.slice(0, -6), digits.slice(0, -8), '']) {
      let last: { readonly name: string; readonly start: bigint } | undefined;
      for await (const name of this.#store.names({ prefix: this.#prefix + prefix })) {
        const own = this.#digitsIn(name);
        if (own === undefined || (prefix !== '' && own.length !== digits.length)) continue;
        const start = BigInt(own);
        if (start <= offset && start > (last?.start ?? -1n)) last = { name, start };
      }
      if (last !== undefined) return last;
    }
    return undefined;
  }

  #taken(start: bigint): Error {
    const why =
      'has other records than the topic, which may have been created again or restored, or have lost records in an unclean election';
    return new Error(
      `The object ${shownName(this.#prefix + digitsOf(start))} ${why}. Move the objects, or change topics.dir.`,
    );
  }
}

function isOfLaterEpoch({ lastEpoch: own }: Span, { lastEpoch: stored }: Span): boolean {
  return own !== undefined && own.topicId === stored?.topicId && own.leaderEpoch > stored.leaderEpoch;
}

function digitsOf(offset: bigint): string {
  return String(offset).padStart(OFFSET_DIGITS, '0');
}
