import { type AbortSignalLike, numberOrKind } from '@moldau/base';
import { MoldauError } from '../core/base/errors.ts';
import { throwIfAborted, within } from '../core/base/waiting.ts';
import type { LibraryPorts } from '../core/ports/ports.ts';
import type { KeyCallOptions } from './key-types.ts';

/** The default time of a call. It covers several changes of a leader. */
export const KEY_TIMEOUT_MS = 30_000;

/** The time and the signal of a call that has several steps. */
export class Deadline {
  readonly signal: AbortSignalLike | undefined;
  readonly timeoutMs: number;
  readonly #ports: LibraryPorts;
  readonly #endMs: number;

  /** @throws MoldauError INVALID_ARGUMENT, ABORTED */
  constructor(ports: LibraryPorts, { signal, timeoutMs = KEY_TIMEOUT_MS }: KeyCallOptions) {
    if (typeof timeoutMs !== 'number' || !(timeoutMs > 0))
      throw new MoldauError('INVALID_ARGUMENT', `timeoutMs must be greater than 0, not ${numberOrKind(timeoutMs)}`);
    throwIfAborted(signal);
    this.signal = signal;
    this.timeoutMs = timeoutMs;
    this.#ports = ports;
    this.#endMs = ports.clock.nowMs() + timeoutMs;
  }

  get leftMs(): number {
    return Math.max(this.#endMs - this.#ports.clock.nowMs(), 0);
  }

  /** Waits for a step. @throws MoldauError ABORTED; TIMED_OUT, whose message begins with `failure` */
  wait<T>(step: Promise<T>, failure: string): Promise<T> {
    const { leftMs: timeoutMs, signal } = this;
    return within(this.#ports.timers, step, { timeoutMs, signal, late: () => this.late(failure) });
  }

  late(failure: string, cause?: unknown): MoldauError {
    const message = `${failure} within ${Math.ceil(this.timeoutMs)} ms: try again, or raise timeoutMs`;
    return new MoldauError('TIMED_OUT', message, { cause });
  }
}
