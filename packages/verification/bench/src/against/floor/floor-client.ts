import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { assert } from '@moldau/base';
import { DevError } from '@moldau/local-cluster';
import { percentile } from '../../raw/figures.ts';
import {
  BATCH_BYTES,
  type Latencies,
  type LatencyLoad,
  LEAD_IN_MS,
  type ProduceLoad,
  RECORD_BYTES,
  type Window,
} from '../clients/load-client.ts';
import { PartialClient } from '../clients/partial-client.ts';
import { IN_FLIGHT_BYTES_MAX, lastTotalIn, TOTAL_BYTES } from './floor-wire.ts';

const DRAIN_DEADLINE_MS = 30_000;
const DRAIN_POLL_MS = 10;

/** Load for the floor: plain bytes from this process. */
export class FloorClient extends PartialClient {
  readonly #signal: AbortSignal;
  #socket: Socket | undefined;
  #sent = 0;
  #acknowledged = 0;
  #failure: Error | undefined;
  #onAcknowledged: (() => void) | undefined;

  constructor(signal: AbortSignal) {
    super();
    this.#signal = signal;
  }

  get isConnected(): boolean {
    return this.#socket !== undefined;
  }

  /** Takes the connection of the leader. */
  attach(socket: Socket): void {
    this.#socket = socket;
    socket.on('error', (error) => {
      this.#failure = error;
    });
    socket.on('data', (bytes: Buffer) => {
      assert(bytes.length % TOTAL_BYTES === 0, 'loopback delivers small writes whole');
      this.#acknowledged = lastTotalIn(bytes);
      this.#onAcknowledged?.();
    });
  }

  override async pids(): Promise<number[]> {
    return [process.pid];
  }

  async produce({ batchBytes = BATCH_BYTES }: ProduceLoad, window: Window): Promise<void> {
    const batch = randomBytes(batchBytes);
    this.#onAcknowledged = () => {
      while (this.#hasRoomFor(batch)) this.#send(batch);
    };
    this.#onAcknowledged();
    await this.#reportProgress(window);
  }

  /** Latency counts from the time at which a record was sent, because Node's timers are up to a millisecond late. */
  async measureLatency({ recordsPerSecond }: LatencyLoad, window: Window): Promise<Latencies> {
    const record = randomBytes(RECORD_BYTES);
    const inFlight: { readonly end: number; readonly sentAtMs: number }[] = [];
    const latenciesMs: number[] = [];
    const startedAtMs = performance.now();
    let records = 0;
    const timer = setInterval(() => {
      const sentAtMs = performance.now();
      for (; records < ((sentAtMs - startedAtMs) * recordsPerSecond) / 1000 && this.#hasRoomFor(record); records++) {
        this.#send(record);
        if (sentAtMs - startedAtMs >= LEAD_IN_MS) inFlight.push({ end: this.#sent, sentAtMs });
      }
    }, 1);
    this.#onAcknowledged = () => {
      for (; inFlight[0] && inFlight[0].end <= this.#acknowledged; inFlight.shift()) {
        latenciesMs.push(performance.now() - inFlight[0].sentAtMs);
      }
    };
    await this.#reportProgress(window, () => clearInterval(timer));
    const sorted = Float64Array.from(latenciesMs).sort();
    const at = (share: number): number => percentile(sorted, share);
    return { acknowledged: { p50Ms: at(0.5), p99Ms: at(0.99), p999Ms: at(0.999) } };
  }

  async deleteTopics(): Promise<void> {
    // The floor writes over the same bytes again and again.
  }

  #hasRoomFor(bytes: Uint8Array): boolean {
    return this.#sent + bytes.length - this.#acknowledged <= IN_FLIGHT_BYTES_MAX;
  }

  #send(bytes: Uint8Array): void {
    this.#socket?.write(bytes);
    this.#sent += bytes.length;
  }

  /** Reports until the window is over. Then ends the load, and waits for its last acknowledgement. */
  async #reportProgress(window: Window, stopSending?: () => void): Promise<void> {
    const options = { signal: this.#signal };
    try {
      await delay(LEAD_IN_MS, undefined, options);
      const before = this.#acknowledged;
      const startedAtMs = performance.now();
      window.onProgress({ bytes: 0, elapsedMs: 0 });
      for (let leftMs = window.durationMs; leftMs > 0; leftMs -= window.intervalMs) {
        await delay(Math.min(leftMs, window.intervalMs), undefined, options);
        window.onProgress({ bytes: this.#acknowledged - before, elapsedMs: performance.now() - startedAtMs });
      }
    } finally {
      stopSending?.();
      this.#onAcknowledged = undefined;
    }
    for (let waitedMs = 0; this.#acknowledged < this.#sent; waitedMs += DRAIN_POLL_MS) {
      if (this.#failure) throw new DevError(`the connection to the floor failed: ${this.#failure.message}`);
      if (waitedMs > DRAIN_DEADLINE_MS) throw new DevError('the floor did not acknowledge all bytes');
      await delay(DRAIN_POLL_MS, undefined, options);
    }
  }
}
