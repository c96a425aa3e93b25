/**
 * The consumers behind the streams of partitions. A stream that needs records joins the consumer of its caller that is
 * waiting at the same place, and otherwise keeps its own or opens one. So streams meet at the end of a partition.
 *
 * A consumer reads as fast as its fastest stream, and queues each page for the others. A stream with too long a queue loses
 * it, and later goes on from its own place. A stream gets no page that others got before it joined. The brokers check the
 * caller's right whenever they send records, so a revoked one ends all streams of the consumer.
 */
import { Fifo } from '@moldau/base';
import { LogTruncatedError } from '@moldau/client';
import type { Caller } from '@moldau/http';
import type { Slots } from '../app/slots.ts';
import { bytesOf } from './page.ts';
import type { Position } from './position.ts';
import { consumerAt, type Reading } from './read-partition.ts';
import { type StreamPage, streamPages } from './stream-pages.ts';

/** The queues of one consumer have the same pages, so this is not spent for each stream. */
const QUEUE_BYTES_MAX = 1024 * 1024;
/** What a record counts in a queue besides its bytes. */
const RECORD_BYTES = 200;

export interface Following extends Omit<Reading, 'client'> {
  readonly caller: Caller;
  /** The id that the topic had when the stream began. */
  readonly topicId: string;
  readonly onCloseFailure: (error: unknown) => void;
}

/** How far a stream has come. */
interface Passed {
  readonly end: Position;
  /** Undefined before its first record. */
  readonly topicId?: string | undefined;
}

export class SharedConsumers {
  readonly #consumers: Slots;
  /** The reads that wait for records, by their place. */
  readonly #waiting = new WeakMap<Caller, Map<string, SharedConsumer>>();

  constructor(consumers: Slots) {
    this.#consumers = consumers;
  }

  /** Yields the records from a position on, until the signal aborts or the login ends. @throws HttpError, MoldauError */
  async *follow(following: Following, from: Position): AsyncGenerator<StreamPage> {
    const { caller, topic, partition, isolation, signal } = following;
    const waiting = this.#waiting.getOrInsertComputed(caller, () => new Map());
    const stream = new Stream();
    const leave = (): void => stream.moveTo(undefined);
    let last: Passed = { end: from };
    signal.addEventListener('abort', leave);
    try {
      while (!signal.aborted && !caller.closed.aborted) {
        const page = stream.take();
        if (page !== undefined) {
          checkSameLog(following, last, page);
          last = { end: page.end, topicId: page.topicIds[0] };
          yield page;
        } else if (stream.read?.hasEnded()) return;
        else {
          const { end, topicId = following.topicId } = last;
          const place = `${topic} ${topicId} ${partition} ${isolation} ${end.offset} ${end.leaderEpoch}`;
          const read = waiting.get(place) ?? stream.read ?? new SharedConsumer(following, end, this.#consumers);
          stream.moveTo(read);
          read.readNext(waiting, place);
          await stream.change();
        }
      }
    } finally {
      signal.removeEventListener('abort', leave);
      leave();
    }
  }
}

/** The pages that one stream has yet to write. */
class Stream {
  /** The read whose next page follows the queue. */
  read: SharedConsumer | undefined;
  #queue = new Fifo<{ readonly page: StreamPage; readonly bytes: number }>();
  #bytes = 0;
  #wake: (() => void) | undefined;

  push(page: StreamPage, bytes: number): void {
    if (this.#bytes > QUEUE_BYTES_MAX) this.moveTo(undefined);
    else {
      this.#queue.push({ page, bytes });
      this.#bytes += bytes;
      this.wake();
    }
  }

  take(): StreamPage | undefined {
    const first = this.#queue.shift();
    this.#bytes -= first?.bytes ?? 0;
    return first?.page;
  }

  /** Drops the queue, unless the read stays the same. */
  moveTo(read: SharedConsumer | undefined): void {
    if (read === this.read) return;
    this.read?.remove(this);
    this.read = read;
    read?.add(this);
    this.#queue = new Fifo();
    this.#bytes = 0;
    this.wake();
  }

  change(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }

  wake(): void {
    this.#wake?.();
    this.#wake = undefined;
  }
}

/** One consumer. It ends with the last of its streams. */
class SharedConsumer {
  readonly #streams = new Set<Stream>();
  readonly #unused = new AbortController();
  readonly #pages: AsyncIterator<StreamPage>;
  /** Set while a page is being read. It ends the offer to other streams. */
  #withdraw: (() => void) | undefined;
  #end: { readonly error?: unknown } | undefined;

  /** @throws HttpError 503 */
  constructor({ caller, topic, partition, isolation, onCloseFailure }: Following, from: Position, slots: Slots) {
    const { signal } = this.#unused;
    slots.take(signal);
    const client = caller.clientWithRoom(signal);
    const consumer = consumerAt({ client, topic, partition, isolation, signal }, from);
    this.#pages = streamPages(client, consumer);
    signal.addEventListener('abort', () => void consumer.close({ drain: false }).catch(onCloseFailure));
  }

  add(stream: Stream): void {
    this.#streams.add(stream);
  }

  remove(stream: Stream): void {
    this.#streams.delete(stream);
    if (this.#streams.size > 0) return;
    this.#withdraw?.();
    this.#unused.abort();
  }

  /** @throws the failure that has ended it */
  hasEnded(): boolean {
    if (this.#end !== undefined && 'error' in this.#end) throw this.#end.error;
    return this.#end !== undefined;
  }

  /** Begins to read a page, unless it does so already. Meanwhile other streams find it in `waiting`. */
  readNext(waiting: Map<string, SharedConsumer>, place: string): void {
    if (this.#withdraw !== undefined) return;
    waiting.set(place, this);
    this.#withdraw = () => {
      waiting.delete(place);
      this.#withdraw = undefined;
    };
    this.#pages.next().then(
      (next) => (next.done ? this.#finish({}) : this.#deliver(next.value)),
      (error: unknown) => this.#finish({ error }),
    );
  }

  #deliver(page: StreamPage): void {
    this.#withdraw?.();
    const bytes = page.messages.reduce((sum, message) => sum + RECORD_BYTES + bytesOf(message), 0);
    for (const stream of this.#streams) stream.push(page, bytes);
  }

  #finish(end: { readonly error?: unknown }): void {
    this.#withdraw?.();
    this.#end = end;
    for (const stream of this.#streams) stream.wake();
  }
}

/**
 * A consumer notices that its topic was created again, but a stream may change consumers just then. So the next consumer
 * must have read the stream's own topic.
 *
 * @throws LogTruncatedError
 */
function checkSameLog({ topic, partition }: Following, { end, topicId }: Passed, next: StreamPage): void {
  if (topicId === undefined || next.topicIds.includes(topicId)) return;
  const message = `the topic ${topic} was deleted and created again, so offset ${end.offset} may mean another record`;
  throw new LogTruncatedError(message, { topic, partition, divergentOffset: 0n });
}
