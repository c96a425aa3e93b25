import { printable } from '@moldau/base';

/** Codes of the status 400 that pass with time or with new credentials. */
const TRANSIENT_CODE = /^(ExpiredToken|TokenRefreshRequired|RequestTimeout|IDPCommunicationError)|Throttling/;

/** A rejection by the store, or a failure to get credentials. */
export class S3Error extends Error {
  override readonly name = 'S3Error';
  /** Of the store's response; undefined if there are no credentials. */
  readonly status: number | undefined;
  readonly isTransient: boolean;

  constructor(message: string, { status, isTransient }: { readonly status?: number; readonly isTransient: boolean }) {
    super(message);
    this.status = status;
    this.isTransient = isTransient;
  }
}

/** Returns the response behind an error of the SDK, if there is one. Its text is left out: it can quote key and token. */
export function rejectionOf(error: unknown): { status: number; code: string; isTransient: boolean } | undefined {
  const { name, $metadata } = error as Error & { $metadata?: { httpStatusCode?: number } };
  const status = $metadata?.httpStatusCode;
  if (status === undefined) return undefined;
  const isTransient =
    (status >= 500 && status !== 501) || [408, 409, 429].includes(status) || TRANSIENT_CODE.test(name);
  return { status, code: printable(name).slice(0, 60), isTransient };
}
