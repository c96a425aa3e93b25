import type { Closable } from '../base/closing.ts';

/** The producers that a client must wait for when it closes. It does not refer to idle ones, so those can be collected. */
export class BusyProducers {
  readonly #busy = new Set<Closable>();
  #isClosed = false;

  /** Whether all producers count as closed, also the idle ones. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  add(producer: Closable): void {
    this.#busy.add(producer);
  }

  delete(producer: Closable): void {
    this.#busy.delete(producer);
  }

  async close(options: { readonly drain?: boolean } = {}): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#busy].map((producer) => producer.close(options)));
  }
}
