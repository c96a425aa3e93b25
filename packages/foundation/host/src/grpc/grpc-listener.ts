import dns from 'node:dns';
import { once } from 'node:events';
import { createServer, type Http2Server, type ServerHttp2Session } from 'node:http2';
import type { AddressInfo } from 'node:net';
import {
  type Clock,
  ConnectionCount,
  type ConnectionLimits,
  dialAddress,
  formatAddress,
  ListenError,
  type Logger,
  parseAddress,
  type RpcListener,
  type RpcListenOptions,
} from '@moldau/base';
import { TlsAcceptor, type TlsListenerOptions } from '../tls/tls-acceptor.ts';
import { Admission } from './admission.ts';
import { Service } from './service.ts';
import { keepAlive, SESSION_OPTIONS, STREAMS_PER_CONNECTION_MAX, widen } from './session.ts';

/** Interval between log lines about refused connections, which come in large numbers. */
const REJECTIONS_TOLD_MS = 10_000;

export interface ListenOptions extends RpcListenOptions {
  readonly tls: TlsListenerOptions | undefined;
  readonly connectionLimits: ConnectionLimits;
}

export class GrpcListener implements RpcListener {
  readonly address: string;
  readonly #servers: readonly Http2Server[];
  readonly #sessions: ReadonlySet<ServerHttp2Session>;
  readonly #acceptor: TlsAcceptor | undefined;

  private constructor(
    servers: readonly Http2Server[],
    sessions: ReadonlySet<ServerHttp2Session>,
    address: string,
    acceptor: TlsAcceptor | undefined,
  ) {
    this.#acceptor = acceptor;
    this.#servers = servers;
    this.#sessions = sessions;
    this.address = address;
  }

  /** @throws ListenError */
  static async listen(clock: Clock, logger: Logger, options: ListenOptions): Promise<GrpcListener> {
    const { tls, authenticate } = options;
    const admission = (tls ?? authenticate) && new Admission(options, logger, tls);
    const service = new Service(clock, logger, options, admission);
    const connections = new ConnectionCount(options.connectionLimits);
    const sessions = new Set<ServerHttp2Session>();
    let toldMs = Number.NEGATIVE_INFINITY;
    const onSession = (session: ServerHttp2Session): void => {
      const { remoteAddress: peer = '', remotePort } = session.socket;
      if (connections.enter(peer)) {
        sessions.add(session);
        session.once('close', () => {
          sessions.delete(session);
          connections.leave(peer);
        });
        session.on('stream', (stream, headers) => service.serve(stream, headers, `${peer}:${remotePort}`));
        keepAlive(session, () => true);
        if (admission === undefined) widen(session);
        else admission.onSession(session);
        return;
      }
      // The client learns of the rejection by the reset, and tries again later. In the next tick Node passes bytes that
      // were read already to the session, and it throws if the session is destroyed by then.
      process.nextTick(() => session.destroy());
      if (clock.nowMs() - toldMs < REJECTIONS_TOLD_MS) return;
      toldMs = clock.nowMs();
      logger.warn('connection refused: max.connections or max.connections.per.ip is reached', {
        peer,
      });
    };
    const acceptor = tls && new TlsAcceptor(tls, 'h2');
    const settings = { maxConcurrentStreams: tls?.limits.callsMax ?? STREAMS_PER_CONNECTION_MAX };
    const { servers, port } = await bind(options.address, () => {
      const server = createServer({ ...SESSION_OPTIONS, settings }).on('session', onSession);
      acceptor?.guard(server, (arrival) => admission?.onArrival(arrival));
      return server;
    });
    const address = formatAddress({ host: parseAddress(options.address).host, port });
    return new GrpcListener(servers, sessions, address, acceptor);
  }

  async close(options: { readonly graceMs: number }): Promise<void> {
    this.#acceptor?.close();
    const closed = Promise.all(this.#servers.map((server) => new Promise((resolve) => server.close(resolve))));
    for (const session of this.#sessions) session.close();
    let timer: NodeJS.Timeout | undefined;
    const graceOver = new Promise((resolve) => {
      timer = setTimeout(resolve, options.graceMs);
    });
    await Promise.race([closed, graceOver]);
    clearTimeout(timer);
    for (const session of this.#sessions) session.destroy();
  }
}

/**
 * Listens on each address of the host. One is enough, because a name may have an address of a family that is turned off.
 *
 * @throws ListenError
 */
async function bind(address: string, create: () => Http2Server): Promise<{ servers: Http2Server[]; port: number }> {
  let { host, port } = parseAddress(dialAddress(address));
  const servers: Http2Server[] = [];
  const errors: Error[] = [];
  const failed = (error: Error): [] => {
    errors.push(error);
    return [];
  };
  for (const found of await dns.promises.lookup(host, { all: true }).catch(failed)) {
    const server = create().listen({ host: found.address, port });
    await once(server, 'listening').catch(failed);
    if (!server.listening) continue;
    servers.push(server);
    ({ port } = server.address() as AddressInfo);
  }
  if (servers.length === 0) throw ListenError.of(address, errors[0] ?? new Error('the host has no address'));
  return { servers, port };
}
