/**
 * The server's side of a stream. States: open -> closed. After a close by this side queued messages are still sent, but
 * this side gets no more events.
 *
 * The end of the caller's half proves nothing, because Node also reports it when the connection is lost. Only a caller
 * that sent a reason (close-message.ts) has closed; otherwise the stream is broken.
 */
import {
  encodeResponse,
  InvariantError,
  type Logger,
  type RpcCloseReason,
  type RpcStream,
  type RpcStreamEvents,
  type StreamMethod,
} from '@moldau/base';
import { assertIsMessage, decodeClose } from './close-message.ts';
import { type Encoded, encodeMessage } from './message-sender.ts';
import type { ServerCall } from './server-call.ts';
import { closeStatus, ENDED, OK_STATUS } from './status.ts';

const CALLER_GONE: RpcCloseReason = { code: 'broken', message: 'the caller is gone' };

export class ServerStream implements RpcStream<unknown> {
  readonly #call: ServerCall;
  readonly #method: StreamMethod<unknown, unknown>;
  readonly #logger: Logger;
  #events: RpcStreamEvents<unknown> | undefined;
  #closed = false;
  #peerReason: RpcCloseReason | undefined;

  constructor(call: ServerCall, method: StreamMethod<unknown, unknown>, logger: Logger) {
    this.#call = call;
    this.#method = method;
    this.#logger = logger;
    call.signal.addEventListener('abort', () => this.#finish(this.#peerReason ?? CALLER_GONE));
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
    this.#call.read({
      onMessage: (bytes) => this.#receive(bytes),
      onEnd: () => this.#call.end(OK_STATUS),
      onReady: () => {
        if (!this.#closed) this.#guarded((events) => events.onReady());
      },
    });
  }

  send(message: unknown, sent?: () => void): boolean {
    if (this.#closed) return false;
    const { path, response } = this.#method;
    let encoded: Encoded;
    try {
      encoded = encodeResponse(path, { encode: () => encodeMessage(response, message, sent) }, message);
    } catch (error) {
      this.#fail(error);
      return false;
    }
    assertIsMessage(encoded.parts);
    this.#call.send(encoded);
    return this.#call.ready;
  }

  ready(): boolean {
    return this.#call.ready;
  }

  pause(): void {
    this.#call.reader.pause();
  }

  resume(): void {
    this.#call.reader.resume();
  }

  close(reason?: RpcCloseReason): void {
    this.#finish(reason ?? ENDED);
    this.#call.end(reason === undefined ? OK_STATUS : closeStatus(reason));
  }

  #receive(bytes: Uint8Array): void {
    if (this.#peerReason !== undefined) return;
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
    this.#guarded((events) => events.onMessage(message, bytes));
  }

  #finish(reason: RpcCloseReason): void {
    if (this.#closed) return;
    this.#closed = true;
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
