import { WorkRate } from '@moldau/log';
import type { ActiveCoordinator } from '../coordinator/coordinator-task.ts';
import type { Bucket } from '../formats/bucket.ts';
import { TIER_LIMITS_DEFAULT } from '../formats/limits.ts';
import { Probe } from '../reads/probe.ts';

/**
 * Each request of the scrub counts as at least this many bytes, so that `scrubBytesPerSecond` also limits the rate of
 * requests.
 */
const SCRUB_REQUEST_BYTES_MIN = 256 * 1024;

/** The scrub's own access to the bucket. It counts the downloads, and limits their rate. */
export class ScrubReads {
  readonly bucket: Bucket;
  readonly #coordinator: ActiveCoordinator;
  readonly #rate: WorkRate;
  #paid = { requests: 0, bytes: 0 };

  constructor(coordinator: ActiveCoordinator, bucket: Bucket, bytesPerSecond: number) {
    this.bucket = bucket;
    this.#coordinator = coordinator;
    this.#rate = new WorkRate(coordinator.context, () => {
      // `checkReady` throws when the broker is no longer the storage coordinator, so the scrub does not sit out a long
      // pause.
      coordinator.checkReady();
      return bytesPerSecond;
    });
  }

  newProbe(): Probe {
    const { context } = this.#coordinator;
    return new Probe(context, this.bucket, { ...TIER_LIMITS_DEFAULT, ...context.storage?.tuning });
  }

  /**
   * Waits until the downloads so far are within the rate limit.
   *
   * @throws RequestError if this broker is no longer the storage coordinator
   */
  async pace(): Promise<void> {
    const { requests, bytes } = this.bucket.counts.get;
    const cost = Math.max(bytes - this.#paid.bytes, (requests - this.#paid.requests) * SCRUB_REQUEST_BYTES_MIN);
    this.#paid = { requests, bytes };
    await this.#rate.throttle(cost);
    this.#coordinator.checkReady();
  }
}
