/** The transport below the two sides of a stream: grpc-js, or a lean connection. Messages are bytes here. */
import type { RpcCloseReason } from '@moldau/base';

export interface Call {
  /** Sends the parts as one message. They are read until `written` is called, which may never happen after a loss. */
  write(parts: readonly Uint8Array[], written: () => void): void;
  pause(): void;
  resume(): void;
}

export interface ClientCall extends Call {
  /** Only a call that began without a connection has it. */
  readonly whenConnected?: (run: () => void) => void;
  /** Ends the caller's half after the written messages. */
  end(): void;
  /** Drops the call and its unsent messages. `onEnd` follows in a later tick. */
  cancel(): void;
}

export interface ClientCallEvents {
  onMessage(bytes: Uint8Array): void;
  /** The server's close follows the received messages. A loss is reported at once, even to a paused reader. The first call counts. */
  onEnd(reason: RpcCloseReason): void;
}

export interface ServerCall extends Call {
  readonly peer: string;
  /** Nothing is read before this. */
  start(events: ServerCallEvents): void;
  /** Ends the call after the written messages. */
  end(reason: RpcCloseReason | undefined): void;
}

export interface ServerCallEvents {
  onMessage(bytes: Uint8Array): void;
  /** The caller's half has ended. */
  onEnd(): void;
  /** The call is over, by a cancellation or a loss. */
  onGone(): void;
}
