import type {
  Clock,
  Logger,
  ProbeResult,
  Rpc,
  RpcChannel,
  RpcConnectOptions,
  RpcListener,
  RpcListenOptions,
  TlsClientOptions,
} from '@moldau/base';
import { CONNECTION_LIMITS, type ConnectionLimits } from '@moldau/base';
import { ConnectionGate } from '../connection-gate.ts';
import type { TlsListenerOptions } from '../tls/tls-acceptor.ts';
import { TlsDialer } from '../tls/tls-dialer.ts';
import { GrpcChannel } from './grpc-channel.ts';
import { GrpcListener } from './grpc-listener.ts';
import { probeAddress } from './probe.ts';

/** The limits apply to each listener. */
export interface GrpcOptions extends Partial<ConnectionLimits> {
  /** TLS of the connections that this side makes. */
  readonly tls?: TlsClientOptions | TlsDialer | undefined;
  /** TLS of listeners, by their names in capitals. */
  readonly listeners?: ReadonlyMap<string, TlsListenerOptions>;
  /** Shared by all listeners of a process. Default: descriptors are no limit. */
  readonly gate?: ConnectionGate;
}

/** The production {@link Rpc}: gRPC over HTTP/2. */
export class GrpcRpc implements Rpc {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #connectionLimits: ConnectionLimits;
  readonly #gate: ConnectionGate;
  readonly #dialer: TlsDialer | undefined;
  readonly #listeners: GrpcOptions['listeners'];

  /** @throws Error of OpenSSL if a key, a certificate or the passphrase of `tls` is wrong */
  constructor(clock: Clock, logger: Logger, { tls, listeners, gate, ...limits }: GrpcOptions = {}) {
    this.#clock = clock;
    this.#logger = logger;
    this.#connectionLimits = { ...CONNECTION_LIMITS, ...limits };
    this.#gate = gate ?? new ConnectionGate(clock, logger);
    this.#dialer = tls instanceof TlsDialer ? tls : tls && TlsDialer.of(tls);
    this.#listeners = listeners;
  }

  listen(options: RpcListenOptions): Promise<RpcListener> {
    const connectionLimits = this.#connectionLimits;
    const tls = this.#listeners?.get(options.listener.toUpperCase());
    return GrpcListener.listen(this.#clock, this.#logger, { ...options, connectionLimits, tls, gate: this.#gate });
  }

  /** Every channel has its own connection, whatever its purpose. */
  connect(address: string, { purpose, ...options }: RpcConnectOptions): RpcChannel {
    const onNotLean = (): void => this.#logger.info('the peer accepts no lean connection', { address, purpose });
    return new GrpcChannel(address, { ...options, dialer: this.#dialer, onNotLean });
  }

  probe(address: string, options: { readonly timeoutMs: number }): Promise<ProbeResult> {
    return probeAddress(address, { ...options, hasTls: this.#dialer !== undefined });
  }
}
