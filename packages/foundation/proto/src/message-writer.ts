import { present } from '@moldau/base';
import protobuf from 'protobufjs/minimal.js';

/** Fields of at least this size are copied only once, when the message is finished. */
const SPLICE_BYTES_MIN = 4 * 1024;

interface Splice {
  /** Position in the writer's buffer where the bytes belong. */
  at: number;
  readonly bytes: Uint8Array;
}

/**
 * A protobufjs writer that does not copy large fields repeatedly. The original writer copies them whenever its buffer
 * grows, when it inserts the length of the enclosing message, and at the end. This one keeps large fields outside the
 * buffer until `finish`.
 */
export class MessageWriter extends protobuf.BufferWriter {
  readonly #splices: Splice[] = [];
  #splicedBytes = 0;
  /** Number and total size of the splices before each open nested message. */
  readonly #before: { readonly count: number; readonly bytes: number }[] = [];

  override bytes(value: Uint8Array): this {
    if (value.length < SPLICE_BYTES_MIN) return super.bytes(value) as this;
    this.uint32(value.length);
    this.#splices.push({ at: this.pos, bytes: value });
    this.#splicedBytes += value.length;
    return this;
  }

  override fork(): this {
    this.#before.push({ count: this.#splices.length, bytes: this.#splicedBytes });
    return super.fork() as this;
  }

  override ldelim(): this {
    const before = present(this.#before.pop(), 'the state before the nested message');
    const splicedBytes = this.#splicedBytes - before.bytes;
    if (splicedBytes === 0) return super.ldelim() as this;
    const lengthAt = present(this.states?.pop(), 'the position of its length');
    const end = this.pos;
    const length = end - lengthAt - 1 + splicedBytes;
    // protobufjs leaves one byte for the length, and a large field needs up to four more, so the following bytes move
    // up. The number written here only makes sure that the buffer is large enough.
    this.uint32(0xffff_ffff);
    const moved = varintBytes(length) - 1;
    this.buf.copyWithin(lengthAt + 1 + moved, lengthAt + 1, end);
    for (const splice of this.#splices.slice(before.count)) splice.at += moved;
    this.pos = lengthAt;
    this.uint32(length);
    this.pos = end + moved;
    return this;
  }

  override finish(): ReturnType<protobuf.BufferWriter['finish']> {
    if (this.#splices.length === 0) return super.finish();
    const whole = protobuf.BufferWriter.alloc(this.pos + this.#splicedBytes);
    let at = 0;
    for (const part of this.parts()) {
      whole.set(part, at);
      at += part.length;
    }
    return whole;
  }

  /** Returns the message without a copy: views of the buffer, with the large fields between them. */
  parts(): Uint8Array[] {
    const parts: Uint8Array[] = [];
    let from = 0;
    for (const { at, bytes } of this.#splices) {
      parts.push(this.buf.subarray(from, at), bytes);
      from = at;
    }
    if (from < this.pos) parts.push(this.buf.subarray(from, this.pos));
    return parts;
  }
}

/** Returns the size of a varint, which has seven bits per byte. */
function varintBytes(value: number): number {
  return Math.ceil((32 - Math.clz32(value)) / 7);
}
