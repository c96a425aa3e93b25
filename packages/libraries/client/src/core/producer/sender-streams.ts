import type { ProduceStream, StreamUser } from './produce-stream.ts';
import type { SenderContext } from './sender-context.ts';

/** The streams of the pool that one sender uses. */
export class SenderStreams {
  readonly #context: SenderContext;
  /** The streams that it has joined, by address. */
  readonly #streams = new Map<string, ProduceStream>();
  /** The streams that it has left last. Other producers may use them now, and the pool may have closed them. */
  readonly #lastStreams = new Map<string, ProduceStream>();
  readonly #user: StreamUser;

  constructor(context: SenderContext, user: StreamUser) {
    this.#context = context;
    this.#user = user;
  }

  get joined(): ReadonlyMap<string, ProduceStream> {
    return this.#streams;
  }

  join(address: string): ProduceStream {
    const open = this.#streams.get(address);
    if (open !== undefined) return open;
    const { pools, limits } = this.#context;
    let stream = this.#lastStreams.get(address);
    this.#lastStreams.delete(address);
    // Earlier batches with acks 0 may still wait in their stream, and must not be overtaken.
    if (stream?.isClosing === false && (stream.userCount === 0 || limits.acks === 0)) stream.join(this.#user);
    else stream = pools.streams.join(address, this.#user);
    this.#streams.set(address, stream);
    return stream;
  }

  onClosed(address: string): void {
    this.#streams.delete(address);
  }

  leave(): void {
    for (const [address, stream] of this.#streams) {
      stream.leave(this.#user);
      this.#lastStreams.set(address, stream);
    }
    this.#streams.clear();
  }

  /** Closes the streams that it has left, unless other producers use them. */
  close(): void {
    for (const stream of this.#lastStreams.values()) if (stream.userCount === 0) stream.close();
    this.#lastStreams.clear();
  }
}
