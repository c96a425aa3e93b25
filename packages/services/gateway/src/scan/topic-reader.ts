import { present } from '@moldau/base';
import type { Client, Consumer, Isolation } from '@moldau/client';
import { HttpError } from '@moldau/http';
import { SCAN_SILENCE_MS_MAX } from './limits.ts';
import type { Plan } from './plan.ts';
import { type Chunk, RangeReader } from './range-reader.ts';

const KIB = 1024;
/** The chunks of all partitions together. A scan holds two of each: one that is read, and one that is sent. */
const CHUNKS_BYTES = 16 * KIB * KIB;
const CHUNK_BYTES_MIN = 64 * KIB;
const CHUNK_BYTES_MAX = KIB * KIB;
/** Bytes of one window. Each window costs a round trip, and what is prefetched beyond its end. */
const WINDOW_BYTES_MAX = 4 * KIB * KIB;
const WINDOW_PREFETCH_SHARE = 1 / 4;

/** Reads the ranges of a plan with one consumer. A partition is paused while its next chunk is ready. */
export class TopicReader {
  readonly #topic: string;
  readonly #readers = new Map<number, RangeReader>();
  readonly #consumer: Consumer;
  readonly #onNews: () => void;
  readonly #reading: Promise<void>;
  #failure: { readonly error: unknown } | undefined;
  #watch: { readonly partition: number; readonly timer: NodeJS.Timeout } | undefined;

  /** `onNews` is called when a chunk is ready, and after a failure. The plan must have a range. */
  constructor(client: Client, { topic, cursor }: Plan, isolation: Isolation, onNews: () => void) {
    const isBackward = cursor.order === 'newest';
    const shareBytes = Math.max(CHUNKS_BYTES / cursor.ranges.length, CHUNK_BYTES_MIN);
    const chunkBytes = Math.min(shareBytes, isBackward ? WINDOW_BYTES_MAX : CHUNK_BYTES_MAX);
    const assignments = cursor.ranges.map((range) => {
      const reader = new RangeReader(range, { isBackward, chunkBytes });
      this.#readers.set(range.partition, reader);
      return { topic, partition: range.partition, from: BigInt(reader.takeSeek() ?? range.start) };
    });
    const prefetchBytes = Math.ceil(assignments.length * chunkBytes * (isBackward ? WINDOW_PREFETCH_SHARE : 2));
    this.#topic = topic;
    this.#onNews = onNews;
    this.#consumer = client.consumer({ assignments, isolation, prefetchBytes, onOffsetOutOfRange: 'earliest' });
    this.#reading = this.#read().catch((error: unknown) => this.#fail(error));
  }

  /**
   * Returns the next chunk of a partition, if it is ready.
   *
   * @throws MoldauError, HttpError if it is not, and reading has failed
   */
  take(partition: number): Chunk | undefined {
    const reader = this.#reader(partition);
    if (!reader.hasChunk) {
      if (this.#failure !== undefined) throw this.#failure.error;
      return undefined;
    }
    if (this.#watch?.partition === partition) this.#unwatch();
    const chunk = reader.take();
    this.#steer(partition);
    return chunk;
  }

  /** Says that the scan waits for a partition whose range has more offsets. Its silence then becomes a failure. */
  expect(partition: number): void {
    if (this.#watch?.partition === partition) return;
    this.#unwatch();
    const reader = this.#reader(partition);
    const timer = setTimeout(() => {
      if (reader.hasChunk) return;
      const message = `partition ${partition} has sent nothing from offset ${reader.position} on for ${SCAN_SILENCE_MS_MAX / 1000} s: check that it has a leader, then continue`;
      this.#fail(new HttpError(504, 'TIMED_OUT', message));
    }, SCAN_SILENCE_MS_MAX);
    this.#watch = { partition, timer };
  }

  async close(): Promise<void> {
    this.#unwatch();
    await this.#consumer.close();
    await this.#reading;
  }

  async #read(): Promise<void> {
    for await (const { partition, messages, nextOffset } of this.#consumer.progress()) {
      const reader = this.#reader(partition);
      const { position } = reader;
      if (messages.length > 0) reader.receive(messages);
      else reader.reach(Number(nextOffset));
      if (reader.position !== position && this.#watch?.partition === partition) this.#watch.timer.refresh();
      this.#steer(partition);
    }
    throw new HttpError(503, 'CLOSED', 'the connection to the cluster was closed: sign in again, then continue');
  }

  /** Makes the consumer do what the reader of a partition needs now. */
  #steer(partition: number): void {
    const reader = this.#reader(partition);
    const seek = reader.takeSeek();
    if (seek !== undefined) this.#consumer.seek(this.#topic, partition, BigInt(seek));
    if (reader.wantsRecords) this.#consumer.resume([{ topic: this.#topic, partition }]);
    else this.#consumer.pause([{ topic: this.#topic, partition }]);
    if (reader.hasChunk) this.#onNews();
  }

  #fail(error: unknown): void {
    this.#failure ??= { error };
    this.#onNews();
  }

  #unwatch(): void {
    clearTimeout(this.#watch?.timer);
    this.#watch = undefined;
  }

  #reader(partition: number): RangeReader {
    return present(this.#readers.get(partition), 'the reader of a partition');
  }
}
