import type { Timer } from '@moldau/base';
import { type Api, fetch, produce } from '@moldau/kafka-protocol';
import type { KafkaPorts } from './kafka-ports.ts';

/**
 * First versions whose clients wait by themselves. Before them, the broker has delayed the response. Other requests have
 * such versions too, but their throttles are so short that a second wait does no harm.
 */
const WAITING_VERSIONS_MIN: ReadonlyMap<number, number> = new Map([
  [produce.key, 6],
  [fetch.key, 8],
]);
/** Longest wait in the client. Requests then wait at the broker, which can read them as soon as the quota is raised. */
const HOLD_MS_MAX = 30_000;

/** The time in which a broker wants no requests on a connection, because the client is over a quota (KIP-219). */
export class ConnectionThrottle {
  readonly #ports: KafkaPorts;
  readonly #address: string;
  readonly #onRelease: () => void;
  #untilMs: number | undefined;
  #hold: Timer | undefined;

  constructor(ports: KafkaPorts, address: string, onRelease: () => void) {
    this.#ports = ports;
    this.#address = address;
    this.#onRelease = onRelease;
  }

  /** Whether new requests must wait in the client. */
  get isHolding(): boolean {
    return this.#hold !== undefined;
  }

  /** Time in ms in which no response can be expected. */
  get leftMs(): number {
    return this.#untilMs === undefined ? 0 : Math.max(this.#untilMs - this.#ports.clock.nowMs(), 0);
  }

  /** Each response replaces what the earlier ones have announced. */
  answered(api: Api, version: number, { throttleTimeMs = 0 }: { readonly throttleTimeMs?: number }): void {
    if (throttleTimeMs <= 0) {
      this.#untilMs = undefined;
      this.release();
      return;
    }
    const { clock, timers, warn } = this.#ports;
    const reason = 'the client is over a quota of the broker, and slows down';
    warn('client.throttled', { address: this.#address, request: api.name, throttleTimeMs, reason });
    this.#untilMs = clock.nowMs() + throttleTimeMs;
    if (version < (WAITING_VERSIONS_MIN.get(api.key) ?? 0)) return;
    this.#hold?.cancel();
    this.#hold = timers.after(Math.min(throttleTimeMs, HOLD_MS_MAX), () => this.release());
  }

  /** Ends the wait in the client. */
  release(): void {
    if (this.#hold === undefined) return;
    this.#hold.cancel();
    this.#hold = undefined;
    this.#onRelease();
  }
}
