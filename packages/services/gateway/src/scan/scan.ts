/**
 * One request of a search over a topic:
 *
 *     TopicReader -> chunks -> FilterThread -> verdicts -> Merge -> matches -> RecordDecoder -> events
 *
 * The reader fetches the next chunks while the thread judges one. Nothing is read ahead beyond that, so a slow client
 * slows the scan. Each event has the cursor that continues after it.
 */
import { setImmediate } from 'node:timers/promises';
import { type Client, type Message, MoldauError } from '@moldau/client';
import { HttpError } from '@moldau/http';
import type { RecordDecoder } from '../decode/record-decoder.ts';
import { cursorText, offsetCount } from './cursor.ts';
import { VERDICT } from './filter/thread-messages.ts';
import type { FilterThread } from './filter-thread.ts';
import { type JudgedChunk, type Match, Merge } from './merge.ts';
import type { Plan } from './plan.ts';
import type { Chunk } from './range-reader.ts';
import type { ScanEnd, ScanEvent, ScanProgress, ScanQuery } from './shapes.ts';
import { TopicReader } from './topic-reader.ts';

export interface ScanParts {
  readonly client: Client;
  readonly decoder: RecordDecoder;
  /** The thread that runs the filters of the query. Undefined if the query has none. */
  readonly thread: FilterThread | undefined;
  /** Ends the scan as `stopped`. */
  readonly signal: AbortSignal;
}

/** The time between events while there are matches to send, while there are none, and while a live scan has none. */
const EVENT_MS = { records: 50, progress: 200, live: 1_000 };
/** Matches are sent at once when they are so many, or so large. */
const EVENT_RECORDS_MAX = 250;
const EVENT_BYTES_MAX = 1024 * 1024;
const SECOND_MS = 1_000;

type EndReason = Pick<ScanEnd, 'reason' | 'message'>;

export class Scan {
  readonly #plan: Plan;
  readonly #query: ScanQuery;
  readonly #parts: ScanParts;
  readonly #merge: Merge;
  readonly #isLive: boolean;
  readonly #startMs = performance.now();
  /** Matches that the cursor has passed and that are not sent yet. */
  #found: Message[] = [];
  #foundBytes = 0;
  /** How many more records may be sent; for a live scan, until `untilMs`. */
  #room: { records: number; readonly untilMs: number };
  #loading: 'no' | 'yes' | { readonly chunks: readonly JudgedChunk[] } | { readonly error: unknown } = 'no';
  #wake: () => void = () => undefined;

  constructor(plan: Plan, query: ScanQuery, parts: ScanParts) {
    this.#plan = plan;
    this.#query = query;
    this.#parts = parts;
    this.#merge = new Merge(plan.cursor);
    this.#isLive = plan.cursor.order === 'live';
    this.#room = { records: query.limit, untilMs: this.#isLive ? 0 : Infinity };
  }

  get counts(): Merge['counts'] {
    return this.#merge.counts;
  }

