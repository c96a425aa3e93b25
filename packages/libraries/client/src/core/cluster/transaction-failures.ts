/** Counts the failures of all clients, because a consumer may commit through the producer of another one. */
let count = 0;

/** Returns a time that orders an event against the failed transactions of all clients. */
export function failureTime(): number {
  return count;
}

/** The failed transactions of a client. A group member may have had records for them. */
export class TransactionFailures {
  readonly listeners: Set<(transactionalId: string) => void> = new Set();
  #firstTime = Infinity;
  #lastTime = 0;

  failed(transactionalId: string): void {
    this.#lastTime = ++count;
    this.#firstTime = Math.min(this.#firstTime, count);
    for (const listener of this.listeners) listener(transactionalId);
  }

  /** Whether a transaction may have failed between these two results of {@link failureTime}. */
  mayLieBetween({ start, end }: { readonly start: number; readonly end: number }): boolean {
    return start < end && start < this.#lastTime && this.#firstTime <= end;
  }
}
