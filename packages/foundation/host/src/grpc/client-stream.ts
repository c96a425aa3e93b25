/**
 * The caller's side of a stream. States: open -> closing (close was called, and queued messages are still sent) ->
 * closed, or open -> closed (the peer closed, or the connection was lost).
 */
import type { RpcCloseReason, RpcStream, RpcStreamEvents, StreamMethod } from '@moldau/base';
import type { ClientCall, ClientCallEvents } from './call.ts';
import { CANCELLED, ENDED } from './close-reason.ts';
import { encodeClose, memoryOf } from './message-bytes.ts';
import { outgoing, SendBuffer } from './send-buffer.ts';

/** How long a close waits for a peer that does not read the queued messages. */
const CLOSE_MS_MAX = 2_000;

export class ClientStream<Request, Response> implements RpcStream<Request> {
  readonly #call: ClientCall;
  readonly #method: StreamMethod<Request, Response>;
  readonly #events: RpcStreamEvents<Response>;
  readonly #buffer: SendBuffer;
  readonly #onClosed: () => void;
  #closing: RpcCloseReason | undefined;
  #closed = false;
  #closeTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    start: (events: ClientCallEvents) => ClientCall,
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
    onClosed: () => void,
  ) {
    this.#call = start({ onMessage: (bytes) => this.#receive(bytes), onEnd: (reason) => this.#finish(reason) });
    this.#method = method;
    this.#events = events;
    this.#onClosed = onClosed;
    this.#buffer = new SendBuffer(this.#call, () => {
      if (this.#live) events.onReady();
    });
  }

  get #live(): boolean {
    return !this.#closed && this.#closing === undefined;
  }

  send(message: Request, sent?: () => void): boolean {
    if (!this.#live) return false;
    this.#buffer.send(outgoing(this.#method.request, message, sent));
    return this.#buffer.ready;
  }

  ready(): boolean {
    return this.#live && this.#buffer.ready;
  }

  whenConnected(run: () => void): void {
    if (this.#call.whenConnected === undefined) run();
    else this.#call.whenConnected(run);
  }

  pause(): void {
    if (this.#live) this.#call.pause();
  }

  resume(): void {
    this.#call.resume();
  }

  close(reason?: RpcCloseReason): void {
    if (!this.#live) return;
    this.#closing = reason ?? ENDED;
    this.#call.write([encodeClose(this.#closing)], () => undefined);
    this.#call.end();
    // Discard messages that still arrive. They must be read, because the status follows them.
    this.#call.resume();
    this.#closeTimer = setTimeout(() => this.#call.cancel(), CLOSE_MS_MAX);
  }

  /** Closes the stream at once and drops queued messages, because the channel is closed. */
  cancel(): void {
    if (this.#closed) return;
    this.#closing ??= CANCELLED;
    this.#call.cancel();
  }

  #receive(bytes: Uint8Array): void {
    if (!this.#live) return;
    let message: Response;
    try {
      message = this.#method.response.decode(bytes);
    } catch (error) {
      this.close({ code: 'failed', message: `a message of ${this.#method.path} cannot be read: ${String(error)}` });
      return;
    }
    this.#events.onMessage(message, memoryOf(bytes));
  }

  #finish(reason: RpcCloseReason): void {
    if (this.#closed) return;
    this.#closed = true;
    clearTimeout(this.#closeTimer);
    this.#onClosed();
    const told = this.#closing ?? reason;
    this.#events.onClose(reason.isUnconnected ? { ...told, isUnconnected: true } : told);
  }
}
