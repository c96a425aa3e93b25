/** The server's side of one call, in bytes. States: arrived -> reading -> over; arrived -> over. */
import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import { boundedDelayMs, type RpcCloseReason } from '@moldau/base';
import { ENCODINGS, MessageReader } from './message-reader.ts';
import { type Encoded, MessageSender } from './message-sender.ts';
import { CONTENT_TYPE, failureStatus, type Status } from './status.ts';

const RESPONSE_HEADERS = { 'content-type': `${CONTENT_TYPE}+proto`, 'grpc-accept-encoding': ENCODINGS.join() };

/** One reason for all calls: the default one costs a stack trace each. */
const CALL_OVER = new DOMException('the call is over', 'AbortError');

export interface RequestEvents {
  onMessage(bytes: Uint8Array): void;
  /** The caller's half has ended. A lost connection ends it too. */
  onEnd(): void;
  onReady(): void;
}

export class ServerCall {
  readonly headers: IncomingHttpHeaders;
  readonly peer: string;
  readonly reader: MessageReader;
  readonly #stream: ServerHttp2Stream;
  readonly #sender: MessageSender;
  readonly #over = new AbortController();
  #events: RequestEvents | undefined;
  #isOver = false;
  #deadline: NodeJS.Timeout | undefined;

  constructor(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, peer: string) {
    this.#stream = stream;
    this.headers = headers;
    this.peer = peer;
    const onFault = (reason: RpcCloseReason): void => this.fail(reason);
    this.#sender = new MessageSender({ onReady: () => this.#events?.onReady(), onFault });
    this.#sender.start(stream);
    this.reader = new MessageReader({
      onMessage: (bytes) => this.#events?.onMessage(bytes),
      onEnd: () => this.#events?.onEnd(),
      onFault,
    });
    // The close follows each error.
    stream.on('error', () => undefined).on('close', () => this.#finish());
  }

  /** Aborts when the call is over, whichever side has ended it. */
  get signal(): AbortSignal {
    return this.#over.signal;
  }

  get ready(): boolean {
    return !this.#isOver && this.#sender.ready;
  }

  expireAfter(timeoutMs: number): void {
    const expire = (): void => this.fail({ code: 'deadline', message: 'Deadline exceeded' });
    if (Number.isFinite(timeoutMs)) this.#deadline = setTimeout(expire, boundedDelayMs(timeoutMs));
  }

  /** Starts to read. Until then the caller can fill only the flow-control window. */
  read(events: RequestEvents): void {
    this.#events = events;
    this.reader.start(this.#stream, this.headers['grpc-encoding']);
  }

  send(message: Encoded): void {
    if (!this.#mayRespond) return;
    if (!this.#stream.headersSent) this.#stream.respond(RESPONSE_HEADERS, { waitForTrailers: true });
    this.#sender.send(message);
  }

  /** Ends the call after the queued messages. */
  end(status: Status): void {
    const stream = this.#stream;
    if (this.#mayRespond && stream.headersSent) stream.once('wantTrailers', () => stream.sendTrailers(status)).end();
    else if (this.#mayRespond) stream.respond({ ...RESPONSE_HEADERS, ...status }, { endStream: true });
    this.#finish();
  }

  fail(reason: RpcCloseReason): void {
    this.end(failureStatus(reason));
  }

  /** A stream may be closed a while before it reports that. */
  get #mayRespond(): boolean {
    return !this.#isOver && !this.#stream.closed && !this.#stream.destroyed;
  }

  #finish(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    clearTimeout(this.#deadline);
    this.reader.stop();
    this.#stream.resume();
    this.#over.abort(CALL_OVER);
  }
}
