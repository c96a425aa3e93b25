import { TlsDialer, tlsErrorText } from '@moldau/host';
import { HttpTimeoutError, httpRequest, portOfUrl } from '@moldau/host/http';
import { CliError, EXIT, usageError } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import { PART_BYTES_MAX, type Part } from './part.ts';

/** Together with the limit of a part this bounds the memory. */
const ADDRESSES_MAX = 32;
const HOST_CHARS_MAX = 48;

/** `/may-stop` is not among them, because it reserves. */
const PAGES = [
  ['version.txt', '/version'],
  ['livez.txt', '/livez'],
  ['readyz.txt', '/readyz?verbose&in-sync'],
  ['metrics.txt', '/metrics'],
] as const;

/** Returns the parts that the admin ports serve. @throws CliError for an invalid address */
export function adminParts(context: Context, addresses: readonly string[]): Part[] {
  if (addresses.length > ADDRESSES_MAX)
    throw usageError(`a bundle has at most ${ADDRESSES_MAX} admin ports`, 'write several bundles');
  return addresses.map(originOf).flatMap((origin, index) => {
    const host = origin.hostname.replace(/[^\w.-]/g, '_').slice(0, HOST_CHARS_MAX);
    return PAGES.map(([file, page]) => ({
      name: `admin/${index + 1}-${host}-${portOfUrl(origin)}/${file}`,
      read: () => readPage(context, origin, page),
    }));
  });
}

function originOf(address: string): URL {
  const url = URL.parse(address.includes('://') ? address : `http://${address}`);
  if (url !== null && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/`) return url;
  throw usageError('--admin needs the address of an admin port', 'write HOST:PORT or https://HOST:PORT');
}

async function readPage(context: Context, origin: URL, page: string): Promise<string> {
  const { timeoutMs, signal: interrupted } = context.call;
  const dialer = origin.protocol === 'https:' ? await dialerOf(context) : undefined;
  const failed = (why: string): CliError =>
    new CliError('FAILED', `${origin.origin} ${why}`, { exitCode: EXIT.someFailed });
  const request = { dialer, direct: true, newConnection: true, responseBytesMax: PART_BYTES_MAX };
  const { status, body } = await httpRequest(new URL(page, origin), {
    ...request,
    timeoutMs,
    signal: interrupted,
  }).catch((error: Error) => {
    if (interrupted.aborted) throw new CliError('ABORTED', 'interrupted', { exitCode: EXIT.interrupted });
    if (error instanceof HttpTimeoutError) throw failed(`did not answer within ${context.options.timeout}`);
    throw failed(`cannot be read: ${tlsErrorText(error)}`);
  });
  // 503 is the response of a node that is not well.
  if (status === 200 || status === 503) return body.toString();
  const advice = status === 403 ? ': use a certificate of a user in admin.principals' : '';
  throw failed(`answered ${status}${advice}`);
}

/** An admin port gets the certificate that the brokers get. */
async function dialerOf(context: Context): Promise<TlsDialer> {
  const { tls } = (await context.target()).security;
  return TlsDialer.of(typeof tls === 'object' ? tls : {});
}
