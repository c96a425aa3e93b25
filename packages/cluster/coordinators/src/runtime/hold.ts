import type { Ports, Timer } from '@moldau/base';

/** One reason for which a {@link Hold} is on. */
export interface Holder {
  /** False once it has ended, also by itself. Requests may then have passed. */
  readonly isOn: boolean;
  end(): void;
}

/**
 * Makes requests wait for restore points and cuts, until the last of them has ended. A holder ends by itself when a request
 * has waited too long for it.
 */
export class Hold {
  /** The requests that have waited, and the sum of their times. */
  readonly waited: { count: number; ms: number } = { count: 0, ms: 0 };
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  readonly #holders = new Set<Limit>();
  /** Exists while a request waits. */
  #ended: PromiseWithResolvers<void> | undefined;

  constructor(ports: Pick<Ports, 'clock' | 'timers'>) {
    this.#ports = ports;
  }

  get isOn(): boolean {
    return this.#holders.size > 0;
  }

  begin(waitMsMax: number): Holder {
    const [limit, holders] = [{ waitMsMax }, this.#holders];
    holders.add(limit);
    if (this.#ended !== undefined) this.#watch(limit);
    return {
      get isOn(): boolean {
        return holders.has(limit);
      },
      end: () => this.#end(limit),
    };
  }

  /** Requests continue in the order of their arrival. */
  async wait(): Promise<void> {
    if (!this.isOn) return;
    const { clock } = this.#ports;
    const sinceMs = clock.nowMs();
    for (const limit of this.#holders) this.#watch(limit);
    this.#ended ??= Promise.withResolvers();
    await this.#ended.promise;
    this.waited.count++;
    this.waited.ms += clock.nowMs() - sinceMs;
  }

  #watch(limit: Limit): void {
    limit.expiry ??= this.#ports.timers.after(limit.waitMsMax, () => this.#end(limit));
  }

  #end(limit: Limit): void {
    limit.expiry?.cancel();
    this.#holders.delete(limit);
    if (this.isOn) return;
    this.#ended?.resolve();
    this.#ended = undefined;
  }
}

interface Limit {
  readonly waitMsMax: number;
  expiry?: Timer;
}
