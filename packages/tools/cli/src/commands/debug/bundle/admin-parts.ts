import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect, type Socket } from 'node:net';
import { boundedDelayMs } from '@moldau/base';
import { TlsDialer, tlsErrorText } from '@moldau/host';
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
      name: `admin/${index + 1}-${host}-${portOf(origin)}/${file}`,
      read: () => readPage(context, origin, page),
    }));
  });
}

function originOf(address: string): URL {
  const url = URL.parse(address.includes('://') ? address : `http://${address}`);
  if (url !== null && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/`) return url;
  throw usageError('--admin needs the address of an admin port', 'write HOST:PORT or https://HOST:PORT');
}

function portOf({ port, protocol }: URL): number {
  if (port !== '') return Number(port);
  return protocol === 'https:' ? 443 : 80;
}

async function readPage(context: Context, origin: URL, page: string): Promise<string> {
  const { timeoutMs, signal: interrupted } = context.call;
  const dialer = origin.protocol === 'https:' ? await dialerOf(context) : undefined;
  const host = origin.hostname.replace(/^\[|\]$/g, '');
  const createConnection = (): Socket => {
    const socket = connect({ host, port: portOf(origin) });
    return dialer?.secure(socket, host) ?? socket;
  };
  const late = AbortSignal.timeout(boundedDelayMs(timeoutMs));
  const failed = (why: string): CliError =>
    new CliError('FAILED', `${origin.origin} ${why}`, { exitCode: EXIT.someFailed });
  let answer: { readonly status: number | undefined; readonly text: string };
  try {
    const signal = AbortSignal.any([interrupted, late]);
    const request = get({ createConnection, path: page, headers: { host: origin.host }, signal });
    // After the response has begun, its own stream reports a failure too.
    request.on('error', () => undefined);
    const [response]: IncomingMessage[] = await once(request, 'response');
    answer = { status: response?.statusCode, text: await startOf(response ?? []) };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    if (interrupted.aborted) throw new CliError('ABORTED', 'interrupted', { exitCode: EXIT.interrupted });
    throw failed(
      late.aborted ? `did not answer within ${context.options.timeout}` : `cannot be read: ${tlsErrorText(error)}`,
    );
  }
  // 503 is the answer of a node that is not well.
  if (answer.status === 200 || answer.status === 503) return answer.text;
  const advice = answer.status === 403 ? ': use a certificate of a user in admin.principals' : '';
  throw failed(`answered ${answer.status}${advice}`);
}

/** An admin port gets the certificate that the brokers get. */
async function dialerOf(context: Context): Promise<TlsDialer> {
  const { tls } = (await context.target()).security;
  return TlsDialer.of(typeof tls === 'object' ? tls : {});
}

/** Stops reading when there is more than a part keeps. */
async function startOf(body: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<string> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of body) {
    chunks.push(chunk);
    sizeBytes += chunk.length;
    if (sizeBytes > PART_BYTES_MAX) break;
  }
  return Buffer.concat(chunks).toString();
}
