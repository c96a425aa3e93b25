import { createHmac } from 'node:crypto';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { parseAddress } from '@moldau/base';
import { RetriableError } from '@moldau/connect';
import { HttpListener, isSameSecret } from '@moldau/host/http';
import type { TlsOptions } from '../services/tls.ts';

/** Connections besides those of the waiting requests: idle ones, and those that get a rejection. */
const SPARE_CONNECTIONS = 1000;
/** Time in which a sender must transmit its request. */
const RECEIVE_MS_MAX = 30_000;
/** Time for the last answers when the server closes. */
const CLOSE_MS_MAX = 1000;

export interface WebhookOptions {
  readonly listen: string;
  readonly path: string;
  readonly tls: TlsOptions;
  /** Empty: none is required. */
  readonly token: string;
  /** Empty: no signature is required. */
  readonly hmacSecret: string;
  readonly hmacHeader: string;
  readonly bodyBytesMax: number;
  readonly waitingMax: number;
  readonly commitTimeoutMs: number;
}

/** A request that was admitted. It counts as waiting until `answer`, also if its sender has left or timed out. */
export interface Delivery {
  readonly body: Buffer;
  readonly headers: IncomingHttpHeaders;
  isAwaited(): boolean;
  answer(status: number, text?: string): void;
}

type Rejection = readonly [status: number, text: string];

/** Admits the requests of a webhook, and holds them until they are answered. */
export class WebhookServer {
  readonly #options: WebhookOptions;
  readonly #onDelivery: (delivery: Delivery) => void;
  readonly #listener: HttpListener;
  readonly #waiting = new Set<ServerResponse>();

  constructor(options: WebhookOptions, onDelivery: (delivery: Delivery) => void) {
    const { cert, key = '', ca: clientCa } = options.tls;
    this.#options = options;
    this.#onDelivery = onDelivery;
    this.#listener = new HttpListener({
      limits: { connectionsMax: options.waitingMax + SPARE_CONNECTIONS, headersMsMax: RECEIVE_MS_MAX },
      tls: cert === undefined ? undefined : { cert, key, clientCa },
      onRequest: (request, response) => this.#receive(request, response),
    });
  }

  async listen(onError: (error: Error) => void): Promise<void> {
    const { listen } = this.#options;
    try {
      await this.#listener.listen(parseAddress(listen), (error) =>
        onError(new RetriableError(`The listener failed: ${error.message}`)),
      );
    } catch (error) {
      const code = error instanceof Error && 'code' in error ? error.code : error;
      // The previous task may still have the port.
      if (code === 'EADDRINUSE') throw new RetriableError(`Another listener has the address ${listen}.`);
      throw new Error(`The webhook cannot listen on ${listen} (${code}). Set listen to an address of the worker.`);
    }
  }

  async close(): Promise<void> {
    for (const response of this.#waiting) reply(response, [503, 'The task stops. Send the request again.']);
    await this.#listener.close({ msMax: CLOSE_MS_MAX });
  }

  #receive(request: IncomingMessage, response: ServerResponse): void {
    const rejection = this.#rejectionOf(request);
    if (rejection !== undefined) {
      reply(response, rejection);
      return;
    }
    this.#waiting.add(response);
    const chunks: Buffer[] = [];
    let bytes = 0;
    let isHandedOn = false;
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= this.#options.bodyBytesMax) chunks.push(chunk);
      else reply(response, this.#tooLarge());
    });
    request.on('end', () => {
      if (response.headersSent) return;
      const body = Buffer.concat(chunks.splice(0));
      isHandedOn = this.#isSigned(body, request.headers);
      if (isHandedOn) this.#handOn(body, request.headers, response);
      else reply(response, [401, 'The signature is missing or wrong.']);
    });
    response.on('close', () => isHandedOn || this.#waiting.delete(response));
  }

  #handOn(body: Buffer, headers: IncomingHttpHeaders, response: ServerResponse): void {
    const late: Rejection = [503, 'The records are not committed yet. Send the request again.'];
    const timer = setTimeout(() => reply(response, late), this.#options.commitTimeoutMs);
    response.on('close', () => clearTimeout(timer));
    this.#onDelivery({
      body,
      headers,
      isAwaited: () => !response.headersSent && !response.destroyed,
      answer: (status, text = '') => {
        this.#waiting.delete(response);
        reply(response, [status, text]);
      },
    });
  }

  #rejectionOf({ url = '', method, headers }: IncomingMessage): Rejection | undefined {
    const { path, token, hmacSecret, bodyBytesMax, waitingMax } = this.#options;
    if (url.split('?')[0] !== path) return [404, 'There is no webhook at this path.'];
    if (method !== 'POST') return [405, 'Use POST.'];
    if (token !== '' && !isSameSecret(/^bearer +(.*)/i.exec(headers.authorization ?? '')?.[1] ?? '', token))
      return [401, 'The token is missing or wrong.'];
    // Any web page can make a browser post to loopback.
    if (token === '' && hmacSecret === '' && headers.origin !== undefined)
      return [403, 'A webhook without a token or a signature takes no requests of browsers.'];
    if ((headers['content-encoding'] ?? 'identity') !== 'identity') return [415, 'Send the body without compression.'];
    if (Number(headers['content-length']) > bodyBytesMax) return this.#tooLarge();
    return this.#waiting.size >= waitingMax ? [429, 'Too many requests wait. Send this one again.'] : undefined;
  }

  #isSigned(body: Buffer, headers: IncomingHttpHeaders): boolean {
    const { hmacSecret, hmacHeader } = this.#options;
    if (hmacSecret === '') return true;
    const given = String(headers[hmacHeader.toLowerCase()]).replace(/^sha256=/, '');
    const digest = createHmac('sha256', hmacSecret).update(body).digest();
    return isSameSecret(given.toLowerCase(), digest.toString('hex')) || isSameSecret(given, digest.toString('base64'));
  }

  #tooLarge(): Rejection {
    return [413, `The body has more than ${this.#options.bodyBytesMax} bytes.`];
  }
}

/** Responds, unless a response was sent. An error closes the connection, so that the rest of a body is not read. */
function reply(response: ServerResponse, [status, text]: Rejection): void {
  if (response.headersSent) return;
  if (status >= 400) response.setHeader('connection', 'close').setHeader('content-type', 'text/plain; charset=utf-8');
  if (status === 401) response.setHeader('www-authenticate', 'Bearer');
  if (status === 405) response.setHeader('allow', 'POST');
  if (status === 429 || status === 503) response.setHeader('retry-after', '1');
  response.writeHead(status).end(text);
}
