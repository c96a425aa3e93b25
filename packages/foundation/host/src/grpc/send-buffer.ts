import { release } from '@moldau/base';
import { asBuffer, assertIsMessage } from './message-bytes.ts';

/**
 * Above this number of unsent bytes a stream asks its owner to wait. Twice the size of the largest usual messages, so
 * that one is sent while the next is built.
 */
const SEND_MARK_BYTES = 2 * 1024 * 1024;

/** The writing side of a grpc-js stream. */
interface MessageWriter {
  /** `written` is called when the message has been passed on. */
  write(message: Buffer, written: () => void): boolean;
}

/**
 * Counts the unsent bytes of a stream. Node's own limit counts messages, which have between 100 bytes and a megabyte.
 */
export class SendBuffer {
  readonly #writer: MessageWriter;
  readonly #onReady: () => void;
  #bytes = 0;
  #full = false;

  constructor(writer: MessageWriter, onReady: () => void) {
    this.#writer = writer;
    this.#onReady = onReady;
  }

  get ready(): boolean {
    return this.#bytes < SEND_MARK_BYTES;
  }

  send(bytes: Uint8Array): void {
    assertIsMessage(bytes);
    this.#bytes += bytes.length;
    this.#full ||= !this.ready;
    const { length } = bytes;
    this.#writer.write(asBuffer(bytes), () => {
      // grpc-js has copied the message after the five bytes of its frame prefix.
      release(bytes);
      this.#sent(length);
    });
  }

  #sent(count: number): void {
    this.#bytes -= count;
    if (!this.#full || !this.ready) return;
    this.#full = false;
    this.#onReady();
  }
}