  /** Yields the events: first `start`, and last `end`. It throws only for a bug. */
  async *events(): AsyncGenerator<ScanEvent> {
    const { logs, notices } = this.#plan;
    const { limit, max_seconds: seconds, max_bytes: bytes = null } = this.#query;
    const partitions = logs.map(({ partition, start, end }) => ({
      partition_id: partition,
      start_offset: start,
      end_offset: end,
    }));
    const limits = { records: limit, seconds, bytes };
    yield { event: 'start', data: { ...this.#progress(), partitions, notices: [...notices], limits } };
    let endReason: EndReason;
    try {
      endReason = this.#endReason() ?? (yield* this.#read());
    } catch (error) {
      if (!(error instanceof HttpError || error instanceof MoldauError)) throw error;
      endReason = { reason: 'failed', message: error.message };
    }
    const last = await this.#report();
    if (last.event === 'records') yield last;
    yield { event: 'end', data: { ...this.#progress(), ...endReason } };
  }

  async *#read(): AsyncGenerator<ScanEvent, EndReason> {
    const { client, signal } = this.#parts;
    const wake = (): void => this.#wake();
    const reader = new TopicReader(client, this.#plan, this.#query.isolation, wake);
    signal.addEventListener('abort', wake);
    try {
      for (let reportedMs = performance.now(); ; ) {
        const isFull = this.#collect();
        const endReason = this.#endReason();
        if (endReason !== undefined) return endReason;
        const pauseMs = EVENT_MS[this.#found.length > 0 ? 'records' : this.#isLive ? 'live' : 'progress'];
        const waitMs = reportedMs + pauseMs - performance.now();
        if (isFull || waitMs <= 0) {
          yield await this.#report();
          reportedMs = performance.now();
          await setImmediate();
        } else {
          if (this.#loading === 'no') this.#load(reader);
          await this.#news(waitMs);
        }
      }
    } finally {
      signal.removeEventListener('abort', wake);
      await reader.close();
    }
  }

  /** Takes the matches that are next in the order. Returns whether they fill an event. */
  #collect(): boolean {
    const loading = this.#loading;
    if (typeof loading === 'object') {
      if ('error' in loading) throw loading.error;
      for (const chunk of loading.chunks) this.#merge.add(chunk);
      this.#loading = 'no';
    }
    const nowMs = performance.now();
    if (nowMs >= this.#room.untilMs) this.#room = { records: this.#query.limit, untilMs: nowMs + SECOND_MS };
    for (; this.#room.records > 0; this.#room.records--) {
      if (this.#found.length >= EVENT_RECORDS_MAX || this.#foundBytes >= EVENT_BYTES_MAX) return true;
      const match = this.#merge.take();
      if (match === undefined) return false;
      this.#keep(match);
    }
    if (this.#isLive || this.#query.count) this.#merge.drop();
    return false;
  }

  #keep(match: Match): void {
    this.#found.push({ ...match, topic: this.#plan.topic, offset: BigInt(match.offset) });
    const parts = [match.key, match.value, ...match.headers.map(({ value }) => value)];
    this.#foundBytes += parts.reduce((sum, part) => sum + 1 + (part?.length ?? 0), 0);
  }

  /** Starts to judge the chunks that the merge needs, if the reader has them. */
  #load(reader: TopicReader): void {
    const needed = this.#merge.needed;
    const chunks = needed.flatMap((partition) => reader.take(partition) ?? []);
    if (chunks.length === 0) {
      if (!this.#isLive) for (const partition of needed) reader.expect(partition);
      return;
    }
    this.#loading = 'yes';
    const settle = (outcome: { readonly chunks: JudgedChunk[] } | { readonly error: unknown }): void => {
      this.#loading = outcome;
      this.#wake();
    };
    this.#judged(chunks).then(
      (judged) => settle({ chunks: judged }),
      (error: unknown) => settle({ error }),
    );
  }

  async #judged(chunks: readonly Chunk[]): Promise<JudgedChunk[]> {
    const { thread } = this.#parts;
    const judged: JudgedChunk[] = [];
    for (const chunk of chunks) {
      if (thread !== undefined) judged.push(await thread.judge(chunk));
      else judged.push({ ...chunk, verdicts: new Uint8Array(chunk.pack.count).fill(VERDICT.match), errors: new Map() });
    }
    return judged;
  }

  #news(waitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, waitMs);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  #endReason(): EndReason | undefined {
    const { limit, count, max_seconds: seconds, max_bytes: bytes = Infinity } = this.#query;
    const more = 'continue with the cursor';
    if (this.#merge.isDone) return { reason: 'done', message: 'the scan has read all that was chosen' };
    if (this.#parts.signal.aborted) return { reason: 'stopped', message: `the server is stopping: ${more} later` };
    if (this.#room.records === 0 && !this.#isLive && !count)
      return { reason: 'records', message: `the scan has sent the most records that it may (${limit}): ${more}` };
    if (this.counts.bytes >= bytes)
      return { reason: 'bytes', message: `the scan has reached its limit of ${bytes} bytes: ${more}` };
    if (performance.now() - this.#startMs >= seconds * SECOND_MS)
      return { reason: 'seconds', message: `the scan has reached its limit of ${seconds} s: ${more}` };
    return undefined;
  }

  async #report(): Promise<ScanEvent> {
    const [found, errors, progress] = [this.#found, this.#merge.takeErrors(), this.#progress()];
    if (found.length === 0 && errors.length === 0) return { event: 'progress', data: progress };
    this.#found = [];
    this.#foundBytes = 0;
    return {
      event: 'records',
      data: { ...progress, records: await this.#parts.decoder.decode(found, this.#query), errors },
    };
  }

  #progress(): ScanProgress {
    const { cursor, counts } = this.#merge;
    return {
      cursor: cursorText(cursor),
      scanned_records: counts.records,
      scanned_bytes: counts.bytes,
      matched_records: counts.matches,
      dropped_records: counts.dropped,
      filter_errors: counts.errors,
      share_done: this.#isLive ? null : 1 - offsetCount(cursor.ranges) / Math.max(cursor.total, 1),
      elapsed_ms: Math.round(performance.now() - this.#startMs),
    };
  }
}
