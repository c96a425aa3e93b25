import { release } from '@moldau/base';
import type { ClientThrottle } from '../access/quotas/client-throttle.ts';
import type { ConnectionBytes } from '../requests/limits/in-flight-bytes.ts';
import type { KafkaCounters } from './kafka-counters.ts';
import type { KafkaCall } from './kafka-handler.ts';
import type { ConnectionResponses, OpenResponseRoom, ResponseRoom } from './response-bytes.ts';
import type { SaslSession } from './sasl-session.ts';

type Connection = Pick<KafkaCall, 'principal' | 'sasl' | 'disconnect' | 'whenDisconnected'>;

/** One request of a connection, until the socket has taken the last byte of its response. */
export class Exchange implements KafkaCall {
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string;
  readonly peer: string;
  readonly listener: string;
  readonly principal: string;
  readonly isToken: boolean;
  readonly tokenTeams: readonly string[] | undefined;
  readonly sasl: SaslSession | undefined;
  /** Time at which the last byte of the request arrived, in ms. */
  readonly startedMs: number;
  readonly requestBytes: number;
  readonly throttle: ClientThrottle;
  readonly #counters: KafkaCounters;
  #frame: Uint8Array | undefined;
  readonly #connection: Connection;
  readonly #inFlight: ConnectionBytes;
  readonly #responses: ConnectionResponses;
  #room: OpenResponseRoom | undefined;
  #parts: readonly Uint8Array[] | undefined;
  #bytes = 0;
  #requestHeldBytes: number | undefined;
  #heldBytes = 0;
  #onClose: (() => void) | undefined;
  #isReleased = false;
  readonly #onSent: (() => void)[] = [];

  constructor(
    connection: Connection,
    inFlight: ConnectionBytes,
    of: {
      readonly correlationId: number;
      readonly apiVersion: number;
      readonly clientId: string;
      readonly peer: string;
      readonly listener: string;
      readonly startedMs: number;
      readonly counters: KafkaCounters;
      readonly throttle: ClientThrottle;
      readonly responses: ConnectionResponses;
      readonly frame: Uint8Array;
    },
  ) {
    this.#connection = connection;
    this.#inFlight = inFlight;
    this.#responses = of.responses;
    this.apiVersion = of.apiVersion;
    this.correlationId = of.correlationId;
    this.clientId = of.clientId;
    this.peer = of.peer;
    this.listener = of.listener;
    this.principal = connection.principal;
    this.sasl = connection.sasl;
    this.isToken = connection.sasl?.identity?.isToken ?? false;
    this.tokenTeams = connection.sasl?.identity?.tokenTeams;
    this.startedMs = of.startedMs;
    this.requestBytes = of.frame.length;
    this.throttle = of.throttle;
    this.#counters = of.counters;
    this.#frame = of.frame;
    this.#counters.requestsInFlight++;
  }

  /** The encoded response: `undefined` until it is ready, empty if the client wants none. */
  get parts(): readonly Uint8Array[] | undefined {
    return this.#parts;
  }

  /** Size of the response in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  hold(bytes: number): void {
    if (this.#isReleased) return;
    this.#requestHeldBytes ??= bytes;
    this.#heldBytes += bytes;
    this.#counters.bytesInFlight += bytes;
    this.#inFlight.add(bytes);
  }

  roomForRecords(onRoom?: () => void): ResponseRoom {
    this.#room ??= this.#responses.open(onRoom);
    return this.#room;
  }

  releaseRequest(): void {
    if (this.#frame !== undefined) release(this.#frame);
    this.#frame = undefined;
  }

  onClose(run: () => void): void {
    if (this.#isReleased) run();
    else this.#onClose = run;
  }

  whenDisconnected(run: () => void): () => void {
    return this.#connection.whenDisconnected(run);
  }

  disconnect(reason: string): void {
    this.#connection.disconnect(reason);
  }

  answer(parts: readonly Uint8Array[]): void {
    this.#parts = parts;
    this.#onClose = undefined;
    this.#frame = undefined;
    for (const part of parts) this.#bytes += part.length;
    // The handler may have counted a part of the response already: count only the rest.
    const more = this.#bytes - (this.#room?.bytes ?? 0) - (this.#heldBytes - (this.#requestHeldBytes ?? 0));
    if (more > 0) this.hold(more);
  }

  /** Called when the socket has taken the last byte of the response. */
  release(): void {
    if (this.#isReleased) return;
    this.#isReleased = true;
    this.#counters.requestsInFlight--;
    this.#counters.bytesInFlight -= this.#heldBytes;
    this.#inFlight.remove(this.#heldBytes);
    this.#room?.close();
  }

  whenSent(run: () => void): void {
    this.#onSent.push(run);
  }

  /** Called when the transport no longer needs the bytes of the response. */
  sent(): void {
    for (const run of this.#onSent.splice(0)) run();
  }

  /** Called when the connection closes before the response is sent. */
  drop(): void {
    const onClose = this.#onClose;
    this.#onClose = undefined;
    this.release();
    onClose?.();
  }
}
