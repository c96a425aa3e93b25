/**
 * The resolver of grpc-js for our channels. grpc-js cannot end a dial, so one without a response keeps the process alive
 * until the kernel gives up, for minutes. But it passes the address of a resolver to `net.connect` as it is, so an address
 * with a signal ends its dial.
 */
import { isIP } from 'node:net';
import { type ChannelOptions, experimental, Metadata, status } from '@grpc/grpc-js';
import { parseAddress } from '@moldau/base';
import { lookUp } from '../name-lookup.ts';
import type { SocketSignals } from './socket-signals.ts';

const SCHEME = 'moldau';
const SOCKETS_OPTION = 'moldau.socket_signals';
/** Interval between lookups of a host name. A container that moves keeps its name, but gets another address. */
const LOOKUP_INTERVAL_MS = 1_000;
/** The same after a failure: the name of a container that starts is known soon. */
const LOOKUP_RETRY_MS = 200;

/** Returns target and options of a channel to `host:port`. `sockets` can destroy all its sockets. */
export function dialTarget(
  address: string,
  sockets: SocketSignals,
): { readonly target: string; readonly options: ChannelOptions } {
  experimental.registerResolver(SCHEME, DialResolver);
  return { target: `${SCHEME}:${address}`, options: { [SOCKETS_OPTION]: sockets } };
}

/** grpc-js destroys the resolver of an idle channel, and uses it again for the next call. */
class DialResolver implements experimental.Resolver {
  readonly #address: string;
  readonly #listener: experimental.ResolverListener;
  readonly #sockets: SocketSignals;
  /** The timer of the resolution that is due or runs. It stays for a numeric address, which never changes. */
  #current: ReturnType<typeof setTimeout> | undefined;
  #notBeforeMs = 0;

  constructor({ path }: experimental.GrpcUri, listener: experimental.ResolverListener, options: ChannelOptions) {
    this.#address = path;
    this.#listener = listener;
    this.#sockets = options[SOCKETS_OPTION];
  }

  static getDefaultAuthority({ path }: experimental.GrpcUri): string {
    return path;
  }

  updateResolution(): void {
    // grpc-js may still ask after its channel was closed.
    if (this.#current !== undefined || this.#sockets.isAborted) return;
    const timer = setTimeout(() => this.#resolve(timer), Math.max(this.#notBeforeMs - performance.now(), 0));
    this.#current = timer.unref();
  }

  destroy(): void {
    clearTimeout(this.#current);
    this.#current = undefined;
    this.#notBeforeMs = 0;
  }

  #resolve(timer: ReturnType<typeof setTimeout>): void {
    const { host, port } = parseAddress(this.#address);
    const found = (hosts: readonly string[]): experimental.StatusOr<experimental.Endpoint[]> =>
      experimental.statusOrFromValue(hosts.map((each) => ({ addresses: [this.#sockets.address(each, port)] })));
    if (isIP(host) !== 0) return void this.#listener(found([host]), {}, null, '');
    const settle = (result: experimental.StatusOr<experimental.Endpoint[]>): void => {
      if (this.#current !== timer) return;
      this.#current = undefined;
      this.#notBeforeMs = performance.now() + (result.ok ? LOOKUP_INTERVAL_MS : LOOKUP_RETRY_MS);
      this.#listener(result, {}, null, '');
    };
    const failure = {
      code: status.UNAVAILABLE,
      details: `Name resolution failed for ${host}`,
      metadata: new Metadata(),
    };
    lookUp(host).then(
      (addresses) => settle(found(addresses.map(({ address }) => address))),
      () => settle(experimental.statusOrFromError(failure)),
    );
  }
}
