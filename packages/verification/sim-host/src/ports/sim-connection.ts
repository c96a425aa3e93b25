import type { RpcCloseReason } from '@moldau/base';
import type { SimNetwork } from './sim-network.ts';
import { type Frame, Pipe } from './sim-pipe.ts';
import type { Life } from './sim-process.ts';

/** A process on a host, as one end of a connection. */
export interface Endpoint {
  readonly host: string;
  readonly life: Life;
}

const LOST: RpcCloseReason = { code: 'broken', message: 'the connection was lost' };
const SILENT: RpcCloseReason = { code: 'broken', message: 'the peer fell silent' };

/**
 * One end of a call or stream: sends and receives frames. Frames sent before the connection is established wait for it.
 */
export class Wire {
  receive: (frame: Frame) => void = () => undefined;
  readonly #waiting: Frame[] = [];
  #send: ((frame: Frame) => void) | undefined;
  #incoming: Pipe | undefined;
  #paused = false;
  #isHeld = false;

  attach(send: (frame: Frame) => void, incoming: Pipe): void {
    this.#send = send;
    this.#incoming = incoming;
    if (this.#paused) incoming.pause();
    for (const frame of this.#waiting.splice(0)) this.send(frame);
  }

  /** Holds frames back. Returns the function that sends one frame ahead of them, and then them. */
  hold(): (first: Frame) => void {
    this.#isHeld = true;
    return (first) => {
      this.#isHeld = false;
      for (const frame of [first, ...this.#waiting.splice(0)]) this.send(frame);
    };
  }

  send(frame: Frame): void {
    if (this.#send === undefined || this.#isHeld) this.#waiting.push(frame);
    else this.#send(frame);
  }

  pause(): void {
    this.#paused = true;
    this.#incoming?.pause();
  }

  resume(): void {
    this.#paused = false;
    this.#incoming?.resume();
  }
}

interface Exchange {
  readonly toServer: Pipe;
  readonly toClient: Pipe;
  readonly client: Wire;
  readonly server: Wire;
}

/**
 * A connection from one process to another, with its calls and streams. States: standing -> draining (the listener
 * closes and accepts nothing new) -> over; standing -> over.
 */
export class SimConnection {
  readonly #network: SimNetwork;
  readonly #client: Endpoint;
  readonly #server: Endpoint;
  readonly #exchanges = new Set<Exchange>();
  readonly #forget: (() => void)[];
  readonly #onIdle: (() => void)[] = [];
  /** For each end whose large message was lost, that message and all that it has sent since. */
  readonly #stuck = new Map<Endpoint, { readonly pipe: Pipe; readonly frame: Frame }[]>();
  #over = false;
  #draining = false;

  constructor(network: SimNetwork, client: Endpoint, server: Endpoint) {
    this.#network = network;
    this.#client = client;
    this.#server = server;
    network.connections.add(this);
    this.#forget = [client, server].map(({ life }) => life.onEnd(() => this.reset()));
  }

  get usable(): boolean {
    return !this.#over && !this.#draining;
  }

  get serverHost(): string {
    return this.#server.host;
  }

  get serverLife(): Life {
    return this.#server.life;
  }

  joins(one: string, other: string): boolean {
    const { host: client } = this.#client;
    const { host: server } = this.#server;
    return (client === one && server === other) || (client === other && server === one);
  }

  /**
   * Connects the caller's wire to a new one at the server. Returns the function that ends the caller's side of the
   * exchange.
   */
  exchange(client: Wire, accept: (server: Wire, done: () => void) => void): () => void {
    const server = new Wire();
    const toServer = this.#pipe(this.#client, this.#server, server);
    const toClient = this.#pipe(this.#server, this.#client, client);
    const exchange = { toServer, toClient, client, server };
    this.#exchanges.add(exchange);
    // The exchange ends when both ends have finished: the last frame of each must still arrive.
    let ends = 2;
    const done = (): void => {
      if (--ends === 0) this.#remove(exchange);
    };
    accept(server, done);
    server.attach((frame) => this.#send(this.#server, this.#client, toClient, frame), toServer);
    client.attach((frame) => this.#send(this.#client, this.#server, toServer, frame), toClient);
    return done;
  }

  /** Resets the connection. Part of the data in flight is lost, and both ends are notified. */
  reset(): void {
    for (const { toServer, toClient } of this.#end()) {
      toServer.lose(LOST);
      toClient.lose(LOST);
    }
  }

  /** Ends the connection without a message between the ends: each notices by itself. */
  giveUp(): void {
    for (const { toServer, toClient, client, server } of this.#end()) {
      toServer.stop();
      toClient.stop();
      this.#client.life.after(0, 'io', () => client.receive({ kind: 'lost', reason: SILENT }));
      this.#server.life.after(0, 'io', () => server.receive({ kind: 'lost', reason: SILENT }));
    }
  }

  /** From now on a running end gives up a peer whose process answers no ping. Plain TCP has no such pings. */
  keepAlive(): void {
    const lives = [this.#client.life, this.#server.life];
    const onSilence = (): void => {
      if (lives.some(({ process }) => !process.paused)) this.giveUp();
    };
    for (const { process } of lives) this.#forget.push(process.onSilence(onSilence));
  }

  /** Accepts no new calls and streams. Calls `onIdle` when none is open. */
  drain(onIdle: () => void): void {
    this.#draining = true;
    if (this.#over || this.#exchanges.size === 0) onIdle();
    else this.#onIdle.push(onIdle);
  }

  #pipe(source: Endpoint, target: Endpoint, wire: Wire): Pipe {
    return new Pipe(this.#network, source.host, target.host, target.life, (frame) => wire.receive(frame));
  }

  #send(source: Endpoint, target: Endpoint, pipe: Pipe, frame: Frame): void {
    if (this.#over || !source.life.alive) return;
    if (frame.kind === 'message' && !this.#stuck.has(source)) this.#stickIfLost(source, target, frame.bytes.length);
    const behind = this.#stuck.get(source);
    if (behind === undefined) pipe.send(frame);
    else behind.push({ pipe, frame });
    if (this.#network.drawsReset(source.host, target.host)) this.reset();
  }

  #stickIfLost(source: Endpoint, target: Endpoint, bytes: number): void {
    const network = this.#network;
    const retry = (): void => {
      keepalive.cancel();
      if (!this.#over) for (const { pipe, frame } of this.#stuck.get(source) ?? []) pipe.send(frame);
      this.#stuck.delete(source);
    };
    if (!network.loses(source.host, target.host, bytes, retry)) return;
    this.#stuck.set(source, []);
    const keepalive = network.scheduler.after(network.silenceMsMax, () => this.giveUp());
  }

  #remove(exchange: Exchange): void {
    if (!this.#exchanges.delete(exchange)) return;
    exchange.toServer.stop();
    exchange.toClient.stop();
    if (this.#exchanges.size === 0) for (const run of this.#onIdle.splice(0)) run();
  }

  #end(): Exchange[] {
    if (this.#over) return [];
    this.#over = true;
    this.#network.connections.delete(this);
    for (const forget of this.#forget) forget();
    const open = [...this.#exchanges];
    this.#exchanges.clear();
    for (const run of this.#onIdle.splice(0)) run();
    return open;
  }
}
