import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { type Api, encodeRequest, FrameSplitter, type RequestInput } from '@moldau/kafka-protocol';
import { DevError } from '@moldau/local-cluster';

const FRAME_BYTES_MAX = 16 * 1024 * 1024;

/** Kafka connection on a raw socket. Requests may overlap, and get their responses in order. */
export class KafkaPeer {
  readonly #socket: Socket;
  readonly #splitter = new FrameSplitter(FRAME_BYTES_MAX);
  readonly #waiting: { resolve(frame: Uint8Array): void; reject(error: Error): void }[] = [];
  #failure: Error | undefined;
  #correlation = 0;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on('data', (bytes: Buffer) => {
      this.#splitter.append(bytes);
      for (let frame = this.#splitter.next(); frame !== undefined; frame = this.#splitter.next())
        this.#waiting.shift()?.resolve(frame);
    });
    socket.on('error', (error) => this.#fail(error));
    socket.on('close', () => this.#fail(new DevError('the broker closed a connection')));
  }

  /**
   * Connects to `host:port`, with TLS if the certificate of an authority is given. The signal ends the connection.
   *
   * @throws the system's error
   */
  static async open(address: string, ca?: string, signal?: AbortSignal): Promise<KafkaPeer> {
    const [host = '', port] = address.split(':');
    const target = { host, port: Number(port), signal };
    const socket = ca === undefined ? connect(target) : connectTls({ ...target, ca });
    await new Promise<void>((resolve, reject) => {
      socket.once(ca === undefined ? 'connect' : 'secureConnect', resolve);
      socket.once('error', reject);
    });
    return new KafkaPeer(socket);
  }

  /** Sends a request and returns the frame of the response. @throws if the connection ends */
  ask<A extends Api>(api: A, apiVersion: number, request: RequestInput<A>): Promise<Uint8Array> {
    if (this.#failure) return Promise.reject(this.#failure);
    const correlationId = ++this.#correlation;
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
      // Sends all parts in one system call.
      this.#socket.cork();
      for (const part of encodeRequest(api, { apiVersion, correlationId, clientId: 'bench' }, request)) {
        this.#socket.write(part);
      }
      this.#socket.uncork();
    });
  }

  close(): void {
    this.#waiting.length = 0;
    this.#socket.destroy();
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    for (const { reject } of this.#waiting.splice(0)) reject(error);
  }
}
