/** The caller's side of one call, in bytes. States: waiting for its stream -> open -> over; waiting -> over. */
import { type ClientHttp2Stream, constants, type IncomingHttpHeaders } from 'node:http2';
import type { RequestError, RpcCloseReason } from '@moldau/base';
import { NOT_A_NODE } from './dial.ts';
import { MessageReader } from './message-reader.ts';
import { MessageSender } from './message-sender.ts';
import { isOk, reasonOf, requestErrorOf, STATUS_HEADER } from './status.ts';

export const CONNECTION_LOST: RpcCloseReason = { code: 'broken', message: 'the connection was lost' };

/** What a proxy may answer instead of a node, as in gRPC's http-grpc-status-mapping.md. */
const CLOSE_OF_HTTP_STATUS: Readonly<Record<number, RpcCloseReason['code']>> = {
  401: 'unauthenticated',
  404: 'unimplemented',
  429: 'broken',
  502: 'broken',
  503: 'broken',
  504: 'broken',
};

export interface CallEvents {
  onMessage(bytes: Uint8Array): void;
  onReady(): void;
  /** Called once, in a tick of its own. @param error what a unary handler threw for its caller */
  onOver(reason: RpcCloseReason, error: RequestError | undefined): void;
}

export class ClientCall {
  readonly reader: MessageReader;
  readonly sender: MessageSender;
  readonly #events: CallEvents;
  readonly #onOver: () => void;
  #stream: ClientHttp2Stream | undefined;
  #trailers: IncomingHttpHeaders | undefined;
  #isDrained = false;
  #isOver = false;

  constructor(events: CallEvents, onOver: () => void) {
    this.#events = events;
    this.#onOver = onOver;
    const onFault = (reason: RpcCloseReason): void => this.cancel(reason);
    this.sender = new MessageSender({ onReady: () => events.onReady(), onFault });
    this.reader = new MessageReader({
      onMessage: (bytes) => events.onMessage(bytes),
      onEnd: () => this.#drained(),
      onFault,
    });
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  start(stream: ClientHttp2Stream): void {
    this.#stream = stream;
    stream.on('response', (headers) => {
      this.reader.start(stream, headers['grpc-encoding']);
      const httpStatus = headers[':status'] ?? 0;
      if (STATUS_HEADER in headers) this.#onTrailers(headers);
      else if (httpStatus !== 200) this.cancel({ ...NOT_A_NODE, code: CLOSE_OF_HTTP_STATUS[httpStatus] ?? 'failed' });
    });
    stream.on('trailers', (trailers) => this.#onTrailers(trailers));
    // The close follows each error.
    stream.on('error', () => undefined);
    stream.on('close', () => {
      if (this.#trailers !== undefined && this.reader.hasEnded) return;
      const isOverloaded = stream.rstCode === constants.NGHTTP2_ENHANCE_YOUR_CALM;
      this.cancel(isOverloaded ? { code: 'overloaded', message: 'the peer has reset the call' } : CONNECTION_LOST);
    });
    this.sender.start(stream);
  }

  /** Ends the call at once, and drops queued messages. */
  cancel(reason: RpcCloseReason): void {
    if (this.#isOver) return;
    this.#stream?.close(constants.NGHTTP2_CANCEL);
    this.#finish(reason);
  }

  /** Discards the messages that still arrive. The call is then over when its status arrives. */
  discard(): void {
    this.reader.stop();
    this.#drained();
  }

  /** A clean end follows the received messages. A failure is reported at once, even to a paused reader. */
  #onTrailers(trailers: IncomingHttpHeaders): void {
    this.#trailers = trailers;
    this.sender.end();
    if (this.#isDrained || !isOk(trailers)) this.#finish(reasonOf(trailers), requestErrorOf(trailers));
  }

  #drained(): void {
    this.#isDrained = true;
    if (this.#trailers !== undefined) this.#finish(reasonOf(this.#trailers));
    // Node may report the trailers a tick after the end of the data.
    else if (this.reader.hasEnded) setImmediate(() => this.cancel(CONNECTION_LOST));
  }

  #finish(reason: RpcCloseReason, error?: RequestError): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.reader.stop();
    this.#onOver();
    process.nextTick(() => this.#events.onOver(reason, error));
  }
}
