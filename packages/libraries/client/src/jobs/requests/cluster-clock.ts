import type { Clock } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import { askAnyBroker, QUICK_ATTEMPT_MS } from '../../admin/calls/admin-calls.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { jobTimeOf } from '../../core/ports/ports.ts';

/** Age of a measurement at which the next one begins. */
const REFRESH_MS = 10_000;
/** Age at which a measurement is no longer used. Two clocks drift apart by some tens of ms in this time. */
const TRUSTED_MS = 600_000;
/** A measurement is wrong by up to half of its round trip. One that takes longer than this is repeated. */
const ROUND_TRIP_MS_MAX = 50;
const ROUND_TRIPS_MAX = 3;

/** The time of the brokers. Jobs expire by it, so the clocks of callers and workers need not be right. */
export class ClusterClock {
  readonly #source: ClientParts;
  readonly #clock: Clock;
  /** The brokers' Unix time less the monotonic time of this process; undefined if they do not tell theirs. */
  #offsetMs: number | undefined;
  #measuredMs = Number.NEGATIVE_INFINITY;
  #measuring: Promise<void> | undefined;

  constructor(source: ClientParts) {
    this.#source = source;
    this.#clock = jobTimeOf(source.ports).clock;
  }

  /**
   * Resolves with whether the brokers tell their time. They do so over gRPC, from the level at which jobs can expire.
   *
   * @throws MoldauError
   */
  async synchronize(): Promise<boolean> {
    const ageMs = this.#clock.nowMs() - this.#measuredMs;
    if (ageMs >= REFRESH_MS) {
      this.#measuring ??= this.#measure().finally(() => {
        this.#measuring = undefined;
      });
      if (ageMs >= TRUSTED_MS || this.#offsetMs === undefined) await this.#measuring;
      else this.#measuring.catch((err: unknown) => this.#source.ports.logger.debug('client.clock_not_read', { err }));
    }
    return this.#offsetMs !== undefined;
  }

  /** Returns the Unix time of the brokers after {@link synchronize}, or that of this machine if they do not tell theirs. */
  wallMs(): number {
    return this.#offsetMs === undefined ? this.#clock.wallMs() : this.#clock.nowMs() + this.#offsetMs;
  }

  async #measure(): Promise<void> {
    const request = { topics: [], brokersOnly: true, minMetadataOffset: 0 };
    let best: { readonly tripMs: number; readonly offsetMs?: number | undefined } = { tripMs: Infinity };
    for (let trips = 0; trips < ROUND_TRIPS_MAX && best.tripMs > ROUND_TRIP_MS_MAX; trips++) {
      const sentMs = this.#clock.nowMs();
      const { wallMs } = await askAnyBroker(this.#source, ApiService.metadata, request, {}, QUICK_ATTEMPT_MS);
      const tripMs = this.#clock.nowMs() - sentMs;
      if (tripMs < best.tripMs) best = { tripMs, offsetMs: wallMs && wallMs - sentMs - tripMs / 2 };
    }
    this.#offsetMs = best.offsetMs;
    this.#measuredMs = this.#clock.nowMs();
  }
}
