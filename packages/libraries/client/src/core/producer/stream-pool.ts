import { getOrCreate, type Timer } from '@moldau/base';
import { endsWithin } from '../base/waiting.ts';
import type { Connections } from '../cluster/connections.ts';
import type { ClientPorts } from '../ports/ports.ts';
import { ProduceStream, type StreamUser } from './produce-stream.ts';

/** A gRPC connection has 256 streams, which consumers and calls need too. Over the Kafka protocol each is a connection. */
const STREAMS_PER_BROKER_MAX = 32;
/** Time between checks for unused streams. One stays at least this long, so that an occasional record needs no new login. */
const UNUSED_MS = 60_000;
/**
 * Time that a broker gets to read the last batches with acks 0 of a closing stream. After 2 s a gRPC stream drops them,
 * and reports a normal end.
 */
const DRAIN_MS_MAX = 1_900;

/**
 * The produce streams of a client. A busy producer gets a stream for itself, so that it never waits behind the batches of
 * another. Only when a broker has all its streams, producers share them.
 */
export class StreamPool {
  readonly #ports: ClientPorts;
  readonly #connections: Connections;
  /** The streams that are not closing, by address. */
  readonly #streams = new Map<string, Set<ProduceStream>>();
  /** The ends of the closing streams that may still hold batches with acks 0. */
  readonly #draining = new Set<Promise<unknown>>();
  #timer: Timer | undefined;

  constructor(ports: ClientPorts, connections: Connections) {
    this.#ports = ports;
    this.#connections = connections;
  }

  /** Adds the user to the stream that has the fewest, or to a new one. */
  join(address: string, user: StreamUser): ProduceStream {
    const streams = this.#streams.get(address) ?? new Set();
    let least: ProduceStream | undefined;
    for (const stream of streams) if (stream.userCount < (least?.userCount ?? Infinity)) least = stream;
    if (least === undefined || (least.userCount > 0 && streams.size < STREAMS_PER_BROKER_MAX))
      least = this.#open(address);
    least.join(user);
    return least;
  }

  close(): void {
    for (const stream of this.#all()) stream.close();
  }

  get isDraining(): boolean {
    return this.#draining.size > 0;
  }

  /** Waits for the closing streams, within a limit. The end of their connections would drop what they still hold. */
  async drained(): Promise<void> {
    await Promise.all(this.#draining);
  }

  #watchDrain({ drained }: ProduceStream): void {
    if (drained === undefined) return;
    const ended: Promise<unknown> = endsWithin(this.#ports.timers, drained, DRAIN_MS_MAX).then((hasEnded) => {
      this.#draining.delete(ended);
      if (hasEnded) return;
      const reason = 'a broker has not read the last records with acks 0, so they may be lost';
      this.#ports.logger.warn('client.close_timed_out', { timeoutMs: DRAIN_MS_MAX, reason });
    });
    this.#draining.add(ended);
  }

  #all(): ProduceStream[] {
    return [...this.#streams.values()].flatMap((streams) => [...streams]);
  }

  #open(address: string): ProduceStream {
    const channel = this.#connections.channel(address);
    const streams = getOrCreate(this.#streams, address, () => new Set<ProduceStream>());
    const stream = new ProduceStream(this.#ports, channel, () => {
      this.#watchDrain(stream);
      streams.delete(stream);
      if (streams.size === 0) this.#streams.delete(address);
      if (this.#streams.size > 0) return;
      this.#timer?.cancel();
      this.#timer = undefined;
    });
    streams.add(stream);
    this.#closeUnusedLater();
    return stream;
  }

  #closeUnusedLater(): void {
    const { clock, timers, backgroundTimers = timers } = this.#ports;
    this.#timer ??= backgroundTimers.after(UNUSED_MS, () => {
      this.#timer = undefined;
      for (const stream of this.#all()) if (clock.nowMs() - stream.unusedSinceMs >= UNUSED_MS) stream.close();
      if (this.#streams.size > 0) this.#closeUnusedLater();
    });
  }
}
