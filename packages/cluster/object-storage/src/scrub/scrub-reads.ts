import { WorkRate } from '@moldau/log';
import type { ActiveCoordinator } from '../coordinator/coordinator-task.ts';
import type { Bucket } from '../formats/bucket.ts';
import { TIER_LIMITS_DEFAULT } from '../formats/limits.ts';
import { Probe } from '../reads/probe.ts';

/** Bytes for which a request of the bucket's scrub counts at least, so that its rate also bounds the requests. */
const SCRUB_REQUEST_BYTES_MIN = 256 * 1024;

/** The scrub's own access to the bucket, which counts its downloads and keeps them to the rate. */
export class ScrubReads {
  readonly bucket: Bucket;
  readonly #coordinator: ActiveCoordinator;
  readonly #rate: WorkRate;
  #paid = { requests: 0, bytes: 0 };

  constructor(coordinator: ActiveCoordinator, bucket: Bucket, bytesPerSecond: number) {
    this.bucket = bucket;
    this.#coordinator = coordinator;
    this.#rate = new WorkRate(coordinator.context, () => {
      // This ends a long pause.
      coordinator.checkReady();
      return bytesPerSecond;
    });
  }

  newProbe(): Probe {
    const { context } = this.#coordinator;
    return new Probe(context, this.bucket, { ...TIER_LIMITS_DEFAULT, ...context.storage?.tuning });
  }

  /** Waits until the rate has permitted the downloads so far. @throws RequestError once the leadership has ended */
  async pace(): Promise<void> {
    const { requests, bytes } = this.bucket.counts.get;
    const cost = Math.max(bytes - this.#paid.bytes, (requests - this.#paid.requests) * SCRUB_REQUEST_BYTES_MIN);
    this.#paid = { requests, bytes };
    await this.#rate.throttle(cost);
    this.#coordinator.checkReady();
  }
}
