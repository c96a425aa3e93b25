import { assert, ListenError, type RpcCloseReason, type RpcListener, unconnected } from '@moldau/base';
import { type Endpoint, SimConnection, type Wire } from './sim-connection.ts';
import type { SimNetwork } from './sim-network.ts';

/** Time after which the kernel gives up an unanswered dial: the first SYN and six retries. */
const CONNECT_MS_MAX = 127_000;
/** Delay before the first SYN retry. Each further delay is twice as long. */
const SYN_AGAIN_MS = 1_000;

/**
 * The kernel closes the sockets of a killed process one by one. For some milliseconds after its connections broke, its
 * port still accepts connections, or resets them after accepting (measured: 18 of 40 first probes, up to 19 ms).
 */
const LINGER_MS_MAX = 20;
/** Time after which a name turns out to be unknown. */
const LOOKUP_MS = 1;
const PORTS = 65_536;

/** Handles a new call, stream or byte stream from `peer` in the listening process. */
export type Serve = (peer: string, wire: Wire, done: () => void) => void;

/** An open port of an {@link Rpc} or of byte streams. */
export class SimListener implements RpcListener {
  readonly address: string;
  readonly #network: SimNetwork;
  readonly #end: Endpoint;
  readonly #serve: Serve;
  readonly #connections = new Set<SimConnection>();
  readonly #forget: () => void;
  #accepted = 0;

  constructor(network: SimNetwork, end: Endpoint, address: string, serve: Serve) {
    this.#network = network;
    this.#end = end;
    this.address = address;
    this.#serve = serve;
    network.listeners.set(address, this);
    this.#forget = end.life.onEnd(() => this.#linger());
  }

  /** Whether the process is dead and the kernel has not closed its socket yet. */
  get lingering(): boolean {
    return !this.#end.life.alive;
  }

  /** Used by {@link dial}. */
  connect(client: Endpoint): { readonly connection: SimConnection; readonly accept: Accept } {
    for (const each of this.#connections) if (!each.usable) this.#connections.delete(each);
    const connection = new SimConnection(this.#network, client, this.#end);
    this.#connections.add(connection);
    // Each connection comes from its own port.
    const peer = `${client.host}:${this.#accepted++ % PORTS}`;
    const accept: Accept = (wire, done) => this.#serve(peer, wire, done);
    return { connection, accept };
  }

  close(options: { readonly graceMs: number }): Promise<void> {
    this.#network.listeners.delete(this.address);
    this.#forget();
    const { life } = this.#end;
    return new Promise((resolve) => {
      const end = (): void => {
        for (const connection of this.#connections) connection.reset();
        resolve();
      };
      const timer = life.after(options.graceMs, 'timer', end);
      let busy = this.#connections.size;
      const idle = (): void => {
        if (--busy > 0) return;
        timer.cancel();
        life.after(0, 'io', end);
      };
      if (busy === 0) idle();
      for (const connection of this.#connections) connection.drain(idle);
    });
  }

  #linger(): void {
    this.#network.scheduler.after(this.#network.draw(LINGER_MS_MAX), () => {
      // Another process may listen on the address by now.
      if (this.#network.listeners.get(this.address) === this) this.#network.listeners.delete(this.address);
    });
  }
}

export type Accept = (wire: Wire, done: () => void) => void;
/** `lost`: the kernel accepted the connection for a process that was already dead. */
export type DialResult = ReturnType<SimListener['connect']> | 'refused' | 'silent' | 'lost' | 'unresolved';

export function dialFailure(result: Extract<DialResult, string>, address: string): RpcCloseReason {
  const message = {
    refused: `nothing listens on ${address}`,
    silent: `${address} does not answer`,
    lost: `${address} closed the connection`,
    unresolved: 'its host name cannot be resolved',
  }[result];
  return unconnected({ code: result === 'refused' ? 'refused' : 'broken', message }, address);
}

/**
 * Performs the TCP handshake. If a link is cut or a host is down there is no response, and the kernel retries after 1, 3,
 * 7, 15, 31 and 63 s.
 */
export function dial(network: SimNetwork, client: Endpoint, dialled: string, tell: (result: DialResult) => void): void {
  const address = network.resolve(client.host, dialled);
  if (address === undefined) {
    client.life.after(LOOKUP_MS, 'io', () => tell('unresolved'));
    return;
  }
  const { host } = parseSimAddress(address);
  const { scheduler } = network;
  const startedMs = scheduler.nowMs;
  let againMs = SYN_AGAIN_MS;
  const cut = (): boolean => network.isCut(client.host, host) || network.isCut(host, client.host);
  const knock = (): void => {
    if (!client.life.alive) return;
    if (cut()) {
      if (scheduler.nowMs + againMs - startedMs > CONNECT_MS_MAX) {
        client.life.after(startedMs + CONNECT_MS_MAX - scheduler.nowMs, 'io', () => tell('silent'));
        return;
      }
      scheduler.after(againMs, knock);
      againMs *= 2;
      return;
    }
    const backMs = network.latencyMs(host, client.host);
    client.life.after(backMs, 'io', () => {
      const listener = network.listeners.get(address);
      if (listener === undefined) tell('refused');
      else tell(listener.lingering ? 'lost' : listener.connect(client));
    });
  };
  scheduler.after(network.latencyMs(client.host, host), knock);
}

/** @throws ListenError */
export function listenAt(network: SimNetwork, end: Endpoint, wanted: string, serve: Serve): Promise<SimListener> {
  const { host, port } = parseSimAddress(wanted);
  assert(host === end.host, 'a process must listen on its own host', { host, own: end.host });
  const address = `${host}:${port === 0 ? network.nextPort() : port}`;
  if (network.listeners.get(address)?.lingering === false) {
    return Promise.reject(new ListenError(address, 'EADDRINUSE'));
  }
  return Promise.resolve(new SimListener(network, end, address, serve));
}

function parseSimAddress(address: string): { readonly host: string; readonly port: number } {
  const at = address.lastIndexOf(':');
  const port = Number(address.slice(at + 1));
  assert(at > 0 && Number.isInteger(port), 'an address must have the form host:port', { address });
  return { host: address.slice(0, at), port };
}
