/**
 * The network between the machines of a world: hosts by name, and one link for each ordered pair of them.
 *
 * As with TCP, no data is silently missing inside a connection. A cut link (a partition) delays data until it is
 * healed, or until both ends give up the connection. A reset loses a suffix of the data in flight, and both ends are
 * notified. A running host refuses connections to ports without a listener. A host that is down or behind a cut does
 * not answer. For a paused process the host's kernel still accepts connections, but the process does not answer.
 */
import { assert, type ByteStreams, type Logger, type Rpc, randomInteger } from '@moldau/base';
import type { Scheduler } from './scheduler.ts';
import { SimByteStreams } from './sim-byte-streams.ts';
import type { SimConnection } from './sim-connection.ts';
import { DIAL_MS_MAX } from './sim-handshake.ts';
import type { SimListener } from './sim-listener.ts';
import { type Life, SILENCE_MS_MAX } from './sim-process.ts';
import type { SimRandom } from './sim-random.ts';
import { SimRpc } from './sim-rpc.ts';

/** Quality of one direction between two hosts. Each message draws its own latency from `[startMs, endMs)`. */
export interface LinkQuality {
  readonly startMs: number;
  readonly endMs: number;
  /** Bandwidth, shared by all traffic in this direction. */
  readonly bytesPerMs: number;
  /** Probability for each message that its connection is reset. */
  readonly resetProbability: number;
}

/** A datacenter's network: about 10 Gbit/s. */
const QUALITY_DEFAULT: LinkQuality = { startMs: 0.05, endMs: 0.5, bytesPerMs: 1_000_000, resetProbability: 0 };

/** The largest message that passes a link which loses large packets. */
const SMALL_BYTES_MAX = 1_300;

/** Maximum number of hosts with cached link names. A name that is dropped is made again. */
const SOURCES_MAX = 1_000;

export interface LinkDirection {
  /** Affects only the direction from the first host to the second. Default: both directions. */
  readonly oneWay?: boolean;
}

export class SimNetwork {
  readonly scheduler: Scheduler;
  readonly listeners: Map<string, SimListener> = new Map();
  readonly connections: Set<SimConnection> = new Set();
  /**
   * Called with each error of a handler that is neither a rejection nor a broken invariant. As in production, the caller
   * only learns that the handler failed. A world may treat the error as a bug.
   */
  onHandlerError: (life: Life, error: unknown) => void = () => undefined;
  /** Time after which a channel gives up a dial, in ms. */
  readonly dialMsMax: number = DIAL_MS_MAX;
  /** Time after which both ends give up a connection that delivers nothing, in ms. */
  readonly silenceMsMax: number = SILENCE_MS_MAX;
  /** Called when a channel gives up a dial that had no response. */
  onHungDial: () => void = () => undefined;
  readonly #random: SimRandom;
  readonly #qualities = new Map<string, LinkQuality>();
  readonly #freeAtMs = new Map<string, number>();
  /** For each cut link, the callbacks to run when it heals. */
  readonly #cuts = new Map<string, (() => void)[]>();
  /** For each link that loses large packets, the callbacks to run when it heals. */
  readonly #narrow = new Map<string, (() => void)[]>();
  /** For each host without power, the callbacks to run when it is back. */
  readonly #down = new Map<string, (() => void)[]>();
  /** For a host and an address that it dials, where that leads instead. Undefined if its name is unknown there. */
  readonly #misresolved = new Map<string, string | undefined>();
  #quality = QUALITY_DEFAULT;
  #portNext = 20_000;

  constructor(scheduler: Scheduler, random: SimRandom) {
    this.scheduler = scheduler;
    this.#random = random;
  }

  /** Returns the {@link Rpc} of one life of a process on this host. */
  join(life: Life, host: string, logger: Logger): Rpc {
    return new SimRpc(this, life, host, logger);
  }

  /** Returns the {@link ByteStreams} of one life of a process on this host. */
  byteStreams(life: Life, host: string): ByteStreams {
    return new SimByteStreams(this, life, host);
  }

  /** Sets the quality of all links without a quality of their own. */
  setDefaultQuality(quality: Partial<LinkQuality>): void {
    this.#quality = { ...QUALITY_DEFAULT, ...quality };
  }

  setQuality(source: string, target: string, quality: Partial<LinkQuality>, directed: LinkDirection = {}): void {
    for (const link of links(source, target, directed)) this.#qualities.set(link, { ...this.#quality, ...quality });
  }

  /** Gives the links the default quality again. */
  restoreQuality(source: string, target: string): void {
    for (const link of links(source, target, {})) this.#qualities.delete(link);
  }

