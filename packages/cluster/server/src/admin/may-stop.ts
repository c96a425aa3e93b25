import { setTimeout as delay } from 'node:timers/promises';
import { type Logger, RequestError } from '@moldau/base';

/** Pause between two questions of a waiting request. Each costs the active controller a visit of all partitions. */
const ASK_AGAIN_MS = 500;
/** Longer than any grace period of a stop. */
const WAIT_SECONDS_MAX = 3600;
/** Open requests. They must leave connections for the probes. */
const REQUESTS_MAX = 8;

/** The controllers' answer to whether a node may stop. */
export interface StopAnswer {
  readonly allowed: boolean;
  readonly reasons: readonly string[];
  readonly warnings: readonly string[];
  readonly reservedMs: number;
}

/** Asks the controllers about this node. With `validateOnly` a yes reserves nothing. @throws RequestError */
export type AskMayStop = (options: { readonly validateOnly: boolean }) => Promise<StopAnswer>;

interface Attempt extends StopAnswer {
  /** Whether waiting cannot change the response. */
  readonly isFinal: boolean;
}

/** Serves `/may-stop[?wait=SECONDS]`. */
export class MayStopRoute {
  readonly #ask: AskMayStop;
  readonly #logger: Pick<Logger, 'info' | 'warn'>;
  #requests = 0;

  constructor(ask: AskMayStop, logger: Pick<Logger, 'info' | 'warn'>) {
    this.#ask = ask;
    this.#logger = logger;
  }

  /** @param request.gone aborts when the caller has left, for whom nothing more may be reserved */
  async answer(request: {
    readonly wait: string;
    readonly validateOnly: boolean;
    readonly gone: AbortSignal;
  }): Promise<{ status: number; body: string }> {
    const { wait, validateOnly, gone } = request;
    if (!/^\d+$/.test(wait) || Number(wait) > WAIT_SECONDS_MAX)
      return { status: 400, body: `wait must be a whole number of seconds from 0 to ${WAIT_SECONDS_MAX}\n` };
    if (this.#requests >= REQUESTS_MAX)
      return { status: 429, body: `${REQUESTS_MAX} requests for /may-stop are open already; try again later\n` };
    this.#requests++;
    try {
      const answer = await this.#waitForYes(performance.now() + Number(wait) * 1000, validateOnly, gone);
      const { allowed, reasons, warnings, reservedMs } = answer;
      if (validateOnly) return responseOf(answer);
      if (allowed) this.#logger.info('node may stop', { warnings, reservedMs });
      else this.#logger.warn('node must not stop', { reasons });
      return responseOf(answer);
    } finally {
      this.#requests--;
    }
  }

  /** Returns the last answer. */
  async #waitForYes(deadlineMs: number, validateOnly: boolean, gone: AbortSignal): Promise<StopAnswer> {
    let logged = '';
    for (;;) {
      const attempt = await this.#attempt(validateOnly);
      const { reasons, isFinal } = attempt;
      const leftMs = deadlineMs - performance.now();
      if (isFinal || leftMs <= 0) return attempt;
      if (!validateOnly && logged !== reasons.join()) this.#logger.info('node waits until it may stop', { reasons });
      logged = reasons.join();
      await delay(Math.min(ASK_AGAIN_MS, leftMs));
      if (gone.aborted) return attempt;
    }
  }

  async #attempt(validateOnly: boolean): Promise<Attempt> {
    try {
      const response = await this.#ask({ validateOnly });
      return { ...response, isFinal: response.allowed };
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (error.code === 'BROKER_ID_NOT_REGISTERED') {
        const warnings = ['the cluster does not know this node, so nothing relies on it'];
        return { allowed: true, reasons: [], warnings, reservedMs: 0, isFinal: true };
      }
      const isFinal = error.code === 'UNSUPPORTED_VERSION';
      return { allowed: false, reasons: [error.message], warnings: [], reservedMs: 0, isFinal };
    }
  }
}

function responseOf({ allowed, reasons, warnings, reservedMs }: StopAnswer): { status: number; body: string } {
  const yes = reservedMs > 0 ? `may stop within ${Math.floor(reservedMs / 1000)} s` : 'may stop';
  const lines = [...reasons.map((each) => `[-] ${each}`), ...warnings.map((each) => `[!] ${each}`)];
  return { status: allowed ? 200 : 503, body: `${[...lines, allowed ? yes : 'must not stop'].join('\n')}\n` };
}
