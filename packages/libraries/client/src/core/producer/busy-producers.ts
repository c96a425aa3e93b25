import type { MoldauError } from '../base/errors.ts';

interface BusyProducer {
  end(options: { readonly drain?: boolean }): Promise<void>;
}

/** The producers that a client must wait for when it closes. It does not refer to idle ones, so those can be collected. */
export class BusyProducers {
  readonly #busy = new Set<BusyProducer>();
  #isClosed = false;
  #untold: MoldauError | undefined;
  #untoldCount = 0;

  /** Whether all producers count as closed, also the idle ones. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** A failure of enqueued records that the program has not heard of. Its producer may be collected by now. */
  get untold(): MoldauError | undefined {
    return this.#untoldCount > 0 ? this.#untold : undefined;
  }

  /** Must be called when a producer begins to hold such a failure. */
  failed(error: MoldauError): void {
    this.#untold = error;
    this.#untoldCount++;
  }

  /** Must be called when a producer has thrown it. */
  told(): void {
    this.#untoldCount--;
  }

  add(producer: BusyProducer): void {
    this.#busy.add(producer);
  }

  delete(producer: BusyProducer): void {
    this.#busy.delete(producer);
  }

  async close(options: { readonly drain?: boolean } = {}): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#busy].map((producer) => producer.end(options)));
  }
}