  /** Cuts the link until {@link heal}. */
  partition(source: string, target: string, directed: LinkDirection = {}): void {
    for (const link of links(source, target, directed)) {
      if (this.#cuts.has(link)) continue;
      const waiting: (() => void)[] = [];
      this.#cuts.set(link, waiting);
      this.scheduler.after(SILENCE_MS_MAX, () => {
        if (this.#cuts.get(link) === waiting) this.#giveUp(source, target);
      });
    }
  }

  /**
   * Lets the link lose large packets until {@link heal}, as a wrong MTU does. TCP repeats such a packet for ever, so its
   * connection delivers nothing more in that direction. New connections and small messages on other ones pass.
   */
  loseLargePackets(source: string, target: string, directed: LinkDirection = {}): void {
    for (const link of links(source, target, directed)) if (!this.#narrow.has(link)) this.#narrow.set(link, []);
  }

  /** Whether the link loses a message of this size. If so, `retry` is called when it is healed. Used by connections. */
  loses(source: string, target: string, bytes: number, retry: () => void): boolean {
    const waiting = bytes > SMALL_BYTES_MAX ? this.#narrow.get(linkName(source, target)) : undefined;
    waiting?.push(retry);
    return waiting !== undefined;
  }

  heal(source: string, target: string, directed: LinkDirection = {}): void {
    for (const link of links(source, target, directed)) this.#heal(link);
  }

  healAll(): void {
    for (const link of [...this.#cuts.keys(), ...this.#narrow.keys()]) this.#heal(link);
  }

  /**
   * Lets the dials of a host to an address arrive elsewhere, or without `leadsTo` fail for an unknown name. Returns the
   * function that corrects the name. Connections stay where they have arrived.
   */
  misresolve(
    host: string,
    { address, leadsTo }: { readonly address: string; readonly leadsTo?: string | undefined },
  ): () => void {
    const link = linkName(host, address);
    this.#misresolved.set(link, leadsTo);
    return () => void this.#misresolved.delete(link);
  }

  /** Returns where a dial of this host arrives; undefined if the name is unknown. */
  resolve(host: string, address: string): string | undefined {
    const link = linkName(host, address);
    return this.#misresolved.has(link) ? this.#misresolved.get(link) : address;
  }

  /** Resets every connection between the two hosts. */
  reset(one: string, other: string): void {
    for (const connection of [...this.connections]) if (connection.joins(one, other)) connection.reset();
  }

  /** Cuts or restores the machine's power. Its processes must be killed before the power is cut. */
  setDown(host: string, down: boolean): void {
    if (down) {
      if (!this.#down.has(host)) this.#down.set(host, []);
      return;
    }
    const waiting = this.#down.get(host) ?? [];
    this.#down.delete(host);
    for (const run of waiting) run();
  }

  isCut(source: string, target: string): boolean {
    if (this.#down.size === 0 && this.#cuts.size === 0) return false;
    return this.#down.has(source) || this.#down.has(target) || this.#cuts.has(linkName(source, target));
  }

  /**
   * Runs the callback when the link is healed and its hosts have power. Pipes use it while they are blocked. The peer
   * of a host that lost power learns only then that the host no longer knows the connection.
   */
  whenHealed(source: string, target: string, run: () => void): void {
    const waiting = this.#cuts.get(linkName(source, target)) ?? this.#down.get(source) ?? this.#down.get(target);
    assert(waiting !== undefined, 'a link that blocks must be cut or have a host without power', { source, target });
    waiting.push(run);
  }

  /** Returns the arrival time of data that is sent now. */
  arrivalMs(source: string, target: string, bytes: number): number {
    const link = linkName(source, target);
    const { bytesPerMs } = this.#qualityOf(source, target);
    const sentMs = Math.max(this.scheduler.nowMs, this.#freeAtMs.get(link) ?? 0) + bytes / bytesPerMs;
    this.#freeAtMs.set(link, sentMs);
    return sentMs + this.latencyMs(source, target);
  }

  latencyMs(source: string, target: string): number {
    const { startMs, endMs } = this.#qualityOf(source, target);
    return this.#random.between(startMs, endMs);
  }

  drawsReset(source: string, target: string): boolean {
    return this.#random.chance(this.#qualityOf(source, target).resetProbability);
  }

  /** Returns a random integer in `[0, end)`. */
  draw(end: number): number {
    return randomInteger(this.#random, 0, end);
  }

  nextPort(): number {
    assert(this.#portNext < 65_536, 'the world has no free ports');
    return this.#portNext++;
  }

  #heal(link: string): void {
    const waiting = [...(this.#cuts.get(link) ?? []), ...(this.#narrow.get(link) ?? [])];
    this.#cuts.delete(link);
    this.#narrow.delete(link);
    for (const run of waiting) run();
  }

  #giveUp(source: string, target: string): void {
    for (const connection of [...this.connections]) if (connection.joins(source, target)) connection.giveUp();
  }

  #qualityOf(source: string, target: string): LinkQuality {
    if (this.#qualities.size === 0) return this.#quality;
    return this.#qualities.get(linkName(source, target)) ?? this.#quality;
  }
}

/** Maps source and target to the name of their link. Worlds use the same few hosts. */
const linkNames = new Map<string, Map<string, string>>();

/** Returns the same string each time. Every frame looks up its link, and a new string has to be hashed first. */
function linkName(source: string, target: string): string {
  const known = linkNames.get(source)?.get(target);
  if (known !== undefined) return known;
  const name = `${source} > ${target}`;
  if (linkNames.size >= SOURCES_MAX) linkNames.clear();
  linkNames.set(source, (linkNames.get(source) ?? new Map<string, string>()).set(target, name));
  return name;
}

function links(source: string, target: string, { oneWay = false }: LinkDirection): string[] {
  return oneWay ? [linkName(source, target)] : [linkName(source, target), linkName(target, source)];
}
