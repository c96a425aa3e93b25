import {
  ANONYMOUS_PRINCIPAL,
  type ByteStream,
  type ByteStreamEvents,
  type Clock,
  type Logger,
  MalformedBytesError,
  RequestError,
} from '@moldau/base';
import {
  type Api,
  decodeRequest,
  encodeApiVersionsFallback,
  encodeBareFrame,
  encodeResponse,
  FrameSplitter,
  openRequest,
  type RequestHeader,
  type ResponseInput,
} from '@moldau/kafka-protocol';
import type { Authentication } from '../access/authentication/authentication.ts';
import type { SaslConfig } from '../access/authentication/authentication-settings.ts';
import type { ClientQuotaManager } from '../access/quotas/client-quota-manager.ts';
import type { ClientThrottle } from '../access/quotas/client-throttle.ts';
import type { ConnectionBytes, InFlightBytes } from '../requests/limits/in-flight-bytes.ts';
import type { Turn, TurnTask } from '../turn.ts';
import { Exchange } from './exchange.ts';
import type { KafkaApis } from './handlers.ts';
import type { KafkaCounters } from './kafka-counters.ts';
import type { KafkaHandler } from './kafka-handler.ts';
import type { KafkaLimits } from './kafka-limits.ts';
import { OutgoingBytes } from './outgoing-bytes.ts';
import { ConnectionResponses, type ResponseBytes } from './response-bytes.ts';
import { LOGIN_REVOKED, SaslSession } from './sasl-session.ts';

// One client connection. Requests are processed concurrently in the order of arrival, and answered in that order. No
// further requests and bytes are read while a limit is reached: unanswered requests, bytes in flight, unsent responses,
// or a quota of the client.
//
//   open ──malformed bytes, idle, disconnected by a handler──> ending ──peer closed, or 5 s──> closed
//     any ──connection lost, or cut──> closed
//
// While the connection is ending, bytes that the socket has taken are still sent, but nothing more is read.

/**
 * Maximum number of unanswered requests of one connection. Clients have 5 in flight, or no limit (librdkafka); the rest
 * waits in their sockets.
 */
const EXCHANGES_MAX = 256;
/**
 * No further request is started while more response bytes than this wait for the socket. This keeps a few small
 * requests from filling the memory with large responses.
 */
const UNSENT_BYTES_MAX = 1024 * 1024;
/**
 * Bytes handed to the socket at a time. Responses with records need a quarter less system time than in pieces of 256
 * KiB.
 */
const WRITE_BYTES = 1024 * 1024;
/** Memory that a waiting request takes besides its bytes. */
const EXCHANGE_BYTES = 1024;
/** Requests before the first login. Clients need five: ApiVersions twice, the handshake, and two messages. */
const LOGIN_REQUESTS_MAX = 10;

/** Context that all connections share. */
export interface KafkaConnectionContext {
  readonly listener: string;
  /** Undefined: the listener has no SASL. */
  readonly sasl: SaslConfig | undefined;
  readonly authentication: Authentication;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly turn: Turn;
  readonly inFlight: InFlightBytes;
  readonly responseBytes: ResponseBytes;
  readonly quotas: ClientQuotaManager;
  readonly counters: KafkaCounters;
  readonly limits: KafkaLimits;
  readonly apis: KafkaApis;
  /** Called with the change in the number of bytes held for an incomplete request. */
  readonly unfinished: (bytes: number) => void;
  readonly loggedIn: (connection: KafkaConnection) => void;
  readonly closed: (connection: KafkaConnection) => void;
  readonly stopProcess: (reason: unknown) => void;
}

export class KafkaConnection implements ByteStreamEvents, TurnTask {
  queued = false;
  readonly borrowsBytes = true;
  readonly sasl: SaslSession | undefined;
  readonly #context: KafkaConnectionContext;
  readonly #stream: ByteStream;
  readonly #splitter: FrameSplitter;
  readonly #inFlight: ConnectionBytes;
  readonly #responses: ConnectionResponses;
  readonly #throttle: ClientThrottle;
  readonly #outgoing = new OutgoingBytes();
  readonly #openedMs: number;
  readonly #onClose = new Set<() => void>();
  #exchanges: Exchange[] = [];
  #state: 'open' | 'ending' | 'closed' = 'open';
  /** Paused by the limit on bytes in flight, of all connections together or of this one. */
  #isHeld = false;
  #isPaused = false;
  #isSendQueued = false;
  #requests = 0;
  #heardMs: number;
  #endingMs = 0;
  #loginDeadlineMs: number;
  /** Time since which the peer has not read anything. */
  #stalledMs: number | undefined;
  /** State of an incomplete frame when it last made progress, and the time of that. */
  #frame: { readonly bytes: number; readonly requests: number; readonly sinceMs: number } | undefined;
  #unfinishedBytes = 0;

