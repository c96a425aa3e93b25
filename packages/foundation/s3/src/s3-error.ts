import { printable } from '@moldau/base';

/** Codes of the status 400 that pass with time or with new credentials. */
const TRANSIENT_CODE = /^(ExpiredToken|TokenRefreshRequired|RequestTimeout|IDPCommunicationError)|Throttling/;

interface Rejection {
  readonly status: number;
  readonly code: string;
  /** Of the bucket, if the response names it. */
  readonly region: string | undefined;
  /** What the provider's support asks for. */
  readonly requestId: string | undefined;
  readonly isTransient: boolean;
}

/** A rejection by the store, or a failure to get credentials. */
export class S3Error extends Error {
  override readonly name = 'S3Error';
  /** Of the store's response; undefined if there are no credentials. */
  readonly status: number | undefined;
  readonly code: string | undefined;
  readonly region: string | undefined;
  readonly isTransient: boolean;

  constructor(
    message: string,
    { status, code, region, isTransient }: Partial<Rejection> & Pick<Rejection, 'isTransient'>,
  ) {
    super(message);
    this.status = status;
    this.code = code;
    this.region = region;
    this.isTransient = isTransient;
  }
}

/** Returns the response behind an error of the SDK, if there is one. Its text is left out: it can quote key and token. */
export function rejectionOf(error: unknown): Rejection | undefined {
  const { name, $metadata, $response, Region } = error as Error & {
    $metadata?: { httpStatusCode?: number; requestId?: string };
    $response?: { headers?: Record<string, string> };
    Region?: unknown;
  };
  const status = $metadata?.httpStatusCode;
  if (status === undefined) return undefined;
  // A success is an error only if its body is invalid. S3 can fail after it has sent the status.
  const isTransient =
    status < 300 || (status >= 500 && status !== 501) || [408, 409, 429].includes(status) || TRANSIENT_CODE.test(name);
  const region = /^[\w-]{1,40}$/.exec(String($response?.headers?.['x-amz-bucket-region'] ?? Region ?? ''))?.[0];
  const requestId = /^[\w+/=.:-]{1,100}$/.exec($metadata?.requestId ?? '')?.[0];
  return { status, code: printable(name).slice(0, 60), region, requestId, isTransient };
}
