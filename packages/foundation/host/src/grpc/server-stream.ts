/**
 * The server's side of a stream. States: open -> closed. After a close by this side queued messages are still sent, but
 * this side gets no more events.
 *
 * The end of the caller's half proves nothing, because grpc-js also reports it when the connection is lost. Only a
 * caller that sent a reason (message-bytes) has closed; otherwise the stream is broken.
 */
import {
  encodingResponse,
  InvariantError,
  type Logger,
  type RpcCloseReason,
  type RpcStream,
  type RpcStreamEvents,
  type StreamMethod,
} from '@moldau/base';
import type { ServerCall } from './call.ts';
import { ENDED } from './close-reason.ts';
import { decodeClose, memoryOf } from './message-bytes.ts';
import { type Outgoing, outgoing, SendBuffer } from './send-buffer.ts';

const CALLER_GONE: RpcCloseReason = { code: 'broken', message: 'the caller is gone' };

export class ServerStream implements RpcStream<unknown> {
  readonly #call: ServerCall;
  readonly #method: StreamMethod<unknown, unknown>;
  readonly #logger: Logger;
  readonly #buffer: SendBuffer;
  readonly #onClosed: () => void;
  #events: RpcStreamEvents<unknown> | undefined;
  #closed = false;
  #peerReason: RpcCloseReason | undefined;

  constructor(call: ServerCall, method: StreamMethod<unknown, unknown>, logger: Logger, onClosed: () => void) {
    this.#call = call;
    this.#method = method;
    this.#logger = logger;
    this.#onClosed = onClosed;
    this.#buffer = new SendBuffer(call, () => {
      if (!this.#closed) this.#guarded((events) => events.onReady());
    });
  }

  /**
   * Opens the stream and starts to deliver events. Nothing is read before that, and all events arrive in a later turn.
   */
  start(open: (stream: RpcStream<unknown>) => RpcStreamEvents<unknown>): void {
    try {
      this.#events = open(this);
    } catch (error) {
      this.#fail(error);
      return;
    }
    this.#call.start({
      onMessage: (bytes) => this.#receive(bytes),
      onEnd: () => this.#peerEnded(),
      onGone: () => this.#finish(this.#peerReason ?? CALLER_GONE),
    });
  }

  send(message: unknown, sent?: () => void): boolean {
    if (this.#closed) return false;
    let encoded: Outgoing;
    try {
      encoded = encodingResponse(this.#method.path, () => outgoing(this.#method.response, message, sent));
    } catch (error) {
      this.#fail(error);
      return false;
    }
    this.#buffer.send(encoded);
    return this.#buffer.ready;
  }

  ready(): boolean {
    return !this.#closed && this.#buffer.ready;
  }

  pause(): void {
    if (!this.#closed) this.#call.pause();
  }

  resume(): void {
    this.#call.resume();
  }

  close(reason?: RpcCloseReason): void {
    if (this.#closed) return;
    this.#call.end(reason);
    this.#finish(reason ?? ENDED);
  }

  #receive(bytes: Uint8Array): void {
    if (this.#closed || this.#peerReason !== undefined) return;
    this.#peerReason = decodeClose(bytes);
    if (this.#peerReason !== undefined) return;
    let message: unknown;
    try {
      message = this.#method.request.decode(bytes);
    } catch (error) {
      this.#logger.warn('message cannot be read', { path: this.#method.path, peer: this.#call.peer, err: error });
      this.close({ code: 'failed', message: `a message of ${this.#method.path} cannot be read` });
      return;
    }
    this.#guarded((events) => events.onMessage(message, memoryOf(bytes)));
  }

  #peerEnded(): void {
    if (this.#closed) return;
    this.#call.end(undefined);
    this.#finish(this.#peerReason ?? CALLER_GONE);
  }

  #finish(reason: RpcCloseReason): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#call.resume();
    this.#onClosed();
    // Call back in a turn of its own, never from within the call that closes the stream.
    queueMicrotask(() => this.#guarded((events) => events.onClose(reason)));
  }

  /** An exception in a handler ends its own stream, not the process. Only a broken invariant ends the process. */
  #guarded(tell: (events: RpcStreamEvents<unknown>) => void): void {
    if (this.#events === undefined) return;
    try {
      tell(this.#events);
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    if (error instanceof InvariantError) throw error;
    this.#logger.error('stream handler failed', { path: this.#method.path, peer: this.#call.peer, err: error });
    this.close({ code: 'failed', message: `the handler of ${this.#method.path} failed` });
  }
}
