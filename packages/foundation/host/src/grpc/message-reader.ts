/**
 * Splits the data of an HTTP/2 stream into messages.
 *
 * ```
 * 0               1                          5
 * +---------------+--------------------------+---------+
 * | 1: compressed | length, big-endian       | message |
 * +---------------+--------------------------+---------+
 * ```
 */
import type { Http2Stream } from 'node:http2';
import { unzip } from 'node:zlib';
import { present, type RpcCloseReason } from '@moldau/base';

export const PREFIX_BYTES = 5;

/**
 * The largest useful message contains one append of 32 MiB, the limit of a journal frame, 1 MiB of other batches, and
 * the responses of a turn. This is a limit against malicious lengths, not a target: a half-received message may take
 * this much memory.
 */
export const MESSAGE_BYTES_MAX: number = 40 * 1024 * 1024;

/** Moldau compresses no message, but the gRPC libraries of other languages can. */
export const ENCODINGS: readonly string[] = ['identity', 'deflate', 'gzip'];

export function tooLarge(bytes: number): RpcCloseReason {
  return { code: 'overloaded', message: `a message has ${bytes} bytes; the limit is ${MESSAGE_BYTES_MAX}` };
}

export interface MessageEvents {
  /** The receiver owns the bytes. */
  onMessage(bytes: Uint8Array): void;
  /** The peer's half has ended, and all its messages were delivered. */
  onEnd(): void;
  /** A message cannot be read. No event follows. */
  onFault(reason: RpcCloseReason): void;
}

export class MessageReader {
  readonly #events: MessageEvents;
  #stream: Http2Stream | undefined;
  #encoding = 'identity';
  /** Memory is allocated only for a whole message, because a peer can announce a large one with five bytes. */
  readonly #chunks: Buffer[] = [];
  /** Position of the first unread byte in the first chunk. */
  #position = 0;
  #heldBytes = 0;
  #prefix: Buffer | undefined;
  #decompressed: Buffer | undefined;
  #isDecompressing = false;
  #isPaused = false;
  #hasEnded = false;
  #isStopped = false;

  constructor(events: MessageEvents) {
    this.#events = events;
  }

  /** @param encoding the peer's header `grpc-encoding` */
  start(stream: Http2Stream, encoding: string | string[] | undefined): void {
    this.#stream = stream;
    this.#encoding = String(encoding ?? 'identity');
    stream.on('data', (chunk: Buffer) => {
      if (this.#isStopped) return;
      this.#chunks.push(chunk);
      this.#heldBytes += chunk.length;
      this.#deliver();
    });
    stream.on('end', () => {
      this.#hasEnded = true;
      this.#deliver();
    });
    if (this.#isPaused) stream.pause();
  }

  /** Whether all data of the peer has arrived here. Messages may still wait for {@link resume}. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  pause(): void {
    if (this.#isStopped) return;
    this.#isPaused = true;
    this.#stream?.pause();
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    process.nextTick(() => this.#continue());
  }

  /** Ends the events, and discards what still arrives. It must be read, because the end of the stream follows it. */
  stop(): void {
    this.#isStopped = true;
    this.#isPaused = false;
    this.#chunks.length = 0;
    this.#stream?.resume();
  }

  get #mayDeliver(): boolean {
    return !this.#isStopped && !this.#isPaused && !this.#isDecompressing;
  }

  #continue(): void {
    this.#deliver();
    if (this.#mayDeliver) this.#stream?.resume();
  }

  #deliver(): void {
    while (this.#mayDeliver) {
      const message = this.#next();
      if (message === undefined) break;
      // A plain array, because `slice` of a Buffer shares memory where callers expect a copy.
      this.#events.onMessage(new Uint8Array(message.buffer, message.byteOffset, message.length));
    }
    if (!this.#hasEnded || !this.#mayDeliver) return;
    this.stop();
    this.#events.onEnd();
  }

  #next(): Buffer | undefined {
    const decompressed = this.#decompressed;
    this.#decompressed = undefined;
    if (decompressed !== undefined) return decompressed;
    this.#prefix ??= this.#take(PREFIX_BYTES);
    if (this.#prefix === undefined) return undefined;
    const isCompressed = this.#prefix[0] === 1 && this.#encoding !== 'identity';
    const length = this.#prefix.readUInt32BE(1);
    if (length > MESSAGE_BYTES_MAX) {
      this.#fail(tooLarge(length));
      return undefined;
    }
    const message = this.#take(length);
    if (message === undefined) return undefined;
    this.#prefix = undefined;
    if (!isCompressed) return message;
    this.#decompress(message);
    return undefined;
  }

  /** Returns a copy: a chunk shares its memory with all else that one read of the socket returned. */
  #take(count: number): Buffer | undefined {
    if (this.#heldBytes < count) return undefined;
    const bytes = Buffer.allocUnsafe(count);
    let emptied = 0;
    for (let filled = 0; filled < count; ) {
      const chunk = present(this.#chunks[emptied], 'the chunks have the held bytes');
      const copied = chunk.copy(bytes, filled, this.#position);
      filled += copied;
      this.#position += copied;
      if (this.#position < chunk.length) break;
      this.#position = 0;
      emptied++;
    }
    if (emptied > 0) this.#chunks.splice(0, emptied);
    this.#heldBytes -= count;
    return bytes;
  }

  #decompress(message: Buffer): void {
    if (!ENCODINGS.includes(this.#encoding)) {
      this.#fail({ code: 'unimplemented', message: `a message is compressed with ${this.#encoding}: use gzip` });
      return;
    }
    this.#isDecompressing = true;
    this.#stream?.pause();
    unzip(message, { maxOutputLength: MESSAGE_BYTES_MAX }, (error, plain) => {
      this.#isDecompressing = false;
      if (error === null) {
        this.#decompressed = plain;
        this.#continue();
      } else if (error instanceof RangeError) {
        this.#fail({ code: 'overloaded', message: `a message decompresses to more than ${MESSAGE_BYTES_MAX} bytes` });
      } else this.#fail({ code: 'failed', message: `a message cannot be decompressed: ${error.message}` });
    });
  }

  #fail(reason: RpcCloseReason): void {
    if (this.#isStopped) return;
    this.stop();
    this.#events.onFault(reason);
  }
}
