/** Limits for Kafka clients. Where a Kafka setting exists, its name is given. */
export interface KafkaLimits {
  /** Maximum size of a request (`socket.request.max.bytes`). */
  readonly frameBytesMax: number;
  /** Maximum number of connections to the listener (`max.connections`). */
  readonly connectionsMax: number;
  /** Maximum number of connections from one IP address (`max.connections.per.ip`). */
  readonly connectionsPerAddressMax: number;
  /** A connection without requests is closed after this time, unless a response is due (`connections.max.idle.ms`). */
  readonly idleMs: number;
  /** A connection that sends no request within this time is closed. */
  readonly firstRequestMs: number;
  /**
   * An incomplete request must grow by `frameProgressBytes` within this time. A slow network does, a trickle of bytes
   * does not.
   */
  readonly frameStallMs: number;
  readonly frameProgressBytes: number;
  /**
   * Maximum memory of incomplete requests over all connections. Above it, the connection that holds the most is closed.
   */
  readonly unfinishedBytesMax: number;
  /** A connection is closed if its socket is full and the peer reads nothing for this time. */
  readonly writeStallMs: number;
  /** Time that an ending connection waits for the peer to close. */
  readonly endingMs: number;
}

const MIB = 1024 * 1024;

export const KAFKA_LIMITS: KafkaLimits = {
  frameBytesMax: 100 * MIB,
  connectionsMax: 10_000,
  connectionsPerAddressMax: 1000,
  idleMs: 600_000,
  firstRequestMs: 30_000,
  frameStallMs: 30_000,
  frameProgressBytes: 64 * 1024,
  unfinishedBytesMax: 256 * MIB,
  writeStallMs: 60_000,
  endingMs: 5000,
};
