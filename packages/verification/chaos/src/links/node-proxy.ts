import { createConnection, createServer, type Server, type Socket } from 'node:net';
import { admit } from './admission.ts';
import { Lane } from './lane.ts';
import type { Link } from './link.ts';

const HOST = '127.0.0.1';
const POLL_MS = 10;

/**
 * Proxy in front of a node's port. It listens only while the node does, so that a probe of a dead node is rejected as
 * without a proxy.
 */
export class NodeProxy {
  readonly #port: number;
  readonly #target: number;
  readonly #linkOf: (port: number) => Promise<Link>;
  readonly #sockets = new Set<Socket>();
  #server: Server | undefined;
  /** Incremented at each start and end of the node, to cancel actions that an earlier one began. */
  #epoch = 0;

  /** `linkOf` returns the link of a connection by its source port. */
  constructor(ports: { readonly port: number; readonly target: number }, linkOf: (port: number) => Promise<Link>) {
    this.#port = ports.port;
    this.#target = ports.target;
    this.#linkOf = linkOf;
  }

  /** Call when the node was started. The proxy listens as soon as the node does. */
  nodeStarted(): void {
    const epoch = ++this.#epoch;
    const look = (): void => {
      if (epoch !== this.#epoch) return;
      const socket = createConnection({ host: HOST, port: this.#target });
      socket.once('error', () => setTimeout(look, POLL_MS));
      socket.once('connect', () => {
        socket.destroy();
        if (epoch === this.#epoch) this.#listen();
      });
    };
    look();
  }

  /** Call when the node has ended. Closes all its connections. */
  nodeEnded(): void {
    this.#epoch++;
    this.#server?.close();
    this.#server = undefined;
    for (const socket of this.#sockets) socket.destroy();
  }

  #listen(): void {
    this.#server = createServer({ allowHalfOpen: true, pauseOnConnect: true, noDelay: true }, (socket) => {
      // Without the owner of the connection the run cannot continue, and fails with this error.
      this.#connected(socket).catch((error: unknown) => this.#server?.emit('error', error));
    });
    this.#server.listen({ host: HOST, port: this.#port });
  }

  async #connected(socket: Socket): Promise<void> {
    this.#sockets.add(socket);
    // A reset is also reported by 'close', which ends both sides.
    socket.on('error', () => undefined);
    socket.once('close', () => this.#sockets.delete(socket));
    const link = await admit(socket, this.#linkOf(socket.remotePort ?? 0));
    if (link === undefined) return;
    const upstream = createConnection({ host: HOST, port: this.#target, allowHalfOpen: true, noDelay: true });
    upstream.on('error', () => undefined);
    const lanes = [new Lane(socket, upstream, link), new Lane(upstream, socket, link)];
    const end = (): void => {
      // While the link is cut, neither side may notice that the other one is gone.
      if (link.state.isCut && this.#server) return;
      unwatch();
      for (const lane of lanes) lane.close();
      socket.destroy();
      upstream.destroy();
    };
    const unwatch = link.watch(() => {
      if (socket.destroyed || upstream.destroyed) end();
    });
    socket.once('close', end);
    upstream.once('close', end);
  }
}
