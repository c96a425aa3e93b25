import { constants } from 'node:os';
import { PLATFORM, type Platform, SAME_SIGNAL_MS, type StopSignal } from '@moldau/host/platform';
import { STOP_MESSAGE } from './entry-file.ts';

/** Reason for a node to stop. */
export type StopReason =
  StopSignal | 'asked by the supervisor' | 'supervisor gone' | 'rejected by the cluster' | 'a shard cannot run';

export const EXIT_CODE_STOP_FAILED = 1;

type StopEvent = StopSignal | 'message' | 'disconnect';
type Listener = (message?: unknown) => void;

/** The part of `process` that concerns its end. Tests pass their own. */
export interface StoppableProcess {
  on(event: StopEvent, listener: Listener): unknown;
  off(event: StopEvent, listener: Listener): unknown;
  exit(code: number): void;
}

/**
 * Waits for the first reason to stop. At a second signal the process exits at once, and the next start recovers. When
 * the channel to the supervisor closes, the supervisor is gone, and nothing else would stop the node.
 */
export class StopRequest {
  readonly requested: Promise<StopReason>;
  readonly #process: StoppableProcess;
  readonly #nowMs: () => number;
  #resolve: (reason: StopReason) => void = () => undefined;
  readonly #listeners: readonly (readonly [StopEvent, Listener])[];
  #askedAtMs: number | undefined;

  constructor(
    process: StoppableProcess,
    signals: readonly StopSignal[],
    nowMs: () => number = () => performance.now(),
  ) {
    this.#process = process;
    this.#nowMs = nowMs;
    this.requested = new Promise((resolve) => {
      this.#resolve = resolve;
    });
    this.#listeners = [
      ...signals.map((signal) => [signal, () => this.#signal(signal)] as const),
      ['message', (message) => this.#receive(message)],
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

  #receive(message: unknown): void {
    if (message === STOP_MESSAGE) this.ask('asked by the supervisor');
  }

  #signal(signal: StopSignal): void {
    if (this.#askedAtMs === undefined) this.ask(signal);
    else if (this.#nowMs() - this.#askedAtMs >= SAME_SIGNAL_MS) this.#process.exit(128 + constants.signals[signal]);
  }
}

/**
 * Returns the signals that stop a shard. A shard that shares the console of its supervisor gets each Ctrl-C too. This makes
 * it ignore them, because the supervisor stops the shards in order.
 */
export function shardStopSignals(process: StoppableProcess, platform: Platform = PLATFORM): readonly StopSignal[] {
  if (platform.detachedChildHasTerminal) return platform.stopSignals;
  for (const signal of platform.stopSignals) process.on(signal, () => undefined);
  return [];
}
