import { RetriableError } from '@moldau/connect';

/** Codes with which Node or the peer refuses a certificate. Another attempt would end in the same way. */
const CERTIFICATE_CODE = /CERT|UNABLE_TO_VERIFY|UNKNOWN_CA|^ERR_OSSL/;

/** Returns a check of a setting that is a URL with one of these schemes. */
export function checkUrl(...schemes: readonly string[]): (text: string) => string | undefined {
  return (text) => {
    const url = URL.parse(text);
    if (url === null || url.hostname === '' || !schemes.includes(url.protocol.slice(0, -1)))
      return `The value must be a URL that begins with ${schemes.map((scheme) => `${scheme}://`).join(' or ')}.`;
    return url.username === '' && url.password === '' ? undefined : 'The URL must not contain a login.';
  };
}

/** Returns the error for a failed connection: retriable, unless a certificate is the reason. */
export function connectionError(server: string, error: unknown): Error {
  // `fetch` wraps the error of the socket.
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
  if (CERTIFICATE_CODE.test(code))
    return new Error(`TLS with ${server} failed (${code}). Check the certificates and the authorities of both sides.`);
  const reason = (cause instanceof Error && cause.message) || code;
  return new RetriableError(`The connection to ${server} failed: ${reason}`);
}

/** Waits for the work of a library that takes no signal. Rejects when the time is over or the signal aborts. */
export function within<T>(work: Promise<T>, timeoutMs: number, signal?: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const fail = (reason: string): void => {
      release();
      reject(new Error(reason));
    };
    const stop = (): void => fail('the task stops');
    const timer = setTimeout(fail, timeoutMs, `no answer in ${timeoutMs} ms`);
    const release = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', stop);
    };
    work.finally(release).then(resolve, reject);
    if (signal?.aborted) stop();
    else signal?.addEventListener('abort', stop);
  });
}
