import dns, { type LookupAddress } from 'node:dns';
import { type ClientHttp2Session, connect as connectHttp2 } from 'node:http2';
import { connect, type LookupFunction, type Socket } from 'node:net';
import { dialAddress, parseAddress, type RpcCloseReason, RpcError } from '@moldau/base';
import { type TlsDialer, tlsRejection } from '../tls/tls-dialer.ts';
import { SESSION_OPTIONS, widen } from './session.ts';

/** Interval between lookups of a host name. A container that moves keeps its name, but gets another address. */
const RESOLUTION_INTERVAL_MS = 1_000;

/** Time after which a dial goes on to the next address of a host. Longer than any round trip. */
const NEXT_ADDRESS_MS = 1_000;

export const NOT_A_NODE: RpcCloseReason = broken('the process that listens there is not a Moldau node');

export interface DialOptions {
  readonly address: string;
  readonly dialer: TlsDialer | undefined;
  readonly lookup: LookupFunction;
  readonly timeoutMs: number;
  /** Gives up the dial. */
  readonly signal: AbortSignal;
}

/**
 * Returns a session whose server has sent its settings. The kernel accepts connections for a stopped process too.
 *
 * @throws RpcError
 */
export function dial(options: DialOptions): Promise<ClientHttp2Session> {
  return new Promise((resolve, reject) => startDial(options, resolve, reject));
}

function startDial(
  { address, dialer, lookup, timeoutMs, signal }: DialOptions,
  resolve: (session: ClientHttp2Session) => void,
  reject: (error: RpcError) => void,
): void {
  const raw = connect({
    ...parseAddress(dialAddress(address)),
    lookup,
    autoSelectFamily: true,
    autoSelectFamilyAttemptTimeout: NEXT_ADDRESS_MS,
  });
  let socket: Socket = raw;
  let isOver = false;
  const end = (): void => {
    isOver = true;
    clearTimeout(timer);
    signal.removeEventListener('abort', giveUp);
  };
  const fail = (reason: RpcCloseReason): void => {
    if (isOver) return;
    end();
    socket.destroy();
    reject(new RpcError(reason));
  };
  const giveUp = (): void => fail(broken('it does not answer'));
  // Read everything that arrived during a stall of this process before judging the dial.
  const timer = setTimeout(() => setImmediate(giveUp), timeoutMs);
  signal.addEventListener('abort', giveUp);

  const greet = (): void => {
    const lost = broken('it closed the connection during the handshake');
    // Each request names its authority, so this one is not sent.
    const session = connectHttp2('http://localhost', { ...SESSION_OPTIONS, createConnection: () => socket });
    // After the dial, an error reaches the calls through their streams.
    session.on('error', ({ code }: NodeJS.ErrnoException) => fail(code === 'ERR_HTTP2_ERROR' ? NOT_A_NODE : lost));
    // The error of a session follows the close of its socket.
    session.once('close', () => setImmediate(fail, lost));
    session.once('connect', () => {
      if (!session.destroyed) widen(session);
    });
    session.once('remoteSettings', () => {
      end();
      resolve(session);
    });
  };
  const unreachable = (error: Error): void => fail(connectFailure(error));
  raw.on('error', unreachable).once('connect', () => {
    raw.off('error', unreachable);
    if (dialer === undefined) return greet();
    const secured = dialer.secure(raw, parseAddress(address).host, ['h2']);
    socket = secured;
    const lost = broken('it closed the connection during the TLS handshake');
    const closed = (): void => fail(lost);
    secured.on('error', (error) => fail(tlsRejection(secured, error) ?? lost));
    secured.once('close', closed).once('secureConnect', () => {
      secured.off('close', closed);
      greet();
    });
  });
}

/**
 * Returns the lookup for the dials of one channel. It returns the addresses that it knows and renews them meanwhile, so
 * a channel connects again while the name server is slow or down.
 */
export function rememberingLookup(): LookupFunction {
  let known: Promise<LookupAddress[]> | undefined;
  let latest: Promise<LookupAddress[]> | undefined;
  const renew = (host: string): Promise<LookupAddress[]> => {
    const found = dns.promises.lookup(host, { all: true });
    const expire = (): void => {
      setTimeout(() => {
        latest = undefined;
      }, RESOLUTION_INTERVAL_MS).unref();
    };
    found.then(() => {
      known = found;
      expire();
    }, expire);
    return found;
  };
  return (host, _, done) => {
    latest ??= renew(host);
    (known ?? latest).then(
      (addresses) => done(null, addresses),
      () => done(new RpcError(broken('its host name cannot be resolved')), []),
    );
  };
}

function connectFailure(error: Error): RpcCloseReason {
  if (error instanceof RpcError) return error;
  const last: NodeJS.ErrnoException = error instanceof AggregateError ? error.errors.at(-1) : error;
  if (last.code === 'ECONNREFUSED') return { code: 'refused', message: 'nobody listens there (ECONNREFUSED)' };
  return broken(`the connection failed (${last.code ?? last.message})`);
}

function broken(message: string): RpcCloseReason {
  return { code: 'broken', message };
}
