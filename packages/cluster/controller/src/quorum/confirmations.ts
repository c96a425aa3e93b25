import { RequestError } from '@moldau/base';

/** Maximum number of requests that wait for a confirmation, which takes one round trip between controllers. */
const WAITING_MAX = 1_000;

interface Waiter {
  readonly resolve: () => void;
  readonly reject: (reason: RequestError) => void;
}

/**
 * Requests that wait for a confirmation that this node still leads. One round is in flight at a time and serves all
 * requests that arrived before it started. Later requests wait for the next round.
 */
export class Confirmations {
  #waiting: Waiter[] = [];
  #asked: { readonly round: number; readonly waiters: readonly Waiter[] } | undefined;

  /** Whether requests are waiting and no round is in flight. */
  get isDue(): boolean {
    return this.#asked === undefined && this.#waiting.length > 0;
  }

  add(): Promise<void> {
    if (this.#waiting.length >= WAITING_MAX) {
      const message = 'The controller is overloaded. Nothing was changed; try again.';
      return Promise.reject(new RequestError('REQUEST_TIMED_OUT', message));
    }
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
    });
  }

  asked(round: number): void {
    this.#asked = { round, waiters: this.#waiting.splice(0) };
  }

  confirmed(round: number): void {
    if (this.#asked === undefined || this.#asked.round > round) return;
    const { waiters } = this.#asked;
    this.#asked = undefined;
    for (const { resolve } of waiters) resolve();
  }

  /**
   * Rejects all waiting requests after leadership is lost. They have changed nothing, so the client may repeat them at
   * the next leader.
   */
  abandon(): void {
    const waiters = [...(this.#asked?.waiters ?? []), ...this.#waiting.splice(0)];
    this.#asked = undefined;
    for (const { reject } of waiters)
      reject(new RequestError('NOT_CONTROLLER', 'This node is no longer the active controller. Ask the new one.'));
  }
}
