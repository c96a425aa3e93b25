import { connect, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import {
  type Api,
  decodeResponse,
  encodeRequest,
  FrameSplitter,
  type RequestInput,
  type ResponseOf,
  responseCorrelationId,
} from '@moldau/kafka-protocol';
import { until } from './until.ts';

const FRAME_BYTES_MAX = 200 * 1024 * 1024;

/** A connection to a Kafka listener on which a test controls every byte that is sent. */
export class KafkaWire {
  readonly socket: Socket;
  /** Correlation ids of the responses, in the order in which they arrived. */
  readonly answered: number[] = [];
  /** Whether the broker has closed the connection. */
  isClosed = false;
  readonly #splitter = new FrameSplitter(FRAME_BYTES_MAX);
  readonly #frames = new Map<number, Uint8Array>();
  #correlation = 0;

  private constructor(socket: Socket) {
    this.socket = socket;
    socket.on('data', (bytes: Buffer) => {
      this.#splitter.append(bytes);
      for (let frame = this.#splitter.next(); frame !== undefined; frame = this.#splitter.next()) {
        const correlation = responseCorrelationId(frame);
        this.answered.push(correlation);
        this.#frames.set(correlation, frame);
      }
    });
    // A reset also sets `isClosed`, which tests check.
    socket.on('error', () => undefined);
    socket.on('close', () => {
      this.isClosed = true;
    });
    socket.on('end', () => {
      this.isClosed = true;
    });
  }

  static async open(
    address: string,
    { tls, ...options }: { readonly allowHalfOpen?: boolean; readonly tls?: ConnectionOptions } = {},
  ): Promise<KafkaWire> {
    const [host = '', port] = address.split(':');
    const target = { host, port: Number(port), ...options };
    const socket = tls ? connectTls({ ...target, ...tls }) : connect(target);
    const wire = new KafkaWire(socket);
    await until(`a connection to ${address}`, () => !socket.connecting);
    return wire;
  }

  /** The address of this end of the connection, `host:port`, as the broker sees it. */
  get local(): string {
    return `${this.socket.localAddress}:${this.socket.localPort}`;
  }

  raw(bytes: Uint8Array | string): void {
    this.socket.write(bytes);
  }

  /** Sends a request and returns its correlation id. */
  send<A extends Api>(api: A, apiVersion: number, request: RequestInput<A>): number {
    const correlationId = ++this.#correlation;
    this.raw(Buffer.concat(encodeRequest(api, { apiVersion, correlationId, clientId: 'wire' }, request)));
    return correlationId;
  }

  /** Returns the frame of the response, without its size. */
  async frame(correlationId: number): Promise<Uint8Array> {
    await until(`request ${correlationId} is answered`, () => this.#frames.has(correlationId) || this.isClosed);
    const frame = this.#frames.get(correlationId);
    if (frame === undefined) throw new Error('the connection was closed before the response arrived');
    this.#frames.delete(correlationId);
    return frame;
  }

  async ask<A extends Api>(api: A, apiVersion: number, request: RequestInput<A>): Promise<ResponseOf<A>> {
    return decodeResponse(api, apiVersion, await this.frame(this.send(api, apiVersion, request)));
  }

  async close(): Promise<void> {
    this.socket.destroy();
    // Lets the event loop send the close to the broker.
    await delay(0);
  }
}
