import { byteLength, type Codec, release } from '@moldau/base';
import type { Call } from './call.ts';
import { assertIsMessage } from './message-bytes.ts';

/**
 * Above this number of unsent bytes a stream asks its owner to wait. Twice the size of the largest usual messages, so
 * that one is sent while the next is built.
 */
const SEND_MARK_BYTES = 2 * 1024 * 1024;

/** An encoded message. */
export interface Outgoing {
  readonly parts: readonly Uint8Array[];
  /** Called when the parts are no longer read. */
  readonly sent: () => void;
}

/** Encodes a message. With `sent`, its large fields are not copied: see {@link RpcStream.send}. */
export function outgoing<T>(codec: Codec<T>, message: T, sent: (() => void) | undefined): Outgoing {
  if (sent !== undefined) return { parts: codec.encodeParts?.(message) ?? [codec.encode(message)], sent };
  const bytes = codec.encode(message);
  return { parts: [bytes], sent: () => release(bytes) };
}

/**
 * Counts the unsent bytes of a stream. Node's own limit counts messages, which have between 100 bytes and a megabyte.
 */
export class SendBuffer {
  readonly #call: Call;
  readonly #onReady: () => void;
  #bytes = 0;
  #full = false;

  constructor(call: Call, onReady: () => void) {
    this.#call = call;
    this.#onReady = onReady;
  }

  get ready(): boolean {
    return this.#bytes < SEND_MARK_BYTES;
  }

  send({ parts, sent }: Outgoing): void {
    assertIsMessage(parts);
    const count = byteLength(parts);
    this.#bytes += count;
    this.#full ||= !this.ready;
    this.#call.write(parts, () => {
      sent();
      this.#sent(count);
    });
  }

  #sent(count: number): void {
    this.#bytes -= count;
    if (!this.#full || !this.ready) return;
    this.#full = false;
    this.#onReady();
  }
}
