import type { Ports, Timer } from '@moldau/base';

/** Makes requests wait for a restore point. It ends by itself when the first has waited too long, which fails the point. */
export class Hold {
  /** The requests that have waited, and the sum of their times. */
  readonly waited: { count: number; ms: number } = { count: 0, ms: 0 };
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  #current: { readonly waitMsMax: number; readonly ended: PromiseWithResolvers<void>; expiry?: Timer } | undefined;

  constructor(ports: Pick<Ports, 'clock' | 'timers'>) {
    this.#ports = ports;
  }

  get isOn(): boolean {
    return this.#current !== undefined;
  }

  begin(waitMsMax: number): void {
    this.#current ??= { waitMsMax, ended: Promise.withResolvers() };
  }

  /** Requests continue in the order of their arrival. */
  async wait(): Promise<void> {
    const [current, { clock, timers }] = [this.#current, this.#ports];
    if (current === undefined) return;
    const sinceMs = clock.nowMs();
    current.expiry ??= timers.after(current.waitMsMax, () => this.end());
    await current.ended.promise;
    this.waited.count++;
    this.waited.ms += clock.nowMs() - sinceMs;
  }

  end(): void {
    this.#current?.expiry?.cancel();
    this.#current?.ended.resolve();
    this.#current = undefined;
  }
}
