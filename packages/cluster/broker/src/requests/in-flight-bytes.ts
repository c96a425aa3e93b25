import { assert } from '@moldau/base';

/** Bytes in flight per connection. Above this, the connection is paused. */
const CONNECTION_BYTES_MAX = 32 * 1024 * 1024;
/** Bytes in flight of all connections, in addition to the tails of the logs. */
const BROKER_BYTES_MAX = 256 * 1024 * 1024;

interface Pausable {
  pause(): void;
  resume(): void;
}

/**
 * Counts the bytes that producers have sent and that are not acknowledged yet, per connection and for the broker. Above
 * the limits, connections are paused, so that flow control slows the producers down and memory stays bounded.
 */
export class InFlightBytes {
  readonly #bounds: { readonly connection: number; readonly broker: number };
  /** Connections paused because of the broker's limit. Those paused only for their own limit resume independently. */
  readonly #held = new Set<ConnectionBytes>();
  #bytes = 0;

  constructor(bounds: { readonly connection: number; readonly broker: number } = BOUNDS) {
    this.#bounds = bounds;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Bytes left before connections are paused. */
  get room(): number {
    return Math.max(0, this.#bounds.broker - this.#bytes);
  }

  open(stream: Pausable): ConnectionBytes {
    return new ConnectionBytes(stream, this.#bounds.connection, (connection, change) =>
      this.#changed(connection, change),
    );
  }

  #changed(connection: ConnectionBytes, change: number): void {
    this.#bytes += change;
    assert(this.#bytes >= 0, 'no more bytes are removed than were added', { bytes: this.#bytes });
    if (change > 0) this.#grown(connection);
    else this.#shrunk(connection);
  }

  #grown(connection: ConnectionBytes): void {
    const isOver = this.#bytes > this.#bounds.broker;
    if (isOver) this.#held.add(connection);
    if (isOver || connection.isFull) connection.pause();
  }

  #shrunk(connection: ConnectionBytes): void {
    if (connection.isPaused && !connection.isFull && !this.#held.has(connection)) {
      if (this.#bytes > this.#bounds.broker) this.#held.add(connection);
      else connection.resume();
    }
    // Resume all at once when half of the limit is free. Resumed one by one at the limit, they would be paused again at
    // once.
    if (this.#held.size === 0 || this.#bytes > this.#bounds.broker / 2) return;
    for (const held of this.#held) if (!held.isFull) held.resume();
    this.#held.clear();
  }
}

const BOUNDS = { connection: CONNECTION_BYTES_MAX, broker: BROKER_BYTES_MAX };

/** The bytes in flight of one connection. */
export class ConnectionBytes {
  readonly #stream: Pausable;
  readonly #bytesMax: number;
  readonly #changed: (connection: ConnectionBytes, change: number) => void;
  #bytes = 0;
  #closed = false;
  #paused = false;

  constructor(stream: Pausable, bytesMax: number, changed: (connection: ConnectionBytes, change: number) => void) {
    this.#stream = stream;
    this.#bytesMax = bytesMax;
    this.#changed = changed;
  }

  get isFull(): boolean {
    return !this.#closed && this.#bytes > this.#bytesMax;
  }

  get isPaused(): boolean {
    return this.#paused;
  }

  add(bytes: number): void {
    this.#bytes += bytes;
    this.#changed(this, bytes);
  }

  remove(bytes: number): void {
    this.#bytes -= bytes;
    assert(this.#bytes >= 0, 'no more bytes are removed from a connection than were added');
    this.#changed(this, -bytes);
  }

  pause(): void {
    if (this.#paused) return;
    this.#paused = true;
    this.#stream.pause();
  }

  resume(): void {
    if (!this.#paused) return;
    this.#paused = false;
    if (!this.#closed) this.#stream.resume();
  }

  /** Marks the connection as closed. Bytes of batches that still wait are removed when those are answered. */
  close(): void {
    this.#closed = true;
  }
}
