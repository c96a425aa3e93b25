import { Readable } from 'node:stream';
import { httpRequest } from '@moldau/host/http';

/** A page of a listing has 1,000 names of up to 1 KiB, which XML can make six times as long. */
const RESPONSE_BYTES_MAX = 8 * 1024 * 1024;

interface SdkRequest {
  readonly method: string;
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | readonly Uint8Array[];
}

export type RequestHandler = { handle(request: SdkRequest): Promise<{ response: object }> };

export interface RequestLimits {
  /** Time in ms for one request. */
  readonly timeoutMs: number;
  /** Ends all requests. */
  readonly signal?: AbortSignal;
  /** Default: enough for a page of a listing. */
  readonly responseBytesMax?: number;
}

/** Returns what sends the requests to S3 and STS. The SDK's own handler knows no proxy, and bounds no response. */
export function requestHandler({
  timeoutMs,
  signal,
  responseBytesMax = RESPONSE_BYTES_MAX,
}: RequestLimits): RequestHandler {
  return {
    async handle({ method, protocol, hostname, port, path, query = {}, headers, body }) {
      const search = new URLSearchParams(query).toString().replaceAll('+', '%20');
      const response = await httpRequest(new URL(`${protocol}//${hostname}:${port ?? ''}`), {
        method,
        path: search === '' ? path : `${path}?${search}`,
        headers,
        body,
        timeoutMs,
        ...(signal && { signal }),
        responseBytesMax,
        isBulk: true,
      });
      if (response.isTruncated) throw new Error(`the response has more than ${responseBytesMax} bytes`);
      return {
        response: { statusCode: response.status, headers: response.headers, body: Readable.from(response.body) },
      };
    },
  };
}
