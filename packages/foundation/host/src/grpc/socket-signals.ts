/**
 * Destroys many sockets at once, with one signal for each. Node never removes the listener that `net.connect` adds to a
 * signal. So a shared signal would keep every closed socket in memory for as long as its channel lives.
 */
export class SocketSignals {
  /** An open socket refers to its signal. The others are left to the garbage collector. */
  readonly #signals = new Set<WeakRef<AbortSignal>>();
  readonly #controllers = new WeakMap<AbortSignal, AbortController>();
  readonly #collected = new FinalizationRegistry<WeakRef<AbortSignal>>((ref) => this.#signals.delete(ref));
  #isAborted = false;

  get isAborted(): boolean {
    return this.#isAborted;
  }

  /** Returns options of `net.connect`, for any number of dials. */
  address(host: string, port: number): { readonly host: string; readonly port: number; readonly signal: AbortSignal } {
    const next = (): AbortSignal => this.#next();
    return {
      host,
      port,
      get signal() {
        return next();
      },
    };
  }

  abort(): void {
    this.#isAborted = true;
    for (const ref of this.#signals) {
      const signal = ref.deref();
      if (signal !== undefined) this.#controllers.get(signal)?.abort();
    }
  }

  #next(): AbortSignal {
    if (this.#isAborted) return AbortSignal.abort();
    const controller = new AbortController();
    const { signal } = controller;
    const ref = new WeakRef(signal);
    this.#signals.add(ref);
    this.#controllers.set(signal, controller);
    this.#collected.register(signal, ref);
    return signal;
  }
}
