import { constants } from 'node:os';

/** Reason for a node to stop. */
export type StopReason = 'SIGTERM' | 'SIGINT' | 'supervisor gone' | 'rejected by the cluster' | 'a shard cannot run';

export const EXIT_CODE_STOP_TOO_SLOW = 1;

/** The part of `process` that concerns its end. Tests pass their own. */
export interface StoppableProcess {
  on(event: 'SIGTERM' | 'SIGINT' | 'disconnect', listener: () => void): unknown;
  off(event: 'SIGTERM' | 'SIGINT' | 'disconnect', listener: () => void): unknown;
  exit(code: number): void;
}

/**
 * One Ctrl-C can arrive twice: from the terminal, which signals the whole process group, and from a parent process that
 * forwards it. A second signal within this time counts as the same one.
 */
const SAME_SIGNAL_MS = 500;

/**
 * Waits for the first reason to stop. At a second signal the process exits at once, and the next start recovers. When
 * the channel to the supervisor closes, the supervisor is gone, and nothing else would stop the node.
 */
export class StopRequest {
  readonly requested: Promise<StopReason>;
  readonly #process: StoppableProcess;
  readonly #nowMs: () => number;
  #resolve: (reason: StopReason) => void = () => undefined;
  readonly #listeners: readonly (readonly ['SIGTERM' | 'SIGINT' | 'disconnect', () => void])[];
  #askedAtMs: number | undefined;

  constructor(process: StoppableProcess, nowMs: () => number = () => performance.now()) {
    this.#process = process;
    this.#nowMs = nowMs;
    this.requested = new Promise((resolve) => {
      this.#resolve = resolve;
    });
    this.#listeners = [
      ['SIGTERM', () => this.#signal('SIGTERM')],
      ['SIGINT', () => this.#signal('SIGINT')],
      ['disconnect', () => this.ask('supervisor gone')],
    ];
    for (const [event, listener] of this.#listeners) process.on(event, listener);
  }

  /** Removes the signal handlers. */
  close(): void {
    for (const [event, listener] of this.#listeners) this.#process.off(event, listener);
  }

  /** Requests a clean stop, as a signal does. */
  ask(reason: StopReason): void {
    this.#askedAtMs ??= this.#nowMs();
    this.#resolve(reason);
  }

  #signal(signal: 'SIGTERM' | 'SIGINT'): void {
    if (this.#askedAtMs === undefined) this.ask(signal);
    else if (this.#nowMs() - this.#askedAtMs >= SAME_SIGNAL_MS) this.#process.exit(128 + constants.signals[signal]);
  }
}
