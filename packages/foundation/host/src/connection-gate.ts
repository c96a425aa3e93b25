import type { Server, Socket } from 'node:net';
import { type Clock, counter, getOrCreate, type Logger, type MetricSample, type MetricsSource } from '@moldau/base';
import { sendSignOfLife } from './sign-of-life.ts';
import { takeConnections } from './take-connections.ts';
import { connectionKey } from './tls/tls-acceptor.ts';

/** Interval between log lines about the refused connections of a listener, which come in large numbers. */
const REFUSALS_TOLD_MS = 10_000;

/** The connections that the descriptors of a process allow. */
export interface ConnectionShares {
  /** Of the gRPC listener and the Kafka listeners together. */
  readonly clients: number;
  /** Of these, over one protocol. The rest is left to the other. */
  readonly protocol: number;
  /** Further connections of the gRPC listener, which only nodes may keep. */
  readonly nodes: number;
  readonly controller: number;
  /** Of these, the connections that only nodes may keep. */
  readonly controllerNodes: number;
}

type ListenerKind = 'kafka' | 'grpc' | 'controller';
type Place = ListenerKind | 'nodes' | 'controllerNodes';

const UNLIMITED: ConnectionShares = {
  clients: Infinity,
  protocol: Infinity,
  nodes: 0,
  controller: Infinity,
  controllerNodes: 0,
};

/**
 * Counts the sockets that the listeners of a process have accepted, also before their TLS handshake, and closes those for
 * which no descriptor is meant. Reports refused connections.
 */
export class ConnectionGate implements MetricsSource {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #shares: ConnectionShares;
  readonly #counts: Record<Place, number> = { kafka: 0, grpc: 0, nodes: 0, controller: 0, controllerNodes: 0 };
  readonly #inReserve = new Map<string, Socket>();
  readonly #refusals = new Map<string, { count: number; toldMs: number }>();

  constructor(clock: Clock, logger: Logger, shares: ConnectionShares = UNLIMITED) {
    this.#clock = clock;
    this.#logger = logger;
    this.#shares = shares;
  }

  /** Stands before all other handling of the server's connections, so it must be called last. */
  guard(server: Server, kind: ListenerKind, listener: string): void {
    this.#refusalsOf(listener);
    const handOver = takeConnections(server, (socket) => {
      const place = this.#placeFor(kind);
      if (place === undefined) {
        if (kind !== 'kafka') sendSignOfLife(socket);
        this.refuse(socket, listener, 'descriptors');
        return;
      }
      this.#enter(socket, place);
      handOver(socket);
    });
  }

  /** Whether the connection has a place of the reserve for nodes. */
  isInReserve(socket: Socket): boolean {
    return this.#inReserve.size > 0 && this.#inReserve.has(reserveKey(socket));
  }

  /** The client learns of the refusal by the reset, and tries again later. */
  refuse(socket: Socket, listener: string, limit: 'descriptors' | 'settings'): void {
    const peer = socket.remoteAddress ?? '';
    socket.destroy();
    const event =
      limit === 'settings'
        ? 'connection refused: max.connections or max.connections.per.ip is reached'
        : 'connection refused: the remaining file descriptors are reserved; find the client that leaks connections, or raise ulimit -n';
    this.report(listener, event, peer);
  }

  /** Counts a connection that was refused. */
  report(listener: string, event: string, peer: string): void {
    const refusals = this.#refusalsOf(listener);
    refusals.count++;
    const nowMs = this.#clock.nowMs();
    if (nowMs - refusals.toldMs < REFUSALS_TOLD_MS) return;
    refusals.toldMs = nowMs;
    this.#logger.warn(event, { listener, peer, refused: refusals.count });
  }

  *samples(): Iterable<MetricSample> {
    const help = 'Connections refused for lack of descriptors, or by a limit of a gRPC listener or the admin port.';
    for (const [listener, { count }] of this.#refusals)
      yield { ...counter('moldau_node_connections_refused_total', help, count), labels: { listener } };
  }

  #placeFor(kind: ListenerKind): Place | undefined {
    const [counts, shares] = [this.#counts, this.#shares];
    if (kind === 'controller') {
      if (counts.controller < shares.controller - shares.controllerNodes) return kind;
      return counts.controllerNodes < shares.controllerNodes ? 'controllerNodes' : undefined;
    }
    if (counts[kind] < shares.protocol && counts.kafka + counts.grpc < shares.clients) return kind;
    return kind === 'grpc' && counts.nodes < shares.nodes ? 'nodes' : undefined;
  }

  #enter(socket: Socket, place: Place): void {
    const key = place === 'nodes' || place === 'controllerNodes' ? reserveKey(socket) : undefined;
    this.#counts[place]++;
    if (key !== undefined) this.#inReserve.set(key, socket);
    socket.once('close', () => {
      this.#counts[place]--;
      if (key !== undefined && this.#inReserve.get(key) === socket) this.#inReserve.delete(key);
    });
  }

  #refusalsOf(listener: string): { count: number; toldMs: number } {
    return getOrCreate(this.#refusals, listener.toUpperCase(), () => ({ count: 0, toldMs: Number.NEGATIVE_INFINITY }));
  }
}

/** Identifies a connection among those of all listeners. */
function reserveKey(socket: Socket): string {
  return `${socket.localPort} ${connectionKey(socket)}`;
}
