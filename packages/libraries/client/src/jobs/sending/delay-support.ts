import { askAnyBroker, QUICK_ATTEMPT_MS } from '../../admin/calls/admin-calls.ts';
import { errorText, MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { HAS_DELAYS } from '../../core/kafka/calls/share-calls.ts';

/** Tells whether the cluster keeps the delays of jobs. Apache Kafka stores their headers, and runs the jobs at once. */
export class DelaySupport {
  readonly #source: ClientParts;
  /** A no is not remembered, because the cluster may be in an upgrade. */
  #isConfirmed: boolean;
  #asking: Promise<MoldauError | undefined> | undefined;

  constructor(source: ClientParts) {
    this.#source = source;
    this.#isConfirmed = !source.isKafka;
  }

  /** Returns undefined if a delayed job can be sent at once. Otherwise the promise resolves when it can, or with the error. */
  refusal(): Promise<MoldauError | undefined> | undefined {
    if (this.#isConfirmed) return undefined;
    this.#asking ??= this.#ask().finally(() => {
      this.#asking = undefined;
    });
    return this.#asking;
  }

  async #ask(): Promise<MoldauError | undefined> {
    try {
      this.#isConfirmed = await askAnyBroker(this.#source, HAS_DELAYS, undefined, {}, QUICK_ATTEMPT_MS);
    } catch (cause) {
      if (cause instanceof MoldauError) return cause;
      const message = `the cluster could not be asked whether it has delays: ${errorText(cause)}`;
      return new MoldauError('UNKNOWN_SERVER_ERROR', message, { cause });
    }
    if (this.#isConfirmed) return undefined;
    return new MoldauError(
      'UNSUPPORTED_VERSION',
      "the cluster does not confirm delays, and Apache Kafka would run the job at once: leave the delay out, or use the gRPC addresses of a Moldau cluster. To pass on the delay headers of other records, set onBadDelay: 'send'",
    );
  }
}
