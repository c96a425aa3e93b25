import type { Ports } from '@moldau/base';
import type { MoldauError } from '@moldau/client';

/** The failures of a task since it last succeeded. They count as a problem only when they last. */
export class Failures {
  readonly #clock: Ports['clock'];
  readonly #problemAfterMs: number;
  #run: { readonly sinceMs: number; readonly count: number; readonly last: MoldauError } | undefined;

  constructor(clock: Ports['clock'], problemAfterMs: number) {
    this.#clock = clock;
    this.#problemAfterMs = problemAfterMs;
  }

  get isFailing(): boolean {
    return this.#run !== undefined;
  }

  get lasting(): MoldauError | undefined {
    const run = this.#run;
    return run !== undefined && this.#clock.nowMs() - run.sinceMs >= this.#problemAfterMs ? run.last : undefined;
  }

  /** Returns their number. */
  add(last: MoldauError): number {
    const { sinceMs = this.#clock.nowMs(), count = 0 } = this.#run ?? {};
    this.#run = { sinceMs, count: count + 1, last };
    return count + 1;
  }

  end(): void {
    this.#run = undefined;
  }
}
