import type { Http2Stream } from 'node:http2';
import { type Codec, type RpcCloseReason, release } from '@moldau/base';
import { MESSAGE_BYTES_MAX, PREFIX_BYTES, tooLarge } from './message-reader.ts';

/**
 * Above this number of unsent bytes a stream asks its owner to wait. Twice the size of the largest usual messages, so
 * that one is sent while the next is built.
 */
const SEND_MARK_BYTES = 2 * 1024 * 1024;

/** A smaller message is copied behind its prefix, which costs less than a second write. */
const OWN_WRITE_BYTES_MIN = 4 * 1024;

/** An encoded message. */
export interface Encoded {
  readonly parts: readonly Uint8Array[];
  /** Called when the socket has taken all parts. */
  readonly sent?: () => void;
}

/** Encodes a message. With `sent`, large byte fields are not copied. */
export function encodeMessage<T>(codec: Codec<T>, message: T, sent?: () => void): Encoded {
  if (sent !== undefined) return { parts: codec.encodeParts?.(message) ?? [codec.encode(message)], sent };
  const bytes = codec.encode(message);
  return { parts: [bytes], sent: () => release(bytes) };
}

export interface SenderEvents {
  onReady(): void;
  /** A message is too large, and was not sent. */
  onFault(reason: RpcCloseReason): void;
}

/** Writes messages to an HTTP/2 stream, and counts the unsent bytes. Messages wait here until the stream exists. */
export class MessageSender {
  readonly #events: SenderEvents;
  #stream: Http2Stream | undefined;
  readonly #waiting: ((stream: Http2Stream) => void)[] = [];
  #bytes = 0;
  #full = false;

  constructor(events: SenderEvents) {
    this.#events = events;
  }

  get ready(): boolean {
    return this.#bytes < SEND_MARK_BYTES;
  }

  start(stream: Http2Stream): void {
    this.#stream = stream;
    for (const write of this.#waiting.splice(0)) write(stream);
  }

  send(message: Encoded): void {
    let length = 0;
    for (const part of message.parts) length += part.length;
    if (length > MESSAGE_BYTES_MAX) {
      this.#events.onFault(tooLarge(length));
      return;
    }
    this.#bytes += length;
    this.#full ||= !this.ready;
    if (this.#stream === undefined) this.#waiting.push((stream) => this.#write(stream, message, length));
    else this.#write(this.#stream, message, length);
  }

  /** Ends this side's half after the messages. */
  end(): void {
    if (this.#stream === undefined) this.#waiting.push((stream) => stream.end());
    else if (this.#stream.writable) this.#stream.end();
  }

  #write(stream: Http2Stream, { parts, sent }: Encoded, length: number): void {
    if (!stream.writable) return;
    const written = (error?: Error | null): void => {
      // The socket may still be reading the parts of a write that a reset has cancelled.
      if (error || stream.destroyed) return;
      sent?.();
      this.#bytes -= length;
      if (!this.#full || !this.ready) return;
      this.#full = false;
      this.#events.onReady();
    };
    const isCopied = length < OWN_WRITE_BYTES_MIN;
    const first = Buffer.allocUnsafe(PREFIX_BYTES + (isCopied ? length : 0));
    first[0] = 0;
    let position = first.writeUInt32BE(length, 1);
    if (isCopied) {
      for (const part of parts) {
        first.set(part, position);
        position += part.length;
      }
      stream.write(first, written);
      return;
    }
    stream.cork();
    stream.write(first);
    for (const [index, part] of parts.entries()) stream.write(part, index === parts.length - 1 ? written : undefined);
    stream.uncork();
  }
}
