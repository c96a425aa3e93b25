import { assert } from '@moldau/base';

/** Bytes in flight per connection. Above this, the connection is paused. */
const CONNECTION_BYTES_MAX = 32 * 1024 * 1024;
/** Bytes in flight of all connections, in addition to the tails of the logs. */
const BROKER_BYTES_MAX = 256 * 1024 * 1024;
/** Further bytes that all connections share equally while the broker's limit is exceeded. */
const RESERVE_BYTES_MAX = 64 * 1024 * 1024;

interface Pausable {
  pause(): void;
  resume(): void;
}

interface Bounds {
  readonly connection: number;
  readonly broker: number;
  readonly reserve: number;
}

/**
 * Counts the bytes of requests that are not answered yet, per connection and for the broker. Above the limits,
 * connections are paused, so that flow control slows the producers down and memory stays bounded.
 *
 * The broker's limit pauses only connections that hold more than their share of a reserve. A connection whose requests
 * are answered therefore goes on, whatever the others wait for.
 */
export class InFlightBytes {
  readonly #bounds: Bounds;
  /** Connections paused because of the broker's limit. Those paused only for their own limit resume independently. */
  readonly #held = new Set<ConnectionBytes>();
  #bytes = 0;
  #connections = 0;

  constructor(bounds: Bounds = BOUNDS) {
    this.#bounds = bounds;
  }

  get bytes(): number {
    return this.#bytes;
  }

  open(stream: Pausable): ConnectionBytes {
    this.#connections++;
    return new ConnectionBytes(stream, this.#bounds.connection, {
      changed: (connection, change) => this.#changed(connection, change),
      closed: () => void this.#connections--,
    });
  }

  #changed(connection: ConnectionBytes, change: number): void {
    this.#bytes += change;
    assert(this.#bytes >= 0, 'no more bytes are removed than were added', { bytes: this.#bytes });
    if (change > 0) this.#grown(connection);
    else this.#shrunk(connection);
  }

  #grown(connection: ConnectionBytes): void {
    const isOver = this.#bytes > this.#bounds.broker && this.#exceedsShare(connection);
    if (isOver) this.#held.add(connection);
    if (isOver || connection.isFull) connection.pause();
  }

  #shrunk(connection: ConnectionBytes): void {
    if (!this.#exceedsShare(connection)) this.#held.delete(connection);
    if (connection.isPaused && !connection.isFull && !this.#held.has(connection)) {
      if (this.#bytes > this.#bounds.broker && this.#exceedsShare(connection)) this.#held.add(connection);
      else connection.resume();
    }
    // Resume all at once when half of the limit is free. Resumed one by one at the limit, they would be paused again at
    // once.
    if (this.#held.size === 0 || this.#bytes > this.#bounds.broker / 2) return;
    for (const held of this.#held) if (!held.isFull) held.resume();
    this.#held.clear();
  }

  #exceedsShare({ bytes }: ConnectionBytes): boolean {
    return bytes * this.#connections > this.#bounds.reserve;
  }
}

const BOUNDS: Bounds = { connection: CONNECTION_BYTES_MAX, broker: BROKER_BYTES_MAX, reserve: RESERVE_BYTES_MAX };

interface ConnectionEvents {
  changed(connection: ConnectionBytes, change: number): void;
  closed(): void;
}

/** The bytes in flight of one connection. */
export class ConnectionBytes {
  readonly #stream: Pausable;
  readonly #bytesMax: number;
  readonly #events: ConnectionEvents;
  #bytes = 0;
  #closed = false;
  #paused = false;

  constructor(stream: Pausable, bytesMax: number, events: ConnectionEvents) {
    this.#stream = stream;
    this.#bytesMax = bytesMax;
    this.#events = events;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get isFull(): boolean {
    return !this.#closed && this.#bytes > this.#bytesMax;
  }

  get isPaused(): boolean {
    return this.#paused;
  }

  add(bytes: number): void {
    this.#bytes += bytes;
    this.#events.changed(this, bytes);
  }

  remove(bytes: number): void {
    this.#bytes -= bytes;
    assert(this.#bytes >= 0, 'no more bytes are removed from a connection than were added');
    this.#events.changed(this, -bytes);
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
    if (!this.#closed) this.#events.closed();
    this.#closed = true;
  }
}
