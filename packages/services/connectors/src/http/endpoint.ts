import { setTimeout as sleep } from 'node:timers/promises';
import { exponentialBackoffMs, type Logger } from '@moldau/base';
import { DataError, RetriableError } from '@moldau/connect';
import { type HttpResponse, HttpTimeoutError, httpRequest } from '@moldau/host/http';
import { connectionError } from '../services/connection.ts';
import type { TlsOptions } from '../services/tls.ts';

/** More of a response is not read. Its connection is closed instead. */
const RESPONSE_BYTES_MAX = 64 * 1024;
const BACKOFF_MS_MIN = 100;
const BACKOFF_MS_MAX = 10_000;
/** Statuses below 500 after which the same request may succeed. */
const TRANSIENT_STATUSES = [408, 425, 429];
/** Statuses that no record causes. Rejecting records for them would move the whole topic to the dead letters. */
const ADVICE: Readonly<Record<number, string>> = {
  401: 'Check the login.',
  403: 'Check the login and its permissions.',
  404: 'Check http.url.',
  405: 'Check http.method.',
  407: 'Check the login of the proxy.',
  410: 'Check http.url.',
  415: 'Check format and the header Content-Type.',
};

export interface EndpointOptions {
  readonly url: URL;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly tls: TlsOptions;
  readonly requestTimeoutMs: number;
  readonly retryTimeoutMs: number;
  readonly signal: AbortSignal;
  readonly logger: Logger;
  setNote(note: string | undefined): void;
}

/** The receiver of the HTTP sink. Messages name only its host, since the path of a webhook is often its secret. */
export class Endpoint {
  readonly #options: EndpointOptions;
  /** Whether a request got nothing but 409 for all its time. That is then how the receiver rejects a content. */
  #rejectsWithConflict = false;

  constructor(options: EndpointOptions) {
    this.#options = options;
  }

  /**
   * Sends a body until it is accepted. Returns the reason if the receiver rejects its content.
   *
   * A receiver answers 409 while it works on a request with the same key, which may be one of an earlier task. The halves
   * of that batch would have new keys, and deliver each record twice.
   */
  async send(body: Buffer, idempotencyKey: string): Promise<DataError | undefined> {
    const { url, retryTimeoutMs, signal, logger, setNote } = this.#options;
    const endMs = performance.now() + retryTimeoutMs;
    let hasOnlyConflicts = true;
    for (let failures = 1; ; failures++) {
      const response = await this.#request(body, idempotencyKey).catch((error) =>
        error instanceof HttpTimeoutError
          ? new RetriableError(`${url.host} gave ${error.message}. If it is slow, raise request.timeout.ms.`)
          : connectionError(url.host, error),
      );
      setNote(undefined);
      const failure = response instanceof Error ? response : this.#failureOf(response);
      if (failure === undefined) return undefined;
      const isConflict = !(response instanceof Error) && response.status === 409;
      hasOnlyConflicts &&= isConflict;
      if (failure instanceof DataError) {
        if (!isConflict || (hasOnlyConflicts && this.#rejectsWithConflict)) return failure;
      } else if (!(failure instanceof RetriableError) || signal.aborted) throw failure;
      const backoffMs = exponentialBackoffMs({ msMin: BACKOFF_MS_MIN, msMax: BACKOFF_MS_MAX }, failures);
      const waitMs = Math.max(backoffMs, response instanceof Error ? 0 : retryAfterMs(response.headers['retry-after']));
      const leftMs = Math.max(endMs - performance.now(), 0);
      logger.warn('http_sink.request_failed', { reason: failure.message, waitMs });
      setNote(`waiting for the receiver: ${failure.message}`);
      const hasWaited = await sleep(Math.min(waitMs, leftMs), true, { signal }).catch(() => false);
      if (hasWaited && waitMs < leftMs) continue;
      if (!hasWaited || !hasOnlyConflicts) throw new RetriableError(failure.message);
      this.#rejectsWithConflict = true;
    }
  }

  #request(body: Buffer, idempotencyKey: string): Promise<HttpResponse> {
    const { url, method, headers, tls, requestTimeoutMs, signal } = this.#options;
    return httpRequest(url, {
      method,
      headers: { ...headers, 'idempotency-key': idempotencyKey },
      body,
      tls,
      signal,
      timeoutMs: requestTimeoutMs,
      responseBytesMax: RESPONSE_BYTES_MAX,
      // The status decides.
      acceptsBrokenBody: true,
    });
  }

  #failureOf({ status }: HttpResponse): Error | undefined {
    if (status >= 200 && status < 300) return undefined;
    const what = `${this.#options.url.host} answered ${status}`;
    if (status >= 500 || TRANSIENT_STATUSES.includes(status)) return new RetriableError(`${what}.`);
    if (status < 400)
      return new Error(`${what}. The connector follows no redirect: set http.url to the final address.`);
    if (ADVICE[status] !== undefined) return new Error(`${what}. ${ADVICE[status]}`);
    // The body of the response may quote the record.
    return new DataError(`${what}.`);
  }
}

/** Parses Retry-After, which has seconds or a date (RFC 9110, 10.2.3). */
function retryAfterMs(header = ''): number {
  return (/^\d+$/.test(header) ? Number(header) * 1000 : Date.parse(header) - Date.now()) || 0;
}
