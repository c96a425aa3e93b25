/**
 * The caller's side of a stream. States: open -> closing (close was called, and queued messages are still sent) ->
 * closed, or open -> closed (the peer closed, or the connection was lost).
 */
import type { RpcCloseReason, RpcStream, RpcStreamEvents, StreamMethod } from '@moldau/base';
import type { CallEvents, ClientCall } from './client-call.ts';
import { assertIsMessage, encodeClose } from './close-message.ts';
import { encodeMessage } from './message-sender.ts';
import { ENDED } from './status.ts';

/** How long a close waits for a peer that does not read the queued messages. */
const CLOSE_MS_MAX = 2_000;

export class ClientStream<Request, Response> implements RpcStream<Request> {
  readonly #call: ClientCall;
  readonly #method: StreamMethod<Request, Response>;
  readonly #events: RpcStreamEvents<Response>;
  #closing: RpcCloseReason | undefined;
  #closeTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    begin: (events: CallEvents) => ClientCall,
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
  ) {
    this.#method = method;
    this.#events = events;
    this.#call = begin({
      onMessage: (bytes) => this.#receive(bytes),
      onReady: () => {
        if (this.#live) events.onReady();
      },
      onOver: (reason) => {
        clearTimeout(this.#closeTimer);
        events.onClose(this.#closing ?? reason);
      },
    });
  }

  get #live(): boolean {
    return !this.#call.isOver && this.#closing === undefined;
  }

  send(message: Request, sent?: () => void): boolean {
    if (!this.#live) return false;
    const encoded = encodeMessage(this.#method.request, message, sent);
    assertIsMessage(encoded.parts);
    this.#call.sender.send(encoded);
    return this.ready();
  }

  ready(): boolean {
    return this.#live && this.#call.sender.ready;
  }

  pause(): void {
    this.#call.reader.pause();
  }

  resume(): void {
    this.#call.reader.resume();
  }

  close(reason: RpcCloseReason = ENDED): void {
    if (!this.#live) return;
    this.#closing = reason;
    this.#closeTimer = setTimeout(() => this.#call.cancel(reason), CLOSE_MS_MAX);
    this.#call.sender.send({ parts: [encodeClose(reason)] });
    this.#call.sender.end();
    this.#call.discard();
  }

  #receive(bytes: Uint8Array): void {
    let message: Response;
    try {
      message = this.#method.response.decode(bytes);
    } catch (error) {
      this.close({ code: 'failed', message: `a message of ${this.#method.path} cannot be read: ${String(error)}` });
      return;
    }
    this.#events.onMessage(message, bytes);
  }
}
