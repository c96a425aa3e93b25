import { MalformedBytesError, release } from '@moldau/base';
import { MESSAGE_BYTES_MAX } from '../grpc-options.ts';
import { DATA, END_STREAM, FRAME_HEADER_BYTES, MESSAGE_PREFIX_BYTES } from './frames.ts';

/** Limit of frames other than DATA: the default of HTTP/2. The longest trailers have 9 kB. */
const CONTROL_BYTES_MAX = 16 * 1024;

/** The bytes of each event are valid only during the call. */
export interface FrameEvents {
  onMessage(bytes: Uint8Array): void;
  /** A DATA frame has ended the peer's half. */
  onEnd(): void;
  /** Any frame but DATA. */
  onControl(type: number, flags: number, payload: Uint8Array): void;
}

/** Splits the bytes of a lean connection into messages and other frames. It keeps no view of the bytes that it is given. */
export class FrameReader {
  /** Payload of all DATA frames so far, which counts for flow control. */
  dataBytes = 0;
  readonly #events: FrameEvents;
  /** The header of a frame, or the payload of a frame other than DATA. */
  readonly #frame = new Field(FRAME_HEADER_BYTES);
  /** The prefix of a message, or the message. */
  readonly #message = new Field(MESSAGE_PREFIX_BYTES);
  #isInMessage = false;
  /** Undefined between two frames. */
  #type: number | undefined;
  #flags = 0;
  #leftBytes = 0;

  constructor(events: FrameEvents) {
    this.#events = events;
  }

  /** @throws MalformedBytesError, after which the reader must not be used */
  read(bytes: Uint8Array): void {
    const end = bytes.length;
    for (let at = 0; at < end; ) {
      if (this.#type === DATA) {
        const count = this.#message.take(bytes, at, Math.min(end, at + this.#leftBytes));
        at += count;
        this.#leftBytes -= count;
        this.dataBytes += count;
        if (this.#message.isWhole) this.#messageField();
        if (this.#leftBytes === 0) this.#dataEnds();
      } else {
        at += this.#frame.take(bytes, at, end);
        if (this.#frame.isWhole) this.#frameField();
      }
    }
  }

  #frameField(): void {
    const field = this.#frame;
    const type = this.#type;
    if (type !== undefined) {
      this.#type = undefined;
      this.#events.onControl(type, this.#flags, field.view());
      field.expect(FRAME_HEADER_BYTES);
      return;
    }
    this.#leftBytes = field.unsigned(0, 3);
    this.#type = field.unsigned(3, 1);
    this.#flags = field.unsigned(4, 1);
    if (this.#type === DATA) {
      field.expect(FRAME_HEADER_BYTES);
      if (this.#leftBytes === 0) this.#dataEnds();
      return;
    }
    if (this.#leftBytes > CONTROL_BYTES_MAX)
      throw new MalformedBytesError(`a frame of type ${this.#type} has ${this.#leftBytes} bytes`);
    field.expect(this.#leftBytes);
    if (field.isWhole) this.#frameField();
  }

  #messageField(): void {
    const field = this.#message;
    if (this.#isInMessage) {
      this.#isInMessage = false;
      this.#events.onMessage(field.view());
      field.expect(MESSAGE_PREFIX_BYTES);
      return;
    }
    if (field.unsigned(0, 1) !== 0) throw new MalformedBytesError('a message is compressed');
    const size = field.unsigned(1, 4);
    if (size > MESSAGE_BYTES_MAX)
      throw new MalformedBytesError(`a message has ${size} bytes; the limit is ${MESSAGE_BYTES_MAX}`);
    this.#isInMessage = true;
    field.expect(size);
    if (field.isWhole) this.#messageField();
  }

  #dataEnds(): void {
    this.#type = undefined;
    if ((this.#flags & END_STREAM) !== 0) this.#events.onEnd();
  }
}

const NO_BYTES = new Uint8Array(0);

/** A known number of bytes. They stay where they are if one read has them all, and are gathered otherwise. */
class Field {
  #size: number;
  #count = 0;
  #bytes: Uint8Array = NO_BYTES;
  #start = 0;
  #isGathered = false;

  constructor(size: number) {
    this.#size = size;
  }

  get isWhole(): boolean {
    return this.#count === this.#size;
  }

  /** Takes what is missing from `[start, end)`, and returns how many bytes that were. */
  take(bytes: Uint8Array, start: number, end: number): number {
    const count = Math.min(end - start, this.#size - this.#count);
    if (count === this.#size) {
      this.#bytes = bytes;
      this.#start = start;
    } else {
      if (!this.#isGathered) this.#bytes = Buffer.allocUnsafe(this.#size);
      this.#isGathered = true;
      this.#bytes.set(bytes.subarray(start, start + count), this.#count);
    }
    this.#count += count;
    return count;
  }

  view(): Uint8Array {
    return new Uint8Array(this.#bytes.buffer, this.#bytes.byteOffset + this.#start, this.#size);
  }

  /** Reads a big-endian number. */
  unsigned(position: number, bytes: number): number {
    let value = 0;
    for (let at = 0; at < bytes; at++) value = value * 256 + (this.#bytes[this.#start + position + at] ?? 0);
    return value;
  }

  /** Begins the next field. */
  expect(size: number): void {
    if (this.#isGathered) release(this.#bytes);
    this.#isGathered = false;
    this.#bytes = NO_BYTES;
    this.#start = 0;
    this.#count = 0;
    this.#size = size;
  }
}
