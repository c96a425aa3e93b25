/** A response that waits for the socket. */
interface Outgoing {
  readonly parts: readonly Uint8Array[];
  /** Called when its last byte was handed over. */
  readonly taken: () => void;
  /** Called when it was sent and its parts are no longer read. */
  readonly sent: () => void;
}

interface Pieces {
  readonly pieces: readonly Uint8Array[];
  /** Callbacks of the responses that end within these pieces, to call when the pieces were sent. */
  readonly sent: readonly (() => void)[];
}

/** Queue of responses for the socket. They are handed over in pieces, which shows the progress of a slow reader. */
export class OutgoingBytes {
  readonly #queue: Outgoing[] = [];
  /** Position in the first response: index of the current part, and the bytes of it that were handed over. */
  #part = 0;
  #position = 0;
  #bytes = 0;

  get count(): number {
    return this.#queue.length;
  }

  get bytes(): number {
    return this.#bytes;
  }

  push(response: Outgoing, bytes: number): void {
    this.#queue.push(response);
    this.#bytes += bytes;
  }

  /** Returns the next pieces, up to `bytesMax`; empty if nothing is queued. */
  take(bytesMax: number): Pieces {
    const pieces: Uint8Array[] = [];
    const sent: (() => void)[] = [];
    let room = bytesMax;
    for (let first = this.#queue[0]; first !== undefined; first = this.#queue[0]) {
      const part = first.parts[this.#part];
      if (part === undefined) {
        this.#queue.shift();
        this.#part = 0;
        first.taken();
        sent.push(first.sent);
        continue;
      }
      if (room === 0) break;
      const piece = part.subarray(this.#position, this.#position + room);
      pieces.push(piece);
      room -= piece.length;
      this.#bytes -= piece.length;
      this.#position += piece.length;
      if (this.#position < part.length) continue;
      this.#part++;
      this.#position = 0;
    }
    return { pieces, sent };
  }

  clear(): void {
    for (const { taken } of this.#queue.splice(0)) taken();
    this.#part = 0;
    this.#position = 0;
    this.#bytes = 0;
  }
}
