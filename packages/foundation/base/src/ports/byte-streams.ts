import type { RpcCloseReason } from './rpc.ts';

/**
 * One end of a connection that carries bytes in order and without message boundaries, as TCP does. It closes when the
 * peer ends its side: half-open connections are not supported.
 */
export interface ByteStream {
  /** `host:port` of the peer as this side sees it. */
  readonly peer: string;
  /** On an accepted connection, the principal of the peer's verified certificate, if it has sent one. */
  readonly certificatePrincipal?: string | undefined;
  /**
   * Queues the parts, one after the other. Their bytes must not change until `sent` is called, which happens after this
   * call returns and only if all of them were sent. Returns false when the queue is above the transport's limit: write
   * nothing more until `onReady`. Bytes written to a closed stream are dropped.
   */
  write(parts: readonly Uint8Array[], sent?: () => void): boolean;
  /** Whether the transport accepts more now. */
  ready(): boolean;
  /** Stops `onBytes` until {@link resume}. Flow control then stops the peer, too. */
  pause(): void;
  resume(): void;
  /** Closes the stream after the queued bytes are sent; `onClose` follows, once. */
  end(): void;
  /** Closes the stream at once; queued bytes may not arrive. `onClose` follows, once. */
  destroy(): void;
}

/** Events of one end. None follows `onClose`. */
export interface ByteStreamEvents {
  /** Whether the receiver keeps no view of the bytes after `onBytes`. Their memory then serves the next read. */
  readonly borrowsBytes?: true;
  /** The receiver owns the bytes, unless it only borrows them. */
  onBytes(bytes: Uint8Array): void;
  /** The queue was above the transport's limit and is below it again. */
  onReady(): void;
  /**
   * `ended`: either side closed on purpose. `refused`: no process listens there. `broken`: the connection was lost or
   * destroyed. `unauthenticated`: one side rejected the TLS handshake.
   */
  onClose(reason: RpcCloseReason): void;
}

export interface ByteListener {
  /** `host:port` actually bound: the system chooses the port when 0 was requested. */
  readonly address: string;
  /** Stops accepting, and destroys connections that are still open after `graceMs`. */
  close(options: { readonly graceMs: number }): Promise<void>;
}

export interface ByteListenOptions {
  readonly address: string;
  /** Name of the listener, which selects its TLS settings. */
  readonly listener?: string;
  /** Called for each accepted connection, after its TLS handshake. */
  readonly open: (stream: ByteStream) => ByteStreamEvents;
}

export interface ByteStreams {
  /** @throws ListenError when the address is in use or cannot be bound */
  listen(options: ByteListenOptions): Promise<ByteListener>;
  /**
   * Never throws: a connection that cannot be made closes with the reason. Bytes written before it is established are
   * queued.
   */
  connect(address: string, events: ByteStreamEvents): ByteStream;
}