  constructor(context: KafkaConnectionContext, stream: ByteStream) {
    this.#context = context;
    this.#stream = stream;
    const { sasl: config, authentication, counters, limits } = context;
    const { messageBytesMax, timeoutMs } = authentication.settings;
    this.#splitter = new FrameSplitter(config === undefined ? limits.frameBytesMax : messageBytesMax);
    const loggedIn = (): void => {
      this.#splitter.frameBytesMax = limits.frameBytesMax;
      context.loggedIn(this);
    };
    const disconnect = (reason: string): void => this.disconnect(reason);
    this.sasl =
      config && new SaslSession({ authentication, config, counters, peer: stream.peer, loggedIn, disconnect });
    this.#openedMs = context.clock.nowMs();
    this.#heardMs = this.#openedMs;
    this.#loginDeadlineMs = this.#openedMs + timeoutMs;
    this.#responses = new ConnectionResponses(context.responseBytes);
    this.#inFlight = context.inFlight.open({
      pause: () => {
        this.#isHeld = true;
        this.#applyBackPressure();
      },
      resume: () => {
        this.#isHeld = false;
        context.turn.send(this);
      },
    });
    this.#throttle = context.quotas.open((isPaused) => {
      if (isPaused) this.#applyBackPressure();
      else context.turn.send(this);
    });
  }

  get peer(): string {
    return this.#stream.peer;
  }

  /** On a SASL listener a certificate does not count, as in Kafka. */
  get principal(): string {
    return (
      (this.sasl === undefined ? this.#stream.certificatePrincipal : this.sasl.identity?.principal) ??
      ANONYMOUS_PRINCIPAL
    );
  }

  get #awaitsLogin(): boolean {
    return this.sasl !== undefined && this.sasl.identity === undefined;
  }

  /** Bytes held for an incomplete frame. */
  get unfinishedBytes(): number {
    return this.#unfinishedBytes;
  }

  onBytes(bytes: Uint8Array): void {
    this.#context.counters.bytesIn += bytes.length;
    if (this.#state !== 'open') return;
    this.#heardMs = this.#context.clock.nowMs();
    this.#splitter.borrow(bytes, () => this.#take());
  }

  onReady(): void {
    this.#stalledMs = undefined;
    this.#context.turn.send(this);
  }

  onClose(): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    if (this.#isPaused) this.#context.counters.connectionsMuted--;
    this.#countUnfinishedBytes(0);
    this.#drop();
    this.#inFlight.close();
    this.#throttle.close();
    this.sasl?.close();
    for (const run of this.#onClose) run();
    this.#context.closed(this);
  }

  /** See {@link KafkaCall.whenDisconnected}. */
  whenDisconnected(run: () => void): () => void {
    if (this.#state === 'closed') run();
    else this.#onClose.add(run);
    return () => this.#onClose.delete(run);
  }

  /** Runs at the end of a turn: sends the responses that the turn produced. */
  runTurn(): void {
    if (this.#state === 'closed') return;
    this.#send();
    this.#take();
  }

  /** Called regularly: closes the connection if the peer exceeds a time limit. */
  check(nowMs: number): void {
    const { limits } = this.#context;
    if (this.#state === 'ending' && nowMs - this.#endingMs >= limits.endingMs) this.#stream.destroy();
    if (this.#state !== 'open') return;
    if (this.#stalledMs !== undefined && nowMs - this.#stalledMs >= limits.writeStallMs) {
      this.cut('the client does not read its responses');
    } else if (this.sasl?.isRevoked) {
      this.disconnect(LOGIN_REVOKED);
    } else if (this.#awaitsLogin && nowMs >= this.#loginDeadlineMs) {
      this.cut('the client did not log in within connection.authentication.timeout.ms');
    } else if (this.#requests === 0 && nowMs - this.#openedMs >= limits.firstRequestMs) {
      this.cut('the client sent no request');
    } else if (this.#isFrameStalled(nowMs)) {
      this.cut('the rest of a request did not arrive');
    } else if (this.#exchanges.length === 0 && nowMs - this.#heardMs >= limits.idleMs) {
      this.#context.logger.debug('idle Kafka connection closed', { peer: this.peer });
      this.#end();
    }
  }

  /** Delays the first request of a connection that was opened too early. */
  delay(waitMs: number): void {
    this.#loginDeadlineMs += waitMs;
    this.#throttle.wait(waitMs);
  }

  /** Closes the connection immediately, without waiting for the peer. */
  cut(reason: string): void {
    if (this.#state === 'closed') return;
    this.#reject(reason);
    this.#stream.destroy();
  }

  #take(): void {
    while (this.#mayTake()) {
      const frame = this.#nextFrame();
      if (frame === undefined) break;
      this.#requests++;
      if (this.#awaitsLogin && this.#requests > LOGIN_REQUESTS_MAX) this.#reject('too many requests before the login');
      else if (this.sasl?.expectsBareFrame) this.#serveBare(this.sasl, this.#splitter.toKeep(frame));
      else this.#serve(frame);
      if (this.#outgoing.count > 0) this.#context.turn.send(this);
    }
    this.#countUnfinishedBytes(this.#state === 'open' ? this.#splitter.heldBytes : 0);
    this.#applyBackPressure();
  }

  #mayTake(): boolean {
    if (this.#state !== 'open' || this.#isHeld || this.#throttle.isPaused || this.sasl?.stopsReading) return false;
    const { count, bytes } = this.#outgoing;
    return this.#exchanges.length + count < EXCHANGES_MAX && bytes < UNSENT_BYTES_MAX;
  }

  #applyBackPressure(): void {
    const isPaused = this.#state === 'open' && !this.#mayTake();
    if (isPaused === this.#isPaused || this.#state === 'closed') return;
    this.#isPaused = isPaused;
    this.#context.counters.connectionsMuted += isPaused ? 1 : -1;
    if (isPaused) this.#stream.pause();
    else this.#stream.resume();
  }

  #nextFrame(): Uint8Array | undefined {
    return this.#orReject(() => this.#splitter.next());
  }

  #serve(frame: Uint8Array): void {
    const opened = this.#orReject(() => openRequest(frame, this.#context.apis.table));
    if (opened === undefined) return;
    const { header } = opened;
    if (opened.kind === 'unserved') {
      this.#reject(`API ${header.apiKey} version ${header.apiVersion} is not supported`);
      return;
    }
    const objection =
      opened.kind === 'request' ? this.sasl?.reasonToClose(opened.api, this.#context.clock.nowMs()) : undefined;
    if (objection !== undefined) {
      this.disconnect(objection);
      return;
    }
    const exchange = this.#begin(header, frame);
    if (opened.kind === 'unserved-api-versions') {
      this.#context.counters.request('ApiVersions');
      this.#answered(exchange, encodeApiVersionsFallback(header.correlationId));
      return;
    }
    const { api } = opened;
    const handler = this.#context.apis.handler(api.key);
    const body = handler.borrowsRequest ? opened.body : this.#splitter.toKeep(opened.body);
    this.#context.counters.request(api.name);
    const request = this.#orReject(() => decodeRequest(api, header.apiVersion, body));
    if (request !== undefined) this.#ask(handler, request, exchange);
  }

  /** A bare frame cannot carry an error, so a failure only closes the connection. */
  #serveBare(sasl: SaslSession, frame: Uint8Array): void {
    const exchange = this.#begin({ correlationId: 0, apiVersion: 0, clientId: null }, frame);
    sasl
      .authenticate(frame)
      .then((response) => {
        if (this.#state !== 'open') return;
        this.#answered(exchange, response.kind === 'reply' ? encodeBareFrame(response.authBytes) : []);
        this.#sendSoon();
      })
      .catch(this.#context.stopProcess);
  }

  #begin(header: Omit<RequestHeader, 'apiKey'>, frame: Uint8Array): Exchange {
    const exchange = new Exchange(this, this.#inFlight, {
      correlationId: header.correlationId,
      apiVersion: header.apiVersion,
      clientId: header.clientId ?? '',
      peer: this.peer,
      listener: this.#context.listener,
      startedMs: this.#heardMs,
      counters: this.#context.counters,
      throttle: this.#throttle,
      responses: this.#responses,
      frame,
    });
    this.#exchanges.push(exchange);
    exchange.hold(frame.length + EXCHANGE_BYTES);
    return exchange;
  }

  #ask(handler: KafkaHandler, request: unknown, exchange: Exchange): void {
    try {
      const serve = (): unknown => handler.serve(request, exchange);
      // Before the login there is no user whose quota could be charged.
      const answer = this.#awaitsLogin ? serve() : this.#throttle.timed(exchange, serve);
      if (!(answer instanceof Promise)) {
        this.#answer(handler, exchange, answer);
        return;
      }
      answer
        .then((response) => {
          this.#answer(handler, exchange, response);
          this.#sendSoon();
        })
        .catch((error: unknown) => this.#failed(handler, error));
    } catch (error) {
      this.#failed(handler, error);
    }
  }

  #answer(handler: KafkaHandler, exchange: Exchange, response: unknown): void {
    if (this.#state !== 'open') return;
    this.#count(handler, exchange, response);
    if (response === undefined) {
      this.#answered(exchange, []);
      return;
    }
    // Clients that know the field wait by themselves. They would otherwise take the pause for a slow broker.
    const { leftMs: throttleTimeMs } = this.#throttle;
    const withThrottle = throttleTimeMs === 0 ? response : { ...response, throttleTimeMs };
    try {
      this.#answered(exchange, encodeResponse(handler.api, exchange, withThrottle as ResponseInput<Api>));
    } catch (error) {
      this.#failed(handler, error);
    }
  }

  #count({ api: { name }, errors }: KafkaHandler, { startedMs }: Exchange, response: unknown): void {
    const { counters, clock } = this.#context;
    counters.response(name, clock.nowMs() - startedMs);
    if (typeof response !== 'object' || response === null) return;
    errors(response as Readonly<Record<string, unknown>>, (code) => counters.error(name, code));
  }

  #failed(handler: KafkaHandler, error: unknown): void {
    if (!(error instanceof RequestError)) {
      this.#context.stopProcess(error);
      return;
    }
    // The handler rejected the whole request, or the response cannot be encoded in this version.
    this.#reject(`${handler.api.name}: ${error.code}: ${error.message}`);
  }

  #answered(exchange: Exchange, parts: readonly Uint8Array[]): void {
    exchange.answer(parts);
    for (let first = this.#exchanges[0]; first?.parts !== undefined; first = this.#exchanges[0]) {
      const answered = first;
      this.#exchanges.shift();
      const { parts, bytes } = first;
      this.#outgoing.push({ parts, taken: () => answered.release(), sent: () => answered.sent() }, bytes);
    }
    if (this.sasl?.isFailed && this.#exchanges.length === 0) this.#end();
  }

  /**
   * Sends the responses that were waited for, after all others that are ready with them. Most become ready at the end
   * of a turn, when the high watermark moves, so the next end of a turn is a whole pass of the event loop away.
   */
  #sendSoon(): void {
    if (this.#isSendQueued) return;
    this.#isSendQueued = true;
    const send = (): void => {
      this.#isSendQueued = false;
      if (this.#state !== 'open') return;
      this.#send();
      if (this.#isPaused || this.#outgoing.count > 0) this.#context.turn.send(this);
    };
    Promise.resolve().then(send).catch(this.#context.stopProcess);
  }

  #send(): void {
    const { counters, clock } = this.#context;
    while (this.#stream.ready()) {
      const { pieces, sent } = this.#outgoing.take(WRITE_BYTES);
      if (pieces.length === 0) return;
      for (const piece of pieces) counters.bytesOut += piece.length;
      const whenSent = (): void => {
        for (const run of sent) run();
      };
      if (!this.#stream.write(pieces, whenSent)) this.#stalledMs ??= clock.nowMs();
    }
  }

  /** Whether an incomplete frame makes no progress. A frame that arrives byte by byte would hold its memory forever. */
  #isFrameStalled(nowMs: number): boolean {
    const { frameStallMs, frameProgressBytes } = this.#context.limits;
    const bytes = this.#splitter.heldBytes;
    const before = this.#frame;
    // While the connection is paused nothing can arrive.
    if (bytes === 0 || this.#isPaused) {
      this.#frame = undefined;
      return false;
    }
    const isSame = before?.requests === this.#requests && bytes - before.bytes < frameProgressBytes;
    if (isSame) return nowMs - before.sinceMs >= frameStallMs;
    this.#frame = { bytes, requests: this.#requests, sinceMs: nowMs };
    return false;
  }

  #countUnfinishedBytes(bytes: number): void {
    const more = bytes - this.#unfinishedBytes;
    this.#unfinishedBytes = bytes;
    if (more !== 0) this.#context.unfinished(more);
  }

  #orReject<T>(read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      this.#reject(error.message);
      return undefined;
    }
  }

  /** Logs a single line that helps to find the faulty client, and closes the connection. */
  #reject(reason: string): void {
    if (this.#state !== 'open') return;
    this.#context.counters.connectionsCut++;
    this.#context.logger.warn('a Kafka connection is closed', { peer: this.peer, reason });
    this.#end();
  }

  disconnect(reason: string): void {
    if (this.#state !== 'open') return;
    this.#context.logger.info('a Kafka connection is closed', { peer: this.peer, reason });
    this.#end();
  }

  #end(): void {
    this.#state = 'ending';
    this.#endingMs = this.#context.clock.nowMs();
    this.#send();
    this.#drop();
    this.#stream.end();
  }

  #drop(): void {
    const exchanges = this.#exchanges;
    this.#exchanges = [];
    for (const exchange of exchanges) exchange.drop();
    this.#outgoing.clear();
  }
}
