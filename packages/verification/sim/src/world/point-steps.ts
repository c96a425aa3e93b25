import { CoordinationService, PointBrokerService, type PointStep, type PointStepRequest } from '@moldau/proto';
import type { Scheduler, SimRandom } from '@moldau/sim-host';
import type { Tap } from './tapped-rpc.ts';

/** Share of requests with markers that take longer than all passes of a point. */
const SLOW_MARKERS_SHARE = 0.2;
const SLOW_MARKERS_STEPS = 6;
/** Share of transactions that wait for a point, and their longest wait. */
const AIMED_SHARE = 0.6;
const AIM_MS_MAX = 1_000;

/**
 * A restore point is cut within a few round trips, which random load seldom hits. So its requests are delayed, and clients
 * aim at them.
 */
export class PointSteps {
  /** Longest delay of a step. */
  delayMsMax = 0;
  readonly tap: Tap = {
    delays: (path) => {
      const isSlow =
        path === CoordinationService.writeTransactionMarkers.path && this.#random.chance(SLOW_MARKERS_SHARE);
      const steps = isSlow ? SLOW_MARKERS_STEPS : Number(path === PointBrokerService.stepPoint.path);
      return steps && this.#random.between(0, steps * this.delayMsMax);
    },
    asked: (path, request) => (isStep(path, request) ? () => this.#answered(request.step) : undefined),
  };
  readonly #random: SimRandom;
  readonly #waiting = new Map<() => void, PointStep>();

  constructor(random: SimRandom) {
    this.#random = random;
  }

  /** Resolves soon after a broker has answered this step, or after the timeout. */
  after(step: PointStep, timers: Pick<Scheduler, 'after'>, timeoutMs: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        if (this.#waiting.delete(wake)) timers.after(this.#random.between(0, this.delayMsMax), resolve);
      };
      this.#waiting.set(wake, step);
      timers.after(timeoutMs, wake);
    });
  }

  /** Delays the end of a transaction until just before or within the passes of a point. */
  async aimCommit(timers: Pick<Scheduler, 'after'>): Promise<void> {
    if (this.#random.chance(AIMED_SHARE))
      await this.after(this.#random.chance(0.5) ? 'prepare' : 'mark', timers, AIM_MS_MAX);
  }

  #answered(step: PointStep): void {
    for (const [wake, wanted] of this.#waiting) if (wanted === step) wake();
  }
}

/** The path determines the message type. */
function isStep(path: string, _request: unknown): _request is PointStepRequest {
  return path === PointBrokerService.stepPoint.path;
}
