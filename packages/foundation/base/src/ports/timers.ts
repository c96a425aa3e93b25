/** A scheduled callback. Cancelling one that has already run has no effect. */
export interface Timer {
  cancel(): void;
}

/** Schedules callbacks on the event loop. */
export interface Timers {
  /** Runs the callback once, `delayMs` (>= 0) or more from now, never within this call. Any delay is allowed, also Infinity. */
  after(delayMs: number, run: () => void): Timer;
  /**
   * Runs the callback at the end of the turn, after every callback of this pass over the sockets. Several callbacks run
   * in the order of the calls. A broker sends here all that the turn appended, as one message.
   */
  endOfTurn(run: () => void): void;
  /**
   * Runs the callback after one full pass over the sockets, when everything that arrived before the call is delivered.
   * A timeout that declares a peer dead decides here, so that a stall of this process is not taken for silence of the
   * peer.
   */
  afterPoll(run: () => void): void;
}

/** 24 days: below 2^31 ms, even when gRPC rounds it up to whole seconds. */
const DELAY_MS_MAX = 24 * 86_400_000;

/**
 * Returns a delay that Node's own timers, the deadlines of gRPC and a field of 32 bits can take: whole ms, at most 24
 * days. They would silently make a longer one very short.
 */
export function boundedDelayMs(delayMs: number): number {
  return Math.min(Math.ceil(delayMs), DELAY_MS_MAX);
}

/** Lets a long task pause until sockets and files have had their turn. */
export function yieldToIo(timers: Pick<Timers, 'afterPoll'>): Promise<void> {
  return new Promise((resolve) => timers.afterPoll(resolve));
}
